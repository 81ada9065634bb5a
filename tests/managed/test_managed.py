"""From empty managed servers to a shop that keeps its promises, by pasting what `check` prints. The tests are steps."""

import asyncio
from dataclasses import replace

import aiohttp
import pytest

from managed.conftest import DATABASES, VHOSTS, Managed
from outside.managed import paste, run
from outside.shop import Shop, fresh
from quicksand.bearer import Tokens
from quicksand.checkout import PYTHON
from quicksand.native import passwords
from quicksand.services import SERVICES
from quicksand.topology.export import renamed
from quicksand.topology.files import read_definitions
from quicksand.topology.management import Management
from quicksand.verify import broker, checks, database
from quicksand.verify.addresses import Addresses

RATE, SECONDS = 20, 15


async def check(managed: Managed, service: str, **changes: str) -> tuple[int, str]:
    """In a thread, because the mail server's front is in this event loop."""
    variables = managed.variables(service) | changes
    done = await asyncio.to_thread(run, PYTHON, "-m", "chassis", "check", service, variables=variables)
    assert done.stderr == ""
    print(done.stdout)
    return done.returncode, done.stdout


def missing(said: str) -> str:
    return "\n".join(line for line in said.splitlines() if line.startswith("# MISSING"))


async def test_what_check_prints_makes_all_that_is_missing(managed: Managed) -> None:
    said = {service: await check(managed, service) for service in SERVICES}
    assert "refuses user order with this password" in missing(said["order"][1])
    assert "vhost 'shop/payments'" in missing(said["payment"][1])
    for service, (status, script) in said.items():
        assert status == 1
        assert f"does not let Shop {service} app into {DATABASES[service]}" in missing(script)
        assert f"refuses user shop-{service}" in missing(script)
        assert managed.stack.secret(f"{service}_app") not in script
        paste(script, **managed.administrator)

    for service in SERVICES:
        status, script = await check(managed, service)
        assert (status, missing(script)) == (0, "")
        assert "the migration job will bring it to" in script


def test_the_migration_jobs_run_with_the_services_settings(managed: Managed) -> None:
    for service in SERVICES:
        own = {"QS_SECRETS_DIR": str(passwords.directory(managed.stack.layout, f"migrate-{service}"))}
        done = run(PYTHON, "-m", "chassis", "migrate", service, variables=managed.variables(service) | own)
        assert done.returncode == 0, done.stderr
        owner = managed.stack.sql("SELECT tableowner FROM pg_tables WHERE tablename = 'outbox'", DATABASES[service])
        assert owner == f"Shop {service} owner"


async def test_rights_that_were_taken_away_are_named_and_given_back(managed: Managed) -> None:
    stack = managed.stack
    stack.sql('REVOKE UPDATE ON outbox FROM "Shop payment app"', DATABASES["payment"])
    management = Management(stack.url("rabbitmq-management"), "topology", stack.secret("topology"))
    nothing = dict.fromkeys(("configure", "write", "read"), "^$")
    for vhost in ("orders", "payments"):
        management.put("permissions", VHOSTS[vhost], "payment", body=nothing)
    stack.control("redis", "ACL", "SETUSER", "shop-payment", "-eval", "-evalsha")

    status, script = await check(managed, "payment")

    assert status == 1
    assert "Shop payment app lacks UPDATE on outbox" in missing(script)
    assert all(f"vhost '{VHOSTS[vhost]}'" in missing(script) for vhost in ("orders", "payments"))
    assert "refuses user shop-payment" in missing(script)
    paste(script, **managed.administrator)
    assert (await check(managed, "payment"))[0] == 0


async def test_plain_servers_and_a_missing_client_certificate_are_named(managed: Managed) -> None:
    ports = managed.stack.ports
    plain = {"BROKER": ports["rabbitmq"], "REDIS": ports["redis"], "SMTP": ports["mailsink-smtp"]}
    _, said = await check(managed, "notification", **{f"QS_{name}_PORT": str(port) for name, port in plain.items()})
    assert [port for port in plain.values() if f":{port} does not speak TLS" not in missing(said)] == []

    _, said = await check(managed, "order", QS_BROKER_CERTIFICATE_FILE="", QS_BROKER_KEY_FILE="")
    assert "QS_BROKER_CERTIFICATE_FILE" in missing(said)


async def test_orders_flow_and_every_invariant_holds(managed: Managed, monkeypatch: pytest.MonkeyPatch) -> None:
    stack = managed.stack
    await asyncio.to_thread(stack.up, settings=managed.settings, patroni=False)
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, stack.url("edge"), Tokens.load(stack.name))
        sku = await shop.stock_up(RATE * SECONDS)

        async def buy(after_seconds: float) -> str:
            await asyncio.sleep(after_seconds)
            customer = fresh("customer")
            return str((await shop.ended(customer, await shop.placed(customer, {sku: 1})))["status"])

        variables = {"QUICKSAND_STATE": str(stack.layout.root.parent), "STACK": stack.name}
        checking = asyncio.to_thread(run, PYTHON, "-m", "quicksand.check", variables=variables)
        buying = asyncio.gather(*(buy(number / RATE) for number in range(RATE * SECONDS)))
        checked, endings = await asyncio.gather(checking, buying)

    assert set(endings) == {"confirmed"}
    assert checked.returncode == 0, checked.stdout + checked.stderr
    assert checked.stdout.count("it is migrated") == len(SERVICES)
    assert "without TLS" not in checked.stdout
    assert stack.sql("SELECT count(*) FROM orders", DATABASES["order"]) == str(RATE * SECONDS)
    assert stack.control("redis", "KEYS", "shop-order:*").strip()
    _show_verify_the_names(managed, monkeypatch)
    report = await checks.run(Addresses.load(stack.name))
    print("\n".join(report.lines))
    assert report.ok


def _show_verify_the_names(managed: Managed, monkeypatch: pytest.MonkeyPatch) -> None:
    """It has no settings for other names, and reads the servers past the pooler and the proxy."""
    managed.stack.sql("GRANT pg_read_all_data TO verifier")
    for service, name in DATABASES.items():
        monkeypatch.setitem(database.DATABASES, service, name)
    services = {name: replace(service, vhost=VHOSTS[service.vhost]) for name, service in SERVICES.items()}
    monkeypatch.setattr(broker, "SERVICES", services)
    monkeypatch.setattr(broker, "read_definitions", lambda: renamed(read_definitions(), VHOSTS))

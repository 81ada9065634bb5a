"""From empty managed servers to a shop that keeps its promises, by pasting what `check` prints. The tests are steps."""

import asyncio
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import aiohttp

from managed.conftest import DATABASES, OBSERVER, VHOSTS, Managed, quicksand
from outside.managed import WRITABLE, paste, run
from outside.shop import Shop, fresh
from quicksand.base.checkout import PYTHON
from quicksand.base.services import SERVICES
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import passwords
from quicksand.topology.management import Management

RATE, SECONDS = 20, 15


async def check(managed: Managed, service: str, **changes: str) -> tuple[int, str]:
    """In a thread, because the mail server's front is in this event loop."""
    variables = managed.variables(service) | changes
    done = await asyncio.to_thread(run, PYTHON, "-m", "chassis", "check", service, variables=variables)
    assert done.stderr == ""
    print(done.stdout)
    return done.returncode, done.stdout


@contextmanager
def changed(managed: Managed, service: str, statement: str, undoing: str) -> Iterator[None]:
    managed.stack.sql(statement, DATABASES[service])
    try:
        yield
    finally:
        managed.stack.sql(undoing, DATABASES[service])


def missing(said: str) -> str:
    return "\n".join(line for line in said.splitlines() if line.startswith("# MISSING"))


def with_secrets(managed: Managed) -> dict[str, str]:
    return managed.operator | {"SECRETS": str(managed.stack.secrets)}


async def test_what_check_prints_makes_all_that_is_missing(managed: Managed) -> None:
    said = {service: await check(managed, service) for service in SERVICES}
    observer = quicksand(with_secrets(managed), "check", "--observer")
    assert "rejects user order with this password" in missing(said["order"][1])
    assert "vhost 'shop/payments'" in missing(said["payment"][1])
    for service, (status, script) in said.items():
        assert status == 1
        assert f"does not let Shop {service} app into {DATABASES[service]}" in missing(script)
        assert f"rejects user shop-{service}" in missing(script)
        assert managed.stack.secret(f"{service}_app") not in script
        paste(script, **managed.administrator)
    status, script = observer
    assert status == 1
    assert all(f"does not let {OBSERVER} into {database}" in missing(script) for database in DATABASES.values())
    assert "rejects user monitor with this password" in missing(script)
    assert managed.stack.secret("verifier") not in script
    paste(script, **managed.administrator)

    assert quicksand(with_secrets(managed), "check", "--observer")[0] == 0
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
    assert "rejects user shop-payment" in missing(script)
    paste(script, **managed.administrator)
    assert (await check(managed, "payment"))[0] == 0


async def test_plain_servers_and_a_missing_client_certificate_are_named(managed: Managed) -> None:
    ports = managed.stack.ports
    plain = {"BROKER": ports["rabbitmq"], "REDIS": ports["redis"], "SMTP": ports["mailsink-smtp"]}
    _, said = await check(managed, "notification", **{f"QS_{name}_PORT": str(port) for name, port in plain.items()})
    assert [port for port in plain.values() if f":{port} does not speak TLS" not in missing(said)] == []

    _, said = await check(managed, "order", QS_BROKER_CERTIFICATE_FILE="", QS_BROKER_KEY_FILE="")
    assert "QS_BROKER_CERTIFICATE_FILE" in missing(said)


async def test_orders_flow_and_every_invariant_holds(managed: Managed) -> None:
    stack = managed.stack
    await asyncio.to_thread(stack.up, settings=managed.settings, patroni=False)
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, stack.url("edge"), Tokens.load(stack.name))
        sku = await shop.stock_up(RATE * SECONDS)

        async def buy(after_seconds: float) -> str:
            await asyncio.sleep(after_seconds)
            customer = fresh("customer")
            return str((await shop.ended(customer, await shop.placed(customer, {sku: 1})))["status"])

        checking = asyncio.to_thread(run, PYTHON, "-m", "quicksand", "check", variables=managed.operator)
        buying = asyncio.gather(*(buy(number / RATE) for number in range(RATE * SECONDS)))
        checked, endings = await asyncio.gather(checking, buying)

    assert set(endings) == {"confirmed"}
    assert checked.returncode == 0, checked.stdout + checked.stderr
    assert checked.stdout.count("it is migrated") == len(SERVICES)
    assert "without TLS" not in checked.stdout
    assert stack.sql("SELECT count(*) FROM orders", DATABASES["order"]) == str(RATE * SECONDS)
    assert stack.control("redis", "KEYS", "shop-order:*").strip()
    assert f"lets {OBSERVER} read shop-orders with TLS" in checked.stdout

    status, said = await asyncio.to_thread(quicksand, managed.operator, "verify")
    assert status == 0
    assert f"{RATE * SECONDS} confirmed" in said
    assert "ok    8  Replica matches primary" in said
    assert "every invariant holds" in said
    assert said.count("\n--       ") == 1  # only the client history is missing


def test_verify_names_a_spoiled_row(managed: Managed) -> None:
    payment = managed.stack.sql("SELECT id FROM payments LIMIT 1", DATABASES["payment"])
    update = f"UPDATE payments SET amount_cents = amount_cents {{}} 1 WHERE id = '{payment}'"  # noqa: S608  our own row
    with changed(managed, "payment", update.format("+"), update.format("-")):
        status, said = quicksand(managed.operator, "verify")
    assert status == 1
    assert "the payment's amount differs from the order's total" in said
    assert payment in said


def test_doctor_finds_nothing_broken_and_says_what_it_has_not_seen(managed: Managed) -> None:
    status, said = quicksand(managed.operator, "doctor")
    assert status == 0
    assert "nothing was found to be broken" in said
    assert said.count("not seen") == 1
    assert "not seen: failover, replication, backups" in said


def test_the_containers_variables_are_enough(managed: Managed) -> None:
    """Its entry point, with what own-servers.yml gives it: no stack is asked for anything."""
    urls = ("EDGE_URL", "PROVIDER_URL", "MAILSINK_URL", "PROMETHEUS_URL", "QUICKSAND_SECRETS")
    variables = {name: managed.stack.addresses[name] for name in urls}
    variables |= {"RUNTIME": "remote", "OWN_SERVERS": managed.operator["OWN_SERVERS"]}
    assert quicksand(variables, "verify", module="quicksand.cli.container")[0] == 0
    assert quicksand(variables, "doctor", module="quicksand.cli.container")[0] == 0


def test_what_is_not_named_is_said_to_be_unseen(managed: Managed, tmp_path: Path) -> None:
    """Here the common settings are in the environment: one node, and no management API, mail server or Prometheus."""
    variables = {name: value for name, value in managed.settings["order"].items() if name.startswith("QS_")}
    variables["QS_DATABASE_HOSTS"] = variables["QS_DATABASE_HOSTS"].partition(",")[0]
    variables |= {name: managed.stack.addresses[name] for name in ("EDGE_URL", "PROVIDER_URL")}
    variables |= {"OWN_SERVERS": str(tmp_path), "SECRETS": str(managed.stack.secrets), "VERIFIER_ROLE": OBSERVER}
    (tmp_path / "servers.env").write_text("QS_BROKER_HOST=127.0.0.1\n")
    for file in (f"{service}.env" for service in SERVICES):
        (tmp_path / file).symlink_to(Path(managed.operator["OWN_SERVERS"], file))

    status, said = quicksand(variables, "verify", "--json")
    report, _ = json.JSONDecoder().raw_decode(said)  # progress on stderr may follow
    assert status == 0
    assert {5, 8} <= {result["number"] for result in report["invariants"] if not result["checked"]}
    causes = ("QS_DATABASE_HOSTS", "MANAGEMENT_URL", "--told", "MAILSINK_URL")
    assert all(cause in sentence for cause, sentence in zip(causes, report["unseen"], strict=True))

    status, said = quicksand(variables, "doctor")
    assert status == 0
    assert "MANAGEMENT_URL is not set" in said
    assert "PROMETHEUS_URL is not set" in said

    status, said = quicksand(variables | {"QS_BROKER_CA_FILE": ""}, "verify")
    assert status == 2
    assert "unknown issuer: name a file with the issuer's in QS_BROKER_CA_FILE" in said


def test_the_observer_only_reads_and_gets_back_what_it_lacks(managed: Managed) -> None:
    assert {managed.stack.sql(WRITABLE.format(OBSERVER), database) for database in DATABASES.values()} == {"0"}
    managed.stack.sql(f'REVOKE SELECT ON orders FROM "{OBSERVER}"', DATABASES["order"])  # noqa: S608  our own name
    assert quicksand(managed.operator, "verify")[0] == 2

    status, script = quicksand(managed.operator, "check", "--observer")

    assert status == 1
    assert f"{OBSERVER} lacks SELECT on orders" in missing(script)
    paste(script, **managed.administrator)
    assert quicksand(managed.operator, "check", "--observer")[0] == 0


def test_doctor_names_a_revoked_right_and_a_lost_policy(managed: Managed) -> None:
    stack = managed.stack
    user, password = managed.administrator["BROKER_ADMIN"].split(":")
    management = Management(stack.url("rabbitmq-management"), user, password)
    policy = management.get("policies", VHOSTS["orders"])[0]["name"]
    management.delete("policies", VHOSTS["orders"], policy)
    right = 'DELETE ON payments {} "Shop payment app"'
    with changed(managed, "payment", f"REVOKE {right.format('FROM')}", f"GRANT {right.format('TO')}"):
        status, said = quicksand(managed.operator, "doctor")
    assert status == 1
    assert "Shop payment app lacks DELETE on payments" in said
    assert f"missing policy {policy} in vhost shop/orders: import the definitions again" in said

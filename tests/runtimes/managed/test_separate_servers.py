"""The shop with one Postgres server for each service. The tests are steps."""

import asyncio
from contextlib import ExitStack
from pathlib import Path

import aiohttp
import pytest

from managed.conftest import Managed, quicksand
from outside.managed import own_postgres, paste, run
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import passwords

CUSTOMERS, PAUSE_SECONDS = 3, 0.3
DATABASES = "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'"


@pytest.fixture(scope="module")
def servers(place):
    with ExitStack() as running:
        hba = "host all all samenet scram-sha-256"
        servers = {service: running.enter_context(own_postgres(place, hba, {})) for service in SERVICES}
        for server in servers.values():
            server.sql("CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'")
        yield servers


@pytest.fixture(scope="module")
def separate(own_stack, servers, place):
    settings, administrator = {}, {"SECRETS": str(own_stack.secrets)}
    for service, server in servers.items():
        address = f"{HOST}:{server.port}"
        settings[service] = {"QS_DATABASE_HOSTS": address}
        administrator[f"POSTGRES_ADMIN_{service.upper()}"] = f"postgresql://admin:admin@{address}/postgres"
        (place / f"{service}.env").write_text(f"QS_DATABASE_HOSTS={address}\n")
    (place / "servers.env").write_text(f"QS_BROKER_HOST={HOST}\nQS_BROKER_PORT={own_stack.ports['rabbitmq']}\n")
    # No stack is named: the operator is on another host than the services.
    urls = ("EDGE_URL", "PROVIDER_URL", "MAILSINK_URL", "MANAGEMENT_URL")
    operator = {name: own_stack.addresses[name] for name in urls}
    operator |= {"OWN_SERVERS": str(place), "SECRETS": str(own_stack.secrets)}
    operator |= {"RUNTIME": "native", "STACK": "none", "QUICKSAND_STATE": str(own_stack.layout.root.parent)}
    return Managed(own_stack, settings, administrator, operator)


def test_what_check_prints_creates_each_database_on_its_own_server(separate, servers):
    checks = [run(PYTHON, "-m", "chassis", "check", name, variables=separate.variables(name)) for name in SERVICES]
    checks.append(run(PYTHON, "-m", "quicksand", "check", "--observer", variables=separate.operator))

    paste("".join(check.stdout for check in checks), **separate.administrator)

    for service, server in servers.items():
        assert server.sql(DATABASES) == SERVICES[service].database
        owner = {"QS_SECRETS_DIR": str(passwords.directory(separate.stack.layout, f"migrate-{service}"))}
        assert quicksand(separate.variables(service) | owner, "migrate", service, module="chassis")[0] == 0
    assert quicksand(separate.operator, "check", "--observer")[0] == 0


async def test_every_invariant_holds_after_one_server_was_stopped_under_load(separate, servers):
    await asyncio.to_thread(separate.stack.up, settings=separate.settings, patroni=False)
    accepted, over = set(), asyncio.Event()

    async def buy():
        while not over.is_set():
            response = await shop.place(fresh("customer"), {sku: 1})
            assert response.status in (202, 503), response.text  # a long outage makes the order service shed load
            if response.status == 202:
                accepted.add(response.json()["id"])
            await asyncio.sleep(PAUSE_SECONDS)

    async def count():
        return len(accepted)

    async def more_are_accepted():
        await eventually(count, (len(accepted) + 20).__le__)

    async with aiohttp.ClientSession() as session, asyncio.TaskGroup() as customers:
        shop = Shop(session, separate.stack.url("edge"), Tokens.load(separate.stack.name))
        sku = await shop.stock_up(10_000)
        for _ in range(CUSTOMERS):
            customers.create_task(buy())
        await more_are_accepted()
        servers["payment"].stop()
        await more_are_accepted()
        status, said = await asyncio.to_thread(quicksand, separate.operator, "verify")
        servers["payment"].start()
        await more_are_accepted()
        over.set()

    assert status == 2
    assert f"cannot read database payments at {HOST}:{servers['payment'].port}" in said
    status, said = quicksand(separate.operator, "verify")
    assert status == 0
    assert accepted <= set(servers["order"].sql("SELECT id FROM orders WHERE status = 'confirmed'", "orders").split())


def test_story_and_partitions_read_all_servers_with_their_own_passwords(separate, servers):
    servers["notification"].sql("ALTER ROLE verifier PASSWORD 'another'")
    with Path(separate.operator["OWN_SERVERS"], "notification.env").open("a") as file:
        file.write("VERIFIER_PASSWORD=another\n")
    order = servers["order"].sql("SELECT id FROM orders LIMIT 1", "orders")
    for command in (["story", order], ["partitions"]):
        status, said = quicksand(separate.operator, *command)
        assert status == 0
        assert all(service in said for service in SERVICES)


def test_doctor_names_each_stopped_server_and_examines_the_others(separate, servers):
    servers["notification"].sql("REVOKE DELETE ON inbox FROM notification_app", "notifications")
    servers["order"].stop()
    servers["payment"].stop()

    status, said = quicksand(separate.operator, "doctor")

    assert status == 2  # the orders cannot be read
    assert "no Postgres node of order can be read" in said
    assert "no Postgres node of payment can be read" in said
    assert "notification_app lacks DELETE on inbox" in said

"""What a person's shell says about PostgreSQL is for their own databases: no tool of this project goes by it."""

from pathlib import Path

import pytest
from pydantic import SecretStr

from chassis.data.cluster import Cluster
from chassis.data.connect import Connector
from chassis.data.settings import DatabaseSettings
from quicksand.base.ports import HOST
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import connect
from quicksand.load.resources import ResourceSampler
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.native.postgres import PRIMARY
from shop.bench.watch import Watch

SERVICE_FILE = "[elsewhere]\nhost=192.0.2.1\nport=1\nuser=nobody\nsslmode=require\ntarget_session_attrs=read-only\n"


@pytest.fixture(autouse=True)
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A shell that is set up for a server elsewhere, which wants TLS."""
    (tmp_path / "services.conf").write_text(SERVICE_FILE)
    variables = {
        "PGHOST": "192.0.2.1",
        "PGPORT": "1",
        "PGUSER": "nobody",
        "PGDATABASE": "nothing",
        "PGPASSWORD": "wrong",
        "PGOPTIONS": "-c default_transaction_read_only=on -c no_such_setting=1",
        "PGSSLMODE": "require",
        "PGSSLROOTCERT": "/no/such/file",
        "PGTARGETSESSIONATTRS": "prefer-standby",
        "PGSERVICE": "elsewhere",
        "PGSERVICEFILE": str(tmp_path / "services.conf"),
    }
    for name, value in variables.items():
        monkeypatch.setenv(name, value)


async def test_bench_and_load_look_at_the_stacks_own_databases(stack: NativeStack) -> None:
    async with Watch(stack) as watch, ResourceSampler(stack) as system:
        await watch.wait_until_done(0)
        assert await system.primary.fetchval("SELECT current_database()") == "orders"


async def test_verify_reads_both_nodes(stack: NativeStack) -> None:
    async with connect(Addresses.load(stack.name, {})) as databases:
        assert await databases.primary["order"].fetchval("SELECT pg_is_in_recovery()") is False
        assert await databases.replica["order"].fetchval("SELECT pg_is_in_recovery()") is True


async def test_a_service_that_is_started_by_hand_finds_its_primary(stack: NativeStack) -> None:
    hosts, password = f"{HOST}:{stack.ports[PRIMARY]}", SecretStr(stack.secret("order_app"))
    settings = DatabaseSettings(hosts=hosts, name="orders", user="order_app", password=password)
    connection = await Connector(settings, "primary", Cluster()).connect()
    assert await connection.fetchval("SELECT current_user") == "order_app"
    await connection.close()


def test_the_superusers_statements_go_to_the_stack(stack: NativeStack) -> None:
    assert stack.sql("SHOW port") == str(stack.ports[PRIMARY])

"""A native stack of 1.3.0 on Debian 12's servers reaches PostgreSQL 17 and RabbitMQ 4. The tests run in this order."""

import json
import os
import signal

import pytest

from major_versions import debian13
from major_versions.brokers import rabbitmq
from major_versions.upgraded import ORDERS, PENDING, Operator, commands
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base, processes
from quicksand.runtimes.native.reaper import send
from quicksand.stack import remembered
from quicksand.topology.management import Management
from released import project

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

RELEASE = "9fb675e074c1dbfefd34a94d0c2aeb88e9f76fc9"
COPIES = 100_000
DOWN, UPGRADE, VERIFY = commands("Native")
# Runs in the release's Python. The copies' events are of last month, so only the other ones are republished.
SEED = f"""
import asyncio, json, os, pathlib, runpy
from quicksand.native import Stack
import verify_cost  # the release's own
verify_cost.AT_A_TIME = 5000
orders = runpy.run_path("{CHECKOUT}/tests/upgrades/released/orders.py")
stack = Stack(os.environ["STACK"], base_port=int(os.environ["BASE_PORT"]))
stack.up(settings=orders["SETTINGS"])
copies = asyncio.run(verify_cost.Copies.of_one_order(stack, pathlib.Path("told.jsonl")))
stack.failover()  # to a later timeline
copies.grow({COPIES})
for database in orders["DATABASES"].values():
    for shard in stack.sql("SELECT number FROM partitions", database).split():
        stack.sql(f"UPDATE outbox SET created_at = created_at - interval '30 days' WHERE shard = {{shard}}", database)
customer = orders["Customer"](stack)
orders["finish_orders"](stack, customer)
orders["leave_orders"](stack, customer)
stack.sql("UPDATE parked SET reason = 'its retries are used up'", "payments")  # a trigger makes it a dead letter
stack.stop("rabbitmq")
customer.place("unpublished")
pathlib.Path("requests.json").write_text(json.dumps([*customer.placed.values()]))
"""  # noqa: S608  the test's own


@pytest.fixture(scope="module")
def operator(tmp_path_factory):
    debian13.require_debian12()
    clone, stack = tmp_path_factory.mktemp("release") / "clone", NativeStack("ageing-servers")
    shell = {"RUNTIME": "native", "STACK": stack.name, "BASE_PORT": str(free_base())}
    operator = Operator(stack, shell | rabbitmq("4.2.5", clone.parent))
    project.check_out(clone, RELEASE)
    with lock_stack(stack, "the name in this file"):
        stack.down(volumes=True)
        try:
            run(clone, ".venv/bin/python", "-c", SEED, variables=shell)
            run(clone, ".venv/bin/python", "-m", "quicksand", "backup", variables=shell)
            operator.requests = json.loads((clone / "requests.json").read_text())
            operator.orders = stack.sql(ORDERS, "orders")
            operator.moment = stack.sql("SELECT clock_timestamp() FROM pg_sleep(1)")
            assert int(operator.orders.partition("|")[0]) > COPIES
            assert int(stack.sql(PENDING, "orders")) >= 4
            assert stack.sql("SELECT state FROM parked", "payments") == "dead"
            assert operator.version() == "15"
            run(clone, ".venv/bin/python", "-m", *DOWN.split(), variables=shell)
            with debian13.installed():
                yield operator
                stack.down()  # while its version is installed
        finally:
            stack.down(volumes="KEEP_STACK" not in os.environ)
            remembered.deleted(stack.name, named=True)


def test_the_upgrade_survives_a_power_failure_and_a_kill(operator):
    stack, data = operator.stack, operator.stack.layout.root / "data"

    def is_copying():
        return any(data.glob("*/replaced")) and any(data.glob("*/upgrading/base/1[6-9]???"))

    operator.is_killed(UPGRADE, when=is_copying)
    send(processes.of_directory(stack.layout.root), signal.SIGKILL)
    assert not any(data.glob("*/before-upgrade"))
    operator.is_killed(UPGRADE, when=lambda: any(data.glob("*/before-upgrade")) and any(data.glob("*/cluster")))

    assert VERIFY in operator.types(UPGRADE)

    assert operator.version() == "17"
    broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
    assert broker.get("overview")["rabbitmq_version"].startswith("4.")
    assert [file.read_text() for file in data.glob("*/before-upgrade/PG_VERSION")] == ["15\n"]
    assert stack.sql(ORDERS, "orders") == operator.orders


def test_the_dead_letter_is_replayed_and_every_saga_ends(operator):
    assert operator.stack.sql("SELECT state FROM parked", "payments") == "dead"
    assert "replayed" in operator.types("quicksand parked replay payment")
    operator.types(VERIFY)
    assert operator.stack.sql(PENDING, "orders") == "0"


def test_old_idempotency_keys_replay(operator):
    operator.replays_old_keys()


def test_a_failover(operator):
    operator.fails_over()


def test_a_restore(operator):
    operator.restores()


def test_the_upgrade_can_still_be_undone(operator):
    operator.undoes("15")


def test_the_old_data_is_deleted(operator):
    data = operator.stack.layout.root / "data"
    assert any(data.glob("*/replaced"))
    operator.types(commands("Deleting")[0])
    assert not any(data.glob("*/replaced"))

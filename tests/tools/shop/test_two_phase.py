"""Two-phase commit beside a saga, in the stack's real databases: who waits for a dead process, and what is left."""

import signal
import subprocess
import time
from uuid import uuid4

import pytest

from quicksand.base.checkout import PYTHON
from quicksand.runtimes.native import NativeStack
from shop.experiments.twophase import run
from shop.experiments.twophase.ways import TwoPhaseCommit
from shop.experiments.twophase.workspace import PRODUCTS, addresses, prepared

pytestmark = pytest.mark.long

PREPARED = "SELECT count(*) FROM pg_prepared_xacts"
SCHEMAS = "SELECT count(*) FROM pg_namespace WHERE nspname = 'two_phase'"
PATIENCE_SECONDS = 30.0


def left(stack: NativeStack) -> list[str]:
    """How much of it is in the databases."""
    return [stack.sql(PREPARED), *(stack.sql(SCHEMAS, database) for database in ("orders", "payments"))]


async def test_everybody_waits_for_a_dead_coordinator_and_nobody_for_a_dead_step_of_a_saga(
    stack: NativeStack, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(run, "TURN_SECONDS", 0.1)
    monkeypatch.setattr(run, "IN_DOUBT_SECONDS", 3.0)
    two_phase, saga = (await run.compare(addresses(stack))).values()
    assert (two_phase.locked, two_phase.waiting) == (PRODUCTS, run.CUSTOMERS)
    assert (saga.locked, saga.waiting) == (0, 0)
    assert left(stack) == ["0", "0", "0"]


async def test_what_one_database_has_committed_an_operator_commits_in_the_other(stack: NativeStack) -> None:
    order, way = uuid4(), TwoPhaseCommit()
    async with prepared(addresses(stack)) as databases:
        await way.begin(databases, order, sku=0)
        await databases.orders.execute(f"COMMIT PREPARED 'two_phase/{order}/order'")
        await way.recover(databases, order)
        assert await databases.payments.fetchval("SELECT order_id FROM charges") == order


def test_who_interrupts_it_finds_nothing_left(stack: NativeStack) -> None:
    command = [str(PYTHON), "-m", "shop.experiments.twophase", "--stack", stack.name]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as program:
        deadline = time.monotonic() + PATIENCE_SECONDS
        while stack.sql(PREPARED) == "0" and time.monotonic() < deadline:
            time.sleep(0.1)
        program.send_signal(signal.SIGTERM)
        _, said = program.communicate()
    assert (program.returncode, said) == (2, "interrupted: nothing is left in the databases\n")
    assert left(stack) == ["0", "0", "0"]

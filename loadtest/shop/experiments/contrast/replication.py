"""Lose the Postgres primary under load, once with synchronous and once with asynchronous replication.

For two seconds before the loss, the standby receives no WAL, as on a congested network. Each trial runs on a temporary
native stack, because the lost data cannot be repaired.

Exit status: 0 if synchronous replication lost nothing, 1 if it did, 2 if the experiment could not run.
"""

import asyncio
import os
import signal
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from uuid import UUID

import uvloop

from quicksand.base.services import SERVICES
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import Fault
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.verify import checks
from quicksand.verify.report import Report
from shop.bench.shop import Shop
from shop.experiments.contrast.books import by_id
from shop.experiments.contrast.orders import Customers, draw, initial_stock
from shop.experiments.contrast.reconciliation import Apology, compensate
from shop.history.client_record import Record

NAME = "replication"
ORDERS = 800
LAG_SECONDS = 2.0  # shorter than the time after which the primary stops waiting for the standby
# Shorten the TTL, so that an order whose payment was lost expires sooner.
SETTINGS = {"order": {"QS_ORDER_TTL_SECONDS": "60"}}
MODES = {"synchronous": "on", "asynchronous": "local"}  # PostgreSQL's synchronous_commit


@dataclass(frozen=True)
class Outcome:
    """The state after the failover. `missing` holds the accepted orders that no longer exist."""

    accepted: int
    missing: frozenset[UUID]
    report: Report
    apology: Apology


def main() -> None:
    parser = Parser(prog="quicksand replication", description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--seed", type=int, default=1, help="random seed (1)")
    parser.add_argument("--orders", type=int, default=ORDERS, help=f"number of orders ({ORDERS})")
    arguments = parser.parse_args()
    outcomes = {}
    with sentences():
        for mode in MODES:
            with _new_stack() as stack:
                outcomes[mode] = uvloop.run(_run_trial(stack, mode, arguments.seed, arguments.orders))
    print("\n".join(lines(outcomes)))
    sys.exit(0 if outcomes["synchronous"].report.ok else 1)


def lines(outcomes: dict[str, Outcome]) -> Iterator[str]:
    yield f"\n{'':36}" + "".join(f"{mode:>14}" for mode in outcomes)
    rows = {
        "orders accepted": [outcome.accepted for outcome in outcomes.values()],
        "  lost": [len(outcome.missing) for outcome in outcomes.values()],
        "    and their customers written to": [len(one.missing & one.apology.written) for one in outcomes.values()],
        "  paid for nothing, and given back": [len(outcome.apology.refunded) for outcome in outcomes.values()],
    }
    for name, values in rows.items():
        yield f"{name:36}" + "".join(f"{value:>14,}" for value in values)
    for mode, outcome in outcomes.items():
        yield f"\nverify, {mode}:"
        yield from outcome.report.lines[-1:] if outcome.report.ok else outcome.report.lines


@contextmanager
def _new_stack() -> Iterator[NativeStack]:
    stack = NativeStack(NAME, base_port=free_base())
    stack.prepare()
    stack.down(volumes=True)  # a killed run may have left this stack behind
    try:
        stack.up(settings=SETTINGS)
        yield stack
    finally:
        stack.down(volumes=True)


async def _run_trial(stack: NativeStack, mode: str, seed: int, number: int) -> Outcome:
    """Lose the primary halfway through the orders, then check which accepted orders have survived."""
    primary = stack.primary
    setting = f"ALTER SYSTEM SET synchronous_commit = {MODES[mode]}"
    stack.control(primary, "-c", setting, "-c", "SELECT pg_reload_conf()")
    orders = draw(seed, number)
    shop = Shop(stack)
    await shop.stock(initial_stock(orders))
    customers = Customers(stack.addresses["EDGE_URL"], Tokens.load(stack.name), orders)

    async def lose() -> None:
        await customers.wait_for(number // 2)
        # Freeze the WAL sender, so that the standby falls behind.
        os.kill(int(stack.sql("SELECT pid FROM pg_stat_replication")), signal.SIGSTOP)
        await asyncio.sleep(LAG_SECONDS)
        customers.history.append(Fault(at=time.time(), name=f"lose {primary}"))
        await asyncio.to_thread(stack.lose, primary)
        print(f"{mode}: the primary is lost after {customers.completed} responses", flush=True)

    await asyncio.gather(customers.place(), lose())
    await asyncio.to_thread(stack.start, primary)
    record = Record([*shop.history, *customers.history])
    report = await checks.run(Addresses.load(stack.name), record)
    status = by_id(stack, "SELECT id, status FROM orders", SERVICES["order"].database)
    emails = by_id(stack, "SELECT id, email FROM payments", SERVICES["payment"].database)
    apology = await compensate(stack.addresses, status, emails)
    return Outcome(len(record.accepted), frozenset(record.accepted) - status.keys(), report, apology)


if __name__ == "__main__":
    main()

"""`python -m quicksand.story ID`: one order's events, charges, mails and log lines, in the order of cause and effect.

Exits 1 if nothing is known of the id, 2 if it could not look.
"""

import argparse
import asyncio
import re
import sys
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from uuid import UUID

import asyncpg

from quicksand import runtime
from quicksand.command import Parser, sentences
from quicksand.primary import primary
from quicksand.stack import Stack
from quicksand.story import logs
from quicksand.story.steps import Rows, Step, orders_of, read
from quicksand.verify.addresses import Addresses

TRACEPARENT = re.compile(r"\w\w-(\w{32})-\w{16}-\w\w")
CLOCKS = timedelta(hours=1)  # by which the machines' clocks may differ
UNPRINTABLE = re.compile(r"[\x00-\x1f\x7f-\x9f]")  # a reason may quote what a customer has sent


def identifier(text: str) -> UUID:
    """A trace's id has as many digits as a UUID."""
    parent = TRACEPARENT.fullmatch(text.strip())
    try:
        return UUID(parent[1] if parent else text.strip())
    except ValueError:
        raise argparse.ArgumentTypeError(f"'{text}' is no id of an order, a correlation or a trace") from None


def told(stack: Stack, order: UUID, rows: Rows) -> Iterator[str]:
    emitted = {str(row["id"]): row["created_at"] for events in rows.events.values() for row in events}
    correlations, traces, began = rows.values("correlation_id"), rows.values("trace"), min(emitted.values())
    found = logs.search(stack, {str(order), *correlations, *traces}, began - CLOCKS)
    yield f"order {order}, from {began:%Y-%m-%dT%H:%M:%SZ}"
    yield f"correlation {', '.join(correlations)}" + (f"; trace {', '.join(traces)}" if traces else "")
    yield from _timeline([*rows.steps(), *logs.steps(found or [], emitted)], began)
    yield from (f"outstanding: {words}" for words in rows.outstanding())
    if found is None:
        yield f"the logs cannot be read from here: docker compose logs | grep {order}"


def _timeline(steps: list[Step], began: datetime) -> Iterator[str]:
    for step in sorted(steps, key=lambda step: (step.at, step.turn)):
        yield f"{(step.at - began).total_seconds():+9.3f}  {step.who:<15} {step.words}"


async def run(name: str | None, id_: UUID) -> list[str]:
    """Every line. A request that has placed no order may have left lines in the logs all the same."""
    stack = runtime.running(name)
    async with primary(Addresses.load(name)) as node:

        async def ask(service: str, query: str, argument: UUID) -> list[asyncpg.Record]:
            return await node[service].fetch(query, argument)

        orders = {order: await read(ask, order) for order in await orders_of(ask, id_)}
    if orders:
        return [line for order, rows in orders.items() for line in told(stack, order, rows)]
    logged = list(logs.steps(logs.search(stack, {str(id_), id_.hex}, datetime.fromtimestamp(0, UTC)) or [], {}))
    if not logged:
        return []
    began = min(step.at for step in logged)
    return [f"no order, but lines in the logs, from {began:%Y-%m-%dT%H:%M:%SZ}", *_timeline(logged, began)]


def main() -> None:
    parser = Parser(prog="python -m quicksand.story", description=__doc__)
    parser.add_argument("id", type=identifier, help="of an order; or a correlation id, a trace's id, a traceparent")
    parser.add_argument("--stack", help="the stack's name; else STACK, else the default one")
    arguments = parser.parse_args()
    with sentences():
        lines = asyncio.run(run(arguments.stack, arguments.id))
    if not lines:
        sys.exit(f"no order, correlation or trace has the id {arguments.id}: events are kept for seven days")
    print("\n".join(UNPRINTABLE.sub(" ", line) for line in lines))


if __name__ == "__main__":
    main()

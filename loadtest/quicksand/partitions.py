"""`python -m quicksand.partitions`: each service's partitions with their consumer, waiting messages and pending orders.

Exits 1 if nobody consumes one of them, 2 if it could not look, or change their number.
"""

import asyncio
import sys
import time
from collections.abc import Iterator, Mapping, Sequence

import asyncpg

from quicksand import runtime
from quicksand.command import Parser, sentences
from quicksand.errors import StackError
from quicksand.services import SERVICES
from quicksand.stack import Stack
from quicksand.topology import apply
from quicksand.topology.drift import differences
from quicksand.topology.files import is_marker, read_definitions
from quicksand.topology.management import Management
from quicksand.topology.partitions import as_grown, extended
from quicksand.verify import broker, database
from quicksand.verify.addresses import Addresses

# A lone replica writes no heartbeats. It is alive if the broker has its consumer: $1 are the consumed partitions.
HOLDERS = """
    SELECT number, active, CASE WHEN expires_at > now() OR number = ANY($1::int[]) THEN holder END AS holder
    FROM partitions LEFT JOIN members ON name = holder ORDER BY number
"""
PENDING = "SELECT partition, count(*) FROM orders WHERE status = 'pending' GROUP BY partition"
MAXIMUM = 64
CONSUMED_SECONDS = 60.0
POLL_SECONDS = 0.5
QUEUE = "{vhost}/{name}"

ADD = """
    INSERT INTO partitions (number, active) SELECT number, false FROM generate_series(0, {last}) AS number
    ON CONFLICT DO NOTHING
"""
USE = "UPDATE partitions SET active = number <= {last}"
LINE = "{:<14}{:>9}  {:<9}{:<28}{:>8}{:>15}"


def table(
    holders: Mapping[str, Sequence[asyncpg.Record]], ready: Mapping[str, int], pending: Mapping[int, int]
) -> Iterator[str]:
    """The lines. `ready` has the messages by `vhost/queue`."""
    yield LINE.format("service", "partition", "state", "consumed by", "waiting", "pending orders")
    for service, rows in holders.items():
        for row in rows:
            queue = f"/{service}.p{row['number']:02d}"
            waiting = sum(count for name, count in ready.items() if name.endswith(queue))
            orders = pending.get(row["number"], 0) if service == "order" else ""
            state = "active" if row["active"] else "retired"
            yield LINE.format(service, row["number"], state, row["holder"] or "NOBODY", waiting, orders).rstrip()


async def run(stack: str | None) -> int:
    addresses = Addresses.load(stack)
    async with database.connect(addresses) as databases, broker.connect(addresses) as queues:
        consumed = {name.rpartition("/")[2] for name in await queues.consumed()}
        holders = {
            service: await node.fetch(HOLDERS, [n for n in range(MAXIMUM) if f"{service}.p{n:02d}" in consumed])
            for service, node in databases.primary.items()
        }
        pending = {row["partition"]: row["count"] for row in await databases.primary["order"].fetch(PENDING)}
        print("\n".join(table(holders, await queues.ready(), pending)))
    return 0 if all(row["holder"] for rows in holders.values() for row in rows) else 1


def change(name: str | None, count: int) -> None:
    """Let new orders use the first `count` partitions. It can be repeated when it was broken off.

    New partitions are used once all of them have a consumer. An order stays in the partition that it was given, and a
    partition that gets no more orders keeps its queues and its consumer: events of its orders may be republished.
    Raises `StackError` and `ManagementError`. Then new orders use the partitions that they used before.
    """
    if not 1 <= count <= MAXIMUM:
        raise StackError(f"there cannot be {count} partitions: choose a number from 1 to {MAXIMUM}")
    stack = runtime.running(name)
    management = Management(stack.url("rabbitmq"), apply.USER, stack.secret(apply.USER))
    queues = _declare(management, count)
    _tell(stack, ADD, count)
    _wait_for_consumers(management, queues)
    _tell(stack, USE, count)


def _declare(management: Management, count: int) -> set[str]:
    """Declare what is missing. Returns the names of all subscribers' queues."""
    definitions = extended(as_grown(read_definitions(), management), count)
    if lines := apply.attempt(definitions, management) + differences(definitions, management):
        raise StackError("\n".join(lines))
    return {QUEUE.format_map(row) for row in definitions["queues"] if not is_marker(row["name"])}


def _tell(stack: Stack, statement: str, count: int) -> None:
    for service in SERVICES.values():
        stack.sql(statement.format(last=count - 1), service.database)


def _wait_for_consumers(management: Management, queues: set[str]) -> None:
    deadline = time.monotonic() + CONSUMED_SECONDS
    while unused := queues - {QUEUE.format_map(row) for row in management.get("queues") if row.get("consumers")}:
        if time.monotonic() > deadline:
            raise StackError(f"nobody consumes {', '.join(sorted(unused))}: see make status")
        time.sleep(POLL_SECONDS)


def main() -> None:
    parser = Parser(prog="python -m quicksand.partitions", description=__doc__)
    parser.add_argument("--stack", help="the stack's name; else STACK, else the default one")
    parser.add_argument("--count", type=int, help="let new orders use so many partitions, while orders flow")
    arguments = parser.parse_args()
    with sentences():
        if arguments.count is not None:
            change(arguments.stack, arguments.count)
        sys.exit(asyncio.run(run(arguments.stack)))


if __name__ == "__main__":
    main()

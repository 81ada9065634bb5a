"""`quicksand partitions`: each service's partitions with their consumer, queue depth and pending sagas.

Exits 1 if a partition has no consumer, 2 if the partitions cannot be read or changed.
"""

import asyncio
import sys
from collections.abc import Iterator, Mapping
from dataclasses import replace

import asyncpg
from pydantic import SecretStr

from quicksand import runtimes
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import EXTERNAL, SIDECARS
from quicksand.base.waiting import attempts
from quicksand.clients import broker, database
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.database import Node
from quicksand.clients.primary import primary
from quicksand.ops.doctor.project import FILE, declarations
from quicksand.stack import Stack, partitions
from quicksand.topology import apply
from quicksand.topology.drift import contains, differences
from quicksand.topology.files import is_marker, read_definitions
from quicksand.topology.management import Management
from quicksand.topology.partitions import extended, with_live_partitions

# Each partition with the instance that holds it. A service's only instance writes no heartbeats, so a holder also
# counts as alive if the broker reports a consumer. $1 lists the partitions that have a consumer.
HOLDERS = """
    SELECT number, active, CASE WHEN expires_at > now() OR number = ANY($1::int[]) THEN holder END AS holder
    FROM partitions LEFT JOIN members ON name = holder ORDER BY number
"""
MAXIMUM = 64
CONSUMED_SECONDS = 60.0
POLL_SECONDS = 0.5
QUEUE = "{vhost}/{name}"

LINE = "{:<14}{:>9}  {:<9}{:<28}{:>8}{}"

Holders = dict[str, list[tuple[int, bool, str | None]]]  # by service: number, whether it is active, consumer


def table(holders: Holders, ready: Mapping[str, int], pending: Mapping[str, Mapping[int, int]]) -> Iterator[str]:
    """Yield the table's lines. `ready` counts messages per `vhost/queue`; `pending` counts sagas per partition."""
    last = f" pending {PROJECT.subjects}" if pending else ""
    yield LINE.format("service", "partition", "state", "consumed by", "waiting", last)
    for service, rows in holders.items():
        for number, active, holder in rows:
            waiting = sum(count for name, count in ready.items() if name.endswith(f"/{service}.p{number:02d}"))
            sagas = f"{pending[service].get(number, 0):>{len(last)}}" if service in pending else ""
            yield LINE.format(service, number, "active" if active else "retired", holder or "NOBODY", waiting, sagas)


async def run(stack: str | None) -> int:
    addresses = Addresses.load(stack)
    async with database.connect(addresses) as databases, broker.connect(addresses) as queues:
        consumed = {name.rpartition("/")[2] for name in await queues.consumed()}
        holders = await _holders(databases.primary, consumed)
        print("\n".join(table(holders, await queues.ready(), await _pending(databases.primary))))
    return 0 if all(holder for rows in holders.values() for *_, holder in rows) else 1


async def _holders(databases: Node, consumed: set[str]) -> Holders:
    """Return each subscriber's partitions and consumers. An external service's consumers come from the broker."""
    subscribers = {queue.partition(".")[0] for _, queue in broker.declared_queues()}
    found: Holders = {}
    for service, connection in databases.items():
        rows = await connection.fetch(HOLDERS, [n for n in range(MAXIMUM) if f"{service}.p{n:02d}" in consumed])
        found[service] = [(number, active, holder) for number, active, holder in rows]
    first = next(iter(found.values()), [])
    for service in EXTERNAL:
        found[service] = [
            (number, active, "an external consumer" if f"{service}.p{number:02d}" in consumed else None)
            for number, active, _ in first
        ]
    return {service: rows for service, rows in found.items() if service in subscribers}


async def _pending(databases: Node) -> dict[str, dict[int, int]]:
    project = declarations()
    if not project.pending:
        return {}
    try:
        rows = await databases[project.service].fetch(project.pending)
        return {project.service: {row["partition"]: row["count"] for row in rows}}
    except (asyncpg.SyntaxOrAccessError, KeyError) as error:
        raise DeclarationError(f"{FILE}: PENDING must select partition and count: {error}") from None


def change(name: str | None, count: int) -> None:
    """Let new subjects (aggregates) use the first `count` partitions. An interrupted change can be repeated.

    New partitions are used once all of them have a consumer. An existing subject stays in its partition. A retired
    partition therefore keeps its queues and its consumer, also because old events may be republished.
    Raises `StackError` or `ManagementError`, in which case new subjects keep using the previous partitions.
    """
    if not 1 <= count <= MAXIMUM:
        raise StackError(f"there cannot be {count} partitions: choose a number from 1 to {MAXIMUM}")
    stack = runtimes.running(name)
    management = Management(stack.url("rabbitmq"), apply.USER, stack.secret(apply.USER))
    queues = _declare(management, count)
    partitions.add(stack, count)
    if SIDECARS:
        asyncio.run(_in_sidecars(stack, partitions.ADD.format(last=count - 1)))
    _wait_for_consumers(management, queues)
    partitions.use(stack, count)
    if SIDECARS:
        asyncio.run(_in_sidecars(stack, partitions.USE.format(last=count - 1)))


async def _in_sidecars(stack: Stack, statement: str) -> None:
    """Run the statement in each sidecar's database, as the sidecar's role, because no administrator is known there."""
    addresses, logins = Addresses.load(stack.name), {}
    for name, settings in addresses.sidecars.items():
        password = SecretStr(stack.secret(f"{name}_app"))
        logins[name] = settings.model_copy(update={"user": addresses.role_of(name), "password": password})
    async with primary(replace(addresses, sidecars=logins)) as node:
        for name in logins:
            await node[name].execute(statement)


def _declare(management: Management, count: int) -> set[str]:
    """Declare the missing partitions on the broker, and return the names of all subscribers' queues."""
    declared, live = read_definitions(), management.get("definitions")
    queues = {(row["vhost"], row["name"]) for row in live["queues"]}
    bindings = [row for row in declared["bindings"] if (row["vhost"], row["destination"]) in queues]
    if not contains(live, "bindings", bindings):
        # Do not add new bindings here: the running services have no handler for their events, and would hold them up.
        raise StackError("the broker lacks bindings that this checkout declares: run quicksand up first")
    definitions = extended(with_live_partitions(declared, management), count)
    if lines := apply.import_definitions(definitions, management) + differences(definitions, management):
        raise StackError("\n".join(lines))
    return {QUEUE.format_map(row) for row in definitions["queues"] if not is_marker(row["name"])}


def _wait_for_consumers(management: Management, queues: set[str]) -> None:
    for _ in attempts(CONSUMED_SECONDS, POLL_SECONDS):
        unused = queues - {QUEUE.format_map(row) for row in management.get("queues") if row.get("consumers")}
        if not unused:
            return
    raise StackError(f"no instance consumes {', '.join(sorted(unused))}: see quicksand status")


def main() -> None:
    parser = Parser(prog="quicksand partitions", description=__doc__)
    parser.add_argument("--stack", help="stack name (default: $STACK, or the default stack)")
    parser.add_argument(
        "--count", type=int, help=f"set the number of partitions for new {PROJECT.subjects}, without downtime"
    )
    arguments = parser.parse_args()
    with sentences():
        if arguments.count is not None:
            change(arguments.stack, arguments.count)
        sys.exit(asyncio.run(run(arguments.stack)))


if __name__ == "__main__":
    main()

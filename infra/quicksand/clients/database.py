"""Connections to the services' databases on the primary and the standby, as the read-only role `verifier`."""

import asyncio
import time
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from uuid import UUID

import asyncpg
from asyncpg.connect_utils import SessionAttribute
from asyncpg.transaction import Transaction

from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES, SIDECARS
from quicksand.clients.addresses import Addresses

DATABASES = {name: service.database for name, service in SERVICES.items()}
ROLE = "verifier"
# The small `work_mem` makes large joins spill to disk instead of filling the memory. The idle timeout is off, because
# `verify` keeps its transactions open while it reads external systems.
SETTINGS = {"application_name": "verify", "work_mem": "8MB", "idle_in_transaction_session_timeout": "0"}
CONNECT_TIMEOUT_SECONDS = 5.0
FAILOVER_SECONDS = 10.0  # HAProxy needs some seconds to detect a new primary
RETRY_SECONDS = 0.5
# During a failover, HAProxy closes new connections, or passes them to the old primary, which is shutting down.
FAILOVER_ERRORS = (ConnectionResetError, asyncpg.PostgresConnectionError, asyncpg.CannotConnectNowError)
IS_WEBHOOK = "source ^@ 'webhook:'"  # matches webhooks in the inbox; no outbox has a row for them
INBOX_EVENTS = f"(SELECT * FROM inbox WHERE NOT {IS_WEBHOOK}) AS inbox"  # noqa: S608  a constant
JOIN_PERIOD = timedelta(minutes=5)  # the longest time from binding a new service's queues to its first migration
# Selects the time of a service's first migration, and the oldest event in its inbox. Only UUIDv7 ids are considered,
# because other ids, which an external service may send, contain no time.
JOINED = f"""
    SELECT min(applied_at), (SELECT id FROM {INBOX_EVENTS} WHERE substr(id::text, 15, 1) = '7' ORDER BY id LIMIT 1)
    FROM applied_migrations
"""  # noqa: S608  a constant
HAS_SUBSCRIPTIONS = "SELECT to_regclass('chassis_subscriptions') IS NOT NULL"  # Quicksand 1.5 has no such table
LATER_SUBSCRIPTIONS = """
    SELECT type, since FROM chassis_subscriptions WHERE since > (SELECT min(applied_at) FROM applied_migrations)
"""
CREATED_AT = "SELECT created_at FROM outbox WHERE id = $1"
# An event's id has the time of its first cause. The index `outbox_late` has the events that were created more than
# `LAG` after that, and serves a query only if it has exactly this condition.
LAG = timedelta(seconds=1)
IS_LATE = "uuid_send(id) < int8send(CAST(date_part('epoch', created_at - to_timestamp(1)) * 65536000 AS bigint))"
EVENTS_PER_LAG = 1000  # the most by which `newest_events` expects the order of ids to differ from that of creation
# A subquery for the events that were created in a period. `created_in` returns its arguments.
CREATED_EVENTS = f"""(
    SELECT * FROM outbox WHERE id >= $3 AND id < $4 AND created_at >= $1 AND created_at < $2 AND NOT {IS_LATE}
    UNION ALL SELECT * FROM outbox WHERE created_at >= $1 AND created_at < $2 AND {IS_LATE}
) AS outbox"""  # noqa: S608  a constant
# The lowest UUIDv7 of the time in a column.
FIRST_ID = "rpad(lpad(to_hex(floor(extract(epoch FROM {}) * 1000)::bigint), 12, '0'), 32, '0')::uuid"
# An outbox row's id, or one of its creation time if that is later. Compare this with `kept_since` and `joined`.
CREATED_ID = f"greatest(id, {FIRST_ID.format('created_at')})"

type Connection = asyncpg.Connection[asyncpg.Record]
Node = dict[str, Connection]
"""The argument of a service's check: a read-only asyncpg connection to each database, by service name.

A check returns the violations, as ids or rows. The first line of its docstring is their heading in the report.

```python
async def check_bookings_end(databases: Node) -> list[asyncpg.Record]:
    "A booking is still pending."
    return await databases["booking"].fetch("SELECT id FROM bookings WHERE status = 'pending'")
```
"""

KEPT_DAYS = 6  # services keep events for seven days; subtract one, because midnight may pass during a check
TODAY = "SELECT current_date"
HAS_TIMERS = """
    SELECT count(*) = 2 FROM pg_attribute  -- a service may have another table of this name
    WHERE attrelid = to_regclass('timers') AND attname IN ('aggregate_id', 'next_attempt_at')
"""


@dataclass(frozen=True)
class Databases:
    """Connections to the primary and to the standby (`replica`).

    With external servers, a service may have no standby, and `others` lists any further nodes, which are not read.
    """

    primary: Node
    replica: Node
    others: tuple[str, ...] = ()


class _FailoverError(StackError):
    """A failover seems to be in progress, so connecting is worth a retry."""


@asynccontextmanager
async def connect(addresses: Addresses) -> AsyncIterator[Databases]:
    """Connect to each database on the primary and on the standby, whichever node has which role now.

    Waits for a failover in progress. Raises `StackError` if a node is unreachable.
    """
    deadline = time.monotonic() + FAILOVER_SECONDS
    while True:
        async with AsyncExitStack() as stack:
            try:
                databases = await _connect_all(stack, addresses)
            except _FailoverError:
                if time.monotonic() > deadline:
                    raise
            else:
                yield databases
                return
        await asyncio.sleep(RETRY_SECONDS)


async def _connect_all(stack: AsyncExitStack, addresses: Addresses) -> Databases:
    external = [service for service in DATABASES if addresses.external_database(service)]
    bundled = await _connect_pair(stack, addresses, [service for service in DATABASES if service not in external])
    remote = await _connect_external(stack, addresses, external)
    return Databases(bundled.primary | remote.primary, bundled.replica | remote.replica, remote.others)


async def _connect_pair(stack: AsyncExitStack, addresses: Addresses, services: list[str]) -> Databases:
    if not services:
        return Databases({}, {})
    nodes: dict[str, Node] = {}
    for address in (addresses.postgres_primary, addresses.postgres_replica):
        node = {service: await _open(stack, addresses, address, service) for service in services}
        nodes["replica" if any(map(is_replica, node.values())) else "primary"] = node
    if len(nodes) < 2:
        (role,) = nodes
        raise _FailoverError(
            f"{addresses.postgres_primary} and {addresses.postgres_replica} are each a {role}: one must be the"
            " primary and the other its replica; see quicksand status"
        )
    return Databases(nodes["primary"], nodes["replica"])


async def _connect_external(stack: AsyncExitStack, addresses: Addresses, services: Iterable[str]) -> Databases:
    """Connect to external databases. Of each service's nodes, the first primary and the first standby are used."""
    primary: Node = {}
    replica: Node = {}
    others = []
    for service in services:
        for address in nodes_of(addresses, service):
            connection = await _open(stack, addresses, address, service)
            if (replica if is_replica(connection) else primary).setdefault(service, connection) is not connection:
                others.append(address)
        if service not in primary:
            raise _FailoverError(f"no node in {service}'s QS_DATABASE_HOSTS is the primary; {addresses.advice}")
    return Databases(primary, replica, tuple(dict.fromkeys(others)))


def nodes_of(addresses: Addresses, service: str) -> list[str]:
    """Return the `host:port` of each node that has the service's database."""
    if external := addresses.external_database(service):
        return [f"{host}:{port}" for host, port in external.nodes]
    return [addresses.postgres_primary, addresses.postgres_replica]


def has_several_clusters(addresses: Addresses) -> bool:
    """Whether the services' databases are spread over more than one Postgres cluster."""
    return len({frozenset(nodes_of(addresses, service)) for service in DATABASES}) > 1


def database_name(addresses: Addresses, service: str) -> str:
    return external.name if (external := addresses.external_database(service)) else DATABASES[service]


def is_replica(connection: Connection) -> bool:
    return bool(connection.get_settings().in_hot_standby == "on")


async def log_in(
    addresses: Addresses, address: str, service: str, settings: Mapping[str, str], command_seconds: float | None = None
) -> Connection:
    """Connect to the service's database at `address`. Raises asyncpg's errors, or the chassis' `TlsError`."""
    host, _, port = address.rpartition(":")
    external = addresses.external_database(service)
    with external.explaining_tls(f"database {address}") if external else nullcontext():
        connection: Connection = await asyncpg.connect(
            host=host,
            port=int(port),
            user=external.user if external else ROLE,
            password=external.password.get_secret_value() if external else addresses.verifier_password,
            database=database_name(addresses, service),
            timeout=CONNECT_TIMEOUT_SECONDS,
            command_timeout=command_seconds,
            ssl=(external.tls_context() if external else None) or False,
            target_session_attrs=SessionAttribute.any,  # overrides PGTARGETSESSIONATTRS in the caller's shell
            server_settings={} if external else dict(settings),
        )
    if external:  # use SET, because a connection pooler rejects most settings as start-up parameters
        statements = "; ".join(f"SET {name} = '{value}'" for name, value in settings.items())
        try:
            await connection.execute(statements, timeout=CONNECT_TIMEOUT_SECONDS)
        except BaseException:
            connection.terminate()
            raise
    return connection


async def _open(stack: AsyncExitStack, addresses: Addresses, address: str, service: str) -> Connection:
    host, _, port = address.rpartition(":")
    if not host or not port.isdigit():
        raise StackError(f"'{address}' is no address of a database: write it as host:port")
    try:
        connection = await log_in(addresses, address, service, SETTINGS)
    except (OSError, TimeoutError, asyncpg.PostgresError) as error:
        reason = str(error) or type(error).__name__
        advice = addresses.advice
        if service in SIDECARS:
            advice = f"if that server is up, run the output of quicksand sidecar-sql {service} on it"
        message = f"cannot read database {database_name(addresses, service)} at {address}: {reason}; {advice}"
        raise (_FailoverError if isinstance(error, FAILOVER_ERRORS) else StackError)(message) from None
    stack.push_async_callback(connection.close)
    return connection


def snapshot(connection: Connection) -> Transaction:
    """Return a read-only transaction in which all queries see the same snapshot."""
    return connection.transaction(isolation="repeatable_read", readonly=True)


async def kept_since(node: Node) -> UUID:
    """Return the lowest event id that every outbox and inbox still retains. Older events may have been dropped."""
    dates = await from_each(node, TODAY)  # separate servers may be in different time zones
    today = max((row[0] for [row] in dates.values()), default=datetime.now(UTC).date())
    return first_id_of_day(today - timedelta(days=KEPT_DAYS))


def first_id_of_day(day: date) -> UUID:
    """Return the lowest UUIDv7 that can be generated on this day (UTC)."""
    return first_id(datetime(day.year, day.month, day.day, tzinfo=UTC))


def first_id(moment: datetime) -> UUID:
    """Return the lowest UUIDv7 that can be generated at this moment."""
    return UUID(int=int(moment.timestamp() * 1000) << 80)


def created_in(start: datetime, end: datetime) -> tuple[datetime, datetime, UUID, UUID]:
    """Return the arguments of `CREATED_EVENTS`. An id may be made well after its transaction began."""
    return start, end, first_id(start - LAG), first_id(end + timedelta(minutes=1))


def newest_events(number: int | str) -> str:
    """Return a subquery for an outbox's newest events, newest first. `number` may be a parameter, such as `$1`."""
    return f"""(
        SELECT * FROM (SELECT * FROM outbox ORDER BY id DESC LIMIT {number} + {EVENTS_PER_LAG}) AS by_id
        WHERE NOT {IS_LATE}
        UNION ALL (SELECT * FROM outbox WHERE {IS_LATE} ORDER BY created_at DESC LIMIT {number})
        ORDER BY created_at DESC, seq DESC LIMIT {number}
    )"""  # noqa: S608  constants


@dataclass(frozen=True)
class Joined:
    """The lowest event id that each service must have received. `later` has subscriptions, by service and type."""

    services: Mapping[str, UUID]
    later: Mapping[tuple[str, str], UUID] = field(default_factory=dict)

    def of(self, service: str, type_: str) -> UUID:
        return self.later.get((service, type_), self.services[service])


async def joined(node: Node) -> Joined:
    """Return from when on events are due. A service or a subscription that was added later gets no earlier events.

    Normally the id corresponds to the time of the service's first migration. If the inbox has older events, as after a
    backfill, the id is that of the oldest event. Events from the last `JOIN_PERIOD` before the migration do not count
    as older: the service's queues were being bound one by one then, so the events of that period are incomplete.
    """
    found = {}
    for service, [(migrated, oldest)] in (await from_each(node, JOINED)).items():
        found[service], joining = first_id(migrated), first_id(migrated - JOIN_PERIOD)
        if oldest and oldest < joining:  # an id has the time of the event's first cause, so the event may be newer
            times = (row[0] for rows in (await from_each(node, CREATED_AT, oldest)).values() for row in rows)
            if (created := max([oldest, *map(first_id, times)])) < joining:
                found[service] = created
    recording = {name: node[name] for name, [row] in (await from_each(node, HAS_SUBSCRIPTIONS)).items() if row[0]}
    later = await from_each(recording, LATER_SUBSCRIPTIONS)
    return Joined(found, {(name, type_): first_id(since) for name, rows in later.items() for type_, since in rows})


async def with_timers(node: Node) -> Node:
    """Return the connections whose database has the table `timers`. Only services that use timers have that table."""
    return {service: node[service] for service, [row] in (await from_each(node, HAS_TIMERS)).items() if row[0]}


async def from_each(node: Node, query: str, *arguments: object) -> dict[str, list[asyncpg.Record]]:
    """Run the query in all databases concurrently, and return the rows by service."""
    results = await asyncio.gather(*(connection.fetch(query, *arguments) for connection in node.values()))
    return dict(zip(node, results, strict=True))

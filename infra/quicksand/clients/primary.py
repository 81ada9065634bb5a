"""Connections to the services' databases on the primary only, as the read-only role `verifier`. Needs no standby."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager

import asyncpg

from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import DATABASES, Connection, Node, has_several_clusters, is_replica, log_in, nodes_of

TIMEOUT_SECONDS = 5.0
FAILURES = (OSError, ValueError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
# `quicksand doctor` may be diagnosing a stuck lock, so its queries must not wait long for locks.
SETTINGS = {"application_name": "doctor", "lock_timeout": "1s", "jit": "off"}


@asynccontextmanager
async def primary(
    addresses: Addresses, settings: Mapping[str, str] = SETTINGS, seconds: float = TIMEOUT_SECONDS
) -> AsyncIterator[Node]:
    """Connect to each service's primary.

    If a service has no reachable primary, raises `StackError` with the reasons.
    """
    async with reachable(addresses, settings, seconds) as (node, errors):
        if errors:
            raise errors[0]
        yield node


@asynccontextmanager
async def reachable(
    addresses: Addresses, settings: Mapping[str, str] = SETTINGS, seconds: float = TIMEOUT_SECONDS
) -> AsyncIterator[tuple[Node, list[StackError]]]:
    """Yield the connections to the reachable primaries, keyed by service, and an error for each cluster without one.

    `seconds` is the timeout of a statement.
    """
    opened: list[Connection] = []

    async def find_primary(service: str) -> Connection | StackError:
        failures = []
        for address in nodes_of(addresses, service):
            try:
                connection = await log_in(addresses, address, service, settings, seconds)
            except FAILURES as error:
                failures.append(f"{address}: {str(error) or 'no response'}")
                continue
            opened.append(connection)
            if not is_replica(connection):
                return connection
            failures.append(f"{address} is a standby")
        whose = f" of {service}" if has_several_clusters(addresses) else ""
        return StackError(f"no Postgres node{whose} can be read as the primary ({'; '.join(failures)})")

    try:
        async with asyncio.TaskGroup() as group:
            tasks = {service: group.create_task(find_primary(service)) for service in DATABASES}
        node: Node = {}
        errors: dict[frozenset[str], StackError] = {}
        for service, task in tasks.items():
            if isinstance(found := task.result(), StackError):
                errors.setdefault(frozenset(nodes_of(addresses, service)), found)
            else:
                node[service] = found
        yield node, list(errors.values())
    finally:
        for connection in opened:
            connection.terminate()

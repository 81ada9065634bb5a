"""The services' databases on the node that leads, read as `verifier`. Unlike `verify`, this needs no second node."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg

from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import DATABASES, Connection, Node, is_replica, log_in, nodes_of

ANSWER_SECONDS = 5.0
FAILURES = (OSError, ValueError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
# What is read may be locked: that is often the very trouble that somebody is looking for.
SETTINGS = {"application_name": "doctor", "lock_timeout": "1s", "jit": "off"}


@asynccontextmanager
async def primary(addresses: Addresses) -> AsyncIterator[Node]:
    """A connection to each database. Raises `StackError` with what each node has answered, where none leads."""
    opened: list[Connection] = []

    async def leading(service: str) -> "Connection | StackError":
        answers = []
        for address in nodes_of(addresses, service):
            try:
                connection = await log_in(addresses, address, service, SETTINGS, ANSWER_SECONDS)
            except FAILURES as error:
                answers.append(f"{address}: {str(error) or 'no response'}")
                continue
            opened.append(connection)
            if not is_replica(connection):
                return connection
            answers.append(f"{address} is a standby")
        return StackError(f"no Postgres node can be read as the primary ({'; '.join(answers)})")

    try:
        async with asyncio.TaskGroup() as group:
            tasks = {service: group.create_task(leading(service)) for service in DATABASES}
        node: Node = {}
        for service, task in tasks.items():
            if isinstance(found := task.result(), StackError):
                raise found
            node[service] = found
        yield node
    finally:
        for connection in opened:
            connection.terminate()

"""The services' databases on the node that leads, read as `verifier`. Unlike `verify`, this needs no second node."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg
from asyncpg.connect_utils import SessionAttribute

from quicksand.errors import StackError
from quicksand.verify.addresses import Addresses
from quicksand.verify.database import DATABASES, ROLE, Connection, Node

ANSWER_SECONDS = 5.0
FAILURES = (OSError, ValueError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
# What is read may be locked: that is often the very trouble that somebody is looking for.
SETTINGS = {"application_name": "doctor", "lock_timeout": "1s", "jit": "off"}


@asynccontextmanager
async def primary(addresses: Addresses) -> AsyncIterator[Node]:
    """A connection to each database. Raises `StackError` with what each node has answered, where none leads."""
    opened: list[Connection] = []
    answers = []

    async def connect(address: str, database: str) -> Connection:
        host, _, port = address.rpartition(":")
        connection: Connection = await asyncpg.connect(
            host=host,
            port=int(port),
            user=ROLE,
            password=addresses.verifier_password,
            database=database,
            timeout=ANSWER_SECONDS,
            command_timeout=ANSWER_SECONDS,
            ssl=False,
            target_session_attrs=SessionAttribute.any,
            server_settings=SETTINGS,
        )
        opened.append(connection)
        return connection

    try:
        for address in (addresses.postgres_primary, addresses.postgres_replica):
            try:
                async with asyncio.TaskGroup() as group:
                    tasks = {name: group.create_task(connect(address, each)) for name, each in DATABASES.items()}
            except ExceptionGroup as errors:
                first = errors.exceptions[0]
                if not isinstance(first, FAILURES):
                    raise
                answers.append(f"{address}: {str(first) or 'no answer'}")
                continue
            node = {name: task.result() for name, task in tasks.items()}
            if node["order"].get_settings().in_hot_standby == "off":
                yield node
                return
            answers.append(f"{address} is a standby")
        raise StackError(f"no Postgres node can be read as the primary ({'; '.join(answers)})")
    finally:
        for connection in opened:
            connection.terminate()

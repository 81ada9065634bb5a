"""Puts what an older version has stored into a stack's servers, as `dump.py` has written it."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import aio_pika

from outside.bus import address
from quicksand.runtimes.native import NativeStack, postgres
from released.dump import STORES
from released.orders import DATABASES

# As if it had been stopped a moment ago: idempotency keys are kept for a week.
REFRESH = "UPDATE public.idempotency SET created_at = now() WHERE isfinite(created_at)"


def restore(stack: NativeStack, directory: Path) -> None:
    """Instead of what the stack has stored. Its services and simulators are stopped afterwards."""
    for component in (*DATABASES, *STORES):
        stack.stop(component)
    for name in DATABASES.values():
        stack.sql(f"DROP DATABASE {name} WITH (FORCE)")
    postgres.create_roles(stack.layout, stack.plan)
    for name in DATABASES.values():
        stack.execute("psql", "--quiet", "--dbname", name, stdin=(directory / f"{name}.sql").read_text() + REFRESH)
    for component, store in STORES.items():
        for file in stack.layout.data(component).glob(f"{store}.sqlite3*"):
            file.unlink()
        with closing(sqlite3.connect(stack.layout.data(component) / f"{store}.sqlite3")) as database:
            database.executescript((directory / f"{store}.sql").read_text())


async def send(stack: NativeStack, directory: Path) -> None:
    """The messages that waited, each to its queue alone."""
    for waiting in json.loads((directory / "messages.json").read_text()):
        event: dict[str, Any] = json.loads(waiting["body"])
        subscriber = waiting["queue"].partition(".")[0]
        async with await aio_pika.connect(address(stack, event["source"], waiting["vhost"])) as connection:
            exchange = await (await connection.channel()).get_exchange("events", ensure=False)
            message = aio_pika.Message(
                waiting["body"].encode(),
                content_type="application/cloudevents+json",
                message_id=event["id"],
                type=event["type"],
                user_id=event["source"],
            )
            await exchange.publish(message, f"{subscriber}.p{event['partition']:02d}.{event['type']}")

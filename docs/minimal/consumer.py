"""A message leaves its queue only after it was handled, dead-lettered, or queued again for a retry."""

import asyncio
import logging
import random

from aio_pika.abc import AbstractIncomingMessage, AbstractQueue
from pydantic import ValidationError

from . import metrics
from .broker import publish
from .events import SUBSCRIPTIONS, Event
from .inbox import Handler, handle_once

CONCURRENCY = 10  # each handler holds a database connection, so this is less than the pool's size
BACKOFF_SECONDS = (0.5, 1.5)

log = logging.getLogger(__name__)


class PermanentError(Exception):
    """A handler raises this if no retry can succeed."""


def parse(event_type: type[Event], body: bytes) -> Event:
    try:
        return event_type.model_validate_json(body)
    except ValidationError as error:
        raise PermanentError("the message is malformed") from error


async def consume(queue: AbstractQueue, handler: Handler) -> None:
    """Subscribe to the queue. aio-pika runs each delivery in a task, and subscribes again after a reconnect."""

    async def on_message(message: AbstractIncomingMessage) -> None:
        # Acknowledges at the end of the block, and requeues on an exception.
        async with message.process(requeue=True):
            # A lost connection cancels this task, which must not stop a handler between its email and its commit.
            outcome = await asyncio.shield(attempt(message.body))
            metrics.DELIVERIES.labels(outcome).inc()
            if outcome == "dead":
                await publish(queue.channel.default_exchange, f"{queue.name}.dead", message.body)
            elif outcome == "retry":
                await asyncio.sleep(random.uniform(*BACKOFF_SECONDS))  # noqa: S311  jitter
                await publish(queue.channel.default_exchange, queue.name, message.body)

    async def attempt(body: bytes) -> str:
        try:
            await handle_once(handler, parse(SUBSCRIPTIONS[queue.name], body))
        except PermanentError:
            log.exception("Moving a message to %s.dead", queue.name)
            return "dead"
        except Exception:
            log.exception("A handler failed; retrying")
            return "retry"
        return "handled"

    await queue.channel.set_qos(prefetch_count=CONCURRENCY)
    await queue.consume(on_message)

"""One connection to the broker. The connection never reconnects by itself: its owner opens a new one.

aio-pika's `connect_robust` is not used, because it can wait for ever: after a resource alarm and a restart of the
broker, it waits for the `connection.unblocked` of the lost connection. So publishers and consumers own a `Link`, check
whether the link has ended, and open another. Every wait for the broker has a timeout.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Coroutine, Iterator
from functools import partial
from typing import Any, ClassVar, Self

from aio_pika.abc import AbstractChannel
from aio_pika.connection import make_url
from aio_pika.exceptions import CONNECTION_EXCEPTIONS, ProbableAuthenticationError
from pydantic import Field, SecretStr, field_validator

from chassis.messaging import metrics
from chassis.messaging.underlay import Connection, on_consumer_cancel
from chassis.runtime import TlsSettings, Variables
from chassis.runtime.settings import authenticated

ANSWER_SECONDS = 5.0  # the timeout for connecting, and for each response
CLOSE_SECONDS = 1.0  # the timeout for a clean close
BROKER_ERRORS = CONNECTION_EXCEPTIONS  # raised while the broker is unavailable; includes timeouts
REASONS = ("unreachable", "closed", "channel", "cancelled", "unanswered", "blocked")


class BrokerSettings(TlsSettings):
    """The address and credentials for RabbitMQ: the variables `QS_BROKER_*`."""

    variables: ClassVar[Variables] = Variables.of("broker")

    host: str = Field(description="RabbitMQ host")
    port: int = Field(default=5672, ge=1, le=65535, description="AMQP port")
    user: str = Field(description="RabbitMQ user; it must have the service's name")
    password: SecretStr = Field(description="the user's password")
    heartbeat_seconds: int = Field(default=5, ge=1, description="heartbeat; 2 to 3 missed ones end a connection")
    vhosts: str = Field(default="", description="the broker's names of vhosts, where they differ: `ours=theirs,a=b`")

    @field_validator("vhosts")
    @classmethod
    def check_vhosts(cls, value: str) -> str:
        theirs = _renamed(value).values()
        if len({*theirs}) < len(theirs):
            raise ValueError("gives two vhosts one name: give each its own, as their queues have the same names")
        return value

    def name_of(self, vhost: str) -> str:
        """Return the broker's name for a contract's vhost. Metrics and events keep the contract's name."""
        return _renamed(self.vhosts).get(vhost, vhost)


def _renamed(vhosts: str) -> dict[str, str]:
    """Parse `ours=theirs,a=b` into a mapping. Raises `ValueError` that names the malformed part."""
    found = {}
    for pair in vhosts.split(",") if vhosts else ():
        ours, _, theirs = map(str.strip, pair.partition("="))
        if not ours or not theirs:
            raise ValueError(f"has '{pair}': write ours=theirs, with commas between the pairs")
        found[ours] = theirs
    return found


class Link:
    """One connection to a vhost. `purpose` (publish, consume) is part of the name that the broker shows for it.

    The event `over` is set when the link can no longer be used: the connection or one of its channels was closed, the
    broker cancelled a consumer, or the link's owner called `end`.
    """

    def __init__(self, settings: BrokerSettings, vhost: str, purpose: str, password: str) -> None:
        url = make_url(
            host=settings.host,
            port=settings.port,
            login=settings.user,
            password=password,
            virtualhost=settings.name_of(vhost),
            heartbeat=settings.heartbeat_seconds,
        )
        self.over = asyncio.Event()
        self.reason = ""
        self._labels = vhost, purpose
        self._connection = Connection(url, f"{settings.user} {purpose}", settings.tls_context())

    @classmethod
    async def opened(cls, settings: BrokerSettings, vhost: str, purpose: str) -> Self:
        """Connect within `ANSWER_SECONDS`. Raises one of `BROKER_ERRORS`."""
        refusal = ProbableAuthenticationError
        return await authenticated(settings.password, refusal, partial(cls._opened, settings, vhost, purpose))

    @classmethod
    async def _opened(cls, settings: BrokerSettings, vhost: str, purpose: str, password: str) -> Self:
        link = cls(settings, vhost, purpose, password)
        try:
            with settings.explaining_tls(f"broker {settings.host}:{settings.port}"):
                await bounded(ANSWER_SECONDS, link._connect())
        except BaseException:
            link.end("unreachable")
            await link._connection.abort()
            raise
        return link

    async def _connect(self) -> None:
        await self._connection.connect()
        self._connection.close_callbacks.add(lambda *_: self.end("closed"))

    async def channel(self, *, confirms: bool, expendable: bool = False) -> AbstractChannel:
        """Open a channel. With `confirms`, events that cannot be routed raise an error. Raises one of `BROKER_ERRORS`.

        If the broker closes an `expendable` channel, the connection stays in use.
        """
        channel = self._connection.channel(publisher_confirms=confirms, on_return_raises=confirms)
        if not expendable:
            channel.close_callbacks.add(self._on_channel_close)
        await bounded(ANSWER_SECONDS, channel.initialize())
        await on_consumer_cancel(channel, partial(self.end, "cancelled"))
        return channel

    def _on_channel_close(self, *_: object) -> None:
        self.end("channel")

    async def leave(self, channel: AbstractChannel) -> None:
        """Close one channel. The connection stays in use, unless the broker does not respond."""
        channel.close_callbacks.discard(self._on_channel_close)
        with contextlib.suppress(*BROKER_ERRORS):
            await bounded(ANSWER_SECONDS, channel.close())
        if not channel.is_closed:
            self.end("unanswered")

    def end(self, reason: str) -> None:
        """Mark the connection as over. `reason` is one of `REASONS`, or empty for a normal end."""
        if not self.over.is_set():
            self.reason = reason
            self.over.set()
            if reason:
                metrics.BROKER_FAILURES_TOTAL.labels(*self._labels, reason).inc()

    async def is_over(self, seconds: float) -> bool:
        """Wait up to `seconds` for the connection to end. Returns whether it is over."""
        (over,) = await _wait_for_first(seconds, self.over.wait())
        return over

    async def unblocked(self, seconds: float) -> bool:
        """Wait up to `seconds` for the broker to unblock this connection. Returns whether publishing may go on."""
        if self.over.is_set():
            return False
        if not await self.blocked():  # the usual case, which needs no tasks
            return True
        ready, over = await _wait_for_first(seconds, self.ready(), self.over.wait())
        return ready and not over

    async def blocked(self) -> bool:
        """Whether the broker has said that it blocks this connection."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(0):
                await self.ready()
                return False
        return True

    async def ready(self) -> None:
        """Wait until the connection may publish. Never returns if the connection ends before that."""
        if transport := self._connection.transport:  # aio-pika's `Connection.ready` does not wait while blocked
            await transport.ready()

    async def close(self) -> None:
        """Close the connection within `CLOSE_SECONDS`. The broker requeues unacknowledged messages."""
        self.end("")
        try:
            await bounded(CLOSE_SECONDS, self._connection.close())
        except BROKER_ERRORS:
            pass  # the broker notices the closed socket
        finally:
            await self._connection.abort()


async def bounded[T](seconds: float, action: Awaitable[T]) -> T:
    """Await the action. Raises `TimeoutError` after `seconds`, and `ConnectionError` if the library cancels it.

    The action runs in its own task. aio-pika cancels tasks that wait for a stuck connection, and the cleanup of such a
    task may wait for the broker again. This function does not wait for the cleanup.
    """
    task = asyncio.ensure_future(action)
    task.add_done_callback(_retrieve)
    try:
        await asyncio.wait([task], timeout=seconds)
    finally:
        task.cancel()
    if not task.done():
        raise TimeoutError(f"the broker did not respond within {seconds:g} s")
    if task.cancelled():
        raise ConnectionError("the connection was stuck")
    with translating_closed_error():
        return task.result()


@contextlib.contextmanager
def translating_closed_error() -> Iterator[None]:
    """Raise `ConnectionError` for the bare `Exception` with which the library ends calls on a closed connection."""
    try:
        yield
    except Exception as error:
        if type(error) is Exception:
            raise ConnectionError("the connection was closed") from error
        raise


async def _wait_for_first(seconds: float, *actions: Coroutine[Any, Any, Any]) -> list[bool]:
    """Wait until one of the actions ends, or the time is up. Returns for each whether it has ended."""
    tasks = [asyncio.ensure_future(action) for action in actions]
    try:
        await asyncio.wait(tasks, timeout=seconds, return_when=asyncio.FIRST_COMPLETED)
        return [task.done() for task in tasks]
    finally:
        for task in tasks:
            task.cancel()


def _retrieve(task: asyncio.Future[Any]) -> None:
    """Mark the exception as retrieved, because the caller may no longer wait."""
    if not task.cancelled():
        task.exception()

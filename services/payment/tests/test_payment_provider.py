"""A provider that closes, freezes, restarts or forgets its connections: the next calls get through again."""

import asyncio
from collections.abc import AsyncIterator
from uuid import uuid4

import pytest

from chassis.effects import RetryableError
from quicksand_payment.gateways.interface import RejectedError
from quicksand_payment.gateways.simulator import Provider

AT_ONCE = 4
ANSWER = b"HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"  # to who looks up a charge: there is none


class Scripted:
    """An HTTP server with one answer, which it can keep to itself."""

    def __init__(self) -> None:
        self.port = 0
        self.writers: list[asyncio.StreamWriter] = []
        self.forgotten = 0  # of its connections, those up to this one get no answer any more
        self._server: asyncio.Server

    async def listen(self) -> None:
        """Take connections, always on the same port."""
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", self.port)
        self.port = self._server.sockets[0].getsockname()[1]

    async def go(self) -> None:
        """As when it is killed."""
        self._server.close()
        self.close_connections()

    def close_connections(self) -> None:
        """All that are open."""
        for writer in self.writers:
            writer.transport.abort()

    def forget(self) -> None:
        """Say nothing more on the connections of now."""
        self.forgotten = len(self.writers)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.writers.append(writer)
        number = len(self.writers)
        while line := await reader.readline():
            if line == b"\r\n" and number > self.forgotten:
                writer.write(ANSWER)


@pytest.fixture
async def server() -> AsyncIterator[Scripted]:
    server = Scripted()
    await server.listen()
    yield server
    await server.go()


@pytest.fixture
async def provider(server: Scripted) -> AsyncIterator[Provider]:
    """A client with several connections open, and little patience."""
    provider = Provider(f"http://127.0.0.1:{server.port}", AT_ONCE)
    provider.read_seconds, provider.kept_seconds = 2.0, 1.0
    async with provider:
        await asyncio.gather(*(provider.look_up(uuid4()) for _ in range(AT_ONCE)))
        assert len(server.writers) == AT_ONCE
        yield provider


async def test_after_its_connections_were_closed_the_provider_is_called_on_new_ones(
    provider: Provider, server: Scripted
) -> None:
    server.close_connections()
    assert await provider.look_up(uuid4()) is None


async def test_a_provider_that_was_restarted_is_called_again(provider: Provider, server: Scripted) -> None:
    await server.go()
    with pytest.raises(RetryableError):
        await provider.look_up(uuid4())
    await server.listen()
    assert await provider.look_up(uuid4()) is None


async def test_when_the_provider_has_forgotten_its_connections_one_call_fails_and_not_one_for_each(
    provider: Provider, server: Scripted
) -> None:
    """As when it is frozen, or its host is lost. While the first call waits, the others become too old."""
    server.forget()
    with pytest.raises(RetryableError, match="did not respond within 2 s"):
        await provider.look_up(uuid4())
    assert await provider.look_up(uuid4()) is None


async def test_a_payment_of_another_provider_is_not_sent_to_the_simulator(provider: Provider) -> None:
    """The simulator voids any key, so the payment would end while the other provider keeps the money."""
    key, id_ = uuid4(), "pi_1"
    with pytest.raises(RejectedError, match="not made at the simulator"):
        await provider.void(key, id_)
    with pytest.raises(RejectedError, match="not made at the simulator"):
        await provider.charge(key, {}, id_)

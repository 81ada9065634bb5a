"""One address that floods the edge, or holds its connections, is refused there, and nobody else notices."""

import asyncio
import json
import re
import socket
import time
from collections.abc import Iterator
from contextlib import suppress

import pytest

from outside.shop import Shop
from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.slow

FLOODER = "127.0.0.77"
PER_TEN_SECONDS = 20_000  # as in haproxy.cfg
PIPELINED = 500
REQUEST = b"GET /nothing HTTP/1.1\r\nHost: shop\r\n\r\n"
ANSWER, END = b"HTTP/1.1 ", b"}"  # the first and the last bytes of each, and nowhere else in it
CHUNK_BYTES = 65536
LIMIT_SECONDS = 60

OFFICE, HOLDER = "127.0.0.78", "127.0.0.79"
KEPT, HELD = 600, 1200  # connections of an address, as in haproxy.cfg: that are kept open when idle, and in all
CROWD, TIMES = 2000, 3  # more than the edge has under way at once
WHOLE = b"POST /orders HTTP/1.1\r\nHost: shop\r\nIdempotency-Key: asked\r\nContent-Length: 2\r\n\r\n{}"
UNFINISHED = b"POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Length: 2\r\n\r\n{"


async def flood(port: int) -> bytes:
    """Ask for what does not exist until that is refused; the last answer."""
    deadline = time.monotonic() + LIMIT_SECONDS
    reader, writer = await asyncio.open_connection("127.0.0.1", port, local_addr=(FLOODER, 0))
    seen = b""
    while b"HTTP/1.1 429" not in seen:
        assert time.monotonic() < deadline, f"never refused: asks for more than {PER_TEN_SECONDS} in ten seconds?"
        writer.write(REQUEST * PIPELINED)
        seen = b""
        while seen.count(END) < PIPELINED:  # not one by one: a slow machine must be quicker than the limit, too
            chunk = await reader.read(CHUNK_BYTES)
            assert chunk, "the edge has closed the connection"
            seen += chunk
    writer.close()
    await writer.wait_closed()
    return seen[seen.rindex(ANSWER) :]


async def test_an_address_that_floods_the_edge_is_refused_with_the_time_to_wait_and_others_are_served(
    stack: NativeStack, shop: Shop
) -> None:
    head, _, body = (await flood(stack.ports["edge"])).partition(b"\r\n\r\n")
    assert b"retry-after: 10" in head.lower()
    assert b"application/problem+json" in head
    assert json.loads(body)["status"] == 429
    assert (await shop.ask("GET", "/products")).status == 200


async def test_a_crowd_behind_one_address_is_served_but_keeps_few_idle_connections(stack: NativeStack) -> None:
    closed, writers = 0, []
    for _ in range(HELD + 100):
        reader, writer = await asyncio.open_connection("127.0.0.1", stack.ports["edge"], local_addr=(OFFICE, 0))
        writers.append(writer)
        writer.write(REQUEST)
        head = await reader.readuntil(b"\r\n\r\n")
        assert head.startswith(b"HTTP/1.1 404")
        closed += b"connection: close" in head.lower()
    for writer in writers:
        writer.close()
    assert closed == HELD + 100 - KEPT


def hold(port: int) -> Iterator[socket.socket]:
    """Connections with unfinished requests, until the edge refuses one more."""
    while True:
        try:
            connection = socket.create_connection(("127.0.0.1", port), source_address=(HOLDER, 0))
        except OSError:
            return
        with suppress(OSError):  # the edge may have closed it already, which `is_refused` finds
            connection.sendall(UNFINISHED)
        yield connection


def is_refused(connection: socket.socket) -> bool:
    """Whether the edge has closed the connection without a response."""
    try:
        return not connection.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT)
    except BlockingIOError:
        return False
    except OSError:
        return True


async def test_an_address_that_holds_connections_is_refused_more_and_others_are_served(
    stack: NativeStack, shop: Shop
) -> None:
    held: list[socket.socket] = []
    for connection in hold(stack.ports["edge"]):
        held.append(connection)
        if any(map(is_refused, held[HELD:])):
            break
        assert len(held) < 2 * HELD, "never refused"
    assert (await shop.ask("GET", "/products")).status == 200
    assert len(held) >= HELD
    for connection in held:
        connection.close()


async def statuses(port: int, address: str, together: asyncio.Event) -> list[bytes]:
    """The answers to a few requests over one connection, the first of which is sent when all are there."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port, local_addr=(address, 0))
    await together.wait()
    found = []
    for _ in range(TIMES):
        writer.write(WHOLE)
        head = await reader.readuntil(b"\r\n\r\n")
        length = re.search(rb"(?i)content-length: (\d+)", head)
        assert length, head
        await reader.readexactly(int(length[1]))
        found.append(head[9:12])
    writer.close()
    return found


async def test_however_many_ask_at_once_each_is_answered(stack: NativeStack) -> None:
    together = asyncio.Event()
    asking = [statuses(stack.ports["edge"], f"127.0.2.{number % 200 + 1}", together) for number in range(CROWD)]
    crowd = asyncio.gather(*asking)
    await asyncio.sleep(0)
    together.set()
    answers = await asyncio.wait_for(crowd, LIMIT_SECONDS)
    assert {status for each in answers for status in each} <= {b"401", b"503"}

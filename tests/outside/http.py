"""Requests that are sent exactly as written, however odd they are."""

import asyncio

from quicksand.clients.client import PROBLEM, Answer

__all__ = ["PROBLEM", "Answer", "send_raw"]

CLOSED = 0  # in place of a status: the connection was closed without a response
RAW_TIMEOUT_SECONDS = 15


async def send_raw(port: int, content: bytes) -> Answer:
    """Bytes that no client library would send; the other side has to close the connection after its answer."""
    async with asyncio.timeout(RAW_TIMEOUT_SECONDS):
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        writer.write(content)
        received = await reader.read()
        writer.close()
        await writer.wait_closed()
    if not received:
        return Answer(CLOSED, {}, "")
    head, _, body = received.partition(b"\r\n\r\n")
    status_line, *lines = head.decode("latin-1").split("\r\n")
    fields = (line.partition(": ") for line in lines)
    return Answer(int(status_line.split()[1]), {name.title(): value for name, _, value in fields}, body.decode())

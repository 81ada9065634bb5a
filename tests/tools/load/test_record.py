"""What the generator notes of an answer that is a refusal, or that it got only in part."""

import asyncio
import json
from pathlib import Path

import pytest

from quicksand.base import keys
from quicksand.load import record
from quicksand.load.arrivals import Phase
from quicksand.load.plan import VARIABLE
from quicksand.load.run import LOCUSTFILE
from shop.history import client_record
from tools.load.kit import locust, plan

# As from a service that is killed between the head of an answer and its body.
BROKEN_OFF = b"HTTP/1.1 202 Accepted\r\nContent-Type: application/json\r\nContent-Length: 500\r\n\r\n{"
# It says that the connection ends here: a request sent on it afterwards would have no answer.
REFUSAL = b"HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}"


@pytest.mark.parametrize(("said", "noted"), [(BROKEN_OFF, "timeout"), (REFUSAL, 503)])
async def test_what_breaks_off_is_no_answer_but_a_refusal_is(tmp_path: Path, said: bytes, noted: object) -> None:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(said)
        await writer.drain()
        writer.close()

    key = tmp_path / "key.json"
    key.write_text(json.dumps(keys.new_key()))
    load = plan(tmp_path, phases=(Phase(10, 1),))
    async with await asyncio.start_server(answer, "127.0.0.1", 0) as server:
        host, port = server.sockets[0].getsockname()
        await locust(f"http://{host}:{port}", key, LOCUSTFILE, "-u", "1", **{VARIABLE: str(load.write())})
    placed = client_record.read(tmp_path / record.TOLD).placed
    assert placed
    assert len({line.key for line in placed}) == len(placed)
    assert {line.status for line in placed} == {noted}

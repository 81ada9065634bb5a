"""Large bodies go to disk, within a limit, and every attempt reads them whole."""

import asyncio
import hashlib
import tracemalloc
from pathlib import Path

import aiohttp
import pytest
from chassis_kit import PATIENCE_SECONDS, Thing
from chassis_site import site
from fastapi import APIRouter, Request, Response, UploadFile
from fastapi.exceptions import RequestValidationError
from hypothesis import given
from hypothesis import strategies as st

from chassis.data.ids import uuid7
from chassis.http import (
    Caller,
    CurrentCaller,
    CurrentChanges,
    FreshQuery,
    Http,
    ServiceRoute,
    authenticated_by,
    idempotent,
    spool,
)
from chassis.http.fingerprints import hash_parts
from outside.waiting import until

MB = 1024**2
router = APIRouter(route_class=ServiceRoute, max_body_size=25 * MB)


@router.post("/file")
@idempotent
async def upload(file: UploadFile, changes: CurrentChanges):
    digest = hashlib.file_digest(file.file, "sha256").hexdigest()
    await changes.locked(Thing, uuid7())  # it runs again, alone
    return digest


async def signed(request: Request):
    return Caller(str(sum([len(chunk) async for chunk in request.stream()])))


@router.post("/raw", dependencies=[authenticated_by(signed)])
@idempotent
async def raw(request: Request):
    return sum([len(chunk) async for chunk in request.stream()])


async def by_key(request: Request, query: FreshQuery):
    await (query.driver() if "driver" in request.headers else query.get(Thing, uuid7()))
    return await signed(request) if "key_" in request.headers else None


@router.post("/keyed", dependencies=[authenticated_by(by_key)])
async def keyed(caller: CurrentCaller):
    return caller.principal


async def echo(request, _):
    return Response(await request.body(), 422)


@pytest.fixture
async def client(lone, lone_sql):
    async with site(lone, Http(router, exception_handlers={RequestValidationError: echo})) as client:
        yield client
    await until(lambda: spool.Spool._total_bytes == 0)


async def megabytes(count, then=None):
    for index in range(16 * count):
        yield bytes([index % 251]) * (MB // 16)
    if then:
        await then.wait()


def send(client, data, key="key", path="/raw", **headers):
    return client.post(path, data=data, headers={"Idempotency-Key": key, **headers})


async def test_five_uploads_take_a_fraction_of_their_size_in_memory(client):
    async def post(key, size=20):
        form = aiohttp.FormData()
        form.add_field("file", megabytes(size), filename="film")
        return await send(client, form, key, "/file")

    expected = hashlib.sha256(b"".join([chunk async for chunk in megabytes(20)])).hexdigest()
    tracemalloc.start()
    try:
        responses = await asyncio.gather(*map(post, "abcde"))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert [await each.json() for each in responses] == [expected] * 5
    assert peak < 40 * MB
    assert (await post("a")).headers["Idempotent-Replayed"] == "true"
    assert [(await post("a", size)).status for size in (19, 26)] == [422, 413]


@pytest.mark.parametrize("kind", ["application/json", "multipart/mixed; boundary=x", "image/png"])
async def test_a_body_has_the_same_fingerprint_on_disk_and_in_memory(client, monkeypatch, kind):
    body = b'{"b": "--x", "a": 1}' + (b"" if "json" in kind else b"--x--")
    assert await (await send(client, body, **{"Content-Type": kind})).json() == len(body)
    monkeypatch.setattr(spool, "MEMORY_BYTES", 4)
    assert (await send(client, body, **{"Content-Type": kind})).headers["Idempotent-Replayed"] == "true"


@given(st.lists(st.text("-x").map(str.encode)), st.sampled_from([b"--x", b"---", b"--x--"]))
def test_the_parts_do_not_depend_on_where_the_chunks_end(chunks, separator):
    parts = b"".join(chunks).split(separator)
    assert hash_parts(chunks, separator) == b"".join(hashlib.sha256(part).digest() for part in parts)


async def test_past_the_limit_an_upload_is_rejected_until_a_stalled_one_has_gone(client, monkeypatch):
    monkeypatch.setattr(spool, "DISK_BYTES", 2 * MB)
    stalled = asyncio.ensure_future(send(client, megabytes(2, then=asyncio.Event())))
    await until(lambda: spool.Spool._total_bytes)
    rejected = await send(client, megabytes(3))
    assert (rejected.status, rejected.headers["X-Unavailable"]) == (503, "uploads")
    assert await (await send(client, b"small")).json() == 5
    stalled.cancel()
    await until(lambda: spool.Spool._total_bytes == 0)
    assert await (await send(client, megabytes(3))).json() == 3 * MB


async def test_a_full_disk_gives_503(client, monkeypatch):
    monkeypatch.setattr(spool, "TemporaryFile", lambda: Path("/dev/full").open("wb"))  # noqa: SIM115  the spool closes it
    assert (await send(client, megabytes(2))).status == 503


async def test_an_exception_handler_reads_a_small_body_and_a_large_one(client):
    assert await (await send(client, b"no form", path="/file")).read() == b"no form"
    assert len(await (await send(client, megabytes(2), path="/file")).read()) == 2 * MB


@pytest.mark.parametrize("length", [f"Content-Length: {5 * MB}", "Transfer-Encoding: chunked"])
async def test_an_upload_is_not_received_before_its_401(client, length):
    port = (await client.get("/")).url.port
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(f"POST /keyed HTTP/1.1\r\nHost: x\r\n{length}\r\n\r\n".encode())
    assert b"401" in await asyncio.wait_for(reader.readline(), PATIENCE_SECONDS)
    writer.close()


async def test_the_authentication_of_an_upload_may_use_the_driver(client):
    assert await (await send(client, megabytes(1), path="/keyed", key_="1", driver="1")).json() == str(MB)


async def test_an_authentication_holds_no_connection_while_it_waits_for_an_upload(client, lone):
    stalled = asyncio.ensure_future(send(client, megabytes(2, then=(rest := asyncio.Event())), path="/keyed", key_="1"))
    await until(lambda: spool.Spool._total_bytes)
    await until(lambda: not lone.engines["api"].pool.checkedout())
    rest.set()
    assert await (await stalled).json() == str(2 * MB)

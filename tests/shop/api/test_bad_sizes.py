"""A request body has at most 64 KiB, at the edge and at the service itself, however its length is told."""

import asyncio
import json
from collections.abc import AsyncIterator

import aiohttp
import pytest

from outside.books import Books
from outside.http import Answer
from outside.refusals import assert_refused, nothing_written
from outside.shop import Shop, email_of, fresh
from quicksand.runtimes.native import NativeStack

LIMIT_BYTES = 64 * 1024
PART_BYTES = 10_000
DRIBBLE_SECONDS = 0.5
GIVEN_UP_SECONDS = 20  # the edge waits for five


def order(customer: str, sku: str, size: int) -> bytes:
    """An order of exactly so many bytes: JSON may have any number of spaces."""
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email_of(customer)}
    return json.dumps(body).encode().ljust(size)


async def in_parts(content: bytes) -> AsyncIterator[bytes]:
    """Sent in chunks, so that nobody is told the length before."""
    for start in range(0, len(content), PART_BYTES):
        yield content[start : start + PART_BYTES]


@pytest.fixture(params=["edge", "order"])
def door(request: pytest.FixtureRequest, stack: NativeStack) -> str:
    """Where the request is sent: through the edge, or to a service directly."""
    return stack.url(request.param)


@pytest.fixture(params=["whole", "in parts"])
def chunked(request: pytest.FixtureRequest) -> bool:
    """Whether the length is left open."""
    return bool(request.param == "in parts")


async def post(shop: Shop, door: str, customer: str, content: bytes, *, chunked: bool) -> Answer:
    body = in_parts(content) if chunked else content
    with shop.at(door):
        return await shop.ask(
            "POST", "/orders", customer=customer, body=body, headers={"Idempotency-Key": fresh("key")}
        )


async def test_a_body_of_the_largest_size_is_taken(
    *, door: str, chunked: bool, shop: Shop, customer: str, sku: str
) -> None:
    answer = await post(shop, door, customer, order(customer, sku, LIMIT_BYTES), chunked=chunked)

    assert answer.status == 202, answer.text
    await shop.ended(customer, answer.json()["id"])


async def test_a_larger_body_is_refused_and_nothing_is_ordered(
    *,
    door: str,
    chunked: bool,
    shop: Shop,
    books: Books,
    customer: str,
    sku: str,
) -> None:
    content = order(customer, sku, LIMIT_BYTES + 1)

    async with nothing_written(books, shop, customer, sku):
        answer = await post(shop, door, customer, content, chunked=chunked)

    assert_refused(answer, 413)


async def test_a_command_that_needs_no_body_is_not_carried_out_with_one_that_is_too_large(
    *, door: str, shop: Shop, customer: str, sku: str
) -> None:
    order_id = await shop.placed(customer, {sku: 1})
    before = await shop.ended(customer, order_id)

    with shop.at(door):
        path, body = f"/orders/{order_id}/cancel", b" " * (LIMIT_BYTES + 1)
        answer = await shop.ask("POST", path, customer=customer, body=body)

    assert_refused(answer, 413)
    assert await shop.order(customer, order_id) == before


async def test_a_body_without_end_is_not_read_to_its_end(
    *, door: str, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    content = order(customer, sku, 200 * LIMIT_BYTES)

    async with nothing_written(books, shop, customer, sku):
        try:
            answer = await post(shop, door, customer, content, chunked=True)
        except aiohttp.ClientError:
            return  # the connection was closed while we were still sending: that is an answer, too
    assert_refused(answer, 413)


async def dribble(stack: NativeStack, head: bytes, piece: bytes) -> int:
    """Sends the head, and then piece after piece. Returns the status of the response."""
    reader, writer = await asyncio.open_connection("127.0.0.1", stack.ports["edge"])
    writer.write(head)
    answering = asyncio.create_task(reader.readuntil(b"\r\n"))
    async with asyncio.timeout(GIVEN_UP_SECONDS):
        while not answering.done():
            writer.write(piece)
            await asyncio.wait([answering], timeout=DRIBBLE_SECONDS)
    writer.close()
    return int(answering.result().split()[1])


async def test_a_client_that_dribbles_is_given_up_before_a_service_hears_of_it(stack: NativeStack) -> None:
    post = b"POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Type: application/json\r\n"
    statuses = await asyncio.gather(
        dribble(stack, post + b"Content-Length: 60000\r\n\r\n", b"1\r\n \r\n"),
        dribble(stack, post + b"Transfer-Encoding: chunked\r\n\r\n", b"1\r\n \r\n"),
        dribble(stack, b"GET /products HTTP/1.1\r\nHost: shop\r\nEndless: ", b"x"),
    )
    assert statuses == [408] * 3  # without a token a service would say 401

"""Headers that are missing, too long or broken: refused by a sentence that names them, and nothing is ordered."""

import json
from uuid import UUID

import pytest

from outside.books import Books
from outside.http import CLOSED, Answer
from outside.refusals import assert_refused, nothing_written
from outside.shop import Shop, email_of, fresh
from quicksand.runtimes.native import NativeStack

KEYS = {"missing": None, "empty": "", "too long": "k" * 256}
BROKEN = {
    "a NUL in the correlation id": b"X-Correlation-Id: some\0thing\r\n",
    "a NUL in the key": b"Idempotency-Key: k\0\r\n",
    "a NUL in the type": b"Content-Type: application/json\0\r\n",
    "a bare carriage return": b"Idempotency-Key: k\rX-Correlation-Id: c\r\n",
    "a header without a colon": b"Idempotency-Key\r\n",
    "a space in a header's name": b"Idempotency Key: k\r\n",
    "a negative length": b"Content-Length: -1\r\n",
    "a length that is no number": b"Content-Length: many\r\n",
    "two lengths": b"Content-Length: 2\r\nContent-Length: 3\r\n",
    "a header as long as a book": b"Idempotency-Key: " + b"k" * 200_000 + b"\r\n",
    "a second host": b"Host: elsewhere\r\n",
}
TOO_LARGE = {
    "a header of 100,000 bytes": b"Idempotency-Key: " + b"k" * 100_000 + b"\r\n",
    "200 headers": b"".join(b"X-%d: 1\r\n" % number for number in range(200)),
}


@pytest.mark.parametrize("name", KEYS)
async def test_an_order_without_a_usable_key_is_refused(
    name: str, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    key = KEYS[name]
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email_of(customer)}

    async with nothing_written(books, shop, customer, sku):
        headers = {} if key is None else {"Idempotency-Key": key}
        answer = await shop.ask("POST", "/orders", customer=customer, body=body, headers=headers)

    assert_refused(answer, 400, "Idempotency-Key")


async def test_the_longest_key_and_the_longest_customer_are_taken(shop: Shop, sku: str) -> None:
    customer = fresh("c" * 87)
    assert len(customer) == 100

    answer = await shop.place(customer, {sku: 1}, key=fresh("k" * 242))

    assert answer.status == 202, answer.text
    await shop.ended(customer, UUID(answer.json()["id"]))


async def test_a_correlation_id_that_is_none_is_replaced(shop: Shop, customer: str, sku: str) -> None:
    answer = await shop.place(customer, {sku: 1}, headers={"X-Correlation-Id": "nonsense"})

    assert answer.status == 202
    assert UUID(answer.headers["X-Correlation-Id"]).version == 7


async def post_raw(stack: NativeStack, shop: Shop, customer: str, sku: str, lines: bytes) -> Answer:
    """An order with these header lines, exactly as they are."""
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email_of(customer)}
    content = json.dumps(body).encode()
    head = "POST /orders HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n"
    head += f"Authorization: Bearer {shop.tokens.of(customer)}\r\n"
    length = b"" if b"Content-Length" in lines else f"Content-Length: {len(content)}\r\n".encode()
    return await shop.raw(stack.ports["edge"], head.encode() + length + lines + b"\r\n" + content)


@pytest.mark.parametrize("name", BROKEN)
async def test_a_request_that_is_no_http_is_refused(
    *, name: str, stack: NativeStack, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    async with nothing_written(books, shop, customer, sku):
        answer = await post_raw(stack, shop, customer, sku, BROKEN[name])

    # The edge's parser knows no problem documents. After a Content-Length, that of HAProxy 3.2 only closes.
    assert answer.status in {400, CLOSED}


@pytest.mark.parametrize(
    "line", [b"GET /products/\xc3\xa4 HTTP/1.1", b"GET http://elsewhere/products HTTP/1.1"], ids=["UTF-8", "elsewhere"]
)
async def test_a_url_that_is_not_encoded_or_of_another_host_is_refused(
    shop: Shop, stack: NativeStack, line: bytes
) -> None:
    answer = await shop.raw(stack.ports["edge"], line + b"\r\nHost: shop\r\nConnection: close\r\n\r\n")

    assert answer.status == 400  # by the same parser


@pytest.mark.parametrize("name", TOO_LARGE)
async def test_headers_that_are_too_large_are_refused_as_a_problem(
    *, name: str, stack: NativeStack, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    async with nothing_written(books, shop, customer, sku):
        answer = await post_raw(stack, shop, customer, sku, TOO_LARGE[name])

    assert_refused(answer, 431, "100 headers", "65536 bytes")


async def test_as_many_headers_as_are_allowed_are_taken(
    stack: NativeStack, shop: Shop, customer: str, sku: str
) -> None:
    own = 6  # those that are sent anyway, and these two
    lines = b"Content-Type: application/json\r\nIdempotency-Key: %s\r\n" % fresh("key").encode()
    lines += b"".join(b"X-%d: %s\r\n" % (number, b"v" * 500) for number in range(100 - own))

    answer = await post_raw(stack, shop, customer, sku, lines)

    assert answer.status == 202, answer.text
    await shop.ended(customer, UUID(answer.json()["id"]))


async def test_two_keys_are_refused(*, stack: NativeStack, shop: Shop, books: Books, customer: str, sku: str) -> None:
    async with nothing_written(books, shop, customer, sku):
        answer = await post_raw(stack, shop, customer, sku, b"Idempotency-Key: a\r\nIdempotency-Key: b\r\n")

    assert_refused(answer, 400, "Idempotency-Key: this header was sent 2 times")


@pytest.mark.parametrize(("version", "status"), [("1.1", 400), ("1.0", 200)])
async def test_a_request_without_a_host_is_refused_where_the_version_demands_one(
    shop: Shop, stack: NativeStack, version: str, status: int
) -> None:
    line = f"GET /products?limit=1 HTTP/{version}\r\nConnection: close\r\n\r\n".encode()

    answer = await shop.raw(stack.ports["edge"], line)

    assert answer.status == status
    if status == 400:
        assert_refused(answer, status, "Host")


async def test_a_path_that_is_too_long_is_refused_as_a_problem(shop: Shop) -> None:
    assert_refused(await shop.ask("GET", f"/products?cursor={'c' * 9000}"), 414, "8192 bytes")

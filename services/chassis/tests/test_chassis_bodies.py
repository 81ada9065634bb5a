"""A body that means something is read, however it was written; any other is refused by its cause."""

import codecs
import gzip
import json
from typing import Any

import pytest
from chassis_kit import Sql
from chassis_shop import Shop

from chassis.http.middleware import MAX_BODY_BYTES

TYPE = "application/json"
CAFE = '{"word": "café"}'
READ = {
    "UTF-8": (TYPE, CAFE.encode()),
    "UTF-8 with a byte order mark": (TYPE, codecs.BOM_UTF8 + CAFE.encode()),
    "UTF-16 with a byte order mark": (TYPE, CAFE.encode("utf-16")),
    "a declared charset": (f'{TYPE}; charset="UTF-8"', CAFE.encode()),
    "ASCII under the name of another charset": (f"{TYPE}; charset=iso-8859-1", b'{"word": "caf\\u00e9"}'),
    "a kind of JSON": ("application/vnd.thing+json", CAFE.encode()),
}
UNREADABLE = {
    "Latin-1": (400, {}, CAFE.encode("latin-1"), "the body is not in UTF-8: it has the byte 0xE9 at position 13"),
    "no text": (400, {}, b"\xff\xfe\x00", "the body is not in UTF-8"),
    "bottomless": (400, {}, b"[" * 25_000 + b"]" * 25_000, "nested too deeply"),
    "600 arrays deep": (400, {}, b"[" * 600 + b"]" * 600, "nested too deeply: at most 128 levels"),
    "a level too deep": (400, {}, b'{"a":' * 128 + b"[]" + b"}" * 128, "nested too deeply: at most 128 levels"),
    "a declared charset": (
        415,
        {"Content-Type": f"{TYPE}; charset=ISO-8859-1"},
        CAFE.encode("latin-1"),
        "Content-Type: the charset iso-8859-1 is not supported; send UTF-8",
    ),
    "compressed": (
        415,
        {"Content-Encoding": "gzip"},
        gzip.compress(CAFE.encode()),
        "Content-Encoding: gzip is not supported; send the body as it is",
    ),
    "what curl sends by itself": (
        415,
        {"Content-Type": "application/x-www-form-urlencoded"},
        CAFE.encode(),
        "Content-Type: application/x-www-form-urlencoded is not supported; send JSON as application/json",
    ),
    "a form": (415, {"Content-Type": "application/x-www-form-urlencoded"}, b"word=a", "send JSON as application/json"),
    "without a type": (415, {"Content-Type": ""}, CAFE.encode(), "Content-Type: this header is missing; send JSON"),
    "empty": (422, {}, b"", "body: is empty; send JSON"),
}
AMBIGUOUS = {
    "a member twice": (b'{"word": "a", "word": "a"}', "has the member 'word' twice in one object"),
    "a member twice in a part": (b'{"word": "a", "lines": [{"quantity": 1, "quantity": 2}]}', "'quantity' twice"),
    "a member twice, written in two ways": (b'{"word": "a", "w\\u006frd": "b"}', "has the member 'word' twice"),
    "not a number": (b'{"word": "a", "lines": [{"quantity": NaN}]}', "has NaN, which is not JSON"),
    "a number that no double holds": (b'{"word": "a", "lines": [{"quantity": 1e400}]}', "has the number 1e400"),
    "an integer that a double rounds": (
        b'{"word": "a", "lines": [{"quantity": 9007199254740993}]}',
        "has the integer 9007199254740993, which is not between -9007199254740991 and 9007199254740991",
    ),
    "an endless integer": (b'{"word": ' + b"9" * 5000 + b"}", "has the integer 999"),
}
ITEMS = 5000


async def post(shop: Shop, body: bytes, path: str = "/things", **headers: str) -> Any:
    given = {"Content-Type": TYPE, "Idempotency-Key": "key", **headers}
    return await shop.ask("POST", path, data=body, headers=given)


@pytest.mark.parametrize("name", READ)
async def test_a_body_is_read_however_its_text_is_written(shop: Shop, name: str) -> None:
    media_type, body = READ[name]
    answer = await post(shop, body, **{"Content-Type": media_type})
    assert (answer.status, answer.body["word"]) == (201, "café for somebody")


@pytest.mark.parametrize("path", ["/things", "/things/noted"])
@pytest.mark.parametrize("name", UNREADABLE)
async def test_a_body_that_cannot_be_read_is_refused_by_its_cause(shop: Shop, sql: Sql, path: str, name: str) -> None:
    status, headers, body, why = UNREADABLE[name]
    answer = await post(shop, body, path, **headers)
    assert (answer.status, answer.headers["content-type"]) == (status, "application/problem+json")
    assert why in answer.body["detail"]
    assert await sql.fetchval("SELECT count(*) FROM things") == 0


@pytest.mark.parametrize("value", [b"[" * 127 + b"]" * 127, b"[%s]" % b",".join([b"[]"] * 200), b'"%s"' % (b"[" * 200)])
async def test_a_body_within_the_depth_limit_reaches_its_model(shop: Shop, value: bytes) -> None:
    assert (await post(shop, b'{"lines": %s}' % value)).status == 422


@pytest.mark.parametrize("name", AMBIGUOUS)
async def test_json_that_readers_understand_differently_is_refused(shop: Shop, sql: Sql, name: str) -> None:
    body, why = AMBIGUOUS[name]
    answer = await post(shop, body)
    assert answer.status == 422
    assert why in answer.body["detail"]
    assert await sql.fetchval("SELECT count(*) FROM things") == 0


@pytest.mark.parametrize(
    ("written", "read"), [(b"1e308", 1e308), (b"-9007199254740991", -9007199254740991), (b"0.5", 0.5), (b"2.0", 2)]
)
async def test_a_number_that_a_double_holds_is_read(shop: Shop, written: bytes, read: float) -> None:
    answer = await post(shop, b'{"number": %s}' % written, "/things/loose/noted")
    assert (answer.status, answer.body) == (200, {"number": read})


@pytest.mark.parametrize(
    "body",
    [
        json.dumps({"word": "a"} | dict.fromkeys(map(str, range(ITEMS)), 1)),
        json.dumps({"word": "a", "lines": [{"quantity": 0}] * (ITEMS // 3)}),
        json.dumps({"word": "a", "x" * (MAX_BODY_BYTES - 100): 1}),
    ],
    ids=["members", "parts", "a long name"],
)
async def test_a_response_names_the_first_mistakes_only(shop: Shop, body: str) -> None:
    answer = await post(shop, body.encode())
    assert answer.status == 422
    assert len(answer.body["errors"]) <= 20
    assert len(answer.raw) < 10_000
    if len(answer.body["errors"]) == 20:
        assert answer.body["detail"].endswith("more")

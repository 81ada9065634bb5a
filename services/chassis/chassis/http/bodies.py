"""Parses JSON bodies strictly: accepts only JSON that all parsers read alike, and names the cause of a rejection.

The rules are those of I-JSON (RFC 7493): UTF-8 only, no duplicate member names, and only numbers that a double can
hold.
"""

import json
import math
import re
from collections.abc import AsyncGenerator
from typing import Any

from starlette.datastructures import QueryParams
from starlette.exceptions import HTTPException
from starlette.requests import Request, empty_receive
from starlette.types import Receive, Scope

from chassis.http.problems import shortened
from chassis.http.spool import Spool

MAX_INTEGER = 2**53 - 1  # parsers that have only doubles round larger integers (RFC 8259, section 6)
SAFE_DIGITS = 16  # the digits of `MAX_INTEGER`; any shorter integer is within the limit
MAX_DEPTH = 128  # nesting is limited, because validation, request hashing and error responses all recurse
TOO_DEEP = f"the body is nested too deeply: at most {MAX_DEPTH} levels of arrays and objects are accepted"
UNPARSED = object()
NO_POSITION = -1  # marks a `JSONDecodeError` whose position is unknown
UTF_8 = ("", "utf-8", "utf8", "us-ascii")  # the accepted charsets; "" means that the request declares none


class UnreadableError(HTTPException):
    """A body that is not the text of a JSON document. The message says why."""


class JsonRequest(Request):
    """A request that can be read again for a retry. Its JSON is parsed strictly, and `1.0` becomes an integer."""

    def __init__(self, scope: Scope, receive: Receive = empty_receive, spool: Spool | None = None) -> None:
        super().__init__(scope, receive)
        self.spool = spool or Spool(Request(scope, receive), limit_bytes=None)
        self.parameters: QueryParams | None = None  # if set, `query_params` returns these instead of the URL's
        self._document: Any = UNPARSED
        self._attempted = False
        self._retry: JsonRequest | None = None

    async def attempt(self) -> JsonRequest:
        """Return the request for the next attempt. A retry gets a copy, as attempts may consume or change a request."""
        if not self._attempted:
            self._attempted = True
            return self
        await (self._retry or self).close()
        self._retry = self.copy()
        return self._retry

    def copy(self) -> JsonRequest:
        other = JsonRequest(self.scope, self.receive, self.spool)
        other.parameters = self.parameters
        return other

    @property
    def query_params(self) -> QueryParams:
        return super().query_params if self.parameters is None else self.parameters

    def stream(self) -> AsyncGenerator[bytes]:
        return self.spool.stream()

    async def body(self) -> bytes:
        return await super().body() if self.spool.content is None else self.spool.content

    async def json(self) -> Any:
        """Parse the body. Raises `json.JSONDecodeError`, or `UnreadableError` if it is not text or too deep."""
        if self._document is UNPARSED:
            body = await self.body()
            try:
                content = json.loads(
                    body,
                    parse_int=integer,
                    parse_float=number,
                    parse_constant=constant,
                    object_pairs_hook=unique_members,
                )
            except RecursionError:
                raise UnreadableError(400, TOO_DEEP) from None
            except ValueError as error:
                raise self._cause(error) from None
            if body.count(b"[") + body.count(b"{") > MAX_DEPTH and _depth(content) > MAX_DEPTH:
                raise UnreadableError(400, TOO_DEEP)
            self._document = content
        return self._document

    def _cause(self, error: ValueError) -> Exception:
        """Return the error that best explains why the body cannot be read."""
        coding = self.headers.get("Content-Encoding", "identity")
        if coding.lower() != "identity":
            detail = f"Content-Encoding: {shortened(coding)} is not supported; send the body as it is"
            return UnreadableError(415, detail, {"Accept-Encoding": "identity"})
        if not isinstance(error, UnicodeDecodeError):
            return error
        if (charset := _charset(self.headers.get("Content-Type", ""))) not in UTF_8:
            return UnreadableError(415, f"Content-Type: the charset {shortened(charset)} is not supported; send UTF-8")
        position, byte = error.start, error.object[error.start]
        return UnreadableError(400, f"the body is not in UTF-8: it has the byte 0x{byte:02X} at position {position}")


def unique_members(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Build an object from its members. Raises `json.JSONDecodeError` for a duplicate name."""
    members: dict[str, Any] = {}
    for name, value in pairs:
        if name in members:
            raise _error(f"has the member {shortened(ascii(name))} twice in one object")
        members[name] = value
    return members


def integer(text: str) -> int:
    """Parse a number without a fraction. Raises `json.JSONDecodeError` if other parsers would round it."""
    if len(text) < SAFE_DIGITS:
        return int(text)
    if len(text) > SAFE_DIGITS + 1 or abs(value := int(text)) > MAX_INTEGER:
        raise _error(f"has the integer {shortened(text)}, which is not between -{MAX_INTEGER} and {MAX_INTEGER}")
    return value


def number(text: str) -> float | int:
    """Parse a number with a fraction or an exponent. `1.0` and `1e0` give the integer 1."""
    value = float(text)
    if math.isinf(value):
        raise _error(f"has the number {shortened(text)}, which is too large")
    return int(value) if value.is_integer() and abs(value) <= MAX_INTEGER else value


def constant(name: str) -> float:
    """Reject `NaN`, `Infinity` and `-Infinity`. Python accepts them, but they are not JSON."""
    raise _error(f"has {name}, which is not JSON")


def _depth(content: Any) -> int:
    depth, level = 0, [content]
    while containers := [each for each in level if isinstance(each, dict | list)]:
        depth += 1
        level = [part for each in containers for part in (each.values() if isinstance(each, dict) else each)]
    return depth


def _error(what: str) -> json.JSONDecodeError:
    return json.JSONDecodeError(what, "", NO_POSITION)


def _charset(content_type: str) -> str:
    match = re.search(r';\s*charset\s*=\s*"?([^\s";]*)', content_type, re.IGNORECASE)
    return match[1].lower() if match else ""

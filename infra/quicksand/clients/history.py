"""The client history: what each client sent and received, as JSON lines, for `verify` to compare with the system.

`sent` and `at` are UNIX times on the client's clock: when the request went out, and when its response arrived.
The `status` "timeout" stands for every request without a response, including one whose connection was lost.

A project can record more in its module `loadtest/PACKAGE/history`. That module defines `LINES`, a tuple of subclasses
of `Request` with a literal `kind` each, and `line(exchange)`, which returns the `Line` to record, or `None`.
"""

import dataclasses
import operator
import time
from collections.abc import Callable, Iterator, Mapping
from functools import cache, reduce
from pathlib import Path
from typing import Annotated, Any, Literal, NamedTuple, Self

from pydantic import ConfigDict, Field, PydanticUserError, TypeAdapter, ValidationError
from pydantic.dataclasses import dataclass

from quicksand.base import text
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.project import PROJECT

TOKEN, SERVED_BY, REPLAYED = "X-Consistency-Token", "X-Served-By", "Idempotent-Replayed"
READING = ("GET", "HEAD")
STRICT = ConfigDict(extra="forbid")

Status = int | Literal["timeout"]


def unknown(status: Status) -> bool:
    """Whether the client cannot know the outcome of its request."""
    return status == "timeout" or status >= 500


def succeeded(status: Status) -> bool:
    """Whether the status is 2xx."""
    return status != "timeout" and 200 <= status < 300


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Line:
    kind: str


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Fault(Line):
    """A fault was injected at the time `at`. `verify` then tolerates its effects, such as a repeated external call."""

    kind: Literal["fault"] = "fault"
    at: float
    name: Annotated[str, Field(min_length=1)]


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Request(Line):
    """The fields that all requests share."""

    sent: float
    at: float
    status: Status


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Command(Request):
    """A request that writes. `caller` is the user, `key` the idempotency key, and `id` the `id` in the response."""

    kind: Literal["command"] = "command"
    method: str
    path: str
    caller: str | None = None
    key: str | None = None
    id: str | None = None
    replayed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Query(Request):
    """A request that only reads."""

    kind: Literal["query"] = "query"
    path: str


@dataclasses.dataclass(frozen=True)
class Exchange:
    """A request and its response. `answer` is the response's JSON document, or `None`; `headers` are the response's.

    `customer` is the calling user. `token` is whether the request carried the client's latest consistency token.
    """

    method: str
    path: str
    sent: float
    at: float
    status: Status
    answer: Any = None
    body: Any = None
    customer: str | None = None
    key: str | None = None
    token: bool = False
    headers: Mapping[str, str] | None = None

    @property
    def line(self) -> Line | None:
        """This exchange as a line of the project's history; `None` if the project does not record it."""
        return _format().line(self)


def default_line(exchange: Exchange) -> Command | Query:
    """Convert an exchange to a line. This is the default for a project without a module `history`."""
    path, sent, at, status = exchange.path.partition("?")[0], exchange.sent, exchange.at, exchange.status
    if exchange.method in READING:
        return Query(sent=sent, at=at, status=status, path=path)
    id_ = exchange.answer.get("id") if succeeded(status) and isinstance(exchange.answer, dict) else None
    return Command(
        sent=sent,
        at=at,
        status=status,
        method=exchange.method,
        path=path,
        caller=exchange.customer,
        key=exchange.key,
        id=None if id_ is None else str(id_),
        replayed=(exchange.headers or {}).get(REPLAYED) == "true",
    )


class _Format(NamedTuple):
    line: Callable[[Exchange], Line | None]
    adapter: TypeAdapter[Line]


@cache
def _format() -> _Format:
    """Load the project's history format.

    This happens at first use, because the project's module imports this module.
    """
    own = PROJECT.module("history")
    try:
        line, kinds = (own.line, own.LINES) if own else (default_line, ())
        union: Any = reduce(operator.or_, (*kinds, Command, Query, Fault))
        return _Format(line, TypeAdapter(Annotated[union, Field(discriminator="kind")]))
    except (AttributeError, TypeError, PydanticUserError) as error:
        raise DeclarationError(
            f"loadtest/{PROJECT.package}/history needs a function line(exchange), and LINES, a tuple of subclasses of"
            f" Request that each have another literal `kind`: {str(error).splitlines()[0]}"
        ) from None


def dump(line: Line) -> bytes:
    return _format().adapter.dump_json(line, exclude_none=True)


def parse(line: str | bytes) -> Line:
    """Parse a line that `dump` wrote. Raises pydantic's `ValidationError`."""
    return _format().adapter.validate_json(line)


def stream(file: Path) -> Iterator[Line]:
    """Yield the parsed lines of a history file. Raises `StackError` with the number of an invalid line."""
    try:
        yield from (_parse_line(file, number, line) for number, line in text.lines(file))
    except OSError as error:
        raise StackError(f"cannot read {file}: {error}") from None


def _parse_line(file: Path, number: int, line: str) -> Line:
    try:
        return parse(line)
    except ValidationError as error:
        fault = error.errors(include_url=False, include_input=False)[0]
        where = ".".join(map(str, fault["loc"]))
        raise StackError(f"{file}, line {number}: {where} {fault['msg']}") from None


class Recorder:
    """Appends lines to a file without buffering, so that no line is lost if the client is killed."""

    def __init__(self, file: Path) -> None:
        self._lines = file.open("ab", buffering=0)

    def add(self, line: Line | None) -> None:
        if line is not None:
            self._lines.write(dump(line) + b"\n")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._lines.close()


def record_fault(file: Path, name: str) -> None:
    """Record in a history file that the fault `name` is being injected now."""
    with Recorder(file) as recorder:
        recorder.add(Fault(at=time.time(), name=name))

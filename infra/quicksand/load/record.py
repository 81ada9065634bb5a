"""The CSV files of a run: a row per request and per second, written as they happen, and a row per saga afterwards."""

import csv
from collections.abc import AsyncIterable, Iterator
from pathlib import Path
from typing import IO, NamedTuple, Self

from quicksand.base import text
from quicksand.metrics.load import Result, result_of

# The files' names. `TOLD` is the client history: every request and response, as JSON lines.
REQUESTS, SECONDS, SAGAS, TOLD = "requests.csv", "generator.csv", "sagas.csv", "told.jsonl"
SCRIPT_ERROR = "script-error.txt"


class Request(NamedTuple):
    """One request. `due` is in seconds from the run's start, and `status` is 0 if there was no response.

    `seconds` is the latency from when the request was due, and `service` the latency from when it was really sent.
    `visit` is the number of the virtual user.
    """

    due: float
    name: str
    status: int
    seconds: float
    service: float
    visit: int

    @property
    def result(self) -> Result:
        return result_of(self.status or None)


class Second(NamedTuple):
    """The load generator's second that ends at `at`: how many virtual users were due, dropped and still in flight.

    `lag` is the longest delay in starting a virtual user. `cpu` is the generator's share of one core.
    """

    at: float
    due: int
    dropped: int
    in_flight: int
    lag: float
    cpu: float


class Saga(NamedTuple):
    """One measured saga. It began `placed` seconds into the run, and took `seconds`: `None` while it is pending."""

    placed: float
    seconds: float | None
    status: str
    reason: str

    @property
    def outcome(self) -> str:
        """The status with its reason, as in `cancelled (expired)`."""
        return f"{self.status} ({self.reason})" if self.reason else self.status


class Lines:
    """Writes rows to a CSV file, after a header with the columns' names."""

    def __init__(self, file: Path, kind: type[Request] | type[Second]) -> None:
        self._file: IO[str] = file.open("w", buffering=1 << 16)
        self._write = csv.writer(self._file).writerow
        self._write(kind._fields)

    def add(self, row: Request | Second) -> None:
        self._write([f"{value:.6f}" if isinstance(value, float) else value for value in row])

    def flush(self) -> None:
        self._file.flush()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._file.close()


def requests(directory: Path) -> Iterator[Request]:
    """Read a run's requests, in the order of their responses."""
    return _rows(directory / REQUESTS, Request)


def seconds(directory: Path) -> list[Second]:
    """Read the generator's rows, sorted by time."""
    return sorted(_rows(directory / SECONDS, Second))


def sagas(directory: Path) -> Iterator[Saga]:
    for placed, took, status, reason in _csv_rows(directory / SAGAS):
        yield Saga(float(placed), float(took) if took else None, status, reason)


def _rows[RowT: (Request, Second)](file: Path, kind: type[RowT]) -> Iterator[RowT]:
    types = tuple(kind.__annotations__.values())
    return (kind(*(make(cell) for make, cell in zip(types, row, strict=True))) for row in _csv_rows(file))


def _csv_rows(file: Path) -> Iterator[list[str]]:
    rows = csv.reader(line for _, line in text.lines(file))
    next(rows, None)  # the columns' names
    yield from rows


async def write_sagas(directory: Path, rows: AsyncIterable[Saga]) -> None:
    with (directory / SAGAS).open("w") as file:
        lines = csv.writer(file)
        lines.writerow(Saga._fields)
        async for row in rows:
            lines.writerow(row)

"""The clients' record on disk, by order."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from itertools import islice

from pydantic import TypeAdapter

from quicksand.verify.client_record import Record
from quicksand.verify.lines import LINE, Cancelled, Fault, Line, OrderSeen, Overview, Placed, ProductPut, Tagged
from quicksand.verify.spool import Row, Slice, Spool, array, spooling, subject_of

LINES: TypeAdapter[list[Line]] = TypeAdapter(list[Tagged])
ATTEMPTS = TypeAdapter(list[Placed])
AT_A_TIME = 1_000


class History:
    """`common` has what concerns all orders, and stays in memory: the faults and the PUTs of products."""

    def __init__(self, spool: Spool, lines: Iterable[Line]) -> None:
        self.spool = spool
        self._common: list[Line] = []
        numbered = enumerate(lines)
        while batch := list(islice(numbered, AT_A_TIME)):
            spool.add(row for number, line in batch for row in self._rows(number, line))
            placed = (line for _, line in batch if isinstance(line, Placed) and line.accepted)
            spool.own((key_name(*line.identity), line.order_id) for line in placed if line.order_id)
        self.common = Record(self._common)

    def _rows(self, number: int, line: Line) -> Iterator[Row]:
        match line:
            case Fault() | ProductPut():
                self._common.append(line)
            case Placed():
                name, content = key_name(*line.identity), _dumped(line)
                yield Row(subject_of(name), "attempt", content, name)
                if line.accepted and line.order_id:
                    yield Row(line.order_id.bytes, "line", content)
            case Cancelled() | OrderSeen():
                yield Row(line.order_id.bytes, "line", _dumped(line))
            case Overview():
                yield from (Row(id_.bytes, "line", _dumped(part)) for id_, part in line.by_order())
            case _:  # about no order: any slice can check it
                yield Row(subject_of(str(number)), "line", _dumped(line))

    def read(self, subjects: Slice) -> tuple[Record, list[Placed]]:
        """The record of these orders, and all requests under their idempotency keys. Call `spool.sort` first.

        The requests under one key are in one slice, even if they were answered with different orders or with none.
        """
        found = self.spool.read(subjects)
        attempts = ATTEMPTS.validate_json(array(found["attempt"]))
        unaccepted = (line for line in attempts if not line.accepted)  # an order costs what it did at the first one
        return Record([*self._common, *unaccepted, *LINES.validate_json(array(found["line"]))]), attempts


@contextmanager
def history(lines: Iterable[Line]) -> Iterator[History]:
    """These lines, which are iterated once."""
    with spooling() as spool:
        yield History(spool, lines)


def key_name(customer: str, key: str) -> str:
    """What the spool calls an idempotency key."""
    return ascii((customer, key))


def _dumped(line: Line) -> bytes:
    return LINE.dump_json(line, exclude_none=True)

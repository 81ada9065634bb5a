"""Stores the shop's client history in a spool (a temporary store on disk), indexed by order.

`verify` then reads the history in slices, which are ranges of order ids, to bound its memory.
"""

from collections.abc import Iterator, Sequence
from uuid import UUID

from pydantic import TypeAdapter

from quicksand.clients.history import Fault, Line, dump, parse
from quicksand.verify.spool import FIRST, Row, Slice, Spool, array, subject_of
from shop.history.client_record import Record
from shop.history.lines import Cancelled, OrderSeen, Overview, Placed, ProductPut, ProductSeen, StockSeen

ATTEMPTS = TypeAdapter(list[Placed])


def store(lines: Sequence[Line], spool: Spool) -> None:
    """Add these lines to the spool, each under its order."""
    spool.add(row for line in lines for row in _rows(line))
    placed = (line for line in lines if isinstance(line, Placed) and line.accepted)
    # File all requests with an idempotency key under the order that the key created.
    spool.own((key_name(*line.identity), line.order_id) for line in placed if line.order_id)


def _rows(line: Line) -> Iterator[Row]:
    match line:
        case Fault() | ProductPut():
            yield Row(FIRST.bytes, "common", dump(line))
        case Placed():
            name, content = key_name(*line.identity), dump(line)
            yield Row(subject_of(name), "attempt", content, name)
            if line.accepted and line.order_id:
                yield Row(line.order_id.bytes, "line", content)
        case Cancelled() | OrderSeen():
            yield Row(line.order_id.bytes, "line", dump(line))
        case Overview():
            yield from (Row(id_.bytes, "line", dump(part)) for id_, part in line.by_order())
        case ProductSeen() | StockSeen():  # these concern no order, so spread them over the slices by their time
            yield Row(subject_of(str(line.at)), "line", dump(line))


def read_common(spool: Spool) -> Record:
    """Read the lines that concern all orders: faults and product updates. Call `spool.sort` first."""
    return Record(map(parse, spool.read(Slice(FIRST, FIRST))["common"]))


def read(spool: Spool, subjects: Slice | list[UUID], common: Record) -> tuple[Record, list[Placed]]:
    """Read the history of these orders, and every request that used one of their idempotency keys.

    Call `spool.sort` first. Requests with the same key are always in the same slice, whichever order they name.
    """
    found = spool.read(subjects)
    attempts = ATTEMPTS.validate_json(array(found["attempt"]))
    # Include failed attempts, because such an attempt may have created the order, at the price of that time.
    unaccepted = (line for line in attempts if not line.accepted)
    return Record([*common, *unaccepted, *map(parse, found["line"])]), attempts


def key_name(customer: str, key: str) -> str:
    """Return the spool's name for an idempotency key."""
    return ascii((customer, key))

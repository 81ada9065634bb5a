"""Where the comparison accepts a writer and a reader, the chassis reads every event without loss."""

import json
from dataclasses import dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Annotated, Any, Literal
from uuid import UUID

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from pydantic import AliasChoices, AliasPath, AwareDatetime, BaseModel, Field, Json, SecretStr, create_model
from pydantic_core import to_jsonable_python

from chassis.contracts.reading import read
from chassis.contracts.schema import Schema
from chassis.messaging import Event
from chassis.messaging.payloads import dump, parse
from chassis.messaging.schemas import expected, written

SUBJECT = UUID(int=1)
DEFAULT = object()
INTEGERS = st.integers(-(2**53), 2**53)
TEXTS = st.text("ab1.é", max_size=6)


@dataclass(frozen=True)
class Type:
    annotation: Any
    values: st.SearchStrategy


LEAVES = [
    Type(int, INTEGERS),
    Type(Annotated[int, Field(ge=0, le=9)], st.integers(0, 9)),
    Type(Annotated[int, Field(gt=0)], st.integers(1, 99)),
    Type(float, st.floats(-1e9, 1e9)),
    Type(Annotated[float, Field(gt=0)], st.floats(0.01, 9)),
    Type(Decimal, st.decimals(-99, 99, places=20)),
    Type(Annotated[Decimal, Field(decimal_places=2, ge=0)], st.decimals(0, 99, places=2)),
    Type(bool, st.booleans()),
    Type(str, TEXTS),
    Type(Annotated[str, Field(max_length=1)], st.text("a1", max_size=1)),
    Type(Annotated[str, Field(pattern="^a+$")], st.text("a", min_size=1)),
    Type(Literal["a"], st.just("a")),
    Type(Literal["a", "bb"], st.sampled_from(["a", "bb"])),
    Type(Literal[0, 1], st.integers(0, 1)),
    Type(UUID, st.uuids()),
    Type(date, st.dates()),
    Type(datetime, st.datetimes()),
    Type(AwareDatetime, st.datetimes(timezones=st.just(UTC))),
    Type(int | str, INTEGERS | TEXTS),
    Type(Any, st.none() | INTEGERS | TEXTS),
]
WRAPPERS = [
    lambda inner: inner,
    lambda inner: Type(inner.annotation | None, st.none() | inner.values),
    lambda inner: Type(list[inner.annotation], st.lists(inner.values, max_size=3)),
    lambda inner: Type(tuple[inner.annotation, int], st.tuples(inner.values, INTEGERS)),
    lambda inner: Type(dict[str, inner.annotation], st.dictionaries(TEXTS, inner.values, max_size=2)),
]


def event(annotation):
    return create_model("Changed", __base__=Event, __cls_kwargs__={"type": "thing.changed.v1"}, x=annotation)


def compare(writer, reader):
    return read(*(Schema(each, each) for each in (written(writer), expected(reader))))


def model(**fields):
    return create_model("Inner", **fields)


@st.composite
def pairs(draw, depth=3):
    """A writer's type, and a reader's that differs from it in some places."""

    def two(choices):
        first = draw(st.sampled_from(choices))
        return first, draw(st.sampled_from(choices)) if draw(st.integers(0, 3)) == 3 else first

    shape = draw(st.sampled_from(["model", "wrapper", "leaf"])) if depth else "leaf"
    if shape == "leaf":
        return two(LEAVES)
    if shape == "wrapper":
        return tuple(wrap(inner) for wrap, inner in zip(two(WRAPPERS), draw(pairs(depth - 1)), strict=True))
    writes, reads = {}, {}
    for name in draw(st.sampled_from(["a", "ab"])):
        writes[name], reader = draw(pairs(depth - 1))
        alias = draw(st.sampled_from([None, None, AliasChoices("other", name)]))
        default = draw(st.sampled_from([..., DEFAULT]))
        if own := draw(st.sampled_from([name, name, name.upper(), None])):
            reads[own] = (reader.annotation, Field(default, validation_alias=alias))
    writer = model(**{name: each.annotation for name, each in writes.items()})
    reader = model(__config__={"extra": draw(st.sampled_from(["ignore", "ignore", "forbid"]))}, **reads)
    values = st.builds(writer, **{name: each.values for name, each in writes.items()})
    return Type(writer, values), Type(reader, st.nothing())


def assert_arrived(sent, got):
    """`sent` is JSON. A reader's field `A` is the writer's `a`, renamed."""
    if isinstance(got, BaseModel):
        for name, value in got:
            if name.lower() in sent:
                assert_arrived(sent[name.lower()], value)
    elif isinstance(got, dict):
        assert [*got] == [*sent]
        assert_arrived([*sent.values()], [*got.values()])
    elif isinstance(got, list | tuple):
        for pair in zip(sent, got, strict=True):
            assert_arrived(*pair)
    else:
        assert isinstance(sent, bool) == isinstance(got, bool)
        assert sent in (got, to_jsonable_python(got))


def send(value, writer, reader):
    sent = json.loads(dump(writer(subject=SUBJECT, x=value)))
    assert_arrived(sent, parse(reader, sent | {"subject": SUBJECT}))


def examples(count):
    return settings(max_examples=count, derandomize=True, deadline=None, suppress_health_check=[*HealthCheck])


def test_an_accepted_pair_of_nested_types_loses_nothing():
    accepted = []

    @examples(200)
    @given(pairs(), st.data())
    def holds(pair, data):
        writer, reader = (event(each.annotation) for each in pair)
        assert not compare(writer, writer).problems
        reading = compare(writer, reader)
        accepted.append(not (reading.problems or reading.defaulted))
        for _ in range(5 * accepted[-1]):
            send(data.draw(pair[0].values), writer, reader)

    holds()
    assert min(accepted.count(True), accepted.count(False)) >= 20


def test_every_accepted_pair_of_plain_types_loses_nothing():
    events = [event(each.annotation) for each in LEAVES]
    readers = [[reader for reader in events if not compare(writer, reader).problems] for writer in events]

    @examples(50)
    @given(st.tuples(*(each.values for each in LEAVES)))
    def holds(values):
        for value, writer, accepted in zip(values, events, readers, strict=True):
            assert writer in accepted
            for reader in accepted:
                send(value, writer, reader)

    holds()


class Tree(BaseModel):
    size: int
    children: list[Tree]


class TextTree(BaseModel):
    size: str
    children: list[TextTree]


CARD, CASH = model(by=Literal["card"], fee=int), model(by=Literal["cash"])


@pytest.mark.parametrize(
    ("writer", "reader", "problem"),
    [
        (int, Decimal, ""),
        (Annotated[int, Field(gt=0)], Annotated[int, Field(ge=1)], ""),
        (str, SecretStr, ""),
        (Json[list[int]], Json[list[int]], ""),
        ((int, 0), int, ""),
        (Tree, Tree, ""),
        (CARD, CARD | CASH, ""),
        (model(a=model(b=int)), model(c=(int, Field(validation_alias=AliasPath("a", "b")))), ""),
        (model(a=(int, Field(alias="A")), __config__={"serialize_by_alias": True}), model(A=int), ""),
        (model(a=(int, Field(alias="A"))), model(A=int), "x.A is required, but not written"),
        ((int, Field(exclude_if=bool)), int, "x is required, but not always written"),
        (Decimal, float, "x can be decimal, but is read as number"),
        (list[int], set[int], "x is read with uniqueItems = True, but not written with it"),
        (dict[str, int], dict[int, int], "x[key] can be string, but is read as integer"),
        (Tree, TextTree, "x.size can be integer, but is read as string"),
        (CARD | CASH, CASH, 'x.by can be "card", which the reader\'s enum lacks'),
        (model(by=Literal["card"]) | CASH, CARD | CASH, "x[card].fee is required, but not written"),
    ],
)
def test_a_problem_names_its_field(writer, reader, problem):
    assert ", ".join(compare(event(writer), event(reader)).problems) == problem

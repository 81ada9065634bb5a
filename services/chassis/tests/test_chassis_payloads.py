"""A field of an event, effect or timer arrives as it was sent, or a sentence names it."""

import json
import math
import random
from dataclasses import make_dataclass
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from enum import Enum
from types import SimpleNamespace
from typing import Annotated, Any
from uuid import UUID
from zoneinfo import ZoneInfo

import asyncpg
import pydantic
import pytest
from pydantic import AliasChoices, AliasPath, BaseModel, Field, Json, SecretBytes, SecretStr, computed_field
from pydantic.alias_generators import to_pascal

from chassis.effects import Effect, Performer
from chassis.messaging import Event
from chassis.messaging.events import MalformedEventError, read
from chassis.messaging.payloads import dump, parse
from chassis.testing import _received
from chassis.timers import Timer

SUBJECT = UUID(int=7)
Size = Enum("Size", {"SMALL": "s", "LARGE": "l"})
TEXTS = ["", "4711", 'é"😀\n', "\\u0000", "1e30", "**********"]
LEAVES = [
    (str, TEXTS),
    (int, [0, -1, 10**30]),
    (float, [0.1, 1.0, 5e-324, -1e22, 1.2345678901234567e300]),
    (Annotated[float, Field(strict=False)], [math.inf, -math.inf]),
    (int | float, [3, 1e300]),
    (Any, [1e300, {"a": [None, 1]}]),
    (Decimal, [Decimal("1.10"), Decimal("1E+400"), Decimal("0." + "3" * 60)]),
    (bytes, [b"", "é".encode()]),
    (UUID, [SUBJECT]),
    (datetime, [datetime(2026, 1, 2, 3, 4, 5, 6, UTC)]),
    (date, [date.max]),
    (timedelta, [timedelta(days=-400, microseconds=1)]),
    (Size, [*Size]),
    (SecretStr, [*map(SecretStr, TEXTS)]),
    (SecretBytes, [SecretBytes(b"key"), SecretBytes(b"")]),
    (pydantic.Secret[int], [pydantic.Secret[int](5)]),
    (frozenset[SecretStr], [frozenset(map(SecretStr, TEXTS))]),
    (Json[list[int]], ["[1, 2]"]),
]
CONFIGS = [{"strict": True}, {"extra": "forbid"}, {"alias_generator": to_pascal}]


class Cat(BaseModel):
    name: str = "4711"


class Dog(BaseModel):
    name: str = "4711"


class Kitten(Cat):
    weeks: int = 3


def define(base, annotations, **namespace):
    options = {Event: {"type": "thing.sent.v1"}, BaseModel: {}}.get(base, {"kind": "sent"})
    return type(base)("Sent", (base,), {"__module__": __name__, "__annotations__": annotations, **namespace}, **options)


def make(model, **values):
    return model.model_validate(values | ({"subject": SUBJECT} if issubclass(model, Event) else {}), by_name=True)


def arrived(sent, text):
    if isinstance(sent, Event):
        return read(_received(sent).model_copy(update={"data": json.loads(text)}), type(sent))
    return Performer.read(SimpleNamespace(effect=type(sent)), SimpleNamespace(payload=text))


def any_field(rng, depth):
    if not depth or rng.random() < 0.4:
        kind, values = rng.choice(LEAVES)
        return kind, rng.choice(values)
    if rng.random() < 0.4:
        nested = any_payload(rng, BaseModel, depth - 1)
        return type(nested), nested
    kind, value = any_field(rng, depth - 1)
    return rng.choice(
        [
            (list[kind], [value, value]),
            (tuple[int, kind], (1, value)),
            (dict[str, kind], {"long": value, "k": value}),
            (dict[UUID, kind], {SUBJECT: value}),
            (kind | None, value),
        ]
    )


def any_payload(rng, base, depth):
    annotations, values = {}, {}
    for name in ("door_code", "note", "n")[: rng.randint(1, 3)]:
        kind, values[name] = any_field(rng, depth)
        aliases = [{option: name.upper()} for option in ("alias", "validation_alias", "serialization_alias")]
        aliases += [{"validation_alias": AliasChoices(f"{name}2", AliasPath("all", name))}]
        annotations[name] = Annotated[kind, Field(**rng.choice([{}, {}, *aliases]))]
    config = {key: value for each in CONFIGS if rng.random() < 0.3 for key, value in each.items()}
    computed = {"total": computed_field(lambda _: 1, return_type=int)} if rng.random() < 0.3 else {}
    return make(define(base, annotations, model_config=config, **computed), **values)


@pytest.mark.parametrize("base", [Event, Effect, Timer])
async def test_generated_payloads_survive_jsonb(database_address, base):
    sql = await asyncpg.connect(database_address, database="postgres")
    try:
        for seed in range(150):
            sent = any_payload(random.Random(f"{base.__name__} {seed}"), base, 3)  # noqa: S311  seeded
            assert arrived(sent, await sql.fetchval("SELECT $1::jsonb::text", dump(sent))) == sent, f"seed {seed}"
    finally:
        await sql.close()


Login = make_dataclass("Login", [("password", SecretStr)])


@pytest.mark.parametrize("base", [Event, Effect])
@pytest.mark.parametrize(
    ("kind", "value", "config"),
    [
        (Login, Login(SecretStr("4711")), {}),
        (pydantic.RootModel[list[SecretStr]], ["4711"], {}),
        (pydantic.Base64Bytes, b"/wA=", {}),
        (tuple[bytes, SecretBytes], (b"\xff\0", b"\xff"), {"ser_json_bytes": "base64", "val_json_bytes": "base64"}),
        (SecretStr, "4711", {"alias_generator": to_pascal, "serialize_by_alias": True}),
        (Cat | Kitten, Kitten(), {}),
    ],
)
def test_a_special_value_survives(base, kind, value, config):
    sent = make(define(base, {"door": kind}, model_config=config), door=value)
    assert arrived(sent, dump(sent)) == sent


def test_nan_survives():
    sent = make(define(Event, {"door": float | None}), door=math.nan)
    assert math.isnan(read(_received(sent), type(sent)).door)


@pytest.mark.parametrize("base", [Event, Effect])
@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Annotated[str, Field(serialization_alias="Door")], "4711"),
        (Annotated[str, Field(default="", exclude=True)], "4711"),
        (Annotated[float, pydantic.PlainSerializer(round)], 1.5),
        (dict[str, Any], {"id": SUBJECT, "cat": Cat(), "pair": (1, 2), "by": {1: b"a"}}),
        (tuple[datetime], (datetime(2026, 10, 25, 2, 30, tzinfo=ZoneInfo("Europe/Berlin")),)),
        (Json[dict[str, int]], '{"a": 1}'),
        (Annotated[SecretStr, pydantic.PlainSerializer(str)], "4711"),
        (int | str, "1"),
        (set[int], {8, 0, 16}),
        (Cat, type("Tom", (Cat,), {"__module__": __name__})()),
    ],
)
def test_the_format_is_pydantics(base, kind, value):
    sent = make(define(base, {"door": kind}, total=computed_field(lambda _: 1, return_type=int)), door=value)
    assert dump(sent) == sent.model_dump_json()


@pytest.mark.parametrize("base", [Effect, Timer])
@pytest.mark.parametrize("field", [Field(exclude=True), Field("", serialization_alias="Door")])
def test_a_class_that_cannot_be_read_is_rejected(base, field):
    namespace = {"door": field, "model_config": {"serialize_by_alias": True}}
    with pytest.raises(TypeError, match=r"Sent\.door cannot be read"):
        define(base, {"door": str}, **namespace)
    with pytest.raises(TypeError, match=r"Sent\.door cannot be read"):
        define(base, {"all": list[define(BaseModel, {"door": str}, **namespace)]})


@pytest.mark.parametrize("base", [Event, Effect])
@pytest.mark.parametrize(
    ("kind", "value"),
    [(str, "4711\\\0"), (str, "4711\ud800"), (bytes, b"4711\xff"), (SecretStr, "4711\0"), (Any, object())],
    ids=["NUL", "surrogate", "bytes", "secret", "object"],
)
def test_a_value_that_cannot_be_stored_is_rejected(base, kind, value):
    with pytest.raises(ValueError, match=r"^Sent\.door cannot be stored(?!.*4711)"):
        dump(make(define(base, {"n": int, "door": kind}), n=1, door=value))


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Cat | Dog, Dog()),
        (list[Cat], [Kitten()]),
        (str | bytes, b"4711"),
        (Annotated[int, pydantic.AfterValidator(lambda euros: euros * 100)], 4711),
        (dict[SecretStr, int], {"4711": 1}),
        (str | Decimal, Decimal(4711)),
    ],
)
@pytest.mark.parametrize("base", [Event, Effect, Timer])
def test_a_value_that_would_change_is_rejected(base, kind, value):
    with pytest.raises(ValueError, match=r"^Sent\.door (?!.*4711)"):
        dump(make(define(base, {"door": kind}), door=value))


@pytest.mark.parametrize("base", [Event, Effect])
def test_a_value_that_cannot_be_parsed_is_rejected(base):
    with pytest.raises(ValueError, match=r"^Sent\.door (?!.*4711)"):
        dump(make(define(base, {"door": Json[str]}), door='"a4711"'))


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Annotated[str, Field(exclude=True)], "a"),
        (Annotated[str, pydantic.BeforeValidator(lambda cat: cat.name)], Cat()),
    ],
    ids=["excluded", "validator"],
)
def test_an_event_that_only_other_classes_read_drops_no_field_either(kind, value):
    model = define(Event, {"other": kind, "door": list[Cat], "any": Any})
    assert json.loads(dump(make(model, other=value, door=[Cat()], any=Kitten())))["door"] == [{"name": "4711"}]
    with pytest.raises(ValueError, match=r"^Sent\.door is sent as Kitten.* without weeks"):
        dump(make(model, other=value, door=[Kitten()], any=None))


def test_only_an_events_validator_may_fail_on_its_own_json():
    name = Annotated[str, pydantic.BeforeValidator(lambda cat: cat.name)]
    assert dump(make(define(Event, {"door": name}), door=Cat())) == '{"door":"4711"}'
    with pytest.raises(ValueError, match="Sent cannot be read back"):
        dump(make(define(Effect, {"door": name}), door=Cat()))


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Size, Size.SMALL),
        (Annotated[int, Field(gt=0)] | None, 1),
        (Annotated[str, Field(pattern="a")], "a"),
        (list[Cat], [Cat()]),
        (tuple[float, ...], (1.5,)),
        (dict[str, Any], {"a": [1, None]}),
    ],
)
def test_an_ordinary_payload_is_not_read_back(monkeypatch, kind, value):
    monkeypatch.delattr("chassis.messaging.payloads._read_back")
    sent = make(define(Effect, {"door": kind}), door=value)
    assert arrived(sent, dump(sent)) == sent


def test_a_consumer_reads_by_alias_first_and_stays_strict():
    model = define(Event, {"door": int}, door=Field(alias="Door"), model_config={"strict": True})
    assert parse(model, {"subject": SUBJECT, "door": 1, "Door": 2}).door == 2
    with pytest.raises(MalformedEventError):
        arrived(make(model, door=1), '{"door": "1"}')


def test_an_event_of_a_row_has_its_aliased_fields():
    model = define(Event, {"door": int}, door=0, model_config={"alias_generator": to_pascal})
    row = SimpleNamespace(subject=SUBJECT, door=1)
    assert [model.of(row, **given).door for given in ({}, {"door": 2}, {"Door": 3})] == [1, 2, 3]
    with pytest.raises(AttributeError, match=f"pass `door=` to {model.__name__}.of"):
        model.of(SimpleNamespace(subject=row.subject))

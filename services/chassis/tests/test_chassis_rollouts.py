"""The migration job rejects a breaking change, and an old instance leaves a new field to the version that reads it."""

import asyncio
from datetime import timedelta

import pytest
from chassis_kit import Noted, Thing, connected, contract_of, envelope, eventually, make
from chassis_listening import Listening, noted
from pydantic import AliasChoices, BaseModel, Field, create_model

from chassis.contracts.reading import paths
from chassis.contracts.snapshot import ACCEPT, Payload, Snapshot
from chassis.data import Database
from chassis.describing import stored_payloads
from chassis.effects import Effect, EffectSettings, Performer, effect_guard, request
from chassis.effects.runner import Runner
from chassis.messaging import Consumer, Event
from chassis.messaging.parked.retries import Retries
from chassis.messaging.schemas import expected, written
from chassis.schema import contracts
from chassis.schema.contracts import BreakingChangeError
from chassis.schema.migrations import upgrade
from chassis.testing.databases import _recreate, settings_at
from chassis.timers import Timer, Timers, schedule
from chassis.timers.table import StoredTimer
from quicksand.ops.backup.restore import ACCEPT_DEPLOYED

OPTIONAL = (int, 0)
UNFINISHED = "SELECT FROM chassis_new_fields WHERE field = 'unfinished'"  # as `up` looks for it


def event(**fields):
    return create_model("Copy", __base__=Event, __cls_kwargs__={"type": Noted.type}, word=str, **fields)


def stored(base, **fields):
    return create_model("Stored", __base__=base, __cls_kwargs__={"kind": "pay"}, **fields)


def version(writes=None, reads=None, *models, writer="other", reader="maker"):
    """The contracts as the job of `maker` sees them."""
    payload = Payload("event", writer, written(event(**writes or {})), {reader: expected(event(**reads or {}))})
    return Snapshot(["maker", "other"], {Noted.type: payload, **stored_payloads("maker", models)})


@pytest.fixture
async def job(database_address, monkeypatch):
    settings = settings_at(database_address, "test_rollouts")
    await _recreate(settings)
    monkeypatch.setattr("chassis.schema.drift.import_models", lambda _: None)
    monkeypatch.setattr("chassis.schema.migrations.find_drift", lambda *_: None)

    async def run(code):
        await asyncio.to_thread(upgrade, "maker", Database(settings), check_models=True, code=code)

    async with connected(settings) as run.sql:
        yield run


PUBLISHING = {"writer": "maker", "reader": "other"}
BREAKING = {
    "a reader requires a new field": (version(), version({"tip": int}, {"tip": int}), "wrote before: tip is required"),
    "a publisher drops a field": (
        version({"tip": int}, {"tip": OPTIONAL}, **PUBLISHING),
        version({}, {"tip": OPTIONAL}, **PUBLISHING),
        "other would silently use a default",
    ),
    "a timer is removed": (version({}, {}, stored(Timer)), version(), "a stored timer would never run"),
    "an effect requires a new field": (
        version({}, {}, stored(Effect)),
        version({}, {}, stored(Effect, tip=int)),
        "tip is required",
    ),
}


@pytest.mark.parametrize(("old", "new", "problem"), BREAKING.values(), ids=BREAKING)
async def test_a_breaking_change_is_rejected_before_a_migration_until_it_is_accepted(
    job, monkeypatch, old, new, problem
):
    await job(old)
    await job.sql.execute("DELETE FROM chassis_migrations WHERE name ^@ '0013'")
    for _ in range(2):
        with pytest.raises(BreakingChangeError, match=problem) as raised:
            await job(new)
    assert not await job.sql.fetch("SELECT FROM chassis_migrations WHERE name ^@ '0013'")

    with monkeypatch.context() as patch:
        patch.setenv(ACCEPT, str(raised.value).partition(f"{ACCEPT}=")[2].partition(";")[0])
        await job(new)
    await job(new)


async def test_a_rollback_needs_no_acceptance(job):
    for each in (version(), version({}, {}, stored(Timer)), version()):
        await job(each)


async def test_only_the_first_job_after_a_restore_needs_no_acceptance(job):
    await job(version({}, {}, stored(Timer), stored(Effect)))
    for _ in range(2):
        await job.sql.execute(ACCEPT_DEPLOYED)
    await job(version({}, {}, stored(Effect)))
    with pytest.raises(BreakingChangeError):
        await job(version())


async def test_a_service_is_not_blamed_for_the_changes_of_another(job):
    await job(version({"tip": int}, {"tip": OPTIONAL}, **PUBLISHING))
    unsubscribed = Payload("event", "maker", written(event(tip=int, km=int)), {})
    await job(Snapshot(["maker", "other"], {Noted.type: unsubscribed}))


async def test_a_publisher_that_has_missed_a_readers_step_suspects_no_rename(job):
    await job(version({"km": int}, {"km": int}, **PUBLISHING))
    await job(version({"km": int, "tip": int}, {"tip": OPTIONAL}, **PUBLISHING))


async def deploy(database, code, *, beside_old=False, completes=True):
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(contracts.announce, "maker", code, beside_old=beside_old)
        if completes:
            await connection.run_sync(contracts.record, "maker", code)


async def test_two_steps_at_once_are_rejected_only_beside_the_old_version(lone):
    await deploy(lone, version({"tip": int}, {"tip": int}))
    both = version({"tip": int | None}, {"tip": int | None})
    with pytest.raises(BreakingChangeError, match="during the rollout"):
        await deploy(lone, both, beside_old=True)
    await deploy(lone, both)


class Line(BaseModel):
    sku: str


class LongerLine(Line):
    word: str = ""  # as the event's own field


GAINED = {
    "a field in a mapping": (
        {"lines": dict[str, Line]},
        {"lines": dict[str, LongerLine]},
        {"lines": {}},
        {"lines": {"a.b": {"sku": "a", "word": "b"}}},
    ),
    "a field": ({}, {"tip": OPTIONAL}, {}, {"tip": 2}),
    "a nested field": (
        {"lines": list[Line]},
        {"lines": list[LongerLine]},
        {"lines": []},
        {"lines": [{"sku": "a", "word": "b"}]},
    ),
}


@pytest.mark.parametrize("end", ["new version", "rollback"])
@pytest.mark.parametrize(("old", "new", "without", "with_it"), GAINED.values(), ids=GAINED)
async def test_an_event_with_a_new_field_waits(lone, lone_sql, *, old, new, without, with_it, end):
    seen = []

    def instance(fields):
        async def handle(event, _):
            seen.append(event.model_dump(exclude_defaults=True))

        listening = Listening("alone")
        listening.consumer = Consumer(contract_of("alone"), Thing)
        listening.consumer.on(event(**fields))(handle)
        return listening

    await deploy(lone, version(old, old))
    await deploy(lone, version(new, new), completes=False)
    first, second = (envelope(word=word) for word in ("new", "later"))
    first = first.model_copy(update={"data": first.data | with_it})
    second = second.model_copy(update={"data": second.data | without, "subject": first.subject})
    await instance(old).process(lone, [first, second])
    await Retries(instance(old).consumer, lone).step()
    assert seen == []
    assert "waits for the version that reads it" in await lone_sql.fetchval("SELECT min(reason) FROM parked")
    assert await lone_sql.fetch(UNFINISHED)

    fields = new if end == "new version" else old
    await deploy(lone, version(fields, fields))
    assert not await lone_sql.fetch(UNFINISHED)
    retries = Retries(instance(fields).consumer, lone)

    async def drained():
        await retries.step()
        return len(seen) == 2

    await eventually(drained)
    assert [each["word"] for each in seen] == ["new", "later"]
    assert (seen[0] == first.data) == (end == "new version")


@pytest.mark.parametrize(
    ("before", "after", "data"),
    [
        pytest.param(version(), version({"tip": int}, {"tip": OPTIONAL}), {}, id="the event lacks it"),
        pytest.param(
            version({"lines": list[Line]}, {"lines": list[Line]}),
            version({"lines": list[LongerLine]}, {"lines": list[LongerLine]}),
            {"lines": [{"sku": "a"}]},
            id="only another level has its key",
        ),
        pytest.param(version(), version({"tip": int}, {}), {"tip": 2}, id="the new version ignores it"),
        pytest.param(
            version({"tip": int}), version({"tip": int}, {"tip": int}), {"tip": 2}, id="it was always written"
        ),
    ],
)
async def test_no_other_event_waits(lone, lone_sql, before, after, data):
    for each in (before, after):
        await deploy(lone, each)
    sent = envelope(word="handled")
    await Listening("alone").process(lone, [sent.model_copy(update={"data": sent.data | data})])
    assert await noted(lone_sql) == ["handled"]


async def test_a_timer_with_a_new_field_waits(lone, lone_sql):
    old, new, fired = stored(Timer), stored(Timer, tip=OPTIONAL), []

    async def fire(model):
        async def handle(timer, *_):
            fired.append(timer.model_dump())

        (timers := Timers(Thing, timeout_seconds=300)).on(model)(handle)
        await lone_sql.execute("UPDATE timers SET next_attempt_at = now()")
        await timers.firing.step(lone)

    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    try:
        for model in (old, new):
            await deploy(lone, version({}, {}, model))
        async with lone.command() as transaction:
            schedule(transaction, make(transaction, "a"), new(tip=2), after=timedelta(0))
        for model in (old, new):
            await fire(model)
    finally:
        await lone_sql.execute("DROP TABLE timers")
    assert fired == [{"tip": 2}]


async def test_an_effect_with_a_new_field_waits(lone, lone_sql):
    old, new, performed = stored(Effect), stored(Effect, tip=OPTIONAL), []

    async def poll(model):
        class Paying(Performer):
            effect = model

            async def perform(self, effect, _):
                performed.append(effect.model_dump())

            async def apply_outcome(self, *_): ...

        runner = Runner(lone, [Paying(effect_guard("bank", EffectSettings()))], Thing, EffectSettings())
        await lone_sql.execute("UPDATE effects SET due_at = now()")
        await runner.polling.step()
        await runner.stop(300)

    for model in (old, new):
        await deploy(lone, version({}, {}, model))
    async with lone.command() as transaction:
        request(transaction, make(transaction, "a"), new(tip=2))
    await poll(old)
    assert "waits for the version that reads it" in await lone_sql.fetchval("SELECT outcome FROM effects")
    await poll(new)
    assert performed == [{"tip": 2}]


def test_the_paths_of_a_schema_include_aliases_and_end_in_a_recursive_model():
    class Part(BaseModel):
        size: int = Field(validation_alias=AliasChoices("length"))
        parts: dict[str, Part | None]

    assert paths(expected(event(parts=list[Part]))) == {"word", "parts", "parts.size", "parts.length", "parts.parts"}

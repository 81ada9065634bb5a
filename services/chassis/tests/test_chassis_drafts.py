"""A change to a draft from `locked_or_draft` is saved, is ignored by a transition table, or is rejected."""

from typing import Literal

import pytest
from chassis_kit import Noted, Thing, contract_of, envelope
from sqlalchemy import JSON
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import StateMachine, Verdict, table, uuid7
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor

UNSAVED = "does not exist, so the change to its draft would be lost: save the draft with `create`"


class Cart(StateMachine):
    __tablename__ = "drafted_carts"
    transitions = table(Literal["open"], {Noted: {None: Verdict.IGNORE}})
    items: Mapped[list[str]] = mapped_column(JSON)


@pytest.fixture
async def database(lone):
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(Cart.__table__.create, checkfirst=True)
    yield lone
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(Cart.__table__.drop)


async def test_only_the_event_whose_handler_forgets_to_save_its_draft_is_retried(lone, lone_sql):
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def label(event, changes):
        thing = await changes.locked_or_draft(Thing, event.subject, label="")
        if event.word != "only read":
            thing.label = event.word
        if event.word == "saved":
            changes.create(thing)

    events = [envelope(uuid7(), word) for word in ("saved", "forgotten", "only read")]
    await Processor(consumer, lone).process(events)
    assert await lone_sql.fetchval("SELECT array_agg(label) FROM things") == ["saved"]
    [(subject, reason)] = await lone_sql.fetch("SELECT subject, reason FROM parked")
    assert subject == events[1].subject
    assert UNSAVED in reason


async def test_a_change_in_place_is_rejected_unless_the_transition_table_ignores_the_row(database):
    async def fill(*, applies):
        async with database.transaction("test") as transaction:
            cart = await transaction.locked_or_draft(Cart, uuid7(), items=[])
            cart.items.append("pen")
            if applies:
                assert not cart.apply(Noted(subject=cart.id, word=""), transaction)

    await fill(applies=True)
    with pytest.raises(LookupError, match=UNSAVED):
        await fill(applies=False)

"""The fixture `system` runs effects and retries events when a deployed service would."""

import pytest

from chassis.data import ParkError
from chassis.effects import request
from chassis.messaging.parked import replaying
from notification.handlers import emails
from quicksand_email.models import Notification
from shop.actions import cancel, place, prepare
from shop.fakes import FakeMailer


async def rows(system, sql):
    return [value for [value] in await system.fetch("notification", sql)]


@pytest.fixture
async def parked(system, monkeypatch):
    """The dead letter of an order's first email. The order's cancellation waits behind it."""

    async def fail(*_):
        raise ParkError("a bug")

    await prepare(system)
    with monkeypatch.context() as patch:
        patch.setattr(system.world.instances["notification"].performers["mail"], "apply_outcome", fail)
        order = await place(system, "tok_ok")
        await system.settle()
    await cancel(system, order)
    await system.settle()
    assert (await rows(system, "SELECT state FROM parked ORDER BY position"))[:2] == ["dead", "waiting"]
    [effect] = await system.fetch("notification", "SELECT id, aggregate_id, payload::text FROM effects")
    return effect


async def test_a_superseded_effect_holds_up_nothing(system, parked):
    async with system.world.instances["notification"].database.transaction("resend") as transaction:
        notification = await transaction.locked(Notification, parked["aggregate_id"])
        request(
            transaction, notification, emails.effect.model_validate_json(parked["payload"]), supersedes=emails.effect
        )
    await system.world.read("notification")
    await system.verify()
    assert set(await rows(system, "SELECT status FROM notifications")) == {"sent"}


async def test_the_events_behind_a_dropped_dead_letter_are_handled(system, parked):
    await replaying.drop(system.world.instances["notification"].database, parked["id"])
    await system.world.read("notification")
    await system.settle()
    assert await rows(system, "SELECT id FROM parked") == []
    assert len(system.fake(FakeMailer).sent) > 1

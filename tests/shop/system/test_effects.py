"""The fixture `system` calls performers as a deployed service does."""

from contextvars import ContextVar

from chassis.effects import RetryableError
from shop.actions import place, prepare

ACCOUNT = ContextVar("account", default=None)


async def test_a_call_begins_with_the_context_of_the_start(system, monkeypatch):
    async def perform(*_):
        seen.append(ACCOUNT.get())
        raise RetryableError("down")

    payment, seen = system.world.instances["payment"], []
    monkeypatch.setattr(payment.shared, "start_context", payment.shared.new_context())
    payment.shared.start_context.run(ACCOUNT.set, "of app.py")
    monkeypatch.setattr(payment.performers["charge"], "perform", perform)
    await prepare(system)
    await place(system, "tok_ok")
    await system.settle()
    assert seen == ["of app.py"]


async def test_a_blocking_performer_is_retried_in_fresh_contexts_until_its_time_is_over(system, monkeypatch):
    def perform(*_):
        seen.append(ACCOUNT.get())
        raise RetryableError("down")

    charger, seen = system.world.instances["payment"].performers["charge"], []
    monkeypatch.setattr(charger, "perform", perform)
    monkeypatch.setattr(charger, "retry_for_seconds", 2)
    ACCOUNT.set("of the test")
    await prepare(system)
    await place(system, "tok_ok")
    await system.advance(seconds=3)
    [[outcome]] = await system.fetch("payment", "SELECT outcome FROM effects WHERE kind = 'charge'")
    assert (outcome, seen[:2]) == ("given up", [None, None])

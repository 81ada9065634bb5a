"""Tests that run inside the built project: its happy paths, and for each bug a history that only the bug breaks."""

import pytest

from quicksand.explore import Act, Call, Deliver, Fire, GiveUp, LateRequest, Resend, Wait, replay

PLACE = Act("place", "#1", dish="pizza", card="valid")
GIVE_CREDIT = Act("give_credit", "#2")
BEFORE_CASHBACK_SECONDS = (24 * 24 + 18) * 3600 - 60  # 1 February, 02:59

# Each list leads an order further along its happy path.
AUTHORIZING = [PLACE, Deliver("payment", "order.placed #1")]
AUTHORIZED = [*AUTHORIZING, Call("payment", "authorize #1")]
BOOKING = [*AUTHORIZED, Deliver("courier", "payment.authorized #1")]
BOOKED = [*BOOKING, Call("courier", "book #1")]
RIDING = [
    *BOOKED,
    Deliver("kitchen", "payment.authorized #1"),
    Deliver("order", "ticket.accepted #1"),
    Deliver("order", "ride.booked #1"),
    Deliver("kitchen", "order.confirmed #1"),
    Fire("kitchen", "cooked #1"),
    Deliver("courier", "ticket.ready #1"),
]
FINISHED = [*RIDING, Act("hand_over", "#1")]
CAPTURING = [*FINISHED, Deliver("order", "ride.finished #1"), Deliver("payment", "order.delivered #1")]
PAYING = [
    *CAPTURING,
    Call("payment", "capture #1"),
    Deliver("order", "payment.captured #1"),
    Deliver("courier", "order.completed #1"),
]

HAPPY_PATHS = {"plain": [PLACE], "extras": [GIVE_CREDIT, *FINISHED, Act("praise", "#1")]}
HISTORIES = {
    "01": [*PAYING, Call("courier", "pay #1", fault="response lost")],
    "02": [GIVE_CREDIT, Resend("give_credit", "#2")],
    "03": [*CAPTURING, GiveUp("payment", "capture #1")],
    "04": [Wait(until=BEFORE_CASHBACK_SECONDS), PLACE],
    "05": [*BOOKED, Deliver("order", "ride.booked #1")],
    "06": [*AUTHORIZED, Act("cancel", "#1"), Deliver("kitchen", "order.cancelled #1")],
    "07": [*BOOKED, Fire("order", "timed_out #1")],
    "08": [*RIDING, Act("abort", "#1")],
    "09": [PLACE, Act("place", "#2", dish="pizza", card="valid")],
    "10": [*CAPTURING, Call("payment", "capture #1", fault="crash before commit")],
    "11": [*PAYING, Act("praise", "#1")],
    "12": [
        *AUTHORIZING,
        Call("payment", "authorize #1", fault="request delayed"),
        Act("cancel", "#1"),
        Deliver("payment", "order.cancelled #1"),
        Call("payment", "void #1"),
        LateRequest("payment", "authorize #1"),
    ],
    "13": [*BOOKING, Call("courier", "book #1", fault="response lost")],
    "14": [GIVE_CREDIT, Act("place", "#1", dish="pizza", card="blocked")],
    "15": [*FINISHED, Act("abort", "#1")],
    "16": [GIVE_CREDIT, *AUTHORIZING, GiveUp("payment", "authorize #1")],
}


@pytest.mark.parametrize("path", HAPPY_PATHS)
async def test_happy_path(system, path):
    await replay(system, *HAPPY_PATHS[path])
    assert await system.fetch("courier", "SELECT status FROM rides") == [("paid",)]


@pytest.mark.parametrize("bug", HISTORIES)
async def test_history(system, bug):
    await replay(system, *HISTORIES[bug])

    # The project leaves these two invariants to the search's built-in checks.
    states = {status for [status] in await system.fetch("order", "SELECT status FROM orders")}
    assert states <= {"completed", "cancelled", "expired"}, "an order has not ended"
    assert not await system.fetch("payment", "SELECT FROM wallets WHERE gifts_cents > 500"), "a gift counts twice"

"""The actions of customers, staff and the provider in `quicksand explore`, and the invariants that it checks.

Each `check_*` function returns the violations that it finds, and its docstring is their message.
"""

from collections.abc import Iterable
from typing import Literal

from chassis.personal import ERASED
from provider.cards import SlowRefund
from quicksand.explore import action
from quicksand.system import System
from quicksand_payment.fakes import FakeProvider
from shop.fakes import UNKNOWN_RECIPIENT, FakeMailer

EMAIL = "ann@shop.example"
# Only customers with this address are erased, because an erasure adds many steps to a simulated run.
LEAVING = "leaving@shop.example"
# The slow refund takes longer than the interval at which the payment service polls the provider.
REFUNDS = {"slow": SlowRefund(seconds=12), "fails once": SlowRefund(fails=True)}
# For each final status of an order, the statuses that its payment may have.
PAYMENTS = {"confirmed": {"captured"}, "cancelled": {"declined", "voided", "refunded"}}
# For each event, the email that an erasure may prevent. A confirmation must be sent all the same.
EMAILS = {
    "order.cancelled.v1": "order_cancelled",
    "payment.refunded.v1": "payment_refunded",
    "payment.externally_refunded.v1": "part_refunded",
}
SUBJECTS = {"order": "id", "payment": "id", "notification": "order_id"}  # by service: the column with the order's id
# Finds the orders, up to id $1, for which a service still stores an email address.
ADDRESSES = """
    SELECT DISTINCT subject FROM (
        SELECT subject, data::text FROM outbox UNION ALL SELECT subject, effects::text FROM effects
        UNION ALL SELECT {1}, {0}s::text FROM {0}s) AS copy
    WHERE subject <= $1 AND data ~ '[a-z]@'
"""
UNBALANCED = """
    SELECT sku, available, reserved, sold FROM stock
    WHERE reserved <> 0 OR available + sold <> stocked OR sold <> (
        SELECT coalesce(sum(CAST(item ->> 'quantity' AS int)), 0) FROM orders, jsonb_array_elements(items) AS item
        WHERE status = 'confirmed' AND item ->> 'sku' = sku)
"""


async def prepare(system: System) -> None:
    """Stock so few tickets that orders compete for them."""
    await system.user("admin").request("PUT", "/products/ticket", {"name": "Ticket", "price_cents": 500, "stocked": 4})


@action(
    card=["tok_ok", "tok_ok", "tok_3ds", "tok_3ds", "tok_declined"],
    quantity=[1, 1, 2],
    refund=["at once", *REFUNDS],
    email=[EMAIL, EMAIL, EMAIL, UNKNOWN_RECIPIENT, LEAVING],
)
async def place(system: System, card: str, quantity: int = 1, refund: str = "at once", email: str = EMAIL) -> str:
    body = {"payment_token": card, "items": [{"sku": "ticket", "quantity": quantity}], "email": email}
    order: str = (await system.user("ann").post("/orders", body))["id"]
    assert not _was_requested(system, "/products/ticket/withdraw"), "a withdrawn product was sold"
    if refund in REFUNDS:
        system.fake(FakeProvider).slow_refunds[order] = REFUNDS[refund]
    return order


@action(after=place, by=["customer", "customer", "customer", "staff", "staff", "staff, after a withdrawal"])
async def cancel(system: System, order: str, by: str = "customer") -> None:
    if by == "customer":
        assert (await system.user("ann").post(f"/orders/{order}/cancel"))["status"] == "cancelled"
        return
    staff = system.user("admin")
    if by != "staff":
        await staff.post("/products/ticket/withdraw")
    before, after = await staff.get(f"/orders/staff/{order}"), await staff.post(f"/orders/staff/{order}/cancel")
    changed = {"status": "cancelled", "reason": "staff_request", "cancelled_by": "admin"}
    assert after == (before if before["status"] == "cancelled" else before | changed)


def _was_requested(system: System, path: str) -> bool:
    return any(request.path == path for request, _ in system.sent)


def _is_leaving(system: System, order: str) -> bool:
    """Whether the order uses the address to erase, and no erasure has been requested yet."""
    addresses = (event.data.get("email") for event in system.events if str(event.subject) == order)
    return LEAVING in addresses and not _was_requested(system, "/erasures")


@action(after=place, when=_is_leaving)
async def erase(system: System, order: str) -> str:
    """Erase the order's customer and all their orders so far, as staff."""
    [[customer]] = await system.fetch("order", "SELECT customer FROM orders WHERE id::text = $1", order)
    erasure: str = (await system.user("admin").post("/erasures", {"user": customer}))["id"]
    return erasure


def _waits_for_customer(system: System, order: str) -> bool:
    charge = system.fake(FakeProvider).charges.get(order)
    return charge is not None and charge.status == "requires_action"


@action(after=place, when=_waits_for_customer, confirms=[True, True, False])
async def decide_at_bank(system: System, order: str, *, confirms: bool) -> None:
    provider = system.fake(FakeProvider)
    (provider.confirm if confirms else provider.reject)(order)


def _is_captured(system: System, order: str) -> bool:
    charge = system.fake(FakeProvider).charges.get(order)
    reported = any((event.type, str(event.subject)) == ("payment.captured.v1", order) for event in system.events)
    return reported and charge is not None and charge.status == "captured" and not charge.dispute


@action(after=place, when=_is_captured, cents=[None, 100])
async def refund_in_dashboard(system: System, order: str, cents: int | None) -> None:
    """Refund all or a part at the provider, as staff."""
    system.fake(FakeProvider).refund_by_hand(order, cents)
    await system.webhook(
        "/payments/webhooks", {"type": "charge.refunded", "data": {"key": order}, "timestamp": system.now}
    )


@action(after=place, when=_is_captured, result=["won", "lost"])
async def dispute(system: System, order: str, result: Literal["won", "lost"]) -> None:
    """The customer's bank opens a dispute, and decides it."""
    body = {"type": "charge.dispute.updated", "data": {"key": order}}
    for status in ("open", result):
        system.fake(FakeProvider).dispute(order, status)
        await system.webhook("/payments/webhooks", body | {"timestamp": system.now})


@action(after=place, when=lambda system, order: order in system.fake(FakeProvider).charges)
async def webhook(system: System, order: str) -> None:
    await system.webhook(
        "/payments/webhooks", {"type": "charge.updated", "data": {"key": order}, "timestamp": system.now}
    )


async def check_money(system: System) -> Iterable[str]:
    """The provider does not keep exactly the money of the confirmed orders."""
    provider, orders = system.fake(FakeProvider), await _statuses(system, "order")
    rows = await system.fetch("order", "SELECT id::text, total_cents FROM orders WHERE status = 'confirmed'")
    external = dict(map(tuple, await system.fetch("payment", "SELECT id::text, external_cents FROM payments")))
    excess = dict(map(tuple, await system.fetch("payment", "SELECT id::text, excess_cents FROM payments")))
    due = {row["id"]: row["total_cents"] - external.get(row["id"], 0) for row in rows}
    return [
        f"order {key} is {orders.get(key, 'unknown')}, and {provider.kept_cents(key)} cents are kept"
        for key in {**orders, **provider.charges}
        if max(0, provider.kept_cents(key)) != due.get(key, 0) or provider.kept_cents(key) < -excess.get(key, 0)
    ]


async def check_charges(system: System) -> Iterable[str]:
    """A customer can still confirm the charge of an order that has ended."""
    return [order for order in await _statuses(system, "order") if _waits_for_customer(system, order)]


async def check_payments(system: System) -> Iterable[str]:
    """An order and its payment have not ended alike."""
    orders, payments = await _statuses(system, "order"), await _statuses(system, "payment")
    wrong = (id_ for id_, status in orders.items() if payments.get(id_) not in PAYMENTS.get(status, ()))
    return [f"order {id_} is {orders[id_]}, and its payment is {payments.get(id_)}" for id_ in wrong]


async def check_stock(system: System) -> Iterable[object]:
    """The stock does not match the confirmed orders."""
    return await system.fetch("order", UNBALANCED)


async def check_emails(system: System) -> Iterable[str]:
    """The emails do not match what has happened to an order."""
    orders, payments = await _statuses(system, "order"), await _statuses(system, "payment")
    due = {(id_, f"order_{status}") for id_, status in orders.items()}
    due |= {(str(event.subject), "order_confirmed") for event in system.events if event.type == "order.confirmed.v1"}
    lost = {key for key, charge in system.fake(FakeProvider).charges.items() if charge.dispute == "lost"}
    due |= {(id_, "payment_refunded") for id_, status in payments.items() if status == "refunded" and id_ not in lost}
    due |= {(str(event.subject), "part_refunded") for event in system.events if event.data.get("is_new_part")}
    erased = (event for event in system.events if event.data.get("email") == ERASED)
    unsendable = {(str(event.subject), EMAILS.get(event.type)) for event in erased}
    given = {str(event.subject): event.data["email"] for event in system.events if event.type == "order.placed.v1"}
    sent = b"".join(mail.message for mail in system.fake(FakeMailer).sent)
    rows = await system.fetch("notification", "SELECT id::text, order_id::text, kind, status FROM notifications")
    done = {
        (order, kind)
        for id_, order, kind, status in rows
        if (status == "failed" if given[order] == UNKNOWN_RECIPIENT else status == "sent" and id_.encode() in sent)
    }
    wrong = (due ^ done) - unsendable
    return [f"{kind} of {order} is {'missing' if (order, kind) in due else 'wrong'}" for order, kind in wrong]


async def check_erasures(system: System) -> Iterable[str]:
    """An erasure is not complete, has left an address, or has not waited for a pending order."""
    erasures = await system.fetch("order", "SELECT id, last_subject, completed_at FROM chassis_erasures")
    wrong = [f"erasure {id_} is pending" for id_, _, completed_at in erasures if not completed_at]
    outcomes = (event for event in system.events if event.source == "order" and event.sequence == 2)
    wrong += [f"{event.subject} was erased while pending" for event in outcomes if event.data.get("email") == ERASED]
    for service, subject in SUBJECTS.items() if erasures else ():
        rows = await system.fetch(service, ADDRESSES.format(service, subject), max(row[1] for row in erasures))
        wrong += [f"{service} has the address of {id_}" for [id_] in rows]
    return wrong


async def _statuses(system: System, service: str) -> dict[str, str]:
    rows = await system.fetch(service, f"SELECT id::text, status FROM {service}s")  # noqa: S608  a constant
    return {row["id"]: row["status"] for row in rows}

"""Invariants 3 and 15: the payments, the provider's ledger and its request log all agree with the orders."""

from collections import Counter
from collections.abc import Iterator
from functools import partial
from itertools import chain

from quicksand.verify.report import Result
from shop.invariants.asynchronous import WAITING
from shop.invariants.rows import Facts, Order, Payment

ENDED = ("captured", "declined", "voided", "refunded")
TOMBSTONE_CURRENCY = "XXX"  # marks a payment that was cancelled before its charge, so the provider never saw it
DECLINED_TOKENS = ("tok_declined", "tok_insufficient_funds", "tok_expired_card")  # test tokens that are always declined
NO_PAYMENT = "in the provider's ledger, but without a payment"
NO_ORDER = "a request to the provider for an order that does not exist"


def check_money(facts: Facts) -> Result:
    """Invariant 3: a confirmed order is captured once and not refunded; a cancelled one has captures = refunds.

    The payment of an excused order (one covered by `verify --explained`) may be missing or unfinished. Nothing excuses
    a second charge, or money that the provider keeps for a cancelled order without a pending refund.
    """
    result = Result(3, "money")
    orders, payments, ledger = facts.orders, facts.payments, facts.ledger
    moves = Counter(entry.kind for entry in chain.from_iterable(ledger.values()))
    states = Counter(payment.status for payment in payments.values())
    twice = [key for key, entries in ledger.items() if sum(entry.kind == "capture" for entry in entries) > 1]
    result.counts = {
        "captured": moves["capture"],
        "charged twice": result.blame("charged twice in the provider's ledger", twice),
        "refunded": moves["refund"],
        "voided": states["voided"],
        "declined": states["declined"],
    }
    result.blame("an order without a payment", [id_ for id_ in orders.keys() - payments if not facts.excused(id_)])
    result.blame("a payment without an order", set(payments) - set(orders))
    result.blame(NO_PAYMENT, set(ledger) - set(map(str, payments)))
    kept = [id_ for id_, order in orders.items() if order.status == "cancelled" and facts.kept(id_)]
    owed = [id_ for id_ in kept if id_ in payments and payments[id_].owed_cents]
    result.blame("its refund has failed for good, and the customer is owed money (quicksand parked list payment)", owed)
    result.blame(
        "cancelled, but the provider keeps the money (after a restore: quicksand reconcile)", {*kept} - {*owed}
    )
    judged = (payment for id_, payment in payments.items() if not facts.excused(id_))
    result.judge(judged, partial(_payment_violations, facts), partial(_describe_payment, facts))
    return result


def _payment_violations(facts: Facts, payment: Payment) -> Iterator[str]:
    status, amount = payment.status, (payment.amount_cents, payment.currency)
    if status not in ENDED and status not in WAITING and not (payment.owed_cents or payment.is_disputed):
        yield "its payment is not in a terminal state"
    if order := facts.orders.get(payment.id):
        if order.status == "confirmed" and status != "captured":
            yield "confirmed, but its payment is not captured"
        if order.status == "cancelled" and status == "captured":
            yield "cancelled, but its payment is captured"
        if payment.currency != TOMBSTONE_CURRENCY and amount != (order.total_cents, order.currency):
            yield "the payment's amount differs from the order's total"
    entries = facts.entries(payment.id)
    if any((entry.amount_cents, entry.currency) != amount for entry in entries if entry.moves):
        yield "the provider has moved a different amount"
    by_hand_cents = sum(entry.amount_cents for entry in entries if entry.kind == "other_refund")
    if status == "captured" and by_hand_cents != payment.external_cents:
        yield "a person has refunded a part at the provider, but the payment does not show it"
    if sum(entry.amount_cents for entry in entries if entry.kind == "chargeback") != payment.charged_back_cents:
        yield "the provider has a chargeback that the payment does not show"
    # A retried void finds the refund that its first attempt started, and adds no void to the ledger. Count one anyway.
    kinds = Counter(entry.kind for entry in entries)
    if kinds["refund"] and any(
        row.command == "void" and row.outcome == "refunded" for row in facts.requests(payment.id)
    ):
        kinds["void"] += 1
    yield from _ledger_violations(payment, kinds, at_stripe=facts.whole.at_stripe)


def _ledger_violations(payment: Payment, kinds: Counter[str], *, at_stripe: bool) -> Iterator[str]:
    status, captures, refunds = payment.status, kinds["capture"], kinds["refund"]
    if status == "captured" and (captures, refunds) != (1, 0):
        yield "captured here, but the provider's ledger does not hold exactly one capture and no refund"
    if status == "refunded" and (captures, refunds) != (1, 1):
        yield "refunded here, but the provider's ledger does not hold one capture and one refund"
    if status == "refund_pending" and captures != 1:
        yield "its refund is pending here, but the provider's ledger does not hold exactly one capture"
    if status == "voided" and captures != refunds:
        yield "voided here, but the provider has kept or lost money"
    if status == "declined" and captures:
        yield "declined here, but the provider has captured"
    if status in ENDED and kinds["open"]:
        yield "ended here, but the customer can still pay it at the provider"
    closed = at_stripe or kinds["void"] or kinds["decline"]
    if status == "voided" and payment.currency != TOMBSTONE_CURRENCY and not closed:
        yield "voided here, but the provider would still take a late charge"


def _describe_payment(facts: Facts, payment: Payment) -> str:
    details = ", ".join(f"{entry.kind} {entry.amount}" for entry in facts.entries(payment.id)) or "nothing"
    order = facts.orders.get(payment.id)
    ordered = f"order {order.status} for {order.total}" if order else "no order"
    return f"{payment.id}: {ordered}, payment {payment.status} for {payment.amount}, ledger: {details}"


def check_charges(facts: Facts) -> Result:
    """Invariant 15: each request at the provider is for an order, with its total and its customer's card."""
    requests = list(chain.from_iterable(facts.provider_requests.values()))
    result = Result(15, "charges", {"requests": len(requests), "failed there": sum(row.failed for row in requests)})
    result.asked = not facts.whole.at_stripe
    unknown = set(facts.provider_requests) - set(map(str, facts.orders))
    result.blame(NO_ORDER, unknown)
    result.judge(facts.orders.values(), partial(_charge_violations, facts), partial(_describe_requests, facts))
    return result


def _charge_violations(facts: Facts, order: Order) -> Iterator[str]:
    placed = facts.record.accepted.get(order.id)
    expected = placed or order
    card = placed.payment_token if placed else facts.cards.get(order.id)
    for row in facts.requests(order.id):
        if row.command != "charge":
            if order.status == "confirmed":
                yield "a void or refund was requested for a confirmed order"
            continue
        if (row.amount_cents, row.currency) != (expected.total_cents, expected.currency):
            yield "the amount sent to the provider differs from the acknowledged total"
        if card and row.payment_token != card:
            yield "the payment token sent to the provider differs from the customer's"
    if card in DECLINED_TOKENS and order.status == "confirmed":
        yield "confirmed with a card that does not pay"


def _describe_requests(facts: Facts, order: Order) -> str:
    details = ", ".join(
        f"{row.command} {row.amount} with {row.payment_token}: {row.status}" for row in facts.requests(order.id)
    )
    return f"{order.id}: {order.status} for {order.total}; provider requests: {details or 'nothing'}"

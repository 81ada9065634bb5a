"""Invariant 5: each email that the orders and payments require was sent once, and no other.

The ids are recomputed here on purpose, so that the service under test does not define what is expected. Each
notification is compared with the customer's address, the delivered text, and the mail server's log of rejections.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import timedelta
from functools import partial
from itertools import pairwise
from uuid import UUID, uuid5

from quicksand.verify.report import Result
from shop.history.spellings import address, matches
from shop.invariants.amounts import DEFAULT_DECIMALS, format_amount, with_decimals
from shop.invariants.rows import CLOCK_SKEW, ERASED, Facts, Mail, Notification, Order

DOMAIN = "quicksand.example"
ON_CALL = f"on-call@{DOMAIN}"  # the recipient of alerts, which use the same mail server
EVENTS_UNLESS_CONFIRMED = 2  # placed and cancelled: an order with one more was confirmed in between
SENT = "notification.sent.v1"
ORPHAN = "an email at the mail server belongs to no notification"
SMTP_REJECTION = re.compile(r"5\d\d\b")
WORDS = {  # what a mail of each kind says in its subject or its text
    "order_confirmed": "confirmed",
    "order_cancelled": "cancelled",
    "payment_refunded": "refunded",
    "part_refunded": "a part",
    "refund_owed": "still owe",
    "refund_settled": "have paid",
}
REASONS = {  # the phrase that a cancellation email must have for each reason
    "customer_request": "you asked for it",
    "staff_request": "our staff did this",
    "expired": "not paid in time",
    "provider_unavailable": "could not be reached",
    "payment_declined": "card was declined",
    "payment_rejected": "could not process the payment",
    "refunded": "was refunded in full",
    "charged_back": "bank has reversed",
}
CLAIMS: dict[str, Collection[str]] = {  # each phrase, and the email kinds or reasons for which it is true
    **{phrase: {reason} for reason, phrase in REASONS.items()},
    "is confirmed": {"order_confirmed"},
    "We have received": {"order_confirmed"},
    "tickets are yours": {"order_confirmed"},
    "was cancelled": REASONS,
    "not charged": {"expired", "provider_unavailable", "payment_declined", "payment_rejected"},
    "on its way back": {"customer_request", "staff_request", "payment_refunded", "part_refunded"},
    "We have refunded": {"payment_refunded", "part_refunded"},
    "refunded a part": {"part_refunded"},
    "still owe": {"refund_owed"},
    "We have paid": {"refund_settled"},
}
DEBTS = ("refund_owed", "refund_settled")  # an order can have several of each, with the key FAILURES/AMOUNT
ORDER_ID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
NUMBER = r"\d+(?:[.,]\d+)*"
AMOUNT = re.compile(rf"[-+]?{NUMBER} [A-Z]{{3}}\b")
# Copies that arrive this far apart may be due to an expired lease on the sending job. The value is shorter than any
# lease, because the first attempt may have waited in a queue.
LATE = timedelta(seconds=1)

Expected = dict[UUID, tuple[Order, str]]  # an order and a kind of email, by the notification's id


def message_id(notification_id: UUID) -> str:
    """Return a notification's Message-ID, which is the same for every attempt."""
    return f"{notification_id}@{DOMAIN}"


def check_mails(facts: Facts) -> Result:
    """Invariant 5: each expected email was sent once to the customer, or rejected by the mail server.

    Emails may be outstanding for an excused order (one covered by `verify --explained`). An erased address gets none.
    """
    result = Result(5, "mails")
    expected, mails, notifications = _expected(facts), facts.mails, facts.notifications
    absent = [
        f"{kind} of order {order.id}"
        for id_, (order, kind) in expected.items()
        if id_ not in notifications
        and not facts.excused(order.id)
        and (kind == "order_confirmed" or not facts.is_erasing(order.id))
    ]
    result.blame("an expected email was never requested", absent)
    result.blame(
        "an unexpected email was requested", [_name(row) for id_, row in notifications.items() if id_ not in expected]
    )
    judged = (row for row in notifications.values() if not facts.excused(row.order_id))
    result.judge(judged, partial(_violations, facts, expected, _unlogged(facts)), partial(_describe, facts))
    result.blame(ORPHAN, orphans(mails, notifications))
    result.blame("fewer emails arrived than were published as sent", _published_unsent(facts))
    states = Counter(row.status for row in notifications.values())
    result.counts = {
        "expected": len(expected),
        "sent": states["sent"],
        "refused for good": states["failed"],
        "missing": len(absent),
        "extra copies": sum(len(copies) - 1 for copies in mails.values()),
    }
    if states["failed"] and not (facts.whole.mail_log and facts.whole.mail_log.complete):
        result.unchecked.add("whether the mail server has made the rejections, because it has no complete log")
    if any(_without_cause(facts, row) for row in notifications.values()):
        result.unchecked.add("the cause of duplicates without a lost reply or a recorded fault, which may be a crash")
    return result


def orphans(mails: Mapping[str, list[Mail]], notifications: Iterable[UUID]) -> dict[str, str]:
    """Return the names of the emails that are neither alerts nor of these notifications, each with its order or ""."""
    known = {*map(message_id, notifications)}
    return {
        f"{id_ or '(an email without Message-ID)'}: {copies[0].subject}": order_of(copies[0])
        for id_, copies in mails.items()
        if id_ not in known and any(mail.recipients != {ON_CALL} for mail in copies)
    }


def order_of(mail: Mail) -> str:
    """Return the order that the email's subject names, or ""."""
    return next(iter(ORDER_ID.findall(mail.subject)), "")


def _expected(facts: Facts) -> Expected:
    """Return every email that should exist."""
    once = {uuid5(order.id, kind): (order, kind) for order in facts.orders.values() for kind in _kinds(facts, order)}
    return once | dict(_about_debts(facts)) | dict(_about_parts(facts))


def _about_parts(facts: Facts) -> Iterator[tuple[UUID, tuple[Order, str]]]:
    """Yield the emails about partial refunds by hand. The ledger vouches for one whose event is no longer kept."""
    sums = [*facts.partial_refunds]
    for row in (row for row in facts.notifications.values() if row.kind == "part_refunded" and row.key.isdigit()):
        entries = facts.ledger.get(str(row.order_id), ())
        if int(row.key) <= sum(entry.amount_cents for entry in entries if entry.kind in ("other_refund", "refund")):
            sums.append((row.order_id, int(row.key)))
    for id_, cents in sums:
        if id_ in facts.orders:
            yield uuid5(id_, f"part_refunded/{cents}"), (facts.orders[id_], "part_refunded")


def _about_debts(facts: Facts) -> Iterator[tuple[UUID, tuple[Order, str]]]:
    """Yield the emails about refunds that have failed for good: all that were requested, and at least one of a kind."""
    for payment in (each for each in facts.payments.values() if each.has_owed and each.id in facts.orders):
        rows = [row for row in facts.notifications.values() if row.order_id == payment.id]
        for kind in DEBTS:
            names = [f"{kind}/{row.key}" for row in rows if row.kind == kind]
            is_due = kind == "refund_owed" or not payment.owed_cents
            for name in names or [kind] * is_due:
                yield uuid5(payment.id, name), (facts.orders[payment.id], kind)


def _kinds(facts: Facts, order: Order) -> Iterator[str]:
    if order.status == "cancelled":
        yield "order_cancelled"
    if order.status == "confirmed" or (order.status == "cancelled" and order.version > EVENTS_UNLESS_CONFIRMED):
        yield "order_confirmed"
    payment = facts.payments.get(order.id)
    status = payment.status if payment else None
    failed_later = status in ("refunding", "refund_pending") and order.id in facts.refunds
    is_charged_back = payment and payment.charged_back_cents and order.id not in facts.refunds
    is_settlement = payment and payment.has_owed and uuid5(order.id, "payment_refunded") not in facts.notifications
    if ((status == "refunded" and not is_charged_back) or failed_later) and not is_settlement:
        yield "payment_refunded"


def _published_unsent(facts: Facts) -> list[str]:
    """Return the orders with more `notification.sent` events than emails at the mail server."""
    recorded = Counter(event.subject for event in facts.published["notification"] if event.type == SENT)
    arrived = Counter(row.order_id for row in facts.notifications.values() if message_id(row.id) in facts.mails)
    return [
        f"order {id_}: {count} published, {arrived[id_]} arrived"
        for id_, count in recorded.items()
        if count > arrived[id_] and not facts.excused(id_)
    ]


def _unlogged(facts: Facts) -> set[UUID]:
    """Return the failed notifications for which the mail server logged no rejection with that code and recipient.

    A rejection of the sender has no recipient, so it can match any email. Each rejection matches at most one email.
    The result is empty if the mail server has not always kept a log.
    """
    log = facts.whole.mail_log
    if log is None or not log.complete:
        return set()
    rejections, found = log.rejections, set()
    for row in facts.notifications.values():
        if row.status != "failed" or row.email == ERASED:
            continue
        code = (row.reason or "")[:3]
        match = next((key for key in ((row.email, code), ("", code)) if rejections[key]), None)
        if match is None:
            found.add(row.id)
        else:
            rejections[match] -= 1
    return found


def _violations(facts: Facts, expected: Expected, unlogged: set[UUID], row: Notification) -> Iterator[str]:
    order, placed = expected.get(row.id, (None, ""))[0], facts.record.accepted.get(row.order_id)
    copies = facts.mails.get(message_id(row.id), [])
    given = _recipient(facts, row, (placed or order or row).email)
    if row.status == "sent" and not copies:
        yield "sent, but it never arrived at the mail server"
    if row.status == "failed" and not SMTP_REJECTION.match(row.reason or ""):
        yield "failed without the mail server's reason"
    elif row.id in unlogged:
        yield "recorded as rejected, but the mail server never rejected it"
    if row.status not in ("sent", "failed"):
        yield "neither sent nor rejected"
    yield from _duplicate_violations(facts, row, copies)
    if not facts.has_address(row.order_id, row.email, given):
        yield "requested for an address other than the customer's"
    is_known = given != ERASED or not facts.is_erasing(row.order_id)
    if is_known and any({matches(shown, address(given)) for shown in mail.recipients} != {True} for mail in copies):
        yield "delivered to the wrong recipient"
    if order:
        recorded = placed if placed and placed.total_cents is not None else order
        cents = int(row.key.rpartition("/")[2]) if row.key else recorded.total_cents
        amounts = _amounts(cents or 0, recorded.currency, exact=row.exact)
        yield from {
            phrase
            for mail in copies
            for phrase in content_violations(mail, row.kind, order.id, *amounts, reason=order.reason)
        }


def _recipient(facts: Facts, row: Notification, given: str) -> str:
    """Return the address that the customer gave, or the one that an operator has recorded in its place."""
    if row.corrected_from and row.corrected_to and facts.has_address(row.order_id, row.corrected_from, given):
        return row.corrected_to
    return given


def _amounts(units: int, currency: str | None, *, exact: bool) -> list[str]:
    """Return the acceptable spellings of an amount. Unless `exact`, two decimals are accepted for any currency."""
    legacy = [] if exact else [with_decimals(units, currency, DEFAULT_DECIMALS)]
    return [format_amount(units, currency), *legacy]


def _duplicate_violations(facts: Facts, row: Notification, copies: list[Mail]) -> Iterator[str]:
    due = 0 if row.status == "failed" else 1
    extra = len(copies) - due
    disturbed = any(facts.record.disturbed(mail.arrived.timestamp()) for mail in copies[due:])
    explained = (
        disturbed or not facts.whole.mail_log or extra <= facts.unread[message_id(row.id)] + _late_copies(copies)
    )
    if row.attempts is not None and extra > row.attempts - 1:
        yield "more duplicates than its attempts explain"
    elif _is_within_lease(facts, row):
        yield "a duplicate without a lost reply, sooner than a crash would allow"
    # Judge only the orders in the client history, because other orders may have met faults that it does not record.
    elif row.order_id in facts.record.accepted and not explained:
        yield "an unexplained duplicate"


def _without_cause(facts: Facts, row: Notification) -> list[Mail]:
    """Return the duplicates that neither a lost reply nor a fault in the client history explains."""
    duplicates = facts.mails.get(message_id(row.id), [])[1:]
    if any(facts.record.disturbed(mail.arrived.timestamp()) for mail in duplicates):
        return []
    return duplicates[facts.unread[message_id(row.id)] :]


def _is_within_lease(facts: Facts, row: Notification) -> bool:
    """Whether a duplicate came too soon after the email's request. After a crash, the job's lease must first expire."""
    duplicates, requested = _without_cause(facts, row), row.requested_at
    if not (duplicates and requested and facts.whole.mail_log):
        return False
    if facts.mails[message_id(row.id)][0].arrived < requested - CLOCK_SKEW:  # the clocks cannot be compared
        return False
    return any(mail.arrived < requested + leases * LATE for leases, mail in enumerate(duplicates, 1))


def _late_copies(copies: list[Mail]) -> int:
    """Count the copies that came so long after the previous copy that the sending job's lease may have expired."""
    return sum(later.arrived - mail.arrived >= LATE for mail, later in pairwise(copies))


def content_violations(
    mail: Mail, kind: str, order_id: UUID, *amounts: str, reason: str | None = None
) -> Iterator[str]:
    """Yield each required statement that the email lacks, and each false one that it makes.

    Any of `amounts` is correct. `reason` is why the order was cancelled. A recipient sees either the text or the HTML
    part, so each must be complete.
    """
    if mail.text is None:
        return
    name, case = str(order_id), reason if kind == "order_cancelled" else kind
    if name not in mail.subject:
        yield "its subject does not name the order"
    check = partial(_text_violations, subject=mail.subject, kind=kind, case=case, name=name, amounts=amounts)
    in_text = list(check(mail.text))
    yield from in_text
    if mail.html is not None:
        in_html = check(mail.html)
        yield from (f"as HTML, {phrase}" for phrase in in_html if phrase not in in_text)


def _text_violations(
    text: str, *, subject: str, kind: str, case: str | None, name: str, amounts: Collection[str]
) -> Iterator[str]:
    content = " ".join(word for word in f"{subject} {text}".split() if "@" not in word)  # ignore words inside addresses
    if name not in text:
        yield "its text does not name the order"
    if {*ORDER_ID.findall(content.lower())} - {name}:
        yield "it names another order"
    if not any(amount in text for amount in amounts):
        yield "its text does not name the amount"
    if _has_false_amount(content.replace(name, "it"), amounts):
        yield "it names a wrong amount"
    word = WORDS.get(kind, kind)
    if word not in content:
        yield f'neither its subject nor its text says "{word}"'
    if case in REASONS and REASONS[case] not in content:
        yield f'it does not give the reason: "{REASONS[case]}"'
    false = (claim for claim, true in CLAIMS.items() if case not in true)
    yield from (f'it says "{claim}", which is false' for claim in false if claim.lower() in content.lower())


def _has_false_amount(content: str, amounts: Collection[str]) -> bool:
    """Whether the text names another amount. In other notations (€25.00, EUR 25.00), only the number is compared."""
    numbers = {amount.partition(" ")[0] for amount in amounts}
    unit = "|".join(["[€$£¥]", *(re.escape(amount.partition(" ")[2]) for amount in amounts)])
    others = re.findall(rf"(?:{unit}) ?({NUMBER})|({NUMBER}) ?(?:{unit})", content)
    return bool({*AMOUNT.findall(content)} - {*amounts} or {before or after for before, after in others} - numbers)


def _name(row: Notification) -> str:
    attempts = "unknown" if row.attempts is None else row.attempts
    return f"{row.kind} of order {row.order_id} ({message_id(row.id)}, attempts: {attempts})"


def _describe(facts: Facts, row: Notification) -> str:
    copies = facts.mails.get(message_id(row.id), [])
    sent_to = (f", for {' and '.join(sorted(mail.recipients)) or 'nobody'}: {mail.subject}" for mail in copies)
    return f"{_name(row)}, {row.status}, {len(copies)} at the mail server{''.join(sent_to)}"

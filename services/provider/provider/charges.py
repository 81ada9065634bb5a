"""The state machine of a charge, as a transition table that covers every status and command.

A charge is identified by the merchant's idempotency key. It is captured at most once, and refunds never exceed the
capture. A void is final: it refunds the rest of a captured charge, and a charge or confirmation that arrives later
takes no money. A command that changes nothing returns the charge as it is, so every command can be retried. Partial
refunds change the status only once they add up to the charge. A hold is a charge that waits in `authorized` for its
capture. A charge of 0 only saves its card.
"""

import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import product

from provider.cards import SLOW_REFUNDS, TOK_3DS, SlowRefund, hold_seconds
from provider.problems import Problem


class Status(StrEnum):
    """A charge's status. `unseen` stands for an unused key, and is never stored."""

    UNSEEN = "unseen"
    REQUIRES_ACTION = "requires_action"
    CAPTURED = "captured"
    DECLINED = "declined"
    VOIDED = "voided"
    REFUND_PENDING = "refund_pending"
    REFUND_FAILED = "refund_failed"
    REFUNDED = "refunded"
    AUTHORIZED = "authorized"
    EXPIRED = "expired"
    SAVED = "saved"


class Command(StrEnum):
    """An input of the state machine. The card and the request decide which of them a request to charge is."""

    CAPTURE = "charge with a card that pays"
    DECLINE = "charge with a card that does not"
    CHALLENGE = "charge with a card that needs confirmation"
    VOID = "void"
    REFUND = "refund"
    CONFIRM = "the customer confirms"
    REJECT = "the customer rejects"
    START_REFUND = "a void or refund whose money goes back later"
    COMPLETE_REFUND = "the pending refund succeeds"
    FAIL_REFUND = "the pending refund fails"
    HOLD = "hold an amount, at once or on confirmation"
    TAKE = "capture a hold"
    EXPIRE = "the hold's time is over"
    SAVE = "save a card without a charge, at once or on confirmation"


class Entry(StrEnum):
    """The kind of a ledger entry."""

    CAPTURE = "capture"
    DECLINE = "decline"
    REFUND = "refund"
    VOID = "void"
    DISPUTE = "dispute"
    CHARGEBACK = "chargeback"
    HOLD = "hold"
    EXPIRY = "expiry"


@dataclass(frozen=True, slots=True)
class Change:
    """A transition: the next status, and the ledger entries that are written in the same transaction."""

    status: Status
    entries: tuple[Entry, ...] = ()


@dataclass(frozen=True, slots=True)
class Rejection:
    """The error response to a command that is invalid in this status. The charge does not change."""

    http_status: int
    detail: str


API_FIELDS = ("key", "id", "status", "decline_reason", "amount_cents", "currency", "failed_refunds")
PART_FIELDS = ("status", "amount_cents", "failures")
BY_HAND = "dashboard/"  # begins the key of a person's refund. No merchant's key has a slash
FORBIDDING = ("open", "lost")  # the statuses of a dispute that forbid refunds
NEXT_DISPUTE = {None: ("inquiry", "open", "won", "lost"), "inquiry": ("open", "won", "lost"), "open": ("won", "lost")}

STAY = None  # the command is accepted, and changes nothing
UNKNOWN = Rejection(404, "no charge has this key")
ALREADY_CONFIRMED = Rejection(409, "the charge was already confirmed")
UNCAPTURED = (Status.AUTHORIZED, Status.EXPIRED, Status.SAVED)
ALREADY_VOIDED = Rejection(409, "the charge was voided: the merchant no longer wants this payment")

TRANSITIONS: Mapping[tuple[Status, Command], Change | Rejection | None] = {
    **dict.fromkeys(product(Status, Command), STAY),
    (Status.UNSEEN, Command.CAPTURE): Change(Status.CAPTURED, (Entry.CAPTURE,)),
    (Status.UNSEEN, Command.DECLINE): Change(Status.DECLINED, (Entry.DECLINE,)),
    (Status.UNSEEN, Command.CHALLENGE): Change(Status.REQUIRES_ACTION),
    (Status.UNSEEN, Command.VOID): Change(Status.VOIDED, (Entry.VOID,)),  # a tombstone: the charge may still arrive
    (Status.UNSEEN, Command.REFUND): UNKNOWN,
    (Status.UNSEEN, Command.CONFIRM): UNKNOWN,
    (Status.UNSEEN, Command.REJECT): UNKNOWN,
    (Status.REQUIRES_ACTION, Command.VOID): Change(Status.VOIDED, (Entry.VOID,)),
    (Status.REQUIRES_ACTION, Command.REFUND): Rejection(409, "the charge is not confirmed: void it instead"),
    (Status.REQUIRES_ACTION, Command.CONFIRM): Change(Status.CAPTURED, (Entry.CAPTURE,)),
    (Status.REQUIRES_ACTION, Command.REJECT): Change(Status.DECLINED, (Entry.DECLINE,)),
    (Status.CAPTURED, Command.VOID): Change(Status.VOIDED, (Entry.REFUND, Entry.VOID)),
    (Status.CAPTURED, Command.REFUND): Change(Status.REFUNDED, (Entry.REFUND,)),
    (Status.CAPTURED, Command.REJECT): ALREADY_CONFIRMED,
    (Status.CAPTURED, Command.START_REFUND): Change(Status.REFUND_PENDING),
    (Status.DECLINED, Command.REFUND): Rejection(409, "the charge was declined: there is nothing to refund"),
    (Status.DECLINED, Command.CONFIRM): Rejection(409, "the charge was already declined"),
    (Status.VOIDED, Command.REFUND): Rejection(409, "the charge was voided: there is nothing to refund"),
    (Status.VOIDED, Command.CONFIRM): ALREADY_VOIDED,
    (Status.VOIDED, Command.REJECT): ALREADY_VOIDED,
    (Status.REFUND_PENDING, Command.REJECT): ALREADY_CONFIRMED,
    (Status.REFUND_PENDING, Command.COMPLETE_REFUND): Change(Status.REFUNDED, (Entry.REFUND,)),
    (Status.REFUND_PENDING, Command.FAIL_REFUND): Change(Status.REFUND_FAILED),
    (Status.REFUND_FAILED, Command.VOID): Change(Status.VOIDED, (Entry.REFUND, Entry.VOID)),
    (Status.REFUND_FAILED, Command.REFUND): Change(Status.REFUNDED, (Entry.REFUND,)),
    (Status.REFUND_FAILED, Command.REJECT): ALREADY_CONFIRMED,
    (Status.REFUND_FAILED, Command.START_REFUND): Change(Status.REFUND_PENDING),
    (Status.REFUNDED, Command.REJECT): ALREADY_CONFIRMED,
    # Holds, and cards that are saved without a charge.
    (Status.UNSEEN, Command.HOLD): Change(Status.AUTHORIZED, (Entry.HOLD,)),
    (Status.UNSEEN, Command.SAVE): Change(Status.SAVED),
    (Status.UNSEEN, Command.TAKE): UNKNOWN,
    (Status.REQUIRES_ACTION, Command.HOLD): Change(Status.AUTHORIZED, (Entry.HOLD,)),
    (Status.REQUIRES_ACTION, Command.SAVE): Change(Status.SAVED),
    (Status.AUTHORIZED, Command.TAKE): Change(Status.CAPTURED, (Entry.CAPTURE,)),
    (Status.AUTHORIZED, Command.VOID): Change(Status.VOIDED, (Entry.VOID,)),
    (Status.AUTHORIZED, Command.EXPIRE): Change(Status.EXPIRED, (Entry.EXPIRY,)),
    **dict.fromkeys(
        product(UNCAPTURED, [Command.REFUND]), Rejection(409, "nothing was captured that could be refunded")
    ),
    **dict.fromkeys(product(UNCAPTURED, [Command.REJECT]), ALREADY_CONFIRMED),
}


@dataclass(frozen=True, slots=True)
class Part:
    """A partial refund, identified by the merchant's `key`. `status` is `pending`, `succeeded` or `failed`."""

    key: str
    amount_cents: int
    status: str = "succeeded"
    failures: int = 0
    due: float | None = None  # the Unix time at which a pending refund succeeds or fails
    fails: bool = False  # whether it will fail at `due`


@dataclass(frozen=True, slots=True)
class Charge:
    """A charge, identified by the merchant's `key`. `fingerprint` is a hash of the request that created the charge."""

    key: str
    status: Status = Status.UNSEEN
    amount_cents: int = 0
    currency: str | None = None
    decline_reason: str | None = None
    fingerprint: str | None = None
    id: str | None = None  # None for a tombstone (voided before it arrived), and for charges of older releases
    card: str | None = None  # the test token, if it still matters after the charge was made
    failed_refunds: int = 0
    refund_due: float | None = None  # Unix time at which the pending refund ends
    refund_fails: bool = False  # whether the pending refund will fail at `refund_due`
    card_to_save: str | None = None  # the saved card's token, for off-session charges
    parts: tuple[Part, ...] = ()
    dispute: str | None = None  # of the whole amount: `inquiry`, `open`, `won` or `lost`
    held_cents: int | None = None  # of a hold, whose capture then lowers `amount_cents`
    held_until: float | None = None  # the Unix time at which the hold expires

    def parts_cents(self, *statuses: str) -> int:
        """The sum of the partial refunds with these statuses."""
        return sum(part.amount_cents for part in self.parts if part.status in statuses)

    def document(self) -> dict[str, object]:
        """Return the charge as the API shows it. Fields that only few charges need are omitted for the others."""
        shown: dict[str, object] = {name: getattr(self, name) for name in API_FIELDS}
        if self.card_to_save and self.status not in (Status.REQUIRES_ACTION, Status.DECLINED, Status.VOIDED):
            shown["saved_card"] = self.card_to_save
        if self.held_cents:
            shown |= {"held_cents": self.held_cents, "held_until": self.held_until}
        own = (
            replace(self, parts=tuple(part for part in self.parts if not part.key.startswith(BY_HAND)))
            if self.parts
            else self
        )
        if own.parts:
            shown["parts"] = {part.key: {name: getattr(part, name) for name in PART_FIELDS} for part in own.parts}
        if self.parts:
            shown["other_refunds"] = self._other_refunds(own)
        if self.dispute:
            status, allows_refund = self.dispute.replace("inquiry", "open"), self.dispute not in FORBIDDING
            dispute = {"id": f"dp_{self.key}", "status": status, "amount_cents": self.amount_cents}
            shown["disputes"] = [dispute | {"allows_refund": allows_refund}]
        return shown

    def _other_refunds(self, own: Charge) -> dict[str, int]:
        """The sums of a person's refunds and of the full one. `own` has only the merchant's partial refunds."""
        succeeded, pending = (self.parts_cents(each) - own.parts_cents(each) for each in ("succeeded", "pending"))
        rest_cents = self.amount_cents - self.parts_cents("succeeded", "pending")
        return {
            "succeeded_cents": succeeded + rest_cents * (self.status in (Status.REFUNDED, Status.VOIDED)),
            "pending_cents": pending + rest_cents * (self.status is Status.REFUND_PENDING),
        }


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a command: the charge after it, the new ledger entries, and the previous status."""

    charge: Charge
    entries: tuple[Entry, ...]
    previous_status: Status
    parts: tuple[Part, ...] = ()  # the partial refunds that the command changed
    is_dispute: bool = False  # whether the command has opened, escalated or ended a dispute

    @property
    def changed(self) -> bool:
        return self.charge.status is not self.previous_status or bool(self.parts) or self.is_dispute

    def lines(self) -> Iterator[tuple[Entry, int, str | None]]:
        """Yield each new ledger entry as its kind, its amount, and the key of its partial refund, if any."""
        yield from ((Entry.REFUND, part.amount_cents, part.key) for part in self.parts if part.status == "succeeded")
        for entry in self.entries:
            if entry is not Entry.REFUND:  # a void's amount is 0: the refund entry before it returns the money
                yield entry, 0 if entry is Entry.VOID else self.charge.amount_cents, None
            elif rest_cents := self.charge.amount_cents - self.charge.parts_cents("succeeded"):
                yield entry, rest_cents, None

    @property
    def http_status(self) -> int:
        """201 if the command created the charge, otherwise 200."""
        return 201 if self.previous_status is Status.UNSEEN and self.charge.status is not Status.VOIDED else 200


Step = Callable[[Charge], Outcome]


def charge(request: Charge) -> Step:
    """Return the step that creates this charge. The step rejects a key that was used with a different request."""

    def step(before: Charge) -> Outcome:
        if before.fingerprint not in (None, request.fingerprint):
            raise Problem(422, "this key was used with another request: use a new one", "Idempotency-Key")
        if request.decline_reason or request.card == TOK_3DS:
            return _transition(before, Command.DECLINE if request.decline_reason else Command.CHALLENGE, request)
        return _approve(before, Command.CAPTURE, request)

    return step


def confirm(before: Charge) -> Outcome:
    """Carry out the request, because the customer has confirmed at the bank."""
    if before.status is Status.REQUIRES_ACTION:
        return _approve(before, Command.CONFIRM, before)
    return _transition(before, Command.CONFIRM)


def _approve(before: Charge, command: Command, after: Charge) -> Outcome:
    """Apply the command, or its counterpart for a hold or for a charge of 0."""
    if after.held_cents:
        return _transition(before, Command.HOLD, replace(after, held_until=time.time() + hold_seconds(after.card)))
    return _transition(before, command if after.amount_cents else Command.SAVE, after)


def capture(before: Charge, amount_cents: int | None = None) -> Outcome:
    """Capture this much of a hold, or all of it, and release the rest. A charge in another status does not change."""
    if before.status is Status.AUTHORIZED and (amount_cents or 0) > before.amount_cents:
        raise Problem(409, f"only {before.amount_cents} are held", "amount_cents")
    return _transition(before, Command.TAKE, replace(before, amount_cents=amount_cents or before.amount_cents))


def expire(before: Charge) -> Outcome:
    """Release a hold that nobody has captured."""
    return _transition(before, Command.EXPIRE)


def reject(before: Charge) -> Outcome:
    """Decline the charge, because the customer has rejected it at the bank."""
    return _transition(before, Command.REJECT, replace(before, decline_reason="authentication_failed"))


def void(before: Charge, slow: SlowRefund | None = None) -> Outcome:
    """Make sure that no money is or will be kept under this key, whether or not the charge has arrived."""
    return _void_or_refund(before, Command.VOID, slow)


def refund(before: Charge, slow: SlowRefund | None = None) -> Outcome:
    """Refund what is left of a captured charge, unless such a refund is pending or done."""
    return _void_or_refund(before, Command.REFUND, slow)


def refund_part(before: Charge, key: str, amount_cents: int, slow: SlowRefund | None = None) -> Outcome:
    """Refund this amount, unless the refund with this key is pending or done."""
    earlier = next((part for part in before.parts if part.key == key), Part(key, amount_cents, "failed"))
    if earlier.amount_cents != amount_cents:
        raise Problem(422, "this key was used with another amount: use a new one", "Idempotency-Key")
    if earlier.status != "failed":
        return Outcome(before, (), before.status)
    _reject_if_disputed(before)
    is_refundable = bool(_transition(before, Command.REFUND).entries)
    left_cents = before.amount_cents - before.parts_cents("pending", "succeeded") if is_refundable else 0
    if amount_cents > left_cents:
        raise Problem(
            409, f"only {left_cents} of the charge's {before.amount_cents} are left to refund", "amount_cents"
        )
    part = replace(earlier, status="succeeded")
    if slow := SLOW_REFUNDS.get(before.card or "", slow):
        part = replace(part, status="pending", due=time.time() + slow.seconds, fails=slow.fails_after(part.failures))
    return _with_parts(Outcome(before, (), before.status), part)


def refund_by_hand(before: Charge, amount_cents: int | None = None) -> Outcome:
    """Refund this amount, or all that is left, as a person does in the dashboard. It succeeds at once."""
    left_cents = before.amount_cents - before.parts_cents("pending", "succeeded")
    key, cents = f"{BY_HAND}{len(before.parts)}", amount_cents or left_cents or before.amount_cents
    outcome = refund_part(replace(before, card=None), key, cents)
    return replace(outcome, charge=replace(outcome.charge, card=before.card))


def dispute(before: Charge, status: str) -> Outcome:
    """Open the charge's one dispute, or advance it. A charge can be disputed even after its refund."""
    if status == before.dispute:
        return Outcome(before, (), before.status)
    if before.status in (Status.UNSEEN, Status.REQUIRES_ACTION, Status.DECLINED, Status.VOIDED, *UNCAPTURED):
        raise Problem(409, f"the charge is {before.status}, so it cannot be disputed")
    if status not in NEXT_DISPUTE.get(before.dispute, ()):
        raise Problem(409, f"the dispute is {before.dispute} already", "status")
    entries = (Entry.DISPUTE,) * (before.dispute is None) + (Entry.CHARGEBACK,) * (status == "lost")
    return Outcome(replace(before, dispute=status), entries, before.status, is_dispute=True)


def end_part(before: Charge, key: str) -> Outcome:
    """Complete or fail a pending partial refund, as decided when it started."""
    ended = [
        Part(key, part.amount_cents, "failed" if part.fails else "succeeded", part.failures + part.fails)
        for part in before.parts
        if (part.key, part.status) == (key, "pending")
    ]
    return _with_parts(Outcome(before, (), before.status), *ended)


def _with_parts(outcome: Outcome, *changed: Part) -> Outcome:
    """Add these partial refunds to the outcome. The charge becomes `refunded` once they add up to its amount."""
    parts = {part.key: part for part in (*outcome.charge.parts, *changed)}
    after = replace(outcome.charge, parts=tuple(parts.values()))
    if changed and not outcome.entries and after.parts_cents("succeeded") == after.amount_cents:
        after = replace(after, status=Status.REFUNDED, refund_due=None, refund_fails=False)
    return replace(outcome, charge=after, parts=changed)


def end_refund(before: Charge) -> Outcome:
    """Complete or fail the pending refund, as decided when it started."""
    ended = replace(before, refund_due=None, refund_fails=False)
    if before.refund_fails:
        return _transition(before, Command.FAIL_REFUND, replace(ended, failed_refunds=before.failed_refunds + 1))
    return _transition(before, Command.COMPLETE_REFUND, ended)


def _void_or_refund(before: Charge, command: Command, slow: SlowRefund | None) -> Outcome:
    """Void or refund at once, unless the card or a fault delays the refund."""
    immediate = _transition(before, command)
    if Entry.REFUND in immediate.entries:
        _reject_if_disputed(before)
    slow = SLOW_REFUNDS.get(before.card or "", slow)
    if slow is None or Entry.REFUND not in immediate.entries:
        return immediate
    fails = slow.fails_after(before.failed_refunds)
    pending = replace(before, refund_due=time.time() + slow.seconds, refund_fails=fails)
    return _transition(before, Command.START_REFUND, pending)


def _reject_if_disputed(charge: Charge) -> None:
    if charge.dispute in FORBIDDING:
        raise Problem(409, f"the charge cannot be refunded: its dispute is {charge.dispute}")


def _transition(before: Charge, command: Command, after: Charge | None = None) -> Outcome:
    """Apply the transition table. If the status changes, the charge takes its other fields from `after`."""
    transition = TRANSITIONS[before.status, command]
    if isinstance(transition, Rejection):
        raise Problem(transition.http_status, transition.detail)
    if transition is STAY:
        return Outcome(before, (), before.status)
    outcome = Outcome(replace(after or before, status=transition.status), transition.entries, before.status)
    if before.parts and Entry.REFUND in transition.entries:  # a full refund also completes the pending partial ones
        pending = (part for part in before.parts if part.status == "pending")
        return _with_parts(outcome, *(replace(part, status="succeeded", due=None, fails=False) for part in pending))
    return outcome

"""The shop's emails. Each is one entry in `KINDS`, and the text `mails/KIND.txt`, with an optional `KIND.html`."""

from typing import Any

from pydantic import Field

from chassis.values import digits
from notification import events
from quicksand_email import Kind, MailRequested

# These reasons have their own texts, because a custom `order_cancelled` may call any reason a declined card.
CANCELLATIONS: dict[str | None, str] = {
    "payment_rejected": "order_rejected",
    "refunded": "order_refunded",
    "charged_back": "order_charged_back",
}
REASONS = ("customer_request", "staff_request", "expired", "provider_unavailable", "payment_declined")
MONEY = {"amount_cents": 2500, "currency": "EUR", "reason": None, "was_paid": None}


class MoneyMailRequested(MailRequested):
    """An email about an amount. Another release may read these fields, so changes must be additive."""

    amount_cents: int
    currency: str
    reason: str | None = None
    was_paid: bool | None = None
    # Stored, so that an email which two releases send shows the same amount.
    decimals: int = Field(default_factory=lambda fields: digits(fields["currency"]))

    @staticmethod
    def upcast(stored: dict[str, Any], *, maybe_sent: bool) -> dict[str, Any]:
        if "total_cents" in stored:
            stored = {"amount_cents": stored["total_cents"], **stored}
        return {"decimals": 2, **stored} if maybe_sent else stored  # a release without `decimals` showed two


def about_order(event: Any) -> MailRequested:
    reason, was_paid = getattr(event, "reason", None), getattr(event, "was_paid", None)
    return _request(event, event.total_cents, reason=reason, was_paid=was_paid, template=CANCELLATIONS.get(reason, ""))


def about_refund(event: events.PaymentRefunded) -> MailRequested | None:
    """A debt's payment has the email `refund_settled`, and may not have gone to the card."""
    return None if event.settles_debt else _request(event, event.amount_cents)


def about_part(event: events.PaymentExternallyRefunded) -> MailRequested | None:
    """Staff may refund several parts, so each sum has a key."""
    return _request(event, event.amount_cents, key=str(event.amount_cents)) if event.is_new_part else None


def about_debt(event: events.PaymentRefundOwed | events.PaymentRefundSettled) -> MailRequested:
    """A debt can change, or arise again, so each has a key."""
    return _request(event, event.amount_cents, key=f"{event.failed_attempts}/{event.amount_cents}")


def _request(event: Any, cents: int, **fields: Any) -> MailRequested:
    return MoneyMailRequested(
        customer=event.customer, email=event.email, amount_cents=cents, currency=event.currency, **fields
    )


KINDS: tuple[Kind[Any], ...] = (
    Kind("order_confirmed", events.OrderConfirmed, about_order, samples=[MONEY], superseded_by="order_cancelled"),
    Kind("order_cancelled", events.OrderCancelled, about_order, samples=[MONEY | {"reason": r} for r in REASONS]),
    Kind("payment_refunded", events.PaymentRefunded, about_refund, samples=[MONEY], superseded_by="refund_owed"),
    Kind("part_refunded", events.PaymentExternallyRefunded, about_part, samples=[MONEY]),
    Kind("refund_owed", events.PaymentRefundOwed, about_debt, samples=[MONEY], superseded_by="refund_settled"),
    Kind("refund_settled", events.PaymentRefundSettled, about_debt, samples=[MONEY]),
    *(Kind(name, samples=[MONEY | {"reason": reason}]) for reason, name in CANCELLATIONS.items()),
)

"""The events that a payment service publishes. Their `subject` is the id of what is paid for, such as a purchase.

`{service}` in a type is the name of the service, as in `payment.captured.v1`.
"""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import BaseModel, BeforeValidator

from chassis.messaging import Event


class Referenced(BaseModel):
    """Every event returns the `reference` of the request that has begun its payment."""

    # A `Payment` that a script has just constructed has `None`, until its defaults are applied with its first write.
    reference: Annotated[str, BeforeValidator(lambda value: value or "")] = ""


class Returned(Referenced):
    """An amount that has gone back to a customer, or is to."""

    customer: str
    amount_cents: int
    currency: str
    email: str


class PaymentActionRequired(Event, Referenced, type="{service}.action_required.v1"):
    """The customer has `ttl_seconds` to confirm the payment: at `url`, or in the provider's SDK with the secret."""

    url: str | None
    client_secret: str | None
    ttl_seconds: float


class PaymentCardSaved(Event, Referenced, type="{service}.card_saved.v1"):
    """The card was saved. An off-session charge or hold of this customer takes this `payment_token`."""

    customer: str
    payment_token: str


class PaymentCaptured(Event, Referenced, type="{service}.captured.v1"):
    """The customer was charged. For a hold, the amount is what was captured, and the rest is released."""

    amount_cents: int
    currency: str


class PaymentDeclined(Event, Referenced, type="{service}.declined.v1"):
    """The customer was not charged, and will not be.

    `reason` is `rejected` if the provider has rejected the request itself, so that no card was declined. It is
    `not_card_owner` for a saved card of another customer, or of an erased one.
    """

    reason: str


class PaymentVoided(Event, Referenced, type="{service}.voided.v1"):
    """The charge was cancelled before its outcome was known, or the hold was released. The provider keeps no money."""


class PaymentRefunded(Event, Returned, type="{service}.refunded.v1"):
    """The whole charge is refunded. The amount is that of the charge, and includes earlier partial refunds."""

    settles_debt: bool = False  # `PaymentRefundSettled` follows, and reports the same money


class PaymentPartiallyRefunded(Event, Returned, type="{service}.partially_refunded.v1"):
    """The partial refund with this `key` has succeeded."""

    key: str


class PaymentRefundRejected(Event, Referenced, type="{service}.refund_rejected.v1"):
    """A request for a partial refund had no effect. `reason` is `not_captured`, `exceeds_charge` or `key_reused`."""

    key: str
    amount_cents: int
    reason: str


class PaymentExternallyRefunded(Event, Returned, type="{service}.externally_refunded.v1"):
    """Somebody else has refunded a captured charge, as in the provider's dashboard.

    The amount is the sum of all such refunds. If the bank returns one, this event has the lower sum.
    """

    is_new_part: bool = False  # the sum has risen, and the payment stays captured, so no other event reports this money


class PaymentRefundOwed(Event, Returned, type="{service}.refund_owed.v1"):
    """A refund has failed for good, even if it was published as done. The customer is owed this amount in all.

    `failed_attempts` counts the charge's failed refunds, and so tells one debt from a later one.
    """

    failed_attempts: int


class PaymentRefundSettled(Event, Returned, type="{service}.refund_settled.v1"):
    """The amount that was owed has been paid, by a refund or in another way. Nothing is owed any more."""

    failed_attempts: int


class PaymentDisputeOpened(Event, Referenced, type="{service}.dispute_opened.v1"):
    """The customer contests this amount at their bank. Answer the dispute in the provider's dashboard."""

    dispute_id: str
    amount_cents: int
    currency: str


class PaymentDisputeClosed(Event, Referenced, type="{service}.dispute_closed.v1"):
    """A dispute has ended. If it is `lost`, the bank has given this amount back to the customer."""

    dispute_id: str
    amount_cents: int
    currency: str
    result: Literal["won", "lost"]


class PaymentChargedBack(Event, Returned, type="{service}.charged_back.v1"):
    """The whole charge has gone back, at least partly by a lost dispute. It is not published as refunded."""


class PaymentAuthorized(Event, Referenced, type="{service}.authorized.v1"):
    """The amount is held on the customer's card. It can be captured until `held_until`."""

    amount_cents: int
    currency: str
    held_until: datetime


class PaymentHoldExpired(Event, Referenced, type="{service}.hold_expired.v1"):
    """Nobody has captured the hold in time, and the provider has released it."""


class PaymentCaptureRejected(Event, Referenced, type="{service}.capture_rejected.v1"):
    """This amount was not captured.

    `reason` is `not_held` if the subject has no hold, or its hold has ended in another way. After `exceeds_hold`, and
    after `rejected` by the provider, the hold lasts, and another capture may be requested.
    """

    amount_cents: int
    reason: str


class RepeatRejected(Event, Referenced, type="{service}.repeat_rejected.v1"):
    """A further request for this subject asked for something else, and had no effect. `reference` is that request's."""

    reason: str


PUBLISHED = (
    PaymentActionRequired,
    PaymentCaptured,
    PaymentDeclined,
    PaymentVoided,
    PaymentRefunded,
    PaymentCardSaved,
    PaymentPartiallyRefunded,
    PaymentRefundRejected,
    PaymentExternallyRefunded,
    PaymentRefundOwed,
    PaymentRefundSettled,
    PaymentDisputeOpened,
    PaymentDisputeClosed,
    PaymentChargedBack,
    PaymentAuthorized,
    PaymentHoldExpired,
    PaymentCaptureRejected,
    RepeatRejected,
)
"""All events of the engine, for `publishes` of the service's `Contract`."""

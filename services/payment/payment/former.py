"""Names that programs may import from `payment.effects`. The service itself does not need this file."""
# ruff: noqa: F401, F403  it only offers names

from payment.gateway import GIVEN_BACK, Action
from payment.inputs import (
    ActionRequired,
    CallRejected,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    RefundedInParts,
    RefundFailed,
    RefundPending,
)
from payment.models import MAX_FAILED_REFUNDS
from payment.published import *

Charged = ChargeCreated | ActionRequired | ChargeCaptured | ChargeDeclined | ChargeGivenUp | CallRejected
Refunded = ChargeRefunded | RefundPending | RefundFailed | CallRejected
Voided = ChargeVoided | Refunded

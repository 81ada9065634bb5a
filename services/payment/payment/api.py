"""The payment service's HTTP API: a customer, or a member of staff, reads the status of a payment."""

from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Query
from pydantic import BaseModel, Field, field_validator

from chassis.http import CurrentCaller, CurrentQuery, ServiceRoute
from chassis.telemetry import get_logger
from chassis.values import MINOR_UNIT, plain, typed
from payment.models import Payment, WaitingFor

router = APIRouter(prefix="/payments", route_class=ServiceRoute)

# The API shows only these statuses. `SHOWN` maps two internal ones onto them, and `waiting_for` tells those apart.
Status = Literal[
    "pending", "captured", "declined", "voiding", "voided", "refunding", "refunded", "authorized", "expired", "saved"
]
SHOWN = {"requires_action": "pending", "refund_pending": "refunding"}


class PaymentOut(BaseModel, from_attributes=True):
    """A payment as its customer may see it."""

    id: UUID
    status: Status
    reason: str | None
    amount_cents: int = Field(description=MINOR_UNIT)
    currency: str
    refunded_cents: int = Field(0, description="The sum of its partial refunds so far.")
    external_cents: int = Field(0, description="The sum of the refunds that others have made, as in a dashboard.")
    charged_back_cents: int = Field(0, description="What the customer's bank has taken back in lost disputes.")
    owed_cents: int = Field(0, description="What the customer is still owed, because refunds have failed.")
    waiting_for: WaitingFor | None = Field(None, description="The customer's confirmation, or a refund's arrival.")

    @field_validator("status", mode="before")
    @classmethod
    def shown(cls, status: str) -> str:
        return SHOWN.get(status, status)


class Payments(BaseModel):
    """A subject has one payment, or none yet."""

    payments: list[PaymentOut]


@router.get("")
async def list_payments(
    order_id: Annotated[UUID, Query(), typed(plain)], caller: CurrentCaller, query: CurrentQuery
) -> Payments:
    """The caller's payment for this subject. Staff, who have the scope `admin`, get that of any customer."""
    is_staff = "admin" in caller.scopes
    if is_staff:
        get_logger().info("staff read a payment", staff=caller.principal, subject=order_id)
    payment = await query.get(Payment, order_id)
    if payment and (is_staff or payment.customer == caller.principal):
        return Payments(payments=[PaymentOut.model_validate(payment)])
    return Payments(payments=[])

"""A payment service's HTTP API: the status of a payment, and the results of the daily settlement."""

from datetime import date, datetime
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Query
from pydantic import BaseModel, Field, field_validator

from chassis.http import AdminId, CurrentCaller, CurrentQuery, ProblemError, ServiceRoute, anonymous, provided
from chassis.runtime import BaseProcessSettings
from chassis.telemetry import get_logger
from chassis.values import MINOR_UNIT, plain, typed
from quicksand_payment.models import Payment, Settlement, WaitingFor
from quicksand_payment.settings import PaymentSettings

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
    repaid_cents: int = Field(0, description="What an operator has settled outside the provider, as by a transfer.")
    waiting_for: WaitingFor | None = Field(None, description="The customer's confirmation, or a refund's arrival.")

    @field_validator("status", mode="before")
    @classmethod
    def shown(cls, status: str) -> str:
        return SHOWN.get(status, status)


class Payments(BaseModel):
    """A subject has one payment, or none yet."""

    payments: list[PaymentOut]


class PaymentMode(BaseModel):
    """How payments are taken."""

    simulated: bool = Field(description="The provider is the simulator: test cards pay, and no money moves.")


def payments_router(path: str, noun: str) -> APIRouter:
    router = APIRouter(prefix=path, route_class=ServiceRoute)

    @router.get("")
    async def list_payments(
        subject: Annotated[UUID, Query(alias=f"{noun}_id"), typed(plain)], caller: CurrentCaller, query: CurrentQuery
    ) -> Payments:
        """The caller's payment for this subject. Staff, who have the scope `admin`, get that of any customer."""
        is_staff = "admin" in caller.scopes
        if is_staff:
            get_logger().info("staff read a payment", staff=caller.principal, subject=subject)
        payment = await query.get(Payment, subject)
        if payment and (is_staff or payment.customer == caller.principal):
            return Payments(payments=[PaymentOut.model_validate(payment)])
        return Payments(payments=[])

    @router.get("/mode")
    @anonymous
    async def read_payment_mode(settings: Annotated[PaymentSettings, provided(BaseProcessSettings)]) -> PaymentMode:
        """Whether payments are simulated."""
        return PaymentMode(simulated=settings.provider == "simulator")

    return router


Kind = Literal["capture", "refund"]


class TotalOut(BaseModel):
    """The totals of one ledger: ours or the provider's."""

    book: Literal["ours", "theirs"]
    kind: Kind
    currency: str
    count: int
    cents: int = Field(description=MINOR_UNIT)


class Difference(BaseModel):
    """A payment on which our ledger and the provider's differ. Its amount is null in a ledger that lacks it."""

    key: str
    kind: Kind
    what: Literal["missing there", "missing here", "other amount"]
    ours_cents: int | None
    theirs_cents: int | None
    ours_currency: str | None = None
    theirs_currency: str | None = None


class SettlementOut(BaseModel, from_attributes=True):
    """A UTC day's payments, compared with the provider's ledger."""

    day: date
    settled_at: datetime
    totals: list[TotalOut]
    differences: list[Difference]


def settlements_router(path: str, service: str) -> APIRouter:
    router = APIRouter(prefix=path, route_class=ServiceRoute)

    @router.get("/{day}")
    async def read_settlement(_: AdminId, day: Annotated[date, typed(plain)], query: CurrentQuery) -> SettlementOut:
        """The result of the day's latest settlement."""
        settlement = await query.get(Settlement, day)
        if settlement is None:
            raise ProblemError(404, f"{day} is not settled: python -m {service} settle {day}")
        return SettlementOut.model_validate(settlement)

    return router

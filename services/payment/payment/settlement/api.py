"""The HTTP API for the results of the settlement: the daily comparison of our payments with the provider's ledger."""

from datetime import date, datetime
from typing import Annotated, Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field

from chassis.http import AdminId, CurrentQuery, ProblemError, ServiceRoute
from chassis.values import MINOR_UNIT, plain, typed
from payment.settlement.books import Settlement

router = APIRouter(prefix="/settlements", route_class=ServiceRoute)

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


@router.get("/{day}")
async def read_settlement(_: AdminId, day: Annotated[date, typed(plain)], query: CurrentQuery) -> SettlementOut:
    """The result of the day's latest settlement."""
    settlement = await query.get(Settlement, day)
    if settlement is None:
        raise ProblemError(404, f"{day} is not settled: python -m payment settle {day}")
    return SettlementOut.model_validate(settlement)

"""Tells front ends whether payments are simulated, so that they can warn their customers."""

from typing import Annotated

from fastapi import APIRouter
from pydantic import BaseModel, Field

from chassis.http import ServiceRoute, anonymous, provided
from payment.settings import Settings

router = APIRouter(prefix="/payments", route_class=ServiceRoute)


class PaymentMode(BaseModel):
    """How payments are taken."""

    simulated: bool = Field(description="The provider is the simulator: test cards pay, and no money moves.")


@router.get("/mode")
@anonymous
async def read_payment_mode(settings: Annotated[Settings, provided(Settings)]) -> PaymentMode:
    """Whether payments are simulated."""
    return PaymentMode(simulated=settings.provider == "simulator")

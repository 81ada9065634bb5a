from uuid import UUID

from fastapi import APIRouter

from chassis.http import CallerId, CurrentTransaction, ProblemError, ServiceRoute, idempotent
from chassis.timers import cancel
from courier.events import Unreported
from courier.handlers import finish_ride
from courier.models import Ride

BONUS_CENTS = 100

router = APIRouter(prefix="/rides", route_class=ServiceRoute)


@router.post("/{ride_id}/finish", status_code=204)
@idempotent
async def finish(ride_id: UUID, rider: CallerId, transaction: CurrentTransaction) -> None:
    """Report that the customer has the food."""
    ride = await transaction.locked(Ride, ride_id)
    if ride is None or ride.rider != rider:
        raise ProblemError(404, "you have no ride with this id")
    if ride.status != "riding":
        raise ProblemError(409, f"the ride is {ride.status}")
    cancel(transaction, ride, Unreported)
    finish_ride(ride, transaction)


@router.post("/{ride_id}/praise", status_code=204)
@idempotent
async def praise(ride_id: UUID, customer: CallerId, transaction: CurrentTransaction) -> None:
    """Praise the rider, who then gets a bonus with the fee."""
    ride = await transaction.locked(Ride, ride_id)
    if ride is None or ride.customer != customer:
        raise ProblemError(404, "you have no ride with this id")
    if ride.status not in {"riding", "finished"}:
        raise ProblemError(409, f"the ride is {ride.status}")
    ride.bonus_cents = BONUS_CENTS

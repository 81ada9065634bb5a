"""The slot service's HTTP API."""

from decimal import Decimal
from typing import Annotated

from fastapi import APIRouter, Path
from pydantic import BaseModel

from chassis.http import CallerId, CurrentQuery, ServiceRoute
from slot.models import SLOT_HOURS, Slot

router = APIRouter(prefix="/slots", route_class=ServiceRoute)


class SlotOut(BaseModel):
    """A slot as any customer sees it."""

    name: str
    free_hours: Decimal


@router.get("/{name}")
async def read_slot(
    name: Annotated[str, Path(pattern=r"^[a-z0-9-]{1,64}$")], _: CallerId, query: CurrentQuery
) -> SlotOut:
    """Return the slot's free hours."""
    slot = await query.get(Slot, name)
    return SlotOut(name=name, free_hours=slot.free_hours if slot else SLOT_HOURS)

from fastapi import APIRouter
from pydantic import BaseModel, PositiveInt
from sqlalchemy.dialects.postgresql import insert

from chassis.http import CurrentTransaction, ServiceRoute, idempotent, require_scopes
from kitchen.models import Dish

router = APIRouter(prefix="/dishes", route_class=ServiceRoute)


class Supply(BaseModel):
    portions: PositiveInt


@router.post("/{name}/supplies", status_code=204, dependencies=[require_scopes("admin")])
@idempotent
async def restock(name: str, body: Supply, transaction: CurrentTransaction) -> None:
    """Add portions of a dish."""
    first = insert(Dish).values(name=name, stocked=body.portions, used=0)
    more = {"stocked": Dish.stocked + body.portions}
    await transaction.execute(first.on_conflict_do_update(index_elements=["name"], set_=more))

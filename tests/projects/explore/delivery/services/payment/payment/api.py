from fastapi import APIRouter
from pydantic import BaseModel, PositiveInt

from chassis.http import CurrentTransaction, ServiceRoute, idempotent, require_scopes
from payment.wallets import locked_wallet

router = APIRouter(prefix="/wallets", route_class=ServiceRoute)


class Gift(BaseModel):
    cents: PositiveInt


@router.post("/{customer}/gifts", status_code=204, dependencies=[require_scopes("admin")])
@idempotent
async def give_credit(customer: str, body: Gift, transaction: CurrentTransaction) -> None:
    """Add credit, which the customer's next orders use."""
    wallet = await locked_wallet(transaction, customer)
    wallet.balance_cents += body.cents
    wallet.gifts_cents += body.cents

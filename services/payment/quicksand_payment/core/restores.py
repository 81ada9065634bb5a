"""What the service keeps through a restore: the operators' statements, and the name by which it knows its charges."""

from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.runtime import Part, Shared
from quicksand_payment.core.controller import follow
from quicksand_payment.core.decision import Stated
from quicksand_payment.gateways.interface import PAID, Gateway
from quicksand_payment.models import Debt, Payment

NAME = text("INSERT INTO stack DEFAULT VALUES ON CONFLICT (is_only) DO UPDATE SET is_only = true RETURNING name")


async def follow_statement(debt: Debt, transaction: Transaction) -> None:
    """Stop the restored calls that could pay this debt again. A payment that is not paid yet finds the row later."""
    payment = await transaction.locked(Payment, debt.payment_id)
    if debt.how and payment and payment.provider_id and payment.status in (*PAID, "voiding", "refunding"):
        follow(payment, Stated([debt]), transaction)


class StackName(Part):
    """Gives the gateway a random name for this stack, so that `reconcile` can tell its charges from another stack's."""

    def __init__(self, gateway: Gateway) -> None:
        self._gateway = gateway

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)

    async def open(self) -> None:
        async with self._database.transaction("stack") as transaction:
            self._gateway.stack = str(await transaction.scalar(NAME))

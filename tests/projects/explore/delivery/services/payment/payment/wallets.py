"""Customers' credit, from the support team's gifts and from the monthly cashback."""

from datetime import datetime

from sqlalchemy import select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Mapped, mapped_column

from chassis.cron import Cron
from chassis.data import Base, Transaction
from payment.models import Payment

CASHBACK_CENTS = 50

cron = Cron()


class Wallet(Base):
    __tablename__ = "wallets"

    customer: Mapped[str] = mapped_column(primary_key=True)
    balance_cents: Mapped[int]
    gifts_cents: Mapped[int]


async def locked_wallet(transaction: Transaction, customer: str) -> Wallet:
    empty = insert(Wallet).values(customer=customer, balance_cents=0, gifts_cents=0)
    await transaction.execute(empty.on_conflict_do_nothing())
    return await transaction.session.get_one(Wallet, customer, with_for_update=True)


async def return_credit(transaction: Transaction, payment: Payment) -> None:
    wallet = await locked_wallet(transaction, payment.customer)
    wallet.balance_cents += payment.credit_cents


@cron.job("cashback", "0 3 1 * *", missed="latest")
async def grant_cashback(_due: datetime, transaction: Transaction) -> None:
    earned = (await transaction.scalars(select(Payment).where(Payment.status == "captured", ~Payment.rewarded))).all()
    for payment in earned:
        wallet = await locked_wallet(transaction, payment.customer)
        wallet.balance_cents += CASHBACK_CENTS
    await transaction.execute(update(Payment).where(Payment.id.in_(each.id for each in earned)).values(rewarded=True))

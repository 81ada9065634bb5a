"""The tables and events that the three consumers of `quicksand bench handlers` share."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import ForeignKey, func
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Aggregate
from chassis.data.ids import uuid7
from chassis.messaging import Contract, Event


class Debit(Aggregate):
    """A child row of a wallet. It is an aggregate only because `Changes` (the unit of work) creates nothing else."""

    __tablename__ = "bench_debits"

    wallet_id: Mapped[UUID] = mapped_column(ForeignKey("bench_wallets.id"))
    balance_cents: Mapped[int]  # the balance after this debit


class Wallet(Aggregate):
    __tablename__ = "bench_wallets"

    balance_cents: Mapped[int]
    updated_at: Mapped[datetime] = mapped_column(server_default=func.now(), onupdate=func.now())

    def debit(self, cents: int) -> Debit:
        """Lower the balance. Returns the child row to add."""
        self.balance_cents -= cents
        return Debit(id=uuid7(), partition=self.partition, wallet_id=self.id, balance_cents=self.balance_cents)


class DebitRequested(Event, type="debit.requested.v1"):
    cents: int


class WalletDebited(Event, type="wallet.debited.v1"):
    balance_cents: int


CONTRACT = Contract(
    service="shop.bench.wallet",  # the package that has the migrations
    vhost="bench_wallets",
    publishes=(DebitRequested, WalletDebited),
    consumes={"bench_wallets": (DebitRequested,)},
    without_subscribers=(WalletDebited,),
)

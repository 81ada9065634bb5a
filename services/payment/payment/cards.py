"""The owners of saved cards. A saved card is charged only for the customer who has saved it."""

from hashlib import sha256
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, Transaction
from chassis.personal import ERASED
from payment.published import PaymentCardSaved


class SavedCard(Base):
    """The card that a payment has saved. An erasure replaces its owner, so that nobody can charge it any more."""

    __tablename__ = "saved_cards"

    payment_id: Mapped[UUID] = mapped_column(primary_key=True)
    token_hash: Mapped[str] = mapped_column(index=True)
    card_owner: Mapped[str]


def record_owner(saved: PaymentCardSaved, transaction: Transaction) -> None:
    card = SavedCard(payment_id=saved.subject, token_hash=_hash(saved.payment_token), card_owner=saved.customer)
    transaction.session.add(card)


async def may_charge(customer: str, payment_token: str, transaction: Transaction) -> bool:
    """Whether the card is this customer's, or has no known owner, as a card that was saved before 1.5.0."""
    owners = {*await transaction.scalars(select(SavedCard.card_owner).filter_by(token_hash=_hash(payment_token)))}
    return not owners or customer in owners - {ERASED}


def _hash(payment_token: str) -> str:
    return sha256(payment_token.encode()).hexdigest()

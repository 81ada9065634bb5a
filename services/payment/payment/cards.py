"""The owners of saved cards. A saved card is charged only for the customer who has saved it."""

from hashlib import sha256
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, ParkError, Transaction
from chassis.personal import ERASED
from payment.inputs import ChargeRequested
from payment.published import PaymentCardSaved


class SavedCard(Base):
    """The card that a payment has saved. An erasure replaces its owner, so that nobody can charge it any more."""

    __tablename__ = "saved_cards"

    payment_id: Mapped[UUID] = mapped_column(primary_key=True)
    token_hash: Mapped[str] = mapped_column(index=True)
    card_owner: Mapped[str]


def record_owner(saved: PaymentCardSaved, changes: Transaction) -> None:
    card = SavedCard(payment_id=saved.subject, token_hash=_hash(saved.payment_token), card_owner=saved.customer)
    changes.session.add(card)


async def may_charge(wanted: ChargeRequested, transaction: Transaction) -> bool:
    """Whether the saved card is this customer's. Raises `ParkError` if its owner is not known."""
    if ERASED in (wanted.customer, wanted.payment_token):
        return False
    card = _hash(wanted.payment_token)
    owners = {*await transaction.scalars(select(SavedCard.card_owner).filter_by(token_hash=card))}
    if not owners:
        script = "quicksand run-script payment services/payment/payment_ops/name_owner.py"
        command = f"{script} {wanted.subject} {card} CUSTOMER"
        raise ParkError(f"the saved card has no known owner: find out who has saved it, run `{command}`, then replay")
    return wanted.customer in owners


def _hash(payment_token: str) -> str:
    return sha256(payment_token.encode()).hexdigest()

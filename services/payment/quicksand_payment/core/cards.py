"""The owners of saved cards. A saved card is charged only for the customer who has saved it."""

from hashlib import sha256

from sqlalchemy import select

from chassis.data import ParkError, Transaction
from chassis.personal import ERASED
from quicksand_payment.core.inputs import ChargeRequested
from quicksand_payment.core.published import PaymentCardSaved
from quicksand_payment.models import SavedCard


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
        command = f"quicksand name-card-owner {wanted.subject} {card} CUSTOMER"
        raise ParkError(f"the saved card has no known owner: find out who has saved it, run `{command}`, then replay")
    return wanted.customer in owners


def _hash(payment_token: str) -> str:
    return sha256(payment_token.encode()).hexdigest()

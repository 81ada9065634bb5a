"""For `quicksand run-script`: names the owner of a saved card. The dead letter of its charge prints the arguments."""

import re
import sys
from uuid import UUID

from chassis.data import Database
from payment.cards import SavedCard


async def main(database: Database) -> None:
    try:
        subject, card, customer = sys.argv[1:]
        row = SavedCard(payment_id=UUID(subject), token_hash=card, card_owner=customer)
    except ValueError:
        row = None
    if row is None or not re.fullmatch(r"[0-9a-f]{64}", card) or customer == "CUSTOMER":
        raise SystemExit("copy the command from the dead letter, with the id of the card's owner as CUSTOMER")
    async with database.transaction("cards") as transaction:
        await transaction.session.merge(row)
    print(f"the card belongs to {customer}: replay the dead letter")

"""Name the owner of a saved card. The dead letter of its charge prints this command."""

import argparse
import re
from uuid import UUID

from chassis.data import Database
from quicksand_payment.models import SavedCard


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("subject", type=UUID, metavar="ID", help="the subject of the charge")
    parser.add_argument("card", metavar="CARD", help="the card's hash in the dead letter")
    parser.add_argument("customer", metavar="CUSTOMER", help="the id of the customer who has saved the card")


async def run(given: argparse.Namespace, database: Database) -> None:
    if not re.fullmatch(r"[0-9a-f]{64}", given.card) or given.customer == "CUSTOMER":
        raise SystemExit("copy the command from the dead letter, with the id of the card's owner as CUSTOMER")
    card = SavedCard(payment_id=given.subject, token_hash=given.card, card_owner=given.customer)
    async with database.transaction("cards") as transaction:
        await transaction.session.merge(card)
    print(f"the card belongs to {given.customer}: replay the dead letter")

"""Say what has become of a debt, such as a refund that has failed for good.

The dead letter prints this command, with the subject, the amount and the debt. A repeat changes nothing. Money that you
have paid is always recorded, even if it is no longer owed.
"""

import argparse
import re
from typing import get_args
from uuid import UUID

from sqlalchemy import text

from chassis.data import Cause, Database, Transaction
from chassis.values import amount
from quicksand_payment.core.controller import follow, load_records, store_debt
from quicksand_payment.core.debts import REPAID, Debts, known_debts, next_debt, sum_cents, waiting_debts
from quicksand_payment.core.decision import Stated
from quicksand_payment.gateways.interface import ANY_REFUND, DEBT_NAME, How
from quicksand_payment.models import Debt, Payment, Records

CORRELATION = text("SELECT correlation_id FROM effects WHERE subject = :id ORDER BY seq DESC LIMIT 1")


class NotResolvedError(Exception):
    """The command does not fit the payment, and has changed nothing."""


async def resolve(
    transaction: Transaction, subject: UUID, cents: int, how: How, *, name: str | None = None, refund: str | None = None
) -> bool:
    """Record the statement, and request a check that acts on it. Returns `False` for a repeat.

    Raises `NotResolvedError`.
    """
    if (payment := await transaction.locked(Payment, subject)) is None:
        raise NotResolvedError(f"there is no payment {subject}: copy the command from the dead letter")
    if refund and how != "refunded":
        raise NotResolvedError(f"--refund does not go with `{how}`: leave it out, or say `refunded`")
    records = await load_records(payment, transaction)
    debts = known_debts(payment, records, {})
    meant = [_named(payment, debts, name, cents)] if name else _of_amount(payment, records, debts, cents)
    waiting_claims = {debt.claim for debt in waiting_debts(debts, payment, records)}
    stated = []
    for debt in meant:
        is_rest = debt.claim == payment.id
        if how in ("whole", "partial") and not (is_rest and payment.charged_back_cents):
            raise NotResolvedError(f"the debt {debt.name} is not what a chargeback has left: say how it was paid")
        # All refunds count towards the rest. One refund may also have paid the sum that 1.5.0 has asked for.
        new = debt.stated(how, refund or (ANY_REFUND if how == "refunded" and (is_rest or meant[1:]) else None))
        if debt.outranks(new) or (debt.note == new.note and how != "retry"):
            continue
        _stop_waiting(payment, records, new, is_waiting=debt.claim in waiting_claims)
        payment.repaid_cents = max(0, payment.repaid_cents + sum_cents([new], *REPAID) - sum_cents([debt], *REPAID))
        store_debt(new, records, transaction)
        stated.append(new)
    if stated:
        correlation_id = await transaction.scalar(CORRELATION, {"id": subject}) or subject
        transaction.cause = Cause(correlation_id, None, payment.partition)
        follow(payment, Stated(stated), transaction)
    return bool(stated)


def _named(payment: Payment, debts: Debts, name: str, cents: int) -> Debt:
    """Return the debt with this name, also if a restore has lost it."""
    if not re.fullmatch(DEBT_NAME, name):
        raise NotResolvedError(f"{name} is not the name of a debt: copy the command from the dead letter")
    if (debt := Debt.named(payment.id, name)).amount_cents != cents:
        owed = amount(debt.amount_cents, payment.currency)
        raise NotResolvedError(f"that debt is {owed}, not {cents}: settle that, and give {debt.amount_cents}")
    return debts.get(debt.id, debt)


def _of_amount(payment: Payment, records: Records, debts: Debts, cents: int) -> list[Debt]:
    """Return the payment's only debt of this amount, or all that wait if it is their sum."""
    found = [debt for debt in debts.values() if debt.amount_cents == cents]
    if not found and cents == payment.unresolved_cents > 0:
        return [*waiting_debts(debts, payment, records)]
    if len(found) == 1:
        return found
    listed = "".join(f"\n  {debt.name}  {debt.how or 'no statement'}" for debt in found or debts.values())
    if found:
        raise NotResolvedError(f"several debts have this amount: name yours with --debt, as its letter does{listed}")
    paid, name = amount(cents, payment.currency), next_debt(debts, payment, payment.id, max(cents, 1)).name
    advice = f"replay its dead letters, and copy their command. If you have paid {paid} all the same, add --debt {name}"
    raise NotResolvedError(f"the payment has no debt of {paid}: {advice}{listed}")


def _stop_waiting(payment: Payment, records: Records, debt: Debt, *, is_waiting: bool) -> None:
    """Note the statement in the columns that `known_debts` reads, until the next check derives them anew."""
    row = next((row for row in records.refunds if row.id == debt.claim), None)
    if debt.how == "retry":
        claim = row or payment
        if not is_waiting or claim.max_failures is None:
            raise NotResolvedError(f"the debt {debt.name} does not wait for a retry: replay the payment's dead letters")
        claim.max_failures += 1
    if is_waiting:
        payment.unresolved_cents = max(0, payment.unresolved_cents - debt.amount_cents)
        if row:
            row.resolution = None


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("subject", type=UUID, metavar="ID", help="the payment's subject")
    parser.add_argument("cents", type=int, metavar="AMOUNT", help="the amount in the dead letter, in minor units")
    parser.add_argument(
        "how",
        choices=get_args(How),
        help="retry: try once more; refunded: in the provider's dashboard; repaid: outside the provider;"
        " whole or partial: what a chargeback was of",
    )
    parser.add_argument("--debt", metavar="NAME", help="the debt in the dead letter; needed if several have the amount")
    parser.add_argument("--refund", metavar="ID", help="with refunded: the provider's id of that refund")


async def run(given: argparse.Namespace, database: Database) -> None:
    subject, cents, how = given.subject, given.cents, given.how
    try:
        async with database.transaction("resolve") as transaction:
            is_new = await resolve(transaction, subject, cents, how, name=given.debt, refund=given.refund)
    except NotResolvedError as error:
        raise SystemExit(str(error)) from None
    print(f"recorded: {how}" if is_new else "nothing changes: that debt has its statement")

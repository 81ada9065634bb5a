"""Say what has become of a refund that has failed for good, and replay the payment's dead letters.

The dead letter prints this command, with the subject and the amount. A wrong amount or a repeat changes nothing.
"""

import argparse
import asyncio
import subprocess
import sys
from typing import get_args
from uuid import UUID, uuid5

from sqlalchemy import select, text
from sqlalchemy.exc import DBAPIError

from chassis.data import Cause, ConnectError, Database, Transaction
from chassis.effects import request
from chassis.values import amount
from payment.calls import AddNotes, CheckCharge, RefundPart
from payment.gateway import How, Note
from payment.models import Payment, Refund
from payment.settings import Settings

# A parked call for a partial refund. If its dead letter was dropped, it counts only while that part is still pending.
REJECTED = text("""
    SELECT CAST(payload AS text) FROM effects
    WHERE subject = :id AND kind = 'refund_part' AND outcome = 'parked' AND (
        id IN (SELECT id FROM parked WHERE subject = :id) OR :or_dropped AND payload ->> 'refund_id' IN (
            SELECT CAST(id AS text) FROM partial_refunds WHERE payment_id = :id AND status = 'pending'))
    ORDER BY seq DESC LIMIT 1
""")
CORRELATION = text("SELECT correlation_id FROM effects WHERE subject = :id ORDER BY seq DESC LIMIT 1")


class NotResolvedError(Exception):
    """The command does not fit the payment, and has changed nothing."""


async def resolve(transaction: Transaction, subject: UUID, cents: int, how: How) -> None:
    """Record the operator's statement, and request a check that acts on it. Raises `NotResolvedError`."""
    if (payment := await transaction.locked(Payment, subject)) is None:
        raise NotResolvedError(f"there is no payment {subject}: copy the command from the dead letter")
    refunds = (await transaction.scalars(select(Refund).filter_by(payment_id=subject, status="pending"))).all()
    failed, waiting_cents = [row for row in refunds if row.resolution == "needed"], payment.unresolved_cents
    if rejected := await transaction.scalar(REJECTED, {"id": subject, "or_dropped": not waiting_cents}):
        call = RefundPart.model_validate_json(rejected)
        failed, waiting_cents = [row for row in refunds if row.id == call.refund_id], call.amount_cents
    if not waiting_cents:
        raise NotResolvedError(f"no refund of {subject} waits for an operator: replay its dead letters, if it has any")
    if cents != waiting_cents:
        waiting = amount(waiting_cents, payment.currency)
        raise NotResolvedError(
            f"the amount that waits is {waiting}, not {cents}: settle that, and give {waiting_cents}"
        )

    notes = _notes(payment, failed, cents, how)
    for row in failed:
        row.resolution = None if how == "retry" else how
        row.max_failures = _one_more(row.max_failures) if how == "retry" else row.max_failures or 0
    if how == "retry":
        payment.max_failures = _one_more(payment.max_failures)
    elif how == "repaid":
        payment.repaid_cents += cents
    payment.unresolved_cents = 0
    transaction.cause = Cause(
        await transaction.scalar(CORRELATION, {"id": subject}) or subject, None, payment.partition
    )
    if notes:
        request(transaction, payment, AddNotes(provider_id=payment.provider_id, notes=notes))
    check = CheckCharge(provider_id=payment.provider_id)
    for parked in (RefundPart, CheckCharge):  # one check remains, and no earlier call runs again
        request(transaction, payment, check, supersedes=parked)


def _notes(payment: Payment, failed: list[Refund], cents: int, how: How) -> dict[UUID, Note]:
    """The statement for the provider. It has the same ids if it is repeated after a restore, and so counts once."""
    notes, rest_cents = {}, cents if how == "repaid" else 0
    for row in failed:
        notes[row.id] = Note(how=how, part_cents=row.amount_cents, repaid_cents=min(row.amount_cents, rest_cents))
        rest_cents -= notes[row.id].repaid_cents
    if rest_cents:
        namespace = uuid5(payment.id, "")  # no request has the empty key
        notes[uuid5(namespace, f"repaid after {payment.repaid_cents}")] = Note(how=how, repaid_cents=rest_cents)
    return notes


def _one_more(max_failures: int | None) -> int | None:
    return None if max_failures is None else max_failures + 1


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("subject", type=UUID, metavar="ID", help="the payment's subject")
    parser.add_argument("cents", type=int, metavar="AMOUNT", help="the amount in the dead letter, in minor units")
    parser.add_argument(
        "how",
        choices=get_args(How),
        help="retry: try once more; refunded: in the provider's dashboard; repaid: outside the provider",
    )


async def _run(arguments: argparse.Namespace) -> None:
    database = Database(Settings.load().database)
    try:
        async with database.transaction("resolve") as transaction:
            await resolve(transaction, arguments.subject, arguments.cents, arguments.how)
    finally:
        await database.close()


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m payment.resolve", description=__doc__)
    add_arguments(parser)
    arguments = parser.parse_args()
    try:
        asyncio.run(_run(arguments))
    except NotResolvedError as error:
        raise SystemExit(str(error)) from None
    except (ConnectError, DBAPIError, OSError) as error:
        reason = str(error).partition("\n")[0]
        raise SystemExit(f"the service's database failed ({reason}): repeat the command") from None
    except KeyboardInterrupt:
        raise SystemExit("interrupted: repeat the command") from None
    print(f"recorded: {arguments.how}", flush=True)
    replay = [sys.executable, "-m", "chassis", "parked", "replay", "payment", str(arguments.subject)]
    sys.exit(subprocess.run(replay, check=False).returncode)  # noqa: S603  our own module


if __name__ == "__main__":
    main()

"""Queue failed emails again, after the cause is repaired. The running service then sends them.

An email that is waiting or sent is left alone, so the command can be repeated. With --to, one subject's failed emails
go to another address, and both addresses are recorded with the name in --by.
"""

import argparse
import asyncio
import json
from collections import Counter
from contextlib import suppress
from datetime import datetime
from importlib import import_module
from typing import Any, NamedTuple
from uuid import UUID

from sqlalchemy import Row, text
from sqlalchemy.exc import DBAPIError

from chassis.data import Cause, ConnectError, Database, Transaction, uuid7
from chassis.effects import request
from chassis.personal import ERASED
from quicksand_email.emails import catalog_of
from quicksand_email.inputs import ResendRequested
from quicksand_email.kinds import Catalog
from quicksand_email.message import is_recipient
from quicksand_email.models import AddressCorrection, Notification

BATCH = 100
QUEUED, SELECTED = "queued again", "would be queued again"
OUTDATED = "skipped: a later email has superseded it"
EXPIRED = "skipped: its content was erased, or deleted after 30 days"
CHANGED = "skipped: resent meanwhile"

# Selects the failed emails in their original sequence, each with its latest job in `effects`, which has the content.
FAILED = text("""
    SELECT * FROM (
        SELECT DISTINCT ON (failed.id) failed.id, order_id, failed.kind, failed.key, failed.reason, email, seq, done_at,
            nullif(CAST(payload AS text), '{}') AS payload, correlation_id, causation_id,
            EXISTS (SELECT FROM notifications WHERE order_id = failed.order_id
                    AND kind = CAST(CAST(:superseded_by AS text) AS jsonb) ->> failed.kind) AS outdated
        FROM notifications AS failed
            LEFT JOIN effects ON subject = failed.order_id AND aggregate_id = failed.id AND effects.kind = 'mail'
        WHERE status = 'failed' AND strpos(failed.reason, :reason) > 0
          AND (CAST(:subject AS uuid) IS NULL OR order_id = :subject) AND lower(:recipient) IN ('', lower(email))
        ORDER BY failed.id, seq DESC) AS latest
    WHERE CAST(:since AS timestamptz) IS NULL OR done_at >= :since
    ORDER BY seq
""")


class NewAddress(NamedTuple):
    """Where to send the emails instead, and the person who has decided that."""

    recipient: str
    by: str


class SeveralRecipientsError(Exception):
    """One new address would get the emails of several recipients. The message says how to choose one."""


async def resend(
    catalog: Catalog,
    database: Database,
    *,
    subject: UUID | None = None,
    since: datetime | None = None,
    reason: str = "",
    recipient: str = "",
    to: NewAddress | None = None,
    dry_run: bool = False,
) -> Counter[str]:
    """Request the failed emails that match all arguments again, and print a line for each. Returns counts by result."""
    if to and not subject:
        raise ValueError("`to` needs `subject`, or every customer's failed emails would go to that address")
    chosen = {"subject": subject, "since": since, "reason": reason, "recipient": recipient}
    rows = await database.fetch(FAILED, {**chosen, "superseded_by": json.dumps(catalog.superseded_by)})
    if to and len(recipients := sorted({row.email.lower() for row in rows if row.payload and not row.outdated})) > 1:
        raise SeveralRecipientsError(f"the failed emails were for {', '.join(recipients)}: choose one with --recipient")
    counts = Counter[str]()
    for start in range(0, len(rows), BATCH):
        batch = rows[start : start + BATCH]
        results = {row.id: OUTDATED if row.outdated else SELECTED if row.payload else EXPIRED for row in batch}
        if not dry_run:
            results |= await _queue(catalog, database, [row for row in batch if results[row.id] == SELECTED], to)
        for row in batch:
            name = f"{row.kind} {row.key}".strip()
            print(f"{row.order_id} {name} ({' '.join(row.reason.split())}): {results[row.id]}")
        counts.update(results.values())
    return counts


async def _queue(catalog: Catalog, database: Database, rows: list[Row[Any]], to: NewAddress | None) -> dict[UUID, str]:
    results = {row.id: CHANGED for row in rows}
    async with database.transaction("resend") as transaction:
        await transaction.lock(Notification, results)
        for row in rows:
            notification = await transaction.locked(Notification, row.id)
            if notification and notification.email != ERASED and notification.apply(ResendRequested(), transaction):
                transaction.cause = Cause(row.correlation_id, row.causation_id, notification.partition)
                stored = catalog.request.upcast(json.loads(row.payload), maybe_sent=False)
                if to and to.recipient != notification.email:
                    _correct_address(transaction, notification, to)
                stored |= {"email": notification.email, "ordering_key": notification.email.lower()}
                mail = catalog.effect.model_validate({"template": row.kind, **stored})
                request(transaction, notification, mail, tenant=notification.customer)
                results[row.id] = QUEUED
    return results


def _correct_address(transaction: Transaction, notification: Notification, to: NewAddress) -> None:
    transaction.session.add(
        AddressCorrection(
            id=uuid7(),
            notification_id=notification.id,
            order_id=notification.order_id,
            rejected_recipient=notification.email,
            corrected_recipient=to.recipient,
            corrected_by=to.by,
            corrected_at=transaction.now,
        )
    )
    notification.email = to.recipient


def parse_arguments(parser: argparse.ArgumentParser, argv: list[str] | None = None) -> argparse.Namespace:
    """Parse the command line into the keyword arguments of `resend`. Exits after a usage error."""
    add_arguments(parser)
    arguments = parser.parse_args(argv)
    by = vars(arguments).pop("by")
    if arguments.to and not arguments.subject:
        parser.error("--to needs an ID, or every customer's failed emails would go to that address")
    if bool(arguments.to) != bool(by):
        parser.error("--to and --by go together: give the new address, and your name for the record")
    arguments.to = NewAddress(arguments.to, by) if by else None
    return arguments


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("subject", nargs="?", type=UUID, metavar="ID", help="only the emails about this subject")
    parser.add_argument("--since", type=_time, metavar="TIME", help="only failures since, as 2026-01-31T12:00:00Z")
    parser.add_argument("--reason", default="", metavar="TEXT", help="only failures whose reason contains this text")
    parser.add_argument(
        "--recipient", default="", metavar="ADDRESS", help="only the emails that failed at this address"
    )
    parser.add_argument("--to", type=_recipient, metavar="ADDRESS", help="send them there instead; needs ID and --by")
    parser.add_argument("--by", type=_name, metavar="NAME", help="who corrects the address, for the record")
    parser.add_argument("--dry-run", action="store_true", help="list the emails with their reasons, and change nothing")


def _time(value: str) -> datetime:
    with suppress(ValueError):
        if (time := datetime.fromisoformat(value)).tzinfo:
            return time
    raise argparse.ArgumentTypeError(f"'{value}' is no time with a time zone: write it as 2026-01-31T12:00:00Z")


def _recipient(value: str) -> str:
    if not is_recipient(value):
        raise argparse.ArgumentTypeError(f"{value!r} is no address: write one in ASCII, as ann@example.com")
    return value


def _name(value: str) -> str:
    if not value.strip() or not value.isprintable():
        raise argparse.ArgumentTypeError(f"{value!r} is no name: write yours, in printable characters")
    return value.strip()


async def _run(service: str, arguments: argparse.Namespace) -> Counter[str]:
    database = Database(import_module(f"{service}.settings").Settings.load().database)
    try:
        return await resend(catalog_of(service), database, **vars(arguments))
    finally:
        await database.close()


def main(service: str, argv: list[str]) -> None:
    arguments = parse_arguments(argparse.ArgumentParser(prog=f"python -m {service} resend", description=__doc__), argv)
    try:
        counts = asyncio.run(_run(service, arguments))
    except (ConnectError, DBAPIError, OSError) as error:
        reason = str(error).partition("\n")[0]
        raise SystemExit(f"the service's database failed ({reason}): repeat the command for the rest") from None
    except SeveralRecipientsError as error:
        raise SystemExit(str(error)) from None
    except KeyboardInterrupt:
        raise SystemExit("interrupted: repeat the command for the rest") from None
    print("\n".join(f"{count:,} {result}" for result, count in counts.items()) or "no failed email matches")

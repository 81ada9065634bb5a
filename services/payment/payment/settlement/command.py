"""`python -m payment settle 2026-11-20`: settle a day, even a settled one. Exit status 1 on a difference."""

import argparse
import asyncio
from datetime import UTC, date, datetime
from typing import Any

import asyncpg
from sqlalchemy.exc import SQLAlchemyError

from chassis.data import ConnectError, Database
from chassis.effects import RetryableError
from chassis.runtime import crash_points
from chassis.values import amount
from payment.choice import chosen_gateway
from payment.gateway import RejectedError
from payment.settings import Settings
from payment.settlement.books import BusyError, Settlement, settle

DATABASE_FAILED = (SQLAlchemyError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError, OSError)


def main() -> None:
    """Settle the day that the command line names."""
    parser = argparse.ArgumentParser(prog="python -m payment", description=__doc__)
    parser.add_argument("command", choices=["settle"], help="compare a day's payments with the provider's ledger")
    parser.add_argument("day", type=_day, help="a UTC day, as 2026-11-20")
    day: date = parser.parse_args().day
    settings = Settings.load()
    crash_points.arm(settings.fault)
    try:
        settlement = asyncio.run(_settle(settings, day))
    except BusyError:
        raise SystemExit("another process is settling: try again") from None
    except (RetryableError, RejectedError, ConnectError) as error:
        raise SystemExit(f"{day} was not settled, nothing has changed: {error}") from None
    except DATABASE_FAILED as error:
        reason = f"{getattr(error, 'orig', None) or error}".partition("\n")[0]
        # The outcome is unknown: a commit may have succeeded although its response was lost.
        raise SystemExit(f"{day} is settled whole or as it was before, run it again: {reason}") from None
    print("\n".join(report(settlement)))
    raise SystemExit(1 if settlement.differences else 0)


async def _settle(settings: Settings, day: date) -> Settlement:
    database = Database(settings.database)
    try:
        async with chosen_gateway(settings, connections=1) as ledger:
            return await settle(database, ledger, day)
    finally:
        await database.close()


def report(settlement: Settlement) -> list[str]:
    """The settlement as lines of text."""
    day = settlement.day
    totals = (
        f"{day} {each['book']:6} {each['kind']:7} {each['count']:7} {amount(each['cents'], each['currency']):>18}"
        for each in settlement.totals
    )
    differences = (
        f"{day} {each['kind']} {each['key']}: {each['what']}"
        f" (ours {_format_amount(each, 'ours')}, theirs {_format_amount(each, 'theirs')})"
        for each in settlement.differences
    )
    return [*totals, *differences, f"{day} settled, {len(settlement.differences)} differences"]


def _format_amount(difference: dict[str, Any], book: str) -> str:
    """Format a difference's amount in one ledger: `book` is `ours` or `theirs`."""
    cents = difference[f"{book}_cents"]
    return "nothing" if cents is None else amount(cents, difference[f"{book}_currency"] or "")


def _day(value: str) -> date:
    day = date.fromisoformat(value)
    if day > datetime.now(UTC).date():
        raise argparse.ArgumentTypeError(f"{day} has not come yet")
    return day

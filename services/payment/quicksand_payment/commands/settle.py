"""Compare a day's payments with the provider's ledger, even if it is settled. Exit status 1 on a difference."""

import argparse
from datetime import UTC, date, datetime
from typing import Any

from chassis.data import Database
from chassis.effects import RetryableError
from chassis.values import amount
from quicksand_payment.gateways.interface import Gateway, RejectedError
from quicksand_payment.models import Settlement
from quicksand_payment.settlement.books import BusyError, settle


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("day", type=_day, help="a UTC day, as 2026-11-20")


async def run(given: argparse.Namespace, database: Database, gateway: Gateway) -> None:
    try:
        async with gateway as ledger:
            settlement = await settle(database, ledger, given.day)
    except BusyError:
        raise SystemExit("another process is settling: try again") from None
    except (RetryableError, RejectedError) as error:
        raise SystemExit(f"{given.day} was not settled, nothing has changed: {error}") from None
    print("\n".join(report(settlement)))
    raise SystemExit(1 if settlement.differences else 0)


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

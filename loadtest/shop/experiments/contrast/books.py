"""Reads the outcomes of the orders in each implementation, counts the violations, and formats the comparison.

Quicksand, the baseline (a dual write) and the minimal saga all have a table `orders (id, status)`. They all put the
order's id at the start of a charge's idempotency key, and into an email's subject.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from uuid import UUID

from quicksand.clients.http import session
from quicksand.stack import Stack
from shop.history.lines import Placed
from shop.invariants.outside import read_ledger, read_mails

ID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
ENDED = ("confirmed", "cancelled")
VIOLATIONS = {  # for each field of `Count`: its label, and its cause in the baseline
    "lost": ("neither confirmed nor cancelled", "The service committed, and then could not publish, or died first."),
    "paid_for_nothing": ("paid for, but not confirmed", "The payment was committed, and the order never heard of it."),
    "charged_twice": (
        "charged twice",
        "The service died after the card was charged and before it had written that down; then it charged again.",
    ),
    "oversold": ("units oversold", "More units were returned to stock than were reserved."),
    "without_mail": (
        "ended without an email",
        "The end was committed, and the notification service never heard of it.",
    ),
    "mailed_twice": (
        "duplicate emails",
        "The connection to the broker was lost before the email's event was acknowledged, so it was delivered again.",
    ),
}
NOT_OBSERVED = "Not in this run."
COPIES = """
Quicksand and the minimal saga resend an email if the mail server's reply was late or lost. The copies have the same
Message-ID, by which a mailbox can deduplicate them; the baseline's have none."""


@dataclass(frozen=True)
class FinalState:
    """The state after a run.

    `status` and `paid` (captures minus refunds) are keyed by order. `mails` counts copies by order and email subject.
    """

    status: Mapping[UUID, str]
    paid: Mapping[UUID, int]
    mails: Mapping[tuple[UUID, str], int]


async def read(stack: Stack, database: str, addresses: Mapping[str, str]) -> FinalState:
    """Read all orders, ledger entries and emails. Raises `StackError`."""
    paid: Counter[UUID] = Counter()
    mails: Counter[tuple[UUID, str]] = Counter()
    async with session() as client:
        for key, entries in (await read_ledger(client, addresses["PROVIDER_URL"])).items():
            if named := ID.match(key):
                kinds = [entry.kind for entry in entries]
                paid[UUID(named[0])] += kinds.count("capture") - kinds.count("refund")
        for copies in (await read_mails(client, addresses["MAILSINK_URL"])).values():
            for mail in copies:
                if named := ID.search(mail.subject):
                    mails[UUID(named[0]), mail.subject] += 1
    return FinalState(by_id(stack, "SELECT id, status FROM orders", database), paid, mails)


def by_id(stack: Stack, sql: str, database: str) -> dict[UUID, str]:
    """Run a query for rows of (order id, value), and return them as a mapping."""
    rows = (row.split("|") for row in stack.sql(sql, database).splitlines())
    return {UUID(id_): value for id_, value in rows}


@dataclass(frozen=True)
class Count:
    """The outcomes of the accepted orders."""

    accepted: int
    confirmed: int
    cancelled: int
    lost: int
    paid_for_nothing: int
    charged_twice: int
    oversold: int
    without_mail: int
    mailed_twice: int

    @property
    def violations(self) -> int:
        """The number of violations. Duplicate emails do not count, because SMTP delivers at least once."""
        return self.lost + self.paid_for_nothing + self.charged_twice + self.oversold + self.without_mail


def count(accepted: Mapping[UUID, Placed], final: FinalState, stock: Mapping[str, int]) -> Count:
    """Compare the final state with the accepted orders and the initial stock."""
    status = {id_: final.status.get(id_, "missing") for id_ in accepted}
    sold: Counter[str] = Counter()
    for id_, placed in accepted.items():
        if status[id_] == "confirmed":
            sold.update(placed.items)
    mailed = Counter(id_ for id_, _ in final.mails)
    return Count(
        accepted=len(accepted),
        confirmed=sum(state == "confirmed" for state in status.values()),
        cancelled=sum(state == "cancelled" for state in status.values()),
        lost=sum(state not in ENDED for state in status.values()),
        paid_for_nothing=sum(final.paid.get(id_, 0) > 0 and state != "confirmed" for id_, state in status.items()),
        charged_twice=sum(final.paid.get(id_, 0) > 1 for id_ in accepted),
        oversold=sum(max(0, units - stock[sku]) for sku, units in sold.items()),
        without_mail=sum(state in ENDED and not mailed[id_] for id_, state in status.items()),
        mailed_twice=sum(copies > 1 for (id_, _), copies in final.mails.items() if id_ in accepted),
    )


def lines(quicksand: Count, dual_write: Count, minimal: Count) -> Iterator[str]:
    """Yield the table of the three counts, and the cause of each kind of violation in the baseline."""
    yield _line("accepted orders", "Quicksand", "baseline", "minimal")
    for name in ("accepted", *ENDED):
        yield _line(f"  {name}", getattr(quicksand, name), getattr(dual_write, name), getattr(minimal, name))
    yield "of them"
    for name, (label, _) in VIOLATIONS.items():
        yield _line(f"  {label}", getattr(quicksand, name), getattr(dual_write, name), getattr(minimal, name))
    yield ""
    yield "Causes in the baseline:"
    for name, (label, cause) in VIOLATIONS.items():
        yield f"  {label}: {cause if getattr(dual_write, name) else NOT_OBSERVED}"
    if quicksand.mailed_twice or minimal.mailed_twice:
        yield COPIES


def _line(name: str, *values: object) -> str:
    return f"{name:36}" + "".join(f"{value:>12}" for value in values)

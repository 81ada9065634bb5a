"""After a restore, list the payments on which the provider and the database disagree.

With --apply, money that the provider keeps without a payment, or for one that has ended unpaid, is refunded, and such a
hold is released. That is idempotent. Exit status 1 while a difference is left, 2 if the stack cannot be queried.
"""

import argparse
import asyncio
import sys
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

import aiohttp

from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.client import UNANSWERED
from quicksand.clients.command import Parser, sentences
from quicksand.clients.database import Node
from quicksand.clients.http import session
from quicksand.clients.primary import primary
from quicksand.clients.retries import RetryShed
from quicksand_payment_ops import service
from quicksand_payment_ops.ledger import MISSING, UNPAID, Difference, Ledger
from quicksand_payment_ops.providers import Providers, repaid_subjects
from quicksand_payment_ops.stripe_account import account_of

CONCURRENCY = 8
REQUESTED = "SELECT EXISTS (SELECT FROM outbox WHERE subject = $1 AND type = ANY($2))"
STORED = "SELECT EXISTS (SELECT FROM payments WHERE id = $1)"
# By remedy: how a case is reported while it is left, and after its repair. A case without a remedy is only listed.
LEFT = {
    "refund": "to be paid back",
    "release": "to be released",
    "cancel": "to be cancelled",
    "correct": "to be corrected",
    "wait": "still pending",
}
REPAIRED = {"refund": "paid back now", "release": "released now", "cancel": "cancelled now"}


@dataclass(frozen=True)
class Case:
    """One disagreement about a subject. `remedy` is a key of `LEFT`, or empty."""

    subject: str
    description: str
    remedy: str


@dataclass(frozen=True)
class Reconciliation:
    """Finds and repairs the disagreements. If other tables than the payments say what is due, override `search`."""

    given: argparse.Namespace
    addresses: Addresses
    client: aiohttp.ClientSession
    providers: Providers

    counted = "payments"

    async def search(self) -> tuple[Sequence[Case], int]:
        """Return the cases, and the number of subjects that were compared."""
        async with primary(self.addresses) as databases:
            payments = databases[service.name()]
            differences = await (await Ledger.read(self.providers)).differences(payments)
            # Compare again, because under load a payment can change between reading the ledger and the database.
            if differences:
                again = await (await Ledger.read(self.providers)).differences(payments)
                differences = sorted({*differences} & {*again})
            lost = sum(each.status == MISSING for each in differences)
            stored = await payments.fetchval("SELECT count(*) FROM payments")
            return [await _case(each, databases) for each in differences], stored + lost

    async def repair(self, case: Case) -> None:
        """Carry out a remedy of `REPAIRED`. Raises `StackError`."""
        await {"refund": self.providers.refund, "release": self.providers.release}[case.remedy](UUID(case.subject))


async def _case(difference: Difference, databases: Node) -> Case:
    key, found = difference.key, difference.description
    if difference.status not in UNPAID or difference.due_cents:  # a full refund would include what was repaid
        return Case(key, f"{found}; {_advice(difference)}", "correct")
    try:
        subject = UUID(key)
    except ValueError:
        return Case(key, f"{found}; this service makes no such key: correct it at the provider", "correct")
    if difference.status == MISSING and await _is_requested(subject, databases):
        return Case(key, f"{found}; the charge was requested, so it is not refunded: see quicksand story", "wait")
    return Case(key, found, "release" if difference.held_cents else "refund")


def _advice(difference: Difference) -> str:
    """Return the remedy for a payment that the database shows as paid. A restore may have lost its refund."""
    if difference.status in ("authorized", "expiring"):
        return "request its capture again" if difference.kept_cents else "if it was released, cancel its subject again"
    if difference.kept_cents > difference.due_cents:
        return "correct it at the provider"
    if difference.kept_cents:
        return "if a part was refunded, request that again with the same key: another key would refund it twice"
    return "if it was refunded, cancel its subject again"


async def _is_requested(subject: UUID, databases: Node) -> bool:
    """Whether this charge was requested: an outbox has the requesting event, or the payment exists by now."""
    types = [event.type for event in service.configured().charged_on]
    published = [await database.fetchval(REQUESTED, subject, types) for database in databases.values()]
    return any(published) or bool(await databases[service.name()].fetchval(STORED, subject))


async def reconcile(kind: type[Reconciliation], given: argparse.Namespace) -> int:
    """Print the disagreements, repair them with `--apply`, and return how many are left."""
    addresses, slots = Addresses.load(given.stack), asyncio.Semaphore(CONCURRENCY)

    async def outcome(case: Case) -> str:
        if not (given.apply and case.remedy in REPAIRED):
            return LEFT.get(case.remedy, "")
        try:
            async with slots:
                await reconciliation.repair(case)
        except (StackError, *UNANSWERED) as error:
            return f"{LEFT[case.remedy]}: {str(error) or 'no response'}"
        return REPAIRED[case.remedy]

    async with session(middlewares=[RetryShed()]) as client:
        async with primary(addresses) as databases:
            stripe = await account_of(databases[service.name()], client, to_refund=given.apply)
            repaid = await repaid_subjects(databases[service.name()])
        providers = Providers(client, addresses.simulators["provider"], stripe, repaid)
        reconciliation = kind(given, addresses, client, providers)
        cases, compared = await reconciliation.search()
        outcomes = await asyncio.gather(*map(outcome, cases))
    for case, text in zip(cases, outcomes, strict=True):
        print(f"{case.subject}  {case.description}" + (f"; {text}" if text else ""))
    return _summarize(f"{len(cases):,} of {compared:,} {kind.counted} differ", outcomes, has_applied=given.apply)


def _summarize(found: str, outcomes: Sequence[str], *, has_applied: bool) -> int:
    """Print to stderr, because stdout is usually redirected to a file. Returns how many cases are left."""
    counts = Counter(outcome.partition(":")[0] or "reported only" for outcome in outcomes)
    left = sum(counts[label] for label in LEFT.values())
    is_repairable = any(counts[LEFT[remedy]] for remedy in REPAIRED) and not has_applied
    advice = "; --apply does that" if is_repairable else "; repeat the command" if left else ""
    if failure := next((outcome for outcome in outcomes if ":" in outcome), None):
        print(f"the first repair that has failed is still {failure}", file=sys.stderr)
    print(found + "".join(f", {count:,} {label}" for label, count in sorted(counts.items())) + advice, file=sys.stderr)
    return left


def main(kind: type[Reconciliation] = Reconciliation, parser: Parser | None = None) -> None:
    """Run the command. `parser` has the description and the further options of another `kind`."""
    parser = parser or Parser(prog="quicksand reconcile", description=__doc__)
    parser.add_argument("--apply", action="store_true", help="make the repairs; the default is a dry run")
    parser.add_argument("--stack", help="stack name (default: $STACK, unless addresses are set)")
    given = parser.parse_args()
    with sentences():
        left = asyncio.run(reconcile(kind, given))
    sys.exit(int(left > 0))


if __name__ == "__main__":
    main()

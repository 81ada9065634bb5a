"""`quicksand reconcile`: after a restore, list the orders on which external systems and the databases disagree.

With --apply, charges without a confirmed order are refunded, and lost cancellations are repeated. Both are idempotent,
and safe under load. A request that is shed or rate-limited is retried for up to 30 seconds.

Exit status 1 while repairs are outstanding, 2 if the stack cannot be queried.
"""

import asyncio
import sys
from collections import Counter
from pathlib import Path

import aiohttp

from chassis import durations
from payment_ops.providers import Providers, repaid_subjects
from payment_ops.stripe_account import account_of
from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.client import UNANSWERED, Client
from quicksand.clients.command import Parser, sentences
from quicksand.clients.http import session
from quicksand.clients.primary import primary
from quicksand.clients.retries import RetryShed
from quicksand.clients.tokens import Tokens
from quicksand.verify.spool import Spool, spooling
from shop.history import client_record
from shop.reconcile import witnesses
from shop.reconcile.cases import Case
from shop.reconcile.search import search

CONCURRENCY = 8
TO_DO = {"refund": "to be paid back", "cancel": "to be cancelled", "wait": "still pending"}
DONE = {"refund": "paid back now", "cancel": "cancelled now"}


async def reconcile(stack: str | None, spool: Spool, *, apply: bool, wait_seconds: float) -> int:
    """Print the disagreements, repair them if `apply`, and return how many repairs remain.

    `spool` is a temporary store on disk that already holds the client history.
    """
    addresses, tokens, slots = Addresses.load(stack), Tokens.load(stack), asyncio.Semaphore(CONCURRENCY)

    async def settle(client: aiohttp.ClientSession, case: Case) -> str:
        if not (case.remedy in DONE and apply):
            return TO_DO.get(case.remedy, "")
        try:
            async with slots:
                if case.remedy == "refund":
                    await providers.refund(case.order_id)
                else:
                    await _cancel(case, Client(client, addresses.edge, tokens))
        except (StackError, *UNANSWERED) as error:
            return f"{TO_DO[case.remedy]}: {str(error) or 'no response'}"
        return DONE[case.remedy]

    async with session(middlewares=[RetryShed()]) as client:
        async with primary(addresses) as node:
            stripe = await account_of(node["payment"], client, to_refund=apply)
            repaid = await repaid_subjects(node["payment"])
        providers = Providers(client, addresses.simulators["provider"], stripe, repaid)
        await witnesses.collect(spool, client, providers.ledger_pages(), addresses.simulators["mailsink"])
        async with primary(addresses) as node:
            cases, compared = await search(node, witnesses.slices(spool), providers.is_kept, wait_seconds)
        outcomes = await asyncio.gather(*(settle(client, case) for case in cases))
    for case, outcome in zip(cases, outcomes, strict=True):
        print(f"{case.order_id}  {case.description}" + (f"; {outcome}" if outcome else ""))
    counts = Counter(outcome.partition(":")[0] or "reported only" for outcome in outcomes)
    left = sum(counts[label] for label in TO_DO.values())
    summary = "".join(f", {count:,} {label}" for label, count in sorted(counts.items()))
    advice = "; --apply does that" if left and not apply else "; repeat the command" if left else ""
    if failure := next((outcome for outcome in outcomes if ":" in outcome), None):
        # Print to stderr, because stdout is usually redirected to a file.
        print(f"the first repair that has failed is still {failure}", file=sys.stderr)
    print(f"{len(cases):,} of {compared:,} orders differ{summary}{advice}", file=sys.stderr)
    return left


async def _cancel(case: Case, shop: Client) -> None:
    """Cancel through the shop's API, as the customer did or else as staff, so that stock, payment and emails follow."""
    path = f"/orders/{case.order_id}/cancel" if case.customer else f"/orders/staff/{case.order_id}/cancel"
    response = await shop.ask("POST", path, customer=case.customer or "admin")
    if response.status != 200:
        raise StackError(f"the shop has responded {response.status}")


def main() -> None:
    parser = Parser(prog="quicksand reconcile", description=__doc__)
    parser.add_argument("--apply", action="store_true", help="make the repairs; the default is a dry run")
    parser.add_argument("--told", type=Path, metavar="FILE", help="the client history: a load test's JSON lines")
    waiting = "timeout for pending orders that were charged (150)"
    parser.add_argument("--wait", type=durations.seconds, default=150, metavar="SECONDS", help=waiting)
    parser.add_argument("--stack", help="stack name (default: $STACK, unless addresses are set)")
    arguments = parser.parse_args()
    with sentences(), spooling() as spool:
        spool.add(witnesses.history_rows(client_record.stream(arguments.told) if arguments.told else ()))
        left = asyncio.run(reconcile(arguments.stack, spool, apply=arguments.apply, wait_seconds=arguments.wait))
    sys.exit(int(left > 0))


if __name__ == "__main__":
    main()

"""`python -m quicksand.reconcile`: after a restore, a line for each order of which the outside world knows more.

With --apply, money without a confirmed order is given back, and an order that was cancelled is cancelled again. Both
may be repeated, and orders may flow meanwhile.

Exit status 1 while something can still be put right, 2 if it could not look.
"""

import asyncio
import sys
from collections import Counter
from pathlib import Path
from uuid import UUID

import aiohttp

from quicksand.bearer import Tokens
from quicksand.client import UNANSWERED, Client
from quicksand.command import Parser, sentences
from quicksand.errors import StackError
from quicksand.primary import primary
from quicksand.reconcile import witnesses
from quicksand.reconcile.cases import Case
from quicksand.reconcile.search import search
from quicksand.verify import client_record
from quicksand.verify.addresses import Addresses
from quicksand.verify.http import ask, session
from quicksand.verify.spool import Spool, spooling

AT_ONCE = 8
TO_DO = {"refund": "to be paid back", "cancel": "to be cancelled", "wait": "still pending"}
DONE = {"refund": "paid back now", "cancel": "cancelled now"}


async def reconcile(stack: str | None, spool: Spool, *, apply: bool, wait_seconds: float) -> int:
    """Print the cases. `spool` has the clients' record. Returns how many of them can still be put right."""
    addresses, tokens, turns = Addresses.load(stack), Tokens.load(stack), asyncio.Semaphore(AT_ONCE)

    async def settle(client: aiohttp.ClientSession, case: Case) -> str:
        if not (case.remedy in DONE and apply):
            return TO_DO.get(case.remedy, "")
        try:
            async with turns:
                await _remedy(case, client, addresses, tokens)
        except (StackError, *UNANSWERED) as error:
            return f"{TO_DO[case.remedy]}: {error or 'no answer'}"
        return DONE[case.remedy]

    async def is_kept(order_id: UUID) -> bool:
        charge = await ask(client, "GET", f"{addresses.provider}/v1/charges/{order_id}")
        return bool(charge["status"] == "captured")

    async with session() as client:
        await witnesses.collect(spool, client, addresses.provider, addresses.mailsink)
        async with primary(addresses) as node:
            cases, compared = await search(node, witnesses.slices(spool), is_kept, wait_seconds)
        outcomes = await asyncio.gather(*(settle(client, case) for case in cases))
    for case, outcome in zip(cases, outcomes, strict=True):
        print(f"{case.order_id}  {case.words}" + (f"; {outcome}" if outcome else ""))
    counts = Counter(outcome.partition(":")[0] or "only to be told" for outcome in outcomes)
    left = sum(counts[words] for words in TO_DO.values())
    summary = "".join(f", {count:,} {words}" for words, count in sorted(counts.items()))
    advice = "; --apply does that" if left and not apply else "; repeat the command" if left else ""
    print(f"{len(cases):,} of {compared:,} orders differ{summary}{advice}", file=sys.stderr)
    return left


async def _remedy(case: Case, client: aiohttp.ClientSession, addresses: Addresses, tokens: Tokens) -> None:
    """A cancellation goes through the shop, as its customer's did, so that stock, payment and mails follow."""
    if case.remedy == "refund":
        await ask(client, "POST", f"{addresses.provider}/v1/charges/{case.order_id}/refund")
        return
    shop = Client(client, addresses.edge, tokens)
    answer = await shop.ask("POST", f"/orders/{case.order_id}/cancel", customer=case.customer)
    if answer.status != 200:
        raise StackError(f"the shop has answered {answer.status}")


def main() -> None:
    parser = Parser(prog="python -m quicksand.reconcile", description=__doc__)
    parser.add_argument("--apply", action="store_true", help="put right what can be; without it nothing is changed")
    parser.add_argument("--told", type=Path, metavar="FILE", help="what clients were told: a generator's JSON lines")
    waiting = "how long to wait for the end of pending orders that were charged (150)"
    parser.add_argument("--wait", type=float, default=150, metavar="SECONDS", help=waiting)
    parser.add_argument("--stack", help="a stack's name (env STACK, where no addresses are set)")
    arguments = parser.parse_args()
    with sentences(), spooling() as spool:
        spool.add(witnesses.told(client_record.stream(arguments.told) if arguments.told else ()))
        left = asyncio.run(reconcile(arguments.stack, spool, apply=arguments.apply, wait_seconds=arguments.wait))
    sys.exit(int(left > 0))


if __name__ == "__main__":
    main()

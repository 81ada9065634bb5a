"""After a restore, list the payments on which the provider and the database disagree.

With --apply, money that the provider keeps without a payment, or for one that has ended unpaid, is refunded, and such a
hold is released. That is idempotent. Exit status 1 while a difference is left, 2 if the stack cannot be queried.
"""

import asyncio
import sys
from uuid import UUID

from payment.mapping import CHARGED_ON
from payment_ops.ledger import MISSING, UNPAID, Difference, Ledger
from payment_ops.providers import Providers, repaid_subjects
from payment_ops.stripe_account import account_of
from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.database import Node
from quicksand.clients.http import session
from quicksand.clients.primary import primary
from quicksand.clients.retries import RetryShed

REQUESTED = "SELECT EXISTS (SELECT FROM outbox WHERE subject = $1 AND type = ANY($2))"
STORED = "SELECT EXISTS (SELECT FROM payments WHERE id = $1)"
REFUNDED, RELEASED = "refunded now", "released now"


async def reconcile(stack: str | None, *, apply: bool) -> int:
    """Print each difference with its remedy. Returns how many are left."""
    addresses = Addresses.load(stack)
    async with session(middlewares=[RetryShed()]) as client, primary(addresses) as databases:
        payments = databases["payment"]
        stripe = await account_of(payments, client, to_refund=apply)
        providers = Providers(client, addresses.simulators["provider"], stripe, await repaid_subjects(payments))
        differences = await (await Ledger.read(providers)).differences(payments)
        # Compare again, because under load a payment can change between reading the ledger and reading the database.
        if differences:
            again = await (await Ledger.read(providers)).differences(payments)
            differences = sorted({*differences} & {*again})
        left = 0
        for difference in differences:
            outcome = await _repair(difference, databases, providers, apply=apply)
            print(f"{difference}; {outcome}")
            left += outcome not in (REFUNDED, RELEASED)
    print(f"differences: {len(differences):,} found, {left:,} left", file=sys.stderr)
    return left


async def _repair(difference: Difference, databases: Node, providers: Providers, *, apply: bool) -> str:
    if difference.status not in UNPAID or difference.due_cents:  # a full refund would include what was repaid
        return _advice(difference)
    try:
        key = UUID(difference.key)
    except ValueError:
        return "this service makes no such key: correct it at the provider"
    if difference.status == MISSING and await _is_requested(key, databases):
        return "the charge was requested, so it is not refunded: see quicksand story"
    if not apply:
        return "--apply releases it" if difference.held_cents else "--apply refunds it"
    try:
        await (providers.release if difference.held_cents else providers.refund)(key)
    except StackError as error:
        return f"the refund has failed: {error}"
    return RELEASED if difference.held_cents else REFUNDED


def _advice(difference: Difference) -> str:
    """Return the remedy for a payment that the database shows as paid. A restore may have lost its refund."""
    if difference.status in ("authorized", "expiring"):
        return "request its capture again" if difference.kept_cents else "if it was released, cancel its subject again"
    if difference.kept_cents > difference.due_cents:
        return "correct it at the provider"
    if difference.kept_cents:
        return "if a part was refunded, request that again with the same key: another key would refund it twice"
    return "if it was refunded, cancel its subject again"


async def _is_requested(key: UUID, databases: Node) -> bool:
    """Whether this charge was requested: an outbox has the requesting event, or the payment exists by now."""
    types = [event.type for event in CHARGED_ON]
    published = [await database.fetchval(REQUESTED, key, types) for database in databases.values()]
    return any(published) or bool(await databases["payment"].fetchval(STORED, key))


def main() -> None:
    parser = Parser(prog="quicksand reconcile", description=__doc__)
    parser.add_argument("--apply", action="store_true", help="make the refunds; the default is a dry run")
    parser.add_argument("--stack", help="stack name (default: $STACK, unless addresses are set)")
    arguments = parser.parse_args()
    with sentences():
        left = asyncio.run(reconcile(arguments.stack, apply=arguments.apply))
    sys.exit(int(left > 0))


if __name__ == "__main__":
    main()

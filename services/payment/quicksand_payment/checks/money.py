"""The provider keeps exactly the money of the captured payments: for `quicksand verify`, and for `explore`."""

from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from typing import Any
from uuid import UUID

from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node
from quicksand.clients.http import session
from quicksand_payment_ops import service
from quicksand_payment_ops.ledger import Difference, Ledger
from quicksand_payment_ops.providers import Providers
from quicksand_payment_ops.stripe_account import StripeAccount, account_of

PROVIDER_IDS = "SELECT id, provider_id FROM payments WHERE id = ANY($1)"
AMOUNTS = "SELECT id::text, greatest(amount_cents, held_cents) FROM payments WHERE id = ANY($1)"
# A poll helps only a payment that waits for the provider, the customer, a dispute or its hold's expiry.
STUCK = """
    SELECT id, status FROM payments, LATERAL (
        SELECT status IN ('requires_action', 'authorized', 'refund_pending') OR refunding_cents > 0
            OR coalesce(disputes @> '[{"status": "open"}]', false) AS waits) AS polls
    WHERE ($1::uuid[] IS NULL OR id = ANY($1)) AND (waits OR status IN ('pending', 'voiding', 'refunding'))
    AND NOT (waits AND EXISTS (SELECT FROM timers WHERE aggregate_id = payments.id))
    AND NOT EXISTS (SELECT FROM effects WHERE subject = payments.id AND done_at IS NULL)
    AND NOT EXISTS (SELECT FROM parked WHERE subject = payments.id)
"""


async def check_ledger(databases: Node, addresses: Addresses, subjects: list[UUID] | None) -> list[Difference]:
    """The provider's ledger does not match the payments."""
    payments = databases[service.name()]
    async with session() as client:
        stripe = await account_of(payments, client) if subjects is None else StripeAccount.load()
        providers = Providers(client, addresses.simulators["provider"], stripe)
        if subjects is None:
            ledger = await Ledger.read(providers)
        else:
            provider_ids = dict.fromkeys(subjects) | {
                row[0]: row[1] for row in await payments.fetch(PROVIDER_IDS, subjects)
            }
            ledger = Ledger(await providers.entries(provider_ids))
    return await ledger.differences(payments, subjects)


async def check_recent_charges(databases: Node, addresses: Addresses, since: datetime | None) -> list[str]:
    """The provider keeps or holds money without a payment, or more than the payment's amount."""
    if since is None:  # `check_ledger` reads everything then
        return []
    async with session() as client:
        ledger = await Ledger.read(Providers(client, addresses.simulators["provider"], StripeAccount.load()), since)
    ids = []
    for key, _ in (*ledger.kept, *ledger.held):
        with suppress(ValueError):
            ids.append(UUID(key))
    amounts = {row[0]: row[1] for row in await databases[service.name()].fetch(AMOUNTS, ids)}
    return [key for (key, _), cents in (*ledger.kept.items(), *ledger.held.items()) if cents > amounts.get(key, 0)]


async def check_fake_ledger(databases: Node, fake: Callable[[type], Any]) -> list[Difference]:
    """The provider's ledger does not match the payments."""
    from quicksand_payment.fakes import FakeProvider  # noqa: PLC0415  the control room runs this file without the service's code

    ledger = Ledger(entry.model_dump() for entry in fake(FakeProvider).ledger)
    return await ledger.differences(databases[service.name()])


async def check_progress(databases: Node, subjects: list[UUID] | None) -> list[Any]:
    """A payment or a partial refund waits, without a call, a timer or a dead letter."""
    return await databases[service.name()].fetch(STUCK, subjects)

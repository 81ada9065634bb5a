"""One subject of the real payment service and `StripeGateway`, on the model of an account, with its operator."""

import re
import runpy
from dataclasses import asdict
from datetime import timedelta

from chassis.messaging import Consumer
from chassis.messaging.parked import replaying
from chassis.testing import uuid7
from gateways.account import Account
from payment.events import OrderCancelled, OrderPlaced
from payment.handlers import payments
from quicksand.base.checkout import CHECKOUT
from quicksand_payment.commands.resolve import resolve
from quicksand_payment.core.inputs import CaptureRequested, HoldRequested, RefundRequested, SaveCardRequested
from quicksand_payment.gateways.simulator import Provider
from quicksand_payment.gateways.stripe import StripeGateway
from quicksand_payment.settings import StripeSettings
from quicksand_payment.settlement.books import settle
from quicksand_payment_ops import stripe_account
from quicksand_payment_ops.ledger import Ledger

PRICE, DEPOSIT = 2900, 4000
COMMAND = re.compile(r"`quicksand resolve-refund (\S+) (\d+) HOW --debt (\S+)`")
RESTORED = ("payments", "partial_refunds", "debts", "saved_cards", "effects", "timers", "parked", "quarantine")
COLUMNS = """
    SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
    WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
"""
CHECKS = runpy.run_path(str(CHECKOUT / "services/payment/quicksand_payment/checks/money.py"))


class AtStripe(Provider):
    """Passes the service's calls to the real `StripeGateway`."""

    def __init__(self, account):
        gateway = type("Gateway", (StripeGateway,), {"_client": account})(
            StripeSettings(api_key="sk_test_none"), "order"
        )
        calls = ("charge", "void", "refund", "refund_part", "look_up", "disputes", "hold", "capture", "save_card")
        for name in (*calls, "add_notes", "pages"):
            setattr(self, name, getattr(gateway, name))


class Subject:
    """As in a copy's mapping.py, events make other requests, too: here, those with a token such as `refund/KEY`."""

    def __init__(self, system, monkeypatch):
        self.system, self.stripe, self.id = system, Account(), uuid7()
        self.instance = system.world.instances["payment"]
        self.gateway = AtStripe(self.stripe)
        system.use(self.gateway)
        to_request = payments.to_request

        def with_all_requests(event):
            match getattr(event, "payment_token", "").split("/", 1):
                case "refund", key:
                    return RefundRequested(subject=event.subject, key=key, amount_cents=event.total_cents)
                case "capture", _:
                    return CaptureRequested(subject=event.subject, amount_cents=event.total_cents)
                case "save", card:
                    return SaveCardRequested(subject=event.subject, customer="ann", payment_token=card)
                case "hold", card:
                    charge = asdict(to_request(event))
                    return HoldRequested(**charge | {"payment_token": card, "off_session": card.startswith("cus_")})
            return to_request(event)

        monkeypatch.setattr(payments, "to_request", with_all_requests)

    async def save_card(self):
        """Save a card under another subject, and return its token."""
        self.charge("save/pm_card", subject=uuid7())
        await self.system.advance(seconds=8)
        [saved] = self.published("card_saved")
        return saved["payment_token"]

    def hold(self, card="pm_card"):
        self.charge(f"hold/{card}", DEPOSIT)

    def capture(self, cents=PRICE):
        self.charge("capture/", cents)

    def charge(self, card="pm_card", cents=PRICE, subject=None):
        buyer = {"customer": "ann", "email": "ann@shop.example", "expires_at": self.system.now + timedelta(days=1)}
        self.system.publish(
            OrderPlaced(subject=subject or self.id, total_cents=cents, currency="EUR", payment_token=card, **buyer)
        )

    def credit(self, key, cents):
        self.charge(f"refund/{key}", cents)

    def cancel(self):
        self.system.publish(OrderCancelled(subject=self.id))

    async def webhook(self, type_="refund.updated"):
        body = {"type": type_, "data": {"key": self.id}, "timestamp": self.system.now}
        await self.system.webhook("/payments/webhooks", body)

    async def fail(self, refund):
        """The customer's bank returns the refund."""
        refund["status"] = "failed"
        await self.webhook()
        await self.system.settle()

    async def payment(self):
        [row] = [each for each in await self.rows("payments") if each["id"] == self.id]
        return row

    async def rows(self, table):
        return [dict(row) for row in await self.system.fetch("payment", f"SELECT * FROM {table}")]  # noqa: S608  our own names

    def published(self, name):
        return [each.data for each in self.system.events if each.type == f"payment.{name}.v1"]

    async def letters(self):
        """The reasons of the dead letters of calls, oldest first."""
        rows = await self.system.fetch("payment", "SELECT reason FROM parked WHERE source = 'effect' ORDER BY position")
        return [reason for [reason] in rows]

    async def asked(self):
        """The amount of each debt for which a dead letter prints a command, by the debt's name."""
        found = COMMAND.findall("".join(await self.letters()))
        assert {subject for subject, _, _ in found} <= {str(self.id)}
        return {name: int(cents) for _, cents, name in found}

    async def asked_cents(self):
        return sum((await self.asked()).values()) or None

    async def resolve(self, how, cents=None, name=None, refund=None):
        """`quicksand resolve-refund`. Without an amount, as the dead letter prints it."""
        if cents is None:
            [(name, cents)] = (await self.asked()).items()
        async with self.instance.database.transaction("resolve") as transaction:
            is_new = await resolve(transaction, self.id, cents, how, name=name, refund=refund)
        self.stripe.repaid += cents if is_new and how == "repaid" else 0
        await self.proceed()

    async def settle_today(self, plus_days=0):
        await settle(self.instance.database, self.gateway, self.system.now.date() + timedelta(days=plus_days))
        await self.proceed()

    async def proceed(self):
        """Let the service go on, after a transaction of another process."""
        await self.system.world.read("payment")
        await self.system.settle()

    async def replay(self):
        """`quicksand parked replay payment`."""
        await replaying.replay(self.instance.database, self.instance.shared.get(Consumer))
        await self.proceed()

    async def drop(self):
        await replaying.drop(self.instance.database, self.id)
        await self.system.world.read("payment")

    async def backup(self):
        query = "SELECT coalesce(json_agg({0}), '[]')::text FROM {0}"
        return {table: (await self.system.fetch("payment", query.format(table)))[0][0] for table in RESTORED}

    async def restore(self, backup):
        """Rewind the payment's tables. The outbox stays, as the record of what subscribers have received."""
        connection, version = self.instance.storage.connection, (await self.payment())["version"]
        await connection.execute("UPDATE outbox SET id = gen_random_uuid()")  # a repeated cause gives the same ids
        for table, rows in backup.items():
            columns = await connection.fetchval(COLUMNS, table)
            await connection.execute(f"DELETE FROM {table}")  # noqa: S608  likewise
            await connection.execute(
                f"INSERT INTO {table} ({columns}) OVERRIDING SYSTEM VALUE"  # noqa: S608  likewise
                f" SELECT {columns} FROM json_populate_recordset(NULL::{table}, $1::text::json)",
                rows,
            )
        await self.system.fetch("payment", "UPDATE payments SET version = $1", version)

    async def findings(self):
        """What a copy's checks report in `verify`."""
        database = (await self.system.world.databases())["payment"]
        ledger = Ledger(stripe_account._entries(self.stripe.expanded(), "order"))
        return [*await ledger.differences(database), *await CHECKS["check_progress"]({"payment": database}, None)]

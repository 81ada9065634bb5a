"""`verify` can fail: whichever single row is damaged, the invariant that it breaks is red, and the row is named."""
# ruff: noqa: S608  the statements are the tests' own

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass
from email import message_from_bytes, policy
from typing import Any
from uuid import UUID

import aiohttp
import pytest

from chassis.data.ids import uuid7
from chassis.webhooks.inbox import SOURCE
from quicksand.clients import http
from shop.invariants import facts, outside
from tools.verify.world import UNMAILABLE, World, confirmation, harmed, mail_copied, red, simulator

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly")

Harm = Callable[[World], AbstractContextManager[None]]
Name = Callable[[World], UUID | str]


@dataclass(frozen=True)
class Damage:
    """What is done, which invariants it breaks, and who must be named."""

    harm: Harm
    breaks: set[int]
    names: Name


def row(database: str, table: str, where: str, change: str) -> Harm:
    """One row of a service's database; `{0.paid}` in the texts is an order of the world."""

    def harm(world: World) -> AbstractContextManager[None]:
        condition = where.format(world)
        statement = f"DELETE FROM {table}" if change == "deleted" else f"UPDATE {table} SET {change}"
        return harmed(world.stack, database, table, condition, f"{statement} WHERE {condition}")

    return harm


def added(database: str, table: str, columns: str, values: str, where: str) -> Harm:
    """One row that should not be."""

    @contextmanager
    def harm(world: World) -> Iterator[None]:
        world.stack.sql(f"INSERT INTO {table} ({columns}) VALUES ({values.format(world)})", database)
        yield
        world.stack.sql(f"DELETE FROM {table} WHERE {where.format(world)}", database)

    return harm


def provider(change: str, undo: str, table: str = "requests", where: str = "key = '{0.paid}'") -> Harm:
    """One thing in the provider's books or log is another one."""
    return simulated("provider", "ledger.sqlite3", table, change, undo, where)


def mailbox(change: str, undo: str, table: str = "mails", where: str = "message_id = '{1}'") -> Harm:
    """One thing at the mail server is another one; `{1}` is the Message-ID of the paid order's confirmation."""
    return simulated("mailsink", "mailbox.sqlite3", table, change, undo, where)


def simulated(name: str, file: str, table: str, change: str, undo: str, where: str) -> Harm:
    """In a simulator's own database. `undo` undoes `change`, which may have moved the row away from `where`."""

    @contextmanager
    def harm(world: World) -> Iterator[None]:
        condition = where.format(world, the_mail(world))
        with simulator(world.stack, name, file) as db:
            rows = [row for (row,) in db.execute(f"SELECT n FROM {table} WHERE {condition}").fetchall()]
            assert rows, condition
            these = f"n IN ({', '.join(map(str, rows))})"
            db.execute(f"UPDATE {table} SET {change.format(world)} WHERE {these}")
            try:
                yield
            finally:  # or one failure would fail every later test
                db.execute(f"UPDATE {table} SET {undo.format(world, the_mail(world))} WHERE {these}")

    return harm


def other_amount(content_type: str) -> Harm:
    """One part of the paid order's confirmation has another amount."""

    @contextmanager
    def harm(world: World) -> Iterator[None]:
        with simulator(world.stack, "mailsink", "mailbox.sqlite3") as db:
            query = "SELECT n, raw FROM sources JOIN mails USING (n) WHERE message_id = ?"
            number, source = db.execute(query, (the_mail(world),)).fetchone()
            message = message_from_bytes(source, policy=policy.SMTP)
            (part,) = (part for part in message.walk() if part.get_content_type() == content_type)
            part.set_content(part.get_content().replace("219.00", "21.90"), subtype=part.get_content_subtype())
            db.execute("UPDATE sources SET raw = ? WHERE n = ?", (message.as_bytes(), number))
            yield
            db.execute("UPDATE sources SET raw = ? WHERE n = ?", (source, number))

    return harm


def copied_mail(world: World) -> AbstractContextManager[None]:
    """The mail arrives once more."""
    return mail_copied(world.stack, confirmation(world.paid), "demo@mail.example")


def the_mail(world: World) -> str:
    """The Message-ID of the paid order's confirmation."""
    return confirmation(world.paid)


def paid(world: World) -> UUID:
    """The order that was simply paid."""
    return world.paid


def declined(world: World) -> UUID:
    """The order whose card was declined."""
    return world.declined


def refunded(world: World) -> UUID:
    """The order that was paid, then cancelled."""
    return world.refunded


CHEAP = "(SELECT jsonb_agg(item || '{\"unit_price_cents\": 1}') FROM jsonb_array_elements(items) AS item)"
CONFIRMED = "subject = '{0.paid}' AND type = 'order.confirmed.v1'"
CAPTURED = "subject = '{0.refunded}' AND type = 'payment.captured.v1'"
KEY = "command_id = '{0.paid}'"
ANSWER = "convert_from(body, 'UTF8') LIKE '%{0.paid}%'"
STRANGER = "00000000-0000-7000-8000-000000000000"

DAMAGES = {
    "stock": Damage(
        row("orders", "stock", "sku = 'qs-test-concert-floor'", "sold = sold + 1, available = available - 1"),
        {4},
        lambda _: "qs-test-concert-floor",
    ),
    "stock raised": Damage(
        row("orders", "stock", "sku = 'qs-test-concert-floor'", "stocked = stocked + 1, available = available + 1"),
        {4},
        lambda _: "qs-test-concert-floor",
    ),
    "order's total": Damage(
        row("orders", "orders", "id = '{0.paid}'", "total_cents = total_cents + 1"), {1, 3, 13, 14, 16}, paid
    ),
    "order's prices": Damage(row("orders", "orders", "id = '{0.paid}'", f"items = {CHEAP}"), {13, 14}, paid),
    "order's address": Damage(
        row("orders", "orders", "id = '{0.paid}'", "email = 'a@mail.example'"), {1, 14, 16}, paid
    ),
    "order's expiry": Damage(
        row("orders", "orders", "id = '{0.paid}'", "expires_at = expires_at + interval '1 s'"), {1, 14, 16}, paid
    ),
    "cancel forgotten": Damage(
        row("orders", "orders", "id = '{0.refunded}'", "status = 'confirmed', reason = NULL"),
        {3, 4, 5, 12, 14, 15, 16},
        refunded,
    ),
    "cancelled early": Damage(
        row("orders", "orders", "id = '{0.declined}'", "reason = 'expired'"), {5, 12, 14, 16}, declined
    ),
    "cancelled unasked": Damage(
        row("orders", "orders", "id = '{0.declined}'", "reason = 'customer_request'"), {5, 12, 14, 16}, declined
    ),
    "cancelled by nameless staff": Damage(
        row("orders", "orders", "id = '{0.declined}'", "reason = 'staff_request'"), {5, 12, 14, 16}, declined
    ),
    "cancelled on a whim": Damage(
        row("orders", "orders", "id = '{0.declined}'", "reason = 'whim'"), {5, 12, 14, 16}, declined
    ),
    "declined somebody else": Damage(
        provider("key = 'nobody'", "key = '{0.declined}'", where="key = '{0.declined}'"), {15}, lambda _: "nobody"
    ),
    "another card": Damage(provider("payment_token = 'tok_slow'", "payment_token = 'tok_ok'"), {15}, paid),
    "another charge": Damage(
        provider("amount_cents = amount_cents - 1", "amount_cents = amount_cents + 1"), {15}, paid
    ),
    "refund of a paid order": Damage(provider("command = 'refund'", "command = 'charge'"), {15}, paid),
    "asked for nobody": Damage(provider("key = 'stranger'", "key = '{0.paid}'"), {15}, lambda _: "stranger"),
    "order's status": Damage(
        row("orders", "orders", "id = '{0.paid}'", "status = 'cancelled', reason = 'expired'"), {3, 4, 5, 12, 16}, paid
    ),
    "order pending": Damage(
        row("orders", "orders", "id = '{0.paid}'", "status = 'pending', expires_at = 'infinity'"),
        {0, 1, 2, 4, 5, 14, 16},
        paid,
    ),
    "order lost": Damage(row("orders", "orders", "id = '{0.paid}'", "deleted"), {1, 3, 4, 5, 10, 15}, paid),
    "payment's status": Damage(
        row("payments", "payments", "id = '{0.refunded}'", "status = 'captured'"), {3, 5, 16}, refunded
    ),
    "payment lost": Damage(row("payments", "payments", "id = '{0.paid}'", "deleted"), {3, 10}, paid),
    "ledger line lost": Damage(
        provider("key = 'x'", "key = '{0.refunded}'", "ledger", "key = '{0.refunded}' AND kind = 'refund'"),
        {3, 12},
        refunded,
    ),
    "ledger amount": Damage(
        provider("amount_cents = amount_cents + 1", "amount_cents = amount_cents - 1", "ledger"), {3, 13}, paid
    ),
    "notification lost": Damage(
        row("notifications", "notifications", "order_id = '{0.paid}'", "deleted"), {5, 10}, paid
    ),
    "notification without reason": Damage(
        row("notifications", "notifications", "order_id = '{0.unmailable}'", "reason = 'because'"),
        {5, 16},
        lambda world: world.unmailable,
    ),
    "refusal lost": Damage(
        mailbox("recipient = 'x'", f"recipient = '{UNMAILABLE}'", "log", f"recipient = '{UNMAILABLE}'"),
        {5},
        lambda world: world.unmailable,
    ),
    "mail lost": Damage(mailbox("message_id = 'x'", "message_id = '{1}'"), {5}, the_mail),
    "mail to another": Damage(
        mailbox(
            "addresses = replace(addresses, 'demo@', 'other@')", "addresses = replace(addresses, 'other@', 'demo@')"
        ),
        {5},
        the_mail,
    ),
    "mail over another amount": Damage(other_amount("text/plain"), {5}, the_mail),
    "mail's HTML over another amount": Damage(other_amount("text/html"), {5}, the_mail),
    "mail about another order": Damage(
        mailbox("subject = replace(subject, '{0.paid}', 'x')", "subject = replace(subject, 'x', '{0.paid}')"),
        {5},
        the_mail,
    ),
    "mail of another kind": Damage(
        mailbox("subject = replace(subject, 'confirmed', 'gone')", "subject = replace(subject, 'gone', 'confirmed')"),
        {5},
        the_mail,
    ),
    "mail copied": Damage(copied_mail, {5}, the_mail),
    "inbox": Damage(row("notifications", "inbox", CONFIRMED, "deleted"), {10}, paid),
    "inbox order": Damage(row("orders", "inbox", CAPTURED, "sequence = 9"), {7}, refunded),
    "outbox": Damage(row("orders", "outbox", CONFIRMED, "deleted"), {10, 16}, paid),
    "event's amount": Damage(
        row("orders", "outbox", CONFIRMED, "data = jsonb_set(data, '{total_cents}', '1')"), {16}, paid
    ),
    "event's partition": Damage(row("orders", "outbox", CONFIRMED, "shard = 1 - shard"), {16}, paid),
    "charge never asked for": Damage(row("payments", "effects", "subject = '{0.paid}'", "deleted"), {16}, paid),
    "effect": Damage(
        row("payments", "effects", "subject = '{0.paid}'", "done_at = NULL, leased_until = 'infinity'"), {0, 6}, paid
    ),
    "parked": Damage(
        added("payments", "parked", "id, source, type, body, reason", "'{0.paid}', 'x', 'x', '', 'x'", "source = 'x'"),
        {6},
        paid,
    ),
    "quarantine": Damage(added("payments", "quarantine", "subject", "'{0.paid}'", "subject = '{0.paid}'"), {6}, paid),
    "key lost": Damage(row("orders", "idempotency", KEY, "deleted"), {1}, paid),
    "key's order": Damage(row("orders", "idempotency", ANSWER, f"command_id = '{STRANGER}'"), {1}, paid),
    "key's answer": Damage(row("orders", "idempotency", KEY, "body = '{{}}'"), {1}, paid),
}


async def test_a_stack_at_rest_keeps_every_promise(world: World) -> None:
    report = await world.check()
    assert report.ok, "\n".join(report.lines)


async def test_a_webhook_in_an_inbox_is_no_event(world: World) -> None:
    before = await world.check()
    values = f"'{uuid7()}', '{SOURCE}order', 'order.placed.v1', '{world.paid}', 0, 3"
    columns, where = "id, source, type, subject, sequence, seen", f"source = '{SOURCE}order'"
    with added("orders", "inbox", columns, values, where)(world):
        report = await world.check()
    assert report.ok, "\n".join(report.lines)
    assert [report.of(number).counts for number in (0, 7, 10)] == [before.of(number).counts for number in (0, 7, 10)]


@pytest.mark.parametrize("damage", DAMAGES.values(), ids=DAMAGES.keys())
async def test_a_damaged_row_is_named(world: World, damage: Damage) -> None:
    with damage.harm(world):
        report = await world.check(wait_seconds=2)
    found = "\n".join(report.lines)
    assert red(report) == damage.breaks, found
    assert str(damage.names(world)) in found


@pytest.mark.parametrize(("name", "number"), [("parked", 6), ("inbox order", 7)])
async def test_what_is_parked_or_came_late_can_be_explained(world: World, name: str, number: int) -> None:
    with DAMAGES[name].harm(world):
        report = await world.check(explained=str(DAMAGES[name].names(world)))
    assert report.ok, "\n".join(report.lines)
    assert report.of(number).counts["explained"] == 1


async def test_nothing_explains_money_that_the_provider_keeps(world: World) -> None:
    with provider("kind = 'void'", "kind = 'refund'", "ledger", "key = '{0.refunded}' AND kind = 'refund'")(world):
        report = await world.check(explained=str(world.refunded))
    assert red(report) == {3}, "\n".join(report.lines)
    assert [*report.of(3).findings.values()] == [[str(world.refunded)]]


@pytest.mark.slow
async def test_the_report_does_not_depend_on_the_slices(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    with ExitStack() as damaged:
        for name in ("key's order", "mail about another order", "ledger line lost", "refusal lost", "cancelled early"):
            damaged.enter_context(DAMAGES[name].harm(world))
        at_once = await world.check(explained=STRANGER)
        monkeypatch.setattr(facts, "SLICE", 1)
        monkeypatch.setattr(facts, "ROWS_PER_ORDER", 1)
        sliced = await world.check(explained=STRANGER)
    assert red(sliced) >= {1, 3, 5, 12}
    # The replica is not checked in slices, and its count includes rows that expire meanwhile.
    first, second = (
        [one for one in each.document["invariants"][1:] if one["name"] != "replica"] for each in (at_once, sliced)
    )
    assert second == first


async def test_a_mail_that_arrives_between_two_pages_doubles_no_other(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(outside, "PAGE", 2)
    with ExitStack() as arrived:

        async def ask(client: aiohttp.ClientSession, method: str, url: str, *body: Any, **query: int) -> Any:
            page = await http.ask(client, method, url, *body, **query)
            if query.get("start") == 0:
                arrived.enter_context(mail_copied(world.stack, "late@mail.example", "somebody@mail.example"))
            return page

        monkeypatch.setattr(outside, "ask", ask)
        report = await world.check()
    assert report.ok, "\n".join(report.lines)


async def test_repaired_everything_is_as_before(world: World) -> None:
    report = await world.check()
    assert report.ok, "\n".join(report.lines)

"""A stack at rest, with an order of every kind, and how one row of theirs is damaged and repaired again."""
# ruff: noqa: S608  the statements are the tests' own

import smtplib
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from email.message import EmailMessage
from pathlib import Path
from uuid import UUID, uuid5

from quicksand.clients.addresses import Addresses
from quicksand.runtimes.native import NativeStack
from quicksand.verify import checks
from quicksand.verify.bounds import UNBOUNDED, Bounds
from quicksand.verify.report import Report
from shop.history import client_record
from shop.invariants.mails import message_id

UNMAILABLE = "refused-for-good@mail.example"  # the mail sink refuses whoever is called so


@dataclass(frozen=True)
class World:
    """A stack at rest, what was ordered there, and the record of what the clients were told."""

    stack: NativeStack
    addresses: Addresses
    record: Path
    paid: UUID
    declined: UUID
    voided: UUID
    refunded: UUID
    unmailable: UUID

    async def check(
        self,
        wait_seconds: float = 20,
        record: client_record.Record | None = None,
        explained: str = "",
        bounds: Bounds = UNBOUNDED,
    ) -> Report:
        """What `verify` says."""
        record = client_record.read(self.record) if record is None else record
        return await checks.run(self.addresses, record, wait_seconds=wait_seconds, explained={explained}, bounds=bounds)


# What can be written into a table: all columns but the generated ones.
COLUMNS = """
    SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
    WHERE attrelid = '{table}'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
"""


@contextmanager
def harmed(stack: NativeStack, name: str, table: str, where: str, harm: str) -> Iterator[None]:
    """One row is changed or deleted by `harm`, and is as it was after the block."""
    row = stack.sql(f"SELECT row_to_json(t) FROM {table} AS t WHERE {where}", name)
    assert row.count("\n") == 0, f"not one row: {row}"
    assert row, f"no row of {table} where {where}"
    stack.sql(harm, name)
    try:
        yield
    finally:
        columns = stack.sql(COLUMNS.format(table=table), name)
        restore = f"SELECT {columns} FROM json_populate_record(NULL::{table}, $json${row}$json$)"
        insert = f"INSERT INTO {table} ({columns}) OVERRIDING SYSTEM VALUE {restore}"
        stack.sql(f"DELETE FROM {table} WHERE {where}; {insert}", name)


@contextmanager
def mail_copied(stack: NativeStack, sent_as: str, recipient: str) -> Iterator[None]:
    """A mail arrives at the mail server once more."""
    mail = EmailMessage()
    mail["From"], mail["To"], mail["Message-ID"] = "a@mail.example", recipient, f"<{sent_as}>"
    with smtplib.SMTP("127.0.0.1", stack.ports["mailsink-smtp"]) as server:
        server.send_message(mail)
    try:
        yield
    finally:
        with simulator(stack, "mailsink", "mailbox.sqlite3") as mailbox:
            mailbox.execute("PRAGMA foreign_keys = ON")
            mailbox.execute("DELETE FROM mails WHERE message_id = ? AND sender = ?", (sent_as, mail["From"]))


@contextmanager
def charged_again(stack: NativeStack, order: UUID) -> Iterator[str]:
    """The provider has captured an order's amount once more, under the key that this gives."""
    key = f"{order}-again"
    with simulator(stack, "provider", "ledger.sqlite3") as db:
        copy = "INSERT INTO ledger (key, kind, amount_cents, currency, at) SELECT ?, kind, amount_cents, currency, ?"
        now = datetime.now(UTC).isoformat(timespec="milliseconds")
        assert db.execute(f"{copy} FROM ledger WHERE key = ? AND kind = 'capture'", (key, now, str(order))).rowcount
        try:
            yield key
        finally:
            db.execute("DELETE FROM ledger WHERE key = ?", (key,))


@contextmanager
def simulator(stack: NativeStack, name: str, file: str) -> Iterator[sqlite3.Connection]:
    """A simulator's own database, opened behind its back."""
    db = sqlite3.connect(stack.layout.data(name) / file, timeout=5, isolation_level=None, check_same_thread=False)
    try:
        yield db
    finally:
        db.close()


def red(report: Report) -> set[int]:
    """The invariants that do not hold."""
    return {result.number for result in report.results if not result.ok}


def confirmation(order: UUID) -> str:
    """The Message-ID of a paid order's confirmation."""
    return message_id(uuid5(order, "order_confirmed"))

"""The SQLite store of emails. A stored email survives a kill -9. Emails with the same Message-ID are all kept.

The store also logs the SMTP replies after which a sender cannot assume delivery: rejections, and acceptances that the
sender may not have read. `quicksand verify` uses that log to confirm rejections, and to explain duplicate emails.
"""

import asyncio
import json
import sqlite3
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from mailsink.mail import summarise
from mailsink.search import Filter
from simulator import Store, timestamp

SCHEMA = """
CREATE TABLE IF NOT EXISTS mails (
    n INTEGER PRIMARY KEY AUTOINCREMENT, message_id TEXT NOT NULL, subject TEXT NOT NULL, addresses TEXT NOT NULL,
    sender TEXT NOT NULL, size INTEGER NOT NULL, received_at TEXT NOT NULL, read INTEGER NOT NULL DEFAULT 0,
    snippet TEXT
) STRICT;
CREATE INDEX IF NOT EXISTS by_message_id ON mails (message_id);
CREATE TABLE IF NOT EXISTS sources (n INTEGER PRIMARY KEY REFERENCES mails ON DELETE CASCADE, raw BLOB NOT NULL) STRICT;
CREATE TABLE IF NOT EXISTS log (
    n INTEGER PRIMARY KEY AUTOINCREMENT, command TEXT NOT NULL, sender TEXT NOT NULL, recipient TEXT NOT NULL,
    message_id TEXT NOT NULL, reply TEXT NOT NULL, heard INTEGER NOT NULL, at TEXT NOT NULL
) STRICT;
"""
INSERT_MAIL = """
    INSERT INTO mails (message_id, subject, addresses, sender, size, received_at, snippet) VALUES (?, ?, ?, ?, ?, ?, ?)
"""
# "A" follows "@" in ASCII, so the range selects all Message-IDs that begin with `<value>@`, and can use the index.
OF_LOCAL_PARTS = """
    SELECT mails.*, raw FROM json_each(?) AS wanted
    CROSS JOIN mails ON message_id >= wanted.value || '@' AND message_id < wanted.value || 'A'
    LEFT JOIN sources USING (n) ORDER BY n DESC
"""
LOG = "INSERT INTO log VALUES (NULL, ?, ?, ?, ?, ?, ?, ?)"

Row = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Reply:
    """A reply to MAIL, RCPT or DATA. `heard` is false if the sender may not have read the reply."""

    command: str
    text: str
    sender: str
    recipient: str = ""
    message_id: str = ""
    heard: bool = True

    def write(self, db: sqlite3.Connection) -> int:
        """Insert the reply into the log, and return its row number."""
        values = (self.command, self.sender, self.recipient, self.message_id, self.text, int(self.heard), timestamp())
        return db.execute(LOG, values).lastrowid or 0


class Mailbox(Store):
    """The emails and the reply log. Emails are numbered in order of arrival."""

    name = "mailbox"
    schema = SCHEMA

    async def store(self, sender: str, recipients: list[str], raw: bytes) -> int:
        """Store an email, and return its number once it is durable. Raises `StoreError` if it was not stored."""
        summary = summarise(raw, recipients)
        addresses = json.dumps(summary.addresses, ensure_ascii=False)
        row = (summary.message_id, summary.subject, addresses, sender, len(raw), timestamp(), summary.snippet)

        def write(db: sqlite3.Connection) -> int:
            number = db.execute(INSERT_MAIL, row).lastrowid
            db.execute("INSERT INTO sources VALUES (?, ?)", (number, raw))
            return number or 0

        return await self.write(write)

    def log(self, reply: Reply) -> asyncio.Future[int]:
        """Log a reply, even if the caller does not wait. The returned future completes once the entry is durable."""
        return self.write(reply.write)

    def replies(self, after: int, limit: int) -> list[Row]:
        """At most `limit` of the logged replies with numbers above `after`, oldest first."""
        return [{**row, "heard": bool(row["heard"])} for row in self.numbered("log", after, limit)]

    async def delete(self, numbers: Sequence[int] | None = None) -> int:
        """Delete these emails, or by default all emails and the log. Return the number of deleted emails."""
        if numbers is None:
            return await self.write(_delete_all)
        rows = [(number,) for number in numbers]
        return await self.write(lambda db: db.executemany("DELETE FROM mails WHERE n = ?", rows).rowcount)

    async def mark_read(self, number: int) -> None:
        await self.write(lambda db: db.execute("UPDATE mails SET read = 1 WHERE n = ?", (number,)).rowcount)

    def count(self, where: Filter) -> tuple[int, int]:
        """Return the number of matching emails, and the number of unread ones among them."""
        query = f"SELECT count(*), count(*) - coalesce(sum(read), 0) FROM mails WHERE {where.sql}"  # noqa: S608  fixed SQL
        total, unread = self.reader.execute(query, where.values).fetchone()
        return total, unread

    def page(self, where: Filter, start: int, limit: int) -> list[Row]:
        """Return up to `limit` matching emails, newest first, skipping the first `start`."""
        query = f"SELECT * FROM mails WHERE {where.sql} ORDER BY n DESC LIMIT ? OFFSET ?"  # noqa: S608  fixed SQL
        return [dict(row) for row in self.reader.execute(query, (*where.values, limit, start))]

    def sources(self, first: int, last: int, limit: int) -> dict[int, bytes]:
        """Return up to `limit` raw emails with numbers from `first` to `last`."""
        query = "SELECT n, raw FROM sources WHERE n BETWEEN ? AND ? ORDER BY n LIMIT ?"
        return {number: bytes(raw) for number, raw in self.reader.execute(query, (first, last, limit))}

    def with_local_parts(self, local_parts: Sequence[str]) -> list[Row]:
        """Return the emails whose Message-ID before the `@` is in `local_parts`, newest first, with `raw` text."""
        return [dict(row) for row in self.reader.execute(OF_LOCAL_PARTS, (json.dumps(sorted({*local_parts})),))]

    def source(self, number: int) -> bytes:
        """Return the raw email."""
        (raw,) = self.reader.execute("SELECT raw FROM sources WHERE n = ?", (number,)).fetchone()
        return bytes(raw)


def _delete_all(db: sqlite3.Connection) -> int:
    db.execute("DELETE FROM log")
    return db.execute("DELETE FROM mails").rowcount

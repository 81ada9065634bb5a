"""The provider's SQLite store. A change is atomic, and survives a kill -9 once `record` has returned.

Besides the ledger, the store logs each of the merchant's requests with its response. From that log, `quicksand
verify` can tell whether the provider failed, declined, or never got the request. A webhook is stored in the same
transaction as the change that it reports, and is kept until it is delivered.
"""

import json
import sqlite3
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field, fields
from datetime import date
from operator import attrgetter
from secrets import token_hex
from typing import Any, Literal

from provider.charges import BY_HAND, Charge, Outcome, Part, Status, Step
from provider.problems import Problem
from simulator import Store, StoreError, timestamp

SCHEMA = """
CREATE TABLE IF NOT EXISTS charges (
    key TEXT PRIMARY KEY, status TEXT NOT NULL, amount_cents INTEGER NOT NULL,
    currency TEXT, decline_reason TEXT, fingerprint TEXT,
    id TEXT, card TEXT, failed_refunds INTEGER, refund_due REAL, refund_fails INTEGER, changed_at TEXT,
    card_to_save TEXT, parts TEXT, dispute TEXT, held_cents INTEGER, held_until REAL
) STRICT, WITHOUT ROWID;
CREATE UNIQUE INDEX IF NOT EXISTS challenged ON charges (id) WHERE card = 'tok_3ds';
CREATE INDEX IF NOT EXISTS pending_refunds ON charges (refund_due) WHERE refund_due IS NOT NULL;
CREATE INDEX IF NOT EXISTS with_parts ON charges (key) WHERE parts IS NOT NULL;
CREATE INDEX IF NOT EXISTS holds ON charges (key) WHERE status = 'authorized';
CREATE TABLE IF NOT EXISTS webhooks (
    n INTEGER PRIMARY KEY, id TEXT NOT NULL, body BLOB NOT NULL, due REAL NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS ledger (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, kind TEXT NOT NULL,
    amount_cents INTEGER NOT NULL, currency TEXT, at TEXT NOT NULL, part TEXT
) STRICT;
CREATE UNIQUE INDEX IF NOT EXISTS each_move_once ON ledger (key, kind, coalesce(part, ''));
DROP INDEX IF EXISTS each_kind_once_per_key;
CREATE INDEX IF NOT EXISTS by_day ON ledger (substr(at, 1, 10), n);
CREATE TABLE IF NOT EXISTS requests (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, command TEXT NOT NULL, amount_cents INTEGER NOT NULL, currency TEXT,
    payment_token TEXT, status INTEGER NOT NULL, outcome TEXT NOT NULL, fault TEXT, seconds REAL NOT NULL,
    at TEXT NOT NULL
) STRICT;
CREATE INDEX IF NOT EXISTS requests_by_key ON requests (key);
"""
FIND = "SELECT * FROM charges WHERE key = ?"
CHALLENGED = "SELECT * FROM charges WHERE id = ? AND card = 'tok_3ds'"
PENDING_REFUNDS = """
    SELECT * FROM charges WHERE refund_due IS NOT NULL UNION SELECT * FROM charges WHERE parts IS NOT NULL
"""
COLUMNS = [column.name for column in fields(Charge) if column.name != "parts"]
SAVE = f"INSERT OR REPLACE INTO charges ({', '.join(COLUMNS)}, parts, changed_at) VALUES ({'?, ' * len(COLUMNS)}?, ?)"  # noqa: S608  our own names
CHARGES = """
    SELECT key, id, status, coalesce(failed_refunds, 0) AS failed_refunds, changed_at,
           (SELECT at FROM ledger WHERE key = charges.key AND kind IN ('capture', 'decline')) AS decided_at
    FROM charges WHERE {} ORDER BY key LIMIT ?
"""
OF_KEYS = "key IN (SELECT value FROM json_each(?))"
ENQUEUE = "INSERT INTO webhooks VALUES (NULL, ?, ?, ?) RETURNING *"
APPEND = "INSERT INTO ledger VALUES (NULL, ?, ?, ?, ?, ?, ?)"
LOG = "INSERT INTO requests VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
PAGE_OF_DAY = "SELECT * FROM ledger WHERE substr(at, 1, 10) = ? AND n > ? ORDER BY n LIMIT ?"
LAST = "SELECT coalesce(max(n), 0) FROM requests"
AS_ROW = attrgetter(*COLUMNS)


@dataclass(frozen=True, slots=True)
class LoggedRequest:
    """A merchant's request, for the log. `fault` names the injected fault or test token that affected the request."""

    key: str
    command: Literal["charge", "capture", "void", "refund"]
    amount_cents: int = 0
    currency: str | None = None
    payment_token: str | None = None
    fault: str | None = None
    started: float = field(default_factory=time.monotonic)

    def write(self, db: sqlite3.Connection, at: str, status: int, outcome: str) -> None:
        """Log the request with the HTTP status of its response. `outcome` is the charge's status afterwards."""
        sent = (self.key, self.command, self.amount_cents, self.currency, self.payment_token)
        db.execute(LOG, (*sent, status, outcome, self.fault, round(time.monotonic() - self.started, 4), at))


@dataclass(frozen=True, slots=True)
class Webhook:
    """One delivery, to be sent at the Unix time `due`. A duplicate has the same `id` and `body`."""

    n: int
    id: str
    body: bytes
    due: float


class Ledger(Store):
    """The charges by key, the append-only ledger of their entries, the request log, and the pending webhooks."""

    name = "ledger"
    schema = SCHEMA

    async def record(self, key: str, step: Step, logged: LoggedRequest | None = None) -> Outcome:
        """Apply a step (a state transition) to a charge, and log the request. Return once both are durable.

        Raises `Problem` if the step is rejected or cannot be written.
        """
        return await self._commit(lambda db: _apply_step(db, key, step, logged))

    async def record_and_notify(self, key: str, step: Step, delays: list[float]) -> tuple[Outcome, list[Webhook]]:
        """Like `record`. If the charge changes, store a delivery of its webhook for each delay, in seconds."""

        def change(db: sqlite3.Connection) -> tuple[Outcome, list[Webhook]] | Problem:
            outcome = _apply_step(db, key, step, None)
            if isinstance(outcome, Problem):
                return outcome
            return outcome, _enqueue(db, outcome, delays) if outcome.changed else []

        return await self._commit(change)

    async def delete_webhook(self, webhook: Webhook) -> None:
        """Delete a delivery. Raises `StoreError`."""
        await self.write(lambda db: db.execute("DELETE FROM webhooks WHERE n = ?", (webhook.n,)).rowcount)

    async def log_rejection(self, logged: LoggedRequest, rejection: Problem) -> None:
        """Log a request that was rejected before it reached the state machine. Return once the entry is durable."""

        def reject(_: Charge) -> Outcome:
            raise rejection

        try:
            await self.record(logged.key, reject, logged)
        except Problem as problem:
            if problem is not rejection:  # the log could not be written
                raise

    def find(self, key: str) -> Charge | None:
        """Return the charge's committed state."""
        return _find(self.reader, key)

    def find_challenged(self, charge_id: str) -> Charge | None:
        """Return the charge with this id, if its card needs the customer's confirmation (3-D Secure)."""
        row = self.reader.execute(CHALLENGED, (charge_id,)).fetchone()
        return None if row is None else _charge(row)

    def pending_refunds(self) -> list[Charge]:
        """Return the charges that may have a pending refund, full or partial."""
        return [_charge(row) for row in self.reader.execute(PENDING_REFUNDS)]

    def holds(self) -> list[Charge]:
        return [_charge(row) for row in self.reader.execute("SELECT * FROM charges WHERE status = 'authorized'")]

    def webhooks(self) -> list[Webhook]:
        """The deliveries that have not succeeded yet."""
        return [Webhook(*row) for row in self.reader.execute("SELECT * FROM webhooks ORDER BY n")]

    def page(self, after: int, limit: int, day: date | None = None) -> list[dict[str, Any]]:
        """Return up to `limit` entries with numbers above `after`, oldest first. `day` selects one UTC day."""
        if day is None:
            return self.numbered("ledger", after, limit)
        return [dict(row) for row in self.reader.execute(PAGE_OF_DAY, (day.isoformat(), after, limit))]

    def charges(self, after: str, limit: int) -> list[dict[str, Any]]:
        """At most `limit` charges with keys above `after`, by key."""
        return [dict(row) for row in self.reader.execute(CHARGES.format("key > ?"), (after, limit))]

    def search(self, keys: list[str]) -> dict[str, list[dict[str, Any]]]:
        """Return the entries, requests and charges of these keys, at a cost independent of the ledger's size."""
        wanted = json.dumps(keys)
        found = {
            "entries": self.reader.execute(f"SELECT * FROM ledger WHERE {OF_KEYS} ORDER BY n", (wanted,)),  # noqa: S608  a constant
            "requests": self.reader.execute(f"SELECT * FROM requests WHERE {OF_KEYS} ORDER BY n", (wanted,)),  # noqa: S608  a constant
            "charges": self.reader.execute(CHARGES.format(OF_KEYS), (wanted, len(keys))),
        }
        return {name: [dict(row) for row in rows] for name, rows in found.items()}

    def requests(self, after: int, limit: int) -> list[dict[str, Any]]:
        """Return up to `limit` logged requests with numbers above `after`. A negative `after` counts from the end."""
        start = after if after >= 0 else self.reader.execute(LAST).fetchone()[0] + after
        return self.numbered("requests", start, limit)

    async def _commit[T](self, change: Callable[[sqlite3.Connection], T | Problem]) -> T:
        """Commit `change`, which must return a `Problem` instead of raising it, or the whole batch would roll back."""
        try:
            result = await self.write(change)
        except StoreError as error:
            raise Problem(503, f"nothing was recorded: {error}") from None
        if isinstance(result, Problem):
            raise result
        return result


def _apply_step(db: sqlite3.Connection, key: str, step: Step, logged: LoggedRequest | None) -> Outcome | Problem:
    """Apply the step and store its outcome. The request is logged even if the step rejects it."""
    at = timestamp()
    charge = _find(db, key) or Charge(key)
    try:
        result: Outcome | Problem = step(charge)
    except Problem as problem:
        result = problem
    if isinstance(result, Outcome) and result.changed:
        _write(db, result, at)
    if logged is not None:
        status, after = (result.status, charge) if isinstance(result, Problem) else (result.http_status, result.charge)
        logged.write(db, at, status, after.status)
    return result


def _find(db: sqlite3.Connection, key: str) -> Charge | None:
    row = db.execute(FIND, (key,)).fetchone()
    return None if row is None else _charge(row)


def _charge(row: sqlite3.Row) -> Charge:
    """Build a charge from its row. Columns that an older release lacked are NULL."""
    refunds = {"failed_refunds": row["failed_refunds"] or 0, "refund_fails": bool(row["refund_fails"])}
    stored = {name: row[name] for name in COLUMNS}
    parts = tuple(Part(**part) for part in json.loads(row["parts"])) if row["parts"] else ()
    return Charge(**{**stored, **refunds, "status": Status(row["status"]), "parts": parts})


def _enqueue(db: sqlite3.Connection, outcome: Outcome, delays: list[float]) -> list[Webhook]:
    charge, is_by_hand = outcome.charge, any(part.key.startswith(BY_HAND) for part in outcome.parts)
    type_ = "charge.dispute.updated" if outcome.is_dispute else "charge.refunded" if is_by_hand else "charge.updated"
    data = {"key": charge.key, "id": charge.id, "status": charge.status}
    message = f"msg_{token_hex(12)}", json.dumps({"type": type_, "timestamp": timestamp(), "data": data}).encode()
    return [Webhook(*row) for delay in delays for row in db.execute(ENQUEUE, (*message, time.time() + delay))]


def _write(db: sqlite3.Connection, outcome: Outcome, at: str) -> None:
    charge = outcome.charge
    parts = json.dumps([asdict(part) for part in charge.parts]) if charge.parts else None
    db.execute(SAVE, (*AS_ROW(charge), parts, at))
    for entry, amount_cents, part in outcome.lines():
        db.execute(APPEND, (charge.key, entry, amount_cents, charge.currency, at, part))

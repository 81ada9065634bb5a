"""A consumer whose handler does what an event's word says, so that a test can choose what goes wrong."""

import asyncio
from collections import Counter
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from chassis_kit import Noted, Sql, Thing, cancelled, contract_of, envelope
from sqlalchemy import text

from chassis.data import ParkError, Write
from chassis.data.database import Database, Transaction
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.events import Envelope

BROKEN = "DO $$ BEGIN RAISE EXCEPTION 'on purpose' USING ERRCODE = '40P01'; END $$"
NOTE = """
    INSERT INTO notes (subject, word, once) SELECT subject, word, CASE word WHEN 'once' THEN 'x' END
    FROM unnest(CAST(:note_subject AS uuid[]), CAST(:note_word AS text[])) AS given (subject, word)
"""


class Listening:
    """The consumer and what it did. A word is noted, unless it is one of those in `_act`."""

    def __init__(self, vhost: str) -> None:
        self.consumer = Consumer(contract_of(vhost), Thing, timeout_seconds=300)
        self.consumer.on(Noted)(self._handle)
        self.calls: Counter[str] = Counter()
        self.go_on = asyncio.Event()
        self.transient_failures = 0
        self.repaired = False  # then 'raise', 'sql' and 'sleep' are noted, too
        self.broken: Exception | None = None  # what every event fails with
        self.error: Exception = LookupError("no such thing")

    async def process(self, database: Database, envelopes: Sequence[Envelope]) -> None:
        """Handle these events as the worker does."""
        await Processor(self.consumer, database).process(envelopes)

    async def _handle(self, event: Noted, transaction: Transaction) -> None:
        self.calls[event.word] += 1
        await self._act(event, transaction)

        async def note(_: Transaction) -> Write:
            return Write("note", NOTE, {"subject": [event.subject], "word": [event.word]})

        transaction.defer(note)  # without the session, so that events share a batch

    async def _act(self, event: Noted, transaction: Transaction) -> None:
        if self.broken is not None:
            raise self.broken
        match event.word:
            case "raise" if not self.repaired:
                await transaction.access.fetch(text(NOTE), {"note_subject": [event.subject], "note_word": ["half"]})
                raise self.error
            case "sql" if not self.repaired:
                await transaction.execute(
                    text("SELECT FROM things WHERE id = label")
                )  # 42883, as for a missing function
            case "sleep" if not self.repaired:
                await transaction.execute(text("SELECT pg_sleep(300)"))
            case "cancelled":
                await cancelled()
            case "park":
                raise ParkError("impossible")
            case "wait":
                await self.go_on.wait()
            case "transient" if self.calls["transient"] <= self.transient_failures:
                await transaction.access.fetch(text(BROKEN), {})


def said(*words: str, subject: UUID | None = None) -> list[Envelope]:
    """Events with these words, each of an order of its own or all of this one."""
    return [envelope(subject, word, sequence=number) for number, word in enumerate(words, 1)]


async def noted(sql: Sql) -> list[str]:
    """What handlers have done, in order."""
    return [row["word"] for row in await sql.fetch("SELECT word FROM notes ORDER BY id")]


async def parked(sql: Sql) -> list[tuple[Any, str]]:
    """What is parked, in order: id and reason."""
    return [(row["id"], row["reason"]) for row in await sql.fetch("SELECT id, reason FROM parked ORDER BY position")]

"""Locks rows that many transactions change, so that one row that stays locked blocks only the work that needs it.

Commands and events share transactions, so one wait for a row lock delays all of them. The lock timeout is therefore
short. After a timeout the transaction is retried, and this process stops waiting for the rows involved, the *suspects*.
The process locks a suspect only if the row is free, and otherwise reports the row as locked. A row stops being a
suspect once this process has locked it, or another transaction has changed it. This is a circuit breaker per row.
"""

import time
from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Row
from sqlalchemy.exc import DBAPIError

from chassis.data import metrics
from chassis.data.aggregate import Base
from chassis.data.errors import RowLockedError, lock_timed_out
from chassis.data.orm.rows import LOCK_SECONDS, lock, lock_free
from chassis.data.transaction import Transaction


@dataclass
class LockedRow:
    """The monotonic times at which a row was first and last found locked, and the row's last known values."""

    first: float
    last: float
    row: Row[Any] | None


class HotRows:
    """Locks heavily contended rows of one model, so that a stuck lock blocks only the work that needs its row.

    After a lock timeout, the instance stops waiting for those rows, and reports them as locked until they are free.
    Work that needs such a row is retried for `retry_seconds`, and after that rejected at once. Create one object for
    each model, at module level.
    """

    retry_seconds = 5.0  # how long work that needs a locked row is retried; after that it is rejected at once

    def __init__(self, model: type[Base]) -> None:
        self._model = model
        self._rejections = metrics.ROW_LOCKED_TOTAL.labels(model.__tablename__)
        self._suspects: dict[Any, LockedRow] = {}

    def suspects_any(self, keys: Collection[Any]) -> bool:
        """Whether one of these rows has had a lock timeout, so that a plain UPDATE of it may block."""
        return not self._suspects.keys().isdisjoint(keys)

    async def lock(
        self, transaction: Transaction, keys: Collection[Any]
    ) -> tuple[dict[Any, Row[Any]], dict[Any, RowLockedError]]:
        """Lock rows by primary key until the commit. Returns the locked rows and the errors of stuck rows, by key.

        Raise a stuck row's error in the work that needs the row: the error is a `DomainError` with status 503. A key
        without a row is in neither mapping. The first time that a row is stuck, this method raises Postgres' lock
        timeout, which is transient. The short lock timeout stays in force for the rest of the transaction.
        """
        suspects = [key for key in keys if key in self._suspects]
        rows = await self._lock_waiting(transaction, [key for key in keys if key not in self._suspects])
        if not suspects:
            return rows, {}
        rows |= await lock_free(await transaction.reader(self._model, suspects), self._model, suspects)
        held = await transaction.find(self._model, [key for key in suspects if key not in rows])
        for key in {*suspects} - held.keys():
            self._suspects.pop(key, None)
        return rows, {key: self._error(key, row) for key, row in held.items()}

    async def _lock_waiting(self, transaction: Transaction, keys: Collection[Any]) -> dict[Any, Row[Any]]:
        access = await transaction.reader(self._model, keys)
        try:
            return await lock(access, self._model, keys, LOCK_SECONDS) if keys else {}
        except DBAPIError as error:
            if lock_timed_out(error):
                for key in keys:
                    self._record_locked(key, None)
            raise

    def _record_locked(self, key: Any, row: Row[Any] | None) -> float:
        """Record that the row is locked, and return for how many seconds this process has found it locked."""
        now, known = time.monotonic(), self._suspects.pop(key, None)
        if known and known.row and row and known.row != row:
            return 0  # the row has changed, so it is busy and not stuck: wait for its lock again from now on
        first = now if known is None or now - known.last > self.retry_seconds else known.first
        self._suspects[key] = LockedRow(first, now, row)
        return now - first

    def _error(self, key: Any, row: Row[Any]) -> RowLockedError:
        detail = f"{self._model.__tablename__} of {key} is locked by another transaction; try again"
        if lasting := self._record_locked(key, row) >= self.retry_seconds:
            self._rejections.inc()
        return RowLockedError(detail, lasting=lasting)

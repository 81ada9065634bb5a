"""Commits a batch of independent items, so that an item that fails does not fail or block the others.

The class of an error does not tell whether one item is its cause, or the environment. The place of the error does: a
transaction first does its own bookkeeping, such as writing the inbox, and only then works on the items. An error before
that point is raised. After it, the item that fails is found and set aside.
"""

import sys
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeVar
from uuid import UUID

from chassis.data.aggregate import Aggregate
from chassis.data.database import retrying, transient, unavailable
from chassis.data.errors import lock_timed_out
from chassis.data.orm.rows import LOCK_SECONDS
from chassis.data.transaction import Transaction

ATTEMPTS = 3  # of a batch whose items meet a transient error, such as a deadlock or a lost connection

T = TypeVar("T")


@dataclass
class Progress:
    """How far one transaction has come. The transaction updates it, so that its error can be assigned."""

    lock_seconds: float = LOCK_SECONDS  # how long it may wait for a row lock
    at_items: bool = False  # its own bookkeeping has succeeded
    position: int | None = None  # of the item whose code has failed
    session_seconds: float = 0.0  # that its handlers have needed, if they used the session


class BatchLimit:
    """The size of one boundary's batches, if its handlers lock rows by themselves.

    A batch holds its locks until its commit, and takes them in the sequence of its items. So it can block another
    instance, or deadlock with it, where its items alone would not.
    """

    hold_seconds = LOCK_SECONDS / 5  # the aim for one batch, so that a few instances can queue for a row
    contended_seconds = 10.0  # after a conflict, each item has its own transaction for so long

    def __init__(self) -> None:
        self._items = sys.maxsize
        self._contended_until = 0.0

    @property
    def items(self) -> int:
        return 1 if time.monotonic() < self._contended_until else self._items

    def committed(self, items: int, session_seconds: float) -> None:
        if session_seconds:
            self._items = max(1, int(items * self.hold_seconds / session_seconds))
        elif items >= self._items:
            self._items *= 2

    def conflicted(self) -> None:
        self._contended_until = time.monotonic() + self.contended_seconds


Commit = Callable[[Sequence[T], Progress], Awaitable[None]]
SetAside = Callable[[T, Exception], Awaitable[None]]


async def run_batch(
    transaction: Transaction,
    model: type[Aggregate],
    ids: Mapping[int, UUID],
    handler: Callable[[int], Awaitable[None]],
    progress: Progress,
) -> None:
    """Call the handler with each item's position, as if it had the transaction to itself. Raises the first error.

    `ids` has the row that was locked for each position. If a handler could notice the others, the error has no
    position, so that `isolating` divides the batch.
    """
    for index, (position, id_) in enumerate(ids.items()):
        if index:
            await transaction.end_handler()
        transaction.rows.begin_handler(model, id_)
        began = time.monotonic()
        try:
            async with transaction.atomic():
                await handler(position)
        except Exception:
            if transaction.interference is None:
                progress.position = position
                raise
        if error := transaction.interference:
            raise error
        if transaction.rows.in_session:
            progress.session_seconds += time.monotonic() - began
    transaction.end_batch()


async def isolating(
    items: Sequence[T],
    commit: Commit[T],
    set_aside: SetAside[T],
    *,
    outage_seconds: float | None,
    lock_seconds: float = LOCK_SECONDS,
    limit: BatchLimit | None = None,
) -> None:
    """Commit the items in order, in as few transactions as `limit` allows. Each that fails goes to `set_aside`.

    If the position of a failure is unknown, the batch is bisected. After a lock timeout each half may wait half as
    long, so that finding one locked row takes at most twice `lock_seconds`.

    Raises the errors of the bookkeeping, and of `set_aside`. An unavailable database is retried for `outage_seconds`;
    `None` is no limit.
    """
    while items:
        batch, progress = items[: limit.items if limit else None], Progress(lock_seconds)
        if (error := await _failure(batch, commit, progress, outage_seconds)) is None:
            if limit:
                limit.committed(len(batch), progress.session_seconds)
            items = items[len(batch) :]
            continue
        if limit and len(batch) > 1 and progress.position is not None and lock_timed_out(error):
            limit.conflicted()
            continue
        culprit = 0 if len(batch) == 1 else progress.position
        split = len(batch) // 2 if culprit is None else culprit
        if lock_timed_out(error):
            lock_seconds /= 2
        await isolating(
            items[:split], commit, set_aside, outage_seconds=outage_seconds, lock_seconds=lock_seconds, limit=limit
        )
        if culprit is not None:
            await set_aside(items[culprit], error)
            split += 1
        items = items[split:]


async def _failure(
    items: Sequence[T], commit: Commit[T], progress: Progress, outage_seconds: float | None
) -> Exception | None:
    """Commit the items. Returns the error if it occurred at the items, and raises it otherwise."""
    failures = 0

    def is_retried(error: BaseException) -> bool:
        nonlocal failures
        if not progress.at_items:
            return unavailable(error)
        failures += 1
        return failures < ATTEMPTS and transient(error) and not lock_timed_out(error)

    async def attempt() -> None:
        progress.at_items, progress.position, progress.session_seconds = False, None, 0.0
        await commit(items, progress)

    try:
        try:
            await attempt()  # nearly always the only one, which is cheaper without the machinery of retries
        except Exception as first:
            if not is_retried(first):
                raise
            await retrying(outage_seconds, when=is_retried)(attempt)
    except Exception as error:
        if not progress.at_items:
            raise
        return error
    return None

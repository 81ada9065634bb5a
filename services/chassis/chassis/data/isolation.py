"""Commits a batch of independent items, so that an item that fails does not fail or block the others.

An error's class does not tell whether an item or the environment caused the error, but the timing does. A transaction
first does its own bookkeeping, such as writing the inbox, and only then works on the items. An error during the
bookkeeping is raised. After a later error, the failing item is found and set aside.

Usually nothing fails. Then `isolating` calls the caller's `commit` once, through `_try_commit`, and that `commit` calls
the handlers with `run_batch`.
"""

import math
import time
from collections.abc import Awaitable, Callable, Collection, Hashable, Sequence
from dataclasses import dataclass
from itertools import takewhile

from chassis.data.database import retrying, transient, unavailable
from chassis.data.errors import NeedsOwnTransactionError, is_conflict, lock_timed_out
from chassis.data.orm.rows import LOCK_SECONDS
from chassis.data.transaction import Transaction
from chassis.runtime.contexts import in_own_context

ATTEMPTS = 3  # how often a batch is tried if an item meets a transient error, such as a deadlock
# How often a batch is tried if the error is a conflict with a concurrent change.
CONFLICT_ATTEMPTS = 6


@dataclass
class Progress:
    """The progress of one transaction, which tells whether an item has caused an error, and which item."""

    lock_seconds: float = LOCK_SECONDS  # how long the transaction may wait for a row lock
    at_items: bool = False  # whether the bookkeeping has succeeded
    position: int | None = None  # the index of the item whose handler has failed


class Batcher[T]:
    """Divides items, such as events or timers, into batches. `kind_of` identifies an item's handler."""

    alone_seconds = 10.0  # how long items of a kind run unbatched, if the reason may be temporary

    def __init__(self, kind_of: Callable[[T], Hashable] = type) -> None:
        self._kind_of = kind_of
        self._alone_until: dict[Hashable, float] = {}

    def first(self, items: Sequence[T]) -> Sequence[T]:
        """Return the first item, and the following ones that may share its transaction."""
        now = time.monotonic()
        return [*takewhile(lambda item: self._alone_until.get(self._kind_of(item), 0) < now, items)] or items[:1]

    def is_always_alone(self, item: T) -> bool:
        """Whether items of this kind need their own transaction for good, as those whose handler uses the session."""
        return self._alone_until.get(self._kind_of(item)) == math.inf

    def separate(self, item: T, *, lasting: bool) -> None:
        """Give each item of this kind its own transaction."""
        self._alone_until[self._kind_of(item)] = math.inf if lasting else time.monotonic() + self.alone_seconds


type Commit[T] = Callable[[Sequence[T], Progress], Awaitable[None]]
type SetAside[T] = Callable[[T, Exception], Awaitable[None]]


async def run_batch(
    transaction: Transaction, positions: Collection[int], handler: Callable[[int], Awaitable[None]], progress: Progress
) -> None:
    """Call the handler for each position in the batch, as if each call had its own transaction. Stops at an error."""
    rows = transaction.rows
    rows.is_shared, transaction.needs_tenant = len(positions) > 1, bool(positions)

    async def run(position: int) -> None:
        async with transaction.atomic():
            await handler(position)

    for index, position in enumerate(positions):
        if index:
            await transaction.end_handler()
        try:
            # In a batch, each handler gets separate context variables. A lone handler shares those of the transaction,
            # because commit listeners may need the values that the handler sets.
            await (in_own_context(run(position)) if rows.is_shared else run(position))
        except Exception as error:  # noqa: BLE001  it is raised again
            # Blame this item, unless a bulk write has failed: any item of the batch may have caused that.
            if rows.error is None or isinstance(rows.error, NeedsOwnTransactionError):
                progress.position = position
            raise rows.error or error  # noqa: B904  each keeps its own cause
    rows.end_batch()


async def isolating[T](
    items: Sequence[T],
    commit: Commit[T],
    set_aside: SetAside[T],
    *,
    outage_seconds: float | None,
    lock_seconds: float = LOCK_SECONDS,
    batcher: Batcher[T] | None = None,
) -> None:
    """Commit the items in order, in as few transactions as possible. Failing items go to `set_aside`.

    If the position of a failure is unknown, the batch is bisected. After a lock timeout each half may wait half as
    long, so that finding one locked row takes at most twice `lock_seconds`.

    Raises the errors of the bookkeeping, and of `set_aside`. An unavailable database is retried for `outage_seconds`,
    or for ever if that is `None`.
    """
    batcher = batcher or Batcher()
    while items:
        batch, progress = batcher.first(items), Progress(lock_seconds)
        error = await _try_commit(batch, commit, progress, outage_seconds)
        if error is None:  # the usual case: the whole batch is committed
            items = items[len(batch) :]
            continue
        # After a lock timeout, run the item alone: a batch holds all its locks until the commit, so two batches can
        # deadlock where single items would not.
        need = NeedsOwnTransactionError() if lock_timed_out(error) else error
        if len(batch) > 1 and progress.position is not None and isinstance(need, NeedsOwnTransactionError):
            batcher.separate(batch[progress.position], lasting=need.lasting)
            continue
        # Commit the items before the culprit, and set it aside. If it is unknown, try the first half on its own.
        culprit = 0 if len(batch) == 1 else progress.position
        split = len(batch) // 2 if culprit is None else culprit
        if lock_timed_out(error):
            lock_seconds /= 2
        await isolating(
            items[:split], commit, set_aside, outage_seconds=outage_seconds, lock_seconds=lock_seconds, batcher=batcher
        )
        if culprit is not None:
            await set_aside(items[culprit], error)
            split += 1
        items = items[split:]


async def _try_commit[T](
    items: Sequence[T], commit: Commit[T], progress: Progress, outage_seconds: float | None
) -> Exception | None:
    """Commit the items, with retries. Returns `None`, or an error that an item may have caused. Raises any other."""
    failures = 0

    def is_retried(error: BaseException) -> bool:
        nonlocal failures
        if not progress.at_items:
            return unavailable(error)
        failures += 1
        attempts = CONFLICT_ATTEMPTS if is_conflict(error) else ATTEMPTS
        return failures < attempts and transient(error) and not lock_timed_out(error)

    async def attempt() -> None:
        progress.at_items, progress.position = False, None
        await in_own_context(commit(items, progress))

    try:
        try:
            await attempt()  # the first attempt nearly always succeeds, and is cheaper without tenacity
        except Exception as first:
            if not is_retried(first):
                raise
            await retrying(outage_seconds, when=is_retried)(attempt)
    except Exception as error:
        if not progress.at_items:
            raise
        return error
    return None

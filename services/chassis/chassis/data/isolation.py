"""Commits a batch of independent items, so that an item that fails does not fail or block the others.

The class of an error does not tell whether one item is its cause, or the environment. The place of the error does: a
transaction first does its own bookkeeping, such as writing the inbox, and only then works on the items. An error before
that point is raised. After it, the item that fails is found and set aside.
"""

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
        try:
            async with transaction.atomic():
                await handler(position)
        except Exception:
            if transaction.interference is None:
                progress.position = position
                raise
        if error := transaction.interference:
            raise error
    transaction.end_batch()


async def isolating(
    items: Sequence[T],
    commit: Commit[T],
    set_aside: SetAside[T],
    *,
    outage_seconds: float | None,
    lock_seconds: float = LOCK_SECONDS,
) -> None:
    """Commit the items in order, in as few transactions as possible. Each that fails goes to `set_aside` in its turn.

    If the position of a failure is unknown, the batch is bisected. After a lock timeout each half may wait half as
    long, so that finding one locked row takes at most twice `lock_seconds`.

    Raises the errors of the bookkeeping, and of `set_aside`. An unavailable database is retried for `outage_seconds`;
    `None` is no limit.
    """
    while items:
        progress = Progress(lock_seconds)
        if (error := await _failure(items, commit, progress, outage_seconds)) is None:
            return
        culprit = 0 if len(items) == 1 else progress.position
        split = len(items) // 2 if culprit is None else culprit
        if lock_timed_out(error):
            lock_seconds /= 2
        await isolating(items[:split], commit, set_aside, outage_seconds=outage_seconds, lock_seconds=lock_seconds)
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
        progress.at_items, progress.position = False, None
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

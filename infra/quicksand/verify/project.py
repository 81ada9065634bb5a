"""What the project's module `invariants` adds to `verify`. Each of its parts is optional."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, fields
from datetime import datetime
from functools import cache
from uuid import UUID

import asyncpg

from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node
from quicksand.clients.history import Line
from quicksand.verify.report import Report, Result
from quicksand.verify.snapshot import Snapshot
from quicksand.verify.spool import Spool

PLACE = f"loadtest/{PROJECT.package}/invariants"
# A server that fails is no mistake of the project's.
OUTAGES = (StackError, OSError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)


@dataclass(frozen=True)
class Invariants:
    # Yields results. Those with the same number are added up, those of the generic invariants too.
    check: Callable[[Snapshot], AsyncIterator[Result]] | None = None
    # How many sagas have not ended. Quiescence waits for them.
    pending: Callable[[Node], Awaitable[int]] | None = None
    # Like `check`, for `verify --live`. It takes a `Window`.
    check_live: Callable[..., AsyncIterator[Result]] | None = None
    # Of these subjects, or with `None` of all, those whose saga has not ended, and since when each waits.
    unfinished: Callable[[Node, Sequence[UUID] | None], Awaitable[Mapping[UUID, datetime]]] | None = None
    # Copies a batch of the client history to disk, where `check` reads it slice by slice.
    store: Callable[[Sequence[Line], Spool], None] | None = None
    # Adds to the report whether the system serves now, and what could not be seen.
    conclude: Callable[[Report, Addresses], Awaitable[Report]] | None = None
    # The constant POLLS: kinds of timers and effects that recur while a saga waits for an external system.
    polls: tuple[str, ...] = ()


@cache
def invariants() -> Invariants:
    """Raises `DeclarationError` if the module cannot be imported, or has none of the functions."""
    module = PROJECT.module("invariants")
    names = [field.name for field in fields(Invariants) if field.name != "polls"]
    found = {name: getattr(module, name) for name in names if callable(getattr(module, name, None))}
    if module and not found:
        raise DeclarationError(
            f"{PLACE} has none of the functions {', '.join(names)}: see docs/reference/invariants.md"
        )
    polls = getattr(module, "POLLS", ())
    if not isinstance(polls, tuple | list) or not all(isinstance(kind, str) for kind in polls):
        raise DeclarationError(f'{PLACE}: POLLS must be a tuple of kinds of timers and effects, such as ("poll",)')
    return Invariants(**found, polls=tuple(polls))


def store(lines: Sequence[Line], spool: Spool) -> None:
    """Calls the project's `store`, if it has one."""
    if own := invariants().store:
        with running("store"):
            own(lines, spool)


async def results(function: str, check: Callable[..., AsyncIterator[Result]], given: object) -> AsyncIterator[Result]:
    """What the project's function yields. Raises `StackError` for a mistake in it."""
    with running(function):
        async for result in check(given):
            if result.number in (0, 8) and (result.number, result.name) != (0, "rest"):
                raise ValueError(f"the number {result.number} is taken: choose one of 2 to 5, 9, or from 12 on")
            yield result


@contextmanager
def running(function: str) -> Iterator[None]:
    """Inside, a mistake in the project's function is a `StackError` that names it."""
    try:
        yield
    except Exception as error:
        if isinstance(error, OUTAGES) and not isinstance(error, asyncpg.SyntaxOrAccessError):
            raise
        raise StackError(f"{function} in {PLACE} could not be run: {type(error).__name__}: {error}") from error

"""Loads and calls the hooks: the optional functions with which the project's module `invariants` extends `verify`."""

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

MODULE = f"loadtest/{PROJECT.package}/invariants"
# Errors that come from a server or the network. They are not reported as bugs in the project's hooks.
SERVER_ERRORS = (StackError, OSError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)


@dataclass(frozen=True)
class Invariants:
    # Yields results. Results with the same invariant number are added up, including those of the built-in invariants.
    check: Callable[[Snapshot], AsyncIterator[Result]] | None = None
    # Counts the sagas that have not ended. `verify` waits for them.
    pending: Callable[[Node], Awaitable[int]] | None = None
    # Like `check`, for `verify --live`. It takes a `Window`.
    check_live: Callable[..., AsyncIterator[Result]] | None = None
    # Returns when each unfinished saga began to wait. It takes the subjects (aggregate ids) to check, or `None` for
    # all.
    unfinished: Callable[[Node, Sequence[UUID] | None], Awaitable[Mapping[UUID, datetime]]] | None = None
    # Copies a batch of the client history to disk, where `check` can read it in ranges of subjects.
    store: Callable[[Sequence[Line], Spool], None] | None = None
    # Adds to the report whether the services are available, and what could not be checked.
    conclude: Callable[[Report, Addresses], Awaitable[Report]] | None = None
    # The module's constant POLLS: the kinds of timers and effects that recur while a saga waits for an external system.
    polls: tuple[str, ...] = ()


@cache
def invariants() -> Invariants:
    """Load the project's hooks. Raises `DeclarationError` if the module cannot be imported, or defines no hook."""
    module = PROJECT.module("invariants")
    names = [field.name for field in fields(Invariants) if field.name != "polls"]
    found = {name: getattr(module, name) for name in names if callable(getattr(module, name, None))}
    if module and not found:
        raise DeclarationError(
            f"{MODULE} has none of the functions {', '.join(names)}: see docs/reference/invariants.md"
        )
    polls = getattr(module, "POLLS", ())
    if not isinstance(polls, tuple | list) or not all(isinstance(kind, str) for kind in polls):
        raise DeclarationError(f'{MODULE}: POLLS must be a tuple of kinds of timers and effects, such as ("poll",)')
    return Invariants(**found, polls=tuple(polls))


def store(lines: Sequence[Line], spool: Spool) -> None:
    if hook := invariants().store:
        with reporting_errors("store"):
            hook(lines, spool)


async def results(function: str, check: Callable[..., AsyncIterator[Result]], given: object) -> AsyncIterator[Result]:
    """Yield the results of `check(given)`, the hook named `function`. Raises `StackError` for a bug in the hook."""
    with reporting_errors(function):
        async for result in check(given):
            if result.number in (0, 8) and (result.number, result.name) != (0, "rest"):
                raise ValueError(f"the number {result.number} is taken: choose one of 2 to 5, 9, or from 12 on")
            yield result


@contextmanager
def reporting_errors(function: str) -> Iterator[None]:
    """Turn a bug in the block into a `StackError` that names the project's hook. Server errors pass unchanged."""
    try:
        yield
    except Exception as error:
        if isinstance(error, SERVER_ERRORS) and not isinstance(error, asyncpg.SyntaxOrAccessError):
            raise
        raise StackError(f"{function} in {MODULE} could not be run: {type(error).__name__}: {error}") from error

"""Simulates a slow disk, as in a laptop's Docker or a managed Postgres, by delaying each flush of the WAL."""

from collections.abc import Iterator
from contextlib import contextmanager

from quicksand.stack import Stack

MAX_DELAY_MS = 100  # the limit of Postgres' `commit_delay`


@contextmanager
def delayed(stack: Stack, milliseconds: int | None) -> Iterator[float]:
    """Delay each flush on the primary during the block, and yield the delay in effect, in milliseconds.

    `None` changes nothing. The delay may then be that of a killed run, which any later value ends.
    """
    primary = stack.primary

    def alter(*changes: str) -> None:
        statements = [*(f"ALTER SYSTEM {change}" for change in changes), "SELECT pg_reload_conf()"]
        stack.control(primary, *(f"--command={statement}" for statement in statements))

    if milliseconds is None:
        yield int(stack.sql("SHOW commit_delay")) / 1000
        return
    try:
        alter(f"SET commit_delay = {1000 * milliseconds}", "SET commit_siblings = 0")
        yield milliseconds
    finally:
        alter("RESET commit_delay", "RESET commit_siblings")

"""Rejects the writes of a route that is not a GET but takes only a query, as it has no transaction to store them."""

from contextlib import AsyncExitStack

from sqlalchemy import event
from sqlalchemy.orm import ORMExecuteState

from chassis.data import Query
from chassis.data.driver.compiled import writes
from chassis.data.orm.session import Snapshot

ONLY_READS = (
    "this route takes only a query, so it cannot {what}: add a parameter `CurrentTransaction` to write,"
    " or build the response from a copy"
)


def reject_writes(query: Query, stack: AsyncExitStack) -> None:
    """Raise `RuntimeError` for a statement that writes, and at the stack's end if a loaded row was changed."""
    session = query.expose().sync_session
    snapshots: list[Snapshot] = []

    @event.listens_for(session, "do_orm_execute")
    def check_statement(execution: ORMExecuteState) -> None:
        if writes(execution.statement):
            raise RuntimeError(ONLY_READS.format(what="run a statement that writes"))

    @event.listens_for(session, "loaded_as_persistent")
    def remember(_: object, row: object) -> None:
        if (snapshot := Snapshot(row)).before:
            snapshots.append(snapshot)

    @stack.push
    def check_rows(failure: type[BaseException] | None, *_: object) -> None:
        changed = [row for row in session.dirty if session.is_modified(row)]
        changed += [snapshot.row for snapshot in snapshots if snapshot.changed()]
        if changed and failure is None:
            raise RuntimeError(ONLY_READS.format(what=f"store its change of a {type(changed[0]).__name__}"))

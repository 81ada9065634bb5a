"""Isolates the chassis' use of private attributes of SQLAlchemy and asyncpg.

`pyproject.toml` pins both to one minor version, and `test_chassis_private_parts.py` detects what an upgrade changes.
"""
# ruff: noqa: SLF001

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping
from itertools import pairwise
from types import SimpleNamespace
from typing import Any, ClassVar, NoReturn

import asyncpg
import sqlalchemy
from sqlalchemy.orm import Mapper, Session, UOWTransaction, clsregistry, registry, unitofwork
from sqlalchemy.orm.attributes import instance_state
from sqlalchemy.pool import ConnectionPoolEntry
from sqlalchemy.util import greenlet_spawn

FIRST_OWN_OID = 16_384  # types with a lower OID are built in, and the same in every database
# The Postgres function that waits for the standby; unlike messages, this name is never translated.
STANDBY_WAIT = "SyncRepWaitForLSN"

Opening = Callable[[Any], Awaitable[str]]  # takes the asyncpg connection, and returns the SQL that begins a transaction


class Recorder:
    """Wraps asyncpg's protocol, and records the statements and arguments that are sent through it."""

    def __init__(self, protocol: Any) -> None:
        self.protocol, self.sent = protocol, ""

    def __getattr__(self, name: str) -> Any:
        def send(*arguments: Any, **options: Any) -> Any:
            self.sent += repr((arguments, options))
            return getattr(self.protocol, name)(*arguments, **options)

        return send if name in ("query", "prepare", "bind_execute") else getattr(self.protocol, name)


class Connection(asyncpg.Connection):
    """An asyncpg connection that shares the introspection of built-in types, such as `uuid[]`, with all others.

    asyncpg would repeat the introspection query on each connection. The query costs the server 10 to 20 ms, and 2 MB
    until the connection ends. That matters after a failover, when all connections are new at the same time.
    """

    _known: ClassVar[dict[frozenset[int], Any]] = {}
    needs_reset = False  # whether the connection's last user may have changed a session setting
    restore_sql: str | None = ""  # the SQL to run after a reset; `None` if no SQL can restore the initial state
    opening: Opening | None = None  # replaces the next plain BEGIN
    _protocol: Any
    _top_xact: Any

    async def execute(self, query: str, *args: Any, **options: Any) -> str:
        if query != "BEGIN;" or self.opening is None:
            return await super().execute(query, *args, **options)
        opening, self.opening = self.opening, None
        try:
            return await super().execute(await opening(self))
        except asyncpg.PostgresError:
            self._top_xact = None  # asyncpg does not expect BEGIN to fail on a live connection
            if not self.is_closed():
                await super().execute("ROLLBACK")
            raise

    def start_recording(self) -> None:
        self._protocol = Recorder(self._protocol)

    @property
    def is_recording(self) -> bool:
        return isinstance(self._protocol, Recorder)

    def stop_recording(self) -> str:
        """Return what was sent since `start_recording`, as Python literals."""
        recorder: Recorder = self._protocol
        self._protocol = recorder.protocol
        return recorder.sent

    async def _introspect_types(self, typeoids: Any, timeout: float) -> Any:  # noqa: ASYNC109  asyncpg's own
        wanted = frozenset(typeoids)
        if wanted in self._known:
            # Return a named statement: an unnamed one would make asyncpg prepare the caller's statement again.
            return self._known[wanted], SimpleNamespace(name="known")
        types, statement = await super()._introspect_types(typeoids, timeout)  # type: ignore[misc]  # not in the stubs, as it is private
        if max(wanted) < FIRST_OWN_OID:
            self._known[wanted] = types
        return types, statement

    def _process_log_message(self, fields: Mapping[str, str], last_query: str) -> None:
        """Treat a commit whose wait for the standby was cancelled as a lost connection: its outcome is unknown.

        Postgres only sends a warning, and reports success. asyncpg's log listeners cannot be used for this, because
        they are called only after the statement has ended.
        """
        if fields.get("R") == STANDBY_WAIT and fields.get("V") == "WARNING":
            self.terminate()
        else:
            super()._process_log_message(fields, last_query)  # type: ignore[misc]  # not in the stubs, as it is private

    def _abort(self) -> None:
        """Abort, but keep `_protocol`, so that a statement between its two round trips gets `InterfaceError`.

        asyncpg drops `_protocol`, so the statement would fail with an `AttributeError`, which is not retried.
        """
        protocol = self._protocol
        super()._abort()  # type: ignore[misc]  # not in the stubs, as it is private
        self._protocol = protocol

    @property
    def has_transaction(self) -> bool:
        """Whether a transaction is open, according to the server's last report or to the driver's state."""
        return self.is_in_transaction() or self._top_xact is not None

    @property
    def has_statement(self) -> bool:
        """Whether a `fetch` of the driver is in flight, or any statement whose cancellation has not completed."""
        driver: Any = self  # asyncpg's type stubs lack the private attributes
        return bool(driver._stmt_exclusive_section._acquired or driver._cancellations)


class GuardedConnection(sqlalchemy.Connection):
    """Begins with `opening`, and calls `guard` before COMMIT and ROLLBACK. Listeners would slow every statement."""

    opening: Opening | None = None
    guard: Callable[[str], None] | None = None
    conflict: Exception | None = None  # the latest serialization failure since a commit
    has_restarted = False  # whether a transaction has begun since `conflict`

    def _begin_impl(self, transaction: Any) -> None:
        self.has_restarted = True
        if self.opening:
            driver: Any = self.connection.driver_connection
            driver.opening = self.opening
        super()._begin_impl(transaction)

    def _commit_impl(self) -> None:
        if self.guard:
            self.guard("commit")
        super()._commit_impl()
        self.conflict = None

    def _rollback_impl(self) -> None:
        if self.guard:
            self.guard("rollback")
        super()._rollback_impl()


class Pool(sqlalchemy.AsyncAdaptedQueuePool):
    """SQLAlchemy's pool, with public names for the two methods that a subclass extends."""

    def acquire(self) -> ConnectionPoolEntry:
        return super()._do_get()

    def release(self, record: ConnectionPoolEntry) -> None:
        super()._do_return_conn(record)
        # The pool is a stack. Keep it in one order, so that after each burst of polls the work returns to the same
        # connection, whose server process has warm caches.
        queue: Any = self._pool
        if queue.use_lifo:
            queue._queue._queue.sort(key=id)

    def _do_get(self) -> ConnectionPoolEntry:
        return self.acquire()

    def _do_return_conn(self, record: ConnectionPoolEntry) -> None:
        self.release(record)


def socket_of(driver: Any) -> Any:
    return driver._transport.get_extra_info("socket")


def is_executing(record: ConnectionPoolEntry) -> bool:
    """Whether a statement of SQLAlchemy is in flight. SQLAlchemy holds the mutex from the BEGIN to the last row."""
    adapter: Any = record.dbapi_connection
    return bool(adapter._execute_mutex.locked())


async def call_driver[T](connection: sqlalchemy.Connection, call: Callable[[Any], Awaitable[T]], *, begin: bool) -> T:
    """Call asyncpg directly, with the locking and the errors of SQLAlchemy's cursor. `begin` sends BEGIN if needed."""
    adapter: Any = connection.connection.dbapi_connection
    try:
        async with adapter._execute_mutex:
            if begin and adapter._transaction is None:
                await adapter._start_transaction()
            return await call(adapter.driver_connection)
    except (Exception, asyncio.CancelledError) as error:
        await greenlet_spawn(_raise_translated, connection, adapter, error)
        raise


def _raise_translated(connection: sqlalchemy.Connection, adapter: Any, error: BaseException) -> NoReturn:
    """Raise the error as a statement of SQLAlchemy would, and discard a connection that is lost or interrupted."""
    try:
        adapter._handle_exception(error)
    except BaseException as translated:  # noqa: BLE001  raised again by the next line
        connection._handle_dbapi_exception(translated, None, None, None, None)
    raise error


def has_params(compiled: Any) -> bool:
    """Whether a compiled statement has values from `.params()`, which its binds do not show."""
    return bool(compiled._collected_params)


def lock_clause(statement: object) -> Any:
    """The arguments of a statement's `with_for_update`, or `None`."""
    return getattr(statement, "_for_update_arg", None)


def previous_values(row: object) -> Mapping[str, Any]:
    """Return the earlier value of each attribute that was assigned since the row was loaded or written."""
    return instance_state(row).committed_state


def mark_stored(row: object) -> None:
    """Mark a sessionless row as stored and unmodified, like `make_transient_to_detached`, but faster."""
    state, values = instance_state(row), vars(row)
    state.key = (type(row), (values["id"],), None)
    if state.modified:
        state._commit_all(values)


def attach_loaded(session: Session, row: object, identity: Any) -> None:
    """Put a row into the session as SQLAlchemy's loader does. `Session.add` does more, and is slower."""
    state = instance_state(row)
    state.key, state.session_id = identity, session.hash_key
    session.identity_map.add(state)


def save_in_sequence(flush: UOWTransaction, mappers: Iterable[Mapper[Any]]) -> None:
    """Make a flush write these tables in the given order. By default it sorts unrelated tables by class name."""
    step: Any = unitofwork._SaveUpdateAll
    flush.dependencies.update(pairwise(step(flush, mapper) for mapper in mappers))


def is_temporary(table: sqlalchemy.Table) -> bool:
    return "TEMP" in " ".join(table._prefixes).upper()


def registry_of(model: Any) -> Any:
    return model._sa_registry


def set_registry(model: Any, chosen: registry) -> None:
    """Choose the registry of a class that is about to be mapped."""
    model._sa_registry = chosen


def make_known(target: registry, model: Any) -> None:
    """Let the models of another registry refer to this model and its table by name."""
    if target is model.__mapper__.registry:
        return
    if model.__name__ not in (classes := target._class_registry):
        clsregistry._add_class(model.__name__, model, classes)
    if isinstance(table := model.__table__, sqlalchemy.Table) and table.key not in target.metadata.tables:
        target.metadata._add_table(table.name, table.schema, table)

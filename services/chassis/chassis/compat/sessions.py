"""Lets code written for earlier releases, where a transaction or a query was an `AsyncSession`, keep using that API.

For the same reason, public functions still name their transaction argument `session`: callers may pass it by keyword.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, TypeVar
from uuid import UUID

from sqlalchemy.ext.asyncio import AsyncSession

from chassis.compat.names import deprecated

# These methods raise no deprecation warning, because `Transaction` defines them itself. The forwarded versions are only
# reached by a command that shares a transaction, and make that command run again in a separate transaction.
CURRENT = {"execute", "scalar", "scalars"}
WRITING = {"add", "add_all", "delete", "merge", "flush", "commit"}
NAMES = [name for name in (*dir(AsyncSession), "sync_session") if not name.startswith("_")]


RowT = TypeVar("RowT")


class FormerChanges:
    """A base class of `Changes`, with its former methods and a hint for code that expects a session."""

    async def locked_or_new(self: Any, model: type[RowT], id_: UUID, **fields: Any) -> RowT:
        """Deprecated: use `locked_or_draft`."""
        deprecated("`locked_or_new`", "`locked_or_draft`")
        row: RowT = await self.locked_or_draft(model, id_, **fields)
        return row

    def unconnected(self: Any, *, lasting: bool = False) -> Exception:
        """The former name of `rerun_alone`."""
        error: Exception = self.rerun_alone(always=lasting)
        return error

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            hint = ": take a `Transaction` instead of `Changes`" if name in NAMES else ""
            raise AttributeError(f"{type(self).__name__} has no `{name}`{hint}")


class FormerSession(AsyncSession):
    """A base class of `Transaction`: it forwards the rest of a session's API to `self.session`, with a warning."""

    def __contains__(self: Any, row: object) -> bool:
        deprecated("`in` of a transaction", "`has`")
        return row in self.session

    def __iter__(self: Any) -> Iterator[object]:
        return iter(self.session)

    @property
    def interference(self: Any) -> Any:
        """The earlier name of `rows.error`, the error that has failed the current batch of handlers."""
        return self.rows.error

    def end_batch(self: Any) -> None:
        self.rows.end_batch()

    @contextmanager
    def without_rollback(self: Any) -> Iterator[None]:
        """Raises `RuntimeError` if the block has rolled the transaction back."""
        before = self.rollbacks
        yield
        if self.rollbacks != before:
            raise RuntimeError("the handler has rolled back a transaction that it shares: raise, or use a savepoint")


def _of_transaction(name: str) -> property:
    """Return a property that forwards the attribute `name` to the transaction's session."""

    def get(transaction: Any) -> Any:
        if name not in CURRENT:
            deprecated(f"`{name}` of a transaction", f"`transaction.session.{name}`")
        return getattr(transaction.session, name)

    return property(get, lambda transaction, value: setattr(transaction.session, name, value))


def _of_query(query: Any, name: str) -> Any:
    """Return an attribute of a query's session. Raises `AttributeError` for a method that writes."""
    session = vars(query).get("_session")
    if name in WRITING or not hasattr(session, name):
        raise AttributeError(
            f"a query has no `{name}`, because it writes nothing: `create`, `emit` and `request` need the transaction"
            " of a command, an event or `database.transaction`"
        )
    deprecated(f"`{name}` of a query", "`execute`, `scalar`, `scalars`, `get` or `find`", depth=2)
    query.require_session(name)
    return getattr(session, name)


if TYPE_CHECKING:

    class FormerQuery:
        """A base class of `Query`. Type checkers do not see it as an `AsyncSession`, so they still report writes."""

else:

    class FormerQuery(AsyncSession):
        def __getattr__(self, name: str) -> Any:
            return _of_query(self, name)

        def __contains__(self, row: object) -> bool:
            return bool(_of_query(self, "__contains__")(row))


class SessionType(type):
    """The metaclass of the deprecated `chassis.data.Session`: transactions and queries count as its instances."""

    def __subclasscheck__(cls, other: type) -> bool:
        is_ours = cls.__module__.startswith("chassis.")  # false for a subclass that a service defines
        return issubclass(other, FormerSession | FormerQuery) if is_ours else super().__subclasscheck__(other)

    def __instancecheck__(cls, instance: object) -> bool:
        return issubclass(type(instance), cls)


for _name in NAMES:
    setattr(FormerSession, _name, _of_transaction(_name))
    setattr(FormerQuery, _name, property())  # a property without a getter raises, so `__getattr__` is called

"""The type of handlers and commands of released programs. They get a `Transaction`, whatever they call it."""

from typing import TYPE_CHECKING, Any, TypeAlias

from sqlalchemy.ext.asyncio import AsyncSession

from chassis.data.transaction import Transaction

if TYPE_CHECKING:

    class _Both(Transaction, AsyncSession):  # type: ignore[misc]  # as in those releases
        pass

    # Calls on a `Session` are checked against the first member. `Any` lets a function that takes one be registered
    # where the chassis passes `Changes` or a `Transaction`.
    Session: TypeAlias = _Both | Any
else:

    class Session(Transaction):
        """Deprecated: take `Changes`, or a `Transaction` to run SQL."""

"""The deprecated type `Session`. Handlers and commands that are annotated with it get a `Transaction`."""

from typing import TYPE_CHECKING, Any, TypeAlias

from chassis.compat.sessions import SessionType
from chassis.data.transaction import Transaction

if TYPE_CHECKING:
    # Calls on a `Session` are checked against the first member. `Any` lets a function that takes one be registered
    # where the chassis passes `Changes` or a `Transaction`.
    Session: TypeAlias = Transaction | Any
else:

    class Session(Transaction, metaclass=SessionType):
        """Deprecated: take `Changes`, or a `Transaction` to run SQL."""

"""The deprecated type `Session`. Handlers and commands that are annotated with it get a `Transaction`."""

from typing import TYPE_CHECKING, Any, TypeAlias

from chassis.compat.sessions import SessionType
from chassis.data.transaction import Transaction

if TYPE_CHECKING:
    # Type checkers check calls on a `Session` against `Transaction`. The `Any` in the union lets a function with a
    # `Session` parameter be registered where the chassis passes `Changes` or a `Transaction`.
    Session: TypeAlias = Transaction | Any
else:

    class Session(Transaction, metaclass=SessionType):
        """Deprecated: take `Changes`, or a `Transaction` to run SQL."""

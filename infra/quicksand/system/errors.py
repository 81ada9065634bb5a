"""The exceptions that fail a test of the in-process system (all services, simulated in one process)."""

from collections.abc import Iterable

from quicksand.base.errors import StackError


class ViolationError(AssertionError):
    """An invariant is violated. `invariant` describes the rule, and `details` list what violates it."""

    def __init__(self, invariant: str, details: Iterable[str] = ()) -> None:
        self.invariant, self.details = invariant, list(details)
        super().__init__("\n  ".join([invariant, *self.details]))

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), (self.invariant, self.details)


class ResponseError(StackError):
    """A request to the in-process system has failed: its `status` is not 2xx."""

    def __init__(self, message: str, status: int) -> None:
        super().__init__(message)
        self.status = status

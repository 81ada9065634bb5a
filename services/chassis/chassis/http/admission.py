"""Admission control: the checks that an authenticated request must pass before it runs."""

from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, nullcontext

from starlette.middleware import Middleware

from chassis.http.authentication import Caller


class Admission:
    """The service's admission checks. Optional components, such as rate limiting and load shedding, register here.

    Each function in `checks` is called in order, with the caller and whether the request begins new work (has an
    `@idempotent` route). A check may raise `ProblemError` (429, 503). `slots` limits the concurrent transactions of
    such requests.
    """

    def __init__(self) -> None:
        self.middleware: list[Middleware] = []
        self.checks: list[Callable[[Caller, bool], Awaitable[None]]] = []
        self.slots: AbstractAsyncContextManager[None] = nullcontext()

    async def admit(self, caller: Caller, *, begins_work: bool) -> None:
        """Run all checks. Raises the `ProblemError` of the first check that rejects the request."""
        for check in self.checks:
            await check(caller, begins_work)

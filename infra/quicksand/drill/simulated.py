"""The base of the faults that a simulator injects itself, when it is asked through its HTTP API."""

import asyncio
from abc import abstractmethod
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, nullcontext, suppress
from itertools import starmap
from typing import Any, ClassVar

from quicksand.base.failures import Failures
from quicksand.clients.http import ask, session
from quicksand.drill.faults import Fault, marked
from quicksand.stack import Stack, StackError

LEASE_SECONDS, RENEW_SECONDS = 30, 5  # a fault is leased, so that it expires if the drill is killed


class Simulated(Fault):
    """`faults` is the body of `PUT path?seconds=`. A subclass narrows `simulator` to the name of its simulator."""

    path: ClassVar[str]
    is_exported: ClassVar[bool] = False  # whether the simulator's own metrics show the fault on the dashboards

    simulator: str
    faults: dict[str, Any]

    def __str__(self) -> str:
        return f"the {self.simulator} {' and '.join(starmap(self.describe, self.faults.items()))}"

    @abstractmethod
    def describe(self, name: str, value: Any) -> str:
        """Say what one member of `faults` makes the simulator do."""
        return f"has {name} set to {value}"

    @property
    def components(self) -> Sequence[str]:
        return (self.simulator,)

    @property
    def _variable(self) -> str:
        return f"{self.simulator.upper()}_URL"

    def check(self, stack: Stack) -> None:
        if self._variable not in stack.addresses:
            raise StackError(f"'{stack.name}' has no {self.simulator} that could fail: see quicksand status")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        """Keep the fault active during the block, and remove it afterwards."""
        mark = nullcontext() if self.is_exported else marked(stack, "errors", self.simulator)
        stop = asyncio.Event()
        try:
            await self._put(stack, self.faults, seconds=LEASE_SECONDS)
            renewing = asyncio.create_task(self._renew_until(stop, stack))
            try:
                with mark:
                    yield
            finally:
                stop.set()
                await renewing  # do not cancel the task: its request could still arrive after the repair
        finally:
            await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        await self._put(stack, {})

    async def _renew_until(self, stop: asyncio.Event, stack: Stack) -> None:
        failures = Failures()
        while True:
            with suppress(TimeoutError):
                await asyncio.wait_for(stop.wait(), RENEW_SECONDS)
                return
            with failures.attempt("Renewing the fault"):
                await self._put(stack, self.faults, seconds=LEASE_SECONDS)

    async def _put(self, stack: Stack, faults: dict[str, Any], **query: int) -> None:
        async with session() as http:
            await ask(http, "PUT", stack.addresses[self._variable] + self.path, faults, **query)

"""Starts a single saga beside the load, and checks that it completes in time. Drills measure recovery with it."""

import asyncio
import time
from collections.abc import Iterable
from contextlib import AsyncExitStack, closing, suppress
from itertools import count
from pathlib import Path

from quicksand.clients.history import Exchange, Recorder, succeeded
from quicksand.load.direct import Direct, EndVisit, set_up, whole_visit
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES
from quicksand.load.record import Saga
from quicksand.load.sagas import OUTAGES, POLL_SECONDS, Sagas
from quicksand.load.script import running, script
from quicksand.load.session import Session
from quicksand.load.target import Target

CONNECT_SECONDS = 10.0


class Probe:
    """Sends probes (single sagas), and appends their requests to the client history in the file `told`.

    Without a `plan`, the first probe runs the load script's `set_up`. After a probe has failed, `observed` says how far
    its saga got, and which of its requests failed.
    """

    def __init__(self, target: Target, told: Path | None, plan: Plan | None = None) -> None:
        self._target = target
        self._told = told
        self._plan = plan
        self._numbers = count()
        self.observed: list[str] = []

    async def once(self, seconds: float) -> bool:
        """Start a saga, and return whether it completes within `seconds`. Returns false during an outage.

        If the load script has a function `probe`, that function decides. Otherwise a visit starts the saga, and goes
        on until the databases show the saga's end.
        Raises `StackError` if the script raises, or if its `set_up` fails.
        """
        if self._plan is None:
            self._plan = await asyncio.to_thread(self._set_up)
        plan, self.observed = self._plan.aside("probe"), []
        if script().probe is not None:
            deadline = time.monotonic() + seconds
            transport = Direct(self._target.edge, self._target.tokens, deadline)
            return await asyncio.to_thread(self._request, transport, plan) and time.monotonic() <= deadline
        async with AsyncExitStack() as opened:
            try:  # connect before the clock starts, so that finding the primary does not count as latency
                async with asyncio.timeout(CONNECT_SECONDS):
                    sagas = await opened.enter_async_context(Sagas(self._target.stack, plan))
            except OUTAGES:  # includes the timeout, which is an OSError
                return False
            deadline = time.monotonic() + seconds
            transport = Direct(self._target.edge, self._target.tokens, deadline)
            visit = asyncio.create_task(asyncio.to_thread(self._request, transport, plan))
            try:
                return await self._ends_in_time(sagas, visit, deadline)
            finally:
                transport.end()
                await visit

    async def _ends_in_time(self, sagas: Sagas, visit: asyncio.Task[bool], deadline: float) -> bool:
        """Poll until a saga has ended. Returns false early if the visit has failed to start one, or has raised."""
        found: list[Saga] = []
        with suppress(*OUTAGES):
            async with asyncio.timeout(deadline - time.monotonic()):
                while not visit.done() or (not visit.exception() and visit.result()):
                    found = [saga async for saga in sagas.rows(0.0)]
                    if any(saga.seconds is not None for saga in found):
                        return True
                    await asyncio.sleep(POLL_SECONDS)
        self.observed += [f"the saga is {saga.outcome}" for saga in found[:1]]
        return False

    def _set_up(self) -> Plan:
        target = self._target
        plan, exchanges = set_up(target.edge, target.tokens, target.plan(PROFILES["smoke"], Path("probe"), "1"))
        self._record(exchanges)
        return plan

    def _request(self, transport: Direct, plan: Plan) -> bool:
        with closing(transport):
            try:
                if probe := script().probe:
                    with running(), suppress(EndVisit):
                        return bool(probe(Session(transport, plan, next(self._numbers))))
                while not probe and not transport.has_ended:
                    if (response := whole_visit(transport, plan, next(self._numbers))) is not None:
                        return response.ok
                return False
            finally:
                self._record(transport.exchanges)
                failed = [each for each in transport.exchanges if not succeeded(each.status)]
                self.observed += [f"{each.method} {each.path} got {each.status}" for each in failed[-1:]]

    def _record(self, exchanges: Iterable[Exchange]) -> None:
        if self._told is not None:
            with Recorder(self._told) as recorder:
                for exchange in exchanges:
                    recorder.add(exchange.line)

"""Starts a single saga beside the load, and checks that it completes in time. Drills measure recovery with it."""

import asyncio
import time
from collections.abc import Iterable
from contextlib import AsyncExitStack, closing, suppress
from itertools import count
from pathlib import Path

from quicksand.clients.history import Exchange, Recorder
from quicksand.load.direct import Direct, EndVisit, set_up, visit_without_think_time
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES
from quicksand.load.sagas import OUTAGES, POLL_SECONDS, Sagas
from quicksand.load.script import running, script
from quicksand.load.session import Session
from quicksand.load.target import Target

CONNECT_SECONDS = 10.0


class Probe:
    """Sends probes (single sagas), and appends their requests to the client history in the file `told`.

    Without a `plan`, the first probe runs the load script's `set_up`.
    """

    def __init__(self, target: Target, told: Path | None, plan: Plan | None = None) -> None:
        self._target = target
        self._told = told
        self._plan = plan
        self._numbers = count()

    async def once(self, seconds: float) -> bool:
        """Start a saga, and return whether it completes within `seconds`. Returns false during an outage.

        If the load script has a function `probe`, that function decides. Otherwise one virtual user starts the saga,
        and the databases are polled for the saga's end.
        Raises `StackError` if the script raises, or if its `set_up` fails.
        """
        if self._plan is None:
            self._plan = await asyncio.to_thread(self._set_up)
        plan = self._plan.aside("probe")
        if script().probe is not None:
            deadline = time.monotonic() + seconds
            return await asyncio.to_thread(self._request, plan, deadline) and time.monotonic() <= deadline
        async with AsyncExitStack() as opened:
            try:  # connect before the clock starts, so that finding the primary does not count as latency
                async with asyncio.timeout(CONNECT_SECONDS):
                    sagas = await opened.enter_async_context(Sagas(self._target.stack, plan))
            except OUTAGES:  # includes the timeout, which is an OSError
                return False
            deadline = time.monotonic() + seconds
            return await asyncio.to_thread(self._request, plan, deadline) and await _ends_in_time(sagas, deadline)

    def _set_up(self) -> Plan:
        target = self._target
        plan, exchanges = set_up(target.edge, target.tokens, target.plan(PROFILES["smoke"], Path("probe"), "1"))
        self._record(exchanges)
        return plan

    def _request(self, plan: Plan, deadline: float) -> bool:
        with closing(Direct(self._target.edge, self._target.tokens, deadline)) as transport:
            try:
                if probe := script().probe:
                    with running(), suppress(EndVisit):
                        return bool(probe(Session(transport, plan, next(self._numbers))))
                while not probe and transport.now() < deadline:
                    if (response := visit_without_think_time(transport, plan, next(self._numbers))) is not None:
                        return response.ok
                return False
            finally:
                self._record(transport.exchanges)

    def _record(self, exchanges: Iterable[Exchange]) -> None:
        if self._told is not None:
            with Recorder(self._told) as recorder:
                for exchange in exchanges:
                    recorder.add(exchange.line)


async def _ends_in_time(sagas: Sagas, deadline: float) -> bool:
    with suppress(*OUTAGES):
        async with asyncio.timeout(deadline - time.monotonic()):
            while not [saga async for saga in sagas.rows(0.0) if saga.seconds is not None]:  # noqa: ASYNC110  polls a server
                await asyncio.sleep(POLL_SECONDS)
            return True
    return False

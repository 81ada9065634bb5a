"""Gray failures that hit some orders only: a bug in a handler, and one customer who behaves unlike the others."""

import asyncio
import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from itertools import count
from typing import Any, ClassVar, Literal
from uuid import UUID, uuid4

import aiohttp
from pydantic import Field

from quicksand.bearer import ADMIN, Tokens
from quicksand.client import KEY, UNANSWERED, Client
from quicksand.drill.faults import Lasting, each, marked
from quicksand.drill.mistakes import refuse_unknown
from quicksand.failures import Failures
from quicksand.load.profiles import PLENTY
from quicksand.load.target import REQUEST_SECONDS, Target
from quicksand.stack import Stack, StackError

LEASE_SECONDS = 15.0  # the bug of a drill that was killed ends by itself
RENEW_SECONDS, LOOK_SECONDS = 2.0, 0.1
SKU = "drill"


class Buggy(Lasting):
    """A service's event handlers have a bug: `chassis.service.bugs`.

    It hits events of the type `event`, or of any type: those of one order in `one_in`, or with `single` of one order.
    """

    service: str
    bug: Literal["error", "sql", "hang", "cpu", "oversize"]
    event: str | None = None
    one_in: int = Field(default=1, ge=1)
    single: bool = False

    def __str__(self) -> str:
        share = "one order" if self.single else f"one order in {self.one_in}" if self.one_in > 1 else "every order"
        return f"{self.service}: bug '{self.bug}' in {self.event or 'every event'} of {share}"

    def check(self, stack: Stack) -> None:
        refuse_unknown(self.service)
        if stack.runtime == "remote":
            raise StackError(f"{self.service} cannot be given a bug from here: run the drill where the stack runs")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[set[UUID]]:
        """Gives the orders that it has hit. The set grows, and is complete after the block."""
        injection, over = await asyncio.to_thread(_Injection, self, stack), asyncio.Event()
        try:
            await each(injection.inject, injection.instances)
            renewing = asyncio.create_task(injection.renew_until(over))
            try:
                yield injection.victims
            finally:
                over.set()
                await renewing
        finally:
            await each(injection.remove, injection.instances)


class _Injection:
    """One bug in all instances of a service. It is renewed, so an instance that restarts gets it again."""

    def __init__(self, fault: Buggy, stack: Stack) -> None:
        self._fault, self._stack = fault, stack
        self._tokens = Tokens(stack.signing_key)
        self._failures = Failures()
        self.instances = stack.instances(fault.service)
        self.victims: set[UUID] = set()

    @property
    def _choosing(self) -> bool:
        return self._fault.single and not self.victims

    def inject(self, instance: str) -> None:
        fault = self._fault
        bug: dict[str, Any] = {"kind": fault.bug, "type": fault.event, "one_in": fault.one_in, "seconds": LEASE_SECONDS}
        if self._choosing:
            if instance != self.instances[0]:  # each would choose a victim of its own
                return
            bug["first"] = True
        elif fault.single:
            bug["subject"] = str(min(self.victims))
        try:
            self.victims.update(self._post(instance, json.dumps(bug)))
        except StackError as error:
            advice = " (it needs ENVIRONMENT=development)" if "responded 404" in str(error) else ""
            raise StackError(f"{instance} has not taken the bug{advice}: {error}") from None

    def remove(self, instance: str) -> None:
        with self._failures.attempt(f"Removing the bug from {instance}", StackError):
            victims = self._post(instance, "")
            if not self._fault.single or instance == self.instances[0]:  # others may remember an earlier bug
                self.victims.update(victims)

    async def renew_until(self, over: asyncio.Event) -> None:
        pause = LOOK_SECONDS
        while True:
            with suppress(TimeoutError):
                await asyncio.wait_for(over.wait(), pause)
                return
            pause = LOOK_SECONDS if self._choosing else RENEW_SECONDS
            await each(self._renew, self.instances)

    def _renew(self, instance: str) -> None:
        with self._failures.attempt("Renewing the bug", StackError):
            self.inject(instance)

    def _post(self, instance: str, body: str) -> list[UUID]:
        response = self._stack.post_internal(instance, "/bug", self._tokens.of(ADMIN, ADMIN), body)
        return [UUID(subject) for subject in json.loads(response)["victims"]]


class Customer(Lasting):
    """One more customer places so many orders a second with this card, in an open loop, and reads each `reads` times.

    The orders are for a product of their own, and are not in the load's client history.
    """

    service: ClassVar[str] = "order"
    customer: str
    orders: float = Field(gt=0, le=100)
    reads: int = Field(default=0, ge=0, le=20)
    card: str = "tok_ok"

    def __str__(self) -> str:
        reads = f", and {self.orders * self.reads:g} reads/s" if self.reads else ""
        return f"customer {self.customer}: {self.orders:g} orders/s with {self.card}{reads}"

    def check(self, stack: Stack) -> None:
        """Every stack can have it."""

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[set[UUID]]:
        """Gives this customer's accepted orders. The set grows, and is complete after the block."""
        target, over = await asyncio.to_thread(Target.of, stack), asyncio.Event()
        await target.shelve({SKU: PLENTY})
        accepted: set[UUID] = set()
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(REQUEST_SECONDS)) as http:
            client = Client(http, target.edge, target.tokens)
            ordering = asyncio.create_task(self._order_until(over, client, accepted))
            try:
                with marked(stack, "customer", self.customer):
                    yield accepted
            finally:
                over.set()
                await ordering

    async def _order_until(self, over: asyncio.Event, client: Client, accepted: set[UUID]) -> None:
        began = time.monotonic()
        async with asyncio.TaskGroup() as visits:
            for number in count(1):
                if over.is_set():
                    return
                visits.create_task(self._visit(client, accepted))
                await asyncio.sleep(began + number / self.orders - time.monotonic())

    async def _visit(self, client: Client, accepted: set[UUID]) -> None:
        email, headers = f"{self.customer}@mail.example", {KEY: str(uuid4())}
        with suppress(*UNANSWERED):
            placed = await client.post_order(
                self.customer, {SKU: 1}, payment_token=self.card, email=email, headers=headers
            )
            if placed.status == 202:
                accepted.add(UUID(placed.json()["id"]))
            path = placed.headers.get("Location", "/orders?limit=1")
            for _ in range(self.reads):
                await client.ask("GET", path, customer=self.customer)

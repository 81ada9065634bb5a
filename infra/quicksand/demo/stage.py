"""`Demo`, the interface through which a project's demo uses the running stack."""

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from uuid import UUID

import aiohttp

from quicksand import runtimes
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.client import Client
from quicksand.clients.history import Fault, Recorder
from quicksand.clients.tokens import Tokens
from quicksand.clients.user import User
from quicksand.demo.chain import Chains
from quicksand.load.script import is_outcome
from quicksand.stack import Stack, StackError


@dataclass(frozen=True)
class Demo:
    """The running stack, as `quicksand demo` passes it to the project's `play`.

    The attribute `stack` is a `Stack`, or `None` where the demo cannot inject faults: on Swarm, on Kubernetes, and in
    the tools' container.

    ```python
    async def play(demo: Demo) -> None:
        booking = await demo.user("ann").post("/bookings", {"slot": "a"})
        await demo.show(booking["id"], expect="confirmed")
    ```
    """

    addresses: Addresses
    tokens: Tokens
    http: aiohttp.ClientSession
    recorder: Recorder
    chains: Chains
    stack: Stack | None

    def user(
        self,
        name: str = "demo",
        scope: str = "",
        *,
        claims: Mapping[str, object] | None = None,
        headers: Mapping[str, str | None] | None = None,
    ) -> User:
        """Return a `User`. Its requests go into the client history, which `verify` checks after the demo."""
        client = Client(self.http, self.addresses.edge, self.tokens, recorder=self.recorder)
        return User(client, name, scope, claims=claims, headers=headers)

    async def show(self, subject: UUID | str, *, expect: str | None = None) -> None:
        """Wait until all events and effects of a saga are handled, and print them. `subject` is the aggregate's id.

        `expect` is the expected outcome: the last event of the service that started the saga. Write
        `"booking.cancelled"`, `"cancelled"`, or with the event's `reason`, `"cancelled (expired)"`. Raises `StackError`
        for another outcome, for a parked event or effect, and after 60 s.
        """
        chain = await self.chains.complete(UUID(str(subject)))
        print(chain)
        if expect is None:
            print(f'WARNING: any outcome passes here: if this one is right, give show expect="{chain.outcome}"\n')
        elif expect != chain.outcome and not is_outcome(expect, [chain.end.type]):
            raise StackError(f"the demo expects {PROJECT.subject} {subject} to end as {expect}, not as {chain.outcome}")

    @contextmanager
    def frozen(self, service: str) -> Iterator[None]:
        """Freeze all instances of a service for the block. Raises `StackError` if `stack` is `None`."""
        if self.stack is None:
            raise StackError(f"{service} cannot be frozen from here: leave that out if demo.stack is None")
        self.recorder.add(Fault(at=time.time(), name=f"{service} frozen"))
        with self.stack.frozen(service):
            yield


def breakable_stack(addresses: Addresses, name: str) -> Stack | None:
    """Return the stack on this host if it has these addresses and the demo can inject faults into it; else `None`."""
    try:
        stack = runtimes.running(name)
        if stack.runtime in {"swarm", "kubernetes"} or not stack.components():
            return None
        return stack if stack.addresses["EDGE_URL"] == addresses.edge else None
    except StackError:
        return None

"""The base class `Fault`, and the faults that the runtime injects: kills, freezes, starvation and partitions.

A fault is active inside `async with fault.at_work(stack)`, and is undone however that block ends. The dashboards show
an active fault as an annotation.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Iterable, Sequence
from contextlib import AbstractAsyncContextManager, AbstractContextManager, ExitStack, asynccontextmanager, suppress
from fnmatch import fnmatch
from functools import partial
from itertools import product
from typing import Literal, Self
from uuid import UUID

from pydantic import BaseModel, ConfigDict, Field

from quicksand.base.ports import split_instance
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.metrics import fault
from quicksand.ops.faults import perform
from quicksand.stack import Stack, StackError

Action = Literal["kill", "lose", "freeze", "stop", "restart", "failover"]

UNDO_ACTIONS: dict[Action, str] = {"lose": "start", "freeze": "resume", "stop": "start"}
ROLES = ("leader", "standby")  # the Postgres primary and standby, resolved when the fault begins


class Declared(BaseModel):
    """The base of the models in a drill's file: frozen, and unknown fields are rejected."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class Fault(Declared, ABC):
    """The base of a kind of fault, as a pydantic model. List your subclasses in `KINDS` in your `faults.py`.

    A subclass's fields are the keys below `fault` in a drill's file, and must differ from those of other subclasses.
    The fault is active for at least `seconds`. `str(fault)` describes the fault in the output.
    """

    seconds: float = 0.0

    @property
    def lasts(self) -> bool:
        """Whether the fault stays active until it is undone, unlike a kill. The default is true."""
        return True

    @property
    def components(self) -> Sequence[str]:
        """The affected components, for the control room's map: names, patterns like `slot*`, `leader` or `standby`."""
        return ()

    @property
    def cuts(self) -> Sequence[tuple[str, str]]:
        """The pairs of components that the fault separates by a network partition."""
        return ()

    def check(self, stack: Stack) -> None:
        """Raise `StackError` if the fault cannot be injected into this stack."""

    @abstractmethod
    def at_work(self, stack: Stack) -> AbstractAsyncContextManager[set[UUID] | None]:
        """Return a context manager that injects the fault, and undoes it however the block ends.

        The context manager may yield the set of affected subjects (aggregate ids).
        """

    def pinned(self, stack: Stack) -> Self:
        """Return the fault with its roles resolved to component names, because a Postgres node's role may change."""
        return self

    async def repair(self, stack: Stack) -> None:
        """Undo the fault after the injecting process was killed in `at_work`. Raise `StackError` if the undo fails.

        A fault that ends with the injecting process, or by a deadline, needs no repair.
        """


class Broken(Fault):
    """A fault: an `action` such as kill, freeze or stop is applied to components. `quicksand help --all` explains each.

    `targets` are names, patterns (`booking*`: all instances of that service) or roles (`leader`, `standby`).
    """

    action: Action
    targets: tuple[str, ...] = Field(min_length=1)

    @property
    def lasts(self) -> bool:
        return self.action in UNDO_ACTIONS

    def __str__(self) -> str:
        return f"{self.action} {' and '.join(self.targets)}"

    @property
    def components(self) -> Sequence[str]:
        return self.targets

    def check(self, stack: Stack) -> None:
        require_action(stack, self.action, self.targets)

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        """Apply the action, and undo it afterwards. A momentary action, such as a kill, precedes the block."""
        components = await asyncio.to_thread(resolve_targets, stack, self.targets)
        try:
            await each(partial(perform, stack, self.action), components)
            yield
        finally:
            if self.lasts:
                await each(partial(perform, stack, UNDO_ACTIONS[self.action]), components)

    def pinned(self, stack: Stack) -> Self:
        return self.model_copy(update={"targets": tuple(resolve_targets(stack, self.targets))})

    async def repair(self, stack: Stack) -> None:
        if self.action == "freeze":
            await each(stack.resume, self.targets)
        elif self.lasts or (self.action != "failover" and "stop" in stack.actions(self.targets[0])):
            await each(stack.start, self.targets)  # an interrupted kill or restart may have left them stopped


class Starved(Fault):
    """A fault: CPU starvation. Components are frozen for `stopped` seconds and run for `running` seconds, in turn."""

    starve: tuple[str, ...] = Field(min_length=1)
    stopped: float = Field(gt=0)
    running: float = Field(gt=0)

    def __str__(self) -> str:
        return f"starve {' and '.join(self.starve)}: runs {self.running:g} s of every {self.stopped + self.running:g} s"

    @property
    def components(self) -> Sequence[str]:
        return self.starve

    def check(self, stack: Stack) -> None:
        require_action(stack, "freeze", self.starve)

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        components = await asyncio.to_thread(resolve_targets, stack, self.starve)
        alternating = asyncio.create_task(self._alternate(stack, components))
        try:
            with marked(stack, "starve", " ".join(self.starve)):
                yield
        finally:
            alternating.cancel()
            with suppress(asyncio.CancelledError):
                await alternating

    def pinned(self, stack: Stack) -> Self:
        return self.model_copy(update={"starve": tuple(resolve_targets(stack, self.starve))})

    async def repair(self, stack: Stack) -> None:
        await each(stack.resume, self.starve)

    async def _alternate(self, stack: Stack, components: Iterable[str]) -> None:
        while True:
            try:
                await each(stack.freeze, components)
                await asyncio.sleep(self.stopped)
            finally:
                await each(stack.resume, components)
            await asyncio.sleep(self.running)


class Cut(Fault):
    """A fault: a network partition silently drops all packets between the instances `cut` and the `servers`."""

    cut: tuple[str, ...] = Field(min_length=1)
    servers: tuple[str, ...] = Field(min_length=1)

    def __str__(self) -> str:
        return f"cut {' and '.join(self.cut)} off from {' and '.join(self.servers)}"

    @property
    def components(self) -> Sequence[str]:
        return (*self.cut, *self.servers)

    @property
    def cuts(self) -> Sequence[tuple[str, str]]:
        return list(product(self.cut, self.servers))

    def check(self, stack: Stack) -> None:
        servers = resolve_targets(stack, self.servers)
        for instance in resolve_targets(stack, self.cut):
            stack.cut(instance, servers)  # only validates: the partition begins when the context is entered

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        instances, servers = await asyncio.to_thread(
            lambda: (resolve_targets(stack, self.cut), resolve_targets(stack, self.servers))
        )
        cuts = ExitStack()
        with marked(stack, "cut", " ".join(self.cut)):
            try:
                await each(lambda instance: cuts.enter_context(stack.cut(instance, servers)), instances)
                yield
            finally:
                await asyncio.to_thread(cuts.close)

    async def repair(self, stack: Stack) -> None:
        # Native partitions end with the injecting process. Elsewhere, inject the partition again, so that leaving the
        # block removes it.
        if stack.runtime != "native":
            async with self.at_work(stack):
                pass


class Premature(Fault):
    """A fault: the instance `start` starts before it can reach the servers `without`. Native runtime only."""

    start: str
    without: tuple[str, ...] = Field(min_length=1)

    def __str__(self) -> str:
        return f"start {self.start} without {' and '.join(self.without)}"

    @property
    def components(self) -> Sequence[str]:
        return (self.start,)

    def check(self, stack: Stack) -> None:
        if stack.runtime != "native":
            raise StackError("a container cannot be partitioned before it starts: use RUNTIME=native")
        self._cut.check(stack)

    @property
    def _cut(self) -> Cut:
        return Cut(cut=(self.start,), servers=self.without)

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        try:
            await each(stack.stop, [self.start])
            async with self._cut.at_work(stack):
                await each(stack.launch, [self.start])
                yield
        finally:
            await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        await each(stack.start, [self.start])


def gateway(stack: Stack) -> str:
    """Return the URL of the Pushgateway, through which Prometheus learns of faults; "" if there is none."""
    return stack.addresses.get("PUSHGATEWAY_URL", "")


def marked(stack: Stack, name: str, target: str) -> AbstractContextManager[bool]:
    """Show the fault `name` on `target` as an annotation on the dashboards, for the duration of a `with` block."""
    return fault(gateway(stack), name, target)


def resolve_targets(stack: Stack, targets: Iterable[str]) -> list[str]:
    """Resolve names, patterns and roles to current components. Raises `StackError` if a target matches none."""
    known = stack.names()
    found = []
    for target in targets:
        if target in ROLES:
            found.append(stack.nodes[ROLES.index(target)])
        elif matching := [name for name in known if _matches(name, target)]:
            found += matching
        else:
            names = ", ".join(known) or "none"
            raise StackError(f"'{stack.name}' has no component '{target}' that can be broken from here: it has {names}")
    return found


def _matches(component: str, target: str) -> bool:
    if target.endswith("*") and target[:-1] in SERVICES:  # `book*` must not hit the service `booking`
        return split_instance(component)[0] == target[:-1]
    return fnmatch(component, target) or (target in SIMULATORS and component == SIMULATORS[target].container)


def require_action(stack: Stack, action: str, targets: Iterable[str]) -> None:
    """Raise `StackError` unless each target exists, and the stack can apply the action to it."""
    for component in resolve_targets(stack, targets):
        if action in stack.actions(component):
            continue
        if action == "control":
            raise StackError(f"{component} takes such commands inside its container only: use quicksand drill")
        if stack.runtime == "kubernetes":
            raise StackError(f"this cluster cannot {action} {component}: use the lab (quicksand lab up)")
        raise StackError(f"only the container engine can {action} {component}: use the profile hands, or make")


def is_all_ready(stack: Stack) -> bool:
    """Whether every component is ready. Until then, another fault may be fatal: Postgres needs its standby."""
    return all(component.state == "ready" for component in stack.components())


async def each(function: Callable[[str], object], components: Iterable[str]) -> None:
    """Call `function` for each component, in parallel threads.

    An error or a cancellation is raised only after all calls have ended, so that an undo cannot overtake a call.
    """
    work = asyncio.gather(*(asyncio.to_thread(function, name) for name in components), return_exceptions=True)
    try:
        await asyncio.shield(work)
    finally:
        for outcome in await work:
            if isinstance(outcome, BaseException):
                raise outcome

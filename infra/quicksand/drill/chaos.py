"""Injects random faults under load, one or two at a time, and measures how soon the system recovers.

The one or two faults that are injected together are a *round*. A seed makes the choice repeatable. A *crash* kills or
freezes a component. In a *gray failure*, every component stays up, and something is slow, locked or wrong.
"""

import asyncio
import random
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from math import isfinite
from pathlib import Path
from typing import Literal

from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.clients.history import record_fault
from quicksand.drill.extension import extension
from quicksand.drill.faults import Action, Broken, Fault
from quicksand.drill.gray import Buggy
from quicksand.drill.mistakes import Locked
from quicksand.drill.recovery import RECOVERY_TIMEOUT_SECONDS, Recovery, requests_since
from quicksand.drill.roles import subscriptions
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.stack import Stack

PAIRED_SHARE = 0.5  # the share of rounds that have two faults
QUIET_SECONDS = 3.0  # between two rounds of faults
OTHERS = ("rabbitmq", "redis", "edge", *SIMULATORS)  # the components besides the services and the Postgres cluster
STALL_SECONDS, BUG_SECONDS = (1.0, 12.0), (5.0, 15.0)
GRACE_SECONDS = 15.0  # requests may still fail for this long after the last fault
PROBE_SECONDS = 30.0  # how long requests are then watched: a connection that a stall broke may lie unused for 40 s

Faults = Literal["all", "crash", "gray"]


@dataclass(frozen=True)
class Kind:
    """A kind of fault that chaos can draw. `action` is applied to the `components`, or is itself a complete fault.

    `seconds` is the range of its duration; a kill has none, because the supervisor restarts the process. Two kinds of
    the same `group` are never active together. `stand_in` means that other components take over the work, so the
    recovery is also measured from the fault's start.
    """

    action: Action | Locked | Buggy
    components: tuple[str, ...]
    group: str
    seconds: tuple[float, float] = (0.0, 0.0)
    stand_in: bool = False

    def fault(self, seconds: float) -> Broken | Locked | Buggy:
        if isinstance(self.action, str):
            return Broken(action=self.action, targets=self.components, seconds=seconds)
        return self.action.model_copy(update={"seconds": seconds})


@dataclass(frozen=True)
class DrawnFault:
    """A fault that was drawn from a `Kind`, with its duration chosen."""

    kind: Kind
    fault: Broken | Locked | Buggy

    @property
    def hits_primary(self) -> bool:
        return "leader" in self.kind.components

    def __str__(self) -> str:
        return f"{self.fault} for {self.fault.seconds:.0f} s" if self.fault.seconds else str(self.fault)


def kinds(instances: Mapping[str, Sequence[str]], others: Sequence[str]) -> list[Kind]:
    """Return the crashes of these services' instances, of the `others`, and of the Postgres cluster.

    One instance is crashed alone only if its service has another instance to take over.
    """
    found = []
    for service, replicas in instances.items():
        has_several = len(replicas) > 1
        for replica in replicas if has_several else ():
            found.append(Kind("kill", (replica,), service, stand_in=True))
            found.append(Kind("freeze", (replica,), service, (10, 40), stand_in=True))
        found.append(Kind("kill", tuple(replicas), service))
        found.append(Kind("freeze", tuple(replicas), service, (5, 15)))
    found += [Kind("kill", (component,), component) for component in others]
    found += [Kind("freeze", (component,), component, (5, 30)) for component in others if component != "edge"]
    return [*found, *_DATABASE]


# These share one group, because two Postgres nodes and one etcd do not tolerate two such faults at once.
_DATABASE = (
    Kind("kill", ("leader",), "database"),
    Kind("lose", ("leader",), "database", (45, 60), stand_in=True),
    Kind("freeze", ("leader",), "database", (45, 60), stand_in=True),
    Kind("kill", ("standby",), "database", stand_in=True),
    Kind("freeze", ("standby",), "database", (10, 40), stand_in=True),
    Kind("kill", ("etcd",), "database", stand_in=True),
    Kind("freeze", ("etcd",), "database", (5, 15), stand_in=True),
)


def _locks_and_bugs() -> Iterator[Locked | Buggy]:
    """Yield the default gray faults: locks on the chassis' tables, and each kind of bug in each subscriber."""
    subscribers = {one.subscriber for one in subscriptions()}
    for service in SERVICES:
        yield Locked(service=service, lock="LOCK TABLE outbox IN ACCESS EXCLUSIVE MODE")
        if service in subscribers:
            yield Locked(service=service, lock="LOCK TABLE inbox IN ACCESS EXCLUSIVE MODE")
            yield Buggy(service=service, bug="error", one_in=8)
            yield Buggy(service=service, bug="sql", one_in=8)
            yield Buggy(service=service, bug="hang", one_in=50)
            yield Buggy(service=service, bug="cpu", one_in=50)


def gray_kinds(instances: Mapping[str, Sequence[str]], others: Sequence[str]) -> list[Kind]:
    """Return the gray failures: stalls of the servers, row and table locks, and buggy handlers."""
    stalls = [Kind("freeze", (node,), "database", STALL_SECONDS) for node in ("leader", "standby")]
    stalls += [Kind("freeze", (name,), name, STALL_SECONDS) for name in ("rabbitmq", "redis") if name in others]
    own = extension().gray
    gray = [fault for fault in (_locks_and_bugs() if own is None else own) if fault.service in instances]
    # A lock needs a running primary, and a bug needs a running service. So each is put into that component's group, and
    # is never paired with a crash of the component.
    locks = [Kind(lock, (), "database", STALL_SECONDS) for lock in gray if isinstance(lock, Locked)]
    bugs = [Kind(bug, (), bug.service, BUG_SECONDS) for bug in gray if isinstance(bug, Buggy)]
    return [*stalls, *locks, *bugs]


def schedule(seed: str, known: Sequence[Kind]) -> Iterator[tuple[DrawnFault, ...]]:
    """Yield rounds of faults endlessly: every kind once in random order, half of them paired, then all again."""
    rng = random.Random(seed)  # noqa: S311  a choice that can be repeated, not a secret
    while True:
        for kind in rng.sample(known, len(known)):
            chosen = [kind]
            if rng.random() < PAIRED_SHARE:
                chosen.append(rng.choice([other for other in known if other.group != kind.group]))
            yield tuple(DrawnFault(each, each.fault(rng.uniform(*each.seconds))) for each in chosen)


@dataclass(frozen=True)
class Outcome:
    """The recovery from one round of faults (`strikes`).

    `after_end` is the recovery time in seconds from the round's end. `after_begin` counts from the round's start, and
    is measured only if other components take over. `undone` is the UNIX time at which all faults were undone, and
    killed components were ready again. `restart_seconds` is the time from the round's end until then, or 0 if the
    primary was hit.
    """

    strikes: Sequence[DrawnFault]
    after_begin: float | None
    after_end: float
    undone: float
    restart_seconds: float = 0.0

    @property
    def slowest(self) -> float:
        return max(self.after_begin or 0, self.after_end)

    def __str__(self) -> str:
        begin = f"{self.after_begin:6.1f} s" if self.after_begin is not None else "       -"
        return f"{begin} {self.after_end:6.1f} s  {'; '.join(map(str, self.strikes))}"


async def outcomes(stack: Stack, recovery: Recovery, seed: str, faults: Faults = "all") -> AsyncIterator[Outcome]:
    """Inject one round of faults after another, endlessly, and yield the recovery from each."""
    components = {component.name for component in await asyncio.to_thread(stack.components)}
    instances = {service: stack.instances(service) for service in SERVICES}
    names = await asyncio.to_thread(stack.names)
    others = [name for name in OTHERS if name in names]
    crashes = [kind for kind in kinds(instances, others) if "etcd" in names or "etcd" not in kind.components]
    gray = gray_kinds(instances, others)
    for strikes in schedule(seed, {"all": [*crashes, *gray], "crash": crashes, "gray": gray}[faults]):
        yield await _run_round(stack, recovery, strikes)
        await asyncio.sleep(QUIET_SECONDS)
        for component in components:  # Postgres would not survive the next fault without its standby
            await asyncio.to_thread(stack.wait_ready, component)


async def _run_round(stack: Stack, recovery: Recovery, strikes: Sequence[DrawnFault]) -> Outcome:
    """Inject the faults together, undo each after its duration, and measure the recovery."""
    begun, after_begin = time.time(), None
    injected: list[asyncio.Future[float]] = [asyncio.Future() for _ in strikes]
    tasks = [asyncio.create_task(_inject_one(stack, *pair)) for pair in zip(strikes, injected, strict=True)]
    try:
        active = max(await asyncio.gather(*injected))
        if all(drawn.kind.stand_in for drawn in strikes):
            after_begin = await recovery.since(begun, active)
        await asyncio.wait(tasks, return_when=asyncio.FIRST_EXCEPTION)
    finally:
        for task in tasks:
            task.cancel()
        for outcome in await asyncio.gather(*tasks, return_exceptions=True):  # waits until every fault is undone
            if isinstance(outcome, Exception):
                raise outcome
    over, undone = map(max, zip(*(task.result() for task in tasks), strict=True))
    # If the primary was hit, count no restart time: restarts then wait for the election, which is part of the recovery.
    restart_seconds = 0.0 if any(drawn.hits_primary for drawn in strikes) else max(0.0, undone - over)
    return Outcome(strikes, after_begin, await recovery.since(over, active), undone, restart_seconds)


async def _inject_one(stack: Stack, drawn: DrawnFault, injected: asyncio.Future[float]) -> tuple[float, float]:
    """Inject one fault for its duration. Returns two UNIX times: the fault's end, and the end of its undo.

    `injected` gets the time at which the injection has finished, even if it failed.
    """
    over = time.time()
    async with AsyncExitStack() as active:
        try:
            await active.enter_async_context(drawn.fault.at_work(stack))
        finally:
            if not injected.done():
                injected.set_result(time.time())
        if drawn.fault.lasts:
            await asyncio.sleep(drawn.fault.seconds)
            over = time.time()
    return over, time.time()


async def no_request_fails(history: Path, undone: float) -> Check:
    """Check that no request fails after the last fault, which was undone at the UNIX time `undone`.

    It waits `GRACE_SECONDS`, and then watches the client history for `PROBE_SECONDS`. A request fails with 5xx, with
    429, or without a response. The check also fails if there was no request.
    """
    since = undone + GRACE_SECONDS
    await asyncio.sleep(since + PROBE_SECONDS - time.time())
    statuses = [line.status for line in await asyncio.to_thread(requests_since, history, since)]
    failed = Counter(status for status in statuses if status == "timeout" or status == 429 or status >= 500)  # noqa: PLR1714  narrows the type
    details = "".join(f", {count} with {status}" for status, count in failed.items())
    found = f"{failed.total()} of {len(statuses)}{details}"
    return Check(f"failed requests {GRACE_SECONDS:g} s after the last fault", "0", found, bool(statuses) and not failed)


async def _reinject(active: AsyncExitStack, stack: Stack, lasting: Sequence[Fault]) -> None:
    """Undo the `active` faults, and inject `lasting` again, because a restart clears a component's faults."""
    await active.aclose()
    for fault in lasting:
        await active.enter_async_context(fault.at_work(stack))


async def chaos(
    target: Target, sagas: int, plan: Plan, *, faults: Faults = "all", lasting: Sequence[Fault] = ()
) -> list[Check]:
    """Inject faults under load until `sagas` sagas were accepted. Each round is a check that the system recovers.

    The `lasting` faults are active throughout. The last check is `no_request_fails`.
    """
    history = plan.directory / TOLD
    recovery = extension().recovery(history, target, plan)
    record_fault(history, f"chaos, seed {plan.seed}")
    for fault in lasting:
        print(f"throughout: {fault}")
    print(f"seed {plan.seed}; recovered after the fault's begin and end:", flush=True)
    checks = []
    try:
        async with recovery.watching(), AsyncExitStack() as active:
            await _reinject(active, target.stack, lasting)
            await recovery.baseline()
            async for outcome in outcomes(target.stack, recovery, plan.seed, faults):
                print(f"{len(recovery.accepted):7} {PROJECT.subjects} {outcome}", flush=True)
                ok = isfinite(outcome.slowest)
                found = f"after {outcome.slowest:.1f} s" if ok else "never"
                wanted = f"recovers within {RECOVERY_TIMEOUT_SECONDS:g} s"
                checks.append(Check("; ".join(map(str, outcome.strikes)), wanted, found, ok))
                await _reinject(active, target.stack, lasting)
                if len(recovery.accepted) >= sagas:
                    break
            last = await no_request_fails(history, outcome.undone)
    except asyncio.CancelledError:
        if not plan.interrupted:
            raise
        return checks
    print(f"{last.name}: {last.found}", flush=True)
    return [*checks, last]

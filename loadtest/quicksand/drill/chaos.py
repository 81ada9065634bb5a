"""Random faults, one or two at a time, while customers order: which ones, and how soon the shop worked again.

They are drawn from a seed, so that a run can be repeated.
"""

import asyncio
import random
import time
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import isfinite

from quicksand.drill.faults import Action, Broken
from quicksand.drill.recovery import PATIENCE_SECONDS, Recovery
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.services import SERVICES
from quicksand.stack import Stack
from quicksand.verify.client_record import record_fault

PAIRED_SHARE = 0.5
QUIET_SECONDS = 3.0  # between two strikes
OTHERS = ("rabbitmq", "redis", "edge", "provider", "mailsink")


@dataclass(frozen=True)
class Kind:
    """What can happen. `seconds` is the range of how long it lasts; a kill has none, its supervisor starts it again.

    `stand_in` says that others do its work meanwhile: then the recovery counts from the fault's beginning, too.
    """

    action: Action
    components: tuple[str, ...]
    group: str
    seconds: tuple[float, float] = (0.0, 0.0)
    stand_in: bool = False


@dataclass(frozen=True)
class Strike:
    kind: Kind
    fault: Broken

    def __str__(self) -> str:
        return f"{self.fault} for {self.fault.seconds:.0f} s" if self.fault.seconds else str(self.fault)


def kinds(instances: Mapping[str, Sequence[str]], others: Sequence[str]) -> list[Kind]:
    """Everything that can happen to these services' instances, to these other components, and to a pair of databases.

    A service with one instance has no stand-in.
    """
    found = []
    for service, replicas in instances.items():
        several = len(replicas) > 1
        for replica in replicas if several else ():
            found.append(Kind("kill", (replica,), service, stand_in=True))
            found.append(Kind("freeze", (replica,), service, (10, 40), stand_in=True))
        found.append(Kind("kill", tuple(replicas), service))
        found.append(Kind("freeze", tuple(replicas), service, (5, 15)))
    found += [Kind("kill", (component,), component) for component in others]
    found += [Kind("freeze", (component,), component, (5, 30)) for component in others if component != "edge"]
    return [*found, *_DATABASE]


# Two of these at the same time are one too many for a pair of nodes and one etcd.
_DATABASE = (
    Kind("kill", ("leader",), "database"),
    Kind("lose", ("leader",), "database", (45, 60), stand_in=True),
    Kind("freeze", ("leader",), "database", (45, 60), stand_in=True),
    Kind("kill", ("standby",), "database", stand_in=True),
    Kind("freeze", ("standby",), "database", (10, 40), stand_in=True),
    Kind("kill", ("etcd",), "database", stand_in=True),
    Kind("freeze", ("etcd",), "database", (5, 15), stand_in=True),
)


def schedule(seed: str, known: Sequence[Kind]) -> Iterator[tuple[Strike, ...]]:
    """Without end: every kind once in a random order, half of them beside another one, then all of them again."""
    choose = random.Random(seed)  # noqa: S311  a choice that can be repeated, not a secret
    while True:
        for kind in choose.sample(known, len(known)):
            struck = [kind]
            if choose.random() < PAIRED_SHARE:
                struck.append(choose.choice([other for other in known if other.group != kind.group]))
            yield tuple(
                Strike(each, Broken(action=each.action, targets=each.components, seconds=choose.uniform(*each.seconds)))
                for each in struck
            )


@dataclass(frozen=True)
class Outcome:
    """How long after a strike's begin (where there is a stand-in) and after its end the shop worked again."""

    strikes: Sequence[Strike]
    after_begin: float | None
    after_end: float

    @property
    def slowest(self) -> float:
        return max(self.after_begin or 0, self.after_end)

    def __str__(self) -> str:
        begin = f"{self.after_begin:6.1f} s" if self.after_begin is not None else "       -"
        return f"{begin} {self.after_end:6.1f} s  {'; '.join(map(str, self.strikes))}"


async def outcomes(stack: Stack, recovery: Recovery, seed: str) -> AsyncIterator[Outcome]:
    """Strike, measure the recovery, strike again, without end."""
    there = {component.name for component in await asyncio.to_thread(stack.components)}
    instances = {service: stack.instances(service) for service in SERVICES}
    for strikes in schedule(seed, kinds(instances, [name for name in OTHERS if name in there])):
        yield await _struck(stack, recovery, strikes)
        await asyncio.sleep(QUIET_SECONDS)
        for component in there:  # a database without its standby would be lost with the next one
            await asyncio.to_thread(stack.wait_ready, component)


async def _struck(stack: Stack, recovery: Recovery, strikes: Sequence[Strike]) -> Outcome:
    """Let them strike at the same moment, end each in its time, and measure the recovery."""
    begun, after_begin = time.time(), None
    striking = asyncio.gather(*(_strike(stack, strike) for strike in strikes))
    try:
        if all(strike.kind.stand_in for strike in strikes):
            after_begin = await recovery.since(begun)
        over = max(await striking)
    finally:
        striking.cancel()
        await asyncio.gather(striking, return_exceptions=True)  # until all is undone
    return Outcome(strikes, after_begin, await recovery.since(over))


async def _strike(stack: Stack, strike: Strike) -> float:
    """Break the components for the strike's time. Returns when it was over; the killed serve again by now."""
    begun = time.time()
    async with strike.fault.at_work(stack):
        if strike.fault.lasts:
            await asyncio.sleep(strike.fault.seconds)
            return time.time()
    return begun


async def chaos(target: Target, orders: int, plan: Plan) -> list[Check]:
    """Strike beside a load until so many orders were accepted. Every strike is a check: the shop has to recover."""
    told = plan.directory / TOLD
    recovery = Recovery(told, target.edge, target.tokens)
    record_fault(told, f"chaos, seed {plan.seed}")
    print(f"seed {plan.seed}; recovered after the fault's begin and end:", flush=True)
    checks = []
    async with recovery.watching():
        async for outcome in outcomes(target.stack, recovery, plan.seed):
            print(f"{len(recovery.accepted):7} orders {outcome}", flush=True)
            ok = isfinite(outcome.slowest)
            found = f"after {outcome.slowest:.1f} s" if ok else "never"
            wanted = f"recovers within {PATIENCE_SECONDS:g} s"
            checks.append(Check("; ".join(map(str, outcome.strikes)), wanted, found, ok))
            if len(recovery.accepted) >= orders:
                break
    return checks

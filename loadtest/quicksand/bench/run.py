"""One run: lone orders; then the load, the usual way under the same load, and the limit, in turns."""

import asyncio
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from uuid import UUID

from quicksand.bench import cpu, limit
from quicksand.bench.shop import PRICE_CENTS, SHELF, Order, Shop
from quicksand.bench.watch import MailWatch, Watch
from quicksand.errors import StackError
from quicksand.experiments.contrast.running import UsualWay, usual_way
from quicksand.native import Stack as NativeStack
from quicksand.native import free_base
from quicksand.services import SERVICES
from quicksand.stack import READY_SECONDS, Stack, probes
from quicksand.stack.waiting import until
from quicksand.verify import checks
from quicksand.verify.addresses import Addresses
from quicksand.verify.client_record import Record
from quicksand.verify.http import session
from quicksand.verify.lines import Line

LONE_ORDERS = 10
WARM_UP_ORDERS = 200
ROUNDS = 5
USUAL_SHARE = 3  # the usual way gets a third of the orders, so that its turns take about as long


@dataclass(frozen=True)
class Load:
    """What the load showed; seconds throughout. `to_last_mail` and `to_rest` count from the first POST."""

    orders: list[Order]
    to_last_mail: float
    to_rest: float
    cpu: dict[str, float]

    @classmethod
    def of(cls, turns: "Sequence[Load]") -> "Load":
        used = {name: sum(turn.cpu[name] for turn in turns) for name in turns[0].cpu}
        seconds = (sum(turn.to_last_mail for turn in turns), sum(turn.to_rest for turn in turns))
        return cls([order for turn in turns for order in turn.orders], *seconds, used)

    @property
    def accepted(self) -> int:
        return sum(order.id is not None for order in self.orders)

    @property
    def sagas_per_second(self) -> float:
        """Orders carried all the way, from the first POST to the last mail."""
        return self.accepted / self.to_last_mail

    @property
    def cpu_ms(self) -> float:
        """CPU milliseconds that an order cost, without what others on the machine used."""
        return 1000 * sum(seconds for name, seconds in self.cpu.items() if name != cpu.ELSEWHERE) / self.accepted

    @property
    def relative_cpu(self) -> float:
        """The same, in units of what the outside world needed for it. It does not depend on the machine's speed."""
        return self.cpu_ms * self.accepted / 1000 / sum(self.cpu[name] for name in cpu.OUTSIDE)


@dataclass(frozen=True)
class Round:
    """What was measured within a minute. `usual` is `None` beside a stack in containers, where it cannot run."""

    load: Load
    usual: Load | None
    limit: limit.Limit


@dataclass(frozen=True)
class Results:
    """Everything one run measured."""

    lone: list[float]
    rounds: list[Round]
    completions: list[float]


async def run(stack: Stack, orders: int, concurrency: int, rounds: int = ROUNDS) -> tuple[Results, list[Line | None]]:
    """Measure. Returns the results and all that clients were told, of the uncounted orders too.

    Every second round goes backwards, so that a machine that becomes slower favours nobody.
    """
    shop = Shop(stack)
    await shop.stock()
    own: list[Load] = []
    usual: list[Load | None] = []
    limits: list[limit.Limit] = []
    async with Watch(stack) as watch, shop.slow_provider():
        placed = await settled(shop, watch, WARM_UP_ORDERS, concurrency)
        lone, alone = await _lone(shop, watch)

        async def load() -> None:
            placed.extend(await settled(shop, watch, WARM_UP_ORDERS, concurrency))
            own.append(await under_load(stack, shop, watch, orders // rounds, concurrency))

        async def load_usual_way() -> None:
            share = orders // rounds // USUAL_SHARE
            usual.append(await _usual_way(stack, share, concurrency) if stack.runtime == "native" else None)

        async def find_limit() -> None:
            limits.append(limit.measure(stack))

        steps = [load, load_usual_way, find_limit]
        for _ in range(rounds):
            for step in steps:
                await step()
            steps.reverse()
        counted = [order for each in own for order in each.orders]
        completions = await watch.completions(_accepted(counted))
    results = Results(lone, [Round(*each) for each in zip(own, usual, limits, strict=True)], completions)
    return results, [*shop.told, *(order.line for order in [*placed, *alone, *counted])]


async def _usual_way(stack: Stack, orders: int, concurrency: int) -> Load:
    """The same load for the usual way. The stack's services are frozen meanwhile: idle ones use the processors, too."""
    with usual_way(stack) as usual:
        usual.stock(SHELF, PRICE_CENTS)
        shop = Shop(stack, usual.addresses)
        async with session() as client, shop.slow_provider():
            watch = MailWatch(client, usual.addresses)
            with stack.frozen(*SERVICES):
                await settled(shop, watch, WARM_UP_ORDERS, concurrency)
                load = await under_load(usual, shop, watch, orders, concurrency)
    if not until(lambda: probes.http_ok(stack.published["edge"], "/products"), READY_SECONDS):
        raise StackError("the shop does not answer after its services were frozen: see make logs C=order")
    return load


async def settled(shop: Shop, watch: Watch | MailWatch, orders: int, concurrency: int) -> list[Order]:
    """Place so many and wait until all is at rest; nothing is measured."""
    watch.mark()
    placed = await shop.place(orders, concurrency)
    await watch.rest(len(_accepted(placed)))
    return placed


async def _lone(shop: Shop, watch: Watch) -> tuple[list[float], list[Order]]:
    """Orders one at a time, each with the whole stack to itself."""
    seconds, placed = [], []
    for _ in range(LONE_ORDERS):
        watch.mark()
        [order] = await shop.place(1, 1)
        await watch.decided(*_accepted([order]))
        seconds.append(time.time() - order.sent)
        await watch.rest(1)
        placed.append(order)
    return seconds, placed


async def under_load(
    stack: Stack | UsualWay, shop: Shop, watch: Watch | MailWatch, orders: int, concurrency: int
) -> Load:
    """The same, measured."""
    watch.mark()
    before, started = cpu.sample(stack.cpu_seconds()), time.time()
    placed = await shop.place(orders, concurrency)
    await watch.rest(len(_accepted(placed)))
    to_rest, used = time.time() - started, cpu.difference(before, cpu.sample(stack.cpu_seconds()))
    last_mail = (await watch.last_mail()).timestamp()
    return Load(placed, last_mail - started, to_rest, used)


def _accepted(orders: list[Order]) -> list[UUID]:
    """Those that were accepted. Raises `StackError` if that is none."""
    accepted = [order.id for order in orders if order.id is not None]
    if not accepted:
        answers = ", ".join(sorted({str(order.status) for order in orders}))
        raise StackError(f"the shop took none of {len(orders)} orders (answers: {answers}): see make logs C=order")
    return accepted


def verify(stack: Stack, told: Iterable[Line | None]) -> int:
    """Check every invariant with what clients were told, and print the report. Returns the exit status of `verify`."""
    record = Record(line for line in told if line)
    report = asyncio.run(checks.run(Addresses.load(stack.name), record))
    print("", *report.lines, sep="\n")
    return 0 if report.ok else 1


@contextmanager
def own_stack(name: str) -> Iterator[NativeStack]:
    """A native stack of a measurement's own, removed at the end. Raises `StackError` if there is one of this name."""
    stack = NativeStack(name, base_port=free_base())
    if stack.exists:
        raise StackError(f"'{name}' is there already: make down STACK={name} VOLUMES=1, or --stack another")
    try:
        yield stack
    finally:
        stack.down(volumes=True)

"""Runs the benchmark: single orders first, then rounds that measure four systems in turn.

The systems are Quicksand, two baselines (a dual write and the minimal saga), and pgbench running only the saga's SQL.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from uuid import UUID

from quicksand.base.errors import StackError
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.base.waiting import until
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Line
from quicksand.clients.http import session
from quicksand.load import cpu
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.stack import READY_SECONDS, Stack, probes
from quicksand.verify import checks
from shop.bench import latency, limit
from shop.bench.shop import PRICE_CENTS, STOCK, Order, Shop
from shop.bench.watch import MailWatch, Watch
from shop.experiments.contrast.running import Baseline, DualWrite, Minimal
from shop.history.client_record import Record

IDLE_ORDERS = 10
WARM_UP_ORDERS = 200
ROUNDS = 5
BASELINE_DIVISOR = 3  # a baseline is slower, so it gets a third of the orders and takes about as long


@dataclass(frozen=True)
class Load:
    """The result of placing a batch of orders.

    `to_last_mail` and `to_idle` are seconds from the first POST. `cpu` holds the CPU seconds by component.
    """

    orders: list[Order]
    to_last_mail: float
    to_idle: float
    cpu: dict[str, float]

    @classmethod
    def of(cls, turns: Sequence[Load]) -> Load:
        """Add up several loads."""
        used = {name: sum(turn.cpu[name] for turn in turns) for name in turns[0].cpu}
        seconds = (sum(turn.to_last_mail for turn in turns), sum(turn.to_idle for turn in turns))
        return cls([order for turn in turns for order in turn.orders], *seconds, used)

    @property
    def accepted(self) -> int:
        return sum(order.id is not None for order in self.orders)

    @property
    def sagas_per_second(self) -> float:
        """End-to-end throughput, from the first POST to the last email."""
        return self.accepted / self.to_last_mail

    @property
    def cpu_ms(self) -> float:
        """CPU milliseconds per order, excluding unrelated processes on the host."""
        return 1000 * sum(seconds for name, seconds in self.cpu.items() if name != cpu.ELSEWHERE) / self.accepted

    @property
    def relative_cpu(self) -> float:
        """CPU time divided by that of the edge, simulators and load generator, to cancel out the host's speed."""
        return self.cpu_ms * self.accepted / 1000 / sum(self.cpu[name] for name in cpu.OUTSIDE)


@dataclass(frozen=True)
class Round:
    """One measurement of each system. `load` and `curve` are Quicksand's. Containers run no baselines (`None`)."""

    load: Load
    dual_write: Load | None
    limit: limit.Limit
    curve: list[latency.Sample] = field(default_factory=list)
    dual_write_curve: list[latency.Sample] = field(default_factory=list)
    minimal: Load | None = None
    minimal_curve: list[latency.Sample] = field(default_factory=list)


@dataclass(frozen=True)
class Results:
    """The results of a run, in seconds. `completions` are the times from placed to confirmed, at saturation."""

    idle_latencies: list[float]
    rounds: list[Round]
    completions: list[float]
    edge: bool = True  # whether Quicksand's orders went through the edge
    cancellations: Sequence[float] = ()  # on the idle stack, from the request to the last email

    @property
    def curves(self) -> dict[str, list[list[latency.Sample]]]:
        """The latency samples of each round, by system. A system that was not measured is left out."""
        found = {
            "Quicksand": [r.curve for r in self.rounds],
            "baseline": [r.dual_write_curve for r in self.rounds],
            "minimal": [r.minimal_curve for r in self.rounds],
        }
        return {name: rounds for name, rounds in found.items() if any(rounds)}


async def run(
    stack: Stack, orders: int, concurrency: int, rounds: int = ROUNDS, rates: Sequence[float] = (), *, edge: bool = True
) -> tuple[Results, list[Line | None]]:
    """Measure the maximum throughput, and the latency at these `rates`. Returns the results and the client history.

    Every second round runs in reverse order, so that a drift in the host's speed favours no system.
    """
    shop = Shop(stack, None if edge else _without_edge(stack))
    await shop.stock()
    quicksand_loads: list[Load] = []
    dual_write: list[Load | None] = []
    minimal: list[Load | None] = []
    limits: list[limit.Limit] = []
    curves: list[list[latency.Sample]] = []
    dual_write_curves: list[list[latency.Sample]] = []
    minimal_curves: list[list[latency.Sample]] = []
    async with Watch(stack) as watch, shop.slow_provider():
        placed = await place_and_wait(shop, watch, WARM_UP_ORDERS, concurrency)
        idle_latencies, idle_orders = await _measure_idle(shop, watch)
        cancellations, cancelled = await latency.cancellations(shop, watch, IDLE_ORDERS)

        async def load() -> None:
            placed.extend(await place_and_wait(shop, watch, WARM_UP_ORDERS, concurrency))
            quicksand_loads.append(await measure_load(stack, shop, watch, orders // rounds, concurrency))
            samples, paced = await latency.curve(
                shop, watch, rates, orders // rounds, seed=len(curves), saturation=quicksand_loads[-1].sagas_per_second
            )
            curves.append(samples)
            placed.extend(paced)

        async def load_baseline(
            kind: type[Baseline], loads: list[Load | None], found: list[list[latency.Sample]]
        ) -> None:
            saturated: Load | None = None
            samples: list[latency.Sample] = []
            if stack.runtime == "native":
                saturated, samples = await _baseline(kind, stack, orders // rounds, concurrency, rates, seed=len(loads))
            loads.append(saturated)
            found.append(samples)

        async def find_limit() -> None:
            limits.append(limit.measure(stack))

        steps: list[Callable[[], Awaitable[None]]] = [
            load,
            partial(load_baseline, Minimal, minimal, minimal_curves),
            partial(load_baseline, DualWrite, dual_write, dual_write_curves),
            find_limit,
        ]
        for _ in range(rounds):
            for step in steps:
                await step()
            steps.reverse()
        counted = [order for each in quicksand_loads for order in each.orders]
        completions = await watch.completions(_accepted_ids(counted))
    turns = zip(quicksand_loads, dual_write, limits, curves, dual_write_curves, minimal, minimal_curves, strict=True)
    results = Results(idle_latencies, [Round(*each) for each in turns], completions, edge, cancellations)
    return results, [*shop.history, *(order.line for order in [*placed, *idle_orders, *cancelled, *counted])]


def _without_edge(stack: Stack) -> dict[str, str]:
    """The stack's addresses, with the order service's first instance in place of the edge."""
    if not isinstance(stack, NativeStack):
        raise StackError("--no-edge needs the native runtime: quicksand up --runtime native")
    return stack.addresses | {"EDGE_URL": f"http://{HOST}:{stack.ports['order']}"}


async def _baseline(
    kind: type[Baseline], stack: Stack, orders: int, concurrency: int, rates: Sequence[float], *, seed: int
) -> tuple[Load, list[latency.Sample]]:
    """Measure a baseline. The stack's services are frozen meanwhile, because they use CPU even when idle."""
    with kind.running(stack) as baseline:
        baseline.stock(STOCK, PRICE_CENTS)
        shop = Shop(stack, baseline.addresses)
        async with session() as client, shop.slow_provider():
            watch = MailWatch(client, baseline.addresses)
            with stack.frozen(*SERVICES):
                await place_and_wait(shop, watch, WARM_UP_ORDERS, concurrency)
                load = await measure_load(baseline, shop, watch, orders // BASELINE_DIVISOR, concurrency)
                samples, _ = await latency.curve(
                    shop, watch, rates, orders, seed=seed, saturation=load.sagas_per_second
                )
    if not until(lambda: probes.http_ok(stack.published["edge"], "/products"), READY_SECONDS):
        raise StackError("the shop does not respond after its services were frozen: see quicksand logs order")
    return load, samples


async def place_and_wait(shop: Shop, watch: Watch | MailWatch, orders: int, concurrency: int) -> list[Order]:
    """Place orders and wait until the system is quiescent, without measuring."""
    watch.mark()
    placed = await shop.place(orders, concurrency)
    await watch.wait_until_done(len(_accepted_ids(placed)))
    return placed


async def _measure_idle(shop: Shop, watch: Watch) -> tuple[list[float], list[Order]]:
    """Place orders one at a time on the idle stack. Return their latencies in seconds, and the orders."""
    seconds, placed = [], []
    for _ in range(IDLE_ORDERS):
        watch.mark()
        [order] = await shop.place(1, 1)
        await watch.wait_for_outcome(*_accepted_ids([order]))
        seconds.append(time.time() - order.sent)
        await watch.wait_until_done(1)
        placed.append(order)
    return seconds, placed


async def measure_load(
    stack: Stack | Baseline, shop: Shop, watch: Watch | MailWatch, orders: int, concurrency: int
) -> Load:
    """Place orders, wait until the system is quiescent, and measure the elapsed time and CPU."""
    watch.mark()
    before, started = cpu.sample(stack.cpu_seconds()), time.time()
    placed = await shop.place(orders, concurrency)
    await watch.wait_until_done(len(_accepted_ids(placed)))
    to_idle, used = time.time() - started, cpu.difference(before, cpu.sample(stack.cpu_seconds()))
    last_mail = (await watch.last_mail()).timestamp()
    return Load(placed, last_mail - started, to_idle, used)


def _accepted_ids(orders: list[Order]) -> list[UUID]:
    """Return the ids of the accepted orders. Raises `StackError` if there are none."""
    accepted = [order.id for order in orders if order.id is not None]
    if not accepted:
        codes = ", ".join(sorted({str(order.status) for order in orders}))
        raise StackError(f"the shop took none of {len(orders)} orders (responses: {codes}): see quicksand logs order")
    return accepted


def verify(stack: Stack, history: Iterable[Line | None]) -> int:
    """Check every invariant against the client history, print the report, and return `verify`'s exit status."""
    record = Record(line for line in history if line)
    report = asyncio.run(checks.run(Addresses.load(stack.name), record))
    print("", *report.lines, sep="\n")
    return 0 if report.ok else 1


@contextmanager
def own_stack(name: str) -> Iterator[NativeStack]:
    """Yield a new native stack, not yet started, and delete it afterwards. Raises `StackError` if the name is taken."""
    stack = NativeStack(name, base_port=free_base())
    if stack.exists:
        raise StackError(f"'{name}' is there already: quicksand down --stack {name} --volumes, or --stack another")
    try:
        yield stack
    finally:
        stack.down(volumes=True)

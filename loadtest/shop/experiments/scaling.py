"""`quicksand scaling`: throughput with 1, 2 and 4 instances of each service.

Every instance has the same small CPU limit, so that a host with two cores can show horizontal scaling. This runs on a
temporary native stack, as root, and ends with `verify`.
"""

import os
import sys
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import uvloop

from quicksand.base.services import SERVICES
from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import Line
from quicksand.runtimes.native import NativeStack
from quicksand.stack import StackError
from shop.bench.run import WARM_UP_ORDERS, Load, measure_load, own_stack, place_and_wait, verify
from shop.bench.shop import Shop
from shop.bench.watch import Watch

ROOT = Path("/sys/fs/cgroup")  # the root of the cgroup hierarchy
PERIOD_US = 20_000  # the CPU quota's period; short, so that a throttled process resumes soon
CLEANUP_SECONDS = 5.0  # the time allowed for the kernel to remove an exited process from its cgroup
REPLICAS = (1, 2, 4)
CONCURRENCY = 64
POLL_SECONDS = 0.1
REBALANCE_TIMEOUT_SECONDS = 60.0
# The number of partitions that each live instance holds.
SHARES = """
    SELECT count(number) FROM members LEFT JOIN partitions ON holder = name AND active
    WHERE expires_at > now() OR name = ALL(SELECT holder FROM partitions)  -- a lone replica writes no heartbeats
    GROUP BY name
"""
LINE = "{:>8}{:>17}{:>24}"


@contextmanager
def cpu_limited(pids: Iterable[int], cores: float) -> Iterator[None]:
    """Limit each process to `cores` CPUs during the block, using cgroups. Raises `StackError` if that fails."""
    cgroup_v1 = ROOT / "cpu"  # cgroup v1 has a separate hierarchy for each resource
    quota = int(cores * PERIOD_US)
    if cgroup_v1.is_dir():
        parent, limits = cgroup_v1, {"cpu.cfs_period_us": f"{PERIOD_US}", "cpu.cfs_quota_us": f"{quota}"}
    else:
        parent, limits = ROOT, {"cpu.max": f"{quota} {PERIOD_US}"}
    groups = {pid: parent / f"quicksand-{os.getpid()}-{pid}" for pid in pids}
    try:
        try:
            for pid, group in groups.items():
                _limit(pid, group, limits)
        except OSError as error:
            raise StackError(f"cannot limit CPU time by control groups ({error}): run this as root") from None
        yield
    finally:
        for pid, group in groups.items():
            _release(pid, group, parent)


def _limit(pid: int, group: Path, limits: dict[str, str]) -> None:
    group.mkdir()
    for name, value in limits.items():
        (group / name).write_text(value)
    (group / "cgroup.procs").write_text(str(pid))


def _release(pid: int, group: Path, parent: Path) -> None:
    """Remove the cgroup. The process continues without a limit."""
    with suppress(ProcessLookupError):  # the process has ended
        (parent / "cgroup.procs").write_text(str(pid))
    deadline = time.monotonic() + CLEANUP_SECONDS
    while group.is_dir():
        try:
            group.rmdir()
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def shares(stack: NativeStack) -> dict[str, list[int]]:
    """Return, by service, the number of partitions that each live instance holds."""
    return {name: sorted(map(int, stack.sql(SHARES, each.database).split())) for name, each in SERVICES.items()}


def wait_balanced(stack: NativeStack, replicas: int) -> float:
    """Wait until `replicas` instances of each service share its partitions evenly, and return the seconds waited.

    Raises `StackError` on a timeout.
    """
    began = time.monotonic()
    while any(len(each) != replicas or each[-1] - each[0] > 1 for each in shares(stack).values()):
        if time.monotonic() - began > REBALANCE_TIMEOUT_SECONDS:
            raise StackError(
                f"{replicas} instances have not rebalanced the partitions evenly within {REBALANCE_TIMEOUT_SECONDS:g} s"
            )
        time.sleep(POLL_SECONDS)
    return time.monotonic() - began


def pids(stack: NativeStack) -> list[int]:
    instances = {name for service in SERVICES for name in stack.instances(service)}
    return [component.pid for component in stack.components() if component.name in instances]


async def run_load(stack: NativeStack, orders: int) -> tuple[Load, list[Line | None]]:
    """Warm up, then measure a load. Return the result and the client history."""
    shop = Shop(stack)
    await shop.stock()
    async with Watch(stack) as watch, shop.slow_provider():
        warm_up = await place_and_wait(shop, watch, WARM_UP_ORDERS, CONCURRENCY)
        load = await measure_load(stack, shop, watch, orders, CONCURRENCY)
    return load, [*shop.history, *(order.line for order in [*warm_up, *load.orders])]


def measure(stack: NativeStack, orders: int, cores: float) -> Iterator[Line | None]:
    """Print the throughput for each number of instances, then the rebalancing times. Yield the client history."""
    print(LINE.format("replicas", "orders a second", "even shares after"), flush=True)
    for replicas in REPLICAS:
        stack.up(replicas=replicas, patroni=False)
        joined = wait_balanced(stack, replicas)
        with cpu_limited(pids(stack), cores):
            load, history = uvloop.run(run_load(stack, orders))
        print(LINE.format(replicas, f"{load.sagas_per_second:.0f}", f"{joined:.1f} s"), flush=True)
        yield from history
    lost = [stack.instances(service)[-1] for service in SERVICES]
    for component in lost:
        stack.freeze(component)
    print(
        f"{wait_balanced(stack, REPLICAS[-1] - 1):.1f} s after one of them has frozen, the others have its partitions"
    )
    for component in lost:
        stack.resume(component)
    print(f"{wait_balanced(stack, REPLICAS[-1]):.1f} s after it resumes, it has its share again", flush=True)


def main() -> None:
    parser = Parser(prog="quicksand scaling", description=__doc__)
    parser.add_argument("--orders", type=int, default=1000, help="orders per measurement (1000)")
    parser.add_argument("--cores", type=float, default=0.12, help="CPU limit per process (0.12)")
    parser.add_argument("--stack", default="scaling", help="name of the temporary stack")
    arguments = parser.parse_args()
    with sentences(), own_stack(arguments.stack) as stack:
        history = list(measure(stack, arguments.orders, arguments.cores))
        sys.exit(verify(stack, history))


if __name__ == "__main__":
    main()

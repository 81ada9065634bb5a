"""`quicksand bench idle`: measure the CPU time and the disk writes of a running stack without load.

It reads /proc and sends no request, so that measuring causes no work. Under Compose the Docker engine is counted, too,
including its health checks and any work for containers outside the stack.
"""

import json
import os
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress

from chassis import durations
from quicksand import runtimes
from quicksand.base.errors import StackError
from quicksand.clients.command import Parser, sentences
from quicksand.runtimes.native import usage
from quicksand.runtimes.native.processes import tree, trees
from quicksand.runtimes.native.reaper import PROC, parents
from quicksand.stack import Stack

ENGINE = ("dockerd", "containerd")
LINE = "{:<28}{:>16}{:>18}"
CHECKPOINTS = (
    "For up to 10 minutes after any load, Postgres' writes are that load's checkpoints, and no cost of idling."
)

Usage = dict[str, tuple[float, float]]  # CPU seconds and bytes written, by component


def processes(stack: Stack) -> dict[str, set[int]]:
    """Return the PIDs of each component and of the supervisor. Raises `StackError` for a stack on another host."""
    pids, parent = {one.name: one.pid for one in stack.components() if one.pid}, parents()
    engine = [pid for pid in parent if _name(pid) in ENGINE] if stack.runtime == "compose" else []
    starters = {parent.get(pid, 0) for pid in pids.values()}  # supervisord, or each container's shim
    if not (stack.runtime == "native" or (engine and all("shim" in _name(pid) for pid in starters))):
        raise StackError(
            f"the processes of '{stack.name}' are not visible here: measure natively or with a local Docker"
        )
    found = {name: set(members) for name, members in trees(pids).items()}
    others = {each for pid in (*starters, *engine) for each in tree(pid)}.difference(*found.values())
    return found | {"engine and health checks" if engine else "supervisor": others}


def sample(stack: Stack) -> Usage:
    """Return each component's usage since its start."""
    return {name: usage.of(pids) for name, pids in processes(stack).items()}


def rates(before: Usage, after: Usage, seconds: float) -> Usage:
    """Return each component's CPU cores and written bytes/s. Raises `StackError` if any stopped or started."""
    changed: Collection[str] = before.keys() ^ after.keys() or [name for name in after if after[name] < before[name]]
    if changed:
        raise StackError(f"{', '.join(sorted(changed))} stopped or started during the measurement: measure again")
    return {
        name: ((cpu - before[name][0]) / seconds, (written - before[name][1]) / seconds)
        for name, (cpu, written) in after.items()
    }


def table(found: Mapping[str, tuple[float, float]]) -> Iterator[str]:
    """Yield the lines of the table, sorted by CPU use."""
    total = sum(cores for cores, _ in found.values()), sum(written for _, written in found.values())
    yield LINE.format("", "CPU, % of a core", "writes, MB/hour")
    for name, (cores, written) in (*sorted(found.items(), key=lambda row: row[1], reverse=True), ("total", total)):
        yield LINE.format(name, f"{100 * cores:.1f}", f"{written * 3600 / 1e6:.0f}")


def _name(pid: int) -> str:
    with suppress(OSError):  # the process has ended
        return (PROC / str(pid) / "comm").read_text().strip()
    return ""


def main() -> None:
    parser = Parser(prog="quicksand bench idle", description="CPU time and disk writes of an idle stack.")
    parser.add_argument("--seconds", type=durations.seconds, default=60, help="how long to measure (60)")
    parser.add_argument("--stack", help="stack name (default: $STACK, or the default stack)")
    parser.add_argument("--json", action="store_true", help="print CPU use and bytes/s by component as JSON")
    arguments = parser.parse_args()
    if not 1 <= arguments.seconds <= 86_400:
        parser.error("--seconds must be between 1 and 86400")
    with sentences():
        stack = runtimes.running(arguments.stack)
        if stack.runtime == "compose" and os.geteuid() != 0:
            raise StackError("only root can see what containers write: run this command as root")
        before, began = sample(stack), time.monotonic()
        time.sleep(arguments.seconds)
        found = rates(before, sample(stack), time.monotonic() - began)
    print(json.dumps(found) if arguments.json else "\n".join([*table(found), "", CHECKPOINTS]))


if __name__ == "__main__":
    main()

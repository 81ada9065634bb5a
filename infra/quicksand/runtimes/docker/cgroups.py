"""Reads a container's CPU time from its cgroup (v1 or v2)."""

import re
from pathlib import Path

# A shell command that prints the CPU time from inside a container.
READ_INSIDE = "cat /sys/fs/cgroup/cpu.stat 2> /dev/null || cat /sys/fs/cgroup/cpuacct/cpuacct.usage"
MICROSECONDS, NANOSECONDS = 1e6, 1e9


def read_on_host(container: str, pid: int, root: Path = Path("/")) -> str | None:
    """Read on the host the file that `READ_INSIDE` prints. `None` if the container's cgroup is not visible here."""
    try:
        lines = [line.split(":", 2) for line in (root / f"proc/{pid}/cgroup").read_text().splitlines()]
        # Require the container's id in the path: with a remote engine, the pid may be an unrelated local process.
        groups = {name: group for _, names, group in lines if container in group for name in names.split(",")}
        file = f"cpuacct{groups['cpuacct']}/cpuacct.usage" if "cpuacct" in groups else f".{groups['']}/cpu.stat"
        return (root / "sys/fs/cgroup" / file).read_text()
    except OSError, KeyError:
        return None


def cpu_seconds(text: str) -> float:
    """Parse cpu.stat (v2) or cpuacct.usage (v1)."""
    found = re.search(r"^usage_usec (\d+)", text, re.MULTILINE)
    return int(found[1]) / MICROSECONDS if found else int(text) / NANOSECONDS

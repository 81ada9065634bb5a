"""A container's CPU time, from its control group of version 1 or 2."""

import re
from pathlib import Path

READ_INSIDE = "cat /sys/fs/cgroup/cpu.stat 2> /dev/null || cat /sys/fs/cgroup/cpuacct/cpuacct.usage"
MICROSECONDS, NANOSECONDS = 1e6, 1e9


def read_on_host(container: str, pid: int, root: Path = Path("/")) -> str | None:
    """What `READ_INSIDE` would print in the container with this id; `None` if this host cannot see its group."""
    try:
        lines = [line.split(":", 2) for line in (root / f"proc/{pid}/cgroup").read_text().splitlines()]
        # With an engine on another machine, the pid may be that of any process here.
        groups = {name: group for _, names, group in lines if container in group for name in names.split(",")}
        file = f"cpuacct{groups['cpuacct']}/cpuacct.usage" if "cpuacct" in groups else f".{groups['']}/cpu.stat"
        return (root / "sys/fs/cgroup" / file).read_text()
    except (OSError, KeyError):
        return None


def cpu_seconds(text: str) -> float:
    """Parse the file of either version."""
    found = re.search(r"^usage_usec (\d+)", text, re.MULTILINE)
    return int(found[1]) / MICROSECONDS if found else int(text) / NANOSECONDS

"""Builds the error message for a process that was killed by SIGKILL, and so could not report anything itself."""

import re
from contextlib import suppress
from pathlib import Path

CGROUP = Path("/sys/fs/cgroup")  # in a container, the container's own cgroup
# The file with the OOM kill counter and the file with the memory limit, for cgroup v2 and v1.
FILES = (("memory.events", "memory.max"), ("memory/memory.oom_control", "memory/memory.limit_in_bytes"))
NO_LIMIT = 2**62  # cgroup v1 reports a higher value if there is no limit
STATUS = -9  # the return code after SIGKILL; a literal, because Windows has no `signal.SIGKILL`


def explained(what: str, cgroup: Path = CGROUP) -> str:
    """Explain why the process `what` was killed. After an OOM kill in the container, name its memory limit."""
    for events, limit in FILES:
        with suppress(OSError, ValueError):  # cgroup v2 writes "max" if there is no limit, which raises `ValueError`
            limit_bytes = int((cgroup / limit).read_text())
            if limit_bytes < NO_LIMIT and re.search(r"^oom_kill [1-9]", (cgroup / events).read_text(), re.MULTILINE):
                return (
                    f"{what} was killed: out of memory at the container's limit of {limit_bytes / 2**20:.0f} MiB;"
                    " raise its mem_limit in docker-compose.override.yml"
                )
    return f"{what} was killed (SIGKILL), probably for lack of memory: see the kernel's log (dmesg)"

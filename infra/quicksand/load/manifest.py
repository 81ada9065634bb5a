"""Records the conditions of a run, so that it can be reproduced: versions, host, profile and settings."""

import json
import os
import platform
from contextlib import suppress
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path
from typing import Any

import psutil

from quicksand.base import programs
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.load.plan import Plan
from quicksand.load.words import SUBJECTS
from quicksand.stack import Stack

PACKAGES = ("locust", "gevent", "fastapi", "sqlalchemy", "asyncpg", "aio-pika")


def manifest(plan: Plan, stack: Stack, capacity: float | None) -> dict[str, Any]:
    """Return the content of manifest.json. `capacity` is in sagas per second, if it was measured before the run."""
    return {
        "run": plan.run,
        "profile": plan.profile.name,
        "seed": plan.seed,
        "started": datetime.now(UTC).isoformat(timespec="seconds"),
        f"capacity_{SUBJECTS}_per_second": capacity,
        "phases": [phase._asdict() for phase in plan.profile.phases],
        "commit": _git("rev-parse", "HEAD"),
        "changed_files": len(_git("status", "--porcelain").splitlines()),
        "versions": {"python": platform.python_version(), **{name: version(name) for name in PACKAGES}},
        "machine": {
            "cores": os.cpu_count(),
            "memory_bytes": psutil.virtual_memory().total,
            "system": f"{platform.system()} {platform.release()}",
            "processor": _cpu_model(),
            "load_average": psutil.getloadavg(),
        },
        "stack": {
            "name": stack.name,
            "replicas": len(stack.instances(next(iter(SERVICES)))),
            "runtime": stack.runtime,
            "settings": dict(stack.settings),
        },
    }


def _git(*arguments: str) -> str:
    with suppress(StackError):
        return programs.run(["git", *arguments], cwd=CHECKOUT).stdout.strip()
    return ""


def _cpu_model() -> str:
    try:
        lines = Path("/proc/cpuinfo").read_text().splitlines()
    except OSError:
        return platform.machine()
    return next((line.partition(":")[2].strip() for line in lines if line.startswith("model name")), "")


def describe(directory: Path) -> str:
    """Describe the date, commit, load and hardware of the run in this directory, in one line."""
    run = json.loads((directory / "manifest.json").read_bytes())
    machine, stack = run["machine"], run["stack"]
    instances = "one instance" if stack["replicas"] == 1 else f"{stack['replicas']} instances"
    return (
        f"{run['started'][:10]}, commit {run['commit'][:7]}, {run['phases'][0]['per_second']:.0f} {SUBJECTS}/s,"
        f" {stack['runtime']} runtime with {instances} of each service, {machine['cores']} CPUs"
        f" ({machine['processor']}) and {machine['memory_bytes'] / 2**30:.0f} GiB shared with the load generator"
    )

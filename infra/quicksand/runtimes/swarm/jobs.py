"""The stack's jobs. A stack file has no such kind: they are services whose task is restarted until it succeeds."""

import json
from collections.abc import Sequence
from urllib.parse import quote

from quicksand.base.waiting import until
from quicksand.runtimes.docker.containers import JOB_SECONDS
from quicksand.runtimes.swarm import api
from quicksand.stack import StackError

ATTEMPTS = 3  # the first may fail because a server has just restarted; Swarm remembers five tasks
POLL_SECONDS = 2.0


def tasks(manager: Sequence[str], job: str) -> dict[str, str]:
    """The state of each task that Swarm remembers of this service, by id. Raises `StackError`."""
    rows = api.ask(manager, f"/tasks?filters={quote(json.dumps({'service': [job]}))}")
    return {row["ID"]: row["Status"]["State"] for row in rows}


def wait(manager: Sequence[str], job: str, earlier: Sequence[str]) -> None:
    """Return when a task that is not among `earlier` has succeeded. Raises `StackError` after `ATTEMPTS` failures."""

    def has_succeeded() -> bool:
        states = [state for task, state in tasks(manager, job).items() if task not in earlier]
        if "complete" not in states and states.count("failed") + states.count("rejected") >= ATTEMPTS:
            raise StackError(f"its job has failed, and Swarm repeats it: see docker service logs {job}")
        return "complete" in states

    if not until(has_succeeded, JOB_SECONDS, poll_seconds=POLL_SECONDS):
        raise StackError(f"its job has not ended after {JOB_SECONDS:.0f} s: see docker service ps {job}")

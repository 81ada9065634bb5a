"""Reruns a job on Swarm. A stack file has no jobs, so a job is a service whose task is restarted until it succeeds."""

import json
import time
from collections.abc import Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import quote

from quicksand.runtimes import docker
from quicksand.runtimes.swarm import api
from quicksand.runtimes.swarm.retries import CONFLICT_SECONDS, POLL_SECONDS, retry
from quicksand.stack import JOB_SECONDS, StackError

ATTEMPTS = 3  # the first attempt may fail because a server has just restarted
START_SECONDS = 300.0
FAILED = {"failed", "rejected"}


class Task(NamedTuple):
    state: str
    error: str
    has_ended: bool


def run_again(manager: Sequence[str], job: str) -> None:
    """Start a job unless it is running, and wait until it has succeeded.

    Raises `StackError` after `ATTEMPTS` failures, if no node runs the job, or if no manager responds.
    """
    poll = partial(retry, partial(_tasks, manager, job), CONFLICT_SECONDS)
    before = poll()
    earlier = {id_ for id_, task in before.items() if task.has_ended}
    if earlier == before.keys():  # force a new task only if none is running, because the update would stop it
        retry(partial(docker.run, *manager, "service", "update", "--force", "--detach", job), CONFLICT_SECONDS)
    began = time.monotonic()
    observed: dict[str, Task] = {}  # collected across polls, because Swarm keeps only the last few tasks
    while True:
        observed |= {id_: task for id_, task in poll().items() if id_ not in earlier}
        states = [task.state for task in observed.values()]
        if "complete" in states:
            return
        errors = "; ".join(sorted({task.error for task in observed.values() if task.error})) or "no error is known"
        if sum(state in FAILED for state in states) >= ATTEMPTS:
            raise StackError(f"its job has failed ({errors}), and Swarm repeats it: see docker service logs {job}")
        seconds = JOB_SECONDS if {"running", *FAILED} & {*states} else START_SECONDS
        if time.monotonic() - began > seconds:
            raise StackError(f"its job is not done after {seconds:.0f} s ({errors}): see docker service ps {job}")
        time.sleep(POLL_SECONDS)


def _tasks(manager: Sequence[str], job: str) -> dict[str, Task]:
    found = {}
    for row in api.request(manager, f"/tasks?filters={quote(json.dumps({'service': [job]}))}"):
        state = row["Status"]["State"]
        has_ended = state in {"complete", *FAILED} or row["DesiredState"] not in {"ready", "running"}
        found[row["ID"]] = Task(state, row["Status"].get("Err", ""), has_ended)
    return found

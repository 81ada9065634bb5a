"""Searches the logs of all instances for the lines that mention an aggregate's id, or its correlation or trace ids."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from quicksand.base.services import SERVICES
from quicksand.ops.story.steps import Phase, Step
from quicksand.runtimes import docker
from quicksand.runtimes.docker import container_stack
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import Stack

# The fields that are not printed as `name=value` after a line's message.
KNOWN = {"time", "level", "service", "event", "subject", "correlation_id", "event_id", "trace_id", "span_id"}
VALUE_CHARACTERS = 200

Lines = list[tuple[str, str]]  # pairs of an instance and a log line


def search(stack: Stack | None, ids: Collection[str], since: datetime) -> Lines | None:
    """Return the lines with one of `ids`; `None` if the logs cannot be read from here. `since` may be ignored."""
    if stack and stack.runtime == "native":
        return in_files(Path(stack.addresses["QUICKSAND_DIRECTORY"], "logs"), ids)
    if isinstance(stack, KubernetesStack):
        return _in_pods(stack, ids, since)
    if not isinstance(stack, container_stack.ContainerStack):
        return None
    ours = {name: one for name, one in stack.containers.items() if one.service in SERVICES}

    def of(name: str) -> Lines:
        text = docker.combined_output(*ours[name].engine, "logs", "--since", f"{since.timestamp():.0f}", ours[name].id)
        return _matching(name, text.splitlines(), ids)

    with ThreadPoolExecutor() as pool:
        return [line for lines in pool.map(of, ours) for line in lines]


def _in_pods(stack: KubernetesStack, ids: Collection[str], since: datetime) -> Lines:
    found = []
    for name, pod in stack.release().components.items():
        if pod and pod.workload in SERVICES and pod.container_id:
            text = stack.cluster.run(
                "logs", pod.name, f"--since-time={since.astimezone().isoformat(timespec='seconds')}"
            )
            found += _matching(name, text.splitlines(), ids)
    return found


def in_files(directory: Path, ids: Collection[str]) -> Lines:
    """Search a native stack's log files, including rotated ones and those of removed instances."""
    found = []
    for file in directory.glob("*.log*"):
        instance = file.name.partition(".")[0]
        if instance.partition("-")[0] in SERVICES:
            with suppress(FileNotFoundError), file.open(errors="replace") as lines:  # rotation may remove the file
                found += _matching(instance, lines, ids)
    return found


def steps(lines: Lines, emitted: Mapping[str, datetime]) -> Iterator[Step]:
    """Convert log lines to steps of the timeline.

    `emitted` maps event ids to times. A line about an event is never placed before that event, even if clocks differ.
    """
    for instance, line in lines:
        try:
            fields = json.loads(line)
            at, message = datetime.fromisoformat(fields["time"]), f"{fields['level']}: {fields['event']}"
        except ValueError, LookupError, TypeError:  # a line in another format, or a partial one
            continue
        more = [f"{name}={_short(name, value)}" for name, value in fields.items() if name not in KNOWN]
        at = max(at, emitted.get(fields.get("event_id"), at))
        yield Step(at, Phase.LOGGED, instance, "; ".join([message, *more]))


def _matching(instance: str, lines: Iterable[str], ids: Collection[str]) -> Lines:
    return [(instance, line) for line in lines if any(id_ in line for id_ in ids)]


def _short(name: str, value: object) -> str:
    """Shorten a value to its first line, or a traceback to its last line, which names the error."""
    lines = str(value).splitlines() or [""]
    return lines[-1 if name == "exception" else 0][:VALUE_CHARACTERS]

"""The lines of all instances' logs that name a subject or one of its ids."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from quicksand.base.services import SERVICES
from quicksand.ops.story.steps import Step, Turn
from quicksand.runtimes import docker
from quicksand.runtimes.docker import container_stack
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import Stack

KNOWN = {"time", "level", "service", "event", "subject", "correlation_id", "event_id", "trace_id", "span_id"}
VALUE_CHARACTERS = 200

Lines = list[tuple[str, str]]  # each with its instance


def search(stack: Stack | None, ids: Collection[str], since: datetime) -> Lines | None:
    """`None` where the logs cannot be read from here. `since` only saves time."""
    if stack and stack.runtime == "native":
        return in_files(Path(stack.addresses["QUICKSAND_DIRECTORY"], "logs"), ids)
    if isinstance(stack, KubernetesStack):
        return _in_pods(stack, ids, since)
    if not isinstance(stack, container_stack.ContainerStack):
        return None
    ours = {name: one for name, one in stack.containers.items() if one.service in SERVICES}

    def of(name: str) -> Lines:
        text = docker.both(*ours[name].engine, "logs", "--since", f"{since.timestamp():.0f}", ours[name].id)
        return _naming(name, text.splitlines(), ids)

    with ThreadPoolExecutor() as pool:
        return [line for lines in pool.map(of, ours) for line in lines]


def _in_pods(stack: KubernetesStack, ids: Collection[str], since: datetime) -> Lines:
    found = []
    for name, pod in stack.release().components.items():
        if pod and pod.workload in SERVICES and pod.container_id:
            text = stack.cluster.run(
                "logs", pod.name, f"--since-time={since.astimezone().isoformat(timespec='seconds')}"
            )
            found += _naming(name, text.splitlines(), ids)
    return found


def in_files(directory: Path, ids: Collection[str]) -> Lines:
    """Of plain processes: rotated files, too, and those of instances that are gone."""
    found = []
    for file in directory.glob("*.log*"):
        instance = file.name.partition(".")[0]
        if instance.partition("-")[0] in SERVICES:
            with suppress(FileNotFoundError), file.open(errors="replace") as lines:  # it may be rotated now
                found += _naming(instance, lines, ids)
    return found


def steps(lines: Lines, emitted: Mapping[str, datetime]) -> Iterator[Step]:
    """A line about an event comes after the event, whatever its writer's clock says. `emitted` is by event id."""
    for instance, line in lines:
        try:
            fields = json.loads(line)
            at, words = datetime.fromisoformat(fields["time"]), f"{fields['level']}: {fields['event']}"
        except (ValueError, LookupError, TypeError):  # no line of ours, or half of one
            continue
        more = [f"{name}={_short(name, value)}" for name, value in fields.items() if name not in KNOWN]
        at = max(at, emitted.get(fields.get("event_id"), at))
        yield Step(at, Turn.LOGGED, instance, "; ".join([words, *more]))


def _naming(instance: str, lines: Iterable[str], ids: Collection[str]) -> Lines:
    return [(instance, line) for line in lines if any(id_ in line for id_ in ids)]


def _short(name: str, value: object) -> str:
    """One line: of a traceback the last one, which names the error."""
    lines = str(value).splitlines() or [""]
    return lines[-1 if name == "exception" else 0][:VALUE_CHARACTERS]

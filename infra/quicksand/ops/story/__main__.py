"""`quicksand story ID`: one aggregate's events, effects and log lines in all services, in causal order.

Exits 1 if the id is unknown, 2 if the stack cannot be queried.
"""

import argparse
import asyncio
import re
import sys
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from uuid import UUID

from quicksand import runtimes
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.primary import primary
from quicksand.clients.sagas import Saga, fetching, read
from quicksand.ops.story import logs
from quicksand.ops.story.steps import Step, outstanding, steps, subjects_of, utc
from quicksand.stack import Stack

TRACEPARENT = re.compile(r"\w\w-(\w{32})-\w{16}-\w\w")
CLOCK_SKEW = timedelta(hours=1)  # the largest expected difference between the hosts' clocks
UNPRINTABLE = re.compile(r"[\x00-\x1f\x7f-\x9f]")  # removed from the output, which may quote client input


def identifier(text: str) -> UUID:
    """Parse a UUID, a trace id (which has as many digits) or a `traceparent` header."""
    parent = TRACEPARENT.fullmatch(text.strip())
    try:
        return UUID(parent[1] if parent else text.strip())
    except ValueError:
        raise argparse.ArgumentTypeError(
            f"'{text}' is no id of {PROJECT.a_subject}, a correlation or a trace"
        ) from None


def story_lines(stack: Stack | None, subject: UUID, saga: Saga) -> Iterator[str]:
    emitted = {str(row["id"]): utc(row["at"]) for _, row in saga.events}
    correlations, traces, began = saga.values("correlation_id"), saga.values("trace"), min(emitted.values())
    found = logs.search(stack, {str(subject), *correlations, *traces}, began - CLOCK_SKEW)
    yield f"{PROJECT.subject} {subject}, from {began:%Y-%m-%dT%H:%M:%SZ}"
    yield f"correlation {', '.join(correlations)}" + (f"; trace {', '.join(traces)}" if traces else "")
    yield from _timeline([*steps(saga), *logs.steps(found or [], emitted)], began)
    yield from (f"outstanding: {message}" for message in outstanding(saga))
    if found is None:
        yield f"the logs cannot be read from here: docker compose logs | grep {subject}"


def _timeline(found: list[Step], began: datetime) -> Iterator[str]:
    for step in sorted(found, key=lambda step: (step.at, step.phase)):
        yield f"{(step.at - began).total_seconds():+9.3f}  {step.who:<15} {step.words}"


async def run(name: str | None, id_: UUID) -> list[str]:
    """Return the lines to print. A request that started no saga may still have left log lines."""
    addresses = Addresses.load(name)
    try:
        stack = runtimes.running(name)
    except StackError:
        if not addresses.own:
            raise
        stack = None  # the services run on other hosts, with their logs
    async with primary(addresses) as node:
        fetch = fetching(node)
        sagas = await read(fetch, await subjects_of(fetch, id_))
    if sagas:
        return [line for subject, saga in sagas.items() for line in story_lines(stack, subject, saga)]
    logged = list(logs.steps(logs.search(stack, {str(id_), id_.hex}, datetime.fromtimestamp(0, UTC)) or [], {}))
    if not logged:
        return []
    began = min(step.at for step in logged)
    return [f"no {PROJECT.subject}, but lines in the logs, from {began:%Y-%m-%dT%H:%M:%SZ}", *_timeline(logged, began)]


def main() -> None:
    parser = Parser(prog="quicksand story", description=__doc__)
    parser.add_argument("id", type=identifier, help=f"of {PROJECT.a_subject}, a correlation or a trace; a traceparent")
    parser.add_argument("--stack", help="stack name (default: $STACK, or the default stack)")
    arguments = parser.parse_args()
    with sentences():
        lines = asyncio.run(run(arguments.stack, arguments.id))
    if not lines:
        sys.exit(
            f"no {PROJECT.subject}, correlation or trace has the id {arguments.id}: events are kept for seven days"
        )
    print("\n".join(UNPRINTABLE.sub(" ", line) for line in lines))


if __name__ == "__main__":
    main()

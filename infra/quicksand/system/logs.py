"""Keeps the services' log off the terminal, and reports the logged exceptions and warnings."""

import logging
import re
import sys
import traceback
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import NoReturn

import structlog

from quicksand.base.checkout import CHASSIS, CHECKOUT, PACKAGE, VENV

MAX_MESSAGES, MAX_EXAMPLES = 20, 3
RETRIED = {"raised_at", "parked_id"}  # a log line with one of these fields is about work that is retried or parked
# The chassis' warnings about faults, which tests inject on purpose. The steps of a history show those.
OF_FAULTS = re.compile(r"failed, and will be retried$|^an effect was given up$|^unavailable$|outdated")


@dataclass
class Warnings:
    """The warnings that the services have logged: each message once, with the fields of its first few lines."""

    examples: dict[str, list[str]] = field(default_factory=dict)  # by service and message

    def add(self, service: str, fields: Mapping[str, object]) -> None:
        example = ", ".join(f"{name}={value}" for name, value in fields.items() if name != "event")
        self.include(Warnings({f"{service} has logged: {fields.get('event')}": [example]}))

    def include(self, other: Warnings) -> None:
        for message, examples in other.examples.items():
            if message in self.examples or len(self.examples) <= MAX_MESSAGES:
                self.examples[message] = [*dict.fromkeys([*self.examples.get(message, ()), *examples])][:MAX_EXAMPLES]

    def lines(self) -> Iterator[str]:
        for message, examples in [*self.examples.items()][:MAX_MESSAGES]:
            yield f"WARNING: {message}"
            yield from (f"         {example}" for example in examples if example)
        if len(self.examples) > MAX_MESSAGES:
            yield f"WARNING: only the first {MAX_MESSAGES} messages of the services are shown"


@contextmanager
def captured(report: Callable[[str], None], warn: Callable[[Mapping[str, object]], None]) -> Iterator[None]:
    """Silence the log in the block. `report` gets each logged exception as one line, and `warn` each other warning."""

    def capture(_: object, __: str, fields: structlog.typing.EventDict) -> NoReturn:
        error = sys.exception() if fields.get("exc_info") is True else fields.get("exc_info")
        # Skip errors of retried or parked work: the database records those, and only some log lines have the traceback.
        if isinstance(error, BaseException) and RETRIED.isdisjoint(fields):
            report(described(error))
        elif RETRIED.isdisjoint(fields) and not OF_FAULTS.search(str(fields.get("event"))):
            warn(fields)
        raise structlog.DropEvent

    before = structlog.get_config()
    quiet = structlog.make_filtering_bound_logger(logging.WARNING)
    structlog.configure(processors=[capture], wrapper_class=quiet, cache_logger_on_first_use=False)
    try:
        yield
    finally:
        structlog.configure(**before)


def described(error: BaseException) -> str:
    """Describe an exception by its class, its message's first line, and its innermost frame in the project's code."""
    text = f"{type(error).__name__}: {error}".partition("\n")[0].removesuffix(": ")
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        file = Path(frame.filename)
        if file.is_relative_to(CHECKOUT) and not any(map(file.is_relative_to, (CHASSIS, PACKAGE, VENV))):
            return f"{text} ({file.relative_to(CHECKOUT)}:{frame.lineno})"
    return text

"""Keeps the services' log off the terminal, and reports the logged exceptions."""

import logging
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

import structlog

from quicksand.base.checkout import CHASSIS, CHECKOUT, PACKAGE, VENV


@contextmanager
def captured(report: Callable[[str], None]) -> Iterator[None]:
    """Silence the log in the block, and pass each logged exception to `report` as one line."""

    def capture(_: object, __: str, fields: structlog.typing.EventDict) -> NoReturn:
        error = sys.exception() if fields.get("exc_info") is True else fields.get("exc_info")
        # Skip errors of retried or parked work: the database records those, and only some log lines have the traceback.
        if isinstance(error, BaseException) and fields.keys().isdisjoint({"raised_at", "parked_id"}):
            report(described(error))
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

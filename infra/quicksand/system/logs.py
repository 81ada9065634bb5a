"""Keeps the services' log off the terminal, and passes on its errors."""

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
    """Inside, `report` gets each logged exception as one line."""

    def capture(_: object, __: str, fields: structlog.typing.EventDict) -> NoReturn:
        error = sys.exception() if fields.get("exc_info") is True else fields.get("exc_info")
        # Work that is retried or parked has its error in the database, and a traceback only in some of its lines.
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
    """Its class, the first line of its message, and the last place in the project's own code."""
    text = f"{type(error).__name__}: {error}".partition("\n")[0].removesuffix(": ")
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        file = Path(frame.filename)
        if file.is_relative_to(CHECKOUT) and not any(map(file.is_relative_to, (CHASSIS, PACKAGE, VENV))):
            return f"{text} ({file.relative_to(CHECKOUT)}:{frame.lineno})"
    return text

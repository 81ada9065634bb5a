"""Structured logging: one JSON object per line, on standard output.

Code that works on something binds its ids once (`bound(subject=..)`). Every line that is logged inside has them.
"""

import logging
import sys
from collections.abc import Callable
from contextvars import ContextVar, Token

import structlog

from chassis.telemetry.masking import masked
from chassis.telemetry.problems import count

_BOUND: ContextVar[dict[str, object]] = ContextVar("log fields")

LIBRARIES_LOUD_AT_INFO = ("aio_pika", "aiormq", "uvicorn", "sqlalchemy", "asyncio", "alembic")

# Each is called with the fields of every line, and the name of the library that wrote it, if one did.
listeners: list[Callable[[structlog.typing.EventDict, str], None]] = [count]


class bound:  # noqa: N801  used like a function
    """A context manager that adds `fields` to every line that is logged inside it, also by tasks that start there.

    It replaces structlog's `bound_contextvars`, which is too slow to wrap every event.
    """

    __slots__ = ("_before", "_fields")
    _before: Token[dict[str, object]]

    def __init__(self, **fields: object) -> None:
        self._fields = fields

    def __enter__(self) -> None:
        self._before = _BOUND.set({**_BOUND.get({}), **self._fields})

    def __exit__(self, *_: object) -> None:
        _BOUND.reset(self._before)


def merge_bound(_: object, __: str, fields: structlog.typing.EventDict) -> structlog.typing.EventDict:
    """A structlog processor that adds the bound fields to a log line."""
    return {**_BOUND.get({}), **fields}


def _mask(_: object, __: str, fields: structlog.typing.EventDict) -> structlog.typing.EventDict:
    return {name: value if name == "_record" else masked(value) for name, value in fields.items()}


def _tell_listeners(_: object, __: str, fields: structlog.typing.EventDict) -> structlog.typing.EventDict:
    record: logging.LogRecord | None = fields.get("_record")
    for listener in listeners:
        listener(fields, record.name.partition(".")[0] if record else "")
    return fields


def configure(service: str, level: str, *more: structlog.typing.Processor) -> None:
    """Send all logs, including the standard library's, to standard output as JSON lines. `Service.run` calls this.

    Each line has `time`, `level`, `service`, `event` and the bound fields. `more` are further structlog processors.
    """
    shared: list[structlog.typing.Processor] = [
        merge_bound,
        structlog.stdlib.add_log_level,
        *more,
        structlog.processors.TimeStamper(fmt="iso", utc=True, key="time"),
        lambda _, __, fields: {**fields, "service": service},
        structlog.processors.format_exc_info,
        _mask,
        _tell_listeners,
    ]
    render = structlog.processors.JSONRenderer(default=str)
    structlog.configure(
        processors=[*shared, render],
        wrapper_class=structlog.make_filtering_bound_logger(level),
        logger_factory=structlog.PrintLoggerFactory(sys.stdout),
        cache_logger_on_first_use=True,
    )
    handler = logging.StreamHandler(sys.stdout)
    drop_meta = structlog.stdlib.ProcessorFormatter.remove_processors_meta
    handler.setFormatter(structlog.stdlib.ProcessorFormatter(foreign_pre_chain=shared, processors=[drop_meta, render]))
    logging.basicConfig(handlers=[handler], level=level.upper(), force=True)
    for library in LIBRARIES_LOUD_AT_INFO:
        logging.getLogger(library).setLevel(logging.WARNING)


def get_logger() -> structlog.typing.FilteringBoundLogger:
    """Return a structlog logger. In an event handler, its lines have the subject, event id and correlation id.

    ```python
    get_logger().info("the slot is taken", slot=booking.slot)
    ```
    """
    logger: structlog.typing.FilteringBoundLogger = structlog.get_logger()
    return logger

"""Structured logging: one JSON object per line, on standard output. In development, a terminal gets text instead.

Code binds the ids of its work once, with `with bound(id=..)`, and every line logged inside that block has those ids.

Warnings and errors also become records of the standard library's `logging`, where error trackers find them. Lower
levels are too frequent to copy. Lines are printed however `logging` is configured.
"""

import inspect
import json
import logging
import os
import sys
import traceback
from collections.abc import Callable
from contextvars import ContextVar, Token
from typing import Any

import structlog

from chassis.log_text import as_text
from chassis.telemetry.masking import masked
from chassis.telemetry.problems import count
from chassis.telemetry.transient import is_transient

_BOUND: ContextVar[dict[str, object]] = ContextVar("log fields")

POOL = "chassis.data.driver.pool"  # SQLAlchemy names the logger of a pool after its class
LIBRARIES_LOUD_AT_INFO = ("aio_pika", "aiormq", "uvicorn", "sqlalchemy", "asyncio", "alembic", POOL)
# These libraries log a lost connection as an error although they reconnect, so their errors become warnings.
LIBRARIES_THAT_RECONNECT = ("aio_pika", "aiormq", "opentelemetry.exporter")
# These libraries also report bugs, so only their transient errors become warnings.
LIBRARIES_THAT_CLEAN_UP = ("asyncio", "sqlalchemy", POOL)
RECORD_LEVELS = {"warning": logging.WARNING, "error": logging.ERROR, "critical": logging.CRITICAL}
# Fields that are not copied into a `LogRecord`, because they would overwrite or repeat its attributes.
RECORD_ATTRIBUTES = {*vars(logging.makeLogRecord({})), "message", "asctime", "event", "level", "time", "exception"}
# Modules to skip when finding the caller that logged a line.
WRAPPERS = ("structlog", "chassis.telemetry.logging", "chassis.telemetry.failures")

# Each listener is called for every log line, with its fields and the name of the library that wrote it (or "").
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


def bind(**fields: object) -> None:
    """Like `bound`, for the whole life of a context that belongs to one task."""
    _BOUND.set({**_BOUND.get({}), **fields})


def merge_bound(_: object, __: str, fields: structlog.typing.EventDict) -> structlog.typing.EventDict:
    """A structlog processor that adds the bound fields to a log line."""
    return {**_BOUND.get({}), **fields}


def _complete(_: object, __: str, fields: structlog.typing.EventDict) -> structlog.typing.EventDict:
    """Render the exception, mask all fields, and call the listeners."""
    fields = structlog.processors.format_exc_info(None, "", fields)
    record: logging.LogRecord | None = fields.pop("_record", None)
    fields = {name: masked(value) for name, value in fields.items() if name != "_from_structlog"}
    for listener in listeners:
        listener(fields, record.name.partition(".")[0] if record else "")
    return fields


_render = structlog.processors.JSONRenderer(default=str)


def _as_text(_: object, __: str, line: Any) -> str:
    return as_text(line).removesuffix("\n")


def _emit(_: object, method: str, fields: structlog.typing.EventDict) -> str | bytes:
    """The processor that returns the JSON line, and passes it to `logging` if it is a warning or worse."""
    exc_info = fields.get("exc_info")
    fields = _complete(None, method, fields)
    line = _render(None, method, fields)
    if level := RECORD_LEVELS.get(fields["level"]):
        _log_record(level, fields, exc_info, line)
    return line


def _log_record(level: int, fields: structlog.typing.EventDict, exc_info: Any, line: str | bytes) -> None:
    """Pass the line to the calling module's `logging` logger. The fields are masked; the exception object is not."""
    frames = traceback.walk_stack(inspect.currentframe())
    frame, number = next(each for each in frames if not each[0].f_globals.get("__name__", "").startswith(WRAPPERS))
    logger, code = logging.getLogger(frame.f_globals.get("__name__")), frame.f_code
    if not logger.isEnabledFor(level):
        return
    if isinstance(exc_info, BaseException):
        exc_info = (type(exc_info), exc_info, exc_info.__traceback__)
    elif not isinstance(exc_info, tuple):
        exc_info = sys.exc_info() if exc_info else None
    message = str(fields.get("event"))
    record = logger.makeRecord(logger.name, level, code.co_filename, number, message, (), exc_info, code.co_name)
    record.exc_text = fields.get("exception")  # formatters print this, instead of rendering the exception again
    extra = {name: value for name, value in json.loads(line).items() if name not in RECORD_ATTRIBUTES}
    vars(record).update(extra, _printed=True)
    logger.handle(record)


def _lower_outages(record: logging.LogRecord) -> bool:
    """Lower a library's error to a warning if it only reports an outage. Later handlers see that level, too."""
    error = record.exc_info[1] if record.exc_info else None
    is_outage = record.name.startswith(LIBRARIES_THAT_CLEAN_UP) and error is not None and is_transient(error)
    if record.levelno == logging.ERROR and (is_outage or record.name.startswith(LIBRARIES_THAT_RECONNECT)):
        record.levelno, record.levelname = logging.WARNING, "WARNING"
    return True


def configure(service: str, level: str, *more: structlog.typing.Processor) -> None:
    """Send all logs, including the standard library's, to standard output as JSON lines. `Service.run` calls this.

    Each line has `time`, `level`, `service`, `event` and the bound fields. `more` are further structlog processors.
    The root logger keeps its handlers, except those that write to standard output or standard error. A terminal
    gets text instead of JSON, unless ENVIRONMENT is production.
    """
    readable = [_as_text] if sys.stdout.isatty() and os.environ.get("ENVIRONMENT") != "production" else []
    shared: list[structlog.typing.Processor] = [
        merge_bound,
        structlog.stdlib.add_log_level,
        *more,
        structlog.processors.TimeStamper(fmt="iso", utc=True, key="time"),
        lambda _, __, fields: {**fields, "service": service},
    ]
    structlog.configure(
        processors=[*shared, _emit, *readable],
        wrapper_class=structlog.make_filtering_bound_logger(level),
        logger_factory=structlog.PrintLoggerFactory(sys.stdout),
        cache_logger_on_first_use=True,
    )
    handler, root = logging.StreamHandler(sys.stdout), logging.getLogger()
    last: list[structlog.typing.Processor] = [_complete, _render, *readable]
    handler.setFormatter(structlog.stdlib.ProcessorFormatter(foreign_pre_chain=shared, processors=last))
    handler.addFilter(lambda record: not hasattr(record, "_printed"))
    handler.addFilter(_lower_outages)
    printing = (sys.stdout, sys.stderr)
    root.handlers = [handler, *(each for each in root.handlers if getattr(each, "stream", None) not in printing)]
    root.setLevel(level.upper())
    for library in LIBRARIES_LOUD_AT_INFO:
        logging.getLogger(library).setLevel(logging.WARNING)


def get_logger() -> structlog.typing.FilteringBoundLogger:
    """Return a structlog logger. In an event handler, its lines have the subject, event id and correlation id.

    Its warnings and errors go through `logging`, with the logger of the calling module.

    ```python
    get_logger().info("the slot is taken", slot=booking.slot)
    ```
    """
    logger: structlog.typing.FilteringBoundLogger = structlog.get_logger()
    return logger

"""Detects a service's SQLAlchemy event listeners. These expect a transaction per handler, so they disable batching."""

from functools import cache, lru_cache
from inspect import getclosurevars
from itertools import chain
from operator import attrgetter
from types import FunctionType

from sqlalchemy.engine.events import ConnectionEvents
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.orm import Session, SessionEvents

from chassis.telemetry import get_logger

# The listener collection of each session event. A collection is truthy while it has a listener for all sessions.
SESSION_LISTENERS = [
    getattr(Session().dispatch, name) for name in vars(SessionEvents) if not name.startswith(("_", "dispatch"))
]
CONNECTION_LISTENERS = attrgetter(*(name for name in vars(ConnectionEvents) if not name.startswith(("_", "dispatch"))))
OWN_ON_POOL = 2  # the number of the chassis' own `checkout` listeners
# Listeners from these modules are ignored, because they change no row and no setting.
OBSERVERS = ("chassis.data.", "opentelemetry.", "sentry_sdk.")


def has_listeners(engine: AsyncEngine) -> bool:
    """Whether code of the service listens to sessions or connections. Logs the first such listener's name, once."""
    on_pool, on_connections = engine.pool.dispatch.checkout, CONNECTION_LISTENERS(engine.sync_engine.dispatch)
    if not (len(on_pool) > OWN_ON_POOL or any(SESSION_LISTENERS) or any(on_connections)):
        return False
    for listener in chain(on_pool, *filter(None, (*SESSION_LISTENERS, *on_connections))):
        name = _function_name(listener) if isinstance(listener, FunctionType) else _name(listener)
        if not name.startswith(OBSERVERS):
            _report(name)
            return True
    return False


@lru_cache
def _function_name(function: FunctionType) -> str:
    """Return a listener's name, also if SQLAlchemy has wrapped it, as it does for `before_cursor_execute`."""
    is_wrapper = function.__module__ == ConnectionEvents.__module__
    return _name(getclosurevars(function).nonlocals.get("orig_fn", function) if is_wrapper else function)


def _name(listener: object) -> str:
    return f"{getattr(listener, '__module__', '')}.{getattr(listener, '__qualname__', type(listener).__name__)}"


@cache
def _report(name: str) -> None:
    get_logger().warning("a SQLAlchemy listener turns off batching, which costs throughput", listener=name)

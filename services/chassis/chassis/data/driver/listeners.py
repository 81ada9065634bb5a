"""Detects a service's SQLAlchemy event listeners. They expect a transaction per handler, so they turn batching off."""

from functools import cache, lru_cache
from inspect import getclosurevars
from itertools import chain
from operator import attrgetter
from types import FunctionType

from sqlalchemy.engine.events import ConnectionEvents
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.orm import Session, SessionEvents

from chassis.telemetry import get_logger

# Each is true while a listener of that event is registered for all sessions.
SESSION_LISTENERS = [
    getattr(Session().dispatch, name) for name in vars(SessionEvents) if not name.startswith(("_", "dispatch"))
]
CONNECTION_LISTENERS = attrgetter(*(name for name in vars(ConnectionEvents) if not name.startswith(("_", "dispatch"))))
OWN_ON_POOL = 2  # the number of the chassis' own `checkout` listeners
OBSERVERS = ("chassis.data.", "opentelemetry.", "sentry_sdk.")  # their listeners change no row and no setting


def has_listeners(engine: AsyncEngine) -> bool:
    """Whether code of the service listens to sessions or connections. The log names such a listener once."""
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

"""Finds the Postgres node with the wanted role, so that connection pools follow a failover.

A multi-host URL is not used: it has one timeout for all hosts, so a hanging first host would block the failover. Here
each node has its own timeout, and the last good node is tried first. A connection is used only if its node has the
wanted role.
"""

import asyncio
import socket
import time
from collections import defaultdict
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial
from typing import Any, Literal
from weakref import WeakSet

import asyncpg
from asyncpg.connect_utils import SessionAttribute
from sqlalchemy import event
from sqlalchemy.ext import asyncio as sqlalchemy_asyncio
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.pool import ConnectionPoolEntry

from chassis.data.cluster import Cluster, query_state
from chassis.data.driver.access import failed_connections
from chassis.data.driver.compiled import dump_json
from chassis.data.driver.internals import Connection, socket_of
from chassis.data.driver.pool import SESSION, SET_SESSION, FairPool, replace
from chassis.data.driver.reports import execute_report
from chassis.data.errors import DRIVER_ERRORS, is_serialization_failure, systemic_cause
from chassis.data.settings import DatabaseSettings
from chassis.resilience.timer import FairTimer
from chassis.runtime import NotOfferedError, TlsError, breakpoints, tls
from chassis.runtime.settings import authenticated

Node = tuple[str, int]  # a host, or a Unix socket's directory, and its port
Role = Literal["primary", "replica"]

# The connect timeout for a known primary is longer, because after a failover all processes connect at once.
PRIMARY_TIMEOUT_SECONDS = 5.0
# A replica pool drops a connection to the primary after this time, or it would stay on a promoted node for ever.
READER_ON_PRIMARY_SECONDS = 5.0
# These options detect a lost host, for which the kernel would otherwise retry for 15 minutes. A frozen server process
# is not detected, because its kernel still acknowledges packets. `chassis.data.watch` covers that case.
TCP_OPTIONS = {
    "TCP_USER_TIMEOUT": 10_000,  # ms that sent data may stay unacknowledged; only Linux has it
    "TCP_KEEPIDLE": 5,  # s of silence until the first keep-alive probe
    "TCP_KEEPALIVE": 5,  # the same on macOS
    "TCP_KEEPINTVL": 2,  # s between probes
    "TCP_KEEPCNT": 3,  # unanswered probes until the connection is closed
}
KERNEL_LIMITS = {getattr(socket, name): value for name, value in TCP_OPTIONS.items() if hasattr(socket, name)}
# The session settings under a debugger, where a transaction may stay idle at a breakpoint.
AT_BREAKPOINTS = {"idle_in_transaction_session_timeout": "0"}
SERIALIZABLE_CLIENT = "chassis (serializable)"  # the `application_name` by which instances know each other's level
# PgBouncer uses one SQLSTATE for all rejections. This maps its messages to the errors that Postgres would have raised.
POOLER_ERRORS = {
    "authentication failed": asyncpg.InvalidPasswordError,
    "no such user": asyncpg.InvalidPasswordError,
    "no such database": asyncpg.InvalidCatalogNameError,
}
WRONG_ROLE_STATES = ("25006", "57P01", "57P02", "57P03")  # read-only transaction, shutdowns, not ready yet


class ConnectError(Exception):
    """No connection to the database can be opened."""


class NoNodeError(ConnectError, OSError):
    """No node of the wanted role accepts a connection now. Transient: a failover ends it."""


class AccessDeniedError(ConnectError):
    """Every node denies access to this user, or has no such database. Trying again does not help."""


DENIALS = (
    asyncpg.InvalidPasswordError,
    asyncpg.InvalidAuthorizationSpecificationError,
    asyncpg.InvalidCatalogNameError,
)


class Connector:
    """Opens connections to the node that has the wanted role. For the role `replica` it falls back to the primary.

    The connector tracks its connections, so that it can terminate those to a replaced node. It opens one connection at
    a time, because concurrent attempts would only add load to a server that is already too slow.
    """

    connect_seconds = 1.5  # the timeout for each node

    def __init__(self, settings: DatabaseSettings, role: Role, cluster: Cluster) -> None:
        self.role = role
        self.cluster = cluster
        self._settings = settings
        self._nodes = settings.nodes  # the node that last accepted a connection comes first
        self.primaries: Sequence[Node] = ()  # the current primary; `chassis.data.watch` keeps this up to date
        self._opened: dict[Node, WeakSet[asyncpg.Connection[Any]]] = defaultdict(WeakSet)
        self._poolers: set[Node] = set()  # nodes behind PgBouncer, which rejects `SESSION` as startup parameters
        self._connecting = asyncio.Lock()
        self._failed: tuple[float, ConnectError] | None = None

    async def connect(self) -> asyncpg.Connection[Any]:
        """Open a connection to a node of the wanted role.

        Raises `NoNodeError` with every node's error, or `AccessDeniedError` if all nodes deny access. An error that
        needs an operator (a systemic fault) comes first in the message. Callers that were waiting while a search of the
        nodes failed get the same error, without searching again.
        """
        requested_at = time.monotonic()
        async with self._connecting:
            if self._failed is not None and self._failed[0] > requested_at:
                raise type(self._failed[1])(*self._failed[1].args) from self._failed[1].__cause__
            try:
                with ExitStack() as unused:
                    return await self._search(unused)
            except ConnectError as error:
                self._failed = time.monotonic(), error
                raise

    async def _search(self, unused: ExitStack) -> asyncpg.Connection[Any]:
        """Try each node in turn. `unused` closes the fallback connection, also if the search is cancelled."""
        failures: list[str] = []
        errors: list[Exception] = []
        spare: tuple[Node, asyncpg.Connection[Any]] | None = None
        for node in list(self._nodes):
            try:
                connection = await self.open(node)
                mismatch = await self._mismatch(connection, self._timeout(node))
            except DRIVER_ERRORS as error:
                message = f"{node[0]}:{node[1]} {type(error).__name__}: {error}"
                failures.append(str(error) if isinstance(error, TlsError) else message)
                errors.append(error)
                continue
            if mismatch is None:
                self._nodes.remove(node)
                self._nodes.insert(0, node)
                return self._keep(node, connection)
            if self.role == "replica" and spare is None:
                spare = node, connection
                unused.callback(connection.terminate)
                continue
            failures.append(f"{node[0]}:{node[1]} {mismatch}")
            connection.terminate()
        if spare is not None:
            unused.pop_all()
            return self._keep(*spare)
        refusal = next(filter(systemic_cause, errors), None)
        name, details = self._settings.name, "; ".join(failures)
        if sum(isinstance(error, DENIALS) for error in errors) == len(self._nodes):
            raise AccessDeniedError(f"user {self._settings.user} may not use database {name}: {details}") from refusal
        if refusal is not None:
            raise NoNodeError(f"{refusal}, so database {name} cannot be used: {details}") from refusal
        raise NoNodeError(f"no {self.role} for database {name}: {details}")

    async def open(self, node: Node) -> asyncpg.Connection[Any]:
        """Open a connection to this node, whatever its role. Raises `OSError`, `TimeoutError` or the server's error."""
        refusal = asyncpg.InvalidPasswordError
        return await authenticated(self._settings.password, refusal, partial(self._open, node))

    async def _open(self, node: Node, password: str) -> asyncpg.Connection[Any]:
        server = f"database {node[0]}:{node[1]}"
        pooler = node in self._poolers
        try:
            with self._settings.explaining_tls(server):
                return await self._log_in(node, password, pooler=pooler)
        except asyncpg.InvalidAuthorizationSpecificationError as error:
            if "requires a valid client certificate" in str(error):
                raise TlsError(f"{server} {tls.wants_certificate(self._settings.variables)}") from error
            raise
        except asyncpg.ProtocolViolationError as error:
            if "unsupported startup parameter" in str(error) and not pooler:
                self._poolers.add(node)
                return await self._open(node, password)
            if refusal := next((kind for message, kind in POOLER_ERRORS.items() if message in str(error)), None):
                raise refusal(str(error)) from error
            raise

    async def _log_in(self, node: Node, password: str, *, pooler: bool) -> asyncpg.Connection[Any]:
        parameters = SESSION | AT_BREAKPOINTS if breakpoints.expected() else SESSION
        name = {} if self._settings.serializable is False else {"application_name": SERIALIZABLE_CLIENT}
        try:
            connection = await self._connect(node, password, name if pooler else name | parameters)
        except ConnectionError as error:
            if "rejected SSL upgrade" in str(error):  # asyncpg has no exception class for this case
                raise NotOfferedError from error
            raise
        if pooler:
            await _set_session(connection, self._timeout(node))
        return connection

    async def _connect(self, node: Node, password: str, parameters: dict[str, str]) -> asyncpg.Connection[Any]:
        host, port = node
        connection: asyncpg.Connection[Any] = await asyncpg.connect(
            host=host,
            port=port,
            timeout=self._timeout(node),
            connection_class=Connection,
            ssl=self._settings.tls_context() or False,
            target_session_attrs=SessionAttribute.any,  # overrides PGTARGETSESSIONATTRS; `_mismatch` checks the role
            server_settings=parameters,
            database=self._settings.name,
            user=self._settings.user,
            password=password,
        )
        _set_tcp_timeouts(connection)
        return connection

    def _timeout(self, node: Node) -> float:
        return PRIMARY_TIMEOUT_SECONDS if node in self.primaries else self.connect_seconds

    async def _mismatch(self, connection: asyncpg.Connection[Any], seconds: float) -> str | None:
        """Return why this connection cannot be used, or `None` if it can."""
        state = await query_state(connection, seconds)
        if role_of(connection) != self.role:
            return f"is not the {self.role}"
        if state.primary and not self.cluster.is_current_primary(state):
            return f"was the primary until timeline {self.cluster.timeline} began"
        self.cluster.learn(state)
        return None

    def disconnect(self, node: Node) -> int:
        """Terminate all connections to this node, and try the node last from now on. Returns the number terminated.

        Running statements are not cancelled: a COMMIT that is cancelled while it waits for the standby is committed on
        one node only. Callers that wait for a response get a connection error, and repeat the whole transaction.
        """
        self._nodes.remove(node)
        self._nodes.append(node)
        opened = [connection for connection in self._opened[node] if not connection.is_closed()]
        for connection in opened:
            connection.terminate()
        return len(opened)

    def _keep(self, node: Node, connection: asyncpg.Connection[Any]) -> asyncpg.Connection[Any]:
        self._opened[node].add(connection)
        return connection


async def _set_session(connection: asyncpg.Connection[Any], seconds: float) -> None:
    """Apply the session's settings, with a timeout: a pooler without a free server connection makes this wait."""
    limit = FairTimer(seconds, connection.terminate)
    try:
        await connection.execute(SET_SESSION)
    except BaseException:
        connection.terminate()
        raise
    finally:
        limit.cancel()


def _set_tcp_timeouts(connection: Any) -> None:
    """Let the kernel close the connection when the host is lost."""
    sock = socket_of(connection)
    if sock.family == socket.AF_UNIX:
        return
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in KERNEL_LIMITS.items():
        sock.setsockopt(socket.IPPROTO_TCP, option, value)


def role_of(connection: Any) -> Role:
    """Return the node's role, which the server reports when a client connects and again after a promotion."""
    return "replica" if connection.get_settings().in_hot_standby == "on" else "primary"


def create_engine(connector: Connector, size: int, name: str) -> AsyncEngine:
    """Create an engine that only pools connections to nodes of the connector's role. `name` labels its metrics."""

    async def connect() -> Any:
        driver: Any = await connector.connect()
        if len(engine.pool.dispatch.connect) > own_listeners:
            driver.start_recording()
        return driver

    # Call through the module, because OpenTelemetry patches the function there, and an imported name would miss that.
    engine = sqlalchemy_asyncio.create_async_engine(
        "postgresql+asyncpg://",
        async_creator=connect,
        pool_size=size,
        max_overflow=0,
        pool_timeout=5,
        pool_use_lifo=True,
        poolclass=FairPool,
        pool_logging_name=name,
        json_serializer=dump_json,
        hide_parameters=True,  # errors are logged, and parameters may be personal data
    )
    # SQLAlchemy's built-in listeners; any more are the service's.
    own_listeners = len(engine.pool.dispatch.connect.listeners)
    _add_listeners(engine, connector.role)
    event.listen(engine.sync_engine, "do_execute", execute_report)
    return engine


def _reason_to_replace(record: ConnectionPoolEntry, role: Role) -> str | None:
    """Return why a pool of this role must not hand out the connection, or `None` if it may."""
    driver: Any = record.driver_connection
    if role_of(driver) == role:
        return None
    if role == "primary":
        return "the node has become a standby"
    since = record.info.setdefault("on_primary_since", time.monotonic())
    return "looking for a replica again" if time.monotonic() - since > READER_ON_PRIMARY_SECONDS else None


def _add_listeners(engine: AsyncEngine, role: Role) -> None:
    @event.listens_for(engine.sync_engine, "checkout")
    def check(adapter: Any, record: ConnectionPoolEntry, __: object) -> None:
        if reason := _reason_to_replace(record, role):
            replace(record, reason)
        adapter.driver_connection.needs_reset, adapter.driver_connection.opening = True, None

    @event.listens_for(engine.sync_engine, "handle_error")
    def classify_error(context: Any) -> None:
        if context.connection is not None:
            failed_connections.add(context.connection)
            if is_serialization_failure(context.original_exception):
                context.connection.conflict, context.connection.has_restarted = context.sqlalchemy_exception, False
        if getattr(context.original_exception, "sqlstate", None) in WRONG_ROLE_STATES:
            context.is_disconnect = True

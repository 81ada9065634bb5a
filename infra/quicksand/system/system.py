"""`System` and `User`: the API of the in-process system, for tests and for the actions of `quicksand explore`."""

import json
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import asyncpg
from pydantic_core import to_jsonable_python

from chassis.data.ids import uuid7
from chassis.http.peers import Peer
from chassis.messaging import Envelope, Event
from chassis.messaging.payloads import dump
from chassis.webhooks import sign
from quicksand.base.errors import StackError
from quicksand.base.tokens import with_headers
from quicksand.system import invariants, logs, requests, settling, story, transitions
from quicksand.system.composition import SECRET
from quicksand.system.host import Host
from quicksand.system.journal import condensed
from quicksand.system.requests import Request
from quicksand.system.world import World

__tracebackhide__ = True  # pytest shows the test's own line, and the error


class System:
    """All services of the project in one process. Tests get it from the fixture `system`, and actions as an argument.

    Nothing runs in the background: only requests, `settle`, `advance` and `verify` make progress.
    """

    webhook_secret = SECRET
    """The signing secret that the services accept for webhooks."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.sent: list[tuple[Request, Any]] = []  # the requests that have succeeded, with their responses

    @property
    def now(self) -> datetime:
        """The virtual time."""
        return self.world.clock.now

    @property
    def events(self) -> list[Envelope]:
        """The `Envelope` of every event so far, in the order of their commits."""
        return list(self.world.broker.published)

    @property
    def story(self) -> str:
        """A text that lists every step so far, with its changes."""
        return "\n".join(story.steps(condensed(self.world.journal)))

    def user(
        self,
        name: str,
        scope: str = "",
        *,
        claims: Mapping[str, object] | None = None,
        headers: Mapping[str, str | None] | None = None,
    ) -> User:
        """Return a `User` whose bearer token has this name, scope and further claims.

        The default scope of "admin" is `admin`. Each request has the `headers`; the value `None` removes a header, such
        as `Authorization`.
        """
        token = self.world.host.secrets.token(name, scope or ("admin" if name == "admin" else ""), claims)
        return User(self, name, token, headers or {})

    async def webhook(self, path: str, body: object, headers: Mapping[str, str] | None = None) -> Any:
        """POST a webhook, and return the response's JSON. Raises `ResponseError` unless the status is 2xx.

        Without `headers`, the request is signed with `webhook_secret`, as Standard Webhooks specifies.
        """
        content = _content(body)
        signed = sign(SECRET, str(uuid7()), self.now.timestamp(), content) if headers is None else headers
        return await self.send(
            Request("outside", "POST", path, {"content-type": "application/json", **signed}, content)
        )

    async def send(self, request: Request) -> Any:
        document = await requests.send(self.world, request)
        self.sent.append((request, document))
        return document

    def publish(self, event: Event) -> None:
        """Publish an event on behalf of an external service. Raises `StackError` if no service consumes it."""
        contracts = (instance.contract for instance in self.world.instances.values())
        owners = [each.owner(each.homes[event.type]) for each in contracts if event.type in each.homes]
        if not owners:
            raise StackError(f"no service consumes {event.type}: add it to a contract's `consumes`")
        envelope = Envelope(
            id=uuid7(),
            source=owners[0],
            type=event.type,
            subject=event.subject,
            time=self.now,
            data=json.loads(dump(event)),
            correlationid=uuid7(),
            partition=0,
            sequence=len(self.events) + 1,
        )
        names, saga = self.world.names, self.world.names.saga
        self.world.broker.publish(envelope, names.label(event.type, event.subject))
        names.saga = saga

    async def settle(self) -> None:
        """Run all events, effects and timers that are due, until none is left. A retry's backoff needs `advance`."""
        await settling.settle(self.world)

    async def advance(self, *, days: float = 0, hours: float = 0, minutes: float = 0, seconds: float = 0) -> None:
        """Advance the virtual time, and settle whenever work becomes due. Raises `ValueError` for a negative time."""
        if (span := timedelta(days=days, hours=hours, minutes=minutes, seconds=seconds)) < timedelta():
            raise ValueError("time cannot go back: give `advance` a positive duration")
        await settling.advance(self.world, span)

    @contextmanager
    def paused(self, service: str) -> Iterator[None]:
        """Pause a service for the block. Its events wait in their queues, and a request to it raises `StackError`."""
        self.world.paused.append(self._known(service))
        try:
            yield
        finally:
            self.world.paused.remove(service)

    def use[T](self, fake: T) -> T:
        """Install and return a fake: an instance of a client's subclass. Raises `StackError` if it fits no client."""
        self.world.host.fakes.add(fake)
        return fake

    def fake[T](self, kind: type[T]) -> T:
        """Return the installed fake of this class. Raises `StackError` if there is none."""
        found: T | None = self.world.host.fakes.find(kind)
        if found is None:
            raise StackError(f"there is no fake {kind.__name__}: define it in a fakes.py, or give one to `system.use`")
        return found

    async def fetch(self, service: str, sql: str, *arguments: object) -> list[asyncpg.Record]:
        """Run one SQL statement in a service's database, and return its rows. Parameters are `$1`, `$2` and so on."""
        storage = self.world.instances[self._known(service)].storage
        await storage.set_time(self.now)
        rows = await storage.connection.fetch(sql, *arguments)
        # The statement may have written rows or emitted events, so read the service's state again.
        if not sql.lstrip().upper().startswith("SELECT") or "emit_event" in sql:
            await self.world.read(service)
        return rows

    async def verify(self) -> None:
        """Settle, then check the invariants. Raises `ViolationError` for the first invariant that is violated.

        No route may have failed, no event may be parked, no repeat may have been rejected, no work may keep failing,
        and `services/*/checks` must pass.
        """
        await self.settle()
        invariants.check_safety(self.world)
        invariants.check_progress(self.world)
        await invariants.check_services(self.world)

    def _known(self, service: str) -> str:
        if service not in self.world.instances:
            raise StackError(f"there is no service '{service}': choose from {', '.join(self.world.instances)}")
        return service


@dataclass(frozen=True)
class User:
    """An HTTP client of the in-process system, from `System.user`.

    Each method returns the response's JSON, or else its text, and raises `ResponseError` unless the status is 2xx.
    """

    system: System
    name: str
    token: str
    headers: Mapping[str, str | None] = field(default_factory=dict, hash=False)

    async def get(self, path: str) -> Any:
        """Send a GET request."""
        return await self.request("GET", path)

    async def post(self, path: str, body: object = None) -> Any:
        """Send a POST request with a JSON body and a new idempotency key."""
        return await self.request("POST", path, body)

    async def request(
        self, method: str, path: str, body: object = None, headers: Mapping[str, str] | None = None
    ) -> Any:
        """Send a request with any method, and a new idempotency key unless `headers` has one. `bytes` are sent raw."""
        defaults = {
            "authorization": f"Bearer {self.token}",
            "content-type": "application/json",
            "idempotency-key": str(uuid7()),
        }
        sent = with_headers(with_headers(defaults, self.headers), headers or {})
        return await self.system.send(Request(self.name, method.upper(), path, sent, _content(body)))


@asynccontextmanager
async def started(host: Host) -> AsyncIterator[System]:
    """Reset the services and databases to their state just after startup, and yield a `System`. Not reentrant."""
    world, before = World(host), Peer.transport
    log = logs.captured(world.note_error, world.note_warning)
    with world.clock.installed(), log, world.names.tracking_origins(), transitions.recorded(world.note_transition):
        await world.reset()
        Peer.transport = partial(requests.query_peer, world)
        try:
            with host.offline():
                yield System(world)
            host.fakes.check()
        finally:
            Peer.transport = before


def _content(body: object) -> bytes:
    return body if isinstance(body, bytes) else b"" if body is None else json.dumps(to_jsonable_python(body)).encode()

"""HTTP without a network: a request goes straight into the ASGI application of the service that serves the path."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from starlette.types import Receive, Scope, Send

from chassis.http.peers import PeerError
from chassis.http.problems import SYSTEMIC_ERROR
from chassis.testing.routes import exchange
from quicksand.base.errors import StackError
from quicksand.system.errors import ResponseError
from quicksand.system.logs import described
from quicksand.system.world import World

__tracebackhide__ = True  # pytest shows the test's own line, and the error
MAX_BODY = 120  # the most characters of a request's body that the journal shows


@dataclass(frozen=True)
class Request:
    sender: str
    method: str
    path: str
    headers: Mapping[str, str]
    body: bytes = b""


async def send(world: World, request: Request, *, again: bool = False) -> Any:
    """Send a request as one simulation step, and return the response's JSON or text.

    Raises `ResponseError` unless the status is 2xx. `again` marks the request as a retry in the journal.
    """
    service, line = world.host.owner(request.path), world.names.within(f"{request.method} {request.path}")
    if service in world.paused:
        raise StackError(f"{line} gets no response while {service} is paused: send it after the block")
    body = world.names.within(request.body.decode(errors="replace"))
    shown = "" if again or not body.startswith("{") else f" {body[:MAX_BODY]}{'..' if body[MAX_BODY:] else ''}"
    async with world.step(service, f"{line} from {request.sender}{', retried' if again else ''}") as entry:
        status, document = await _exchange(world, service, request)
        entry.text += f" → {status}{shown and f' {shown}'}"
        entry.arrows.append((request.sender, service, f"{line}{', retried' if again else ''}"))
        entry.fact = f"{request.method} {status}"
    if subjects := {event.subject for event in world.states[service].published}:
        world.subjects.append((f"{request.method} {request.path.partition('?')[0]}", subjects))
    errors = "".join(note.detail for note in entry.notes if note.fact == "raises")
    if status == 500 or (status > 500 and errors):
        world.server_errors.append((status, entry))
    if not 200 <= status < 300:
        detail = document.get("detail", document) if isinstance(document, dict) else document
        raise ResponseError(f"{line} has failed: {status} {errors.strip() or detail}", status)
    return document


async def query_peer(world: World, name: str, path: str, headers: Mapping[str, str]) -> Any:
    """Send a GET from one service to another service, as part of the step that is already running."""
    if (service := world.host.owner(path)) in world.paused:
        raise TimeoutError
    await world.instances[service].storage.set_time(world.clock.now)
    status, document = await _exchange(world, service, Request(name, "GET", path, headers))
    if status != 200:
        raise PeerError(name, status)
    return document


async def _exchange(world: World, service: str, request: Request) -> tuple[int, Any]:
    if (api := world.instances[service].api) is None:
        raise StackError(f"{service} has no routes: add the part `Http` to its app.py")

    async def observed(scope: Scope, receive: Receive, respond: Send) -> None:
        state = scope.setdefault("state", {})
        await api(scope, receive, respond)
        if error := state.get(SYSTEMIC_ERROR):  # read it here, because the log omits repeated errors
            world.note_error(described(error))

    start, *parts = await exchange(observed, request.method, request.path, request.headers, request.body)
    body = b"".join(part.get("body", b"") for part in parts)
    try:
        return start["status"], json.loads(body or b"null")
    except ValueError:
        return start["status"], body.decode(errors="replace")

"""Fault injection over HTTP: in development, an administrator can kill or freeze a process, or inject a bug.

So drills need no access to the host or to its container engine. In production these routes do not exist.
"""

import os
import socket
import time
from contextlib import suppress
from typing import NoReturn

from pydantic import ValidationError
from starlette.background import BackgroundTask
from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from chassis.data import DomainError
from chassis.http.authentication import ADMIN, HEADER, Authenticator
from chassis.http.keys import TokenSettings
from chassis.http.problems import problem
from chassis.messaging import Consumer
from chassis.runtime import Part, Shared, Stage
from chassis.runtime.health import Health
from chassis.service.bugs import Bug, Bugs

KILLED = 137  # the exit status of a process that SIGKILL has ended
MAX_FREEZE_SECONDS = 300.0


class FaultEndpoints(Part):
    """`POST /kill`, `POST /freeze` and `POST /bug` on the internal port, for tokens with the scope `admin`.

    A frozen process is alive, keeps its connections, and does nothing. The response to `/freeze` names a port. The
    client connects to that port, and the process resumes when the connection closes, even if the client has died. After
    five minutes the process resumes in any case.

    The body of `/bug` is a `Bug`; an empty body removes the bug. The response lists the ids of the aggregates whose
    events the bug has hit so far.
    """

    stage = Stage.CONNECTIONS

    def join(self, shared: Shared) -> None:
        health = shared.get(Health)
        self._host = health.host
        tokens = shared.get(TokenSettings)
        if tokens.issuer:  # ignore the external issuer here: accept only tokens signed with the stack's own key
            if not tokens.keys_file.exists():
                return
            tokens = TokenSettings(keys_file=tokens.keys_file)
        self._callers = Authenticator(tokens, production=False)
        health.serve("/kill", self._kill)
        health.serve("/freeze", self._freeze)
        health.serve("/bug", self._bug)
        consumer = shared.find(Consumer)
        self._bugs = Bugs(consumer) if consumer else None

    async def _kill(self, request: Request) -> Response:
        return await self._reject_unless_admin(request) or JSONResponse({}, background=BackgroundTask(_end))

    async def _freeze(self, request: Request) -> Response:
        if rejection := await self._reject_unless_admin(request):
            return rejection
        thaw = socket.create_server((self._host, 0))
        return JSONResponse({"port": thaw.getsockname()[1]}, background=BackgroundTask(_hang, thaw))

    async def _bug(self, request: Request) -> Response:
        if rejection := await self._reject_unless_admin(request):
            return rejection
        if self._bugs is None:
            return problem(409, "this service has no event handlers: inject the bug into another one")
        try:
            if body := await request.body():
                self._bugs.inject(Bug.model_validate_json(body))
            else:
                self._bugs.remove()
        except ValidationError as error:
            first = error.errors()[0]
            return problem(422, f"{'.'.join(map(str, first['loc'])) or 'body'}: {first['msg']}")
        except ValueError as error:
            return problem(422, str(error))
        return JSONResponse({"victims": sorted(map(str, self._bugs.victims))})

    async def _reject_unless_admin(self, request: Request) -> Response | None:
        try:
            (await self._callers.caller(request.headers.get(HEADER))).require(ADMIN)
        except DomainError as error:
            return problem(error.status, str(error))
        return None


async def _end() -> NoReturn:
    os._exit(KILLED)  # in a container this process is PID 1, which cannot send itself SIGKILL


async def _hang(thaw: socket.socket) -> None:
    """Block the event loop until a client has connected to `thaw` and disconnected, or the time is up."""
    deadline = time.monotonic() + MAX_FREEZE_SECONDS
    with thaw, suppress(OSError):  # a timeout, or a reset
        thaw.settimeout(MAX_FREEZE_SECONDS)
        with thaw.accept()[0] as connection:
            connection.settimeout(max(0.0, deadline - time.monotonic()))
            connection.recv(1)

"""The HTTP server under a surge of new connections."""

import asyncio
import socket
from contextlib import ExitStack

import uvloop
from starlette.responses import Response

from chassis.runtime.server import Server

CONNECTIONS = 200
HOST = "127.0.0.1"


def test_new_connections_do_not_wait_for_a_turn_of_the_event_loop_each() -> None:
    """Counted in turns of the services' own event loop, as under load each takes milliseconds."""

    async def turns_until_accepted() -> int:
        server = Server(Response("served"), HOST, 0)
        serving = asyncio.create_task(server.serve())
        while not server.started:  # noqa: ASYNC110  uvicorn has no event for it
            await asyncio.sleep(0.01)
        turns, port = 0, server.servers[0].sockets[0].getsockname()[1]
        with ExitStack() as clients:
            for _ in range(CONNECTIONS):
                clients.enter_context(socket.create_connection((HOST, port)))
            while len(server.server_state.connections) < CONNECTIONS:
                await asyncio.sleep(0)
                turns += 1
        server.should_exit = True
        await serving
        return turns

    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        assert runner.run(turns_until_accepted()) < CONNECTIONS / 4

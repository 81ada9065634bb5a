"""Serves the control room at ROOM_HOST and ROOM_PORT, behind the edge. It does not start in production."""

import asyncio
import os
import sys
import threading
from contextlib import suppress
from types import FrameType

import uvicorn

from quicksand.base.errors import StackError
from quicksand.control_room.app import create_app
from quicksand.control_room.places import Places
from quicksand.control_room.room import Room
from quicksand.ops.doctor import drift

STOP_SECONDS = 2  # shutdown timeout; without it, the event streams of open pages would block the shutdown for ever
STARTUP_FAILURE = 3  # the exit status that the `uvicorn` command uses for a failed start


class Server(uvicorn.Server):
    """A uvicorn server that saves CPU by waking once a second, or on a signal, instead of ten times a second."""

    _signalled: asyncio.Future[None] | None = None

    async def main_loop(self) -> None:
        self._signalled = asyncio.get_running_loop().create_future()
        while not await self.on_tick(0):
            await asyncio.wait([self._signalled], timeout=1)

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        super().handle_exit(sig, frame)
        if self._signalled is not None:
            self._signalled.get_loop().call_soon_threadsafe(self._signalled.cancel)


def main() -> None:
    if os.environ.get("ENVIRONMENT") != "development":
        sys.exit("the control room can break every component, so it runs with ENVIRONMENT=development only")
    try:
        places = Places.load(os.environ)
        room = Room(places)
    except StackError as error:
        sys.exit(str(error))
    # Export metrics on how the broker's topology differs from the declared one. The control room does this because it
    # is the only long-running process with permission to inspect the broker.
    if gateway := os.environ.get("PUSHGATEWAY_URL"):
        arguments = (
            lambda: drift.management_client(places.broker, places.password(drift.USER)),
            gateway,
            room.failures,
        )
        threading.Thread(target=drift.export, args=arguments, name="broker drift", daemon=True).start()
    config = uvicorn.Config(
        create_app(room),
        host=os.environ.get("ROOM_HOST", "127.0.0.1"),
        port=int(os.environ["ROOM_PORT"]),
        access_log=False,
        log_level="warning",
        server_header=False,
        timeout_graceful_shutdown=STOP_SECONDS,
    )
    server = Server(config)
    with suppress(KeyboardInterrupt):
        server.run()
    if not server.started:
        sys.exit(STARTUP_FAILURE)


if __name__ == "__main__":
    main()

"""Serves `hands`, the fault-injection agent, for the Compose project named by STACK. Runs only in development."""

import os
import sys
from pathlib import Path

import uvicorn

from quicksand.base.checkout import located
from quicksand.runtimes.remote.agent.app import create_app


def main() -> None:
    if os.environ.get("ENVIRONMENT") != "development":
        sys.exit("the hands may kill every container of the project: they run with ENVIRONMENT=development only")
    socket = os.environ.get("HANDS_SOCKET", "")
    if not Path(socket).is_socket():
        sys.exit(
            located("the hands have no engine: name its socket in HANDS_SOCKET, as docs/how-to/control-room.md shows")
        )
    uvicorn.run(
        create_app(socket, os.environ["STACK"]),
        host=os.environ.get("HANDS_HOST", "127.0.0.1"),
        port=int(os.environ["HANDS_PORT"]),
        access_log=False,
        log_level="warning",
        server_header=False,
    )


if __name__ == "__main__":
    main()

"""Calls the Docker API for what the CLI cannot do. `docker system dial-stdio` is the transport, so SSH and TLS work."""

import json
import socket
import subprocess
from collections.abc import Sequence
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from typing import Any

from quicksand.runtimes.docker import TIMEOUT_SECONDS
from quicksand.stack import StackError


def request(engine: Sequence[str], path: str, body: object = None) -> Any:
    """Send a GET, or a POST if there is a body, and return the JSON response. Raises `StackError` on failure."""
    ours, theirs = socket.socketpair()
    ours.settimeout(TIMEOUT_SECONDS)
    command = ["docker", *engine, "system", "dial-stdio"]
    with theirs:
        end = theirs.fileno()
        transport = subprocess.Popen(command, stdin=end, stdout=end, stderr=subprocess.DEVNULL)  # noqa: S603  no shell
    with transport, closing(HTTPConnection("docker")) as connection:
        connection.sock = ours
        try:
            if body is None:
                connection.request("GET", path)
            else:
                connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
            response = connection.getresponse()
            document = json.load(response)
        except (OSError, HTTPException, ValueError) as error:
            transport.kill()
            raise StackError(
                f"the Docker engine does not respond ({error}): see {' '.join(command[:-2])} info"
            ) from None
    if response.status >= 400:
        raise StackError(f"the Docker engine rejected the request: {document['message']}")
    return document

"""An engine's HTTP API, for what its command line cannot do. That carries the request, so ssh:// and TLS work."""

import json
import socket
import subprocess
from collections.abc import Sequence
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from typing import Any

from quicksand.runtimes.docker import TIMEOUT_SECONDS
from quicksand.stack import StackError


def ask(engine: Sequence[str], path: str, body: object = None) -> Any:
    """What it answers to a GET, or with a body to a POST. Raises `StackError` where it refuses, or does not answer."""
    ours, theirs = socket.socketpair()
    ours.settimeout(TIMEOUT_SECONDS)
    command = ["docker", *engine, "system", "dial-stdio"]
    with theirs:
        end = theirs.fileno()
        carrier = subprocess.Popen(command, stdin=end, stdout=end, stderr=subprocess.DEVNULL)  # noqa: S603  words
    with carrier, closing(HTTPConnection("docker")) as connection:
        connection.sock = ours
        try:
            if body is None:
                connection.request("GET", path)
            else:
                connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
            answer = connection.getresponse()
            document = json.load(answer)
        except (OSError, HTTPException, ValueError) as error:
            carrier.kill()
            raise StackError(
                f"the Docker engine does not respond ({error}): see {' '.join(command[:-2])} info"
            ) from None
    if answer.status >= 400:
        raise StackError(f"the Docker engine rejected the request: {document['message']}")
    return document

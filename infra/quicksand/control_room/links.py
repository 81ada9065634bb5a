"""Checks which optional servers are running, so that the page links only to those."""

import asyncio
import socket
from collections.abc import Mapping

POLL_SECONDS = 10.0
CONNECT_SECONDS = 2.0


class Links:
    """`running` has the keys of the `addresses` (`host:port`) that accepted a connection at the last poll."""

    def __init__(self, addresses: Mapping[str, str]) -> None:
        self._addresses = addresses
        self.running: set[str] = set()

    async def look(self) -> None:
        """Check the addresses one by one, so that slow DNS lookups of missing containers cannot use up the threads."""
        for name, address in self._addresses.items():
            if await asyncio.to_thread(_is_listening, address):
                self.running.add(name)
            else:
                self.running.discard(name)


def _is_listening(address: str) -> bool:
    host, _, port = address.rpartition(":")
    try:
        socket.create_connection((host, int(port)), CONNECT_SECONDS).close()
    except OSError:
        return False
    return True

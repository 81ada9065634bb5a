"""One service is cut off from a server, nobody else is, and it does not stay so, whatever becomes of who did it."""

import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from outside.privileges import require_root
from quicksand.base.ports import HOST
from quicksand.runtimes.native import firewall

GROUP = 64_999  # nobody's
SILENCE_SECONDS = 0.5
PATIENCE_SECONDS = 30
KILLED = """
import os, sys
from quicksand.runtimes.native import firewall
with firewall.cut(int(sys.argv[1]), [int(sys.argv[2])]):
    os.kill(os.getpid(), 9)
"""


pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def root() -> None:
    require_root("cuts connections with nftables", "nft", "list", "tables")


@pytest.fixture
def server() -> Iterator[socket.socket]:
    """It listens on a port of its own."""
    with socket.create_server((HOST, 0)) as listening:
        yield listening


@contextmanager
def connected(server: socket.socket, group: int) -> Iterator[tuple[socket.socket, socket.socket]]:
    """A connection of this group's, by both ends: the client's, the server's."""
    own = os.getegid()
    os.setegid(group)
    try:
        client = socket.create_connection(server.getsockname())
    finally:
        os.setegid(own)
    with client, server.accept()[0] as accepted:
        accepted.settimeout(PATIENCE_SECONDS)
        yield client, accepted


def test_one_group_is_cut_off_and_no_other(server: socket.socket) -> None:
    with connected(server, GROUP) as (service, from_service), connected(server, 0) as (other, from_other):
        with firewall.cut(GROUP, [server.getsockname()[1]]):
            service.sendall(b"late")
            other.sendall(b"at once")
            assert from_other.recv(10) == b"at once"
            from_service.settimeout(SILENCE_SECONDS)
            with pytest.raises(TimeoutError):
                from_service.recv(10)
        from_service.settimeout(PATIENCE_SECONDS)
        assert from_service.recv(10) == b"late"


def test_a_cut_ends_with_whoever_is_killed_meanwhile(server: socket.socket) -> None:
    with connected(server, GROUP) as (service, from_service):
        command = [sys.executable, "-c", KILLED, str(GROUP), str(server.getsockname()[1])]
        assert subprocess.run(command, check=False).returncode == -signal.SIGKILL
        service.sendall(b"a")
        assert from_service.recv(10) == b"a"

"""Forwards the user-facing ports from ::1 to 127.0.0.1, because some clients resolve `localhost` only to ::1."""

import subprocess
from collections.abc import Iterable

from quicksand.base import addresses
from quicksand.base.checkout import INFRA
from quicksand.runtimes.native.program import Program

FORWARDED = {*addresses.URLS, *addresses.SERVERS}  # `program` also forwards each Postgres node's port
FILES = (INFRA / "localhost" / "localhost", INFRA / "localhost" / "localhost.cfg")


def program(others: Iterable[Program]) -> Program:
    """Return the forwarder. It declares no ports, because it reuses the other programs' port numbers."""
    ports = {name: port for other in others for name, port in other.ports.items()}
    forwarded = [str(port) for name, port in ports.items() if name in FORWARDED or _is_node(name)]
    return Program(
        name="localhost",
        command=(str(FILES[0]), "listen", *forwarded),
        waits_for="responds on ::1, if there is one",
        ready=lambda: not subprocess.run([FILES[0], "check", *forwarded], check=False).returncode,  # noqa: S603  our own script
        ports={},
        files=FILES,
        stop_seconds=5,
    )


def _is_node(name: str) -> bool:
    return name.startswith("postgres-") and not name.endswith("-api")

"""Runs a simulator in tests: a subprocess on free loopback ports, which a test can kill and restart."""

import os
import signal
import socket
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Self

START_LIMIT_SECONDS = 20
STOP_LIMIT_SECONDS = 20
PORT_BLOCKS = range(61_000, 65_500, 50)  # above Linux's ephemeral ports, which any connection may take at any time


class Running:
    """A context manager that runs `python -m <module>`, and kills it on exit. `data_dir` survives restarts."""

    def __init__(self, module: str, data_dir: Path, health: str, **settings: str) -> None:
        port = free_port()
        self.port = port
        self.url = f"http://127.0.0.1:{port}"
        self._module, self._health = module, f"{self.url}{health}"
        self._settings = {"QS_HTTP_PORT": str(port), "QS_DATA_DIR": str(data_dir), **settings}
        self._process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        if self._process is not None:
            self.kill()

    @property
    def pid(self) -> int:
        assert self._process is not None
        return self._process.pid

    def start(self) -> None:
        command = [sys.executable, "-m", self._module]
        self._process = subprocess.Popen(command, env=environment(self._settings))  # noqa: S603  our own module
        deadline = time.monotonic() + START_LIMIT_SECONDS
        while not self._serves():
            if self._process.poll() is not None or time.monotonic() > deadline:
                self.kill()
                raise RuntimeError(f"{self._module} did not start; its output says why")
            time.sleep(0.01)

    def kill(self) -> None:
        """Kill the process with SIGKILL."""
        self._end(signal.SIGKILL)

    def stop(self) -> int:
        """Stop the process with SIGTERM, and return its exit status."""
        return self._end(signal.SIGTERM)

    def _end(self, number: signal.Signals) -> int:
        assert self._process is not None
        self._process.send_signal(number)
        status = self._process.wait(STOP_LIMIT_SECONDS)
        self._process = None
        return status

    def _serves(self) -> bool:
        try:
            with urllib.request.urlopen(self._health, timeout=1):  # noqa: S310  our own address
                return True
        except urllib.error.URLError, OSError:
            return False


def environment(settings: Mapping[str, str]) -> dict[str, str]:
    """Return this process's environment, with its Quicksand settings replaced by `settings`."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("QS_") and name != "ENVIRONMENT"}
    return {**kept, **settings}


def _reserved_ports() -> Iterator[int]:
    """Yield ports that no other process gets from this module. An abstract socket reserves each block until exit."""
    for first in PORT_BLOCKS:
        if sys.platform == "linux":
            with socket.socket(socket.AF_UNIX) as reservation:
                try:
                    reservation.bind(f"\0quicksand-test-ports-{first}")
                except OSError:
                    continue
                reservation.detach()
        yield from range(first, first + PORT_BLOCKS.step)


_PORTS, _PORTS_LOCK = _reserved_ports(), threading.Lock()


def free_port() -> int:
    """A loopback port for a server that starts, or restarts, later. Raises `RuntimeError` if none is left.

    On Linux, neither an outgoing connection nor another caller gets it while this process runs.
    """
    with _PORTS_LOCK:
        for port in _PORTS:
            with socket.socket() as probe, suppress(OSError):
                probe.bind(("127.0.0.1", port))
                return port
    raise RuntimeError(f"no port from {PORT_BLOCKS.start} on is left: run fewer tests at a time")

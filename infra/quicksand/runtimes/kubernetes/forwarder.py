"""A background process that forwards a stack's ports on 127.0.0.1 to its Services, as Compose publishes them.

The process connects directly to the lab (the local test cluster). For any other cluster it starts `kubectl
port-forward` on demand, and stops that tunnel when idle. The process exits on `quicksand down` or `quicksand kubernetes
disconnect`, and when the lab stops.
"""

import asyncio
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from hashlib import sha256
from pathlib import Path
from threading import Thread

from quicksand.base.errors import StackError
from quicksand.base.locks import try_lock
from quicksand.base.ports import DEFAULT_BASE, HOST, OFFSETS, Ports, free_base, require_free, taken
from quicksand.base.waiting import until
from quicksand.runtimes.docker.ports import PUBLISHED
from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.lab.layout import HOST_ADDRESS
from quicksand.runtimes.kubernetes.target import STATE

# Maps a port's name to a Service and its port. The local port is in the stack's *block*, the consecutive ports from a
# base port. A name that has no offset in the block gets any free port.
SERVICES = {name: (service, port) for name, (_, service, port) in PUBLISHED.items() if name != "loadtest"}
SERVICES |= {f"postgres-{number}": (f"postgres-{number}", 5432) for number in range(1, 6)}
SERVICES["edge-metrics"] = ("edge-metrics", 8404)
START_SECONDS, STOP_SECONDS = 30.0, 10.0
CONNECT_SECONDS = 1.0  # retry early: a Service routes to a lost node's pods for most of a minute
ATTEMPTS = 5
IDLE_SECONDS = 5.0  # close idle tunnels soon, because a tunnel whose pod has gone fails the next connection
Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


def ports(cluster: Cluster, base: int | None = None, *, otherwise: int | None = None) -> dict[str, int]:
    """Return the forwarded ports by name. Starts a forwarder unless one runs at the port `base`. Raises `StackError`.

    Without `base`, any running forwarder is kept, and a new forwarder uses the base port `otherwise` if that is free.
    """
    if (found := _running(cluster)) and base in {None, found["edge"]}:
        return found
    stop(cluster)
    if base is None:
        preferred = otherwise or DEFAULT_BASE
        base = free_base() if any(taken(port) for _, port in _block(preferred)) else preferred
    require_free(_block(base))
    STATE.mkdir(exist_ok=True)
    command = [sys.executable, "-m", __name__, cluster.context, cluster.namespace, str(base)]
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    with _file(cluster, "log").open("w") as log:
        process = subprocess.Popen(  # noqa: S603  our own program
            command, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
        )
    Thread(target=process.wait, daemon=True).start()  # reap the child if it exits before this process
    if not until(lambda: bool(_running(cluster)), START_SECONDS):
        raise StackError(f"the ports could not be forwarded: see {_file(cluster, 'log')}")
    return ports(cluster)


def stop(cluster: Cluster) -> None:
    """Stop the forwarder, if it is running."""
    if _running(cluster):
        _file(cluster, "state").unlink(missing_ok=True)  # the forwarder exits when this file is gone
        until(lambda: not _is_locked(cluster), STOP_SECONDS)


def _block(base: int) -> list[tuple[str, int]]:
    return [(name, Ports(base)[name]) for name in SERVICES if name in OFFSETS]


def _file(cluster: Cluster, suffix: str) -> Path:
    config = "" if cluster.is_lab else os.environ.get("KUBECONFIG", "")  # context names are unique only per kubeconfig
    return STATE / f"forwarder-{sha256(f'{cluster!r}{config}'.encode()).hexdigest()[:12]}.{suffix}"


def _is_locked(cluster: Cluster) -> bool:
    with try_lock(_file(cluster, "lock")) as held:
        return not held


def _running(cluster: Cluster) -> dict[str, int]:
    """Return the running forwarder's ports, or an empty dict."""
    with suppress(OSError, ValueError):
        found: dict[str, int] = json.loads(_file(cluster, "state").read_text())
        return found if _is_locked(cluster) else {}
    return {}


class Route:
    """Opens connections to one port of one Service."""

    def __init__(self, cluster: Cluster, service: str, port: int) -> None:
        self._cluster, self._service, self._port = cluster, service, port
        self._address: tuple[str, int] | None = None
        self._tunnel: asyncio.subprocess.Process | None = None
        self._finding = asyncio.Lock()
        self._draining: asyncio.Task[None] | None = None
        self._users, self._last_used = 0, 0.0

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """Keep the route from being closed as idle during the block."""
        self._users += 1
        try:
            yield
        finally:
            self._users, self._last_used = self._users - 1, time.monotonic()

    async def connect(self) -> Streams:
        """Open a connection to the Service. Raises `OSError` or `StackError`."""
        # Bind to the host's address in the lab, so that no packet takes the default route once the lab is gone.
        source = (HOST_ADDRESS, 0) if self._cluster.is_lab else None
        for _ in range(ATTEMPTS):
            address = await self._find()
            with suppress(TimeoutError):
                return await asyncio.wait_for(asyncio.open_connection(*address, local_addr=source), CONNECT_SECONDS)
        self._address = None  # look the address up again, because a reinstall changes it
        raise TimeoutError

    async def close(self) -> None:
        if self._tunnel and self._tunnel.returncode is None:
            self._tunnel.terminate()
            await self._tunnel.wait()

    async def close_if_idle(self) -> None:
        if not self._users and time.monotonic() > self._last_used + IDLE_SECONDS:
            async with self._finding:
                await self.close()

    async def _find(self) -> tuple[str, int]:
        async with self._finding:
            if self._address is None or (self._tunnel and self._tunnel.returncode is not None):
                self._address = await (asyncio.to_thread(self._cluster_ip) if self._cluster.is_lab else self._open())
            return self._address

    def _cluster_ip(self) -> tuple[str, int]:
        if not (found := self._cluster.get("service", self._service)):
            raise ConnectionRefusedError
        return found[0]["spec"]["clusterIP"], self._port

    async def _open(self) -> tuple[str, int]:
        self._address = None
        await self.close()
        command = self._cluster.kubectl(
            "port-forward", f"--address={HOST}", f"service/{self._service}", f":{self._port}"
        )
        self._tunnel = await asyncio.create_subprocess_exec(*command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        assert self._tunnel.stdout
        found = re.search(rb":(\d+) ->", await asyncio.wait_for(self._tunnel.stdout.readline(), START_SECONDS))
        if not found:
            raise ConnectionRefusedError
        self._draining = asyncio.create_task(_drain(self._tunnel.stdout))
        return HOST, int(found[1])


async def _drain(output: asyncio.StreamReader) -> None:
    """Discard the line that `kubectl` prints for each connection. Otherwise `kubectl` blocks on a full pipe."""
    while await output.read(2**16):
        pass


async def _accept(route: Route, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with route.in_use():
        await _forward(route, reader, writer)


async def _forward(route: Route, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        from_server, to_server = await route.connect()
    except OSError, StackError:
        writer.transport.abort()
        return
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(_copy(reader, to_server))
            group.create_task(_copy(from_server, writer))
    except* OSError:
        writer.transport.abort()
    finally:
        to_server.close()
        writer.close()


async def _copy(source: asyncio.StreamReader, destination: asyncio.StreamWriter) -> None:
    while chunk := await source.read(2**16):
        destination.write(chunk)
        await destination.drain()
    destination.write_eof()


async def _serve(cluster: Cluster, base: int) -> None:
    routes, block, opened = {name: Route(cluster, *to) for name, to in SERVICES.items()}, dict(_block(base)), {}
    for name, route in routes.items():
        server = await asyncio.start_server(partial(_accept, route), HOST, block.get(name, 0), backlog=1024)
        opened[name] = server.sockets[0].getsockname()[1]
    state = _file(cluster, "state")
    state.write_text(json.dumps(opened))
    while state.exists() and (not cluster.is_lab or lab.running()):
        await asyncio.sleep(0.5)
        await asyncio.gather(*(route.close_if_idle() for route in routes.values()))
    state.unlink(missing_ok=True)
    await asyncio.gather(*(route.close() for route in routes.values()))


def main() -> None:
    context, namespace, base = sys.argv[1:]
    cluster = Cluster(context, namespace)
    for _ in range(ATTEMPTS):  # `_is_locked` in another process may hold the lock briefly
        with try_lock(_file(cluster, "lock")) as held:
            if held:
                _file(cluster, "state").unlink(missing_ok=True)
                asyncio.run(_serve(cluster, int(base)))
                return
        if until(lambda: bool(_running(cluster)), 0.2):
            return


if __name__ == "__main__":
    main()

"""Runs one service as a child process for debugging, replacing its instances in a running stack.

A debugger that follows child processes stops in the service's code. The service restarts when a file is saved,
and requests wait for it.
"""

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path

from quicksand.base import login
from quicksand.base.checkout import CHASSIS
from quicksand.base.passwords import of_service
from quicksand.base.ports import HOST, Ports
from quicksand.base.services import SERVICES, Address
from quicksand.base.simulators import SIMULATORS
from quicksand.base.waiting import until
from quicksand.dev.scaffold.proxy import forwarding
from quicksand.runtimes.docker import containers
from quicksand.stack import Stack, StackError, probes

POLL_SECONDS = 0.3  # between checks for changed files
START_SECONDS = 60.0  # the longest that requests are held for a starting process
HEALTH = "QS_INTERNAL_PORT"
PORTS = ("QS_HTTP_PORT", HEALTH)
STOP_SECONDS = 10.0  # the wait before SIGKILL, because a service that is stopped at a breakpoint does not exit
# A process at a breakpoint sends no heartbeat. Lengthen the interval, or the broker would redeliver events.
FOR_BREAKPOINTS = {"QS_BREAKPOINTS": "true", "QS_BROKER_HEARTBEAT_SECONDS": "3600"}

_print = partial(print, flush=True)


def debug(stack: Stack, name: str) -> None:
    """Run until Ctrl-C or SIGTERM, then start the stack's own instances again. Raises `StackError`."""
    if name not in SERVICES:
        raise StackError(f"there is no service '{name}': choose one of {', '.join(SERVICES)}")
    variables = _variables(stack, name) | FOR_BREAKPOINTS
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with suppress(KeyboardInterrupt), ExitStack() as cleanup:
        for instance in stack.instances(name):
            stack.stop(instance)
            cleanup.callback(stack.start, instance)
        cleanup.callback(_print, f"starting the stack's own {name} again")
        serving: dict[str, int] = {}  # the process' own ports; empty while it restarts
        for port in PORTS:
            cleanup.enter_context(
                forwarding(int(variables[port]), partial(serving.get, port), is_health=port == HEALTH)
            )
        _print(f"{name} runs here, at http://{HOST}:{variables['QS_HTTP_PORT']}, until Ctrl-C")
        while True:
            mtimes, ports = _modification_times(name), _free_ports()
            with _serving(name, variables | {key: str(port) for key, port in ports.items()}) as process:
                until(partial(_has_settled, name, mtimes, process, ports[HEALTH]), START_SECONDS)
                if _modification_times(name) == mtimes:
                    serving.update(ports)
                _wait_for_change(name, mtimes, process)
                serving.clear()
                _print(f"a file was saved: starting {name} again")


def _variables(stack: Stack, name: str) -> dict[str, str]:
    """Return the environment for running the service on this host, with the containers' published ports."""
    if stack.runtime == "native":
        return stack.variables(name)
    if stack.runtime != "compose" or containers.in_production(stack.name):
        raise StackError(f"'{stack.name}' is not a development stack on this host: start one with quicksand up")
    published, places = stack.published, stack.places
    port_names = {"edge": "edge", "edge_internal": "edge"}  # the internal port is not published
    port_names |= {one.container: one.served.name for one in SIMULATORS.values()}
    if missing := sorted({*port_names.values(), *stack.nodes, "rabbitmq", "redis"} - published.keys()):
        raise StackError(f"{missing[0]} does not run: quicksand up")
    ports, service = Ports(published["edge"]), SERVICES[name]
    declared = service.variables("native", **{key: Address(HOST, published[port]) for key, port in port_names.items()})
    return {
        "QS_HTTP_PORT": str(ports[name]),
        "QS_INTERNAL_PORT": str(ports.internal(name)),
        "QS_DATABASE_HOSTS": ",".join(places[node] for node in stack.nodes),
        "QS_BROKER_HOST": HOST,
        "QS_BROKER_PORT": str(published["rabbitmq"]),
        "QS_REDIS_HOST": HOST,
        "QS_REDIS_PORT": str(published["redis"]),
        "QS_TOKEN_KEYS_FILE": str(stack.secrets / "token-keys" / "token_keys.json"),
        **login.given(*login.EVERY_SERVICE),
        **{f"QS_{file.upper()}": stack.secret(user) for file, user in of_service(name).items()},
        **service.in_checkout(declared | service.passed("native")),
    }


@contextmanager
def _serving(name: str, variables: Mapping[str, str]) -> Iterator[subprocess.Popen[bytes]]:
    command = [sys.executable, "-m", "chassis", "serve", name]
    with subprocess.Popen(command, env={**os.environ, **variables}) as process:  # noqa: S603  our own program
        try:
            yield process
        finally:
            process.terminate()
            try:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(STOP_SECONDS)
            finally:
                process.kill()


def _free_ports() -> dict[str, int]:
    with socket.create_server((HOST, 0)) as first, socket.create_server((HOST, 0)) as second:
        return dict(zip(PORTS, (first.getsockname()[1], second.getsockname()[1]), strict=True))


def _has_settled(name: str, mtimes: Mapping[Path, int], process: subprocess.Popen[bytes], health_port: int) -> bool:
    """Whether the process is ready, has ended, or is outdated already."""
    return process.poll() is not None or probes.http_ok(health_port, "/readyz") or _modification_times(name) != mtimes


def _wait_for_change(name: str, mtimes: Mapping[Path, int], process: subprocess.Popen[bytes]) -> None:
    reported = False
    while _modification_times(name) == mtimes:
        if not reported and process.poll() is not None:
            _print(f"{name} has ended with status {process.returncode}: it starts again when you save a file")
            reported = True
        time.sleep(POLL_SECONDS)


def _modification_times(name: str) -> dict[Path, int]:
    """Return the modification time of each file of the service and the chassis, except bytecode and editor files."""
    found = {}
    for package in (*SERVICES[name].code, CHASSIS / "chassis"):
        for file in package.rglob("[!.#]*[!~]"):
            with suppress(FileNotFoundError):  # an editor may be replacing the file
                if file.is_file() and "__pycache__" not in file.parts:
                    found[file] = file.stat().st_mtime_ns
    return found

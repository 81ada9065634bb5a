"""Configures and controls supervisord, which restarts crashed components and rotates their logs."""

import os
import re
import resource
import time
import xmlrpc.client
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

from supervisor.xmlrpc import SupervisorTransport

from quicksand.base.checkout import PYTHON
from quicksand.base.waiting import until
from quicksand.runtimes.native.jobs import run
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.program import Program
from quicksand.stack import StackError

RUNS = ("RUNNING", "STARTING")
SETTLED = ("STOPPED", "FATAL")
ALREADY_STARTED, NOT_RUNNING = 60, 70  # supervisor's fault codes
OPEN_FILES = 16384
START_TIMEOUT_SECONDS = 15.0
UNKNOWN = {"statename": "UNKNOWN", "pid": 0, "start": 0}  # for a process that supervisord does not know


class Changes(NamedTuple):
    """The names of the components that differ from the previous configuration."""

    added: frozenset[str] = frozenset()
    changed: frozenset[str] = frozenset()
    removed: frozenset[str] = frozenset()


class Supervisor:
    def __init__(self, layout: Layout) -> None:
        self._layout = layout
        self.config = layout.config / "supervisord.conf"

    def _call(self, method: str, *arguments: object) -> Any:
        transport = SupervisorTransport(serverurl=f"unix://{self._layout.supervisor_socket}")
        with xmlrpc.client.ServerProxy("http://localhost", transport) as proxy:
            return getattr(proxy.supervisor, method)(*arguments)

    def request(self, method: str, name: str) -> None:
        """Start or stop a process without waiting. A process that is already in the wanted state is no error."""
        try:
            self._call(method, name, False)  # noqa: FBT003  XML-RPC has no keyword arguments
        except xmlrpc.client.Fault as fault:
            if fault.faultCode not in (ALREADY_STARTED, NOT_RUNNING):
                raise

    def pid(self) -> int | None:
        """Return supervisord's pid, or `None` if it does not respond."""
        try:
            return int(self._call("getPID"))
        except OSError:
            return None

    def processes(self) -> dict[str, dict[str, Any]]:
        """Return supervisord's record of each component: statename, pid, start, stop, now, spawnerr."""
        return {info["name"]: info for info in self._call("getAllProcessInfo")}

    def pids(self) -> dict[str, int]:
        """Return the pid of each component's main process, or 0 for a component that is not running."""
        return {name: int(info["pid"]) for name, info in self.processes().items()}

    def running(self) -> frozenset[str]:
        """Return the components that are running or starting."""
        return frozenset(name for name, info in self.processes().items() if info["statename"] in RUNS)

    def process(self, name: str) -> dict[str, Any]:
        return self.processes().get(name, UNKNOWN)

    def start_daemon(self) -> None:
        command: list[str | Path] = [PYTHON, "-m", "supervisor.supervisord", "-c", self.config]
        run(self._layout, "supervisord-start", command, cwd=self._layout.root)
        if not until(lambda: self.pid() is not None, START_TIMEOUT_SECONDS):
            raise StackError(f"supervisord does not respond: read {self._layout.log('supervisord')}")

    def read(self) -> Changes:
        """Reload the configuration file. Running processes are unaffected until `renew` or `remove`."""
        changes = Changes(*map(frozenset, self._call("reloadConfig")[0]))
        for name in changes.added:
            self._call("addProcessGroup", name)
        return changes

    def renew(self, names: Iterable[str]) -> None:
        """Stop these components, and give them the configuration that `read` loaded last. Does not start them."""
        names = list(names)
        self.remove(names)
        for name in names:
            self._call("addProcessGroup", name)

    def remove(self, names: Iterable[str]) -> None:
        """Stop these components, and remove them from supervisord."""
        names = list(names)
        self.stop(names)
        for name in names:
            self._call("removeProcessGroup", name)

    def start(self, name: str) -> int:
        """Start a component unless it is running, and return its pid. Does not wait for readiness."""
        if self.process(name)["statename"] not in RUNS:
            self.stop([name])  # a process in backoff must be stopped first, because supervisord counts it as started
            self.request("startProcess", name)
        return int(self.process(name)["pid"])

    def stop(self, names: Iterable[str]) -> None:
        """Stop these components concurrently, and wait. supervisord kills a component that ignores the stop signal."""
        known = self.processes()
        stopping = [name for name in names if name in known]
        while stopping := [name for name in stopping if known[name]["statename"] not in SETTLED]:
            for name in stopping:  # ask on every poll, because supervisord restarts a process that has just exited
                self.request("stopProcess", name)
            time.sleep(0.05)
            known = self.processes()

    def shut_down(self) -> None:
        """Stop supervisord, and with it all remaining components."""
        self._call("shutdown")


def render(layout: Layout, programs: Iterable[Program]) -> str:
    """Return the text of supervisord.conf. Its paths are relative, because supervisord would expand a `%`."""

    def relative(path: Path) -> Path:
        return path.relative_to(layout.root)

    limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    owner = "user=root\n" if os.geteuid() == 0 else ""  # supervisord warns unless root is explicit
    return f"""[supervisord]
{owner}pidfile=supervisord.pid
logfile={relative(layout.log("supervisord"))}
logfile_maxbytes=5MB
logfile_backups=2
childlogdir={relative(layout.logs)}
minfds={min(limit, OPEN_FILES)}
umask=077

[unix_http_server]
file={relative(layout.supervisor_socket)}
chmod=0700

[rpcinterface:supervisor]
supervisor.rpcinterface_factory=supervisor.rpcinterface:make_main_rpcinterface

""" + "\n".join(_section(layout, program) for program in programs)


def _section(layout: Layout, program: Program) -> str:
    owner = f"user={program.user}\n" if program.user else ""
    # With the files' fingerprint in the environment, supervisord sees a changed file as a changed program.
    environment = {**program.environment, "QUICKSAND_FILES": "" if program.reload else program.fingerprint()}
    return f"""[program:{program.name}]
command={_escaped(" ".join(f'"{arg}"' for arg in program.command))}
environment={_escaped(",".join(_assignment(program, name, value) for name, value in environment.items()))}
directory={layout.data(program.name).relative_to(layout.root)}
{owner}autostart=false
autorestart=true
startsecs=1
startretries=1000
stopsignal={program.stop_signal}
stopwaitsecs={program.stop_seconds}
killasgroup=true
redirect_stderr=true
stdout_logfile={layout.log(program.name).relative_to(layout.root)}
stdout_logfile_maxbytes=10MB
stdout_logfile_backups=3
"""


def _assignment(program: Program, name: str, value: str) -> str:
    """Quote a variable, or raise `StackError` if supervisord would misread the value.

    supervisord has no escape sequences, strips quotes at both ends, and starts a comment even inside quotes.
    """
    quote = "'" if '"' in value else '"'
    if quote in value or value != value.strip("'\"") or re.search(r"[\r\n]|\s[#;]", value):
        raise StackError(
            f"{name} of {program.name} cannot be passed on by supervisord: write it on one line, with quotes"
            " of one kind and none at its ends, and without a blank before # or ;"
        )
    return f"{name}={quote}{value}{quote}"


def _escaped(text: str) -> str:
    """Escape `%`, because supervisord expands %(name)s."""
    return text.replace("%", "%%")

"""supervisord: restarts what dies, rotates what is logged, and is told over its own socket what to start and stop."""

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
UNKNOWN = {"statename": "UNKNOWN", "pid": 0, "start": 0}  # what supervisord does not know of


class Changes(NamedTuple):
    """How a configuration differs from the one before it: names of components."""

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

    def tell(self, method: str, name: str) -> None:
        """Start or stop without waiting; that somebody else just did the same is what was wanted."""
        try:
            self._call(method, name, False)  # noqa: FBT003  the protocol knows no names
        except xmlrpc.client.Fault as fault:
            if fault.faultCode not in (ALREADY_STARTED, NOT_RUNNING):
                raise

    def pid(self) -> int | None:
        """Its process id, or `None` where none answers."""
        try:
            return int(self._call("getPID"))
        except OSError:
            return None

    def processes(self) -> dict[str, dict[str, Any]]:
        """What supervisord knows of each component: statename, pid, start, stop, now, spawnerr."""
        return {info["name"]: info for info in self._call("getAllProcessInfo")}

    def pids(self) -> dict[str, int]:
        """The main process of each component; 0 where it does not run."""
        return {name: int(info["pid"]) for name, info in self.processes().items()}

    def running(self) -> frozenset[str]:
        """The components that run, or are about to."""
        return frozenset(name for name, info in self.processes().items() if info["statename"] in RUNS)

    def process(self, name: str) -> dict[str, Any]:
        return self.processes().get(name, UNKNOWN)

    def start_daemon(self) -> None:
        command: list[str | Path] = [PYTHON, "-m", "supervisor.supervisord", "-c", self.config]
        run(self._layout, "supervisord-start", command, cwd=self._layout.root)
        if not until(lambda: self.pid() is not None, START_TIMEOUT_SECONDS):
            raise StackError(f"supervisord does not respond: read {self._layout.log('supervisord')}")

    def read(self) -> Changes:
        """Read a changed configuration. What runs goes on as it is, until `renew` or `remove`."""
        changes = Changes(*map(frozenset, self._call("reloadConfig")[0]))
        for name in changes.added:
            self._call("addProcessGroup", name)
        return changes

    def renew(self, names: Iterable[str]) -> None:
        """Stop these, and let them have the configuration that was read last. They are not started."""
        names = list(names)
        self.remove(names)
        for name in names:
            self._call("addProcessGroup", name)

    def remove(self, names: Iterable[str]) -> None:
        """Stop these, and forget them."""
        names = list(names)
        self.stop(names)
        for name in names:
            self._call("removeProcessGroup", name)

    def start(self, name: str) -> int:
        """Start one component without waiting for it and return its pid; one that runs already stays as it is."""
        if self.process(name)["statename"] not in RUNS:
            self.stop([name])  # one that waits to be tried again counts as started
            self.tell("startProcess", name)
        return int(self.process(name)["pid"])

    def stop(self, names: Iterable[str]) -> None:
        """Stop these, all at once, and wait until they are gone (supervisord kills those that ignore it)."""
        known = self.processes()
        stopping = [name for name in names if name in known]
        while stopping := [name for name in stopping if known[name]["statename"] not in SETTLED]:
            for name in stopping:  # again and again: one that has just ended is about to be started anew
                self.tell("stopProcess", name)
            time.sleep(0.05)
            known = self.processes()

    def shut_down(self) -> None:
        """End supervisord, and with it whatever still runs."""
        self._call("shutdown")


def render(layout: Layout, programs: Iterable[Program]) -> str:
    """The text of supervisord.conf. Its paths are relative to the stack's directory, where supervisord works.

    Others would be expanded by it, once or twice, where they hold a `%`.
    """

    def relative(path: Path) -> Path:
        return path.relative_to(layout.root)

    limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    owner = "user=root\n" if os.geteuid() == 0 else ""  # said on purpose: supervisord warns otherwise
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
    environment = {**program.environment, "QUICKSAND_FILES": "" if program.reload else program.fingerprint()}
    return f"""[program:{program.name}]
command={_escaped(" ".join(f'"{word}"' for word in program.command))}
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
    """supervisord has no escapes, strips quotes from both ends, and sees comments within quotes."""
    quote = "'" if '"' in value else '"'
    if quote in value or value != value.strip("'\"") or re.search(r"[\r\n]|\s[#;]", value):
        raise StackError(
            f"{name} of {program.name} cannot be passed on by supervisord: write it on one line, with quotes"
            " of one kind and none at its ends, and without a blank before # or ;"
        )
    return f"{name}={quote}{value}{quote}"


def _escaped(text: str) -> str:
    """supervisord expands %(name)s."""
    return text.replace("%", "%%")

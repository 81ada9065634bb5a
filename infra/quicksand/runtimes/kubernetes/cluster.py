"""Runs `kubectl` and `helm` in one namespace of one context, with timeouts and readable error messages."""

import json
import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quicksand.base import programs
from quicksand.base.errors import StackError
from quicksand.base.interrupts import ignores_ctrl_c
from quicksand.runtimes.kubernetes import lab

Row = dict[str, Any]

TIMEOUT_SECONDS = 60.0
REQUEST_TIMEOUT = "--request-timeout=10s"
UNREACHABLE = re.compile(
    r"connection to the server .* was refused|Unable to connect to the server|cluster unreachable"
    r"|context deadline exceeded|Client\.Timeout|no route to host|network is unreachable",
    re.IGNORECASE,
)
UNKNOWN_CONTEXT = re.compile(r"context \S+ does not exist|context was not found")
# The boilerplate that `kubectl exec` and Helm put around an error message.
NOISE = re.compile(
    r"command terminated with exit code \d+|Use --debug flag.*|^(?:[Ee]rror: )(?:(?:UPGRADE|INSTALLATION) FAILED: )?"
    r"(?:execution error at \([^)]*\): )?|^(?:level=|[IWE]\d{4} ).*",
    re.MULTILINE,
)


@dataclass(frozen=True)
class Cluster:
    context: str
    namespace: str

    @property
    def is_lab(self) -> bool:
        """Whether this is the lab, the local test cluster that `quicksand lab up` starts."""
        return self.context == lab.CONTEXT

    def kubectl(self, *args: str) -> list[str]:
        """Return a `kubectl` command line. Raises `StackError` if `kubectl` is missing, or the lab is down."""
        return [*self._program("kubectl"), f"--context={self.context}", f"--namespace={self.namespace}", *args]

    def run(self, *args: str, stdin: str = "", timeout_seconds: float = TIMEOUT_SECONDS) -> str:
        """Run `kubectl`, and return its output. Raises `StackError`."""
        return self._run(self.kubectl(*args), f"kubectl {args[0]}", stdin, timeout_seconds)

    def helm(self, *args: str, stdin: str = "", timeout_seconds: float = 300.0) -> str:
        """Run `helm`, and return its output. Raises `StackError`."""
        command = [*self._program("helm"), f"--kube-context={self.context}", f"--namespace={self.namespace}", *args]
        return self._run(command, f"helm {args[0]}", stdin, timeout_seconds)

    def show(self, *args: str) -> int:
        """Run `kubectl` on this terminal. Returns its exit status."""
        return subprocess.run(self.kubectl(*args), check=False).returncode  # noqa: S603  no shell

    def get(self, *args: str) -> list[Row]:
        """Return the objects that `kubectl get` finds. A missing object is not an error."""
        found = json.loads(self.run("get", *args, "--output=json", "--ignore-not-found", REQUEST_TIMEOUT) or "{}")
        rows: list[Row] = found.get("items", [found] if found else [])
        return rows

    def patch(self, kind: str, name: str, change: Row) -> None:
        self.run("patch", kind, name, "--type=merge", f"--patch={json.dumps(change)}", REQUEST_TIMEOUT)

    def apply(self, document: Row, manager: str = "quicksand") -> None:
        """Apply a document server-side, keeping other managers' fields. Safe for secrets, as it uses stdin."""
        options = ("--server-side", "--force-conflicts", f"--field-manager={manager}")
        self.run("apply", *options, "--filename=-", stdin=json.dumps(document))

    def _program(self, name: str) -> list[str]:
        if self.is_lab:
            if not lab.running():
                raise StackError("the lab is down: start it with quicksand lab up")
            direct = ("env", "NO_PROXY=*", "no_proxy=*")  # bypass any HTTP proxy, which could not reach the lab
            return [*direct, str(lab.program(name)), f"--kubeconfig={lab.KUBECONFIG}"]
        if found := shutil.which(name) or lab.program(name):
            return [str(found)]
        raise StackError(f"there is no {name} command here: install it, and put it on the PATH")

    def _run(self, command: list[str], what: str, stdin: str, timeout_seconds: float) -> str:
        done = programs.run(
            command,
            name=what,
            stdin=stdin,
            env={"HOME": str(Path.home()), **os.environ},  # without HOME, kubectl caches in the cwd
            check=False,
            timeout=timeout_seconds,
            advice=self._advice,
            start_new_session=ignores_ctrl_c(),
        )
        if done.returncode == 0:
            return done.stdout
        if UNKNOWN_CONTEXT.search(done.stderr):
            raise StackError(f"there is no context '{self.context}': name one that kubectl config get-contexts lists")
        if UNREACHABLE.search(done.stderr) and "command terminated" not in done.stderr:
            raise StackError(f"the cluster '{self.context}' does not respond: {self._advice}")
        raise StackError(" ".join(NOISE.sub("", done.stderr).split()) or f"{what} failed without a message")

    @property
    def _advice(self) -> str:
        return "run quicksand lab up" if self.is_lab else f"see kubectl --context {self.context} cluster-info"

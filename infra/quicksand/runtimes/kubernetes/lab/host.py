"""Checks that the host can run the lab (the local Kubernetes test cluster), and runs the host's programs."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError
from quicksand.base.locks import try_lock
from quicksand.base.waiting import attempts
from quicksand.runtimes.kubernetes.lab.layout import HOME

PATH = os.pathsep.join([os.environ.get("PATH", os.defpath), "/usr/local/sbin", "/usr/sbin", "/sbin"])
PACKAGES = {  # Debian's package for each program
    "ip": "iproute2",
    "iptables": "iptables",
    "nsenter": "util-linux",
    "openssl": "openssl",
    "runc": "runc",
    "setsid": "util-linux",
    "unshare": "util-linux",
}
TIMEOUT_SECONDS = 120.0
LOCK_SECONDS = 600.0


def require_root() -> None:
    """Raise `StackError` unless this process runs as root on Linux."""
    if sys.platform != "linux":
        raise StackError("the lab needs Linux: run it in a virtual machine, or use another Kubernetes cluster")
    if os.geteuid() != 0:
        raise StackError("the lab creates namespaces and cgroups, which needs root: run the command with sudo")


def require_programs() -> None:
    """Raise `StackError` naming the programs that the host lacks."""
    if missing := [name for name in PACKAGES if shutil.which(name, path=PATH) is None]:
        packages = " ".join(sorted({PACKAGES[name] for name in missing}))
        raise StackError(f"the lab needs {', '.join(missing)}: apt-get install {packages}")


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Hold the named lock against other processes and threads. Raises `StackError` without root."""
    require_root()
    HOME.mkdir(exist_ok=True)
    for _ in attempts(LOCK_SECONDS):
        with try_lock(HOME / f"{name}.lock") as held:
            if held:
                yield
                return
    raise StackError(f"another command has held {HOME / name}.lock for {LOCK_SECONDS:.0f} s: end it, and try again")


def run(
    *command: str | Path,
    stdin: bytes = b"",
    environment: Mapping[str, str] | None = None,
    timeout_seconds: float = TIMEOUT_SECONDS,
) -> str:
    """Run a command, and return its output. Raises `StackError` with the end of stderr if it fails."""
    name = Path(command[0]).name
    try:
        done = subprocess.run(  # noqa: S603  no shell
            command,
            input=stdin,
            env={**os.environ, "PATH": PATH} if environment is None else environment,
            capture_output=True,
            check=False,
            timeout=timeout_seconds,
        )
    except subprocess.TimeoutExpired:
        raise StackError(f"{name} did not finish within {timeout_seconds:.0f} s: try again") from None
    except OSError as error:
        raise StackError(f"the lab cannot run {name}: {error.strerror}") from None
    if done.returncode != 0:
        lines = done.stderr.decode(errors="replace").strip().splitlines() or [f"exit status {done.returncode}"]
        raise StackError(f"{name} failed: {'; '.join(lines[-2:])}")
    return done.stdout.decode()


def hard_link(source: Path, target: Path) -> None:
    """Copy a file, or a directory's contents, as hard links. Raises `StackError` across file systems."""
    run("unshare", "--mount", KIT / "infra" / "kubernetes" / "lab" / "link", source, target)


def quiet(_message: str) -> None:
    """Discard a progress message. This is the default for the `report` parameters in this package."""

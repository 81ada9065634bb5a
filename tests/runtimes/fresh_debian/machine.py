"""A machine that has nothing but Debian's essential packages and what the README asks for.

Its root file system is a tmpfs in mount, PID and IPC namespaces that end with the test, even if that is killed. So no
process and no mount is left, and no tree has to be deleted. It shares this machine's network, and has its Debian
mirror, proxies, name resolution and CA certificates. Commands run as an ordinary user with sudo, or as root.
"""

import os
import re
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from outside import conda
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.runtimes.native import free_base

PREREQUISITES = ("curl", "git", "make")
PYTHON = "3.15.1"
KEEP = "BARE_KEEP"  # a directory: the root file systems are made in it, and stay there
CERTIFICATES = "/etc/host-certificates.pem"
NETWORK_VARIABLES = re.compile(r"(https?|no)_proxy|PIP_INDEX_URL|PIP_DEFAULT_TIMEOUT", re.IGNORECASE)
NETWORK_OF_APT = re.compile(r"^Acquire::(?:https?::Proxy|Check-Valid-Until|Check-Date) .*$", re.MULTILINE)
NAMESPACES = ("unshare", "--mount", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc")
# Process 1 reaps orphans until its input ends. The kernel then kills all others, and the mounts go with the last one.
INIT = 'set -e; mount "$@"; echo mounted; cat > /dev/null; exit'
MOUNTS = """
    mount -t proc proc proc
    mount -t sysfs -o ro sysfs sys
    mount -t tmpfs shm dev/shm
    mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
"""
ADD_USER = """
    useradd --user-group --create-home --home-dir "$2" "$1"
    printf '%s\\n' 'Defaults !fqdn, env_keep += "*_proxy"' "$1 ALL=(root) NOPASSWD: ALL" > "/etc/sudoers.d/$1"
"""


class Account(NamedTuple):
    name: str
    home: str
    path: str  # Debian's default


ROOT = Account("root", "/root", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")
USER = Account("zoe", "/home/Zoë Łoś", "/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games")


class Machine:
    """`port` is the edge's: 8080 may be taken on the network that it shares."""

    def __init__(self, root: Path, namespaces: int, account: Account) -> None:
        self.port = free_base()
        self.clone = f"{account.home}/quicksand"
        self._root, self._account = root, account
        own = f"/proc/{namespaces}/ns"
        self._enter = ("nsenter", f"--mount={own}/mnt", f"--ipc={own}/ipc", f"--pid={own}/pid_for_children")

    def types(self, command: str) -> str:
        """Run a line in a shell in the clone. Returns its output and its errors; fails unless its status is 0."""
        variables = {name: value for name, value in os.environ.items() if NETWORK_VARIABLES.fullmatch(name)}
        user, home, path = self._account
        variables |= {"PATH": ROOT.path, "HOME": home, "USER": user, "BASE_PORT": str(self.port)}
        variables |= dict.fromkeys(("PIP_CERT", "SSL_CERT_FILE"), CERTIFICATES)
        line = command.replace("localhost:8080", f"localhost:{self.port}")
        login = ("setpriv", f"--reuid={user}", f"--regid={user}", "--init-groups")
        shell = ("env", f"--chdir={self.clone}", f"PATH={path}", "bash", "-c", line)
        return _run(*self._enter, "chroot", self._root, *login, *shell, variables=variables)

    def install(self, release: str) -> None:
        """Debian, and a clone of what is committed here."""
        root = self._root
        sources = _run(INFRA / "offline" / "debian", "sources", release).splitlines()
        options = [f"--aptopt={line}" for line in NETWORK_OF_APT.findall(_run("apt-config", "dump"))]
        options += ["--variant=apt", f"--include={','.join(PREREQUISITES)}"]
        options += [] if self._account == ROOT else ["--include=sudo,passwd"]  # Debian 13 lacks useradd otherwise
        _run(*self._enter, "mmdebstrap", *options, release, root, *sources)
        for source, target in (("/etc/hosts", "/etc/hosts"), (_certificates(), CERTIFICATES)):
            _run(*self._enter, "install", "--mode=0644", source, f"{root}{target}")
        _run(*self._enter, "env", f"--chdir={root}", "sh", "-ec", MOUNTS)
        user, home, _ = self._account
        if self._account != ROOT:
            _run(*self._enter, "chroot", root, "sh", "-ec", ADD_USER, "sh", user, home)
        python = f"{home}/.python"  # Debian 12 and 13 have only older ones, and uv installs into the home, too
        _run(*self._enter, "cp", "--archive", conda.program("python", PYTHON).parents[1], f"{root}{python}")
        _run(*self._enter, "ln", "--symbolic", f"{python}/bin/python3.15", f"{root}/usr/local/bin")
        _run(*self._enter, "git", "clone", "--quiet", "--no-local", CHECKOUT, f"{root}{self.clone}")
        _run(*self._enter, "chroot", root, "chown", "--recursive", f"{user}:", home)


@contextmanager
def bare_machine(release: str, account: Account = USER) -> Iterator[Machine]:
    """With this release of Debian, by its code name."""
    assert os.geteuid() == 0, "namespaces and chroot need root: run these tests with sudo"
    if not shutil.which("mmdebstrap"):
        _run(INFRA / "native" / "install-packages", "mmdebstrap")
    keep = os.environ.get(KEEP)
    root = Path(tempfile.mkdtemp(prefix=f"quicksand-{release}-", dir=keep)).resolve()
    root.chmod(0o755)
    mount = ("--bind", root, root) if keep else ("-t", "tmpfs", "-o", "mode=0755", "root", root)
    command = [*NAMESPACES, "bash", "-c", INIT, "init", *mount]
    try:
        with subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, start_new_session=True
        ) as init:
            assert init.stdout is not None
            assert init.stdout.readline() == "mounted\n", "this machine allows no namespaces or no mounts"
            machine = Machine(root, init.pid, account)
            machine.install(release)
            yield machine
    finally:
        if not keep:
            root.rmdir()  # the mount point, which has always been empty outside the namespace


def _certificates() -> str:
    return ssl.get_default_verify_paths().cafile or "/etc/ssl/certs/ca-certificates.crt"


def _run(*command: str | Path, variables: dict[str, str] | None = None) -> str:
    # A file, because the end of a pipe would be waited for as long as a daemon holds it.
    with tempfile.TemporaryFile("w+", errors="replace") as file:
        done = subprocess.run(command, env=variables, stdin=subprocess.DEVNULL, stdout=file, stderr=file, check=False)
        file.seek(0)
        output = file.read()
    assert done.returncode == 0, f"{' '.join(map(str, command))} ended with status {done.returncode}:\n{output}"
    return output

"""A user's host: an empty Docker engine and a fresh clone, in namespaces where Docker Hub's names lead to `Hub`."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from outside.certificates import Authority
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST
from quicksand.base.waiting import until
from quicksand.runtimes.docker.building import SYSTEM_BUNDLE
from slow_registry.hub import HOST_NAME, Hub

# Every name of Docker Hub, so that no request for it leaves the machine, also after an error.
HOSTS = f"{HOST} localhost {HOST_NAME} docker.io index.docker.io auth.docker.io registry.hub.docker.com\n"
WITH_PYTEST = ("setpriv", "--pdeathsig=KILL")  # a killed test run leaves no host running
NAMESPACES = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")
# The shell stays process 1, and reaps the daemons of a native stack or of the Swarm lab.
BOOT = """
    mount --bind "$0/hosts" /etc/hosts
    mount --bind "$0/resolv.conf" /etc/resolv.conf
    mount -t tmpfs tmpfs /run
    for state in quicksand quicksand-swarm; do
        mkdir -p "$0/$state" /var/lib/$state
        mount --bind "$0/$state" /var/lib/$state
    done
    ip link set lo up
    mkdir "$0/data"
    [ -z "$DISK" ] || mount -t tmpfs -o "size=$DISK" tmpfs "$0/data"
    dockerd --data-root "$0/data" --config-file "$0/daemon.json" --log-level warn > "$0/log" 2>&1 &
    wait
"""
LISTEN = f"""
import socket
listener = socket.create_server(("{HOST}", 443), backlog=128)
socket.send_fds(socket.socket(fileno=0), [b"."], [listener.fileno()])
"""
KEPT = ("PATH", "HOME", "LANG", "PIP_", "UV_", "SSL_CERT_", "REQUESTS_CA_", "DOCKER_CONFIG")


@dataclass
class Host:
    """Runs shell commands in `clone`. No variable names an image, a stack or a port."""

    directory: Path
    pid: int
    hub: Hub = None

    @property
    def clone(self):
        return self.directory / "clone"

    @property
    def entering(self):
        return ["nsenter", f"--target={self.pid}", "--net", "--mount", "--pid"]

    @contextmanager
    def start(self, command, **options):
        """Yield the command's process. After a failure or a timeout, the block does not wait for it."""
        variables = {name: value for name, value in os.environ.items() if name.startswith(KEPT)}
        variables["BUILD_CA"] = str(self.clone / ".build-secrets/ca")  # as the manual says for a proxy
        script = f'cd "$0" && PATH=$0/.venv/bin:$PATH && {command}'
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        # A suite that runs in the background would pass on an ignored SIGINT.
        argv = ["env", "--default-signal=INT", *self.entering, "bash", "-c", script, self.clone]
        with subprocess.Popen(argv, env=variables, text=True, **streams, **options) as process:
            try:
                yield process
            finally:
                process.kill()

    def run(self, command, *, status=0):
        """Return the command's output. Fails if its exit status is not `status`."""
        with self.start(command) as process:
            output = process.communicate()[0]
        print(f"$ {command}\n{output}")
        assert process.returncode == status, output[-4000:]
        return output

    def requests_of(self, command):
        """Return the requests that the registry gets during the command."""
        before = len(self.hub.requests)
        self.run(command)
        return self.hub.requests[before:]


@contextmanager
def new_host(registry_port, engine, *, disk=""):
    """Yield a `Host`. `engine` is a directory with unpacked Debian packages, or None for the installed engine."""
    with ExitStack() as cleanup:
        directory = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp")))
        directory.chmod(0o755)  # the native runtime's servers run as other users
        authority = Authority(directory)
        (directory / "hosts").write_text(HOSTS)
        (directory / "resolv.conf").write_text("nameserver 10.0.2.3\n")  # that of slirp4netns
        (directory / "daemon.json").write_text('{"features": {"containerd-snapshotter": true}}' if engine else "{}")
        path = f"{engine}/usr/bin:{engine}/usr/sbin:" * bool(engine) + "/usr/sbin:/usr/bin:/sbin:/bin"
        variables = {"PATH": path, "SSL_CERT_FILE": str(authority.file), "DISK": disk}
        boot = [*WITH_PYTEST, *NAMESPACES, "sh", "-ec", BOOT, directory]
        outer = cleanup.enter_context(subprocess.Popen(boot, env=variables))
        children = Path(f"/proc/{outer.pid}/task/{outer.pid}/children")
        cleanup.callback(outer.kill)
        assert until(children.read_text, 60)
        host = Host(directory, int(children.read_text()))
        cleanup.callback(_power_off, host, outer)
        # Builds download packages. A userspace network gives them a route without changing this machine's firewall.
        network = ["slirp4netns", "--configure", "--mtu=65520", "--disable-host-loopback", str(host.pid), "tap0"]
        cleanup.callback(cleanup.enter_context(subprocess.Popen(network, stdout=subprocess.DEVNULL)).kill)
        _clone(host)
        assert until(lambda: _engine_responds(host), 120), (directory / "log").read_text()
        host.hub = Hub(_listener(host), registry_port, authority.issue(host_name=HOST_NAME).serving())
        cleanup.callback(host.hub.stop)
        yield host


def _power_off(host, outer):
    """Kill process 1, and with it all of the host's processes. `unshare` exits once they are gone."""
    os.kill(host.pid, signal.SIGKILL)
    outer.wait()


def _clone(host):
    subprocess.run(["git", "clone", "--quiet", CHECKOUT, host.clone], check=True, umask=0o022)
    (host.clone / ".build-secrets").mkdir()
    shutil.copyfile(os.environ.get("PIP_CERT") or SYSTEM_BUNDLE, host.clone / ".build-secrets/ca")


def _engine_responds(host):
    if not Path(f"/proc/{host.pid}/root{host.directory}/data").exists():  # /run may still be this machine's
        return False
    return subprocess.run([*host.entering, "docker", "info"], capture_output=True, check=False).returncode == 0


def _listener(host):
    """Return a socket that listens on port 443 of the host's own loopback."""
    ours, theirs = socket.socketpair()
    with ours, theirs:
        subprocess.run([*host.entering, sys.executable, "-c", LISTEN], stdin=theirs, check=True)
        return socket.socket(fileno=socket.recv_fds(ours, 1, 1)[1][0])

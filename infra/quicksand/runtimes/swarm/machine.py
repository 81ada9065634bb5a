"""One machine of the Swarm lab (the local test cluster): a Docker engine in its own Linux namespaces."""

import os
import shutil
import signal
import subprocess
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from quicksand.base.checkout import INFRA
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.stack import StackError

HOME = Path("/var/lib/quicksand-swarm")
NETWORK = "10.97.0"
HOST_ADDRESS = f"{NETWORK}.254"  # the real host's address on the lab's network
PROGRAM = INFRA / "swarm" / "lab" / "machine"
SEED = INFRA / "swarm" / "lab" / "seed"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
CGROUPS = Path("/sys/fs/cgroup")
RECORD_PID = 'echo $$ > "$0/pid"; exec "$@"'  # the pid goes into a file, because the machine outlives this process
START_SECONDS = 60.0
STOP_SECONDS = 60.0


@dataclass(frozen=True)
class Machine:
    """A simulated host: `node-1`, `node-2` or `node-3`."""

    number: int

    @property
    def name(self) -> str:
        return f"node-{self.number}"

    @property
    def address(self) -> str:
        return f"{NETWORK}.{self.number}"

    @property
    def directory(self) -> Path:
        """The directory with the engine's images, volumes, socket and log."""
        return HOME / self.name

    @property
    def _data(self) -> Path:
        return self.directory / "data"

    @property
    def namespace(self) -> Path:
        """The file of the machine's network namespace."""
        return Path("/run/netns") / f"quicksand-{self.name}"

    @property
    def docker(self) -> Callable[..., str]:
        """`docker.run` for this machine's engine."""
        return partial(docker.run, *self.engine)

    @property
    def engine(self) -> list[str]:
        """The options of `docker` that select this machine's engine."""
        return ["--host", f"unix://{self.directory}/docker.sock"]

    @property
    def runs(self) -> bool:
        return bool(self._init_pid())

    @property
    def responds(self) -> bool:
        with suppress(StackError):
            return bool(self.docker("version", "--format", "{{.Server.Version}}"))
        return False

    def start(self) -> None:
        """Start the machine, and wait until its engine responds."""
        if self.runs:
            return
        self.directory.mkdir(parents=True, exist_ok=True)
        if not self._data.exists():
            self._seed()
        separate = ["--pid", "--fork", "--kill-child", "--mount-proc", "--uts", "--mount"]
        program = [str(PROGRAM), self.name, str(self.directory), HOST_ADDRESS]
        inside = ["nsenter", f"--net={self.namespace}", "unshare", *separate, *program]
        with (self.directory / "log").open("ab") as log:
            subprocess.run(  # noqa: S603  the script is a constant
                ["setsid", "--fork", "sh", "-c", RECORD_PID, str(self.directory), *inside],  # noqa: S607  the system's program
                env={"PATH": PATH},  # omit proxy variables, because the lab has no route out
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                check=True,
            )
        if not until(lambda: self.responds, START_SECONDS):
            raise StackError(f"the engine of {self.name} did not come up: see {self.directory / 'log'}")

    def _seed(self) -> None:
        """Fill the machine's image store from the host's engine.

        If that fails, the deployment copies the images later.
        """
        store = docker.run("info", "--format", "{{.DockerRootDir}}").strip()
        done = subprocess.run(["unshare", "--mount", SEED, store, self._data], capture_output=True, check=False)  # noqa: S603, S607  the system's program
        if done.returncode:
            shutil.rmtree(f"{self._data}.new", ignore_errors=True)

    def stop(self) -> None:
        """Stop the engine and its containers gracefully."""
        if pid := self._init_pid():
            os.kill(pid, signal.SIGTERM)
            if not until(lambda: not self.runs, STOP_SECONDS):
                self.kill()

    def kill(self) -> None:
        """Simulate a power failure: kill the engine and all containers at once."""
        if pid := self._init_pid():
            os.kill(pid, signal.SIGKILL)
            if not until(lambda: not self.runs, STOP_SECONDS):
                raise StackError(f"process {pid} of {self.name} does not exit")

    def forget(self) -> None:
        """Delete the machine's images and volumes."""
        shutil.rmtree(self.directory, ignore_errors=True)

    def sweep(self) -> None:
        """Remove the control groups that a killed engine has left."""
        for group in sorted(CGROUPS.glob(f"**/quicksand-{self.name}/**/"), reverse=True):
            with suppress(OSError):
                group.rmdir()

    def _init_pid(self) -> int:
        """Return the host pid of the machine's process 1, or 0 if the machine is off."""
        with suppress(OSError, ValueError):
            outside = int((self.directory / "pid").read_text())
            if str(self.directory) in Path(f"/proc/{outside}/cmdline").read_text():
                children = Path(f"/proc/{outside}/task/{outside}/children").read_text().split()
                return int(children[0]) if children else 0  # there is no child while the machine starts or exits
        return 0

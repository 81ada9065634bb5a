"""Runs an additional instance of a service, without traffic from the edge. `quicksand down` removes the instance."""

from collections.abc import Mapping
from contextlib import suppress

from quicksand.base.ports import HOST
from quicksand.runtimes import docker
from quicksand.stack import StackError

STOP_SECONDS = 15


class Extra:
    """A one-off container of a service. `ports` maps host ports to container ports."""

    def __init__(
        self, service: str, ports: Mapping[int, int], settings: Mapping[str, str], environment: Mapping[str, str]
    ) -> None:
        publish = [arg for port, inside in ports.items() for arg in ("--publish", f"{HOST}:{port}:{inside}")]
        variables = [arg for name, value in settings.items() for arg in ("--env", f"{name}={value}")]
        command = ["compose", "run", "--detach", "--rm", "--no-deps", *publish, *variables, service]
        self._id = docker.run(*command, environment=environment).split()[-1]
        self.log = f"docker logs {self._id[:12]}"

    def runs(self) -> bool:
        try:
            return docker.run("inspect", "--format", "{{.State.Running}}", self._id).strip() == "true"
        except StackError:
            return False

    def stop(self) -> None:
        """Send SIGTERM, without waiting for the container to exit."""
        with suppress(StackError):
            docker.run("kill", "--signal", "TERM", self._id)

    def end(self) -> None:
        """Send SIGTERM and wait for the container to exit. Send SIGKILL after `STOP_SECONDS`."""
        with suppress(StackError):  # the container may already have exited and been removed
            docker.run("stop", "--time", str(STOP_SECONDS), self._id)

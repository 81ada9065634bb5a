"""Runs an additional instance of a service. `down` finds and stops it by a marker variable in its environment."""

import subprocess
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from quicksand.base.checkout import PYTHON

STOP_SECONDS = 15.0


class Extra:
    """An instance that runs as a child of this process, outside of supervisord."""

    def __init__(self, service: str, environment: Mapping[str, str], log: Path) -> None:
        self.log = str(log)
        with log.open("wb") as output:
            # A separate session keeps Ctrl-C from reaching the child, so that the caller decides when the child stops.
            self._process = subprocess.Popen(  # noqa: S603  our own program
                [PYTHON, "-m", "chassis", "serve", service],
                env=environment,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )

    def runs(self) -> bool:
        return self._process.poll() is None

    def stop(self) -> None:
        """Send SIGTERM, without waiting for the exit."""
        self._process.terminate()

    def end(self) -> None:
        """Send SIGTERM, and SIGKILL after a timeout."""
        self.stop()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(STOP_SECONDS)
        self._process.kill()
        self._process.wait()

"""A release's services, taken from git: as that release ran them, or with today's chassis."""

import json
import os
import subprocess
from pathlib import Path

from quicksand.base.checkout import PYTHON
from quicksand.runtimes.native import NativeStack, jobs, passwords, postgres
from repo_tools.compatibility import release


class Release:
    """The files of a release, in this directory. Raises `StackError` if the clone does not have it."""

    def __init__(self, directory: Path, commit: str) -> None:
        self.directory, self.commit = directory, commit
        release.unpack(commit, directory)

    def code(self, *packages: str) -> str:
        """A PYTHONPATH with these packages of the release. All others are today's."""
        return os.pathsep.join(str(self.directory / "services" / package) for package in packages)

    def variables(self, stack: NativeStack, component: str) -> dict[str, str]:
        """What the release starts an instance with, as its own command says."""
        own = os.pathsep.join(str(self.directory / part) for part in ("infra", "loadtest", "services/chassis"))
        said = subprocess.run(
            [PYTHON, "-m", "quicksand.ops.lifecycle", "env", component, "--json", "--stack", stack.name],
            env={**os.environ, "PYTHONPATH": own, "RUNTIME": "native"},
            stdout=subprocess.PIPE,
            check=True,
        )
        variables: dict[str, str] = json.loads(said.stdout)
        return variables

    def migrate(self, stack: NativeStack, service: str) -> None:
        """Run the release's own job on today's database, as whoever goes back to it does."""
        secrets = passwords.directory(stack.layout, f"migrate-{service}")
        variables = {
            "QS_DATABASE_HOSTS": postgres.hosts(stack.plan),
            "QS_SECRETS_DIR": str(secrets),
            "PYTHONPATH": self.code("chassis", service),
        }
        jobs.run(stack.layout, f"migrate-back-{service}", [PYTHON, "-m", "chassis", "migrate", service], env=variables)

"""Updates a project's environment and generated files to this version. `init` and `upgrade` of any version run it."""

import subprocess
import sys

from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.cli import environment
from quicksand.dev.project import dependencies
from quicksand.dev.scaffold.copies import origins


def main() -> None:
    with dependencies.restoring_locks():
        dependencies.lock(at_least_tested=True)
        environment.make("dev")
        print("generating the project's files", file=sys.stderr, flush=True)
        command = [str(PYTHON), "-E", "-P", "-m", "quicksand", "generate"]
        if status := subprocess.run(command, cwd=CHECKOUT, check=False).returncode:  # noqa: S603  our own command
            sys.exit(status)
    for line in origins.missing_corrections(CHECKOUT):
        print(line, file=sys.stderr)


if __name__ == "__main__":
    assert KIT != CHECKOUT
    try:
        main()
    except StackError as error:
        sys.exit(str(error))

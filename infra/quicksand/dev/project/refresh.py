"""Brings a project's environment and generated files to this version. `init` and `upgrade` of any version run it."""

import subprocess
import sys

from launcher import write
from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.cli import environment
from quicksand.dev.project import requirements


def main() -> None:
    # This version's libraries come first: locking and generating need them.
    for name in requirements.COMMON:
        write(CHECKOUT / name, requirements.extended(name).encode())
    environment.make("dev")
    command = "lock" if any(map(requirements.own, requirements.services())) else "generate"
    print("generating the project's files", file=sys.stderr, flush=True)
    sys.exit(subprocess.run([PYTHON, "-E", "-P", "-m", "quicksand", command], cwd=CHECKOUT, check=False).returncode)  # noqa: S603  our own command


if __name__ == "__main__":
    assert KIT != CHECKOUT
    try:
        main()
    except StackError as error:
        sys.exit(str(error))

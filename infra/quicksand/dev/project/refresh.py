"""Updates a project's environment and generated files to this version of Quicksand.

`quicksand init` and `quicksand upgrade` run this module from the version that they have just pinned.
"""

import os
import shutil
import subprocess
import sys

if sys.version_info < (3, 15):  # noqa: UP036  an earlier `quicksand upgrade` runs this module with its own Python
    if not (_newer := shutil.which("python3.15")):
        sys.exit("this version of Quicksand needs Python 3.15: install it, so that python3.15 is on the PATH")
    os.execv(_newer, [_newer, *sys.orig_argv[1:]])  # noqa: S606  needs no shell

from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.cli import environment
from quicksand.dev.project import dependencies
from quicksand.dev.scaffold.engines import copies


def main() -> None:
    with dependencies.restoring_locks(), environment.restoring_older():
        dependencies.lock(at_least_tested=True)
        environment.make("dev")
        print("generating the project's files", file=sys.stderr, flush=True)
        command = [str(PYTHON), "-E", "-P", "-m", "quicksand", "generate"]
        if status := subprocess.run(command, cwd=CHECKOUT, check=False).returncode:  # noqa: S603  our own command
            sys.exit(status)
    for warning in copies.warnings(CHECKOUT):
        print(warning, file=sys.stderr)


if __name__ == "__main__":
    assert KIT != CHECKOUT  # this runs in a project, never in Quicksand's own repository
    try:
        main()
    except StackError as error:
        sys.exit(str(error))

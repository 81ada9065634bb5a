"""`quicksand lock`: lock the dependencies that the services list in their `pyproject.toml`, then generate."""

import subprocess
import sys

from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.parser import Parser
from quicksand.cli import environment
from quicksand.dev.project import dependencies


def main() -> None:
    parser = Parser(description=__doc__)
    parser.add_argument("--upgrade", action="store_true", help="upgrade to the newest versions")
    parser.add_argument(
        "--upgrade-package", action="append", default=[], metavar="NAME", help="upgrade one library; repeatable"
    )
    arguments = parser.parse_args()
    options = (
        ["--upgrade"] if arguments.upgrade else [f"--upgrade-package={each}" for each in arguments.upgrade_package]
    )
    if KIT == CHECKOUT:  # Quicksand's own repository has a script for this
        environment.make("dev")
        sys.exit(subprocess.run([KIT / "infra" / "native" / "lock", *options], check=False).returncode)  # noqa: S603  our own script
    with dependencies.restoring_locks():
        dependencies.lock(options)
    # Generate through the `quicksand` command, which first installs the new libraries: generators import the services.
    sys.exit(subprocess.run([PYTHON, "-P", "-m", "quicksand", "generate"], check=False).returncode)  # noqa: S603  our own command


if __name__ == "__main__":
    main()

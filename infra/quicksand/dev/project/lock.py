"""`quicksand lock`: lock the dependencies that the services list in their `pyproject.toml`, then generate."""

import subprocess
import sys

from launcher import write
from quicksand.base import toml_file, workspace
from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.project import PROJECT
from quicksand.cli import environment
from quicksand.dev.project import dependencies, members, requirements

TEMPLATE = KIT / "infra/templates/project/pyproject.toml.in"


def main() -> None:
    parser = Parser(description=__doc__)
    parser.add_argument("--upgrade", action="store_true", help="upgrade to the newest versions")
    parser.add_argument(
        "--upgrade-package", action="append", default=[], metavar="NAME", help="upgrade one library; repeatable"
    )
    parser.add_argument("--workspace", action="store_true", help="turn an older project into a uv workspace")
    arguments = parser.parse_args()
    options = (
        ["--upgrade"] if arguments.upgrade else [f"--upgrade-package={each}" for each in arguments.upgrade_package]
    )
    if KIT == CHECKOUT:  # Quicksand's own repository has a script for this
        if arguments.workspace:
            raise StackError("--workspace is for a project of quicksand init: leave it out in a clone of Quicksand")
        environment.make("dev")
        sys.exit(subprocess.run([KIT / "infra" / "native" / "lock", *options], check=False).returncode)  # noqa: S603  our own script
    with dependencies.restoring_locks():
        if converting := arguments.workspace and not workspace.exists():
            _declare_workspace()
        dependencies.lock(options)
        for file in requirements.paths() if converting else ():
            file.unlink(missing_ok=True)
    # Generate through the `quicksand` command, which first installs the new libraries: generators import the services.
    sys.exit(subprocess.run([PYTHON, "-P", "-m", "quicksand", "generate"], check=False).returncode)  # noqa: S603  our own command


def _declare_workspace() -> None:
    """Prepend the workspace tables to the user's pyproject.toml, with every package of the project as a member."""
    own = toml_file.load(workspace.ROOT)
    if {"project", "dependency-groups"} & own.keys() or {"workspace", "sources"} & {*own.get("tool", {}).get("uv", ())}:
        raise StackError(
            f"pyproject.toml declares a project already: merge the tables of {TEMPLATE} into it, and run quicksand lock"
        )
    tables = TEMPLATE.read_text().partition("\n[tool.ruff]")[0].replace("{{ name }}", PROJECT.name)
    for name, folder in members.shared().items():
        tables += f"{name} = {{ workspace = true }}\n"
        if folder.parent not in (CHECKOUT / "services", CHECKOUT / "packages"):
            tables = tables.replace("members = [", f'members = ["{folder.relative_to(CHECKOUT).as_posix()}", ')
    write(workspace.ROOT, f"{tables}\n{workspace.content(workspace.ROOT)}".encode())
    workspace.LOCK.unlink(missing_ok=True)  # an earlier `uv sync` may have left an empty uv.lock


if __name__ == "__main__":
    main()

"""`python -m quicksand.dev.scaffold.repository NAME DIRECTORY CHASSIS`: write one service as a repository of its own.

Run it in a copy of the checkout that declares only the service NAME, so that the generated files cover no other.
The Compose files are Quicksand's, without the components that NAME does not need. CHASSIS is pip's URL for the chassis.
"""

import json
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from importlib import import_module
from importlib.metadata import requires
from pathlib import Path

import copier
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from quicksand.base.checkout import CHECKOUT, version
from quicksand.base.compose_files import ROOT
from quicksand.dev.generate import services
from quicksand.dev.scaffold import contract_source, dependency, documents, pruned, sources
from quicksand.topology.files import dump_definitions, read_definitions

TEMPLATE = CHECKOUT / "infra" / "templates" / "repository"
COPIED = (
    *(".dockerignore", ".editorconfig", ".gitattributes", ".gitignore", "LICENSE", "services/Dockerfile"),
    "services/simulator",
    *("infra/compose", "infra/etcd", "infra/postgres", "infra/rabbitmq", "infra/redis"),
    *("infra/quicksand/archive", "infra/quicksand/failover", "infra/quicksand/topology"),
    *("infra/quicksand/base/secret_files.py", "infra/quicksand/runtimes/compose/prepare.py"),
)
TESTING = ("hypothesis", "pytest", "pytest-asyncio")
ENTRY = re.compile(r"^(([a-z0-9][a-z0-9.-]*)(?:\[[^]]*\])?==.*\n(?: .*\n)*)", re.MULTILINE)


def main() -> None:
    """Copy the service and its infrastructure, generate its files, and add those of the repository template."""
    name, out, chassis = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
    simulators = [one.name for one in sources.simulators_of(CHECKOUT / "services" / name)]
    for place in (*COPIED, *(f"services/{each}" for each in (name, *simulators))):
        copy(CHECKOUT / place, out / place, tests=place == f"services/{name}")
    complete_contract(name, out)
    definitions = pruned.topology(read_definitions(), name)
    files = services.files()
    for path, text in files.items():
        if path.startswith("infra/") and (out / path).parent.is_dir():
            (out / path).write_text(text)
    pruned.write_compose(files, name, out)
    generated = {out / path for path in files}
    for stale in {file for pattern in services.PATTERNS for file in out.glob(pattern)} - generated:
        stale.unlink()
    (out / "infra" / "rabbitmq" / "definitions.json").write_text(dump_definitions(definitions))
    (out / "requirements-test.txt").write_text("".join(locked(name)))
    dependency.depend(out, chassis)
    for path, document in documents.files(name).items():
        (out / path).parent.mkdir(exist_ok=True)
        (out / path).write_text(json.dumps(document, indent=2) + "\n")
    include_tools(out / ROOT)
    answers = {
        "name": name,
        "simulators": simulators,
        "consumes": documents.consumed(name),
        "shown_at": documents.shown_at(name),
        "first_steps": documents.first_steps(name),
        "chassis": chassis,
        "version": version(),
    }
    copier.run_copy(str(TEMPLATE), out, data=answers, defaults=True, quiet=True, overwrite=True)
    for page in out.rglob("*.md"):
        page.write_text(without_dead_links(page))


def complete_contract(name: str, out: Path) -> None:
    """Write into the contract what the project's docs/contracts.json says, because that file stays behind."""
    file = out / "services" / name / name / "events.py"
    contract = import_module(f"{name}.events").CONTRACT
    file.write_text(contract_source.standalone(file.read_text(encoding="utf-8"), contract), encoding="utf-8")
    for step in (("check", "--fix-only", "--select=I"), ("format",)):
        subprocess.run([sys.executable, "-m", "ruff", *step, "--quiet", file], cwd=CHECKOUT, check=True)  # noqa: S603  no shell


def include_tools(compose: Path) -> None:
    """Make the Compose file include the tools.yml that the repository template supplies."""
    before, jobs, after = compose.read_text().partition("      - infra/compose/jobs.yml")
    assert jobs
    compose.write_text(f"{before}      - infra/compose/tools.yml       # a token, and a sample event\n{jobs}{after}")


def copy(source: Path, target: Path, *, tests: bool) -> None:
    """Copy a file or a folder, without the subfolders `checks`, `*_ops` and (unless `tests`) `tests`.

    Most of the code in those subfolders needs several services.
    """
    if source.is_file():
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, target)
    else:
        without = ["checks", *(each.name for each in source.glob("*_ops")), *([] if tests else ["tests"])]
        for name, file in sources.files(source, *without).items():
            copy(file, target / name, tests=tests)


def without_dead_links(page: Path) -> str:
    """Return the page with each link to a file that was not copied replaced by its text."""
    return sources.relinked(page.read_text(), lambda path: path if (page.parent / path).exists() else None)


def locked(name: str) -> Iterator[str]:
    """Yield the hashed requirements that the tests need, except those that the service's own lock file has."""
    existing = set(entries(CHECKOUT / "services" / name / "requirements.txt"))
    wanted = set().union(*map(installed, TESTING)) - existing
    yield from (text for each, text in entries(CHECKOUT / "requirements-dev.txt").items() if each in wanted)


def entries(file: Path) -> dict[str, str]:
    """A lock's entries, by package."""
    return {canonicalize_name(package): text for text, package in ENTRY.findall(file.read_text())}


def installed(package: str) -> set[str]:
    """Return the names of an installed package and of all its direct and indirect requirements."""
    required = (Requirement(line) for line in requires(package) or [])
    names = {
        canonicalize_name(each.name) for each in required if not each.marker or each.marker.evaluate({"extra": ""})
    }
    return {canonicalize_name(package)}.union(*map(installed, names))


if __name__ == "__main__":
    main()

"""`quicksand generate`: write every file that is generated and committed; `--check` only compares.

Each generator is a module, listed in `GENERATORS` or provided by the project as `generated`. Its `files()` returns the
content of each file by path. Other files that match its `PATTERNS` are stale, and are deleted. During a merge, the
command also resolves conflicts in generated text, and separates services that have the same ports.
"""

import difflib
import gc
import os
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from types import ModuleType

from chassis.contracts.snapshot import FILE
from launcher import write
from quicksand.base import extras
from quicksand.base.checkout import CHECKOUT, KIT, VENV, version
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.project import PROJECT
from quicksand.dev.generate import conflicts, merged_ports
from quicksand.dev.project import dependencies
from quicksand.dev.project import files as project_files

COMMAND = "quicksand generate"
ACCEPT = "allow a breaking change of this event, effect or timer; repeatable"
WITH = "from now on, also write these files; repeatable"
SHOWN_LINES = 20
WARNINGS = VENV / "generate-warnings.txt"
GENERATORS = (
    "quicksand.dev.generate.contracts",
    "quicksand.dev.generate.env",
    "quicksand.dev.generate.openapi",
    "quicksand.dev.generate.overlays",
    "quicksand.dev.generate.redis",
    "quicksand.dev.generate.reference.generated",
    "quicksand.dev.generate.services",
    "quicksand.dev.generate.swarm",
    "quicksand.observe.generated",
    "quicksand.topology.generated",
)


def main() -> None:
    """Write the files, or with `--check` exit with status 1 if a file is out of date.

    Modules that read the services' manifests are imported late. Importing them fails while two services have the same
    ports, which this command must first correct after a merge.
    """
    parser = Parser(prog="quicksand generate", description=__doc__)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--check", action="store_true", help="only report the files that are out of date")
    mode.add_argument("--accept", action="append", default=[], metavar="NAME", help=ACCEPT)
    parser.add_argument("--with", action="append", default=[], dest="extras", choices=extras.PATHS, help=WITH)
    arguments = parser.parse_args()
    if arguments.check and arguments.extras:
        parser.error("--with changes quicksand.toml: leave out --check")
    if arguments.check:
        _check()
        return
    conflicts.resolve(CHECKOUT)
    for name, offset in merged_ports.separate(CHECKOUT).items():
        print(f"services/{name}/service.toml now has port_offset = {offset}: an earlier service has its former ports")
    for name in arguments.extras:
        extras.add(name)
    try:
        dependencies.update()
        warnings = _check_contracts(arguments.accept)
        _renew_topology()
        files, stale = generated()
    except Exception as error:
        _note_conflicts(error)
        raise
    for path, content in files.items():
        _update(path, content)
    for path in stale:
        path.unlink()
        with suppress(OSError):  # keep a directory that has other files
            os.removedirs(path.parent)
    if names := _conflicts():
        raise StackError(f"the merge has left conflicts in {names}: resolve those in your own text, then run {COMMAND}")
    from quicksand.dev.generate import limits  # noqa: PLC0415  see the docstring

    _print_new([*warnings, *(f"warning: {each}" for each in (*limits.of_checkout(), *dependencies.warnings()))])
    for problem in _branched_migrations():
        print(f"warning: {problem}")


def _print_new(warnings: list[str]) -> None:
    """Print the warnings that the previous run in this clone did not have."""
    if not VENV.is_symlink():  # else this is a temporary copy, whose output the user does not see
        shown = WARNINGS.read_text(encoding="utf-8").splitlines() if WARNINGS.exists() else []
        with suppress(OSError):
            WARNINGS.write_text("\n".join(warnings), encoding="utf-8")
        warnings = [each for each in warnings if each not in shown]
    for warning in warnings:
        print(warning)


def _check() -> None:
    if outdated := dependencies.drift():  # check first, because the imports below may need a library that is not locked
        raise SystemExit(f"{outdated} is out of date: {COMMAND}")
    for warning in _check_contracts(accept=[]):
        print(warning)
    if lines := [*_branched_migrations(), *drift()]:
        raise SystemExit("\n".join(lines))


def _branched_migrations() -> Iterator[str]:
    """Yield a message for each service whose migrations are no single line, as after a merge. Its job would fail."""
    from chassis.schema import migrations  # noqa: PLC0415  see `main`
    from quicksand.base.services import SERVICES  # noqa: PLC0415  see `main`

    for service in SERVICES:
        try:
            with suppress(ImportError):  # a migration may need a library that only the service's image has
                migrations.revisions(service)
        except migrations.NotMigratedError as error:
            yield f"services/{service}/{service}/migrations: {error}"


def _check_contracts(accept: list[str]) -> list[str]:
    """Check the contracts before any file is written, so that a breaking change leaves the tree as it is.

    Returns their warnings.
    """
    from quicksand.dev.generate import contracts  # noqa: PLC0415  see `main`

    snapshot, warnings = contracts.checked(accept)
    if accept:
        _update(CHECKOUT / FILE, snapshot.dump().encode())
    return warnings


def _renew_topology() -> None:
    """Write the broker's topology first, because the manual's page on drills is generated from those files.

    Only Quicksand's own repository has that page.
    """
    if KIT == CHECKOUT:
        for path, text in import_module("quicksand.topology.generated").files().items():
            _update(CHECKOUT / path, text.encode())


def _update(path: Path, content: bytes) -> None:
    if not path.is_file():
        write(path, content)
    elif path.read_bytes() != content:  # leave an unchanged file alone: `up` restarts components with newer files
        path.write_bytes(content)  # write in place, to keep the mode and so that containers' mounts see the change


def _note_conflicts(error: Exception) -> None:
    if names := _conflicts():
        error.add_note(
            f"correct that, then run {COMMAND}, which resolves conflicts in generated text."
            f" The merge has left conflicts in {names}; one in your own text may be the cause"
        )


def _conflicts() -> str:
    return ", ".join(str(file.relative_to(CHECKOUT)) for file in conflicts.unresolved(CHECKOUT))


def _generators() -> list[ModuleType]:
    return [*filter(None, [*map(import_module, GENERATORS), PROJECT.module("generated")])]


def patterns() -> list[str]:
    """Return the patterns of the paths that only generators write."""
    from quicksand.runtimes.kubernetes import chart_files  # noqa: PLC0415  see `main`

    return [pattern for module in (*_generators(), chart_files) for pattern in module.PATTERNS]


def generated() -> tuple[dict[Path, bytes], set[Path]]:
    """Return the expected content of each generated file, and the stale files that are no longer generated."""
    from quicksand.runtimes.kubernetes import chart_files  # noqa: PLC0415  see `main`

    output = {
        str(path): content.encode() if isinstance(content, str) else content
        for module in _generators()
        for path, content in module.files().items()
    }
    static = project_files.static(patterns())
    if "kubernetes" in extras.chosen():
        output |= chart_files.files(_chart_sources() | static | output, version())
    if KIT == CHECKOUT:
        found = {path for pattern in patterns() for path in CHECKOUT.glob(pattern) if path.is_file()}
    else:
        output = project_files.complete(static | output)
        found = {*project_files.listed()}
    files = {CHECKOUT / path: content for path, content in output.items()}
    return files, found - set(files)


def _chart_sources() -> dict[str, bytes]:
    """Return the project's hand-written files from which the Helm chart is derived."""
    from quicksand.base.frontends import FRONTENDS  # noqa: PLC0415  see `main`

    sources = (".env", "services/*/compose.yml", *(f"{one.place}/**/*" for one in FRONTENDS.values()))
    found = (file for pattern in sources for file in CHECKOUT.glob(pattern) if file.is_file())
    return {file.relative_to(CHECKOUT).as_posix(): file.read_bytes() for file in found}


def drift() -> Iterator[str]:
    """Yield a message for each outdated or stale file, with the first lines of its diff."""
    files, stale = generated()
    for path, content in files.items():
        current = path.read_bytes() if path.is_file() else b""
        lines = list(difflib.unified_diff(_lines(current), _lines(content), n=0, lineterm=""))[2:]
        if current != content:
            yield f"{path.relative_to(CHECKOUT)} is out of date: {COMMAND}"
            yield from (f"  {line}" for line in lines[:SHOWN_LINES])
    for path in stale:
        yield f"{path.relative_to(CHECKOUT)} is generated no more: {COMMAND}"


def _lines(content: bytes) -> list[str]:
    return content.decode(errors="replace").splitlines()


if __name__ == "__main__":
    gc.disable()  # a short process, most of which is imports
    try:
        main()
    except StackError as error:
        raise SystemExit("\n".join([str(error), *getattr(error, "__notes__", [])])) from None

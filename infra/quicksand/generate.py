"""`python -m quicksand.generate`: write every file that is generated and committed; `--check` only compares.

A package of `quicksand` takes part by its module `generated`: `files()` has the text or bytes of each file by its path
below the repository, and `PATTERNS` says where nothing else may be.

During a merge it resolves the conflicts in generated text.
"""

import difflib
import importlib.util
import pkgutil
from collections.abc import Iterator
from pathlib import Path

import quicksand
from quicksand import conflicts
from quicksand.checkout import CHECKOUT
from quicksand.cli.parser import Parser
from quicksand.errors import StackError

COMMAND = "make generate"
SHOWN_LINES = 20


def main() -> None:
    """Write or compare; exit status 1 where something is out of date."""
    parser = Parser(prog="python -m quicksand.generate", description=__doc__)
    parser.add_argument("--check", action="store_true", help="write nothing, and say what differs")
    if parser.parse_args().check:
        if lines := list(drift()):
            raise SystemExit("\n".join(lines))
        return
    conflicts.resolve(CHECKOUT)
    try:
        files, stale = generated()
    except Exception:
        _refuse_conflicts()  # the likely cause
        raise
    for path, content in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    for path in stale:
        path.unlink()
    _refuse_conflicts()


def _refuse_conflicts() -> None:
    if left := ", ".join(str(file.relative_to(CHECKOUT)) for file in conflicts.unresolved(CHECKOUT)):
        raise StackError(f"the merge has left conflicts in {left}: resolve those in your own text, then run {COMMAND}")


def generated() -> tuple[dict[Path, bytes], set[Path]]:
    """What each file must hold, and the files that lie among them and are generated no more."""
    files: dict[Path, bytes] = {}
    found: set[Path] = set()
    for package in pkgutil.iter_modules(quicksand.__path__):
        if package.ispkg and importlib.util.find_spec(f"quicksand.{package.name}.generated"):
            module = importlib.import_module(f"quicksand.{package.name}.generated")
            for path, content in module.files().items():
                files[CHECKOUT / path] = content.encode() if isinstance(content, str) else content
            found |= {path for pattern in module.PATTERNS for path in CHECKOUT.glob(pattern) if path.is_file()}
    return files, found - set(files)


def drift() -> Iterator[str]:
    """Each file that is out of date, and the first lines in which it is: `-` is there and should not be."""
    files, stale = generated()
    for path, content in files.items():
        there = path.read_bytes() if path.is_file() else b""
        lines = list(difflib.unified_diff(_lines(there), _lines(content), n=0, lineterm=""))[2:]
        if there != content:
            yield f"{path.relative_to(CHECKOUT)} is out of date: {COMMAND}"
            yield from (f"  {line}" for line in lines[:SHOWN_LINES])
    for path in stale:
        yield f"{path.relative_to(CHECKOUT)} is generated no more: {COMMAND}"


def _lines(content: bytes) -> list[str]:
    return content.decode(errors="replace").splitlines()


if __name__ == "__main__":
    try:
        main()
    except StackError as error:
        raise SystemExit(str(error)) from None

"""`python -m repo_tools.compatibility`: list what breaks a program that follows the last release's manual.

The exit status is 1 unless `intended.yml` lists exactly those breaks.
"""

import argparse
import sys
import tempfile
from collections.abc import Collection, Iterator
from pathlib import Path

import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from repo_tools.compatibility import commands, configuration, contracts, make, names
from repo_tools.compatibility.release import RELEASES, unpack

INTENDED = Path(__file__).with_name("intended.yml")


def breaks(old: Path, new: Path) -> list[str]:
    """Return a message for each thing that the old tree shows, and the new one has removed or changed."""
    return [broken for kind in (names, commands, configuration, contracts, make) for broken in kind.breaks(old, new)]


def errors(found: Collection[str], intended: Collection[str]) -> Iterator[str]:
    """Yield an error for each break that is not intended, and for each intended one that is no break."""
    yield from (f"breaks the last release: {message}" for message in found if message not in intended)
    yield from (
        f"is no break, remove it from {INTENDED.name}: {message}" for message in intended if message not in found
    )


def main() -> None:
    argparse.ArgumentParser(prog="python -m repo_tools.compatibility", description=__doc__).parse_args()
    last, intended = RELEASES[-1], yaml.safe_load(INTENDED.read_text()) or {}
    try:
        with tempfile.TemporaryDirectory(prefix="quicksand-release-") as directory:
            unpack(last.commit, Path(directory))
            found = breaks(Path(directory), CHECKOUT)
    except StackError as error:
        sys.exit(str(error))
    if failed := [*errors(found, intended)]:
        sys.exit("\n".join(failed))
    print(f"what the manual of {last.name} shows still exists, except for {len(intended)} intended breaks")


if __name__ == "__main__":
    main()

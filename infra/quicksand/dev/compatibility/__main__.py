"""`python -m quicksand.dev.compatibility [RELEASE]`: list the changes that break programs written against a release.

By default it compares with every release in `releases.toml`. Intended changes are listed in `corrections.yml`, each
with its reason. The exit status is 1 if anything else breaks.
"""

import argparse
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.dev.compatibility import chassis, commands, configuration, contracts, make, tools
from quicksand.dev.compatibility.release import RELEASES, Release, find, unpack

CORRECTIONS = Path(__file__).with_name("corrections.yml")
KINDS = {
    "chassis": chassis.breaks,
    "commands": commands.breaks,
    "configuration": configuration.breaks,
    "contracts": contracts.breaks,
    "make": make.breaks,
    "subcommands": commands.subcommands,
    "tools": tools.breaks,
}
# These checks run in threads, because they mostly wait for subprocesses. The other checks run in the main thread,
# because parsing Python source is not thread-safe.
IN_THREADS = ("configuration", "subcommands")


def breaks(old: Path, new: Path) -> list[str]:
    """Return a message for each thing that the old tree offers and the new one has removed or changed."""
    return [broken for kind in KINDS.values() for broken in kind(old, new)]


def compare(releases: Sequence[Release], new: Path = CHECKOUT) -> dict[str, list[str]]:
    """Return the breaking changes, keyed by release name. Raises `StackError` if a release cannot be read."""
    with tempfile.TemporaryDirectory(prefix="quicksand-release-") as directory, ThreadPoolExecutor() as pool:
        trees = {release: Path(directory, str(number)) for number, release in enumerate(releases)}
        for release, tree in trees.items():
            tree.mkdir()
            unpack(release.commit, tree)

        def run_check(kind: str) -> dict[Release, list[str]]:
            return {each: [*KINDS[kind](tree, new)] for each, tree in trees.items() if kind not in each.without}

        threaded = pool.map(run_check, IN_THREADS)
        found = [*(run_check(kind) for kind in KINDS if kind not in IN_THREADS), *threaded]
    return {release.name: [broken for kind in found for broken in kind.get(release, ())] for release in releases}


def unexpected_results(
    found: Mapping[str, Sequence[str]], corrections: Mapping[str, Mapping[str, str]]
) -> Iterator[str]:
    """Yield an error for each break that corrections.yml does not list, and for each stale entry in that file.

    A correction is listed under the last release that had the old behaviour, and also applies to earlier releases.
    """
    names = [release.name for release in RELEASES]
    yield from (f"corrections.yml names {name}, which is not in releases.toml" for name in corrections.keys() - names)
    for name, messages in found.items():
        since = names[names.index(name) :] if name in names else names
        corrected = {message for later in since for message in corrections.get(later, ())}
        yield from (f"breaks {name}: {message}" for message in messages if message not in corrected)
        stale = (message for message in corrections.get(name, ()) if message not in messages)
        yield from (f"is no break of {name}, remove it from corrections.yml: {message}" for message in stale)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m quicksand.dev.compatibility", description=__doc__)
    parser.add_argument("release", nargs="?", help="a tag or a commit (all releases)")
    given = parser.parse_args().release
    try:
        found = compare([find(given)] if given else RELEASES)
    except StackError as error:
        sys.exit(str(error))
    errors = [*unexpected_results(found, yaml.safe_load(CORRECTIONS.read_text()) or {})]
    print("\n".join(errors) or f"what worked with {', '.join(found)} still works")
    sys.exit(bool(errors))


if __name__ == "__main__":
    main()

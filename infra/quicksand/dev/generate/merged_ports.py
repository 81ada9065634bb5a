"""After a merge, reassigns the ports of services that two branches have given the same `port_offset`.

The service that reached the default branch first keeps its ports, because that service may already be deployed. The
direction of the merge or rebase does not matter. If neither service is on the default branch, the service of the
current branch keeps its ports.
"""

import math
import re
from pathlib import Path

from quicksand.base import text
from quicksand.base.port_offsets import first_free
from quicksand.dev.git import git

BRANCHES = ("origin/HEAD", "origin/main", "origin/master", "main", "master", "HEAD")  # in order of precedence
OFFSET = re.compile(r"^([ \t]*port_offset[ \t]*[=:][ \t]*)(\d+)", re.MULTILINE)  # in TOML and YAML
ANSWERS = ".copier-answers.yml"  # the template's answers for a service, which repeat its offset


def separate(checkout: Path) -> dict[str, int]:
    """Give new offsets to the services that came later, and return those offsets by name. Raises `StackError`.

    A collision that comes from an edit instead of a merge is left for the manifest validation to report.
    """
    holders: dict[int, list[Path]] = {}
    for file in sorted(checkout.glob("services/*/service.toml")):
        if offset := _offset(text.read(file)):
            holders.setdefault(offset, []).append(file)
    moved: dict[Path, int] = {}
    for offset, files in holders.items():
        for file in _later(files, offset) if files[1:] else ():
            moved[file] = first_free({*holders, *moved.values()})
    for manifest, offset in moved.items():
        for file in filter(Path.exists, (manifest.with_name(ANSWERS), manifest)):
            file.write_text(OFFSET.sub(rf"\g<1>{offset}", text.read(file), count=1), encoding="utf-8")
    return {file.parent.name: offset for file, offset in moved.items()}


def _later(files: list[Path], offset: int) -> list[Path]:
    """Of the manifests that share this offset, return those that must give it up."""
    arrivals = {file: [_arrival(file, offset, branch) for branch in BRANCHES] for file in files}
    first = min(arrivals.values())
    return [file for file in files if arrivals[file] > first and _is_new(file, offset)]


def _is_new(file: Path, offset: int) -> bool:
    """Whether the offset came with a new service, as opposed to an edit of an existing service's manifest.

    That is so if git's index has this offset, and the default branch has no other offset for the service.
    """
    deployed = next(filter(None, (_committed(file, branch) for branch in BRANCHES[:-1])), offset)
    return _committed(file, "") == deployed == offset


def _arrival(file: Path, offset: int, branch: str) -> float:
    """Return the position in the branch's history of the commit that set this offset, or infinity if there is none."""
    if _committed(file, branch) != offset:
        return math.inf
    search = ("--first-parent", "-m", "--no-patch", "--pickaxe-regex", f"-Sport_offset *= *{offset}")
    commit = git(file.parent, "log", "-1", "--no-show-signature", "--format=%H", *search, branch, "--", file.name)
    return int(git(file.parent, "rev-list", "--first-parent", "--count", (commit or branch).strip(), "--") or 0)


def _committed(file: Path, branch: str) -> int | None:
    """Return a manifest's offset on this branch, or in git's index if `branch` is empty."""
    return _offset(git(file.parent, "show", f"{branch}:./{file.name}") or "")


def _offset(manifest: str) -> int | None:
    return int(found[2]) if (found := OFFSET.search(manifest)) else None

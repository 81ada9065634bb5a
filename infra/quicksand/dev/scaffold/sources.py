"""Finds a service's files and simulators, and rewrites its links, for `export-service` and `new-service --from`."""

import re
from collections.abc import Callable
from pathlib import Path

from quicksand.base import simulators, toml_file
from quicksand.base.services import DECLARATION
from quicksand.base.simulators import Simulator
from quicksand.dev.scaffold import trial

TEMPLATE = "template"  # the subfolder with the files that `new-service --from` writes
LINK = re.compile(r"\[(?P<words>[^\]]+)\]\((?!\w+://|#)(?P<path>[^)#\s]+)(?P<anchor>[^)\s]*)\)")


def files(folder: Path, *without: str) -> dict[str, Path]:
    """Return a folder's files by relative path, except for the subfolder `template` and the subfolders `without`."""
    return {name: file for name, file in trial.files(folder).items() if Path(name).parts[0] not in (TEMPLATE, *without)}


def simulators_of(folder: Path) -> list[Simulator]:
    """Return the simulators that the service in `folder` depends on."""
    needed = toml_file.load(folder / DECLARATION).get("depends_on", ())
    return [one for one in simulators.read(folder.parent).values() if one.container in needed]


def relinked(page: str, target: Callable[[str], str | None]) -> str:
    """Replace the path of each relative Markdown link with `target(path)`. If that is `None`, keep only the text."""

    def replace(link: re.Match[str]) -> str:
        path = target(link["path"])
        return link["words"] if path is None else f"[{link['words']}]({path}{link['anchor']})"

    return LINK.sub(replace, page)

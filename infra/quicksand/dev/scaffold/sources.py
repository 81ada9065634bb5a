"""What a service takes along when it leaves Quicksand's repository: for `export-service` and `new-service --from`."""

import re
from collections.abc import Callable
from pathlib import Path

from quicksand.base import simulators, toml_file
from quicksand.base.services import DECLARATION
from quicksand.base.simulators import Simulator
from quicksand.dev.scaffold import trial

TEMPLATE = "template"  # the folder with what only a copy of the service has
LINK = re.compile(r"\[(?P<words>[^\]]+)\]\((?!\w+://|#)(?P<path>[^)#\s]+)(?P<anchor>[^)\s]*)\)")


def files(folder: Path, *without: str) -> dict[str, Path]:
    """A folder's files by their paths in it, without its template and these subfolders."""
    return {name: file for name, file in trial.files(folder).items() if Path(name).parts[0] not in (TEMPLATE, *without)}


def simulators_of(folder: Path) -> list[Simulator]:
    """The simulators beside a service's folder that it depends on."""
    needed = toml_file.load(folder / DECLARATION).get("depends_on", ())
    return [one for one in simulators.read(folder.parent).values() if one.container in needed]


def relinked(page: str, target: Callable[[str], str | None]) -> str:
    """Markdown in which each relative link leads to `target` of its path. For `None`, only the link's words stay."""

    def replace(link: re.Match[str]) -> str:
        path = target(link["path"])
        return link["words"] if path is None else f"[{link['words']}]({path}{link['anchor']})"

    return LINK.sub(replace, page)

"""Paths of the project (`CHECKOUT`), of Quicksand's own files (`KIT`) and of the tools' Python environment.

In a clone of Quicksand, and in the copy that an installed `quicksand` has unpacked, `CHECKOUT` and `KIT` are the same
directory. In a project made by `quicksand init`, `KIT` is the project's `.quicksand`, which holds the pinned version.
"""

import os
import re
import sys
import tomllib
from pathlib import Path

INSTALLED = ".quicksand"
KIT = Path(__file__).resolve().parents[3]  # the tools, the chassis, the templates, the manual
CHECKOUT = KIT.parent if KIT.name == INSTALLED else KIT  # the project
INFRA = CHECKOUT / "infra"
PACKAGE = KIT / "infra" / "quicksand"
CHASSIS = KIT / "services" / "chassis"
VENV = CHECKOUT / ".venv"
PYTHON = VENV / ("Scripts/python.exe" if sys.platform == "win32" else "bin/python")
RUNS = CHECKOUT / "loadtest" / "runs"  # holds a folder for each load test or drill
UNPACKED = CHECKOUT / ".unpacked"  # marks the copy that an installed `quicksand` has unpacked
IN_PROJECT_IMAGE = "QUICKSAND_PROJECT_IMAGE"  # set in a project's tools image, which merges both directories
MANUAL_PAGE = re.compile(r"(?<![\w/.-])docs/(?:concepts|how-to|reference|tutorials)/[\w/-]+\.md")


def located(text: str) -> str:
    """Rewrite the manual's pages in a text as paths from the project. Our errors and `Parser` do that themselves."""
    if KIT == CHECKOUT and IN_PROJECT_IMAGE not in os.environ:
        return text
    return MANUAL_PAGE.sub(lambda page: f"{INSTALLED}/{page[0]}" if (KIT / page[0]).exists() else page[0], text)


def version(checkout: Path = KIT) -> str:
    """Return Quicksand's version in this directory. The tools and the chassis share one version."""
    declared = tomllib.loads((checkout / "services/chassis/pyproject.toml").read_text(encoding="utf-8"))
    return str(declared["project"]["version"])

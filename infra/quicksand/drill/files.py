"""Finds the drills' files: the built-in templates, those of the engines, and the project's loadtest/drills/NAME.yml."""

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from quicksand.base import engines, yaml_files
from quicksand.base.checkout import CHECKOUT, KIT

TEMPLATES = Path(__file__).with_name("drills")
OWN = CHECKOUT / "loadtest" / "drills"
EACH = "SERVICE"  # a template with this in its name gives one drill for each service


class Source(NamedTuple):
    """The files of one drill: a built-in `template`, the project's `own` file, or both.

    `service` is set for a per-service template and for an engine's, and replaces the word SERVICE in it.
    """

    template: Path | None = None
    service: str | None = None
    own: Path | None = None

    @property
    def path(self) -> str:
        """The path to show: the project's file within the project, or else the template within Quicksand."""
        file = self.own or self.template
        assert file is not None
        return file.relative_to(CHECKOUT if self.own or not file.is_relative_to(KIT) else KIT).as_posix()


def sources(services: Iterable[str]) -> dict[str, Source]:
    """Return the sources by drill name, sorted. A template with the exact name overrides a per-service one."""
    found = {
        file.stem.replace(EACH, service): Source(file, service)
        for service in services
        for file in TEMPLATES.glob(f"{EACH}-*.yml")
    }
    found |= {file.stem: Source(file) for file in TEMPLATES.glob("*.yml") if EACH not in file.stem}
    for service, engine in engines.in_use().items():
        found |= {file.stem: Source(file, service) for file in engine.glob("drills/*.yml")}
    own = yaml_files.candidates(OWN, "*.yml")  # a misnamed file is rejected when it is read, like an invalid one
    found |= {file.stem: found.get(file.stem, Source())._replace(own=file) for file in own}
    return dict(sorted(found.items()))

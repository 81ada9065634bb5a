"""Records which template version a copied service came from, and lists the template's corrections since then.

The template is the Quicksand service that `new-service --from` copied, and corrections are its later bug fixes.
This module uses only the standard library, because `quicksand upgrade` must run without a virtual environment.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from quicksand.base import toml_file
from quicksand.base.checkout import INSTALLED, KIT
from quicksand.base.errors import StackError

RECORD = "origin.toml"  # in a copy's folder
CORRECTIONS = "template/corrections.toml"  # in the source service's folder
VERSION = r"\d+\.\d+\.\d+"
UNKNOWN = "0.0.0"


def record(name: str, template: str, events: list[str]) -> str:
    """Return the text of a new copy's origin.toml."""
    version = toml_file.load(KIT / "services/chassis/pyproject.toml")["project"]["version"]
    return (
        "# `quicksand upgrade` names the corrections that the template has got after this version.\n"
        f'template = "{template}"\nversion = "{version}"\n'
        f'command = "quicksand new-service {name} --from {template} --listens-to {",".join(events)}"\n'
    )


def missing_corrections(project: Path) -> Iterator[str]:
    """Yield the lines of a warning for each copy that lacks corrections, or has a damaged origin.toml."""
    templates = {file.parents[1].name: toml_file.load(file) for file in sorted(KIT.glob(f"services/*/{CORRECTIONS}"))}
    for folder in sorted(project.glob("services/*/")):
        try:
            template, version = _origin(folder, templates)
        except StackError as error:
            yield f"warning: {error}"
            continue
        corrections = templates[template]["corrections"] if template else {}
        if later := [each for each in corrections if _numbers(each) > _numbers(version)]:
            source = f"{template} of an unknown version" if version == UNKNOWN else f"{template} {version}"
            yield f"warning: services/{folder.name} is a copy of {source}, and lacks these corrections:"
            yield from (f"  {each}: {text}" for each in later for text in corrections[each])
            yield f"  to take them, see {INSTALLED}/docs/how-to/templates.md#taking-corrections"


def _origin(folder: Path, templates: dict[str, dict[str, Any]]) -> tuple[str, str]:
    """Return a service's template name and version. The name is empty if the service is not a copy."""
    if (folder / RECORD).exists():
        found = toml_file.load(folder / RECORD)
        if found.get("template") not in [*templates] or not toml_file.matches(f"{VERSION}.*", found.get("version")):
            raise StackError(f'{folder / RECORD} is damaged: it needs a template, and a version such as "1.4.0"')
        return found["template"], found["version"]
    package = folder / folder.name
    for template, declared in templates.items():
        if all((package / name).exists() for name in declared["recognized_by"]):
            # Of the copies without origin.toml, those from 1.3.0 have history.py. The others were made by hand.
            return template, "1.3.0" if (package / "history.py").exists() else UNKNOWN
    return "", UNKNOWN


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]

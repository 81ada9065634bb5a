"""Renders a service's template with Copier."""

import json
import shutil
from dataclasses import asdict, fields
from pathlib import Path

import yaml

from quicksand.base.checkout import CHASSIS, CHECKOUT, KIT
from quicksand.contracts import examples
from quicksand.dev.scaffold.answers import Answers
from quicksand.dev.scaffold.trial import Trial

TEMPLATE = (KIT / "infra" / "templates" / "service").relative_to(CHECKOUT).as_posix()
MANUAL = (KIT / "docs").relative_to(CHECKOUT).as_posix()
LOCK = "requirements.txt"


def make(trial: Trial, answers: Answers) -> None:
    fill(trial, TEMPLATE, asdict(answers))
    examples.mark(trial.root / "services" / answers.name)


def fill(trial: Trial, source: str, answers: dict[str, object]) -> None:
    """Render the template `source` into the trial (a temporary copy of the checkout), and format it with ruff.

    The template cannot be formatted in advance, because line lengths depend on the names.
    """
    folder = f"services/{answers['name']}"
    options = [f"--data={name}={_as_argument(value)}" for name, value in (answers | {"manual": MANUAL}).items()]
    trial.python("-m", "copier", "copy", "--defaults", "--quiet", "--overwrite", *options, source, folder)
    if KIT == CHECKOUT:  # in Quicksand's own repository; in a project, `quicksand generate` writes the lock
        shutil.copy(CHASSIS / LOCK, trial.root / folder)
    trial.python("-m", "ruff", "check", "--quiet", "--fix-only", folder)
    trial.python("-m", "ruff", "format", "--quiet", folder)


def _as_argument(value: object) -> str:
    return value if isinstance(value, str) else json.dumps(value)


def made_from(folder: Path) -> Answers | None:
    """Return the answers that a service was created from; `None` if it is hand-written or from an older template."""
    file = folder / examples.RECORD
    if not file.is_file():
        return None
    recorded, names = yaml.safe_load(file.read_bytes()), {field.name for field in fields(Answers)}
    return Answers(**{name: recorded[name] for name in names}) if names <= recorded.keys() else None

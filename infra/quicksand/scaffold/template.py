"""The template, filled in with Copier."""

import json
import shutil
from dataclasses import asdict, fields
from pathlib import Path

import yaml

from quicksand.scaffold.answers import Answers
from quicksand.scaffold.trial import Trial

TEMPLATE = "infra/templates/service"
RECORD = ".copier-answers.yml"
LIKE = "payment"  # has the dependencies of the template, and so its requirements: tests/scaffold/test_new_service.py


def make(trial: Trial, answers: Answers) -> None:
    """Write the service's folder in the trial's copy. Linters put lines in order whose length depends on the names."""
    folder = f"services/{answers.name}"
    told = [f"--data={name}={_written(value)}" for name, value in asdict(answers).items()]
    trial.python("-m", "copier", "copy", "--defaults", "--quiet", "--overwrite", *told, TEMPLATE, folder)
    shutil.copy(trial.root / "services" / LIKE / "requirements.txt", trial.root / folder)
    trial.python("-m", "ruff", "check", "--quiet", "--fix-only", folder)
    trial.python("-m", "ruff", "format", "--quiet", folder)


def _written(value: object) -> str:
    return value if isinstance(value, str) else json.dumps(value)


def made_from(folder: Path) -> Answers | None:
    """What a service was made from; `None` where it was written by hand, or made from an older template."""
    file = folder / RECORD
    if not file.is_file():
        return None
    told = {name: value for name, value in yaml.safe_load(file.read_bytes()).items() if not name.startswith("_")}
    return Answers(**told) if told.keys() == {field.name for field in fields(Answers)} else None

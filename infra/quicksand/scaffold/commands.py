"""The commands. Each prints what it does, and what to do next."""

import shutil
import subprocess
from collections.abc import Iterable
from functools import partial
from pathlib import Path

from quicksand.checkout import CHECKOUT
from quicksand.cli.environment import find_packages
from quicksand.errors import StackError
from quicksand.scaffold import dependency, template
from quicksand.scaffold.answers import Answers
from quicksand.scaffold.trial import Changes, Trial, apply, files
from quicksand.services import DECLARATION, SERVICES

_say = partial(print, flush=True)
NEXT = """next:
  .venv/bin/python -m pytest services/{name}   # its own tests
  make up                                      # starts it with the others
  git add --all && git commit                  # its folder and what is generated belong together
docs/tutorial.md goes on from here."""


def new(answers: Answers, *, dry_run: bool) -> None:
    """Make a service. Raises `StackError`."""
    _say(f"making services/{answers.name} from {template.TEMPLATE}, in a copy of the repository")
    with Trial.begin() as trial:
        template.make(trial, answers)
        _say("generating what comes of it")
        trial.python("-m", "quicksand.generate")
        changes = trial.changes()
    _show(changes, answers.name)
    if dry_run:
        _say("nothing was written")
        return
    if unsaved := _unsaved(path for path in changes if path.exists()):
        raise StackError(
            f"{unsaved[0].relative_to(CHECKOUT)} has changes that are not committed, and would get those of the new"
            " service, too: commit them first"
        )
    apply(changes)
    find_packages()
    _say(NEXT.format(name=answers.name))


def remove(name: str, *, dry_run: bool) -> None:
    """Take a service away. Raises `StackError` if another one needs it, or if work would be lost."""
    _refuse_unknown(name)
    folder = CHECKOUT / "services" / name
    with Trial.begin() as trial:
        _refuse_loss(trial, folder)
        shutil.rmtree(trial.root / "services" / name)
        _say("generating everything without it")
        trial.python("-m", "quicksand.generate")
        changes = trial.changes()
    _show(changes, name)
    if dry_run:
        _say("nothing was removed")
        return
    apply(changes)
    find_packages()
    _say(f"{name} is gone. In a running stack make up stops it, and make retire-service NAME={name} removes its queues")


def export(name: str, destination: Path, repository: str | None = None) -> None:
    """Write a service as a repository of its own, which takes the chassis from `repository`. Raises `StackError`."""
    _refuse_unknown(name)
    if destination.exists():
        raise StackError(f"{destination} is there already: name a directory that is not")
    chassis = dependency.address(repository)
    with Trial.begin() as trial:
        for other in SERVICES.keys() - {name}:
            (trial.root / "services" / other / DECLARATION).unlink()
        _say(f"writing {name} and what it needs to run")
        made = trial.root.parent / name
        trial.python("-m", "quicksand.scaffold.repository", name, str(made), chassis)
        wheel = ("--wheel", "--no-config", "--no-create-gitignore", "--out-dir", str(made / "wheels"))
        trial.python("-m", "uv", "build", "--quiet", *wheel, dependency.FOLDER)
        partial = destination.with_name(f".{destination.name}.partial")  # a move to another disk copies
        try:
            shutil.copytree(made, partial)
            partial.rename(destination)
        finally:
            shutil.rmtree(partial, ignore_errors=True)
    _say(f"its chassis comes from {chassis}")
    if dependency.is_changed():
        _say(f"warning: {dependency.FOLDER} has changes that are not committed: its wheel has them, that address not")
    _say(f"{destination} is a repository of its own: its README.md says how to start and test it")


def _refuse_unknown(name: str) -> None:
    if name not in SERVICES:
        raise StackError(f"there is no service '{name}': choose one of {', '.join(SERVICES)}")


def _refuse_loss(trial: Trial, folder: Path) -> None:
    """What is neither committed nor as the template makes it exists nowhere else."""
    unsaved = _unsaved([folder])
    answers = template.made_from(folder)
    if unsaved and answers is not None:
        shutil.rmtree(trial.root / "services" / answers.name)
        template.make(trial, answers)
        made = {
            folder / name: path.read_bytes() for name, path in files(trial.root / "services" / answers.name).items()
        }
        unsaved = [path for path in unsaved if path.is_file() and made.get(path) != path.read_bytes()]
    if unsaved:
        raise StackError(f"{unsaved[0].relative_to(CHECKOUT)} is not committed, and would be lost: commit it first")


def _unsaved(paths: Iterable[Path]) -> list[Path]:
    """Those that differ from the last commit; none where there is no git."""
    command = ("git", "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", *map(str, paths))
    try:
        done = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=False)  # noqa: S603  git itself
    except FileNotFoundError:
        return []
    return [CHECKOUT / line[3:] for line in done.stdout.split("\0") if line]


def _show(changes: Changes, name: str) -> None:
    """The service's files, and what else changes."""
    folder = CHECKOUT / "services" / name
    _say(f"services/{name}/")
    _say_each(path.relative_to(folder) for path in changes if path.is_relative_to(folder))
    _say("generated:")
    _say_each(path.relative_to(CHECKOUT) for path in changes if not path.is_relative_to(folder))


def _say_each(paths: Iterable[Path]) -> None:
    _say("\n".join(f"  {path}" for path in sorted(paths)))

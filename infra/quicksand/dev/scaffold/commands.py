"""Adds, removes and exports services. Each command prints what it does, and what to do next.

Each change is first made in a `Trial`, a temporary copy of the checkout, and is applied only if it succeeds there.
"""

import re
import shutil
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path

from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.services import DECLARATION, DECLARED, SERVICES, Service
from quicksand.cli.environment import write_pth_and_script
from quicksand.dev.git import git
from quicksand.dev.scaffold import dependency, template
from quicksand.dev.scaffold.answers import Answers
from quicksand.dev.scaffold.engines import copies, erasures, moving, writing
from quicksand.dev.scaffold.engines.plan import Plan
from quicksand.dev.scaffold.trial import Changes, Trial, apply, files
from quicksand.topology.contracts import load

_print = partial(print, flush=True)
IN_PROJECT = KIT != CHECKOUT  # false in Quicksand's own repository
NEXT = """next:
  {test:<44} # its own tests
  quicksand up                                 # starts it with the others
  git add --all && git commit                  # its folder and what is generated belong together
{manual}/how-to/{page}.md explains its files."""
SHOWN_FILES = 8


def new(answers: Answers, *, dry_run: bool) -> None:
    """Create a service from the template. Raises `StackError`."""
    _print(f"making services/{answers.name} from {template.TEMPLATE}, in a copy of the repository")
    add(answers.name, lambda trial: template.make(trial, answers), dry_run=dry_run)


def with_engine(plan: Plan, *, dry_run: bool) -> None:
    """Create a service that uses one of the pinned version's engines. Raises `StackError`."""
    _print(f"making services/{plan.name} with {plan.recipe.engine}, in a copy of the repository")

    def write(trial: Trial) -> None:
        writing.make(trial.root, trial.python, plan)
        if coordinator := erasures.coordinator():
            _print(f"adding it to the erasures of {coordinator.service}, in that service's events.py")
            erasures.join(trial.root, trial.python, plan.name, coordinator)

    try:
        add(plan.name, write, dry_run=dry_run, page="templates")
    except StackError as error:
        if f"{plan.name} cannot read what" not in str(error):
            raise
        # Replace the contract check's message, which advises changing code that has not been written yet.
        raise StackError(
            f"{plan.name} would need fields that the committed events lack: run quicksand generate and commit first"
        ) from None
    _print(plan.advice)


def replace_copy(plan: Plan, *, dry_run: bool, discard_edits: bool) -> None:
    """Move a copied service to its engine. Raises `StackError` if an edit would be lost, unless it is discarded."""
    _print(f"moving services/{plan.name} to {plan.recipe.engine}, in a copy of the repository")
    if _uncommitted([CHECKOUT / "services" / plan.name, CHECKOUT / "docs" / "runbooks"]) != []:
        raise StackError(f"commit services/{plan.name} and docs/runbooks first, so that git keeps the copy's files")
    if not discard_edits and (edited := moving.edited(CHECKOUT, plan)):
        since = copies.first_commit(CHECKOUT / "services" / plan.name)
        raise StackError(
            "\n  ".join(["you have edited files that the engine replaces, so nothing was written:", *edited])
            + f"\nread `git diff {since} -- FILE`, add --discard-edits, and then make the edits that you need again."
            " The defaults of your settings stay: see docs/how-to/templates.md#moving-a-copy-to-its-engine"
        )
    add(plan.name, lambda trial: moving.move(trial.root, trial.python, plan), dry_run=dry_run, page="templates")
    if plan.events:
        _print(plan.advice)


def add(name: str, write: Callable[[Trial], None], *, dry_run: bool, page: str = "services") -> None:
    """Add the service that `write` creates in a trial, and regenerate the files. Raises `StackError`.

    `page` names the how-to guide that the final message refers to.
    """
    with Trial.begin() as trial:
        write(trial)
        _print("generating what comes of it")
        trial.python("-m", "quicksand.dev.generate")
        changes = trial.changes()
    _print_changes(changes, [name])
    if dry_run:
        _print("nothing was written")
        return
    # Skip this check in a project: there, generated files contain nothing that the user has written.
    if not IN_PROJECT and (uncommitted := _uncommitted(path for path in changes if path.exists())):
        raise StackError(
            f"{uncommitted[0].relative_to(CHECKOUT)} has changes that are not committed, and would get those of the new"
            " service, too: commit them first"
        )
    apply(changes)
    write_pth_and_script()
    test = "quicksand test" if IN_PROJECT else ".venv/bin/python -m pytest"
    _print(NEXT.format(test=f"{test} services/{name}", manual=template.MANUAL, page=page))


def remove(names: Sequence[str], *, dry_run: bool, accept: Sequence[str] = ()) -> None:
    """Delete services, all or none. Raises `StackError` if another one needs them, or if work would be lost."""
    names = list(dict.fromkeys(names))
    for name in names or [""]:
        _require_known(name, DECLARED)
    _reject_if_consumed(names)
    with Trial.begin() as trial:
        for name in names:
            _reject_uncommitted(trial, CHECKOUT / "services" / name)
        for name in names:
            shutil.rmtree(trial.root / "services" / name)
        _print(f"generating everything without {', '.join(names)}")
        try:
            trial.python("-m", "quicksand.dev.generate", *(f"--accept={name}" for name in accept))
        except StackError as error:
            if "quicksand generate --accept" in str(error):
                again = f"quicksand remove-service {' '.join(names)} --accept"
                raise StackError(str(error).replace("quicksand generate --accept", again)) from None
            other = "" if IN_PROJECT else ", or start without these services: quicksand init NAME"
            raise StackError(f"{error}\nnothing was removed: change or delete that file first{other}") from None
        changes = trial.changes()
    _print_changes(changes, names)
    if dry_run:
        _print("nothing was removed")
        return
    apply(changes)
    write_pth_and_script()
    for name in names:
        _print(f"{name} is gone. In a running stack quicksand up stops it,", end=" ")
        _print(f"and quicksand retire-service {name} removes its queues")
    if callers := _callers([path for name in names for path in DECLARED[name].paths]):
        more = f" and {len(callers) - SHOWN_FILES} more" if callers[SHOWN_FILES:] else ""
        _print(f"rewrite or delete what still requests the removed paths: {', '.join(callers[:SHOWN_FILES])}{more}")


def _reject_if_consumed(names: Sequence[str]) -> None:
    """Raise `StackError` if another service consumes events of the services to remove.

    Only the remaining services are imported, because the code of those to remove may be broken.
    """
    vhosts = {DECLARED[name].vhost: name for name in names}
    for contract in load({name: service for name, service in DECLARED.items() if name not in names}):
        for type_, vhost in contract.homes.items():
            if vhost in vhosts:
                raise StackError(
                    f"{contract.service} consumes {type_} from {vhosts[vhost]}: take it out of that contract, or remove"
                    f" them together: quicksand remove-service {' '.join(names)} {contract.service}"
                )


def _callers(paths: Sequence[str]) -> list[str]:
    """Return the scripts and tests in which a string literal begins with one of these URL paths."""
    scripts = sorted(file for folder in ("loadtest", "tests") for file in CHECKOUT.glob(f"{folder}/**/*.py"))
    texts = {file.relative_to(CHECKOUT).as_posix(): file.read_text(errors="replace") for file in scripts}
    return [name for name, text in texts.items() if any(re.search(rf"[\"']{path}\b", text) for path in paths)]


def export(name: str, destination: Path, repository: str | None = None) -> None:
    """Write a service as a repository of its own, which takes the chassis from `repository`. Raises `StackError`."""
    if IN_PROJECT:
        raise StackError(
            "export-service works only in a clone of Quicksand: this project is a repository of its own already, with"
            " the chassis as a dependency, and quicksand init --empty starts another one"
        )
    _require_known(name, SERVICES)
    if destination.exists():
        raise StackError(f"{destination} is there already: name a directory that is not")
    chassis = dependency.address(repository)
    with Trial.begin() as trial:
        for other in DECLARED.keys() - {name}:
            (trial.root / "services" / other / DECLARATION).unlink()
        _print(f"writing {name} and what it needs to run")
        made = trial.root.parent / name
        trial.python("-m", "quicksand.dev.scaffold.repository", name, str(made), chassis)
        wheel = ("--wheel", "--no-config", "--no-create-gitignore", "--out-dir", str(made / "wheels"))
        trial.python("-m", "uv", "build", "--quiet", *wheel, dependency.FOLDER)
        # Copy beside the destination, then rename, because a move across disks is not atomic.
        partial = destination.with_name(f".{destination.name}.partial")
        try:
            shutil.copytree(made, partial)
            partial.rename(destination)
        finally:
            shutil.rmtree(partial, ignore_errors=True)
    _print(f"its chassis comes from {chassis}")
    if dependency.is_changed():
        _print(f"warning: {dependency.FOLDER} has changes that are not committed: its wheel has them, that address not")
    _print(f"{destination} is a repository of its own: its README.md says how to start and test it")


def _require_known(name: str, known: Mapping[str, Service]) -> None:
    if name not in known:
        advice = f"choose one of {', '.join(known)}" if known else "this project has none"
        raise StackError(f"there is no service '{name}': {advice}")


def _reject_uncommitted(trial: Trial, folder: Path) -> None:
    """Reject the removal if a file would be lost: one that is neither committed nor reproducible from the template."""
    if nested := next(folder.rglob(".git"), None):  # `git status` omits the files of a nested repository
        raise StackError(f"{nested.parent.relative_to(CHECKOUT)} is a repository of its own: move it away first")
    found = _uncommitted([folder])
    uncommitted = [*files(folder).values()] if found is None else found
    uncommitted = [path for path in uncommitted if path != folder / template.LOCK]  # the lock is generated
    answers = template.made_from(folder)
    if uncommitted and answers is not None:
        shutil.rmtree(trial.root / "services" / answers.name)
        template.make(trial, answers)
        made = {
            folder / name: path.read_bytes() for name, path in files(trial.root / "services" / answers.name).items()
        }
        uncommitted = [path for path in uncommitted if path.is_file() and made.get(path) != path.read_bytes()]
    if uncommitted:
        advice = "commit it first" if found is not None else "git finds no repository here, so move it away first"
        raise StackError(f"{uncommitted[0].relative_to(CHECKOUT)} is not committed, and would be lost: {advice}")


def _uncommitted(paths: Iterable[Path]) -> list[Path] | None:
    """Return the files under `paths` that differ from the last commit, or `None` if git cannot tell."""
    prefix = git(CHECKOUT, "rev-parse", "--show-prefix")  # a project may be below its repository's root
    status = git(CHECKOUT, "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", *paths)
    if prefix is None or status is None:
        return None
    return [CHECKOUT / line[3:].removeprefix(prefix.rstrip()) for line in status.split("\0") if line]


def _print_changes(changes: Changes, names: Sequence[str]) -> None:
    """Print the changed files: first the services' own, then the generated ones."""
    folders = [CHECKOUT / "services" / name for name in names]
    for folder in folders:
        _print(f"services/{folder.name}/")
        _print_paths(path.relative_to(folder) for path in changes if path.is_relative_to(folder))
    _print("generated:")
    _print_paths(path.relative_to(CHECKOUT) for path in changes if not any(map(path.is_relative_to, folders)))


def _print_paths(paths: Iterable[Path]) -> None:
    _print("\n".join(f"  {path}" for path in sorted(paths)))

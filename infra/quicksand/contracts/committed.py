"""The contract check of `quicksand generate`: compares the code's schemas with those of the last commit.

docs/contracts.json also holds the schemas of all earlier commits. So CI needs no other branch to compare with, and a
schema that was never committed to git is forgotten.
"""

import os
import subprocess
from collections.abc import Collection
from dataclasses import replace
from functools import partial
from pathlib import Path

from chassis.contracts import rules
from chassis.contracts.snapshot import FILE, Snapshot
from quicksand.base import text
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.contracts import examples, messages

ORIGINAL = "QUICKSAND_COPY_OF"  # in a copy without `.git`, this variable names the original checkout


def check(code: Snapshot, accept: Collection[str] = (), root: Path = CHECKOUT) -> tuple[Snapshot, list[str]]:
    """Return the contracts file's new content, and warnings. Raises `StackError` for an unaccepted breaking change.

    `accept` names the payloads (events, effects, timers) whose breaking changes the user accepts. If a project has no
    contracts file yet, its existing problems are recorded as known, and only ever cause warnings.
    """
    parents, own = baselines(root, code), generated(root)
    messages.reject_unknown(accept, code, *parents)
    lists = [own, *parents] if own else parents
    accepted, known = {key for each in lists for key in each.accepted}, {key for each in lists for key in each.known}
    new = code.with_history(parents)
    # In a merge, count only what breaks against both parents: one parent may be several compatible steps behind.
    first, *others = (rules.findings(each, new) for each in parents or [Snapshot()])
    found = [each for each in first if all(each in other for other in others)]
    accepted |= {each.key for each in found if each.name in accept}
    remaining = rules.findings(new, new)  # the problems within the new contracts, regardless of any change
    # Drop obsolete acceptances. But keep an acceptance until its payload changes again, even if the finding is gone,
    # because `quicksand up` still needs it to deploy the change.
    accepted = {key for key in accepted if any(each.is_in([key]) for each in (*found, *remaining))}
    accepted |= {key for each in parents for key in each.accepted if _is_unchanged(key, each, new)}
    found = [each for each in found if not each.is_in(accepted)]
    if parents and not _came_by_merge(root):
        breaks = [each for each in found if each.is_silent or not (each.harmless or each.is_in(known))]
        messages.reject(breaks, "committed", "quicksand generate")
    lasting = [each.key for each in remaining if not each.is_in(accepted)]
    return replace(new, accepted=sorted(accepted), known=lasting), messages.warnings(found)


def _is_unchanged(key: str, old: Snapshot, new: Snapshot) -> bool:
    """Whether the payload that a finding's key names is the same in both snapshots."""
    name = key.partition(",")[0]
    return (old.payloads.get(name), old.intake.get(name)) == (new.payloads.get(name), new.intake.get(name))


def generated(root: Path = CHECKOUT) -> Snapshot | None:
    """Parse the contracts file in the working tree. Returns `None` if it is missing or damaged."""
    file = root / FILE
    return _parse(file.read_bytes()) if file.is_file() else None


def intact(root: Path = CHECKOUT) -> Snapshot | None:
    """Like `generated`, but raise `StackError` if the file is damaged."""
    snapshot = generated(root)
    if snapshot is None and (root / FILE).exists():
        raise StackError(f"{FILE} is not as quicksand generate wrote it: restore it from git, or move it away")
    return snapshot


def baselines(root: Path = CHECKOUT, code: Snapshot | None = None) -> list[Snapshot]:
    """Return the contracts to compare with: those of HEAD and, during a merge, of MERGE_HEAD.

    If neither commit has the file, use the last committed version, or else the file in the working tree. Raises
    `StackError` for a damaged file, or a repository that git cannot read, because falling back to another version would
    let some breaking changes pass. The examples of `new-service` that `code` replaces are left out.
    """
    parents = [_snapshot_at(commit, root, code) for commit in ("HEAD", "MERGE_HEAD")]
    if not any(parents) and (
        deletion := _git(root, "rev-list", "-1", "--ignore-missing", "HEAD", "--", FILE).decode().strip()
    ):
        parents = [_snapshot_at(f"{deletion}^", root)]
    return [*filter(None, parents if any(parents) else [intact(root)])]


def _came_by_merge(root: Path) -> bool:
    """Whether a merge has just brought in the first contracts file, which does not reflect this clone's own changes."""
    if _blob("MERGE_HEAD", root):
        return not _blob("HEAD", root)
    theirs = _blob("HEAD^2", root)
    return bool(theirs and theirs == _blob("HEAD", root) and not _blob("HEAD^1", root))


def _snapshot_at(commit: str, root: Path, code: Snapshot | None = None) -> Snapshot | None:
    if not (blob := _blob(commit, root)):
        return None
    content = _git(root, "cat-file", "blob", blob)
    if snapshot := _parse(content):
        changed = (name for name in snapshot.services if code and code.own(name) != snapshot.own(name))
        replaced = [name for name in changed if examples.is_example(name, commit, partial(_git, root))]
        return examples.without(snapshot, replaced)
    name = _git(root, "rev-parse", "--short", commit).decode().strip()
    damage = "has conflict markers" if b"<<<<<<< " in content else "is unreadable"
    raise StackError(f"{FILE} {damage} in commit {name}: repair it or restore an earlier version, and commit that")


def _blob(commit: str, root: Path) -> str:
    """Git's id of the file's content. Empty if the commit has no such file, or does not exist."""
    return _git(root, "rev-parse", "--verify", "--quiet", f"{commit}:./{FILE}").decode().strip()


def _parse(content: bytes) -> Snapshot | None:
    return Snapshot.parse(content.decode(text.ENCODING, errors="replace"))


def _git(root: Path, *arguments: str) -> bytes:
    """Return git's output. It is empty without git, without a repository, and for a commit that does not exist."""
    place, untranslated = os.environ.get(ORIGINAL, root), {**os.environ, "LC_ALL": "C"}
    try:
        done = subprocess.run(["git", *arguments], cwd=place, env=untranslated, capture_output=True, check=False)  # noqa: S603, S607  no shell; the user's git
    except OSError:
        return b""
    reason = " ".join(done.stderr.decode(errors="replace").split())
    if done.returncode > 1 and "not a git repository" not in reason:
        raise StackError(f"git cannot read the committed {FILE} ({reason}): correct that, until git log works here")
    return done.stdout

"""Asks the Postgres nodes about their backups, and chooses the one to restore."""

import json
import subprocess
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime

from quicksand.stack import Stack, StackError


@dataclass(frozen=True)
class Stored:
    """A base backup, as `quicksand.archive.store` describes it, and a node that has it."""

    node: str
    row: dict[str, str | int]

    @property
    def ended(self) -> datetime:
        return datetime.fromtimestamp(int(self.row["ended"]), UTC)

    @property
    def timeline(self) -> int:
        return int(self.row["timeline"])


@dataclass(frozen=True)
class Survey:
    """All backups, the oldest first. `leader` is empty, and `timeline` 0, where no node leads."""

    backups: list[Stored]
    leader: str
    timeline: int

    @property
    def newest_timeline(self) -> int:
        return max([self.timeline, *(backup.timeline for backup in self.backups)])

    def base(self, moment: datetime | None) -> Stored:
        """The last one that ended before this moment, or the last of all. Raises `StackError` where there is none."""
        if not self.backups:
            raise StackError("there is no backup: the first one is taken half a minute after a stack's start")
        earlier = [backup for backup in self.backups if moment is None or backup.ended <= moment]
        if not earlier:
            raise StackError(f"the backups begin at {shown(self.backups[0].ended)}: choose a later time")
        return earlier[-1]

    def timelines(self, base: Stored, moment: datetime | None) -> list[str]:
        """Those that may have been written at this moment: the backup's own, and those up to the next backup's."""
        if moment is None:
            return ["latest"]
        later = [one.timeline for one in self.backups if one.ended > base.ended and _same_cluster(one, base)]
        last = later[0] if later else self.timeline
        return ["current", str(last) if last > base.timeline else "latest"]


def survey(stack: Stack) -> Survey:
    """What the nodes that answer have. Raises `StackError` where none does."""
    answers, failures = {}, []
    for node in stack.postgres_nodes:
        try:
            answers[node] = json.loads(ask(stack, node, "show"))
        except StackError as error:
            failures.append(error)
    if not answers:
        raise failures[0]
    ranked = sorted(answers, key=lambda node: answers[node]["timeline"])  # where they share a store, the leader wins
    found = {(row["stanza"], row["label"]): Stored(node, row) for node in ranked for row in answers[node]["backups"]}
    timeline = answers[ranked[-1]]["timeline"]
    return Survey(sorted(found.values(), key=lambda one: one.ended), ranked[-1] if timeline else "", timeline)


def ask(stack: Stack, node: str, command: str, stdin: str = "") -> str:
    """What `quicksand.archive` prints on this node, however long it takes. Raises `StackError` with its sentence."""
    words = stack.archive(node, command)
    done = subprocess.run(words, input=stdin, capture_output=True, text=True, check=False)  # noqa: S603  no shell
    if done.returncode != 0:
        raise StackError(f"{node}: {(done.stderr.strip() or 'it does not say why').splitlines()[-1]}")
    return done.stdout


def parse_moment(text: str) -> datetime | None:
    """A time in ISO 8601, in UTC unless it has a zone; `None` for `latest`. Raises `StackError`."""
    if text.strip() == "latest":
        return None
    with suppress(ValueError):
        if ":" in text:  # a day alone is more likely a time without its quotes
            moment = datetime.fromisoformat(text.strip().removesuffix("UTC").strip())
            if (moment := moment.replace(tzinfo=moment.tzinfo or UTC)) > (now := datetime.now(UTC)):
                raise StackError(
                    f"{shown(moment)} has not come yet, it is {shown(now)}: give a time in UTC, or with its zone,"
                    " as in '2026-12-22 20:30:05+01:00'"
                )
            return moment.astimezone(UTC)
    raise StackError(f"'{text}' is no time: write it as '2026-12-22 19:30:05', which is UTC, or as latest")


def shown(moment: datetime) -> str:
    return f"{moment.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"


def _same_cluster(one: Stored, other: Stored) -> bool:
    return one.row["stanza"] == other.row["stanza"]

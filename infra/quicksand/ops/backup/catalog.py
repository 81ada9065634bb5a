"""Lists the nodes' backups by Postgres cluster, and chooses the backup to restore."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from quicksand.ops.backup.nodes import run_on_node
from quicksand.ops.backup.times import format_time
from quicksand.stack import Stack, StackError


@dataclass(frozen=True)
class StoredBackup:
    """A base backup. `node` is a Postgres node that stores it, and `row` is its entry in that node's listing."""

    node: str
    row: dict[str, str | int]

    @property
    def cluster(self) -> int:
        return _identifier(str(self.row["stanza"]))

    @property
    def ended(self) -> datetime:
        return datetime.fromtimestamp(int(self.row["ended"]), UTC)

    @property
    def timeline(self) -> int:
        return int(self.row["timeline"])

    @property
    def is_damaged(self) -> bool:
        """Whether a page has an invalid checksum."""
        return bool(self.row.get("damaged"))


@dataclass(frozen=True)
class Cluster:
    """A Postgres cluster: the result of one `initdb`. A stack that starts without data creates a new cluster.

    `id` is its system identifier, and `backups` are sorted oldest first. `archived` is when its last WAL was stored.
    `error` says why its backups cannot be read, or is empty.
    """

    id: int
    backups: Sequence[StoredBackup]
    archived: datetime | None = None
    error: str = ""

    @property
    def created(self) -> datetime:
        return datetime.fromtimestamp(self.id >> 32, UTC)  # the identifier's upper half is the time of `initdb`

    @property
    def version(self) -> int:
        """PostgreSQL's major version, or 0 if no backup tells it."""
        return int(self.backups[-1].row.get("version", 0)) if self.backups else 0

    def covers(self, moment: datetime, *, running: bool) -> bool:
        """Whether the cluster can be restored to this moment. The running cluster can be restored up to now."""
        reaches = running or (self.archived is not None and moment <= self.archived)
        return reaches and any(one.ended <= moment for one in self.backups)

    @property
    def restorable(self) -> str:
        """A description of the time range that can be restored, or of why there is none."""
        if not self.backups:
            return f"unreadable: {self.error}" if self.error else "no backup yet"
        end = max(self.backups[-1].ended, self.archived or self.backups[-1].ended)
        return f"restorable from {format_time(self.backups[0].ended)} to {format_time(end)}"


@dataclass(frozen=True)
class Survey:
    """The backups of all nodes. `clusters` are sorted oldest first, and `failures` are unreachable nodes' errors.

    If there is a primary, `leader` is its name, `timeline` its timeline, and `running` the id of its cluster.
    `version` is the major version of PostgreSQL that the nodes run, or 0 if they do not report it.
    """

    clusters: Sequence[Cluster]
    leader: str = ""
    timeline: int = 0
    running: int | None = None
    repository: str = ""
    failures: Sequence[str] = ()
    version: int = 0

    def opens(self, cluster: Cluster) -> bool:
        """Whether the nodes' PostgreSQL can restore this cluster's backups, as far as both versions are known."""
        return not self.version or cluster.version in {0, self.version}

    @property
    def backups(self) -> list[StoredBackup]:
        """The backups of all clusters, oldest first."""
        return sorted((one for cluster in self.clusters for one in cluster.backups), key=lambda one: one.ended)

    def base(self, moment: datetime | None, cluster: int | None = None) -> StoredBackup:
        """Return the last backup that ended before `moment`, or the newest if `moment` is `None`.

        A damaged backup is chosen only if its cluster has no earlier intact one, from which the WAL leads as far.
        `cluster` limits the choice to one cluster. Raises `StackError` if there is no such backup, or if neither
        argument is given and several clusters qualify: the newest may be an empty replacement for a lost cluster.
        """
        candidates = self._candidates(moment, cluster)
        backups = [one for one in self.backups if one.cluster in {each.id for each in candidates}]
        if earlier := [one for one in backups if moment is None or one.ended <= moment]:
            (found,) = (each for each in candidates if each.id == earlier[-1].cluster)
            if not self.opens(found):
                raise StackError(
                    f"the backups of cluster {found.id} need PostgreSQL {found.version}, and the nodes run"
                    f" {self.version}: choose another time or cluster, or see docs/how-to/server-upgrades.md"
                )
            intact = [one for one in earlier if one.cluster == found.id and not one.is_damaged]
            return (intact or earlier)[-1]
        if unreadable := [each for each in candidates if each.error]:
            raise StackError(f"the backups of cluster {unreadable[0].id} cannot be read: {unreadable[0].error}")
        if backups:
            raise StackError(f"the backups begin at {format_time(backups[0].ended)}: choose a later time")
        raise StackError(
            f"there is no backup in {self.repository}: the first one is taken half a minute after a stack's start"
        )

    def warnings(self, base: StoredBackup) -> Iterator[str]:
        """Yield the reasons why this backup may not be the one that the user wants."""
        yield from (f"backups that only this node has are left out: {failure}" for failure in self.failures)
        if base.is_damaged:
            yield (
                "that backup has damaged pages, and no earlier one is intact: pgBackRest 2.60 restores it only with"
                " checksum-page-error=n in BACKUP_CONF"
            )
        newest = [one for one in self.backups if one.cluster == base.cluster][-1]
        # The newest backup is on another node than the primary, so the nodes do not share a repository.
        if base == newest and base.cluster == self.running and self.leader not in {"", base.node}:
            yield (
                f"{self.leader} has no backup since it became the primary, so its commits are left out: to include"
                " them, first run quicksand backup"
            )
        for other in self.clusters:
            if other.error:
                yield f"backups of cluster {other.id} cannot be read: {other.error}"
            elif other.backups and other.id < base.cluster and self.opens(other):
                yield f"this cluster began empty; the one before it is {other.id}, {other.restorable}"

    def timelines(self, base: StoredBackup, moment: datetime | None) -> list[str]:
        """Return the values of `recovery_target_timeline` to try: the backup's timeline, then a later timeline."""
        if moment is None:
            return ["latest"]
        later = [one.timeline for one in self.backups if one.ended > moment and one.cluster == base.cluster]
        last = later[0] if later else self._running_timeline(base)
        return ["current", str(last) if last > base.timeline else "latest"]

    def newest_timeline(self, base: StoredBackup) -> int:
        """Return the highest known timeline of this backup's cluster."""
        timelines = (one.timeline for one in self.backups if one.cluster == base.cluster)
        return max(self._running_timeline(base), *timelines)

    def _running_timeline(self, base: StoredBackup) -> int:
        return self.timeline if base.cluster == self.running else 0

    def _candidates(self, moment: datetime | None, cluster: int | None) -> Sequence[Cluster]:
        if cluster is not None:
            if named := [each for each in self.clusters if each.id == cluster]:
                return named
            raise StackError(f"there is no cluster {cluster} in {self.repository}: see quicksand backup list")
        known = [each for each in self.clusters if each.backups or each.error]
        if moment is not None:
            return [each for each in known if each.covers(moment, running=each.id == self.running)] or known
        if known:  # include the running cluster, which may have data although it has no backup yet
            known = [each for each in self.clusters if each in known or each.id == self.running]
        if len(known) <= 1:
            return known
        # If an older cluster is running, a restore has already chosen it over the newest.
        if restored := [each for each in known[:-1] if each.id == self.running]:
            return restored
        choices = "".join(
            f"\n  --cluster {each.id}  created {format_time(each.created)}{', running' * (each.id == self.running)};"
            f" {each.restorable}"
            for each in known
        )
        origin = "began empty" if all(map(self.opens, known)) else "may have begun empty or with an upgrade"
        raise StackError(f"each of these clusters has a latest state, and the newest {origin}: add one of{choices}")


def survey(stack: Stack) -> Survey:
    """Collect the backups of all nodes that respond. Raises `StackError` if none can read its repository."""
    responses, failures = {}, []
    for node in stack.postgres_nodes:
        try:
            responses[node] = json.loads(run_on_node(stack, node, "show"))
        except StackError as error:
            failures.append(str(error))
    if not responses:
        raise StackError(failures[0])
    if outdated := [node for node, response in responses.items() if "stanzas" not in response]:
        raise StackError(f"{outdated[0]} runs an earlier release than this command: first, quicksand up")
    # Put the primary last, so that its entry wins for a backup that several nodes list.
    ranked = sorted(responses, key=lambda node: responses[node]["timeline"])
    found = {
        (row["stanza"], row["label"]): StoredBackup(node, row) for node in ranked for row in responses[node]["backups"]
    }
    backups, clusters = sorted(found.values(), key=lambda one: one.ended), []
    for name in sorted({name for response in responses.values() for name in response["stanzas"]}, key=_identifier):
        stanzas = [response["stanzas"][name] for response in responses.values() if name in response["stanzas"]]
        archived = datetime.fromtimestamp(max(each["archived"] for each in stanzas), UTC)
        cluster_backups = [one for one in backups if one.row["stanza"] == name]
        clusters.append(Cluster(_identifier(name), cluster_backups, archived, max(each["error"] for each in stanzas)))
    last = responses[ranked[-1]]
    leader, running = (ranked[-1], _identifier(last["running"])) if last["running"] else ("", None)
    return Survey(clusters, leader, last["timeline"], running, last["repository"], failures, last.get("version", 0))


def _identifier(stanza: str) -> int:
    """Return the cluster's system identifier, which ends the name of its pgBackRest stanza."""
    return int(stanza.rpartition("-")[2])

"""Point-in-time recovery: into the databases of a new stack (`beside`), or over the live databases (`in_place`)."""

import json
import subprocess
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime

from quicksand.base.ports import split_instance
from quicksand.base.services import HOSTED, SERVICES, SIDECARS
from quicksand.clients.broker import subscriptions
from quicksand.ops.backup import carried, jobs
from quicksand.ops.backup.catalog import survey
from quicksand.ops.backup.nodes import RestoreLock, attached, run_on_node
from quicksand.ops.backup.signals import Cancelled, Signals
from quicksand.ops.backup.times import format_time
from quicksand.stack import Component, Report, Stack, StackError
from quicksand.topology.files import is_marker

# Makes the relay republish the events that a subscriber handled after the target time, because those events are in
# neither a queue nor the restored inbox. `ours` is the publisher's database, and `theirs` is the subscriber's. Events
# from before the subscriber's first migration are skipped, and so is a database that has no tables yet.
UNPUBLISH = r"""
SELECT count(*) = 2 AS both FROM pg_database WHERE datname IN ('{ours}', '{theirs}') \gset
\if :both
    \connect {ours}
    SELECT to_regclass('outbox') IS NOT NULL AS migrated \gset
    \connect {theirs}
    SELECT :'migrated' AND to_regclass('inbox') IS NOT NULL AS both \gset
    \connect postgres
\endif
\if :both
    \connect {theirs}
    SELECT min(applied_at) AS since FROM applied_migrations \gset
    \connect {ours}
    CREATE TEMPORARY TABLE handled (id uuid);
    \copy handled FROM PROGRAM 'psql -XAt -d {theirs} -c "COPY (SELECT id FROM inbox UNION ALL SELECT id FROM parked) TO STDOUT"'
    ANALYZE handled;
    ALTER TABLE outbox ADD COLUMN IF NOT EXISTS resent boolean NOT NULL DEFAULT false;
    UPDATE outbox SET published_at = NULL, resent = true
    WHERE type = ANY('{{{types}}}') AND published_at IS NOT NULL AND created_at >= :'since'
      -- The inbox may have forgotten older events.
      AND created_at > greatest((SELECT at FROM heartbeat), (SELECT max(created_at) FROM outbox)) - interval '28 days'
      AND NOT EXISTS (SELECT FROM handled WHERE handled.id = outbox.id);
    \connect postgres
\endif
"""  # noqa: E501  psql's \copy is one line
# Deletes the relay's record of its marker, a message in the broker whose absence signals data loss. Otherwise the relay
# would conclude that a new stack's broker has lost its data, and republish everything.
FORGET_MARKER = r"""
SELECT count(*) = 1 AS found FROM pg_database WHERE datname = '{ours}' \gset
\if :found
    \connect {ours}
    {forget};
    \connect postgres
\endif
"""
# The statement for `{forget}` above. A restored database may lack either table, and the migration job would copy the
# row of `idempotency` to the other one.
FORGET_RECOVERY = """
    DO $$ BEGIN
        IF to_regclass('idempotency') IS NOT NULL THEN DELETE FROM idempotency WHERE route = 'relay'; END IF;
        IF to_regclass('chassis_recovery') IS NOT NULL THEN DELETE FROM chassis_recovery; END IF;
    END $$
"""
# Another such statement. The deployed code may be many steps ahead of the restored record, so the next migration job
# must accept it (`chassis.schema.contracts`). No rollout is in progress, so no payload may wait for a newer version.
ACCEPT_DEPLOYED = """
    DO $$ BEGIN
        IF to_regclass('chassis_contracts') IS NOT NULL THEN
            INSERT INTO chassis_contracts
            SELECT 'restored', snapshot, clock_timestamp() FROM chassis_contracts ORDER BY deployed_at DESC LIMIT 1
            ON CONFLICT DO NOTHING;
            DELETE FROM chassis_new_fields;
        END IF;
    END $$
"""
# Another such statement. It adds the time that this restore discards to a setting of the database, so that checks can
# tell forgotten work from wrong work.
RECORD_LOST_TIME = """
    DO $$ BEGIN
        IF to_regclass('heartbeat') IS NOT NULL THEN
            EXECUTE format('ALTER DATABASE %I SET quicksand.lost_time = %L', current_database(),
                CAST(coalesce(current_setting('quicksand.lost_time', true), '{}') AS tstzmultirange)
                + (SELECT multirange(tstzrange(least(greatest(at, pg_last_xact_replay_timestamp()), now()), now()))
                   FROM heartbeat));
        END IF;
    END $$
"""
# While a cluster has this setting, no service starts on it (`chassis.schema.migrations`), and each prints its value.
MARK_UNFINISHED = "ALTER ROLE ALL SET quicksand.unfinished_restore = $advice${}$advice$;\n"
MARK_FINISHED = "ALTER ROLE ALL RESET quicksand.unfinished_restore;\n"
UNFINISHED = "SELECT current_setting('quicksand.unfinished_restore', true)"
MIGRATED_SINCE = "SELECT max(applied_at) > '{moment}' FROM {table}"
ON_ONE_DISK = ("native", "compose")  # the runtimes whose Postgres nodes share one disk
OTHER_CLUSTER = "that cluster is not running: the erasures and other carried rows that it has recorded later are lost"
UNCHANGED = "the databases are as they were"
RESUME = "start any Postgres node that quicksand status shows as stopped, and run"


@dataclass(frozen=True)
class Target:
    """The point to restore. `moment` is `None` for the end of the archived WAL. `cluster` is a system identifier.

    `may_lose` names the services whose carried rows the user has given up, because they cannot be read.
    """

    moment: datetime | None
    cluster: int | None = None
    may_lose: Collection[str] = ()


def beside(stack: Stack, copy: Stack, target: Target, report: Report) -> None:
    """Restore the databases of `stack` into `copy`, a new stack. `stack` keeps running.

    Raises `StackError` on a failure or a signal. Call this in the main thread, because it installs signal handlers.
    """
    delete, signals, left = f"quicksand down --stack {copy.name} --volumes", Signals(), ""
    try:
        with signals.handled(), signals.cancellable(), RestoreLock(stack):
            _reject_existing(copy, delete)
            node, left = _recover(stack, target, report, [MARK_FINISHED]), f"; delete the incomplete copy: {delete}"
            report(f"starting the databases of '{copy.name}'")
            with subprocess.Popen(stack.archive(node, "export"), stdout=subprocess.PIPE) as export:  # noqa: S603  no shell
                assert export.stdout is not None
                copy.up_from(export.stdout)
    except (StackError, Cancelled) as error:
        raise StackError(f"{str(error) or 'interrupted'}{left}") from None


def _reject_existing(copy: Stack, delete: str) -> None:
    if copy.exists:
        raise StackError(f"there is a stack '{copy.name}': choose another name with --into, or delete it: {delete}")


def migrated_since(stack: Stack, moment: datetime) -> list[str]:
    """Return the services whose live database was migrated after this moment. Unreadable databases are skipped."""
    tables = ("applied_migrations", "chassis_migrations")  # an older database has no `chassis_migrations`
    queries = [MIGRATED_SINCE.format(moment=moment.isoformat(), table=table) for table in tables]
    found = []
    for name, service in HOSTED.items():
        with suppress(StackError):
            if any(stack.sql(query, service.database).strip() == "t" for query in queries):
                found.append(name)
    return found


def in_place(stack: Stack, target: Target, report: Report, *, migrate: bool = False) -> None:
    """Stop the services, put the databases back to the target, and start the services.

    `migrate` runs the migration jobs before the services start. It is optional because a restore may undo a migration.

    Until the backup is recovered, an error or a signal starts the services on the unchanged databases. After that,
    signals are deferred, and after an error or a kill no service starts until a restore has finished. Raises
    `StackError` that says what state the stack is in. Call it in the main thread.
    """
    signals, resume = Signals(), f"{RESUME}: {_command(stack, target, migrate=migrate)}"
    mark = MARK_UNFINISHED.format(resume)
    try:
        with signals.handled(), RestoreLock(stack) as lock:
            with signals.cancellable():
                found = survey(stack)
                base = found.base(target.moment, target.cluster)  # fail before stopping anything if no backup fits
                if found.failures:  # a node that is down now would come back with the newer data
                    raise StackError(found.failures[0])
                if base.cluster != found.running:
                    report(f"warning: {OTHER_CLUSTER}")
                for each in stack.postgres_nodes:  # cancel an abandoned restore, which the next start would apply
                    run_on_node(stack, each, "stay")
                reopen = stack.reopening()
            node, leader, last_start = _stop_and_recover(stack, target, mark, reopen, signals, report)
            report("replacing the databases")
            try:
                with suppress(StackError):  # the live cluster may be broken, which is a reason to restore
                    signals.complete(stack.sql, mark, "postgres")
                _swap(stack, node, leader, signals, lock, report)
                signals.complete(_require_still_stopped, stack, last_start)
                report("emptying the queues and the cache, which are of the time after")
                signals.complete(_purge_queues_and_cache, stack)
                signals.complete(stack.sql, MARK_FINISHED, "postgres")
            except (StackError, OSError) as error:
                raise StackError(
                    f"{error}; the services are stopped, and the databases may be partly replaced: {resume}"
                ) from None
            for name in SIDECARS:
                report(f"warning: {name} is a sidecar, whose database is not restored: it may get replies twice")
            if migrate:
                _migrate(stack, signals, report)
            _start_services(reopen, "the databases are restored", signals, report)
    except Cancelled:
        raise StackError(f"interrupted; {UNCHANGED}") from None


def _command(stack: Stack, target: Target, *, migrate: bool) -> str:
    """Return the command line that repeats this restore."""
    moment = f"'{target.moment}'" if target.moment else "latest"
    options = (f" --cluster {target.cluster}" if target.cluster else "") + (" --migrate" if migrate else "")
    return f"quicksand restore --stack {stack.name} --to {moment}{options} --in-place"


def _stop_and_recover(  # noqa: PLR0917  a step of `in_place`
    stack: Stack, target: Target, mark: str, reopen: Callable[[], None], signals: Signals, report: Report
) -> tuple[str, str, float]:
    """Stop the services and recover the backup, on which the statement `mark` is run.

    Returns the node that has the recovered cluster, the primary, and the time of the services' last start.
    """
    try:
        report("stopping the services; if this command is killed, start them with: quicksand up")
        signals.complete(stack.close)
        with signals.cancellable():
            last_start = max((one.started for one in _instances(stack)), default=0.0)
            node = _recover(stack, target, report, [*carried.scripts(stack, target.may_lose), *jobs.scripts(), mark])
            leader = survey(stack).leader
            _require_never_started(stack, last_start)
            return node, leader, last_start
    except (StackError, OSError, Cancelled) as error:
        state = f"{str(error) or 'interrupted'}; {UNCHANGED}"
        if resume := _unfinished(stack):
            raise StackError(f"{state}, and an earlier restore is unfinished: {resume}") from None
        _start_services(reopen, state, signals, report)
        raise StackError(f"{state}, and the services are up again") from None


def _unfinished(stack: Stack) -> str:
    """Return how to finish an earlier restore, or an empty string if there is none."""
    with suppress(StackError):
        return stack.sql(UNFINISHED, "postgres")
    return ""


def _instances(stack: Stack) -> list[Component]:
    """Return the services' instances, running or not. Swarm appends `@NODE` to their names."""
    return [one for one in stack.components() if split_instance(one.name.partition("@")[0])[0] in SERVICES]


def _require_never_started(stack: Stack, last_start: float) -> None:
    """Raise `StackError` if an instance runs, or has run since `last_start`: `docker` and `kubectl` take no lock."""
    found = (one for one in _instances(stack) if one.pid or (one.node and one.started) or one.started > last_start)
    if started := ", ".join(one.name for one in found):
        raise StackError(f"something has started {started} during the restore")


def _require_still_stopped(stack: Stack, last_start: float) -> None:
    """Check again after the replacement. An instance would now apply the queued events to the earlier data."""
    try:
        _require_never_started(stack, last_start)
    except StackError as error:
        stack.close()
        raise StackError(f"{error}, and what was accepted meanwhile may be lost") from None


def _migrate(stack: Stack, signals: Signals, report: Report) -> None:
    """Run the migrations. Only warn of a failure: the service may need no migration, and all services must start."""
    report("migrating the databases")
    for service in HOSTED:
        try:
            signals.complete(stack.migrate, service)
        except (StackError, OSError) as error:
            report(f"warning: {service} was not migrated: {error}")


def _start_services(reopen: Callable[[], None], state: str, signals: Signals, report: Report) -> None:
    report("starting the services")
    try:
        signals.complete(reopen)
    except (StackError, OSError) as error:
        raise StackError(f"{state}, but the services have not started ({error}): quicksand up") from None


def _recover(stack: Stack, target: Target, report: Report, scripts: Iterable[str] = ()) -> str:
    """Recover the backup next to the live data, and run `scripts` there. Returns the node that has the result."""
    found = survey(stack)
    base = found.base(target.moment, target.cluster)
    if found.leader:
        try:
            run_on_node(stack, found.leader, "flush")
        except StackError as error:  # continue, because the restore may not need the missing WAL
            report(f"warning: the newest WAL could not be archived: {error}")
    report(f"recovering cluster {base.cluster} on {base.node}, from the backup of {format_time(base.ended)}")
    for warning in found.warnings(base):
        report(f"warning: {warning}")
    request = {
        "backup": base.row,
        "moment": target.moment.isoformat(" ") if target.moment else "",
        "timelines": found.timelines(base, target.moment),
        "newest": found.newest_timeline(base),
        "script": "".join([*_republish_scripts(), *scripts]),
        "copies": len(stack.postgres_nodes) if stack.runtime in ON_ONE_DISK else 1,
    }
    with attached(stack, base.node, "recover") as recovery:
        recovered = json.loads(recovery.response(json.dumps(request)))
    if (used := datetime.fromtimestamp(recovered["backup_ended"], UTC)) != base.ended:
        report(f"an earlier restore has undone that backup's timeline: the backup of {format_time(used)} was used")
    if last := recovered["last_commit"]:
        report(f"the last recovered commit is of {format_time(datetime.fromisoformat(last))}")
    for line in recovered.get("output", "").splitlines():
        report(line)
    for database in recovered["dropped"]:
        report(f"warning: the database {database} is lost, because it was being dropped: to get it, go further back")
    return base.node


def _republish_scripts() -> Iterator[str]:
    for statement in (FORGET_RECOVERY, ACCEPT_DEPLOYED, RECORD_LOST_TIME):
        yield from (FORGET_MARKER.format(forget=statement, ours=service.database) for service in HOSTED.values())
    for publisher, subscribers in subscriptions().items():
        if publisher in SIDECARS:
            continue
        for subscriber, service in HOSTED.items():
            if types := sorted(type_ for type_, names in subscribers.items() if subscriber in names):
                ours = SERVICES[publisher].database
                yield UNPUBLISH.format(ours=ours, theirs=service.database, types=",".join(types))


def _swap(stack: Stack, first: str, leader: str, signals: Signals, lock: RestoreLock, report: Report) -> None:  # noqa: PLR0917  a step of `in_place`
    """Restart the nodes on the recovered data. The node `first` has that data, and the other nodes copy it."""
    # Mark the recovered data for use, before others discard theirs.
    signals.complete(run_on_node, stack, first, "succeed")
    for node in sorted(stack.postgres_nodes, key=leader.__eq__):  # the primary last, so that no standby is promoted
        report(f"stopping {node}")
        if node != first:
            signals.complete(run_on_node, stack, node, "retire")  # mark the node's data to be discarded
        signals.complete(stack.stop_node, node)
    for node in sorted(stack.postgres_nodes, key=first.__ne__):
        report(f"starting {node}")
        signals.complete(stack.start_node, node)
        with suppress(StackError):  # a competing restore may hold this node's lock briefly before it fails
            lock.take(node)


def _is_outdated(queue: str) -> bool:
    """Whether to purge this queue. Of a restored service, all queues are purged except the marker queue.

    A sidecar is not restored, so only its marker queue is purged. The missing marker makes the sidecar republish.
    """
    return is_marker(queue) == (queue.partition(".")[0] in SIDECARS)


def _purge_queues_and_cache(stack: Stack) -> None:
    for vhost in (service.vhost for service in SERVICES.values()):
        rows = stack.control("rabbitmq", "list_queues", "--vhost", vhost, "--formatter", "json", "name", "messages")
        for row in json.loads(rows):
            if row["messages"] != 0 and _is_outdated(row["name"]):
                stack.control("rabbitmq", "purge_queue", "--vhost", vhost, row["name"])
    with suppress(StackError):  # a Redis that is down restarts empty
        stack.control("redis", "FLUSHALL")

"""The contract check of `quicksand up`: compares the code's schemas with those that the last `up` deployed.

The deployed contracts are stored in the database `postgres`, so all clones see them. They are deleted with the data.
"""

import os
import sys
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from pathlib import Path

from chassis.contracts import rules
from chassis.contracts.snapshot import ACCEPT, FILE, Snapshot
from quicksand.base import programs
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import split_instance
from quicksand.base.services import HOSTED, SERVICES
from quicksand.contracts import committed, messages
from quicksand.stack import Report, Stack, StackError
from quicksand.stack.rollout import Rollout
from quicksand.topology import leftovers, losses, sink
from quicksand.topology.files import Row
from quicksand.topology.management import Management, ManagementError

COMMAND = "quicksand up"
END_SUBSCRIPTION = "DELETE FROM chassis_subscriptions WHERE type = $type${}$type$"
# Imports create little garbage, so without the collector they take a fifth less time.
DESCRIBE = "import gc, runpy; gc.disable(); runpy.run_module('quicksand.contracts.describing', run_name='__main__')"


@contextmanager
def checked(stack: Stack, accept: Collection[str], report: Report, root: Path = CHECKOUT) -> Iterator[None]:
    """Check the contracts around a deployment, and record them. Raises `StackError` for an unaccepted breaking change.

    Sets `stack.rollout`, and unbinds the events that a service no longer consumes. If the block fails, the
    services that keep running get their former bindings back.

    The deployed contracts of a stopped stack cannot be read, so the check uses those in git. The migration jobs then
    compare with their own records, before a service starts. They get `accept` through the environment.
    """
    if accept:
        os.environ[ACCEPT] = ",".join(accept)
    generated = committed.generated(root)
    if (code := _describe_code(report) or committed.intact(root)) is None:
        yield
        return
    code = replace(code, accepted=generated.accepted if generated else [], known=[])
    stored = _load(stack)
    old = stored or (next(iter(committed.baselines(root, code)), None) if _has_data(stack) else None)
    found = rules.unaccepted(old or Snapshot(), code, accept)
    if old and (breaks := rules.breaks(old, found)):
        messages.reject_unknown(accept, old, code)
        messages.reject(breaks, "deployed" if stored else "committed", COMMAND)
    readers = _replaced_first(old, code) if old and stack.running else {}
    stack.rollout = Rollout(readers, {service: code.digest(service) for service in SERVICES})
    for warning in messages.warnings(found):
        report(warning)

    with ExitStack() as undo:
        # Record the new schemas before the rollout, because even a failed rollout may write payloads with them.
        if stored and (during := stored.with_history([code])) != stored:
            undo.callback(_restore, stack, stored, _instances(stack))
            _store(stack, during)
        if old:
            _resubscribe(stack, old, code, report, undo)
        yield
        undo.pop_all()

    latest = _load(stack)
    if (before := latest or old) and before.subscriptions != code.subscriptions:
        _remove_sink(stack)
    record = _snapshot_to_store(latest or old or Snapshot(), code, accept)
    if record != latest and not _store(stack, record) and old:
        report("warning: the deployed contracts cannot be stored in this Postgres: up checks only uncommitted changes")


def _replaced_first(old: Snapshot, code: Snapshot) -> dict[str, set[str]]:
    """Map each publisher to the subscribers that it must follow, so that it stays as it is if they do not start."""
    readers = rules.readers_of_new_fields(old, code)
    for publisher, subscriber in rules.first_and_last_subscribers(old, code):
        if subscriber in SERVICES:
            readers.setdefault(publisher, set()).add(subscriber)
    return readers


def _snapshot_to_store(old: Snapshot, code: Snapshot, accept: Collection[str]) -> Snapshot:
    """Return the code's contracts, plus the stack's earlier schemas and the accepted problems that still exist."""
    new = code.with_history([old])
    accepted = [each.key for each in rules.findings(new, new) if each.name in accept or each.is_in(old.accepted)]
    return replace(new, accepted=accepted)


def _restore(stack: Stack, stored: Snapshot, before: set[tuple[str, float]]) -> None:
    """Restore the stored contracts after a failed deployment, if the deployment replaced no instance."""
    if before and before == _instances(stack):
        _store(stack, stored)


def _instances(stack: Stack) -> set[tuple[str, float]]:
    with suppress(StackError):
        return {(each.name, each.started) for each in stack.components() if split_instance(each.name)[0] in SERVICES}
    return set()


def _describe_code(report: Report) -> Snapshot | None:
    """Describe the code's schemas. Use a subprocess, because importing the services may fail on this host."""
    done = programs.run([sys.executable, "-P", "-c", DESCRIBE], check=False)
    if (code := Snapshot.parse(done.stdout)) is None:
        reason = done.stderr.strip().rpartition("\n")[2]
        report(f"the services cannot be imported here ({reason}): checking {FILE} instead of their code")
    return code


def _resubscribe(stack: Stack, old: Snapshot, new: Snapshot, report: Report, undo: ExitStack) -> None:
    """Unbind the ended subscriptions, and prepare to undo that and the topology job's new bindings."""
    ended = {(service, name) for service, name in old.subscriptions - new.subscriptions if service in new.services}
    begun = new.subscriptions - old.subscriptions
    if (bound := _bindings(stack, ended | begun)) is None:
        return
    # A subscription that is bound already may be in use, although no `up` has recorded it.
    undo.callback(_unbind_unready, stack, begun - {*map(_subscription, bound)}, _instances(stack), report)
    if rows := [row for row in bound if _subscription(row) in ended]:
        undo.callback(_bind, stack, rows, report)
        _unbind(stack, rows, report)


def _bindings(stack: Stack, subscriptions: Collection[tuple[str, str]]) -> list[Row] | None:
    """Return the bindings of these subscriptions, if the broker responds. Otherwise the topology job reports them."""
    with suppress(StackError, ManagementError):
        if subscriptions and stack.running and "rabbitmq-management" in stack.places:
            return [row for row in _broker(stack).get("bindings") if _subscription(row) in subscriptions]
    return None


def _unbind(stack: Stack, rows: list[Row], report: Report) -> None:
    with suppress(StackError, ManagementError):
        broker = _broker(stack)
        losses.forget(rows, broker)
        sink.replace(broker, rows)
        for row in rows:
            broker.delete("bindings", row["vhost"], "e", row["source"], "q", row["destination"], row["properties_key"])
        for service, name in sorted({*map(_subscription, rows)}):
            report(f"{service} is unsubscribed from {name}")


def _unbind_unready(stack: Stack, begun: set[tuple[str, str]], before: set[tuple[str, float]], report: Report) -> None:
    """End the new subscriptions of services that still run old code: each such event would hold up its subject."""
    outdated = {split_instance(name)[0] for name, _ in before & _instances(stack)}
    if rows := _bindings(stack, {each for each in begun if each[0] in outdated}):
        _unbind(stack, rows, report)
        # Forget when they began, or the events until the next attempt would count as theirs.
        for service, name in {each for each in map(_subscription, rows) if each[0] in HOSTED}:
            with suppress(StackError):
                stack.sql(END_SUBSCRIPTION.format(name), HOSTED[service].database)
        report("the events so far wait for the new version; after its deployment, quicksand backfill sends the rest")


def _bind(stack: Stack, rows: list[Row], report: Report) -> None:
    try:
        _broker(stack).post("definitions", body={"bindings": rows})
    except (StackError, ManagementError) as error:
        report(f"warning: the broker has not restored the subscriptions ({error}): run {COMMAND} with the old code")
    else:
        _remove_sink(stack)
        report("the subscriptions are restored; quicksand backfill delivers the events that a service has missed")


def _remove_sink(stack: Stack) -> None:
    with suppress(StackError, ManagementError):
        if "rabbitmq-management" in stack.places:
            sink.remove(_broker(stack))


def _subscription(binding: Row) -> tuple[str, str]:
    return leftovers.owner(binding), binding["routing_key"].partition(".")[2]


def _broker(stack: Stack) -> Management:
    return Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))


def _has_data(stack: Stack) -> bool:
    with suppress(StackError):
        return stack.running or stack.has_data
    return True


def _load(stack: Stack) -> Snapshot | None:
    try:
        stored = stack.sql("SELECT snapshot FROM deployed_contracts") if stack.running else ""
    except StackError:  # the table is missing, or Postgres is down or external
        return None
    snapshot = Snapshot.parse(stored)
    if stored and snapshot is None:
        raise StackError(
            f"the deployed contracts of '{stack.name}' are unreadable: use the Quicksand that deployed them, "
            f"or discard them with quicksand admin --stack {stack.name} primary -c 'TRUNCATE deployed_contracts'"
        )
    return snapshot


def _store(stack: Stack, snapshot: Snapshot) -> bool:
    # Commit locally, without waiting for the standby: the standby may be down until this `up` starts it.
    script = f"""
        SET LOCAL synchronous_commit = local;
        CREATE TABLE IF NOT EXISTS deployed_contracts (snapshot text NOT NULL);
        TRUNCATE deployed_contracts;
        INSERT INTO deployed_contracts VALUES (convert_from(decode('{snapshot.dump().encode().hex()}', 'hex'), 'UTF8'));
    """  # noqa: S608  hexadecimal digits
    with suppress(StackError):
        stack.execute("psql", "-X1", "-v", "ON_ERROR_STOP=1", "-d", "postgres", "-f", "-", stdin=script)
        return True
    return False

"""The check of `quicksand up`: the code against the contracts that the last `up` has deployed.

They are stored in the stack's database `postgres`. So every clone sees them, and they are deleted with the data.
"""

import subprocess
import sys
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from quicksand.base.checkout import CHECKOUT
from quicksand.contracts import committed, rules
from quicksand.contracts.snapshot import Snapshot
from quicksand.stack import Report, Stack, StackError
from quicksand.topology import leftovers
from quicksand.topology.management import Management, ManagementError


def prepare(stack: Stack, accept: Collection[str], report: Report, root: Path = CHECKOUT) -> Snapshot | None:
    """Returns the code's contracts, for `record`. Raises `StackError` for a breaking change that is not accepted.

    Unbinds the events that a service no longer consumes. If the stack has data, but its contracts cannot be read, the
    committed ones take their place.
    """
    generated = committed.generated(root)
    if (code := _of_code(report) or generated) is None:
        return None
    stored = _load(stack)
    old = stored or (next(iter(committed.baselines(root)), None) if _has_data(stack) else None)
    # Whether a removed payload is still written or waiting differs from stack to stack.
    accepted = {*(generated or Snapshot()).accepted} - {each.key for each in rules.removals(old or Snapshot())}
    found = rules.findings(old or Snapshot(), code)
    found = [each for each in found if each.name not in accept and not each.is_in(accepted)]
    if old:
        known = {each.key for each in rules.findings(old, old)}
        if breaks := [each for each in found if not (each.harmless or each.is_in(known))]:
            rules.reject_unknown(accept, old, code)
            rules.reject(breaks, "deployed" if stored else "committed", "quicksand up")
    for warning in rules.warnings(found):
        report(warning)
    if stored:  # a rollout that fails halfway may have written the new schemas
        _store(stack, stored.with_history([code]), stored)
    if old:
        _unbind(stack, old, code, report)
    return code.with_history([old] if old and not stored else [])


def record(stack: Stack, code: Snapshot | None) -> None:
    """Store these contracts as the deployed ones, unless the stack's databases are external."""
    if code:
        stored = _load(stack)
        _store(stack, code.with_history([stored] if stored else []), stored)


def _of_code(report: Report) -> Snapshot | None:
    """In a process of its own: the services' code may be broken, or need what only its image has."""
    command = [sys.executable, "-P", "-m", "quicksand.contracts.describing"]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)  # noqa: S603  our own module
    if (code := Snapshot.parse(done.stdout)) is None:
        reason = done.stderr.strip().rpartition("\n")[2]
        report(f"the services cannot be imported here ({reason}): checking {committed.FILE} instead of their code")
    return code


def _unbind(stack: Stack, old: Snapshot, new: Snapshot, report: Report) -> None:
    """If the broker cannot be reached from here, the topology job lists these bindings."""
    ended = {(service, name) for service, name in old.subscriptions - new.subscriptions if service in new.services}
    with suppress(StackError, ManagementError):
        if not (ended and stack.running and "rabbitmq-management" in stack.places):
            return
        broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
        for row in broker.get("bindings"):
            if (leftovers.owner(row), row["routing_key"].partition(".")[2]) in ended:
                broker.delete(
                    "bindings", row["vhost"], "e", row["source"], "q", row["destination"], row["properties_key"]
                )
        for service, name in sorted(ended):
            report(f"{service} is unsubscribed from {name}")


def _has_data(stack: Stack) -> bool:
    with suppress(StackError):
        return stack.running or stack.has_data
    return True


def _load(stack: Stack) -> Snapshot | None:
    with suppress(StackError):  # the table is missing, or Postgres is down or external
        if stack.running:
            return Snapshot.parse(stack.sql("SELECT snapshot FROM deployed_contracts"))
    return None


def _store(stack: Stack, snapshot: Snapshot, stored: Snapshot | None) -> None:
    if snapshot == stored:
        return
    # A standby that is down must not delay the `up` that starts it.
    script = f"""
        SET LOCAL synchronous_commit = local;
        CREATE TABLE IF NOT EXISTS deployed_contracts (snapshot text NOT NULL);
        TRUNCATE deployed_contracts;
        INSERT INTO deployed_contracts VALUES (convert_from(decode('{snapshot.dump().encode().hex()}', 'hex'), 'UTF8'));
    """  # noqa: S608  hexadecimal digits
    with suppress(StackError):
        stack.execute("psql", "-X1", "-v", "ON_ERROR_STOP=1", "-d", "postgres", "-f", "-", stdin=script)

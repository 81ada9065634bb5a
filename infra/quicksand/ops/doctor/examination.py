"""Runs all of the doctor's checks concurrently. An unresponsive server is a finding, and stops no other check."""

import asyncio
import os
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Self
from uuid import UUID

from quicksand import runtimes
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.primary import FAILURES, reachable
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor import (
    backups,
    broker,
    components,
    database,
    disks,
    drift,
    losses,
    overdue,
    progress,
    project,
    requests,
    sidecars,
    signals,
    snapshots,
)
from quicksand.ops.doctor.findings import Finding, Severity, broken, warning
from quicksand.ops.doctor.overdue import Overdue
from quicksand.ops.doctor.symptoms import LoggedException, Symptom
from quicksand.stack import Stack
from quicksand.topology.management import ManagementError

TIMEOUT_SECONDS = 5.0
DEFAULT_CONNECTIONS = 34  # what one instance needs with default pools; used if Prometheus has no number
# Pairs of runbooks: (cause, misleading). If any finding has `cause`, findings with `misleading` get `cause` instead.
RUNBOOK_OVERRIDES = (
    (disks.RUNBOOK, "NoSynchronousStandby"),
    ("EtcdAway", "NoSynchronousStandby"),
    ("EtcdSpaceLow", "NoSynchronousStandby"),
    ("NoPrimary", "NoSynchronousStandby"),
    ("BrokerAlarm", "BrokerConnectionDown"),
)
MEASUREMENTS = ("requests", "queues", "backups")  # the checks that need Prometheus
BY_ADDRESS = {"remote", "reached"}  # runtimes that know only addresses, and cannot list the components


@dataclass(frozen=True)
class ExaminedStack:
    """The stack to examine. `stack` is `None` if only its addresses are known. `prometheus` is a URL, or empty."""

    addresses: Addresses
    prometheus: str
    stack: Stack | None

    @classmethod
    def load(cls, name: str | None = None) -> Self:
        """Find the named stack, or else the one in the environment. Raises `StackError` if there is none."""
        addresses = Addresses.load(name)
        if addresses.own:
            return cls(addresses, addresses.own.prometheus, None)
        configured = "" if name else os.environ.get("PROMETHEUS_URL", "")
        with suppress(StackError):
            stack = runtimes.running(name)
            known = stack.addresses
            if known.get("EDGE_URL") == addresses.edge:  # else the environment variables describe another stack
                seen = None if stack.runtime in BY_ADDRESS else stack
                return cls(addresses, configured or known.get("PROMETHEUS_URL", ""), seen)
        return cls(addresses, configured, None)


@dataclass(frozen=True)
class Report:
    """The doctor's result. `findings` has user-visible symptoms first, then the rest by severity, causes first.

    `overdue` is `None` if the databases could not be read; a finding says why. `unmeasured` names the `MEASUREMENTS`
    that have no result.
    """

    findings: list[Finding]
    overdue: dict[UUID, Overdue] | None
    unmeasured: Sequence[str] = ()

    @property
    def broken(self) -> bool:
        return any(finding.severity is Severity.BROKEN for finding in self.findings)


async def examine(patient: ExaminedStack) -> Report:
    """Run all checks, without changing anything. A check that hangs times out after some seconds.

    Raises `DeclarationError` if the project's module `doctor` is wrong.
    """
    prometheus = Prometheus(patient.prometheus, TIMEOUT_SECONDS) if patient.prometheus else None
    if unwritable := await asyncio.to_thread(disks.prometheus_unwritable, prometheus):
        prometheus = None  # its samples are outdated
    own = patient.addresses.own  # the external servers, if the stack uses any
    known = (*signals.CHECKS, signals.PRESSURE._replace(runbook=project.declarations().slow_runbook))

    def run_query(check: Callable[[Prometheus], list[Finding]]) -> list[Finding]:
        try:
            return check(prometheus) if prometheus else []
        except StackError:
            return [warning("prometheus", "does not respond: alerts and the services' state are unknown", "TargetDown")]

    def absent() -> tuple[list[Finding], list[Finding]]:
        """Return the findings for components that are down, and for components that are not ready."""
        if patient.stack:
            return components.down_and_unready(patient.stack)
        checks = signals.EXTERNAL_COMPONENT_CHECKS if own else signals.COMPONENT_CHECKS
        return run_query(lambda each: signals.read(each, checks)), []

    (full, (gone, unready)), (in_db, subjects), at_broker, checked, alerts, (measured, log) = await asyncio.gather(
        asyncio.gather(asyncio.to_thread(disks.full, patient.stack, prometheus), asyncio.to_thread(absent)),
        _check_databases(patient.addresses, prometheus),
        asyncio.to_thread(_check_broker, patient.addresses),
        asyncio.to_thread(run_query, lambda each: [*signals.differing_settings(each), *signals.read(each, known)]),
        asyncio.to_thread(run_query, lambda each: signals.alerts(each, signals.BUNDLED_SERVER_JOBS if own else ())),
        asyncio.gather(
            asyncio.to_thread(_measure, prometheus, with_backups=not own),
            asyncio.to_thread(_logged_exceptions, prometheus),
        ),
    )
    explained = {(one.where, one.runbook) for one in checked} | {(one.where, "NoSynchronousStandby") for one in full}
    unready = [finding for finding in unready if (finding.where, finding.runbook) not in explained]
    if ("etcd", "EtcdSpaceLow") in explained:  # its alarm fails etcd's health check
        unready = [finding for finding in unready if finding.runbook != "EtcdAway"]
    unseen = [warning("not seen", message) for message in _unchecked(patient)]
    # List the skipped checks before the other warnings, so that truncated output still shows them.
    seen: list[Symptom | Finding] = [
        *unseen,
        *full,
        *unwritable,
        *gone,
        *measured.get("requests", ()),
        *in_db,
        *at_broker,
        *unready,
        *checked,
    ]
    seen += [*measured.get("queues", ()), *progress.unfinished((subjects or {}).values()), *measured.get("backups", ())]
    findings = sort_findings([each for each in seen if isinstance(each, Finding)], alerts)
    symptoms = [each.explained(findings, log) for each in seen if isinstance(each, Symptom)]
    return Report([*symptoms, *findings], subjects, [name for name in MEASUREMENTS if name not in measured])


def _measure(prometheus: Prometheus | None, *, with_backups: bool) -> dict[str, Sequence[Symptom | Finding]]:
    """Return the results of those `MEASUREMENTS` that Prometheus has data for."""
    found: dict[str, Sequence[Symptom | Finding]] = {} if with_backups else {"backups": []}
    if prometheus is None:
        return found
    now = time.time()
    with suppress(StackError):
        if (failures := requests.examine(prometheus)) or prometheus.at(requests.MEASURED, now):
            found["requests"] = failures
        found["queues"] = progress.unhandled(prometheus)
        if with_backups and (prometheus.at(backups.MEASURED, now) or not prometheus.at(backups.EXPECTED, now)):
            found["backups"] = backups.examine(prometheus)
    return found


def _logged_exceptions(prometheus: Prometheus | None) -> list[LoggedException]:
    with suppress(StackError):  # another finding says that Prometheus does not respond
        return signals.logged_exceptions(prometheus) if prometheus else []
    return []


def _unchecked(patient: ExaminedStack) -> Iterator[str]:
    if patient.addresses.own:
        yield "failover, replication, backups and Redis itself, because these servers are external"
    if not patient.addresses.management:
        yield "the broker's alarms, queues and bindings, because MANAGEMENT_URL is not set"
    if not patient.prometheus:
        what = "the services' state" if patient.stack else "whether the services run, their state"
        yield f"{what} and the alerts, because PROMETHEUS_URL is not set"


def sort_findings(found: list[Finding], alerts: list[Finding]) -> list[Finding]:
    """Sort the findings worst first, without duplicates. An alert is added only if no finding has its runbook."""
    named = {finding.runbook for finding in found if not finding.hint}
    for cause, misleading in RUNBOOK_OVERRIDES:
        if cause in named:
            found = [replace(one, runbook=cause) if one.runbook == misleading else one for one in found]
    new_alerts = [alert for alert in alerts if alert.runbook not in named]
    return sorted(dict.fromkeys([*found, *new_alerts]), key=lambda one: (list(Severity).index(one.severity), one.hint))


async def _check_databases(
    addresses: Addresses, prometheus: Prometheus | None
) -> tuple[list[Symptom | Finding], dict[UUID, Overdue] | None]:
    found: list[Symptom | Finding] = []
    try:
        async with reachable(addresses) as (node, errors):
            found += [broken("postgres", str(error), "NoPrimary") for error in errors]
            needed, ages = {}, {}
            with suppress(StackError):  # another finding says that Prometheus does not respond
                if prometheus and node:
                    needed = await asyncio.to_thread(signals.by_service, prometheus, signals.CONNECTIONS)
                    ages = await asyncio.to_thread(signals.by_service, prometheus, signals.SNAPSHOT_AGE)
            for service, connection in node.items():
                role = addresses.role_of(service)
                connections = needed.get(service, DEFAULT_CONNECTIONS)
                found += [each async for each in database.access_findings(service, connection, connections, role)]
            found += await snapshots.findings(addresses, node, ages)
            for check in (database.failing_events, progress.outbox, progress.effects, progress.rejected_repeats):
                for service, connection in node.items():
                    found += [each async for each in check(service, connection)]
            if errors:  # the remaining checks compare the services' databases
                return found, None
            found += [finding async for finding in sidecars.findings(node)]
            found += [symptom async for symptom in project.symptoms(node)]
            subjects = await overdue.examine(node)
            empty = await asyncio.to_thread(broker.empty_queues, addresses) if subjects else set()
            return [*found, *await losses.findings(node, subjects, empty)], subjects
    except DeclarationError:
        raise
    except StackError as error:
        found.append(broken("postgres", str(error), "NoPrimary"))
    except FAILURES as error:
        what = f"the {PROJECT.subjects} cannot be read: {str(error) or 'no response'}"
        found.append(broken("postgres", what, "PoolExhausted"))
    return found, None


def _check_broker(addresses: Addresses) -> list[Finding]:
    if not addresses.management:
        return []
    try:
        with drift.connect_management(addresses) as management:
            return broker.findings(management, addresses.own.vhosts if addresses.own else None)
    except ManagementError as error:
        return [broken("rabbitmq", f"its management API cannot be used: {error}", "BrokerConnectionDown")]

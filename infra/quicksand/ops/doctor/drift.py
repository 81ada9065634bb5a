"""Detects topology drift: differences between the live RabbitMQ and its definitions.json.

Users and permissions are not compared, because this module logs in as `monitor`, which cannot see them.
`python -m quicksand.topology apply --check` compares them too, but needs the administrator's password.
"""

import ssl
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, nullcontext
from typing import NoReturn

from quicksand.base.checkout import located
from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.clients.addresses import Addresses
from quicksand.metrics.drift import registry
from quicksand.metrics.gateway import push
from quicksand.topology.drift import APPLY, KINDS, compare, named
from quicksand.topology.files import Definitions, Row, read_definitions, renamed, vhosts_of
from quicksand.topology.leftovers import owner
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import with_live_partitions

USER = "monitor"
SECTIONS = ("exchanges", "queues", "bindings", "policies")
TIMEOUT_SECONDS = 5.0
EXPORT_SECONDS = 15.0
GRACE_SECONDS = 180.0  # a failure counts as lasting only after this time, which is longer than a drill's outage
# The remedy on an external broker, where Quicksand has no account that could apply the topology.
IMPORT_ADVICE = located("import the definitions again (docs/how-to/external-servers.md)")


def management_client(url: str, password: str, tls: ssl.SSLContext | None = None) -> Management:
    management = Management(url, USER, password, tls)
    management.timeout_seconds = TIMEOUT_SECONDS
    return management


@contextmanager
def connect_management(addresses: Addresses) -> Iterator[Management]:
    """Yield a management client for the stack's broker or an external one. Adds advice to TLS errors."""
    external = addresses.own
    tls = external.management_tls(addresses.management) if external else None
    try:
        with external.broker.explaining_tls("it") if external and tls else nullcontext():
            yield management_client(addresses.management, addresses.monitor_password, tls)
    except ConnectionError as error:
        raise ManagementError(str(error)) from None


def differences(management: Management, vhosts: Mapping[str, str] | None = None) -> list[str]:
    """Return a message for each difference, with its remedy. Raises `ManagementError`.

    `vhosts` maps the declared vhosts to their names on an external broker.
    """
    definitions = read_definitions()
    declared = with_live_partitions(renamed(definitions, vhosts) if vhosts else definitions, management)
    live: Definitions = {section: management.get(section) for section in SECTIONS}
    limits: list[Row] = management.get("vhost-limits")
    actual = _comparable(live, declared)
    lines: list[str] = []
    for vhost in vhosts_of(declared):
        lines += _operator_policies(vhost, live["queues"])
        lines += [
            f"unexpected limit {name} = {value} in vhost {vhost}: rabbitmqctl clear_vhost_limits --vhost {vhost}"
            for row in limits
            if row["vhost"] == vhost
            for name, value in dict(row["value"]).items()
        ]
        for section in SECTIONS:
            kind = KINDS[section]
            lines += compare(kind, vhost, named(kind, vhost, declared[section]), named(kind, vhost, actual[section]))
    return [line.replace(APPLY, IMPORT_ADVICE) for line in lines] if vhosts else lines


def export(connect: Callable[[], Management], gateway: str, failures: Failures | None = None) -> NoReturn:
    """Push the number of differences every `EXPORT_SECONDS`, forever. An unreachable broker has its own alerts.

    `connect` is called each time, because a password may have been replaced.
    """
    failures = failures or Failures()
    while True:
        with failures.attempt("Exporting the topology drift", ManagementError, grace_seconds=GRACE_SECONDS):
            if not push(gateway, registry(len(differences(connect()))), job="doctor"):
                raise StackError(f"the Pushgateway at {gateway} is unreachable: see quicksand status")
        time.sleep(EXPORT_SECONDS)


def _comparable(live: Definitions, declared: Definitions) -> Definitions:
    """Return the live topology without built-in exchanges, exclusive queues and the leftovers of removed services."""
    private = {row["name"] for row in live["queues"] if row.get("exclusive")}
    gone = {owner(row) for row in live["queues"] if row["name"].endswith(".dead")} - {*map(owner, declared["queues"])}

    def counts(row: Row) -> bool:
        """Whether the row takes part in the comparison."""
        name = row.get("source", row.get("name", ""))  # for a binding, the name of its exchange
        is_built_in = not name or name.startswith("amq.")
        return not is_built_in and row.get("destination", name) not in private and owner(row) not in gone

    return {section: list(filter(counts, rows)) for section, rows in live.items()}


def _operator_policies(vhost: str, queues: list[Row]) -> Iterator[str]:
    """Yield a message for each operator policy. The names come from the queues: `monitor` may not list the policies."""
    limited = defaultdict(list)
    for queue in queues:
        if queue["vhost"] == vhost and queue.get("operator_policy"):
            limited[queue["operator_policy"]].append(queue["name"])
    for policy, (first, *others) in limited.items():
        where = f"{first} and {len(others)} more queues" if others else f"queue {first}"
        yield (
            f"unexpected operator policy {policy} on {where} in vhost {vhost}:"
            f" rabbitmqctl clear_operator_policy --vhost {vhost} {policy}"
        )

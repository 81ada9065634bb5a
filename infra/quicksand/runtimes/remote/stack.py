"""A stack of which only the addresses are known: RUNTIME=remote.

The environment variables that `quicksand env` prints give the stack's addresses and its secrets directory. Tools can
inspect such a stack and send it requests, but cannot start it, stop it or inject faults.
"""

import os
from pathlib import Path
from typing import Any

from quicksand import stack
from quicksand.base import addresses
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes.remote import nodes as postgres
from quicksand.stack import Component, StackError

NAMES = {variable for variable, _ in addresses.URLS.values()} | {*addresses.SERVERS.values()}
NODES = ("POSTGRES_PRIMARY", "POSTGRES_REPLICA")
# Setting one of these variables to an empty string declares that the stack lacks the component.
OPTIONAL = (*(one.http.variable for one in SIMULATORS.values()), "PROMETHEUS_URL")
NEEDED = ("EDGE_URL", *OPTIONAL, "MANAGEMENT_URL", "AMQP_ADDRESS", *NODES)


class RemoteStack(stack.Stack):
    runtime = "remote"
    running = exists = True

    def _unsupported(self, *_: Any, **__: Any) -> Any:
        raise StackError("only the stack's addresses are known here: start, stop and break it where it runs")

    check_requirements = prepare = up = down = rotate_key = failover = execute = control = _unsupported
    kill = lose = freeze = resume = stop = start = check = cut = start_extra = configured = _unsupported
    post_internal = variables = show_log = tell_services = tell_servers = tell_exporters = _unsupported
    published = nodes = own_secrets = property(_unsupported)

    @property
    def addresses(self) -> dict[str, str]:
        known = {name: value for name in NAMES if (value := os.environ.get(name))}
        absent = {name for name in OPTIONAL if os.environ.get(name) == ""}
        return known | {name: _variable(name) for name in NEEDED if name not in absent}

    def components(self) -> list[Component]:
        """Return no components, because they are not visible from here."""
        return []

    def instances(self, service: str) -> list[str]:
        """Return only the first instance, because the number of instances is unknown."""
        return [service]

    def cpu_seconds(self) -> dict[str, float]:
        """Return no measurements, because they are not available from here."""
        return {}

    @property
    def secrets(self) -> Path:
        return Path(_variable("QUICKSAND_SECRETS"))

    def dsn(self, role: str, database: str) -> str:
        """Return a URL that lists all nodes, so that the client finds the current primary."""
        hosts = ",".join(postgres.addresses(os.environ).values() or map(_variable, NODES))
        address = f"{role}:{self.secret(role)}@{hosts}/{database}"
        return f"postgresql://{address}?sslmode=disable&target_session_attrs=primary"


def _variable(name: str) -> str:
    """Return a required environment variable. Raises `StackError` if it is not set."""
    if value := os.environ.get(name):
        return value
    raise StackError(f"RUNTIME=remote needs {name}: quicksand env prints it where the stack runs")

"""The addresses and paths that the control room needs, from the variables that `quicksand env` prints."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from quicksand.base import passwords
from quicksand.base.errors import StackError
from quicksand.base.simulators import SIMULATORS
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.remote import nodes as postgres

VARIABLES = {
    "edge": "EDGE_URL",
    "edge_metrics": "EDGE_METRICS_URL",
    "broker": "MANAGEMENT_URL",
    "redis": "REDIS_ADDRESS",
    "prometheus": "PROMETHEUS_URL",
    "first_node": "POSTGRES_PRIMARY",
    "second_node": "POSTGRES_REPLICA",
}


@dataclass(frozen=True)
class Places:
    """The stack's addresses: URLs, except `host:port` for Redis and the Postgres nodes."""

    edge: str
    edge_metrics: str
    broker: str
    redis: str
    prometheus: str
    nodes: Mapping[str, str]  # the Postgres nodes, keyed by name
    secrets: Path
    simulators: Mapping[str, str]  # URLs, keyed by simulator
    logs: Path | None = None  # the directory of the services' logs, if this process can read them
    journal: Path | None = None  # the file in which a running drill records its fault
    stand_ins: frozenset[str] = frozenset()  # temporary instances of a rolling deployment
    optional: Mapping[str, str] = field(default_factory=dict)  # host -> `host:port` of optional servers

    @classmethod
    def load(cls, environ: Mapping[str, str]) -> Self:
        """Read the environment variables. Raises `StackError` naming what is missing or malformed."""
        needed = ("QUICKSAND_SECRETS", *VARIABLES.values(), *(one.http.variable for one in SIMULATORS.values()))
        if missing := [variable for variable in needed if not environ.get(variable)]:
            raise StackError(f"the control room needs {', '.join(missing)}: quicksand up sets them")
        found = {name: environ[variable] for name, variable in VARIABLES.items()}
        pair = dict(zip(postgres.DEFAULT, (found.pop("first_node"), found.pop("second_node")), strict=True))
        logs = Path(environ["ROOM_LOGS"]) if environ.get("ROOM_LOGS") else None
        stand_ins = frozenset(environ.get("ROOM_STAND_INS", "").split())
        optional = {address.partition(":")[0]: address for address in environ.get("ROOM_OPTIONAL", "").split()}
        return cls(
            **found,
            nodes=postgres.addresses(environ) or pair,
            secrets=Path(environ["QUICKSAND_SECRETS"]),
            simulators={name: environ[one.http.variable] for name, one in SIMULATORS.items()},
            logs=logs,
            journal=Path(environ["ROOM_JOURNAL"]) if environ.get("ROOM_JOURNAL") else None,
            stand_ins=stand_ins,
            optional=optional,
        )

    def password(self, user: str) -> str:
        return passwords.read(self.secrets, user)

    def tokens(self) -> Tokens:
        """Return the signer of bearer tokens for the page's traffic."""
        return Tokens(self.secrets / "tokens" / "signing_key.json")

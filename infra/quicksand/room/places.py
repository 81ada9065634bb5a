"""Where everything answers, from the variables that `python -m quicksand.runtime env` prints."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from quicksand.bearer import Tokens
from quicksand.errors import StackError
from quicksand.stack import passwords

VARIABLES = {
    "edge": "EDGE_URL",
    "edge_metrics": "EDGE_METRICS_URL",
    "provider": "PROVIDER_URL",
    "mails": "MAILSINK_URL",
    "broker": "MANAGEMENT_URL",
    "redis": "REDIS_ADDRESS",
    "prometheus": "PROMETHEUS_URL",
    "first_node": "POSTGRES_PRIMARY",
    "second_node": "POSTGRES_REPLICA",
}


@dataclass(frozen=True)
class Places:
    """URLs, and `host:port` of Redis and of the Postgres nodes, whichever of them leads."""

    edge: str
    edge_metrics: str
    provider: str
    mails: str
    broker: str
    redis: str
    prometheus: str
    first_node: str
    second_node: str
    secrets: Path
    logs: Path | None = None  # where the services' logs are, if they can be read here
    stand_ins: frozenset[str] = frozenset()  # instances that are there only while others are replaced
    optional: Mapping[str, str] = field(default_factory=dict)  # `host:port` of servers that may run, by host

    @classmethod
    def load(cls, given: Mapping[str, str]) -> Self:
        """Raises `StackError` naming what is missing."""
        needed = {"secrets": "QUICKSAND_SECRETS", **VARIABLES}
        if missing := [variable for variable in needed.values() if not given.get(variable)]:
            raise StackError(f"the control room needs {', '.join(missing)}: make up sets them")
        found = {name: given[variable] for name, variable in VARIABLES.items()}
        logs = Path(given["ROOM_LOGS"]) if given.get("ROOM_LOGS") else None
        stand_ins = frozenset(given.get("ROOM_STAND_INS", "").split())
        optional = {address.partition(":")[0]: address for address in given.get("ROOM_OPTIONAL", "").split()}
        return cls(**found, secrets=Path(given["QUICKSAND_SECRETS"]), logs=logs, stand_ins=stand_ins, optional=optional)

    def password(self, user: str) -> str:
        return passwords.read(self.secrets, user)

    def tokens(self) -> Tokens:
        """For visitors, and for the shop itself, which puts tickets on the shelf."""
        return Tokens(self.secrets / "tokens" / "signing_key.json")

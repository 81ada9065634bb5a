"""Finds a stack's addresses and passwords: in the environment first, then from the running stack named in STACK.

The variables are those that `quicksand env` prints; a user can set them by hand to describe a remote stack. If the user
provides Postgres and RabbitMQ (*external servers*, OWN_SERVERS), their addresses come from the services' settings.
"""

import dataclasses
import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self

from quicksand import runtimes
from quicksand.base import addresses, own_servers, passwords, text
from quicksand.base.errors import StackError
from quicksand.base.services import HOSTS, PER_ENVIRONMENT, SIDECARS, TLS_FILES
from quicksand.base.simulators import SIMULATORS
from quicksand.stack import Settings, Stack, simulated
lazy from chassis.data import DatabaseSettings
lazy from quicksand.clients.servers import Servers, sidecar_databases, sidecar_variables

# Field of `Addresses` -> environment variable.
VARIABLES = {
    "edge": "EDGE_URL",
    "management": "MANAGEMENT_URL",
    "amqp": "AMQP_ADDRESS",
    "postgres_primary": "POSTGRES_PRIMARY",
    "postgres_replica": "POSTGRES_REPLICA",
    "pushgateway": "PUSHGATEWAY_URL",  # optional: where `verify` pushes its result
}
SIMULATOR_VARIABLES = {name: simulator.http.variable for name, simulator in SIMULATORS.items()}
SECRETS = {"verifier_password": "verifier", "monitor_password": "monitor"}  # field of `Addresses` -> user

# Aliases are evaluated late. `dataclass` would evaluate the lazy names themselves, and import SQLAlchemy.
type _Servers = Servers
type _Databases = Mapping[str, DatabaseSettings]


@dataclass(frozen=True)
class Addresses:
    """A stack's URLs and `host:port` pairs, and the passwords of the read-only accounts `verifier` and `monitor`.

    After a failover, `postgres_primary` may be the standby, so clients ask each node for its role. With external
    servers, `own` holds the servers' settings, the two Postgres fields are empty, and so is each URL that is not
    configured.
    """

    edge: str
    simulators: Mapping[str, str]  # each simulator's URL, keyed by name
    management: str
    amqp: str
    postgres_primary: str
    postgres_replica: str
    verifier_password: str
    monitor_password: str
    pushgateway: str = ""
    own: _Servers | None = None
    replaced: frozenset[str] = frozenset()  # simulators that the services no longer use
    sidecars: _Databases = dataclasses.field(default_factory=dict)
    sidecar_roles: Mapping[str, str] = dataclasses.field(default_factory=dict)

    def role_of(self, service: str) -> str:
        """Return the database role that the service logs in with."""
        return self.sidecar_roles.get(service) or (self.own.roles[service] if self.own else f"{service}_app")

    def external_database(self, service: str) -> DatabaseSettings | None:
        """Return `verifier`'s settings for the service's database, or `None` if the stack's own Postgres has it."""
        return self.sidecars.get(service) or (self.own.databases[service] if self.own else None)

    @property
    def simulators_in_use(self) -> set[str]:
        return {name for name, url in self.simulators.items() if url} - self.replaced

    @property
    def advice(self) -> str:
        """The hint to append to an error about an unusable server."""
        return "see quicksand check" if self.own else "see quicksand status"

    @classmethod
    def load(cls, stack: str | None = None, given: Mapping[str, str] = os.environ) -> Self:
        """Load the addresses of the named stack. Without a name, the variables in `given` take precedence.

        Raises `StackError` if neither the environment nor a running stack provides them.
        """
        if stack is not None:
            given = {}
        if own_servers.in_use(given):
            return _with_sidecars(cls._on_own_servers(given), given, {})
        values = _read_variables(given) | _read_passwords(given)
        simulators = _read_variables(given, SIMULATOR_VARIABLES)
        replaced = simulated.declared_replaced(given)
        settings: Settings = {}
        if not ({*VARIABLES, *SECRETS} <= {*values, "pushgateway"} and {*SIMULATOR_VARIABLES} <= {*simulators}):
            running = runtimes.running(stack or given.get("STACK"))
            known, settings = _read_variables(running.addresses), _sidecar_settings(running)
            values = known | {field: running.secret(user) for field, user in SECRETS.items()} | values
            urls = _read_variables(running.addresses, SIMULATOR_VARIABLES)
            simulators = dict.fromkeys(SIMULATOR_VARIABLES, "") | urls | simulators
            # An unused simulator counts as replaced, unless the environment gives the URL of its replacement.
            replaced |= {
                name for name in simulated.replaced(running.environments) if simulators[name] == urls.get(name)
            }
            if VARIABLES.keys() - values.keys() - {"pushgateway"} and running.runtime == "kubernetes":
                raise StackError(f"'{running.name}' has external servers: run helm test, or name them in OWN_SERVERS")
        found = cls(**values, simulators=simulators, own=None, replaced=replaced, sidecars={}, sidecar_roles={})
        return _with_sidecars(found, given, settings)

    @classmethod
    def _on_own_servers(cls, given: Mapping[str, str]) -> Self:
        variables = own_servers.variables(given=given)
        if not variables.get("EDGE_URL"):
            variables = _local_stack_variables(variables.get("STACK")) | variables
        secrets = _read_passwords(variables)
        secrets |= {field: _read_password(variables, field) for field in SECRETS if field not in secrets}
        own = Servers.load(given, **secrets, prometheus=variables.get("PROMETHEUS_URL", ""))
        servers = {"amqp": f"{own.broker.host}:{own.broker.port}", "postgres_primary": "", "postgres_replica": ""}
        simulators = dict.fromkeys(SIMULATOR_VARIABLES, "") | _read_variables(variables, SIMULATOR_VARIABLES)
        values = dict.fromkeys(VARIABLES, "") | _read_variables(variables) | servers | secrets
        return cls(
            **values,
            simulators=simulators,
            own=own,
            replaced=simulated.declared_replaced(variables),
            sidecars={},
            sidecar_roles={},
        )


def _with_sidecars[T: Addresses](found: T, given: Mapping[str, str], settings: Settings) -> T:
    if not SIDECARS:
        return found
    roles = {name: sidecar_variables(name, given, settings)["QS_DATABASE_USER"] for name in SIDECARS}
    return replace(found, sidecars=sidecar_databases(given, found.verifier_password, settings), sidecar_roles=roles)


def _sidecar_settings(stack: Stack) -> Settings:
    """Return the sidecars' settings that differ from their manifests, except paths that exist only in containers."""
    if not SIDECARS or stack.runtime not in {"compose", "kubernetes"}:
        return stack.settings if SIDECARS else {}
    found, environments = {}, stack.environments
    for name, sidecar in SIDECARS.items():
        defaults = dict.fromkeys(TLS_FILES, "") | sidecar.database_variables(stack.runtime)
        own = environments.get(name, {}).items() - defaults.items()
        found[name] = {
            key: value.replace(HOSTS[stack.runtime], HOSTS["native"])
            for key, value in own
            if key in PER_ENVIRONMENT and not (key in TLS_FILES and value.startswith("/"))
        }
    return found


def _local_stack_variables(stack: str | None) -> dict[str, str]:
    """Return the variables of the stack that runs on this host, if any, without the URL of the bundled broker."""
    with suppress(StackError):
        running = runtimes.running(stack)
        replaced = {simulated.variable(name): "true" for name in simulated.replaced(running.environments)}
        return addresses.variables(running.places) | replaced | {"MANAGEMENT_URL": "", "SECRETS": str(running.secrets)}
    return {}


def _read_password(given: Mapping[str, str], field: str) -> str:
    directory, user = given.get("QUICKSAND_SECRETS") or given.get("SECRETS"), SECRETS[field]
    if not directory or not Path(directory, passwords.FILES[user]).exists():
        raise StackError(
            f"the observer has no password: set {field.upper()}, or SECRETS to a directory with {passwords.FILES[user]}"
        )
    return passwords.read(Path(directory), user)


def _read_variables(given: Mapping[str, str], variables: Mapping[str, str] = VARIABLES) -> dict[str, str]:
    return {field: given[name] for field, name in variables.items() if given.get(name)}


def _read_passwords(given: Mapping[str, str]) -> dict[str, str]:
    """Read VERIFIER_PASSWORD and MONITOR_PASSWORD, or else the files of the same lower-case names in QS_SECRETS_DIR."""
    found = {}
    for field in SECRETS:
        file = Path(given.get("QS_SECRETS_DIR", "/run/secrets"), field)
        try:
            found[field] = given.get(field.upper()) or next((line.strip() for _, line in text.lines(file)), "")
        except FileNotFoundError, NotADirectoryError:
            continue
        except OSError as error:
            raise StackError(f"{file} cannot be read ({error.strerror}): it holds a password") from None
    return found

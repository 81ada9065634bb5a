"""Connection settings for external servers: a Postgres or RabbitMQ that the user provides.

The settings are those of the services, but with the read-only accounts `verifier` and `monitor`. Import this module
only when needed, because it imports the chassis, which takes a second and needs Linux.
"""

import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self

from pydantic import ValidationError

from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.runtime import CheckedSettings, SettingsGroup
from chassis.runtime.settings import PREFIX, format_errors
from chassis.schema.namespace import sidecar_role
from quicksand.base import own_servers
from quicksand.base.errors import StackError
from quicksand.base.services import DECLARED, IN_CONTAINER, SERVICES, SIDECARS


@dataclass(frozen=True)
class Servers:
    """The settings for reading external servers.

    `databases` and `roles` are keyed by service. `roles` has the Postgres role that the service itself logs in with.
    """

    databases: Mapping[str, DatabaseSettings]
    roles: Mapping[str, str]
    broker: BrokerSettings
    prometheus: str

    @classmethod
    def load(cls, given: Mapping[str, str], verifier_password: str, monitor_password: str, prometheus: str) -> Self:
        """Read the settings from the environment `given`. Raises a `StackError` that names each invalid setting."""
        settings = {service: own_servers.variables(service, given) for service in SERVICES}
        databases = {
            service: _load_settings(
                DatabaseSettings,
                "database",
                variables,
                name=variables.get("QS_DATABASE_NAME") or SERVICES[service].database,
                user=variables.get("VERIFIER_ROLE") or "verifier",
                password=variables.get("VERIFIER_PASSWORD") or verifier_password,
            )
            for service, variables in settings.items()
            if service not in SIDECARS
        }
        roles = {
            service: variables.get("QS_DATABASE_USER") or f"{service}_app" for service, variables in settings.items()
        }
        # All services share one broker.
        shared = next(iter(settings.values()), None) or own_servers.variables(given=given)
        broker = _load_settings(BrokerSettings, "broker", shared, user="monitor", password=monitor_password)
        return cls(databases, roles, broker, prometheus)

    @property
    def vhosts(self) -> dict[str, str]:
        """The actual name of each vhost on this broker, keyed by the name in service.toml."""
        return {service.vhost: self.broker.name_of(service.vhost) for service in DECLARED.values()}

    def management_tls(self, url: str) -> ssl.SSLContext | None:
        """Return the TLS context for the management API, with the same CA and client certificate as for AMQP."""
        return self.broker.tls_context() if url.startswith("https://") else None


def sidecar_databases(
    given: Mapping[str, str], verifier_password: str, settings: Mapping[str, Mapping[str, str]]
) -> dict[str, DatabaseSettings]:
    """Return `verifier`'s database settings for each sidecar. Raises `StackError`.

    `settings` holds the variables that the running stack overrides, keyed by sidecar.
    """
    found = {}
    for name in SIDECARS:
        variables = sidecar_variables(name, given, settings)
        verifier = sidecar_role(name, variables.get("QS_DATABASE_OWNER", ""), "verifier")
        found[name] = _load_settings(DatabaseSettings, "database", variables, user=verifier, password=verifier_password)
    return found


def sidecar_variables(name: str, given: Mapping[str, str], settings: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Return a sidecar's `QS_DATABASE_*` variables, with the database's address as seen from this process."""
    sidecar = SIDECARS[name]
    variables = {"QS_DATABASE_NAME": sidecar.database, "QS_DATABASE_USER": f"{name}_app"}
    variables |= sidecar.database_variables(given.get(IN_CONTAINER, "native"))
    if own_servers.in_use(given):
        return sidecar.in_checkout(variables | own_servers.variables(name, given))
    return sidecar.in_checkout({**variables, **sidecar.overridden(given), **settings.get(name, {})})


def _load_settings[GroupT: SettingsGroup](
    kind: type[GroupT], group: str, variables: Mapping[str, str], /, **own: str
) -> GroupT:
    """Build a group of settings from its `QS_GROUP_*` variables. The values in `own` override the variables."""
    names = {field: f"{PREFIX}{group}_{field}".upper() for field in kind.model_fields}
    try:
        return kind.model_validate({field: variables[name] for field, name in names.items() if name in variables} | own)
    except ValidationError as error:
        raise StackError(format_errors(CheckedSettings, error, group)) from None

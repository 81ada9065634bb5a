"""Secrets that a simulator shares with the services that depend on it: `secrets` in its simulator.toml.

Compose cannot start without a secret's file, and a directory of secrets may be older than the declaration. So
containers do not get such a secret from SECRETS: a variable names its file, and the default depends on ENVIRONMENT.
"""

from dataclasses import dataclass

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS, Simulator

DEFAULT = "infra/compose/shared-secret.{}"  # by environment: a development value, or blank


@dataclass(frozen=True)
class SharedSecret:
    """One shared secret. The examples are for `api_key` of the simulator `carrier`."""

    simulator: Simulator
    name: str  # the file's name in a process's QS_SECRETS_DIR

    @property
    def place(self) -> str:
        """The path in a secrets directory: carrier/api_key."""
        return f"{self.simulator.name}/{self.name}"

    @property
    def source(self) -> str:
        """The secret's name in Compose and Swarm: carrier-api_key."""
        return f"{self.simulator.name}-{self.name}"

    @property
    def variable(self) -> str:
        """The variable that names the file for containers: CARRIER_API_KEY_FILE."""
        return f"{self.simulator.name}_{self.name}_FILE".upper()

    @property
    def in_compose(self) -> str:
        """The expression for the file's path in the Compose files."""
        return f"${{{self.variable}:-{DEFAULT.format('${ENVIRONMENT}')}}}"

    @property
    def services(self) -> list[str]:
        return [name for name, one in SERVICES.items() if self.simulator.container in one.depends_on]


SHARED_SECRETS = tuple(SharedSecret(one, name) for one in SIMULATORS.values() for name in one.secrets)

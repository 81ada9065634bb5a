"""Secrets that a simulator shares with the services that depend on it: `secrets` in its simulator.toml.

A user's secrets directory may predate such a declaration, and Compose cannot start if a secret's file is missing. So
containers do not take a shared secret from that directory. Instead, a variable names the file; its default exists.
"""

from dataclasses import dataclass

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS, Simulator

# The default file, by ENVIRONMENT. It holds a development value, or is blank in production.
DEFAULT = "infra/compose/shared-secret.{}"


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

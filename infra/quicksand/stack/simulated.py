"""Finds the simulators that a real system has replaced."""

from collections.abc import Mapping

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.stack.stack import Settings


def replaced(environments: Settings) -> frozenset[str]:
    """Return the simulators that no service uses, given each service's environment variables."""

    def uses(service: str, wanted: Mapping[str, str]) -> bool:
        return all(environments.get(service, {}).get(name) in {None, value} for name, value in wanted.items())

    return frozenset(
        name
        for name, simulator in SIMULATORS.items()
        if (users := [service for service, one in SERVICES.items() if simulator.container in one.depends_on])
        if not any(uses(service, simulator.used_with) for service in users)
    )


def variable(simulator: str) -> str:
    """Name the variable that marks a simulator as replaced, for tools that cannot see the services' variables."""
    return f"{simulator.upper()}_REPLACED"


def declared_replaced(variables: Mapping[str, str]) -> frozenset[str]:
    """Return the simulators whose `variable` is set to `true`."""
    return frozenset(name for name in SIMULATORS if variables.get(variable(name)) == "true")

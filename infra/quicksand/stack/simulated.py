"""Finds the simulators that a real system has replaced, and warns if production still uses a simulator."""

from collections.abc import Collection, Mapping

from quicksand.base.checkout import located
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.stack.stack import Settings, Stack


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


def warnings(in_use: Collection[str]) -> list[str]:
    """Return the warnings that these simulators declare."""
    found = (one for name, one in SIMULATORS.items() if name in in_use and one.warning)
    return [f"production uses the simulator '{one.name}': {located(one.warning)}" for one in found]


def warnings_of(stack: Stack) -> list[str]:
    """Return the warnings for the simulators that a running stack uses. Empty in development."""
    return warnings(stack.places.keys() - replaced(stack.environments)) if stack.in_production else []

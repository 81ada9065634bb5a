"""Which simulators a real system has replaced, and the warnings about the others in production."""

from collections.abc import Collection, Mapping

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.stack.stack import Settings, Stack


def replaced(environments: Settings) -> frozenset[str]:
    """The simulators that no service uses with these variables, which are given by service."""

    def uses(service: str, wanted: Mapping[str, str]) -> bool:
        return all(environments.get(service, {}).get(name) in {None, value} for name, value in wanted.items())

    return frozenset(
        name
        for name, simulator in SIMULATORS.items()
        if (users := [service for service, one in SERVICES.items() if simulator.container in one.depends_on])
        if not any(uses(service, simulator.used_with) for service in users)
    )


def variable(simulator: str) -> str:
    """If this is `true`, the simulator counts as replaced. It is for tools that cannot see the services' variables."""
    return f"{simulator.upper()}_REPLACED"


def declared_replaced(variables: Mapping[str, str]) -> frozenset[str]:
    return frozenset(name for name in SIMULATORS if variables.get(variable(name)) == "true")


def warnings(in_use: Collection[str]) -> list[str]:
    """A sentence for each of these simulators that declares a warning."""
    found = (one for name, one in SIMULATORS.items() if name in in_use and one.warning)
    return [f"production uses the simulator '{one.name}': {one.warning}" for one in found]


def warnings_of(stack: Stack) -> list[str]:
    """For a running stack. Empty in development."""
    return warnings(stack.places.keys() - replaced(stack.environments)) if stack.in_production else []

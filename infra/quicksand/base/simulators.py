"""Simulators of third-party systems, each declared in `services/<name>/simulator.toml`: docs/how-to/simulators.md."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError
from quicksand.base.toml_file import FLAG, Rule, all_match, matches

DECLARATION = "simulator.toml"
# The offsets from the stack's base port that no other component uses.
PORT_OFFSETS = (11, 12, 13, 58, 59, *range(350, 400))
WORD = "[a-z][a-z0-9_]*"
HTTP = "http"


def _are_ports(value: object) -> bool:
    return (
        isinstance(value, dict)
        and HTTP in value
        and all(
            matches(WORD, protocol)
            and isinstance(port, dict)
            and port.keys() == {"offset", "container"}
            and all(type(number) is int and 0 < number < 2**16 for number in port.values())
            and port["offset"] in PORT_OFFSETS
            for protocol, port in value.items()
        )
    )


def _is_environment(value: object) -> bool:
    """Validate `[environment]`, which may only have `native`, because containers get variables from compose.yml."""
    if not (isinstance(value, dict) and value.keys() == {"native"} and isinstance(value["native"], dict)):
        return False
    return all(matches(r"\w+", name) and isinstance(text, str) for name, text in value["native"].items())


FIELDS = {
    "description": Rule("a few words in quotes", lambda value: isinstance(value, str)),
    "container": Rule('a name such as "carrier"', lambda value: matches(WORD, value)),
    "built": FLAG,
    "ready": Rule('a path such as "/readyz"', lambda value: matches(r"/\S*", value)),
    "metrics": FLAG,
    "serves": Rule('the name of one of its ports, such as "http"', lambda value: matches(WORD, value)),
    "ports": Rule(
        "a table with at least http = {offset = 11, container = 8080},"
        " each offset one of 11, 12, 13, 58, 59, or 350 to 399",
        _are_ports,
    ),
    "secrets": Rule(
        'a list of different names such as ["api_key"]',
        lambda value: all_match(WORD, value) and len(set(value)) == len(value),
    ),
    "warning": Rule("a sentence in quotes", lambda value: isinstance(value, str)),
    "used_with": Rule(
        'variables with values in quotes, such as {QS_CARRIER = "simulator"}',
        lambda value: _is_environment({"native": value}),
    ),
    "environment": Rule("variables with values in quotes, below the line [environment.native]", _is_environment),
}
DEFAULTS: dict[str, Any] = {"built": True, "ready": "/readyz", "metrics": False, "serves": HTTP}
DEFAULTS |= {"secrets": [], "environment": {"native": {}}, "warning": "", "used_with": {}}


@dataclass(frozen=True, kw_only=True)
class Port:
    """One port of a simulator. The examples are the ports `http` and `ftp` of `carrier`."""

    name: str  # the port's name in the stack: carrier, carrier-ftp
    offset: int  # from the stack's base port
    container: str
    container_port: int
    variable: str  # the variable with the port's address, for tools and shells: CARRIER_URL, FTP_ADDRESS
    host_variable: str  # the variable with the host port that Compose publishes: CARRIER_PORT, CARRIER_FTP_PORT

    @property
    def address(self) -> str:
        """The `host:port` inside the container network."""
        return f"{self.container}:{self.container_port}"


@dataclass(frozen=True, kw_only=True)
class Simulator:
    name: str  # also the name of the simulator's folder, Python package and native process
    container: str  # the name of the container and of its network; a service.toml lists this name in `depends_on`
    description: str
    built: bool  # whether the image is built from the simulator's folder
    ready: str  # the HTTP path that responds with 200 once the simulator is ready
    metrics: bool  # whether Prometheus scrapes /metrics
    serves: str  # the key in `ports` of the port that services call
    ports: Mapping[str, Port]  # keyed by protocol
    secrets: list[str]  # names of the secrets that the simulator shares with the services that depend on it
    environment: Mapping[str, Mapping[str, str]]  # variables, keyed by runtime; the only key is `native`
    warning: str  # what it means if a production stack uses the simulator
    # A service that sets one of these variables to another value does not use the simulator.
    used_with: Mapping[str, str]

    @property
    def http(self) -> Port:
        return self.ports[HTTP]

    @property
    def served(self) -> Port:
        """The port that services call."""
        return self.ports[self.serves]

    def variables(self, edge: str) -> dict[str, str]:
        """Return the simulator's environment on the native runtime. `edge` is the edge's `host:port`."""
        return {name: value.replace("{edge}", edge) for name, value in self.environment["native"].items()}


def read(directory: Path) -> dict[str, Simulator]:
    """Return the simulators in `directory` by name, sorted by port. Raises `DeclarationError` for a bad manifest."""
    found = sorted(map(_simulator, directory.glob(f"*/{DECLARATION}")), key=lambda one: one.http.offset)
    ports = [port for one in found for port in one.ports.values()]
    unique = [
        *(f"container {one.container}" for one in found),
        *(f"port offset {port.offset}" for port in ports),
        *(f"variable {port.variable}" for port in ports),
    ]
    if shared := [what for what, times in Counter(unique).items() if times > 1]:
        raise DeclarationError(f"{directory}/*/{DECLARATION}: the {shared[0]} is used twice: choose another for one")
    return {one.name: one for one in found}


def _simulator(file: Path) -> Simulator:
    name = file.parent.name
    if not matches(WORD, name):
        raise DeclarationError(f"{file}: {name} cannot be a Python package's name: rename the folder")
    declared: dict[str, Any] = DEFAULTS | {"container": name} | toml_file.load(file)
    toml_file.check(file, declared, FIELDS)
    if declared["serves"] not in declared["ports"]:
        raise DeclarationError(f"{file}: serves must be one of its ports: {', '.join(declared['ports'])}")
    container = declared["container"]
    ports = {protocol: _port(name, container, protocol, port) for protocol, port in declared.pop("ports").items()}
    return Simulator(name=name, ports=ports, **declared)


def _port(simulator: str, container: str, protocol: str, declared: Mapping[str, int]) -> Port:
    is_http = protocol == HTTP
    return Port(
        name=simulator if is_http else f"{simulator}-{protocol}",
        offset=declared["offset"],
        container=container,
        container_port=declared["container"],
        variable=(f"{simulator}_URL" if is_http else f"{protocol}_ADDRESS").upper(),
        host_variable=(f"{container}_PORT" if is_http else f"{container}_{protocol}_PORT").upper(),
    )


def urls(variables: Mapping[str, str]) -> dict[str, str]:
    """Return each simulator's URL, by name, from variables such as CARRIER_URL."""
    return {name: url for name, one in SIMULATORS.items() if (url := variables.get(one.http.variable))}


SIMULATORS: Mapping[str, Simulator] = read(CHECKOUT / "services")
PORTS = tuple(port for one in SIMULATORS.values() for port in one.ports.values())
# The port of the SMTP simulator, if there is one. Alertmanager sends its alerts there.
SMTP = next((one.ports["smtp"] for one in SIMULATORS.values() if "smtp" in one.ports), None)

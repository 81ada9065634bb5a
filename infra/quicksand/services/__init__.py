"""The services, as each declares itself in `services/<name>/service.toml`. Whatever has to know them reads them here.

The declaration is TOML and not Python, because those who read it have none of the service's libraries.
"""

import json
import tomllib
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from quicksand import text
from quicksand.checkout import CHECKOUT
from quicksand.errors import DeclarationError, StackError
from quicksand.services.names import conflict
from quicksand.services.schema import FIELDS

DECLARATION = "service.toml"
UNIQUE = ("vhost", "database", "port_offset")
# What `{host}` stands for, by runtime: the machine on which the stack was started.
HOSTS = {"native": "127.0.0.1", "compose": "host.docker.internal", "swarm": "host.docker.internal"}
COMPONENTS = ("edge", "provider", "mail")  # whose addresses a declaration may name


class Address(NamedTuple):
    """Where a component answers. In a declaration `{edge}` is all of it, `{mail.port}` a part."""

    host: str
    port: int

    def __str__(self) -> str:
        """As in a URL."""
        return f"{self.host}:{self.port}"


ANYWHERE = dict.fromkeys(COMPONENTS, Address("", 0))
# Where a container finds what a service calls.
ADDRESSES = {"edge": Address("edge", 8080), "provider": Address("provider", 8080), "mail": Address("mail", 1025)}


@dataclass(frozen=True, kw_only=True)
class Service:
    """One declaration; service.toml says what each field means."""

    name: str
    vhost: str
    database: str
    paths: list[str]
    port_offset: int
    depends_on: list[str]
    replicas: int
    memory: str
    cpus: float
    environment: dict[str, str]
    overrides: dict[str, dict[str, str]]  # of the environment, by runtime: [environment.native]

    def variables(self, runtime: str = "compose", /, **addresses: Address) -> dict[str, str]:
        """Its environment under this runtime, with the addresses put in."""
        declared = self.environment | self.overrides.get(runtime, {})
        return {name: value.format(host=HOSTS[runtime], **addresses) for name, value in declared.items()}

    @property
    def calls_host(self) -> bool:
        """Whether its containers must know the host's address."""
        values = self.variables("compose", **ANYWHERE).values()
        return any(HOSTS["compose"] in value for value in values)


def read(directory: Path) -> dict[str, Service]:
    """Every service in `directory`, by name. Raises `DeclarationError` naming what is wrong."""
    found = [_service(file) for file in directory.glob(f"*/{DECLARATION}")]
    for field in UNIQUE:
        _refuse_shared(field, (getattr(service, field) for service in found))
    _refuse_shared("path", (path for service in found for path in service.paths))
    return {service.name: service for service in sorted(found, key=lambda service: service.port_offset)}


def _service(file: Path) -> Service:
    name = file.parent.name
    try:
        declared: dict[str, Any] = tomllib.loads(text.read(file))
    except StackError as error:
        raise DeclarationError(str(error)) from None
    except tomllib.TOMLDecodeError as error:
        raise DeclarationError(f"{file} is no TOML: {error}") from None
    if reason := conflict(name):
        raise DeclarationError(f"{file}: {reason}: rename the service")
    if wrong := FIELDS.keys() ^ declared.keys():
        raise DeclarationError(f"{file}: {', '.join(sorted(wrong))} is missing or unknown: compare with another one")
    for field, rule in FIELDS.items():
        if not rule.accepts(declared[field]):
            found = json.dumps(declared[field], default=str, ensure_ascii=False)
            raise DeclarationError(f"{file}: {field} must be {rule.expected}, not {found}")
    overrides = {key: value for key, value in declared["environment"].items() if isinstance(value, dict)}
    declared["environment"] = {key: value for key, value in declared["environment"].items() if key not in overrides}
    service = Service(name=name, overrides=overrides, **declared)
    _refuse_environment(file, service)
    return service


def _refuse_environment(file: Path, service: Service) -> None:
    if unknown := sorted(service.overrides.keys() - HOSTS.keys()):
        raise DeclarationError(f"{file}: [environment.{unknown[0]}] is no runtime: choose one of {', '.join(HOSTS)}")
    for variables in (service.environment, *service.overrides.values()):
        for name, value in variables.items():
            try:
                value.format(host="", **ANYWHERE)
            except (AttributeError, LookupError, ValueError):
                known = ", ".join(f"{{{each}}}" for each in ("host", *COMPONENTS))
                raise DeclarationError(
                    f"{file}: {name} must be a text in quotes, which may name {known}; write other braces twice"
                ) from None


def _refuse_shared(field: str, values: Iterable[object]) -> None:
    for value, times in Counter(values).items():
        if times > 1:
            raise DeclarationError(f"{times} services declare the same {field}, {value}: give each its own")


SERVICES: Mapping[str, Service] = read(CHECKOUT / "services")

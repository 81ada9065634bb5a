"""Reads and validates the service manifests, `services/<name>/service.toml`. All tools get the services from here.

A manifest is TOML instead of Python, because the tools that read it do not have the service's libraries. A *sidecar* is
a service that runs on an existing application's database.
"""

import os
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from quicksand.base import engines, env_file, login, toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.services.names import conflict
from quicksand.base.services.schema import EDGE_FIELDS, EXTERNAL_FIELDS, FIELDS, SIDECAR_FIELDS
from quicksand.base.simulators import SIMULATORS

DECLARATION = "service.toml"
# By runtime, what `{host}` in a manifest expands to: the address of the computer on which the stack was started. On
# Kubernetes, host.docker.internal resolves only in clusters that run on Docker Desktop.
HOSTS = {"native": "127.0.0.1"} | dict.fromkeys(("compose", "swarm", "kubernetes"), "host.docker.internal")
# This variable is set in the tools' containers, which reach a sidecar's database at the sidecar's own address for it.
IN_CONTAINER = "SIDECARS_RUNTIME"
TLS_FILES = ("QS_DATABASE_CA_FILE", "QS_DATABASE_CERTIFICATE_FILE", "QS_DATABASE_KEY_FILE")
# A sidecar's settings that may differ between environments. A variable with the sidecar's name as a prefix overrides
# each: LIBRARY_QS_DATABASE_NAME overrides QS_DATABASE_NAME of the sidecar `library`.
PER_ENVIRONMENT = (
    *("QS_DATABASE_HOSTS", "QS_DATABASE_NAME", "QS_DATABASE_OWNER", "QS_DATABASE_USER", "QS_APPLICATION_ROLE"),
    *("QS_DATABASE_TLS", *TLS_FILES),
)


class Address(NamedTuple):
    """A component's address. In a manifest, `{edge}` expands to `host:port`, and `{edge.port}` to one field."""

    host: str
    port: int

    def __str__(self) -> str:
        return f"{self.host}:{self.port}"


# The addresses, inside the container network, of the components that a service may call.
ADDRESSES = {
    "edge": Address("edge", 8080),
    "edge_internal": Address("edge", 8081),
    **{one.container: Address(one.container, one.served.container_port) for one in SIMULATORS.values()},
}


@dataclass(frozen=True, kw_only=True)
class Service:
    """One service manifest. The comments in a service.toml explain the fields."""

    name: str
    vhost: str
    external: bool = False  # runs outside the stack, and has only a vhost, a broker user and queues here
    database: str = ""
    engine: str = ""  # the package that the service configures: docs/how-to/templates.md
    sidecar: bool = False  # uses an existing application's database, on a server outside of the stack
    extensions: list[str] = field(default_factory=list)  # Postgres extensions; created before the migrations run
    test_with_roles: bool = False  # whether the service's tests use database roles with production's privileges
    paths: list[str] = field(default_factory=list)
    port_offset: int = 0
    depends_on: list[str] = field(default_factory=list)
    replicas: int = 0
    memory: str = ""
    cpus: float = 0
    environment: dict[str, str] = field(default_factory=dict)
    # Variables by runtime, e.g. [environment.native].
    overrides: dict[str, dict[str, str]] = field(default_factory=dict)
    pass_env: list[str] = field(default_factory=list)  # variables to take from the shell or from .env
    risks: dict[str, dict[str, str]] = field(default_factory=dict)  # by name: what production must settle or accept
    shield: bool = False  # from [edge]: whether the edge throttles requests while the service sheds load
    cache: list[str] = field(default_factory=list)  # from [edge]: public paths that the edge may cache
    publishes: list[str] = field(default_factory=list)  # event types; only external services list them here
    consumes: list[str] = field(default_factory=list)

    @property
    def engine_folder(self) -> Path | None:
        """The engine's package: the one in the service's folder, or else that of the pinned version."""
        return engines.folder(self.name, self.engine) if self.engine else None

    @property
    def code(self) -> list[Path]:
        """The folders of the engine's package, if there is one, and of the service's own package."""
        return [*filter(None, [self.engine_folder]), CHECKOUT / "services" / self.name / self.name]

    def declaring(self, name: str) -> list[Path]:
        """Return the places of a declaration such as `alerts.yml`: in the engine, and in the service's folder."""
        return [folder / name for folder in (self.engine_folder, CHECKOUT / "services" / self.name) if folder]

    def variables(self, runtime: str = "compose", /, **addresses: Address) -> dict[str, str]:
        """Return the service's environment for this runtime, with the address placeholders expanded."""
        declared = self.environment | self.overrides.get(runtime, {})
        if self.extensions:
            declared["QS_DATABASE_EXTENSIONS"] = ",".join(self.extensions)
        return {name: value.format(host=HOSTS[runtime], **addresses) for name, value in declared.items()}

    def database_variables(self, runtime: str) -> dict[str, str]:
        """Return a sidecar's QS_DATABASE_* variables, for its migration job and the tools. Empty for other services."""
        variables = self.variables(runtime, **ADDRESSES) if self.sidecar else {}
        return {name: value for name, value in variables.items() if name.startswith("QS_DATABASE_")}

    def passed(self, runtime: str) -> dict[str, str]:
        """Read from the shell or .env: the `pass_env` variables that the manifest leaves unset, and `overridden()`."""
        declared = self.environment | self.overrides.get(runtime, {})
        return login.given(*(name for name in self.pass_env if name not in declared)) | self.overridden()

    @property
    def overriding(self) -> dict[str, str]:
        """The names of a sidecar's overriding variables, as in QS_DATABASE_NAME -> LIBRARY_QS_DATABASE_NAME."""
        return {name: f"{self.name.upper()}_{name}" for name in PER_ENVIRONMENT if self.sidecar}

    def overridden(self, given: Mapping[str, str] = os.environ) -> dict[str, str]:
        """Return the values that the variables of `overriding` have in `given`, keyed by the overridden setting.

        If `given` is `os.environ`, .env is read too.
        """
        if self.sidecar and given is os.environ:
            given = env_file.settings()
        return {name: given[variable] for name, variable in self.overriding.items() if variable in given}

    def in_checkout(self, variables: Mapping[str, str]) -> dict[str, str]:
        """Make the paths of the database's TLS files absolute, for a process outside the service's image.

        Relative paths start at the directory that contains the service's package, the image's working directory.
        """
        folder = CHECKOUT / "services" / self.name
        files = {name: folder / variables[name] for name in TLS_FILES if variables.get(name)}
        return {**variables, **{name: str(file) for name, file in files.items() if os.path.isfile(file)}}  # noqa: PTH113  `Path.is_file` raises without permission

    @property
    def calls_host(self) -> bool:
        """Whether the service's containers need to reach the host."""
        values = self.variables("compose", **ADDRESSES).values()
        return self.sidecar or any(HOSTS["compose"] in value for value in values)


def read(directory: Path) -> dict[str, Service]:
    """Return the services in `directory` by name, external ones last. Raises `DeclarationError` for a bad manifest."""
    found = [_read_service(file) for file in sorted(directory.glob(f"*/{DECLARATION}"))]
    _require_unique("vhost", (service.vhost for service in found))
    for unique in ("database", "port_offset"):
        _require_unique(unique, (getattr(service, unique) for service in found if not service.external))
    if shared := [name for name, times in Counter(one.engine for one in found).items() if name and times > 1]:
        raise DeclarationError(f"several services use the engine {shared[0]}: let one of them consume all their events")
    _require_unique("risk", (name for service in found for name in service.risks))
    _require_unique("path", (path for service in found for path in service.paths))
    found.sort(key=lambda service: (service.external, service.port_offset))
    return {service.name: service for service in found}


def _read_service(file: Path) -> Service:
    name = file.parent.name
    declared: dict[str, Any] = {"external": False} | toml_file.load(file)
    if reason := conflict(name):
        raise DeclarationError(f"{file}: {reason}: rename the service")
    if declared["external"] is True:
        if not toml_file.matches("[a-z][a-z0-9]*", name):
            raise DeclarationError(f"{file}: {name} cannot begin a queue's name: rename the folder to one plain word")
        declared = {"publishes": [], "consumes": []} | declared
        toml_file.check(file, declared, EXTERNAL_FIELDS)
        return Service(name=name, **declared)
    edge = declared.pop("edge", {})
    declared = {"engine": "", "pass_env": [], "extensions": [], "risks": {}, "test_with_roles": False, **declared}
    toml_file.check(file, declared, SIDECAR_FIELDS if "sidecar" in declared else FIELDS)
    overrides = {key: value for key, value in declared["environment"].items() if isinstance(value, dict)}
    declared["environment"] = {key: value for key, value in declared["environment"].items() if key not in overrides}
    service = Service(name=name, overrides=overrides, **_read_edge_table(file, edge, declared["paths"]), **declared)
    _validate_environment(file, service)
    if service.engine and not service.engine_folder:
        known = ", ".join(engines.pinned())
        raise DeclarationError(f"{file}: there is no engine {service.engine}: choose one of {known}")
    return service


def _read_edge_table(file: Path, table: object, paths: list[str]) -> dict[str, Any]:
    if not isinstance(table, dict):
        raise DeclarationError(f"{file}: edge must be a table, below the line [edge]")
    edge: dict[str, Any] = {"shield": False, "cache": []} | table
    toml_file.check(file, edge, EDGE_FIELDS)
    for cached in edge["cache"]:
        if not any(f"{cached}/".startswith(f"{path}/") for path in paths):
            raise DeclarationError(f"{file}: cache has {cached}, which is outside this service's paths: remove it")
    return edge


def _validate_environment(file: Path, service: Service) -> None:
    if unknown := sorted(service.overrides.keys() - HOSTS.keys()):
        raise DeclarationError(f"{file}: [environment.{unknown[0]}] is no runtime: choose one of {', '.join(HOSTS)}")
    for name, risk in service.risks.items():
        if (variable := risk["unless"].partition("=")[0]) not in service.pass_env:
            raise DeclarationError(f"{file}: .env cannot settle the risk {name}: add {variable} to pass_env")
    if service.sidecar and "QS_DATABASE_HOSTS" not in service.environment:
        raise DeclarationError(
            f'{file}: a sidecar needs its server in [environment]: QS_DATABASE_HOSTS = "{{host}}:5432"'
        )
    for variables in (service.environment, *service.overrides.values()):
        for name, value in variables.items():
            if not re.fullmatch(r"[\w.-]+", name, re.ASCII):
                raise DeclarationError(f"{file}: {name!r} cannot be a variable's name: write it as QS_CARRIER_URL")
            try:
                value.format(host="", **ADDRESSES)
            except AttributeError, LookupError, ValueError:
                known = ", ".join(f"{{{each}}}" for each in ("host", *ADDRESSES))
                raise DeclarationError(
                    f"{file}: {name} must be a text in quotes, which may name {known}; write other braces twice"
                ) from None


def _require_unique(what: str, values: Iterable[object]) -> None:
    for value, times in Counter(values).items():
        if times > 1:
            raise DeclarationError(f"{times} services declare the same {what}, {value}: give each its own")


def user_of(engine: str) -> Service:
    """Return the service that uses this engine. Raises `StackError` if there is none."""
    for service in SERVICES.values():
        if service.engine == engine:
            return service
    raise StackError(f'no service uses {engine}: write engine = "{engine}" in its service.toml')


DECLARED: Mapping[str, Service] = read(CHECKOUT / "services")
# The services that run in the stack.
SERVICES: Mapping[str, Service] = {name: one for name, one in DECLARED.items() if not one.external}
EXTERNAL: Mapping[str, Service] = {name: one for name, one in DECLARED.items() if one.external}
SIDECARS: Mapping[str, Service] = {name: one for name, one in SERVICES.items() if one.sidecar}
# The services whose database is on the stack's Postgres.
HOSTED: Mapping[str, Service] = {name: one for name, one in SERVICES.items() if not one.sidecar}
ROOM_NAMES = frozenset({"room", "control-room"})
# The name of the control room's component: `room`, unless the project uses that name.
ROOM = "control-room" if "room" in {*DECLARED, *SIMULATORS, *ADDRESSES} else "room"

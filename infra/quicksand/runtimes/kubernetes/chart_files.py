"""Generates the Helm chart's Chart.yaml and its directory `files`, since Helm cannot read files outside a chart.

files/project.yaml is derived from the services' declarations and the Compose files, so that all runtimes have the same
settings, networks and secrets. The other files are copies of the servers' configuration.
"""

import re
import shlex
from collections.abc import Iterator, Mapping
from typing import Any

from quicksand.base import backup_settings, compose_files, env_file
from quicksand.base.frontends import FRONTENDS
from quicksand.base.passwords import FILES, RABBITMQ_USERS
from quicksand.base.plain_yaml import dump
from quicksand.base.ports import DEFAULT_BASE
from quicksand.base.project import PROJECT
from quicksand.base.services import ADDRESSES, ROOM, SERVICES, Address, Service
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.base.simulators import PORTS, SIMULATORS, Simulator
from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.runtimes.kubernetes import chart_monitoring, secret
from quicksand.stack import risks

Row = dict[str, Any]

CHART = "infra/kubernetes/chart"
PATTERNS = [f"{CHART}/Chart.yaml", f"{CHART}/files/**/*"]
HEAD = "# Generated from {} by `quicksand generate`.\n"
COPIED = re.compile(
    r"infra/((?:edge|redis)/.*|rabbitmq/(?:rabbitmq\.conf|cluster\.conf|advanced\.config|enabled_plugins))"
)
IMAGE = re.compile(r"^IMAGE_(\w+)=[\"']?([^\s\"']+)", re.MULTILINE)
# Variables that are not copied from Compose: the chart either sets them from its values, or does not need them.
NOT_PASSED = {"ENVIRONMENT", "QS_DATABASE_HOSTS", "QS_BROKER_HOST", "QS_REDIS_HOST", "TMPDIR"}
NOT_PASSED |= {shared.variable for shared in SHARED_SECRETS}
# The edge's internal port has a separate Service, because `edge` may be a load balancer, which publishes every port.
IN_CLUSTER = ADDRESSES | {"edge_internal": Address("edge-internal", 8081)}
BINARY_UNITS = {"k": "Ki", "m": "Mi", "g": "Gi"}


def files(sources: Mapping[str, bytes], version: str) -> dict[str, bytes]:
    """Return the generated files by path. `sources` has the checkout's files, including freshly generated ones."""
    copies = {found[1]: content for path, content in sources.items() if (found := COPIED.fullmatch(path))}
    del copies["edge/compose.cfg"]
    if b" file pages/openapi.json " not in copies["edge/front.cfg"]:  # the control room serves a large document
        del copies["edge/pages/openapi.json"]
    for one in FRONTENDS.values():
        copies |= {
            f"{_directory(one.name)}/{name}": sources[f"{one.place}/{name}"] for name in _below(one.place, sources)
        }
    described = project(sources, copies)
    own = copies | chart_monitoring.files(sources)
    own["project.yaml"] = (HEAD.format("services/*/*.toml and the Compose files") + dump(described)).encode()
    return {f"{CHART}/Chart.yaml": _chart(version), **{f"{CHART}/files/{name}": own[name] for name in sorted(own)}}


def _chart(version: str) -> bytes:
    chart = {
        "apiVersion": "v2",
        "name": PROJECT.name.replace("_", "-"),
        "description": f"The services of {PROJECT.name} with their edge, servers and monitoring",
        "version": version,
        "kubeVersion": ">=1.31.0-0",  # needed for StatefulSet ordinals from 1, and the preStop action `sleep`
    }
    return (HEAD.format("quicksand.toml") + dump(chart)).encode()


def project(sources: Mapping[str, bytes], copies: Mapping[str, bytes]) -> Row:
    """The content of files/project.yaml."""
    compose = compose_files.merged(lambda path: sources[path].decode())
    containers = compose["services"]
    components = {name: _component(one, compose["secrets"]) for name, one in containers.items()}
    mounts = {"edge": "/etc/edge"} | {_directory(one.name): f"/{one.place}" for one in FRONTENDS.values()}
    # On Kubernetes no job renders the broker's users, so the topology job needs their passwords.
    components["topology"]["secrets"] = {f"{user}_password": secret.key(FILES[user]) for user in RABBITMQ_USERS}
    elsewhere = {  # containers that have a separate section below, or that the chart does not use
        *SERVICES,
        *(f"migrate-{name}" for name in SERVICES),
        *(one.container for one in SIMULATORS.values()),
        RISKS_CHECK,
        "secrets",
        "localhost",
        "hands",
        "explore-sagas",
        "test",
        "etcd",
    }
    return {
        "name": PROJECT.name,
        "room": ROOM,
        "images": {name.lower(): image for name, image in IMAGE.findall(sources[".env"].decode())},
        "services": {name: _service(one, components) for name, one in SERVICES.items()},
        "simulators": {
            one.container: _simulator(one, containers[one.container], components) for one in SIMULATORS.values()
        },
        "components": {name: one for name, one in components.items() if name not in elsewhere},
        "edgeDirectories": {
            name: {"mountPath": path, "files": [*_below(name, copies)]} for name, path in mounts.items()
        },
        "hostPorts": host_ports(),
        "developmentSecrets": secret.development(sources),
        "risks": _risks(),
        "tls": risks.TLS,
        "thisHost": risks.THIS_HOST,
        "backupRepository": backup_settings.REPOSITORY,
    }


def _risks() -> Row:
    """Describe production's risks for templates/risks.yaml."""
    found: Row = {risk.name: {"means": risk.means, "repair": risk.repair} for risk in risks.RISKS}
    for risk, service in risks.OF_SERVICES.items():
        found[risk.name] |= {"services": [service], "variable": risk.variable}
    for one in risks.SIMULATED:
        users = [name for name, service in SERVICES.items() if one.container in service.depends_on]
        found[risks.of_simulator(one).name] |= {"services": users, "usedWith": dict(one.used_with)}
    return found


def host_ports() -> dict[str, str]:
    """Return the variables with the simulators' host ports, for links in a browser."""
    return {port.host_variable: str(DEFAULT_BASE + port.offset) for port in PORTS}


def environment(container: Row, variables: Mapping[str, str]) -> dict[str, str]:
    """Return a Compose service's environment with these variables substituted. Empty values are dropped."""
    written = {name: str(value) for name, value in container.get("environment", {}).items() if value is not None}
    found = {name: env_file.interpolate(value, variables) for name, value in written.items() if name not in NOT_PASSED}
    return {name: value for name, value in found.items() if value}


def _component(container: Row, secrets: Row) -> Row:
    """Extract the chart's networks, variables, secrets and command from a Compose service."""
    keys = {
        each["target"]: secret.key_of(each["source"], secrets[each["source"]]["file"])
        for each in container.get("secrets", [])
    }
    required = secret.required_keys()
    found = {
        "networks": [*container.get("networks", [])],
        "env": environment(container, host_ports()),
        "secrets": {file: key for file, key in keys.items() if key in required},
        "optionalSecrets": {file: key for file, key in keys.items() if key not in required},
    }
    # Compose's `entrypoint` is Kubernetes' `command`. Both take `$$` for `$`.
    commands = {"command": container.get("entrypoint"), "args": container.get("command")}
    return found | {field: _escaped(args) for field, args in commands.items() if args}


def _escaped(command: str | list[str]) -> list[str]:
    args = shlex.split(command) if isinstance(command, str) else command
    return [env_file.interpolate(arg, host_ports()).replace("$", "$$") for arg in args]


def _service(one: Service, components: Mapping[str, Row]) -> Row:
    own, migration = components[one.name], components[f"migrate-{one.name}"]
    shared = {name: value for name, value in own["env"].items() if name not in one.variables("compose", **ADDRESSES)}
    return own | {
        "replicas": one.replicas,
        "env": shared | one.variables("kubernetes", **IN_CLUSTER),
        "resources": {"limits": {"memory": _quantity(one.memory)}},
        "migration": {"networks": migration["networks"], "secrets": migration["secrets"]},
        **({"overriding": one.overriding} if one.sidecar else {}),
    }


def _simulator(one: Simulator, container: Row, components: Mapping[str, Row]) -> Row:
    third_party = re.fullmatch(r"\$\{IMAGE_(\w+)\}", container["image"])
    image = (
        {"builtImage": one.name}
        if one.built
        else {"thirdPartyImage": third_party[1].lower()}
        if third_party
        else {"image": container["image"]}
    )
    return (
        components[one.container]
        | image
        | {
            "user": int(container.get("user", "10001").partition(":")[0]),
            "urlVariable": one.http.variable,
            "ports": {protocol.replace("_", "-"): port.container_port for protocol, port in one.ports.items()},
            "ready": one.ready,
            "metrics": one.metrics,
            "memory": _quantity(container.get("mem_limit", "256m")),
            "volume": next(_volumes(container), ""),
        }
    )


def _volumes(container: Row) -> Iterator[str]:
    """Yield the mount paths of a Compose service's named volumes."""
    for each in container.get("volumes", []):
        if isinstance(each, dict) and each["type"] == "volume":
            yield each["target"]
        elif isinstance(each, str) and each[0] not in "./$":
            yield each.split(":")[1]


def _quantity(size: str) -> str:
    """Convert a Compose size such as 256m into a Kubernetes quantity such as 256Mi."""
    return re.sub(r"([kmg])b?$", lambda unit: BINARY_UNITS[unit[1]], str(size).lower())


def _directory(frontend: str) -> str:
    return f"frontend-{frontend.replace('_', '-')}"


def _below(directory: str, paths: Mapping[str, bytes]) -> Iterator[str]:
    """The files in this directory, without hidden ones."""
    names = sorted(path.removeprefix(f"{directory}/") for path in paths if path.startswith(f"{directory}/"))
    return (name for name in names if "/." not in f"/{name}")

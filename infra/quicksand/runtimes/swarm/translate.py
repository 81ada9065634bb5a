"""Translates each Compose service into a service for `docker stack deploy`.

A Compose key is kept, translated or dropped, and any other key is an error. docs/how-to/docker-swarm.md lists them.
"""

from collections.abc import Iterator
from math import ceil
from pathlib import Path
from typing import Any

from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import SERVICES
from quicksand.runtimes.swarm.clusters import MEMBERS, is_member

Row = dict[str, Any]

KEPT = (
    *("image", "hostname", "user", "entrypoint", "command", "environment", "networks", "read_only", "cap_drop"),
    *("ulimits", "logging", "healthcheck", "stop_signal", "stop_grace_period"),
)
TRANSLATED = ("restart", "scale", "mem_limit", "cpus", "pids_limit", "volumes", "tmpfs", "shm_size", "secrets", "ports")
DROPPED = ("build", "pull_policy", "env_file", "depends_on", "security_opt", "profiles", "extra_hosts")
EDGE = "edge"
MONITORING = ("prometheus", "alertmanager", "pushgateway", "postgres-exporter", "redis-exporter")
REPLICAS = 2  # the minimum for each service, because one instance may die with its machine
VOLUME_NODE = 3  # the machine that runs every service with a volume, except cluster members
LABEL = "node.labels.quicksand"
# Shorten DNS timeouts. Docker forwards the lookup of a lost container's name to the host's resolver. Without a
# resolver, that lookup takes ten seconds by default, and would delay a Postgres failover by as much.
FAST_DNS = {"RES_OPTIONS": "timeout:1 attempts:1"}
START_PERIOD = "180s"  # how long Swarm tolerates failed health checks; long, because a host starts everything at once
# The health check's timeout includes the time to start the check's process. It is long, so that Swarm does not replace
# the healthy containers of a busy node. The probe has a separate timeout for the response.
CHECK_TIMEOUT = "20s"
HEALTH = "/health"  # the mount point of the script that wraps health checks under Compose
ONCE = ["CMD", "bash", "/ready-once"]  # a service's health check: requires readiness once, then only liveness
TOKEN_KEYS = {"source": "token-keys", "target": "/token-keys/token_keys.json"}  # replaces Compose's directory mount


class Octal(int):
    """A file mode, which is dumped to YAML in octal."""


def service(name: str, spec: Row, sources: Row) -> Row:
    """Translate one service, and add its config files to `sources`. Raises `KeyError` for an unknown Compose key."""
    if unknown := [key for key in spec if key not in (*KEPT, *TRANSLATED, *DROPPED) and not key.startswith("x-")]:
        raise KeyError(f"{name}: say in quicksand.runtimes.swarm.translate what Swarm makes of {', '.join(unknown)}")
    found = {key: spec[key] for key in KEPT if key in spec}
    found |= _mounts(spec, sources)
    if name == EDGE:
        found["ports"] = [{"target": 8080, "published": "${EDGE_PORT}", "mode": "host"}]
    found["environment"] = {**spec.get("environment", {}), **FAST_DNS}
    if not is_job(spec):
        found["healthcheck"] = _health(name, spec)
    has_volume = any("source" in volume for volume in found.get("volumes", []))
    return found | {"deploy": _deploy(name, spec, has_volume=has_volume)}


def _mounts(spec: Row, sources: Row) -> Row:
    """Return a service's volumes, configs and secrets. Adds each config's file to `sources`, keyed by config name."""
    volumes: list[Row] = []
    configs: list[Row] = []
    for each in map(_long, spec.get("volumes", [])):
        if each["target"] == HEALTH:
            continue
        if each["type"] == "volume":
            volumes.append(each)
        elif "${SECRETS}" in each["source"]:
            configs.append(TOKEN_KEYS)
        else:
            configs += _configs(each, sources)
    volumes += [{"type": "tmpfs", "target": target} for target in spec.get("tmpfs", [])]
    if "shm_size" in spec:
        volumes.append({"type": "tmpfs", "target": "/dev/shm", "tmpfs": {"size": 128 * 1024**2}})  # noqa: S108  the standard path
    owner = spec["user"].partition(":")[0]
    secrets = [{**secret, "uid": owner, "mode": Octal(0o400)} for secret in spec.get("secrets", [])]
    found = {"volumes": volumes, "configs": configs, "secrets": secrets}
    return {key: rows for key, rows in found.items() if rows}


def _long(volume: str | Row) -> Row:
    """Convert a mount from Compose's short syntax into the long one."""
    if not isinstance(volume, str):
        return volume
    source, target, *options = volume.split(":")
    kind = "bind" if source.startswith("./") else "volume"
    return {"type": kind, "source": source, "target": target} | ({"read_only": True} if options else {})


def _configs(mount: Row, sources: Row) -> Iterator[Row]:
    """Yield a config for the mounted file, or for each file in the mounted directory."""
    source = CHECKOUT / mount["source"]
    below = (file for file in source.rglob("*") if file.is_file() and "__pycache__" not in file.parts)
    for file in [source] if source.is_file() else sorted(below):
        path = file.relative_to(CHECKOUT)
        name = "-".join(part for part in path.parts if part not in {"infra", "quicksand"})
        sources[name] = {"file": f"../../{path}"}
        yield {"source": name, "target": str(Path(mount["target"], file.relative_to(source)))}


def is_job(spec: Row) -> bool:
    """Whether the service runs once and must succeed."""
    return bool(spec.get("restart") == "no")


def _health(name: str, spec: Row) -> Row:
    """Translate a health check. Swarm replaces unhealthy containers, and adds only healthy ones to its DNS.

    Cluster members therefore have no check, because they need each other's DNS names to become healthy. The monitoring
    services have no check either, because each check costs a process. The edge only has to respond. A service has to be
    ready once, and afterwards only alive. Compose's wrapper script (`HEALTH`) is removed from each check.
    """
    if is_member(name) or name.startswith(MONITORING):
        return {"disable": True}
    check: Row = spec["healthcheck"] | {"start_period": START_PERIOD}
    if HEALTH in check["test"]:
        seconds, *command = check["test"][check["test"].index(HEALTH) + 1 :]
        check |= {"test": ["CMD", *command], "interval": f"{seconds}s", "timeout": CHECK_TIMEOUT}
    if name == EDGE:
        return check | {"test": ["CMD", "bash", "/probe", "http://127.0.0.1:8404/"]}
    return check | {"test": ONCE} if name in SERVICES else check


def _deploy(name: str, spec: Row, *, has_volume: bool) -> Row:
    """Return the `deploy` section. A service with a volume is pinned to one machine, because volumes are local.

    The replicas per node are limited so that two machines can hold all replicas, but one machine cannot. Swarm does not
    move replicas back after a failure, so without the limit they would all end up on one machine.
    """
    limits = {"cpus": str(spec["cpus"]), "memory": spec["mem_limit"], "pids": spec["pids_limit"]}
    found: Row = {"endpoint_mode": "dnsrr", "resources": {"limits": limits}}
    if name == EDGE:
        found["mode"] = "global"
    elif name in SERVICES:
        found["replicas"] = replicas = max(REPLICAS, spec["scale"])
        found["placement"] = {"max_replicas_per_node": ceil(replicas / (len(MEMBERS) - 1))}
    if is_member(name) or has_volume:
        machine = name.rpartition("-")[2] if is_member(name) else VOLUME_NODE
        found["placement"] = {"constraints": [f"{LABEL} == {machine}"]}
    condition = "on-failure" if is_job(spec) else "any"
    return found | {"restart_policy": {"condition": condition, "delay": "3s"}, **_updates(name, spec)}


def _updates(name: str, spec: Row) -> Row:
    """Return the update policy: one instance at a time. Our services start the new instance before stopping the old.

    A job's update continues after a failure, because Swarm counts even a job's normal exit as a failure.
    """
    first = "start-first" if name in SERVICES else "stop-first"
    action = "continue" if is_job(spec) else "pause" if is_member(name) else "rollback"
    return {
        "update_config": {"parallelism": 1, "order": first, "monitor": "10s", "failure_action": action},
        "rollback_config": {"parallelism": 1, "order": first},
    }

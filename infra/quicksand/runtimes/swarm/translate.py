"""From Compose's terms to those of `docker stack deploy`, service by service.

A Compose key that Swarm lacks is rejected unless it has a replacement: docs/how-to/docker-swarm.md lists them.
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
REPLICAS = 2  # of each service at least: one may go with its machine
KEEPER = 3  # the machine of those who are alone and have a volume
LABEL = "node.labels.quicksand"
# Docker's DNS forgets the name of what is lost, and gives no answer where the machine has no resolver. By default a
# process asks for ten seconds: for so much longer nobody would lead Postgres.
BRIEF = {"RES_OPTIONS": "timeout:1 attempts:1"}
START = "180s"  # so long may a container take on a machine that starts everything at once, before it is replaced
# It includes the time in which the engine starts the check's process. A short one lets Swarm replace the healthy
# containers of a busy node. The probe has its own timeout for the response.
CHECK_TIMEOUT = "20s"
HEALTH = "/health"
ONCE = ["CMD", "bash", "/ready-once"]
TOKEN_KEYS = {"source": "token-keys", "target": "/token-keys/token_keys.json"}  # Compose mounts their directory


class Octal(int):
    """A file's mode, written as people do."""


def service(name: str, one: Row, sources: Row) -> Row:
    """One service of the stack. The files that it reads are added to `sources`. Raises `KeyError` for a new key."""
    if unknown := [key for key in one if key not in (*KEPT, *TRANSLATED, *DROPPED) and not key.startswith("x-")]:
        raise KeyError(f"{name}: say in quicksand.runtimes.swarm.translate what Swarm makes of {', '.join(unknown)}")
    found = {key: one[key] for key in KEPT if key in one}
    found |= _mounts(one, sources)
    if name == EDGE:
        found["ports"] = [{"target": 8080, "published": "${EDGE_PORT}", "mode": "host"}]
    found["environment"] = {**one.get("environment", {}), **BRIEF}
    if not is_job(one):
        found["healthcheck"] = _health(name, one)
    keeps = any("source" in volume for volume in found.get("volumes", []))
    return found | {"deploy": _deploy(name, one, keeps=keeps)}


def _mounts(one: Row, sources: Row) -> Row:
    """The volumes, configs and secrets of a service. The configs' files are added to `sources` by their names."""
    volumes: list[Row] = []
    configs: list[Row] = []
    for each in map(_long, one.get("volumes", [])):
        if each["target"] == HEALTH:
            continue
        if each["type"] == "volume":
            volumes.append(each)
        elif "${SECRETS}" in each["source"]:
            configs.append(TOKEN_KEYS)
        else:
            configs += _configs(each, sources)
    volumes += [{"type": "tmpfs", "target": target} for target in one.get("tmpfs", [])]
    if "shm_size" in one:
        volumes.append({"type": "tmpfs", "target": "/dev/shm", "tmpfs": {"size": 128 * 1024**2}})  # noqa: S108  its place
    owner = one["user"].partition(":")[0]
    secrets = [{**secret, "uid": owner, "mode": Octal(0o400)} for secret in one.get("secrets", [])]
    found = {"volumes": volumes, "configs": configs, "secrets": secrets}
    return {key: rows for key, rows in found.items() if rows}


def _long(volume: str | Row) -> Row:
    """Compose's short way of writing a mount, in the long one."""
    if not isinstance(volume, str):
        return volume
    source, target, *options = volume.split(":")
    kind = "bind" if source.startswith("./") else "volume"
    return {"type": kind, "source": source, "target": target} | ({"read_only": True} if options else {})


def _configs(mount: Row, sources: Row) -> Iterator[Row]:
    """A config for the file, or for each of those in the directory."""
    source = CHECKOUT / mount["source"]
    below = (file for file in source.rglob("*") if file.is_file() and "__pycache__" not in file.parts)
    for file in [source] if source.is_file() else sorted(below):
        path = file.relative_to(CHECKOUT)
        name = "-".join(part for part in path.parts if part not in {"infra", "quicksand"})
        sources[name] = {"file": f"../../{path}"}
        yield {"source": name, "target": str(Path(mount["target"], file.relative_to(source)))}


def is_job(one: Row) -> bool:
    """Whether it runs once and must succeed."""
    return bool(one.get("restart") == "no")


def _health(name: str, one: Row) -> Row:
    """Swarm replaces what is not healthy, and tells nobody its name before it is.

    So members of a cluster have no check: they need each other's names to become healthy. The monitoring has none
    either, as each check is a process in the container. The edge is asked whether it answers, and a service whether it
    has been ready once and lives since. Each check runs its command once, without `infra/compose/health`.
    """
    if is_member(name) or name.startswith(MONITORING):
        return {"disable": True}
    check: Row = one["healthcheck"] | {"start_period": START}
    if HEALTH in check["test"]:
        seconds, *command = check["test"][check["test"].index(HEALTH) + 1 :]
        check |= {"test": ["CMD", *command], "interval": f"{seconds}s", "timeout": CHECK_TIMEOUT}
    if name == EDGE:
        return check | {"test": ["CMD", "bash", "/probe", "http://127.0.0.1:8404/"]}
    return check | {"test": ONCE} if name in SERVICES else check


def _deploy(name: str, one: Row, *, keeps: bool) -> Row:
    """Volumes are local: whoever keeps something in one stays where it is.

    No machine has more of a service's replicas than any two machines must hold, so none has all of them. Without this
    limit, the replicas of a machine that was lost stay where they were started instead. Sooner or later both are on one
    machine.
    """
    limits = {"cpus": str(one["cpus"]), "memory": one["mem_limit"], "pids": one["pids_limit"]}
    found: Row = {"endpoint_mode": "dnsrr", "resources": {"limits": limits}}
    if name == EDGE:
        found["mode"] = "global"
    elif name in SERVICES:
        found["replicas"] = replicas = max(REPLICAS, one["scale"])
        found["placement"] = {"max_replicas_per_node": ceil(replicas / (len(MEMBERS) - 1))}
    if is_member(name) or keeps:
        machine = name.rpartition("-")[2] if is_member(name) else KEEPER
        found["placement"] = {"constraints": [f"{LABEL} == {machine}"]}
    condition = "on-failure" if is_job(one) else "any"
    return found | {"restart_policy": {"condition": condition, "delay": "3s"}, **_updates(name, one)}


def _updates(name: str, one: Row) -> Row:
    """One at a time. A new instance is ready before an old one goes; where two cannot be, the old one goes first.

    A job ends, which Swarm takes for a failure of its update.
    """
    first = "start-first" if name in SERVICES else "stop-first"
    action = "continue" if is_job(one) else "pause" if is_member(name) else "rollback"
    return {
        "update_config": {"parallelism": 1, "order": first, "monitor": "10s", "failure_action": action},
        "rollback_config": {"parallelism": 1, "order": first},
    }

"""Preflight checks for containers: finds what would keep a project from starting, before anything is started."""

import json
import os
import shlex
from collections.abc import Iterable, Mapping
from ipaddress import ip_address
from pathlib import Path

from quicksand.base import backup_settings, env_file, heartbeat
from quicksand.base.checkout import CHECKOUT
from quicksand.base.passwords import FILES
from quicksand.base.ports import HOST, LOOPBACKS, require_free
from quicksand.base.secret_files import secret_problem
from quicksand.base.shared_secrets import DEFAULT, SHARED_SECRETS, SharedSecret
from quicksand.runtimes import docker
from quicksand.runtimes.docker import building, containers, engine, ports
from quicksand.runtimes.docker.images import Images
from quicksand.stack import StackError, risks

PASSWORDS = (*FILES.values(), "grafana/admin")
TOKEN_KEYS, SIGNING_KEY = "token-keys/token_keys.json", "tokens/signing_key.json"  # services mount token-keys/
SECRETS = (*PASSWORDS, TOKEN_KEYS)  # required files; `SIGNING_KEY` is optional, as tokens may be signed elsewhere
ETCD = ETCD_KEY, ETCD_CERTIFICATE = "etcd/key.pem", "etcd/certificate.pem"  # needed if etcd spans several hosts
COOKIE = "erlang/cookie"  # the brokers' shared secret on Kubernetes; it cannot be rotated while they run
PRODUCTION = "production"
DEVELOPMENT = "development"
ENVIRONMENTS = (DEVELOPMENT, PRODUCTION)
PUBLIC = "public-development"  # the name of a risk
OLD_DOCKER = f"other hosts on this network reach the ports on {HOST}; upgrade to Docker {engine.FIXED_IN}"
NODES = {"postgres-1-data", "postgres-2-data"}  # the volumes of the Postgres nodes


def check_all(project: str, variables: Mapping[str, str], chosen: Images) -> None:
    """Run all checks. Raises `StackError` for the first wrong variable, file, port or volume."""
    check_environment()
    check_production_shell(project)
    check_secrets(secrets_directory())
    require_readable_file(backup_settings.file_for_containers())
    if url_file := heartbeat.file():
        require_readable_file(url_file)
    for shared in SHARED_SECRETS:
        require_readable_file(shared_file(shared))
    if node := containers.of(project).get("postgres-1"):
        backup_settings.reject_forgotten(node.environment.get(backup_settings.VARIABLE, ""))
    building.check_secrets()
    require_readable(bind_sources(variables, chosen))
    check_volumes(project)
    check_ports(project, variables, chosen)
    if environment() == PRODUCTION:
        check_risks(configuration(variables, chosen)["services"], is_exposed=bool(engine.exposure_warning()))
    else:
        check_private(configuration(variables, chosen)["services"])


def check_private(services: containers.Row) -> None:
    """Reject a development stack that opens a port of the edge or a server to other hosts, unless that is accepted."""
    for _, name, _ in () if PUBLIC in risks.accepted() else ports.PUBLISHED.values():
        for port in services.get(name, {}).get("ports", []):
            if not ip_address(port.get("host_ip") or "::").is_loopback:
                raise StackError(
                    f"port {port.get('published')} of {name} would open a development stack, with its public passwords"
                    f" and keys, to other hosts: publish it on {HOST}, use production, or set {risks.ACCEPT}={PUBLIC}"
                )


def check_risks(services: containers.Row, *, is_exposed: bool = False) -> None:
    """Raise `StackError` with the open choices of these Compose services. `is_exposed`: Docker opens their ports."""
    environments = {name: one.get("environment", {}) for name, one in services.items()}
    further = {"old-docker": OLD_DOCKER} if is_exposed else {}
    risks.require_chosen(environments, has_postgres=not services["postgres-1"].get("profiles"), further=further)


def secrets_directory() -> Path:
    """Return the directory that SECRETS names, relative to the checkout. Raises `StackError` if it is not set."""
    if not (value := env_file.setting("SECRETS")):
        raise StackError(
            f"SECRETS is empty: unset it in the shell, and put SECRETS=./infra/compose/secrets into {env_file.FILE}"
        )
    return CHECKOUT / env_file.path(value)


def shared_file(shared: SharedSecret) -> Path:
    """Return the file that containers get for a shared secret. Raises `StackError` if the file is unusable."""
    if not (value := env_file.setting(shared.variable)):
        return CHECKOUT / DEFAULT.format(environment())
    file = CHECKOUT / env_file.path(value)
    if not file.is_file():
        raise StackError(f"{shared.variable} names {file}, which is no file: correct it, in .env or in the shell")
    if reason := secret_problem(str(file), file.read_bytes(), production=environment() == PRODUCTION):
        raise StackError(f"{shared.variable}: {reason}")
    return file


def check_environment() -> None:
    """Reject an unknown ENVIRONMENT. Shells often export that variable for other programs."""
    if (value := environment()) not in ENVIRONMENTS:
        raise StackError(f"ENVIRONMENT={value} is invalid: choose {' or '.join(ENVIRONMENTS)}, or unset it")


def check_production_shell(project: str) -> None:
    """Reject development settings for a production stack, whose databases would refuse the development passwords."""
    if "ENVIRONMENT" not in os.environ and environment() != PRODUCTION and containers.in_production(project):
        raise StackError(
            f"'{project}' is in production, and this shell is not: write ENVIRONMENT=production and its SECRETS into"
            " .env, as quicksand secrets DIRECTORY --production does"
        )


def environment() -> str:
    """Return the value of ENVIRONMENT that containers get: the shell's, or else that of .env."""
    return env_file.setting("ENVIRONMENT")


def configuration(variables: Mapping[str, str], chosen: Images) -> containers.Row:
    """The project as `docker compose config` resolves it, with all profiles, and without the container `test`."""
    args = ["compose", *chosen.options, "--profile", "*", "config", "--format", "json"]
    document: containers.Row = json.loads(docker.run(*args, environment=variables))
    document["services"].pop("test", None)  # it mounts the whole checkout, which is not the stack's configuration
    return document


def bind_sources(variables: Mapping[str, str], chosen: Images) -> list[Path]:
    """Return the host paths that containers mount read-only. A writable mount may hold a container's private data."""
    found = {
        volume["source"]
        for service in configuration(variables, chosen)["services"].values()
        for volume in service.get("volumes", [])
        if volume["type"] == "bind" and volume.get("read_only")
    }
    return sorted(map(Path, found))


def require_readable(sources: Iterable[Path]) -> None:
    """Reject files that the containers' users cannot read, as in a checkout made under umask 027 or 077."""
    for source in sources:
        for file in (source, *(file for file in source.rglob("*") if "__pycache__" not in file.parts)):
            if not (file.is_file() or file.is_dir()):  # skip sockets, dangling links and paths that do not exist yet
                continue
            needed = 0o005 if file.is_dir() else 0o004
            if file.stat().st_mode & needed != needed:
                raise StackError(
                    f"{file} is not readable by the containers' users: chmod -R go+rX {shlex.quote(str(source))},"
                    " and clone under umask 022 the next time"
                )


def confirm_deletion(project: str, confirmed: str) -> None:
    """Raise `StackError` before production data is deleted, unless `confirmed` is the project's name.

    An unknown ENVIRONMENT in the shell may be meant for another program, so .env decides then. Any value there other
    than "development" counts as production.
    """
    if confirmed == project:
        return
    declared = environment() if environment() in ENVIRONMENTS else env_file.read(env_file.FILE).get("ENVIRONMENT")
    if declared != DEVELOPMENT or containers.in_production(project):
        raise StackError(
            f"'{project}' is in production: to delete its data, name it:"
            f" quicksand down --volumes --confirm {project} --stack {project}"
        )


def check_secrets(directory: Path, places: Iterable[str] = SECRETS) -> None:
    """Raise `StackError` for a secret that is missing, empty, unreadable, or a development secret in production.

    The files must be world-readable, because containers mount them and run as other users.
    """
    production = environment() == PRODUCTION
    for path in places:
        file = directory / path
        if not file.is_file():
            raise StackError(
                f"there is no password {file}: put one there, or let SECRETS name a directory that has all of them"
                f" (quicksand secrets {shlex.quote(str(directory))} makes what is missing)"
            )
        require_readable_file(file)
        if reason := secret_problem(path, file.read_bytes(), production=production):
            raise StackError(reason)
    keys = (directory / TOKEN_KEYS).parent
    if keys.stat().st_mode & 0o005 != 0o005:
        raise StackError(f"{keys} is not readable by the containers' users, who see it as a directory: chmod 755 it")


def require_readable_file(file: Path) -> None:
    """Raise `StackError` for a secret that the containers' users cannot read."""
    if not file.stat().st_mode & 0o004:
        raise StackError(
            f"{file} is not readable by the containers' users: chmod 644 it, in a directory only you can enter"
        )


def check_ports(project: str, variables: Mapping[str, str], chosen: Images) -> None:
    """Raise `StackError` for the first needed port that another program occupies."""
    wanted = chosen.variables | dict(variables)
    alive = {name: one for name, one in containers.of(project).items() if one.state != "exited"}
    ours = {port for one in alive.values() for port in one.ports.values()}
    needed = (
        (f"{service} ({variable})", port)
        for variable, service, _ in ports.PUBLISHED.values()
        if service not in ports.OPTIONAL or service in wanted.get("COMPOSE_PROFILES", "")
        if (port := _port(variable, wanted.get(variable, ""))) not in ours
    )
    # Skip ::1 while the project's container `localhost` runs, because that container binds every port there.
    require_free(needed, [HOST] if containers.LOCALHOST in alive else LOOPBACKS)


def _port(variable: str, value: str) -> int:
    if not value.isdecimal():
        raise StackError(f"{variable}={value} is not a port: set it to a number, in .env or in the shell")
    return int(value)


def check_volumes(project: str) -> None:
    """Reject etcd data without Postgres data: the nodes would wait for each other forever."""
    existing = containers.volumes(project)
    if "etcd-data" in existing and not NODES & existing:
        raise StackError(
            f"the volumes of both Postgres nodes are gone, but etcd-data is there: remove it with docker volume rm"
            f" {project}_etcd-data, then: quicksand up, and: quicksand backup list, and: quicksand restore;"
            f" quicksand down --volumes --stack {project} would delete the backups, too"
        )

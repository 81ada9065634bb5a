"""Implements `quicksand up` and `down` on Kubernetes: derives the chart's values, and runs Helm."""

import json
import os
import re
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import yaml

from chassis.contracts.snapshot import ACCEPT
from quicksand.base import backup_settings, compose_files, extras, login
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.base.waiting import until
from quicksand.runtimes.docker import ports, preflight, production
from quicksand.runtimes.kubernetes import chart_files, forwarder, images, lab, secret, target
from quicksand.runtimes.kubernetes.cluster import Cluster, Row
from quicksand.runtimes.kubernetes.release import INSTANCE, OURS, Release
from quicksand.runtimes.kubernetes.target import Target
from quicksand.stack import Report, Settings, risks

CHART = CHECKOUT / chart_files.CHART
# The chart's values for the lab, the local test cluster.
LAB_VALUES = str(INFRA / "kubernetes" / "lab" / "values.yaml")
PATRONI = "app.kubernetes.io/name=postgres,patroni-cluster"  # selects Patroni's ConfigMaps, which Helm does not own
STOP_SECONDS = 300.0
HELM_SECONDS = 300.0 + 30 * len(SERVICES)  # Helm runs the services' hooks one after another


def install(
    name: str, wanted: Target, *, base_port: int | None, replicas: int | None, settings: Settings, report: Report
) -> bool:
    """Install or upgrade the release, without waiting. Returns false if nothing changes. Raises `StackError`.

    Values, the cluster and the secrets are checked before anything is built or created.
    """
    started, cluster = time.monotonic(), Cluster(wanted.context, wanted.namespace)
    preflight.check_environment()
    images.require_registry(cluster, wanted.registry)
    before = status(cluster, name)
    if before and not (wanted.environment or wanted.values):
        raise StackError(
            f"'{name}' was installed elsewhere, and would lose its values: add --values, or use helm upgrade"
        )
    if before.get("status", "").startswith("pending-"):
        undo = "uninstall" if before["status"] == "pending-install" else "rollback"
        undo = f"helm {undo} {name} --kube-context {cluster.context} --namespace {cluster.namespace}"
        raise StackError(f"Helm is still changing '{name}', or was interrupted: wait for it, or else run {undo}")
    provide_chart(report)
    own = _user_values([*([LAB_VALUES] if cluster.is_lab else []), *wanted.values])
    directory = wanted.directory
    environment = own.get(
        "environment", wanted.environment if wanted.environment == preflight.PRODUCTION else preflight.environment()
    )
    makes_secret = directory != production.COMMITTED and own.get("existingSecret", secret.NAME) == secret.NAME
    values: Row = {"environment": environment, "existingSecret": secret.NAME if makes_secret else ""}
    if before:
        _check_shell_matches_release(cluster, name, values, own)
    release = Release(cluster, name)
    data = _secret_data(cluster, release, directory, environment) if makes_secret else {}
    options = _options(replicas, settings)
    if makes_secret:
        values["monitoring"] = {"heartbeat": secret.HEARTBEAT in data}
        values["postgres"] = {"backupRepository": backup_settings.names_repository(data[secret.BACKUP_CONF])}
    if accepted := risks.accepted():
        values["acceptRisks"] = accepted
    values["migrations"] = {"accept": os.environ.get(ACCEPT, "").replace(",", " ").split()}
    # The Secret does not exist yet, so the risks are checked without the cluster, and the cluster without it.
    unchecked = ("--set=existingSecret=,environment=development,monitoring.heartbeat=false",) if makes_secret else ()
    if makes_secret and environment == preflight.PRODUCTION:
        _upgrade(cluster, name, [values, own, options], "--dry-run=server", "--set=preflight=false")
    _upgrade(cluster, name, [values, own, options], "--dry-run=server", *unchecked)

    values |= images.provide(name, cluster, wanted.registry, report, own)
    report(f"the cluster has the images after {time.monotonic() - started:.0f} s")
    _create_namespace(cluster)
    if makes_secret:
        cluster.apply(secret.manifest(secret.NAME, data))
    target.remember(name, replace(wanted, secrets=str(directory), environment=environment))
    layers = [values, _addresses(forwarder.ports(cluster, base_port)["edge"]), own, options]
    layers.append({"image": values["image"]})  # the images just built override any in the user's values
    description = f"quicksand up, {_digest(layers)}"
    # Skip the upgrade if nothing has changed, unless a job has failed: a new revision runs the jobs again.
    if (before.get("status"), before.get("description")) == ("deployed", description) and not release.failed_jobs:
        return False
    # Helm 4 must force conflicts: it applies server-side, and stopping a component changes `replicas` outside Helm.
    forcing = [] if cluster.helm("version", "--short").startswith("v3") else ["--force-conflicts"]
    _upgrade(cluster, name, layers, f"--description={description}", *forcing)
    if release.failed_jobs:  # Helm leaves the jobs of a failed revision behind
        cluster.run("delete", "jobs", *release.failed_jobs, "--ignore-not-found")
    return True


def provide_chart(report: Report) -> None:
    """Generate the chart for a project's first deployment. Raises `StackError`."""
    if "kubernetes" not in extras.chosen() or not (CHART / "Chart.yaml").exists():
        report(f"writing {chart_files.CHART}: commit it together with quicksand.toml")
        command = [sys.executable, "-P", "-m", "quicksand", "generate", "--with", "kubernetes"]
        if subprocess.run(command, cwd=CHECKOUT, check=False).returncode:  # noqa: S603  our own command
            raise StackError("the chart could not be generated: see above")


def status(cluster: Cluster, name: str) -> Row:
    """Return Helm's `info` on the release, or an empty dict if there is none.

    Raises `StackError` if the cluster is unreachable, or the release belongs to another chart.
    """
    try:
        found: Row = json.loads(cluster.helm("status", name, "--output=json", timeout_seconds=60))["info"]
    except StackError as error:
        if "release: not found" not in str(error):
            raise
        return {}
    chart = json.loads(cluster.helm("get", "metadata", name, "--output=json", timeout_seconds=60))["chart"]
    if chart != PROJECT.name:
        raise StackError(f"'{name}' in {cluster.namespace} is a release of the chart {chart}: choose another --stack")
    return found


def uninstall(name: str, known: Target, *, volumes: bool, confirmed: str) -> None:
    """Uninstall and wait for the pods. Deleting production volumes needs `confirmed == name`. Raises `StackError`."""
    cluster, ours = Cluster(known.context, known.namespace), f"--selector={INSTANCE}={name}"
    is_installed = bool(status(cluster, name))
    has_volumes = bool(cluster.get("persistentvolumeclaims", ours))
    others = Release(cluster, name).others
    if volumes and others:
        raise StackError(f"the namespace {cluster.namespace} has the release '{others[0]}', so its volumes stay")
    environment = known.environment
    if is_installed:
        environment = _deployed_values(cluster, name)["environment"]
    if volumes and has_volumes and environment != preflight.DEVELOPMENT and confirmed != name:
        raise StackError(
            f"'{name}' may be in production: to delete its data, name it:"
            f" quicksand down --volumes --confirm {name} --stack {name}"
        )
    if is_installed:
        (_kill_servers if volumes else _stop_gracefully)(cluster, ours)
        cluster.helm("uninstall", name)
        cluster.run("delete", "pods", f"{ours},{OURS}", "--wait=false", "--grace-period=1")
        _wait_gone(cluster, "pods", ours)
    if not others:
        forwarder.stop(cluster)
    if volumes and (has_volumes or is_installed):
        # Delete Patroni's state first. If only the volumes were gone, new members would wait for a primary for ever.
        cluster.run("delete", "configmaps", f"--selector={PATRONI}")
        cluster.run("delete", "persistentvolumeclaims", ours, timeout_seconds=STOP_SECONDS)
        if cluster.is_lab:
            lab.recycle()
    if volumes:
        target.forget(name, known)


def _check_shell_matches_release(cluster: Cluster, name: str, values: Row, own: Row) -> None:
    """Reject an upgrade from a shell or clone that would restart the servers with the development passwords."""
    deployed = _deployed_values(cluster, name)
    is_stated = "environment" in own or "ENVIRONMENT" in os.environ
    if deployed["environment"] == preflight.PRODUCTION != values["environment"] and not is_stated:
        raise StackError(
            f"'{name}' is in production, and this shell is not: export ENVIRONMENT=production and its SECRETS"
        )
    if deployed["existingSecret"] and not (values["existingSecret"] or "existingSecret" in own):
        raise StackError(
            f"'{name}' has its own passwords: let SECRETS name their directory, or set existingSecret in --values"
        )


def _deployed_values(cluster: Cluster, name: str) -> Row:
    found: Row = json.loads(cluster.helm("get", "values", name, "--all", "--output=json"))
    return found


def _secret_data(cluster: Cluster, release: Release, directory: Path, environment: str) -> dict[str, bytes]:
    """Return the Secret's new data.

    Rejects a change to passwords or to a backup repository that are in use, because Helm could not roll that back.
    """
    stored = secret.stored(cluster, secret.NAME)
    data = secret.contents(directory, environment=environment, deployed=stored)
    volumes = {row["metadata"]["name"] for row in cluster.get("persistentvolumeclaims")}
    has_postgres, has_broker = "data-postgres-1" in volumes, "data-rabbitmq-1" in volumes
    # Insist on `quicksand rotate` only where it works. With an external server, the user has to edit the files instead.
    rotates = {"postgres", "rabbitmq", "redis"} <= release.workloads.keys()
    in_use = {
        "postgres": has_postgres,
        "erlang": has_broker,
        "rabbitmq": has_postgres and has_broker,
        "patroni": rotates,
        "redis": rotates,
        "token-keys": rotates and (directory / preflight.SIGNING_KEY).exists(),  # no key: an external issuer
    }
    if place := secret.first_outdated(stored, directory, [folder for folder, used in in_use.items() if used]):
        raise StackError(
            f"the servers in {cluster.namespace} have other passwords or keys than SECRETS={directory},"
            f" such as {place}: name the directory that they were installed or last rotated with"
        )
    if has_postgres and re.search(rb"^\s*\[", stored.get(secret.BACKUP_CONF, b""), re.MULTILINE):
        backup_settings.reject_forgotten(f"a file that is in the Secret {secret.NAME}")
    secret.add_cookie(directory, data[secret.key(preflight.COOKIE)].decode().strip())  # keep the Erlang cookie
    return data


def _stop_gracefully(cluster: Cluster, selector: str) -> None:
    """Delete clients, then servers. This precedes the uninstall, because Patroni needs its Role while it stops."""
    for kinds in ("deployments,jobs", "statefulsets"):
        cluster.run("delete", kinds, selector, "--wait=false", "--cascade=foreground")
        _wait_gone(cluster, kinds, selector)


def _kill_servers(cluster: Cluster, selector: str) -> None:
    """Kill the servers' pods.

    The pods are deleted directly, with a short grace period. A broker without peers would otherwise use up its full
    grace period, which cannot be shortened once the deletion has begun.
    """
    cluster.run("delete", "statefulsets", selector, "--cascade=orphan")
    cluster.run("delete", "pods", f"{selector},statefulset.kubernetes.io/pod-name", "--wait=false", "--grace-period=1")
    cluster.run("delete", "controllerrevisions", selector)


def _wait_gone(cluster: Cluster, kinds: str, selector: str) -> None:
    if not until(lambda: not cluster.get(kinds, selector), STOP_SECONDS, poll_seconds=1):
        raise StackError(f"some {kinds} have not ended, perhaps on a lost node: see kubectl get pods --output wide")


def _upgrade(cluster: Cluster, name: str, layers: list[Row], *options: str) -> None:
    merged: Row = {}
    for layer in layers:
        merged = _merged(merged, layer)
    try:
        cluster.helm(
            "upgrade",
            "--install",
            name,
            str(CHART),
            "--values=-",
            "--history-max=10",
            *options,
            stdin=json.dumps(merged, default=str),  # YAML may have produced date objects
            timeout_seconds=HELM_SECONDS,
        )
    except StackError as error:
        _, schema, reasons = str(error).partition(" - at ")
        if schema:
            raise StackError(f"the values are wrong at {reasons}: see {chart_files.CHART}/values.yaml") from None
        raise


def _merged(base: Row, over: Row) -> Row:
    both = {key for key, value in over.items() if isinstance(value, dict) and isinstance(base.get(key), dict)}
    return base | over | {key: _merged(base[key], over[key]) for key in both}


def _user_values(files: list[str]) -> Row:
    found: Row = {}
    for file in files:
        try:
            document = yaml.safe_load(Path(file).read_bytes()) or {}
        except OSError as error:
            raise StackError(f"{file} cannot be read ({error.strerror}): correct --values") from None
        except yaml.YAMLError as error:
            raise StackError(f"{file} is not YAML: {' '.join(str(error).split())}") from None
        if not isinstance(document, dict):
            raise StackError(f"{file} has no values: write them as in {chart_files.CHART}/values.yaml")
        found = _merged(found, document)
    return found


def _options(replicas: int | None, settings: Settings) -> Row:
    """Return the values that follow from `--replicas`, `--set`, and the settings of the shell and .env."""
    services: Row = {name: {"env": dict(variables)} for name, variables in settings.items() if name != "edge"}
    passed = {name: {"env": found} for name, one in SERVICES.items() if (found := one.passed("kubernetes"))}
    services = _merged(passed, services)
    if replicas is not None:
        services = _merged(services, {name: {"replicas": replicas} for name in SERVICES})
    edge = login.given(*login.EDGE) | dict(settings.get("edge", {}))
    return {"services": services, "service": {"env": login.given(*login.EVERY_SERVICE)}, "edge": {"env": edge}}


def _addresses(base: int) -> Row:
    """Return the values with the forwarded addresses, so that links between pages work in a local browser."""
    block, containers = ports.block(base), compose_files.merged()["services"]
    linked = {variable: port for variable, port in block.items() if variable != "LOADTEST_PORT"}
    url = {
        name: f"http://127.0.0.1:{block[f'{name.upper()}_PORT']}" for name in ("prometheus", "alertmanager", "grafana")
    }
    simulators = {
        one.container: chart_files.environment(containers[one.container], block) for one in SIMULATORS.values()
    }
    return {
        "edge": {"env": linked},
        "simulators": {"env": simulators},
        "monitoring": {"prometheusUrl": url["prometheus"], "alertmanagerUrl": url["alertmanager"]},
        "grafana": {"url": url["grafana"]},
    }


def _create_namespace(cluster: Cluster) -> None:
    with suppress(StackError):  # the account may not be allowed to read or create namespaces
        if not cluster.get("namespace", cluster.namespace):
            metadata = {"name": cluster.namespace, "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}
            cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})


def _digest(layers: list[Row]) -> str:
    digest = sha256(json.dumps(layers, sort_keys=True, default=str).encode())
    for file in sorted(filter(Path.is_file, CHART.rglob("*"))):
        digest.update(file.read_bytes())
    return digest.hexdigest()[:12]

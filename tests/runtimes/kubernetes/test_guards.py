"""Commands that would damage a release, or somebody else's, are rejected and change nothing."""

import base64
import os
import shutil

import pytest

from oncall.typed import run
from quicksand.base.waiting import until
from quicksand.runtimes.docker.production import COMMITTED
from quicksand.runtimes.kubernetes import secret
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.install import CHART
from quicksand.stack import StackError

pytestmark = pytest.mark.long


def state(stack):
    """Helm's revisions, the Secret, Patroni's state and the volumes."""
    names = stack.cluster.run("get", "secrets,configmaps,persistentvolumeclaims", "--output=name")
    return names, secret.stored(stack.cluster, secret.NAME)


async def rejection(stack, command, **variables):
    before = state(stack)
    done = await run(stack, command, environment=os.environ | variables)
    assert (done.status, state(stack) == before) == (1, True), done.said
    assert "Traceback" not in done.said
    return done.said


async def test_up_keeps_the_passwords_that_the_servers_have(stack, tmp_path):
    assert (await run(stack, f"quicksand secrets {tmp_path / 'other'}")).status == 0

    assert "have other passwords" in await rejection(stack, "quicksand up", SECRETS=str(tmp_path / "other"))


async def test_up_does_not_bring_back_a_password_from_before_a_rotation(stack, tmp_path):
    copy = shutil.copytree(stack.secrets, tmp_path / "copy")
    (copy / "rabbitmq" / "order").write_text("earlier\n")

    assert "such as rabbitmq/order" in await rejection(stack, "quicksand up", SECRETS=str(copy))


async def test_up_does_not_fall_back_to_the_development_passwords(stack):
    assert "has its own passwords" in await rejection(stack, "quicksand up", SECRETS=str(COMMITTED))


async def test_up_repeats_a_job_that_has_failed(stack):
    (job,) = (row for row in stack.release().jobs if row["metadata"]["name"].startswith("migrate-order-"))
    name, labels = job["metadata"]["name"], job["metadata"]["labels"]
    template = stack.cluster.get("podtemplate", "migrate-order")[0]["template"]
    template["spec"]["containers"][0]["command"] = ["false"]
    stack.cluster.run("delete", "job", name)
    failing = {"metadata": {"name": name, "labels": labels}, "spec": {"backoffLimit": 0, "template": template}}
    stack.cluster.apply({"apiVersion": "batch/v1", "kind": "Job", **failing})
    assert until(lambda: stack.release().failed_jobs == [name], 120)

    done = await run(stack, "quicksand up")

    assert (done.status, stack.release().failed_jobs, stack.lacking()) == (0, [], ""), done.said


def test_helm_compares_the_volumes_sizes_as_quantities(stack):
    def upgrade(size):
        options = ("--reuse-values", "--dry-run=server", f"--set=postgres.storage={size}")
        stack.cluster.helm("upgrade", stack.name, str(CHART), *options)

    (postgres,) = stack.cluster.get("statefulset", "postgres")
    size = postgres["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"]
    upgrade(f"{int(size.removesuffix('Gi')) * 1024}Mi")
    with pytest.raises(StackError, match=f"the data volumes of postgres have the size {size} "):
        upgrade("99Gi")


async def test_up_keeps_a_backup_repository_that_the_shell_has_forgotten(stack):
    def store(content):
        stack.cluster.patch("secret", secret.NAME, {"data": {secret.BACKUP_CONF: base64.b64encode(content).decode()}})

    default = secret.stored(stack.cluster, secret.NAME)[secret.BACKUP_CONF]
    store(b"[global]\ncompress-level=1\n")
    try:
        assert "BACKUP_CONF no longer names that file" in await rejection(stack, "quicksand up")
    finally:
        store(default)


def test_helm_rejects_a_secret_with_other_passwords(stack):
    data = secret.stored(stack.cluster, secret.NAME) | {"postgres.replicator": b"another"}
    stack.cluster.apply(secret.manifest("another", data))

    with pytest.raises(StackError, match="runs with the passwords of the Secret quicksand, and another has others"):
        stack.cluster.helm("upgrade", stack.name, str(CHART), "--reuse-values", "--set=existingSecret=another")


async def test_down_under_another_name_deletes_nothing(stack):
    assert "so its volumes stay" in await rejection(stack, "quicksand down --stack former --volumes")


def test_a_release_does_not_take_over_the_volumes_of_another(stack):
    namespace = f"{stack.name}-former"
    labels = {"app.kubernetes.io/instance": "former"}
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}}
    metadata = {"name": "data-postgres-1", "labels": labels}
    other = Cluster(stack.cluster.context, namespace)
    other.run("create", "namespace", namespace)
    try:
        other.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})
        with pytest.raises(StackError, match="has the volumes of the release former"):
            other.helm("install", "new", str(CHART))
    finally:
        other.run("delete", "namespace", namespace)


async def test_down_leaves_a_release_of_another_chart(stack, tmp_path):
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: wiki, version: 1.0.0}")
    (tmp_path / "values.yaml").write_text("environment: development")
    stack.cluster.helm("install", "wiki", str(tmp_path))
    try:
        assert "is a release of the chart wiki" in await rejection(stack, "quicksand down --stack wiki")
    finally:
        stack.cluster.helm("uninstall", "wiki")


async def test_a_date_in_the_values_is_text(stack, tmp_path):
    (tmp_path / "values.yaml").write_text("pod: {annotations: {deployed: 2026-01-01}}\npostgres: {member: 3}")

    assert "'member' not allowed" in await rejection(stack, f"quicksand up --values {tmp_path / 'values.yaml'}")

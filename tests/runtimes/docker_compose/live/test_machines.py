"""Whatever the machine: nothing is pulled in vain or goes through a proxy, and processes are the official images'."""

import json
import os
import shutil
from pathlib import Path

import pytest

from docker_compose.live.conftest import compose, inside
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker.images import BUILT
from quicksand.runtimes.swarm import images

pytestmark = pytest.mark.phase("healthy")

PROXY = "http://127.0.0.1:9"
SERVICES = [name for name in BUILT if name not in {"postgres", "loadtest", "tools", "explore-sagas", "stack-jobs"}]
CHILDREN = "cat /proc/1/task/1/children"


def test_what_is_built_here_is_not_pulled(project: ComposeStack) -> None:
    done = compose(project, "pull", *SERVICES, "secrets", "postgres-1", "postgres-2")
    assert done.returncode == 0, done.stderr


@pytest.mark.long
def test_images_for_swarm_are_built(project: ComposeStack) -> None:
    images.build(project.name, None)  # what Buildx refuses raises


def test_buildx_needs_no_privilege_for_secrets_from_outside_the_checkout(
    project: ComposeStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With --quiet, Buildx checks from 0.20 on what it always checks from 0.37.2 on."""
    (tmp_path / "pip.conf").write_text("[global]\n")
    monkeypatch.setenv("BUILD_PIP_CONF", os.environ.get("BUILD_PIP_CONF", str(tmp_path / "pip.conf")))
    done = compose(project, "build", "--quiet", "etcd")
    assert done.returncode == 0, done.stderr


@pytest.mark.long
def test_an_engine_that_refuses_the_container_localhost_gets_a_warning(
    project: ComposeStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    said: list[str] = []
    override = tmp_path / "refused.yml"
    override.write_text(json.dumps({"services": {"localhost": {"runtime": "refused"}}}))
    with monkeypatch.context() as patch:
        patch.setenv("COMPOSE_FILE", os.pathsep.join(["docker-compose.yml", str(override)]))
        if there := project.containers.get("localhost"):
            there.remove()
        done = compose(project, "up", "--wait")
        assert done.returncode == 0, done.stderr
        ComposeStack(project.name, report=said.append).up()
    assert [line for line in said if "not on ::1" in line and "refused" in line]
    assert "localhost" not in project.containers

    project.add_localhost()
    assert project.find("localhost").ready


@pytest.mark.long
def test_up_starts_a_stopped_component_whose_port_the_container_localhost_holds(project: ComposeStack) -> None:
    project.add_localhost()
    assert project.find("localhost").ready
    project.stop("redis")
    try:
        ComposeStack(project.name).up()
        assert project.find("redis").ready
    finally:
        project.start("redis")


@pytest.fixture
def behind_a_proxy(tmp_path: Path) -> str:
    """Docker's client configuration of somebody behind one, who has no exceptions."""
    own = Path(os.environ.get("DOCKER_CONFIG") or Path.home() / ".docker")
    if own.is_dir():
        shutil.copytree(own, tmp_path / "docker", symlinks=True)
    (tmp_path / "docker").mkdir(exist_ok=True)
    proxies = {"default": {"httpProxy": PROXY, "httpsProxy": PROXY, "noProxy": ""}}
    (tmp_path / "docker" / "config.json").unlink(missing_ok=True)  # it may be a link to the user's
    (tmp_path / "docker" / "config.json").write_text(json.dumps({"proxies": proxies}))
    return str(tmp_path / "docker")


@pytest.mark.long
def test_a_proxy_in_dockers_configuration_does_not_reach_containers(project: ComposeStack, behind_a_proxy: str) -> None:
    command = ["python", "-c", "import urllib.request; print(urllib.request.getproxies())"]
    done = compose(project, "run", "--rm", "--no-deps", "order", *command, DOCKER_CONFIG=behind_a_proxy)
    assert done.stdout.strip() == "{'no': '*'}", done.stdout + done.stderr


@pytest.mark.long
def test_the_first_job_says_which_environments_there_are(project: ComposeStack) -> None:
    done = compose(project, "run", "--rm", "--no-deps", "secrets", ENVIRONMENT="staging")
    assert done.returncode == 1
    assert "ENVIRONMENT=staging is invalid: choose development or production" in done.stdout + done.stderr


def test_signals_reach_the_broker_itself(project: ComposeStack) -> None:
    assert inside(project, "rabbitmq", "cat", "/proc/1/comm").stdout.strip() == "beam.smp"


@pytest.mark.long
def test_the_edge_is_a_master_and_a_worker_which_end_gracefully(project: ComposeStack) -> None:
    assert "-W" in inside(project, "edge", "cat", "/proc/1/cmdline").stdout.split("\0")
    (worker,) = inside(project, "edge", "bash", "-c", CHILDREN).stdout.split()
    assert inside(project, "edge", "cat", f"/proc/{worker}/comm").stdout.strip() == "haproxy"
    edge = project.find("edge").id
    project.stop("edge")
    ended = json.loads(docker.run("inspect", edge))[0]["State"]
    project.start("edge")
    assert (ended["ExitCode"], ended["OOMKilled"]) == (0, False)

"""The README's commands as printed, on an empty engine, through a registry that takes 150 ms for each request."""

import re

import pytest

from quicksand.runtimes.docker import images
from slow_registry.host import new_host

pytestmark = [pytest.mark.long, pytest.mark.timeout(3000)]

HOLDS = "every invariant holds"


@pytest.fixture
def host(registry, newest_engine):
    with new_host(registry, newest_engine) as host:
        yield host


def running_images(host):
    return set(host.run("docker ps --format '{{.Image}}'").split())


def test_make_demo_and_a_new_project(host):
    output = host.run("make demo")
    assert "\ncompose: " in output
    assert HOLDS in output
    official = images.SETS["official"].variables
    assert {official["IMAGE_RABBITMQ"], official["IMAGE_GRAFANA"]} <= running_images(host)

    host.run("make down")
    assert host.requests_of("quicksand up") == []

    host.run("quicksand down")
    output = host.run("quicksand init ../hotel && cd ../hotel && quicksand demo")
    assert re.search(r"(?m)^compose: ", output)
    assert HOLDS in output


def test_docker_compose_up(host):
    host.run("docker compose up --wait")
    assert HOLDS in host.run("docker compose run --rm tools demo")
    host.run("docker compose down")
    assert host.requests_of("docker compose up --wait") == []


def test_docker_compose_run_test(host):
    assert re.search(r"\d+ passed", host.run("docker compose run --rm test"))


def test_swarm_up(registry):
    """On the installed engine, which the lab's nodes run, too."""
    with new_host(registry, None) as host:
        assert " is up after " in host.run("make tools && quicksand swarm up")
        assert HOLDS in host.run("quicksand demo")
        assert host.requests_of("quicksand swarm up") == []
        host.run("quicksand swarm down")


def test_make_demo_without_a_registry(host):
    host.hub.stop()
    output = host.run("make demo")
    assert "native: starting without containers, because the Docker engine cannot reach the registry" in output
    assert HOLDS in output

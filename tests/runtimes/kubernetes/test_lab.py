"""The lab itself. Needs root, micromamba, and Docker with the images of `infra/offline/build`.

These tests delete the lab's state, so they fail if it is running.
"""

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

import pytest

from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.lab import api, containerd, host, images, network
from quicksand.stack import StackError

pytestmark = pytest.mark.long

BASE = "quicksand-today/python:forky"
IMAGE = "quicksand-lab-test:1"
COMMAND = [sys.executable, "-m", "quicksand.runtimes.kubernetes.lab"]
PORT, NODE_PORT = 8000, 30999
SETTINGS = ("kernel/panic", "kernel/panic_on_oops", "vm/overcommit_memory", "net/ipv4/ip_forward")


def traces() -> dict[str, object]:
    """What the lab could leave on the host."""
    listings = {
        "namespaces": ("ip", "netns", "list"),
        "links": ("ip", "-brief", "link"),
        "routes": ("ip", "route"),
        "rules": ("iptables-save",),
        "mounts": ("cat", "/proc/mounts"),
        "cgroups": ("find", "/sys/fs/cgroup", "-maxdepth", "2", "-name", lab.CONTEXT),
    }
    ours = (lab.CONTEXT, "KUBE-", "CNI-")  # other programs may change the rest meanwhile
    return {
        **{
            name: [line for line in host.run(*command).splitlines() if any(word in line for word in ours)]
            for name, command in listings.items()
        },
        **{setting: Path("/proc/sys", setting).read_text() for setting in SETTINGS},
    }


@pytest.fixture(scope="module")
def before() -> Iterator[dict[str, object]]:
    """The host without the lab."""
    assert not lab.running(), "these tests delete the lab's state: run quicksand lab down first"
    lab.down(volumes=True)
    commit("echo one > /version; rm /etc/debian_version")
    yield traces()
    lab.down(volumes=True)
    docker.run("image", "rm", IMAGE)


@pytest.fixture
def cluster(before: dict[str, object]) -> None:
    lab.up()
    lab.load_images([IMAGE])


def commit(script: str, reference: str = IMAGE) -> None:
    """Make an image with one more layer."""
    container = docker.run("create", "--network", "none", "--user", "0", BASE, "sh", "-c", script).strip()
    try:
        docker.run("start", "--attach", container)
        docker.run("commit", container, reference)
    finally:
        docker.run("rm", container)


def kubectl(*arguments: str, stdin: object = None) -> str:
    client = lab.program("kubectl")
    assert client
    options = ("--kubeconfig", lab.KUBECONFIG, "--context", lab.CONTEXT, "--cache-dir", lab.KUBECONFIG.parent / "cache")
    return host.run(client, *options, *arguments, stdin=json.dumps(stdin).encode())


def create(kind: str, name: str, **spec: object) -> None:
    metadata = {"name": name, "labels": {"app": name}}
    kubectl("create", "--filename", "-", stdin={"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec})


def serve(name: str, node: str, image: str = IMAGE, claim: str = "") -> dict[str, Any]:
    """Start a pod that serves its files over HTTP. Returns its status."""
    container = {
        "name": "server",
        "image": image,
        "imagePullPolicy": "Never",
        "command": ["python3", "-m", "http.server", "--directory", "/", str(PORT)],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    volume = {"persistentVolumeClaim": {"claimName": claim}} if claim else {"emptyDir": {}}
    create(
        "Pod",
        name,
        containers=[container],
        volumes=[{"name": "data", **volume}],
        nodeSelector={"kubernetes.io/hostname": node},
        terminationGracePeriodSeconds=1,
    )
    assert until(lambda: serves(name), 90, 0.5), kubectl("describe", "pod", name)
    return status(name)


def status(pod: str) -> dict[str, Any]:
    return dict(json.loads(kubectl("get", "pod", pod, "--output", "json"))["status"])


def container_of(pod: str) -> str:
    return str(status(pod)["containerStatuses"][0].get("containerID", "").removeprefix("containerd://"))


def serves(pod: str) -> bool:
    return bool((address := status(pod).get("podIP")) and get(address))


def get(address: str, path: str = "/version", port: int = PORT) -> str | None:
    """The file's text; None if it is missing or the server does not respond."""
    assert f" dev {network.HOST_LINK} " in host.run("ip", "route", "get", address), f"{address} is not in the lab"
    connection = HTTPConnection(address, port, timeout=2)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.read().decode().strip() if response.status == 200 else None
    except OSError:
        return None
    finally:
        connection.close()


def test_the_host_reaches_pods_services_and_node_ports_and_pods_resolve_services(cluster: None) -> None:
    pod = serve("web", "node-2")
    create("Service", "web", type="NodePort", selector={"app": "web"}, ports=[{"port": PORT, "nodePort": NODE_PORT}])
    service = kubectl("get", "service", "web", "--output", "jsonpath={.spec.clusterIP}")

    assert get(pod["podIP"]) == "one"
    assert until(lambda: get(service) == "one", 30)
    assert until(lambda: all(get(lab.address(node), port=NODE_PORT) for node in lab.NODES), 30)
    assert service in kubectl("exec", "web", "--", "getent", "hosts", "web.default")
    for node in lab.NODES:
        assert host.run("ip", "-netns", f"{lab.CONTEXT}-{node}", "route", "show", "default") == ""


def test_an_image_is_loaded_once_with_its_deletions_and_again_when_it_changes(cluster: None) -> None:
    reports: list[str] = []
    lab.load_images([IMAGE], reports.append)
    assert reports == []

    other = "quicksand-lab-test:2"
    docker.run("tag", IMAGE, other)
    try:
        lab.load_images([other])
        address = serve("tagged", "node-1", other)["podIP"]
        assert (get(address), get(address, "/etc/debian_version")) == ("one", None)

        commit("echo two > /version", other)
        lab.load_images([other])
        assert (get(serve("changed", "node-1", other)["podIP"]), get(address)) == ("two", "one")
    finally:
        docker.run("image", "rm", other)


def test_an_image_whose_layers_cannot_be_linked_is_copied(cluster: None) -> None:
    saved, tagged = "quicksand-lab-test:saved", "quicksand-lab-test:tagged"
    commit("echo saved > /version", saved)
    try:
        images._copy([images.Image(saved, "id", (), ())], {node: {} for node in lab.NODES})
    finally:
        docker.run("image", "rm", saved)
    images._copy([images.Image(tagged, "id", (), ())], {node: {images.full_name(saved): "id"} for node in lab.NODES})

    assert get(serve("saved", "node-3", tagged)["podIP"]) == "saved"
    assert all(images.full_name(saved) in containerd.references(node) for node in lab.NODES)


def test_a_deleted_claims_volume_is_emptied_and_available_again(cluster: None) -> None:
    create("PersistentVolumeClaim", "data", accessModes=["ReadWriteOnce"], resources={"requests": {"storage": "1Gi"}})
    serve("writer", "node-3", claim="data")
    kubectl("exec", "writer", "--", "touch", "/data/written")
    lab.recycle()
    assert list(lab.KUBECONFIG.parent.glob("node-3/lib/volumes/*/written"))

    kubectl("delete", "pod/writer", "persistentvolumeclaim/data")
    lab.recycle()

    assert not list(lab.KUBECONFIG.parent.glob("node-3/lib/volumes/*/written"))
    assert [each["status"]["phase"] for each in api.items("/api/v1/persistentvolumes")] == ["Available"] * 48


def test_a_container_is_paused_resumed_and_killed(cluster: None) -> None:
    address, container = serve("victim", "node-1")["podIP"], container_of("victim")
    assert "http.server" in Path(f"/proc/{lab.container_pid('node-1', container)}/cmdline").read_text()
    assert lab.container_cpu_seconds("node-1", container) > 0

    lab.pause_container("node-1", container)
    assert (lab.is_paused("node-1", container), get(address)) == (True, None)
    lab.resume_container("node-1", container)
    assert (lab.is_paused("node-1", container), get(address)) == (False, "one")

    lab.pause_container("node-1", container)
    lab.kill_container("node-1", container)
    assert until(lambda: container_of("victim") != container and serves("victim"), 60, 0.5)
    with pytest.raises(StackError, match="no container"):
        lab.container_pid("node-1", container)


def test_a_partition_is_silent(cluster: None) -> None:
    address = serve("isolated", "node-1")["podIP"]

    lab.partition("node-1")
    assert (lab.is_partitioned("node-1"), lab.is_up("node-1")) == (True, True)
    with pytest.raises(TimeoutError):
        socket.create_connection((address, PORT), timeout=4)  # a failed ARP lookup would end it after 3 s

    lab.heal("node-1")
    assert (lab.is_partitioned("node-1"), get(address)) == (False, "one")


def test_a_killed_node_closes_no_connection_and_its_pods_return_with_it(cluster: None) -> None:
    address, container = serve("lost", "node-2")["podIP"], container_of("lost")
    pid = lab.container_pid("node-2", container)

    with socket.create_connection((address, PORT), timeout=2) as connection:
        lab.pause_container("node-2", container)
        lab.kill("node-2")
        with pytest.raises(TimeoutError):
            connection.recv(1)
    assert not lab.is_up("node-2")
    assert until(lambda: not Path(f"/proc/{pid}").exists(), 10)

    lab.start("node-2")
    assert until(lambda: serves("lost"), 90, 0.5)


def test_a_frozen_api_server_does_not_respond_until_it_is_resumed(cluster: None) -> None:
    lab.freeze_api_server()
    assert (api.responds("/readyz"), lab.running()) == (False, True)
    lab.resume_api_server()
    assert until(lambda: api.responds("/readyz"), 30)


def test_down_leaves_nothing_and_the_next_up_has_the_objects_and_images(
    cluster: None, before: dict[str, object]
) -> None:
    serve("kept", "node-3")
    lab.pause_container("node-3", container_of("kept"))
    lab.partition("node-1")

    lab.down()
    assert (traces(), lab.running()) == (before, False)

    lab.up()
    assert until(lambda: serves("kept"), 90, 0.5)


def test_down_leaves_nothing_after_an_interrupted_up(before: dict[str, object]) -> None:
    lab.down(volumes=True)
    with subprocess.Popen([*COMMAND, "up"], start_new_session=True) as starting:
        assert until(lambda: lab.is_up("node-1"), 120, 0.01)
        os.killpg(starting.pid, signal.SIGINT)
    assert starting.returncode != 0

    subprocess.run([*COMMAND, "down", "--volumes"], check=True)

    assert (traces(), lab.KUBECONFIG.parent.exists()) == (before, False)


def test_an_unknown_node_is_rejected() -> None:
    with pytest.raises(StackError, match="name one of node-1, node-2, node-3"):
        lab.kill("../node-1")

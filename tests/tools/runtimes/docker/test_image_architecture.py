"""Images that a cluster's nodes cannot run are not pushed."""

import pytest

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes import images
from quicksand.runtimes.kubernetes.images import ARCHITECTURE


class Nodes:
    """A cluster with one pool for each architecture. Without any, listing the nodes is forbidden."""

    context, is_lab = "cloud", False

    def __init__(self, *architectures):
        self._architectures = architectures

    def get(self, _):
        if not self._architectures:
            raise StackError("nodes is forbidden")
        return [{"metadata": {"labels": {ARCHITECTURE: each, "pool": each}}} for each in self._architectures]


@pytest.mark.parametrize(
    ("cluster", "selector"),
    [(Nodes("amd64"), {}), (Nodes("amd64", "arm64"), {"pool": "amd64"}), (Nodes(), {ARCHITECTURE: "amd64"})],
)
def test_another_architecture_is_rejected_before_the_push(cluster, selector, monkeypatch):
    commands = []
    monkeypatch.setattr(images.sets, "choose", lambda: images.sets.SETS["official"])
    monkeypatch.setattr(images, "_build", lambda *_: None)
    monkeypatch.setattr(images.pulling, "pull", lambda *_: None)
    monkeypatch.setattr(images.docker, "run", lambda *words, **_: commands.append(words[0]) or "arm64\n")
    with pytest.raises(StackError, match=r"built for arm64.*DOCKER_DEFAULT_PLATFORM=linux/amd64"):
        images.provide("mine", cluster, "registry.example", print, {"pod": {"nodeSelector": selector}})
    assert "push" not in commands


@pytest.mark.parametrize(
    ("cluster", "selector", "warnings"),
    [
        (Nodes("arm64"), {}, []),
        (Nodes("amd64"), {ARCHITECTURE: "arm64"}, []),
        (Nodes("amd64", "arm64"), {}, ["some nodes cannot run images for arm64"]),
        (Nodes(), {}, ["the nodes cannot be listed"]),
    ],
)
def test_a_cluster_that_may_run_them_gets_at_most_a_warning(cluster, selector, warnings):
    said = []
    images.check_architecture(cluster, "arm64", {"pod": {"nodeSelector": selector}}, said.append)
    assert [line.partition(":")[0] for line in said] == warnings

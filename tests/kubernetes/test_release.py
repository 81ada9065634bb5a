"""Install, `helm test`, and bad input."""

import pytest

from quicksand.runtimes.kubernetes.install import CHART
from quicksand.stack import StackError


def test_helm_test_passes(stack):
    output = stack.cluster.helm("test", stack.name, "--logs", "--timeout=10m", timeout_seconds=660)

    assert "Succeeded" in output


@pytest.mark.parametrize(
    ("release", "option", "sentence"),
    [
        (None, "postgres.member=3", "'member' not allowed"),
        (None, "existingSecret=missing", "has no Secret missing"),
        (None, "existingSecret=incomplete", "the Secret incomplete has no key"),
        (None, "storageClass=fast", "the cluster has no StorageClass fast"),
        (None, "environment=production,existingSecret=quicksand", "is a development secret"),
        (None, "rabbitmq.members=1", "lose their majority"),
        ("second", "preflight=true", "already has the release"),
    ],
)
def test_bad_input_changes_nothing(stack, release, option, sentence):
    stack.cluster.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "incomplete"}})
    before = stack.cluster.run("get", "secrets", "--selector=owner=helm", "--output=name")

    with pytest.raises(StackError, match=sentence):
        stack.cluster.helm("upgrade", "--install", release or stack.name, str(CHART), f"--set={option}")

    assert stack.cluster.run("get", "secrets", "--selector=owner=helm", "--output=name") == before

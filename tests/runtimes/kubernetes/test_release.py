"""Install, `helm test`, and bad input."""

import pytest

from oncall.typed import run
from quicksand.runtimes.kubernetes.install import CHART
from quicksand.stack import StackError


def test_helm_test_passes(stack):
    output = stack.cluster.helm("test", stack.name, "--logs", "--timeout=10m", timeout_seconds=660)

    assert "Succeeded" in output


async def test_admin_passes_standard_input_unless_its_command_is_complete(stack):
    script = "echo 'SELECT 6 * 7' | { quicksand admin primary -Atc 'SELECT 1'; quicksand admin primary -At; }"
    done = await run(stack, script)
    assert (done.status, done.said.split()) == (0, ["1", "42"])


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

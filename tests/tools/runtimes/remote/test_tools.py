"""The tools of the container: they know a stack by its addresses alone, and say what is missing."""

import os
import subprocess
from unittest.mock import Mock

import pytest

from quicksand import runtimes
from quicksand.base.checkout import PYTHON
from quicksand.clients.addresses import Addresses
from quicksand.demo.stage import breakable_stack
from quicksand.load.resources import ResourceSampler
from quicksand.ops.as_service import run_as
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.native import NativeStack
from quicksand.stack import Stack as AnyStack
from quicksand.stack import StackError


def tools(*words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Run them as the container does."""
    environment = {"PATH": os.environ["PATH"], "RUNTIME": "remote", **variables}
    command = [str(PYTHON), "-m", "quicksand.cli.container", *words]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture
def remote(stack: NativeStack, monkeypatch: pytest.MonkeyPatch) -> AnyStack:
    """The tests' stack, as somebody sees it who has its addresses only."""
    for name, value in {"RUNTIME": "remote", **stack.addresses}.items():
        monkeypatch.setenv(name, value)
    return runtimes.running()


def test_without_a_command_all_are_listed() -> None:
    assert "demo  " in tools().stdout


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        ("dmeo", "there is no command 'dmeo': did you mean 'demo'?"),
        ("status", "'status' cannot be done from this container: on its host, use docker compose ps"),
        ("demo --stak x", "(did you mean --stack?): see docker compose run --rm tools demo --help"),
    ],
)
def test_a_mistake_is_one_sentence(words: str, sentence: str) -> None:
    done = tools(*words.split())
    assert done.returncode == 2
    assert sentence in done.stderr
    assert len(done.stderr.splitlines()) == 1


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        ("verify", "RUNTIME=remote needs EDGE_URL: quicksand env prints it"),
        ("report no-such-run", "there is no report of no-such-run yet"),
    ],
)
def test_a_failure_says_how_to_type_commands_with_docker_alone(words: str, sentence: str) -> None:
    done = tools(*words.split())
    failure, hint = done.stderr.splitlines()
    assert done.returncode == 2
    assert sentence in failure
    assert hint.startswith("hint: for `quicksand COMMAND`, type `docker compose run --rm tools COMMAND`")


def test_a_command_that_the_host_forwards_to_the_container_fails_without_that_hint(monkeypatch) -> None:
    stack, argv = Mock(ComposeStack, image_set=Mock(options=())), []
    monkeypatch.delenv("RUNTIME", raising=False)
    monkeypatch.setattr(runtimes, "running", lambda: stack)
    monkeypatch.setattr(docker, "show", lambda *words, **_: argv.extend(words))
    with pytest.raises(SystemExit):
        run_as("notification", "chassis", "backfill")
    options = argv[: argv.index("tools")]
    variables = dict(each.removeprefix("--env=").split("=") for each in options if each.startswith("--env="))

    (failure,) = tools("verify", **variables).stderr.splitlines()

    assert "needs EDGE_URL" in failure


def test_a_stack_is_looked_at_by_its_addresses(stack: NativeStack) -> None:
    done = tools("partitions", **stack.addresses)
    assert done.returncode == 0, done.stderr
    assert "NOBODY" not in done.stdout


async def test_both_nodes_are_found_by_what_they_are_now(remote: AnyStack) -> None:
    async with ResourceSampler(remote) as system:
        assert await system.primary.fetchval("SELECT pg_is_in_recovery()") is False


def test_nothing_can_be_broken_from_there(remote: AnyStack) -> None:
    with pytest.raises(StackError, match="only the stack's addresses are known here"):
        remote.kill("payment")


def test_the_demonstration_leaves_out_what_it_would_have_to_break(remote: AnyStack) -> None:
    assert breakable_stack(Addresses.load(None), remote.name) is None

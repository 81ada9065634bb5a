"""The hands, on an engine of the test's own: they break their project's containers, and reach no others."""

import json
import os
import re
import signal
import subprocess
import sys
import tarfile
import tempfile
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from docker_compose.live.conftest import APART, need_own_engine
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.docker.containers import LABEL
from quicksand.runtimes.native import free_base
from quicksand.runtimes.remote import network_faults
from quicksand.runtimes.remote.agent.stack import AgentStack, with_agent
from quicksand.stack import StackError

pytestmark = pytest.mark.long

Docker = Callable[..., str]
PATIENCE_SECONDS = 90.0
ENGINE = """
    mount -t tmpfs tmpfs /run && ip link set lo up && exec dockerd --data-root "$0/data" --host "unix://$0/engine" \
        --config-file "$0/daemon.json" --storage-driver vfs --iptables=false --bridge none --log-level error
"""
CONTAINERS = [("ours", "payment"), ("ours", "rabbitmq"), ("ours", "room"), ("theirs", "order")]


@pytest.fixture(scope="module")
def directory() -> Iterator[Path]:
    """One whose path is short enough for a socket."""
    with tempfile.TemporaryDirectory() as made:
        yield Path(made)


@pytest.fixture(scope="module")
def engine(directory: Path) -> Iterator[Docker]:
    """With two projects whose containers sleep."""
    need_own_engine()
    (directory / "daemon.json").write_text("{}")
    run = docker.at(f"unix://{directory}/engine")

    def answers() -> bool:
        with suppress(StackError):
            return bool(run("version"))
        return False

    with subprocess.Popen([*APART, "sh", "-c", ENGINE, directory]) as process:
        try:
            assert until(answers, PATIENCE_SECONDS)
            run("import", str(sleeper(directory)), "sleeper")
            run("network", "create", "broker")
            for project, service in CONTAINERS:
                labels = {"project": project, "service": service, "container-number": 1, "oneoff": False}
                options = [f"--label={LABEL}.{name}={value}" for name, value in labels.items()]
                options += ["--network=broker", f"--network-alias=the-{service}", "--stop-timeout=0"]
                run("run", "--detach", f"--name={service}", *options, "sleeper", "/bin/sleep", "600")
            yield run
            run("rm", "--force", *(service for _, service in CONTAINERS))
        finally:
            process.kill()


def sleeper(directory: Path) -> Path:
    """An image that has this machine's `sleep`, and nothing else."""
    libraries = subprocess.run(["ldd", "/bin/sleep"], capture_output=True, text=True, check=True).stdout
    with tarfile.open(file := directory / "sleeper.tar", "w", dereference=True) as archive:
        for path in ("/bin/sleep", *re.findall(r"/\S+", libraries)):
            archive.add(path)
    return file


@pytest.fixture(scope="module")
def stack(engine: Docker, directory: Path) -> Iterator[AgentStack]:
    """The project `ours`, as the control room has it."""
    port = str(free_base())
    told = {"ENVIRONMENT": "development", "STACK": "ours", "HANDS_SOCKET": f"{directory}/engine", "HANDS_PORT": port}
    with (
        subprocess.Popen([sys.executable, "-m", "quicksand.runtimes.remote.agent"], env=os.environ | told) as process,
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setenv("HANDS_URL", f"http://127.0.0.1:{port}")
        try:
            assert until(
                lambda: isinstance(with_agent(network_faults.ReachedStack("ours")), AgentStack), PATIENCE_SECONDS
            )
            yield AgentStack("ours")
        finally:
            process.send_signal(signal.SIGINT)


def test_they_kill_freeze_and_stop(stack: AgentStack, engine: Docker) -> None:
    def state(what: str = "Status") -> str:
        return engine("inspect", "--format", f"{{{{.State.{what}}}}}", "payment").strip()

    first = state("Pid")
    stack.kill("payment")
    assert (state(), state("Pid") != first) == ("running", True)
    stack.freeze("payment")
    assert (state(), stack.is_ready("payment")) == ("paused", False)
    stack.resume("payment")
    stack.stop("payment")
    assert (state(), stack.is_ready("payment")) == ("exited", False)
    stack.start("payment")
    assert state() == "running"


def test_they_cut_a_container_off_and_give_it_its_names_back(stack: AgentStack, engine: Docker) -> None:
    def networks() -> dict[str, dict[str, list[str]]]:
        return dict(json.loads(engine("inspect", "--format", "{{json .NetworkSettings.Networks}}", "payment")))

    with stack.cut("payment", ["rabbitmq"]):
        assert networks() == {}
    assert "the-payment" in networks()["broker"]["Aliases"]


def test_they_reach_no_other_container_and_do_nothing_else(stack: AgentStack, engine: Docker) -> None:
    assert sorted(stack.names()) == ["payment", "rabbitmq"]
    for other in ("order", "room", engine("inspect", "--format", "{{.Id}}", "order").strip()):
        with pytest.raises(StackError, match="has no container"):
            stack.lose(other)
    request = urllib.request.Request(f"{os.environ['HANDS_URL']}/containers/payment/exec", method="POST")  # noqa: S310  ours
    with pytest.raises(urllib.error.HTTPError, match="422") as refused:
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request)
    refused.value.close()


@pytest.mark.parametrize(
    ("environment", "sentence"),
    [("production", "with ENVIRONMENT=development only"), ("development", "have no engine")],
)
def test_they_do_not_start_in_production_or_without_an_engine(environment: str, sentence: str) -> None:
    told = os.environ | {"ENVIRONMENT": environment, "HANDS_SOCKET": os.devnull}
    done = subprocess.run(
        [sys.executable, "-m", "quicksand.runtimes.remote.agent"], env=told, capture_output=True, text=True, check=False
    )
    assert (done.returncode, sentence in done.stderr) == (1, True)

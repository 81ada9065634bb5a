"""A member of Swarm's etcd cluster, alone in its container: it hears only who has the cluster's key."""

from collections.abc import Iterator

import pytest
import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until
from quicksand.dev.generate.swarm import STACK
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker.preflight import ETCD_CERTIFICATE, ETCD_KEY
from quicksand.runtimes.docker.production import COMMITTED
from quicksand.stack import StackError

pytestmark = pytest.mark.long

NAME = "quicksand-test-member"  # unlike any container of the stack
SECONDS = 30.0
PLACE = ("--network", "none", "--hostname", "etcd-1", "--add-host", "etcd-1:127.0.0.1")
# As members of the first released clusters are started, and known to each other.
PLAIN = (
    *("--data-dir=/var/lib/etcd", "--name=etcd-1", "--initial-cluster=etcd-1=http://etcd-1:2380"),
    *("--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://etcd-1:2379"),
    *("--listen-peer-urls=http://0.0.0.0:2380", "--initial-advertise-peer-urls=http://etcd-1:2380"),
)


def start(project: ComposeStack, *words: str, options: tuple[str, ...] = ()) -> None:
    """A new container with the same volume."""
    docker.combined_output("rm", "--force", NAME)
    volume = ("--volume", f"{NAME}:/var/lib/etcd")
    docker.run("run", "--detach", "--name", NAME, *PLACE, *volume, *options, f"{project.name}-etcd", *words)


def ask(*words: str, options: tuple[str, ...] = ()) -> str:
    """What etcdctl prints; nothing where it fails."""
    try:
        return docker.run("exec", *options, NAME, "etcdctl", "--command-timeout=2s", *words)
    except StackError:
        return ""


@pytest.fixture
def member(project: ComposeStack) -> Iterator[None]:
    """One that was made without TLS and has data, started as Swarm starts it now."""
    one = yaml.safe_load((CHECKOUT / STACK).read_text())["services"]["etcd-1"]
    environment = one["environment"] | {"ETCD_INITIAL_CLUSTER": "etcd-1=https://etcd-1:2381"}
    settings = [word for name, value in environment.items() for word in ("--env", f"{name}={value}")]
    mounts = {
        CHECKOUT / "infra/swarm/start-etcd": "/start-etcd",
        COMMITTED / ETCD_KEY: "/run/secrets/etcd_key",
        COMMITTED / ETCD_CERTIFICATE: "/run/secrets/etcd_certificate",
    }
    files = [word for source, target in mounts.items() for word in ("--volume", f"{source}:{target}:ro")]
    program, script = one["entrypoint"]
    try:
        start(project, *PLAIN, options=("--env", "ETCDCTL_API=3"))
        assert until(lambda: ask("put", "leader", "postgres-1") == "OK\n", SECONDS)
        start(project, script, *one["command"], options=(*settings, *files, "--entrypoint", program))
        yield
    finally:
        docker.combined_output("rm", "--force", NAME)
        docker.combined_output("volume", "rm", NAME)


def hears_plainly() -> bool:
    """Whether it listens where members without TLS did."""
    return "refused" not in docker.combined_output("exec", NAME, "bash", "-c", ": < /dev/tcp/etcd-1/2380")


@pytest.mark.usefixtures("member")
@pytest.mark.server_version
def test_a_member_keeps_its_data_and_hears_only_who_has_the_key() -> None:
    assert until(lambda: "https://etcd-1:2381" in ask("member", "list"), SECONDS)
    assert until(lambda: not hears_plainly(), SECONDS)
    assert until(lambda: ask("get", "leader") == "leader\npostgres-1\n", SECONDS)
    assert not ask("get", "leader", options=("--env", "ETCDCTL_CERT=", "--env", "ETCDCTL_KEY="))

"""What keeps a project from coming up is one sentence that names it and says what to do."""

import json
import re
import shutil
import socket
import sys
from argparse import Namespace
from contextlib import nullcontext
from pathlib import Path

import pytest

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.ports import HOST
from quicksand.clients.tokens import Tokens
from quicksand.ops import lifecycle, starting
from quicksand.runtimes import select
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import containers, engine, images, preflight, pulling
from quicksand.runtimes.docker.images import Images
from quicksand.runtimes.native import NativeStack, StackError, postgres
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.select import for_down, for_up
from quicksand.runtimes.swarm.images import named
from quicksand.stack import remembered
from quicksand.topology.environment import read_secret

GIB = 1024**3


@pytest.fixture
def docker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A docker command that answers with the files beside it, named like its arguments; without one it fails."""
    place = tmp_path / "bin"
    place.mkdir()
    program = place / "docker"
    program.write_text(
        f"""#!/usr/bin/env -S "{sys.executable}"
import pathlib, sys
here = pathlib.Path(__file__).parent
for words in (sys.argv[1], "-".join(sys.argv[1:3])):
    if (here / words).exists():
        print((here / words).read_text(), end="")
        sys.exit(0)
error = here / f"{{sys.argv[1]}}.error"
print(error.read_text() if error.exists() else "Cannot connect to the Docker daemon", file=sys.stderr)
sys.exit(1)
"""
    )
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(place))
    monkeypatch.delenv("RUNTIME", raising=False)
    monkeypatch.delenv("IMAGE_SET", raising=False)
    answers(place, info=f"28.0\t{8 * GIB}\n", ps="", **{"compose-version": "2.30.0\n", "volume": ""})
    return place


def answers(place: Path, **texts: str) -> None:
    for name, text in texts.items():
        (place / name).write_text(text)


def everything(file: Path) -> str:
    """A set as `docker image ls` lists it."""
    return "".join(listed(value) for name, value in env_file.read(file).items() if name.startswith("IMAGE_"))


def listed(image: str) -> str:
    """A line of `docker image ls`: what was pulled by its digest has no tag."""
    (repository, _, tag), digest = images.tagged(image).rpartition(":"), image.partition("@")[2]
    row = {"Repository": repository, "Tag": "<none>" if digest else tag, "Digest": digest or "<none>"}
    return json.dumps(row) + "\n"


def test_a_good_engine_is_named(docker: Path) -> None:
    assert engine.check_requirements() == "Docker engine 28.0 and Compose 2.30.0"


def test_no_docker_command(docker: Path) -> None:
    (docker / "docker").unlink()
    with pytest.raises(StackError, match=r"no docker command here: install Docker .* or use RUNTIME=native"):
        engine.check_requirements()


def test_no_engine(docker: Path) -> None:
    (docker / "info").unlink()
    with pytest.raises(StackError, match=r"no Docker engine responds .*Cannot connect.*: start it"):
        engine.check_requirements()


@pytest.mark.parametrize(
    ("version", "warned"),
    [
        ("\nEngine 27.5.1\ncontainerd 1.7.25", True),
        ("Docker Engine - Community\nEngine 20.10.24+dfsg1", True),
        ("Docker Engine - Community\nEngine 28.0.0", False),
        ("Docker Desktop 4.30.0 (149282)\nEngine 26.1.1", False),
        ("linux/amd64/debian-12\nPodman Engine 5.4.0", False),
    ],
)
def test_an_engine_that_lets_neighbours_in_is_warned_of(
    docker: Path,
    version: str,
    warned: bool,  # noqa: FBT001  a table's column
) -> None:
    answers(docker, version=version + "\n")
    assert engine.exposure_warning().startswith("warning: before Docker 28, other hosts") is warned


def test_in_production_no_native_stack_takes_the_containers_place(
    docker: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (docker / "info").unlink()
    monkeypatch.setenv("ENVIRONMENT", "production")
    with pytest.raises(StackError, match=r"no Docker engine responds .*; the native runtime is for development, and"):
        for_up("there-is-none")


def test_what_a_health_check_says_is_shown(docker: Path) -> None:
    labels = {"com.docker.compose.service": "rabbitmq"}
    health = {"Status": "unhealthy", "Log": [{"Output": "fine\n"}, {"Output": "answered 503: disk space\n"}]}
    row = {"Id": "1", "Config": {"Labels": labels}, "State": {"Status": "running", "ExitCode": 0, "Health": health}}
    answers(docker, ps="1\n", inspect=json.dumps([row]), logs="booted\n")
    said = containers.describe_failure("x").splitlines()
    assert said[1:] == ["    booted", "    answered 503: disk space"]


def test_a_start_that_times_out_does_not_blame_the_containers_that_wait(docker):
    state = {"Status": "running", "ExitCode": 0, "Health": {"Status": "starting", "Log": []}}
    names = ("edge", "postgres-exporter-1", "postgres-1")
    rows = [{"Id": name, "Config": {"Labels": {"com.docker.compose.service": name}}, "State": state} for name in names]
    answers(docker, ps="\n".join(names), inspect=json.dumps(rows), logs="booted\n")
    assert containers.describe_failure("x").startswith("postgres-1, starting")


def test_too_little_memory(docker: Path) -> None:
    answers(docker, info=f"28.0\t{2 * GIB}\n")
    with pytest.raises(StackError, match=r"has 2\.0 GiB of memory, the stack needs 3 GiB: give it more"):
        engine.check_requirements()


@pytest.mark.parametrize(("version", "words"), [("2.24.7", "Compose 2.24.7 is too old"), (None, "no Compose plugin")])
def test_an_old_or_missing_compose(docker: Path, version: str | None, words: str) -> None:
    (docker / "compose-version").unlink()
    if version:
        answers(docker, **{"compose-version": version})
    with pytest.raises(StackError, match=f"{words}.*install .*"):
        engine.check_requirements()


def test_an_empty_engine_gets_the_official_images_without_a_probe(docker: Path) -> None:
    answers(docker, image="")
    assert images.choose() == images.SETS["official"]


def pull_fails(place: Path, error: str) -> None:
    """An empty engine, and a project that runs Redis and builds on Python."""
    values = images.SETS["official"].variables
    services = {"redis": {"image": values["IMAGE_REDIS"]}, "mine": {"image": "mine:1"}}
    services["order"] = {"image": "x-order", "build": {"args": {"IMAGE_PYTHON": values["IMAGE_PYTHON"]}}}
    answers(place, image="", **{"compose---env-file": json.dumps({"services": services}), "pull.error": error})


NO_NETWORK = 'Error response from daemon: Get "https://registry.example/v2/": dial tcp: lookup: no such host'
FULL_DISK = "0123456789ab: Download complete\nfailed to register layer: write /bin/sh: no space left on device"


@pytest.mark.usefixtures("remembering")
def test_up_pulls_the_pinned_images_that_the_project_uses(docker: Path) -> None:
    pull_fails(docker, "")
    answers(docker, pull="")
    reported = []
    assert for_up("there-is-none", reported.append)[0] == "compose"
    assert re.fullmatch(r"pulling python:\S+, redis:\S+", reported[0])


@pytest.mark.parametrize(
    ("error", "advice"),
    [
        (NO_NETWORK, "cannot reach the registry .* proxy in Docker Desktop's Settings, Resources$"),
        (FULL_DISK, r"disk is full \(failed to register layer.* limit in Docker Desktop's Settings"),
        ("tls: failed to verify certificate: x509: unknown authority", "your system's trusted certificates"),
        ("toomanyrequests: You have reached your pull rate limit", "rate limit is reached .* docker login"),
        ("error from registry: You have reached your unauthenticated pull rate limit.", "reached .* docker login"),
        ('Get "https://registry.example/v2/": Forbidden', "have the proxy allow the registry"),
        ('failed to do request: Head "https://registry.example/v2/": Proxy Authentication Required', "engine's proxy"),
        ('Get "https://registry.example/v2/": Bad Gateway', "engine's proxy"),
        ("error parsing HTTP 403 response body: invalid character '<'", "have the proxy allow the registry"),
        ("no matching manifest for windows/amd64 in the manifest list entries", "use Linux containers"),
        ("no matching manifest for linux/386: no match for platform in manifest: not found", "use Linux containers"),
        ("unauthorized: incorrect username or password", r"\(unauthorized: .* until docker pull redis:8 works"),
    ],
)
def test_advice_after_a_failed_pull_fits_macos(docker, monkeypatch, error, advice):
    monkeypatch.setattr(sys, "platform", "darwin")
    pull_fails(docker, error)
    answers(docker, info="Docker Desktop\n")
    with pytest.raises(StackError, match=advice) as raised:
        pulling.pull(["redis:8"], print)
    assert not re.search("native|offline|\n", str(raised.value))


@pytest.mark.usefixtures("remembering")
@pytest.mark.parametrize(
    ("error", "variables"),
    [
        (FULL_DISK, {}),
        ("pull access denied for redsi, repository does not exist or may require 'docker login'", {}),
        (NO_NETWORK, {"IMAGE_SET": "official"}),
        (NO_NETWORK, {"ENVIRONMENT": "production"}),
    ],
)
def test_a_failed_pull_that_does_not_lead_to_the_native_runtime(docker, monkeypatch, error, variables):
    pull_fails(docker, error)
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    with pytest.raises(StackError, match=re.escape(error[-20:])):
        for_up("there-is-none")


def test_offline_images_are_never_requested_from_a_registry(docker: Path) -> None:
    answers(docker, image="", pull="")
    with pytest.raises(StackError, match=r"is in no registry: build it with .*offline/build'? today"):
        pulling.pull([images.SETS["today"].variables["IMAGE_REDIS"]], print)


def test_an_image_is_found_under_its_short_name(docker: Path) -> None:
    answers(docker, image=listed("redis:8") + listed("prom/prometheus:latest"))
    assert images.missing(["docker.io/library/redis:8", "docker.io/prom/prometheus", "redis:9"]) == ["redis:9"]


def test_the_offline_images_are_taken_when_they_are_all_there_is(docker: Path) -> None:
    answers(docker, image=everything(images.OFFLINE))
    assert images.choose().files == (images.OFFICIAL, images.OFFLINE)


def test_an_image_with_a_digest_is_here_under_that_alone(docker: Path) -> None:
    pinned = f"registry:5000/redis:8.2.10@sha256:{'a' * 64}"
    answers(docker, image=listed(pinned))
    assert images.missing([pinned]) == []
    answers(docker, image=listed(pinned.replace("a" * 64, "b" * 64)) + listed(images.tagged(pinned)))
    assert images.missing([pinned]) == [pinned]


def test_machines_of_a_swarm_get_it_under_its_tag(docker: Path) -> None:
    answers(docker, tag="")
    assert named(["${IMAGE_REDIS}"], {"IMAGE_REDIS": f"redis:8.2.10@sha256:{'a' * 64}"}) == {
        "${IMAGE_REDIS}": "redis:8.2.10"
    }


def test_one_may_name_the_set(docker: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    answers(docker, image=everything(images.OFFLINE))
    monkeypatch.setenv("IMAGE_SET", "today")
    assert images.choose().files == (images.OFFICIAL, images.OFFLINE, images.TODAY)
    monkeypatch.setenv("IMAGE_SET", "newest")
    with pytest.raises(StackError, match="IMAGE_SET=newest is invalid: choose one of official, debian13, today"):
        images.choose()


def running(place: Path, image: str, state: str = "running", checkout: str = str(CHECKOUT)) -> None:
    """A project that has one container."""
    labels = {"com.docker.compose.service": "redis", "com.docker.compose.container-number": "1"}
    labels["com.docker.compose.project.working_dir"] = checkout
    row = {"Id": "1", "Config": {"Labels": labels, "Image": image}, "State": {"Status": state}}
    answers(place, ps="1\n", inspect=json.dumps([{**row, "HostConfig": {"PortBindings": {}}}]))


@pytest.mark.parametrize("state", ["running", "paused", "restarting"])
def test_a_project_that_runs_stays_in_containers(docker: Path, state: str) -> None:
    (docker / "compose-version").unlink()  # whatever else has changed on this machine
    running(docker, "redis:8.0.3", state)
    assert for_up("there-is-none") == ("compose", "it runs that way already")


def test_a_project_that_has_stopped_may_become_a_native_stack(docker: Path) -> None:
    pull_fails(docker, NO_NETWORK)
    running(docker, "redis:8.0.3", "exited")
    chosen, why = for_up("there-is-none")
    assert chosen == "native"
    assert "because the Docker engine cannot reach the registry (RUNTIME=compose" in why


@pytest.mark.parametrize(
    ("image", "files"),
    [
        ("redis:7.0.0", (images.OFFICIAL,)),  # of the version before
        (f"redis:8.2.9@sha256:{'a' * 64}", (images.OFFICIAL,)),
        ("quicksand-offline/redis:8.0", (images.OFFICIAL, images.OFFLINE)),
        ("quicksand-today/redis:sid", (images.OFFICIAL, images.OFFLINE, images.TODAY)),
    ],
)
def test_a_project_that_runs_stays_on_its_images(docker: Path, image: str, files: tuple[Path, ...]) -> None:
    running(docker, image)
    answers(docker, image=everything(images.OFFLINE if image.startswith("redis") else images.OFFICIAL))
    assert ComposeStack("x").image_set.files == files


def test_a_project_that_runs_on_neither_set_gets_what_can_be_had(docker: Path) -> None:
    running(docker, "x-order")
    answers(docker, image=everything(images.OFFICIAL))
    assert ComposeStack("x").image_set == images.choose()


def test_without_an_engine_make_up_starts_the_native_stack_and_says_why(docker: Path) -> None:
    (docker / "info").unlink()
    chosen, why = for_up("there-is-none")
    assert chosen == "native"
    assert "no Docker engine responds" in why
    assert "Cannot connect" not in why


@pytest.fixture
def remembering(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A clone that has started nothing yet, on a machine without a native stack."""
    monkeypatch.setattr(remembered, "FILE", tmp_path / "stacks.json")
    monkeypatch.setenv("QUICKSAND_STATE", str(tmp_path / "state"))
    monkeypatch.delenv("STACK", raising=False)


def native_data(name: str) -> None:
    """What a native stack leaves behind."""
    file = postgres.cluster(Layout.of(name), "postgres-1") / "PG_VERSION"
    file.parent.mkdir(parents=True)
    file.touch()


@pytest.mark.usefixtures("remembering")
def test_a_native_stack_stays_one_when_docker_is_installed(docker: Path) -> None:
    answers(docker, image=everything(images.OFFICIAL))
    assert for_up("shop")[0] == "compose"
    native_data("shop")
    assert for_up("shop") == ("native", "its data is there")


@pytest.mark.usefixtures("remembering")
@pytest.mark.parametrize(
    ("last", "other"),
    [
        ("native", "containers have data of 'shop', too (RUNTIME=compose)"),
        ("compose", "native processes have data of 'shop', too (RUNTIME=native)"),
    ],
)
def test_where_both_have_data_the_last_one_starts_and_the_other_is_named(docker: Path, last: str, other: str) -> None:
    native_data("shop")
    answers(docker, volume="postgres-1-data\n")
    remembered.started("shop", last, None)
    assert for_up("shop") == (last, f"its data is there; {other}")
    assert for_down("shop") == last


@pytest.mark.usefixtures("remembering")
def test_data_in_containers_is_not_left_for_an_empty_shop_when_the_engine_is_down(docker: Path) -> None:
    remembered.started("shop", "compose", None)
    for name in ("info", "volume", "ps"):
        (docker / name).unlink()
    with pytest.raises(StackError, match=r"'shop' last ran in containers, .*Cannot connect.*: start the engine, or"):
        for_up("shop")
    remembered.deleted("shop", named=False)
    assert for_up("shop")[0] == "native"


@pytest.mark.usefixtures("remembering")
def test_a_clone_means_its_own_stack(docker: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    running(docker, "redis:8.0.3", checkout="/home/somebody/quicksand")
    with pytest.raises(StackError, match=r"'quicksand' runs from another clone, /home/somebody/quicksand: start one"):
        select.running()
    assert select.running("quicksand").name == "quicksand"
    remembered.started("mine", "compose", 9080)
    assert select.running().name == "mine"
    monkeypatch.setenv("STACK", "theirs")
    assert select.running().name == "theirs"


@pytest.mark.usefixtures("remembering")
def test_a_rejected_start_does_not_make_a_stack_this_clones(monkeypatch):
    def refuse(*_, **__):
        raise StackError("runs from another checkout")

    monkeypatch.setenv("RUNTIME", "native")
    for name, value in {"running": True, "prepare": lambda _: None, "up": refuse}.items():
        monkeypatch.setattr(NativeStack, name, value)
    with pytest.raises(StackError, match="another checkout"):
        starting.up(None, base_port=9080)
    assert (remembered.name(), remembered.base_port("quicksand")) == (None, None)


@pytest.mark.usefixtures("remembering")
def test_the_data_of_another_clones_stopped_stack_is_deleted_only_by_name(tmp_path, monkeypatch):
    monkeypatch.setenv("RUNTIME", "native")
    native_data("quicksand")
    layout = Layout.of("quicksand")
    Plan(checkout=str(tmp_path)).write(layout, complete=True)
    with pytest.raises(StackError, match=f"has the data of another clone, {tmp_path}: .* --stack quicksand$"):
        lifecycle._down(Namespace(stack=None, volumes=True, confirm=None))
    assert layout.root.exists()
    lifecycle._down(Namespace(stack="quicksand", volumes=True, confirm=None))
    assert not layout.root.exists()


@pytest.mark.usefixtures("remembering")
def test_the_confirmation_for_one_stack_deletes_no_other(monkeypatch):
    monkeypatch.setenv("RUNTIME", "native")
    native_data("mine")
    remembered.started("mine", "native", None)
    with pytest.raises(StackError, match="--confirm names 'shop', but this would stop 'mine': add --stack shop"):
        lifecycle._down(Namespace(stack=None, volumes=True, confirm="shop"))
    assert Layout.of("mine").root.exists()
    lifecycle._down(Namespace(stack=None, volumes=True, confirm=""))  # a script's unset variable
    assert not Layout.of("mine").root.exists()


@pytest.mark.usefixtures("remembering")
def test_a_second_clone_does_not_deploy_over_the_first_ones_containers(docker):
    running(docker, "redis:8.0.3", checkout="/home/somebody/quicksand")
    with pytest.raises(select.ForeignError, match="runs from another clone"):
        starting.up(None, base_port=None)
    remembered.started("quicksand", "compose", None)
    remembered.deleted("quicksand", named=False)
    with pytest.raises(select.ForeignError, match="runs from another clone"):
        starting.up(None, base_port=None)


@pytest.mark.usefixtures("remembering")
def test_containers_are_found_under_a_name_that_the_native_runtime_rejects(docker):
    with pytest.raises(StackError, match="'my_shop' is no name for a stack"):
        select.running("my_shop")
    running(docker, "redis:8.0.3")
    assert select.running("my_shop").runtime == "compose"


@pytest.mark.usefixtures("remembering")
def test_a_directory_that_only_has_a_stacks_name_is_left_alone():
    stack = NativeStack("work")
    (stack.layout.root / ".git").mkdir(parents=True)
    for command in (stack.up, lambda: stack.down(volumes=True)):
        with pytest.raises(StackError, match=r"is not a stack's directory, as it has \.git: choose another name"):
            command()
    assert [each.name for each in stack.layout.root.iterdir()] == [".git"]


@pytest.mark.usefixtures("remembering")
def test_an_interrupted_deletion_can_be_repeated():
    stack = NativeStack("work")
    stack.layout.logs.mkdir(parents=True)
    (stack.layout.root / "supervisord.pid").touch()
    stack.down(volumes=True)
    assert not stack.layout.root.exists()


@pytest.mark.parametrize(("volumes", "rejected"), [("postgres-1-data in-production", True), ("in-production", False)])
def test_a_new_shell_neither_starts_nor_deletes_productions_data(docker, monkeypatch, volumes, rejected):
    monkeypatch.delenv("ENVIRONMENT", raising=False)
    answers(docker, volume=volumes)
    for guard in (preflight.check_production_shell, lambda name: preflight.confirm_deletion(name, "")):
        with pytest.raises(StackError, match="'shop' is in production") if rejected else nullcontext():
            guard("shop")
    monkeypatch.setenv("ENVIRONMENT", "development")
    preflight.check_production_shell("shop")


@pytest.mark.usefixtures("remembering")
def test_a_name_and_its_ports_outlast_the_data_but_not_their_deletion_by_name() -> None:
    remembered.started("first", "native", None)
    remembered.started("mine", "native", 9080)
    remembered.deleted("mine", named=False)
    assert (remembered.name(), remembered.base_port("mine")) == ("mine", 9080)
    remembered.deleted("mine", named=True)
    assert (remembered.name(), remembered.base_port("mine")) == ("first", None)


@pytest.mark.parametrize(
    ("files", "kept"),
    [("docker-compose.yml:mine.yml", True), (str(CHECKOUT / "docker-compose.yml"), True), ("/srv/blog.yml", False)],
)
def test_another_projects_compose_file_is_not_started(
    docker: Path,
    monkeypatch: pytest.MonkeyPatch,
    files: str,
    kept: bool,  # noqa: FBT001  a table's column
) -> None:
    monkeypatch.setenv("COMPOSE_FILE", files)
    assert ComposeStack("x").environment().get("COMPOSE_FILE") == (files if kept else None)


def test_runtime_forces_one(docker: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("RUNTIME", "compose")
    assert for_up("there-is-none")[0] == "compose"
    monkeypatch.setenv("RUNTIME", "podman")
    with pytest.raises(StackError, match="RUNTIME=podman is invalid: choose one of compose, swarm, native"):
        for_up("there-is-none")


def test_a_taken_port_is_named_with_its_variable(docker: Path) -> None:
    with socket.socket() as somebody:
        somebody.bind((HOST, 0))
        somebody.listen()
        port = somebody.getsockname()[1]
        with pytest.raises(StackError, match=rf"port {port}, wanted by edge \(EDGE_PORT\), is taken"):
            preflight.check_ports("x", {"EDGE_PORT": str(port)}, Images((images.OFFICIAL,), ""))


def test_etcd_without_its_databases_is_half_a_cluster(docker: Path) -> None:
    answers(docker, volume="etcd-data\nmail-data\n")
    with pytest.raises(StackError, match=r"both Postgres nodes are gone, but etcd-data is there: .*down --volumes"):
        preflight.check_volumes("x")
    answers(docker, volume="etcd-data\npostgres-2-data\n")
    preflight.check_volumes("x")  # the other node is made anew from this one


@pytest.fixture
def secrets(tmp_path: Path) -> Path:
    """The committed ones, elsewhere."""
    return Path(shutil.copytree(INFRA / "compose" / "secrets", tmp_path / "secrets"))


def test_a_missing_secret(secrets: Path) -> None:
    preflight.check_secrets(secrets)
    (secrets / "redis" / "default").unlink()
    with pytest.raises(StackError, match=r"there is no password .*redis/default: put one there"):
        preflight.check_secrets(secrets)


def test_a_secret_that_containers_cannot_read(secrets: Path) -> None:
    (secrets / "rabbitmq" / "order").chmod(0o600)
    with pytest.raises(StackError, match=r"rabbitmq/order is not readable by the containers' users: chmod 644"):
        preflight.check_secrets(secrets)


def test_a_directory_that_containers_cannot_enter(secrets: Path) -> None:
    (secrets / "token-keys").chmod(0o700)
    with pytest.raises(StackError, match=r"token-keys is not readable by the containers' users, .*: chmod 755"):
        preflight.check_secrets(secrets)


@pytest.mark.parametrize(
    ("environment", "value", "words"),
    [
        ("development", "", r"secret redis is empty"),
        ("production", "dev-only-redis", r"secret redis is a development secret, and ENVIRONMENT=production"),
    ],
)
def test_the_first_job_refuses_a_password(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, environment: str, value: str, words: str
) -> None:
    monkeypatch.setenv("ENVIRONMENT", environment)
    file = tmp_path / "redis"
    file.write_text(value)
    with pytest.raises(SystemExit, match=words):
        read_secret(file)


def test_the_first_job_takes_a_password_of_ones_own_in_production(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("ENVIRONMENT", "production")
    file = tmp_path / "redis"
    file.write_text("of-my-own")
    read_secret(file)


def test_tokens_are_not_signed_with_the_committed_key_in_production(secrets: Path) -> None:
    key = {"TOKEN_SIGNING_KEY": str(secrets / "tokens" / "signing_key.json")}
    Tokens.load(given=key)
    with pytest.raises(StackError, match=r"signing_key\.json is the development key, and ENVIRONMENT=production"):
        Tokens.load(given={**key, "ENVIRONMENT": "production"})

"""What differs from machine to machine keeps no stack down: proxies, umask, line ends, the shell's variables."""

import json
import os
import stat
import subprocess
from collections import Counter
from pathlib import Path

import pytest

from docker_compose.conftest import Document, compose_config
from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes import docker
from quicksand.runtimes.compose import mounted, prepare
from quicksand.runtimes.docker import images, preflight
from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.runtimes.docker.images import Images
from quicksand.runtimes.native import StackError

PROXIES = {"http_proxy", "https_proxy", "ftp_proxy", "all_proxy"}
OURS = "quicksand-"


def test_no_two_services_export_one_tag(services: dict[str, Document]) -> None:
    tags = Counter(service["image"] for service in services.values() if "build" in service)
    assert {tag: times for tag, times in tags.items() if times > 1} == {}
    assert set(tags) == {service["image"] for service in services.values() if service["image"].startswith(OURS)}


def test_what_no_registry_has_is_not_pulled(services: dict[str, Document]) -> None:
    ours = {name: each.get("pull_policy") for name, each in services.items() if each["image"].startswith(OURS)}
    assert ours.pop(RISKS_CHECK) == "build"
    assert set(ours.values()) == {"never"}, ours


def test_no_container_asks_a_proxy(services: dict[str, Document]) -> None:
    for name in services.keys() - {"test"}:  # it downloads libraries
        told = services[name]["environment"]
        assert {told.get(each) for proxy in PROXIES for each in (proxy, proxy.upper())} == {""}, name
        assert {told.get("no_proxy"), told.get("NO_PROXY")} == {"*"}, name


def test_no_container_can_open_a_billion_files(services: dict[str, Document]) -> None:
    assert {str(service.get("ulimits")) for service in services.values()} == {"{'nofile': 16384}"}


def test_what_containers_see_of_the_checkout_is_looked_at_by_the_first_job(services: dict[str, Document]) -> None:
    looked_at = {
        Path(each["source"])
        for each in services["secrets"]["volumes"]
        if each["target"].startswith(str(prepare.SOURCES))
        and CHECKOUT / Path(each["target"]).relative_to(prepare.SOURCES) == Path(each["source"])
    }
    seen = {
        Path(each["source"])
        for name, service in services.items()
        if name not in {"secrets", "test"}  # `test` reports an unreadable file itself
        for each in service.get("volumes", [])
        if each["type"] == "bind" and Path(each["source"]).is_relative_to(CHECKOUT)
        if each["target"] != "/token-keys"  # a secret is looked at as one
    }
    assert {path for path in seen if not looked_at & {path, *path.parents}} == set()


@pytest.fixture
def closed(tmp_path: Path) -> Path:
    """Sources as a clone under umask 027 has them: files of 640 in directories of 750."""
    (tmp_path / "infra" / "edge").mkdir(parents=True)
    (tmp_path / "infra" / "edge" / "haproxy.cfg").touch(mode=0o640)
    return tmp_path


def test_make_up_refuses_a_checkout_that_is_closed_to_containers(closed: Path) -> None:
    file = closed / "infra" / "edge" / "haproxy.cfg"
    with pytest.raises(
        StackError, match=r"haproxy.cfg is not readable by the containers' users: chmod -R go\+rX /.*edge, and"
    ):
        preflight.require_readable([file.parent])
    file.chmod(0o644)
    preflight.require_readable([file.parent])
    file.parent.chmod(0o750)
    with pytest.raises(StackError, match=r"infra/edge is not readable"):
        preflight.require_readable([file.parent])


def test_a_socket_a_dangling_link_and_a_missing_source_need_no_permissions(tmp_path):
    (tmp_path / "pages").mkdir(mode=0o755)
    (tmp_path / "pages" / "index.html").touch(mode=0o644)
    (tmp_path / "pages" / ".#index.html").symlink_to("user@host.1")
    os.mknod(tmp_path / "docker.sock", stat.S_IFSOCK | 0o660)
    preflight.require_readable(tmp_path / name for name in ("pages", "docker.sock", "missing"))
    assert mounted.last_change([tmp_path]) >= (tmp_path / "pages" / "index.html").stat().st_mtime


def test_make_up_looks_at_every_bind_source() -> None:
    found = preflight.bind_sources(dict(os.environ), Images((images.OFFICIAL,), ""))
    assert {CHECKOUT / "infra" / "compose" / "probe", CHECKOUT / "infra" / "tempo" / "tempo.yml"} <= set(found)
    assert CHECKOUT not in found  # the container `test` mounts it, and it has private files


def test_a_writable_mount_may_have_private_files(tmp_path: Path) -> None:
    volumes = [f"{tmp_path}/data:/data", f"{tmp_path}/settings:/settings:ro"]
    (own := tmp_path / "own.yml").write_text(json.dumps({"services": {"postgres-1": {"volumes": volumes}}}))
    variables = {**os.environ, "COMPOSE_FILE": f"{CHECKOUT}/docker-compose.yml:{own}"}
    found = preflight.bind_sources(variables, Images((images.OFFICIAL,), ""))
    assert [path.name for path in found if path.parent == tmp_path] == ["settings"]


def test_the_first_job_refuses_what_it_cannot_read(closed: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def access(path: Path, mode: int) -> bool:
        return bool(Path(path).stat().st_mode & (stat.S_IROTH if mode & os.R_OK else 0))

    monkeypatch.setattr(prepare, "SOURCES", closed)
    monkeypatch.setattr(os, "access", access)  # root may read everything, the job's user may not
    (closed / "infra").chmod(0o755)
    (closed / "infra" / "edge").chmod(0o755)
    with pytest.raises(
        SystemExit, match=r"the checkout's infra/edge/haproxy.cfg is not readable .*: chmod -R go\+rX infra"
    ):
        prepare.check_readable(closed)
    (closed / "infra" / "edge" / "haproxy.cfg").chmod(0o644)
    (closed / "infra" / "edge" / ".#haproxy.cfg").symlink_to("user@host.1")
    prepare.check_readable(closed)


@pytest.mark.parametrize("value", ["staging", ""])
def test_an_environment_that_the_services_do_not_know_is_refused(monkeypatch: pytest.MonkeyPatch, value: str) -> None:
    sentence = rf"ENVIRONMENT={value} is invalid: choose development or production, or unset it"
    monkeypatch.setenv("ENVIRONMENT", value)
    with pytest.raises(StackError, match=sentence):
        preflight.check_environment()
    with pytest.raises(SystemExit, match=sentence):
        prepare.check_environment()


@pytest.mark.parametrize("value", ["development", "production"])
def test_both_environments_are_taken(monkeypatch: pytest.MonkeyPatch, value: str) -> None:
    monkeypatch.setenv("ENVIRONMENT", value)
    preflight.check_environment()
    prepare.check_environment()


@pytest.mark.parametrize("made_with", ["development", "production"])
def test_productions_data_goes_only_where_its_stack_is_named(monkeypatch: pytest.MonkeyPatch, made_with: str) -> None:
    row = f'[{{"Config": {{"Env": ["A=b", "ENVIRONMENT={made_with}"]}}}}]'
    monkeypatch.setattr(docker, "run", lambda *words, **_: row if words[0] == "inspect" else "1\n")
    if made_with == "production":
        with pytest.raises(StackError, match=r"'shop' is in production: .* --confirm shop --stack shop"):
            preflight.confirm_deletion("shop", "1")
    else:
        preflight.confirm_deletion("shop", "")
    preflight.confirm_deletion("shop", "shop")


def test_a_checkout_with_windows_line_ends_has_none(tmp_path: Path) -> None:
    def git(*words: str) -> str:
        command = ["git", "-c", "core.autocrlf=true", *words]
        return subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=True).stdout

    git("checkout-index", "--all", f"--prefix={tmp_path}/")
    files = [file for file in tmp_path.rglob("*") if file.is_file() and file.suffix not in {".png", ".gif"}]
    assert len(files) > 500
    assert [str(file.relative_to(tmp_path)) for file in files if b"\r\n" in file.read_bytes()] == []


def test_everything_that_is_mounted_has_the_line_ends_of_linux(services: dict[str, Document]) -> None:
    volumes = (volume for name, each in services.items() if name != "test" for volume in each.get("volumes", []))
    for source in {volume["source"] for volume in volumes}:
        files = [file for file in (Path(source), *Path(source).rglob("*")) if file.is_file()]
        assert [file for file in files if file.suffix != ".pyc" and b"\r\n" in file.read_bytes()] == []


def test_no_path_is_unix_only() -> None:
    values = env_file.read(images.OFFICIAL)
    assert [name for name, value in values.items() if value.startswith("/")] == []
    for name in ("BUILD_CA", "BUILD_PIP_CONF"):
        assert (CHECKOUT / values[name]).read_bytes() == b""


def test_nothing_that_starts_by_default_needs_the_hosts_network() -> None:
    """Docker Desktop's Enhanced Container Isolation refuses such a container, and `up` would fail with it."""
    services = json.loads(compose_config().stdout)["services"]
    started = {name: one for name, one in services.items() if one.get("scale", 1)}
    assert [name for name, one in started.items() if "host" in (one.get("network_mode"), one.get("userns_mode"))] == []

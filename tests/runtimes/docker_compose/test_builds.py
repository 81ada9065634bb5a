"""What builds are given: secrets that Buildx may read, and that get into no image, no build context and no commit."""

import json
import stat
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from docker_compose.conftest import compose_config
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import building, containers


@pytest.fixture(autouse=True)
def _no_engine(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setattr(containers, "of", lambda _: {})
    for name in ("BUILD_CA", "BUILD_PIP_CONF", "PIP_CERT"):
        monkeypatch.delenv(name, raising=False)
    before = set(building.COPIES.glob("*"))
    yield
    for copy in set(building.COPIES.glob("*-given")) - before:
        copy.unlink()


def secret(name: str) -> Path:
    """The file that Compose passes to builds when `quicksand` calls it."""
    done = compose_config(**ComposeStack("builds").environment())
    return Path(json.loads(done.stdout)["secrets"][name]["file"])


@pytest.mark.parametrize(("variable", "name"), [("BUILD_CA", "ca"), ("PIP_CERT", "ca"), ("BUILD_PIP_CONF", "pip")])
def test_a_file_from_outside_reaches_builds_as_a_private_copy_in_the_checkout(
    variable: str, name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(variable, str(given := tmp_path / "given"))
    for content in ("first", "changed"):
        given.write_text(content)
        copy = secret(name)
        assert copy.is_relative_to(CHECKOUT)
        assert copy.read_text() == content
    assert stat.S_IMODE(copy.stat().st_mode) == 0o600
    subprocess.run(["git", "check-ignore", "--quiet", copy], cwd=CHECKOUT, check=True)


def test_the_machines_ca_bundle_is_the_default() -> None:
    assert secret("ca").is_relative_to(CHECKOUT)
    assert secret("ca").read_bytes() == building.SYSTEM_BUNDLE.read_bytes()


def test_the_copies_are_not_in_the_build_context() -> None:
    everything, *rules = [line for line in (CHECKOUT / ".dockerignore").read_text().splitlines() if line[0] != "#"]
    admitted = {rule[1:].partition("/")[0] for rule in rules if rule.startswith("!")}
    assert everything == "*"
    assert [name for name in admitted if building.COPIES.match(name)] == []
    assert building.COPIES.parent == CHECKOUT


def test_a_file_that_is_missing_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BUILD_PIP_CONF", "/nowhere/pip.conf")
    assert secret("pip") == Path("/nowhere/pip.conf")  # `down` and `logs` need none
    with pytest.raises(building.StackError, match=r"^BUILD_PIP_CONF=/nowhere/pip.conf cannot be read"):
        building.check_secrets()

"""The commands of docs/tutorials/new-project.md, as a user types them who has installed the wheel.

These tests come first, so that the stack of the fixture `hotel` does not run beside theirs.
"""

import os
import re
import shutil
import subprocess
from contextlib import contextmanager
from dataclasses import replace

import pytest

from docker_compose.live.conftest import have_images
from installed.conftest import with_pip
from new_project.conftest import NAME
from new_project.test_dependencies import UV, locked
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from quicksand.runtimes.docker import images
from quicksand.runtimes.docker.building import SYSTEM_BUNDLE
from repo_tools.structure.words import SHOP, Words

HOLDS = "every invariant holds"
# The default profile without its latency SLOs, which a busy host misses.
SMOKE = "smoke: {what: a short run, phases: [[0.3, 30]], gates: {objectives: false}}\n"
ROOM = ("new-service", "room", "--listens-to", "booking.requested", "--emits", "room.held")
BACKLOG = """
async def play(demo):
    with demo.frozen("slot"):
        for number in range(40):
            await demo.user().post("/bookings", {"slot": f"backlog-{number % 2}", "hours": "0.25"})
"""


@pytest.fixture(scope="module")
def installed(user, wheel, tmp_path_factory):
    return with_pip(user, wheel, tmp_path_factory.mktemp("installed"))


def init(user, directory, *options):
    """The user, in the new project."""
    replace(user, directory=directory).types("init", "hotel", "--name", f"{NAME}-init", *options)
    return replace(user, directory=directory / "hotel")


def git(user, *words):
    return user.having("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example").types(*words)


def moved_on(user):
    """Commit the newest SQLAlchemy and Pydantic, and a shared package for the slot service, by uv's commands alone."""
    uv = user.having(UV)
    uv.types("lock", "--upgrade-package", "sqlalchemy", "--upgrade-package", "pydantic")
    uv.types("init", "--lib", "packages/rates")
    uv.types("add", "--package", "rates", "iso8601")
    uv.types("add", "--package", "quicksand-slot", "rates")
    (user.directory / "packages/rates/src/rates/__init__.py").write_text("import iso8601\n")
    (user.directory / "services/slot/slot/__init__.py").write_text("import rates\n")
    git(user, "add", "--all")
    git(user, "commit", "--message", "libraries")
    return user


@contextmanager
def on(user, runtime):
    user = user.having(*user.program, RUNTIME=runtime, BASE_PORT=str(free_base()))
    try:
        yield user
    finally:
        user.types("down", "--volumes")


def behind_a_backlog(user):
    """The slot service gets 40 requests for a quarter of an hour at once, and confirms four for each of two slots."""
    demo = user.directory / "loadtest" / "scenarios" / "demo.py"
    demo.write_text(BACKLOG)
    assert HOLDS in user.types("demo")
    git(user, "checkout", str(demo))
    held = "SELECT count(*) FROM holds WHERE slot LIKE 'backlog-%' AND status = 'HELD' GROUP BY slot"
    assert user.types("admin", "primary", "-d", "slots", "-Atc", held).split() == ["4", "4"]


@pytest.mark.timeout(3600)
@pytest.mark.parametrize(
    ("runtime", "faults"),
    [
        pytest.param("native", False, id="without_faults"),
        pytest.param("native", True, id="native", marks=pytest.mark.long),
        pytest.param("compose", True, id="compose", marks=pytest.mark.long),
    ],
)
def test_from_an_empty_directory_to_a_drill(installed, tmp_path, runtime, faults):
    if runtime == "compose":
        have_images()
        installed = installed.having(*installed.program, IMAGE_SET=os.environ["IMAGE_SET"])
    with on(init(installed, tmp_path), runtime) as user:
        assert git(user, "status", "--porcelain") == ""
        lines = git(user, "grep", "-Ih", "", "--", ":!uv.lock").splitlines()
        assert [line for line in lines if Words(SHOP).first(line.replace("quicksand_payment", "an engine"))] == []

        said = user.types("demo")
        assert re.search(r"booking\.requested .*slot", said)
        assert HOLDS in said

        behind_a_backlog(user)

        user.types(*ROOM)
        (user.directory / "loadtest" / "profiles.yml").write_text(SMOKE)
        git(user, "add", "--all")
        git(user, "commit", "--message", "room")
        assert "\npassed: " in user.types("load", "--rate", "3", "--duration", "10")
        assert user.types("admin", "primary", "-d", "rooms", "-Atc", "SELECT count(*) > 0 FROM rooms") == "t\n"
        assert "older than their subscriber" in user.types("verify")
        if faults:
            assert "\npassed: " in user.types("drill", "broker-down", "--rate", "3")
            assert HOLDS in user.types("chaos", "--bookings", "60", "--rate", "3")
        user.types("doctor")
        assert "already" in user.types("upgrade")
        assert git(user, "status", "--porcelain") == ""


@pytest.mark.long
def test_a_colleague_who_has_only_uv_runs_the_tests(installed, tmp_path):
    made = moved_on(init(installed, tmp_path))
    git(made, "clone", "--quiet", ".", tmp_path / "a clone")
    shutil.rmtree(made.directory)
    empty = {name: str(tmp_path / name) for name in ("UV_CACHE_DIR", "XDG_DATA_HOME")}
    colleague = replace(installed, directory=tmp_path / "a clone").having(UV, TEST_STACK=f"{NAME}-colleague", **empty)
    colleague.types("sync")
    assert " passed" in colleague.types("run", "pytest")
    assert git(colleague, "status", "--porcelain") == ""


@pytest.mark.long
def test_a_clone_starts_with_docker_alone(installed, tmp_path):
    have_images()
    made = moved_on(init(installed, tmp_path))
    subprocess.run(["git", "clone", "--quiet", made.directory, tmp_path / "clone"], check=True)
    offline = [file for file in images.SETS[os.environ["IMAGE_SET"]].files if file != CHECKOUT / ".env"]
    files = [word for file in (".env", *offline) for word in ("--env-file", file)]
    variables = {"BUILD_CA": "ca.crt", "BUILDX_NO_DEFAULT_ATTESTATIONS": "1"}
    shutil.copy(os.environ.get("PIP_CERT") or SYSTEM_BUNDLE, tmp_path / "clone" / "ca.crt")  # for a proxy
    user = replace(installed, directory=tmp_path / "clone").having("docker", "compose", *files, **variables)
    try:
        user.types("up", "--wait")
        assert HOLDS in user.types("run", "--rm", "tools", "demo")
        for container in ("slot", "room"):
            said = user.types("exec", container, "python", "-c", "import rates, sqlalchemy as s; print(s.__version__)")
            assert said.strip() == dict(locked(made.directory))["sqlalchemy"]
        assert "No module" in user.types("exec", "booking", "python", "-c", "import rates", status=1)
        assert "PASSED" in user.types("run", "--rm", "--build", "explore-sagas", "--further", "0")
    finally:
        user.types("--profile", "*", "down", "--volumes")
        images.remove_built(f"{NAME}-init")
    assert not (tmp_path / "clone" / ".quicksand").exists()

"""A project of the tests' own, on the official images, or on today's of infra/offline where no registry answers.

IMAGE_SET=official, today or debian13 chooses one. KEEP_STACK=1 leaves it running, so that the next run starts at once.
COMPOSE_STACK is its name, so that two runs do not meet.
"""

import os
import shutil
import subprocess
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from outside.books import Books, open_books
from outside.rotated import use_copy_of_secrets
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.history import record_fault
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import engine, images, pulling
from quicksand.runtimes.native import free_base

NAME = os.environ.get("COMPOSE_STACK", "quicksand-test")
APART = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")


@pytest.fixture(scope="session")
def project(request: pytest.FixtureRequest) -> Iterator[ComposeStack]:
    """Everything, up."""
    say(request, engine.check_requirements())
    project = ComposeStack(NAME, report=lambda line: say(request, line))
    use_copy_of_secrets(request, NAME, anew=not project.running)
    if not project.running:
        project = ComposeStack(NAME, base_port=free_base(), report=lambda line: say(request, line))
        project.down(volumes=True)  # what a run that was broken off has left
    have_images()
    try:
        project.up()
        yield project
    finally:
        if "KEEP_STACK" not in os.environ:
            project.down(volumes=True)
            assert not project.exists


@pytest.fixture(scope="package", autouse=True)
def _secrets_of_this_folder() -> Iterator[None]:
    """The tests of other folders do not see the project's SECRETS."""
    yield
    os.environ.pop("SECRETS", None)


@pytest.fixture(scope="module")
async def books(project: ComposeStack) -> AsyncIterator[Books]:
    """The three databases. A rotation replaces the password that they are read with."""
    async with open_books(project) as books:
        yield books


@pytest.fixture(scope="session")
def told(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The clients' record. One for all tests, as `verify` looks at all orders of the project."""
    file = tmp_path_factory.mktemp("clients") / "told.jsonl"
    record_fault(file, "any earlier test may have injected one")
    return file


def have_images() -> None:
    """Pull or build the set that IMAGE_SET names. By default the official one, unless this machine works offline."""
    official = images.SETS["official"]
    if "IMAGE_SET" not in os.environ:
        works_online = images.choose().files == official.files
        os.environ["IMAGE_SET"] = "today"
        with suppress(pulling.RegistryError):
            if works_online:
                pulling.pull(official.required, print)
                os.environ["IMAGE_SET"] = "official"
    if os.environ["IMAGE_SET"] == "official":
        pulling.pull(official.required, print)
    else:
        words = {"today": ["today"], "debian13": []}[os.environ["IMAGE_SET"]]
        subprocess.run([CHECKOUT / "infra" / "offline" / "build", *words], check=True)


def need_own_engine() -> None:
    """Fail where a test cannot start a second engine."""
    if os.geteuid() != 0 or shutil.which("dockerd") is None:
        pytest.fail("this test starts an engine of its own: run it as root, with dockerd installed", pytrace=False)


def inside(project: ComposeStack, component: str, *command: str) -> subprocess.CompletedProcess[str]:
    """Run a command in a component's container."""
    words = ["docker", "exec", project.find(component).id, *command]
    return subprocess.run(words, capture_output=True, text=True, check=False, timeout=60)


def compose(project: ComposeStack, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """`docker compose` for this project, on the images it runs on."""
    words = ["docker", "compose", *project.image_set.options, *arguments]
    environment = {**project.environment(), **variables}
    return subprocess.run(
        words, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False, timeout=300
    )


def say(request: pytest.FixtureRequest, words: str) -> None:
    """To the terminal, at once, whatever is captured."""
    capture = request.config.pluginmanager.get_plugin("capturemanager")
    assert capture is not None
    with capture.global_and_fixture_disabled():
        print(f"\n{words}", end="", flush=True)


def starts(project: ComposeStack) -> set[tuple[str, float]]:
    """Each component, and when it was started."""
    return {(name, one.started) for name, one in project.containers.items()}


def memory(project: ComposeStack) -> dict[str, str]:
    """What each container uses now, in Docker's words."""
    names = {one.id[:12]: name for name, one in project.containers.items()}
    return {names[row["ID"]]: row["MemUsage"] for row in docker.rows("stats", "--no-stream") if row["ID"] in names}

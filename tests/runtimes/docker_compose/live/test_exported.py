"""A service that was taken out of this repository starts with its own Compose file, and does what its README says."""

import asyncio
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from docker_compose.live.conftest import say
from outside.checkout import run
from outside.waiting import eventually
from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import ports
from quicksand.runtimes.native import free_base
from simulator.testing import free_port

pytestmark = pytest.mark.long

NAME = "quicksand-exported"


@pytest.fixture
def shell(project: ComposeStack, request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Callable[[str], str]]:
    """Runs commands beside payment, which is started in a directory of its own. Returns what they print."""
    repository = tmp_path / "payment"
    run(CHECKOUT, "make", "export-service", "NAME=payment", f"DEST={repository}")
    published = {**ports.block(free_base()), "HTTP_PORT": str(port := free_port())}
    offline = {name: value for file in project.image_set.files[1:] for name, value in env_file.read(file).items()}
    environment = {**offline, **project.environment(), **published, "COMPOSE_PROJECT_NAME": NAME}

    def shell(commands: str) -> str:
        here = commands.replace("localhost:8080", f"127.0.0.1:{port}")
        return run(repository, "bash", "-ec", here, variables=environment)

    try:
        shell("docker compose up --build --wait --quiet-pull")
        yield shell
    finally:
        say(request, shell("docker compose ps --all"))
        shell("docker compose down --volumes --rmi local")


async def test_its_first_request_and_its_first_event_work_as_printed(shell: Callable[[str], str]) -> None:
    _, first, outbox, *_ = re.findall(r"^```sh\n(.*?)^```", shell("cat README.md"), re.MULTILINE | re.DOTALL)
    *once, read = first.splitlines()
    shell("\n".join([*once, "declare -p token id > variables"]))
    await eventually(lambda: asyncio.to_thread(shell, f". ./variables; {read}"), lambda said: '"captured"' in said)
    assert "first payment.captured.v1" in shell(outbox)

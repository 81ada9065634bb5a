"""A project and a Django application, joined by the steps of docs/tutorials/existing-application.md."""

import os
import re
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import psutil
import pytest

from docker_compose.live.conftest import have_images
from outside.checkout import run
from outside.project import made
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.runtimes.docker import images
from sidecar.server import Server, running

HERE = Path(__file__).parent
TUTORIAL = (CHECKOUT / "docs" / "tutorials" / "existing-application.md").read_text()
BLOCK = re.compile(r"(?:`([^`\n]+)`:\n\n)?^```(\w+)\n(.*?)^```", re.MULTILINE | re.DOTALL)


@dataclass
class Joined:
    project: Path
    application: Path
    server: Server
    variables: dict[str, str]
    schema_before: str = ""
    printed: str = ""  # by the tutorial's last commands

    def shell(self, script: str, status: int = 0) -> str:
        return run(self.project, "bash", "-euo", "pipefail", "-c", script, status=status, variables=self.variables)

    def schema(self) -> str:
        dump = self.server.run("pg_dump", "--schema-only", "--exclude-schema=library_sidecar", self.server.url())
        return re.sub(r"\\(un)?restrict .*", "", dump)

    @contextmanager
    def process(self, *arguments: str) -> Iterator[subprocess.Popen]:
        """The application's Python. It is killed after the block."""
        command = [self.application / ".venv" / "bin" / "python", *arguments]
        with subprocess.Popen(command, cwd=self.application, env=os.environ | self.variables) as process:
            try:
                yield process
            finally:
                process.kill()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def _listens(port: int) -> bool:
    with socket.socket() as client:
        return not client.connect_ex(("127.0.0.1", port))


def _install(joined: Joined) -> None:
    directory, uv = joined.application, (sys.executable, "-m", "uv")
    shutil.copytree(HERE / "application", directory)
    run(directory, *uv, "venv", "--python", sys.executable)
    run(directory, *uv, "pip", "install", "--python", ".venv", "--require-hashes", "-r", "requirements.txt")
    for words in (("makemigrations", "loans"), ("migrate",)):
        run(directory, ".venv/bin/python", "-m", "django", *words, variables=joined.variables)


def _patch(file: Path, diff: str) -> None:
    before, after = ([line[1:] for line in diff.splitlines() if not line.startswith(sign)] for sign in "+-")
    assert file.read_text().splitlines() == before
    assert len(re.findall(r"^[+-]", diff, re.MULTILINE)) <= 10
    file.write_text("\n".join(after))


@contextmanager
def joining(
    directory: Path,
    runtime: str,
    server: Server,
    url_query: str = "",
    *,
    project: Path | None = None,
    tutorial: str = TUTORIAL,
) -> Iterator[Joined]:
    """Follow the tutorial, by default in an empty project. The application and the stack run until the block ends."""
    name, port = f"{os.environ.get('TEST_STACK', 'tests')}-library", free_port()
    project = project or made(directory / name, empty=True)
    variables = {
        "PATH": f"{project}/.venv/bin:{server.programs}:{os.environ['PATH']}",
        "PYTHONDONTWRITEBYTECODE": "",
        "RUNTIME": runtime,
        "STACK": name,
        "TEST_STACK": f"{name}-tests",
        "BASE_PORT": str(free_base()),
        "DATABASE_URL": server.url() + url_query,
        "ADMIN_URL": server.url("administrator") + url_query,
        "APP_URL": f"http://127.0.0.1:{port}",
        "DJANGO_SETTINGS_MODULE": "loans.settings",
    }
    joined = Joined(project, directory / "application", server, variables)
    _install(joined)
    joined.schema_before = joined.schema()
    with ExitStack() as stack:
        if runtime == "compose":
            stack.callback(images.remove_built, name)
        stack.callback(joined.shell, "quicksand down --volumes")
        for file, language, content in BLOCK.findall(tutorial):
            if language == "sh":
                joined.printed = joined.shell(content)
            elif language == "python":
                ((project if file.startswith("services/") else joined.application) / file).write_text(content)
            else:
                _patch(joined.application / file, content)
                stack.enter_context(joined.process("-m", "django", "runserver", "--noreload", str(port)))
                assert until(lambda: _listens(port), 60)
        yield joined


@pytest.fixture(scope="module", params=["native", "compose"])
def joined(request, tmp_path_factory) -> Iterator[Joined]:
    addresses = "127.0.0.1"
    if request.param == "compose":
        have_images()
        addresses += f",{psutil.net_if_addrs()['docker0'][0].address}"
    with (
        running(free_port(), addresses) as server,
        joining(tmp_path_factory.mktemp("sidecar"), request.param, server) as joined,
    ):
        yield joined

"""`make test`, `make demo` and `quicksand test` on hosts that cannot install the servers, or whose Python is too old.

A host is a PATH with few programs, among them a `docker` that only prints its arguments. The containers themselves run
in tests/projects/new_project/test_docker_alone.py.
"""

import ast
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.runtimes.docker.engine import MIN_COMPOSE

TEST = "[compose][run][--rm][--build][--env][TEST_DIRECTORY=.][test]"
DEMO = "[compose][up][--build][--wait]\n[compose][run][--rm][--build][tools][demo]\n"
SCRIPTS = ("Makefile", "infra/make/*", "infra/native/bootstrap", "infra/testing/fallback", "infra/launcher.py")
# Runs a program with this Python, which calls itself 3.9 and lacks what came later.
OLD_PYTHON = f"""exec {shlex.quote(sys.executable)} -I -c '
import runpy, sys
sys.version_info, sys.modules["tomllib"] = (3, 9, 6), None
del sys.argv[0]
exec(sys.argv[1]) if sys.argv[0] == "-c" else runpy.run_path(sys.argv[0], run_name="__main__")' "$@"
"""


class Host:
    def __init__(self, programs: Path) -> None:
        self.programs, self.checkout = programs, CHECKOUT
        programs.mkdir()
        for name in ("cut", "dirname", "flock", "make", "mktemp", "rm", "sha256sum"):
            (programs / name).symlink_to(shutil.which(name))
        self.has("docker", 'printf "[%s]" "$@"; echo "$COMPOSE_PROJECT_NAME$COMPOSE_ENV_FILES"; exit "${FAILS:-0}"')
        self.has("id", "echo 1000")

    def has(self, program: str, script: str = "exit 9") -> None:
        (self.programs / program).write_text(f"#!/bin/sh\n{script}\n")
        (self.programs / program).chmod(0o755)

    def types(self, *words: str | Path, status: int = 0, inside: str = "", **variables: str) -> str:
        environment = {"PATH": str(self.programs), "HOME": str(self.programs.parent), **variables}
        done = subprocess.run(
            words, cwd=self.checkout / inside, env=environment, capture_output=True, text=True, check=False
        )
        assert done.returncode == status, done.stdout + done.stderr
        return done.stderr + done.stdout


@pytest.fixture
def host(tmp_path):
    """Has this checkout with its .venv, but neither apt-get nor all servers."""
    return Host(tmp_path / "bin")


@pytest.fixture
def old(host, tmp_path):
    """Has Python 3.9, also in place of /usr/bin/python3, and a checkout without .venv."""
    host.has("python3", OLD_PYTHON)
    host.checkout = tmp_path / "a clone"
    for file in (file for pattern in SCRIPTS for file in CHECKOUT.glob(pattern)):
        (copy := host.checkout / file.relative_to(CHECKOUT)).parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(file.read_text().replace("/usr/bin/python3", str(host.programs / "python3")))
        shutil.copymode(file, copy)
    (host.checkout / "infra/offline").mkdir()
    return host


QUICKSAND = (PYTHON, "-P", "-m", "quicksand")


@pytest.mark.parametrize("programs", [(), ("apt-get",), ("sudo",)])
def test_make_test_uses_the_container_where_it_cannot_install_the_servers(host, programs):
    for program in programs:
        host.has(program)
    why = "using containers, because installing the servers needs apt-get, and root or sudo"
    assert host.types("make", "test") == f"{why}\n{TEST}\n"


def test_where_it_can_install_them_it_does(host):
    host.has("apt-get")
    host.has("sudo")
    assert host.types("infra/testing/fallback", "--needed", "dev", status=1) == ""


def test_the_demo_needs_no_fallback_for_the_servers_because_quicksand_starts_containers_itself(host):
    assert host.types("infra/testing/fallback", "--needed", "tools", status=1) == ""


def test_quicksand_test_passes_on_its_arguments_its_directory_and_the_exit_status(host):
    said = host.types(*QUICKSAND, "test", "-k", "a or b", "", inside="services", status=5, FAILS="5")
    assert said.endswith("[TEST_DIRECTORY=services][test][-k][a or b][]\n")


def test_without_docker_make_test_names_both_remedies(host):
    (host.programs / "docker").unlink()
    assert re.search(r"missing: .*redis-server.*docker compose run --rm test", host.types("make", "test", status=2))


@pytest.mark.slow
def test_with_a_database_the_tests_that_need_no_more_run_on_the_host(host, database_address):
    said = host.types(
        *QUICKSAND, "test", "services/order/tests/test_order_quota.py", TEST_DATABASE_URL=database_address
    )
    assert re.search(r"= \d+ passed in", said)


@pytest.mark.parametrize("programs", [(), ("apt-get", "sudo")], ids=["macOS", "Ubuntu 22.04"])
def test_with_an_old_python_make_uses_docker_alone(old, programs):
    for program in programs:
        old.has(program)
    why = "using containers, because this machine has no Python 3.15 or newer with venv\n"
    assert old.types("make", "test") == f"{why}{TEST}\n"
    assert old.types("make", "demo") == f"{why}{DEMO}"
    assert old.types("make", "down", "STACK=mine") == f"{why}[compose][--profile][*][down]mine\n"
    assert old.types("make", "test", "IMAGE_SET=debian13").endswith("].env,infra/offline/images.env\n")


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (("demo", "BASE_PORT=9080"), "set the ports in .env"),
        (("down", "VOLUMES=1"), "down --volumes"),
        (("test", "IMAGE_SET=mine"), "IMAGE_SET=mine is invalid"),
    ],
)
def test_what_docker_alone_cannot_do_is_rejected(old, words, sentence):
    said = old.types("make", *words, status=2)
    assert sentence in said
    assert "[compose]" not in said


def test_runtime_native_never_uses_containers(old):
    assert old.types("infra/testing/fallback", "--needed", "dev", status=1, RUNTIME="native") == ""
    assert "install it" in old.types("python3", "infra/launcher.py", "test", status=1, RUNTIME="native")


def test_with_an_old_python_the_launcher_uses_docker_alone_or_says_what_it_needs(old):
    ast.parse((CHECKOUT / "infra/launcher.py").read_text(), feature_version=(3, 8))
    assert old.types("python3", "infra/launcher.py", "test", "-x").endswith(f"{TEST}[-x]\n")
    assert old.types("python3", "infra/launcher.py", "demo").endswith(DEMO)
    assert old.types("python3", "infra/launcher.py", "generate", status=1).startswith("Python 3.15 or newer is needed")


def test_with_an_old_python_the_launcher_prefers_that_of_the_venv(old):
    old.has("newer", 'echo "newer $*"')
    (old.checkout / ".venv/bin").mkdir(parents=True)
    (old.checkout / ".venv/bin/python").symlink_to(old.programs / "newer")
    assert old.types("python3", "infra/launcher.py", "down") == "newer infra/launcher.py down\n"


def test_with_an_old_python_the_launcher_takes_a_newer_one_from_the_path(old):
    old.has("python3.15", 'echo "newer $*"')
    assert old.types("python3", "infra/launcher.py", "up") == "newer infra/launcher.py up\n"


def test_the_command_of_an_older_venv_continues_in_a_newer_python(host):
    said = host.types("/usr/bin/python3", "-m", "quicksand", "--version", inside="infra")
    assert re.fullmatch(r"quicksand \d\S+\n", said)


def test_the_fallback_needs_nothing_of_a_newer_bash(old):
    assert old.types("/bin/dash", "infra/testing/fallback", "test") == f"{TEST}\n"
    assert old.types("/bin/dash", "infra/testing/fallback", "demo") == DEMO


def packages_for(host, purpose):
    """What bootstrap would install on a machine that has nothing."""
    (host.programs / "docker").unlink()
    script = (CHECKOUT / "infra/native/bootstrap").read_text().replace("/usr/", "/nowhere/")
    said = host.types("/bin/bash", "-c", script, "infra/native/bootstrap", purpose, status=1)
    [missing] = re.findall("missing: (.*?);", said)
    return {*missing.split()}


def test_bootstrap_adds_the_packages_of_its_argument(host):
    assert {"postgresql", "chromium-headless-shell"} <= packages_for(host, "browser")


def test_the_image_has_every_package_that_bootstrap_would_install(host):
    assert {"postgresql"} <= packages_for(host, "dev") <= {*(CHECKOUT / "infra/testing/Dockerfile").read_text().split()}


@pytest.mark.parametrize("page", ["README.md", "docs/how-to/installation.md", "docs/how-to/docker-compose.md"])
def test_the_manual_names_the_oldest_compose_that_up_accepts(page):
    named = re.findall(r"Compose (\d+)\.(\d+) or newer", (CHECKOUT / page).read_text())
    assert {tuple(map(int, each)) for each in named} == {MIN_COMPOSE}

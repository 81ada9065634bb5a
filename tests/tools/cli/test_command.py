"""The command `quicksand`: its help, its mistakes, its hints, its completion, and what it imports."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.utils import canonicalize_name

from chassis.runtime.settings import DEV_SECRET_MARK
from outside import as_on_windows
from outside.checkout import copy_code
from quicksand.base import secret_files
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.cli import environment
from quicksand.cli.commands import COMMANDS, Command
from repo_tools.compatibility.make import makefile

PROGRAM = PYTHON.with_name("quicksand")
SLOW = {"aiohttp", "asyncpg", "chassis", "cryptography", "jwt", "prometheus_client", "pydantic", "sqlalchemy", "yaml"}
# Prints the help of each command that is named, all in one process.
HELP_OF_EACH = """
import contextlib, sys
from quicksand.cli import program
from quicksand.cli.commands import COMMANDS
for name in sys.argv[1:]:
    if not hasattr(sys.modules.get(COMMANDS[name].module), "__path__"):
        sys.modules.pop(COMMANDS[name].module, None)  # runpy warns if an earlier command has imported it
    sys.argv = ["quicksand", *name.split(), "--help"]
    with contextlib.suppress(SystemExit):
        program.main()
"""


def run(*command: str | Path, **variables: str) -> subprocess.CompletedProcess[str]:
    """Outside the checkout, and where no stack runs."""
    own = {"PATH": f"{PROGRAM.parent}:{os.environ['PATH']}", "STACK": "there-is-none", **variables}
    return subprocess.run(command, cwd="/", env=own, capture_output=True, text=True, check=False)


def helped(commands: list[Command], *, before: str, **variables: str) -> None:
    """Fails unless each of these shows its own help, in a Python that has run the code `before`."""
    done = run(PYTHON, "-c", before + HELP_OF_EACH, *(command.name for command in commands), **variables)
    assert not done.stderr, done.stderr
    usages = re.findall(r"^usage: (.*?) \[-h\]", done.stdout, re.MULTILINE)
    assert usages == [f"quicksand {command.name}" for command in commands]


def test_the_first_help_fits_a_screen_and_has_no_experiment() -> None:
    first, everything = run(PROGRAM).stdout, run(PROGRAM, "help", "--all").stdout
    assert re.findall(r"^[A-Z][a-z ]+$", first, re.MULTILINE) == [
        *("Lifecycle", "Operations", "Observability", "Fault injection", "Development", "Load testing")
    ]
    assert len(first.splitlines()) <= 40
    assert max(map(len, first.splitlines())) <= 100
    assert "two-phase" not in first
    assert [name for name in COMMANDS if f"\n  {name} " not in everything] == []


def only(libraries: str) -> str:
    """Code after which nothing can be imported that is not in this lock."""
    lock = (CHECKOUT / environment.LOCKS[libraries][0]).read_text()
    locked = {canonicalize_name(name) for name in re.findall(r"^([\w.-]+)==", lock, re.MULTILINE)}
    others = [
        name for name, owners in packages_distributions().items() if not locked & {*map(canonicalize_name, owners)}
    ]
    return f"import sys; sys.modules.update(dict.fromkeys({others}))"  # importing None fails


@pytest.mark.parametrize("libraries", ["tools", "dev"])
@pytest.mark.slow
def test_each_command_has_its_help_with_the_libraries_that_it_declares(libraries: str) -> None:
    commands = [command for command in COMMANDS.values() if (command.libraries == "dev") == (libraries == "dev")]
    helped(commands, before=only(libraries))


@pytest.mark.slow
def test_the_control_room_and_all_that_it_starts_need_only_what_up_installs() -> None:
    source = "".join(file.read_text() for file in (CHECKOUT / "infra/quicksand/control_room").glob("*.py"))
    started = set(re.findall(r'(?:run_for_json|run_module)\(\s*"(quicksand[\w.]+)"', source))
    assert started >= {"quicksand.drill.controlled", "quicksand.verify"}
    code = f"{only('tools')}; import runpy; [runpy.run_module(name) for name in {['quicksand.control_room', *started]}]"
    done = run(PYTHON, "-c", code)
    assert done.returncode == 0, done.stderr


def test_the_help_marks_what_installs_more_than_up_and_no_user_needs_that() -> None:
    first = run(PROGRAM).stdout
    marked = re.findall(r"^  (\S+) .* \*$", first, re.MULTILINE)
    assert marked == ["new-service", "new-migration", "generate"]
    assert "* first installs the developers' libraries" in first


@pytest.mark.slow
def test_what_does_not_say_that_it_needs_linux_starts_without_it() -> None:
    before = f"import {as_on_windows.__name__} as windows; windows.pretend()"
    before += "; import quicksand.runtimes.compose, quicksand.ops.upgrade.postgres, quicksand.ops.upgrade.rabbitmq"
    helped([command for command in COMMANDS.values() if not command.needs], before=before)


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        ("bench", "quicksand bench needs Linux: use WSL"),
        ("parked list order", "quicksand parked needs Linux or macOS: use docker compose run --rm tools parked"),
        ("up --runtime native", "RUNTIME=native needs Linux: leave it out, and the stack runs in containers"),
    ],
)
def test_what_needs_linux_says_so(words: str, sentence: str) -> None:
    program = f"import {as_on_windows.__name__} as w; w.pretend(); from quicksand.cli import program; program.main()"
    done = run(PYTHON, "-c", program, *words.split())
    assert done.returncode != 0
    assert done.stderr == f"{sentence}\n"


@pytest.mark.parametrize(
    ("words", "status", "sentence"),
    [
        ("stauts", 2, "there is no command 'stauts': did you mean 'status'?"),
        ("drill-list", 2, "there is no command 'drill-list': did you mean 'drill list'?"),
        ("xyzzy", 2, "there is no command 'xyzzy': quicksand help --all lists them"),
        ("swarm", 2, "quicksand swarm needs one of up, down, update, deploy, replace after it"),
        ("down --volums", 2, "unrecognized arguments: --volums (did you mean --volumes?): see quicksand down --help"),
        ("kill", 2, "the following arguments are required: component: see quicksand kill --help"),
        (
            "status --runtime native",
            1,
            "'there-is-none' does not run: start it with: quicksand up --stack there-is-none",
        ),
    ],
)
def test_a_mistake_is_one_sentence(words: str, status: int, sentence: str) -> None:
    done = run(PROGRAM, *words.split())
    assert (done.returncode, done.stdout, done.stderr) == (status, "", f"{sentence}\n")


def test_whoever_has_called_make_is_told_where_the_command_is() -> None:
    without = run("make", "-C", CHECKOUT, "status", RUNTIME="native", PATH="/usr/bin:/bin").stderr
    assert (
        f"quicksand up --stack there-is-none\nhint: the command `quicksand` is {shlex.quote(str(PROGRAM))}\n" in without
    )
    assert "hint" not in run("make", "-C", CHECKOUT, "status", RUNTIME="native").stderr


def test_a_full_disk_and_a_closed_pipe_end_without_a_traceback() -> None:
    full = run("sh", "-c", "quicksand --help > /dev/full")
    assert (full.returncode, full.stderr) == (1, "the output cannot be written: No space left on device\n")
    assert run("sh", "-c", "python -m quicksand.drill list | true").stderr == ""


def test_make_and_the_table_have_the_same_commands() -> None:
    recipes = re.findall(r"^([a-z][a-z -]*):.*\n\t@(?:.* )?\$\(Q\) ", makefile(CHECKOUT), re.MULTILINE)
    declared = {command.make for command in COMMANDS.values() if command.make}
    assert {target for targets in recipes for target in targets.split()} == declared


@pytest.mark.parametrize(
    ("line", "offered"),
    [
        ("quicksand st", "start status stop story strategies"),
        ("quicksand swarm u", "up update"),
        ("quicksand drill provider-d", "provider-down"),
        ("quicksand down --v", "--volumes"),
        ("quicksand export-service pay", "payment"),
        ("quicksand completion ", "bash fish zsh"),
        ("quicksand kill ", ""),
    ],
)
def test_bash_completes(line: str, offered: str) -> None:
    words = " ".join(map(json.dumps, line.split(" ")))
    script = f"""eval "$(quicksand completion bash)"; COMP_WORDS=({words}); COMP_CWORD={line.count(" ")}
    $(complete -p quicksand | grep -o '_quicksand'); echo "${{COMPREPLY[@]}}" """
    assert run("bash", "-c", script, RUNTIME="native").stdout.strip() == offered


def imported(*words: str) -> set[str]:
    """The packages that the command imports, but for the standard library."""
    said = run(PYTHON, "-X", "importtime", "-m", "quicksand", *words).stderr
    after_start = said.partition("| site\n")[2]
    return {*re.findall(r"^import time:.*\| +(\w+)", after_start, re.MULTILINE)} - sys.stdlib_module_names


def test_help_and_status_import_nothing_that_they_do_not_need() -> None:
    """`status` asks every runtime, because this stack runs on none."""
    assert imported("--help") == {"quicksand"}
    assert "supervisor" in (of_status := imported("status"))
    assert of_status & SLOW == set()


def test_the_command_line_knows_development_secrets_as_the_services_do() -> None:
    assert secret_files.DEV_SECRET_MARK == DEV_SECRET_MARK


def test_no_help_installs_anything(tmp_path: Path) -> None:
    for folder in ("infra", "services", "loadtest"):
        copy_code(CHECKOUT / folder, tmp_path / folder, "tests", "runs", "node_modules")
    for name in ("quicksand.toml", ".env", *environment.LOCKS["dev"]):
        shutil.copy(CHECKOUT / name, tmp_path)

    # -S: a Python without any library.
    done = run(PYTHON, "-S", "-c", HELP_OF_EACH, *COMMANDS, PYTHONPATH=str(tmp_path / "infra"), PIP_NO_INDEX="1")

    assert not (tmp_path / ".venv").exists()
    assert done.stderr == ""
    assert [name for name in COMMANDS if f"usage: quicksand {name} " not in done.stdout] == []
    assert "--replicas" in done.stdout
    assert "quicksand help load --install" in done.stdout

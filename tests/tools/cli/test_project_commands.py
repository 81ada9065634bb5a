"""A project's own commands (loadtest/commands.toml), in a project that has Quicksand in `.quicksand` and no shop."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from outside.checkout import copy_code
from quicksand.base.checkout import INSTALLED, PACKAGE
from quicksand.base.errors import StackError
from quicksand.cli import table

GOOD = """["Hotel"]
say = { takes = "SERVICE", does = "print the arguments", runs = "scenarios.say first", needs = ["a clone"] }
absent = { does = "nothing", runs = "scenarios.absent.module" }
"""
SAY = """import sys
from quicksand.base.parser import Parser
parser = Parser()
parser.add_argument("words", nargs="*")
parser.add_argument("--loudly")
words = parser.parse_args().words
print(*words)
print(*words, file=sys.stderr)
"""
# With this test's environment, which the project lacks.
START = """from quicksand.cli import environment, program
environment.enter, environment.is_installed = lambda _: None, lambda _: True
program.main()"""


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    project = tmp_path_factory.mktemp("hotel")
    copy_code(PACKAGE, project / INSTALLED / "infra" / "quicksand")
    for name, text in {
        f"{INSTALLED}/.unpacked": "",
        "quicksand.toml": 'name = "hotel"\npackage = "scenarios"\nsubject = "booking"\nsubjects = "bookings"\n',
        "loadtest/scenarios/say.py": SAY,
        "loadtest/drills/flood.yml": "",
        "services/booking/service.toml": "",
    }.items():
        (project / name).parent.mkdir(parents=True, exist_ok=True)
        (project / name).write_text(text)
    return project


def quicksand(project: Path, *words: str, commands: str = GOOD) -> subprocess.CompletedProcess[str]:
    (project / "loadtest" / "commands.toml").write_text(commands)
    paths = os.pathsep.join(map(str, (project / INSTALLED / "infra", project / "loadtest")))
    command = [sys.executable, "-c", START, *words]
    return subprocess.run(command, env={"PYTHONPATH": paths}, capture_output=True, text=True, check=False)


def test_the_help_has_the_projects_commands_and_not_the_shops(installed: Path) -> None:
    listed = quicksand(installed, "help", "--all").stdout
    assert "\nHotel\n  say SERVICE " in listed
    assert "two-phase" not in listed
    assert quicksand(installed, "say", "--help").stdout.startswith("usage: quicksand say ")


def test_a_command_gets_its_arguments_and_its_output_is_not_changed(installed: Path) -> None:
    done = quicksand(installed, "say", "How to make up stories")
    assert (done.returncode, done.stdout, done.stderr) == (0, *["first How to make up stories\n"] * 2)


@pytest.mark.parametrize(
    ("words", "offered"),
    [
        (["sa"], "say"),
        (["say", ""], "booking"),
        (["say", "--l"], "--loudly"),
        (["drill", "flo"], "flood"),
        (["drill", "booking-k"], "booking-killed"),
    ],
)
def test_completion(installed: Path, words: list[str], offered: str) -> None:
    assert quicksand(installed, "__complete", *words).stdout.split() == [offered]


def test_a_missing_module_is_one_sentence(installed: Path) -> None:
    done = quicksand(installed, "absent")
    sentence = "quicksand absent runs scenarios.absent.module, which does not exist or has no __main__.py\n"
    assert (done.returncode, done.stderr) == (2, sentence)


def test_a_wrong_table_hides_only_the_projects_commands(installed: Path) -> None:
    listed, own, built_in = (
        quicksand(installed, *words.split(), commands="a = [") for words in ("--help", "say", "completion bash")
    )
    assert (listed.returncode, own.returncode, built_in.returncode, built_in.stderr) == (0, 2, 0, "")
    assert "\n  up " in listed.stdout
    assert all("commands.toml is not valid TOML" in done.stderr for done in (listed, own))


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("a = 1", "a is no group of commands"),
        ('seed = { does = "x", runs = "x" }', "seed is no group of commands"),
        ('[A]\nup = { does = "x", runs = "x" }', "'up' exists already"),
        ('[A]\na = { does = "x", runs = "x" }\n[B]\na = { does = "x", runs = "x" }', "'a' exists already"),
        ('[A]\n"a b c" = { does = "x", runs = "x" }', "needs another name"),
        ('[A]\na = { does = "x" }', "must have runs = a module"),
        ('[A]\na = { does = "x", runs = "./seed.py" }', "must have runs = a module"),
        ('[A]\na = { does = "x", runs = "x", help = "x" }', "unknown field help"),
        ('[A]\na = { does = "x", runs = "x", needs = "Linux" }', "must have needs = a list"),
        ('[A]\na = { does = "x", runs = "x", rare = "yes" }', "must have rare = true or false"),
    ],
)
def test_a_mistake_in_the_table_is_named(tmp_path: Path, text: str, sentence: str) -> None:
    (tmp_path / "commands.toml").write_text(text)
    with pytest.raises(StackError, match=f"commands.toml: .*{sentence}"):
        table.of_project(tmp_path / "commands.toml", {"up"})


def test_a_service_brings_its_own_commands(installed: Path) -> None:
    (file := installed / "services" / "booking" / "commands.toml").write_text(GOOD)
    try:
        assert quicksand(installed, "say", "it", commands="").stdout == "first it\n"
        assert "booking/commands.toml: the command 'say' exists already" in quicksand(installed, "say", "it").stderr
    finally:
        file.unlink()

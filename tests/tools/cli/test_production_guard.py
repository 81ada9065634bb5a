"""Every command declares its impact, and the dispatcher guards production by it."""

import os
import sys
import tomllib
from contextlib import nullcontext
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from quicksand.base.errors import StackError
from quicksand.cli import commands, environment, guard, program, table
from quicksand.cli.commands import COMMANDS
from quicksand.runtimes import select

ASKING = {
    *("demo", "load", "bench", "bench handlers", "bench reads", "minimal", "contrast", "two-phase", "debug"),
    *("drill", "drill short", "drill all", "drill without", "drill isolation", "fault", "chaos"),
    *("kill", "freeze", "lose", "stop"),
}


@pytest.fixture
def runs(monkeypatch):
    """Whether a command line reaches its module. Only the stack `live` is in production, and it is the default."""
    monkeypatch.setenv("STACK", "live")
    monkeypatch.setenv("CONFIRM", "")
    monkeypatch.setattr(guard, "_confirmed", set())
    monkeypatch.setattr(environment, "enter", lambda *_: None)
    monkeypatch.setattr(select, "running", lambda name: SimpleNamespace(in_production=name == "live", runtime="remote"))
    monkeypatch.setattr(program, "run_module", lambda *_: sys.exit(0))

    def run(line, *, typed="yes", in_container=False):
        monkeypatch.setattr("sys.argv", ["quicksand", *line.split()])
        monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: typed is not None))
        monkeypatch.setattr("builtins.input", lambda _: typed)
        with pytest.raises(SystemExit) as end:
            program.main(in_container=in_container)
        return end.value.code == 0

    with patch.dict(os.environ):  # a command sets variables such as RUNTIME, which would reach later tests
        yield run


@pytest.mark.parametrize("file", [commands.TABLE, commands.PROJECT_TABLE])
def test_every_command_declares_its_impact(file):
    groups = tomllib.loads(file.read_text()).values()
    assert not [name for group in groups for name, fields in group.items() if fields.get("impact") not in table.IMPACTS]


def test_exactly_the_commands_that_write_or_disturb_ask(runs):
    assert {name for name in COMMANDS if not runs(name)} == ASKING
    in_tools = {name for name, command in COMMANDS.items() if command.container}
    assert {name for name in in_tools if not runs(name, in_container=True)} == ASKING & in_tools
    assert all(runs(f"{name} --stack lab") and runs(f"{name} --help") for name in ASKING)


@pytest.mark.parametrize("option", ["--stack live", "--stack=live", "--sta live", "--r 5 --stack lab --stack live"])
def test_the_named_stack_is_guarded(runs, monkeypatch, option):
    monkeypatch.setenv("STACK", "lab")
    assert not runs(f"load {option}")
    assert runs(f"load {option}", typed="live")


def test_a_script_runs_only_if_it_confirms_this_stack(runs, monkeypatch, capsys):
    monkeypatch.setenv("CONFIRM", "lab")
    assert not [name for name in ASKING if runs(name, typed=None)]
    assert "set CONFIRM=live" in capsys.readouterr().err
    monkeypatch.setenv("CONFIRM", "live")
    assert runs("load", typed=None)


def test_a_command_asks_once(runs, monkeypatch):
    assert runs("drill", typed="live")
    monkeypatch.setattr("builtins.input", lambda _: pytest.fail("it asks again"))
    guard.confirm("live", "disturbs")


def test_demo_asks_before_it_starts_a_production_stack(runs, monkeypatch):
    def stopped(name):
        raise StackError(f"'{name}' does not run")

    monkeypatch.setattr(select, "running", stopped)
    assert runs("demo")
    monkeypatch.setenv("ENVIRONMENT", "production")
    assert not runs("demo")


@pytest.mark.parametrize(("field", "asks"), [("", False), (', impact = "writes"', True), (', impact = "a lot"', None)])
def test_a_projects_command_is_guarded_if_it_says_so(runs, monkeypatch, tmp_path, field, asks):
    (file := tmp_path / "commands.toml").write_text(f'[Own]\nseed = {{ does = "seed", runs = "seed"{field} }}')
    with pytest.raises(StackError, match="must have impact = one of") if asks is None else nullcontext():
        monkeypatch.setitem(COMMANDS, "seed", table.of_project(file, ())["seed"])
        assert runs("seed") != asks

"""The stack's lock, with the real commands and shells, on a stack that is only a directory.

tests/failures/restore has a restore of a running stack.
"""

import argparse
import os
import re
import signal
import subprocess
import sys
from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from quicksand.archive import node
from quicksand.base.errors import StackError
from quicksand.cli import environment, program, table
from quicksand.cli.commands import COMMANDS
from quicksand.drill import controlled
from quicksand.load.target import Target
from quicksand.ops.autoscale import __main__ as autoscale
from quicksand.ops.autoscale import engines, scaler
from quicksand.ops.backup import carried, restore
from quicksand.ops.upgrade import postgres
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.swarm.deployed import DeployedStack
from quicksand.runtimes.swarm.stack import SwarmStack
from quicksand.stack import lock, remembered, rotation
from quicksand.stack.stack import LockSite

# Each operation's command line, and the function in which it does its work.
OPERATIONS = {
    "a restore": ("restore --to latest --in-place --confirm locked", restore, "in_place"),
    "a major upgrade of postgres": ("up --upgrade postgres", postgres, "upgrade"),
    "a rotation of secrets": ("rotate all", rotation, "rotate"),
}
# Every command with an impact is rejected during an operation, but for these.
ALLOWED = {
    "admin": "an operator must be able to look at the servers",
    "backup": "starts no component, and a scheduled backup should not fail",
    "parked": "changes only rows and messages",
    "outbox": "changes only rows and messages",
    "load": "shows what clients see during an operation",
    "lab up": "starts only nodes that are down",
    "autoscale": "keeps running, and takes the lock for each step",
}
# These commands take the lock themselves, because their options select the stack or make them an operation.
OWN_LOCK = {
    "up": ("", "--upgrade rabbitmq", "--undo-upgrade postgres"),
    "restore": ("--to latest", "--to latest --in-place --confirm locked"),
    "rotate": ("",),
    "swarm up": ("",),
    "swarm deploy": ("registry.invalid",),
    "swarm replace": ("2",),
}
HOLDER = """
import sys
from quicksand.runtimes.native import NativeStack
from quicksand.stack import lock
with lock.held(NativeStack("locked"), "a restore"):
    print(flush=True)
    sys.stdin.read()
"""


class Worked(BaseException):
    """A command has got past the lock."""


def work(*_, **__):
    raise Worked


@pytest.fixture
def stack(monkeypatch, tmp_path):
    monkeypatch.setattr(os, "environ", os.environ | {"QUICKSAND_STATE": str(tmp_path), "STACK": "locked"})
    os.environ.pop("ENVIRONMENT", None)
    monkeypatch.setattr(remembered, "FILE", tmp_path / "stacks.json")
    monkeypatch.setattr(lock, "GRACE_SECONDS", 0)
    found = NativeStack("locked")
    found.layout.root.mkdir()
    for name, value in {"running": True, "has_data": True, "published": {}, "prepare": lambda _: None}.items():
        monkeypatch.setattr(NativeStack, name, value)
    monkeypatch.setattr(DeployedStack, "lock_sites", lambda _, **how: found.lock_sites(**how))
    monkeypatch.setattr(SwarmStack, "running", False)
    for kind in (NativeStack, SwarmStack):
        monkeypatch.setattr(kind, "up", work)
    return found


@pytest.fixture
def typed(stack, monkeypatch, capsys):
    """Runs a command line, and returns its error, or "worked". Only the modules of `OWN_LOCK` really run."""
    run_module = program.run_module
    for module in (COMMANDS[name].module for name in OWN_LOCK):  # runpy warns of one that another test has imported
        main = f"{module}.__main__" if hasattr(sys.modules.get(module), "__path__") else module
        monkeypatch.delitem(sys.modules, main, raising=False)
    monkeypatch.setattr(environment, "enter", lambda *_: None)
    monkeypatch.setattr(
        program, "run_module", lambda one, *rest: (run_module if one.name in OWN_LOCK else work)(one, *rest)
    )
    monkeypatch.setattr(carried, "unreadable", lambda *_: ())
    for _, module, function in OPERATIONS.values():
        monkeypatch.setattr(module, function, work)

    def run(line):
        os.environ["RUNTIME"] = stack.runtime
        monkeypatch.setattr("sys.argv", ["quicksand", *line.split()])
        with pytest.raises((SystemExit, Worked)) as end:
            program.main()
        return "worked" if end.type is Worked else f"{end.value.code} {capsys.readouterr().err}"

    return run


@pytest.mark.parametrize("operation", OPERATIONS)
def test_every_command_with_an_impact_is_rejected_and_names_the_operation(typed, monkeypatch, operation):
    line, module, function = OPERATIONS[operation]
    rejected = [name for name, command in COMMANDS.items() if command.impact != "none" and name not in ALLOWED]
    lines = [f"{name} {arguments}" for name in rejected for arguments in OWN_LOCK.get(name, [""])]
    results = {}

    def meanwhile(*_, **__):
        monkeypatch.setattr(module, function, work)
        results.update(
            {each: typed(each) for each in [*lines, *ALLOWED, "status", "down --help", "down --stack other"]}
        )
        raise Worked

    monkeypatch.setattr(module, function, meanwhile)
    assert typed(line) == "worked"

    busy = re.compile(rf"'locked' is busy with {operation} \(.+@.+, pid {os.getpid()}, since .+ UTC\)")
    assert {each: result for each, result in results.items() if not busy.search(result)} == dict.fromkeys(
        results.keys() - lines, "worked"
    )
    assert typed("down") == "worked"


@pytest.mark.parametrize("operation", OPERATIONS)
def test_an_operation_is_rejected_while_up_runs_but_down_is_not(typed, monkeypatch, operation):
    def meanwhile(*_, **__):
        assert "is busy with a command that changes it" in typed(OPERATIONS[operation][0])
        assert typed("down") == "worked"
        raise Worked

    monkeypatch.setattr("quicksand.contracts.deployed.checked", meanwhile)
    assert typed("up") == "worked"


@pytest.mark.parametrize("field", ["lock = true", 'impact = "disturbs"'])
def test_a_projects_command_shares_the_lock_and_may_run_an_operation(typed, stack, monkeypatch, tmp_path, field):
    (file := tmp_path / "commands.toml").write_text(f'[Own]\nown = {{ does = "own", runs = "own", {field} }}')
    monkeypatch.setitem(COMMANDS, "own", table.of_project(file, ())["own"])
    with lock.held(stack, "a restore"):
        assert "is busy with a restore" in typed("own")

    def runs_a_restore(*_):
        subprocess.run([sys.executable, "-c", HOLDER], input="", text=True, env=os.environ, check=True)
        raise Worked

    monkeypatch.setattr(program, "run_module", runs_a_restore)
    assert typed("own") == "worked"


@pytest.mark.parametrize("operation", OPERATIONS)
def test_the_autoscaler_takes_no_step_during_an_operation(stack, monkeypatch, capsys, operation):
    added = []
    engine = SimpleNamespace(declared=lambda _: 1, counts=dict, add=lambda *step: added.append(step))
    monkeypatch.setattr(engines, "for_stack", lambda *_: engine)
    monkeypatch.setattr(NativeStack, "addresses", dict.fromkeys(autoscale.ADDRESSES, "http://unused.invalid"))
    monkeypatch.setattr(scaler.readings, "read", lambda *_: {"order": SimpleNamespace(instances=1)})
    monkeypatch.setattr(scaler, "has_spare_capacity", lambda *_: False)
    monkeypatch.setattr(scaler, "decide", lambda *_, **__: (1, "a backlog"))
    monkeypatch.setattr(scaler, "push", lambda *_, **__: True)
    running = autoscale._scaler(autoscale.parse(["order"]))

    with lock.held(stack, operation):
        running.iterate()
    assert not added
    assert f"order stays at 1: 'locked' is busy with {operation}" in capsys.readouterr().out
    running.iterate()
    assert added == [("order", 2)]


@pytest.mark.parametrize("operation", OPERATIONS)
@pytest.mark.parametrize("repair", [False, True])
def test_the_control_room_injects_and_repairs_no_fault_during_an_operation(stack, monkeypatch, operation, repair):
    os.environ["ROOM_JOURNAL"] = str(stack.layout.journal)
    monkeypatch.setattr(controlled, "replace", lambda *_, **__: SimpleNamespace(stack=stack))
    monkeypatch.setattr(Target, "find", lambda _: SimpleNamespace(stack=stack))
    with lock.held(stack, operation), pytest.raises(StackError, match=f"is busy with {operation}"):
        controlled._run(argparse.Namespace(name="any", told="history", repair=repair))


def test_a_node_reports_an_operation_and_no_other_holder(stack):
    with lock.held(stack, "a restore"):
        assert node.operation(stack.layout.root).startswith(f"{lock.BUSY}a restore (")
    for holder in (nullcontext(), lock.held(stack)):
        with holder:
            assert not node.operation(stack.layout.root)


def test_a_stopped_holder_keeps_the_lock_and_a_killed_one_does_not(typed, monkeypatch):
    pipe = subprocess.PIPE
    with subprocess.Popen([sys.executable, "-c", HOLDER], stdin=pipe, stdout=pipe, env=os.environ) as holder:
        try:
            holder.stdout.readline()
            holder.send_signal(signal.SIGSTOP)
            assert f"pid {holder.pid}," in typed("down")
        finally:
            holder.kill()
    monkeypatch.setattr(lock, "GRACE_SECONDS", 30)
    assert {typed(line) for line in ("down", *(line for line, *_ in OPERATIONS.values()))} == {"worked"}


def test_a_site_that_fails_or_hangs_is_skipped_but_an_operation_needs_one(stack, monkeypatch):
    monkeypatch.setattr(lock, "RESPONSE_SECONDS", 1)
    broken = [LockSite(["false"]), LockSite(["sh", "-c", "exec sleep 600"])]
    partly = SimpleNamespace(name="locked", lock_sites=lambda **how: broken + stack.lock_sites(**how))
    with lock.held(partly, "a restore"), pytest.raises(lock.BusyError), lock.held(stack):
        pass
    wholly = SimpleNamespace(name="locked", lock_sites=lambda **_: broken[:1])
    with lock.held(wholly), pytest.raises(StackError, match="cannot be locked"), lock.held(wholly, "a restore"):
        pass


def test_a_failure_of_flock_is_named_and_not_taken_for_a_holder(stack, tmp_path):
    (flock := tmp_path / "flock").write_text("#!/bin/sh\necho 'flock: 9: No locks available' >&2; exit 71")
    flock.chmod(0o755)
    site = LockSite(["env", f"PATH={tmp_path}", "/bin/sh"], str(stack.layout.root))
    failing = SimpleNamespace(name="locked", lock_sites=lambda **_: [site])
    with pytest.raises(StackError, match=r"cannot be locked \(flock: 9: No locks available\)"), lock.held(failing):
        pass

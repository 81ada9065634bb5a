"""However a drill ends, its fault is undone or reported, and a run that was cut short does not pass."""

import asyncio
import json
import os
import signal
import subprocess
import threading
from contextlib import asynccontextmanager, nullcontext
from math import inf
from types import SimpleNamespace

import pytest

from quicksand.base.checkout import INFRA, PYTHON
from quicksand.control_room.room import Room
from quicksand.drill import chaos, controlled
from quicksand.drill.declared import chosen
from quicksand.drill.faults import Broken, each
from quicksand.drill.journal import Journal
from quicksand.drill.recovery import Recovery, Sample
from quicksand.drill.safety import confirm_production
from quicksand.load.run import _run_experiment
from quicksand.ops.faults import perform
from quicksand.stack import StackError
from tools.load.kit import plan


async def turns():
    for _ in range(20):
        await asyncio.sleep(0.001)


async def test_an_error_is_raised_only_when_the_other_components_are_done():
    failed, go_on, done = threading.Event(), threading.Event(), []

    def freeze(name):
        if name == "gone":
            failed.set()
            raise StackError("does not run")
        go_on.wait()
        done.append(name)

    freezing = asyncio.create_task(each(freeze, ["gone", "slow"]))
    await asyncio.to_thread(failed.wait)
    await turns()
    early = freezing.done()
    go_on.set()
    with pytest.raises(StackError, match="does not run"):
        await freezing
    assert (early, done) == (False, ["slow"])


async def test_a_cancelled_pair_of_faults_ends_when_both_are_undone():
    active, go_on = set(), asyncio.Event()

    def strike(name):
        @asynccontextmanager
        async def at_work(_):
            active.add(name)
            try:
                yield
            finally:
                if name == "slow":
                    await go_on.wait()
                active.remove(name)

        fault = SimpleNamespace(at_work=at_work, lasts=True, seconds=300)
        return SimpleNamespace(fault=fault, kind=SimpleNamespace(stand_in=False))

    striking = asyncio.create_task(chaos._run_round(None, None, [strike("quick"), strike("slow")]))
    await turns()
    striking.cancel()
    await turns()
    assert (striking.done(), active) == (False, {"slow"})
    go_on.set()
    await asyncio.wait([striking])
    assert (striking.cancelled(), active) == (True, set())


async def test_a_control_room_that_stops_while_its_page_is_left_finishes_the_undo():
    go_on, undone = asyncio.Event(), []

    async def play():
        try:
            await asyncio.Event().wait()
        finally:
            undone.append(await go_on.wait())

    room, stops = SimpleNamespace(_drill_task=asyncio.create_task(play()), _cancelled=None), []
    for _ in range(2):
        await turns()
        stops.append(asyncio.create_task(Room._stop_drill(room)))
    await turns()
    go_on.set()
    await asyncio.gather(*stops)
    assert undone == [True]


async def test_a_run_whose_load_ends_first_fails(tmp_path):
    generator = SimpleNamespace(wait=turns)
    (check,) = await _run_experiment(lambda _: asyncio.Event().wait(), plan(tmp_path), generator, asyncio.Event())
    assert (check.ok, check.found) == (False, "the load ended first")


async def test_an_undo_that_fails_after_ctrl_c_is_reported(tmp_path):
    async def act(_):
        try:
            await asyncio.Event().wait()
        finally:
            raise StackError("cannot resume order")

    generator, interrupted = SimpleNamespace(wait=asyncio.Event().wait), asyncio.Event()
    running = asyncio.create_task(_run_experiment(act, plan(tmp_path), generator, interrupted))
    await turns()
    interrupted.set()
    with pytest.raises(StackError, match=r"a fault may still be active \(cannot resume order\)"):
        await running


@pytest.mark.parametrize(("failing", "kept"), [(None, False), ("freeze", False), ("resume", True)])
async def test_the_control_rooms_record_stays_if_the_undo_fails(tmp_path, monkeypatch, failing, kept):
    def perform(_, action, __):
        if action == failing:
            raise StackError("broken")

    monkeypatch.setattr("quicksand.drill.faults.perform", perform)
    stack = SimpleNamespace(runtime="compose", addresses={}, names=lambda: ["redis"])

    async def drill():
        async with Journal(tmp_path / "fault.json", stack).at_work("x", Broken(action="freeze", targets=("redis",))):
            pass

    (outcome,) = await asyncio.gather(drill(), return_exceptions=True)
    assert (isinstance(outcome, StackError), (tmp_path / "fault.json").exists()) == (bool(failing), kept)


@pytest.mark.parametrize(
    ("samples", "injected", "seconds"),
    [
        ("+++--+++", 3, 5),
        ("+++--++", 3, inf),
        ("+++", 3, inf),
        ("++++", 3, 0),
        ("-+++", 0, 1),
        ("+-++-+++", 0, 5),
        ("+         +++", 3, 10),
        ("++         +", 0, 0),
    ],
)
def test_samples_from_before_a_fault_took_effect_are_no_recovery(samples, injected, seconds):
    recovery = SimpleNamespace(pause_seconds=1)
    recovery._samples = [Sample(at, each == "+") for at, each in enumerate(samples) if each != " "]
    assert Recovery._recovered(recovery, 0, injected) == seconds


UNDOING = """
import asyncio, os, subprocess, sys
from quicksand.clients.command import sentences
from quicksand.drill.safety import run_to_undo
from quicksand.runtimes import docker

async def fault():
    try:
        print("in", flush=True)
        await asyncio.Event().wait()
    finally:
        undo = "print('undoing', flush=True); input(); print('undone')"
        await asyncio.to_thread(subprocess.run, [sys.executable, "-c", undo], check=True)
        docker._binary = lambda: sys.executable
        assert int(docker.run("-c", "import os; print(os.getpgrp())")) != os.getpgrp()

with sentences():
    run_to_undo(fault())
"""


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP])
def test_a_signal_starts_the_undo_and_a_second_one_does_not_end_it(number):
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    command = ["env", "--default-signal=HUP", PYTHON, "-c", UNDOING]
    with subprocess.Popen(command, **pipes, text=True, start_new_session=True) as process:
        for line in ("in\n", "undoing\n"):
            assert process.stdout.readline() == line
            os.killpg(process.pid, number)  # as a terminal does
        printed, errors = process.communicate("\n")
    assert (process.returncode, printed, "faults are removed" in errors) == (2, "undone\n", True), errors


@pytest.mark.parametrize(("typed", "goes_on"), [("shop", True), ("yes", False), (None, False)])
def test_a_user_confirms_a_fault_in_production_and_a_script_is_rejected(monkeypatch, typed, goes_on):
    monkeypatch.setenv("CONFIRM", "")
    monkeypatch.setattr("quicksand.cli.guard._confirmed", set())
    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: typed is not None))
    monkeypatch.setattr("builtins.input", lambda _: typed)
    confirm_production(SimpleNamespace(name="lab", in_production=False))
    with nullcontext() if goes_on else pytest.raises(StackError, match="nothing was injected"):
        confirm_production(SimpleNamespace(name="shop", in_production=True))


@pytest.mark.parametrize(
    ("drill", "file", "setting"),
    [
        ("redis-full", "redis/redis.conf", "maxmemory"),
        ("broker-full", "rabbitmq/rabbitmq.conf", "vm_memory_high_watermark.absolute ="),
    ],
)
def test_a_drill_restores_the_configured_memory_limit(drill, file, setting):
    assert f"{setting} {chosen([drill])[0].fault.end[-1]}" in (INFRA / file).read_text().splitlines()


@pytest.mark.parametrize(("drill", "printed"), [("redis-full", "maxmemory\n999\n"), ("broker-full", "999\n")])
async def test_a_drill_restores_a_limit_that_an_operator_has_raised(monkeypatch, drill, printed):
    monkeypatch.setattr("quicksand.drill.mistakes.marked", lambda *_: nullcontext())
    sent, fault = [], chosen([drill])[0].fault
    stack = SimpleNamespace(names=lambda: [fault.server], control=lambda _, *words: sent.append(words) or printed)
    async with fault.at_work(stack):
        assert sent[-1] == fault.begin
    assert sent[-1] == fault.pinned(stack).end == (*fault.end[:-1], "999")


async def test_the_control_room_hears_of_a_repair_before_it_is_done(capsys):
    @asynccontextmanager
    async def at_work(*_):
        yield
        print("undone")

    async with controlled._at_work(SimpleNamespace(at_work=at_work), "any", Broken(action="stop", targets=("order",))):
        assert capsys.readouterr().out == ""
    step, undone = capsys.readouterr().out.splitlines()
    assert (json.loads(step)["what"], undone) == ("repairing", "undone")


@pytest.mark.parametrize("fails", [False, True])
def test_a_stop_is_marked_while_it_takes_its_time_and_unmarked_if_it_fails(monkeypatch, fails):
    marks, during = set(), []
    monkeypatch.setattr("quicksand.metrics.faults.begin", lambda _, *fault: marks.add(fault))
    monkeypatch.setattr("quicksand.metrics.faults.end", lambda _, *fault: marks.discard(fault))

    def stop(_):
        during.extend(marks)
        if fails:
            raise StackError("there is no such component")

    with pytest.raises(StackError) if fails else nullcontext():
        perform(SimpleNamespace(name="any", published=(), stop=stop), "stop", "order")
    assert (during, bool(marks)) == ([("stop", "order")], not fails)

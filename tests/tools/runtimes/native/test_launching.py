"""A program is replaced by its next version while another one stands in for it, or reads its changed files again."""

import threading
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from quicksand.base.checkout import PYTHON
from quicksand.base.ports import free_base
from quicksand.runtimes.native import NativeStack, StackError, launching
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.program import Program
from quicksand.runtimes.native.supervisor import Supervisor, render
from quicksand.stack import WAITING_SECONDS, probes

GOES_ON = threading.Event()  # nothing else has failed


@pytest.fixture
def programs(layout: Layout) -> Iterator[list[Program]]:
    """Two that may run, in the hands of a supervisor of their own. The first one does."""
    port = free_base()
    found = [served("one", port), served("other", port + 1)]
    for directory in (layout.config, layout.logs, *(layout.data(program.name) for program in found)):
        directory.mkdir(parents=True)
    supervisor = Supervisor(layout)
    supervisor.config.write_text(render(layout, found))
    supervisor.start_daemon()
    launching.start(layout, found[0], GOES_ON)
    yield found
    NativeStack(layout.root.name).down()


def served(name: str, port: int) -> Program:
    """Serves its working directory."""
    return Program(
        name=name,
        command=(str(PYTHON), "-m", "http.server", "--bind", "127.0.0.1", str(port)),
        waits_for="answers",
        ready=lambda: probes.http_ok(port, "/"),
        ports={name: port},
    )


def configured(layout: Layout, *programs: Program) -> Supervisor:
    """The supervisor, when it has read what these are now."""
    supervisor = Supervisor(layout)
    supervisor.config.write_text(render(layout, programs))
    assert supervisor.read().changed == {program.name for program in programs}
    return supervisor


def test_it_is_replaced_while_another_one_stands_in(
    layout: Layout, programs: list[Program], monkeypatch: pytest.MonkeyPatch
) -> None:
    one, other = (replace(program, environment={"VERSION": "2"}) for program in programs)
    supervisor = configured(layout, one, other)
    before, ready_at_start = supervisor.pids()["one"], []
    start = launching.start

    def noting(layout: Layout, program: Program, failed: threading.Event) -> None:
        ready_at_start.append((program.name, one.ready(), other.ready()))
        start(layout, program, failed)

    monkeypatch.setattr(launching, "start", noting)
    launching.replace(layout, one, other, GOES_ON)
    assert ready_at_start == [("other", True, False), ("one", False, True)]
    assert supervisor.pids()["one"] not in {0, before}
    supervisor.stop(["other"])
    assert one.ready()


def test_it_goes_on_where_its_next_version_does_not_start(layout: Layout, programs: list[Program]) -> None:
    one, other = (replace(program, command=("/bin/false",)) for program in programs)
    supervisor = configured(layout, one, other)
    before = supervisor.pids()["one"]
    with pytest.raises(StackError, match="other ended while starting and was stopped"):
        launching.replace(layout, one, other, GOES_ON)
    assert supervisor.pids() == {"one": before, "other": 0}


def test_it_goes_on_where_its_next_version_waits_for_a_dependency(
    layout: Layout, programs: list[Program], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(launching, "DIAGNOSE_AFTER_SECONDS", 0)
    before, waited = Supervisor(layout).pids()["one"], iter((0, WAITING_SECONDS - 1, WAITING_SECONDS))
    other = replace(programs[1], ready=bool, waiting=lambda: probes.Waiting("no such queue", next(waited)))
    with pytest.raises(StackError, match="other cannot start: no such queue"):
        launching.replace(layout, programs[0], other, GOES_ON)
    assert (Supervisor(layout).pids(), list(waited)) == ({"one": before, "other": 0}, [])


def test_it_goes_on_where_something_else_fails_meanwhile(layout: Layout, programs: list[Program]) -> None:
    before, failed = Supervisor(layout).pids()["one"], threading.Event()

    def ready() -> bool:
        """Never; and somebody notices when it would be."""
        if programs[1].ready():
            failed.set()
        return False

    launching.replace(layout, programs[0], replace(programs[1], ready=ready), failed)
    assert Supervisor(layout).pids()["one"] == before


def test_files_that_it_can_read_again_do_not_restart_it(
    layout: Layout, programs: list[Program], tmp_path: Path
) -> None:
    file, told = tmp_path / "read.cfg", list[int]()
    file.write_text("1")
    one = replace(programs[0], files=(file,), reload=told.append)
    launching.start(layout, one, GOES_ON)
    told.clear()
    launching.start(layout, one, GOES_ON)
    assert (told, launching.is_up_to_date(layout, one)) == ([], True)
    file.write_text("2")
    assert render(layout, [one]) == render(layout, [programs[0]]).replace(programs[0].fingerprint(), "")
    assert not launching.is_up_to_date(layout, one)
    launching.start(layout, one, GOES_ON)
    assert told == [Supervisor(layout).pids()["one"]]

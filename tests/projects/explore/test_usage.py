"""The tutorial, Ctrl-C, scheduled jobs, and a scaffolded service with its fake."""

import os
import pty
import re
import signal
import subprocess
import time

import psutil
import pytest

from outside.checkout import python, run
from outside.project import made, quicksand
from quicksand.base.checkout import CHECKOUT

PAGE = (CHECKOUT / "docs" / "tutorials" / "explore.md").read_text()
CRON = """
from sqlalchemy import text
from chassis.cron import Cron

cron = Cron(timezone="Europe/Berlin")

@cron.job("nightly", "0 3 * * *", missed="latest")
async def mark(due, transaction):
    await transaction.execute(text("UPDATE bookings SET customer = customer || to_char(now(), ' DD HH24')"))

@cron.job("often", "0 * * * *", missed="all")
async def idle(due, transaction): ...
"""
RACING_JOB = """
@cron.job("closing", "0 3 * * *", missed="latest")
async def close(due, transaction):
    await transaction.execute(text("UPDATE bookings SET status = 'expired' WHERE status = 'pending'"))
"""
IDLE_JOBS = """
@cron.job("minutely", "* * * * *", missed="latest")
async def idle(due, transaction): ...

@cron.job("monthly", "@monthly", missed="latest")
async def mark(due, transaction):
    await transaction.execute(text("UPDATE bookings SET customer = to_char(now(), 'MM-DD HH24:MI')"))
"""
MONTH_TEST = """
from quicksand.explore import Act, replay

async def test_month(system):
    await replay(system, Act("book", "#1", slot="a", hours="1.00"), Act("wait", "#2"))
    assert "customer ann → 01-31 23:00" in system.story
    assert len(system.world.journal) < 100
"""
YEAR_TEST = """
from quicksand.explore import Act, replay

async def test_year(system):
    with system.paused("slot"):
        await replay(system, Act("book", "#1", slot="a", hours="1.00"))
    assert system.now.year == 2031
"""
WARNING_JOB = """
from chassis.telemetry import get_logger

@cron.job("careless", "0 3 * * *", missed="latest")
async def warn(due, transaction):
    get_logger().warning("a likely mistake")
"""
CRON_TEST = """
async def test_nights(system):
    await system.user("ann").post("/bookings", {"slot": "a"})
    await system.advance(days=2)
    assert await system.fetch("booking", "SELECT customer FROM bookings") == [("ann 08 02 09 02",)]
"""


@pytest.fixture
def project(starter):
    yield starter
    run(starter, "git", "reset", "--hard")
    run(starter, "git", "clean", "-dfx", "services", "tests")


def blocks(language):
    return re.findall(rf"^```{language}\n(.*?)^```", PAGE, re.MULTILINE | re.DOTALL)


def test_the_tutorial(project):
    (line, test), [story] = blocks("python"), blocks("text")
    _, search, regression, again = (command.split()[1:] for command in "".join(blocks("sh")).splitlines())
    handlers = project / "services" / "booking" / "booking" / "handlers.py"
    correct = handlers.read_text()
    assert correct.endswith(line)

    handlers.write_text(correct.replace(line, "        pass\n"))
    said = quicksand(project, *search, status=1)
    assert story in said
    assert test in said
    (project / "tests" / "test_expiry.py").write_text(test)
    assert story.splitlines()[0] in quicksand(project, *regression, status=1)

    handlers.write_text(correct)
    assert "1 passed" in quicksand(project, *regression)
    assert "TimedOut" in quicksand(project, *again).partition("Never reached")[2]


def test_one_saga_test_from_a_cold_start(project):
    began, cpu = time.monotonic(), sum(os.times()[2:4])
    assert "1 passed" in python(project, "-m", "pytest", "tests/test_system.py")
    print(f"{time.monotonic() - began:.1f} s, {sum(os.times()[2:4]) - cpu:.1f} s of CPU time")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP], ids=["ctrl-c", "hangup"])
def test_a_terminal_shows_progress_and_a_signal_leaves_no_server(project, number):
    terminal, its_end = pty.openpty()
    command = ["env", "--default-signal=HUP", ".venv/bin/quicksand", "explore", "--seconds", "600", "--workers", "2"]
    with subprocess.Popen(
        command, cwd=project, stdout=subprocess.PIPE, stderr=its_end, start_new_session=True
    ) as search:
        os.close(its_end)
        shown = b""
        while b" histories, " not in shown:
            shown += os.read(terminal, 1024)
        children = psutil.Process(search.pid).children(recursive=True)
        os.killpg(search.pid, number)
        said, _ = search.communicate()
    os.close(terminal)
    assert said.startswith(b"INTERRUPTED: no violation in ")
    assert search.returncode == 2
    assert children
    assert psutil.wait_procs(children, timeout=30)[1] == []


def test_scheduled_jobs_follow_the_virtual_time_and_their_warnings_are_shown(project):
    app = project / "services" / "booking" / "booking" / "app.py"
    app.write_text(CRON + WARNING_JOB + app.read_text().replace("    timers,", "    timers, cron,"))
    (project / "tests" / "test_cron.py").write_text(CRON_TEST)
    tested = python(project, "-m", "pytest", "tests/test_cron.py")
    explored = quicksand(project, "explore", "--histories", "10", status=2)
    assert "1 passed" in tested
    assert "INCONCLUSIVE: no violation" in explored
    assert all("WARNING: booking has logged: a likely mistake" in each for each in (tested, explored))


def test_an_idle_month_takes_few_steps(project):
    app = project / "services" / "booking" / "booking" / "app.py"
    app.write_text(CRON.partition("@")[0] + IDLE_JOBS + app.read_text().replace("    timers,", "    timers, cron,"))
    with (project / "loadtest" / "scenarios" / "actions.py").open("a") as actions:
        actions.write("@action()\nasync def wait(system):\n    await system.advance(days=31)\n")
    (project / "tests" / "test_month.py").write_text(MONTH_TEST)
    assert "1 passed" in python(project, "-m", "pytest", "tests/test_month.py")


def test_a_system_in_which_no_booking_succeeds_does_not_pass(project):
    handlers = project / "services" / "slot" / "slot" / "handlers.py"
    handlers.write_text(handlers.read_text().replace("hold.hours <= slot", "hold.hours > slot"))
    assert quicksand(project, "explore", status=1).startswith("FAILED: No path reaches booking.confirmed")

    script = project / "loadtest" / "scenarios" / "journeys.py"
    script.write_text(script.read_text().replace("SUCCESSFUL_END =", "#"))
    assert "No history reaches booking.confirmed" in quicksand(project, "explore", "--further", "0", status=1)


def test_a_nightly_job_meets_a_pending_saga(project):
    app = project / "services" / "booking" / "booking" / "app.py"
    app.write_text(CRON.partition("@")[0] + RACING_JOB + app.read_text().replace("    timers,", "    timers, cron,"))
    said = quicksand(project, "explore", "--seed", "0", "--further", "0", status=1)
    assert "hours are held for a booking that is not confirmed" in said


def test_a_timer_beyond_the_horizon_ends_its_saga(project):
    api = project / "services" / "booking" / "booking" / "api.py"
    api.write_text(api.read_text().replace("seconds=body.timeout_seconds", "days=365"))
    (project / "tests" / "test_year.py").write_text(YEAR_TEST)
    assert "1 passed" in python(project, "-m", "pytest", "tests/test_year.py")


def test_an_empty_project_has_nothing_to_explore(tmp_path):
    assert quicksand(made(tmp_path / "unexplored", empty=True), "explore").startswith("nothing to explore")


def test_a_new_service_with_an_effect_has_a_fake(project):
    events = ("--listens-to", "booking.confirmed", "--emits", "key.issued")
    quicksand(project, "new-service", "door", *events, "--effect", "locksmith")
    python(project, "-m", "ruff", "check")
    search = ("explore", "--seed", "0", "--histories", "15", "--workers", "2")
    assert re.search(r"^Key: [2-9] of", quicksand(project, *search, status=2), re.MULTILINE)

    (project / "services" / "door" / "door" / "fakes.py").unlink()
    assert quicksand(project, *search, status=2).startswith("door has called LocksmithClient.send, which has no fake")

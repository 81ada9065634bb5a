"""A read model with two publishers and two instances joins the starter project, and is rebuilt, while sagas run."""

import json
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event
from uuid import uuid4

import pytest

from new_project.conftest import NAME
from new_project.test_stack import request, variables
from new_project.test_verify import sql
from outside.project import made, quicksand, running

pytestmark = [pytest.mark.servers, pytest.mark.long]

# If the marker file exists, the command sends itself SIGTERM in the middle of a transaction.
INTERRUPTS = """
import os, pathlib, sys

call = consumer.call


async def interrupting(*arguments):
    await call(*arguments)
    if "backfill" in sys.argv[0] and (marker := pathlib.Path({marker!r})).exists():
        marker.unlink()
        os.kill(os.getpid(), 15)


consumer.call = interrupting
"""


def test_a_read_model_joins_and_is_rebuilt_while_sagas_run(tmp_path):
    project, marker = made(tmp_path / f"{NAME}-joins"), tmp_path / "interrupt"

    def post(path, body=None):
        headers = {
            "Authorization": f"Bearer {token}",
            "Idempotency-Key": str(uuid4()),
            "Content-Type": "application/json",
        }
        status, response = request(edge, "POST", path, body and json.dumps(body), headers)
        assert status in (200, 202), response
        return json.loads(response)["id"]

    def book():
        return post("/bookings", {"slot": str(uuid4()), "timeout_seconds": 3600})

    @contextmanager
    def traffic():
        def send():
            while not done.wait(0.3):
                post(f"/bookings/{book()}/cancel")

        with ThreadPoolExecutor() as pool:
            done = Event()
            sending = pool.submit(send)
            try:
                yield
            finally:
                done.set()
            sending.result()

    def each_booking_is_listed_once():
        quicksand(project, "verify")
        bookings = sql(project, "bookings", "SELECT count(*) FROM bookings")
        assert sql(project, "entries", "SELECT count(*) FROM entries WHERE status = 'cancelled'") == bookings
        assert sql(project, "entries", "SELECT count(*) - count(DISTINCT subject) FROM outbox") == "0"

    with running(project):
        edge, token = variables(project)["EDGE_URL"], quicksand(project, "token", "ann").strip()
        earlier = [book() for _ in range(5)]
        heard = "booking.requested,booking.cancelled,slot.refused"
        quicksand(project, "new-service", "report", "--listens-to", heard, "--emits", "entry.listed")
        manifest, handlers = project / "services/report/service.toml", project / "services/report/report/handlers.py"
        manifest.write_text(manifest.read_text().replace("replicas = 1", "replicas = 2"))
        handlers.write_text(handlers.read_text() + INTERRUPTS.format(marker=str(marker)))
        quicksand(project, "generate")
        with traffic():
            quicksand(project, "up", "--set", "report.QS_AWAIT_BACKFILL=true")
            for booking in earlier:
                post(f"/bookings/{booking}/cancel")
            assert " missing, 0 handled, 0 parked, 0 overtaken" in quicksand(project, "backfill", "report", "--yes")
        each_booking_is_listed_once()

        assert "POST /entries" in quicksand(project, "backfill", "report", "--rebuild", "--yes", status=1)
        assert "has the tables entries (" in quicksand(project, "backfill", "report", "--rebuild", "--force", status=1)
        assert "not only a read model" in quicksand(project, "backfill", "booking", "--rebuild", "--yes", status=1)
        with traffic():
            marker.touch()
            said = quicksand(
                project, "backfill", "report", "--rebuild", "--empty=entries", "--yes", "--force", status=1
            )
            assert "interrupted\nreport stays paused" in said
            [resume] = re.findall("quicksand (backfill .*report)", quicksand(project, "doctor", status=1))
            assert re.search(r"replayed; suppressed: [1-9]", quicksand(project, *resume.split()))
        each_booking_is_listed_once()

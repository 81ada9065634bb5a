"""`verify`, `doctor`, `logs --subject` and `partitions` on the starter project, which extends none of them."""
# ruff: noqa: S608  the statements are the tests' own

import json
import re
import time
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest

from new_project.test_stack import request, variables
from outside.project import quicksand
from quicksand.base.waiting import until

pytestmark = pytest.mark.servers

ACKNOWLEDGES_WITHOUT_HANDLING = """
from chassis.messaging.consuming.worker import Worker


async def acknowledge(self, batch):
    while batch:
        subscription, delivery = batch.pop(0)
        await subscription.ack(delivery)


Worker._handle = acknowledge
"""


def sql(hotel, database, statement):
    return quicksand(hotel, "admin", "primary", "-d", database, "-qAtc", statement).strip()


@pytest.fixture(scope="module")
def book(hotel):
    """Requests a booking, and returns its line of the client history."""
    edge, token = variables(hotel)["EDGE_URL"], quicksand(hotel, "token", "ann").strip()

    def send():
        key, sent = str(uuid4()), time.time()
        headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": key, "Content-Type": "application/json"}
        status, body = request(edge, "POST", "/bookings", json.dumps({"slot": key, "timeout_seconds": 3600}), headers)
        assert status == 202, body
        line = {"kind": "command", "method": "POST", "path": "/bookings", "caller": "ann", "key": key}
        return line | {"sent": sent, "at": time.time(), "status": status, "id": json.loads(body)["id"]}

    return send


def verify(hotel, *options, status):
    """The invariants by number."""
    said = quicksand(hotel, "verify", "--json", *options, status=status)
    document, _ = json.JSONDecoder().raw_decode(said)
    return {invariant["number"]: invariant for invariant in document["invariants"]}


def findings(invariants):
    return {(n, each["words"]): each["names"] for n, one in invariants.items() for each in one["findings"]}


@contextmanager
def appended(file, text):
    before = file.read_text() if file.exists() else None
    file.write_text((before or "") + text)
    try:
        yield
    finally:
        file.unlink() if before is None else file.write_text(before)


@pytest.mark.long
def test_a_consumer_that_loses_an_event_is_named(hotel, book):
    since = f"{datetime.now(UTC) - timedelta(minutes=5):%Y-%m-%dT%H:%M:%SZ}"
    try:
        with appended(hotel / "services/slot/slot/handlers.py", ACKNOWLEDGES_WITHOUT_HANDLING):
            quicksand(hotel, "restart", "slot")
        booking = book()["id"]
        [(finding, [name])] = findings(verify(hotel, status=1)).items()
        assert finding == (10, "slot never received booking.requested.v1")
        assert name.endswith(f" of booking {booking}")

        sql(hotel, "bookings", f"UPDATE outbox SET created_at = now() - interval '2 min' WHERE subject = '{booking}'")
        said = quicksand(hotel, "doctor", status=1)
        assert re.search(rf"booking {booking} unfinished.*\n  waits for slot to handle booking\.requested\.v1", said)
        assert "outstanding: slot has not handled booking.requested.v1" in quicksand(
            hotel, "logs", "--subject", booking
        )
    finally:
        quicksand(hotel, "restart", "slot")
        quicksand(hotel, "outbox", "republish", "booking", "--to", "slot", "--since", since)
    assert [*verify(hotel, status=0)] == [0, 1, 6, 7, 8, 10, 11, 17]


def test_the_history_is_compared_and_an_event_that_was_applied_twice_is_named(hotel, book, tmp_path):
    true, other, rejected, unanswered = book(), book(), book(), book()
    lost = true | {"key": "lost", "id": str(uuid4())}
    slow = {"status": "timeout", "id": None, "at": unanswered["sent"] + 100}
    lines = [true, true, other | {"id": true["id"]}, rejected | {"status": 409, "id": None}, unanswered | slow, lost]
    lines.append(true | {"path": f"/bookings/{true['id']}/cancel"})  # this route stores no keys
    (told := tmp_path / "told.jsonl").write_text("".join(json.dumps(line) + "\n" for line in lines))
    assert until(lambda: sql(hotel, "slots", f"SELECT count(*) FROM holds WHERE id = '{true['id']}'") == "1", 60)
    again = f"""
        INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, causation_id, published_at)
        SELECT 'ffffffff-ffff-7fff-bfff-ffffffffffff', shard, 'slot.copied.v1', subject, 2, data, correlation_id,
               causation_id, now() FROM outbox WHERE subject = '{true["id"]}'
    """
    sql(hotel, "slots", again)
    try:
        invariants = verify(hotel, "--told", str(told), "--max-gap-seconds", "90", status=1)
    finally:
        sql(hotel, "slots", "DELETE FROM outbox WHERE type = 'slot.copied.v1'")

    named = {
        (1, "acknowledged, but not committed"): lost["id"],
        (1, "acknowledged with a response that differs from the committed one"): other["key"],
        (1, "rejected, but committed"): rejected["key"],
        (10, "slot applied an event twice"): true["id"],
        (11, "no command was accepted for longer than 90 s"): " s",
    }
    found = findings(invariants)
    assert found.keys() == named.keys()
    assert all([named[finding] in name for name in names] == [True] for finding, names in found.items()), found
    counts = {"acknowledged": 3, "rejected": 1, "without a response": 1, "of those committed": 1, "not comparable": 1}
    assert invariants[1]["counts"] == counts


@pytest.mark.long
def test_the_manuals_invariant_runs_and_a_mistake_in_it_is_one_sentence(hotel, book):
    book()
    manual = (hotel / ".quicksand/docs/reference/invariants.md").read_text()
    [example] = re.findall(r"```python\n(# loadtest/scenarios/invariants.py.*?)```", manual, re.DOTALL)
    file = hotel / "loadtest/scenarios/invariants.py"
    with appended(file, example):
        assert verify(hotel, status=0)[2]["counts"] == {
            "bookings": int(sql(hotel, "bookings", "SELECT count(*) FROM bookings"))
        }
    with appended(file, example.replace("SELECT id FROM holds", "SELECT id FROM hold")):
        said = quicksand(hotel, "verify", status=2)
    assert said.splitlines()[-1].startswith("check in loadtest/scenarios/invariants could not be run: UndefinedTable")


def test_the_starters_invariant_names_a_slot_with_a_lost_update(hotel, book):
    slot = book()["key"]
    change = f"UPDATE slots SET free_hours = {{}} WHERE name = '{slot}' RETURNING name"
    assert until(lambda: sql(hotel, "slots", change.format(0.25)), 60)
    try:
        assert [*findings(verify(hotel, status=1)).values()] == [[slot]]
    finally:
        sql(hotel, "slots", change.format(0))


def test_partitions_have_their_consumers(hotel):
    header, *rows = quicksand(hotel, "partitions").splitlines()
    assert header.endswith("waiting")
    assert {row.split()[0] for row in rows} == {"booking", "slot"}

"""What the isolation table and chaos count as healthy, completed and failed; and which gray failures a seed draws."""

import time
from itertools import chain, islice
from uuid import uuid4

import pytest

from quicksand.base.services import SERVICES
from quicksand.clients.history import Recorder, record_fault
from quicksand.drill import chaos
from quicksand.drill.recovery import requests_since
from quicksand.ops.doctor.examination import Report
from quicksand.ops.doctor.findings import warning
from quicksand.stack import StackError
from shop.faults.outcomes import End, latencies
from shop.generated import measurements
from shop.history.lines import Placed, StockSeen
from shop.isolation import table as isolation
from shop.isolation.measuring import first_line
from shop.isolation.table import Result

GOOD = Result(
    victims=1,
    healthy=1000,
    completed=990,
    p99=0.4,
    calm_p99=0.2,
    errors=0,
    exits=[],
    alerts=["LoadShed"],
    doctor="broken a | b",
    recovery=3.0,
    run="a test",
    verified=True,
)


def seen(sent, status):
    return StockSeen(sent=sent, at=sent, status=status, sku="a", token=False)


def test_ten_short_seeds_draw_every_gray_kind_and_the_same_again():
    known = chaos.gray_kinds({service: [service] for service in SERVICES}, chaos.OTHERS)
    one, same = ([list(islice(chaos.schedule(str(seed), known), 3)) for seed in range(1, 11)] for _ in range(2))
    strikes = list(chain.from_iterable(chain.from_iterable(one)))
    assert one == same
    assert {strike.kind for strike in strikes} == set(known)
    assert all(strike.fault.lasts and 1 <= strike.fault.seconds <= 15 for strike in strikes)


@pytest.mark.parametrize(
    ("requests", "found", "ok"),
    [
        ([(14.9, 500), (15, 200), (40, 404)], "0 of 2", True),
        ([(15, 200), (40, 500)], "1 of 2, 1 with 500", False),
        ([(15, 503), (16, 429), (17, "timeout")], "3 of 3, 1 with 503, 1 with 429, 1 with timeout", False),
        ([(1, 200)], "0 of 0", False),
    ],
)
async def test_no_request_may_fail_from_15_s_after_the_last_fault(tmp_path, requests, found, ok):
    told, undone = tmp_path / "told.jsonl", int(time.time()) - 100
    record_fault(told, "chaos")
    with Recorder(told) as recorder:
        for after, status in requests:
            recorder.add(seen(undone + after, status))
    check = await chaos.no_request_fails(told, undone)
    assert (check.found, check.ok) == (found, ok)


def test_a_growing_history_is_read_from_any_offset(tmp_path):
    told = tmp_path / "told.jsonl"
    with Recorder(told) as recorder:
        recorder.add(seen(1, 200))
        size = told.stat().st_size
        recorder.add(seen(2, 200))
    told.write_bytes(told.read_bytes() + b'{"kind": "sto')
    assert [[line.sent for line in requests_since(told, 0, at)] for at in (0, 5, size)] == [[1, 2], [2], [2]]


@pytest.mark.parametrize(
    ("card", "end", "completed"),
    [
        ("tok_ok", ("confirmed", None), True),
        ("tok_ok", ("cancelled", "customer_request"), True),
        ("tok_declined", ("cancelled", "payment_declined"), True),
        ("tok_ok", ("cancelled", "payment_declined"), False),
        ("tok_ok", ("cancelled", "expired"), False),
        ("tok_declined", ("cancelled", "provider_unavailable"), False),
        ("tok_ok", None, False),
    ],
)
def test_an_order_completes_only_as_its_card_or_customer_decides(card, end, completed):
    request = {"sent": 10, "at": 11, "key": "k", "customer": "c", "items": {"a": 1}, "email": "", "payment_token": card}
    accepted, shed = Placed(status=202, order_id=uuid4(), **request), Placed(status=503, **request)
    ends = {accepted.order_id: End(*end, at=12)} if end else {}
    assert latencies([accepted, shed], ends) == ([2] if completed else [])


@pytest.mark.parametrize(
    ("change", "misses"),
    [
        ({}, []),
        ({"completed": 989}, ["completion"]),
        ({"p99": 0.41}, ["latency"]),
        ({"healthy": 0, "completed": 0, "p99": None}, ["completion", "latency"]),
        ({"errors": 2}, ["2 responses with 500"]),
        ({"exits": ["payment-2"]}, ["payment-2 exited"]),
        ({"recovery": None}, ["recovery"]),
        ({"verified": False}, ["invariants"]),
    ],
)
def test_each_target_can_be_missed(change, misses):
    assert GOOD.model_copy(update=change).misses == misses


def test_the_page_marks_a_miss_and_a_row_is_measured_again_alone(tmp_path, monkeypatch):
    monkeypatch.setattr(isolation, "RESULTS", tmp_path / "results.json")
    isolation.store({"stock-locked": GOOD, "handler-hangs": GOOD})
    isolation.store({"stock-locked": GOOD.model_copy(update={"completed": 989, "run": "another day"})})
    page = measurements.files()["docs/reference/measurements.md"]
    table = [line.split(" | ") for line in page.splitlines() if "LoadShed" in line]
    assert {(len(cells), cells[2], cells[-1]) for cells in table} == {
        (8, "99 % of 1000", "met |"),
        (8, "98.9 % of 1000", "**missed**: completion |"),
    }
    assert "completion |\n\n> `quicksand drill isolation`. another day." in page


def test_a_warning_that_an_earlier_row_has_left_is_not_the_first_line():
    before, left = Report([warning("payment", "failed (9)")], {}), warning("payment", "failed (12)")
    assert first_line(Report([left, warning("order", "is slow")], {}), before) == "warning order: is slow"
    assert first_line(Report([left], {}), before) == "nothing was found to be broken"


def test_an_unknown_row_is_rejected():
    with pytest.raises(StackError, match="no row 'storm': choose one of event-poisoned"):
        isolation.chosen(["storm"])

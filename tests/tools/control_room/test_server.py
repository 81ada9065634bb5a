"""The control room: who may use it, what it sees of a stack, and how it says that."""

import csv
import io
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from uuid import uuid4

import aiohttp
import pytest
from pydantic import TypeAdapter

from quicksand.clients.prometheus import Prometheus
from quicksand.control_room import edge, figures, lanes, rules
from quicksand.control_room.drills import Run
from quicksand.control_room.sentence import Sentences
from quicksand.control_room.snapshot import Alert, Fault, Flow, Instance, Lane, Node, Outside, Seen
from quicksand.control_room.verification import VerifyResult
from quicksand.drill.declared import AnyFault, drills
from quicksand.drill.offers import offers
from quicksand.runtimes.native import NativeStack
from quicksand.verify import checks
from shop import invariants
from shop.control_room.rules import RULES
from shop.control_room.sentences import ShopSentences

READY = Outside("ready")
HEADER = "pxname,svname,status,lastchg,check_status\n"


def well(**changes: Any) -> Seen:
    """A stack in which everything works, but for these."""
    nodes = [Node("postgres-1", "ready", leads=True), Node("postgres-2", "ready")]
    services = {name: [Instance(name, "ready"), Instance(f"{name}-2", "ready")] for name in ("order", "payment")}
    servers = {"broker": READY, "redis": READY, **simulated()}
    return Seen(
        **{
            "services": services,
            "requests": 1.0,
            "nodes": nodes,
            "flow": Flow(seconds=0.21),
            **servers,
            **changes,
        }
    )


def simulated(**changes: Outside) -> dict[str, Any]:
    return {"simulators": {"provider": READY, "mailsink": READY, **changes}}


def gone(service: str) -> dict[str, list[Instance]]:
    return {**well().services, service: [Instance(service, "gone"), Instance(f"{service}-2", "gone")]}


def queued(orders: int) -> Flow:
    return Flow(pending=orders, lanes={"order>payment": Lane([orders], [])})


@pytest.mark.parametrize(
    ("seen", "said"),
    [
        (well(), "Everything works. An order takes 0.2 s."),
        (well(flow=Flow()), "Everything works. Place an order, and watch its events."),
        (Seen(), "The stack does not respond. This page reconnects by itself."),
        (well(flow=Flow(seconds=38.1)), "Orders are slow. An order takes 38.1 s."),
        (well(flow=Flow(seconds=0.2, pending=60, overdue=60)), "Orders are slow. 60 orders are delayed by over 5 s."),
        (well(flow=Flow(seconds=38.1, overdue=1, draining=True)), "Catching up. 1 order is still delayed."),
        (well(rejected=True), "New orders are rejected. All components are up."),
        (well(alerts=[Alert("Parked", 0)]), "1 alert is firing. All components are up."),
        (
            well(alerts=[Alert(name, 0) for name in ("Parked", "Parked", "SloBurning", "SloBurning (lab)")]),
            "2 alerts are firing. All components are up.",
        ),
        (well(services=gone("payment"), flow=queued(80)), "Payment is down. 80 orders wait for it."),
        (well(services=gone("payment"), flow=queued(1)), "Payment is down. 1 order waits for it."),
        (well(services=gone("payment"), broker=Outside("gone")), "RabbitMQ is down. No order is waiting."),
        (
            well(services=gone("payment"), broker=Outside("gone"), starting=True),
            "The shop is starting. It waits for RabbitMQ and payment.",
        ),
        (
            well(fault=Fault("Cut", [("order", "broker")]), flow=Flow(pending=9)),
            "Order cannot reach RabbitMQ. 9 orders wait in Postgres.",
        ),
        (well(fault=Fault("Cut", [("order", "postgres")])), "Order cannot reach Postgres."),
        (well(fault=Fault("Somebody has locked a table")), "Somebody has locked a table."),
        (
            well(services={**well().services, "order": [Instance("order", "silent"), Instance("order-2", "ready")]}),
            "One instance of order does not respond. Another one is ready. An order takes 0.2 s.",
        ),
        (
            well(**simulated(provider=Outside("ready", "is down")), flow=Flow(pending=1200)),
            "The card provider is down. 1,200 orders wait for it.",
        ),
        (
            well(**simulated(mailsink=Outside("ready", "rejects emails")), flow=Flow(todo={"mail": 2}, lanes={})),
            "The mail server rejects emails. 2 emails wait for it.",
        ),
        (
            well(nodes=[Node("postgres-1", "gone"), Node("postgres-2", "ready")]),
            "postgres-1 is down. Orders pause until postgres-2 takes over.",
        ),
        (
            well(nodes=[Node("postgres-1", "gone"), Node("postgres-2", "ready", leads=True, took_over=True)]),
            "postgres-1 is down. postgres-2 has taken over. An order takes 0.2 s.",
        ),
        (well(redis=Outside("silent")), "Redis does not respond. An order takes 0.2 s."),
        (well(redis=Outside("gone"), flow=Flow(overdue=9)), "Redis is down. 9 orders are delayed."),
        (well(redis=Outside("gone"), rejected=True), "Redis is down. New orders are rejected."),
        (well(redis=Outside("gone"), flow=Flow()), "Redis is down."),
        (
            well(**simulated(provider=Outside("gone")), flow=Flow(pending=60, todo={"charge": 9, "void": 51})),
            (
                "The card provider is down. 60 orders wait for it."
                " 51 charges are being voided: their orders end as cancelled."
            ),
        ),
    ],
)
def test_one_sentence_says_how_things_are(seen: Seen, said: str) -> None:
    assert " ".join(filter(None, ShopSentences().say(seen)[:3])) == said


@pytest.mark.parametrize(
    ("seen", "said"),
    [
        (well(flow=Flow()), "Everything works. Start an order, and watch its events travel."),
        (well(services=gone("payment"), flow=queued(80)), "Payment is down. 80 events wait in its queues."),
        (well(services=gone("payment")), "Payment is down. Its requests fail; its events are kept."),
        (
            well(**simulated(provider=Outside("silent")), flow=Flow(calls={"payment": 3})),
            "The simulator provider does not respond. 3 calls wait in Postgres.",
        ),
        (
            well(external={"crm": Outside("gone")}, flow=Flow(lanes={"order>crm": Lane([1, 1], [])})),
            "Crm is not connected. 2 messages wait for it.",
        ),
        (
            well(services={}, nodes=[Node(name, "ready", leads=None) for name in ("postgres-1", "postgres-2")]),
            "There is no service yet. Add one with quicksand new-service.",
        ),
    ],
)
def test_the_sentence_needs_no_words_of_the_project(seen: Seen, said: str) -> None:
    assert " ".join(filter(None, Sentences().say(seen)[:3])) == said


def test_a_broken_rule_is_said_before_everything_else() -> None:
    found = ShopSentences().say(well(services=gone("payment")), [RULES[3].broken, RULES[5].broken])
    assert found.bad == "A card was charged wrongly, or twice."
    assert found.soft == "2 invariants are violated."


def test_a_drill_shows_the_alerts_that_its_fault_has_caused_until_they_end() -> None:
    run = Run("payment-gone", facts=[{"what": "fault in", "at": 100.0}])
    others = [Alert("RedisAway", 99.0), Alert("OrdersLatencyBurning (lab)", 110.0)]
    run.record_alerts(
        [*others, Alert("TargetDown", 105.0), Alert("SagasInTimeBurning (lab)", 110.0)], ["SagasInTimeBurning (lab)"]
    )
    run.over, run.verdict = True, VerifyResult()
    run.record_alerts([*others, Alert("TargetDown", 105.0), Alert("LoadShed", 150.0)], [])
    assert (list(run.alerts), run.alerts_ended is None) == (["SagasInTimeBurning (lab)", "TargetDown"], True)
    run.record_alerts(others, [])
    assert run.alerts_ended


async def test_one_event_after_a_pause_is_a_low_rate() -> None:
    """The poll reads as many events as it may, but all except one are old."""
    ages = [0.1, *[600] * (lanes.MIN_EVENTS - 1)]
    rows = [(uuid4(), time.time() - age, 0, "order.placed.v1", uuid4(), True) for age in ages]

    async def ask(service: str, query: str, *_: object) -> list[Any]:
        return rows if (service, query) == ("order", lanes.EVENTS) else []

    found, started = await lanes.LanePoller(SimpleNamespace(ask=ask)).look()
    assert (found["order>payment"].rate, started.rate) == (0.1, 0.1)


@pytest.mark.parametrize("samples", ["0 1 1 0x200", "_ 1 1 stale"], ids=["a simulator's", "a pushed one"])
def test_the_time_of_a_past_fault_is_that_of_its_last_scrape(samples: str, tmp_path: Path) -> None:
    expected = {"expr": figures.FIGURES["fault_at"], "eval_time": "15m", "exp_samples": [{"value": 10}]}
    series = {"series": 'faults_active{fault="down"}', "values": samples}
    trial = {"interval": "5s", "input_series": [series], "promql_expr_test": [expected]}
    (tmp_path / "test.yml").write_text(json.dumps({"tests": [trial]}))
    subprocess.run(["promtool", "test", "rules", tmp_path / "test.yml"], check=True)


def test_every_drills_fault_can_be_read_from_the_journal() -> None:
    faults = [drill.fault for drill in drills().values()]
    written = [fault.model_dump(mode="json", serialize_as_any=True) for fault in faults]
    assert TypeAdapter(list[AnyFault]).validate_python(written) == faults


def test_every_drill_has_a_curve_that_prometheus_can_draw(stack: NativeStack) -> None:
    curves = {offer.name: offer.curve for offer in offers(stack) if offer.curve}
    assert curves.keys() == drills().keys()
    for curve in set(curves.values()):
        assert len(Prometheus(stack.url("prometheus")).at(curve, time.time())) <= 1


def test_every_rule_of_verify_has_its_words() -> None:
    def numbers(module: Any) -> set[int]:
        source = "".join(file.read_text() for file in Path(module.__file__).parent.glob("*.py"))
        code = re.sub(r"```python.*?```", "", source, flags=re.DOTALL)  # without the docstrings' examples
        return {int(number) for number in re.findall(r"\bResult\(\s*(\d+),", code)}

    assert numbers(checks) == rules.RULES.keys()
    assert numbers(checks) | numbers(invariants) == rules.RULES.keys() | RULES.keys()


@pytest.mark.parametrize(
    ("status", "check", "state"),
    [
        ("UP", "L7OK", "ready"),
        ("UP 1/2", "L4CON", "ready"),
        ("DOWN", "L4CON", "gone"),
        ("DOWN", "* L7TOUT", "silent"),
        ("DOWN", "L7STS", "waiting"),
        ("DOWN", "", "gone"),
    ],
)
def test_the_edge_tells_a_process_that_is_gone_from_one_that_does_not_answer(
    status: str, check: str, state: str
) -> None:
    text = f"{HEADER}order,order-1,{status},7,{check}\norder,order-2,MAINT (resolution),0,\norder,BACKEND,UP,0,\n"
    assert edge.instances(csv.DictReader(io.StringIO(text)), "order") == [Instance("order-1", state, 7)]  # type: ignore[arg-type]  # the cases' own


def test_it_does_not_run_in_production() -> None:
    environment = {**os.environ, "ENVIRONMENT": "production"}
    done = subprocess.run(
        [sys.executable, "-m", "quicksand.control_room"], env=environment, capture_output=True, text=True, check=False
    )
    assert done.returncode == 1
    assert "with ENVIRONMENT=development only" in done.stderr


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({}, 200),  # no browser
        ({"Origin": "http://{host}", "Sec-Fetch-Site": "same-origin"}, 200),
        ({"Origin": "http://127.0.0.1:1"}, 403),  # another port of this machine
        ({"Origin": "https://shop.example"}, 403),
        ({"Origin": "null"}, 403),
        ({"Sec-Fetch-Site": "cross-site"}, 403),
        ({"Sec-Fetch-Site": "same-site"}, 403),
        ({"Host": "shop.example"}, 421),  # a name that somebody lets lead here
        ({"Host": "127.0.0.1.shop.example", "Origin": "http://127.0.0.1.shop.example"}, 421),
    ],
)
async def test_only_its_own_page_may_use_it(
    stack: NativeStack, session: aiohttp.ClientSession, headers: dict[str, str], status: int
) -> None:
    host = stack.places["edge"]
    told = {name: value.format(host=host) for name, value in headers.items()}
    for url in (stack.url("edge"), stack.url("room")):
        own = {name: value.replace(host, url.removeprefix("http://")) for name, value in told.items()}
        async with session.put(f"{url}/room/visitors", json={"per_second": 0}, headers=own) as answer:
            assert answer.status == status


async def test_what_it_does_not_know_is_refused(stack: NativeStack, session: aiohttp.ClientSession) -> None:
    url = f"{stack.url('edge')}/room"
    for method, path, body, status in (
        ("PUT", "/visitors", {"per_second": 51}, 422),
        ("PUT", "/visitors", {"card": "tok_ok"}, 422),
        ("POST", "/drills/storm", None, 409),
        ("DELETE", "/drill", None, 409),
        ("GET", "/files/docs/reference/invariants.md", None, 200),
        ("GET", "/read/docs/reference/invariants.md", None, 200),
        ("GET", "/read/docs%2F..%2Fdocker-compose.yml", None, 404),
        ("GET", "/files/docs/nothing.md", None, 409),
        ("GET", "/files/infra/compose/secrets/patroni/api", None, 409),
        ("GET", "/files/docs%2F..%2Fdocker-compose.yml", None, 409),
        ("GET", "/orders/00000000-0000-7000-8000-000000000000", None, 409),
    ):
        async with session.request(method, url + path, json=body) as answer:
            assert answer.status == status, await answer.text()


def events_of(order: str, line: bytes) -> list[str]:
    """What a line of the stream shows of an order."""
    shown = json.loads(line.removeprefix(b"data: "))["seen"]["flow"]["subjects"] if line.strip() else []
    return [event[0] for each in shown if each["id"] == order for event in each["events"]]


async def test_an_order_is_seen_from_the_click_to_the_mail(stack: NativeStack, session: aiohttp.ClientSession) -> None:
    url = f"{stack.url('edge')}/room"
    async with session.get(f"{url}/stream") as stream:
        async with session.post(f"{url}/orders", json={"card": "pays"}) as answer:
            order = (await answer.json())["id"]
        events: list[str] = []
        while "notification.sent" not in events:
            events = events_of(order, await stream.content.readline()) or events
    assert events == ["order.placed", "payment.captured", "order.confirmed", "notification.sent"]
    async with session.get(f"{url}/orders/{order}") as answer:
        story = await answer.json()
    assert story["charge"]["status"] == "captured"
    assert [mail["status"] for mail in story["mails"]] == ["sent"]
    assert story["events"][0]["handled"]["payment"] is not None
    bars = {(step["lane"], bar["kind"]) for step in story["steps"] for bar in step["bars"]}
    assert bars >= {
        ("order", "commit"),
        *(("payment", kind) for kind in ("queue", "handler", "call")),
        ("provider", "call"),
    }

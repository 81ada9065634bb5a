"""A project's load script: what it may declare, what its session sends, and the defaults for what it leaves out."""

import json
import threading
from contextlib import closing, nullcontext
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import jwt
import pytest

from quicksand.base import keys
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.clients import retries
from quicksand.clients.tokens import Tokens
from quicksand.load import direct, probe, script
from quicksand.load.arrivals import Phase
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES, Gates, Profiles, capacity_for
from quicksand.load.record import Request, Saga
from quicksand.load.runs import new_directory
from quicksand.load.sagas import progress
from quicksand.load.session import Session
from quicksand.load.verdict import judge
from tools.load.kit import HOLDS, placed, plan, run

START = "POST /bookings"


class Hotel(BaseHTTPRequestHandler):
    """A booking is pending at the first read, and confirmed at the second."""

    def respond(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.seen.append((f"{self.command} {self.path}", self.headers))
        reads = sum(name.startswith("GET /bookings/") for name, _ in self.server.seen)
        body = json.dumps({"id": "a/1", "status": "confirmed" if reads > 1 else "pending"}).encode()
        shed = self.path == "/busy" and len(self.server.seen) < 3
        self.send_response(409 if self.path == "/full" else 429 if shed else 200)
        self.send_header("x-consistency-token", "t-1")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = respond  # noqa: N815  the library's names


@pytest.fixture
def hotel(tmp_path):
    (tmp_path / "key.json").write_text(json.dumps(keys.new_key()))
    with ThreadingHTTPServer(("127.0.0.1", 0), Hotel) as server:
        server.seen = []
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        edge = (f"http://127.0.0.1:{server.server_port}", Tokens(tmp_path / "key.json"))
        yield SimpleNamespace(seen=server.seen, edge=edge, plan=plan(tmp_path, run="run", starts=(START,)))
        server.shutdown()


def test_a_session_sends_keys_and_tokens_and_polls_until_the_condition_holds(hotel):
    with closing(direct.Direct(*hotel.edge)) as transport:
        user = Session(transport, hotel.plan, 7)
        booking = user.post("/bookings", {}).json["id"]
        user.command("/bookings", {})
        user.command("/bookings/{id}/cancel", id=booking)
        last = user.poll("/bookings/{id}", lambda found: found["status"] != "pending", id=booking)
    assert last.json["status"] == "confirmed"
    assert [(name, headers["Idempotency-Key"], headers["X-Consistency-Token"]) for name, headers in hotel.seen] == [
        (START, "run-7", None),
        (START, "run-7-1", "t-1"),
        ("POST /bookings/a%2F1/cancel", "run.7-2", "t-1"),
        *2 * [("GET /bookings/a%2F1", None, "t-1")],
    ]
    assert len(transport.exchanges) == 5


def test_a_session_sends_its_scope_claims_and_headers(hotel):
    with closing(direct.Direct(*hotel.edge)) as transport:
        user = Session(transport, hotel.plan, 7)
        for org in "ab":
            user.scope, user.claims["org"] = "book", org
            user.get("/slots")
        user.headers = {"authorization": None, "X-API-Key": "secret"}
        user.get("/slots")
    *people, program = (headers for _, headers in hotel.seen)
    tokens = [jwt.decode(each["Authorization"].split()[1], options={"verify_signature": False}) for each in people]
    assert [(token["scope"], token["org"]) for token in tokens] == [("book", "a"), ("book", "b")]
    assert (program["Authorization"], program["X-API-Key"]) == (None, "secret")


def test_two_users_of_a_visit_have_their_own_tokens_and_keys_and_see_each_others_writes(hotel):
    with closing(direct.Direct(*hotel.edge)) as transport:
        user = Session(transport, hotel.plan, 7)
        clerk = user.other("clerk", "approve")
        user.command("/bookings", {})
        clerk.command("/approvals", {})
        user.command("/approvals", {})
    sent = [headers for _, headers in hotel.seen]
    tokens = [jwt.decode(each["Authorization"].split()[1], options={"verify_signature": False}) for each in sent]
    assert [token["sub"] for token in tokens] == [user.name, "clerk", user.name]
    assert tokens[1]["scope"] == "approve"
    assert [each["Idempotency-Key"] for each in sent] == ["run-7", "run.7-1", "run.7-2"]
    assert sent[1]["X-Consistency-Token"] == "t-1"


def test_a_seed_repeats_a_users_choices_but_not_its_id(tmp_path):
    first = plan(tmp_path)
    users = [Session(None, each, 1) for each in (first, plan(tmp_path, run="again"), first.aside("calibration"))]
    one, again, aside = (user.random.random() for user in users)
    assert one == again != aside
    assert len({user.id for user in (*users, Session(None, first, 2))}) == 4


def test_a_hurried_visit_skips_think_time_and_ends_at_the_first_wait_after_its_start(hotel, monkeypatch):
    def visit(user):
        user.wait(3600)
        user.command("/bookings", {})
        user.wait(3600)
        user.get("/bookings")

    monkeypatch.setattr(direct, "script", lambda: script.Script(visit))
    with closing(direct.Direct(*hotel.edge)) as transport:
        assert direct.visit_without_think_time(transport, hotel.plan, 0).ok
    assert [name for name, _ in hotel.seen] == [START]


@pytest.fixture
def probe_of(hotel, monkeypatch):
    """Makes a probe of this visit. In its databases, the saga ends with the clerk's approval."""

    class Approved(nullcontext):
        async def __aenter__(self):
            return self

        async def rows(self, _):
            is_approved = any(name == "POST /approvals" for name, _ in hotel.seen)
            yield Saga(0.0, 1.0 if is_approved else None, "pending after booking.requested", "")

    def probe_of(visit):
        for module in (direct, probe):
            monkeypatch.setattr(module, "script", lambda: script.Script(visit))
        monkeypatch.setattr(probe, "Sagas", lambda *_: Approved())
        edge, tokens = hotel.edge
        return probe.Probe(SimpleNamespace(edge=edge, tokens=tokens, stack=None), None, hotel.plan)

    return probe_of


async def test_a_probe_plays_a_second_users_steps_and_stops_at_the_sagas_end(probe_of, hotel):
    def visit(user):
        user.wait(3600)
        user.command("/bookings", {})
        user.poll("/bookings/1", lambda found: found["status"] != "pending")
        user.other("clerk").post("/approvals")
        user.wait(3600)
        user.get("/bookings")

    assert await probe_of(visit).once(7200)
    assert hotel.seen[-1][0] == "POST /approvals"


async def test_a_failed_probe_says_where_its_saga_stopped(probe_of):
    def visit(user):
        user.command("/bookings", {})
        user.other("clerk").post("/full")

    failed = probe_of(visit)
    assert not await failed.once(3)
    assert sorted(failed.observed) == ["POST /full got 409", "the saga is pending after booking.requested"]


async def test_a_probe_reports_an_exception_of_a_later_step(probe_of):
    with pytest.raises(StackError, match="KeyError: 'clerk'"):
        await probe_of(lambda user: user.command("/bookings", {}).json["clerk"]).once(7200)


@pytest.mark.parametrize(
    ("work", "sentence"),
    [
        (lambda admin: admin.put("/full", {}), "/full responded 409"),
        (lambda admin: admin.get("/").json["rooms"], r"KeyError: 'rooms' \(loadtest/scenarios/journeys.py, line"),
    ],
)
def test_a_failing_set_up_is_one_sentence(hotel, work, sentence):
    work.__code__ = work.__code__.replace(co_filename=str(CHECKOUT / "loadtest/scenarios/journeys.py"))
    with pytest.raises(StackError, match=sentence):
        direct.as_admin(*hotel.edge, hotel.plan, work)


async def asynchronous(_):
    pass


@pytest.mark.parametrize(
    ("parts", "sentence"),
    [
        ({}, "has no visit: write def visit"),
        ({"visit": asynchronous}, "visit is async"),
        ({"visit": print, "set_up": 1}, "set_up must be a function"),
        ({"visit": print, "START": "/bookings"}, "START cannot be '/bookings'"),
        ({"visit": print, "ENDS": [int]}, "ENDS cannot be"),
        ({"visit": print, "ENDS": "a.b", "SUCCESSFUL_END": "a.c"}, "SUCCESSFUL_END a.c is none of the ENDS"),
    ],
)
def test_a_wrong_script_is_one_sentence(parts, sentence):
    with pytest.raises(StackError, match=sentence):
        script.of_module(SimpleNamespace(**parts))


def test_without_a_script_the_idempotent_routes_that_accept_an_empty_body_are_loaded(tmp_path):
    with pytest.raises(StackError, match=r"write loadtest/shop/journeys\.py"):
        script.of_openapi(script.OPENAPI)  # an order needs items
    document = json.loads(script.OPENAPI.read_text())
    del document["components"]["schemas"]["PlaceOrder"]["required"]
    (tmp_path / "openapi.json").write_text(json.dumps(document))
    assert script.of_openapi(tmp_path / "openapi.json").starts == ("POST /orders",)


def test_a_projects_profiles_add_to_the_kits_and_replace_them(tmp_path):
    (tmp_path / "own.yml").write_text("{soak: {what: a, phases: [[1, 1]]}, mine: {what: b, phases: [[1, 2]]}}")
    profiles = Profiles(PROFILES._files[0], tmp_path / "own.yml", tmp_path / "missing.yml")
    assert list(profiles) == ["smoke", "steady", "ramp", "surge", "soak", "mine"]
    assert (profiles["soak"].what, profiles["surge"].options) == ("a", {})
    assert PROFILES["surge"].options["shelf"]["on_sale"]


def test_the_plan_of_a_released_run_opens():
    profile = {"name": "skew", "what": "", "phases": [[5, 9]], "mix": {"browses_per_order": 3}, "shelf": {"hot": 1}}
    stored = {"run": "r", "profile": profile, "directory": "/r", "stack": "s", "seed": "1", "skus": ["load-0"]}
    found = Plan.model_validate_json(json.dumps(stored))
    assert (found.visits, found.starts, found.options.shelf.hot) == (((20, 9),), ("POST /orders",), 1)


def test_results_follow_the_scripts_start(tmp_path):
    requests = [placed(n / 10, status=201)._replace(name=START) for n in range(100)]
    reads = [Request(1, name, 404, 0.1, 0.1, 1) for name in ("GET /bookings/{key}", "GET /bookings/{id}/guests")]
    found = run(tmp_path / "hotel", requests + reads, starts=(START,))
    assert (found["accepted_orders_per_second"], found["lost_reads"]) == (10, 1)
    assert "orders-latency" not in found["late"]
    assert "must name an @idempotent route" in found["verdict"]["doubts"][0]  # the kit writes no saga for 201
    assert "see START" in run(tmp_path / "other", requests)["verdict"]["doubts"][0]


def test_an_exception_of_the_script_makes_the_run_invalid(tmp_path):
    found = run(tmp_path / "run", [placed(1.0)]) | {"script_error": "the load script raised KeyError"}
    assert judge(Gates(), found, HOLDS).doubts == ["the load script raised KeyError"]


EVENTS = [(3.0, "booking.confirmed.v1"), (1.0, "booking.requested.v1")]


@pytest.mark.parametrize(
    ("events", "steps", "ends", "expected"),
    [
        (EVENTS, [1, 3, 4], (), (4, 4, "booking.confirmed")),
        (EVENTS, [1, 3, None], (), (None, None, "pending after booking.confirmed")),
        (EVENTS, [1, 3, None], ("booking.confirmed",), (3, None, "booking.confirmed")),
        (EVENTS, [1, 3, 4], ("booking.confirmed.v1",), (3, 4, "booking.confirmed")),
        (EVENTS[1:], [1, 2], ("booking.confirmed",), (None, None, "pending after booking.requested")),
        ([], [], (), (1, 1, "no event")),
    ],
)
def test_a_saga_ends_with_a_named_event_or_when_all_is_handled(events, steps, ends, expected):
    assert progress(1.0, events, steps, ends)[1:] == expected


def test_a_set_up_retries_what_is_shed_with_the_same_key(hotel, monkeypatch):
    monkeypatch.setattr(retries, "FIRST_BACKOFF_SECONDS", 0.001)
    status, exchanges = direct.as_admin(*hotel.edge, hotel.plan, lambda admin: admin.post("/busy", {}).status)
    assert (status, len(exchanges), len(hotel.seen)) == (200, 1, 3)
    assert len({headers["Idempotency-Key"] for _, headers in hotel.seen}) == 1


def test_a_rate_is_that_of_the_first_phase_with_load():
    assert capacity_for(SimpleNamespace(phases=[Phase(0, 10), Phase(0.5, 10)]), 20) == 40


@pytest.mark.parametrize("profile", ["black_friday", "a-profile-with-a-rather-long-name"])
def test_any_profile_gives_a_valid_name_for_its_run(profile):
    assert profile[:5] in new_directory(None, profile).name

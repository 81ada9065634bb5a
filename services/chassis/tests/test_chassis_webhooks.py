"""Webhooks over HTTP, on Postgres: an authentic delivery takes effect once, and no other request changes anything."""

import asyncio
import base64
import hmac
import json
import subprocess
import sys
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import aiohttp
import pytest
import structlog
from chassis_kit import REFUSED, Sql, eventually, make
from chassis_shop import served
from fastapi import APIRouter, HTTPException, Request
from prometheus_client import REGISTRY
from pydantic import SecretStr
from sqlalchemy import event, text

from chassis.data import Database, DatabaseSettings, DomainError, Transaction
from chassis.data.ids import uuid7
from chassis.http.admission import Admission
from chassis.http.failures import CONSECUTIVE
from chassis.http.middleware import MAX_BODY_BYTES
from chassis.http.part import create_api
from chassis.runtime import CheckedSettings, Shared
from chassis.runtime.health import Health
from chassis.schema.days import rotate_days
from chassis.schema.tables import INBOX_RETENTION_DAYS, OUTBOX_RETENTION_DAYS
from chassis.webhooks import Delivery, StandardSender, WebhookSettings, inbox, route, sign, webhook_router
from quicksand.clients import sagas
from quicksand.verify import messages, snapshot

SECRET, OTHER = "whsec_" + "QUJD" * 8, "whsec_" + "REVG" * 8
NOTE = text("INSERT INTO notes (subject, word) VALUES (:subject, :word)")
WRITTEN = """
    SELECT (SELECT count(*) FROM notes), (SELECT count(*) FROM outbox),
           (SELECT count(*) FROM inbox WHERE source = 'webhook:courier')
"""
WAITING = """
    SELECT count(*) = $1 FROM pg_locks WHERE NOT granted AND pid IN (
        SELECT pid FROM pg_locks JOIN pg_database ON pg_database.oid = database WHERE datname = current_database())
"""
Act = Callable[[Transaction], Awaitable[object]]


class Courier(StandardSender):
    name = "courier"

    def read(self, headers: Mapping[str, str], body: bytes) -> Delivery | None:
        sent = json.loads(body)
        if sent["type"] == "foreign":
            return None
        created = datetime.fromisoformat(sent["timestamp"]) if sent["timestamp"] else datetime.now(UTC)
        return Delivery(headers["webhook-id"], created, sent["type"], UUID(sent["data"]["id"]), sent["data"])


def body_of(word: str = "arrived", *, subject: UUID | None = None, days_ago: float = 0, **members: object) -> bytes:
    created = (datetime.now(UTC) - timedelta(days=days_ago)).isoformat()
    data = {"id": str(subject or uuid7()), "word": word}
    return json.dumps({"type": "parcel.moved", "timestamp": created, "data": data, **members}).encode()


def signed(body: bytes, id_: str = "msg_1", *, secret: str = SECRET, age: float = 0) -> dict[str, str]:
    return sign(secret, id_, time.time() - age, body)


def counted(result: str) -> float:
    return REGISTRY.get_sample_value("webhooks_total", {"sender": "courier", "result": result}) or 0


@dataclass
class Site:
    """A service with a webhook route. Its handler writes a note and an event, then does the next of `acts`."""

    database: Database
    sql: Sql
    stack: AsyncExitStack
    acts: list[Act] = field(default_factory=list)
    checkouts: int = 0

    async def serve(self, settings: WebhookSettings | None = None, **changes: Any) -> None:
        settings = settings or WebhookSettings(**{"secret": SECRET, **changes})
        shared, self.health, other = Shared(), Health("127.0.0.1", 0), APIRouter()
        for each in (self.database, self.health, Admission()):
            shared.put(each)
        other.add_api_route("/other", self._other, methods=["POST"])
        api = create_api(shared, [other, webhook_router("/hooks", settings, Courier(), self._handle)])
        self.port = await self.stack.enter_async_context(served(api))
        self.http = await self.stack.enter_async_context(aiohttp.ClientSession(f"http://127.0.0.1:{self.port}"))

    async def post(self, body: Any, headers: Mapping[str, str] | None = None, path: str = "/hooks") -> tuple[int, str]:
        """The status, with the result or the problem's detail."""
        async with self.http.post(path, data=body, headers=signed(body) if headers is None else headers) as response:
            found = await response.json(content_type=None)
            return response.status, found.get("result") or found["detail"]

    async def raw(self, head: str, body: bytes = b"") -> int:
        """The status for a request that is never completed."""
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write(f"POST /hooks HTTP/1.1\r\nHost: here\r\n{head}\r\n\r\n".encode() + body)
        line = await reader.readline()
        writer.close()
        return int(line.split()[1])

    async def written(self) -> int:
        """How many deliveries took effect. Each has all of its rows."""
        [count] = set(await self.sql.fetchrow(WRITTEN) or ())
        return int(count)

    async def waits(self, count: int) -> None:
        await eventually(lambda: self.sql.fetchval(WAITING, count))

    def count_checkout(self, *_: object) -> None:
        self.checkouts += 1

    async def _handle(self, delivery: Delivery, transaction: Transaction) -> None:
        await transaction.execute(NOTE, {"subject": delivery.subject, "word": delivery.data["word"]})
        make(transaction, delivery.data["word"])
        if self.acts:
            await self.acts.pop(0)(transaction)

    async def _other(self, request: Request) -> dict[str, str]:
        await request.body()
        await self.database.fetch(text("SELECT 1"), pool="api")
        return {"result": "served"}


@pytest.fixture
async def site(lone_settings: DatabaseSettings, lone_sql: Sql) -> AsyncIterator[Site]:
    database = Database(lone_settings.model_copy(update={"pool_size": route.CONCURRENCY + 1}))
    async with AsyncExitStack() as stack:
        stack.push_async_callback(database.close)
        site = Site(database, lone_sql, stack)
        for engine in database.engines.values():
            event.listen(engine.sync_engine, "checkout", site.count_checkout)
        await site.serve()
        yield site


@pytest.fixture
async def secured(site: Site, lone_settings: DatabaseSettings) -> AsyncIterator[None]:
    """Serves with a role to which the policy of the table `parcels` applies."""
    await site.sql.execute("""
        CREATE ROLE webhooks_app LOGIN PASSWORD 'test'; GRANT pg_read_all_data, pg_write_all_data TO webhooks_app;
        CREATE TABLE parcels AS SELECT text 'acme' AS tenant; ALTER TABLE parcels ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON parcels USING (tenant = current_setting('app.tenant', true))
    """)
    site.database = Database(lone_settings.model_copy(update={"user": "webhooks_app", "password": SecretStr("test")}))
    await site.serve()
    yield
    await site.database.close()
    await site.sql.execute("DROP TABLE parcels; DROP ROLE webhooks_app")


@pytest.mark.usefixtures("secured")
async def test_a_delivery_is_not_handled_without_the_tenant_that_a_policy_needs(site: Site) -> None:
    tenants = iter(["", "acme"])

    async def read_parcels(transaction: Transaction) -> None:
        await transaction.execute(text("SELECT set_config('app.tenant', :tenant, true)"), {"tenant": next(tenants)})
        await transaction.execute(text("TABLE parcels"))

    site.acts += [read_parcels, read_parcels]
    body = body_of()
    assert ((await site.post(body))[0], await site.written()) == (500, 0)
    assert await site.post(body) == (200, "handled")


def test_the_signature_is_that_of_the_specifications_test_vector() -> None:
    secret, id_ = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_p5jXN8AQM9LWM0D4loKWxJek"
    assert sign(secret, id_, 1614265330, b'{"test": 2432232314}') == {
        "webhook-id": id_,
        "webhook-timestamp": "1614265330",
        "webhook-signature": "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
    }


async def test_a_delivery_takes_effect_once_however_often_it_is_replayed(site: Site) -> None:
    subject, before = uuid7(), (counted("handled"), counted("duplicate"))
    body = body_of(subject=subject)
    headers = signed(body, age=200)
    assert await site.post(body, headers) == (200, "handled")
    assert await site.post(body, headers) == (200, "duplicate")
    assert await site.post(body, signed(body, age=-200)) == (200, "duplicate")
    assert await site.written() == 1
    [row] = await site.sql.fetch("SELECT id, source, type, subject, seen FROM inbox WHERE subject = $1", subject)
    assert (row["id"].version, *row[1:]) == (7, "webhook:courier", "parcel.moved", subject, 3)
    assert (counted("handled"), counted("duplicate")) == (before[0] + 1, before[1] + 2)
    assert await site.post(body, signed(body, "msg_2")) == (200, "handled")
    assert site.checkouts == 4 * 2  # the transaction, and the search for an earlier attempt


async def test_a_redelivery_is_recognized_although_its_time_is_that_of_the_attempt(site: Site) -> None:
    subject = uuid7()
    body, other = (body_of(word, subject=subject, timestamp=None) for word in ("sent", "arrived"))
    assert [(await site.post(each))[1] for each in (body, body, other)] == ["handled", "duplicate", "handled"]
    assert await site.post(body, signed(body, "msg_2")) == (200, "handled")
    assert await site.written() == 3


async def test_the_search_for_the_first_attempt_reads_no_other_webhook_of_the_subject(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    subject, fetch, plans = uuid7(), site.database.upkeep.fetch, []
    await site.sql.execute(
        """INSERT INTO inbox (id, source, type, subject, sequence)
           SELECT gen_random_uuid(), 'webhook:other', '', $1, n FROM generate_series(1, 5000) AS n""",
        subject,
    )

    async def explained(statement: Any, values: Any, **options: Any) -> Any:
        plans.extend(await fetch(text(f"EXPLAIN ANALYZE {statement.text}"), values))
        return await fetch(statement, values, **options)

    monkeypatch.setattr(site.database.upkeep, "fetch", explained)
    body = body_of(subject=subject, timestamp=None)
    assert [(await site.post(body))[1] for _ in range(2)] == ["handled", "duplicate"]
    assert plans
    assert [line for [line] in plans if "Rows Removed" in line and int(line.split()[-1]) > 2] == []


@pytest.mark.parametrize("serializable", [False, True])
async def test_such_a_redelivery_waits_for_the_first_attempt_on_another_instance(
    lone_settings: DatabaseSettings, lone_sql: Sql, *, serializable: bool
) -> None:
    async with AsyncExitStack() as stack:
        sites = [
            Site(Database(lone_settings.model_copy(update={"serializable": serializable})), lone_sql, stack)
            for _ in range(2)
        ]
        for each in sites:
            stack.push_async_callback(each.database.close)
            await each.serve()
        body, posts = body_of(timestamp=None), []

        async def redeliver(_: Transaction) -> None:
            posts.append(asyncio.create_task(sites[1].post(body)))
            await sites[0].waits(1)

        sites[0].acts.append(redeliver)
        assert [await sites[0].post(body), await posts[0]] == [(200, "handled"), (200, "duplicate")]
        assert await sites[0].written() == 1


async def test_the_tools_tell_a_webhook_from_an_event(site: Site) -> None:
    subject = uuid7()
    await site.post(body_of(subject=subject))
    assert await site.sql.fetch(snapshot.RECEIVED, subject, subject, UUID(int=0), []) == []
    assert [row["webhook"] for row in await site.sql.fetch(sagas.DELIVERIES, [subject], sagas.FIRST_ID)] == [True]
    for number, word in enumerate("abba"):
        body = body_of(word, subject=subject, timestamp=None)
        assert await site.post(body, signed(body, f"id_{number}")) == (200, "handled")
    assert await site.sql.fetch(messages.BACKWARD) == []


def test_a_simulator_signs_without_the_libraries_of_a_service() -> None:
    code = "import sys; from chassis.webhooks import sign; sys.exit(bool({'fastapi', 'sqlalchemy'} & {*sys.modules}))"
    subprocess.run([sys.executable, "-c", code], check=True)


def test_the_inbox_id_depends_on_the_sender_and_not_on_the_time_zone() -> None:
    now = datetime.now(UTC).replace(microsecond=0)
    here, there = (
        Delivery("1", created, "a", uuid4(), {}) for created in (now, now.astimezone(timezone(timedelta(hours=9))))
    )
    assert inbox.id_of("one", here) == inbox.id_of("one", there) != inbox.id_of("two", here)
    assert inbox.id_of("one", here).int >> 80 == now.timestamp() * 1000


async def test_a_forged_or_stale_request_gets_no_database_connection(site: Site) -> None:
    body, before = body_of(), counted("unverified")
    good = signed(body)
    mismatch = [
        signed(body, secret=OTHER),
        signed(body + b" "),
        good | {"webhook-id": "msg_2"},
        good | {"webhook-timestamp": str(int(good["webhook-timestamp"]) + 1)},
        *(good | {"webhook-signature": text} for text in ("v1,", "v1", ",", "v1,é", good["webhook-signature"][:-2])),
        good | {"webhook-signature": good["webhook-signature"].replace("v1,", "v1a,")},
    ]
    cases = [
        *((headers, "no signature matches") for headers in mismatch),
        *(({name: good[name] for name in good if name != gone}, f"{gone}: this header is missing") for gone in good),
        *((good | {"webhook-timestamp": text}, "Unix time") for text in ("nan", "-1", "1e9", "²", "9" * 5000)),
        (signed(body, age=400), "in the past, and the tolerance is 300 s"),
        (signed(body, age=-400), "in the future"),
    ]
    for headers, reason in cases:
        status, detail = await site.post(body, headers)
        assert (status, reason in detail) == (403, True), (headers, detail)
    assert (site.checkouts, await site.written(), counted("unverified")) == (0, 0, before + len(cases))


async def test_without_a_usable_secret_everything_is_rejected(site: Site) -> None:
    body = body_of()
    digest = base64.b64encode(hmac.digest(b"", f"1.{(now := int(time.time()))}.".encode() + body, "sha256")).decode()
    empty_key = {"webhook-id": "1", "webhook-timestamp": str(now), "webhook-signature": f"v1,{digest}"}
    for secret, reason in {
        "": "set QS_WEBHOOK_SECRET",
        " ": "set QS_",
        "whsec_": "empty",
        "whsec_?!": "base64",
    }.items():
        await site.serve(secret=secret)
        status, detail = await site.post(body, empty_key)
        assert (status, reason in detail) == (403, True), detail
    assert site.checkouts == 0


async def test_both_secrets_are_accepted_during_a_rotation(site: Site) -> None:
    await site.serve(secret=OTHER, previous_secret=SECRET)
    body = body_of()
    assert await site.post(body, signed(body, secret=SECRET)) == (200, "handled")
    assert await site.post(body, signed(body, secret=OTHER)) == (200, "duplicate")
    unknown, known = signed(body, secret="unknown"), signed(body)
    assert (await site.post(body, unknown))[0] == 403
    known["webhook-signature"] = f"v1a,AAAA {unknown['webhook-signature']} {known['webhook-signature']}"
    assert await site.post(body, known) == (200, "duplicate")


async def test_a_secret_file_is_rotated_and_revoked_without_a_restart(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Settings(CheckedSettings):
        webhook: WebhookSettings = WebhookSettings()

    file, body = tmp_path / "webhook_secret", body_of()
    file.write_text(SECRET)
    monkeypatch.setenv("QS_SECRETS_DIR", str(tmp_path))
    await site.serve(Settings.load().webhook)
    steps = {SECRET: [200, 403], f"{OTHER}\n\n{SECRET}\n": [200, 200], "": [403, 403], OTHER: [403, 200]}
    for content, statuses in steps.items():
        file.write_text(content)
        assert [(await site.post(body, signed(body, secret=each)))[0] for each in (SECRET, OTHER)] == statuses
    file.unlink()
    assert (await site.post(body, signed(body, secret=OTHER)))[0] == 403


@pytest.mark.parametrize("limit", [1000, 3 * MAX_BODY_BYTES])
async def test_the_size_limit_is_the_routes_own(site: Site, limit: int) -> None:
    await site.serve(max_bytes=limit)
    before = counted("oversized")
    too_long = body_of().ljust(limit + 1)
    assert await site.post(too_long) == (413, f"a webhook's body may have at most {limit} bytes")
    assert await site.raw(f"Content-Length: {limit + 1}") == 413
    assert await site.raw("Transfer-Encoding: chunked", b"%x\r\n%b\r\n" % (limit + 1, too_long)) == 413
    assert (site.checkouts, counted("oversized")) == (0, before + 3)
    body = body_of().ljust(limit)

    async def chunks() -> AsyncIterator[bytes]:
        for start in range(0, limit, 500):
            yield body[start : start + 500]

    assert await site.post(chunks(), signed(body)) == (200, "handled")
    assert await site.post(body, path="/hooks/") == (200, "duplicate")
    assert (await site.post(b" " * 2000, path="/other"))[0] == 200
    assert (await site.post(b" " * (MAX_BODY_BYTES + 1), path="/other"))[0] == 413


async def test_a_body_that_stalls_times_out(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(route, "BODY_SECONDS", 0.05)
    assert await site.raw("Content-Length: 100", b"{") == 408


async def test_a_signed_body_that_is_malformed_or_foreign_changes_nothing(site: Site) -> None:
    cases = {
        b"": "Expecting value",
        b"\xff\xfe\xfd": "decode",
        b"[]": "indices",
        b"[" * 60_000: "cannot be accepted",
        b"{}": "it lacks 'type'",
        body_of(type=7): "its type must be",
        body_of(timestamp="2020-01-01T00:00:00"): "no time zone",
        body_of(timestamp="0001-01-01T00:00:00+23:00"): "29 days",
        body_of(data={"id": "mine"}): "UUID",
        body_of(data={"id": 7}): "int",
        body_of(days_ago=29.01): "duplicates are recognized for 29 days only",
        body_of(days_ago=-1.01): "in the future",
    }
    for body, reason in cases.items():
        status, detail = await site.post(body)
        assert (status, reason in detail) == (400, True), detail
    assert await site.post(body_of(type="foreign")) == (200, "ignored")
    assert site.checkouts == 0


async def test_text_that_no_column_can_hold_is_no_failure(site: Site) -> None:
    assert await site.post(body_of(type="a\x00\ud800")) == (200, "handled")


async def test_the_oldest_accepted_delivery_is_still_recognized_after_maintenance(site: Site) -> None:
    body = body_of(days_ago=28.99)
    assert await site.post(body) == (200, "handled")
    await rotate_days(site.database, outbox=OUTBOX_RETENTION_DAYS, inbox=INBOX_RETENTION_DAYS)
    assert await site.post(body) == (200, "duplicate")


@pytest.mark.parametrize("first_fails", [False, True])
async def test_concurrent_duplicates_at_two_instances_take_effect_once(site: Site, *, first_fails: bool) -> None:
    body, entered, release = body_of(), asyncio.Event(), asyncio.Event()

    async def hold(_: Transaction) -> None:
        entered.set()
        await release.wait()
        assert not first_fails

    site.acts = [hold]
    first = asyncio.create_task(site.post(body))
    await entered.wait()
    await site.serve()
    others = asyncio.gather(*(site.post(body) for _ in range(10)))
    await site.waits(1)
    release.set()
    assert (await first)[0] == (500 if first_fails else 200)
    assert Counter(result for _, result in await others) == Counter(handled=first_fails, duplicate=10 - first_fails)
    assert await site.written() == 1


async def test_the_response_waits_for_the_commit(site: Site) -> None:
    async with site.sql.transaction():
        await site.sql.execute("SELECT pg_advisory_xact_lock(7)")
        response = asyncio.create_task(site.post(body_of("held")))
        await site.waits(1)
        assert await site.post(b"", path="/other") == (200, "served")
        assert not response.done()
    assert await response == (200, "handled")
    assert await site.written() == 1


@pytest.mark.parametrize(
    "statement",
    ["SELECT pg_terminate_backend(pg_backend_pid())", "DO $$ BEGIN RAISE serialization_failure; END $$"],
    ids=["lost connection", "conflict"],
)
async def test_the_transaction_is_retried_after_a_transient_error(site: Site, statement: str) -> None:
    site.acts = [lambda transaction: transaction.execute(text(statement))]
    assert await site.post(body_of()) == (200, "handled")
    assert (site.acts, await site.written()) == ([], 1)


@pytest.mark.parametrize(
    ("error", "status"),
    [(ValueError("bug"), 500), (DomainError("not yet"), 500), (HTTPException(404), 500), (OSError("down"), 503)],
    ids=repr,
)
async def test_a_failed_delivery_leaves_nothing_and_its_retry_is_handled(
    site: Site, error: Exception, status: int
) -> None:
    async def fail(_: Transaction) -> None:
        raise error

    site.acts, body, before = [fail], body_of(), counted("failed")
    assert (await site.post(body))[0] == status
    assert (await site.written(), counted("failed")) == (0, before + 1)
    assert await site.post(body) == (200, "handled")


async def test_one_bad_subject_does_not_eject_the_instance_but_many_do(site: Site) -> None:
    def failing() -> float | None:
        return REGISTRY.get_sample_value("http_route_failing", {"route": "/hooks", "method": "POST"})

    body = body_of(REFUSED)
    with structlog.testing.capture_logs():
        for number in range(2 * CONSECUTIVE):
            assert (await site.post(body, signed(body, f"msg_{number}")))[0] == 500
        assert not failing()
        for _ in range(CONSECUTIVE):
            assert (await site.post(body_of(REFUSED)))[0] == 500
    assert failing()


async def test_stalled_deliveries_leave_connections_for_other_requests(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(route, "HANDLE_SECONDS", 120)
    monkeypatch.setattr(route.Slots, "slice_seconds", 120)
    async with site.sql.transaction():
        await site.sql.execute("SELECT pg_advisory_xact_lock(7)")
        body = body_of("held")
        duplicates = asyncio.gather(*(site.post(body) for _ in range(10)))
        await site.waits(1)
        assert await site.post(body_of()) == (200, "handled")
        bodies = [body_of("held") for _ in range(10)]
        others = asyncio.gather(*(site.post(each, signed(each, str(uuid4()))) for each in bodies))
        await site.waits(route.CONCURRENCY)
        assert await site.post(b"", path="/other") == (200, "served")
    assert {status for status, _ in [*await duplicates, *await others]} == {200}
    assert await site.written() == 12


async def test_a_handler_that_hangs_is_cancelled(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.acts, body = [lambda _: asyncio.Event().wait()], body_of()
    with monkeypatch.context() as patch:
        patch.setattr(route, "HANDLE_SECONDS", 0.5)
        assert (await site.post(body))[0] == 503
    site.acts = []
    assert await site.written() == 0
    assert await site.post(body) == (200, "handled")


async def test_if_all_deliveries_are_slow_the_oldest_complete_and_no_slot_is_lost() -> None:
    slots, go_on = route.Slots(2), asyncio.Event()
    slots.slice_seconds = 0.001

    async def deliver() -> None:
        async with slots.slot(uuid7()):
            await go_on.wait()

    for _ in range(2):
        go_on.clear()
        oldest, preempted, last, cancelled, newest = (asyncio.create_task(deliver()) for _ in range(5))
        await asyncio.sleep(0)
        cancelled.cancel()
        errors = await asyncio.gather(preempted, newest, return_exceptions=True)
        assert [type(error) for error in errors] == [TimeoutError] * 2
        go_on.set()
        await asyncio.gather(oldest, last)

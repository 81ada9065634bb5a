"""The daily settlement, against the real provider: every difference is found, once, whatever became of earlier runs."""

import os
import subprocess
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager
from datetime import UTC, date, datetime, time, timedelta
from functools import partial
from pathlib import Path
from typing import Any
from uuid import UUID

import aiohttp
import pytest
from aiohttp import web
from prometheus_client import REGISTRY
from sqlalchemy import text

from chassis.data import Database
from chassis.effects import RetryableError
from chassis.testing import uuid7
from chassis.testing.databases import as_owner, settings_at
from provider.testing import RunningProvider
from quicksand_payment.commands.settle import report
from quicksand_payment.gateways.interface import Charge, LedgerEntry, RejectedError
from quicksand_payment.gateways.simulator import Provider
from quicksand_payment.models import Settlement
from quicksand_payment.settlement import books
from quicksand_payment.settlement.books import Books, BusyError, Entries, alone, settle
from quicksand_payment.settlement.daily import settle_next
from simulator.testing import free_port

CENTS = 1250
ADD = text("""
    INSERT INTO payments (id, partition, version, status, customer, amount_cents, currency, email)
    VALUES (:id, 0, 1, 'pending', 'c', :cents, 'EUR', 'e')
""")
MOVE = text("UPDATE payments SET status = :status WHERE id = :id")


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningProvider]:
    with RunningProvider(tmp_path_factory.mktemp("provider")) as running:
        yield running


@pytest.fixture
async def provider(running: RunningProvider) -> AsyncIterator[Provider]:
    async with Provider(running.url, 8) as provider:
        yield provider


@pytest.fixture
def today() -> date:
    return datetime.now(UTC).date()


async def book(database: Database, *statuses: str, id_: UUID | None = None, cents: int = CENTS) -> UUID:
    """A payment that went through these."""
    id_ = id_ or uuid7()
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(ADD, {"id": id_, "cents": cents})
    for status in statuses:
        async with database.transaction("maintenance") as transaction:
            await transaction.execute(MOVE, {"id": id_, "status": status})
    return id_


async def charge(provider: Provider, id_: UUID, cents: int = CENTS) -> None:
    body = {"amount_cents": cents, "currency": "EUR", "payment_token": "tok_ok"}
    assert (await provider.charge(id_, body)).status == "captured"


def found(settlement: Settlement, *ids: UUID) -> dict[UUID, set[tuple[str, str]]]:
    """The differences about these payments."""
    about: dict[UUID, set[tuple[str, str]]] = {id_: set() for id_ in ids}
    for each in settlement.differences:
        if each["key"] in map(str, ids):
            about[UUID(each["key"])].add((each["kind"], each["what"]))
    return about


def total(settlement: Settlement, book: str, kind: str) -> tuple[int, int]:
    for each in settlement.totals:
        if (each["book"], each["kind"]) == (book, kind):
            return each["count"], each["cents"]
    return 0, 0


async def test_a_hold_counts_only_with_what_was_captured(database: Database, provider: Provider, today: date) -> None:
    captured = await book(database, "authorized", "captured", cents=900)
    held, by_hand = await book(database, "authorized"), await book(database, "authorized")
    for id_ in (captured, held, by_hand):
        await provider.hold(id_, {"amount_cents": CENTS, "currency": "EUR", "payment_token": "tok_ok"})
    await provider.capture(captured, None, 900)
    await provider.capture(by_hand, None, CENTS)

    differences = found(await settle(database, provider, today), captured, held, by_hand)

    assert differences == {captured: set(), held: set(), by_hand: {("capture", "missing here")}}


async def test_a_hold_that_nothing_follows_differs_before_it_is_captured(
    database: Database, provider: Provider, today: date, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Stripe lists a capture on the day of its hold, which is settled by then."""
    lost, ended = uuid7(), await book(database, "voided")
    held, just_released = await book(database, "authorized"), await book(database, "voided")
    ids, at = (lost, ended, held, just_released), datetime.now(UTC)
    for id_ in ids:
        await provider.hold(id_, {"amount_cents": CENTS, "currency": "EUR", "payment_token": "tok_ok"})
    await provider.void(just_released)

    async def pages(_: date) -> AsyncIterator[list[LedgerEntry]]:
        yield [LedgerEntry(key=str(id_), kind="open", amount_cents=CENTS, currency="EUR", at=at) for id_ in ids]

    monkeypatch.setattr(provider, "pages", pages)
    differences, missing = found(await settle(database, provider, today), *ids), {("capture", "missing here")}
    assert differences == {lost: missing, ended: missing, held: set(), just_released: set()}


async def test_books_that_agree_have_no_difference(database: Database, provider: Provider, today: date) -> None:
    before = await settle(database, provider, today)
    captured = await book(database, "captured")
    await charge(provider, captured)
    refunded = await book(database, "captured", "refunding", "refunded")
    await charge(provider, refunded)
    await provider.refund(refunded)
    declined = await book(database, "declined")
    voided = await book(database, "voiding", "voided")  # the charge's answer was lost, the void gave it back
    await charge(provider, voided)
    await provider.void(voided)

    after = await settle(database, provider, today)

    assert set(map(len, found(after, captured, refunded, declined, voided).values())) == {0}
    for kind, ours, theirs in (("capture", 2, 3), ("refund", 1, 2)):
        for book_, count in (("ours", ours), ("theirs", theirs)):
            was, now = total(before, book_, kind), total(after, book_, kind)
            assert (now[0] - was[0], now[1] - was[1]) == (count, count * CENTS)


async def test_every_difference_is_named(database: Database, provider: Provider, today: date) -> None:
    never_charged = await book(database, "captured")
    never_refunded = await book(database, "captured", "refunding", "refunded")
    await charge(provider, never_refunded)
    not_heard_of = await book(database)
    await charge(provider, not_heard_of)
    still_taken = await book(database, "voiding", "voided")
    await charge(provider, still_taken)
    other_amount = await book(database, "captured", cents=CENTS - 1)
    await charge(provider, other_amount)
    unknown = uuid7()
    await charge(provider, unknown)
    await provider.refund(unknown)

    settlement = await settle(database, provider, today)

    assert found(settlement, never_charged, never_refunded, not_heard_of, still_taken, other_amount, unknown) == {
        never_charged: {("capture", "missing there")},
        never_refunded: {("refund", "missing there")},
        not_heard_of: {("capture", "missing here")},
        still_taken: {("capture", "missing here")},
        other_amount: {("capture", "other amount")},
        unknown: {("capture", "missing here"), ("refund", "missing here")},
    }
    lines = report(settlement)
    assert any(str(other_amount) in line and "ours 12.49 EUR, theirs 12.50 EUR" in line for line in lines)
    assert lines[-1].endswith(f"{len(settlement.differences)} differences")


@pytest.mark.parametrize("ours_first", [True, False])
@pytest.mark.parametrize("page_size", [1, 8])
async def test_several_ledger_entries_of_one_payment_count_by_their_sum(
    database: Database,
    provider: Provider,
    today: date,
    monkeypatch: pytest.MonkeyPatch,
    page_size: int,
    *,
    ours_first: bool,
) -> None:
    at = datetime.now(UTC)
    charged_twice = await book(database, "captured")
    refunded_in_parts = await book(database, "captured", "refunding", "refunded")
    refunded_twice = await book(database, "captured", "refunding", "refunded")
    at = datetime.now(UTC) if ours_first else at
    moves = [(charged_twice, "capture", CENTS)] * 2 + [(refunded_in_parts, "capture", CENTS)]
    moves += [(refunded_in_parts, "refund", 50), (refunded_in_parts, "refund", CENTS - 50)]
    moves += [(refunded_twice, kind, CENTS) for kind in ("capture", "refund", "refund")]
    lines = [LedgerEntry(key=str(id_), kind=kind, amount_cents=n, currency="EUR", at=at) for id_, kind, n in moves]

    async def pages(_: date) -> AsyncIterator[list[LedgerEntry]]:
        for start in range(0, len(lines), page_size):
            yield lines[start : start + page_size]

    monkeypatch.setattr(provider, "pages", pages)
    assert found(await settle(database, provider, today), charged_twice, refunded_in_parts, refunded_twice) == {
        charged_twice: {("capture", "other amount")},
        refunded_in_parts: set(),
        refunded_twice: {("refund", "other amount")},
    }


@pytest.mark.parametrize("complete", [True, False])
@pytest.mark.parametrize("days_ago", [0, 1])
async def test_a_refund_in_parts_on_two_days_differs_only_if_it_is_incomplete(
    database: Database,
    provider: Provider,
    today: date,
    monkeypatch: pytest.MonkeyPatch,
    days_ago: int,
    *,
    complete: bool,
) -> None:
    id_, day = await book(database, "captured", "refunding", "refunded"), today - timedelta(days=days_ago)
    await charge(provider, id_)
    if complete:
        await provider.refund(id_)

    async def pages(_: date) -> AsyncIterator[list[LedgerEntry]]:
        at = datetime.combine(day, time.max, UTC)
        yield [LedgerEntry(key=str(id_), kind="refund", amount_cents=50, currency="EUR", at=at)]

    monkeypatch.setattr(provider, "pages", pages)
    expected = set() if complete else {("refund", "other amount")}
    assert found(await settle(database, provider, day), id_) == {id_: expected}


async def book_part(database: Database, payment: UUID, cents: int, days_ago: int = 0) -> UUID:
    insert = "INSERT INTO partial_refunds VALUES (:id, :payment, 'k', :cents, 'succeeded', :at)"
    id_, at = uuid7(), datetime.now(UTC) - timedelta(days=days_ago)
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text(insert), {"id": id_, "payment": payment, "cents": cents, "at": at})
    return id_


@pytest.mark.parametrize("days_ago", [0, 1])
@pytest.mark.parametrize(("parts", "is_refunded"), [([200, 300], False), ([200], True), ([200, CENTS - 200], True)])
async def test_partial_refunds_and_the_rest_agree(
    database: Database, provider: Provider, today: date, parts: list[int], days_ago: int, *, is_refunded: bool
) -> None:
    id_ = await book(database, "captured", *["refunded"] * is_refunded)
    await charge(provider, id_)
    for cents in parts:
        await provider.refund_part(id_, None, await book_part(database, id_, cents, days_ago), cents)
    if is_refunded:
        await provider.refund(id_)

    for day in (today, today - timedelta(days=1)):
        differences = (await settle(database, provider, day)).differences
        assert [each for each in differences if str(id_) in each["key"]] == []


async def test_a_partial_refund_that_differs_is_named(database: Database, provider: Provider, today: date) -> None:
    id_, theirs = await book(database, "captured"), uuid7()
    await charge(provider, id_)
    ours, other = await book_part(database, id_, 100), await book_part(database, id_, 200)
    await provider.refund_part(id_, None, theirs, 100)
    await provider.refund_part(id_, None, other, 150)

    differences = (await settle(database, provider, today)).differences

    assert {each["key"]: each["what"] for each in differences if str(id_) in each["key"]} == {
        f"{id_}/{ours}": "missing there",
        f"{id_}/{theirs}": "missing here",
        f"{id_}/{other}": "other amount",
    }


async def test_a_charge_that_the_other_side_booked_on_another_day_is_none(
    database: Database, provider: Provider, today: date
) -> None:
    id_ = await book(database, "captured")
    await charge(provider, id_)
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(
            text("UPDATE payments SET captured_at = now() - interval '1 day' WHERE id = :id"), {"id": id_}
        )

    for day in (today, today - timedelta(days=1)):
        assert found(await settle(database, provider, day), id_) == {id_: set()}


async def test_a_charge_that_was_voided_on_the_same_day_is_not_looked_up(
    database: Database, provider: Provider, today: date, monkeypatch: pytest.MonkeyPatch
) -> None:
    voided = await book(database, "voiding", "voided")
    await charge(provider, voided)
    await provider.void(voided)
    looked_up = []

    async def look_up(key: UUID, id_: str | None) -> Charge | None:
        looked_up.append(key)
        return await Provider.look_up(provider, key, id_)

    monkeypatch.setattr(provider, "look_up", look_up)
    assert found(await settle(database, provider, today), voided) == {voided: set()}
    assert voided not in looked_up


async def test_a_day_settled_again_is_replaced(database: Database, provider: Provider, today: date) -> None:
    late = await book(database)
    await charge(provider, late)
    assert found(await settle(database, provider, today), late) == {late: {("capture", "missing here")}}
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(MOVE, {"id": late, "status": "captured"})

    assert found(await settle(database, provider, today), late) == {late: set()}

    async with database.query("primary") as query:
        assert await query.scalar(text("SELECT count(*) FROM settlements WHERE day = :day"), {"day": today}) == 1


async def test_a_day_is_read_in_pages_and_what_agrees_is_forgotten(
    database: Database, provider: Provider, today: date, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = total(await settle(database, provider, today), "ours", "capture")[0]
    held = []

    class Watched(Books):
        def add(self, ours: Entries, theirs: Entries) -> None:
            super().add(ours, theirs)
            held.append((len(ours), len(self.ours) + len(self.theirs)))

    monkeypatch.setattr(books, "Books", Watched)
    monkeypatch.setattr("quicksand_payment.gateways.simulator.PAGE", 5)
    await settle(database, provider, today)
    left = held[-1][1]
    held.clear()
    for _ in range(30):
        await charge(provider, await book(database, "captured"))

    settlement = await settle(database, provider, today)

    assert total(settlement, "ours", "capture")[0] == before + 30
    assert max(read for read, _ in held) < 30
    assert max(kept for _, kept in held) < left + 10


async def test_one_instance_settles_at_a_time(database: Database, provider: Provider, today: date) -> None:
    async with alone(database):
        with pytest.raises(BusyError):
            await settle(database, provider, today)
    await settle(database, provider, today)


async def test_while_the_provider_is_away_nothing_is_settled(database: Database, today: date) -> None:
    day = today - timedelta(days=30)
    async with Provider("http://127.0.0.1:1", 1) as away:
        with pytest.raises(RetryableError):
            await settle(database, away, day)
    async with database.query("primary") as query:
        assert await query.get(Settlement, day) is None


@asynccontextmanager
async def slow(running: RunningProvider, milliseconds: int) -> AsyncIterator[None]:
    """Look-ups take this long."""
    async with aiohttp.ClientSession(running.url) as http:
        await (await http.put("/faults", json={"latency_ms": milliseconds})).read()
        try:
            yield
        finally:
            await (await http.put("/faults", json={})).read()


@asynccontextmanager
async def configured(database: Database, setting: str, value: str) -> AsyncIterator[None]:
    """Connections that are made meanwhile have this setting."""
    owner = as_owner(database)
    async with owner.transaction("maintenance") as transaction:
        await transaction.execute(text(f"ALTER DATABASE test_payment SET {setting} = {value}"))
    await database.close()
    try:
        yield
    finally:
        async with owner.transaction("maintenance") as transaction:
            await transaction.execute(text("SET TRANSACTION READ WRITE"))
            await transaction.execute(text(f"ALTER DATABASE test_payment RESET {setting}"))
        await owner.close()
        await database.close()


async def test_a_day_is_a_utc_day_whatever_time_zone_the_database_has(
    database: Database, provider: Provider, today: date
) -> None:
    id_, day = await book(database, "captured"), today - timedelta(days=9)
    late = datetime.combine(day, time(23), UTC)
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE payments SET captured_at = :at WHERE id = :id"), {"id": id_, "at": late})
    async with configured(database, "timezone", "'Asia/Tokyo'"):
        settlement = await settle(database, provider, day)
    assert found(settlement, id_) == {id_: {("capture", "missing there")}}


async def test_a_slow_provider_costs_no_session_because_none_is_idle_in_a_transaction(
    database: Database, running: RunningProvider, provider: Provider, today: date
) -> None:
    lost = [await book(database, "captured") for _ in range(3)]
    day = today - timedelta(days=9)  # today has the other tests' differences, and each takes a look-up
    async with database.transaction("maintenance") as transaction:
        backdate = text("UPDATE payments SET captured_at = :at WHERE id = ANY(:ids)")
        await transaction.execute(backdate, {"ids": lost, "at": datetime.combine(day, time(12), UTC)})
    async with configured(database, "idle_in_transaction_session_timeout", "200"), slow(running, 400):
        settlement = await settle(database, provider, day)
    assert found(settlement, *lost) == {id_: {("capture", "missing there")} for id_ in lost}


async def test_a_look_up_has_a_time_limit(
    database: Database, running: RunningProvider, provider: Provider, today: date
) -> None:
    await book(database, "captured")
    provider.read_seconds = 0.2
    async with slow(running, 2000):
        with pytest.raises(RetryableError, match=r"did not respond within 0\.2 s"):
            await settle(database, provider, today)


@asynccontextmanager
async def answering(status: int, content: str) -> AsyncIterator[Provider]:
    """A provider that always says the same."""

    async def answer(_: web.Request) -> web.Response:
        return web.Response(status=status, text=content)

    runner = web.AppRunner(application := web.Application())
    application.router.add_get("/{path:.*}", answer)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", port := free_port()).start()
    async with Provider(f"http://127.0.0.1:{port}", 1) as provider:
        yield provider
    await runner.cleanup()


@pytest.mark.parametrize(
    ("status", "content", "error"),
    [(401, "who are you?", RejectedError), (200, "<html>", RetryableError), (200, "{}", RetryableError)],
)
async def test_an_answer_that_is_none_is_an_error_that_the_command_knows(
    status: int, content: str, error: type[Exception]
) -> None:
    async with answering(status, content) as provider:
        with pytest.raises(error, match=f"{status}"):
            await provider.look_up(uuid7())


async def first_swept(database: Database, provider: Provider) -> Callable[[Database], Awaitable[bool]]:
    """The daily sweep, after it has settled its first day."""
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("DELETE FROM settlements"))
    sweep = partial(settle_next, provider)
    assert await sweep(database)
    return sweep


async def settled(database: Database) -> dict[date, datetime]:
    """Which days are, and since when."""
    async with database.query("primary") as query:
        rows = await query.execute(text("SELECT day, settled_at FROM settlements"))
        return {row.day: row.settled_at for row in rows}


def shown(metric: str) -> float:
    value = REGISTRY.get_sample_value(metric)
    assert value is not None
    return value


async def test_every_day_is_settled_once_the_missed_ones_first(
    database: Database, provider: Provider, today: date
) -> None:
    sweep = await first_swept(database, provider)
    [(yesterday, _)] = (await settled(database)).items()
    assert yesterday >= today - timedelta(days=2)
    assert not await sweep(database)

    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE settlements SET day = day - 2"))
    assert await sweep(database)
    assert shown("settlement_due_seconds") > timedelta(days=1).total_seconds()
    assert set(await settled(database)) == {yesterday - timedelta(days=2), yesterday - timedelta(days=1)}
    assert await sweep(database)
    before = await settled(database)
    assert not await sweep(database)
    assert shown("settlement_due_seconds") == 0
    assert await settled(database) == before


async def test_a_day_that_a_person_settled_before_its_end_is_settled_again(
    database: Database, provider: Provider
) -> None:
    sweep = await first_swept(database, provider)
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE settlements SET settled_at = day + interval '12 hours'"))
    assert await sweep(database)
    assert not await sweep(database)


async def test_a_person_who_settles_a_day_leaves_the_missed_ones_before_it_to_the_sweep(
    database: Database, provider: Provider
) -> None:
    sweep = await first_swept(database, provider)
    [(yesterday, _)] = (await settled(database)).items()
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE settlements SET day = day - 2"))
    await settle(database, provider, yesterday)
    assert await sweep(database)
    assert set(await settled(database)) == {yesterday - timedelta(days=n) for n in range(3)}
    assert not await sweep(database)


async def test_a_day_with_a_difference_shows_it(database: Database, provider: Provider) -> None:
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("DELETE FROM settlements"))
    sweep = partial(settle_next, provider)
    await sweep(database)
    differences = text("""UPDATE settlements SET differences = '[{"key": "one"}, {"key": "another"}]'""")
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(differences)
    await sweep(database)
    assert shown("settlement_differences") == 2


async def test_a_missed_days_difference_is_shown_for_a_day_although_a_later_day_has_none(
    database: Database, provider: Provider
) -> None:
    sweep = await first_swept(database, provider)
    earlier = """INSERT INTO settlements SELECT day - 1, now(), '[]', '[{"key": "one"}]' FROM settlements"""
    aged = "UPDATE settlements SET settled_at = now() - interval '1 day' WHERE differences <> '[]'"
    for statements, differences in ((["UPDATE settlements SET differences = '[]'", earlier], 1), ([aged], 0)):
        async with database.transaction("maintenance") as transaction:
            for statement in statements:
                await transaction.execute(text(statement))
        assert not await sweep(database)
        assert shown("settlement_differences") == differences


def command(address: str, running: RunningProvider, day: str, tmp_path: Path, **more: str) -> Any:
    """The command, on the tests' own database."""
    settings = settings_at(address, "test_payment")
    variables = {
        "QS_DATABASE_HOSTS": settings.hosts,
        "QS_DATABASE_NAME": settings.name,
        "QS_DATABASE_USER": settings.user,
        "QS_DATABASE_PASSWORD": settings.password.get_secret_value() or "x",
        "QS_PROVIDER_URL": running.url,
        "QS_HTTP_PORT": "1",
        "QS_INTERNAL_PORT": "2",
        "QS_BROKER_HOST": "b",
        "QS_BROKER_PASSWORD": "x",
        "QS_REDIS_HOST": "r",
        "QS_REDIS_PASSWORD": "x",
        "QS_SECRETS_DIR": str(tmp_path),
    }
    words = [sys.executable, "-m", "payment", "settle", day]
    return subprocess.run(words, env={**os.environ, **variables, **more}, capture_output=True, text=True, check=False)


@pytest.mark.slow
async def test_the_command_killed_half_way_has_changed_nothing_and_may_be_run_again(
    database: Database, running: RunningProvider, provider: Provider, database_address: str, today: date, tmp_path: Path
) -> None:
    await settle(database, provider, today)
    lost = await book(database, "captured")

    killed = command(database_address, running, f"{today}", tmp_path, FAULT="crash:settlement.before_commit:1")
    assert killed.returncode == -9, killed.stderr
    async with database.query("primary") as query:
        assert found(await query.get_one(Settlement, today), lost) == {lost: set()}

    again = command(database_address, running, f"{today}", tmp_path)
    assert again.returncode == 1, again.stderr
    assert f"capture {lost}: missing there" in again.stdout
    async with database.query("primary") as query:
        assert found(await query.get_one(Settlement, today), lost) == {lost: {("capture", "missing there")}}


@pytest.mark.slow
async def test_the_command_ends_with_a_sentence_where_the_provider_is_away(
    database: Database, running: RunningProvider, database_address: str, today: date, tmp_path: Path
) -> None:
    ended = command(database_address, running, f"{today}", tmp_path, QS_PROVIDER_URL=f"http://127.0.0.1:{free_port()}")
    assert (ended.returncode, "Traceback" in ended.stderr) == (1, False)
    assert f"{today} was not settled, nothing has changed: " in ended.stderr


@pytest.mark.slow
async def test_the_command_ends_with_a_sentence_where_the_database_fails(
    database: Database, running: RunningProvider, database_address: str, today: date, tmp_path: Path
) -> None:
    async with configured(database, "default_transaction_read_only", "on"):
        ended = command(database_address, running, f"{today}", tmp_path)
    assert (ended.returncode, "Traceback" in ended.stderr) == (1, False)
    assert "run it again: " in ended.stderr
    assert "read-only transaction" in ended.stderr


@pytest.mark.parametrize(("day", "says"), [("yesterday", "invalid _day value"), ("2999-01-01", "has not come yet")])
@pytest.mark.slow
def test_a_day_that_is_none_is_refused(
    running: RunningProvider, database_address: str, tmp_path: Path, day: str, says: str
) -> None:
    refused = command(database_address, running, day, tmp_path)
    assert refused.returncode == 2
    assert says in refused.stderr


async def test_a_disputed_payment_is_checked(
    database: Database, running: RunningProvider, provider: Provider, today: date
) -> None:
    id_ = await book(database, "captured")
    await charge(provider, id_)
    async with aiohttp.ClientSession(raise_for_status=True) as session:
        response = await session.post(f"{running.url}/v1/dashboard/charges/{id_}/dispute", json={"status": "open"})
        await response.read()

    assert found(await settle(database, provider, today), id_) == {id_: set()}
    assert await database.fetch(text("SELECT kind FROM effects WHERE subject = :id"), {"id": id_}) == [("check",)]


async def test_a_persons_refund_differs_and_is_checked_until_the_payment_shows_it(
    database: Database, running: RunningProvider, provider: Provider, today: date
) -> None:
    id_ = await book(database, "captured")
    await charge(provider, id_)
    async with aiohttp.ClientSession(raise_for_status=True) as session:
        response = await session.post(f"{running.url}/v1/dashboard/charges/{id_}/refund", json={"amount_cents": 300})
        await response.read()
    checks = text("SELECT kind FROM effects WHERE subject = :id")

    assert found(await settle(database, provider, today), id_) == {id_: {("refund", "missing here")}}
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE payments SET external_cents = 300 WHERE id = :id"), {"id": id_})
    assert found(await settle(database, provider, today), id_) == {id_: set()}
    assert await database.fetch(checks, {"id": id_}) == [("check",)]

"""`verify --live` judges the sagas at rest, counts those in flight, and clears only what it has checked again."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from uuid import UUID

import pytest

from outside.waiting import eventually
from quicksand.base.errors import StackError
from quicksand.clients import broker
from quicksand.clients.primary import primary
from quicksand.metrics import gateway, verdict
from quicksand.ops.doctor import overdue, unfinished
from quicksand.ops.doctor.project import Declared
from quicksand.verify import carryover, checks, live, own, sagas, window
from quicksand.verify.report import Report
from shop.demo.stories import Stage
from shop.history import client_record
from shop.invariants import live as shop
from tools.verify.test_command import verify
from tools.verify.test_damage import DAMAGES
from tools.verify.world import World, charged_again, harmed, mail_copied, red

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly", "no_verdict", "no_polls")

IN_CI = ("inbox", "mail lost", "effect", "parked", "payment's status", "key lost", "stock", "refusal lost")
TICKET = {"qs-test-concert-floor": 1}
CHECKS = """
calls = []
async def check_old(databases): raise AssertionError
async def check_fake(databases, fake, subjects): raise AssertionError
async def check_orders(databases, subjects): return [id_ for id_ in subjects if str(id_) == "{}"]
async def check_recent(databases, since):
    calls.append(since)
    return ["lasting", f"passing {{len(calls)}}"]
"""


@pytest.fixture
def no_verdict(world: World) -> Iterator[None]:
    gateway.delete(world.addresses.pushgateway, job="verify")
    yield
    gateway.delete(world.addresses.pushgateway, job="verify")


@pytest.fixture
def no_polls(monkeypatch: pytest.MonkeyPatch) -> None:
    """A saga that polls is in every window, and another test on this stack leaves a dispute open."""
    monkeypatch.setattr(sagas, "POLLING", f"{sagas.POLLING} AND false")


async def check(world: World, *, since: datetime | None = None, **options: object) -> Report:
    """By default, from the world's first order on."""
    began = datetime.fromtimestamp((world.paid.int >> 80) / 1000 - 1, UTC)
    return await live.run(world.addresses, since=since or began, **options)


async def wait_until_quiescent(world: World, stage: Stage, order: UUID) -> None:
    """A relay flags an event as published some time after its subscribers have it. Until then the saga is in flight."""
    await stage.chains.complete(order)
    async with primary(world.addresses) as node:
        await eventually(lambda: sagas.unfinished(node), lambda subjects: order not in subjects)


def violated(world: World) -> set[int]:
    """By the Pushgateway."""
    return {number for number, count in verdict.last(world.addresses.pushgateway).violations.items() if count}


def test_the_command_is_green_and_names_what_it_has_not_checked(world: World) -> None:
    done = verify("--stack", world.stack.name, "--live", "--since", "2h", "--wait", "20")
    assert done.returncode == 0, done.stdout + done.stderr
    for words in ("0 in flight", "not compared in a live run", "orders that ended before", "part  1  No order lost"):
        assert words in done.stdout
    assert "longer than the events' retention" in verify("--stack", world.stack.name, "--live", "--since", "7d").stderr
    assert "need --live" in verify("--since", "1h").stderr


@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=() if name in IN_CI else pytest.mark.long) for name in DAMAGES],
)
async def test_a_damaged_row_is_named(world: World, name: str) -> None:
    damage = DAMAGES[name]
    with damage.harm(world):
        report = await check(world, record=client_record.read(world.record), overdue_seconds=0.001, wait_seconds=0)
    found = "\n".join(report.lines)
    assert red(report) == damage.breaks, found
    assert str(damage.names(world)) in found


async def test_sagas_from_before_the_clock_was_set_back_are_checked(world, monkeypatch):
    class SetBack(datetime):
        @classmethod
        def now(cls, zone):
            return datetime.now(zone) - timedelta(hours=1)

    monkeypatch.setattr(live, "datetime", SetBack)
    damage = DAMAGES["mail lost"]
    with damage.harm(world):
        assert red(await check(world, record=client_record.read(world.record))) == damage.breaks


async def test_an_email_that_nobody_requested_is_named_in_its_window(world: World) -> None:
    with mail_copied(world.stack, "stray@elsewhere.example", "somebody@mail.example"):
        later, found = await check(world, since=datetime.now(UTC) + timedelta(seconds=1)), await check(world)
    assert later.ok
    assert (red(found), [*found.of(5).findings.values()]) == ({5}, [["stray@elsewhere.example: "]])


async def test_a_saga_is_in_flight_until_it_is_overdue(world: World, stage: Stage) -> None:
    since = datetime.now(UTC)
    with world.stack.frozen("payment"):
        order = await stage.shop.place(TICKET, "tok_ok")
        flying, stuck = (
            await check(world, since=since),
            await check(world, since=datetime.now(UTC), overdue_seconds=0.001),
        )
    assert flying.ok
    assert flying.of(0).counts == {"judged": 0, "in flight": 1}
    assert str(order) in stuck.of(0).findings["overdue: its saga has not ended"][0]
    assert 0 in violated(world)
    ended = await check(world, since=since, wait_seconds=None)
    assert ended.of(0).counts == {"judged": 1, "in flight": 0}
    assert (red(ended), violated(world)) == (set(), set())


async def test_a_loss_is_not_in_flight_while_the_queues_are_empty(world: World, monkeypatch) -> None:
    monkeypatch.setattr(window, "STATISTICS_AGE_SECONDS", 0)
    async with broker.connect(world.addresses) as queues:  # a busy broker still shows an earlier test's messages
        await eventually(queues.held, lambda held: not held)
    with DAMAGES["inbox"].harm(world):
        report = await check(world, overdue_seconds=86_400)
    assert red(report) == {10}


async def test_doctor_examines_only_the_unfinished_sagas(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(overdue, "declarations", Declared)  # as in a project without a query of its own
    monkeypatch.setattr(
        overdue, "INACTIVE", overdue.INACTIVE.replace(f"{overdue.DEADLINE_SECONDS} seconds", "0 seconds")
    )
    with DAMAGES["inbox"].harm(world):
        async with primary(world.addresses) as node:
            assert await unfinished.subjects(node) == {world.paid}
            [(order, found)] = (await overdue.examine(node)).items()
    assert order == world.paid
    assert "notification to handle order.confirmed.v1" in found.waits[0]


async def test_doctor_finds_an_unfinished_saga_with_the_projects_query(world: World) -> None:
    where = f"id = '{world.paid}'"
    expired = f"UPDATE orders SET expires_at = now() - interval '1 hour' WHERE {where}"  # noqa: S608  our own id
    with harmed(world.stack, "orders", "orders", where, expired), DAMAGES["inbox"].harm(world):
        async with primary(world.addresses) as node:
            found = await overdue.examine(node)
    assert "notification to handle order.confirmed.v1" in found[world.paid].waits[0]


@pytest.mark.parametrize("reading", ["first", "second"])
async def test_a_saga_that_moves_after_the_snapshot_is_no_violation(world, stage, monkeypatch, reading) -> None:
    since, order = datetime.now(UTC), await stage.shop.place(TICKET, "tok_ok")
    await stage.chains.complete(order)
    facts, readings = shop.Reading.facts, []

    async def after_a_refund(self: shop.Reading, batch: window.Batch) -> object:
        readings.extend(batch.subjects)
        if batch.subjects and batch.is_reread == (reading == "second"):
            await stage.shop.cancel(order)
            await wait_until_quiescent(world, stage, order)
        read = await facts(self, batch)
        if not batch.is_reread and reading == "second":
            read.ledger.clear()
        return read

    monkeypatch.setattr(shop.Reading, "facts", after_a_refund)
    report = await check(world, since=since, wait_seconds=20)
    assert report.ok, "\n".join(report.lines)
    assert readings == [order] * (2 if reading == "first" else 3)
    assert report.of(0).counts == {"judged": 1, "in flight": 0}


async def test_a_violation_outside_the_window_is_checked_again_until_it_is_repaired(world: World) -> None:
    with DAMAGES["mail lost"].harm(world), charged_again(world.stack, world.paid):
        assert red(await check(world)) == {3, 5}
        later = await check(world, since=datetime.now(UTC))
        assert red(later) == violated(world) == {3, 5}
        assert later.of(0).counts["judged"] == 1
    assert (await check(world, since=datetime.now(UTC))).ok
    assert violated(world) == set()


async def test_what_was_not_checked_again_stays(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(carryover, "MAX_SUBJECTS", 0)
    assert verdict.tell(world.addresses.pushgateway, {0: 1, 4: 1, 8: 1}, 1)  # as a complete run does
    with DAMAGES["mail lost"].harm(world):
        await check(world)
        assert red(await check(world, since=datetime.now(UTC))) == {5}  # its window reaches back to the unnamed
    assert violated(world) == {4, 5, 8}
    later = await check(world, since=datetime.now(UTC))
    assert violated(world) == {4, 8}
    assert "an earlier violation" in later.of(4).unchecked
    assert "invariant 4 was not checked again, and stays: verify without --live" in "".join(later.unseen)


async def test_an_old_violation_without_a_subject_does_not_widen_every_run(world: World) -> None:
    old = {carryover.NO_SUBJECT: (datetime.now(UTC) - timedelta(hours=4.5)).timestamp()}
    assert verdict.tell(world.addresses.pushgateway, {3: 1, 4: 1}, 1, {3: old, 4: old})
    report = await check(world, since=datetime.now(UTC))
    assert violated(world) == {3}  # all stock rows are read in every run
    assert "invariant 3 was not checked again, and stays: --since 5h" in "".join(report.unseen)


async def test_only_the_checks_run_that_say_that_they_can(world: World, tmp_path: Path, monkeypatch) -> None:
    (tmp_path / "order" / "checks").mkdir(parents=True)
    (tmp_path / "order" / "checks" / "mine.py").write_text(CHECKS.format(world.declined))
    monkeypatch.setattr(own, "load", partial(own.load, services=tmp_path))
    monkeypatch.setattr(window, "BATCH", 2)
    report = await check(world)
    assert report.of(17).findings == {"check_orders": [str(world.declined)], "check_recent": ["lasting"]}
    assert report.of(17).unchecked == {"check_old"}
    assert "not run, because they take neither subjects nor since: check_old of order" in report.unseen


async def test_a_complete_run_does_not_read_again_after_its_timeout(world: World, stage: Stage, monkeypatch) -> None:
    compare, orders = checks.check_replica, list[UUID]()

    async def beside_an_order(databases: object) -> object:
        assert not orders, "everything is read again"
        orders.append(await stage.shop.place(TICKET, "tok_declined"))
        await stage.chains.complete(orders[0])
        return await compare(databases)

    assert (await world.check()).ok
    monkeypatch.setattr(checks, "check_replica", beside_an_order)
    with pytest.raises(StackError, match=r"cannot decide yet.*verify --live"):
        await world.check(wait_seconds=0)

"""A second copy of a mail, or an unavailable provider, is believed only where somebody outside confirms it."""
# ruff: noqa: S608  the statements are the tests' own

import runpy
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from uuid import uuid5

import pytest

from quicksand.base.checkout import KIT
from quicksand.clients.history import Fault
from quicksand.clients.primary import primary
from quicksand.ops.backup.restore import RECORD_LOST_TIME
from quicksand.verify import checks, live
from quicksand.verify.report import UncheckedError
from shop.history import client_record
from shop.history.client_record import Record
from shop.invariants import endings
from tools.verify.test_damage import DAMAGES
from tools.verify.world import World, confirmation, harmed, mail_copied, red, simulator

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly")

COLUMNS = "message_id, subject, addresses, sender, size, received_at, read, snippet"
COPY = f"INSERT INTO mails ({COLUMNS}) SELECT {COLUMNS} FROM mails WHERE message_id = ?"
ARRIVED = "SELECT received_at FROM mails WHERE n = ?"
UNHEARD = (
    "INSERT INTO log (command, sender, recipient, message_id, reply, heard, at) VALUES ('DATA', '', '', ?, '', 0, ?)"
)


@contextmanager
def second_copy(world: World, *, unheard: bool = False, seconds: float = 0, queued: float = 5) -> Iterator[None]:
    """The confirmation arrived twice, so many seconds apart, in two attempts.

    `unheard`: the first time its sender left before the answer. `queued`: the seconds from the request to the first.
    """
    sent_as = confirmation(world.paid)
    effect = f"aggregate_id = '{sent_as.partition('@')[0]}'"
    with simulator(world.stack, "mailsink", "mailbox.sqlite3") as mailbox, ExitStack() as changed:
        copy = mailbox.execute(COPY, (sent_as,)).lastrowid
        (arrived,) = mailbox.execute(ARRIVED, (copy,)).fetchone()
        requested = datetime.fromisoformat(arrived) - timedelta(seconds=queued)
        twice = f"UPDATE effects SET attempt = 2, created_at = '{requested}' WHERE {effect}"
        changed.enter_context(harmed(world.stack, "notifications", "effects", effect, twice))
        later = datetime.fromisoformat(arrived) + timedelta(seconds=seconds)
        mailbox.execute("UPDATE mails SET received_at = ? WHERE n = ?", (later.isoformat(), copy))
        if unheard:
            mailbox.execute(UNHEARD, (sent_as, arrived))
        yield
        mailbox.execute("DELETE FROM mails WHERE n = ?", (copy,))
        mailbox.execute("DELETE FROM log WHERE message_id = ?", (sent_as,))


async def test_a_second_copy_is_not_explained_by_the_attempts_alone(world: World) -> None:
    with second_copy(world):
        report = await world.check()
    said = "\n".join(report.lines)
    assert red(report) == {5}, said
    assert "an unexplained duplicate" in said
    assert confirmation(world.paid) in said


async def test_a_second_copy_is_explained_by_a_sender_who_left_before_the_answer(world: World) -> None:
    with second_copy(world, unheard=True):
        report = await world.check()
    assert report.ok, "\n".join(report.lines)


async def test_a_second_copy_is_explained_by_a_lease_that_ended_before_the_result_was_written(world: World) -> None:
    with second_copy(world, seconds=2):
        report = await world.check()
    assert report.ok, "\n".join(report.lines)


async def test_a_record_does_not_speak_of_what_others_ordered(world: World) -> None:
    """A drill before it may have broken something."""
    record = client_record.read(world.record)
    others = [line for line in record.lines if getattr(line, "order_id", None) != world.paid]
    with second_copy(world):
        report = await world.check(record=Record(others))
    assert report.ok, "\n".join(report.lines)
    assert report.of(5).status != "ok"


@pytest.mark.parametrize("unheard", [False, True])
async def test_a_copy_within_the_first_lease_needs_a_lost_reply(world: World, *, unheard: bool) -> None:
    """No crash explains it, so no history is needed."""
    since = datetime.fromtimestamp((world.paid.int >> 80) / 1000 - 1, UTC)
    with second_copy(world, unheard=unheard, seconds=0.2, queued=0.1):
        reports = await checks.run(world.addresses), await live.run(world.addresses, since=since)
    for report in reports:
        assert red(report) == (set() if unheard else {5}), "\n".join(report.lines)
        assert unheard or "sooner than a crash would allow" in "".join(report.lines)


@pytest.mark.parametrize("is_live", [False, True], ids=["complete", "live"])
async def test_the_templates_checks_compare_the_mailbox_in_both_directions(world: World, *, is_live: bool) -> None:
    template = runpy.run_path(str(KIT / "services/notification/quicksand_email/checks/emails.py"))
    subjects, since = ([world.paid, world.unmailable], datetime.now(UTC)) if is_live else (None, None)
    stray = str(uuid5(world.paid, "stray"))
    async with primary(world.addresses) as node:

        async def found(check: str, scope: object = subjects) -> str:
            with suppress(UncheckedError):  # another test's crash has left a duplicate
                return " ".join(await template[check](node, world.addresses, scope))
            return ""

        assert not any([await found("check_mailbox"), await found("check_rejections")])
        with DAMAGES["refusal lost"].harm(world):
            assert str(world.unmailable) in await found("check_rejections")
        with DAMAGES["mail copied"].harm(world):
            assert str(world.paid) in await found("check_duplicates")
        for unheard in (False, True):
            with second_copy(world, unheard=unheard, seconds=0.2, queued=0.1):
                assert (str(world.paid) in await found("check_duplicates")) != unheard
        with mail_copied(world.stack, f"{stray}@mail.example", "somebody@mail.example"):
            assert await found("check_strays", since) == stray
        with pytest.raises(UncheckedError, match="only the mail simulator"):
            await template["check_strays"](node, replace(world.addresses, simulators={"mailsink": ""}), since)


@pytest.mark.parametrize("check", ["check_duplicates", "check_strays"])
async def test_the_templates_checks_leave_open_only_the_time_that_a_restore_has_discarded(
    world: World, check: str
) -> None:
    template = runpy.run_path(str(KIT / "services/notification/quicksand_email/checks/emails.py"))
    sent_as = confirmation(world.paid) if check == "check_duplicates" else f"{uuid5(world.paid, 'lost')}@mail.example"
    backdate = "UPDATE mails SET received_at = ? WHERE message_id = ? AND sender = 'a@mail.example'"

    async def found(arrived: str) -> list[str]:
        async with primary(world.addresses) as node:
            at = await node["notification"].fetchval(f"SELECT {arrived}")
            with simulator(world.stack, "mailsink", "mailbox.sqlite3") as mailbox:
                assert mailbox.execute(backdate, (at.isoformat(), sent_as)).rowcount == 2
            return await template[check](node, world.addresses, None)

    before_restart = "pg_postmaster_start_time() - interval '1 hour'"
    with ExitStack() as restored:
        for _ in range(2):  # the original may be so recent that it falls into the discarded time
            restored.enter_context(mail_copied(world.stack, sent_as, "somebody@mail.example"))
        assert await found(before_restart)
        restored.callback(world.stack.sql, "ALTER DATABASE notifications RESET quicksand.lost_time", "notifications")
        for _ in range(2):
            world.stack.sql(RECORD_LOST_TIME, "notifications")
        assert await found(before_restart)
        with pytest.raises(UncheckedError, match="a restore"):
            await found("upper(CAST(current_setting('quicksand.lost_time') AS tstzmultirange))")


async def test_a_second_copy_is_explained_by_a_fault_before_it(world: World) -> None:
    record = client_record.read(world.record)
    began = min(placed.at for placed in record.placed)
    with second_copy(world):
        report = await world.check(record=Record([*record.lines, Fault(at=began, name="kill notification")]))
    assert report.ok, "\n".join(report.lines)


async def test_a_provider_that_never_failed_was_not_unavailable(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(endings, "FAILED_BEFORE", timedelta(0))  # other tests have been here
    where = f"id = '{world.declined}'"
    record = client_record.read(world.record)
    broken = Record([*record.lines, Fault(at=0, name="network cut")])
    change = f"UPDATE orders SET reason = 'provider_unavailable' WHERE {where}"
    with harmed(world.stack, "orders", "orders", where, change):
        named, explained = await world.check(), await world.check(record=broken)
    said = "\n".join(named.lines)
    assert red(named) == {5, 12, 14, 16}, said  # its email, its reads and its event still have the other reason
    assert f"cancelled as provider_unavailable, but the provider had not failed:\n           {world.declined}" in said
    assert red(explained) == {5, 14, 16}, "\n".join(explained.lines)


async def test_an_answer_of_the_provider_that_nobody_heeded_is_named_unless_something_was_broken(world: World) -> None:
    where = f"id = '{world.declined}'"
    record = client_record.read(world.record)
    broken = Record([*record.lines, Fault(at=0, name="freeze payment")])
    change = f"UPDATE orders SET reason = 'expired' WHERE {where}"
    with harmed(world.stack, "orders", "orders", where, change):
        named, explained = await world.check(), await world.check(record=broken)
    words = f"expired, although the provider had responded to the charge in time:\n           {world.declined}"
    assert words in "\n".join(named.lines)
    assert words not in "\n".join(explained.lines)

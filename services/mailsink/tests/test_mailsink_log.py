"""The log: every refusal with its recipient and reply, and every mail whose sender did not wait for the answer."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import aiohttp
import aiosmtplib
import pytest

from mailsink.testing import RunningMailsink

MAIL = b"Message-ID: <one@example.com>\r\nTo: customer@example.com\r\n\r\nIt  is\r\nconfirmed.\r\n"
SENDER = "shop@example.com"


@pytest.fixture
def sink(tmp_path: Path) -> Iterator[RunningMailsink]:
    with RunningMailsink(tmp_path) as running:
        yield running


@pytest.fixture
async def http(sink: RunningMailsink) -> AsyncIterator[aiohttp.ClientSession]:
    async with aiohttp.ClientSession(sink.url) as session:
        yield session


async def logged(http: aiohttp.ClientSession, *columns: str) -> list[tuple[Any, ...]]:
    """These columns of the log, read in pages of one."""
    found: list[tuple[Any, ...]] = []
    after: int | None = 0
    while after is not None:
        async with http.get("/api/v1/log", params={"after": after, "limit": 1}) as answer:
            page = await answer.json()
        found += [tuple(row[column] for column in columns) for row in page["replies"]]
        after = page["next"]
    return found


async def send(sink: RunningMailsink, recipient: str) -> None:
    async with aiosmtplib.SMTP(hostname="127.0.0.1", port=sink.smtp_port) as smtp:
        await smtp.sendmail(SENDER, recipient, MAIL)


async def leave_before_the_answer(sink: RunningMailsink) -> None:
    """Send all of a mail and close, without waiting for the last reply."""
    reader, writer = await asyncio.open_connection("127.0.0.1", sink.smtp_port)
    for line in (
        b"",
        b"HELO me\r\n",
        b"MAIL FROM:<%s>\r\n" % SENDER.encode(),
        b"RCPT TO:<left@x.example>\r\n",
        b"DATA\r\n",
    ):
        writer.write(line)
        await reader.readline()
    writer.write(MAIL + b".\r\n")
    writer.close()
    await writer.wait_closed()


async def test_each_refusal_is_logged_and_survives_a_kill(sink: RunningMailsink, http: aiohttp.ClientSession) -> None:
    await send(sink, "customer@example.com")
    with pytest.raises(aiosmtplib.SMTPRecipientsRefused):
        await send(sink, "refused@example.com")
    for trigger in ("Sender", "Recipient"):
        async with http.put("/api/v1/chaos", json={trigger: {"ErrorCode": 452, "Probability": 100}}) as response:
            assert response.status == 200
        with pytest.raises(aiosmtplib.SMTPException):
            await send(sink, "customer@example.com")

    sink.kill()
    sink.start()

    async with aiohttp.ClientSession(sink.url) as again:
        assert await logged(again, "command", "sender", "recipient", "reply", "heard") == [
            ("RCPT", SENDER, "refused@example.com", REFUSAL, True),
            ("MAIL", SENDER, "", "452 Chaos sender error", True),
            ("RCPT", SENDER, "customer@example.com", "452 Chaos recipient error", True),
        ]


async def test_a_mail_whose_sender_left_before_the_answer_is_kept_and_logged(
    sink: RunningMailsink, http: aiohttp.ClientSession
) -> None:
    await leave_before_the_answer(sink)
    async with asyncio.timeout(10):
        while not (found := await logged(http, "command", "recipient", "message_id", "heard")):  # noqa: ASYNC110  another process's
            await asyncio.sleep(0.02)
    assert found == [("DATA", "left@x.example", "one@example.com", False)]
    async with http.get("/api/v1/messages") as answer:
        (kept,) = (await answer.json())["messages"]
    assert (kept["MessageID"], kept["Snippet"]) == ("one@example.com", "It is confirmed.")


async def test_deleting_everything_deletes_the_log(sink: RunningMailsink, http: aiohttp.ClientSession) -> None:
    with pytest.raises(aiosmtplib.SMTPRecipientsRefused):
        await send(sink, "refused@example.com")
    async with http.delete("/api/v1/messages") as answer:
        assert answer.status == 200
    assert await logged(http, "reply") == []


REFUSAL = "550 5.1.1 Mailbox unavailable: this recipient is always refused"


async def test_a_sender_who_ends_the_connection_after_the_answer_may_not_have_read_it(
    sink: RunningMailsink, http: aiohttp.ClientSession
) -> None:
    smtp = aiosmtplib.SMTP(hostname="127.0.0.1", port=sink.smtp_port)
    await smtp.connect()
    await smtp.sendmail(SENDER, "first@example.com", MAIL)
    await smtp.sendmail(SENDER, "last@example.com", MAIL)
    smtp.close()
    async with asyncio.timeout(10):
        while not (found := await logged(http, "command", "recipient", "heard")):  # noqa: ASYNC110  likewise
            await asyncio.sleep(0.02)
    assert found == [("DATA", "last@example.com", False)], "who went on with the next mail has read the answer"


@pytest.mark.parametrize(("path", "name"), [("log", "replies"), ("arrivals", "messages")])
async def test_since_skips_what_is_older(
    sink: RunningMailsink, http: aiohttp.ClientSession, path: str, name: str
) -> None:
    await send(sink, "customer@example.com")
    with pytest.raises(aiosmtplib.SMTPRecipientsRefused):
        await send(sink, "refused@example.com")
    for minutes, count in ((-5, 1), (5, 0)):
        since = datetime.now(UTC) + timedelta(minutes=minutes)
        async with http.get(f"/api/v1/{path}", params={"since": since.isoformat()}) as answer:
            assert len((await answer.json())[name]) == count
    for since in ("yesterday", "2030-01-31T12:00:00", "0001-01-01T00:00:00+10:00"):
        async with http.get(f"/api/v1/{path}", params={"since": since}) as answer:
            assert (answer.status, (await answer.text())[:20]) == (400, "since must be a time")

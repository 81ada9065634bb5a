"""A mail server that says odd things: a refusal keeps its meaning, and a connection out of step is not used again."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack
from typing import Any

import pytest

from chassis.effects import RetryableError, Unanswered
from notification.mail import Mailer
from notification.templates import Mail

MAIL = Mail("somebody@customers.example", b"Subject: hello\r\n\r\nhello\r\n")
ANSWERS = {b"MAIL": b"250 ok", b"DATA": b"354 go on", b"QUIT": b"221 bye"}


class Scripted:
    """An SMTP server that answers the first recipients with these replies, and takes every later one."""

    def __init__(self, *replies: bytes) -> None:
        self._replies = list(replies)
        self.connections = 0
        self.forgotten = 0  # those up to this one get no answer any more
        self.taken = 0  # mails
        self.answering = asyncio.Event()  # once it has a mail, it answers when this is set
        self.answering.set()
        self.leaves = False  # instead of answering then

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """One connection."""
        self.connections += 1
        number = self.connections
        writer.write(b"220 scripted\r\n")
        while line := await reader.readline():
            if number <= self.forgotten:
                continue
            writer.write(self._answer(line[:4].upper()) + b"\r\n")
            if line.upper().startswith(b"DATA"):
                await reader.readuntil(b"\r\n.\r\n")
                self.taken += 1
                await self.answering.wait()
                if self.leaves:
                    break
                writer.write(b"250 taken\r\n")
        writer.close()

    def _answer(self, verb: bytes) -> bytes:
        if verb == b"RCPT" and self._replies:
            return self._replies.pop(0)
        return ANSWERS.get(verb, b"250 ok")


Open = Callable[..., Awaitable[Mailer]]


@pytest.fixture
async def to() -> AsyncIterator[Open]:
    """Makes a mailer that talks to this server."""
    async with AsyncExitStack() as stack:

        async def opened(server: Scripted, timeout_seconds: float = 10, **limits: Any) -> Mailer:
            listening = await stack.enter_async_context(await asyncio.start_server(server.serve, "127.0.0.1", 0))
            port = listening.sockets[0].getsockname()[1]
            return await stack.enter_async_context(Mailer("127.0.0.1", port, timeout_seconds, **limits))

        yield opened


async def test_a_temporary_refusal_in_another_encoding_is_tried_later(to: Open) -> None:
    mailer = await to(Scripted(b"450 Bo\xeete pleine"))
    with pytest.raises(RetryableError, match=r"answered 450 Bo\?te pleine"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None


async def test_a_permanent_refusal_in_another_encoding_is_a_refusal_that_can_be_kept(to: Open) -> None:
    mailer = await to(Scripted(b"550 Bo\xeete ferm\xe9e"))
    assert await mailer.send(MAIL) == "550 Bo?te ferm?e"


async def test_after_what_is_no_reply_the_next_mail_goes_over_another_connection(to: Open) -> None:
    server = Scripted(b"hello")
    mailer = await to(server)
    with pytest.raises(RetryableError, match="does not speak SMTP"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None
    assert server.connections == 2


async def test_when_one_connection_is_dead_the_next_mail_goes_over_a_new_one(to: Open) -> None:
    """As after the loss of the server's host: of several that were open none says a word, or that it is closed."""
    server = Scripted()
    mailer = await to(server, 1)
    await asyncio.gather(*(mailer.send(MAIL) for _ in range(3)))
    server.forgotten = server.connections
    assert server.forgotten == 3
    with pytest.raises(RetryableError, match="the mail server broke off"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None


async def test_a_server_that_takes_its_time_over_a_mail_gets_it_once(to: Open) -> None:
    server = Scripted()
    mailer = await to(server, 1)
    server.answering.clear()
    reply = await mailer.send(MAIL)
    assert isinstance(reply, Unanswered)
    assert reply.seconds == 600
    server.answering.set()
    assert await reply.answer is None
    assert await mailer.send(MAIL) is None
    assert (server.taken, server.connections) == (2, 1)


async def test_a_mail_whose_answer_is_lost_is_sent_again_much_later(to: Open) -> None:
    server = Scripted()
    server.leaves = True
    with pytest.raises(RetryableError, match="did not say whether it took the mail") as raised:
        await (await to(server)).send(MAIL)
    assert raised.value.pause_seconds == 1800


async def test_an_answer_is_waited_for_no_longer_than_its_own_limit(to: Open) -> None:
    server = Scripted()
    mailer = await to(server, answer_seconds=0.1)
    server.answering.clear()
    with pytest.raises(RetryableError, match="TimeoutError") as raised:
        await mailer.send(MAIL)
    assert raised.value.pause_seconds == 1800
    server.answering.set()

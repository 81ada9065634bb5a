"""Faults over the network: administrators may kill, freeze or give a bug to a process in development only."""

import asyncio
import socket

import aiohttp
import pytest

from outside.waiting import eventually
from quicksand.base.errors import StackError
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.runtimes.native import NativeStack, free_base

pytestmark = pytest.mark.slow

VICTIM = "notification-2"
BRIEF = aiohttp.ClientTimeout(total=0.5)


def internal(stack: NativeStack) -> str:
    return f"http://127.0.0.1:{stack.ports.internal(VICTIM)}"


async def status(session: aiohttp.ClientSession, url: str) -> int:
    """What GET is answered; 0 where nobody answers."""
    try:
        async with session.get(url, timeout=BRIEF) as answer:
            return answer.status
    except aiohttp.ClientError, TimeoutError:
        return 0


@pytest.mark.parametrize("action", ["kill", "freeze", "bug"])
async def test_nobody_but_an_administrator_may(
    stack: NativeStack, session: aiohttp.ClientSession, tokens: Tokens, action: str
) -> None:
    before = stack.pid(VICTIM)
    for headers, refusal in (({}, 401), (tokens.header("somebody"), 403)):
        async with session.post(f"{internal(stack)}/{action}", headers=headers) as answer:
            assert answer.status == refusal
    assert (stack.pid(VICTIM), await status(session, f"{internal(stack)}/healthz")) == (before, 200)


async def test_a_killed_process_is_gone_at_once_and_is_started_again(
    stack: NativeStack, session: aiohttp.ClientSession, tokens: Tokens
) -> None:
    before = stack.pid(VICTIM)
    async with session.post(f"{internal(stack)}/kill", headers=tokens.header(ADMIN)) as answer:
        assert answer.status == 200
    await asyncio.to_thread(stack.wait_ready, VICTIM)
    assert stack.pid(VICTIM) != before


async def test_a_frozen_process_lives_and_does_nothing_until_a_connection_to_it_is_closed(
    stack: NativeStack, session: aiohttp.ClientSession, tokens: Tokens
) -> None:
    before = stack.pid(VICTIM)
    async with session.post(f"{internal(stack)}/freeze", headers=tokens.header(ADMIN)) as answer:
        port = (await answer.json())["port"]
    with socket.create_connection(("127.0.0.1", port)):
        assert await status(session, f"{internal(stack)}/healthz") == 0
    await eventually(lambda: status(session, f"{internal(stack)}/healthz"), lambda seen: seen == 200)
    assert stack.pid(VICTIM) == before


async def test_production_has_no_such_paths(stack: NativeStack, session: aiohttp.ClientSession, tokens: Tokens) -> None:
    base = free_base()
    extra = stack.start_extra("notification", base, base + 1, {"ENVIRONMENT": "production"})
    try:
        url = f"http://127.0.0.1:{base + 1}"
        await eventually(lambda: status(session, f"{url}/healthz"), lambda seen: seen == 200)
        for action in ("kill", "freeze", "bug"):
            async with session.post(f"{url}/{action}", headers=tokens.header(ADMIN)) as answer:
                assert answer.status == 404
        assert extra.runs()
    finally:
        await asyncio.to_thread(extra.end)


@pytest.mark.parametrize(
    ("body", "sentence"),
    [
        ('{"kind": "typo"}', "kind: Input should be 'error'"),
        ('{"kind": "error", "seconds": 3600}', "seconds: Input should be less than or equal to 300"),
        ('{"kind": "error", "type": "order.lost.v1"}', "notification has no handler for order.lost.v1: use one of"),
        ("error", "body: Invalid JSON"),
    ],
)
def test_a_wrong_bug_is_rejected_in_a_sentence(stack: NativeStack, tokens: Tokens, body: str, sentence: str) -> None:
    with pytest.raises(StackError, match=f"responded 422.*{sentence}"):
        stack.post_internal(VICTIM, "/bug", tokens.of(ADMIN, ADMIN), body)

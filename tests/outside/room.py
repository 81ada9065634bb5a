"""Reads the control room's stream of server-sent events."""

import json
from collections.abc import Callable
from typing import Any

import aiohttp

State = dict[str, Any]


async def next_state(stream: aiohttp.ClientResponse, matches: Callable[[State], object]) -> State:
    """Return the next state in the stream that matches. Raises `AssertionError` if the stream ends first."""
    async for line in stream.content:
        if line.strip() and matches(state := json.loads(line.removeprefix(b"data: "))):
            return dict(state)
    raise AssertionError("the stream has ended")

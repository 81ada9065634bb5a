"""Invariants 1 and 11, from the client history: no acknowledged command is lost, and clients were always served.

A service stores a command's idempotency key and response in the command's own transaction. So a stored key proves that
the command was committed.
"""

import json
import re
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from itertools import chain, islice
from typing import NamedTuple

from quicksand.base import text
from quicksand.base.checkout import INFRA
from quicksand.clients.client import KEY
from quicksand.clients.database import KEPT_DAYS, from_each
from quicksand.clients.history import Command, succeeded, unknown
from quicksand.verify.bounds import STALL_SECONDS
from quicksand.verify.history import ACCEPTED
from quicksand.verify.report import Result
from quicksand.verify.snapshot import Snapshot

NO_HISTORY = "no client history: give one with --told FILE"
OPENAPI = INFRA / "edge" / "pages" / "openapi.json"
BATCH_SIZE = 1_000  # commands per query
KEY_REUSED = 422  # the status for an idempotency key that belongs to another command

# A key that its route does not require is stored as a line break and a hash, and cannot be compared.
ROUTES = """
    SELECT DISTINCT route FROM idempotency
    WHERE ($1::timestamptz IS NULL OR created_at >= $1) AND NOT starts_with(key, chr(10))
"""
# The lateral join makes Postgres use the primary key, whatever the statistics say.
STORED = """
    SELECT caller, route, key, status, body
    FROM unnest($1::text[], $2::text[], $3::text[]) AS wanted (caller, route, key), LATERAL (
        SELECT status, body FROM idempotency
        WHERE (caller, route, key) = (wanted.caller, wanted.route, wanted.key) LIMIT 1) AS stored
"""
# This query scans the whole table. It splits each stored key, which may end with a line break and a tenant.
OF_ANY_CALLER = """
    SELECT caller, route, split_part(key, chr(10), 1) AS key, status, body FROM idempotency
    WHERE split_part(key, chr(10), 1) IN (SELECT unnest($1::text[]))
"""

Responses = set[tuple[int, str | None]]  # pairs of a response's status and the `id` in its body


class Identity(NamedTuple):
    caller: str
    route: str
    key: str


async def check_commands(snapshot: Snapshot, since: datetime | None = None) -> Result:
    """Invariant 1: an acknowledged command is committed with that response, and a rejected one is not committed."""
    if not snapshot.history.commands:
        return _unchecked(1, "commands", snapshot)
    counts = ("acknowledged", "rejected", "without a response", "of those committed", "not comparable")
    result = Result(1, "commands", dict.fromkeys(counts, 0))
    result.counts["not comparable"] = snapshot.history.commands
    commands = _comparable(snapshot, await _routes(snapshot, since))
    while batch := list(islice(commands, BATCH_SIZE)):
        stored = await _responses(snapshot, dict(batch))
        for identity, attempts in batch:
            result.counts["not comparable"] -= len(attempts)
            _compare(attempts, stored[identity], snapshot, result)
    if result.counts["not comparable"]:
        result.unchecked.add("commands without a stored idempotency key")
    return result


def check_liveness(snapshot: Snapshot) -> Result:
    """Invariant 11: measure the longest time in which clients sent commands and none was accepted."""
    if not snapshot.history.commands:
        return _unchecked(11, "liveness", snapshot)
    seconds, limit = snapshot.history.waits.gap(ACCEPTED), snapshot.bounds.max_gap_seconds
    result = Result(11, "liveness", {"s longest without a command accepted": round(seconds)})
    result.loud = limit is None and seconds > STALL_SECONDS
    if snapshot.bounds.max_unasked is not None:
        result.remark = "only invariants of the project can apply --max-unasked"
    if limit is not None and seconds > limit:
        result.blame(f"no command was accepted for longer than {limit:g} s", [f"{seconds:.1f} s"])
    return result


def _unchecked(number: int, name: str, snapshot: Snapshot) -> Result:
    return Result(number, name, asked=False, remark="the history has no command" if snapshot.recorded else NO_HISTORY)


async def _routes(snapshot: Snapshot, since: datetime | None) -> dict[str, re.Pattern[str]]:
    """Return a pattern for each route that stores idempotency keys.

    OpenAPI also lists routes whose keys are all lost.
    """
    routes = {row["route"] for rows in (await from_each(snapshot.databases, ROUTES, since)).values() for row in rows}
    paths = json.loads(text.read(OPENAPI)).get("paths", {}) if OPENAPI.exists() else {}
    for path, operations in paths.items():
        for method, operation in operations.items():
            if any(parameter.get("name") == KEY for parameter in operation.get("parameters", ())):
                routes.add(f"{method.upper()} {path}")
    literal_first = sorted(routes, key=lambda route: (route.count("{"), route))
    return {route: re.compile("[^/]+".join(map(re.escape, re.split(r"\{.*?\}", route)))) for route in literal_first}


def _comparable(snapshot: Snapshot, routes: dict[str, re.Pattern[str]]) -> Iterator[tuple[Identity, list[Command]]]:
    """Yield each command with its attempts, if the command's idempotency key would still be stored after a commit."""
    since = (snapshot.now - timedelta(days=KEPT_DAYS)).timestamp()
    for keyed in snapshot.history.attempts():
        by_route: dict[str | None, list[Command]] = {}
        for line in keyed:
            request = f"{line.method} {line.path}"
            matching = (route for route, pattern in routes.items() if pattern.fullmatch(request))
            by_route.setdefault(next(matching, None), []).append(line)
        for route, attempts in by_route.items():
            first = attempts[0]
            # Skip unprintable keys, because Postgres cannot store text with a NUL or a lone surrogate.
            if route and first.sent >= since and f"{first.caller}{first.key}".isprintable():
                yield Identity(first.caller or "", route, first.key or ""), attempts


async def _responses(snapshot: Snapshot, commands: dict[Identity, list[Command]]) -> dict[Identity, Responses]:
    """Return the stored responses of these commands.

    A service with custom authentication may store a key under a principal or tenant that the client does not know. So a
    missing response is also searched under other callers, except callers that have sent the same key themselves.
    """
    stored: dict[Identity, Responses] = {identity: set() for identity in commands}
    for row in chain(*(await from_each(snapshot.databases, STORED, *zip(*commands, strict=True))).values()):
        stored[Identity(*row[:3])].add((row["status"] or 0, _id(row["body"])))
    missing: dict[str, list[Identity]] = {}
    for identity, attempts in commands.items():
        if any(succeeded(line.status) and (line.status, line.id) not in stored[identity] for line in attempts):
            missing.setdefault(identity.key, []).append(identity)
    found = await from_each(snapshot.databases, OF_ANY_CALLER, [*missing]) if missing else {}
    for caller, route, key, status, body in chain(*found.values()):
        for identity in missing[key]:
            if route == identity.route and (caller == identity.caller or not snapshot.history.has(caller, key)):
                stored[identity].add((status or 0, _id(body)))
    return stored


def _compare(attempts: Sequence[Command], stored: Responses, snapshot: Snapshot, result: Result) -> None:
    committed = any(succeeded(status) for status, _ in stored)
    if acknowledged := [line for line in attempts if succeeded(line.status)]:
        result.counts["acknowledged"] += 1
        unexplained = [line for line in acknowledged if line.id not in snapshot.explained]
        if not unexplained:
            result.counts["explained"] = result.counts.get("explained", 0) + 1
        elif not stored:
            result.blame("acknowledged, but not committed", map(_describe, unexplained))
        else:
            other = [line for line in unexplained if (line.status, line.id) not in stored]
            result.blame("acknowledged with a response that differs from the committed one", map(_describe, other))
    elif any(unknown(line.status) for line in attempts):
        result.counts["without a response"] += 1
        result.counts["of those committed"] += committed
    else:
        result.counts["rejected"] += 1
        if committed and all(line.status != KEY_REUSED for line in attempts):
            result.blame("rejected, but committed", [_describe(attempts[0])])


def _id(body: bytes | None) -> str | None:
    try:
        found = json.loads(body or b"")["id"]
    except ValueError, TypeError, KeyError:
        return None
    return None if found is None else str(found)


def _describe(line: Command) -> str:
    return f"{line.method} {line.path} by {line.caller} with key {line.key}" + (f": {line.id}" if line.id else "")

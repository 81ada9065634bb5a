"""Generates two tables of the manual: the index of the patterns, and the default policies of the guards.

A guard wraps an outgoing call in timeouts, retries, a bulkhead and a circuit breaker.
"""

import re
from collections.abc import Iterator

from chassis.cache import RedisSettings, redis
from chassis.effects import EffectSettings, effect_guard
from chassis.http import peers
from chassis.resilience import Policy
from quicksand.base.checkout import CHECKOUT
from repo_tools.repository.regions import fill

PATTERNS = "docs/concepts/patterns.md"
RESILIENCE = "docs/concepts/resilience.md"
GUARD_COLUMNS = (
    *("call", "timeout per attempt", "deadline", "attempts", "bulkhead: slots + queue"),
    *("opens at failures in a row", "or failure rate", "or slow calls", "open for", "probes"),
)


def files() -> dict[str, str]:
    """Return the text of both pages, by path."""
    return {
        PATTERNS: fill(PATTERNS, {"index": ["", *_pattern_index(), ""]}),
        RESILIENCE: fill(RESILIENCE, {"guards": ["", *_guard_table(), ""]}),
    }


def _pattern_index() -> Iterator[str]:
    """Yield a row for each section of the page. A section lists its patterns as headings, or as rows of a table."""
    yield "| | |\n|---|---|"
    for section in (CHECKOUT / PATTERNS).read_text().split("\n## ")[1:]:
        title = section.partition("\n")[0]
        if headings := re.findall(r"^### (.+)", section, re.MULTILINE):
            yield f"| {title} | {', '.join(map(_link, headings))} |"
        elif rows := re.findall(r"^\| \*\*(.+?)\*\*", section, re.MULTILINE):
            yield f"| {_link(title)} | {', '.join(rows)} |"


def _link(heading: str) -> str:
    anchor = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
    return f"[{heading}](#{anchor})"


def _guard_table() -> Iterator[str]:
    redis_timeout = RedisSettings.model_fields["timeout_seconds"].default
    yield f"| {' | '.join(GUARD_COLUMNS)} |"
    yield "|---" * len(GUARD_COLUMNS) + "|"
    # An effect (a durable job for an external call) counts its attempts in the database, not in its guard.
    yield _guard_row("an effect: cards, email", effect_guard("unused", EffectSettings()).policy, attempts="durable")
    yield _guard_row("another service: the timeline", peers.POLICY)
    yield _guard_row("Redis: cache, token buckets", redis.policy(redis_timeout))


def _guard_row(call: str, policy: Policy, attempts: str = "") -> str:
    breaker = policy.breaker
    cells = [
        call,
        f"{policy.timeout_seconds:g} s",
        f"{policy.deadline_seconds:g} s",
        attempts or str(policy.attempts),
        f"{policy.concurrency} + {policy.queue}",
        f"{breaker.consecutive_failures}",
        f"{breaker.failure_rate:.0%} of {breaker.minimum_calls}",
        f"{breaker.slow_rate:.0%} over {breaker.slow_seconds:g} s",
        f"{breaker.open_seconds:g} s",
        f"{breaker.probes}",
    ]
    return f"| {' | '.join(cells)} |"

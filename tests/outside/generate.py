"""Writes the generated text that only this repository has: the lists of suites, the API reference, two tables."""

import re
from collections.abc import Iterator

from chassis.cache import RedisSettings, redis
from chassis.effects import EffectSettings, effect_guard
from chassis.http import peers
from chassis.resilience import Policy
from outside.reference import contents
from outside.reference.markdown import FOLDER, Reference
from outside.regions import filled
from outside.runner import generate, manifest
from quicksand.base.checkout import CHECKOUT

PATTERNS = "docs/concepts/patterns.md"
RESILIENCE = "docs/concepts/resilience.md"
GUARD_COLUMNS = (
    *("dependency: use", "timeout per attempt", "deadline", "attempts", "bulkhead: slots + queue"),
    *("opens at failures in a row", "or failure rate", "or slow calls", "open for", "probes"),
)
CALLS = effect_guard("unused", EffectSettings()).policy
POLICIES = {
    "`provider`: charge, void, refund": CALLS,
    "`smtp`: email": CALLS,
    "`payment`, `notification`: timeline": peers.POLICY,
    "`redis`: cache, token buckets": redis.policy(RedisSettings.model_fields["timeout_seconds"].default),
}


def files() -> dict[str, str]:
    """The content of each file, by its path in the repository."""
    return generate.files(manifest.load()) | {
        **Reference(contents.load().pages).files(),
        PATTERNS: filled(PATTERNS, {"index": ["", *_pattern_index(), ""]}),
        RESILIENCE: filled(RESILIENCE, {"guards": ["", *_guard_table(), ""]}),
    }


def _pattern_index() -> Iterator[str]:
    yield "| | |\n|---|---|"
    for section in (CHECKOUT / PATTERNS).read_text().split("\n## ")[1:]:
        title = section.partition("\n")[0]
        if entries := re.findall(r"^### (.+)", section, re.MULTILINE):
            yield f"| {title} | {', '.join(map(_link, entries))} |"
        elif rows := re.findall(r"^\| \*\*(.+?)\*\*", section, re.MULTILINE):
            yield f"| {_link(title)} | {', '.join(rows)} |"


def _link(heading: str) -> str:
    anchor = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
    return f"[{heading}](#{anchor})"


def _guard_table() -> Iterator[str]:
    yield f"| {' | '.join(GUARD_COLUMNS)} |"
    yield "|---" * len(GUARD_COLUMNS) + "|"
    yield from (_guard_row(name, policy) for name, policy in POLICIES.items())


def _guard_row(name: str, policy: Policy) -> str:
    attempts = "durable" if name.startswith(("`provider`", "`smtp`")) else str(policy.attempts)
    breaker = policy.breaker
    cells = [
        name,
        f"{policy.timeout_seconds:g} s",
        f"{policy.deadline_seconds:g} s",
        attempts,
        f"{policy.concurrency} + {policy.queue}",
        f"{breaker.consecutive_failures}",
        f"{breaker.failure_rate:.0%} of {breaker.minimum_calls}",
        f"{breaker.slow_rate:.0%} over {breaker.slow_seconds:g} s",
        f"{breaker.open_seconds:g} s",
        f"{breaker.probes}",
    ]
    return f"| {' | '.join(cells)} |"


if __name__ == "__main__":
    texts = {CHECKOUT / path: text for path, text in files().items()}
    (CHECKOUT / FOLDER).mkdir(exist_ok=True)
    for orphan in {*(CHECKOUT / FOLDER).glob("*.md")} - texts.keys():
        orphan.unlink()
    for file, text in texts.items():
        if not file.exists() or file.read_text() != text:
            file.write_text(text)

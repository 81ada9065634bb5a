"""Colours each series by its meaning, on all dashboards. "Good" is blue, not green, for colour-blind readers."""

import re
from collections.abc import Iterator
from itertools import cycle
from typing import NamedTuple

from quicksand.base.services import SERVICES
from quicksand.observe.boards.kit import Panel
from quicksand.observe.slos import OBJECTIVES

COLOURS = {"good": "blue", "warning": "yellow", "bad": "red", "neutral": "gray"}
ALARMING = {"yellow", "orange", "red"}
# For series that are neither good nor bad, such as services: teal, violet, pink, sand, mint, slate.
IDENTITIES = ("#2bb3a3", "#a57be8", "#e583b9", "#b8a07e", "#9fdcc4", "#7f93b8")
# The last word of a series' name decides its colour, by the patterns in `MEANINGS`. That word is either literal text
# in the legend, or the value of one of `RESULT_LABELS`.
RESULT_LABELS = {"result", "status", "code", "outcome", "to"}
MEANINGS = {
    "good": r"ok|2xx|2\d\d|confirmed|done|hit|answered|achieved|closed|commits",
    "warning": r"429|503|refused|retry|retried|late|open|half_open|full|miss|behind|stale|republished|other|rollbacks",
    "bad": r"5xx|50[0-24-9]|failed|timeout|nacked|returned|parked|away|no_budget|dropped|evicted|deadlocks",
    "neutral": r"4xx|4(?!29)\d\d|rejected|duplicate|offered|limit",
    IDENTITIES[0]: r"3xx|3\d\d",
    IDENTITIES[1]: r"1xx|1\d\d",
}
# Values of these labels begin with a service's name.
SERVICE_LABELS = {"service", "consumer", "proxy", "vhost", "datname"}
LABEL = re.compile(r"\{\{\s*(\w+)\s*\}\}")


class Rule(NamedTuple):
    """The series whose whole name matches `pattern` have this colour, or `shades` of it."""

    pattern: str
    colour: str
    shades: bool = False


def colour(name: str) -> str:
    """Return Grafana's colour for a meaning such as "good". Any other name is returned unchanged."""
    return COLOURS.get(name, name)


def rules(panel: Panel) -> list[Rule]:
    """Return the colour rules of a panel's series. If several rules match, the last one wins."""
    legends = list(panel.expressions)
    own = [Rule(_ending(re.escape(word)), colour(name)) for word, name in panel.colours.items()]
    return [*_service_rules(legends), *_slo_rules(legends), *_fixed_rules(legends), *_meaning_rules(legends), *own]


def _service_rules(legends: list[str]) -> Iterator[Rule]:
    named = [legend for legend in legends if (first := LABEL.match(legend)) and first[1] in SERVICE_LABELS]
    if named and len(SERVICES) <= len(IDENTITIES):  # with more services, leave the colours to Grafana
        several = len(named) > 1 or len(LABEL.findall(named[0])) > 1
        coloured = sorted(zip(SERVICES, cycle(IDENTITIES)), key=lambda pair: len(pair[0]))
        yield from (Rule(f"{service}.*", shade, several) for service, shade in coloured)


def _slo_rules(legends: list[str]) -> Iterator[Rule]:
    if "{{sloth_slo}}" in legends:
        yield from (Rule(slo.name, shade) for slo, shade in zip(OBJECTIVES, cycle(IDENTITIES)))


def _fixed_rules(legends: list[str]) -> Iterator[Rule]:
    """Colour the legends without labels. If services have the first of `IDENTITIES`, start from the last colour."""
    fixed = [legend for legend in legends if not LABEL.search(legend) and not _meaning(legend)]
    identities = IDENTITIES[::-1] if any(_service_rules(legends)) else IDENTITIES
    return (Rule(re.escape(legend), shade) for legend, shade in zip(fixed, cycle(identities)))


def _meaning_rules(legends: list[str]) -> Iterator[Rule]:
    by_result = any(legend.endswith(f"{{{{{label}}}}}") for legend in legends for label in RESULT_LABELS)
    meant = set(map(_meaning, legends))
    return (Rule(_ending(words), colour(name)) for name, words in MEANINGS.items() if by_result or name in meant)


def _meaning(legend: str) -> str | None:
    return next((name for name, words in MEANINGS.items() if re.fullmatch(_ending(words), legend)), None)


def _ending(words: str) -> str:
    return f"(.* )?({words})"

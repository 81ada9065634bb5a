"""Formats values, legends and time labels for the dashboards' preview and for `quicksand watch`."""

import math
import re
from datetime import UTC, datetime

from quicksand.observe.boards.kit import INSTANCE

PREFIXES = ((1e9, "G"), (1e6, "M"), (1e3, "k"), (1, ""))
UNITS = {"reqps": " req/s", "m": " min"}
DAY = 86_400  # seconds
TICK_SECONDS = (10, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600, 43_200, DAY, 2 * DAY, 4 * DAY)
BINARY = ((2**30, "GiB"), (2**20, "MiB"), (2**10, "KiB"), (1, "B"))


def value(number: float, unit: str) -> str:
    """Format a number in one of Grafana's units: 0.25 in "s" is "250 ms"."""
    if not math.isfinite(number):
        return "-"
    if unit == "percentunit":
        return _percent(100 * number)
    if unit == "s":
        return _seconds(number)
    if unit == "bytes":
        return _scaled(number, BINARY, " ")
    text = _scaled(number, PREFIXES, "")
    return f"{text} {unit.removeprefix('suffix:')}" if unit.startswith("suffix:") else text + UNITS.get(unit, "")


def _percent(number: float) -> str:
    if abs(number) >= 1000:
        return f"{number:,.0f} %"
    return f"{number:.4g} %" if 99.9 <= number < 100 else f"{number:.3g} %"


def _seconds(number: float) -> str:
    size = abs(number)
    if size == 0:
        return "0 s"
    if size < 1e-3:
        return f"{number * 1e6:.3g} us"
    if size < 1:
        return f"{number * 1e3:.3g} ms"
    return f"{number:.3g} s" if size < 120 else f"{number / 60:.3g} min"


def _scaled(number: float, prefixes: tuple[tuple[float, str], ...], space: str) -> str:
    for size, name in prefixes:
        if abs(number) >= size:
            return f"{number / size:.3g}{space}{name}"
    return f"{number:.2g}"


def legend(template: str, labels: dict[str, str]) -> str:
    """Fill a legend template such as `{{service}} p95` with a series' labels."""
    if not template:
        return ", ".join(f"{name}={text}" for name, text in sorted(labels.items()) if name != "__name__")
    if template == INSTANCE and labels.get("instance", "").startswith(labels.get("service", "")):
        template = "{{instance}}"
    text = re.sub(r"\{\{\s*(\w+)\s*\}\}", lambda found: labels.get(found[1], ""), template)
    return " ".join(text.split())


def moments(start: float, end: float, most: int = 7) -> dict[float, str]:
    """Return the ticks of a time axis: up to about `most` round, non-negative Unix times, with labels in UTC."""
    apart = next((seconds for seconds in TICK_SECONDS if (end - start) / seconds <= most), TICK_SECONDS[-1])
    first, clock = max(0, math.ceil(start / apart)), "%H:%M:%S" if apart % 60 else "%H:%M"
    # A midnight gets its date. The time 0 is none: a drill's picture counts from its fault.
    times = range(first * apart, int(end) + 1, apart)
    return {at: datetime.fromtimestamp(at, UTC).strftime("%b %d" if at and not at % DAY else clock) for at in times}

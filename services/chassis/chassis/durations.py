"""`argparse` types for options that take a duration: `500ms`, `90s`, `5m`, `1h30m`, `2d`, or a bare number.

Each function raises `argparse.ArgumentTypeError` for other text. This module uses only the standard library, because it
also runs in a container image that has no other packages.
"""

import math
import re
from argparse import ArgumentTypeError

UNIT_SECONDS = {
    "ms": 0.001,
    **dict.fromkeys(("s", "sec", "second", "seconds"), 1),
    **dict.fromkeys(("m", "min", "minute", "minutes"), 60),
    **dict.fromkeys(("h", "hour", "hours"), 3600),
    **dict.fromkeys(("d", "day", "days"), 86_400),
}
TERM = rf"(\d+(?:\.\d+)?|\.\d+) *({'|'.join(UNIT_SECONDS)})(?![a-z]) *"


def seconds(text: str) -> float:
    """The duration in seconds. A bare number is seconds, and may be 0, negative or `inf`."""
    return _parse(text, "seconds")


def positive_seconds(text: str) -> float:
    """The duration in seconds, finite and above 0. A bare number is seconds."""
    return _positive(text, "seconds")


def positive_minutes(text: str) -> float:
    """The duration in minutes, finite and above 0. A bare number is minutes."""
    return _positive(text, "minutes")


def _positive(text: str, unit: str) -> float:
    if not 0 < (value := _parse(text, unit)) < math.inf:
        raise ArgumentTypeError(f"'{text}' is not a duration above 0")
    return value


def _parse(text: str, unit: str) -> float:
    if re.fullmatch(f"(?:{TERM})+", text.strip()):
        return sum(float(number) * UNIT_SECONDS[name] for number, name in re.findall(TERM, text)) / UNIT_SECONDS[unit]
    try:
        value = float(text)
    except ValueError:
        value = math.nan
    if math.isnan(value):
        raise ArgumentTypeError(f"'{text}' is not a duration such as 90s, 5m or 1h30m, or a number of {unit}")
    return value

"""Every option that takes a duration accepts a unit."""

import ast
import re
from argparse import ArgumentTypeError

import pytest

from chassis import durations
from quicksand.base.checkout import CHECKOUT

SOURCES = ("infra/quicksand/**/*.py", "infra/templates/**/*.py", "loadtest/shop/**/*.py", "services/*/*/**/*.py")
TIME = re.compile(r"\b(seconds|minutes|hours|days|duration|timeout|wait|how long|lifetime|interval)\b", re.IGNORECASE)


@pytest.mark.parametrize(
    ("text", "seconds"),
    {"90": 90, "1e2": 100, "-60": -60, "500ms": 0.5, "5m": 300, "5 min": 300, "1h30m": 5400, ".5d": 43_200}.items(),
)
def test_a_duration_is_read_in_seconds(text, seconds):
    assert durations.seconds(text) == seconds


def test_a_bare_number_keeps_the_unit_of_its_option():
    assert [durations.positive_minutes(text) for text in ("15", "90s", "2h")] == [15, 1.5, 120]


@pytest.mark.parametrize("text", ["", "m", "5x", "5M", "1m30", "5 months", "-5m", "0s", "-1", "nan", "inf", "1,5h"])
def test_other_text_is_rejected(text):
    with pytest.raises(ArgumentTypeError, match="is not a duration"):
        durations.positive_seconds(text)


def options():
    """The file, the source and the type of each option that has a type."""
    for file in (file for pattern in SOURCES for file in CHECKOUT.glob(pattern)):
        if "add_argument" in (source := file.read_text()):
            calls = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
            for call in calls:
                yield from (
                    (file, ast.unparse(call), ast.unparse(each.value)) for each in call.keywords if each.arg == "type"
                )


def test_no_command_reads_a_duration_as_a_plain_number():
    timed = [(file, call, kind) for file, call, kind in options() if TIME.search(call)]
    assert len(timed) >= 16
    assert [(file, call) for file, call, kind in timed if kind in ("int", "float", "positive")] == []

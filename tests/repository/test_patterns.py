"""The atlas, docs/patterns.md, is complete. That everything it names exists is checked by test_docs.py."""

import re

import pytest

from quicksand.checkout import CHECKOUT
from quicksand.drill.declared import Drill, drills

PAGE = (CHECKOUT / "docs" / "patterns.md").read_text()
PARTS = ["Code", "Break it", "See it", "Test", "Not taken", "Reading"]
PATTERNS = dict(re.findall(r"^### (.+?)\n(.+?)(?=^##)", PAGE, re.MULTILINE | re.DOTALL))


@pytest.mark.parametrize("name", PATTERNS)
def test_a_pattern_has_all_parts(name: str) -> None:
    assert re.findall(r"^- \*\*(.+?):\*\*", PATTERNS[name], re.MULTILINE) == PARTS


def test_the_index_has_every_pattern() -> None:
    index, _, others = PAGE.partition("\n## ")
    assert [name for name in PATTERNS if f"[{name}](#" not in index] == []
    assert [name for name in re.findall(r"^\| \*\*(.+?)\*\*", others, re.MULTILINE) if name not in index] == []


@pytest.mark.parametrize("drill", drills().values(), ids=drills())
def test_the_pattern_that_a_drill_breaks_names_the_drill(drill: Drill) -> None:
    assert f"(drills.md#{drill.name})" in PATTERNS[drill.pattern]

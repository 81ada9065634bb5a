"""The atlas, docs/concepts/patterns.md, is complete. That everything it names exists is checked by test_docs.py."""

import re

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import SERVICES
from quicksand.drill.declared import Drill, drills

PAGE = (CHECKOUT / "docs" / "concepts" / "patterns.md").read_text()
PARTS = ["Code", "Fault injection", "Signals", "Test", "Rejected alternative", "Reading"]
PATTERNS = dict(re.findall(r"^### (.+?)\n(.+?)(?=^##)", PAGE, re.MULTILINE | re.DOTALL))
ADDED = SERVICES.keys() - {"order", "payment", "notification"}  # each gets drills that the page cannot know
OURS = {name: drill for name, drill in drills().items() if name.rpartition("-")[0] not in ADDED}


@pytest.mark.parametrize("name", PATTERNS)
def test_a_pattern_has_all_parts(name: str) -> None:
    assert re.findall(r"^- \*\*(.+?):\*\*", PATTERNS[name], re.MULTILINE) == PARTS


@pytest.mark.parametrize("drill", OURS.values(), ids=OURS)
def test_the_pattern_that_a_drill_breaks_names_the_drill(drill: Drill) -> None:
    assert f"(../reference/drills.md#{drill.name})" in PATTERNS[drill.pattern]

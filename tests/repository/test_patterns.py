"""docs/concepts/patterns.md links every drill. test_docs.py checks that everything it names exists."""

import re

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import SERVICES
from quicksand.drill.declared import Drill, drills

PAGE = (CHECKOUT / "docs" / "concepts" / "patterns.md").read_text()
PATTERNS = dict(re.findall(r"^### (.+?)\n(.+?)(?=^##)", PAGE, re.MULTILINE | re.DOTALL))
ADDED = SERVICES.keys() - {"order", "payment", "notification"}  # each gets drills that the page cannot know
OURS = {name: drill for name, drill in drills().items() if name.rpartition("-")[0] not in ADDED}


@pytest.mark.parametrize("drill", OURS.values(), ids=OURS)
def test_the_pattern_that_a_drill_breaks_names_the_drill(drill: Drill) -> None:
    link = f"(../reference/drills.md#{drill.name})"
    assert link in PATTERNS.get(drill.pattern, ""), f"link it under the heading '{drill.pattern}' of patterns.md"

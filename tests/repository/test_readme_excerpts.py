"""The README's excerpts are real."""

import re

import pytest

from quicksand.base.checkout import CHECKOUT

README = (CHECKOUT / "README.md").read_text()
SOURCES = {
    "python": "infra/templates/starter/services/booking/booking/*.py",
    "text": "docs/tutorials/explore.md",  # tests/projects/explore/test_usage.py compares it with the output
}


@pytest.mark.parametrize("language", SOURCES)
def test_each_paragraph_of_an_excerpt_is_in_its_source(language):
    (block,) = re.findall(rf"^```{language}\n(.*?)\n```", README, re.MULTILINE | re.DOTALL)
    source = "".join(file.read_text() for file in CHECKOUT.glob(SOURCES[language]))
    assert [part for part in re.split(r"\n\n+", block) if f"\n{part}\n" not in source] == []

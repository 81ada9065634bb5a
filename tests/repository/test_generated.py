"""What is generated and committed is what it would be now."""

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.generate.__main__ import drift
from repo_tools.repository import excerpts
from repo_tools.repository.__main__ import files


def test_every_generated_file_is_up_to_date() -> None:
    assert "\n".join(drift()) == ""


def test_the_lists_of_suites_and_the_manuals_tables_are_up_to_date() -> None:
    stale = [path for path, text in files().items() if (CHECKOUT / path).read_text() != text]
    assert stale == [], "run make generate"


def test_each_excerpt_of_the_tour_names_a_function_that_exists() -> None:
    page = (CHECKOUT / excerpts.PAGE).read_text()
    named = [(block["path"], block["name"]) for block in excerpts.BLOCK.finditer(page)]
    assert len(named) == page.count("```python")
    assert [each for each in named if excerpts.excerpt(*each) is None] == []

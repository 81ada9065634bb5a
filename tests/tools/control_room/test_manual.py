"""The control room renders the manual itself."""

import pytest

from quicksand.control_room import manual


@pytest.mark.parametrize(
    ("markdown", "html"),
    [
        ("## Dead-letter `queue` (DLQ)", '<h2 id="dead-letter-queue-dlq">Dead-letter <code>queue</code> (DLQ)</h2>'),
        ("<img src=x onerror=f()>", "<p>&lt;img src=x onerror=f()&gt;</p>"),
        ("<!-- generated -->\ntext ![a](a.png)", "<p>text </p>"),
        ("[a](drills.md#x) [b](#y)", '<p><a href="drills.md#x">a</a> <a href="#y">b</a></p>'),
        ("[a](../../Makefile) [b](missing.md) [c](//elsewhere.example)", "<p>a b c</p>"),
        ("[a](javascript:f)", "<p>[a](javascript:f)</p>"),
    ],
)
def test_markdown_has_anchors_and_links_that_work_and_no_html_of_its_own(markdown: str, html: str) -> None:
    assert manual.render(markdown, "docs/how-to/control-room.md").strip() == html


def test_a_page_has_its_tables_and_a_wrong_path_stays_text() -> None:
    assert "<table>" in manual.page("docs/reference/glossary.md")
    assert '<td></td>\n<th class="right">ms</th>' in manual.render("| | ms |\n|---|---:|\n| a | 1 |", "docs/a.md")
    assert "&lt;b&gt;.md cannot be read here" in manual.page("<b>.md")
    assert manual.find("docs/../docker-compose.yml") is None

"""Rules for dashboards that somebody has to read at night."""

import json
import re
from itertools import combinations
from pathlib import Path
from typing import Any

import pytest

from outside import rules
from outside.promql import STRINGS, family, histograms
from quicksand.base.checkout import CHECKOUT
from quicksand.observe import runbooks
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import COLUMNS, panels, render

SCREEN_ROWS = 22  # of 38 pixels, below the menus of Grafana and a browser, on a screen 1,080 high
DOCUMENTS = {board.uid: json.loads(render(board)) for board in boards()}
PANELS = [(uid, panel) for uid, document in DOCUMENTS.items() for panel in panels(document)]
SHOWN = {panel["title"] for _, panel in PANELS}
PANELS += [  # the built-in ones that the shop replaces
    (board.uid, panel)
    for board in boards(CHECKOUT / "no-project")
    for panel in panels(json.loads(render(board)))
    if panel["title"] not in SHOWN
]
VIEWED = [pytest.param(panel, id=f"{uid}: {panel['title']}") for uid, panel in PANELS]
RANGED = re.compile(r"(?:rate|increase)\s*\(([^()\[\]]*)\[([^\]]*)\]")
PLAIN = re.compile(r"(?<![\w:])([a-zA-Z_:][\w:]*)(?:\{[^{}]*\})?(?!\s*[\w({\[:])")


@pytest.mark.parametrize("panel", VIEWED)
def test_a_panel_is_declared_with_a_plain_title_a_base_colour_and_legends(panel: dict[str, Any]) -> None:
    assert re.fullmatch(r"[A-Z][\w' -]+", panel["title"]), panel["title"]
    assert panel["fieldConfig"]["defaults"]["thresholds"]["steps"][0]["value"] is None, "`steps` begins with `~`"
    if panel["type"] not in ("table", "stat"):
        assert all(target["legendFormat"] for target in panel["targets"]), "name each query, or group it by a label"
    assert '"green"' not in json.dumps(panel), "good is blue: not everybody can tell red from green"


@pytest.mark.parametrize("panel", VIEWED)
def test_counters_are_read_only_as_rates(panel: dict[str, Any]) -> None:
    parts = histograms()
    for target in panel["targets"]:
        expr = STRINGS.sub('""', target["expr"])
        for name in PLAIN.findall(RANGED.sub("", expr)):
            grows = name.endswith("_total") or family(name, parts) in parts
            assert not grows, f"{name} only ever grows: use its rate"


@pytest.mark.parametrize("panel", VIEWED)
def test_rates_follow_the_zoom(panel: dict[str, Any]) -> None:
    """But where the title or the description says over which time."""
    for target in panel["targets"]:
        for _, window in RANGED.findall(target["expr"]):
            words = panel["description"] + panel["title"]
            assert window == "$__rate_interval" or "minute" in words, f"[{window}]"


def test_ids_are_unique_and_nothing_overlaps() -> None:
    for uid, document in DOCUMENTS.items():
        entries = [*panels(document), *(entry for entry in document["panels"] if entry["type"] == "row")]
        assert len({entry["id"] for entry in entries}) == len(entries), uid
        for panel in panels(document):
            assert panel["gridPos"]["x"] + panel["gridPos"]["w"] <= COLUMNS, panel["title"]
            references = [target["refId"] for target in panel["targets"]]
            assert len(set(references)) == len(references), panel["title"]
        for one, other in combinations(entries, 2):
            assert not overlap(one["gridPos"], other["gridPos"]), f"{one['title']} and {other['title']}"


def test_a_title_names_one_panel() -> None:
    titles = [panel["title"] for _, panel in PANELS]
    assert len(set(titles)) == len(titles)


@pytest.mark.parametrize("project", [CHECKOUT, CHECKOUT / "no-project"])
def test_the_overview_fits_on_a_screen_and_leads_to_the_other_dashboards(project: Path) -> None:
    (overview,) = (board for board in boards(project) if board.uid == "overview")
    shown = [entry for entry in json.loads(render(overview))["panels"] if entry["type"] != "row"]
    assert max(panel["gridPos"]["y"] + panel["gridPos"]["h"] for panel in shown) <= SCREEN_ROWS
    for panel in (panel for panel in shown if panel["type"] != "table"):
        links = {
            override["matcher"]["options"]: override["properties"][0]["value"][0]["url"]
            for override in panel["fieldConfig"]["overrides"]
            if override["properties"][0]["id"] == "links"
        }
        assert links.keys() == {target["refId"] for target in panel["targets"]}, panel["title"]
        for url in links.values():
            assert url.removeprefix("/d/").partition("?")[0] in DOCUMENTS
            assert "${__url_time_range}" in url


@pytest.mark.parametrize(
    ("title", "name", "colour"),
    [
        ("Edge responses", "1xx", "#a57be8"),
        ("Edge responses", "2xx", "blue"),
        ("Edge responses", "3xx", "#2bb3a3"),
        ("Edge responses", "4xx", "gray"),
        ("Edge responses", "5xx", "red"),
        ("Service responses", "404", "gray"),
        ("Service responses", "429", "yellow"),
        ("Service responses", "503", "yellow"),
        ("Service responses", "504", "red"),
        ("Client-side results", "ok", "blue"),
        ("Client-side results", "failed", "red"),
        ("Consumed events", "payment parked", "red"),
        ("Order outcomes", "provider_unavailable", "red"),
    ],
)
def test_a_series_has_the_colour_of_its_meaning(title: str, name: str, colour: str) -> None:
    (panel,) = (panel for _, panel in PANELS if panel["title"] == title)
    matching = [
        override["properties"][0]["value"]["fixedColor"]
        for override in panel["fieldConfig"]["overrides"]
        if override["matcher"]["id"] == "byRegexp" and re.match(override["matcher"]["options"].strip("/"), name)
    ]
    assert matching[-1] == colour


def overlap(one: dict[str, int], other: dict[str, int]) -> bool:
    """Whether two places share a cell."""
    return (
        one["x"] < other["x"] + other["w"]
        and other["x"] < one["x"] + one["w"]
        and one["y"] < other["y"] + other["h"]
        and other["y"] < one["y"] + one["h"]
    )


def test_dashboards_share_variables_links_and_annotations() -> None:
    for document in DOCUMENTS.values():
        used = set(re.findall(r"\$\{?(datasource|namespace|service|instance)", json.dumps(document["panels"])))
        assert {variable["name"] for variable in document["templating"]["list"]} == used
        assert [link["tags"] for link in document["links"]] == [["quicksand"]]
        assert [annotation["name"] for annotation in document["annotations"]["list"]] == ["Faults"]
        assert document["tags"] == ["quicksand"]


def test_every_alert_leads_to_a_runbook_and_a_dashboard() -> None:
    wanted = set()
    for name, alert in {rule["alert"]: rule for rule in rules.read() if "alert" in rule}.items():
        assert alert["labels"]["severity"] in (("none",) if name == "Watchdog" else ("page", "ticket")), name
        assert alert["annotations"]["dashboard_url"].rpartition("/")[2] in DOCUMENTS, name
        assert alert["annotations"]["runbook_url"] == f"{{{{ $externalURL }}}}/user/runbooks.html#{name}"
        runbook = CHECKOUT / "docs" / "runbooks" / f"{name}.md"
        text = runbook.read_text()
        assert text.startswith(f"# {name}\n"), name
        for heading in ("What it means", "What a customer feels", "Where to look", "What to do"):
            assert f"## {heading}\n" in text, f"{runbook.name} does not say: {heading}"
        wanted.add(runbook.name)
    assert {file.name for file in (CHECKOUT / "docs" / "runbooks").glob("*.md")} - {"README.md"} == wanted


def test_every_alert_has_a_label_that_names_its_component() -> None:
    of_targets = {"TargetDown", "InstanceGone", "BackendWithoutServer", "MonitoringWritesFailing", "Watchdog"}
    for rule in (rule for rule in rules.read() if "alert" in rule and rule["alert"] not in of_targets):
        is_grouped = re.search(r"by \([^)]*\b(service|consumer|queue)\b", rule["expr"])
        assert is_grouped or "component" in rule["labels"], rule["alert"]


@pytest.mark.parametrize("title", ["Firing alerts", "Alert history"])
def test_grafana_links_an_alert_to_its_runbook(title: str) -> None:
    (panel,) = (panel for _, panel in PANELS if panel["title"] == title)
    properties = [override["properties"][0] for override in panel["fieldConfig"]["overrides"]]
    [[link]] = (each["value"] for each in properties if each["id"] == "links")
    assert "/user/runbooks.html#${" in link["url"]


def test_the_page_of_runbooks_links_runbooks_and_leaves_other_paths_whole():
    page = runbooks.page()
    assert '<a href="#PoolExhausted">PoolExhausted</a>' in page
    assert '<a href="#TargetDown">waits to start</a>' in page
    assert "(../../services/payment/README.md#settlement)" in page
    assert set(re.findall(r'href="#(\w+)"', page)) <= set(re.findall(r'<section id="(\w+)"', page))


@pytest.mark.parametrize(
    ("expr", "bare"),
    [
        ("sum(orders_accepted_total)", True),
        ("sum(rate(orders_accepted_total[$__rate_interval]))", False),
        ("saga_duration_seconds_count / 2", True),
        ('rate(a{b="orders_accepted_total"}[5m])', False),
    ],
)
def test_a_counter_outside_a_rate_would_be_found(expr: str, bare: bool) -> None:  # noqa: FBT001  a case of the table
    panel = {"targets": [{"expr": expr}]}
    if bare:
        with pytest.raises(AssertionError, match="only ever grows"):
            test_counters_are_read_only_as_rates(panel)
    else:
        test_counters_are_read_only_as_rates(panel)

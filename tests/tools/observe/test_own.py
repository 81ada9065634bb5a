"""A project's own dashboards, panels, alerts and SLOs: where they go, and how their mistakes are named."""

import pytest

from quicksand.base.errors import StackError
from quicksand.metrics.declared import declared
from quicksand.observe import alerts, slos
from quicksand.observe.boards import boards

PANEL = "title: Mine, normal: Flat., unit: none, queries: {all: up}"
BOARD = f"{{title: Mine, question: Why, panels: [Availability, {{{PANEL}}}]}}"
ALERT = "- {alert: Mine, expr: up == 0, for: 1m, labels: {severity: page}}"
SLO = f"- {{name: fast, words: it is fast, target: 0.9, seconds: 1, histogram: {slos.REQUESTS}, labels: {{route: /a}}}}"


def written(project, path, text):
    (project / path).parent.mkdir(parents=True, exist_ok=True)
    (project / path).write_text(text)
    return project / path


def titles(project):
    return {board.uid: [panel.title for panel in board.panels] for board in boards(project)}


def test_the_built_in_dashboards_read_no_metric_of_a_service(tmp_path):
    own = {metric.name for metric in declared() if metric.source in {"order", "payment", "notification"}}
    queries = [query for board in boards(tmp_path) for panel in board.panels for query in panel.expressions.values()]
    assert own
    assert [name for name in own if any(name in query for query in queries)] == []


@pytest.mark.parametrize("uid", ["overview", "mine"])
def test_a_project_adds_or_replaces_a_dashboard(tmp_path, uid):
    written(tmp_path, f"grafana/boards/{uid}.yml", BOARD)
    assert titles(tmp_path) == titles(tmp_path / "none") | {uid: ["Availability", "Mine"]}


@pytest.mark.parametrize(("field", "kept"), [("before", ["Availability"]), ("replaces", [])])
def test_a_service_places_its_panel(tmp_path, field, kept):
    written(tmp_path, "services/a/panels.yml", f"- {{{PANEL}, board: overview, {field}: Availability}}")
    _, *rest = titles(tmp_path / "none")["overview"]
    assert titles(tmp_path)["overview"] == ["Mine", *kept, *rest]


def test_panels_go_into_rows(tmp_path):
    written(tmp_path, "grafana/boards/mine.yml", "{title: Mine, question: Why, panels: [CPU], rows: {More: [Memory]}}")
    own = [f"- {{{PANEL}, board: mine, {field}}}" for field in ("before: Memory", "row: Other", "size: [4, 4]")]
    written(tmp_path, "services/a/panels.yml", "\n".join(own))
    (mine,) = (board for board in boards(tmp_path) if board.uid == "mine")
    assert [panel.row for panel in mine.panels] == ["", "More", "More", "Other", ""]


@pytest.mark.parametrize(
    ("path", "text", "sentence"),
    [
        ("services/a/panels.yml", f"- {{{PANEL}, link: none}}", "there is no dashboard none"),
        ("services/a/panels.yml", f"- {{{PANEL}, link: {{some: data}}}}", "0: link has 'some', which is no legend"),
        ("grafana/boards/a.yml", BOARD.replace("Availability", "Yeld"), "no built-in panel has the title 'Yeld'"),
        ("grafana/boards/a.yml", BOARD.replace("unit", "units"), r"panels\.1\.unit"),
        ("grafana/boards/a b.yml", BOARD, "its name is the dashboard's uid"),
        ("services/a/panels.yml", f"- {{{PANEL}, board: none}}", "there is no dashboard none"),
        (
            "services/a/panels.yml",
            f"- {{{PANEL}, before: Availability}}",
            "the dashboard services has no panel 'Availability'",
        ),
    ],
)
def test_a_wrong_dashboard_is_named(tmp_path, path, text, sentence):
    written(tmp_path, path, text)
    with pytest.raises(StackError, match=f"{path}: {sentence}"):
        boards(tmp_path)


def test_an_alert_keeps_its_own_links(tmp_path):
    text = ALERT.replace("for: 1m", "annotations: {runbook_url: mine}")
    (rule,) = alerts.own_rules(written(tmp_path, "alerts.yml", text))
    assert rule.annotations == {"runbook_url": "mine", "dashboard_url": f"{alerts.GRAFANA}/d/overview"}


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ("page", "critical", "0: Mine needs the label severity"),
        ("alert: Mine", "record: mine", "0: a recording rule has only"),
        ("alert: Mine, ", "", "0: a rule has its name"),
        ("1m", "a minute", r"0\.for: "),
    ],
)
def test_a_wrong_alert_is_named(tmp_path, old, new, sentence):
    with pytest.raises(StackError, match=rf"alerts\.yml: {sentence}"):
        alerts.own_rules(written(tmp_path, "alerts.yml", ALERT.replace(old, new)))


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ("0.9", "99", r"slos\.yml: 0\.target: "),
        ("seconds: 1, ", "", "write either histogram and seconds"),
        ("name: fast", "name: availability", "there already is an SLO availability"),
        ("seconds: 1", "seconds: 0.4", r"seconds must be a bucket of .*: choose from .*0\.3, 0\.5"),
        ("route", "path", "there is no label path"),
        (slos.REQUESTS, "parked_messages", "parked_messages is no histogram"),
    ],
)
def test_a_wrong_slo_is_named(tmp_path, old, new, sentence):
    with pytest.raises(StackError, match=sentence):
        slos.check(slos.read([written(tmp_path, "slos.yml", SLO.replace(old, new))]), declared())

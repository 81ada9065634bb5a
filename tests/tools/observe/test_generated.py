"""Panels and rules know no metric that the catalogue does not, and the other way round."""

import json
from typing import Any

from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.models.dashboard import Dashboard

from outside import rules
from outside.promql import family, histograms, known, names
from quicksand.metrics.declared import FOREIGN, declared
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import TEMPLATE, panels
from quicksand.observe.generated import files

RECORDED = {"queue:messages_ready:partition", "service:declared", "service:up:count", "stack:starting"}


def expressions() -> list[str]:
    """Everything that Prometheus is ever asked."""
    shown = [expr for board in boards() for panel in board.panels for expr in panel.expressions.values()]
    told = [str(rule["expr"]) for rule in rules.read()]
    annotations = [str(each["target"]["expr"]) for each in TEMPLATE["dashboard"]["annotations"]["list"]]
    return [*shown, *told, *annotations]


def used() -> set[str]:
    """The metrics they read, without those that are recorded from others."""
    parts = histograms()
    found = {family(name, parts) for expr in expressions() for name in names(expr)}
    return {name for name in found if not name.startswith("slo:")} - RECORDED


def test_every_metric_that_is_read_is_in_the_catalogue() -> None:
    assert used() - known() == set()


def test_every_metric_in_the_catalogue_is_on_a_panel_or_in_a_rule() -> None:
    assert known() - used() == set()


def test_names_follow_prometheus() -> None:
    for metric in declared():
        assert metric.name.endswith("_total") == (metric.kind == "counter"), metric.name
        assert metric.meaning.endswith("."), f"{metric.name} is not described by a sentence"
        if metric.kind == "histogram" and metric.name not in ("consumer_batch_size_events", "timeline_harvest_ratio"):
            assert metric.name.endswith("_seconds"), metric.name
        if metric.name != "verify_violation_window_start_timestamp_seconds":  # only for violations, and capped
            assert not {"id", "order_id", "customer", "subject"} & set(metric.labels), metric.name
    assert len({metric.name for metric in FOREIGN}) == len(FOREIGN)


def test_grafanas_own_sdk_reads_the_dashboards() -> None:
    for path, text in files().items():
        if path.endswith(".json"):
            document = json.loads(text)
            read = json.loads(json.dumps(Dashboard.from_json(document), cls=JSONEncoder))
            assert outline(read) == outline(document), path


def outline(document: dict[str, Any]) -> list[Any]:
    """What would be lost first: panels, their queries and places."""
    return [
        (panel["id"], panel["type"], panel["gridPos"], [target["expr"] for target in panel["targets"]])
        for panel in panels(document)
    ]

"""Renders dashboard declarations as Grafana's JSON. template.json has the parts that dashboards and panels share."""

import json
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from string import ascii_uppercase
from typing import Any

from quicksand.base.promql import restricted
from quicksand.observe.boards import palette
from quicksand.observe.boards.kit import GROUPING, INSTANCE, Board, Panel

Json = dict[str, Any]
COLUMNS = 24
FIRST_ROW_ID = 1000  # above all panel ids, which count from 1 in declaration order; the control room links to those
SOURCE = {"type": "prometheus", "uid": "${datasource}"}
# Stacked areas have no outline: the outline of a series at zero would cover the other series.
STACKED = {"stacking": {"mode": "normal"}, "fillOpacity": 75, "lineWidth": 0}
# The lowest maximum of an axis, by unit. Without it, Grafana draws a series of zeros on an axis from 0 to 100.
SOFT_MAXIMA = {"s": 0.01, "percentunit": 0.01, "bytes": 1024}
LEGEND_BESIDE_COLUMNS = 12  # a panel this wide has room for a table of values
MAX_STATES_IN_LEGEND = 5
NAME_COLUMN_PIXELS = 200  # the width of a table's first column
WITH_EXEMPLARS = "http_server_request_duration_seconds_bucket"
# A filter that is added to the queries. Without a `namespace` label, the variable is empty and matches every series.
NAMESPACE = 'namespace=~"$namespace"'
# Prometheus serves the runbooks. Grafana's proxy finds that page on every runtime, without knowing its address.
RUNBOOKS = "/api/datasources/proxy/uid/${datasource}/user/runbooks.html"
TEMPLATE = json.loads(Path(__file__).with_name("template.json").read_text())


def render(board: Board) -> str:
    own = {"uid": board.uid, "title": board.title, "description": board.question, "panels": _rows(board.panels)}
    document = TEMPLATE["dashboard"] | own | {"templating": {"list": _variables(board)}}
    return json.dumps(document, indent=1, sort_keys=True) + "\n"


def panels(document: Json) -> list[Json]:
    """Return all panels of a rendered dashboard, including those in rows. Their positions assume open rows."""
    return [panel for entry in document["panels"] for panel in entry.get("panels", [entry])]


def _variables(board: Board) -> list[Json]:
    """Return the template variables that the dashboard's queries use."""
    queries = " ".join(query for panel in board.panels for query in panel.expressions.values())
    used = {"datasource", "namespace", *re.findall(r"\$\{?(\w+)", queries)}
    if "instance" in used:
        used.add("service")  # the choices for `instance` depend on the variable `service`
    return [variable for variable in TEMPLATE["variables"] if variable["name"] in used]


def _rows(declared: Sequence[Panel]) -> list[Json]:
    """Lay out the dashboard: first the panels that belong to no row, then each row, collapsed."""
    entries: list[Json] = []
    y = 0
    for number, row in enumerate(dict.fromkeys(["", *(panel.row for panel in declared)])):
        members = {id_: panel for id_, panel in enumerate(declared, start=1) if panel.row == row}
        placed = list(_place(members, y + bool(row)))
        heading = {"id": FIRST_ROW_ID + number, "type": "row", "title": row, "collapsed": True, "panels": placed}
        entries += [heading | {"gridPos": {"x": 0, "y": y, "w": COLUMNS, "h": 1}}] if row else placed
        y = max((panel["gridPos"]["y"] + panel["gridPos"]["h"] for panel in placed), default=y)
    return entries


def _place(members: dict[int, Panel], y: int) -> Iterator[Json]:
    """Place the panels from left to right, starting at `y`. Each line is as high as its highest panel."""
    x = height = 0
    for id_, panel in members.items():
        w, h = panel.size
        if x + w > COLUMNS:
            x, y, height = 0, y + height, 0
        yield {"id": id_, "gridPos": {"x": x, "y": y, "w": w, "h": h}, **_panel(panel)}
        x, height = x + w, max(height, h)


def _panel(panel: Panel) -> Json:
    expressions = zip(ascii_uppercase, panel.expressions.items(), strict=False)
    shared = TEMPLATE["panels"][panel.kind]
    return {
        "title": panel.title,
        "description": panel.normal,
        "type": panel.kind,
        "datasource": SOURCE,
        "fieldConfig": {"defaults": _defaults(panel, shared.get("custom")), "overrides": list(_overrides(panel))},
        "options": shared["options"] | _options(panel),
        "transformations": _transformations(panel),
        "targets": [{"refId": letter, **_target(panel.kind, *query)} for letter, query in expressions],
    }


def _defaults(panel: Panel, custom: Json | None) -> Json:
    steps = [{"value": value, "color": palette.colour(name)} for value, name in panel.steps.items()]
    defaults: Json = {"unit": panel.unit, "thresholds": {"mode": "absolute", "steps": steps}}
    limits = {"min": panel.minimum, "max": panel.maximum}
    defaults |= {name: limit for name, limit in limits.items() if limit is not None}
    if panel.needs:
        defaults["noValue"] = f"needs {panel.needs}"
    if panel.states:
        states = {str(n): {"text": text, "color": palette.colour(name)} for n, (text, name) in panel.states.items()}
        defaults["mappings"] = [{"type": "value", "options": states}]
    if panel.kind == "state-timeline" and panel.states:
        defaults["color"] = {"mode": "fixed", "fixedColor": "gray"}  # threshold colours would merge all states
    if panel.kind == "stat":
        unknown = {"match": "null+nan", "result": {"text": defaults.get("noValue", "no data"), "color": "gray"}}
        defaults["mappings"] = [*defaults.get("mappings", ()), {"type": "special", "options": unknown}]
        defaults |= {"decimals": 2} if panel.unit == "percentunit" else {}  # else 99.96 % shows as 100 %
    if panel.kind == "timeseries":
        custom = {**(custom or {}), "thresholdsStyle": {"mode": "dashed" if panel.limited else "off"}}
        custom |= {"axisSoftMax": SOFT_MAXIMA.get(panel.unit, 1)} | (STACKED if panel.stacked else {"fillOpacity": 0})
    return defaults if custom is None else defaults | {"custom": custom}


def _overrides(panel: Panel) -> Iterator[Json]:
    if panel.kind == "timeseries":
        for rule in palette.rules(panel):
            colour = {"mode": "shades" if rule.shades else "fixed", "fixedColor": rule.colour}
            yield _override("byRegexp", f"/^{rule.pattern}$/", "color", colour)
        if any(map(palette.LABEL.search, panel.expressions)):  # keep series that are all zero out of the legend
            zeros = {"reducer": "allIsZero", "op": "gte", "value": 0}
            yield _override("byValue", zeros, "custom.hideFrom", {"legend": True, "tooltip": True, "viz": False})
    if panel.kind == "table":
        for first in list(_columns(panel)["options"]["renameByName"].values())[:1]:
            yield _override("byName", first, "custom.width", NAME_COLUMN_PIXELS)
        if heading := panel.columns.get("alertname"):
            yield _override("byName", heading, "links", [_runbook("${__value.raw}")])
    for letter, legend in zip(ascii_uppercase, panel.expressions, strict=False):
        if uid := panel.links.get(legend):
            yield _override("byFrameRefID", letter, "links", [_link(uid, legend)])
        elif "{{alertname}}" in legend:
            yield _override("byFrameRefID", letter, "links", [_runbook("${__field.labels.alertname}")])


def _override(matcher: str, options: object, name: str, value: object) -> Json:
    return {"matcher": {"id": matcher, "options": options}, "properties": [{"id": name, "value": value}]}


def _link(uid: str, legend: str) -> Json:
    """Build a link to a dashboard. It keeps the time range, data source and namespace, and selects the service."""
    service = "&var-service=${__field.labels.service}" if "{{service}}" in legend else ""
    url = f"/d/{uid}?${{__url_time_range}}&${{datasource:queryparam}}&${{namespace:queryparam}}{service}"
    return {"title": f"Open the dashboard {uid}", "url": url}


def _runbook(alert: str) -> Json:
    return {"title": "Open the runbook", "url": f"{RUNBOOKS}#{alert}", "targetBlank": True}


def _options(panel: Panel) -> Json:
    width, height = panel.size
    legend = TEMPLATE["panels"][panel.kind]["options"].get("legend")
    match panel.kind:
        case "stat":
            return {"colorMode": "background_solid" if panel.limited else "none"}
        case "state-timeline":  # paginate so that row names do not overlap; omit a long legend, as bars are labelled
            shown = len(panel.states) <= MAX_STATES_IN_LEGEND
            return {"perPage": 2 * (height - 2), "legend": legend | {"showLegend": shown}}
        case "heatmap":
            return {"yAxis": {"unit": panel.unit}}
        case "timeseries" if width >= LEGEND_BESIDE_COLUMNS:
            return {"legend": legend | {"displayMode": "table", "placement": "right", "calcs": ["lastNotNull", "max"]}}
    return {}


def _transformations(panel: Panel) -> list[Json]:
    if panel.kind == "table":
        return [_columns(panel)]
    # Show a repeated first word once: the legend "api api-1" becomes "api-1".
    once = {"id": "renameByRegex", "options": {"regex": r"/^(\S+) \1/", "renamePattern": "$1"}}
    return [once] if INSTANCE in panel.expressions else []


def _columns(panel: Panel) -> Json:
    """Build a table's columns. By default, headings are the label names, and the panel's title for the value."""
    grouped = [name for query in panel.expressions.values() for name in GROUPING.findall(query)[:1]]
    labels = [label.strip() for names in grouped for label in names.split(",") if label.strip() != "le"]
    usual = {label: label.replace("_", " ").capitalize() for label in labels} | {"Value": panel.title}
    headings = {"Time": ""} | dict(panel.columns) | {name: usual[name] for name in usual if name not in panel.columns}
    options = {
        "excludeByName": {name: True for name, heading in headings.items() if not heading},
        "indexByName": {name: place for place, name in enumerate(headings)},
        "renameByName": {name: heading for name, heading in headings.items() if heading},
    }
    return {"id": "organize", "options": options}


def _target(kind: str, legend: str, expr: str) -> Json:
    """Build a panel's query. A stat uses an instant query: a range's last value can be from before an outage."""
    instant, buckets = kind in ("table", "stat"), kind == "heatmap" and "_bucket" in expr
    shape = "table" if kind == "table" else "heatmap" if buckets else "time_series"
    query_type = {"format": shape, "instant": instant, "range": not instant}
    exemplars = {"exemplar": True} if WITH_EXEMPLARS in expr and not instant else {}
    if not re.search(r"\bnamespace\b", expr):  # a project's query may choose namespaces itself
        expr = restricted(expr, NAMESPACE)
    return {"datasource": SOURCE, "expr": expr, "legendFormat": legend, **query_type, **exemplars}

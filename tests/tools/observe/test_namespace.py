"""On a shared Prometheus the dashboards show one namespace, and without that label everything."""

import json
import re
import subprocess

import yaml

from outside.promql import names
from quicksand.clients.prometheus import substitute
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import NAMESPACE, panels, render

DOCUMENTS = [json.loads(render(board)) for board in boards()]
TARGETS = [target for document in DOCUMENTS for panel in panels(document) for target in panel["targets"]]
REQUESTS = "haproxy_frontend_http_requests_total"


def test_every_selector_has_the_namespace():
    annotations = [each["target"] for document in DOCUMENTS for each in document["annotations"]["list"]]
    for target in (*TARGETS, *annotations):
        assert names(re.sub(rf"[\w:]+\{{{re.escape(NAMESPACE)}", "{", target["expr"])) == set(), target["expr"]


def test_a_panel_counts_the_chosen_namespace_or_the_series_without_one(tmp_path, monkeypatch):
    expr = next(target["expr"] for target in TARGETS if REQUESTS in target["expr"])
    shared, bundled = {',namespace="live"': 1, ',namespace="live-2"': 10}, {"": 1}
    # As Grafana fills the variable in, and as the tools do.
    cases = [(shared, expr.replace("$namespace", "live")), (bundled, expr.replace("$namespace", ""))]
    monkeypatch.delenv("QUICKSAND_NAMESPACE", raising=False)
    cases += [(bundled, substitute(expr))]
    monkeypatch.setenv("QUICKSAND_NAMESPACE", "live")
    cases += [(shared, expr), (bundled, expr)]
    tests = [
        {
            "interval": "1s",
            "input_series": [
                {"series": f'{REQUESTS}{{proxy="edge"{label}}}', "values": f"0+{rate}x120"}
                for label, rate in rates.items()
            ],
            "promql_expr_test": [
                {"expr": f"round({substitute(query)})", "eval_time": "2m", "exp_samples": [{"value": 1}]}
            ],
        }
        for rates, query in cases
    ]
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"tests": tests}))
    subprocess.run(["promtool", "test", "rules", tmp_path / "test.yml"], check=True)

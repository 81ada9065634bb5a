"""Component health tells a failing dependency from a call that needed a retry, and from one that nothing calls."""

import subprocess

import pytest
import yaml

from quicksand.clients.prometheus import substitute
from quicksand.observe.boards import find

CALLS = 'guarded_calls_total{{dependency="provider",result="{}"}}'
TRIALS = [  # the counters of failed and successful calls at each scrape, the breaker's state, and what is shown
    ("0x22 1 1", "0x22 1 1", "closed", "ok"),
    ("0x21 1 2 2", "0x21 0 1 2", "closed", "ok"),
    ("0+3x24", "0+40x24", "closed", "ok"),
    ("0+3x24", "0+2x24", "closed", "calls fail"),
    ("0x22 1 1", "5x24", "closed", "a call failed"),
    ("0x24", "5x24", "closed", "no calls"),
    ("0+1x16 16x8", "5x24", "open", "circuit open"),
    ("0+1x8 8x16", "5x24", "open", "no calls"),
    ("0+1x8 8x16", "5x22 6 6", "half_open", "ok"),
]


@pytest.mark.parametrize(("failed", "succeeded", "breaker", "shown"), TRIALS)
def test_a_dependencys_state_follows_from_its_recent_calls(tmp_path, failed, succeeded, breaker, shown):
    panel = find("Component health")[1]
    query = substitute(panel.expressions["{{dependency}}"].replace("$__rate_interval", "20s"))
    [value] = (value for value, (name, _) in panel.states.items() if name == shown)
    expected = [{"labels": '{dependency="provider"}', "value": value}]
    test = {
        "interval": "5s",
        "input_series": [
            {"series": CALLS.format("failed"), "values": failed},
            {"series": CALLS.format("ok"), "values": succeeded},
            {"series": f'circuit_breaker_state{{dependency="provider",state="{breaker}"}}', "values": "1x24"},
        ],
        "promql_expr_test": [{"expr": query, "eval_time": "2m", "exp_samples": expected}],
    }
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"tests": [test]}))
    subprocess.run(["promtool", "test", "rules", tmp_path / "test.yml"], check=True)

"""Component health tells a failing dependency from a call that needed a retry."""

import subprocess

import yaml

from quicksand.clients.prometheus import substitute
from quicksand.observe.boards import find

CALLS = 'guarded_calls_total{{dependency="provider",result="{}"}}'
CALLS_FAIL = 11
TRIALS = [  # the counters of failed and successful calls at each scrape, and whether the dependency is red
    ("0x22 1 1", "0x22 1 1", False),
    ("0x21 1 2 2", "0x21 0 1 2", False),
    ("0+3x24", "0+40x24", False),
    ("0+3x24", "0+2x24", True),
]


def test_a_dependency_is_red_only_if_many_and_a_large_share_of_its_calls_fail(tmp_path):
    query = substitute(find("Component health")[1].expressions["{{dependency}}"].replace("$__rate_interval", "20s"))
    red = [{"labels": '{dependency="provider"}', "value": CALLS_FAIL}]
    tests = [
        {
            "interval": "5s",
            "input_series": [
                {"series": CALLS.format("failed"), "values": failed},
                {"series": CALLS.format("ok"), "values": succeeded},
            ],
            "promql_expr_test": [{"expr": query, "eval_time": "2m", "exp_samples": red if is_red else []}],
        }
        for failed, succeeded, is_red in TRIALS
    ]
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"tests": tests}))
    subprocess.run(["promtool", "test", "rules", tmp_path / "test.yml"], check=True)

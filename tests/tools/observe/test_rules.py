"""Prometheus' own tool: the rules are valid, and every alert fires where it should and is silent where it should."""

import re
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from outside import rules

PROMTOOL = shutil.which("promtool") or "promtool"
TRIALS: dict[str, dict[str, dict[str, str | int]]] = yaml.safe_load(Path(__file__).with_name("trials.yml").read_text())
SITUATION = re.compile(r"(fires|silent)(?: at (\w+))?")
MINUTES, OBJECTIVE_MINUTES = 4, 30  # after which an alert is looked for
FILES = {  # objectives take long to evaluate: they are tried apart
    "alerts": ("queues.yml", "instances.yml", "alerts.yml", "services.yml"),
    "objectives": ("slos.yml", "burn-rates.yml", "lab.yml"),
}


def write_trials(directory: Path, files: Iterable[str], every: str) -> Iterator[str]:
    """Writes promtool's unit tests, a file for each alert, and yields their names.

    promtool evaluates all rules at each step of each test. So a file has only its alert and the rules that this reads.
    """
    groups = [group for name in files for group in rules.groups(name)]
    every_rule = [rule for group in groups for rule in group["rules"]]
    for name in sorted({rule["alert"] for rule in every_rule if "alert" in rule}):
        alerts = [rule for rule in every_rule if rule.get("alert") == name]
        needed = with_inputs(alerts, every_rule)
        kept = [group | {"rules": own} for group in groups if (own := [r for r in group["rules"] if r in needed])]
        tests = [trial for alert in alerts for trial in trials_of(alert)]
        document = {"rule_files": [f"{name}.rules"], "evaluation_interval": every, "tests": tests}
        (directory / f"{name}.rules").write_text(yaml.safe_dump({"groups": kept}))
        (directory / f"{name}.yml").write_text(yaml.safe_dump(document))
        yield f"{name}.yml"


def with_inputs(chosen: list[dict[str, Any]], every_rule: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """These rules, and those whose series they read, directly or not."""
    text = " ".join(str(rule["expr"]) for rule in chosen)
    more = [rule for rule in every_rule if rule.get("record", "ALERTS") in text and rule not in chosen]
    return with_inputs(chosen + more, every_rule) if more else chosen


def trials_of(alert: dict[str, Any]) -> Iterator[dict[str, Any]]:
    name: str = alert["alert"]
    labels = {"alertname": name, "alertstate": "firing", "set": "", **alert["labels"]}
    pages, minutes = labels["severity"] == "page", OBJECTIVE_MINUTES if name.endswith("Burning") else MINUTES
    state = ",".join(f'{label}="{value}"' for label, value in labels.items())
    for words, series in TRIALS[name].items():
        situation = SITUATION.match(words)
        assert situation, f"{name}: '{words}' begins neither with fires nor with silent"
        spared = labels["set"] != "lab" if "in the lab only" in words else "pages nobody" in words and pages
        spared |= "only pages" in words and not pages
        fires = situation[1] == "fires" and not spared
        firing = [{"labels": f'{{alertname="{name}"}}', "value": 1}] if fires else []
        expected = {"expr": f"count by (alertname) (ALERTS{{{state}}})", "exp_samples": firing}
        yield {
            "name": f"{name} {words}",
            "interval": "5s",
            "input_series": [
                {"series": each, "values": played(values, minutes + 1)} for each, values in series.items()
            ],
            "promql_expr_test": [{"eval_time": situation[2] or f"{minutes}m", **expected}],
        }


def played(values: str | int, minutes: int) -> str:
    """In promtool's notation."""
    text = f"{values}+0" if isinstance(values, int) else values
    return f"{text}x{12 * minutes}" if re.search(r"\+\d+$", text) else text


def promtool(directory: Path, *words: str) -> str:
    done = subprocess.run([PROMTOOL, *words], cwd=directory, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_the_rules_are_valid() -> None:
    files = [str(file) for file in sorted(rules.DIRECTORY.glob("*.yml"))]
    assert "SUCCESS" in promtool(rules.DIRECTORY, "check", "rules", *files)


@pytest.mark.slow
@pytest.mark.parametrize("trial", sorted(FILES))
def test_every_alert_fires_and_stays_silent(tmp_path: Path, trial: str) -> None:
    files = [*write_trials(tmp_path, FILES[trial], "1m" if trial == "objectives" else "5s")]
    assert promtool(tmp_path, "test", "rules", *files).count("SUCCESS") == len(files)


def test_every_alert_is_tried_in_both_situations() -> None:
    assert set(TRIALS) == {rule["alert"] for rule in rules.read() if "alert" in rule}
    for name in TRIALS.keys() - {"Watchdog"}:  # which is never silent
        situations = TRIALS[name]
        assert {"fires", "silent"} <= set(situations), name
        assert situations["fires"] != situations["silent"], name

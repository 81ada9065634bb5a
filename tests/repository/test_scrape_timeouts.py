"""The scrape jobs agree with the alert on their targets."""

import pytest
import yaml

from quicksand.base.checkout import CHECKOUT, INFRA


def seconds(duration):
    return int(duration.removesuffix("s"))


@pytest.mark.parametrize("name", ["prometheus.yml", "compose.yml"])
def test_one_scrape_that_times_out_pages_nobody(name):
    groups = yaml.safe_load((CHECKOUT / "infra/prometheus/rules/alerts.yml").read_text())["groups"]
    (alert,) = (rule for group in groups for rule in group["rules"] if rule.get("alert") == "TargetDown")
    config = yaml.safe_load((INFRA / "prometheus" / name).read_text())
    for job in (config["global"] | each for each in config["scrape_configs"]):
        down = seconds(job["scrape_interval"]) - seconds(job["scrape_timeout"])  # until the next scrape
        assert down < seconds(alert["for"]), job["job_name"]

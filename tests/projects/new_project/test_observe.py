"""A project's dashboards, rules and runbooks work without a line of its own."""

import json
import re
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest

from outside.project import quicksand

pytestmark = pytest.mark.servers


def get(project, server, path):
    url = json.loads(quicksand(project, "env", "--json"))[f"{server}_URL"]
    with closing(HTTPConnection(urlsplit(url).netloc, timeout=30)) as connection:
        connection.request("GET", path)
        return connection.getresponse().read().decode()


def test_prometheus_has_the_projects_rules_and_a_runbook_for_each_alert(hotel):
    groups = json.loads(get(hotel, "PROMETHEUS", "/api/v1/rules"))["data"]["groups"]
    rules = [rule for group in groups for rule in group["rules"]]
    alerts = {rule["name"] for rule in rules if rule["type"] == "alerting"}
    assert [rule["name"] for rule in rules if rule["health"] == "err"] == []
    assert {"OutboxStalled", "AvailabilityBurning", "BookingsLatencyBurning"} <= alerts
    assert set(re.findall(r'<section id="(\w+)"', get(hotel, "PROMETHEUS", "/user/runbooks.html"))) == {
        "README",
        *alerts,
    }


def test_the_control_room_serves_the_dashboards(hotel):
    assert "<h1>Overview" in get(hotel, "EDGE", "/dashboards")
    assert "Component health" in get(hotel, "EDGE", "/room/panels/overview?width=1200")


@pytest.mark.long
def test_no_panel_is_empty_without_saying_what_it_needs(hotel, tmp_path):
    quicksand(hotel, "load", "--rate", "3", "--duration", "30")
    quicksand(hotel, "dashboards", "--minutes", "2", "--out", str(tmp_path))
    assert len(list(tmp_path.glob("*.png"))) == len(list(hotel.glob(".monitoring_cache/grafana/dashboards/*.json"))) > 0

"""The chart's monitoring, rendered by Helm and checked by Prometheus' and Alertmanager's own tools."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from outside import rules
from outside.chart import Objects, render, run
from outside.promql import names
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.promql import restricted
from quicksand.runtimes.kubernetes import secret
from quicksand.runtimes.kubernetes.chart_monitoring import TARGETS

GRAFANA = "https://grafana.example/team"
OPERATOR = ("prometheusOperator.podMonitor=true", "prometheusOperator.prometheusRule=true")


@pytest.fixture(scope="module")
def objects() -> Objects:
    return render(*OPERATOR, f"grafana.url={GRAFANA}/", "prometheusOperator.runbooksUrl=https://git.example/runbooks")


@pytest.fixture(scope="module")
def config(objects: Objects) -> dict[str, Any]:
    return dict(yaml.safe_load(objects["ConfigMap", "prometheus"]["data"]["prometheus.yml"]))


def test_the_configuration_is_valid(objects: Objects, config: dict[str, Any], tmp_path: Path) -> None:
    # Debian 12 builds Prometheus without Kubernetes' discovery, so only a cluster checks that field.
    jobs = [{key: job[key] for key in job.keys() - {"kubernetes_sd_configs"}} for job in config["scrape_configs"]]
    (tmp_path / "prometheus").write_text(yaml.safe_dump(config | {"scrape_configs": jobs}))
    (tmp_path / "alertmanager").write_text(objects["ConfigMap", "alertmanager"]["data"]["alertmanager.yml"])
    run("promtool", "check", "config", "--syntax-only", tmp_path / "prometheus")
    run("amtool", "check-config", tmp_path / "alertmanager")


@pytest.mark.parametrize("wanted", [False, True])
def test_alertmanager_has_the_heartbeats_webhook_only_together_with_its_url(*, wanted: bool) -> None:
    found = render("existingSecret=mine", f"monitoring.heartbeat={json.dumps(wanted)}")
    receivers = yaml.safe_load(found["ConfigMap", "alertmanager"]["data"]["alertmanager.yml"])["receivers"]
    pod = found["StatefulSet", "alertmanager"]["spec"]["template"]["spec"]
    mounts = {mount["name"]: mount["mountPath"] for mount in pod["containers"][0]["volumeMounts"]}
    mounted = {
        item["key"]: f"{mounts[volume['name']]}/{item['path']}"
        for volume in pod["volumes"]
        for source in volume.get("projected", {}).get("sources", [])
        for item in source["secret"]["items"]
    }
    read = [hook["url_file"] for receiver in receivers for hook in receiver.get("webhook_configs", [])]
    assert [(secret.HEARTBEAT, file) for file in read] == [*mounted.items()]
    assert len(read) == wanted


def test_the_rules_and_dashboards_are_those_of_compose(objects: Objects) -> None:
    assert objects["ConfigMap", "prometheus-rules"]["data"] == {
        file.name: file.read_text() for file in rules.DIRECTORY.iterdir()
    }
    labelled = [one for one in objects.values() if "grafana_dashboard" in one["metadata"]["labels"]]
    assert [one["data"] for one in sorted(labelled, key=lambda one: [*one["data"]])] == [
        {file.name: file.read_text()} for file in sorted(CHECKOUT.glob("grafana/dashboards/*.json"))
    ]


def test_each_object_fits_the_annotation_of_a_client_side_apply(objects: Objects) -> None:
    assert [name for name, one in objects.items() if len(json.dumps(one)) >= 256 * 1024] == []


def test_every_job_of_compose_discovers_pods(config: dict[str, Any]) -> None:
    compose = yaml.safe_load((INFRA / "prometheus" / "compose.yml").read_text())
    discovering = {job["job_name"] for job in config["scrape_configs"] if "kubernetes_sd_configs" in job}
    assert discovering == {job["job_name"] for job in compose["scrape_configs"]} | {"workloads"}


@pytest.mark.parametrize("job", sorted(TARGETS.keys() - {"load"}))  # a load test's pod is not part of a release
def test_each_job_has_pods_with_its_port_that_admit_prometheus(objects: Objects, job: str) -> None:
    pods = {
        name: one["spec"]["template"] for (kind, name), one in objects.items() if kind in {"Deployment", "StatefulSet"}
    }
    networks = {label for label in pods["prometheus"]["metadata"]["labels"] if label.startswith("network.")}
    for workload in TARGETS[job].workloads.split("|"):
        labels, containers = pods[workload]["metadata"]["labels"], pods[workload]["spec"]["containers"]
        assert labels["app.kubernetes.io/name"] == workload
        assert TARGETS[job].port in {port["name"] for one in containers for port in one.get("ports", [])}
        assert networks & labels.keys()


def test_an_alert_links_to_the_configured_grafana(config: dict[str, Any]) -> None:
    assert config["global"]["external_labels"] == {"grafana_url": GRAFANA}
    links = {rule["annotations"]["dashboard_url"] for rule in rules.read() if "alert" in rule}
    assert {link.rpartition("/d/")[0] for link in links} == {"{{ $externalLabels.grafana_url }}"}


def test_the_operators_rules_fire_for_this_namespace_only(objects: Objects, tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(objects["PrometheusRule", "quicksand"]["spec"]))
    down = 'up{{job="edge",instance="{0}",namespace="{0}"}}'
    test = {
        "interval": "5s",
        "input_series": [{"series": down.format(namespace), "values": "1 0x9"} for namespace in ("ours", "theirs")],
        "promql_expr_test": [
            {
                "expr": 'count by (alertname, instance, namespace) (ALERTS{alertstate="firing"})',
                "eval_time": "30s",
                "exp_samples": [{"labels": '{alertname="TargetDown",instance="ours",namespace="ours"}', "value": 1}],
            }
        ],
    }
    tests = {"rule_files": ["rules.yml"], "evaluation_interval": "5s", "tests": [test]}
    (tmp_path / "test.yml").write_text(yaml.safe_dump(tests))
    run("promtool", "test", "rules", tmp_path / "test.yml")


def test_each_rule_of_the_operator_is_restricted_and_has_complete_links(objects: Objects) -> None:
    theirs = [rule for group in objects["PrometheusRule", "quicksand"]["spec"]["groups"] for rule in group["rules"]]
    (about_itself,) = [group["rules"] for group in rules.groups("alerts.yml") if group["name"] == "self-monitoring"]
    assert len(theirs) == len(rules.read()) - len(about_itself)
    for rule in theirs:
        assert names(re.sub(r'[\w:]+\{namespace="ours"', "{", rule["expr"])) == set()
        assert rule["labels"]["namespace"] == "ours"
        if "alert" in rule:
            assert rule["annotations"]["dashboard_url"].startswith(f"{GRAFANA}/d/")
            assert rule["annotations"]["dashboard_url"].endswith("?var-namespace=ours")
            assert rule["annotations"]["runbook_url"] == f"https://git.example/runbooks/{rule['alert']}.md"


@pytest.mark.parametrize(
    "expected",
    [
        "a{N} or b:c{N} offset 5m > bool 1e3",
        'sum by (a, b) (rate(orders{N,x="}",y=~"a|b"}[1m:5s])) / on (a) group_left (c) info{N}',
        'label_replace(by_hand{N}, "a", "$1", "b", "(.+)") unless time() > +Inf',
        "a{N} offset $__interval / ${__range_s}",
        'count({N,__name__=~"a.*"}) without (a)',
    ],
)
def test_a_matcher_is_added_to_selectors_and_to_nothing_else(expected: str) -> None:
    assert restricted(expected.replace("{N}", "").replace("{N,", "{"), "N") == expected


def test_without_monitoring_only_the_migration_jobs_account_is_left() -> None:
    left = render("monitoring.enabled=false", "grafana.enabled=false", "grafana.dashboards=false")
    assert ("ServiceAccount", "workload-reader") in left
    ours = re.compile("prometheus|alertmanager|pushgateway|grafana|dashboard-|workload-exporter|quicksand$")
    assert [name for _, name in left if ours.match(name)] == []


def test_another_prometheus_gets_the_workload_exporter_and_the_dashboards() -> None:
    found = render(*OPERATOR, "monitoring.enabled=false", "grafana.enabled=false")
    assert {("Deployment", "workload-exporter"), ("ConfigMap", "dashboard-overview")} <= found.keys()
    endpoints = found["PodMonitor", "quicksand"]["spec"]["podMetricsEndpoints"]
    assert {one["relabelings"][-1]["replacement"]: one["port"] for one in endpoints} == {
        job: pods.port for job, pods in TARGETS.items()
    }
    assert "runbook_url" not in json.dumps(found["PrometheusRule", "quicksand"])

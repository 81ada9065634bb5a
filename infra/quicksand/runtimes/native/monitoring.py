"""Runs and configures the monitoring: Prometheus, Alertmanager, the Pushgateway and the Redis exporter."""

import json
import os
import re
import shutil
import signal
from collections.abc import Callable
from pathlib import Path

from quicksand.base import extras, heartbeat
from quicksand.base.addresses import DASHBOARDS
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS, SMTP
from quicksand.runtimes.native import passwords
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.postgres import NODES
from quicksand.runtimes.native.program import ONE_THREAD, Program, installed
from quicksand.stack import probes

NAMES = ("prometheus", "alertmanager", "pushgateway", "redis-exporter")
INFRA = extras.monitoring_root() / "infra"
RULES = INFRA / "prometheus" / "rules"
# Placeholder in the alerts' links; replaced, because no Grafana runs here.
GRAFANA = "{{ $externalLabels.grafana_url }}"
SINGLE = {  # for each scrape job with a single target, the name of the target's port
    **{name: name for name in ("prometheus", "alertmanager", "pushgateway", "load")},
    **{one.name: one.http.name for one in SIMULATORS.values() if one.metrics},
    "edge": "edge-metrics",
    "rabbitmq": "rabbitmq-metrics",
    "redis": "redis-exporter",
}


def programs(layout: Layout, plan: Plan) -> list[Program]:
    prometheus, alertmanager = (layout.config / name / f"{name}.yml" for name in ("prometheus", "alertmanager"))
    return [
        _program(
            plan,
            "prometheus",
            f"--config.file={prometheus}",
            f"--storage.tsdb.path={layout.data('prometheus')}/tsdb",
            "--storage.tsdb.retention.time=7d",
            "--storage.tsdb.retention.size=1GB",
            f"--web.external-url=http://{HOST}:{plan.ports['prometheus']}",
            f"--web.user-assets={prometheus.with_name('rules')}",  # the runbooks, which alerts link to
            files=(prometheus, RULES),
            reload=lambda pid: os.kill(pid, signal.SIGHUP),
        ),
        _program(
            plan,
            "alertmanager",
            f"--config.file={alertmanager}",
            f"--storage.path={layout.data('alertmanager')}",
            f"--web.external-url=http://{HOST}:{plan.ports['alertmanager']}",
            "--cluster.listen-address=",  # no clustering
            files=(alertmanager,),
        ),
        _program(plan, "pushgateway", f"--persistence.file={layout.data('pushgateway')}/metrics"),
        _program(
            plan,
            "redis-exporter",
            f"--redis.addr={_redis(plan)}",
            "--redis.user=exporter",
            f"--redis.password-file={layout.config}/redis-exporter/password.json",
            ready_path="/health",
        ),
    ]


def _program(
    plan: Plan,
    name: str,
    *options: str,
    ready_path: str = "/-/ready",
    files: tuple[Path, ...] = (),
    reload: Callable[[int], None] | None = None,
) -> Program:
    port = plan.ports[name]
    binary = name if name == "prometheus" else f"prometheus-{name}"
    return Program(
        name=name,
        command=(installed(binary), f"--web.listen-address={HOST}:{port}", *options),
        waits_for=f"responds to {ready_path}",
        ready=lambda: probes.http_ok(port, ready_path),
        ports={name: port},
        environment=ONE_THREAD,
        files=files,
        reload=reload,
    )


def configure(layout: Layout, plan: Plan) -> None:
    """Write the configuration files, the scrape targets, and the Redis exporter's password file."""
    extras.render_monitoring()
    layout.configure("prometheus/prometheus.yml", (INFRA / "prometheus" / "prometheus.yml").read_text())
    shutil.rmtree(layout.config / "prometheus" / "rules", ignore_errors=True)
    dashboards = f"http://{HOST}:{plan.ports['edge']}{DASHBOARDS}"
    for file in RULES.glob("[!.#]*[!~]"):  # skip editors' lock and backup files
        layout.configure(f"prometheus/rules/{file.name}", file.read_text().replace(GRAFANA, dashboards))
    for name, found in targets(plan).items():
        layout.configure(f"prometheus/targets/{name}.json", json.dumps(found, indent=2) + "\n")
    text = (INFRA / "alertmanager" / "alertmanager.yml").read_text()
    if SMTP:
        text = text.replace(f"smtp_smarthost: {SMTP.address}", f"smtp_smarthost: {HOST}:{plan.ports[SMTP.name]}")
    layout.configure("alertmanager/alertmanager.yml", with_heartbeat(text))
    # Write the password under two keys: Debian 12's exporter looks up the bare address, Debian 13's adds the user.
    keys = (_redis(plan), _redis(plan).replace("://", "://exporter@"))
    secret = json.dumps(dict.fromkeys(keys, passwords.password(layout, "redis_exporter")))
    layout.configure("redis-exporter/password.json", secret)


def with_heartbeat(config: str) -> str:
    """Write the heartbeat URL into Alertmanager's configuration, or remove the webhook. Debian 12 lacks `url_file`."""
    setting = "url_file: /run/secrets/heartbeat_url"
    if file := heartbeat.file():
        return config.replace(setting, f"url: {json.dumps(file.read_text().strip())}")
    return re.sub(f".*{setting}.*\n", "", config)


def targets(plan: Plan) -> dict[str, list[dict[str, object]]]:
    """Return the target groups for `file_sd_configs`, by file name."""
    ports = plan.ports
    instances = [(service, name) for service in SERVICES for name in plan.instances(service)]
    return {
        **{name: [_group(ports[port], instance=name)] for name, port in SINGLE.items()},
        "services": [_group(ports.internal(name), service=service, instance=name) for service, name in instances],
        "patroni": [_group(ports[f"{node}-api"], instance=node) for node in NODES if plan.patroni],
        "backups": [_group(ports[f"{node}-backups"], instance=node) for node in NODES if plan.patroni],
    }


def _group(port: int, **labels: str) -> dict[str, object]:
    return {"targets": [f"{HOST}:{port}"], "labels": labels}


def _redis(plan: Plan) -> str:
    return f"redis://{HOST}:{plan.ports['redis']}"

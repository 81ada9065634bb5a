"""Generates the configuration of Prometheus and Alertmanager: scrape targets and alert receivers.

Run as a program, it writes all monitoring files into a directory, for projects that do not keep those files in git.
"""

import json
import sys
from pathlib import Path
from textwrap import indent

from quicksand.base import extras
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.project import FILE, PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS, SMTP
from quicksand.dev.generate.regions import fill, own_settings
from quicksand.observe import generated

SCRAPING = ("infra/prometheus/prometheus.yml", "infra/prometheus/compose.yml")
SCRAPED = [one for one in SIMULATORS.values() if one.metrics]
EMAIL = {"email_configs": [{"to": f"on-call@{PROJECT.name}.example", "send_resolved": True}]}


def files() -> dict[str, str]:
    """Return each file's text by its path in the repository. Raises `StackError`."""
    parts = regions()
    for path in SCRAPING:
        parts[path]["own"] = indent(own_settings("scrape.yml"), "  ")
    return {path: fill((KIT / path).read_text(), texts) for path, texts in parts.items()}


def render(root: Path) -> None:
    """Write all monitoring files below `root`: static, generated and the project's own. Raises `StackError`.

    Any other file in the monitoring folders below `root` is deleted.
    """
    static = {name: content for name, content in _read_files(KIT).items() if not name.startswith("grafana/dashboards/")}
    rendered = {name: text.encode() for name, text in (files() | generated.rendered()).items()}
    wanted, before = static | rendered | _read_files(CHECKOUT), _read_files(root)
    for name, content in wanted.items() - before.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_bytes(content)
    for name in before.keys() - wanted.keys():
        (root / name).unlink()


def _read_files(root: Path) -> dict[str, bytes]:
    found = (file for folder in extras.PATHS["monitoring"] for file in (root / folder).rglob("*") if file.is_file())
    return {file.relative_to(root).as_posix(): file.read_bytes() for file in found}


def regions() -> dict[str, dict[str, str]]:
    """Return the text to insert at each marker comment, keyed by file and marker name.

    Raises `StackError` if `[receiver]` in quicksand.toml is invalid.
    """
    by_dns = f"dns_sd_configs: [{{names: [{', '.join(SERVICES)}], type: A, port: 8081, refresh_interval: 5s}}]"
    static = 'static_configs: [{{targets: ["{0.http.address}"], labels: {{instance: {0.name}}}}}]'
    return {
        "infra/prometheus/compose.yml": {
            "targets": f"    {by_dns}\n" if SERVICES else "",
            "simulators": _jobs(static),
        },
        "infra/prometheus/prometheus.yml": {
            "simulators": _jobs("file_sd_configs: [{{files: [targets/{0.name}.json]}}]")
        },
        "infra/prometheus/rules/alerts.yml": {
            "backends": "        expr: >-\n"
            f'          haproxy_backend_active_servers{{proxy=~"{"|".join(SERVICES)}"}} == 0'
            " unless haproxy_backend_backup_servers > 0\n"
            # While the stack starts, ignore a service that was ready in at most one scrape: HAProxy counts a new
            # instance as ready until its first health check fails.
            "          unless (sum_over_time(haproxy_backend_active_servers[5m])\n"
            "          == max_over_time(haproxy_backend_active_servers[5m]) and on () stack:starting)\n",
            "subjects": "          summary: "
            f'"{{{{ $labels.service }}}} retries failing events of {{{{ $value }}}} {PROJECT.subjects}"\n',
        },
        "infra/prometheus/rules/instances.yml": {
            "declared": "".join(
                f"      - {{record: 'service:declared', expr: vector(1), labels: {{service: '{name}'}}}}\n"
                for name in SERVICES
            )
        },
        "infra/alertmanager/alertmanager.yml": {"smtp": _smtp(), "receiver": _receiver()},
    }


def _jobs(targets: str) -> str:
    return "".join(f"  - job_name: {one.name}\n    {targets.format(one)}\n" for one in SCRAPED)


def _smtp() -> str:
    if not SMTP:
        return ""
    return f"  smtp_smarthost: {SMTP.address}\n  smtp_from: alerts@{PROJECT.name}.example\n  smtp_require_tls: false\n"


def _receiver() -> str:
    """Return the alert receiver: the project's own, or else email to the SMTP simulator, or else an empty one."""
    receiver = PROJECT.tables["receiver"] or (EMAIL if SMTP else {})
    for key, value in receiver.items():
        if not (key.endswith("_configs") and isinstance(value, list) and all(isinstance(one, dict) for one in value)):
            raise StackError(
                f"{FILE}: [receiver] cannot have this {key}: write Alertmanager's integrations,"
                ' such as webhook_configs = [{url = "http://pager.example/alerts"}]'
            )
    return "".join(f"    {key}: {json.dumps(value, default=str)}\n" for key, value in receiver.items())


if __name__ == "__main__":
    try:
        render(Path(sys.argv[1]))
    except StackError as error:
        sys.exit(str(error))

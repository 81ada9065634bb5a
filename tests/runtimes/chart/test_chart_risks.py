"""Helm lists production's open choices in one message, before it applies anything."""

import re
import subprocess

import pytest

from outside.chart import helm

PRODUCTION = "environment=production,existingSecret=quicksand"
DEFAULTS = "local-backups,mail-simulator,no-heartbeat,no-receiver,provider-simulator,unlimited-reservations"


def refusal(*values: str) -> str:
    done = subprocess.run(helm("template", values=(PRODUCTION, *values)), capture_output=True, text=True, check=False)
    assert bool(done.returncode) == ("production has open choices" in done.stderr), done.stderr
    return done.stderr


def names(message: str) -> set[str]:
    return {*re.findall(r"(?m)^  ([\w-]+): ", message)}


def test_one_message_lists_every_default_and_its_last_line_accepts_them() -> None:
    message = refusal()
    assert names(message) == {*DEFAULTS.split(",")}
    assert f"acceptRisks: [{DEFAULTS.replace(',', ', ')}]" in message
    assert refusal(f"acceptRisks={{{DEFAULTS}}}") == ""


@pytest.mark.parametrize(
    ("values", "settled", "opened"),
    [
        ("services.order.env.QS_MAX_UNPAID_UNITS=10", "unlimited-reservations", ""),
        ("services.order.env.QS_MAX_UNPAID_UNITS=0", "", ""),
        ("services.payment.env.QS_PROVIDER=stripe", "provider-simulator", ""),
        ("services.notification.env.QS_SMTP_HOST=smtp.example", "mail-simulator", "plain-text"),
        ("simulators.enabled=false", "mail-simulator provider-simulator", ""),
        ("postgres.backupRepository=true,monitoring.heartbeat=true", "local-backups no-heartbeat", ""),
        ("monitoring.enabled=false,grafana.enabled=false", "no-heartbeat no-receiver", ""),
        ("postgres.enabled=false,postgres.hosts={db.example:5432}", "local-backups", "plain-text"),
        ("redis.enabled=false,redis.host=cache.example,service.env.QS_REDIS_TLS=true", "", ""),
        ("acceptRisks={local-backups,local-backup}", "local-backups", "local-backup"),
    ],
)
def test_values_settle_and_open_risks(values: str, settled: str, opened: str) -> None:
    assert names(refusal(values)) == {*DEFAULTS.split(",")} - {*settled.split()} | {*opened.split()}


@pytest.mark.parametrize(
    "values",
    [
        "ingress.enabled=true,ingress.host=shop.example",
        "httpRoute.enabled=true,httpRoute.parentRefs[0].name=public,httpRoute.hostnames={shop.example}",
        "edge.service.type=LoadBalancer,controlRoom.enabled=false",
    ],
)
def test_the_development_secrets_are_published_only_by_name(values: str) -> None:
    def errors(*more: str) -> str:
        command = helm("template", values=(values, "edge.trustedProxies={10.1.0.0/16}", *more))
        return subprocess.run(command, capture_output=True, text=True, check=False).stderr

    assert "acceptRisks: [public-development]" in errors()
    assert errors("acceptRisks={public-development}") == errors("existingSecret=quicksand") == ""

"""docs/how-to/production.md and the pages that it links, as printed, each command in a new shell.

The test replaces only what an operator would: host names, ports, passwords, and the CA of its stand-ins.
"""

import json
import re
import ssl
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPSConnection
from uuid import uuid4

import pytest
import yaml

from production.host import NAME, new_host, printed, risks_of_engine
from production.third_parties import CA, S3_SECRET, STRIPE, STRIPE_KEY, ThirdParties
from quicksand.base.certificates import new_pair
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST
from quicksand.clients.prometheus import Prometheus
from quicksand.runtimes.docker import containers
from quicksand.stack.risks import RISKS

LINKS = PAYMENTS, EMAIL, _, BACKUPS, _, ALERTS, HEARTBEAT = (
    "payments.md#setup-with-compose",
    "email.md#smtp-server-configuration",
    "../reference/service-manifest.md#risks",
    "backups.md#a-repository-in-s3",
    "external-servers.md#tls",
    "alerts.md#receivers",
    "#heartbeat",
)
HTTPS, LOGIN, FIRST, LAST = "https.md", "login.md", "production.md", "production.md#start-and-check"
KEY, CERTIFICATE = new_pair("shop", ["localhost"])
ALWAYS = "groups: [{name: trial, rules: [{alert: Trial, expr: vector(1), labels: {severity: page}}]}]"


@pytest.fixture
def host(tmp_path):
    with new_host(tmp_path) as host:
        yield host


def test_no_row_of_the_checklist_is_left_out():
    page = (CHECKOUT / "docs/how-to/production.md").read_text()
    assert tuple(re.findall(r"(?m)^\|.*\]\((.*?)\)", page)) == LINKS
    assert set(re.findall(r"(?m)^\| `(.*?)`", page)) == {"old-docker", *(risk.name for risk in RISKS)}


@pytest.mark.timeout(1800)
def test_the_checklist_as_printed(host):
    secrets, up = printed(FIRST, "sh").splitlines()
    host.shell(secrets)
    accept_what_is_listed(host, up)
    others = ThirdParties(host)
    start_on_the_simulators(host)
    add_https_email_and_a_receiver(host, others)
    add_login_payments_and_backups(host, others)
    change_nothing(host)
    operate_with_open_choices(host)


def accept_what_is_listed(host, up):
    said = host.shell(up, status=1)
    of_stack = {risk.name for risk in RISKS} - {"plain-text"}
    assert risks(said) == {*of_stack, *risks_of_engine()}
    assert risks(host.shell("docker compose up --wait", status=1)) == of_stack
    assert not containers.with_jobs(NAME)
    host.append(".env", re.search(r"set (QS_MAX_UNPAID_UNITS=\d+)", said)[1])
    host.append(".env", re.search("ACCEPT_RISKS=.*", host.shell(up, status=1))[0])


def start_on_the_simulators(host):
    said = host.steps("quicksand up\nquicksand check payment\nquicksand doctor")
    assert_addresses_work(said["quicksand up"])
    for command in ("demo", "load", "kill payment"):
        assert "nothing was" in host.at_terminal(f"quicksand {command}", "yes", status=2)
        assert f"set CONFIRM={NAME}" in host.shell(f"quicksand {command}", status=2)
    pages = 'max_over_time(ALERTS{alertstate="firing",severity="page"}[1h])'
    assert not Prometheus(f"http://{HOST}:{host.ports['PROMETHEUS_PORT']}").at(pages, time.time())


def add_https_email_and_a_receiver(host, others):
    others.start("outside")
    host.save(host.secrets / "edge" / "certificate.pem", CERTIFICATE + KEY)
    host.override(yaml.safe_load(printed(HTTPS, "yaml").replace(":8443:", f":{host.spare_port(0)}:")))
    host.append(".env", printed(HTTPS, "") + printed(f"{HTTPS}#hsts-and-other-headers", ""))
    host.save(host.secrets / "smtp_password", "of-the-mail-server\n")
    host.append(".env", f"{printed(EMAIL, '')}QS_SMTP_CA_FILE={CA}")
    host.append("quicksand.toml", printed(ALERTS, "toml"))
    host.save(host.secrets / "heartbeat_url", "http://outside/heartbeat\n")
    host.append(".env", printed(f"production.md{HEARTBEAT}", ""))
    host.shell("quicksand generate")
    host.save(trial := host.checkout / "infra/prometheus/rules/trial.yml", ALWAYS)
    host.append("infra/redis/redis.conf", "maxmemory 50000000")
    host.append("infra/rabbitmq/compose.conf", "channel_max = 1234")
    host.shell("ENVIRONMENT=development docker compose up --detach --no-deps room")  # a mistake, which `up` repairs

    said = host.shell("quicksand up", status=1)
    assert risks(said) == {"mail-simulator", "no-receiver", "no-heartbeat"}, "settled, so their names must go"
    host.append(".env", re.search("ACCEPT_RISKS=.*", said)[0])
    said = host.shell("quicksand up")
    assert f"https://{HOST}:{host.spare_port(0)}/shop" in said
    assert_addresses_work(said)
    assert "room" not in containers.of(NAME)
    assert "50000000" in host.shell("quicksand admin redis CONFIG GET maxmemory")
    assert "1234" in host.shell("quicksand admin rabbitmq environment | grep channel_max")
    wait(lambda: '"alertname":"Trial"' in others.received())
    wait(lambda: '"receiver":"heartbeat"' in others.received())
    trial.unlink()

    admin = host.shell("quicksand token owner --scope admin").strip()
    product = {"name": "Concert", "price_cents": 25000, "stocked": 50}
    assert api(host, "PUT", "/products/concert", admin, product).status in {200, 201}
    buy(host, others, host.shell("quicksand token first").strip(), "tok_ok", "first@shop.example")
    assert "they go to a real mail server" in host.shell("quicksand verify")


def add_login_payments_and_backups(host, others):
    others.start("stripe bucket")
    host.append(".env", f"{printed(LOGIN, '')}QS_TOKEN_CA_FILE={CA}")
    for name, secret in {
        "api_key": STRIPE_KEY,
        "ledger_key": STRIPE_KEY,
        "webhook_secret": f"whsec_{uuid4().hex}",
    }.items():
        host.save(host.home / "stripe-secrets" / name, secret, 0o600)
    host.append(".env", f"QS_STRIPE_API_BASE={STRIPE}\nSTRIPE_LEDGER_URL={STRIPE}")
    host.accept("local-backups")
    host.steps(printed(PAYMENTS, "sh"))
    options = printed(BACKUPS, "ini").replace("...", S3_SECRET)
    wait(lambda: others.create_bucket(re.search("bucket=(.*)", options)[1]))
    host.save(host.secrets / "backup.conf", f"{options}repo1-s3-uri-style=path\nrepo1-storage-ca-file={CA}\n")
    host.append(".env", f"BACKUP_CONF={host.secrets}/backup.conf")
    host.accept()

    said = host.steps(printed(LAST, "sh"))
    assert not re.search(r"warning: .*(\.env|COMPOSE_FILE)", said["quicksand up"])
    assert "shop-backups" in said["quicksand backup"]
    buy(host, others, others.token("second"), others.card(), "second@shop.example")
    host.shell("docker compose run --rm tools verify; docker compose run --rm tools doctor")


def change_nothing(host):
    """Plain Compose in a new shell, files with the same content, a wrong file and an open choice stop no container."""

    def starts():
        return {name: one.started for name, one in containers.of(NAME).items() if name != containers.LOCALHOST}

    before = starts()
    host.shell("docker compose up --wait")
    host.shell("touch infra/rabbitmq/* infra/redis/* && quicksand up")
    host.append("infra/alertmanager/alertmanager.yml", "misspelt: true")
    assert "alertmanager keeps its configuration" in host.shell("quicksand up", status=1)
    host.append(".env", "BACKUP_CONF=\nQS_MAX_UNPAID_UNITS=0")  # both would recreate containers
    assert risks(host.shell("docker compose up --wait", status=1)) == {"local-backups", "unlimited-reservations"}
    assert starts() == before


def operate_with_open_choices(host):
    host.steps("quicksand backup\nquicksand rotate rabbitmq tokens\nquicksand restart payment")
    host.steps("docker compose restart redis\ndocker compose run --rm tools parked list payment\ndocker compose down")
    assert risks(host.shell("quicksand up", status=1)) == {"local-backups", "unlimited-reservations"}
    assert {one.service for one in containers.with_jobs(NAME)} == {"outside", "stripe", "bucket"}  # the stand-ins


def buy(host, others, token, card, email):
    def order(quantity):
        body = {"items": [{"sku": "concert", "quantity": quantity}], "payment_token": card, "email": email}
        return api(host, "POST", "/orders", token, body)

    assert "quota_exceeded" in order(11).text
    accepted = order(2)
    assert accepted.status == 202, accepted.text
    headers = [
        accepted.headers[name] for name in ("Cache-Control", "X-Content-Type-Options", "Strict-Transport-Security")
    ]
    assert headers == ["no-store", "nosniff", "max-age=31536000"]
    wait(lambda: json.loads(api(host, "GET", accepted.headers["Location"], token).text).get("status") == "confirmed")
    wait(lambda: f"email from tickets@example.com to {email}" in others.received())


def risks(output):
    """The names in a refusal. BuildKit begins each line with its step and a time."""
    assert "production has open choices" in output, output[-3000:]
    return set(re.findall(r"(?m)^(?:#\d+ )?[\d.]* {2,3}([a-z]+-[a-z]+): ", output))


def assert_addresses_work(output):
    found = re.findall(rf"(?m)^  (https?)://{HOST}:(\d+)(\S*)", output)
    assert found
    assert [each for each in found if request(*each).status >= 400] == []


def api(host, method, path, token, body=None):
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json", "Idempotency-Key": uuid4().hex}
    return request("https", host.spare_port(0), path, method, body=body and json.dumps(body), headers=headers)


def request(scheme, port, path, method="GET", **more):
    trusting = ssl.create_default_context(cadata=CERTIFICATE[CERTIFICATE.index("-----BEGIN") :])
    place = f"localhost:{port}"
    with closing(HTTPSConnection(place, context=trusting) if scheme == "https" else HTTPConnection(place)) as client:
        client.request(method, path or "/", **more)
        response = client.getresponse()
        response.text = response.read().decode()
        return response


def wait(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(2)

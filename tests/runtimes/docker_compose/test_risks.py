"""Production's open choices: `quicksand up` and plain Compose list the same ones, and each printed line settles one."""

import json
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from docker_compose.conftest import compose_config
from quicksand.base import backup_settings
from quicksand.base.checkout import INFRA
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import containers, preflight
from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.stack import StackError

Refusal = Callable[..., str]

DEFAULTS = ["provider-simulator", "mail-simulator", "unlimited-reservations", "local-backups"]
DEFAULTS += ["no-receiver", "no-heartbeat"]
SMTP, STRIPE = "services/notification/smtp.compose.yml", "services/payment/stripe.compose.yml"
WITH_TLS = "QS_DATABASE_TLS=true\nexport QS_BROKER_TLS='True'\nQS_REDIS_TLS=1\n"


def of_plain_compose(**variables: str) -> str:
    """Run the script of the check's build, with the arguments and the files that Compose gives it."""
    done = compose_config(**variables)
    assert done.returncode == 0, done.stderr
    build = json.loads(done.stdout)["services"][RISKS_CHECK]["build"]
    given = {name: build["args"][name] for name in re.findall(r"(?m)^ARG (\w+)", build["dockerfile_inline"])}
    script = re.sub(r"/servers(?=/)", build["context"], (INFRA / "compose/check-risks").read_text())
    shell = {"env": given | {"PATH": os.environ["PATH"]}, "capture_output": True, "text": True}
    ran = subprocess.run(["sh"], input=script, check=False, **shell)
    assert (ran.returncode, ran.stderr) == (int(bool(ran.stdout)), "")
    return ran.stdout


def of_quicksand_up(**variables: str) -> str:
    with pytest.MonkeyPatch.context() as shell:
        for name, value in variables.items():
            shell.setenv(name, value)
        try:
            preflight.check_risks(json.loads(compose_config("--profile", "*", **variables).stdout)["services"])
        except StackError as error:
            return str(error)
    return ""


@pytest.fixture(params=[of_plain_compose, of_quicksand_up])
def refusal(request: pytest.FixtureRequest) -> Refusal:
    return lambda **variables: request.param(ENVIRONMENT="production", **variables)


def names(message: str) -> list[str]:
    return re.findall(r"(?m)^  ([\w-]+): ", message)


def with_files(*files: str) -> dict[str, str]:
    return {"COMPOSE_FILE": os.pathsep.join(["docker-compose.yml", *files])}


def test_one_message_lists_every_default_and_its_last_line_accepts_them(refusal: Refusal) -> None:
    message = refusal()
    assert names(message) == DEFAULTS
    assert "set QS_MAX_UNPAID_UNITS=10" in message
    assert len(message.splitlines()) < 10, "BuildKit repeats only the last ten lines of a failed step"
    assert refusal(ACCEPT_RISKS=message.rpartition("ACCEPT_RISKS=")[2].strip()) == ""


def test_a_name_accepts_only_its_own_risk_and_the_printed_line_keeps_it(refusal: Refusal) -> None:
    message = refusal(ACCEPT_RISKS="mail-simulator, no-receiver", QS_MAX_UNPAID_UNITS="0")
    assert names(message) == ["provider-simulator", "unlimited-reservations", "local-backups", "no-heartbeat"]
    assert message.strip().endswith(f"ACCEPT_RISKS={','.join(DEFAULTS)}")


def test_real_systems_settle_the_risks_and_a_lost_line_opens_one_again(refusal: Refusal, tmp_path: Path) -> None:
    (backups := tmp_path / "backup.conf").write_text("[global]\nrepo1-type=s3\n")
    (heartbeat := tmp_path / "heartbeat_url").write_text("https://heartbeat.example/1\n")
    settled = with_files(SMTP, STRIPE) | {"QS_SMTP_HOST": "smtp.example.com", "STRIPE_SECRETS": str(tmp_path)}
    settled |= {"QS_MAX_UNPAID_UNITS": "10", "HEARTBEAT_URL_FILE": str(heartbeat), "ACCEPT_RISKS": "no-receiver"}
    assert refusal(**settled, BACKUP_CONF=str(backups)) == ""
    for lost in ({}, {"BACKUP_CONF": ""}, {"BACKUP_CONF": f"./{backup_settings.DEFAULT}"}):
        assert names(refusal(**settled, **lost)) == ["local-backups"]


def test_a_mail_server_that_no_container_gets_settles_nothing(refusal: Refusal) -> None:
    assert "mail-simulator" in names(refusal(QS_SMTP_HOST="smtp.example.com"))


@pytest.mark.parametrize(
    ("for_all", "for_payment", "is_plain"),
    [
        (WITH_TLS, "", False),
        ("", "", True),
        (WITH_TLS.replace("QS_REDIS", "# QS_REDIS"), "", True),
        (WITH_TLS, "QS_DATABASE_TLS=false\n", True),
    ],
)
def test_external_servers_need_tls_and_have_their_own_backups(
    refusal: Refusal, tmp_path: Path, for_all: str, for_payment: str, *, is_plain: bool
) -> None:
    servers = "QS_DATABASE_HOSTS=db.example:5432\nQS_BROKER_HOST=mq.example\nQS_REDIS_HOST=cache.example\n"
    (tmp_path / "servers.env").write_text(servers + for_all)
    (tmp_path / "payment.env").write_text(for_payment)
    found = names(refusal(**with_files("infra/compose/own-servers.yml"), OWN_SERVERS=str(tmp_path)))
    assert {*found} & {"plain-text", "local-backups"} == ({"plain-text"} if is_plain else set())


def test_up_also_sees_leftover_names_a_false_mark_and_backups_that_stay_local(tmp_path: Path) -> None:
    (backups := tmp_path / "backup.conf").write_text("[global]\nrepo1-retention-full=9\n# repo1-type=s3\n")
    others = [name for name in DEFAULTS if name not in {"provider-simulator", "local-backups"}]
    given = {"QS_MAX_UNPAID_UNITS": "10", "PROVIDER_REPLACED": "true", "BACKUP_CONF": str(backups)}
    message = of_quicksand_up(ENVIRONMENT="production", ACCEPT_RISKS=",".join(others), **given)
    assert names(message) == ["provider-simulator", "local-backups", "unlimited-reservations"]
    assert "unlimited-reservations: this stack has no such risk; remove it" in message


def test_development_has_no_question() -> None:
    assert RISKS_CHECK not in json.loads(compose_config().stdout)["services"]
    assert of_plain_compose(COMPOSE_PROFILES="production") == ""


def test_the_build_stops_no_command_of_quicksand(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(containers, "of", lambda _: {})
    assert of_plain_compose(**ComposeStack("risks").environment() | {"ENVIRONMENT": "production"}) == ""


@pytest.mark.parametrize("address", [{}, {"host_ip": "192.0.2.1"}, {"host_ip": "::"}])
def test_development_opens_a_port_to_other_hosts_only_by_name(
    address: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    services = json.loads(compose_config("--profile", "*").stdout)["services"]
    services["my-own"] = {"ports": [{"published": "80"}]}
    preflight.check_private(services)
    services["edge"]["ports"].append({"published": "443", **address})
    with pytest.raises(StackError, match=r"port 443 of edge .* ACCEPT_RISKS=public-development"):
        preflight.check_private(services)
    monkeypatch.setenv("ACCEPT_RISKS", "public-development")
    preflight.check_private(services)


def test_production_on_an_engine_that_exposes_the_loopback_is_a_risk(monkeypatch: pytest.MonkeyPatch) -> None:
    services = json.loads(compose_config("--profile", "*", ENVIRONMENT="production").stdout)["services"]
    with pytest.raises(StackError, match="old-docker: other hosts"):
        preflight.check_risks(services, is_exposed=True)
    monkeypatch.setenv("ACCEPT_RISKS", ",".join([*DEFAULTS, "old-docker"]))
    preflight.check_risks(services, is_exposed=True)

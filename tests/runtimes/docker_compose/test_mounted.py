"""What `up` finds beyond `docker compose up`: changed files, and configuration that Compose ignores."""

import json
import os
import shutil
import time
from pathlib import Path
from types import SimpleNamespace

import pytest

from docker_compose.conftest import compose_config
from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.compose import mounted, pitfalls
from quicksand.runtimes.docker import containers, images, production
from quicksand.stack import StackError, simulated

MAIL, STRIPE = "services/notification/smtp.compose.yml", "services/payment/stripe.compose.yml"
TICK_SECONDS = 0.02  # the resolution of files' times


def binds(service):
    found = (each for each in service.get("volumes", ()) if each["type"] == "bind")
    return [
        Path(each["source"]) for each in found if each["target"] not in {"/health", "/probe", "/token-keys", "/engine"}
    ]


@pytest.fixture
def project(config, tmp_path, monkeypatch):
    """The lasting containers, with copies of their files."""
    monkeypatch.setattr(mounted, "RECORDS", tmp_path / "records")
    lasting = config | {
        "services": {name: one for name, one in config["services"].items() if name not in containers.JOBS}
    }
    for path in {path for paths in mounted.sources(lasting).values() for path in paths} - {Path(os.devnull)}:
        (copy := tmp_path / path.relative_to(CHECKOUT)).parent.mkdir(parents=True, exist_ok=True)
        (shutil.copytree if path.is_dir() else shutil.copy)(path, copy)
    return json.loads(json.dumps(lasting).replace(str(CHECKOUT), str(tmp_path)))


def outdated_after(project, change):
    running = {
        name: SimpleNamespace(id=name, service=name, state="running", started=time.time())
        for name in project["services"]
    }
    mounted.Mounted(project).record(running)
    time.sleep(TICK_SECONDS)
    change()
    return {one.service for one in mounted.Mounted(project).outdated(running)}


def test_every_mounted_file_outdates_exactly_its_containers(project, tmp_path):
    readers = {tmp_path / "infra/compose/backup.conf": {"postgres-1", "postgres-2"}}
    for name, service in project["services"].items():
        for path in binds(service):
            for file in filter(Path.is_file, path.rglob("*")) if path.is_dir() else [path]:
                readers.setdefault(file, set()).add(name)
    assert readers[tmp_path / "infra/alertmanager/alertmanager.yml"] == {"alertmanager"}
    for file, names in readers.items():
        assert outdated_after(project, lambda file=file: file.write_text("changed")) == names, file


def test_a_deletion_and_an_older_file_count_and_the_same_content_does_not(project, tmp_path):
    (older := tmp_path / "older").write_text("older")
    os.utime(older, (0, 0))
    file = tmp_path / "infra/rabbitmq/rabbitmq.conf"
    assert outdated_after(project, file.touch) == set()
    assert outdated_after(project, lambda: older.replace(file)) == {"rabbitmq"}
    assert outdated_after(project, (tmp_path / "infra/prometheus/rules/lab.yml").unlink) == {"prometheus"}


@pytest.fixture
def dot_env(tmp_path, monkeypatch):
    monkeypatch.setattr(images, "OFFICIAL", file := Path(shutil.copy(images.OFFICIAL, tmp_path)))
    monkeypatch.setattr("quicksand.base.env_file.FILE", file)
    monkeypatch.setattr(pitfalls, "CHECKOUT", tmp_path)
    return file


@pytest.mark.parametrize("name", ["secrets", 'it\'s "my" #1 \\n'])
def test_selected_secrets_last_and_switch_the_control_room_off(dot_env, tmp_path, name):
    production.select(tmp_path / name)
    project = json.loads(compose_config("--env-file", str(dot_env)).stdout)
    assert project["secrets"]["grafana-admin"]["file"] == str(tmp_path / name / "grafana/admin")
    assert env_file.read(dot_env)["SECRETS"] == str(tmp_path / name)
    assert "room" not in project["services"]
    assert not [*pitfalls.warnings(project, {})]


def test_new_passwords_are_not_selected_for_a_stack_with_data(tmp_path, monkeypatch):
    monkeypatch.setattr(containers, "volumes", lambda _: {"postgres-1-data"})
    with pytest.raises(StackError, match="have other passwords"):
        production.check_can_switch("shop", tmp_path)


@pytest.mark.parametrize(
    ("line", "shell", "warning"),
    [
        ("", {"ENVIRONMENT": "production", "SECRETS": "/own"}, "only this shell sets ENVIRONMENT, SECRETS"),
        ("QS_SMTP_HOST=smtp.example", {}, "no container gets QS_SMTP_HOST"),
        ("COMPOSE_FILE=docker-compose.yml", {}, "docker-compose.override.yml is ignored"),
    ],
)
def test_what_compose_would_ignore_gets_a_warning(config, dot_env, line, shell, warning):
    dot_env.write_text(dot_env.read_text() + line)
    dot_env.with_name(pitfalls.OVERRIDE).touch()
    (found,) = pitfalls.warnings(config, shell)
    assert found.startswith(warning)


@pytest.mark.parametrize("base", [[], ["infra/compose/own-servers.yml"]])
@pytest.mark.parametrize(("files", "replaced"), [([], set()), ([MAIL], {"mailsink"}), ([STRIPE], {"provider"})])
def test_the_host_and_the_tools_agree_on_what_is_replaced(tmp_path, base, files, replaced):
    (tmp_path / "servers.env").touch()
    variables = {"STRIPE_SECRETS": "/own", "OWN_SERVERS": str(tmp_path), "QS_SMTP_HOST": "smtp.example"}
    done = compose_config(
        "--profile", "tools", COMPOSE_FILE=":".join(["docker-compose.yml", *base, *files]), **variables
    )
    environments = {name: one.get("environment", {}) for name, one in json.loads(done.stdout)["services"].items()}
    assert simulated.replaced(environments) == simulated.declared_replaced(environments["tools"]) == replaced

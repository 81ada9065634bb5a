"""What a project declares for its stack: simulators, external services, and its `.env`."""

from dataclasses import replace

import pytest

from quicksand.base import compose_files, env_file, services, simulators
from quicksand.base.checkout import KIT
from quicksand.dev.generate import compose, env

CARRIER = 'description = "parcels"\nports.http = {offset = 11, container = 8080}\n'


def declare(directory, text, name="carrier", file="simulator.toml"):
    (directory / name).mkdir()
    (directory / name / file).write_text(text)
    return directory


def test_the_names_of_a_simulators_ports_follow_from_its_own(tmp_path):
    text = CARRIER + 'container = "post"\nserves = "ftp"\nports.ftp = {offset = 58, container = 21}'
    carrier = simulators.read(declare(tmp_path, text))["carrier"]
    assert [(port.name, port.variable, port.host_variable) for port in carrier.ports.values()] == [
        ("carrier", "CARRIER_URL", "POST_PORT"),
        ("carrier-ftp", "FTP_ADDRESS", "POST_FTP_PORT"),
    ]
    assert carrier.served.address == "post:21"


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        (CARRIER.replace("11", "20"), "ports must be"),
        (CARRIER.replace("http", "smtp"), "ports must be"),
        (CARRIER + 'serves = "smtp"', "serves must be one of its ports: http"),
        (CARRIER + "metric = true", "metric is missing or unknown"),
        (CARRIER + 'ready = "readyz"', "ready must be a path"),
        (CARRIER + 'secrets = ["../key"]', "secrets must be a list of different names"),
        (CARRIER + 'secrets = ["key", "key"]', "secrets must be a list of different names"),
        (CARRIER + 'environment.QS_URL = "x"', r"environment must be .* below the line \[environment\.native\]"),
        (CARRIER + "environment.native.QS_DELAY = 1", "environment must be variables with values in quotes"),
        (CARRIER + "ports.ftp = {offset = 11, container = 21}", "the port offset 11 is used twice"),
    ],
)
def test_a_mistake_in_a_simulators_declaration_is_named(tmp_path, text, sentence):
    with pytest.raises(SystemExit, match=rf"simulator\.toml: {sentence}"):
        simulators.read(declare(tmp_path, text))


@pytest.mark.parametrize(
    ("line", "sentence"),
    [('database = "pages"', "database is missing or unknown"), ('consumes = ["a.done"]', "consumes must be a list")],
)
def test_a_mistake_in_an_external_services_declaration_is_named(tmp_path, line, sentence):
    with pytest.raises(SystemExit, match=rf"service\.toml: {sentence}"):
        services.read(declare(tmp_path, f'external = true\nvhost = "pages"\n{line}', "pager", "service.toml"))


@pytest.mark.parametrize("name", ["provder", "order", "edge"])
def test_a_service_depends_on_simulators_only(monkeypatch, name):
    monkeypatch.setattr(compose, "SERVICES", {"payment": replace(services.SERVICES["payment"], depends_on=[name])})
    with pytest.raises(SystemExit, match=rf"payment/service\.toml: depends_on names {name}, .*from mail, provider$"):
        compose.check_dependencies(compose_files.HERE)


def test_an_upgrade_moves_the_image_pins_on_and_keeps_the_users_values(tmp_path, monkeypatch):
    monkeypatch.setattr(env, "CHECKOUT", tmp_path)
    monkeypatch.setattr(env, "PORTS", ())
    file, ours = tmp_path / ".env", env_file.read(KIT / ".env", shell={})
    first = env.files()[".env"]
    assert "MAIL" not in first
    older = first.replace(ours["IMAGE_REDIS"], "redis:1").replace("EDGE_BALANCE=leastconn\n", "")
    file.write_text(older.replace("EDGE_PORT=8080", "EDGE_PORT=9000") + "IMAGE_POSTGRES=mine:1\n")
    file.write_text(env.files()[".env"])
    changed = {name: value for name, value in env_file.read(file, shell={}).items() if value != ours[name]}
    assert changed == {"EDGE_PORT": "9000", "IMAGE_POSTGRES": "mine:1"}
    assert "\nEDGE_BALANCE=leastconn\n" in file.read_text()
    assert env.files() == {}

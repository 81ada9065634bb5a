"""A variable in a service's `pass_env` reaches that service from .env, on every runtime."""

from unittest.mock import Mock

import yaml

from quicksand.base.simulators import SIMULATORS
from quicksand.dev.scaffold import debug
from quicksand.runtimes.kubernetes.install import _options
from quicksand.runtimes.swarm import deploy
from quicksand.stack.settings import with_login

NAME = "QS_MAX_UNPAID_UNITS"


def test_it_reaches_only_its_service_and_an_option_overrides_it(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text(f"{NAME}=8\n")
    monkeypatch.setattr("quicksand.base.env_file.FILE", tmp_path / ".env")
    for option, value in (({}, "8"), ({"order": {NAME: "2"}}, "2")):
        assert with_login(option) == {"order": {NAME: value}}
        assert _options(None, option)["services"] == {"order": {"env": {NAME: value}}}
    containers = yaml.safe_load(deploy.FILE.read_text())["services"]  # generated from the Compose files
    assert deploy._resolved(containers["order"]["environment"])[NAME] == "8"


def test_it_reaches_a_service_that_is_debugged_beside_containers(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text(f"{NAME}=8\n")
    monkeypatch.setattr("quicksand.base.env_file.FILE", tmp_path / ".env")
    monkeypatch.setattr(debug.containers, "in_production", lambda _: False)
    ports = dict.fromkeys(("edge", "rabbitmq", "redis", *(one.served.name for one in SIMULATORS.values())), 8080)
    stack = Mock(runtime="compose", published=ports, nodes=(), secrets=tmp_path)
    assert debug._variables(stack, "order")[NAME] == "8"

"""infra/compose/own-servers.yml: the shop without our servers, as `docker compose config` reads it."""

import json
from pathlib import Path

from docker_compose.conftest import compose_config
from quicksand.base.compose_files import ROOT
from quicksand.base.services import SERVICES

FILES = ("-f", ROOT, "-f", "infra/compose/own-servers.yml")
ADDRESSES = {"QS_DATABASE_HOSTS": "db.example:6432", "QS_BROKER_HOST": "mq.example", "QS_REDIS_HOST": "cache.example"}


def test_services_and_migrations_get_your_settings_and_none_of_our_servers_is_left(tmp_path: Path) -> None:
    (tmp_path / "servers.env").write_text("".join(f"{name}={value}\n" for name, value in ADDRESSES.items()))
    (tmp_path / "order.env").write_text("QS_DATABASE_NAME=shop\n")
    done = compose_config(*FILES, OWN_SERVERS=str(tmp_path))
    assert done.returncode == 0, done.stderr
    services, usual = json.loads(done.stdout)["services"], json.loads(compose_config().stdout)["services"]

    assert [name for name in services if name.startswith(("postgres", "etcd", "rabbitmq", "redis"))] == []
    for name in (*SERVICES, *(f"migrate-{name}" for name in SERVICES)):
        own = {"QS_DATABASE_NAME": "shop"} if name.endswith("order") else {}
        shared = {key: value for key, value in usual[name]["environment"].items() if value is not None}
        own |= dict.fromkeys(SERVICES[name].pass_env if name in SERVICES else ())
        assert services[name]["environment"] == shared | ADDRESSES | own
        mounted = {volume["target"]: volume["source"] for volume in services[name]["volumes"]}
        assert mounted.pop("/certificates") == str(tmp_path / "certificates")
        assert {*mounted} == {volume["target"] for volume in usual[name].get("volumes", [])}


def test_the_tools_get_the_directory_and_no_address_of_our_servers(tmp_path: Path) -> None:
    (tmp_path / "servers.env").touch()
    done = compose_config("--profile", "tools", *FILES, OWN_SERVERS=str(tmp_path))
    assert done.returncode == 0, done.stderr
    tools = json.loads(done.stdout)["services"]["tools"]

    mounted = {volume["target"]: volume for volume in tools["volumes"]}
    directory = mounted.pop(tools["environment"]["OWN_SERVERS"])
    assert (directory["source"], directory["read_only"]) == (str(tmp_path), True)
    assert [*mounted] == ["/opt/quicksand/loadtest/runs", "/var/tmp"]  # noqa: S108  a volume
    assert {"EDGE_URL", "PROVIDER_URL", "PROMETHEUS_URL", "QUICKSAND_SECRETS"} <= {*tools["environment"]}
    assert [value for value in tools["environment"].values() if "postgres" in value or "rabbitmq" in value] == []


def test_without_the_directory_it_says_what_to_set() -> None:
    done = compose_config(*FILES)
    assert done.returncode != 0
    assert "OWN_SERVERS" in done.stderr

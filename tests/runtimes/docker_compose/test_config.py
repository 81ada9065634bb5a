"""The rules that every container keeps, read from what `docker compose config` prints."""

import json
import re
from pathlib import Path, PurePosixPath

import pytest

from docker_compose.conftest import Document, compose_config
from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import ROOT, merged
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.runtimes import docker
from quicksand.runtimes.compose.reconfigure import override, overriding
from quicksand.runtimes.docker import images
from quicksand.runtimes.docker.containers import JOBS, RISKS_CHECK
from quicksand.runtimes.docker.preflight import SIGNING_KEY, TOKEN_KEYS
from quicksand.runtimes.docker.production import COMMITTED

BUILT = {*SERVICES, "provider", "postgres-1", "postgres-2", "etcd", "room"}
OWN = {*BUILT, "hands", "loadtest", "loadtest-worker", *JOBS}
PINNED = re.compile(r"^[a-z0-9./_-]+:v?\d+\.\d+(\.\d+)?([.-][a-z0-9.-]+)?(@sha256:[0-9a-f]{64})?$")
DATABASES = {f"{name}-{number}" for name in ("postgres", "postgres-exporter") for number in (1, 2)}
MIGRATIONS = {f"migrate-{name}" for name in SERVICES}
KEYS_FILE = "QS_TOKEN_KEYS_FILE"
MIB = 1024**2
LAPTOP_MIB = 8 * 1024 * 2 // 3


def test_nothing_is_warned_of() -> None:
    done = compose_config()
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize(
    ("chosen", "made"),
    [
        ("debian13", {"quicksand-offline"}),
        ("today", {"quicksand-offline", "quicksand-today"}),  # the mail server is ours
    ],
)
def test_the_offline_images_go_into_the_same_file_without_a_warning(chosen: str, made: set[str]) -> None:
    done = compose_config(*images.SETS[chosen].options)
    assert (done.returncode, done.stderr) == (0, "")
    used = {service["image"] for name, service in json.loads(done.stdout)["services"].items() if name not in OWN}
    assert {image.partition("/")[0] for image in used} == made


def test_every_service_that_stays_is_asked_whether_it_does_its_job(services: dict[str, Document]) -> None:
    without = {name for name, service in services.items() if not service.get("healthcheck")}
    assert without == set(JOBS)
    assert without == {name for name, one in merged()["services"].items() if "x-no-healthcheck" in one}  # the reason


def test_memory_processors_and_processes_are_limited(services: dict[str, Document]) -> None:
    unlimited = [
        name
        for name, service in services.items()
        if not (service.get("mem_limit") and (service.get("cpus") or name == "test") and service.get("pids_limit"))
    ]
    assert not unlimited


def test_all_limits_together_leave_a_laptop_of_8_gib_a_third() -> None:
    services = json.loads(compose_config().stdout)["services"]  # what comes up unasked: no load test, no traces
    limits = {name: int(service["mem_limit"]) / MIB for name, service in services.items() if name not in JOBS}
    assert sum(limits.values()) <= LAPTOP_MIB, limits


def test_production_has_no_control_room_and_nobody_has_its_rights() -> None:
    there = {
        environment: set(json.loads(compose_config(ENVIRONMENT=environment).stdout)["services"])
        for environment in ("development", "production")
    }
    assert there["development"] - there["production"] == {"room"}


def test_the_hands_alone_get_the_engine_and_only_where_somebody_names_it(services: dict[str, Document]) -> None:
    assert (services["hands"]["profiles"], mounted(services["hands"])["/engine"]["source"]) == (["hands"], "/dev/null")
    assert services["room"]["environment"]["HANDS_URL"] == ""
    named = json.loads(compose_config("--profile", "*", HANDS_SOCKET="/own/engine").stdout)["services"]
    sources = {name: {volume["source"] for volume in mounted(service).values()} for name, service in named.items()}
    assert [name for name, found in sources.items() if "/own/engine" in found] == ["hands"]


def test_the_tests_can_only_read_the_checkout_and_are_not_there_unless_asked_for(services: dict[str, Document]) -> None:
    assert [(each["source"], each["read_only"]) for each in mounted(services["test"]).values()] == [
        (str(CHECKOUT), True)
    ]
    assert {secret["source"] for secret in services["test"]["secrets"]} == {"ca", "pip"}
    unasked = json.loads(compose_config().stdout)
    assert "test" not in unasked["services"]
    assert "test-home" not in unasked["volumes"]


def test_no_container_runs_as_root_or_may_become_it(services: dict[str, Document]) -> None:
    for name, service in services.items():
        user = service.get("user", "0").partition(":")[0]
        assert user.isdigit(), name
        assert int(user) > 0, name
        assert service.get("cap_drop") == ["ALL"], name
        assert not service.get("cap_add"), name
        assert not service.get("privileged"), name
        assert service.get("security_opt") == ["no-new-privileges:true"], name


def test_every_root_file_system_is_read_only(services: dict[str, Document]) -> None:
    assert [name for name, service in services.items() if not service.get("read_only")] == []


def test_logs_are_rotated(services: dict[str, Document]) -> None:
    for name, service in services.items():
        assert service["logging"]["options"] == {"max-size": "10m", "max-file": "3"}, name


def test_what_dies_is_started_again_and_a_job_is_not(services: dict[str, Document]) -> None:
    for name, service in services.items():
        assert service["restart"] == ("no" if name in JOBS else "unless-stopped"), name


def test_services_and_databases_have_time_to_stop(services: dict[str, Document]) -> None:
    for name in (*SERVICES, "postgres-1", "postgres-2", "rabbitmq"):
        assert services[name]["stop_grace_period"] in {"30s", "1m0s"}, name


def test_ports_are_on_the_loopback_only(services: dict[str, Document]) -> None:
    ports = [(name, port) for name, service in services.items() for port in service.get("ports", [])]
    assert ports
    assert [(name, port) for name, port in ports if port.get("host_ip") != HOST] == []


def test_every_image_is_pinned_or_our_own(services: dict[str, Document]) -> None:
    for name, service in services.items():
        if name in OWN:
            assert service["image"].startswith("quicksand-"), name
        else:
            assert PINNED.match(service["image"]), service["image"]
        arguments = {} if name == RISKS_CHECK else dict(service.get("build", {}).get("args", {}))
        assert arguments.pop("SERVICE", name) == name
        for argument, image in arguments.items():
            assert argument.startswith("IMAGE_"), name
            assert PINNED.match(image) or (argument, image) == ("IMAGE_POSTGRES_OLD", ""), image


def test_every_password_is_a_file_and_none_is_in_the_environment(
    config: Document, services: dict[str, Document]
) -> None:
    for name, secret in config["secrets"].items():
        assert secret.get("file"), name
    for name, service in services.items():
        for variable, value in service.get("environment", {}).items():
            assert "dev-only-" not in str(value), (name, variable)


def test_who_has_a_password_starts_after_all_of_them_were_checked(services: dict[str, Document]) -> None:
    def awaited(name: str) -> set[str]:
        found = services[name].get("depends_on", {})
        return set(found).union(*map(awaited, found))

    unchecked = {name for name, one in services.items() if one.get("secrets") and "secrets" not in awaited(name)}
    # `test` has only the builds' secrets, and Alertmanager only a URL. The last two reject development secrets.
    assert unchecked == {"secrets", "test", "alertmanager", "tools", "provider"}
    assert services["redis"]["depends_on"]["secrets"]["condition"] == "service_completed_successfully"


def test_no_change_of_a_service_makes_compose_replace_anybody_else(services: dict[str, Document]) -> None:
    """It replaces whoever depends on a container that it has replaced."""
    for name in SERVICES:
        same = {other for other, one in services.items() if one["image"] == services[name]["image"]}
        assert same == {name, f"migrate-{name}"}
        assert {other for other, one in services.items() if same & set(one.get("depends_on", ()))} == {name}


def test_each_user_of_a_server_is_one_service_alone(services: dict[str, Document]) -> None:
    servers = {"secrets", "postgres-1", "postgres-2", "redis"}
    people = {"tools", "room"}  # who runs them may read every file anyway
    holders: dict[str, list[str]] = {}
    for name, service in services.items():
        for secret in service.get("secrets", []):
            if name not in servers | people:
                holders.setdefault(secret["source"], []).append(name)
    shared = {secret: names for secret, names in holders.items() if len(names) > 1}
    assert shared == {
        "postgres-exporter": ["postgres-exporter-1", "postgres-exporter-2"],
        "provider-webhook_secret": ["payment", "provider"],
    }


def test_production_has_no_webhook_secret_until_its_file_is_named(tmp_path: Path) -> None:
    def read(**variables: str) -> tuple[str, list[Document]]:
        config = json.loads(compose_config(SECRETS=str(tmp_path), **variables).stdout)
        secret = Path(config["secrets"]["provider-webhook_secret"]["file"]).read_text().strip()
        return secret, [config["services"][name]["environment"] for name in ("payment", "provider")]

    (own := tmp_path / "own").write_text("mine\n")
    without, before = read(ENVIRONMENT="production")
    named, after = read(ENVIRONMENT="production", PROVIDER_WEBHOOK_SECRET_FILE=str(own))

    assert read()[0].startswith("dev-only-")
    assert (without, named) == ("", "mine")
    assert all(old != new for old, new in zip(before, after, strict=True)), "or Compose would not replace them"


def test_the_banks_address_follows_the_providers_port() -> None:
    provider = json.loads(compose_config(PROVIDER_PORT="9091").stdout)["services"]["provider"]
    assert provider["environment"]["QS_PUBLIC_URL"] == "http://localhost:9091"


def test_public_keys_are_a_directory_that_the_services_read_and_no_private_one_is_in_it(
    services: dict[str, Document],
) -> None:
    told = {name: file for name, each in services.items() if (file := each.get("environment", {}).get(KEYS_FILE))}
    assert set(told) == set(SERVICES)
    for name, file in told.items():
        place = mounted(services[name])[str(PurePosixPath(file).parent)]
        assert place["read_only"], name
        assert place["source"] == str((COMMITTED / TOKEN_KEYS).parent), name
        assert place["source"] != str((COMMITTED / SIGNING_KEY).parent), name
        assert [each.name for each in Path(place["source"]).iterdir()] == [PurePosixPath(file).name]


@pytest.mark.parametrize("directory", ["own/secrets", "/own/secrets"])
def test_public_keys_are_where_secrets_says_even_without_a_dot(directory: str) -> None:
    services = json.loads(compose_config(SECRETS=directory).stdout)["services"]
    assert mounted(services["order"])["/token-keys"]["source"] == str(CHECKOUT / directory / "token-keys")


@pytest.mark.parametrize(
    ("network", "members"),
    [
        ("visitors", {"edge", "loadtest", "loadtest-worker", "prometheus", "tools", "room"}),
        ("edge", {"edge", *SERVICES, "prometheus"}),
        ("provider", {"provider", "payment"}),
        ("mail", {"mail", "notification"}),
        ("hands", {"hands", "room"}),
        ("tracing", {"tempo", *SERVICES}),
        ("consensus", {"etcd", "postgres-1", "postgres-2"}),
        ("broker", {"rabbitmq", "topology", *SERVICES, "prometheus", "tools", "room"}),
        ("data", {*DATABASES, "redis", "redis-exporter", *SERVICES, *MIGRATIONS, "prometheus", "tools", "room"}),
    ],
)
def test_a_network_joins_only_those_who_have_to_talk(
    services: dict[str, Document], network: str, members: set[str]
) -> None:
    assert {name for name, service in services.items() if network in service.get("networks", {})} == members


def test_the_edge_joins_visitors_and_services_and_nobody_else(services: dict[str, Document]) -> None:
    assert set(services["edge"]["networks"]) == {"edge", "visitors"}


def test_visitors_come_through_the_edge_only_and_are_not_there_unless_asked_for(services: dict[str, Document]) -> None:
    for name in ("loadtest", "loadtest-worker"):
        assert set(services[name]["networks"]) == {"visitors"}
        assert services[name]["profiles"] == ["loadtest"]


def test_the_three_services_export_traces_where_one_variable_says(services: dict[str, Document]) -> None:
    told = {
        name: each["environment"].get("QS_OTLP_ENDPOINT") for name, each in services.items() if "environment" in each
    }
    assert {name for name, endpoint in told.items() if endpoint} == set(SERVICES)
    assert {endpoint for endpoint in told.values() if endpoint} == {"http://tempo:4318"}


def test_traces_are_off_for_somebody_who_sets_nothing() -> None:
    services = json.loads(compose_config().stdout)["services"]
    assert "tempo" not in services
    assert services["order"]["environment"]["QS_OTLP_ENDPOINT"] == ""


def test_who_sees_all_passwords_has_no_network(services: dict[str, Document]) -> None:
    assert services["secrets"]["network_mode"] == "none"


def test_those_with_data_keep_their_host_names(services: dict[str, Document]) -> None:
    for name in ("rabbitmq", "postgres-1", "postgres-2", "etcd"):
        assert services[name]["hostname"] == name


def test_grafana_opens_with_a_dashboard_that_it_has(services: dict[str, Document]) -> None:
    home = PurePosixPath(services["grafana"]["environment"]["GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH"])
    assert (Path(mounted(services["grafana"])[str(home.parent)]["source"]) / home.name).is_file()


def test_the_manuals_override_changes_containers_of_the_root_file_and_of_an_included_one(tmp_path: Path) -> None:
    [example] = re.findall(
        r"```yaml\n(.*?)```", (CHECKOUT / "docs" / "how-to" / "docker-compose.md").read_text(), re.DOTALL
    )
    (tmp_path / "override.yml").write_text(example)
    services = json.loads(compose_config("-f", ROOT, "-f", str(tmp_path / "override.yml")).stdout)["services"]
    assert (services["order"]["scale"], int(services["postgres-1"]["mem_limit"])) == (2, 1024 * MIB)
    assert {"QS_ORDER_TTL_SECONDS", "QS_BROKER_HOST"} <= set(services["order"]["environment"])


def test_what_is_watched_is_copied_to_where_the_image_has_it() -> None:
    services = json.loads(compose_config("-f", ROOT, "-f", "infra/compose/watch.yml").stdout)["services"]
    assert {name for name, one in services.items() if not one.get("read_only")} == set(SERVICES)
    for name in SERVICES:
        dockerfile = (CHECKOUT / "services" / "Dockerfile").read_text().replace("${SERVICE}", name)
        dockerfile = re.sub(r"\[(\w)]", r"\1", dockerfile)  # a pattern makes a source optional
        for rule in services[name]["develop"]["watch"]:
            assert f" {(CHECKOUT / rule['path']).relative_to(CHECKOUT)} {rule['target']}\n" in dockerfile


def mounted(service: Document) -> dict[str, Document]:
    """The host's files and directories that it sees, by where it sees them."""
    return {volume["target"]: volume for volume in service.get("volumes", []) if volume["type"] == "bind"}


def test_other_settings_for_a_while_change_nothing_else() -> None:
    read, words = ("config", "--format", "json"), override("order", {"QS_MAX_PENDING_SECONDS": "5"})
    usual = json.loads(docker.run("compose", *read))
    changed = json.loads(docker.run("compose", *overriding(), *read, stdin=words))
    assert changed["services"]["order"]["environment"].pop("QS_MAX_PENDING_SECONDS") == "5"
    assert changed == usual

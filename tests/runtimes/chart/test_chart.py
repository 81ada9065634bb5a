"""The chart as Helm renders it: rejected values, resources, secrets, NetworkPolicies and the production values."""

import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from outside.chart import CHART, Objects, helm, render, run
from quicksand.base import compose_files
from quicksand.base.services import SERVICES
from quicksand.runtimes.kubernetes import secret

Row = dict[str, Any]

NAME = "app.kubernetes.io/name"
PRODUCTION = "values-production.yaml"
ROUTE = "httpRoute.enabled=true,httpRoute.parentRefs[0].name=public,httpRoute.hostnames={shop.example}"
# By values file: what its user has to fill in.
FILLED = {
    "values.yaml": (),
    "values-laptop.yaml": (),
    PRODUCTION: (
        "image.prefix=registry.example/team/",
        "postgres.hosts={db-1.example:5432,db-2.example:5432}",
        "rabbitmq.host=mq.example",
        "redis.host=cache.example",
        "ingress.host=shop.example",
        "services.order.env.QS_MAX_UNPAID_UNITS=10",
        "edge.trustedProxies={10.1.0.0/16,10.2.0.0/16}",
    ),
}


@pytest.fixture(scope="module")
def rendered() -> dict[str, Objects]:
    return {file: render(*values, file=file) for file, values in FILLED.items()}


def templates(objects: Objects) -> Iterator[tuple[Row, int]]:
    """Each pod's template, and how many pods are made from it."""
    for (kind, _), one in objects.items():
        if kind in {"Deployment", "StatefulSet", "Job"}:
            yield one["spec"]["template"], one["spec"].get("replicas", 1)
        elif kind == "PodTemplate":
            yield one["template"], 0
        elif kind == "Pod":
            yield one, 1


def pods(objects: Objects) -> dict[str, Row]:
    return {pod["metadata"]["labels"][NAME]: pod for pod, _ in templates(objects)}


def environment(pod: Row) -> dict[str, str]:
    return {one["name"]: one["value"] for one in pod["spec"]["containers"][0]["env"]}


def rejection(command: list[str | Path]) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (1, "")
    return done.stderr


# -- values


@pytest.mark.parametrize("file", FILLED)
def test_each_values_file_passes_helms_lint(file: str) -> None:
    run(*helm("lint", "--strict", values=FILLED[file], file=file))


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ("services.oder.replicas=2", "services.oder names nothing in this project: choose from notification, order"),
        ("images.rabbit=mine", "images.rabbit names nothing in this project: choose from alertmanager"),
        ("image.tags.oder=v2", "image.tags.oder names nothing in this project: choose from notification, order"),
        ("simulators.env.bank.A=b", "simulators.env.bank names nothing in this project: choose from mail, provider"),
        ("environment=production", "production rejects the development passwords: create a Secret"),
        ("monitoring.heartbeat=true", "monitoring.heartbeat needs existingSecret"),
        ("postgres.enabled=false", "postgres.enabled is false: set postgres.hosts"),
        ("rabbitmq.enabled=false", "rabbitmq.enabled is false: set rabbitmq.host"),
        ("redis.enabled=false", "redis.enabled is false: set redis.host"),
        ("ingress.enabled=true,edge.trustedProxies={10.1.0.0/16}", "ingress.enabled is true: set ingress.host"),
        ("httpRoute.enabled=true,edge.trustedProxies={10.1.0.0/16}", "set httpRoute.parentRefs"),
        (ROUTE, "share one rate limit: set edge.trustedProxies"),
        ("ingress.enabled=true,ingress.host=shop.example", "share one rate limit: set edge.trustedProxies"),
        ("monitoring.enabled=false", "grafana.enabled needs the bundled Prometheus"),
        ("edge.service.type=LoadBalancer", "a LoadBalancer would publish it: set controlRoom.enabled=false"),
        ("service.env.QS_BROKER_TLS=true", "the bundled rabbitmq has no TLS: remove QS_BROKER_TLS and QS_BROKER_PORT"),
        ("services.order.env.QS_DATABASE_TLS=True", "the bundled postgres has no TLS: remove QS_DATABASE_TLS from"),
    ],
)
def test_values_that_cannot_work_are_rejected_with_advice(values: str, message: str) -> None:
    assert message in rejection(helm("template", values=(values,)))


@pytest.mark.parametrize(
    ("value", "named"),
    [
        ("postgress.members=3", "postgress"),
        ("postgres.member=3", "member"),
        ("services.order.replica=3", "replica"),
        ("edge.pod.nodeSelectors.disk=ssd", "nodeSelectors"),
        ("edge.resources.request.cpu=1", "request"),
        ("environment=prod", "environment"),
        ("postgres.members=1", "members"),
    ],
)
def test_the_schema_rejects_a_misspelt_value(value: str, named: str) -> None:
    message = rejection(helm("template", values=(value,)))
    assert "schema" in message
    assert re.search(rf"\b{named}\b", message)


def test_a_simulator_whose_name_cannot_be_a_services_is_rejected(tmp_path: Path) -> None:
    chart = shutil.copytree(CHART, tmp_path / "chart")
    project = yaml.safe_load((chart / "files" / "project.yaml").read_text())
    project["simulators"]["card_bank"] = project["simulators"]["provider"]
    (chart / "files" / "project.yaml").write_text(yaml.safe_dump(project))
    command = [chart if word == CHART else word for word in helm("template", values=())]
    assert "card_bank cannot be a Service's name: rename it" in rejection(command)


# -- pods


@pytest.mark.parametrize("file", FILLED)
def test_every_container_has_resources_and_no_privileges(rendered: dict[str, Objects], file: str) -> None:
    for pod, _ in templates(rendered[file]):
        name, spec = pod["metadata"]["labels"][NAME], pod["spec"]
        assert spec["securityContext"]["runAsNonRoot"], name
        for container in [*spec["containers"], *spec.get("initContainers", [])]:
            resources = container["resources"]
            assert resources["requests"].keys() == {"cpu", "memory"}, name
            assert in_bytes(resources["requests"]["memory"]) <= in_bytes(resources["limits"]["memory"]), name
            assert container["securityContext"] == {
                "allowPrivilegeEscalation": False,
                "readOnlyRootFilesystem": True,
                "capabilities": {"drop": ["ALL"]},
            }, name


def in_bytes(quantity: str) -> int:
    return int(quantity[:-2]) * {"Mi": 2**20, "Gi": 2**30}[quantity[-2:]]


def test_the_laptop_requests_less_than_3_gb(rendered: dict[str, Objects]) -> None:
    """Without the Jobs and `helm test`, whose pods end, and wait if there is no room."""
    lasting = {
        key: one for key, one in rendered["values-laptop.yaml"].items() if key[0] in {"Deployment", "StatefulSet"}
    }
    requested = sum(
        count * in_bytes(container["resources"]["requests"]["memory"])
        for pod, count in templates(lasting)
        for container in pod["spec"]["containers"]
    )
    assert requested < 3e9


def test_only_pods_that_use_the_api_have_a_token(rendered: dict[str, Objects]) -> None:
    found = {name for name, pod in pods(rendered["values.yaml"]).items() if pod["spec"]["automountServiceAccountToken"]}
    assert found == {"postgres", "prometheus", "workload-exporter"}


def test_in_production_two_members_never_share_one_of_three_nodes() -> None:
    bundled = ("postgres.enabled=true,postgres.backupRepository=true", "service.env.QS_DATABASE_TLS=false")
    postgres = pods(render(*FILLED[PRODUCTION], *bundled, file=PRODUCTION))["postgres"]
    (by_node,) = [one for one in postgres["spec"]["topologySpreadConstraints"] if "hostname" in one["topologyKey"]]
    assert (by_node["whenUnsatisfiable"], by_node["maxSkew"], by_node["minDomains"]) == ("DoNotSchedule", 1, 3)


# -- secrets


def mounted_keys(pod: Row, container: Row) -> set[str]:
    """Of the Secret. A volume without `items` would show all of them, and raises `KeyError`."""
    mounts = {mount["name"] for mount in container.get("volumeMounts", [])}
    volumes = [volume for volume in pod["spec"].get("volumes", []) if volume["name"] in mounts]
    sources = [source for volume in volumes for source in volume.get("projected", {}).get("sources") or [volume]]
    assert not re.search("secretKeyRef|secretRef", str(container))
    return {item["key"] for source in sources if "secret" in source for item in source["secret"]["items"]}


def test_each_container_mounts_only_the_secrets_that_it_has_under_compose(rendered: dict[str, Objects]) -> None:
    compose = compose_files.merged()

    def keys(service: str) -> set[str]:
        sources = [one["source"] for one in compose["services"][service].get("secrets", [])]
        return {secret.key_of(source, compose["secrets"][source]["file"]) for source in sources}

    counterparts = {"postgres/postgres": "postgres-1", "postgres/exporter": "postgres-exporter-1"}
    counterparts |= {"redis/exporter": "redis-exporter"}
    expected = {
        "workload-exporter": set(),
        "alertmanager": set(),  # without monitoring.heartbeat
        # Under Compose the container `secrets` renders the broker's users for these two.
        "rabbitmq": {"erlang.cookie", "rabbitmq.topology"},
        "topology": {f"rabbitmq.{user}" for user in (*SERVICES, "topology", "monitor")},
    }
    # `quicksand check` runs under Compose with the secrets of both.
    expected |= {f"check-{name}": keys(name) | keys(f"migrate-{name}") for name in SERVICES}
    public = {"token-keys.token_keys.json"}
    for name, pod in pods(rendered["values.yaml"]).items():
        for container in pod["spec"]["containers"]:
            counterpart = counterparts.get(f"{name}/{container['name']}", name)
            wanted = expected[name] if name in expected else keys(counterpart)
            assert mounted_keys(pod, container) - public == wanted, f"{name}/{container['name']}"


# -- NetworkPolicies


def selects(selector: Row, labels: dict[str, str]) -> bool:
    assert selector.keys() <= {"matchLabels"}
    return bool(selector.get("matchLabels", {}).items() <= labels.items())


def admits(objects: Objects, client: str, server: str) -> bool:
    """Whether Kubernetes' rules admit a connection to `pod:port`.

    The client is one of the release's pods, `stranger` in its namespace, or `NAMESPACE/POD` with that pod's labels.
    """
    namespace, _, source = client.rpartition("/")
    name, _, port = server.partition(":")
    labels = {} if source == "stranger" else pods(objects)[source]["metadata"]["labels"]
    target = pods(objects)[name]
    ports = {
        one["containerPort"]: one["name"] for each in target["spec"]["containers"] for one in each.get("ports", [])
    }

    def is_peer(peer: Row) -> bool:
        assert peer.keys() <= {"namespaceSelector", "podSelector"}
        if "namespaceSelector" in peer:
            in_namespace = selects(peer["namespaceSelector"], {"kubernetes.io/metadata.name": namespace or "ours"})
        else:
            in_namespace = not namespace
        return in_namespace and selects(peer.get("podSelector", {}), labels)

    def allows(rule: Row) -> bool:
        from_peer = not rule.get("from") or any(map(is_peer, rule["from"]))
        to_port = not rule.get("ports") or any(
            one["port"] in {int(port), ports.get(int(port))} for one in rule["ports"]
        )
        return from_peer and to_port

    policies = [one["spec"] for (kind, _), one in objects.items() if kind == "NetworkPolicy"]
    assert all(policy["policyTypes"] == ["Ingress"] for policy in policies)
    applying = [policy for policy in policies if selects(policy["podSelector"], target["metadata"]["labels"])]
    return not applying or any(allows(rule) for policy in applying for rule in policy["ingress"])


SERVERS = "postgres:5432 rabbitmq:5672 redis:6379"
SCRAPED = "order:8081 edge:8404 postgres:8008 postgres:8009 postgres:9187 rabbitmq:15692 redis:9121 provider:8080"
OBSERVED = "edge:8080 rabbitmq:15672 provider:8080 mail:8025 prometheus:9090 pushgateway:9091"
# By client. `monitoring/` is the namespace in networkPolicy.metricsFrom.
NEEDED = {
    "elsewhere/stranger": "edge:8080",
    "monitoring/stranger": f"{SCRAPED} workload-exporter:8080",
    "edge": "order:8080 order:8081 payment:8080 notification:8080 room:8080",
    "order": f"{SERVERS} postgres:8008 edge:8080 edge:8081",
    "payment": f"{SERVERS} provider:8080",
    "notification": f"{SERVERS} mail:1025",
    "provider": "payment:8080",
    "migrate-order": "postgres:5432",
    "check-payment": f"{SERVERS} provider:8080",
    "topology": "rabbitmq:15672",
    "postgres": "postgres:5432 postgres:8008 postgres:8009",
    "rabbitmq": "rabbitmq:4369 rabbitmq:25672",
    "prometheus": f"{SCRAPED} workload-exporter:8080 alertmanager:9093 pushgateway:9091 tools:9646",
    "alertmanager": "mail:1025",
    "grafana": "prometheus:9090",
    "tools": f"{SERVERS} {OBSERVED}",
    "room": f"{SERVERS} {OBSERVED} postgres:8008 edge:8404 order:8081",
}
PRIVATE = f"{SERVERS} rabbitmq:15672 edge:8081 order:8080 room:8080 mail:8025 prometheus:9090 grafana:3000"
FORBIDDEN = {
    "stranger": f"{PRIVATE} {SCRAPED}",
    "elsewhere/stranger": f"{PRIVATE} {SCRAPED}",
    "elsewhere/order": f"{PRIVATE} {SCRAPED}",
    "monitoring/stranger": PRIVATE,
    "edge": f"{SERVERS} rabbitmq:15672 provider:8080 mail:1025",
    "order": "provider:8080 mail:1025",
    "payment": "mail:1025",
    "notification": "provider:8080",
    "provider": f"{SERVERS} order:8080",
    "mail": f"{SERVERS} order:8080 payment:8080",
    "migrate-order": "rabbitmq:5672 provider:8080",
    "topology": "postgres:5432 redis:6379",
    "grafana": f"{SERVERS} order:8080",
    "alertmanager": f"{SERVERS} order:8080",
}


@pytest.fixture(scope="module")
def scraped() -> Objects:
    return render(
        r"networkPolicy.metricsFrom[0].namespaceSelector.matchLabels.kubernetes\.io/metadata\.name=monitoring"
    )


@pytest.mark.parametrize("client", NEEDED)
def test_the_policies_admit_what_is_needed(scraped: Objects, client: str) -> None:
    assert [server for server in NEEDED[client].split() if not admits(scraped, client, server)] == []


@pytest.mark.parametrize("client", FORBIDDEN)
def test_the_policies_reject_what_is_forbidden(scraped: Objects, client: str) -> None:
    assert [server for server in FORBIDDEN[client].split() if admits(scraped, client, server)] == []


@pytest.mark.parametrize("file", FILLED)
def test_no_pod_is_left_without_a_policy(rendered: dict[str, Objects], file: str) -> None:
    assert [name for name in pods(rendered[file]) if admits(rendered[file], "stranger", f"{name}:1")] == []


@pytest.mark.parametrize("members", [2, 5])
def test_postgres_members_reach_each_other_before_any_is_ready(members: int) -> None:
    """An empty member waits for a response from all others, so a first start would hang otherwise."""
    objects = render(f"postgres.members={members}")
    spec = objects["StatefulSet", "postgres"]["spec"]
    assert spec["podManagementPolicy"] == "Parallel"
    variables = {one["name"]: one.get("value") for one in spec["template"]["spec"]["containers"][0]["env"]}
    peers = [peer.partition(":") for peer in variables["POSTGRES_PEERS"].split(",")]
    assert [name for name, _, _ in peers] == [f"postgres-{number + 1}" for number in range(members)]
    for name, _, port in peers:
        service = objects["Service", name]["spec"]
        assert service["publishNotReadyAddresses"]
        assert int(port) in [one["port"] for one in service["ports"]]


# -- production


def test_production_has_no_server_simulator_control_room_or_password(rendered: dict[str, Objects]) -> None:
    objects = rendered[PRODUCTION]
    assert {name for kind, name in objects if kind == "Deployment"} == {*SERVICES, "edge", "workload-exporter"}
    assert {kind for kind, _ in objects} & {"StatefulSet", "Secret"} == set()
    assert "dev-only" not in str(objects)


def test_production_checks_and_uses_the_external_servers(rendered: dict[str, Objects]) -> None:
    objects = rendered[PRODUCTION]
    jobs = pods({key: one for key, one in objects.items() if key[0] == "Job"})
    assert jobs.keys() == {f"{job}-{name}" for job in ("check", "migrate") for name in SERVICES}
    settings = {
        "ENVIRONMENT": "production",
        "QS_DATABASE_HOSTS": "db-1.example:5432,db-2.example:5432",
        "QS_DATABASE_TLS": "true",
        "QS_BROKER_HOST": "mq.example",
        "QS_REDIS_HOST": "cache.example",
    }
    for pod in [*jobs.values(), *(pods(objects)[name] for name in SERVICES)]:
        assert settings.items() <= environment(pod).items()
        assert pod["spec"]["containers"][0]["image"].startswith("registry.example/team/")


def test_behind_the_ingress_the_edge_trusts_the_proxies(rendered: dict[str, Objects]) -> None:
    objects = rendered[PRODUCTION]
    assert objects["Ingress", "edge"]["spec"]["rules"][0]["host"] == "shop.example"
    assert environment(pods(objects)["edge"])["EDGE_TRUSTED_PROXIES"] == "10.1.0.0/16 10.2.0.0/16"


def test_a_cloud_load_balancer_finds_the_health_check_and_keeps_its_connections() -> None:
    values = "ingress.className=alb,edge.proxyHops=2,edge.keepAliveSeconds=620"
    objects = render(*FILLED[PRODUCTION], values, file=PRODUCTION)
    pod = pods(objects)["edge"]
    assert pod["spec"]["containers"][0]["readinessProbe"]["httpGet"] == {"path": "/front/health", "port": "http"}
    assert objects["Ingress", "edge"]["metadata"]["annotations"] == {
        "alb.ingress.kubernetes.io/healthcheck-path": "/front/health",
        "alb.ingress.kubernetes.io/target-type": "ip",
    }
    variables = environment(pod)
    assert (variables["EDGE_PROXY_HOPS"], variables["EDGE_KEEP_ALIVE_SECONDS"]) == ("2", "620")
    assert 620 < int(variables["EDGE_STOP_SECONDS"]) < pod["spec"]["terminationGracePeriodSeconds"] - 30


def test_a_route_of_a_gateway_leads_to_the_edge() -> None:
    objects = render(*FILLED[PRODUCTION], "ingress.enabled=false", ROUTE, file=PRODUCTION)
    route = objects["HTTPRoute", "edge"]["spec"]
    assert (route["parentRefs"], route["hostnames"]) == ([{"name": "public"}], ["shop.example"])
    [backend] = route["rules"][0]["backendRefs"]
    assert backend["port"] == objects["Service", backend["name"]]["spec"]["ports"][0]["port"]


@pytest.mark.parametrize(("values", "timeouts"), [((), {"request": "0s"}), (("httpRoute.requestTimeout=",), None)])
def test_a_gateway_does_not_end_streams(values: tuple[str, ...], timeouts: object) -> None:
    objects = render(*FILLED[PRODUCTION], "ingress.enabled=false", ROUTE, *values, file=PRODUCTION)
    assert objects["HTTPRoute", "edge"]["spec"]["rules"][0].get("timeouts") == timeouts


def test_a_service_and_the_tools_get_its_separate_postgres_server() -> None:
    objects = render(*FILLED[PRODUCTION], "services.payment.env.QS_DATABASE_HOSTS=own.example:5432", file=PRODUCTION)
    assert environment(pods(objects)["payment"])["QS_DATABASE_HOSTS"] == "own.example:5432"
    files = objects["ConfigMap", "tools"]["data"]
    assert [name for name, text in files.items() if "own.example" in text] == ["payment.env"]


def test_every_service_gets_the_variables_of_its_telemetry() -> None:
    objects = render("service.env.SENTRY_ENVIRONMENT=staging", "service.envFrom[0].secretRef.name=telemetry")
    for name in SERVICES:
        [container] = objects["Deployment", name]["spec"]["template"]["spec"]["containers"]
        assert {"name": "SENTRY_ENVIRONMENT", "value": "staging"} in container["env"]
        assert container["envFrom"] == [{"secretRef": {"name": "telemetry"}}]

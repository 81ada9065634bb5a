"""A project of ten times the shop: `generate` stays linear, and the servers and deployment tools accept its files."""

import gzip
import json
import pstats
import shutil
from base64 import b64decode, b64encode
from pathlib import Path

import pytest
import yaml

from large.growth import grow
from outside import conda
from outside.checkout import python, run
from outside.project import made, quicksand
from quicksand.base import extras
from quicksand.base.checkout import INFRA
from quicksand.dev.generate import limits
from quicksand.runtimes.kubernetes.chart_files import CHART
from quicksand.runtimes.kubernetes.lab.programs import CONDA
from quicksand.runtimes.native.program import installed

pytestmark = pytest.mark.long

SIZES = (10, 20, 30)


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """It has 30 services. Beside it lies a profile of `generate` at each size."""
    project = made(tmp_path_factory.mktemp("large") / "resort")
    for name in extras.PATHS:
        extras.add(name, project / "quicksand.toml")
    for services in SIZES:
        grow(project, services)
        assert python(project, "-m", "cProfile", "-o", f"../{services}.profile", "-m", "quicksand", "generate") == ""
    return project


def test_it_has_ten_times_the_shop_and_is_up_to_date(project: Path) -> None:
    paths = json.loads((project / "infra/edge/pages/openapi.json").read_text())["paths"]
    events = json.loads((project / "docs/asyncapi.json").read_text())["components"]["messages"]
    assert len([*project.glob("services/*/service.toml")]) == 30
    names = [operation["operationId"] for operations in paths.values() for operation in operations.values()]
    assert len({*names}) == len(names) >= 500
    assert len(events) >= 200
    quicksand(project, "generate", "--check")


def test_ten_more_services_cost_the_same_number_of_calls(project: Path) -> None:
    small, medium, large = (pstats.Stats(str(project.parent / f"{size}.profile")).total_calls for size in SIZES)
    print(f"function calls of generate with {SIZES} services: {small:,}, {medium:,}, {large:,}")
    assert 0 < large - medium < 1.1 * (medium - small)  # a quadratic cost would give 1.67


@pytest.mark.parametrize("environment", ["development", "production"])
@pytest.mark.parametrize("discovery", ["infra/edge/compose.cfg", f"{CHART}/files/edge/kubernetes.cfg"])
def test_haproxy_accepts_it(project: Path, environment: str, discovery: str) -> None:
    files = (*(str(Path(discovery).with_name(name)) for name in ("haproxy.cfg", "front.cfg")), discovery)
    names = ("EDGE_BIND", "EDGE_INTERNAL_BIND", "EDGE_METRICS_BIND", "EDGE_ROOM")
    variables = {name: f"127.0.0.1:{port}" for port, name in enumerate(names, 9000)}
    variables |= {"ENVIRONMENT": environment, "EDGE_VISITOR_TOKEN": "visitor", "EDGE_DOMAIN": "test"}
    assert "WARNING" not in run(project, installed("haproxy"), "-c", "--", *files, variables=variables)


def test_prometheus_accepts_it(project: Path) -> None:
    run(project, "promtool", "check", "rules", *map(str, project.glob("infra/prometheus/rules/*.yml")))
    files = ("infra/prometheus/prometheus.yml", "infra/prometheus/compose.yml")  # Debian's lacks Kubernetes discovery
    run(project, "promtool", "check", "config", "--syntax-only", *files)


def test_compose_accepts_it_and_postgres_may_start_a_process_for_each_connection(project: Path, tmp_path: Path) -> None:
    run(project, str(INFRA / "offline/compose"), "docker", "compose", "config", f"--output={tmp_path / 'all.yml'}")
    found = yaml.load((tmp_path / "all.yml").read_text(), yaml.CSafeLoader)
    patroni = yaml.safe_load((project / "infra/postgres/patroni.yml").read_text())
    connections = patroni["bootstrap"]["dcs"]["postgresql"]["parameters"]["max_connections"]
    assert found["services"]["postgres-2"]["pids_limit"] > connections > 30 * 2 * 31
    assert sum(name.startswith("migrate-") for name in found["services"]) == 30
    assert len(found["networks"]) <= 8


def test_helm_accepts_it_and_kubernetes_can_store_it(project: Path) -> None:
    helm = str(conda.program("kubernetes-helm", CONDA["kubernetes-helm"]).with_name("helm"))
    run(project, helm, "lint", "--strict", CHART)
    release = run(project, helm, "install", "resort", CHART, "--dry-run=client", "--output=json")
    stored = len(b64encode(gzip.compress(release.encode())))
    estimate = limits.release_bytes(limits.read_chart(project / CHART), 30)
    print(f"the release has {stored:,} bytes; the estimate is {estimate:,}")
    assert stored <= estimate < min(1.2 * stored, limits.OBJECT_BYTES)
    objects = filter(None, yaml.load_all(json.loads(release)["manifest"], yaml.CSafeLoader))
    sizes = [
        sum(map(len, (*one.get("data", {}).values(), *map(b64decode, one.get("binaryData", {}).values()))))
        for one in objects
        if one["kind"] in {"ConfigMap", "Secret"}
    ]
    assert max(sizes) < limits.OBJECT_BYTES


def test_a_service_past_the_limit_is_one_sentence(project: Path, tmp_path: Path) -> None:
    full = shutil.copytree(project, tmp_path / "full", symlinks=True)
    grow(full, 32)
    assert "ports for 32 services, and all are taken" in quicksand(full, "new-service", "golf", status=1)
    manifest = full / "services/luggage/service.toml"
    manifest.write_text(manifest.read_text().replace("= 340", "= 350"))
    [sentence] = quicksand(full, "generate", status=1).splitlines()
    assert "at most 32 services" in sentence

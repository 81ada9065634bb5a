"""What the generators do for a large project. tests/projects/large has a whole one."""

import os

import pytest

from quicksand.base.checkout import INFRA
from quicksand.base.services import Service
from quicksand.dev.generate import limits, openapi, sizing
from quicksand.ops.doctor.examination import DEFAULT_CONNECTIONS

HALF = bytes(limits.OBJECT_BYTES // 2)


def declared(*replicas):
    return [Service(name=f"s{place}", vhost=f"s{place}", replicas=number) for place, number in enumerate(replicas)]


@pytest.mark.parametrize(("replicas", "connections"), [((), 260), ((1,) * 7, 260), ((4, 4), 1040), ((1,) * 16, 2080)])
def test_postgres_connections_follow_the_instances(replicas, connections):
    assert sizing.size(declared(*replicas)).connections == connections


def test_each_size_has_connections_for_the_default_pools_of_its_instances():
    assert [size for size in sizing.SIZES if size.instances * DEFAULT_CONNECTIONS > size.connections] == []


def test_a_postgres_node_knows_each_generated_limit():
    listed = f"GENERATED_CONNECTIONS = {tuple(size.connections for size in sizing.SIZES)}"
    assert listed in (INFRA / "postgres" / "renew_settings.py").read_text()


def test_a_project_at_the_limits_gets_no_warning():
    chart = {f"files/grafana/dashboards/{name}.json": HALF * 2 for name in "ab"}
    assert [*limits.warnings(chart, 30, declared(30, 31))] == []


@pytest.mark.parametrize(
    ("chart", "networks", "replicas", "said"),
    [
        ({}, 8, 62, "declare 62 instances"),
        ({}, 31, 1, "has 31 networks"),
        ({f"files/frontend-app/{name}": HALF for name in ("a", "b", "c/d")}, 8, 1, "frontend-app has 1,572,864 bytes"),
        ({"files/frontend-app/photos": os.urandom(400_000)}, 8, 1, "a Helm release"),
    ],
)
def test_an_exceeded_limit_is_one_sentence(chart, networks, replicas, said):
    [sentence] = limits.warnings(chart, networks, declared(replicas))
    assert said in sentence


def test_services_may_give_different_models_and_routes_the_same_name():
    def reference(name):
        return {"$ref": f"#/components/schemas/{name}"}

    def document(service):
        schemas = {"Status": {"enum": [service]}, "Page": {"items": reference("Status")}, "Money": {"type": "integer"}}
        operation = {"operationId": "list", "schema": reference("Page")}
        return {"paths": {f"/{service}": {"get": operation}}, "components": {"schemas": schemas}}

    merged = openapi.merged({name: document(name) for name in "ab"})
    schemas = merged["components"]["schemas"]
    assert schemas.keys() == {"a.Status", "a.Page", "b.Status", "b.Page", "Money"}
    assert merged["paths"]["/b"]["get"] == {"tags": ["b"], "operationId": "b_list", "schema": reference("b.Page")}
    assert (schemas["b.Page"], schemas["b.Status"]) == ({"items": reference("b.Status")}, {"enum": ["b"]})

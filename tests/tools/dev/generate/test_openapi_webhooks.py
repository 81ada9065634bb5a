"""A webhook route is created at run time, and is in the OpenAPI document all the same."""

import pytest

from quicksand.base.errors import StackError
from quicksand.dev.generate import openapi, webhooks


@pytest.mark.parametrize(
    "source",
    [
        'Http(webhook_router("/parcels/hooks", settings.webhook, sender, handle))',
        'PATH = "/parcels/hooks"\ndef router(*rest):\n    return webhooks.webhook_router(PATH, *rest)',
        'webhook_router(settings=settings, sender=sender, handle=handle, path="/parcels/hooks")',
    ],
    ids=["literal", "constant", "keyword"],
)
def test_a_route_is_found_in_the_source_and_needs_no_token(tmp_path, source):
    (tmp_path / "app.py").write_text(source)
    [(path, operation)] = webhooks.operations(tmp_path, openapi.ERROR_RESPONSE)
    assert (path, "security" in operation) == ("/parcels/hooks", False)
    assert list(operation["responses"]) == ["200", "400", "403", "413", "default"]


def test_a_computed_path_is_rejected_with_its_line(tmp_path):
    (tmp_path / "app.py").write_text("\nwebhook_router(settings.path, settings.webhook, sender, handle)")
    with pytest.raises(StackError, match=r"app\.py:2: write the path of webhook_router as a string literal"):
        list(webhooks.operations(tmp_path, openapi.ERROR_RESPONSE))


@pytest.mark.parametrize(("own", "added"), [("", "/v1/depots/{depot}"), ("/v1/depots/{depot}", "")])
def test_an_included_router_is_documented_once_with_its_full_path(tmp_path, monkeypatch, own, added):
    (package := tmp_path / f"nested_routers_{len(own)}").mkdir()
    (package / "__init__.py").write_text('"""Parcels."""')
    (package / "api.py").write_text(f"""
from fastapi import APIRouter
from chassis.http import ServiceRoute
inner, outer = APIRouter(prefix="{own}", route_class=ServiceRoute), APIRouter()
@inner.get("/{{number}}")
async def read_parcel(depot: str, number: int) -> int: ...
outer.include_router(inner, prefix="{added}")
""")
    monkeypatch.syspath_prepend(tmp_path)
    [(path, operations)] = openapi.document(package.name)["paths"].items()
    in_path = [each["name"] for each in operations["get"]["parameters"] if each.get("in") == "path"]
    assert (path, in_path) == ("/v1/depots/{depot}/{number}", ["depot", "number"])

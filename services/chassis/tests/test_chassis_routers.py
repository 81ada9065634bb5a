"""Routers as FastAPI's users write them: nested ones work, and a route that can only fail stops the start."""

import aiohttp
import pytest
from chassis_shop import served
from fastapi import APIRouter, Request
from prometheus_client import REGISTRY

from chassis.http import AdminId, CallerId, ServiceRoute, anonymous, idempotent
from chassis.http.admission import Admission
from chassis.http.middleware import MAX_BODY_BYTES, OWN_BODY_LIMIT
from chassis.http.part import create_api
from chassis.runtime import Shared


async def test_an_included_route_has_its_full_path_in_metrics_and_for_its_own_body_limit():
    inner, outer, shared = APIRouter(), APIRouter(prefix="/nested"), Shared()
    shared.put(Admission())

    @inner.post("/hook")
    async def hook(request: Request) -> int:
        return len(await request.body())

    setattr(hook, OWN_BODY_LIMIT, True)
    for prefix in ("/a", "/b"):
        outer.include_router(inner, prefix=prefix)

    async with served(create_api(shared, [outer])) as port, aiohttp.ClientSession(f"http://127.0.0.1:{port}") as http:
        for path in ("/nested/a/hook", "/nested/b/hook"):
            async with http.post(path, data=bytes(MAX_BODY_BYTES + 1)) as response:
                assert await response.json() == MAX_BODY_BYTES + 1
    samples = [sample for family in REGISTRY.collect() for sample in family.samples]
    labels = {value for sample in samples for value in sample.labels.values() if value.endswith("/hook")}
    assert labels == {"/nested/a/hook", "/nested/b/hook"}


@idempotent
async def keyed() -> None: ...
async def of_caller(_: CallerId) -> None: ...
async def of_admin(_: AdminId) -> None: ...


@pytest.mark.parametrize("endpoint", [keyed, of_caller, of_admin])
def test_an_anonymous_route_that_needs_a_caller_is_rejected(endpoint):
    with pytest.raises(TypeError, match=f"{endpoint.__name__} is `@anonymous`"):
        APIRouter(route_class=ServiceRoute).post("/guests")(anonymous(endpoint))

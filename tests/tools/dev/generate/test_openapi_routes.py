"""The OpenAPI document describes every kind of route, and is the same in every process."""

import json
import os
import subprocess
import sys

import pytest

API = """
from collections.abc import AsyncIterator
from typing import Annotated
from fastapi import APIRouter, Form, Query, Security
from fastapi.responses import RedirectResponse
from fastapi.security import APIKeyHeader
from fastapi.sse import EventSourceResponse
from pydantic import BaseModel
from chassis.http import ServiceRoute
router, plain = APIRouter(route_class=ServiceRoute), APIRouter()
class Parcel(BaseModel):
    tags: set[str] = {"a", "b", "c"}
@router.get("/list", responses={404: {"model": list[str]}})
async def listed(tags: Annotated[frozenset[str], Query()] = frozenset("abc")) -> list[Parcel]: ...
@plain.api_route("/form", methods=["PUT", "POST", "PATCH"])
async def form(word: Annotated[str, Form()]) -> list[int]: ...
@router.get("/events", response_class=EventSourceResponse)
async def events() -> AsyncIterator[list[Parcel]]:
    yield []
@router.get("/hidden", include_in_schema=False)
async def hidden(): ...
@router.get("/old/{rest:path}", response_class=RedirectResponse, dependencies=[Security(APIKeyHeader(name="key"))])
async def moved(rest: str): ...
"""
PRINT = "import json; from quicksand.dev.generate import openapi; print(json.dumps(openapi.document('parcels')))"


@pytest.mark.slow
def test_the_document_does_not_depend_on_the_hash_seed(tmp_path):
    (package := tmp_path / "parcels").mkdir()
    (package / "__init__.py").write_text('"""Parcels."""')
    (package / "api.py").write_text(API)
    command = [sys.executable, "-W", "error", "-c", PRINT]
    [text] = {subprocess.check_output(command, cwd=tmp_path, env=os.environ | {"PYTHONHASHSEED": n}) for n in "123"}
    paths = json.loads(text)["paths"]
    assert list(paths) == ["/events", "/form", "/list", "/old/{rest}"]
    assert {each["operationId"] for each in paths["/form"].values()} == {"form_patch", "form_post", "form_put"}
    assert "security" not in paths["/form"]["put"]
    assert "Parcel" in str(paths["/events"])
    assert paths["/old/{rest}"]["get"]["security"] == [{"APIKeyHeader": [], "bearer": []}]
    assert list(json.loads(text)["components"]["securitySchemes"]) == ["APIKeyHeader", "bearer"]

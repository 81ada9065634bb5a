"""What the tools know of a route's callers: claims for tokens, security in OpenAPI, and routes without any."""

import json

import jwt
import pytest
from fastapi import APIRouter, Request, Security
from fastapi.security import APIKeyCookie

from chassis.http import FreshQuery, ServiceRoute, anonymous, authenticated_by, require_scopes
from quicksand.base import keys
from quicksand.dev.generate import openapi
from quicksand.ops import token

COOKIE = Security(APIKeyCookie(name="session"))


@pytest.fixture
def issue(tmp_path, monkeypatch):
    (key := tmp_path / "key.json").write_text(json.dumps(keys.new_key()))
    monkeypatch.setenv("TOKEN_SIGNING_KEY", str(key))

    def run(*claims):
        monkeypatch.setattr("sys.argv", ["token", "ann", *(f"--claim={each}" for each in claims)])
        token.main()

    return run


def test_a_claim_is_a_string_unless_it_is_marked_as_json(issue, capsys):
    issue("org=7", "https://app.example/roles:=[1]", "note=a=b")
    claims = jwt.decode(capsys.readouterr().out.strip(), options={"verify_signature": False})
    assert (claims["org"], claims["https://app.example/roles"], claims["note"]) == ("7", [1], "a=b")


@pytest.mark.parametrize(("claim", "advice"), [("org", "NAME=VALUE"), ("org:=a", "write org=a"), ("iss:=1", "string")])
def test_a_wrong_claim_is_explained(issue, capsys, claim, advice):
    with pytest.raises(SystemExit) as stopped:
        issue(claim)
    assert advice in f"{capsys.readouterr().err}{stopped.value}"


def test_generate_describes_own_authentication(monkeypatch):
    async def cookie(query: FreshQuery, session: str = COOKIE): ...
    async def either(request: Request, session: str = COOKIE): ...
    async def first(): ...
    async def second(): ...

    router, plain = APIRouter(route_class=ServiceRoute, dependencies=[authenticated_by(cookie)]), APIRouter()
    router.get("/cookie")(first)
    router.get("/either", dependencies=[authenticated_by(either), require_scopes("read")])(second)
    router.get("/free", name="free")(anonymous(lambda: None))
    plain.get("/public", name="public")(anonymous(lambda: None))
    monkeypatch.setattr(openapi, "members", lambda _: [router, plain])

    paths = openapi.document("json")["paths"]  # any package that is no service
    assert paths["/cookie"]["get"]["security"] == [{"APIKeyCookie": []}]
    assert paths["/either"]["get"]["security"] == [{"bearer": ["read"]}, {"APIKeyCookie": ["read"]}]
    assert "security" not in paths["/free"]["get"]

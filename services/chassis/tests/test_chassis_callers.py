"""Claims, scopes, a service's own authentication, and how idempotency keys follow the caller."""

import asyncio
import re
from contextvars import ContextVar
from itertools import count
from typing import Annotated

import pytest
from chassis_kit import Thing, make
from chassis_site import site
from fastapi import APIRouter, Body, Cookie, Depends, Form, Header, HTTPException, Request, Response, Security
from fastapi.security import HTTPBearer
from pydantic import AfterValidator, BaseModel
from sqlalchemy import func, select, text

from chassis.cache import Redis
from chassis.data.ids import uuid7
from chassis.http import (
    Admin,
    AdminId,
    Caller,
    CallerId,
    CommandId,
    CurrentCaller,
    CurrentChanges,
    CurrentQuery,
    CurrentTransaction,
    FreshQuery,
    Http,
    Peer,
    ProblemError,
    ServiceRoute,
    anonymous,
    authenticated_by,
    idempotent,
    provided,
    require_scopes,
)
from chassis.messaging import Partitions
from chassis.overload import RateLimit, RateSettings
from chassis.testing import call

KEY = {"Idempotency-Key": "key"}
NOTE = text("INSERT INTO notes (subject, word) VALUES (gen_random_uuid(), 'seen')")
numbers = count()
variable = ContextVar("variable", default="unset")


@idempotent
async def shared(changes: CurrentChanges) -> int:
    return next(numbers)


@idempotent
async def alone(transaction: CurrentTransaction) -> int:
    return next(numbers)


async def whoami(caller: CurrentCaller):
    return [caller.principal, caller.tenant, caller.claims.get("org")]


async def of_tenant(org: Annotated[str | None, Header()] = None) -> Caller:
    return Caller("ann", tenant=org)


def routed(endpoint, *dependencies):
    """The dependencies are those of an outer router."""
    inner, outer = APIRouter(route_class=ServiceRoute), APIRouter()
    inner.post("/")(endpoint)
    outer.include_router(inner, dependencies=dependencies)
    return outer


def on_replay(*errors):
    """A dependency that passes once, then raises each of these errors, and then passes."""
    outcomes = iter([None, *errors])

    async def check():
        if error := next(outcomes, None):
            raise error

    return Depends(check)


async def post(client, **headers):
    response = await client.post("/", headers=KEY | headers)
    return await response.json() if response.ok else f"status {response.status}"


@pytest.fixture
async def send(lone):
    async with lone.transaction("test") as transaction:
        yield lambda router, **options: call(transaction, router, "POST", "/", **options)


both = pytest.mark.parametrize("endpoint", [shared, alone])


async def test_a_route_gets_the_claims_and_requires_all_its_scopes(send):
    router = routed(whoami, require_scopes("read", "write"))
    assert (await send(router, caller="ann", scope="read write", claims={"org": [1]})).json == ["ann", None, [1]]
    denied = await send(router, caller="ann", scope="read")
    assert (denied.status, 'scope="write"' in denied.headers["WWW-Authenticate"]) == (403, True)


async def test_the_innermost_authentication_reads_cookie_body_and_database_without_keeping_a_connection(lone):
    async def by_cookie(request: Request, query: FreshQuery, name: Annotated[str, Cookie()]):
        token = variable.set(await request.json())
        yield Caller(await query.scalar(select(func.upper(name))))
        variable.reset(token)

    @idempotent
    async def echo(caller: CallerId, word: Annotated[str, Body()]):
        return [caller, word, variable.get(), lone.engines["api"].pool.checkedout()]

    async with site(lone, Http(routed(echo, authenticated_by(of_tenant), authenticated_by(by_cookie)))) as client:
        response = await client.post("/", json="hi", headers=KEY | {"Cookie": "name=bob"})
        assert await response.json() == ["BOB", "hi", "hi", 1]


@pytest.mark.parametrize(
    ("caller", "status"),
    [
        (None, 401),
        (Caller(""), 401),
        (Caller("ann", tenant=""), 401),
        (Caller("ann", tenant="a\0"), 401),
        (Caller("ann", tenant=7), 500),
        ("ann", 500),
        (Caller("ann", scopes="billing:admin"), 403),
        (Caller("ann", scopes=["admin"]), 200),
    ],
)
async def test_the_result_of_an_authentication_is_checked(send, caller, status):
    async def authenticate():
        return caller

    assert (await send(routed(whoami, authenticated_by(authenticate), Admin))).status == status


async def test_an_authentication_takes_a_path_parameter_of_an_outer_router(lone):
    async def of_path(org: str):
        return Caller("ann", tenant=org)

    outer = APIRouter(prefix="/{org}", dependencies=[authenticated_by(of_path)])
    outer.include_router(routed(whoami))
    async with site(lone, Http(outer)) as client:
        assert await (await client.post("/acme/")).json() == ["ann", "acme", None]


def test_an_authentication_that_cannot_work_is_rejected():
    with pytest.raises(TypeError, match="async def"):
        authenticated_by(lambda: None)
    for authenticate in (whoami, alone):
        with pytest.raises(TypeError, match="runs before the route"):
            APIRouter(route_class=ServiceRoute, dependencies=[authenticated_by(authenticate)]).post("/")(whoami)
    plain = APIRouter(dependencies=[authenticated_by(of_tenant)])
    plain.get("/")(lambda: None)
    with pytest.raises(TypeError, match="a plain route does not have"):
        Http(plain)


async def test_each_tenant_of_a_principal_has_its_own_rate_limit(lone, settings):
    http = Http(routed(whoami, authenticated_by(of_tenant)))
    limit = RateLimit(Redis(settings().redis), RateSettings(per_second=0.001, burst=1))
    first, second = str(uuid7()), str(uuid7())
    async with site(lone, http) as client:
        limit.join(http._shared)
        responses = [await post(client, org=org) for org in (first, first, second)]
    await limit.close()
    assert responses == [["ann", first, None], "status 429", ["ann", second, None]]


async def test_a_replay_needs_the_scopes_again(send):
    async def scoped(caller: CurrentCaller):
        caller.require("admin")

    @idempotent
    async def by_parameter(_: AdminId): ...

    @idempotent
    async def by_security(_: Annotated[None, Security(scoped, scopes=["admin"])]): ...

    for number, router in enumerate([routed(shared, Admin), routed(by_parameter), routed(by_security)]):
        options = {"caller": f"user {number}", "headers": KEY}
        assert [(await send(router, scope=each, **options)).status for each in ("admin", "", "admin")] == [
            200,
            403,
            200,
        ]
        assert (await send(router, json="another body", **options)).status == 403


@both
@pytest.mark.parametrize(
    ("errors", "status"),
    [
        ([[HTTPException(401)]], 401),
        ([[LookupError()]], 403),
        ([[ProblemError(409, "quota")]], None),
        ([[HTTPException(404)]], 404),
        ([[HTTPException(409)], [ProblemError(403, "no")]], 403),
        ([[ConnectionError()]], None),
        ([[ConnectionError(), HTTPException(403)]], 403),
        ([[ZeroDivisionError()]], 503),
    ],
)
async def test_only_a_denial_replaces_the_stored_response(lone, endpoint, errors, status):
    router = routed(endpoint, *(on_replay(*each) for each in errors))
    async with site(lone, Http(router, exception_handlers={LookupError: lambda *_: Response(None, 403)})) as client:
        first = await post(client)
        assert await post(client) == (f"status {status}" if status else first)
        assert await post(client) == first == next(numbers) - 1


@pytest.mark.parametrize("mark", [idempotent, lambda endpoint: endpoint])
@pytest.mark.parametrize("status", [403, 404])
async def test_a_replay_passes_the_checks_of_parameters_and_repeats_no_other_dependency(send, mark, status):
    members, calls = {"ann"}, []

    async def member(caller: CallerId, _: CurrentQuery):
        if caller not in members:
            raise HTTPException(status)

    async def ticket(_: Annotated[Partitions, provided(Partitions)]):
        calls.append("outside")

    @mark
    async def endpoint(_: Annotated[None, Depends(member)], __: Annotated[None, Depends(ticket)], id_: CommandId):
        return "confidential"

    assert [(await send(routed(endpoint), caller="ann", headers=KEY)).json for _ in "12"] == ["confidential"] * 2
    members.clear()
    denied = await send(routed(endpoint), caller="ann", headers=KEY)
    assert (denied.status, b"confidential" in denied.body, calls) == (status, False, ["outside"])


async def with_a_client(query: CurrentQuery, _: Annotated[Partitions, provided(Partitions)]): ...
async def with_an_id(caller: CallerId): ...
async def with_a_header(captcha: Annotated[str, Header()]): ...
async def with_a_peer(caller: CallerId, _: Annotated[Peer, provided(Peer)]): ...


def taking(dependency):
    @idempotent
    async def endpoint(value: Annotated[None, Depends(dependency)]): ...

    return endpoint


@pytest.mark.parametrize("dependency", [with_a_client, with_an_id, with_a_header])
def test_a_parameter_that_may_be_a_check_or_act_on_the_outside_must_say_which(dependency):
    with pytest.raises(TypeError, match="dependency of `value` may be a permission check or act on the outside"):
        Http(routed(taking(dependency)))
    assert Http(routed(taking(dependency), Depends(dependency)))


@pytest.mark.parametrize("dependency", [with_a_peer, whoami, HTTPBearer()])
def test_a_check_that_decides_by_a_peer_or_the_token_need_not_be_listed(dependency):
    assert Http(routed(taking(dependency)))


async def test_a_replay_whose_body_has_become_invalid_is_not_reported_as_rejected(send):
    unused = ["coupon"]

    async def check(code: Annotated[str, AfterValidator(lambda code: unused.pop(unused.index(code))), Body()]): ...

    router = routed(shared, Depends(check))
    responses = [await send(router, caller="ann", headers=KEY, json=code) for code in ("coupon", "coupon", "other")]
    assert [each.status for each in responses] == [200, 503, 422]


async def test_a_replay_rolls_back_what_its_checks_write(lone, lone_sql):
    exits, id_ = [], uuid7()

    async def audit(transaction: CurrentTransaction):
        await transaction.execute(NOTE)
        await transaction.session.commit()
        yield
        exits.append(await transaction.execute(NOTE))

    async def unique(transaction: CurrentTransaction):
        make(transaction, id_=id_)
        await transaction.session.flush()

    async with site(lone, Http(routed(alone, Depends(unique), Depends(audit, scope="function")))) as client:
        assert await post(client) == await post(client) == next(numbers) - 1
    assert (len(exits), await lone_sql.fetchval("SELECT count(*) FROM notes")) == (2, 2)


@pytest.mark.parametrize(("kind", "argument"), [(Form(), "data"), (Body(embed=True), "json")])
async def test_a_replays_check_gets_the_body_and_cannot_be_evaded_by_omitting_its_header(lone, kind, argument):
    seen = []

    async def check(account: Annotated[str, kind], org: Annotated[str, Header()]):
        seen.append(account)

    async with site(lone, Http(routed(shared, Depends(check)))) as client:
        for headers, status in (({"org": "a"}, 200), ({"org": "a"}, 200), ({}, 403)):
            assert (await client.post("/", headers=KEY | headers, **{argument: {"account": "x"}})).status == status
    assert seen == ["x", "x"]


@both
async def test_a_key_takes_effect_once_for_each_tenant_even_when_the_first_ones_has_expired(lone, lone_sql, endpoint):
    router = routed(endpoint, authenticated_by(of_tenant))
    async with site(lone, Http(router)) as one, site(lone, Http(router)) as other:
        first = await post(one, org="a")
        results = await asyncio.gather(*(post(client, org=org) for client in (one, other) for org in "abcd"))
        assert (results[:4], {*results}) == (results[4:], {*range(first, first + 4)})
        await lone_sql.execute("DELETE FROM idempotency WHERE key = 'key'")
        assert [await post(one, org=org) for org in "bebe"] == [results[1], first + 4] * 2
        assert "x-idempotency-scope" not in (await one.post("/", headers=KEY | {"org": "b"})).headers


@both
async def test_a_rejected_command_releases_only_its_own_tenants_key(lone, endpoint):
    async def check(reject: Annotated[str, Header()] = ""):
        if reject:
            raise HTTPException(409)

    async with site(lone, Http(routed(endpoint, authenticated_by(of_tenant), Depends(check)))) as client:
        first = await post(client, org="a")
        others = [post(client, org="c", **{"Idempotency-Key": key}) for key in "123"]  # they commit a shared batch
        assert (await asyncio.gather(*others, post(client, org="b", reject="yes")))[-1] == "status 409"
        assert [await post(client, org=org) for org in "ab"] == [first, first + 4]


@both
@pytest.mark.parametrize("attempts", [({}, {"org": "a"}), ({"org": "a"}, {})], ids=["old first", "new first"])
async def test_a_key_is_neither_replayed_nor_run_again_between_a_tenant_and_none(lone, lone_sql, endpoint, attempts):
    async with site(lone, Http(routed(endpoint, authenticated_by(of_tenant)))) as client:
        assert [await post(client, **headers) for headers in attempts * 2] == [next(numbers) - 1, "status 422"] * 2
    rows = await lone_sql.fetch(r"SELECT caller, route, key, request_hash = sha256('/\000') FROM idempotency")
    assert [*map(tuple, rows)] == [("ann", "POST /", "key", True)]


@pytest.mark.parametrize("mark", [idempotent, lambda endpoint: endpoint])
async def test_a_key_is_replayed_for_a_renewed_token_but_not_for_other_claims(send, mark):
    @mark
    async def of_claims(caller: CurrentCaller):
        return [caller.claims.get("org"), next(numbers)]

    tokens = [{"org": "a", "jti": "1"}, {"org": "a", "jti": "2", "iat": 2}, {"org": "b"}, {}]
    first, renewed, *others = [await send(routed(of_claims), caller="ann", headers=KEY, claims=each) for each in tokens]
    assert (renewed.json, [each.status for each in others]) == (first.json, [422, 422])
    assert [name for name in renewed.headers if "scope" in name] == []


async def test_a_route_that_cannot_see_the_claims_ignores_them(send):
    router, options = (
        routed(shared, Admin, require_scopes("admin")),
        {"caller": "ann", "scope": "admin", "headers": KEY},
    )
    assert len({(await send(router, claims={"email": each}, **options)).json for each in "ab"}) == 1


@pytest.mark.parametrize(("tenant", "status"), [(None, 422), ("acme", 200)])
async def test_the_inputs_of_an_authentication_are_compared_unless_it_names_a_tenant(send, tenant, status):
    async def authenticate(org: Annotated[str, Header()]):
        return Caller("ann", tenant=tenant)

    router = routed(shared, authenticated_by(authenticate))
    assert [(await send(router, headers=KEY | {"org": each})).status for each in "aab"] == [200, 200, status]


class Organization(BaseModel):
    x_org: str = ""
    user_agent: str = ""


@pytest.mark.parametrize(("name", "status"), [("X-Org", 422), ("Cookie", 422), ("User-Agent", 200), ("Other", 200)])
async def test_a_key_is_not_replayed_for_another_declared_header_or_cookie(send, name, status):
    @idempotent
    async def endpoint(headers: Annotated[Organization, Header()], org: Annotated[str, Cookie()] = ""): ...

    responses = [await send(routed(endpoint), caller="ann", headers=KEY | {name: f"org={each}"}) for each in "aab"]
    assert [each.status for each in responses] == [200, 200, status]


async def test_one_dependency_reads_for_a_query_and_in_a_commands_transaction(lone):
    id_, router = uuid7(), APIRouter(route_class=ServiceRoute)
    async with lone.transaction("test") as transaction:
        make(transaction, id_=id_)

    async def current(query: CurrentQuery):
        return (await asyncio.gather(query.get(Thing, id_), query.find(Thing, [id_])))[0]

    @router.get("/")
    async def read(thing: Annotated[Thing, Depends(current)]):
        return thing.label

    @router.post("/")
    @idempotent
    async def write(thing: Annotated[Thing, Depends(current)], query: FreshQuery, _: CurrentChanges):
        thing.label = "changed"
        return await query.scalar(select(Thing.label))

    async with site(lone, Http(router)) as client:
        assert await post(client) == await (await client.get("/")).json() == "changed"


async def swap() -> str:
    before = variable.get()
    variable.set("leaked")
    return before


async def test_no_context_variable_passes_to_the_next_request_of_a_connection(lone):
    async with site(lone, Http(routed(swap))) as client:
        reader, writer = await asyncio.open_connection("127.0.0.1", (await client.post("/")).url.port)
        head = b"POST / HTTP/1.1\r\nHost: here\r\n"
        writer.write((head + b"\r\n") * 2 + head + b"Connection: close\r\n\r\n")
        assert re.findall(rb'"(\w+)"', await reader.read()) == [b"unset"] * 3
        writer.close()


async def test_no_context_variable_passes_from_a_call_to_the_test_or_the_next_call(send):
    token = variable.set("the test's")
    assert [(await send(routed(swap), caller="ann")).json for _ in "12"] == ["the test's"] * 2
    assert variable.get() == "the test's"
    variable.reset(token)


def included(router, mark):
    (plain := APIRouter()).get("/")(mark(lambda: "salaries"))
    router.include_router(plain, prefix="/reports")


UNPROTECTED = {
    "included": included,
    "starlette": lambda router, mark: router.add_route("/reports/", mark(lambda _: Response("salaries"))),
    "mount": lambda router, mark: router.mount("/reports", mark(Response("salaries"))),
}


@pytest.mark.parametrize("kind", UNPROTECTED)
async def test_a_route_that_checks_no_token_is_rejected_unless_it_is_anonymous(lone, kind):
    forgotten, public = APIRouter(route_class=ServiceRoute), APIRouter(route_class=ServiceRoute)
    UNPROTECTED[kind](forgotten, lambda each: each)
    with pytest.raises(TypeError, match=r"/reports/? would be served without a token"):
        Http(forgotten)
    UNPROTECTED[kind](public, anonymous)
    async with site(lone, Http(public)) as client:
        assert "salaries" in await (await client.get("/reports/")).text()


async def test_a_route_that_is_declared_after_its_router_was_passed_is_rejected_too(lone):
    http = Http(router := APIRouter())
    router.get("/reports")(lambda: "salaries")
    with pytest.raises(TypeError, match="/reports would be served without a token"):
        async with site(lone, http):
            pass


def test_a_frontend_is_rejected(tmp_path):
    inner, outer = APIRouter(), APIRouter()
    inner.frontend("/", directory=tmp_path)
    outer.include_router(inner)
    with pytest.raises(TypeError, match="without a token"):
        Http(outer)

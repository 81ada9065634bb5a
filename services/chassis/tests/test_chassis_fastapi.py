"""FastAPI's user guide, feature by feature: each works, or is rejected at the start."""

import asyncio
import gzip
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any

import aiohttp
import pytest
from chassis_kit import Thing, make
from chassis_site import site
from fastapi import (
    APIRouter,
    BackgroundTasks,
    Cookie,
    Depends,
    FastAPI,
    Form,
    Header,
    HTTPException,
    Query,
    Request,
    Response,
    Security,
    UploadFile,
)
from fastapi.middleware import Middleware
from fastapi.middleware.cors import CORSMiddleware
from fastapi.middleware.gzip import GZipMiddleware
from fastapi.responses import FileResponse, HTMLResponse, PlainTextResponse, RedirectResponse
from fastapi.security import APIKeyHeader, HTTPBasic, OAuth2PasswordBearer, OAuth2PasswordRequestForm
from fastapi.staticfiles import StaticFiles
from fastapi.templating import Jinja2Templates
from jinja2 import DictLoader, Environment
from pydantic import BaseModel
from sqlalchemy import text
from starlette.middleware.base import BaseHTTPMiddleware

from chassis.data import Database
from chassis.data.ids import uuid7
from chassis.http import (
    CallerId,
    CurrentChanges,
    CurrentQuery,
    CurrentReading,
    CurrentTransaction,
    Http,
    ServiceRoute,
    anonymous,
    cacheable,
    idempotent,
)
from chassis.http.middleware import MAX_BODY_BYTES
from chassis.testing import call
from outside.waiting import until

HERE, ONE, KEY = Path(__file__), text("SELECT 1"), {"Idempotency-Key": "key"}
seen: list[Any] = []


@asynccontextmanager
async def lifespan(_):
    yield {"model": "loaded"}
    seen.append("unloaded")


router = APIRouter(route_class=ServiceRoute, lifespan=lifespan)
inner, plain, mounted = APIRouter(route_class=ServiceRoute), APIRouter(), FastAPI()


class Word(BaseModel):
    word: str


@dataclass
class Paging:
    size: int = 10


class UnicornError(Exception):
    pass


def fail(error):
    raise error


def fail_once():
    """Make the chassis retry."""
    if "failed" not in seen:
        seen.append("failed")
        raise ConnectionError


async def resource():
    seen.append("open")
    try:
        yield
    finally:
        seen.append("close")


def sync_resource():
    seen.append("open")
    try:
        yield
    finally:
        seen.append("close")


async def translating():
    try:
        yield
    except UnicornError, ConnectionError:
        raise HTTPException(400, "translated") from None


async def swallowing():
    with suppress(UnicornError):
        yield


async def with_sql(transaction: CurrentTransaction):
    await transaction.execute(ONE)


@router.get("/models")
def models(query: Annotated[Word, Query()], header: Annotated[Word, Header()], cookie: Annotated[Word, Cookie()]):
    return query.word + header.word + cookie.word


@router.get("/class/{rest:path}")
def of_class(rest: str, paging: Annotated[Paging, Depends()]) -> list[Paging | str]:
    return [rest, paging]


@router.get("/template")
def template(request: Request):
    pages = DictLoader({"page": "{{ request.state.model }} {{ url_for('template').path }}"})
    return Jinja2Templates(env=Environment(loader=pages, autoescape=True)).TemplateResponse(request, "page")


@router.get("/origin")
def origin(request: Request):
    return f"{request.client.host} {request.url_for('origin').scheme}"


@router.get("/cached/mine")
def mine(request: Request):
    return cacheable(request, b"{}", 5)


@router.get("/cached/public")
@anonymous
def public(request: Request):
    return cacheable(request, b"{}", 5)


@router.get("/lines")
def lines() -> Iterator[Word]:
    yield Word(word="a")


@router.api_route("/mixed", methods=["get", "post"])
@router.api_route("/default")
@router.post("/search")
async def reads(query: CurrentQuery):
    return await query.scalar(ONE)


@router.post("/sync")
@inner.post("/sync")
@idempotent
def sync(changes: CurrentChanges):
    make(changes, "a")
    return "made"


@router.post("/login")
@anonymous
async def login(form: Annotated[OAuth2PasswordRequestForm, Depends()]):
    return form.username


@router.post("/form")
@idempotent
async def form(word: Annotated[Word, Form()]):
    fail_once()
    return word


@router.post("/raw/{name}", max_body_size=2 * MAX_BODY_BYTES)
async def raw(request: Request):
    size = sum([len(chunk) async for chunk in request.stream()])
    fail_once()
    return size


@router.post("/consumed")
async def consumed(body: dict[str, Any]):
    last = body["items"].pop()
    fail_once()
    return last


@router.post("/upload")
@idempotent
async def upload(file: UploadFile, changes: CurrentChanges):
    content = await file.read()
    await file.close()
    await changes.locked(Thing, uuid7())  # it runs again, alone
    return content


@router.post("/labelled")
@idempotent
async def labelled(label: str, changes: CurrentChanges, tasks: BackgroundTasks, response: Response):
    make(changes).label = label
    tasks.add_task(seen.append, label)
    for value in "abc":
        response.set_cookie(value, "1", expires=60)
    response.headers["X-Label"] = label
    response.status_code = 201


@router.get("/later")
async def later(query: CurrentQuery, tasks: BackgroundTasks):
    async def read():
        seen.append(await query.scalar(ONE))

    tasks.add_task(read)


@router.post("/sql")
async def run_sql(body: Word, transaction: CurrentTransaction):
    for statement in body.word.split(";"):
        await transaction.execute(text(statement))


@router.post("/swallowed", dependencies=[Depends(swallowing, scope="function")])
@router.post("/translated", dependencies=[Depends(translating)])
@router.post("/handled")
async def unicorn(changes: CurrentChanges):
    make(changes)
    raise UnicornError


@idempotent
async def retried():
    fail_once()


YIELDING = [Depends(each, scope=scope) for each in (resource, sync_resource) for scope in ("request", "function")]
for number, dependency in enumerate(YIELDING):
    router.post(f"/yield/{number}", dependencies=[dependency])(retried)
    router.get(f"/yield/{number}", dependencies=[dependency])(fail_once)
for name, scheme in {"key": APIKeyHeader(name="key"), "basic": HTTPBasic(), "oauth": OAuth2PasswordBearer("/")}.items():
    router.get(f"/{name}", dependencies=[Security(scheme)])(anonymous(lambda: "in"))
router.get("/html", response_class=HTMLResponse)(lambda: "<p>")
router.get("/redirect", response_class=RedirectResponse)(lambda: "/html")
router.get("/file")(lambda: FileResponse(HERE))
router.delete("/nothing", status_code=204)(lambda: None)
router.get("/detail")(lambda: fail(HTTPException(419, {"a": 1})))
router.get("/unmodified")(lambda: fail(HTTPException(304)))
plain.get("/plain")(anonymous(lambda: "plain"))
mounted.get("/route")(lambda: "mounted")
router.include_router(inner, prefix="/nested", dependencies=[Depends(with_sql)])
router.mount("/static", anonymous(StaticFiles(directory=HERE.parent)))
router.mount("/mounted", anonymous(mounted))


async def stamp(request, call_next):
    response = await call_next(request)
    response.headers["X-Stamp"] = "stamped"
    return response


def part() -> Http:
    middleware = [Middleware(CORSMiddleware, ["*"]), Middleware(GZipMiddleware), Middleware(BaseHTTPMiddleware, stamp)]
    handlers = {UnicornError: lambda *_: PlainTextResponse("unicorn", 418)}
    return Http(router, plain, middleware=middleware, exception_handlers=handlers)


@pytest.fixture(scope="module")
async def serving(lone_settings):
    database = Database(lone_settings)
    async with site(database, part()) as client:
        yield client
    await database.close()
    assert seen[-1] == "unloaded"


@pytest.fixture
def client(serving, lone_sql):
    seen.clear()
    return serving


WORKS = {
    "GET /models?word=a": ({"headers": {"word": "b", "Cookie": "word=c"}}, 200, "abc"),
    "GET /class/a/b?size=2": ({}, 200, '["a/b",{"size":2}]'),
    "GET /template": ({}, 200, "loaded /template"),
    "GET /origin": ({}, 200, "127.0.0.1 http"),
    "GET /lines": ({}, 200, '{"word":"a"}\n'),
    "GET /mixed": ({}, 200, "1"),
    "POST /mixed": ({}, 200, "1"),
    "GET /default": ({}, 200, "1"),
    "POST /search": ({}, 200, "1"),
    "POST /sync": ({}, 200, "made"),
    "POST /nested/sync": ({}, 200, "made"),
    "POST /login": ({"data": {"username": "ann", "password": "x"}}, 200, "ann"),
    "POST /form": ({"data": {"word": "a"}}, 200, '{"word":"a"}'),
    "POST /form?missing": ({"data": {"other": "a"}}, 422, "word: Field required"),
    "POST /form?chunked": ({"data": {"word": "a" * MAX_BODY_BYTES}, "chunked": True}, 413, "65536 bytes"),
    "POST /raw/large": ({"data": bytes(100_000)}, 200, "100000"),
    "POST /raw/larger": ({"data": bytes(140_000)}, 413, "131072 bytes"),
    "POST /consumed": ({"json": {"items": [1, 2]}}, 200, "2"),
    "POST /handled": ({}, 418, "unicorn"),
    "POST /translated": ({}, 400, "translated"),
    "POST /swallowed": ({}, 500, "nothing was changed"),
    "GET /key": ({"headers": {"key": "k"}}, 200, "in"),
    "GET /key?missing": ({}, 401, "Not authenticated"),
    "GET /basic": ({"headers": {"Authorization": "Basic YTpi"}}, 200, "in"),
    "GET /oauth": ({"headers": {"Authorization": "Bearer own"}}, 200, "in"),
    "GET /html": ({}, 200, "<p>"),
    "GET /redirect": ({}, 200, "<p>"),
    "GET /file": ({"headers": {"Range": "bytes=3-9"}}, 206, "FastAPI"),
    "DELETE /nothing": ({}, 204, ""),
    "GET /detail": ({}, 419, '"data":{"a":1}'),
    "GET /unmodified": ({}, 304, ""),
    "GET /plain": ({}, 200, "plain"),
    f"GET /static/{HERE.name}": ({}, 200, "FastAPI"),
    "GET /mounted/route": ({}, 200, "mounted"),
}


@pytest.mark.parametrize("line", WORKS)
async def test_a_feature_works(client, lone_sql, line):
    options, status, expected = WORKS[line]
    response = await client.request(*line.split(), **{"headers": KEY, **options})
    assert expected in await response.text()
    assert response.status == status
    assert await lone_sql.fetchval("SELECT count(*) FROM things") == (expected == "made")


async def test_a_request_has_the_clients_address_and_scheme_as_the_edge_has_appended_them(client):
    sent = [("X-Forwarded-For", "10.0.0.1, 10.0.0.2"), ("X-Forwarded-Proto", "http")]
    appended = [("X-Forwarded-For", "192.0.2.7"), ("X-Forwarded-Proto", "https")]
    response = await client.get("/origin", headers=[*sent, *appended])
    assert await response.json() == "192.0.2.7 https"


async def test_a_shared_cache_may_keep_only_the_response_of_an_anonymous_route(client):
    found = [(await client.get(f"/cached/{name}")).headers["Cache-Control"] for name in ("mine", "public")]
    assert found == ["private, no-cache", "public, max-age=5"]


async def test_middleware_runs(client):
    async with client.get("/file", headers={"Origin": "https://shop.example"}) as response:
        found = [response.headers[name] for name in ("X-Stamp", "Content-Encoding", "Access-Control-Allow-Origin")]
    assert found == ["stamped", "gzip", "*"]


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize("number", range(len(YIELDING)))
async def test_a_dependency_with_yield_ends_before_the_next_attempt(client, method, number):
    assert (await client.request(method, f"/yield/{number}", headers=KEY)).status == 200
    await until(lambda: seen.count("close") == 2)
    assert seen == ["open", "failed", "close", "open", "close"]


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize("scope", ["request", "function"])
async def test_a_dependency_translates_a_transient_error_only_after_the_last_attempt(lone, monkeypatch, method, scope):
    seen.clear()
    new = APIRouter(route_class=ServiceRoute, dependencies=[Depends(translating, scope=scope)])
    new.add_api_route("/once", fail_once, methods=[method])
    new.add_api_route("/always", lambda: fail(ConnectionError()), methods=[method])
    async with site(lone, Http(new)) as client:
        assert (await client.request(method, "/once")).status == 200
        monkeypatch.setattr(lone, "retry_seconds", 0)
        assert (await client.request(method, "/always")).status == 400


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize("reads_first", [False, True])
async def test_a_route_class_reads_and_decodes_the_body(lone, method, reads_first):
    class Unzipped(Request):
        async def body(self):
            return gzip.decompress(await super().body())

    class Unzipping(ServiceRoute):
        def get_route_handler(self):
            handler = super().get_route_handler()

            async def handle(received):
                request = Unzipped(received.scope, received.receive)
                if reads_first:
                    await request.body()
                response = await handler(request)
                assert await request.json() == [1, 2]
                return response

            return handle

    async def total(numbers: list[int]):
        return sum(numbers)

    new = APIRouter(route_class=Unzipping)
    new.add_api_route("/", total, methods=[method])
    async with site(lone, Http(new)) as client:
        assert await (await client.request(method, "/", json=[1, 2], compress="gzip")).json() == 3


@pytest.mark.parametrize("chunked", [None, True])
async def test_middleware_cannot_read_more_than_the_body_limit(lone, chunked):
    sizes = []

    async def measure(request, call_next):
        sizes.append(len(await request.body()))
        return await call_next(request)

    middleware = [Middleware(BaseHTTPMiddleware, each) for each in (stamp, measure)]
    async with site(lone, Http(router, middleware=middleware)) as client:
        for size, status in ((100_000, 200), (140_000, 413)):
            assert (await client.post("/raw/a", data=bytes(size), chunked=chunked)).status == status
    assert sizes == [100_000]


async def test_an_upload_is_read_by_each_attempt_and_is_the_same_request_with_another_boundary(client):
    async def send(content):
        data = aiohttp.FormData()
        data.add_field("file", content, filename="a.txt")
        return await client.post("/upload", data=data, headers=KEY)

    assert await (await send(b"one")).json() == "one"
    assert (await send(b"one")).headers["Idempotent-Replayed"] == "true"
    assert (await send(b"two")).status == 422


async def test_a_replay_has_the_headers_but_no_cookie_or_background_task(client):
    first, replay = [await client.post("/labelled?label=a", headers=KEY) for _ in range(2)]
    assert (replay.status, replay.headers["X-Label"]) == (201, "a")
    assert [len(each.headers.getall("Set-Cookie", [])) for each in (first, replay)] == [3, 0]
    await until(lambda: seen)
    await client.get("/later")
    await until(lambda: 1 in seen)
    assert seen == ["a", 1]


@pytest.mark.parametrize("when", ["", "DEFERRABLE INITIALLY DEFERRED"])
async def test_a_duplicate_in_a_shared_transaction_gets_409_and_runs_no_background_task(client, lone_sql, when):
    await lone_sql.execute(f"ALTER TABLE things ADD CONSTRAINT one_label UNIQUE (label) {when}")
    try:
        labels = enumerate("abbbcd")
        posts = [client.post(f"/labelled?label={label}", headers={"Idempotency-Key": str(n)}) for n, label in labels]
        assert sorted(each.status for each in await asyncio.gather(*posts)) == [201] * 4 + [409] * 2
    finally:
        await lone_sql.execute("ALTER TABLE things DROP CONSTRAINT one_label")
    await until(lambda: len(seen) >= 4)
    assert sorted(seen) == [*"abcd"]


@pytest.mark.parametrize(
    ("constraint", "status"),
    [
        ("UNIQUE (a)", 409),
        ("EXCLUDE (a WITH =)", 409),
        ("FOREIGN KEY (a) REFERENCES t (b)", 409),
        ("CHECK (a = '')", 500),
    ],
)
async def test_a_violated_constraint_shows_no_values(client, constraint, status):
    table = f"CREATE TABLE t (a text, b text UNIQUE, {constraint})"
    response = await client.post("/sql", json={"word": table + ";INSERT INTO t VALUES ('secret')" * 2})
    assert (response.status, "secret" in await response.text()) == (status, False)


async def test_a_users_test_sends_a_form_through_the_middleware(lone):
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    async with lone.transaction("consumer") as transaction:
        response = await call(transaction, part(), "POST", "/login", content=b"username=a&password=b", headers=headers)
    assert (response.json, response.headers["X-Stamp"]) == ("a", "stamped")


async def of_caller(_: CallerId): ...
async def reads_and_writes(reading: CurrentReading, changes: CurrentChanges): ...
@idempotent
async def keyed_file() -> FileResponse: ...
async def writing_generator(_: CurrentChanges) -> AsyncIterator[int]:
    yield 1


REJECTED = {
    "is a WebSocket route": lambda new: new.websocket("/")(fail_once),
    "with_sql serves GET": lambda new: new.get("/")(with_sql),
    "retried serves GET": lambda new: new.api_route("/", methods=["GET", "POST"])(retried),
    "would not see its changes": lambda new: new.post("/")(reads_and_writes),
    "cannot send a stream or a file": lambda new: new.post("/")(keyed_file),
    "is a generator": lambda new: new.post("/")(writing_generator),
    "a plain route does not have": lambda new: new.include_router(plain, dependencies=[Depends(of_caller)]),
    "in a mounted application": lambda new: new.mount("/app", FastAPI(routes=inner.routes)),
    "handle a specific class": lambda new: Http(new, exception_handlers={Exception: fail}),
    "must be at least 1": lambda new: Http(new, max_streams=0),
}


@pytest.mark.parametrize("message", REJECTED)
def test_what_cannot_work_is_rejected_at_the_start(message):
    new = APIRouter(route_class=ServiceRoute)
    with pytest.raises((TypeError, ValueError), match=message):
        REJECTED[message](new)
        Http(new)

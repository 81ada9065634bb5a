"""An HTTP service of the tests' own, on a port of its own: what a command does in each attempt is up to the test."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Annotated, Any, Literal
from uuid import UUID

import aiohttp
from chassis_kit import AllSettings, Thing, eventually, joined, make, reads_of
from fastapi import APIRouter, Body, Depends, Query, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel, ConfigDict, Field
from sqlalchemy import func, select, text

from chassis.cache.redis import Redis
from chassis.data.database import Database, Transaction
from chassis.http import (
    Admin,
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentQuery,
    CurrentTransaction,
    FreshQuery,
    ServiceRoute,
    idempotent,
    provided,
)
from chassis.http.dependencies import shared_of
from chassis.http.part import Http, create_api
from chassis.http.problems import ProblemError
from chassis.messaging.consuming.worker import Worker
from chassis.overload.part import LoadShedding, RateLimit
from chassis.overload.standing_queue import StandingQueue
from chassis.runtime.part import Shared
from chassis.runtime.server import Server
from quicksand.clients.tokens import Tokens

Act = Callable[[Any], Awaitable[None]]  # takes what the endpoint has: a transaction or a query
CUSTOMER = "somebody"
ALONE = "/things/alone"

router = APIRouter(prefix="/things", route_class=ServiceRoute)


class Line(BaseModel):
    """A part of a wish."""

    quantity: int = Field(ge=1)


class Wish(BaseModel):
    """What a thing is made of."""

    model_config = ConfigDict(extra="forbid")

    word: str = Field(max_length=100_000)
    lines: list[Line] = []


class Made(BaseModel):
    """The thing there is now."""

    id: UUID
    word: str


class Found(BaseModel):
    """What was looked for."""

    things: list[Made]
    status: str | None
    owner_id: int | None
    word: list[str]


class Plans:
    """What the test has planned for the attempts of a command, and what they have seen."""

    def __init__(self, acts: list[Act]) -> None:
        self.acts = acts
        self.seen: list[str] = []


async def steps(request: Request) -> AsyncIterator[list[str]]:
    """A dependency that must be closed within its attempt."""
    seen = shared_of(request).get(Plans).seen
    seen.append("open")
    try:
        yield seen
    finally:
        seen.append("close")


async def planned(database: Annotated[Database, provided(Database)]) -> Act:
    """What the test has planned for this attempt."""
    plans = database.shared.get(Plans)
    return plans.acts.pop(0) if isinstance(plans, Plans) and plans.acts else nothing


async def nothing(_: Transaction) -> None:
    """An attempt without incident."""


Steps = Annotated[list[str], Depends(steps, scope="function")]
Planned = Annotated[Act, Depends(planned)]


@router.post("", status_code=201)
@idempotent
async def make_thing(
    wish: Wish, customer: CallerId, id_: CommandId, *, changes: CurrentChanges, act: Planned, response: Response
) -> Made:
    """A command with an idempotency key."""
    make(changes, wish.word, id_=id_)
    await act(changes)
    response.headers["Location"] = f"/things/{id_}"
    return Made(id=id_, word=f"{wish.word} for {customer}")


@router.post("/alone", status_code=201)
@idempotent
async def make_thing_alone(
    wish: Wish,
    customer: CallerId,
    id_: CommandId,
    *,
    transaction: CurrentTransaction,
    act: Planned,
    response: Response,
) -> Made:
    """The same in a transaction of its own, in which a test may plan any statement."""
    return await make_thing(wish, customer, id_, changes=transaction, act=act, response=response)


@router.post("/{name}/touch")
@idempotent
async def touch_thing(name: str, id_: CommandId) -> Made:
    """A keyed command on one thing."""
    return Made(id=id_, word=name)


@router.post("/counted")
@idempotent
async def count_up(id_: CommandId, by: int = 1, unit: str = "") -> Made:
    """A keyed command with query parameters."""
    return Made(id=id_, word=f"{by}{unit}")


@router.post("/noted")
async def note_wish(wish: Wish) -> dict[str, str]:
    """A command without a key, with a body."""
    return {"word": wish.word}


@router.put("/{number}")
async def put_thing(number: int, seen: Steps, act: Planned, transaction: CurrentTransaction) -> dict[str, int]:
    """A command without a key."""
    seen.append("do")
    await act(transaction)
    return {"number": number}


@router.get("")
async def count_things(query: FreshQuery, limit: Annotated[int, Query(ge=1, le=100)] = 1) -> dict[str, int]:
    """A query."""
    return {"count": await query.scalar(select(func.count()).select_from(Thing)) or 0, "limit": limit}


@router.get("/found")
async def find_things(
    status: Literal["new", "old"] | None = None,
    owner_id: int | None = None,
    word: Annotated[list[str], Query()] = [],  # noqa: B006  FastAPI copies it
) -> Found:
    """A query with parameters of every kind."""
    return Found(things=[], status=status, owner_id=owner_id, word=word)


@router.get("/free", response_model=Made)
async def read_freely(request: Request, limit: int = 1) -> Response:
    """A query that reads its parameters itself, though it declares one."""
    return JSONResponse(dict(request.query_params))


@router.get("/page")
async def read_page(request: Request) -> str:
    """A query that declares no parameter, and reads one from the URL."""
    return request.url.query


@router.post("/loose/noted/")
async def note_number(number: Annotated[float, Body(embed=True)]) -> dict[str, float]:
    """A command that takes any number, at a path that was declared with a slash at its end."""
    return {"number": number}


@router.get("/{id_}")
async def read_thing(id_: UUID, query: CurrentQuery, act: Planned) -> dict[str, str]:
    """A query that may be answered by the replica."""
    await act(query)
    if (thing := await query.get(Thing, id_)) is None:
        raise ProblemError(404, "there is no such thing")
    return {"label": thing.label}


@router.delete("", dependencies=[Admin])
async def drop_things() -> None:
    """For the shop itself."""


async def refuse(_: Transaction) -> None:
    """An attempt that the model refuses."""
    raise ProblemError(409, "there is not enough", products=["a"])


async def crash(_: Transaction) -> None:
    """An attempt that meets a bug."""
    raise LookupError("tok_secret")


class Backlog:
    """Whether the consumers are behind."""

    behind = False


class Shop:
    """The service and its one client."""

    def __init__(
        self,
        http: aiohttp.ClientSession,
        shared: Shared,
        backlog: Backlog,
        queue: StandingQueue,
        port: int,
        tokens: Tokens,
    ) -> None:
        self.tokens = tokens
        self.http = http
        self.shared = shared
        self.backlog = backlog
        self.queue = queue
        self.port = port

    def plan(self, database: Database, *acts: Act) -> None:
        """What the attempts of the next command do, one after the other; further ones do nothing more."""
        self.plans = database.shared[Plans] = Plans(list(acts))
        for each in (database, reads_of(database), self.plans):
            self.shared.put(each)

    async def make(self, key: str = "key", word: str = "hello", path: str = "/things", **headers: str) -> Answer:
        """`POST /things`, or another path of a keyed command."""
        return await self.ask("POST", path, json={"word": word}, headers={"Idempotency-Key": key, **headers})

    async def ask(self, method: str, path: str, *, headers: dict[str, str] | None = None, **options: Any) -> Answer:
        """Any request, from the customer unless the headers say otherwise."""
        sent = {**self.tokens.header(CUSTOMER), **(headers or {})}
        async with self.http.request(method, path, headers=sent, **options) as response:
            return Answer(response.status, dict(response.headers), await response.read(), await _json(response))


class Answer:
    """What came back."""

    def __init__(self, status: int, headers: dict[str, str], raw: bytes, body: Any) -> None:
        self.status = status
        self.headers = {name.lower(): value for name, value in headers.items()}
        self.raw = raw
        self.body = body


async def _json(response: aiohttp.ClientResponse) -> Any:
    return await response.json(content_type=None) if "json" in response.content_type else None


@asynccontextmanager
async def open_shop(settings: AllSettings, database: Database, tokens: Tokens) -> AsyncIterator[Shop]:
    """Serve for as long as the block lasts."""
    patient = settings.redis.model_copy(update={"timeout_seconds": 5.0})  # the machine may be busy
    backlog, queue = Backlog(), StandingQueue(text("SELECT 0"), target_seconds=1)
    limits = RateLimit(Redis(patient), settings.rate), LoadShedding(settings.shedding, queue)
    shared = joined(settings, database, Http(router))
    shared.put(backlog, Worker)
    for part in limits:
        part.join(shared)
    async with served(create_api(shared, [router])) as port, aiohttp.ClientSession(f"http://127.0.0.1:{port}") as http:
        yield Shop(http, shared, backlog, queue, port, tokens)
    await limits[0].close()


@asynccontextmanager
async def served(app: Any) -> AsyncIterator[int]:
    """The port at which the application is served."""
    server = Server(app, "127.0.0.1", 0)
    serving = asyncio.create_task(server.serve())
    await eventually(lambda: _started(server))
    yield server.servers[0].sockets[0].getsockname()[1]
    server.should_exit = True
    await serving


async def _started(server: Server) -> bool:
    return server.started

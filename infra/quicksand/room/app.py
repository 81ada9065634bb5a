"""The room over HTTP: its page, one stream of all that is seen, and what the page's buttons ask for."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Depends, FastAPI, Request
from fastapi.responses import FileResponse, JSONResponse, PlainTextResponse, Response, StreamingResponse
from fastapi.staticfiles import StaticFiles
from pydantic import BaseModel, Field
from starlette.middleware import Middleware
from starlette.types import Scope

from quicksand.checkout import CHECKOUT
from quicksand.errors import StackError
from quicksand.room.guard import Guard
from quicksand.room.room import Room
from quicksand.room.rules import RULES
from quicksand.room.story import Story
from quicksand.room.visitors import Card

PAGE = Path(__file__).with_name("page")
MOST_A_SECOND = 50
READABLE = re.compile(r"(docs|services|loadtest/drills)(/[\w-]+)+\.(md|py|yml)")  # no secret is among these
HEADERS = {
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    # Nothing from elsewhere. Charts set the styles of what they have made, which this permits.
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
    " font-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
}


async def _room(request: Request) -> Room:
    room: Room = request.app.state.room
    return room


TheRoom = Annotated[Room, Depends(_room)]
router = APIRouter()


class Wish(BaseModel):
    """Orders from the page: one, or so many each second."""

    card: Card = "pays"
    per_second: Annotated[int, Field(ge=0, le=MOST_A_SECOND)] = 0


class Files(StaticFiles):
    """The page's files, each with its headers."""

    async def get_response(self, path: str, scope: Scope) -> Response:
        answer = await super().get_response(path, scope)
        answer.headers.update(HEADERS)
        return answer


@router.get("/")
async def show_page() -> Response:
    return FileResponse(PAGE / "room.html", headers=HEADERS)


@router.get("/room/healthz")
async def be_healthy() -> dict[str, str]:
    return {"status": "ok"}


@router.get("/room/stream")
async def stream(room: TheRoom) -> Response:
    async def events() -> AsyncIterator[bytes]:
        async for state in room.watch():
            yield b"data: " + state + b"\n\n"

    return StreamingResponse(events(), media_type="text/event-stream")


@router.get("/room/offers")
async def offer(room: TheRoom) -> dict[str, Any]:
    """The drills, as soon as they are known, and the rules that are checked."""
    rules = {number: rule._asdict() for number, rule in RULES.items()}
    return {"drills": list(room.drills.offered.values()), "rules": rules}


@router.get("/room/files/{path:path}")
def read_file(path: str) -> Response:
    """A page of the manual, a service's code, or a drill's declaration, as text."""
    if not READABLE.fullmatch(path) or not (CHECKOUT / path).is_file():
        raise StackError(f"{path} cannot be read here: open it in the repository")
    return PlainTextResponse((CHECKOUT / path).read_bytes(), headers=HEADERS)


@router.post("/room/orders")
async def place_order(wish: Wish, room: TheRoom) -> dict[str, str]:
    return {"id": await room.order(wish.card)}


@router.get("/room/orders/{order_id}")
async def tell_story(order_id: UUID, room: TheRoom) -> Story:
    return await room.story(order_id)


@router.put("/room/visitors")
async def let_visitors_come(wish: Wish, room: TheRoom) -> None:
    room.let_come(wish.per_second, wish.card)


@router.post("/room/drills/{name}", status_code=202)
async def break_something(name: str, room: TheRoom) -> None:
    await room.drill(name)


@router.delete("/room/drill", status_code=202)
async def repair(room: TheRoom) -> None:
    await room.repair()


@router.post("/room/books", status_code=202)
async def check_books(room: TheRoom) -> None:
    room.check_soon()


async def _refuse(_: Request, error: Exception) -> Response:
    problem = {"type": "about:blank", "title": "Conflict", "status": 409, "detail": str(error)}
    return JSONResponse(problem, 409, media_type="application/problem+json")


def create_app(room: Room) -> FastAPI:
    """The application, which opens the room when it starts and closes it when it ends."""

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        app.state.room = room
        async with room.open():
            yield

    app = FastAPI(
        lifespan=lifespan,
        middleware=[Middleware(Guard)],
        exception_handlers={StackError: _refuse},
        openapi_url=None,
        docs_url=None,
        redoc_url=None,
    )
    app.include_router(router)
    app.mount("/room/page", Files(directory=PAGE))
    return app

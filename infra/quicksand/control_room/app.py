"""The control room's HTTP routes: the page, the event stream of the stack's state, and the buttons' actions."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Depends, FastAPI, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import FileResponse, HTMLResponse, JSONResponse, PlainTextResponse, Response, StreamingResponse
from fastapi.staticfiles import StaticFiles
from pydantic import BaseModel, Field, ValidationError
from starlette.middleware import Middleware
from starlette.types import Scope

from chassis.runtime import HeadAsGet
from quicksand.base.checkout import INFRA
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.control_room import dashboards, extension, manual
from quicksand.control_room.guard import HEADERS, Guard
from quicksand.control_room.room import Room

PAGE = Path(__file__).with_name("page")
MAX_RATE = 50


async def _room(request: Request) -> Room:
    room: Room = request.app.state.room
    return room


RoomDependency = Annotated[Room, Depends(_room)]
router = APIRouter()


class TrafficRequest(BaseModel, extra="allow"):
    """A request to start one saga, or `per_second` sagas each second. Other fields are project-specific options."""

    per_second: Annotated[int, Field(ge=0, le=MAX_RATE)] = 0

    def options(self, room: Room) -> BaseModel:
        try:
            return room.options.model_validate(self.model_extra)
        except ValidationError as error:
            raise RequestValidationError(error.errors(include_url=False, include_context=False)) from None


class PageFiles(StaticFiles):
    """Serves static files with the security headers. A file comes from the first directory that has it."""

    def __init__(self, *directories: Path) -> None:
        super().__init__()
        self.all_directories = [*directories]

    async def get_response(self, path: str, scope: Scope) -> Response:
        response = await super().get_response(path, scope)
        response.headers.update(HEADERS)
        return response


@router.get("/")
async def show_page() -> Response:
    return FileResponse(PAGE / "room.html", headers=HEADERS)


@router.get("/openapi.json")
async def describe_api() -> Response:
    """Serve the API's OpenAPI document. The edge forwards the request here if the document exceeds its buffer."""
    return FileResponse(INFRA / "edge" / "pages" / "openapi.json", headers=HEADERS)


@router.get("/room/healthz")
async def check_health() -> dict[str, str]:
    return {"status": "ok"}


@router.get("/room/stream")
async def stream(room: RoomDependency) -> Response:
    async def events() -> AsyncIterator[bytes]:
        async for state in room.watch():
            yield b"data: " + state + b"\n\n"

    return StreamingResponse(events(), media_type="text/event-stream")


@router.get("/room/offers")
async def list_offers(room: RoomDependency) -> dict[str, Any]:
    """List the drills known so far, and the invariants. The page polls this until `final` is true."""
    rules = {number: rule._asdict() for number, rule in room.rules.items()}
    return {"drills": list(room.drills.offered.values()), "final": room.drills.listed, "rules": rules}


@router.get("/room/files/{path:path}")
def read_file(path: str) -> Response:
    """Serve a manual page, a service's code or a drill's file as text. A project's file overrides Quicksand's."""
    if file := manual.find(path):
        return PlainTextResponse(file.read_bytes(), headers=HEADERS)
    raise StackError(manual.unreadable(path))


@router.get("/room/read/{path:path}")
def show_file(path: str) -> Response:
    """Serve the same files as `read_file`, but as an HTML page."""
    return HTMLResponse(manual.page(path), 200 if manual.find(path) else 404, headers=HEADERS)


@router.post("/room/subjects")
async def start_saga(traffic: TrafficRequest, room: RoomDependency) -> dict[str, UUID | None]:
    return {"id": await room.start(traffic.options(room))}


@router.get("/room/subjects/{subject}")
async def read_story(subject: UUID, room: RoomDependency) -> dict[str, Any]:
    """Return the history of one saga. `subject` is the id of the saga's aggregate, such as a booking."""
    return await room.story(subject)


@router.put("/room/visitors")
async def set_traffic(traffic: TrafficRequest, room: RoomDependency) -> None:
    room.set_traffic(traffic.per_second, traffic.options(room))


@router.post("/room/drills/{name}", status_code=202)
async def start_drill(name: str, room: RoomDependency) -> None:
    await room.drill(name)


@router.delete("/room/drill", status_code=202)
async def repair(room: RoomDependency) -> None:
    await room.repair()


@router.post("/room/books", status_code=202)
async def start_verify(room: RoomDependency) -> None:
    room.start_verify()


# Aliases with the project's own noun, such as /room/bookings. They come last, so that they cannot shadow a route above.
router.post(f"/room/{PROJECT.subjects}")(start_saga)
router.get(f"/room/{PROJECT.subjects}/{{subject}}")(read_story)


async def _conflict_response(_: Request, error: Exception) -> Response:
    problem = {"type": "about:blank", "title": "Conflict", "status": 409, "detail": str(error)}
    return JSONResponse(problem, 409, media_type="application/problem+json")


def create_app(room: Room) -> FastAPI:
    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        app.state.room = room
        async with room.open():
            yield

    app = FastAPI(
        lifespan=lifespan,
        middleware=[Middleware(Guard), Middleware(HeadAsGet)],
        exception_handlers={StackError: _conflict_response},
        openapi_url=None,
        docs_url=None,
        redoc_url=None,
    )
    app.include_router(dashboards.router)
    app.include_router(router)
    app.mount("/room/page", PageFiles(PAGE))
    app.mount("/room/extension", PageFiles(extension.PAGE, PAGE / "default"))
    return app

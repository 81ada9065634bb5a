"""The live dashboards, for stacks without Grafana. Prometheus is queried only when an open page requests its panels.

The pages use Grafana's paths, `d/UID?viewPanel=ID`, so a link to Grafana and a link to here differ only in the prefix.
"""

import json
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, Query, Request
from fastapi.responses import HTMLResponse, Response
from jinja2 import Template
from pydantic import TypeAdapter, ValidationError

from quicksand.base.addresses import DASHBOARDS, ROOM_DASHBOARDS
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.clients.prometheus import Prometheus
from quicksand.control_room import manual
from quicksand.control_room.guard import HEADERS
from quicksand.observe.boards import boards, grafana
from quicksand.observe.plot import STYLE
from quicksand.observe.preview import OVERVIEW, live
from quicksand.observe.preview.queries import Link, Queries
from quicksand.observe.preview.sheet import OWN_STYLE, periods

MAX_MINUTES = 7 * 1440  # Prometheus' retention
RANGES = {5: "5 min", 15: "15 min", 60: "1 h", 360: "6 h", 1440: "24 h", MAX_MINUTES: "7 d"}
QUERY_SECONDS = 4.0
FULL_WIDTH = {"gridPos": {"w": grafana.COLUMNS, "h": 18}}

router = APIRouter()


@dataclass(frozen=True)
class View:
    """The dashboard, time range, service and panel that a URL selects."""

    uid: str = OVERVIEW
    minutes: Annotated[int, Query(ge=1, le=MAX_MINUTES)] = 5
    service: str = ""
    panel: Annotated[int, Query(alias="viewPanel")] = 0

    def url(self, **changes: Any) -> str:
        view = replace(self, **changes)
        query = {"minutes": view.minutes, "service": view.service, "viewPanel": view.panel}
        return f"{DASHBOARDS}/d/{view.uid}?{urlencode({name: value for name, value in query.items() if value})}"

    def follow(self, link: Link) -> str:
        """Return the URL that a link in a panel leads to."""
        if link.alert:
            runbook = f"docs/runbooks/{link.alert}.md"
            return f"/room/read/{runbook if manual.find(runbook) else 'docs/runbooks/README.md'}"
        return self.url(uid=link.board, service=link.service if link.service in SERVICES else "", panel=0)

    def board(self) -> grafana.Json:
        """Return the dashboard, or only its selected panel. Raises `StackError` if the URL names an unknown one."""
        if (board := _documents().get(self.uid)) is None:
            raise StackError(f"there is no dashboard '{self.uid}': choose from {', '.join(_documents())}")
        if self.service and self.service not in SERVICES:
            raise StackError(f"there is no service '{self.service}': choose from {', '.join(SERVICES)}")
        if not self.panel:
            return board
        if not (found := [panel | FULL_WIDTH for panel in grafana.panels(board) if panel["id"] == self.panel]):
            raise StackError(f"the dashboard '{self.uid}' has no panel {self.panel}: leave out viewPanel")
        return board | {"panels": found}


@cache
def _documents() -> dict[str, grafana.Json]:
    """Render the dashboards, keyed by uid, the overview first. The generated files are not in the container image."""
    first = sorted(boards(), key=lambda board: board.uid != OVERVIEW)
    return {board.uid: json.loads(grafana.render(board)) for board in first}


def _selected(request: Request) -> View:
    """Return the view that a page's URL selects. Raises `StackError` if the URL is wrong."""
    if "unknown" in request.path_params:
        raise StackError(f"there is no page {request.url.path}: choose a dashboard above")
    try:
        return TypeAdapter(View).validate_python({**request.query_params, **request.path_params})
    except ValidationError as error:
        if error.errors()[0]["loc"] == ("minutes",):
            raise StackError(f"minutes must be a whole number from 1 to {MAX_MINUTES}, which is a week") from None
        raise StackError("viewPanel must be the number of a panel: leave it out") from None


def show_dashboard(request: Request) -> Response:
    """Serve the page without its panels. That page reveals no metrics, so a link from another site may open it."""
    page = Template(Path(__file__).with_name("dashboards.html").read_text(encoding="utf-8"), autoescape=True)
    shared = {"boards": _documents(), "services": SERVICES}
    try:
        view = _selected(request)
        ranges, step = {view.minutes: f"{view.minutes} min"} | RANGES, live.last(view.minutes).step
        return HTMLResponse(
            page.render(shared, view=view, board=view.board(), ranges=ranges, step=step), headers=HEADERS
        )
    except StackError as error:
        return HTMLResponse(page.render(shared, view=View(uid=""), error=error), 404, headers=HEADERS)


for prefix in {DASHBOARDS, ROOM_DASHBOARDS}:
    for path in ("", "/", "/d/{uid}", "/d/{uid}/", "/{unknown:path}"):
        router.api_route(prefix + path, methods=["GET", "HEAD"])(show_dashboard)


@router.get("/room/panels.css")
def show_style() -> Response:
    return Response(STYLE + OWN_STYLE, media_type="text/css", headers=HEADERS)


@router.get("/room/panels/{uid}")
def draw_panels(
    request: Request, view: Annotated[View, Depends()], width: Annotated[int, Query(ge=240, le=8000)], row: int = 0
) -> dict[str, list[str]]:
    """Draw the panels of the dashboard row with the id `row`, and list the faults injected in the time range.

    Row 0 means the panels above the first row.
    """
    board = view.board()
    entries = [entry for entry in board["panels"] if (entry["id"] if entry["type"] == "row" else 0) == row]
    prometheus = Prometheus(request.app.state.room.places.prometheus, QUERY_SECONDS)
    queries = Queries(prometheus, live.last(view.minutes), view.service)
    faults = queries.faults(board)
    pictures = live.pictures(grafana.panels({"panels": entries}), queries, faults, width, view.follow)
    return {"panels": list(pictures), "faults": periods(faults, queries.window)}

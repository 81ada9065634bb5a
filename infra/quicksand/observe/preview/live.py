"""Draws a dashboard's panels as separate SVG elements with links, for the control room's page."""

import math
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from html import escape
from typing import Any

from quicksand.base.errors import StackError
from quicksand.clients.prometheus import SCRAPE_SECONDS, Window
from quicksand.observe.boards.grafana import COLUMNS
from quicksand.observe.preview.panels import Fault, Frame, draw, notice
from quicksand.observe.preview.queries import Link, Queries, link
from quicksand.observe.preview.sheet import GAP, card

MAX_POINTS = 360  # per series, so that a day is as quick to draw as half an hour
ROW = 33  # the height of a grid row in pixels, chosen so that the overview fits on a laptop's screen
MIN_TILE, MIN_CHART = 160, 320  # the minimum widths of a stat panel and of a chart, in pixels
BUDGET_SECONDS = 5.0  # panels not begun within this time show an error, because the edge times out after 10 s


def last(minutes: float) -> Window:
    """Return the window of the last `minutes`. It is aligned to the scrape interval, so that lines keep their shape."""
    step = SCRAPE_SECONDS * math.ceil(60 * minutes / MAX_POINTS / SCRAPE_SECONDS)
    end = time.time() // SCRAPE_SECONDS * SCRAPE_SECONDS
    return Window(end - 60 * minutes // step * step, end, step)


def pictures(
    panels: Sequence[dict[str, Any]], queries: Queries, faults: list[Fault], pixels: int, url: Callable[[Link], str]
) -> Iterator[str]:
    """Yield an SVG element for each panel, sized for a page `pixels` wide. A failed query shows its error."""
    deadline = time.monotonic() + BUDGET_SECONDS
    for panel in panels:
        width, height = _width(panel, pixels), panel["gridPos"]["h"] * ROW
        frame = Frame(panel, width - 2 * GAP, height - 2 * GAP, queries.window, faults)
        try:
            drawn = (
                _linked(frame, queries, url)
                if time.monotonic() < deadline
                else _failed(frame, "Prometheus is too slow")
            )
        except StackError as error:
            drawn = _failed(frame, str(error))
        name = escape(panel["title"])
        yield f'<svg class="board" role="group" aria-label="{name}" width="{width}" height="{height}">{drawn}</svg>'


def _width(panel: dict[str, Any], pixels: int) -> int:
    """Return the panel's width: its share in Grafana's grid, or on a narrow page an equal share of the line."""
    if pixels >= 3 * MIN_CHART:
        return int(pixels * panel["gridPos"]["w"] / COLUMNS)
    return pixels // max(1, min(3, pixels // MIN_TILE)) if panel["type"] == "stat" else pixels


def _linked(frame: Frame, queries: Queries, url: Callable[[Link], str]) -> str:
    """Draw a panel with links on its series. If all series have the same link, the whole panel is that link."""
    panel = frame.panel
    found = list(queries.series(panel, instant=panel["targets"][0]["instant"]))
    lines = [(name, series) for name, series, _ in found]
    links = {to for _, _, to in found} or {link(panel, target) for target in panel["targets"]}
    if len(links) == 1 and (only := links.pop()) and only.board:
        return f'<a href="{escape(url(only))}">{card(frame, draw(frame, lines), GAP, GAP)}</a>'
    frame = replace(frame, links={name: url(to) for name, _, to in found if to})
    return card(frame, draw(frame, lines), GAP, GAP)


def _failed(frame: Frame, reason: str) -> str:
    return card(frame, notice(frame, reason, "key red"), GAP, GAP)

"""Draws a whole dashboard as one picture, with its panels where Grafana puts them and every row open."""

import re
import subprocess
import textwrap
from collections.abc import Iterable
from datetime import UTC, datetime
from html import escape
from pathlib import Path
from typing import Any

from quicksand.base.scripts import script
from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus, Window
from quicksand.observe.boards import grafana
from quicksand.observe.plot import STYLE
from quicksand.observe.preview import formatting, panels, png
from quicksand.observe.preview.panels import Fault, Frame, text
from quicksand.observe.preview.queries import Queries
from quicksand.stack import StackError

WIDTH, COLUMN, ROW = 1520, 1520 / 24, 37  # pixels
HEAD, LINE, LINE_CHARACTERS = 68, 16, 230  # header height, and line height and length of the note below the title
MAX_FAULTS = 12  # how many faults the note lists
GAP = 4  # pixels around a panel
OWN_STYLE = Path(__file__).with_name("style.css").read_text()


class Sheet:
    """Draws one dashboard over a time window into `svg`. `empty` has the titles of the panels without data.

    Raises `StackError` if a panel cannot be drawn.
    """

    def __init__(self, board: dict[str, Any], prometheus: Prometheus, window: Window) -> None:
        self._queries = Queries(prometheus, window)
        self._faults = self._queries.faults(board)
        self.empty: list[str] = []
        minutes = (window.end - window.start) / 60
        faults = ", ".join(periods(self._faults, window)) or "active faults (none)"
        note = f"a preview drawn without Grafana; the last {minutes:.0f} minutes, UTC; red: {faults}"
        notes = textwrap.wrap(note, LINE_CHARACTERS)
        head = HEAD + LINE * (len(notes) - 1)
        rows = max(panel["gridPos"]["y"] + panel["gridPos"]["h"] for panel in grafana.panels(board))
        parts = [
            text(10, 28, board["title"], "figure"),
            text(30 + 13 * len(board["title"]), 28, board["description"]),
            *(text(10, 50 + LINE * row, line, "tick") for row, line in enumerate(notes)),
            *(_heading(entry, head) for entry in board["panels"] if entry["type"] == "row"),
            *(self._panel(panel, head) for panel in grafana.panels(board)),
        ]
        size = f'viewBox="0 0 {WIDTH} {head + rows * ROW}"'
        self.svg = f'<svg xmlns="http://www.w3.org/2000/svg" class="board" {size}>{"".join(parts)}</svg>'

    def _panel(self, panel: dict[str, Any], head: float) -> str:
        place = panel["gridPos"]
        width, height = place["w"] * COLUMN - 2 * GAP, place["h"] * ROW - 2 * GAP
        frame = Frame(panel, width, height, self._queries.window, self._faults)
        lines = [(name, series) for name, series, _ in self._queries.series(panel, instant=panel["type"] == "table")]
        if not lines:
            self.empty.append(panel["title"])
        return card(frame, panels.draw(frame, lines), place["x"] * COLUMN + GAP, head + place["y"] * ROW + GAP)


def _heading(row: dict[str, Any], head: float) -> str:
    return text(10, head + (row["gridPos"]["y"] + 0.75) * ROW, row["title"], "figure")


def card(frame: Frame, parts: Iterable[str], x: float, y: float) -> str:
    """Draw a panel's background and title around its `parts`, at the position `x`, `y`."""
    title = frame.panel["title"]
    small = min(14, 1.5 * (frame.width - 20) / len(title))
    return (
        f'<g transform="translate({x:.1f} {y:g})">'
        f'<rect class="card" rx="6" width="{frame.width:.1f}" height="{frame.height:g}"/>'
        f'<text class="title" x="12" y="22" font-size="{small:.1f}">{escape(title)}</text>'
        f"<title>{escape(frame.panel['description'])}</title>{''.join(parts)}</g>"
    )


def save(svg: str, file: Path, *, small: bool = True) -> None:
    """Save an SVG as a PNG in the light theme. Raises `StackError` if rsvg-convert is missing.

    `small` compresses the file, which takes longer than the rendering itself.
    """
    light = dict(re.findall(r"(--\w+): ([^;]+);", STYLE.partition("@media")[0]))
    style = re.sub(r"var\((--\w+)\)", lambda name: light[name[1]], STYLE + OWN_STYLE)
    picture = svg.replace(">", f"><style>{style}</style>", 1)
    command = ["rsvg-convert", "--background-color", light["--soft"]]
    try:
        drawn = subprocess.run(command, input=picture.encode(), stdout=subprocess.PIPE, check=True)  # noqa: S603  fixed arguments
    except FileNotFoundError:
        raise StackError(f"rsvg-convert is not installed: run {script('infra/native/bootstrap')} dev") from None
    if small:
        png.write(drawn.stdout, file)
    else:
        file.write_bytes(drawn.stdout)


def periods(faults: list[Fault], window: Window) -> list[str]:
    """Describe the latest faults, each with its times in UTC, and its length if the window has both of its ends."""
    earlier = [f"{len(faults) - MAX_FAULTS} earlier"] if len(faults) > MAX_FAULTS else []
    return earlier + [f"{fault.name} {_period(fault, window)}" for fault in faults[-MAX_FAULTS:]]


def _period(fault: Fault, window: Window) -> str:
    def clock(time: float, day_of: float = window.end) -> str:
        is_same_day = time // formatting.DAY == day_of // formatting.DAY
        return datetime.fromtimestamp(time, UTC).strftime("%H:%M:%S" if is_same_day else "%b %d %H:%M:%S")

    has_start = fault.start > window.start + SCRAPE_SECONDS
    if fault.end > window.end:
        return f"since {clock(fault.start)}" if has_start else "throughout this range"
    if not has_start:
        return f"until {clock(fault.end)}"
    return f"{clock(fault.start)}-{clock(fault.end, fault.start)} ({formatting.value(fault.end - fault.start, 's')})"

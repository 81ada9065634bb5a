"""Draws the dashboards without Grafana, from the same JSON and with the same queries, as one picture each.

`quicksand dashboards` writes the pictures to files, and the control room serves the panels through the module `live`.
Only the panel types that `boards.kit.Panel` allows can be drawn.
"""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from jinja2 import Template

from quicksand.base import extras
from quicksand.clients.prometheus import Prometheus, Window
from quicksand.observe.boards import grafana
from quicksand.observe.plot import STYLE
from quicksand.observe.preview.sheet import OWN_STYLE, Sheet, save

__all__ = ["boards", "draw_all", "needs"]

DASHBOARDS = extras.monitoring_root() / "grafana" / "dashboards"
OVERVIEW = "overview"


def draw_all(prometheus: Prometheus, minutes: float, out: Path) -> list[str]:
    """Write a PNG per dashboard and one HTML page. Return the panels without data, as "Dashboard: Panel"."""
    out.mkdir(parents=True, exist_ok=True)
    end = time.time()
    window = Window(end - 60 * minutes, end)

    def drawn(board: dict[str, Any]) -> tuple[dict[str, Any], Sheet]:
        sheet = Sheet(board, prometheus, window)
        save(sheet.svg, out / f"{board['uid']}.png", small=False)
        return board, sheet

    with ThreadPoolExecutor() as pool:
        done = list(pool.map(drawn, boards()))
    sheets = [(board, grafana.panels(board), sheet.svg) for board, sheet in done]
    page = Template(Path(__file__).with_name("index.html").read_text(), autoescape=True)
    (out / "index.html").write_text(page.render(style=STYLE + OWN_STYLE, sheets=sheets))
    return [f"{board['title']}: {title}" for board, sheet in done for title in sheet.empty]


def needs() -> dict[str, str]:
    """Return the placeholder text of each panel that may be empty by design, keyed by "Dashboard: Panel"."""
    return {
        f"{board['title']}: {panel['title']}": placeholder
        for board in boards()
        for panel in grafana.panels(board)
        if (placeholder := panel["fieldConfig"]["defaults"].get("noValue"))
    }


def boards() -> list[dict[str, Any]]:
    """Load the generated JSON of all dashboards, the overview first."""
    extras.render_monitoring()
    found = [json.loads(file.read_text()) for file in sorted(DASHBOARDS.glob("*.json"))]
    return sorted(found, key=lambda board: board["uid"] != OVERVIEW)

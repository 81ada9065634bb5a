"""`quicksand dashboards grafana`: take screenshots of the dashboards, with Grafana's components in a headless browser.

The pictures in docs/dashboards are made this way. The page that draws them is grafana/pictures.
"""

import json
import math
import os
import shutil
import sys
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from chassis import durations
from quicksand import runtimes
from quicksand.base import programs
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.parser import Parser
from quicksand.base.scripts import script
from quicksand.clients.prometheus import Prometheus, Series, Window
from quicksand.observe.boards import grafana
from quicksand.observe.preview import boards, png
from quicksand.stack import StackError

PAGE = KIT / "grafana" / "pictures"
BROWSERS = ("chromium-headless-shell", "chromium", "google-chrome")
WIDTH, ROW, HEAD = 1520, 38, 80  # page width, grid row and header height in pixels, as in app.jsx
TIMEOUT_SECONDS = 300
LOADERS = [f"--loader:.{kind}=dataurl" for kind in ("ttf", "woff", "woff2")]


def main() -> None:
    """Run the command. Exits 2 if a picture could not be drawn."""
    names = [board["uid"] for board in boards()]
    parser = Parser(prog="quicksand dashboards grafana", description=__doc__)
    parser.add_argument("boards", nargs="*", metavar="board", help=f"one or more of {', '.join(names)} (all)")
    parser.add_argument("--prometheus", metavar="URL", help="default: $PROMETHEUS_URL, or that of $STACK")
    parser.add_argument("--minutes", type=durations.positive_minutes, default=15, help="time range (15)")
    parser.add_argument("--until", type=datetime.fromisoformat, help="its end, such as 2026-12-01T12:30Z (now)")
    parser.add_argument("--collapsed", action="store_true", help="leave the rows collapsed, as Grafana opens them")
    parser.add_argument("--out", type=Path, default=CHECKOUT / "grafana" / "preview", help="(grafana/preview)")
    arguments = parser.parse_args()
    if unknown := set(arguments.boards) - {*names}:
        parser.error(f"there is no dashboard {', '.join(sorted(unknown))}: choose from {', '.join(names)}")
    end = (arguments.until or datetime.now(UTC)).timestamp()
    chosen = [board for board in boards() if board["uid"] in (arguments.boards or names)]
    chosen = [collapsed(board) for board in chosen] if arguments.collapsed else chosen
    try:
        url = arguments.prometheus or os.environ.get("PROMETHEUS_URL") or runtimes.running().url("prometheus")
        draw(chosen, Prometheus(url), Window(end - 60 * arguments.minutes, end), arguments.out)
    except StackError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    print(f"{arguments.out}: {len(chosen)} dashboards")


def collapsed(board: dict[str, Any]) -> dict[str, Any]:
    """Return the dashboard with its rows collapsed to their headings."""
    rows = [entry for entry in board["panels"] if entry["type"] == "row"]
    headings = [
        row | {"panels": [], "gridPos": row["gridPos"] | {"y": rows[0]["gridPos"]["y"] + number}}
        for number, row in enumerate(rows)
    ]
    return board | {"panels": [*(entry for entry in board["panels"] if entry["type"] != "row"), *headings]}


def draw(chosen: list[dict[str, Any]], prometheus: Prometheus, window: Window, out: Path) -> None:
    """Write a PNG for each dashboard. Raises `StackError` if esbuild or the browser is missing, or fails."""
    out.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory() as directory:
        page = Path(directory)
        shutil.copy(PAGE / "index.html", page)
        bundle = ("--bundle", "--minify", *LOADERS, "--log-level=error", f"--outfile={page / 'app.js'}")
        _run(PAGE / "node_modules" / ".bin" / "esbuild", PAGE / "app.jsx", *bundle)
        for board in chosen:
            (page / "recorded.js").write_text(f"recorded = {json.dumps(_recorded(board, prometheus, window))}")
            places = [entry["gridPos"] for entry in (*board["panels"], *grafana.panels(board))]
            rows = max(place["y"] + place["h"] for place in places)
            png.write(_screenshot(page, HEAD + rows * ROW), out / f"{board['uid']}.png")


def _recorded(board: dict[str, Any], prometheus: Prometheus, window: Window) -> dict[str, Any]:
    """Return the page's data: the dashboard with the results of its queries, and the faults in the window."""
    for panel in grafana.panels(board):
        for target in panel["targets"]:
            expr = target["expr"]
            found = prometheus.at(expr, window.end) if target["instant"] else prometheus.over(expr, window)
            target["result"] = [_line(series) for series in found if not series.empty]
    events = [event["target"]["expr"] for event in board["annotations"]["list"]]
    faults = [_line(series) for expr in events for series in prometheus.over(expr, window)]
    return {"board": board, "faults": faults, "from": 1000 * window.start, "to": 1000 * window.end}


def _line(series: Series) -> dict[str, Any]:
    """Convert a series for JavaScript: times in milliseconds, and null for NaN, which JSON lacks."""
    values = [value if math.isfinite(value) else None for value in series.values]
    return {"labels": series.labels, "times": [1000 * time for time in series.times], "values": values}


def _screenshot(page: Path, height: int) -> bytes:
    browser = next(filter(None, map(shutil.which, BROWSERS)), None)
    if browser is None:
        raise StackError(f"there is no Chromium: run {script('infra/native/bootstrap')} browser")
    picture = page / "board.png"
    options = ["--headless", "--disable-gpu", "--hide-scrollbars", "--no-first-run", "--disable-background-networking"]
    if os.geteuid() == 0:
        options.append("--no-sandbox")  # Chromium's sandbox does not work for root
    options += [f"--user-data-dir={page / 'browser'}", f"--window-size={WIDTH},{height}", "--virtual-time-budget=5000"]
    options += ["--enable-logging=stderr", f"--screenshot={picture}"]
    if "Uncaught" in (stderr := _run(browser, *options, (page / "index.html").as_uri())):
        raise StackError(f"the page cannot be drawn: {stderr}")
    return picture.read_bytes()


def _run(program: str | Path, *argv: str | Path) -> str:
    """Run a program, and return its standard error. Raises `StackError` if it fails."""
    advice = f"run {script('grafana/install')} pictures, and try again"
    return programs.run([program, *argv], timeout=TIMEOUT_SECONDS, advice=advice).stderr


if __name__ == "__main__":
    main()

"""Draws the pictures in docs/drills: each drill's dashboard panel during a recorded run, with the fault in red."""

import json
from itertools import pairwise
from math import inf, nan
from pathlib import Path
from typing import Any

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.clients.prometheus import SCRAPE_SECONDS, Series, Window
from quicksand.drill.declared import drills
from quicksand.load import series
from quicksand.load.record import TOLD
from quicksand.observe.boards import grafana
from quicksand.observe.preview import boards
from quicksand.observe.preview.panels import Fault, Frame, Lines, draw, runs
from quicksand.observe.preview.sheet import card, save

DIRECTORY = CHECKOUT / "docs" / "drills"
WIDTH, HEIGHT = 760, 290  # pixels
SVG = f'<svg xmlns="http://www.w3.org/2000/svg" class="board" viewBox="0 0 {WIDTH} {HEIGHT}">{{}}</svg>'
# The time shown before and after a fault's start. A longer lead would show the previous drill.
BEFORE_SECONDS, MAX_SECONDS = 3.0, 300.0


def draw_all(run: Path) -> int:
    """Draw each drill of a run, and return the number of pictures. Raises `StackError` if the run has no drills."""
    try:
        recorded: dict[str, series.Lines] = json.loads((run / "series.json").read_bytes())
        started = float((run / "started").read_text())
        faults = [
            fault for line in (run / TOLD).read_text().splitlines() if (fault := json.loads(line))["kind"] == "fault"
        ]
    except OSError as error:
        raise StackError(f"{run} has no drills to draw: {error.strerror}: {error.filename}") from None
    if unknown := [fault["name"] for fault in faults if fault["name"] not in drills()]:
        raise StackError(f"{run} has no drills to draw: '{unknown[0]}' is none; name a run of quicksand drill")
    panels = {panel["title"]: panel for board in boards() for panel in grafana.panels(board)}
    times = [[at for at, _ in line] for lines in recorded.values() for line in lines.values()]
    step = min(after - at for line in times for at, after in pairwise(line))
    first, last = min(line[0] for line in times if line), max(line[-1] for line in times if line)
    DIRECTORY.mkdir(parents=True, exist_ok=True)
    drawn = 0
    never: dict[str, Any] = {"at": inf}
    for fault, following in pairwise([*faults, never]):
        drill, begun = drills()[fault["name"]], fault["at"] - started
        until_next = following["at"] - fault["at"]
        end = min(until_next, MAX_SECONDS, last - begun)
        # Skip the first scrape interval, in which Prometheus still shows the previous drill's fault.
        fault_lines = _clip(recorded[series.FAULTS], begun, Window(SCRAPE_SECONDS, end, step))
        window = Window(max(-BEFORE_SECONDS, first - begun), end, step)
        title = drill.symptom.shown()[1].title
        if title not in recorded:
            print(f"{drill.name} is not drawn: the run has not recorded its panel '{title}'")
            continue
        drawn += 1
        bands = [Fault(each.start, each.end + step, name) for name, line in fault_lines for each in runs(line)]
        frame = Frame(panels[title], WIDTH, HEIGHT, window, bands)
        panel = card(frame, draw(frame, _clip(recorded[title], begun, window)), 0, 0)
        save(SVG.format(panel), DIRECTORY / f"{drill.name}.png")
    return drawn


def _clip(lines: series.Lines, begun: float, window: Window) -> Lines:
    """Clip the series to the window, with times relative to the fault's start. Gaps become NaN."""
    first, last = (round((begun + at) / window.step) for at in (window.start, window.end))
    found: Lines = []
    for name, points in lines.items():
        values = {round(at / window.step): value for at, value in points}
        moments = range(first, last + 1)
        times = [number * window.step - begun for number in moments]
        line = Series({}, times, [values.get(number, nan) for number in moments])
        found += [] if line.empty else [(name, line)]
    return found

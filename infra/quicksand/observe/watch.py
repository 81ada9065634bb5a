"""`quicksand watch`: the current values of the dashboards' panels, as text. On a terminal it is refreshed.

A `!` marks a value that its panel shows in red or yellow.
"""

import math
import os
import shutil
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from typing import NamedTuple

from quicksand import runtimes
from quicksand.clients.command import Parser, sentences
from quicksand.clients.prometheus import Prometheus
from quicksand.observe.boards import boards as dashboards
from quicksand.observe.boards.kit import Board, Panel
from quicksand.observe.boards.palette import ALARMING, colour
from quicksand.observe.preview import formatting

REFRESH_SECONDS = 2.0
MAX_CONCURRENCY = 8  # concurrent queries to Prometheus
TITLE_CHARACTERS = 40
CLEAR = "\x1b[H\x1b[J"


class Value(NamedTuple):
    is_normal: bool
    number: float
    text: str


def lines(boards: Sequence[Board], prometheus: Prometheus) -> Iterator[str]:
    """Yield a heading for each dashboard, and a line for each panel. Raises `StackError` if a query fails."""
    now = time.time()
    with ThreadPoolExecutor(MAX_CONCURRENCY) as pool:
        for board in boards:
            yield f"{board.title}, {datetime.fromtimestamp(now, UTC):%H:%M:%S} UTC"
            yield from pool.map(partial(_line, prometheus, now), [each for each in board.panels if _has_values(each)])


def _has_values(panel: Panel) -> bool:
    """Whether the panel is shown. A histogram's heatmap is left out, because its buckets do not fit on a line."""
    return not any(legend == "{{le}}" for legend in panel.expressions)


def _line(prometheus: Prometheus, now: float, panel: Panel) -> str:
    """Format a panel's values: alarming ones first, then the largest. Zeros that are not alarming are summarised."""
    values = [
        _value(panel, _name(panel, legend, series.labels), series.values[0])
        for legend, expr in panel.expressions.items()
        for series in prometheus.at(expr, now)
        if not series.empty
    ]
    values.sort(key=lambda value: (value.is_normal, -value.number))
    shown = [value.text for value in values if value.number or not value.is_normal or len(values) == 1]
    if len(shown) < len(values):
        zero = panel.states[0][0] if 0 in panel.states else "0"
        shown.append(f"the others {zero}" if shown else f"all {zero}")
    nothing = f"- (needs {panel.needs})" if panel.needs else "-"
    mark = " " if all(value.is_normal for value in values) else "!"
    return f"{mark} {panel.title:<{TITLE_CHARACTERS}} {', '.join(shown) or nothing}"


def _name(panel: Panel, legend: str, labels: dict[str, str]) -> str:
    return formatting.legend(legend or " ".join(f"{{{{{label}}}}}" for label in panel.columns), labels)


def _value(panel: Panel, name: str, number: float) -> Value:
    if state := panel.states.get(round(number)):
        text, meaning = state
    else:
        steps = {-math.inf if start is None else start: meaning for start, meaning in panel.steps.items()}
        text, meaning = formatting.value(number, panel.unit), steps[max(start for start in steps if start <= number)]
    if panel.columns.get("Value") == "":  # a table of labels only
        text = ""
    return Value(colour(meaning) not in ALARMING, number, f"{name} {text}".strip())


def _refresh(boards: Sequence[Board], prometheus: Prometheus) -> None:
    with suppress(KeyboardInterrupt):
        while True:
            width = shutil.get_terminal_size().columns
            print(CLEAR + "\n".join(line[:width] for line in lines(boards, prometheus)), flush=True)
            time.sleep(REFRESH_SECONDS)


def main() -> None:
    known = {board.uid: board for board in dashboards()}
    parser = Parser(prog="quicksand watch", description=__doc__)
    parser.add_argument("boards", nargs="*", metavar="board", help=f"one or more of {', '.join(known)} (overview)")
    parser.add_argument("--once", action="store_true", help="print once, without truncating lines")
    parser.add_argument("--stack", help="stack name (default: $PROMETHEUS_URL, $STACK, or the default stack)")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.boards if name not in known]:
        parser.error(f"there is no dashboard {unknown[0]}: choose from {', '.join(known)}")
    boards = [known[name] for name in arguments.boards or ["overview"]]
    with sentences():
        configured = None if arguments.stack else os.environ.get("PROMETHEUS_URL")
        if not (url := configured or runtimes.running(arguments.stack).addresses.get("PROMETHEUS_URL")):
            parser.error("the stack has no Prometheus of its own: name yours in PROMETHEUS_URL")
        prometheus = Prometheus(url)
        if arguments.once or not sys.stdout.isatty():
            print("\n".join(lines(boards, prometheus)))
        else:
            _refresh(boards, prometheus)


if __name__ == "__main__":
    main()

"""The dashboards: each file here is one, with its panels in reading order, symptoms first.

A service may have panels of its own, in services/<name>/panels.yml. They come last on the dashboard "Services".
"""

from dataclasses import replace
from functools import cache
from pathlib import Path

from quicksand import declarations
from quicksand.checkout import CHECKOUT
from quicksand.observe.boards.kit import Board, Panel
from quicksand.observe.slos import ORDERS_LATENCY
from quicksand.services import SERVICES

VARIABLES = {"$BACKENDS": "|".join(SERVICES), "$ORDERS_LATENCY": str(ORDERS_LATENCY.seconds)}


@cache
def boards() -> tuple[Board, ...]:
    """All of them. Raises `StackError` naming the file and the field that is wrong."""
    return tuple(map(_read, sorted(Path(__file__).parent.glob("*.yml"))))


def own_panels(file: Path) -> list[Panel]:
    """Those of a service. Raises `StackError`."""
    return declarations.validated(list[Panel], declarations.load(file) or [], file)


def _read(file: Path) -> Board:
    board = declarations.validated(Board, declarations.load(file, VARIABLES), file, uid=file.stem)
    if board.uid != "services":
        return board
    own = [panel for each in sorted(CHECKOUT.glob("services/*/panels.yml")) for panel in own_panels(each)]
    return replace(board, panels=[*board.panels, *own])

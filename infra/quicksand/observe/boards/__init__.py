"""Loads the dashboards' declarations. Each YAML file in this directory declares a built-in dashboard.

A project adds dashboards in grafana/boards, and a service adds panels in services/<name>/panels.yml.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path

from pydantic import with_config

from quicksand.base import declarations, engines, yaml_files
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.observe.boards.kit import STRICT, Board, Panel
from quicksand.observe.slos import AVAILABILITY, HEALTH_CHECKS, OBJECTIVES, REQUEST_LATENCY, selector

BUILT_IN = Path(__file__).parent
UID = r"[\w-]{1,40}"  # what Grafana accepts as a dashboard's uid
# The labels that select write requests: those of the request latency SLO, or else all POSTs.
COMMANDS = REQUEST_LATENCY.series if REQUEST_LATENCY else {"job": "services", "method": "POST"}
VARIABLES = {  # placeholders in the built-in YAML files
    "$BACKENDS": "|".join(SERVICES),
    "$SUBJECTS": PROJECT.subjects,
    "$LATENCY": str(REQUEST_LATENCY.seconds if REQUEST_LATENCY else 0.3),
    "$COMMANDS": selector({label: value for label, value in COMMANDS.items() if label != "status"}),
    "$SLOS": " ".join("; ".join(f"{slo.name}: {slo.words}" for slo in OBJECTIVES).split()),
    "$HEALTH_CHECKS": HEALTH_CHECKS.replace("WINDOW", "$__rate_interval"),
    "$EDGE_ERRORS": AVAILABILITY.bad.replace("WINDOW", "$__rate_interval"),
    "$EDGE_RESPONSES": AVAILABILITY.all.replace("WINDOW", "$__rate_interval"),
}


@with_config(STRICT)
@dataclass(frozen=True)
class OwnPanel(Panel):
    """A service's panel. It is appended to the dashboard `board`, unless `before` or `replaces` names another panel."""

    board: str = "services"
    before: str = ""
    replaces: str = ""


@with_config(STRICT)
@dataclass(frozen=True)
class BoardFile:
    """A dashboard's file: the `panels` that it opens with, and collapsed `rows` by their titles.

    In a project's file, an entry that is only a string includes the built-in panel of that title.
    """

    title: str
    question: str
    panels: Sequence[object]  # validated in `_panels`, because a union type would give vague error messages
    rows: Mapping[str, Sequence[object]] = field(default_factory=dict)


@cache
def boards(project: Path = CHECKOUT) -> tuple[Board, ...]:
    """Load all dashboards, sorted by uid. Raises `StackError`.

    A project's dashboard replaces the built-in dashboard of the same uid, and its panels an engine's of the same title.
    """
    built_in = [_board(file, declarations.load(file, VARIABLES), {}) for file in sorted(BUILT_IN.glob("*.yml"))]
    known = {panel.title: panel for board in built_in for panel in board.panels}
    files = yaml_files.find(project, "grafana/boards/*.yml")
    own = {file: _board(file, declarations.load(file), known) for file in files}
    found = {board.uid: board for board in (*built_in, *own.values())}
    for file, board in own.items():
        _check_uids([uid for panel in board.panels for uid in panel.links.values()], found, file)
    of_engines = [file for folder in engines.in_use(project).values() for file in folder.glob("panels.yml")]
    titles = {panel.title for board in own.values() for panel in board.panels}
    for file in (*of_engines, *yaml_files.find(project, "services/*/panels.yml")):
        for panel in own_panels(file):
            if file in of_engines and panel.title in titles:
                continue
            _check_uids([panel.board, *panel.links.values()], found, file)
            found[panel.board] = _with_panel(found[panel.board], panel, file)
    return tuple(found[uid] for uid in sorted(found))


def find(title: str) -> tuple[Board, Panel]:
    """Return the dashboard and the panel with this title. Raises `StackError` if there is none."""
    for board in boards():
        for panel in board.panels:
            if panel.title == title:
                return board, panel
    raise StackError(f"no dashboard has a panel '{title}': see infra/quicksand/observe/boards")


def own_panels(file: Path) -> list[OwnPanel]:
    """Load a service's panels. Raises `StackError` naming the file and the field that is wrong."""
    return declarations.validated(list[OwnPanel], declarations.load(file) or [], file)


def _check_uids(uids: Sequence[str], known: Collection[str], file: Path) -> None:
    if unknown := [uid for uid in uids if uid not in known]:
        raise StackError(f"{file}: there is no dashboard {unknown[0]}: choose from {', '.join(sorted(known))}")


def _board(file: Path, document: object, known: Mapping[str, Panel]) -> Board:
    if not re.fullmatch(UID, file.stem, re.ASCII):
        raise StackError(f"{file}: its name is the dashboard's uid: use at most 40 letters, digits, - and _")
    declared = declarations.validated(BoardFile, document, file)
    rows = {"": declared.panels, **declared.rows}
    panels = [panel for row, entries in rows.items() for panel in _panels(entries, row, known, file)]
    return Board(uid=file.stem, title=declared.title, question=declared.question, panels=panels)


def _panels(entries: Sequence[object], row: str, known: Mapping[str, Panel], file: Path) -> Iterator[Panel]:
    for place, entry in enumerate(entries):
        if not isinstance(entry, str):
            within = f"rows.{row}.{place}" if row else f"panels.{place}"
            panel = declarations.validated(Panel, entry, file, within=within)
            yield replace(panel, row=row or panel.row)
        elif built_in := known.get(entry):
            yield replace(built_in, row=row)
        else:
            raise StackError(f"{file}: no built-in panel has the title '{entry}': see {BUILT_IN}")


def _with_panel(board: Board, panel: OwnPanel, file: Path) -> Board:
    """Return the dashboard with a service's panel inserted."""
    titles, named = [one.title for one in board.panels], panel.before or panel.replaces
    if panel.before and panel.replaces:
        raise StackError(f"{file}: '{panel.title}' has both before and replaces: remove one")
    if not named:
        return replace(board, panels=[*board.panels, panel])
    if named not in titles:
        raise StackError(f"{file}: the dashboard {board.uid} has no panel '{named}': correct its title")
    place = titles.index(named)
    panel = replace(panel, row=panel.row or board.panels[place].row)
    return replace(board, panels=[*board.panels[:place], panel, *board.panels[place + bool(panel.replaces) :]])

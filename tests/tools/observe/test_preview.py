"""The preview draws what it is given, says what is empty, and refuses what it cannot draw."""

import json
import math
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest

from quicksand.clients.prometheus import Prometheus, Series, Window
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import panels as panels_of
from quicksand.observe.boards.grafana import render
from quicksand.observe.preview import formatting, panels
from quicksand.observe.preview.sheet import Sheet, save
from quicksand.stack import StackError

pytestmark = pytest.mark.slow

WINDOW = Window(1_800_000_000.0, 1_800_000_060.0)


class Canned(Prometheus):
    """Answers everything with one series, or with nothing."""

    def __init__(self, *values: float) -> None:
        super().__init__("http://nowhere")
        self._values = values

    def over(self, expr: str, window: Window) -> list[Series]:
        labels = {"le": "1.0"} if "_bucket" in expr else {"service": "order"}
        times = [window.start + 5 * number for number in range(len(self._values))]
        return [Series(labels, times, list(self._values))] if self._values else []

    def samples(self, expr: str, window: Window) -> list[Series]:
        return self.over(expr, window)

    def at(self, expr: str, time: float) -> list[Series]:
        return [Series({"service": "order"}, [time], [self._values[0]])] if self._values else []


@pytest.mark.parametrize("board", [board.uid for board in boards()])
def test_every_dashboard_is_drawn(board: str, tmp_path: Path) -> None:
    sheet = Sheet(document(board), Canned(1.0, 0.0, 1.0), WINDOW)
    save(sheet.svg, tmp_path / "board.png", small=board == "overview")  # compressing takes longer than drawing
    assert (tmp_path / "board.png").stat().st_size > 10_000
    assert sheet.empty == []


@pytest.mark.parametrize("nothing", [(), (math.nan, math.nan)])
def test_a_panel_without_data_is_named(nothing: tuple[float, ...], tmp_path: Path) -> None:
    sheet = Sheet(document("overview"), Canned(*nothing), WINDOW)
    save(sheet.svg, tmp_path / "board.png", small=False)
    assert "Goodput" not in sheet.empty
    assert len(sheet.empty) == len(panels_of(document("overview")))


@pytest.mark.parametrize("board", [board.uid for board in boards()])
def test_the_labels_of_an_axis_have_room_in_their_panel(board: str) -> None:
    svg = fromstring(Sheet(document(board), Canned(0.5, 0.25), WINDOW).svg)  # noqa: S314  our own
    labels = [each for each in svg.iterfind(".//{*}text[@class='tick']") if each.get("text-anchor") == "end"]
    assert labels
    assert [each.text for each in labels if float(each.get("x")) < panels.CHARACTER * len(each.text or "")] == []


def test_twelve_series_have_twelve_colours() -> None:
    frame = panels.Frame(panels_of(document("messaging"))[0], 600, 300, WINDOW, [])
    assert len({*frame.colours([(f"service {n}", Series({}, [], [])) for n in range(12)])}) == 12


def test_a_panel_of_an_unknown_type_is_refused() -> None:
    board = document("overview")
    board["panels"][0]["type"] = "piechart"
    with pytest.raises(StackError, match="is a piechart, which the preview cannot draw"):
        Sheet(board, Canned(1.0), WINDOW)


def test_a_server_that_does_not_answer_is_named() -> None:
    with pytest.raises(StackError, match=r"no Prometheus responds at http://127\.0\.0\.1:1"):
        Prometheus("http://127.0.0.1:1").at("up", 0)


@pytest.mark.parametrize(
    ("number", "unit", "shown"),
    [
        (0.25, "s", "250 ms"),
        (90, "s", "90 s"),
        (0.9991, "percentunit", "99.91 %"),
        (1, "percentunit", "100 %"),
        (-20.6, "percentunit", "-2,060 %"),
        (3 * 2**20, "bytes", "3 MiB"),
        (1500, "none", "1.5k"),
        (math.nan, "s", "-"),
    ],
)
def test_numbers_are_shown_as_a_person_reads_them(number: float, unit: str, shown: str) -> None:
    assert formatting.value(number, unit) == shown


def test_a_midnight_has_its_date_but_the_start_of_a_drill_has_none() -> None:
    assert [*formatting.moments(0, 40).values()][:2] == ["00:00:00", "00:00:10"]
    assert [*formatting.moments(3600, 2 * 86_400, most=4).values()] == ["12:00", "Jan 02", "12:00", "Jan 03"]


def test_a_run_lasts_from_its_first_to_its_last_value() -> None:
    times = [0.0, 5.0, 10.0, 15.0, 20.0]
    assert panels.runs(Series({}, times, [math.nan, 1, 1, math.nan, 1])) == [(5.0, 10.0, 1), (20.0, 20.0, 1)]


def document(uid: str) -> dict[str, Any]:
    """A dashboard's JSON."""
    found: dict[str, Any] = json.loads(render(next(board for board in boards() if board.uid == uid)))
    return found

"""`quicksand bench idle`: rates from two samples, and what it refuses."""

import pytest

from quicksand.base.errors import StackError
from quicksand.ops import idle


def test_the_table_has_percent_of_a_core_and_megabytes_an_hour():
    found = idle.rates({"edge": (1, 0), "order": (5, 1e6)}, {"edge": (1.1, 1e6), "order": (7, 1e6)}, 100)
    rows = [line.split() for line in idle.table(found)][1:]
    assert rows == [["order", "2.0", "0"], ["edge", "0.1", "36"], ["total", "2.1", "36"]]


@pytest.mark.parametrize("after", [{}, {"order": (0.5, 0)}])
def test_a_component_that_has_stopped_or_restarted_spoils_the_measurement(after):
    with pytest.raises(StackError, match="order stopped or started"):
        idle.rates({"order": (5, 0)}, after, 60)


@pytest.mark.parametrize("seconds", ["0", "nan", "1e9"])
def test_an_impossible_duration_is_refused(seconds, monkeypatch, capsys):
    monkeypatch.setattr("sys.argv", ["idle", f"--seconds={seconds}"])
    with pytest.raises(SystemExit):
        idle.main()
    assert ("is not a duration" if seconds == "nan" else "--seconds must be between") in capsys.readouterr().err

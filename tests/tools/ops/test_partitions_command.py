"""`make partitions COUNT=`: a number that cannot be is refused before anything is changed."""

import pytest

from quicksand.ops import partitions
from quicksand.ops.partitions import main
from quicksand.stack import StackError
from quicksand.topology.files import read_definitions


@pytest.mark.parametrize("count", ["0", "-1", "65"])
def test_an_impossible_number_of_partitions_is_refused(
    count: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("sys.argv", ["partitions", f"--count={count}"])
    with pytest.raises(SystemExit) as ended:
        main()
    assert ended.value.code == 2
    assert capsys.readouterr().err == f"there cannot be {count} partitions: choose a number from 1 to 64\n"


def test_a_binding_that_is_not_deployed_yet_is_not_applied(stack, monkeypatch):
    definitions = read_definitions()
    new = definitions["bindings"][0] | {"routing_key": "p00.not.deployed.v1"}
    monkeypatch.setattr(
        partitions, "read_definitions", lambda: definitions | {"bindings": [*definitions["bindings"], new]}
    )
    with pytest.raises(StackError, match="lacks bindings that this checkout declares: run quicksand up first"):
        partitions.change(stack.name, 4)

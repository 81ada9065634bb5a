"""What the control room takes for nodes and instances on Kubernetes."""

import pytest

from quicksand.base.errors import StackError
from quicksand.base.simulators import SIMULATORS
from quicksand.control_room import edge
from quicksand.control_room.places import VARIABLES, Places

GIVEN = {name: name for name in ("QUICKSAND_SECRETS", *VARIABLES.values())}
GIVEN |= {one.http.variable: "url" for one in SIMULATORS.values()}


def test_the_named_nodes_replace_the_pair() -> None:
    assert Places.load(GIVEN).nodes == {"postgres-1": "POSTGRES_PRIMARY", "postgres-2": "POSTGRES_REPLICA"}
    assert Places.load(GIVEN | {"POSTGRES_NODES": "a, b,c"}).nodes == {"a": "a:5432", "b": "b:5432", "c": "c:5432"}


@pytest.mark.parametrize("value", ["a", "a,a", "a,b,", "a:5432,b:5432", "a,b,c,d,e,f"])
def test_a_malformed_list_is_rejected(value: str) -> None:
    with pytest.raises(StackError, match=r"POSTGRES_NODES is .*give 2 to 5"):
        Places.load(GIVEN | {"POSTGRES_NODES": value})


def test_the_edges_backup_server_is_no_instance() -> None:
    rows = [{"pxname": "slot", "svname": name, "status": "UP", "lastchg": "1"} for name in ("slot-1", "any")]
    assert [one.name for one in edge.instances(rows, "slot")] == ["slot-1"]

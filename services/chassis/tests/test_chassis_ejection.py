"""An instance with a systemic fault steps back at the edge, unless it is one of the last."""

import pytest

from chassis.runtime.ejection import USUAL_SECONDS, Ejection


def state(up: int, word: str = "UP") -> str:
    """What HAProxy says to an instance while it uses so many."""
    return f"{word}; address=127.0.0.1; port=8080; name=order/order-1; node=edge; weight=1/{up}; scur=0/0; qcur=0"


@pytest.mark.parametrize(
    ("usual", "now", "ejects"),
    [
        (2, state(2), True),
        (2, state(2, "UP 1/2"), True),
        (2, state(1, "DOWN"), True),
        (2, state(1), False),
        (2, state(0, "DOWN"), False),
        (1, state(1), False),
        (10, state(6), True),
        (10, state(5), False),
        (10, state(4, "DOWN"), False),
        (2, "", False),
        (2, "UP; weight=many", False),
    ],
)
def test_it_steps_back_only_while_others_serve_and_half_as_many_as_usual(usual: int, now: str, *, ejects: bool) -> None:
    ejection = Ejection()
    assert not ejection.ejects(state(usual), faulty=False)
    assert ejection.ejects(now, faulty=True) is ejects


def test_fewer_instances_become_the_usual_number_while_it_is_well() -> None:
    now = 0.0
    ejection = Ejection(lambda: now)
    ejection.ejects(state(10), faulty=False)
    now = USUAL_SECONDS + 1
    assert not ejection.ejects(state(2), faulty=True)
    ejection.ejects(state(2), faulty=False)
    assert ejection.ejects(state(2), faulty=True)

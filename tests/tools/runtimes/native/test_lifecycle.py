"""Two commands for one stack at the same time."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.long


def test_of_two_ups_at_once_one_starts_what_is_missing_and_the_other_says_that_it_waits(stack: NativeStack) -> None:
    plan, said = stack.plan, list[str]()
    stack.stop("order-2")

    def up(_: int) -> bool:
        again = NativeStack(stack.name, report=said.append)
        return again.up(replicas=plan.replicas, settings=plan.settings, patroni=plan.patroni)

    with ThreadPoolExecutor() as pool:
        assert sorted(pool.map(up, range(2))) == [False, True]
    assert f"another command is starting or stopping '{stack.name}': waiting until it has finished" in said
    assert stack.is_ready("order-2")

"""A stack of only Postgres, RabbitMQ and Redis, for the chassis' tests.

They pause the standby, count the whole server's locks and change the broker's limits, so no other tests can use their
servers at the same time.
"""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base, lifecycle, postgres
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.starting import Start
from quicksand.runtimes.native.steps import Step, run_all

LAST_STEPS = (postgres.REPLICA, "rabbitmq", "redis-users")


@contextmanager
def only_servers() -> Iterator[NativeStack]:
    stack = NativeStack(f"{os.environ.get('TEST_STACK', 'tests')}-servers")
    with lock_stack(stack, "TEST_STACK"):
        stack.down(volumes=True)  # what an interrupted run has left
        try:
            plan = Plan(free_base(), patroni=False)
            lifecycle.supervise(stack.layout, plan)
            steps = {step.name: step for step in Start(stack.layout, plan, stack.programs).steps()}
            run_all(_with_predecessors(LAST_STEPS, steps), lambda _: None)
            yield stack
        finally:
            stack.down(volumes=True)


def _with_predecessors(names: tuple[str, ...], steps: Mapping[str, Step]) -> Iterator[Step]:
    for name in names:
        yield from _with_predecessors(steps[name].after, steps)
        yield steps[name]

"""`quicksand up --upgrade SERVER`: moves a server's data to its next major version, and `--undo-upgrade` back.

Postgres' data is prepared before the usual `up`, and finished after it. The broker's steps wrap the stack's start,
because only a start shows whether the broker opens its data.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from importlib import import_module

from quicksand.base.checkout import located
from quicksand.runtimes.select import PLACES
from quicksand.stack import Report, Stack, StackError, lock

SERVERS = ("postgres", "rabbitmq")  # in the sequence of their upgrades: the broker's may need the databases
MANUAL = located("docs/how-to/server-upgrades.md")


@dataclass(frozen=True)
class Upgrades:
    """The servers to upgrade in one `up`, and those whose upgrade is to be undone."""

    forward: Collection[str] = ()
    back: Collection[str] = ()

    @contextmanager
    def around_up(self, stack: Stack, report: Report) -> Iterator[None]:
        """Lock the stack, and run the servers' steps around the block, which starts it. Raises `StackError`."""
        if both := {*self.forward} & {*self.back}:
            raise StackError(f"give {min(both)} to either --upgrade or --undo-upgrade")
        chosen = [server for server in SERVERS if server in (*self.forward, *self.back)]
        if chosen and stack.runtime not in PLACES:
            raise StackError(f"with RUNTIME={stack.runtime}, servers are upgraded by hand: see {MANUAL}")
        if chosen and not stack.has_data:
            raise StackError(f"'{stack.name}' has no data to upgrade: check --stack, or start it with: quicksand up")
        if "rabbitmq" in self.back:
            raise StackError(f"rabbitmq has no undo, because its old data lacks the newer events: see {MANUAL}")
        operation = f"a major upgrade of {' and '.join(chosen)}" if chosen else ""
        try:
            with lock.held(stack, operation), ExitStack() as steps:
                if "postgres" in chosen:
                    postgres = import_module(f"{__name__}.postgres")
                    step = postgres.upgrade if "postgres" in self.forward else postgres.undo
                    steps.enter_context(step(stack, report))
                yield
        except KeyboardInterrupt:
            if chosen:
                raise StackError(f"interrupted: '{stack.name}' may be down, so repeat the command") from None
            raise

    def up(self, stack: Stack, start: Callable[[], bool], report: Report) -> bool:
        """Call `start`, the stack's `up`, with the broker's steps around it. Raises `StackError`."""
        if stack.runtime not in PLACES:
            return start()
        rabbitmq = import_module(f"{__name__}.rabbitmq")  # loaded late, which keeps `status` quick to start
        return bool(rabbitmq.up(stack, start, report, replace="rabbitmq" in self.forward))

"""One stack for the whole test run: the project's own servers, simulators and services, started by its own commands.

Two replicas of each service, and every time shortened: call (0.5 s) < lease (2 s) < charge give-up (8 s) < order
expiry (25 s). `KEEP_STACK=1` leaves it running, so that the next run starts at once; `TEST_STACK` is
its name, so that two runs do not meet.
"""

import os
import subprocess
from collections.abc import Iterator

import pytest

from outside.alone import alone
from outside.collector import Collector
from outside.measured import measured
from outside.postgres import temporary_postgres
from quicksand.bearer import Tokens
from quicksand.checkout import PYTHON
from quicksand.native import Stack, free_base
from quicksand.stack.ports import Ports
from quicksand.stack.settings import traced

pytest_plugins = [
    "chassis.fixtures",  # its entry point is not there, because packages are not installed here
    "outside.suites",
]

EFFECTS = {"QS_EFFECT_TIMEOUT_SECONDS": "0.5", "QS_EFFECT_LEASE_SECONDS": "2"}
SETTINGS = {
    "order": {"QS_ORDER_TTL_SECONDS": "25"},
    "payment": {**EFFECTS, "QS_CHARGE_GIVE_UP_SECONDS": "8"},
    "notification": EFFECTS,
}
DRAIN_SECONDS = 60

for name in [name for name in os.environ if name.startswith("PG")]:
    del os.environ[name]  # where the caller's psql goes is no concern of the tests' connections


@pytest.fixture(scope="session")
def stack() -> Iterator[Stack]:
    """The running stack, which exports traces to the fixture `collector`. Its teardown verifies the invariants."""
    keep = "KEEP_STACK" in os.environ
    stack = Stack(os.environ.get("TEST_STACK", "tests"))
    with alone(stack, "TEST_STACK"):
        if not keep:
            stack.down(volumes=True)  # what a run that was broken off, or one that kept it, has left
        base = stack.ports.base if stack.running else free_base()
        stack = Stack(stack.name, base_port=base)
        endpoint = f"http://127.0.0.1:{Ports(base)['collector']}"
        stack.up(replicas=2, settings=measured(traced(SETTINGS, endpoint)), patroni=False)
        yield stack
        try:
            _verify(stack)
        finally:
            if "COVERAGE_PROCESS_START" in os.environ:
                stack.down()  # a process writes its coverage at its exit, and `volumes` kills it
            if not keep:
                stack.down(volumes=True)


def _verify(stack: Stack) -> None:
    command = [str(PYTHON), "-m", "quicksand.verify", "--stack", stack.name, "--wait", str(DRAIN_SECONDS)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603  our own command
    if done.returncode:
        pytest.fail(f"after this run's tests, verify fails:\n{done.stdout}{done.stderr}", pytrace=False)


@pytest.fixture
def collector(stack: Stack) -> Iterator[Collector]:
    """What the stack's services export their spans to: there for one test only, which is one more guarantee."""
    with Collector(stack.ports["collector"]) as collector:
        yield collector


@pytest.fixture(scope="session")
def tokens(stack: Stack) -> Tokens:
    """Bearer tokens, signed with the stack's own key."""
    return Tokens.load(stack.name)


if "TEST_DATABASE_URL" not in os.environ:

    @pytest.fixture(scope="session")
    def database_address() -> Iterator[str]:
        """Where the fixtures of `chassis.fixtures` create databases. A service's own tests start no stack."""
        with temporary_postgres() as address:
            yield address

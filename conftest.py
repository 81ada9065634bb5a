"""One stack for the whole test run: the project's own servers, simulators and services, started by its own commands.

Two replicas of each service, and every time shortened: call (0.5 s) < lease (2 s) < charge give-up (8 s) < order
expiry (25 s) < confirmation at the bank (40 s). `KEEP_STACK=1` leaves it running, so that the next run starts at once;
`TEST_STACK` is its name, so that two runs do not meet.
"""

import os
from collections.abc import Iterator

import pytest

from outside.collector import Collector
from outside.measured import measured
from outside.servers import only_servers
from quicksand.base.ports import Ports
from quicksand.dev.stacks import verified_stack
from quicksand.runtimes.native import NativeStack
from quicksand.stack.settings import with_otlp_endpoints

pytest_plugins = [
    "chassis.fixtures",  # its entry point is not there, because packages are not installed here
    "quicksand.dev.fixtures",
    "outside.suites",
]

for name in ("STRIPE_LEDGER_KEY", "STRIPE_LEDGER_KEY_FILE"):
    os.environ.pop(name, None)  # with the shell's key, `verify` would contact Stripe
for name in [name for name in os.environ if name.startswith(("OTEL_", "SENTRY_"))]:
    del os.environ[name]  # the tests' bugs must not reach the developer's accounts

EFFECTS = {"QS_EFFECT_TIMEOUT_SECONDS": "0.5", "QS_EFFECT_LEASE_SECONDS": "2"}
SETTINGS = {
    "order": {"QS_ORDER_TTL_SECONDS": "25"},
    "payment": {**EFFECTS, "QS_CHARGE_GIVE_UP_SECONDS": "8", "QS_ACTION_TTL_SECONDS": "40"},
    "notification": EFFECTS,
}


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add `--only-servers`, which is enough for the chassis' tests."""
    parser.addoption("--only-servers", action="store_true", help="start only the stack's Postgres, RabbitMQ and Redis")


@pytest.fixture(scope="session")
def stack(pytestconfig: pytest.Config) -> Iterator[NativeStack]:
    """The running stack, which exports traces to the fixture `collector`. Its teardown verifies the invariants."""

    def up(stack: NativeStack, ports: Ports) -> None:
        endpoint = f"http://127.0.0.1:{ports['collector']}"
        stack.up(replicas=2, settings=measured(with_otlp_endpoints(SETTINGS, endpoint)), patroni=False)

    with only_servers() if pytestconfig.option.only_servers else verified_stack("tests", up) as stack:
        yield stack


@pytest.fixture
def collector(stack: NativeStack) -> Iterator[Collector]:
    """What the stack's services export their spans to: there for one test only, which is one more guarantee."""
    with Collector(stack.ports["collector"]) as collector:
        yield collector

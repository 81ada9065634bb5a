"""One stack for the whole test run: the project's servers, simulators and services, on the native runtime.

Each service has two instances, and the timeouts are shortened: external call (0.5 s) < lease (2 s) < giving up a charge
(8 s) < order expiry (25 s) < confirmation at the bank (40 s). `KEEP_STACK=1` leaves the stack running, so that the next
run starts at once. `TEST_STACK` names the stack, so that concurrent runs can use separate stacks.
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
    "chassis.fixtures",  # listed by hand: the chassis is not installed here, so pytest finds no entry point
    "quicksand.dev.fixtures",
    "outside.leaks",
    "outside.suites",
]

for name in ("STRIPE_LEDGER_KEY", "STRIPE_LEDGER_KEY_FILE"):
    os.environ.pop(name, None)  # with the shell's key, `verify` would contact Stripe
for name in [name for name in os.environ if name.startswith(("OTEL_", "SENTRY_"))]:
    del os.environ[name]  # errors and traces from tests must not reach the developer's monitoring accounts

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
    """The running stack, which exports traces to the fixture `collector`. The invariants are verified at teardown."""

    def up(stack: NativeStack, ports: Ports) -> None:
        endpoint = f"http://127.0.0.1:{ports['collector']}"
        stack.up(replicas=2, settings=measured(with_otlp_endpoints(SETTINGS, endpoint)), patroni=False)

    with only_servers() if pytestconfig.option.only_servers else verified_stack("tests", up) as stack:
        yield stack


@pytest.fixture
def collector(stack: NativeStack) -> Iterator[Collector]:
    """Receives the services' spans during one test.

    The other tests thus show that services work without a collector.
    """
    with Collector(stack.ports["collector"]) as collector:
        yield collector

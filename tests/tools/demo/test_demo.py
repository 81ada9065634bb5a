"""The demonstration shows every way an order can end, and leaves everything as it was, even when it is interrupted."""

import json
import signal
import subprocess
import sys
import urllib.request
from collections.abc import Iterator

import pytest

from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.native.processes import is_frozen

pytestmark = pytest.mark.long

pytest_plugins = ("tools.verify.fixtures",)

COLUMNS = 100
LIMIT_SECONDS = 90


@pytest.fixture
def faults(stack: NativeStack) -> Iterator[dict[str, float]]:
    """What somebody has set at the provider before."""
    yield set_faults(stack, b'{"jitter_ms": 2}')
    set_faults(stack, b"{}")


def set_faults(stack: NativeStack, body: bytes) -> dict[str, float]:
    url, headers = f"{stack.url('provider')}/faults", {"Content-Type": "application/json"}
    change = urllib.request.Request(url, data=body, method="PUT", headers=headers)  # noqa: S310  our own provider
    with urllib.request.urlopen(change, timeout=5) as answer:  # noqa: S310
        given: dict[str, float] = json.load(answer)
    return given


def in_force(stack: NativeStack) -> dict[str, float]:
    """What is set there now."""
    with urllib.request.urlopen(f"{stack.url('provider')}/faults", timeout=5) as answer:  # noqa: S310
        found: dict[str, float] = json.load(answer)
    return found


def start(stack: NativeStack) -> subprocess.Popen[str]:
    """The demonstration."""
    command = [sys.executable, "-u", "-m", "quicksand.demo", "--stack", stack.name]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def test_the_demonstration_shows_every_end_of_an_order_and_verifies_it(
    stack: NativeStack, faults: dict[str, float]
) -> None:
    told, complaints = start(stack).communicate(timeout=LIMIT_SECONDS)
    assert "every invariant holds" in told, told + complaints
    for end in (
        "confirmed in ",
        "payment.declined (card_declined)",
        "payment.declined (insufficient_funds)",
        "payment.voided",
        "payment.refunded",
        "cancelled (expired) in ",
    ):
        assert end in told
    assert "\n!!" not in told
    pages = [line.split()[0].removeprefix(stack.url("edge")) for line in told.splitlines()[-3:]]
    assert pages == ["/shop", "", "/dashboards"]
    chains = told.partition("quicksand verify")[0]
    assert max(map(len, chains.splitlines())) <= COLUMNS
    assert in_force(stack) == faults


def test_interrupted_it_leaves_nothing_frozen_and_no_faults(stack: NativeStack, faults: dict[str, float]) -> None:
    demo = start(stack)
    assert demo.stdout is not None
    while "No response in time" not in demo.stdout.readline():
        assert demo.poll() is None
    payments = [stack.pid(instance) for instance in stack.plan.instances("payment")]
    while not all(map(is_frozen, payments)):
        assert demo.poll() is None
    demo.send_signal(signal.SIGTERM)  # the same handler as for Ctrl-C; without one Python would end at once
    _, complaint = demo.communicate(timeout=LIMIT_SECONDS)
    assert demo.returncode == 2
    assert complaint.startswith("interrupted: ")
    assert complaint.count("\n") == 1
    assert not any(map(is_frozen, payments))
    assert in_force(stack) == faults

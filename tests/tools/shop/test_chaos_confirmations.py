"""Chaos while a third of the cards need confirmation, webhooks are unreliable, and refunds are slow or fail."""

import json
import os
import shutil
import signal
import sys
from collections import Counter
from collections.abc import Iterator

import pytest

from outside.terminal import CTRL_C, terminal
from quicksand.base.checkout import PYTHON
from quicksand.dev.stacks import lock_stack
from quicksand.drill import chaos
from quicksand.drill.__main__ import main
from quicksand.load import results
from quicksand.load.runs import RUNS
from quicksand.runtimes.native import NativeStack, free_base

pytestmark = pytest.mark.long

SEEDS = ("1", "2", "4", "5", "9")  # 3, 6, 7 and 8 begin with long freezes
RATE, ORDERS = "5", "60"
PROBE_SECONDS = 5.0
CHECKS = "SELECT payload ->> 'trigger', count(*) FROM effects WHERE kind = 'check' GROUP BY 1"
DUPLICATES = "SELECT coalesce(sum(seen - 1), 0) FROM inbox WHERE source ^@ 'webhook:'"
HAPPENED = ("confirmed at the bank", "rejected at the bank", "confirmed too late")


@pytest.fixture(scope="module")
def own_stack() -> Iterator[NativeStack]:
    """With the services' default settings, and with Patroni, because chaos may take the primary away."""
    stack = NativeStack(f"{os.environ.get('TEST_STACK', 'tests')}-chaos", base_port=free_base())
    handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}  # `main` sets its own
    with lock_stack(stack, "TEST_STACK"):
        try:
            stack.down(volumes=True)
            stack.up(replicas=2, patroni=True)
            yield stack
        finally:
            stack.down(volumes=True)
            for number, handler in handlers.items():
                signal.signal(number, handler)


@pytest.fixture(scope="module")
def so_far() -> Counter[str]:
    """The counts after the seeds before. The stack keeps its data."""
    return Counter()


@pytest.mark.parametrize("seed", SEEDS)
def test_nobody_is_charged_twice_and_no_money_is_kept_for_a_cancelled_order(
    own_stack: NativeStack, so_far: Counter[str], seed: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    name = f"{own_stack.name}-{seed}"
    words = ["--scenario", "confirmations", "--seed", seed, "--rate", RATE, "--orders", ORDERS]
    monkeypatch.setattr(sys, "argv", ["drill", "chaos", *words, "--stack", own_stack.name, "--id", name])
    monkeypatch.setattr(chaos, "PROBE_SECONDS", PROBE_SECONDS)
    shutil.rmtree(RUNS / name, ignore_errors=True)

    with pytest.raises(SystemExit) as ended:
        main()

    verified = json.loads((RUNS / name / "verify.json").read_text())
    money = next(row["counts"] for row in verified["invariants"] if row["name"] == "money")
    checks = (line.split("|") for line in own_stack.sql(CHECKS, "payments").splitlines())
    counts = Counter(money | {trigger: int(count) for trigger, count in checks})
    counts["duplicates"] = int(own_stack.sql(DUPLICATES, "payments"))
    added = counts - so_far
    so_far.update(added)
    print(f"seed {seed}: {dict(added)}")
    assert verified["ok"], [row for row in verified["invariants"] if not row["ok"]]
    assert (counts["charged twice"], counts["refunds pending"]) == (0, 0)
    assert [what for what in (*HAPPENED, "webhook", "duplicates", "poll") if not added[what]] == []
    assert counts["failed refunds"] or seed != SEEDS[-1]  # the provider draws them, and one run has only a few
    assert ended.value.code == 0
    shutil.rmtree(RUNS / name)


def test_after_ctrl_c_the_report_has_the_faults_that_were_completed(own_stack):
    run = RUNS / f"{own_stack.name}-ctrl-c"
    shutil.rmtree(run, ignore_errors=True)
    words = ["--faults", "gray", "--rate", RATE, "--stack", own_stack.name, "--id", run.name]
    with terminal(PYTHON, "-m", "quicksand", "chaos", *words) as command:
        command.expect("begin and end:")
        command.expect(" orders ")
        command.type(CTRL_C)
        assert "report.html" in command.expect("interrupted: the load ran for")
        assert command.process.wait() == 2
    assert results.read(run)["beside"]
    shutil.rmtree(run)

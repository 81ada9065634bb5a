"""A run from the command line, on the whole stack; damage that its verdict names; what is refused before it begins."""
# ruff: noqa: S608  the statements are the tests' own

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from quicksand.base import keys
from quicksand.base.checkout import PYTHON
from quicksand.clients.addresses import Addresses
from quicksand.clients.tokens import Tokens
from quicksand.load.__main__ import main
from quicksand.load.profiles import PROFILES
from quicksand.load.record import TOLD
from quicksand.load.runs import RUNS, exclusive_run
from quicksand.load.verdict import judge
from quicksand.metrics import verdict
from quicksand.runtimes.native import NativeStack, processes
from shop.history import client_record
from shop.history.lines import Placed
from tools.verify.world import confirmation, harmed, mail_copied

pytestmark = pytest.mark.long

NAME = "test-smoke"
WORDS = ("run", "smoke", "--id", NAME, "--rate", "8", "--duration", "3")
TAKEN_OFF = "sold = sold + 1, available = available - 1"
CONFIRMED = "SELECT id FROM orders WHERE status = 'confirmed' AND id = ANY ('{{{}}}')"
SENT_AT_ONCE = "SELECT subject FROM effects WHERE attempt = 1 AND subject = ANY ('{{{}}}')"  # else copies are explained
# The command, with gates that hold on a slow and busy machine: every count of the smoke profile, and a wide latency
# bound in place of the SLOs, the alerts (which other tests cause, too) and the generator's own lag.
COMMAND = """
from dataclasses import replace
from quicksand.load.__main__ import main
from quicksand.load.profiles import PROFILES, Gates
PROFILES._declared["smoke"][1]["gates"] = Gates(objectives=False, drops=True, place_p95=10, backlog=120)
main()
"""
Load = Callable[..., tuple[object, str]]


@pytest.fixture
def load(monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]) -> Load:
    """`python -m quicksand.load ...` in this process: its exit status and what it said."""

    def call(*words: str) -> tuple[object, str]:
        monkeypatch.setattr(sys, "argv", ["load", *words])
        with pytest.raises(SystemExit) as ended:
            main()
        return ended.value.code, "".join(capfd.readouterr())

    return call


@pytest.fixture(scope="module")
def finished(stack: NativeStack) -> Iterator[Path]:
    """The directory of a short run."""
    shutil.rmtree(RUNS / NAME, ignore_errors=True)
    command = [str(PYTHON), "-c", COMMAND, *WORDS, "--stack", stack.name]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    yield RUNS / NAME
    shutil.rmtree(RUNS / NAME)


def test_a_run_passes_and_has_a_report(finished: Path) -> None:
    results = json.loads((finished / "results.json").read_text())
    assert results["verdict"]["outcome"] == "passed"
    assert {row["ok"] for row in results["verify"]["invariants"]} == {True}
    assert results["lost_reads"] == 0
    assert results["system"]["idle_cores"]["postgres"] > 0
    asked = {check.name: check.wanted for check in judge(PROFILES["smoke"].gates, results, results["verify"]).checks}
    assert asked["orders-latency: not within 0.3 s"] == "at most 1.0%"
    assert results["alerts"] is not None  # Prometheus was asked
    record = client_record.read(finished / TOLD)
    assert len(record.placed) == results["by_name"]["POST /orders"]["count"] > 10
    assert sum(results["outcomes"].values()) == len(record.accepted)
    assert {put.sku for put in record.products_put} == set(skus(finished))
    assert len(record.products_seen) == results["by_name"]["GET /products/{sku}"]["count"] > 0
    assert all(look.token for look in record.orders_seen)
    assert "Client-side results" in (finished / "report.html").read_text()


def test_the_verdict_names_a_wrong_stock_a_lost_payment_a_mail_too_many_and_a_lost_order(
    stack: NativeStack, finished: Path, load: Load
) -> None:
    unpaid, copied, lost = confirmed(stack, finished)
    elsewhere = next(sku for sku in skus(finished) if sku not in lost.items)
    with ExitStack() as harm:
        for database, table, where, change in (
            ("orders", "stock", f"sku = '{elsewhere}'", f"UPDATE stock SET {TAKEN_OFF}"),
            ("payments", "payments", f"id = '{unpaid.order_id}'", "DELETE FROM payments"),
            ("orders", "orders", f"id = '{lost.order_id}'", "DELETE FROM orders"),
        ):
            harm.enter_context(harmed(stack, database, table, where, f"{change} WHERE {where}"))
        assert copied.order_id
        harm.enter_context(mail_copied(stack, confirmation(copied.order_id), f"{copied.customer}@mail.example"))
        status, said = load("verdict", NAME)

    assert (status, said.splitlines()[-1].split()[:2]) == (1, ["failed:", "invariant"]), said
    for number, words, name in (
        (1, "there is no such order", lost.order_id),
        (3, "an order without a payment", unpaid.order_id),
        (4, "sold is not what the confirmed orders hold", elsewhere),
        (5, "more duplicates than its attempts explain", confirmation(copied.order_id)),
    ):
        broken = [line for line in said.splitlines() if line.startswith(f"RED   invariant {number} ")]
        assert any(words in line and str(name) in line for line in broken), said


def confirmed(stack: NativeStack, finished: Path) -> list[Placed]:
    """Three orders that visitors were promised, that were paid, and whose one mail was sent at the first attempt."""
    promised = {str(id_): line for id_, line in client_record.read(finished / TOLD).accepted.items()}
    paid = stack.sql(CONFIRMED.format(",".join(promised)), "orders").split()
    mailed = stack.sql(SENT_AT_ONCE.format(",".join(paid)), "notifications").split()
    return [promised[row] for row in mailed[:3]]


def skus(finished: Path) -> list[str]:
    """What the run had to sell."""
    found: list[str] = json.loads((finished / "plan.json").read_text())["data"]
    return found


def test_a_run_can_be_a_background_job_of_a_terminal(stack):
    name = f"{NAME}-background"
    shell = ["setsid", "--ctty", "--wait", "bash", "-mc", '"$@" 2>&1 & wait $!', "bash"]
    command = [*shell, PYTHON, "-c", COMMAND, *WORDS, "--id", name, "--stack", stack.name]
    keyboard, terminal = os.openpty()  # Bash has job control only with a terminal as its stderr
    try:
        done = subprocess.run(command, stdin=terminal, stdout=subprocess.PIPE, stderr=terminal, text=True, check=False)
    finally:
        os.close(terminal)
        os.close(keyboard)
        shutil.rmtree(RUNS / name, ignore_errors=True)
    assert done.returncode == 0, done.stdout


def test_a_run_across_a_sleep_is_invalid_and_raises_no_alert(stack):
    name, gap_seconds = f"{NAME}-sleep", 5
    code = COMMAND.replace("backlog=120", f"backlog=120, gap={gap_seconds}")
    command = [PYTHON, "-c", code, *WORDS, "--duration", "12", "--id", name, "--stack", stack.name]
    supervisor = int((stack.layout.root / "supervisord.pid").read_text())
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, start_new_session=True) as run:
        next(line for line in run.stdout if "users/s" in line)
        try:
            processes.freeze(supervisor)
            time.sleep(1)  # so that an order is in flight
            os.killpg(run.pid, signal.SIGSTOP)
            time.sleep(gap_seconds + 2)  # the sleep itself
        finally:
            processes.resume(supervisor)
            os.killpg(run.pid, signal.SIGCONT)
        said = run.stdout.read()
    shutil.rmtree(RUNS / name)
    assert (run.returncode, "invalid: the host or this command stood still" in said) == (3, True), said
    assert not any(verdict.last(Addresses.load(stack.name).pushgateway).violations.values())


def test_a_run_is_not_overwritten_and_serves_others(stack: NativeStack, finished: Path, load: Load) -> None:
    status, said = load(*WORDS, "--stack", stack.name)
    assert (status, f"there is a run '{NAME}' already" in said) == (2, True)
    status, said = load("capacity", "--orders-per-day", "100000", "--run", NAME)
    assert (status, "is too light" in said) == (2, True), said
    status, said = load("compare", NAME, NAME)
    (RUNS / f"compare-{NAME}-{NAME}.html").unlink()
    assert (status, "too few repeats" in said) == (0, True), said


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (("run", "storm"), "argument profile: invalid choice: 'storm' (choose from"),
        (("run", "smoke", "--stack", "never-was"), "'never-was' does not run: start it with"),
        (("run", "smoke", "--id", "../x"), "'../x' is no name for a run"),
        (("run", "smoke", "--rate", "-1"), "'-1' is not a number above 0"),
        (("verdict", "never-was"), "there is no finished run 'never-was'"),
        (("report", "never-was"), "there is no finished run 'never-was'"),
        (("compare", "never-was", "never-was"), "there is no finished run 'never-was'"),
    ],
)
def test_what_cannot_be_done_is_refused_in_a_sentence(words, sentence, load, tmp_path, monkeypatch):
    monkeypatch.setattr("quicksand.load.runs.RUNS", tmp_path)  # parallel tests write to the checkout's
    monkeypatch.setattr("quicksand.load.__main__.RUNS", tmp_path)
    status, said = load(*words)
    assert (status, sentence in said) == (2, True), said
    assert list(tmp_path.iterdir()) == []


def test_a_stack_is_loaded_by_one_run_at_a_time(stack: NativeStack, load: Load) -> None:
    with exclusive_run(stack.name):
        status, said = load("run", "smoke", "--stack", stack.name, "--rate", "5", "--id", NAME + "-second")
    assert (status, f"another load test of '{stack.name}' is running" in said) == (2, True), said
    assert not (RUNS / f"{NAME}-second").exists()


def test_a_token_that_the_shop_does_not_know_is_refused(
    stack: NativeStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, load: Load
) -> None:
    (tmp_path / "key.json").write_text(json.dumps(keys.new_key()))
    monkeypatch.setenv("TOKEN_SIGNING_KEY", str(tmp_path / "key.json"))
    stranger = Tokens.load()
    monkeypatch.setattr(Tokens, "load", lambda _: stranger)
    status, said = load("run", "smoke", "--stack", stack.name, "--rate", "5", "--id", NAME + "-stranger")
    assert (status, "does not accept our token (401)" in said) == (2, True), said
    assert not (RUNS / f"{NAME}-stranger").exists()


def test_an_edge_that_is_another_one_is_refused(
    stack: NativeStack, monkeypatch: pytest.MonkeyPatch, load: Load
) -> None:
    monkeypatch.setenv("EDGE_URL", "http://127.0.0.1:9")
    status, said = load("run", "smoke", "--stack", stack.name, "--rate", "5", "--id", NAME + "-nowhere")
    assert (status, "nothing responds at http://127.0.0.1:9" in said) == (2, True), said
    assert f"not to the edge of '{stack.name}'" in said
    assert not (RUNS / f"{NAME}-nowhere").exists()

"""What somebody on call types: `doctor`, `watch`, and one order's story. tests/failures/oncall has whole incidents."""

import asyncio
import json
import os
import re
import subprocess
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import uuid4

import pytest

from outside.books import Books
from outside.meters import Meters
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.drill.mistakes import Locked
from quicksand.observe.runbooks import DIRECTORY
from quicksand.ops.doctor import database, disks, signals
from quicksand.ops.doctor.__main__ import lines
from quicksand.ops.doctor.examination import ExaminedStack, Report, examine, sort_findings
from quicksand.ops.doctor.findings import broken, warning
from quicksand.ops.doctor.overdue import Overdue
from quicksand.ops.doctor.project import Declared, declarations
from quicksand.ops.story import logs
from quicksand.runtimes.native import NativeStack, StackError
from quicksand.topology.management import Management

pytestmark = pytest.mark.slow


async def typed(stack: NativeStack, module: str, *words: str, **variables: str) -> tuple[int | None, str]:
    """Its exit status, and what it printed."""
    process = await asyncio.create_subprocess_exec(
        *(str(PYTHON), "-m", f"quicksand.{module}", *words),
        env={**os.environ, "STACK": stack.name, **variables},
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )
    said, _ = await process.communicate()
    return process.returncode, said.decode()


async def test_doctor_names_a_missing_right_and_a_low_limit_with_the_addresses_alone(stack: NativeStack) -> None:
    """The services never delete a version, and the limit is just one below what two instances may need."""
    stack.sql("REVOKE DELETE ON alembic_version FROM order_app; ALTER ROLE payment_app CONNECTION LIMIT 61", "orders")
    try:
        status, said = await eventually(
            lambda: typed(stack, "ops.doctor", RUNTIME="remote", **stack.addresses), lambda done: " 61 " in done[1]
        )
    finally:
        stack.sql("GRANT DELETE ON alembic_version TO order_app; ALTER ROLE payment_app CONNECTION LIMIT -1", "orders")
    assert status == 1
    assert re.search(r"^broken +order: .*order_app.* DELETE .*alembic_version.*SystemicFault", said, re.MULTILINE), said
    assert re.search(r"^broken +payment: .*payment_app.* 61 connections", said, re.MULTILINE), said
    assert "overdue orders" in said.splitlines()[-1]


async def test_a_locked_product_gets_503_is_named_and_does_not_make_the_edge_throttle_others(
    stack: NativeStack, shop: Shop, sku: str
) -> None:
    locked, rejected, over = await shop.stock_up(), 0, False

    async def insisting() -> None:
        nonlocal rejected
        while not over:
            answer = await shop.place(fresh("customer"), {locked: 1})
            assert answer.status == 503
            rejected += 1

    async with Locked(service="order", lock=f"SELECT FROM stock WHERE sku = '{locked}' FOR UPDATE").at_work(stack):
        crowd = [asyncio.create_task(insisting()) for _ in range(4)]
        try:
            await eventually(lambda: asyncio.sleep(0, rejected), lambda count: count > 100)
            statuses = [(await shop.place(fresh("customer"), {sku: 1})).status for _ in range(30)]
            await eventually(
                lambda: examine(ExaminedStack.load(stack.name)),
                lambda report: any("forgotten) keeps rows of stock locked" in one.what for one in report.findings),
            )
        finally:
            over = True  # a cancelled request could still take the row after its release, ahead of the last order
            endings = await asyncio.gather(*crowd, return_exceptions=True)
    assert statuses == [202] * 30
    assert endings == [None] * len(crowd)
    await shop.placed(fresh("customer"), {locked: 1})


async def test_doctor_names_an_operator_policy_until_it_is_gone(stack: NativeStack) -> None:
    broker, patient = (
        Management(stack.url("rabbitmq"), "topology", stack.secret("topology")),
        ExaminedStack.load(stack.name),
    )
    words = "unexpected operator policy tight on queue payment.p00 in vhost orders"

    async def named() -> bool:
        return any(words in finding.what for finding in (await examine(patient)).findings)

    policy = {"pattern": r"^payment\.p00$", "apply-to": "queues", "definition": {"max-length": 100_000}}
    broker.put("operator-policies", "orders", "tight", body=policy)
    try:
        await eventually(named, bool, poll_seconds=0.5)
    finally:
        broker.delete("operator-policies", "orders", "tight")
    await eventually(named, lambda found: not found, poll_seconds=0.5)


async def test_doctor_names_a_full_disk_even_without_a_prometheus(stack, monkeypatch):
    assert disks.full(stack, None) == []
    monkeypatch.setattr(disks, "FULL_BYTES", 2**60)
    report = await examine(replace(ExaminedStack.load(stack.name), prometheus=""))
    printed = "\n".join(lines(report, everything=True))
    for node in stack.nodes:
        assert f"broken   {node}: its disk is full: {stack.layout.data(node)} has " in printed


async def test_instances_export_their_settings_but_no_ports_and_have_their_indexes(meters: Meters) -> None:
    settings = await meters.by("setting", "payment", "setting_value")
    assert await meters.each("payment", "setting_value", setting="QS_EFFECT_TIMEOUT_SECONDS") == [0.5, 0.5]
    assert [name for name in settings if name.endswith(("PORT", "PASSWORD"))] == []
    missing = await meters.by("index", "order", "database_index_missing")
    assert {"orders_deadline", "effects_open"} <= {*missing}
    assert not any(missing.values())


def test_doctor_fits_on_one_screen_and_says_what_it_leaves_out() -> None:
    findings = [broken("order", f"trouble {number}", "TargetDown") for number in range(40)]
    report = Report(findings, {uuid4(): Overdue("pending", 3.0, ["a", "b"]) for _ in range(40)})
    screen = list(lines(report, everything=False))
    assert len(screen) <= 24
    assert {"and 28 more: see --all", "40 overdue orders have something outstanding: see --all"} < set(screen)
    assert len(list(lines(report, everything=True))) == 40 + 3 * 40 + 1


def test_doctor_does_not_advise_to_restart_a_node_while_etcd_is_away() -> None:
    etcd, node = broken("etcd", "is stopped", "EtcdAway"), broken("postgres-2", "is unready", "NoSynchronousStandby")
    assert sort_findings([node], []) == [node]
    found = sort_findings([warning("order", "logs errors"), etcd, node], [warning("alert", "etcd is away", "EtcdAway")])
    assert [(one.where, one.runbook) for one in found] == [
        ("etcd", "EtcdAway"),
        ("postgres-2", "EtcdAway"),
        ("order", ""),
    ]


def test_the_runbooks_that_doctor_names_exist() -> None:
    slow = {declarations().slow_runbook, Declared().slow_runbook}
    named = {
        database.SYSTEMIC_FAULT,
        *slow,
        *(sign.runbook for sign in (*signals.CHECKS, *signals.COMPONENT_CHECKS)),
    } - {""}
    assert named <= {file.stem for file in DIRECTORY.glob("*.md")}


async def test_an_orders_story_is_told_in_causal_order_from_any_of_its_ids(
    stack: NativeStack, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    order = await shop.placed(customer, {sku: 1})
    await books.notified(order, "order_confirmed")
    await books.settled(order)
    first = "SELECT correlation_id, traceparent FROM outbox WHERE subject = $1 ORDER BY seq LIMIT 1"
    ((correlation, traceparent),) = await books.fetch("orders", first, order)

    ids = map(str, (order, correlation, traceparent))
    stories = await asyncio.gather(*(typed(stack, "ops.lifecycle", "logs", "--order", id_) for id_ in ids))

    status, said = stories[0]
    steps = [" ".join(line.split()[1:]) for line in said.splitlines()]
    chain = [
        "order emitted order.placed.v1",
        "payment handled order.placed.v1",
        "payment requested a charge",
        "payment emitted payment.captured.v1",
        "order handled payment.captured.v1",
        "order emitted order.confirmed.v1",
        "notification requested a mail",
    ]
    assert status == 0
    assert [found for step in steps for found in chain if step.startswith(found)] == chain
    assert "outstanding" not in said
    assert [story.partition(",")[0] for _, story in stories] == [f"order {order}"] * 3


def test_lines_of_all_instances_are_found_and_none_comes_before_its_event(tmp_path: Path) -> None:
    emitted, order = datetime(2030, 1, 1, tzinfo=UTC), str(uuid4())
    line = {"level": "warning", "event": "a handler raised", "subject": order, "event_id": "e", "error": "first\nSQL"}
    for name, seconds in (("payment-2.log.1", -60), ("order.log", 5), ("edge.log", 0)):
        fields = {**line, "time": (emitted + timedelta(seconds=seconds)).isoformat()}
        (tmp_path / name).write_text(f'{json.dumps(fields)}\n{{"subject": "another"}}\n{{"subject": "{order}", "ti')

    steps = sorted(logs.steps(logs.in_files(tmp_path, [order]), {"e": emitted}), key=lambda step: step.at)

    assert [(step.who, (step.at - emitted).total_seconds()) for step in steps] == [("payment-2", 0), ("order", 5)]
    assert steps[0].words == "warning: a handler raised; error=first"


async def test_watch_prints_the_panels_values_and_what_an_empty_one_needs(stack: NativeStack) -> None:
    status, said = await typed(stack, "observe.watch", "data", "slo")
    shown = {line[2:42].strip(): line[43:] for line in said.splitlines()}
    assert status == 0
    assert "availability 99.9 %" in shown["Objectives"]
    assert shown["Last etcd contact"] == "- (needs Patroni)"


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        ("ops.story 17", "'17' is no id of an order, a correlation or a trace"),
        ("observe.watch dta", "there is no dashboard dta"),
    ],
)
async def test_a_mistake_is_one_sentence(words: str, sentence: str) -> None:
    status, said = await typed(NativeStack("none"), *words.split())
    assert (status, len(said.splitlines())) == (2, 1)
    assert sentence in said


async def test_doctor_says_what_it_cannot_see_without_a_prometheus(stack):
    patient = ExaminedStack.load(stack.name)
    for url, sentence in (("", "PROMETHEUS_URL is not set"), ("prometheus", "does not respond")):
        report = await examine(replace(patient, prometheus=url))
        assert any(sentence in finding.what for finding in report.findings), report.findings


async def test_a_lock_that_finds_no_row_is_given_up(stack, monkeypatch):
    monkeypatch.setattr("quicksand.drill.mistakes.ROWS_SECONDS", 0)
    with pytest.raises(StackError, match="this fault needs load"):
        async with Locked(service="order", lock="SELECT FROM stock WHERE false FOR UPDATE").at_work(stack):
            pass


async def test_parked_says_in_one_line_that_the_database_rejects_it(stack):
    variables = stack.variables("payment") | {"QS_DATABASE_USER": "nobody"}
    words = (str(PYTHON), "-m", "chassis", "parked", "list", "payment")
    done = await asyncio.to_thread(subprocess.run, words, env=variables, capture_output=True, text=True, check=False)
    assert (done.returncode, "Traceback" in done.stderr) == (1, False), done.stderr
    assert "the database of payment cannot be used" in done.stderr

"""When `doctor` calls something an outage, and what it blames.

tests/failures/oncall/test_symptoms.py has whole outages.
"""

from dataclasses import replace
from types import SimpleNamespace

import asyncpg
import pytest

from chassis.effects.leases import INTERRUPTED
from chassis.effects.timeouts import TIMED_OUT
from chassis.schema.snapshots import OLDEST_XMIN, SnapshotAge
from outside.waiting import eventually
from quicksand.base.errors import DeclarationError
from quicksand.clients.addresses import Addresses
from quicksand.ops.doctor import progress, project, snapshots
from quicksand.ops.doctor.__main__ import document, lines, status
from quicksand.ops.doctor.examination import Report, sort_findings
from quicksand.ops.doctor.findings import Severity, broken, hint, warning
from quicksand.ops.doctor.requests import Step, outage
from quicksand.ops.doctor.symptoms import FAILS_REQUESTS, REQUEST_FAILED, LoggedException, Symptom

EFFECTS = """
    INSERT INTO effects
        (id, kind, subject, aggregate_id, payload, partition, correlation_id, created_at, outcome, done_at)
    SELECT id, 'mail', id, id, '{}', 0, id, now() - interval '1 minute', $2, CASE WHEN $2 = 'done' THEN now() END
    FROM (SELECT gen_random_uuid() AS id FROM generate_series(1, $1)) AS ids
"""
WRITES = "DO $$ BEGIN FOR n IN 1..200 LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$"
HISTORIES = {  # seconds ago, failed, total; and whether the outage is current
    "idle": ([], None),
    "all fail": ([(0, 50, 50), (5, 20, 50), (10, 0, 50), (15, 0, 9000)], True),
    "a tenth fails": ([(0, 0, 10), (5, 1, 10), (10, 1, 10), (15, 1, 10)], True),
    "one request a minute fails": ([(50, 1, 1), (110, 1, 1), (170, 1, 1), (230, 0, 900)], True),
    "one failure": ([(0, 1, 1)], None),
    "few among many": ([(0, 4, 500), (5, 3, 500)], None),
    "recovered": ([(0, 0, 1), (5, 50, 50), (10, 50, 50)], None),
    "recovered from a switchover": ([(0, 0, 50), (5, 20, 50), (10, 0, 50)], None),
    "no request since": ([(40, 50, 50), (45, 50, 50)], False),
    "no request since a second burst": ([(40, 50, 50), (400, 50, 50)], False),
    "one failure long after an outage": ([(0, 1, 50), (20, 0, 500), (100, 900, 900)], None),
}


@pytest.fixture
async def connect(database_of, database_address):
    database, opened = await database_of("notification"), []
    async with database.engines["primary"].connect() as connection:
        name = (await connection.exec_driver_sql("SELECT current_database()")).scalar()
    await database.close()

    async def connection():
        opened.append(await asyncpg.connect(database_address, database=name))
        return opened[-1]

    yield connection
    for each in opened:
        await each.close()


@pytest.mark.parametrize("history", HISTORIES)
def test_an_outage_is_seen_at_any_rate_and_ends_with_the_repair(history):
    steps, current = HISTORIES[history]
    seen = outage([Step(*step) for step in steps])
    assert (seen and seen.current) is current


def test_a_hint_follows_the_alerts_and_is_no_cause():
    past, alert = hint("order", "has republished", "BrokerDataLost"), warning("alert", "it lags", "ReplicaLagHigh")
    assert sort_findings([past], [alert]) == [alert, past]
    symptom = Symptom("requests", "fail", "", suspects={"order"}, runbooks={"BrokerDataLost"})
    assert symptom.explained([past]).what == "fail; the cause is unknown"


def test_only_a_finding_that_can_explain_a_symptom_is_its_cause():
    symptom = Symptom("requests", "fail", "AvailabilityBurning", suspects={"order"}, runbooks=FAILS_REQUESTS)
    unrelated = [
        broken("redis", "is stopped", "RedisAway"),
        broken("notification", "is stopped", "TargetDown"),
        broken("postgres-2", "is stopped", "NoSynchronousStandby"),
        warning("postgres-exporter", "is stopped", "TargetDown"),
        warning("alert", "a pool of payment is exhausted", "PoolExhausted"),
    ]
    cause = replace(broken("10.0.0.7", "is down", "TargetDown"), service="order")
    assert symptom.explained(unrelated) == broken("requests", "fail; the cause is unknown", "AvailabilityBurning")
    explained = symptom.explained([*unrelated, cause])
    assert explained == broken("requests", "fail; likely cause: 10.0.0.7: is down", "TargetDown")


def test_an_exception_in_a_suspects_log_is_named_if_it_can_explain_the_symptom():
    requests = Symptom("requests", "fail", "", suspects={"order"}, runbooks=FAILS_REQUESTS, events=REQUEST_FAILED)
    log = [
        LoggedException("order", "an invalidation failed, and will be retried", "RedisAwayError"),
        LoggedException("payment", "a request failed", "TypeError"),
        LoggedException("order", "a timer failed, and will be retried", "ValueError"),
    ]
    assert requests.explained([], log).what == "fail; the cause is unknown"
    assert "likely cause: ValueError" in Symptom("orders", "wait", "", suspects={"order"}).explained([], log).what

    log.append(LoggedException("order", "a request failed", "KeyError"))
    named = "KeyError ('a request failed' in quicksand logs order)"
    assert requests.explained([], log).what == f"fail; likely cause: {named}"
    assert requests.explained([broken("order", "responds 500", "InstanceFailing")], log).what.endswith(named)
    assert requests.explained([broken("postgres", "is down", "NoPrimary")], log).what.endswith("is down")


def test_what_was_not_measured_is_not_called_healthy():
    report = Report([warning("order", "logs errors")], {}, ["requests"])
    said = list(lines(report, everything=True))
    assert said[0] == "health unknown: there are no metrics of requests"
    assert "nothing was found to be broken" not in said
    assert (status(report, monitored=True), status(report, monitored=False)) == (2, 0)
    finding = {"severity": "warning", "where": "order", "what": "logs errors", "runbook": ""}
    assert document(report) == {"findings": [finding], "overdue": {}, "unmeasured": ["requests"]}


async def test_effects_are_a_symptom_while_several_wait_and_none_succeeds(connect):
    sql = await connect()

    async def causes_after(count, outcome):
        await sql.execute(EFFECTS, count, outcome)
        return [each.cause async for each in progress.effects("notification", sql) if isinstance(each, Symptom)]

    assert await causes_after(1, "550 no\nmore") == []
    assert await causes_after(20_000, None) == ["550 no"]
    assert await causes_after(100, "done") == []


async def test_effects_that_are_overdue_and_were_never_tried_are_a_warning(connect):
    sql = await connect()
    await sql.execute(EFFECTS, 5, None)
    await sql.execute("UPDATE effects SET due_at = now()")
    assert [each async for each in progress.effects("notification", sql)] == []
    await sql.execute("UPDATE effects SET due_at = now() - interval '1 minute'")
    [finding] = [each async for each in progress.effects("notification", sql)]
    assert "has a backlog, with 5 pending" in finding.what


async def test_effects_that_always_time_out_or_were_given_up_are_named_and_a_running_job_is_not(connect):
    sql = await connect()

    async def said_after(change):
        await sql.execute(f"UPDATE effects SET {change}")  # noqa: S608
        return "\n".join([each.what async for each in progress.effects("notification", sql)])

    await sql.execute(EFFECTS, 1, f"TimeoutError: {TIMED_OUT}: raise it")
    assert await said_after("attempt = 2, due_at = 'infinity', leased_until = 'infinity'") == ""
    said = await said_after("attempt = 3")
    assert said.startswith("every call of the effect 'mail' times out")
    assert said.endswith("raise it")
    assert await said_after(f"attempt = 1, leased_until = NULL, outcome = '{INTERRUPTED}'") == ""
    said = await said_after("attempt = 1, outcome = 'given up', done_at = now()")
    assert "has given up 1 of its recent effects 'mail', 1 without a call" in said
    assert str(await sql.fetchval("SELECT subject FROM effects")) in said
    assert await said_after("done_at = now() - interval '2 days'") == ""


@pytest.mark.parametrize("wrong", ["SELECT 1", {"x": ""}, {"notification": "SELEC"}, {"notification": "SELECT 1"}])
async def test_a_wrong_declaration_of_symptoms_is_named(connect, monkeypatch, wrong):
    monkeypatch.setattr(project, "PROJECT", SimpleNamespace(module=lambda _: SimpleNamespace(SYMPTOMS=wrong)))
    with pytest.raises(DeclarationError, match=r"doctor\.py: SYMPTOMS"):
        await anext(project.symptoms({"notification": await connect()}))


@pytest.mark.parametrize("held", ["BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1", "BEGIN; SELECT txid_current()"])
async def test_an_unprivileged_role_times_a_snapshot_and_names_its_session(connect, held):
    sql, forgotten, age = await connect(), await connect(), SnapshotAge(iter(range(0, 9000, 400)).__next__)
    await sql.execute("SET ROLE pg_signal_backend")  # any role without pg_read_all_stats

    async def seconds():
        return [age.seconds(await sql.fetchval(OLDEST_XMIN)) for _ in range(2)][-1]

    await forgotten.execute(held)
    assert await seconds() == 0
    await sql.execute(WRITES)
    assert await seconds() == 400
    [finding] = await snapshots.findings(
        Addresses("", {}, "", "", "", "", "", ""), {"a": sql, "b": sql}, {"a": 70, "b": 400}
    )
    assert finding.severity is Severity.BROKEN
    assert finding.what.startswith(f"session {forgotten.get_server_pid()} (")
    await forgotten.execute("ROLLBACK")
    await eventually(seconds, lambda age: age == 0)


async def test_a_base_backup_holds_no_snapshot(connect):
    sql, backup = await connect(), await connect()
    await backup.execute("SELECT pg_backup_start('as pgBackRest does', true)")
    await sql.execute(WRITES)
    await eventually(lambda: sql.fetchval(OLDEST_XMIN), lambda held: held is None)  # autovacuum may hold one briefly

"""Prints the cost of `emit_event`, the latency to a subscriber, and the relay's time for a backlog. Run it with -s."""

import re
from statistics import median, quantiles

import pytest

from quicksand.base.waiting import attempts

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(1800),
    pytest.mark.parametrize("joined", ["compose"], indirect=True),
]

EMIT = "library_sidecar.emit_event('loan.requested.v1', {}, '{{\"book\": \"Emma\"}}')"
INSERT = "INSERT INTO loans_loan VALUES (DEFAULT, 'Emma', '') RETURNING"
PENDING = """
    SET search_path = library_sidecar;
    SELECT EXISTS (TABLE chassis_intake) OR EXISTS (SELECT FROM outbox WHERE published_at IS NULL)
"""
RELAYED = """
    SELECT count(*), round(extract(epoch FROM max(published_at) - min(created_at)), 1)
    FROM library_sidecar.outbox WHERE created_at > '{}'
"""


def times(output):
    return {subject: float(at) for subject, at in re.findall(r"([\w-]{36})\|([\d.]+)", output)}


def test_latency_from_commit_to_subscriber(joined):
    one = f"{INSERT} {EMIT.format('id')}, extract(epoch FROM clock_timestamp()); SELECT pg_sleep(random() / 5);"
    sent = times(joined.server.sql(one * 200))
    joined.shell("quicksand verify")
    query = "SELECT subject, extract(epoch FROM handled_at) FROM inbox"
    handled = times(joined.shell(f"quicksand admin primary -d approvals -Atc '{query}'"))

    latencies = [1000 * (handled[subject] - at) for subject, at in sent.items()]
    assert len(latencies) == 200
    print(f"\ncommit to subscriber: median {median(latencies):.0f} ms, p95 {quantiles(latencies, n=20)[-1]:.0f} ms")


@pytest.mark.parametrize("events", [10_000, 100_000])
def test_time_for_a_backlog(joined, events):
    joined.shell("quicksand stop library; quicksand stop approval")
    began = joined.server.sql("SELECT now()")
    joined.server.sql(f"SELECT count({EMIT.format(f'{events} + n')}) FROM generate_series(1, {events}) AS n")  # noqa: S608  numbers
    joined.shell("quicksand start library")
    assert any(joined.server.sql(PENDING, "administrator") == "f" for _ in attempts(900, 1))

    count, seconds = joined.server.sql(RELAYED.format(began), "administrator").split("|")
    assert int(count) == events
    print(f"\na backlog of {events:,}: {seconds} s")


def test_cost_per_transaction(joined):
    def milliseconds(returning):
        options = ("-n", "-M", "prepared", "-t", "2000", "-f", "-", joined.server.url())
        report = joined.server.run("pgbench", *options, stdin=f"{INSERT} {returning};")
        return float(re.search(r"latency average = ([\d.]+)", report)[1])

    joined.shell("quicksand down")
    rounds = [(milliseconds("id"), milliseconds(EMIT.format("id"))) for _ in range(5)]

    assert joined.server.sql("SELECT count(*) FROM library_sidecar.chassis_intake", "administrator") == "10000"
    print("\na transaction: {:.2f} ms, and {:.2f} ms with emit_event".format(*map(median, zip(*rounds, strict=True))))

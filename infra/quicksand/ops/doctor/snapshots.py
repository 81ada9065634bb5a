"""Finds the session or replication slot that holds an old snapshot. Every role may read the columns used here."""

from collections.abc import Mapping
from contextlib import suppress

from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node, has_several_clusters, is_replica, log_in, nodes_of
from quicksand.clients.primary import FAILURES, SETTINGS, TIMEOUT_SECONDS
from quicksand.ops.doctor.findings import Finding, broken, warning

WARNING_SECONDS, BROKEN_SECONDS = 60, 300  # snapshot ages; `BROKEN_SECONDS` is the threshold of the alert SnapshotHeld
UNTIMED_TRANSACTIONS = 10_000  # the minimum age in transactions to report, if the age in seconds is unknown
# The holder of the oldest snapshot. At equal age a writing transaction wins, because later snapshots only inherit its
# id as their xmin. On a standby, the sessions of all databases count.
OLDEST = """
    WITH sessions AS (
        SELECT *, format('session %s (%s)', pid, concat_ws(', ', usename, nullif(application_name, ''))) AS name
        FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
    )
    SELECT name, age(held) AS transactions, feedback FROM (
        SELECT name, backend_xid AS held, true AS writer, false AS feedback FROM sessions
        UNION ALL SELECT format('prepared transaction %L', gid), transaction, true, false FROM pg_prepared_xacts
        UNION ALL SELECT name, backend_xmin, false, datname IS NULL FROM sessions
            WHERE datname = current_database() OR datname IS NULL OR pg_is_in_recovery()
        UNION ALL SELECT concat(CASE WHEN NOT active THEN 'inactive ' END, 'replication slot ', slot_name),
            xmin, false, active FROM pg_replication_slots
    ) AS holders WHERE age(held) >= $1 ORDER BY age(held) DESC, writer DESC, feedback LIMIT 1
"""
TIMED_TRANSACTIONS = 100  # the minimum age if the age in seconds is known, as in `chassis.schema.snapshots`


async def findings(addresses: Addresses, node: Node, ages: Mapping[str, float]) -> list[Finding]:
    """Return a finding per holder of an old snapshot. `ages` has the age in seconds that each service measured."""
    found: dict[str, Finding] = {}
    for service in sorted(node, key=lambda service: -ages.get(service, 0)):
        seconds = ages.get(service)
        if seconds is not None and seconds < WARNING_SECONDS:
            continue
        row = await node[service].fetchrow(OLDEST, TIMED_TRANSACTIONS if seconds else UNTIMED_TRANSACTIONS)
        if row is None:
            continue
        holder = f"{row['name']} on the primary"
        if has_several_clusters(addresses):
            holder += f" of {service}"
        if row["feedback"]:  # the holder is on a standby; halve the age, because a lagging standby counts fewer
            holder = await _on_standby(addresses, service, row["transactions"] // 2) or holder
        age = f"{seconds:.0f} s" if seconds else f"{row['transactions']} transactions"
        what = f"{holder} has held a snapshot for {age}, which slows down updates of popular rows"
        finding = broken if seconds and seconds > BROKEN_SECONDS else warning
        found.setdefault(holder, finding("postgres", what, "SnapshotHeld"))
    return list(found.values())


async def _on_standby(addresses: Addresses, service: str, transactions: int) -> str:
    """Return the holder of a snapshot at least `transactions` old on a standby; "" if no reachable standby has one."""
    for address in nodes_of(addresses, service):
        with suppress(*FAILURES):
            connection = await log_in(addresses, address, service, SETTINGS, TIMEOUT_SECONDS)
            try:
                if is_replica(connection) and (name := await connection.fetchval(OLDEST, transactions)):
                    return f"{name} on the standby {address}"
            finally:
                connection.terminate()
    return ""

"""Checks each service's database for missing privileges, low connection limits, locks and failing events."""

from collections.abc import AsyncIterator

import asyncpg

from quicksand.base.project import PROJECT
from quicksand.base.services import SIDECARS
from quicksand.clients.database import Connection
from quicksand.ops.doctor.findings import Finding, broken

SYSTEMIC_FAULT = "SystemicFault"
ROLE = """
    SELECT rolcanlogin AND coalesce(rolvaliduntil > now(), true) AS logs_in,
           has_database_privilege(role.oid, db.oid, 'CONNECT')
               AND has_schema_privilege(role.oid, coalesce(current_schema(), 'public'), 'USAGE') AS enters,
           least(nullif(rolconnlimit, -1), nullif(datconnlimit, -1),
                 current_setting('max_connections')::int) AS connections,
           current_setting('default_transaction_read_only')::bool OR EXISTS (
               SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
               WHERE setrole IN (0, role.oid) AND setdatabase IN (0, db.oid)
                 AND setting ~* '^default_transaction_read_only=(on|t|y|1)') AS read_only
    FROM pg_roles AS role, pg_database AS db WHERE rolname = $1 AND datname = current_database()
"""
# The privileges that infra/postgres/service.sql grants, and that the role lacks.
LACKING = """
    SELECT string_agg(privilege, ', ') || ' on ' || relname
    FROM pg_class, unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege
    WHERE relnamespace = current_schema()::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition
      AND NOT has_table_privilege($1::name, oid, privilege)
    GROUP BY relname ORDER BY relname
"""
# Other roles' sessions that block a query for over a second or lock a whole table, and are not blocked themselves.
HOLDERS = """
    SELECT pid, usename, application_name FROM pg_stat_activity
    WHERE datname = current_database() AND usename <> $1 AND pid IN (
        SELECT unnest(pg_blocking_pids(pid)) FROM pg_locks WHERE waitstart < now() - interval '1 second'
        UNION SELECT pid FROM pg_locks WHERE granted AND locktype = 'relation' AND mode = 'AccessExclusiveLock'
    ) AND pg_blocking_pids(pid) = '{}'
"""
# Replaces `HOLDERS` for a sidecar, which shares an application's database: only sessions that block the sidecar count.
BLOCKERS = """
    SELECT pid, usename, application_name FROM pg_stat_activity WHERE usename <> $1 AND pid IN (
        SELECT unnest(pg_blocking_pids(pid)) FROM pg_locks JOIN pg_stat_activity USING (pid)
        WHERE usename = $1 AND waitstart < now() - interval '1 second')
"""
# Old transactions that hold row locks. They may block no session right now, because services time out quickly on a row
# lock. Age is counted in transaction ids, because the doctor's role cannot see other sessions' start times.
ROW_HOLDERS = """
    SELECT pid, usename, application_name, string_agg(DISTINCT relname, ', ') AS tables
    FROM pg_stat_activity JOIN pg_locks USING (pid) JOIN pg_class ON pg_class.oid = relation
    WHERE datname = current_database() AND usename <> $1 AND age(backend_xid) > 500
      AND mode IN ('RowShareLock', 'RowExclusiveLock') AND relkind = 'r' AND relname <> 'chassis_intake'
      AND relnamespace = current_schema()::regnamespace
    GROUP BY pid, usename, application_name
"""
# The oldest event that has been failing for over 3 s. A shorter failure may be only a brief conflict.
FAILING = """
    WITH failing AS (SELECT * FROM parked WHERE state = 'retrying')
    SELECT subject, type, regexp_replace(reason, '^retrying: ', '') AS reason,
           (SELECT count(DISTINCT subject) FROM failing) AS subjects
    FROM failing WHERE failing_since < now() - interval '3 seconds' ORDER BY position LIMIT 1
"""
MAX_LISTED = 3  # how many tables are listed


async def access_findings(service: str, connection: Connection, needed: int, name: str) -> AsyncIterator[Finding]:
    """Yield what keeps the role `name` from working. `needed` is the number of connections that the service needs."""
    role = await connection.fetchrow(ROLE, name)
    if role is None or not role["logs_in"]:
        yield broken(service, f"its database role {name} is gone, has expired or may not log in", SYSTEMIC_FAULT)
        return
    if not role["enters"]:
        schema = "its schema" if service in SIDECARS else "the schema public"
        yield broken(service, f"{name} lacks CONNECT on its database, or USAGE on {schema}", SYSTEMIC_FAULT)
    if role["read_only"]:
        yield broken(service, "its database is read-only: default_transaction_read_only is on", SYSTEMIC_FAULT)
    if lacking := [row[0] for row in await connection.fetch(LACKING, name)]:
        more = f"; and privileges on {len(lacking) - MAX_LISTED} more tables" if len(lacking) > MAX_LISTED else ""
        yield broken(service, f"{name} lacks {'; '.join(lacking[:MAX_LISTED])}{more}", SYSTEMIC_FAULT)
    if role["connections"] < needed:
        message = f"{name} may open {role['connections']} connections, and its pools need {needed}"
        yield broken(service, message, "ConnectionLimitLow")
    for holder in await connection.fetch(BLOCKERS if service in SIDECARS else HOLDERS, name):
        yield broken(service, f"{_session(holder)} holds a lock in its database", "PoolExhausted")
    for holder in await connection.fetch(ROW_HOLDERS, name):
        yield broken(service, f"{_session(holder)} keeps rows of {holder['tables']} locked", "RowLocked")


def _session(row: asyncpg.Record) -> str:
    return f"session {row['pid']} ({', '.join(filter(None, (row['usename'], row['application_name'])))})"


async def failing_events(service: str, connection: Connection) -> AsyncIterator[Finding]:
    """Yield one finding if events are being retried. It names the oldest event, its aggregate and its error."""
    if row := await connection.fetchrow(FAILING):
        error = row["reason"].partition("\n")[0]
        others = f" (and events of {row['subjects'] - 1} more)" if row["subjects"] > 1 else ""
        event = f"{row['type']} of {PROJECT.subject} {row['subject']}"
        yield broken(service, f"retries {event}{others}: {error}", "EventsFailing")

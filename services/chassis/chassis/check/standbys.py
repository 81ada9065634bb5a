"""Finds standbys that a commit does not wait for. A failover to one loses acknowledged transactions."""

from typing import Any

import asyncpg

from chassis.check.findings import Finding

# Every role sees the rows of pg_stat_replication, but not their `sync_state`. So the settings decide. Logical
# replication and backups have rows there, too.
ARE_ASYNCHRONOUS = """
    SELECT (current_setting('synchronous_standby_names') = ''
            OR current_setting('synchronous_commit') IN ('off', 'local'))
       AND EXISTS (
        SELECT FROM pg_stat_replication
        WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal')
          AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = pid AND slot_type = 'logical'))
"""


async def check(primary: asyncpg.Connection[Any], server: str) -> list[Finding]:
    """Return a failed finding if the primary has standbys, and waits for none. Replication of disks is invisible."""
    sentence = (
        f"{server} has only asynchronous standbys, so a failover loses acknowledged commits: set its"
        " synchronous_standby_names and synchronous_commit = on, or accept that with"
        " QS_DATABASE_ASYNCHRONOUS_STANDBYS=true"
    )
    return [Finding(ok=False, sentence=sentence)] if await primary.fetchval(ARE_ASYNCHRONOUS) else []

"""Ends the sessions of a frozen sidecar from within Postgres, so that they cannot block the application's migrations.

No timeout of Postgres 15 or 16 ends a session whose client stalls between preparing and executing a statement. Other
instances of the sidecar end such sessions (`chassis.schema.maintenance`), but there may be no other instance. So a
watchdog statement always runs inside Postgres, where it continues while this process is frozen or its host is lost.
"""

import asyncio

from chassis.data import Database

# The watchdog ends after 50 s, but not while another session of the sidecar is active and so might stall. Each COMMIT
# releases the watchdog's snapshot, and refreshes `pg_stat_activity`. The RAISE fails once the connection is closed,
# which also ends the watchdog. A healthy client may take long to read a large result (`ClientWrite`), so such a session
# is ended only if it blocks another session.
WATCH = """
    DO $$ DECLARE active bigint; BEGIN LOOP
        PERFORM pg_sleep(1);
        SELECT count(*), count(CASE
            WHEN state_change > clock_timestamp() - make_interval(secs => {seconds}) THEN NULL
            WHEN wait_event = 'ClientRead' THEN pg_terminate_backend(pid)
            WHEN wait_event = 'ClientWrite' AND pid IN (
                SELECT unnest(pg_blocking_pids(pid)) FROM pg_locks WHERE NOT granted) THEN pg_terminate_backend(pid)
        END) INTO active FROM pg_stat_activity
        WHERE usename = current_user AND datname = current_database() AND state = 'active'
          AND query NOT LIKE '%the watchdog of a sidecar%';
        EXIT WHEN active = 0 AND clock_timestamp() > statement_timestamp() + interval '50 seconds';
        RAISE INFO 'the watchdog of a sidecar';
        COMMIT;
    END LOOP; END $$
"""


async def watch(database: Database, frozen_seconds: float) -> bool:
    """Run the watchdog statement once. Returns `True`, which tells the calling `Loop` to repeat without a pause."""
    async with database.query("api") as query:
        driver = await query.driver()
        try:
            await driver.execute("SET statement_timeout = 0")
            await driver.execute(WATCH.format(seconds=frozen_seconds))
        except asyncio.CancelledError:
            driver.terminate()  # a graceful close would wait for the statement to end
            raise
    return True

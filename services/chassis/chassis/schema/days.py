"""Creates and drops the daily partitions of `outbox` and `inbox` without blocking writers for long.

Adding or dropping a partition needs an ACCESS EXCLUSIVE lock on the parent table, and all other transactions wait
behind a request for such a lock. So each day has its own transaction, which waits briefly for the lock and is retried.
The commit does not wait for the standby, so that the lock is released quickly. `DETACH PARTITION CONCURRENTLY` is not
used, because it does not work with a default partition.
"""

from typing import Any

from sqlalchemy import TextClause, text
from tenacity import retry, retry_if_exception, stop_after_attempt, wait_random

from chassis.data import Database
from chassis.data.database import transient
from chassis.schema.deleting import delete_all, deletion
from chassis.telemetry import get_logger

DAYS_AHEAD = 8
TRIES, PAUSE_SECONDS = 5, 0.5
LOCK_MILLISECONDS = 100  # how long one attempt may block writers

# Begins `make_day` and `drop_day`: wait until no other instance runs either, then set a short lock timeout.
BEGIN = f"""
    PERFORM pg_advisory_xact_lock(hashtext('days'));
    PERFORM set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '{LOCK_MILLISECONDS}ms', true);
"""
# The functions as the first migration creates them. A migration in `chassis.schema.versions` replaces `drop_day`.
FUNCTIONS = (
    """
CREATE FUNCTION day_floor(day date) RETURNS uuid LANGUAGE sql IMMUTABLE AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$
""",
    f"""
CREATE FUNCTION make_day(parent text, day date) RETURNS boolean LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
    name text := parent || to_char(day, '_YYYYMMDD');
BEGIN
    {BEGIN}
    IF to_regclass(name) IS NOT NULL THEN
        RETURN false;
    END IF;
    EXECUTE format('CREATE TABLE %I PARTITION OF %I FOR VALUES FROM (%L) TO (%L)',
        name, parent, day_floor(day), day_floor(day + 1));
    RETURN true;
EXCEPTION
    WHEN duplicate_table THEN
        RETURN false;  -- another instance was first
    WHEN check_violation THEN
        RETURN false;  -- rows of that day are in the default partition: nothing ran when it should have been made
END $$
""",
    f"""
CREATE FUNCTION drop_day(parent text, day date) RETURNS boolean LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
    name text := parent || to_char(day, '_YYYYMMDD');
    busy boolean := false;
BEGIN
    {BEGIN}
    IF to_regclass(name) IS NULL THEN
        RETURN false;
    END IF;
    EXECUTE format('LOCK TABLE ONLY %I IN ACCESS EXCLUSIVE MODE', parent);
    IF parent = 'outbox' THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %I WHERE published_at IS NULL)', name) INTO busy;
    END IF;
    IF NOT busy THEN
        EXECUTE format('DROP TABLE %I', name);
    END IF;
    RETURN NOT busy;
EXCEPTION WHEN undefined_table THEN
    RETURN false;  -- another instance was first
END $$
""",  # noqa: S608  a constant of this module
    "REVOKE ALL ON FUNCTION make_day(text, date), drop_day(text, date) FROM PUBLIC",
)

MISSING = text("""
    SELECT parent, day FROM unnest(ARRAY['outbox', 'inbox']) AS parent,
         (SELECT current_date + n AS day FROM generate_series(0, :days - 1) AS n) AS ahead
    WHERE to_regclass(parent || to_char(day, '_YYYYMMDD')) IS NULL
    ORDER BY day
""")
OLD = text("""
    SELECT parent, day
    FROM (SELECT CAST(inhparent AS regclass)::text AS parent, to_date(right(relname, 8), 'YYYYMMDD') AS day
          FROM pg_inherits JOIN pg_class ON pg_class.oid = inhrelid
          WHERE inhparent IN (CAST('outbox' AS regclass), CAST('inbox' AS regclass)) AND relname ~ '_[0-9]{8}$') AS days
    WHERE day < current_date - CASE parent WHEN 'outbox' THEN CAST(:outbox AS int) ELSE CAST(:inbox AS int) END
    ORDER BY day
""")
MAKE_DAY = text("SELECT make_day(:parent, :day)")
DROP_DAY = text("SELECT drop_day(:parent, :day)")
# The default partitions hold rows whose daily partition was missing, and inbox rows whose id is not a UUIDv7. These
# stray rows are deleted in batches.
FIRST_KEPT = "current_date - CAST(:days AS int)"
DROP_STRAYS = (
    deletion("outbox_default", f"id < day_floor({FIRST_KEPT}) AND published_at < {FIRST_KEPT}"),
    deletion(
        "inbox_default",
        f"handled_at < {FIRST_KEPT} AND NOT EXISTS (SELECT FROM parked WHERE parked.id = inbox_default.id)",
    ),
)


async def rotate_days(database: Database, *, outbox: int, inbox: int) -> None:
    """Create the partitions of the next days, and drop those older than the retention, which is given in days.

    A day is dropped as a whole, once all its events were published or handled longer ago than the retention, and none
    is dead-lettered.

    Every instance calls this function. A step does nothing if another instance has done it. If a table is too busy,
    that day is skipped until the next call.
    """
    ages = {"outbox": outbox, "inbox": inbox}
    await _each_day(database, MISSING, {"days": DAYS_AHEAD}, MAKE_DAY, "made a day")
    await _each_day(database, OLD, ages, DROP_DAY, "dropped an old day")
    for statement, table in zip(DROP_STRAYS, ages, strict=True):
        await delete_all(database, statement, ages[table])


async def _each_day(
    database: Database, find_days: TextClause, values: dict[str, int], statement: TextClause, message: str
) -> None:
    async with database.query("primary") as query:
        days = [row._asdict() for row in await query.execute(find_days, values)]
    for day in days:
        try:
            if await _run_with_retries(database, statement, day):
                get_logger().info(message, table=day["parent"], day=str(day["day"]))
        except Exception as error:
            if not transient(error):
                raise
            get_logger().warning("a table is too busy for maintenance", table=day["parent"], error=str(error))


@retry(
    retry=retry_if_exception(transient),
    stop=stop_after_attempt(TRIES),
    wait=wait_random(0, PAUSE_SECONDS),
    reraise=True,
)
async def _run_with_retries(database: Database, statement: TextClause, values: dict[str, Any]) -> bool:
    async with database.transaction("maintenance", serializable=False) as transaction:
        return bool(await transaction.scalar(statement, values))

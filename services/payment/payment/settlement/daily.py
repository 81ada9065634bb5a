"""The periodic job that settles each day once, on one instance, soon after its end. Missed days come first."""

from datetime import UTC, datetime, time, timedelta

from sqlalchemy import text

from chassis.data import Database
from chassis.telemetry import get_logger
from payment.gateway import Gateway
from payment.settlement import metrics
from payment.settlement.books import DAY, BusyError, settle

PACE_SECONDS = 60.0
DELAY = timedelta(minutes=30)  # by then the payments that were in flight at midnight have ended
# A day that a person settled before its end does not count. Missed days are settled one after the other, so the
# differences of the latest day alone would hide theirs.
SETTLED = text("""
    WITH settled AS (SELECT * FROM settlements WHERE settled_at AT TIME ZONE 'UTC' >= day + 1)
    SELECT (SELECT min(day) FROM settled WHERE day + 1 NOT IN (SELECT day FROM settled)) AS without_gap_until,
           (SELECT sum(jsonb_array_length(differences)) FROM settled
            WHERE day = (SELECT max(day) FROM settled) OR settled_at > now() - interval '1 day') AS differences
""")


async def settle_next(ledger: Gateway, database: Database) -> bool:
    """Settle the oldest day that is due. Returns whether there was one."""
    now = datetime.now(UTC) - DELAY
    async with database.query("primary") as query:
        settled = (await query.execute(SETTLED)).one()
    day = (settled.without_gap_until or now.date() - 2 * DAY) + DAY
    due = now - datetime.combine(day + DAY, time.min, UTC)
    metrics.DUE.set(max(0.0, due.total_seconds()))
    metrics.DIFFERENCES.set(settled.differences or 0)
    if day >= now.date():
        return False
    try:
        settlement = await settle(database, ledger, day)
    except BusyError:
        return False
    get_logger().info("settled", day=f"{day}", differences=len(settlement.differences))
    return True

"""The periodic job that settles each day: it compares the day's payments with the provider's ledger.

A day is settled once, on one instance, soon after it ends. Missed days are settled first.
"""

from datetime import UTC, datetime, time, timedelta

from sqlalchemy import text

from chassis.data import Database
from chassis.telemetry import get_logger
from quicksand_payment import metrics
from quicksand_payment.gateways.interface import Gateway
from quicksand_payment.settlement.books import DAY, BusyError, settle

PACE_SECONDS = 60.0
DELAY = timedelta(minutes=30)  # by then the payments that were in flight at midnight have ended
# Returns the last day before the first unsettled one, and the number of differences. A day that was settled by hand
# before its end counts as unsettled. The differences include all days settled in the last 24 hours, because missed days
# are settled in quick succession, and the latest would hide the others.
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

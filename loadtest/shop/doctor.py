"""The shop's queries for `quicksand doctor` and `quicksand partitions`: late orders and failing emails."""

from quicksand.clients.database import newest_events

SERVICE = "order"
# Two parts, so that the rows with an `otherwise` are found through the index of pending orders.
OVERDUE = """
    SELECT id, status, extract(epoch FROM now() - expires_at)::float8 AS overdue_seconds,
           'the order service to expire it: is it running?' AS otherwise
    FROM orders WHERE status = 'pending' AND expires_at < now()
    UNION ALL
    SELECT id, status, extract(epoch FROM now() - expires_at)::float8, NULL
    FROM orders WHERE status <> 'pending' AND expires_at < now() AND expires_at > now() - interval '1 day'
"""
PENDING = "SELECT partition, count(*) FROM orders WHERE status = 'pending' GROUP BY partition"
SLOW_RUNBOOK = "OrdersLatencyBurning"
# A permanently rejected email counts as a finished effect, so no other query of `doctor` reports it. The service is
# broken if most of the latest emails have failed.
MOST_FAILED = f"""
    WITH latest AS (
        SELECT type = 'notification.failed.v1' AS failed, data ->> 'reason' AS reason, created_at,
               row_number() OVER (ORDER BY seq DESC) AS position
        FROM {newest_events(10)} AS events
    )
    SELECT format('%s of the last %s emails failed for good (quicksand resend retries them)',
                  count(*) FILTER (WHERE failed), count(*)) AS what,
           mode() WITHIN GROUP (ORDER BY reason) AS cause, 'EmailsFailing' AS runbook, 'broken' AS severity
    FROM latest WHERE created_at > now() - interval '1 day'
    HAVING count(*) FILTER (WHERE failed) > greatest(2, count(*) / 2) AND bool_or(failed AND position <= 2)
"""  # noqa: S608  a constant
# A few failures are usually mistyped addresses. They are a warning for a day, or until they are resent. The limit
# keeps the query cheap in a busy shop.
SOME_FAILED = f"""
    SELECT format('recent emails failed for good: %s, the last for order %s (quicksand resend --dry-run lists them)',
                  count(DISTINCT email.id), (array_agg(order_id ORDER BY event.seq DESC))[1]),
           '', 'EmailsFailing', 'warning'
    FROM {newest_events(10000)} AS event
        JOIN notifications AS email ON order_id = subject AND email.kind = event.data ->> 'kind'
    WHERE type = 'notification.failed.v1' AND event.created_at > now() - interval '1 day' AND status = 'failed'
    HAVING count(*) > 0
"""  # noqa: S608  a constant
FAILED_EMAILS = f"({MOST_FAILED}) UNION ALL ({SOME_FAILED})"
SYMPTOMS = {"notification": FAILED_EMAILS}

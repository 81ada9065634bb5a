"""The shop's queries for `quicksand doctor` and `quicksand partitions`: late orders and failing emails."""

SERVICE = "order"
OVERDUE = """
    SELECT id, status, extract(epoch FROM now() - expires_at)::float8 AS overdue_seconds,
           CASE WHEN status = 'pending' THEN 'the order service to expire it: is it running?' END AS otherwise
    FROM orders WHERE expires_at < now() AND (status = 'pending' OR expires_at > now() - interval '1 day')
"""
PENDING = "SELECT partition, count(*) FROM orders WHERE status = 'pending' GROUP BY partition"
SLOW_RUNBOOK = "OrdersLatencyBurning"
# A permanently rejected email counts as a finished effect, so no other query of `doctor` reports it. This one reports
# only when most of the recent emails have failed, to ignore occasional bounces.
FAILED_EMAILS = """
    WITH latest AS (
        SELECT type = 'notification.failed.v1' AS failed, data ->> 'reason' AS reason, created_at,
               row_number() OVER (ORDER BY id DESC) AS position
        FROM (SELECT * FROM outbox ORDER BY id DESC LIMIT 10) AS events
    )
    SELECT format('%s of the last %s emails failed for good (quicksand resend retries them)',
                  count(*) FILTER (WHERE failed), count(*)) AS what,
           mode() WITHIN GROUP (ORDER BY reason) AS cause, 'EmailsFailing' AS runbook
    FROM latest WHERE created_at > now() - interval '1 day'
    HAVING count(*) FILTER (WHERE failed) > greatest(2, count(*) / 2) AND bool_or(failed AND position <= 2)
"""
SYMPTOMS = {"notification": FAILED_EMAILS}

"""The progress of republishing the outbox after the broker has lost its data: the one row of `chassis_recovery`.

All outbox relays of a service share the row. A relay notices a loss by a missing *marker* message in the broker, and
the row exists once the first marker was written. `lost_at` is when the last loss was noticed. `cursor` is the highest
id of an event that may still need republishing, or NULL when no event is left.

Instances without the migration `0004_relay_recovery` keep this state in a row of `idempotency`, and may run beside
newer instances. So each statement has a CTE `former`: both rows are written, and the `idempotency` row wins while it
exists. Those CTEs can go once a later migration has copied and deleted that row. `quicksand doctor` reads the
`idempotency` row, and a restore deletes both rows, because these tools must also work on databases that are not
migrated.
"""
# ruff: noqa: S608  constants of this module

from sqlalchemy import text

_FORMER = "(caller, route, key) = ('', 'relay', 'marker')"

LOAD = text(f"""
    WITH former AS (
        SELECT CAST(headers ->> 'lost_at' AS timestamptz), CAST(headers ->> 'cursor' AS uuid)
        FROM idempotency WHERE {_FORMER})
    SELECT lost_at, cursor FROM chassis_recovery WHERE NOT EXISTS (TABLE former) UNION ALL TABLE former
""")
CREATE = text("""
    WITH former AS (
        INSERT INTO idempotency (caller, route, key, command_id, request_hash, headers, created_at)
        VALUES ('', 'relay', 'marker', gen_random_uuid(), '', '{}', 'infinity') ON CONFLICT DO NOTHING)
    INSERT INTO chassis_recovery DEFAULT VALUES ON CONFLICT DO NOTHING
""")
# If `:lost_at` is NULL, the current time is stored.
SAVE = text(f"""
    WITH state (lost_at, cursor) AS (
        SELECT coalesce(CAST(:lost_at AS timestamptz), statement_timestamp()), CAST(:cursor AS uuid)
    ), former AS (UPDATE idempotency SET headers = to_jsonb(state) FROM state WHERE {_FORMER})
    INSERT INTO chassis_recovery (lost_at, cursor) TABLE state
    ON CONFLICT (id) DO UPDATE SET lost_at = excluded.lost_at, cursor = excluded.cursor
""")

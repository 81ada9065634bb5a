"""The relay's advisory locks: one for each partition, and one for a recovery's next batch."""

from sqlalchemy import text

LOCK_CLASS = 0x0B0B
BATCH_LOCK = -1

# Waits for the running passes of all instances, and admits no new one until the transaction ends.
AWAIT_PASSES = text(f"""
    SELECT pg_advisory_xact_lock({LOCK_CLASS}, number)
    FROM (SELECT CAST(number AS int) FROM partitions UNION SELECT {BATCH_LOCK} ORDER BY 1) AS locks (number)
""")  # noqa: S608  constants of this module

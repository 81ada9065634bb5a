"""The Postgres advisory locks of the outbox relay.

A relay locks a partition for one *pass*: a transaction that reads and publishes events. It takes `BATCH_LOCK` to
republish a batch of old events after the broker has lost its data.
"""

from sqlalchemy import text

LOCK_CLASS = 0x0B0B
BATCH_LOCK = -1

# Waits for the running passes of all instances, and blocks new passes until the transaction ends.
AWAIT_PASSES = text(f"""
    SELECT pg_advisory_xact_lock({LOCK_CLASS}, number)
    FROM (SELECT CAST(number AS int) FROM partitions UNION SELECT {BATCH_LOCK} ORDER BY 1) AS locks (number)
""")  # noqa: S608  constants of this module

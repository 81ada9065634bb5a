"""Indexes the events that were created more than a second after the time in their id, which is their first cause's.

With the primary key, this finds all recent events. Other events cost no index entry, and no other query can use it.
"""

# A UUIDv7 begins with 48 bits of milliseconds, so a second is 1000 * 2**16 in its first eight bytes.
STATEMENTS = (
    """
    CREATE INDEX IF NOT EXISTS outbox_late ON outbox (created_at)
    WHERE uuid_send(id) < int8send(CAST(date_part('epoch', created_at - to_timestamp(1)) * 65536000 AS bigint))
    """,
)

"""The slot service's invariants. `quicksand verify` checks them once no event is in flight.

Each check returns the violations, and its docstring is their message. With `--live`, `subjects` lists the bookings to
check, whose sagas are quiescent. Otherwise it is `None`, for all bookings.
"""

from uuid import UUID

from quicksand.clients.database import Node

CONFIRMED = """
    SELECT id::text, slot, hours::text FROM bookings WHERE status = 'confirmed' AND ($1::uuid[] IS NULL OR id = ANY($1))
"""
HELD = "SELECT id::text, slot, hours::text FROM holds WHERE status = 'HELD' AND ($1::uuid[] IS NULL OR id = ANY($1))"
UNBALANCED = """
    SELECT concat_ws(' ', name, string_agg(id::text, ' ') FILTER (WHERE id = ANY($1::uuid[]))) AS name
    FROM slots LEFT JOIN holds ON slot = name AND status = 'HELD'
    WHERE $1::uuid[] IS NULL OR name = ANY(ARRAY(SELECT slot FROM holds WHERE id = ANY($1)))
    GROUP BY slots.name HAVING free_hours < 0 OR free_hours + coalesce(sum(hours), 0) <> 1
"""


async def check_holds(databases: Node, subjects: list[UUID] | None) -> set[tuple[str, ...]]:
    """A confirmed booking does not have its hours, or hours are held for a booking that is not confirmed."""
    confirmed = await databases["booking"].fetch(CONFIRMED, subjects)
    held = await databases["slot"].fetch(HELD, subjects)
    return {tuple(row) for row in confirmed} ^ {tuple(row) for row in held}


async def check_hours(databases: Node, subjects: list[UUID] | None) -> set[str]:
    """A slot is overbooked, or its free and held hours do not add up to one."""
    return {row["name"] for row in await databases["slot"].fetch(UNBALANCED, subjects)}

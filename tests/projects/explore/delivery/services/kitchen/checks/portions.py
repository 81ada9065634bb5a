from collections.abc import Iterable

from quicksand.clients.database import Node

UNBALANCED = """
    SELECT name, stocked, used FROM dishes WHERE used > stocked OR used <> (
        SELECT count(*) FROM tickets WHERE dish = name AND status NOT IN ('rejected', 'cancelled'))
"""


async def check_portions(databases: Node) -> Iterable[object]:
    """A dish is oversold, or its used portions do not match the tickets."""
    return await databases["kitchen"].fetch(UNBALANCED)

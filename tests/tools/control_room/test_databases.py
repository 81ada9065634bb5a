"""Which Postgres node the control room queries."""

import asyncio
from dataclasses import replace

from quicksand.base.failures import Failures
from quicksand.control_room.databases import Databases
from quicksand.control_room.places import Places
from quicksand.runtimes.native import NativeStack


async def test_a_standby_that_hangs_delays_one_query_and_not_each(stack: NativeStack) -> None:
    """One update of the page takes dozens of queries, and the edge closes a stream that is silent."""
    accepted = []
    places = Places.load(stack.variables("room"))
    async with await asyncio.start_server(lambda _, writer: accepted.append(writer), "127.0.0.1", 0) as frozen:
        nodes = {"standby": f"127.0.0.1:{frozen.sockets[0].getsockname()[1]}", "primary": places.nodes["postgres-1"]}
        databases = Databases(replace(places, nodes=nodes), Failures())
        try:
            rows = [await databases.ask(service, "SELECT 1") for service in ("order", "payment", "order")]
        finally:
            databases.close()
            for writer in accepted:
                writer.close()

    assert [row[0] for [row] in rows] == [1, 1, 1]
    assert len(accepted) == 1

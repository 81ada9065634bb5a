"""Version 1.1 keeps the relay's recovery in a row of `idempotency`. It and today's code continue each other's."""

import asyncio

import pytest
from sqlalchemy import text

from chassis.messaging.publishing import recovery_state
from outside.checkout import run
from outside.release import Release
from quicksand.base.checkout import PYTHON
from quicksand.ops.backup.restore import FORGET_RECOVERY

pytestmark = pytest.mark.long

VERSION_1_1 = "b437aa2c3027663521f9625ddc08f97d696b5e23"
PUBLISHED = text("""
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)
    SELECT id, 0, 'x.said.v1', id, n, '{}', id, now()
    FROM generate_series(1, 3) AS n, CAST(lpad(CAST(n AS text), 32, '0') AS uuid) AS id
""")
# Each argument is a new relay: whether it finds the marker, and its number of passes. A pass republishes one event.
INSTANCE = """
import asyncio, json, sys
from unittest.mock import AsyncMock
from chassis.data import Database
from chassis.messaging import Contract, Event
from chassis.messaging.publishing.recovery import Recovery
from chassis.messaging.publishing.relay import Relay
from chassis.testing.databases import settings_at

class Said(Event, type="x.said.v1"): ...

async def main():
    contract, broker = Contract("x", "x", (Said,), {}), AsyncMock()
    database = Database(settings_at(sys.argv[1], "test_payment"))
    for marker, passes in (each.split(":") for each in sys.argv[2:]):
        broker.exists.return_value = marker == "found"
        recovery = Recovery(contract, database, broker)
        recovery.batch, recovery.interval_seconds, recovery.settle_seconds = 1, 0, 0
        relay = Relay(contract, database, broker, recovery)
        for _ in range(int(passes)):
            await relay.publish()
    await database.close()
    print("sent:", [json.loads(call.args[0].body)["sequence"] for call in broker.publish.call_args_list])

asyncio.run(main())
"""


async def test_each_version_continues_the_recovery_that_the_other_has_begun(database_of, database_address, tmp_path):
    database, older = await database_of("payment"), Release(tmp_path, VERSION_1_1).code("chassis")

    async def relays(code, *steps):
        command = (str(PYTHON), "-c", INSTANCE, database_address, *steps)
        return await asyncio.to_thread(run, tmp_path, *command, variables={"PYTHONPATH": code})

    await database.fetch(PUBLISHED)
    assert "sent: [3]" in await relays("", "missing:1", "missing:1")  # the first start, then a loss
    assert "sent: [2, 1, 3]" in await relays(older, "found:5", "missing:1")
    assert "sent: [2]" in await relays("", "found:1")
    await database.fetch(text("DELETE FROM idempotency"))  # as the contract migration will
    assert "sent: [1, 3, 2, 1]" in await relays("", "found:5", "missing:5")
    await database.fetch(text(FORGET_RECOVERY))
    assert not await database.fetch(recovery_state.LOAD)
    await database.close()

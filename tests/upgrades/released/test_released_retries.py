"""Version 1.1 keeps the retry state in `parked.reason`. It and today's code retry each other's events."""

import asyncio

import pytest
from sqlalchemy import text

from outside.checkout import run
from outside.release import Release
from quicksand.base.checkout import PYTHON

pytestmark = pytest.mark.long

VERSION_1_1 = "b437aa2c3027663521f9625ddc08f97d696b5e23"
# Its handler fails for the events of its own `name`. It prints those that it has handled.
INSTANCE = """
import asyncio, sys
from chassis.data import Database, ParkError
from chassis.messaging import Consumer, Contract, Event
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.parked.retries import Retries
from chassis.testing import _received, uuid7
from chassis.testing.databases import settings_at
from quicksand_payment.models import Payment

class Said(Event, type="x.said.v1"):
    word: str

address, name = sys.argv[1:]
consumer, handled = Consumer(Contract("x", "x", (Said,), {"x": (Said,)}), Payment), []

@consumer.on(Said)
async def handle(event, _):
    if event.word in (name, f"dead-{name}"):
        raise KeyError() if event.word == name else ParkError("impossible")
    handled.append(event.word)

async def main():
    database = Database(settings_at(address, "test_payment"))
    retries = Retries(consumer, database)
    retries.max_backoff_seconds = 0
    while await retries.step():
        pass
    for word in (name, f"dead-{name}"):
        subject = uuid7()
        events = [_received(Said(subject=subject, word=each)) for each in (word, f"behind-{word}")]
        await Processor(consumer, database).process(events)
    await retries.step()
    await database.close()
    print("handled:", *handled)

asyncio.run(main())
"""


async def test_each_version_retries_what_the_other_has_set_aside(database_of, database_address, tmp_path):
    database, older = await database_of("payment"), Release(tmp_path, VERSION_1_1).code("chassis", "payment")
    for name, code, handled in (("a", older, ""), ("b", "", " a behind-a"), ("c", older, " b behind-b")):
        command = (str(PYTHON), "-c", INSTANCE, database_address, name)
        said = await asyncio.to_thread(run, tmp_path, *command, variables={"PYTHONPATH": code})
        assert f"handled:{handled}" in said.splitlines()
    states = await database.fetch(text("SELECT state, count(*) FROM parked GROUP BY state ORDER BY state"))
    await database.close()
    assert states == [("dead", 3), ("retrying", 1), ("waiting", 4)]

"""SIGTERM to a service's replicas in turn, twice, all services at once, while orders flow: no customer notices, and no
event is delivered again.

Overdue events are the exception: on a busy host, two relays may publish one, with or without a stop (see `Handover`).
That a stopping relay leaves none behind is tested in test_chassis_handover.py.
"""

import asyncio

import pytest

from chassis.messaging.publishing.handover import Handover
from faults.system import System
from outside.books import DATABASES
from quicksand.base.services import SERVICES
from quicksand.clients.database import INBOX_EVENTS

ROUNDS = 2
REDELIVERED = f"SELECT id FROM {INBOX_EVENTS} WHERE seen > 1"  # noqa: S608  a constant
OVERDUE = f"SELECT id FROM outbox WHERE published_at >= created_at + interval '{Handover.seconds} s'"  # noqa: S608  a constant


async def events(system, query):
    return {row["id"] for database in DATABASES for row in await system.books.fetch(database, query)}


async def rolled(system: System, service: str) -> None:
    """Update one replica after the other, each as soon as the one before is ready; they must end by themselves."""
    for component in ROUNDS * system.replicas(service):
        await asyncio.to_thread(system.stack.stop, component)
        status = system.stack.supervisor.process(component)["exitstatus"]
        assert status == 0, f"{component} ended with {status}"
        await asyncio.to_thread(system.stack.start, component)


@pytest.mark.long
@pytest.mark.timed
async def test_stopping_every_replica_in_turn_fails_no_request_and_repeats_no_event(system: System) -> None:
    load = system.load()
    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(10**6, system.per_second))
        await asyncio.gather(*(rolled(system, service) for service in SERVICES))
        load.stop()

    assert set(load.answers) == {202}, load.failures
    verdict = await system.verified()
    assert verdict.counts("terminal")["accepted"] == len(load.accepted)
    assert await events(system, REDELIVERED) - await events(system, OVERDUE) == set()

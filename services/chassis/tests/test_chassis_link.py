"""However the AMQP library ends a call on a closed connection, the caller gets an error that it expects."""

import asyncio

import pytest
from aiormq.base import FutureStore

from chassis.messaging.link import BROKER_ERRORS, bounded


@pytest.mark.parametrize("reason", [None, ConnectionResetError(), asyncio.CancelledError()], ids=repr)
async def test_a_call_that_waits_while_its_connection_closes_does_not_crash_its_worker(reason):
    calls = FutureStore(asyncio.get_running_loop())

    async def acknowledge():
        written = calls.create_future()
        await calls.reject_all(reason)
        await written

    with pytest.raises(BROKER_ERRORS):
        await bounded(300, acknowledge())

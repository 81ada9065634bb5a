"""An external service, without the chassis: it replies to every event with pager.sent.v1.

eval "$(quicksand env pager)"; python tests/projects/new_project/pager.py
"""

import asyncio
import json
import os
from datetime import UTC, datetime
from uuid import UUID, uuid5

import aio_pika

NAME = os.environ["QS_BROKER_USER"]
TYPE = "pager.sent.v1"


async def channel(vhost):
    connection = await aio_pika.connect(
        host=os.environ["QS_BROKER_HOST"],
        port=int(os.environ["QS_BROKER_PORT"]),
        login=NAME,
        password=os.environ["QS_BROKER_PASSWORD"],
        virtualhost=vhost,
    )
    return await connection.channel(publisher_confirms=True)


async def reply(exchange, cause):
    event = {
        "specversion": "1.0",
        "id": str(uuid5(UUID(cause["id"]), TYPE)),  # a redelivery causes the same event, which receivers drop
        "source": NAME,
        "type": TYPE,
        "time": datetime.now(UTC).isoformat(),
        "causationid": cause["id"],
        "sequence": 1,
        "data": {},
        **{name: cause[name] for name in ("subject", "correlationid", "partition")},
    }
    message = aio_pika.Message(
        json.dumps(event).encode(), content_type="application/cloudevents+json", user_id=NAME, delivery_mode=2
    )
    await exchange.publish(message, f"p{event['partition']:02d}.{TYPE}", mandatory=False)
    print(cause["type"], cause["subject"], flush=True)


async def consume(exchange, place):
    vhost, _, name = place.partition("/")
    incoming = await channel(vhost)
    await incoming.set_qos(prefetch_count=10)
    queue = await incoming.get_queue(name, ensure=False)
    async for message in queue.iterator():
        body = json.loads(message.body)
        for event in body if message.content_type == "application/cloudevents-batch+json" else [body]:
            await reply(exchange, event)
        await message.ack()


async def main():
    outgoing = await channel(os.environ["QS_BROKER_VHOST"])
    exchange = await outgoing.get_exchange("events", ensure=False)
    await asyncio.gather(*(consume(exchange, place) for place in os.environ["QS_BROKER_QUEUES"].split()))


if __name__ == "__main__":
    asyncio.run(main())

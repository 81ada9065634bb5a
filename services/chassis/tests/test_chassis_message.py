"""A published event: what a consumer reads in it is what the outbox row says."""

import json
from typing import Any

import pytest
from chassis_kit import Sql, envelope
from chassis_relays import fetched

from chassis.data.database import Database
from chassis.data.ids import uuid7
from chassis.messaging.events import Envelope
from chassis.messaging.publishing.message import Message

TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
INSERT = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
"""


@pytest.mark.parametrize("more", [{}, {"causationid": uuid7(), "traceparent": TRACE}], ids=["first", "caused"])
async def test_a_message_has_every_attribute_of_its_outbox_row(
    more: dict[str, Any], database: Database, sql: Sql
) -> None:
    sent = envelope(word='"é\n€\\ 🎟', partition=3, sequence=7, **more)
    data = json.dumps(sent.data)
    row = (sent.id, 3, sent.type, sent.subject, 7, data, sent.correlationid, sent.causationid, sent.traceparent)
    await sql.execute(INSERT, *row, sent.time)
    (found,) = await fetched(database, 3)
    message = Message("maker", [found])
    assert Envelope.parse(message.body) == sent
    assert json.loads(message.body).keys() == sent.model_dump(exclude_none=True).keys()
    assert message.routing_key == sent.routing_key
    assert (message.properties.delivery_mode, message.properties.priority) == (2, None)

"""An exported service can read the sample of an event."""

from datetime import time, timedelta
from decimal import Decimal

from chassis.messaging import Event
from quicksand.dev.scaffold import documents
from quicksand.topology import asyncapi


class Priced(Event, type="room.priced.v1"):
    price: Decimal
    check_in: time
    stay: timedelta


def test_a_field_that_is_sent_as_a_string_gets_a_sample_of_its_type():
    [schema] = asyncapi.schemas(Priced).values()
    assert Priced(subject=documents.ID, **documents._sample_value(schema, {})).price == 1

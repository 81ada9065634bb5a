"""The AsyncAPI document says of every event who sends it, who receives it, and what is in it."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

import jsonschema_rs
import pytest
from pydantic import BaseModel, Field

from chassis.messaging.events import Contract, Envelope, Event
from chassis.messaging.payloads import dump
from chassis.messaging.publishing.message import Message, Stored
from quicksand.topology.asyncapi import build, schemas
from quicksand.topology.contracts import _consumer_errors, load


@pytest.fixture(scope="module")
def document() -> dict[str, Any]:
    return build(load(), partitions=4)


def references(node: object) -> Iterator[str]:
    if isinstance(node, dict):
        if isinstance(node.get("$ref"), str):
            yield node["$ref"]
        for inner in node.values():
            yield from references(inner)
    elif isinstance(node, list):
        for inner in node:
            yield from references(inner)


def test_every_reference_leads_somewhere(document: dict[str, Any]) -> None:
    found = list(references(document))
    assert found
    for reference in found:
        node = document
        for step in reference.removeprefix("#/").split("/"):
            node = node[step]


def test_every_event_is_sent_by_its_publisher_and_received_by_its_subscribers(document: dict[str, Any]) -> None:
    operations = {(name, operation["action"]) for name, operation in document["operations"].items()}
    assert operations == {
        *(
            (f"{contract.service}.publishes.{event.type}", "send")
            for contract in load()
            for event in contract.publishes
        ),
        *(
            (f"{contract.service}.consumes.{event.type}", "receive")
            for contract in load()
            for events in contract.consumes.values()
            for event in events
        ),
    }


def test_a_channel_has_an_address_per_partition_in_its_publishers_vhost(document: dict[str, Any]) -> None:
    channel = document["channels"]["payment.captured.v1"]
    assert channel["address"] == "p{partition}.payment.captured.v1"
    assert channel["parameters"]["partition"]["enum"] == ["00", "01", "02", "03"]
    assert channel["servers"] == [{"$ref": "#/servers/payments"}]
    assert document["servers"]["payments"]["pathname"] == "/payments"
    assert channel["bindings"]["amqp"]["exchange"]["vhost"] == "payments"


def test_a_message_is_the_envelope_around_the_publishers_data(document: dict[str, Any]) -> None:
    payload = document["components"]["messages"]["payment.declined.v1"]["payload"]["allOf"]
    assert payload[0] == {"$ref": "#/components/schemas/envelope"}
    assert payload[1]["properties"]["type"] == {"const": "payment.declined.v1"}
    assert payload[1]["properties"]["source"] == {"const": "payment"}
    data = document["components"]["schemas"]["payment.declined.v1.data"]
    assert (set(data["properties"]), data["required"]) == ({"reason", "reference"}, ["reason"])


@pytest.mark.parametrize("count", [1, 3])
def test_what_the_relay_sends_is_exactly_one_of_its_channels_messages(document, count):
    type_, now = "payment.declined.v1", datetime.now(UTC)
    row = Stored(uuid4(), 0, type_, uuid4(), 1, '{"reason": "declined"}', uuid4(), None, None, now, None, 0)
    sent = Message("payment", [row] * count)
    messages = [document["components"]["messages"][type_], document["channels"][type_]["messages"]["batch"]]
    accepting = [
        message["contentType"]
        for message in messages
        if jsonschema_rs.is_valid(message["payload"] | {"components": document["components"]}, json.loads(sent.body))
    ]
    assert accepting == [sent.properties.content_type]


def test_the_envelope_requires_what_is_always_on_the_wire(document: dict[str, Any]) -> None:
    required = set(document["components"]["schemas"]["envelope"]["required"])
    assert required == set(Envelope.model_fields) - {"causationid", "traceparent", "resent"}


def test_what_a_subscriber_reads_is_in_the_data(document: dict[str, Any]) -> None:
    reading = [operation for operation in document["operations"].values() if operation["action"] == "receive"]
    for operation in reading:
        type_ = operation["channel"]["$ref"].rpartition("/")[2]
        assert set(operation["x-reads"]) <= set(document["components"]["schemas"][f"{type_}.data"]["properties"])


def test_schemas_and_contracts_have_the_keys_that_are_sent() -> None:
    class Door(BaseModel, serialize_by_alias=True):
        pin_code: str = Field("", alias="pinCode")

    class Sent(Event, type="parcel.sent.v1"):
        front_door: Door = Field(Door(), alias="frontDoor")
        note: str = Field("", exclude=True)

    class Copy(Event, type="parcel.sent.v1"):
        door: Door = Field(alias="front_door")
        note: str

    assert json.loads(dump(Sent(subject=uuid4()))) == {"front_door": {"pinCode": ""}}
    assert [[*each["properties"]] for each in schemas(Sent).values()] == [["front_door"], ["pinCode"]]
    [mistake] = _consumer_errors(
        Contract("courier", "couriers", (), {}), "parcels", Copy, {("parcels", Sent.type): Sent}
    )
    assert "requires note, which" in mistake

"""Builds the AsyncAPI 3.0 document of all events: channels, publishers, consumers, and the fields that are read."""

from collections.abc import Sequence
from typing import Any

from chassis.messaging.broker import EXCHANGE
from chassis.messaging.events import Contract, Envelope, Event
from chassis.messaging.payloads import read_keys, written_keys
from chassis.messaging.publishing.message import ONE, SEVERAL
from chassis.messaging.schemas import AsSent
from quicksand.topology.contracts import Undescribed, publishers

SCHEMAS = "#/components/schemas"
BATCH = "batch"  # the key of a channel's second message type, a list of events


def build(contracts: Sequence[Contract], partitions: int) -> dict[str, Any]:
    components: dict[str, Any] = {"messages": {}, "schemas": {"envelope": envelope()}}
    channels: dict[str, Any] = {}
    for contract in contracts:
        for event in contract.publishes:
            channels[event.type] = channel(contract, event, partitions)
            components["messages"][event.type] = message(contract, event)
            components["schemas"] |= schemas(event)
    return {
        "asyncapi": "3.0.0",
        "info": {
            "title": "Quicksand events",
            "version": "1.0.0",
            "description": "Generated from the services' events.py. Within a type, changes are additive. A message has"
            f" one event, or a list of several of the same type ({SEVERAL}).",
        },
        "defaultContentType": ONE,
        "servers": {contract.vhost: server(contract) for contract in contracts},
        "channels": channels,
        "operations": operations(contracts),
        "components": components,
    }


def envelope() -> dict[str, Any]:
    """Return the envelope's schema as sent. Fields that default to `None` are optional, and all others are required."""
    schema = Envelope.model_json_schema()
    schema["required"] = [name for name, field in Envelope.model_fields.items() if field.default is not None]
    return schema


def schemas(event: type[Event]) -> dict[str, Any]:
    """Return the schema of an event's data as it is sent, and the schemas of the nested models."""
    name = f"{event.type}.data"
    schema = event.model_json_schema(
        mode="serialization", schema_generator=AsSent, ref_template=f"{SCHEMAS}/{name}.{{model}}"
    )
    nested = schema.pop("$defs", {})
    return {name: schema} | {f"{name}.{inner}": definition for inner, definition in nested.items()}


def server(contract: Contract) -> dict[str, Any]:
    """Describe a vhost as an AsyncAPI server, because each vhost needs its own connection and permissions."""
    return {
        "host": "rabbitmq:5672",
        "protocol": "amqp",
        "protocolVersion": "0.9.1",
        "pathname": f"/{contract.vhost}",
        "description": f"The vhost in which {contract.service} publishes.",
    }


def channel(contract: Contract, event: type[Event], partitions: int) -> dict[str, Any]:
    """Describe an event's channel, which has one routing key per partition."""
    return {
        "address": f"p{{partition}}.{event.type}",
        "servers": [{"$ref": f"#/servers/{contract.vhost}"}],
        "messages": {event.type: {"$ref": f"#/components/messages/{event.type}"}, BATCH: batch(event)},
        "parameters": {
            "partition": {
                "description": "Chosen when the subject was created; all events of a subject are in one partition.",
                "enum": [f"{partition:02d}" for partition in range(partitions)],
            }
        },
        "bindings": {
            "amqp": {
                "is": "routingKey",
                "exchange": {
                    "name": EXCHANGE,
                    "type": "topic",
                    "durable": True,
                    "autoDelete": False,
                    "vhost": contract.vhost,
                },
                "bindingVersion": "0.3.0",
            }
        },
    }


def message(contract: Contract, event: type[Event]) -> dict[str, Any]:
    """Describe an event's message: the envelope, narrowed to this type, source and data."""
    return {
        "name": event.type,
        "summary": (event.__doc__ or "").strip(),
        "contentType": ONE,
        "correlationId": {"location": "$message.payload#/correlationid"},
        "payload": {
            "allOf": [
                {"$ref": f"{SCHEMAS}/envelope"},
                {
                    "type": "object",
                    "properties": {
                        "type": {"const": event.type},
                        "source": {"const": contract.service},
                        "data": {"$ref": f"{SCHEMAS}/{event.type}.data"},
                    },
                },
            ]
        },
    }


def batch(event: type[Event]) -> dict[str, Any]:
    """Describe the message that carries several events of this type."""
    return {
        "name": f"{event.type}.{BATCH}",
        "summary": "Several events of this type and one partition, in order. Every consumer must accept it.",
        "contentType": SEVERAL,
        "payload": {"type": "array", "minItems": 1, "items": {"$ref": f"#/components/messages/{event.type}/payload"}},
    }


def operations(contracts: Sequence[Contract]) -> dict[str, Any]:
    """Describe each service's send and receive operations. `x-reads` lists the fields that a consumer reads."""
    published = publishers(contracts)
    consumed = {type_ for contract in contracts for type_ in contract.homes}
    found: dict[str, Any] = {}
    for contract in contracts:
        for event in contract.publishes:
            lenient = event.type not in consumed or issubclass(event, Undescribed)
            found[f"{contract.service}.publishes.{event.type}"] = operation(contract, event, "send") | {
                "bindings": {"amqp": {"deliveryMode": 2, "mandatory": not lenient, "bindingVersion": "0.3.0"}}
            }
        for vhost, events in contract.consumes.items():
            for event in events:
                known = written_keys(published[vhost, event.type])
                reads = [key for each in event.model_fields.items() for key in read_keys(*each) if key in known]
                found[f"{contract.service}.consumes.{event.type}"] = operation(contract, event, "receive") | {
                    "x-reads": reads
                }
    return found


def operation(contract: Contract, event: type[Event], action: str) -> dict[str, Any]:
    return {
        "action": action,
        "channel": {"$ref": f"#/channels/{event.type}"},
        "summary": (event.__doc__ or "").strip(),
        "tags": [{"name": contract.service}],
        "messages": [{"$ref": f"#/channels/{event.type}/messages/{name}"} for name in (event.type, BATCH)],
    }

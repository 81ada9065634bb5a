"""`docker compose run --rm tools COMMAND`: create a token or publish a sample event, in development."""

import argparse
import asyncio
import importlib
import json
import os
import secrets
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from uuid import UUID

import aio_pika
import jwt

from chassis.data.ids import uuid7
from chassis.messaging import Envelope
from quicksand.topology.environment import secret
from quicksand.topology.management import Management, ManagementError

SAMPLES = Path(__file__).with_name("samples")
SIGNING_KEY = Path("/run/secrets/signing_key.json")
BROKER = "rabbitmq"
TOKEN_SECONDS = 3600


def main() -> None:
    parser = argparse.ArgumentParser(prog="docker compose run --rm tools", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    signing = commands.add_parser("token", help="print a bearer token, valid for an hour")
    signing.add_argument("subject", help="whose it is")
    signing.add_argument("--scope", default="", help="admin, for an administrator")
    publishing = commands.add_parser("publish", help="publish an event of samples/, and print its subject")
    publishing.add_argument("type", choices=sorted(file.stem for file in SAMPLES.glob("*.json")))
    publishing.add_argument("--subject", type=UUID, help="the id of what it is about (a new one)")
    arguments = parser.parse_args()
    if os.environ.get("ENVIRONMENT") == "production":
        sys.exit("these tools are for development, and ENVIRONMENT=production")
    if arguments.command == "token":
        print(token(arguments.subject, arguments.scope))
        return
    event = sample(arguments.type, arguments.subject or uuid7())
    try:
        asyncio.run(publish(event))
    except ManagementError as error:
        sys.exit(f"the broker cannot be used: {error}; start it with docker compose up --wait")
    print(event.subject)


def token(subject: str, scope: str) -> str:
    key = json.loads(SIGNING_KEY.read_bytes())
    claims = {"sub": subject, "scope": scope, "aud": "quicksand", "exp": int(time.time()) + TOKEN_SECONDS}
    return jwt.encode(claims, jwt.PyJWK(key, "ES256"), "ES256", headers={"kid": key["kid"]})


def sample(type_: str, subject: UUID) -> Envelope:
    """Load a sample event and give it a new id, because the service would drop a known one as a duplicate."""
    new = {"id": uuid7(), "subject": subject, "time": datetime.now(UTC), "correlationid": uuid7()}
    return Envelope.parse(json.loads((SAMPLES / f"{type_}.json").read_bytes()) | new)


async def publish(event: Envelope) -> None:
    """Publish as the broker user named in the event's `source`. The service rejects the event from any other user."""
    vhost = importlib.import_module(f"{os.environ['SERVICE']}.events").CONTRACT.homes[event.type]
    message = aio_pika.Message(
        event.model_dump_json(exclude_none=True).encode(),
        content_type="application/cloudevents+json",
        delivery_mode=aio_pika.DeliveryMode.PERSISTENT,
        message_id=str(event.id),
        type=event.type,
        user_id=event.source,
    )
    with broker_user(event.source, vhost) as password:
        connection = await aio_pika.connect(host=BROKER, login=event.source, password=password, virtualhost=vhost)
        async with connection:
            channel = await connection.channel(on_return_raises=True)
            exchange = await channel.get_exchange("events", ensure=False)
            await exchange.publish(message, event.routing_key)


@contextmanager
def broker_user(name: str, vhost: str) -> Iterator[str]:
    """Create a temporary broker user who may publish in the vhost, and yield its password."""
    broker, password = Management(f"http://{BROKER}:15672", "topology", secret("topology")), secrets.token_urlsafe()
    if name in {user["name"] for user in broker.get("users")}:
        sys.exit(f"the broker has a user {name} of its own: let that one publish the event")
    broker.put("users", name, body={"password": password, "tags": ""})
    try:
        broker.put("permissions", vhost, name, body={"configure": "^$", "write": "^events$", "read": "^$"})
        yield password
    finally:
        broker.delete("users", name)


if __name__ == "__main__":
    main()

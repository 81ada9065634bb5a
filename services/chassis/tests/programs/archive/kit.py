"""Runs a program's parts in a real `Service`, without those that need a broker."""

import asyncio
import json
import os
import signal
import socket
import tempfile
from pathlib import Path
from uuid import uuid4

import aiohttp
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm
from sqlalchemy import text
from sqlalchemy.orm import Mapped

from chassis.data import Aggregate, Database
from chassis.effects import Effect, Effects, EffectSettings, Performer, effect_guard, request
from chassis.http.keys import TokenSettings
from chassis.messaging import BrokerSettings, Consumer, Consumers, Contract
from chassis.runtime import Part
from chassis.service import Service, ServiceSettings
from chassis.testing.databases import create, settings_at

ADDRESS = os.environ["TEST_DATABASE_URL"]
NEEDS_BROKER = {"Publishing", "Consumers"}
PATIENCE_SECONDS = 45


class Document(Aggregate):
    __tablename__ = "documents"
    body: Mapped[str | None]


class Render(Effect, kind="render"):
    pass


class Renderer(Performer[Render, str]):
    effect = Render

    async def apply_outcome(self, attempt, outcome, changes):
        (await changes.locked(Document, attempt.aggregate_id)).body = outcome


def effects(kind):
    settings = EffectSettings(timeout_seconds=8, lease_seconds=20)
    return Effects(settings, kind(effect_guard("renderer", settings)))


async def rendered(database):
    """Request an effect, and return its outcome."""
    async with database.transaction("program") as transaction:
        request(transaction, document := transaction.create(Document(id=uuid4(), partition=0)), Render())
    async with asyncio.timeout(PATIENCE_SECONDS):
        while True:
            [[body]] = await database.fetch(text("SELECT body FROM documents WHERE id = :id"), {"id": document.id})
            if body:
                return body
            await asyncio.sleep(0.05)


class Scenario(Part):
    def __init__(self, play, port):
        self._play, self._port = play, port

    def join(self, shared):
        self._database = shared.get(Database)

    async def run(self):
        await asyncio.sleep(0)  # the server has bound its port
        async with aiohttp.ClientSession(f"http://127.0.0.1:{self._port}", middlewares=[_once_listening]) as client:
            await self._play(self._database, client)
        print("the program is right", flush=True)
        os.kill(os.getpid(), signal.SIGKILL)  # a graceful stop waits three seconds for an edge


async def _once_listening(request, send):
    async with asyncio.timeout(PATIENCE_SECONDS):
        while True:
            try:
                return await send(request)
            except aiohttp.ClientConnectorError:
                await asyncio.sleep(0.05)


async def _migrate():
    await (await create(ADDRESS, "archive")).close()


def migrate():
    asyncio.run(_migrate())


def serve(play, *parts):
    """Run the service until `await play(database, client)` has returned. Its exception ends the process."""
    key = ECAlgorithm.to_jwk(ec.generate_private_key(ec.SECP256R1()).public_key(), as_dict=True)
    keys = Path(tempfile.gettempdir(), "keys.json")
    keys.write_text(json.dumps({"keys": [key | {"kid": "key"}]}))
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    settings = ServiceSettings.model_construct(
        http_port=port,
        internal_port=0,
        database=settings_at(ADDRESS, "test_archive"),
        broker=BrokerSettings(host="127.0.0.1", user="archive", password=""),
        token=TokenSettings(keys_file=keys),
    )
    consumer = Consumer(Contract("archive", "archive", (), {}), Document)
    service = Service(settings, consumer.contract, Consumers(consumer), Scenario(play, port), *parts)
    service.parts = [part for part in service.parts if type(part).__name__ not in NEEDS_BROKER]
    service.run()

"""A service with a bug in a route, a handler, a timer and an effect. It meets all but the first repeatedly, and exits.

Its arguments: the address and name of its database, code for the top of its `app.py`, and the data that it works on.
"""

import asyncio
import sys
from datetime import timedelta

from chassis_calls import Ask, Call
from chassis_kit import Noted, Thing, contract_of, envelope, eventually, make
from fastapi import APIRouter
from opentelemetry import trace
from pydantic import BaseModel
from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.effects import Effects, EffectSettings, RetryableError, request
from chassis.http import Http, ServiceRoute
from chassis.messaging import BrokerSettings, Consumer, Consumers
from chassis.messaging.consuming.processing import Processor
from chassis.runtime import Part, Stage
from chassis.runtime.health import Health
from chassis.service import Service, ServiceSettings
from chassis.telemetry import get_logger, tracing
from chassis.testing.databases import settings_at
from chassis.testing.routes import _bearer, exchange
from chassis.timers import Timer, Timers, schedule

address, name, setup, traceparent, email, token = sys.argv[1:]
exec(setup)  # noqa: S102  the test's own code

TIMES = 3
tracer = trace.get_tracer("own")
router = APIRouter(route_class=ServiceRoute)
consumer = Consumer(contract_of("alone"), Thing)
timers = Timers(Thing, timeout_seconds=60)


class Card(BaseModel):
    number: int


class Ring(Timer, kind="ring"):
    pass


@router.get("/things")
async def route(card: str) -> None:
    with tracer.start_as_current_span("in the route"):
        raise KeyError(card)


@consumer.on(Noted)
async def handler(event: Noted, transaction: Transaction) -> None:
    with tracer.start_as_current_span("in the handler"):
        await transaction.execute(text("SELECT CAST(CAST(:word AS text) AS integer)"), {"word": event.word})


@timers.on(Ring)
async def timer(*_: object) -> None:
    with tracer.start_as_current_span("in the timer"):
        Card.model_validate({"number": token})


class Caller(Call):
    async def perform(self, effect, attempt):
        self.performed.append(attempt)
        if expected := self.answers and self.answers.pop():
            raise expected
        with tracer.start_as_current_span("in the effect"):
            raise ValueError(f"cannot charge {token} of {email[:3].title()}, {len(email)} {email}")


class Scenario(Part):
    """Stands in for the broker and the clients."""

    stage = Stage.TRAFFIC

    async def open(self) -> None:
        database = service.shared.get(Database)
        async with http.application() as api:
            headers = {"traceparent": traceparent, "from": email, **authorization}
            response = await exchange(api, "GET", f"/things?card={token}", headers, b"")
            assert response[0]["status"] == 500
        events = [envelope(word=token, traceparent=traceparent) for _ in range(TIMES)]
        await Processor(consumer, database).process(events)
        caller.answers = [RetryableError("later"), ConnectionResetError(), TimeoutError()]
        with tracing.resumed(traceparent):
            async with database.transaction("test") as transaction:
                for _ in range(TIMES):
                    schedule(transaction, thing := make(transaction), Ring(), after=timedelta(0))
                    request(transaction, thing, Ask())
        await timers.firing.step(database)
        running = asyncio.create_task(effects.run())
        await eventually(lambda: asyncio.sleep(0, len(caller.performed) >= 2 * TIMES))
        await effects.stop()
        await running
        get_logger().info("done", batches=database.groups_commands)
        await database.close()
        service._on_signal()


with _bearer(email, "") as (tokens, authorization):
    settings = ServiceSettings.model_construct(
        http_port=0,
        internal_port=0,
        database=settings_at(address, name),
        broker=BrokerSettings(host="127.0.0.1", user="maker", password=""),
        token=tokens,
    )
    http, effects = Http(router), Effects(EffectSettings(), caller := Caller(timeout_seconds=60))
    service = Service(settings, consumer.contract, http, Consumers(consumer), timers, effects)
    service.parts = [service.shared.get(Health), Scenario()]
    service.run()

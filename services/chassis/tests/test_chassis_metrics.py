"""Metrics begin at 0, stay closed sets whatever strangers send, and tell how long a step took."""

import importlib
import subprocess
import sys
import time
from datetime import UTC, datetime
from uuid import uuid4

import pytest
from chassis_kit import SettingsOf, Thing, in_memory, joined
from fastapi import APIRouter
from prometheus_client import REGISTRY
from prometheus_client.metrics import MetricWrapperBase

from chassis.cache.cache import CachedRows
from chassis.cache.part import Cache
from chassis.cache.redis import Redis
from chassis.data import Query
from chassis.data.database import Database
from chassis.data.ids import age_of, uuid7
from chassis.http import anonymous
from chassis.http import metrics as http
from chassis.http.part import Http
from chassis.messaging import metrics, saga
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.events import Contract, Event
from chassis.messaging.part import Consumers, Publishing
from chassis.messaging.publishing.outbox import Emission, emitted
from chassis.telemetry.metrics import OTHER


class Sown(Event, type="field.sown.v1"):
    """Something was sown."""


class Reaped(Event, type="field.reaped.v1"):
    """Something was reaped."""


CONTRACT = Contract("farm", "farms", publishes=(Sown,), consumes={"fields": (Reaped,)}, owners={"fields": "field"})


async def nothing(*_: object) -> None:
    """A handler, and what loads a row."""


async def no_keys(_: Query) -> list[str]:
    """There is no row."""
    return []


def test_every_label_set_begins_at_zero(settings: SettingsOf, database: Database) -> None:
    router = APIRouter()
    router.add_api_route("/fields/{id}", anonymous(lambda: None), methods=["POST"], status_code=201)
    consumer = Consumer(CONTRACT, Thing)
    consumer.on(Reaped)(nothing)
    rows = CachedRows("field", nothing, no_keys)
    redis = Redis(settings().redis)
    joined(
        settings(),
        database,
        Http(router),
        Publishing(),
        Consumers(consumer),
        Cache(redis, rows),
        contract=CONTRACT,
    )
    expected = [
        ("messages_published_total", {"vhost": "farms", "type": Sown.type, "partition": "1", "result": "returned"}),
        ("messages_processed_total", {"vhost": "fields", "type": Reaped.type, "partition": "0", "result": "retry"}),
        ("message_age_seconds_count", {"vhost": "fields", "type": Reaped.type}),
        ("http_server_request_duration_seconds_count", {"route": "/fields/{id}", "method": "POST", "status": "201"}),
        ("http_server_request_duration_seconds_count", {"route": "/fields/{id}", "method": "POST", "status": "503"}),
        ("cache_requests_total", {"cache": "field", "result": "hit"}),
        ("saga_step_duration_seconds_count", {"step": Sown.type}),
    ]
    for name, labels in expected:
        assert REGISTRY.get_sample_value(name, labels) == 0, name


EXPORTED = """
from prometheus_client import generate_latest
from chassis.http import Http
from chassis.messaging import Consumers
from chassis.service import Service
print(generate_latest().decode())
"""


def test_a_service_exports_no_metrics_of_parts_that_it_does_not_have() -> None:
    exported = subprocess.run([sys.executable, "-c", EXPORTED], capture_output=True, text=True, check=True).stdout
    assert "outbox_pending_events" in exported
    for package in ("cache", "effects", "overload", "reads"):
        for metric in vars(importlib.import_module(f"chassis.{package}.metrics")).values():
            if isinstance(metric, MetricWrapperBase):
                (family,) = metric.describe()
                assert family.name not in exported


def test_what_a_stranger_parks_is_counted_as_other() -> None:
    for known in (("field", Reaped.type), (OTHER, OTHER)):
        metrics.declare_parked(*known)
    before = parked(OTHER, OTHER)
    metrics.parked("field", Reaped.type)
    metrics.parked(f"nobody-{uuid4()}", "made.up.v1")
    assert parked("field", Reaped.type) == 1
    assert parked(OTHER, OTHER) == before + 1


def parked(source: str, type_: str) -> float:
    """What was counted."""
    return REGISTRY.get_sample_value("messages_parked_total", {"source": source, "type": type_}) or 0


def test_a_made_up_method_is_counted_as_other() -> None:
    assert http.method("POST") == "POST"
    assert http.method("BREW") == OTHER


async def test_a_step_lasts_from_its_cause_to_the_commit_that_ends_it() -> None:
    cause = uuid7()
    changes = in_memory()
    emitted(changes).append(
        Emission(uuid7(), 0, Sown.type, uuid7(), 1, "{}", uuid7(), cause, caused_at=datetime.now(UTC))
    )
    emitted(changes).append(Emission(uuid7(), 0, Sown.type, uuid7(), 1, "{}", uuid7(), None))
    before = steps()
    saga.count_steps(changes)
    assert steps() == before + 1, "what a person or a clock has caused is no step"


def steps() -> float:
    """How many steps were measured."""
    return REGISTRY.get_sample_value("saga_step_duration_seconds_count", {"step": Sown.type}) or 0


def test_an_id_tells_its_age() -> None:
    id_ = uuid7()
    assert age_of(id_) == pytest.approx(time.time() - (id_.int >> 80) / 1000, abs=0.1)

"""Grows the starter project by a chain of services, which a confirmed booking passes one after the other.

Each has 18 operations, 7 event types, a panel and an SLO. It also subscribes to the service three places before it.
"""

from pathlib import Path

from launcher import write
from quicksand.base.port_offsets import PORT_OFFSETS

NAMES = (
    *("booking", "slot", "pricing", "fraud", "invoice", "tax", "ledger", "loyalty", "voucher", "housekeeping"),
    *("catering", "parking", "laundry", "keycard", "concierge", "shuttle", "spa", "minibar", "review", "survey"),
    *("newsletter", "partner", "commission", "payout", "forecast", "staffing", "repair", "energy", "audit", "report"),
    *("insurance", "luggage"),
)
RESOURCES = ("rule", "note", "plan", "rate")
FACTS = ("done", "revoked", "changed", "delayed", "resumed", "reviewed", "archived")

EVENT = '''
class {cls}(Event, type="{type}.v1"):
    """A step of the saga."""

    customer: str

'''
EVENTS = """\
from chassis.messaging import Contract, Event

{classes}
OWN = ({own})
CONTRACT = Contract("{name}", "{name}s", OWN, {{{consumes}}}, without_subscribers=OWN, owners={owners})
"""
MODELS = """\
from sqlalchemy.orm import Mapped

from chassis.data import Aggregate


class {Name}(Aggregate):
    __tablename__ = "{name}s"

    customer: Mapped[str]
"""
MIGRATION = """\
import sqlalchemy as sa
from alembic import op

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    op.create_table(
        "{name}s",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("partition", sa.SmallInteger, nullable=False),
        sa.Column("version", sa.Integer, nullable=False),
        sa.Column("customer", sa.Text, nullable=False),
    )
"""
HANDLERS = """\
from chassis.data import Changes
from chassis.messaging import Consumer, emit
from {name}.events import CONTRACT, Done, Previous, Related
from {name}.models import {Name}

consumer = Consumer(CONTRACT, {Name}, timeout_seconds=5)


@consumer.on(Previous)
async def take_step(event: Previous, changes: Changes) -> None:
    step = {Name}(id=event.subject, partition=changes.cause.partition, customer=event.customer)
    changes.create(step)
    emit(changes, step, Done.of(step))


@consumer.on(Related)
async def ignore(event: Related, changes: Changes) -> None:
    pass
"""
API = """\
from datetime import datetime
from typing import Literal
from uuid import UUID

from fastapi import APIRouter
from pydantic import BaseModel, Field

from chassis.http import CallerId, CurrentQuery, CurrentTransaction, ProblemError, ServiceRoute, idempotent
from {name}.models import {Name}

router = APIRouter(prefix="/{name}s", route_class=ServiceRoute)


class Step(BaseModel):  # each service has another model of this name
    service: Literal["{name}"] = "{name}"
    customer: str


@router.get("/steps/{{key}}")
async def read_step(key: UUID, caller: CallerId, query: CurrentQuery) -> Step:
    if (step := await query.get({Name}, key)) is None:
        raise ProblemError(404, "the saga has not arrived")
    return Step(customer=step.customer)


@router.get("/steps")
async def list_steps(caller: CallerId, query: CurrentQuery) -> list[Step]: ...
"""
RESOURCE = '''

class New{Model}(BaseModel):
    """What a client sends to create or replace a {resource} of the {name} service."""

    title: str = Field(max_length=200, description="shown in the list of {resource}s")
    amount_cents: int = Field(ge=0, description="without tax")
    valid_until: datetime | None = None


class {Model}(New{Model}):
    id: UUID


@router.post("/{resource}s")
@idempotent
async def create_{resource}(caller: CallerId, body: New{Model}, transaction: CurrentTransaction) -> {Model}: ...
@router.get("/{resource}s")
async def list_{resource}s(caller: CallerId, query: CurrentQuery, limit: int = 20) -> list[{Model}]: ...
@router.get("/{resource}s/{{key}}")
async def read_{resource}(caller: CallerId, key: UUID, query: CurrentQuery) -> {Model}: ...
@router.put("/{resource}s/{{key}}")
async def put_{resource}(caller: CallerId, key: UUID, body: New{Model}, transaction: CurrentTransaction) -> {Model}: ...
'''
PANELS = """\
- title: Events of {name}
  normal: Follows the bookings.
  unit: suffix:/s
  queries: sum by (service) (rate(messages_processed_total{{service="{name}"}}[$__rate_interval]))
"""
SLOS = """\
- name: {name}-latency
  words: {name} responds within 300 ms
  target: 0.99
  seconds: 0.3
  histogram: http_server_request_duration_seconds
  labels: {{job: services, service: {name}}}
"""
AS_IN_SLOT = (
    *("service.toml", "pyproject.toml", "slot/migrations/__init__.py"),
    *(f"slot/{module}.py" for module in ("__init__", "__main__", "app", "settings")),
)


def grow(project: Path, services: int) -> None:
    """Write services until the project has this many. It does not run `generate`."""
    for place, name in enumerate(NAMES[:services]):
        if not (directory := project / "services" / name).exists():
            for path, text in _files(project / "services" / "slot", place).items():
                write(directory / path, text.encode())


def _files(slot: Path, place: int) -> dict[str, str]:
    name = NAMES[place]
    words = {"name": name, "Name": name.title()}
    files = {path.replace("slot", name): (slot / path).read_text().replace("slot", name) for path in AS_IN_SLOT}
    resources = (RESOURCE.format(name=name, resource=each, Model=name.title() + each.title()) for each in RESOURCES)
    return files | {
        "service.toml": files["service.toml"].replace("port_offset = 30", f"port_offset = {PORT_OFFSETS[place]}"),
        "panels.yml": PANELS.format(**words),
        "slos.yml": SLOS.format(**words),
        f"{name}/api.py": API.format(**words) + "".join(resources),
        f"{name}/events.py": _events(place),
        f"{name}/handlers.py": HANDLERS.format(**words),
        f"{name}/migrations/0001_first.py": MIGRATION.format(**words),
        f"{name}/models.py": MODELS.format(**words),
    }


def _events(place: int) -> str:
    name = NAMES[place]
    own = {fact.title(): f"{name}.{fact}" for fact in FACTS}
    consumed = {
        "Previous": f"{NAMES[place - 1]}.done" if place > 2 else "booking.confirmed",
        "Related": f"{NAMES[place - 3]}.done" if place > 4 else "booking.cancelled",
    }
    publishers: dict[str, str] = {}
    for cls, type_ in consumed.items():
        publisher = type_.partition(".")[0]
        publishers[publisher] = f"{publishers.get(publisher, '')}{cls},"
    return EVENTS.format(
        name=name,
        classes="".join(EVENT.format(cls=cls, type=type_) for cls, type_ in (own | consumed).items()),
        own=", ".join(own),
        consumes=", ".join(f'"{publisher}s": ({classes})' for publisher, classes in publishers.items()),
        owners={f"{publisher}s": publisher for publisher in publishers},
    )

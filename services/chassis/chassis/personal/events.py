"""The two events with which a user's personal data is erased across services.

An erasure runs in *rounds*. In each round, the coordinating service emits a request about a *batch* of the user's
sagas, and each participating service replies with a report. A saga's *subject* is the id of its aggregate.
"""

from datetime import datetime
from functools import cache
from typing import Any
from uuid import UUID

from pydantic import BaseModel, Field, create_model

from chassis.messaging import Event


class ErasureRequested(Event, type="erasure.requested.v1"):
    """Asks each participant to report on some of a user's personal data, and perhaps to erase it."""

    round: int
    user: str
    subjects: list[UUID] = Field(description="a batch of the user's sagas")
    after: UUID = Field(description="the next batch begins after this subject")
    last: bool = Field(description="whether this batch is the user's data that belongs to no saga")
    fields: dict[str, Any] = Field(description="the replacement of each personal field, by its name")
    erase: bool = Field(description="whether to erase, unless the service has unfinished work")
    before: datetime = Field(description="responses that were stored later are left alone")
    since: UUID = Field(description="the least id of the events to report")


class Report(BaseModel):
    """The state of a batch in one service, before it has erased anything in this round."""

    found: int = Field(default=0, description="rows that have personal data")
    unfinished: list[str] = Field(default=[], description="what the erasure must wait for")
    sent: dict[UUID, str] = Field(default={}, description="the type of each emitted event")
    sent_at: dict[UUID, datetime] = Field(default={}, description="the time of each emitted event")
    received: dict[UUID, str] = Field(default={}, description="the source of each handled event")
    related: list[UUID] = Field(default=[], description="its aggregates that belong to the batch, and are not in it")
    upcoming: list[UUID] = Field(default=[], description="the first of the user's subjects for the next batch")
    consumes: list[str] = []
    joined: UUID = Field(default=UUID(int=0), description="events with a lower id are older than the service")
    fields: dict[str, Any] = Field(default={}, description="the personal fields that it knows")


class ErasureReported(Event, type=""):
    round: int
    report: Report


@cache
def erasure_report(service: str) -> type[ErasureReported]:
    """The event `<service>.erasure_reported.v1`. The named service publishes it for the coordinator."""
    return create_model(
        f"{service.title().replace('_', '')}ErasureReported",
        __base__=ErasureReported,
        __doc__=f"What {service} has found in one round of an erasure.",
        __cls_kwargs__={"type": f"{service}.erasure_reported.v1"},
    )

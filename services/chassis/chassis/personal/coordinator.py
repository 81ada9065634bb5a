"""Erases a user's personal data in all services, as an orchestrated saga without compensation.

The user's sagas are processed in batches, each saga identified by its *subject* (the aggregate's id). In each *round*
the coordinator emits a request about one batch, and every participating service replies with a report. Once a round
shows that the batch's sagas have ended, the next round erases. The batch is done after a round in which the sagas have
ended and no service has found personal data. So if an event in flight delivers personal data after an erasing round,
the next round finds that data.
"""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from functools import partial
from itertools import islice
from typing import Any
from uuid import UUID

from pydantic import BaseModel
from sqlalchemy import ColumnElement, func, select, text
from sqlalchemy.orm import QueryableAttribute

from chassis.data import Database, Transaction
from chassis.data.ids import first_id, uuid7
from chassis.messaging import Consumer, emit
from chassis.messaging.parked.parking import described
from chassis.personal import activity, deletions, metrics
from chassis.personal import subjects as sagas
from chassis.personal.events import ErasureReported, ErasureRequested, Report
from chassis.personal.inventory import Columns, Inventory
from chassis.personal.owners import Owners
from chassis.personal.participant import run_round
from chassis.personal.table import StoredErasure
from chassis.restores import CarriedOver
from chassis.runtime import Loop, Looping, Shared, Stage
from chassis.schema.tables import OUTBOX_RETENTION_DAYS
from chassis.telemetry import get_logger, log_failure
from chassis.telemetry.transient import is_transient

POLL_SECONDS = 1.0
PAUSE_SHARE = 0.2  # the pause between rounds, as a share of the time that the batch has taken so far
MIN_PAUSE, MAX_PAUSE = timedelta(seconds=0.5), timedelta(hours=1)
WINDOW = timedelta(days=OUTBOX_RETENTION_DAYS - 1)  # every outbox and inbox is complete this far back
MAX_REASONS = 10

# Selects only a few erasures at a time, so that a backlog of erasures does not delay the participants' other events.
NEXT = text("""
    SELECT id, due_at <= now() AS due, now() - min(requested_at) OVER () AS oldest_age
    FROM chassis_erasures WHERE due_at IS NOT NULL ORDER BY due_at, id LIMIT 10
""")


class Batch(BaseModel):
    """The content of the next round's request. `ErasureRequested` describes the fields."""

    before: datetime  # when the batch began
    fields: dict[str, Any]
    subjects: list[UUID] = []  # empty in the first batch, whose reports name the subjects of the next batch
    after: UUID = UUID(int=0)
    last: bool = False
    erase: bool = False
    found: bool | None = None  # whether any batch has found data; `None` in erasures begun by version 1.2


class ErasureCoordinator(Looping):
    """Erases users in this service and in each service whose `erasure_report` it consumes. One per project.

    Assign the coordinator to a variable in `handlers.py`, and pass it to `Service`. `users` lists the columns that hold
    a user's id. Each aggregate with the user's id in such a column is one of the user's sagas. In a sidecar, the same
    goes for the rows of a model that names the entity of its events, as in `__entity__ = "loan"`. The arguments are
    those of `ErasureParticipant`.

    Raises `ValueError` if there are participants, and the contract does not publish `ErasureRequested`.
    """

    stage = Stage.SCHEDULE

    def __init__(
        self,
        consumer: Consumer,
        *,
        users: Columns,
        subjects: Columns = (),
        also: Sequence[str] = (),
        keep: Sequence[QueryableAttribute[Any] | str] = (),
        unfinished: Sequence[ColumnElement[bool]] = (),
    ) -> None:
        contract = consumer.contract
        self._service = contract.service
        self.inventory = Inventory(consumer, subjects, users, also, keep, unfinished)
        # An erasure that the restored database knows continues from its restored state.
        self._carried = CarriedOver(StoredErasure, self._begin, replace=False)
        self.participants: list[str] = []
        for events in contract.consumes.values():
            for event in (each for each in events if issubclass(each, ErasureReported)):
                self.participants.append(participant := event.type.partition(".")[0])
                consumer.on(event)(partial(self._collect, participant))
        if self.participants and ErasureRequested not in contract.publishes:
            raise ValueError(f"{self._service} coordinates erasures: add ErasureRequested to CONTRACT.publishes")

    def join(self, shared: Shared) -> None:
        shared.put(self)
        self._database = shared.get(Database)
        self._carried.join(shared)
        self._owners = Owners(self.inventory)
        self.loops = [Loop("erasures", partial(self._run_due, self._database), POLL_SECONDS), *self._owners.loops]

    async def open(self) -> None:
        await deletions.track(self.inventory, self._database)
        await self._owners.open(self._database)
        await self._carried.open()

    async def start(self, transaction: Transaction, user: str, *, requested_by: str) -> UUID:
        """Request a user's erasure in this transaction, and return the erasure's id.

        The erasure covers the sagas that exist now, and survives crashes and restores. It is safe to erase a user
        again, or to erase an unknown user.
        """
        erasure = StoredErasure(id=uuid7(), partition=0, user_id=user, requested_by=requested_by)
        erasure.requested_at = transaction.now
        await self._begin(erasure, transaction)
        get_logger().info("an erasure is requested", subject=erasure.id, user=user)
        return transaction.create(erasure).id

    async def _begin(self, erasure: StoredErasure, transaction: Transaction) -> None:
        """Put a new erasure, or one that a restore has carried over, at its first batch."""
        erasure.last_subject = await sagas.highest(transaction, self.inventory, erasure.user_id)
        erasure.due_at, erasure.completed_at, erasure.waiting_for = transaction.now, None, []
        erasure.reports = dict.fromkeys([self._service, *self.participants])
        erasure.batch = self._first_batch(transaction.now, found=False)

    def _first_batch(self, now: datetime, *, found: bool | None) -> dict[str, Any]:
        return Batch(before=now, fields=self.inventory.reported({}), found=found).model_dump(mode="json")

    async def _run_due(self, database: Database) -> None:
        pending = await database.poll(NEXT, ages=bool)
        metrics.OLDEST_AGE.set(pending[0].oldest_age.total_seconds() if pending else 0)
        for id_ in [row.id for row in pending if row.due]:
            try:
                async with database.transaction("erasures") as transaction:
                    if erasure := await _due(transaction, id_):
                        await self._begin_round(transaction, erasure)
            except Exception as error:  # noqa: BLE001  one erasure must not stop the others
                await self._postpone(database, id_, error)

    async def _postpone(self, database: Database, id_: UUID, error: Exception) -> None:
        reason = described(error).partition("\n")[0]  # only the first line: Postgres' details would quote personal data
        logged = error if is_transient(error) else RuntimeError(reason).with_traceback(error.__traceback__)
        log_failure("a round of an erasure failed, and will be retried", logged, subject=id_, error=reason)
        async with database.transaction("erasures") as transaction:
            if erasure := await _due(transaction, id_):
                _wait(erasure, transaction.now, [f"{self._service}: {reason}"])

    async def _begin_round(self, transaction: Transaction, erasure: StoredErasure) -> None:
        erasure.round += 1
        if {*self.participants} - erasure.reports.keys():  # a new participant has missed the earlier batches
            erasure.batch = self._first_batch(transaction.now, found=erasure.batch.get("found"))
        erasure.reports = dict.fromkeys([self._service, *self.participants])
        erasure.due_at = transaction.now + MAX_PAUSE  # retry then if a report never comes, as from a removed service
        since = first_id(transaction.now - WINDOW)
        request = ErasureRequested.of(erasure, user=erasure.user_id, since=since, **erasure.batch)
        erasure.batch = {**erasure.batch, "erase": False}
        report = await run_round(transaction, self.inventory, erasure, request, erasure.last_subject or UUID(int=0))
        if self.participants:
            emit(transaction, erasure, request)
        await self._store(transaction, erasure, self._service, report)

    async def _collect(self, service: str, event: ErasureReported, transaction: Transaction) -> None:
        erasure = await transaction.locked(StoredErasure, event.subject)
        if erasure and erasure.round == event.round and erasure.reports.get(service, "not asked") is None:
            await self._store(transaction, erasure, service, event.report)

    async def _store(self, transaction: Transaction, erasure: StoredErasure, service: str, report: Report) -> None:
        """Store a report. After the last report of a round, schedule the next round or complete the erasure."""
        erasure.reports = {**erasure.reports, service: report.model_dump(mode="json")}
        if None in erasure.reports.values():
            return
        reports = {name: Report.model_validate(each) for name, each in erasure.reports.items()}
        batch = Batch.model_validate(erasure.batch)
        fields = {name: value for each in reports.values() for name, value in each.fields.items()} | batch.fields
        if fields != batch.fields:  # new personal fields were reported: start over, as earlier batches missed them
            first = Batch(before=transaction.now, fields=fields, found=batch.found)
            erasure.due_at, erasure.batch = transaction.now + MIN_PAUSE, first.model_dump(mode="json")
        elif reasons := [*islice(activity.unfinished(reports, first_id(transaction.now - WINDOW)), MAX_REASONS)]:
            _wait(erasure, transaction.now, reasons)
        elif following := _next(batch, reports.values(), transaction.now):
            erasure.due_at, erasure.batch = transaction.now + MIN_PAUSE, following.model_dump(mode="json")
        else:
            erasure.due_at, erasure.completed_at, erasure.waiting_for = None, transaction.now, []


def _next(batch: Batch, reports: Collection[Report], now: datetime) -> Batch | None:
    """Return the next batch after a round in which the sagas had ended, or `None` if the erasure is complete."""
    if related := {id_ for each in reports for id_ in each.related}:
        return batch.model_copy(update={"subjects": sorted({*batch.subjects, *related})})
    if any(each.found for each in reports):
        return batch.model_copy(update={"erase": True, "found": True})
    new = partial(Batch, before=now, fields=batch.fields, found=batch.found)
    if upcoming := sorted({id_ for each in reports for id_ in each.upcoming})[: sagas.BATCH]:
        return new(subjects=upcoming, after=upcoming[-1])
    return None if batch.last else new(after=batch.after, last=True)


async def _due(transaction: Transaction, id_: UUID) -> StoredErasure | None:
    """Lock and return the erasure, unless another instance has locked it or it is no longer due."""
    query = select(StoredErasure).where(StoredErasure.id == id_, StoredErasure.due_at <= func.now())
    erasure: StoredErasure | None = await transaction.scalar(query.with_for_update(skip_locked=True))
    return erasure


def _wait(erasure: StoredErasure, now: datetime, reasons: list[str]) -> None:
    """Schedule another round after a backoff, and record the `reasons` for waiting."""
    pause = (now - Batch.model_validate(erasure.batch).before) * PAUSE_SHARE
    erasure.due_at, erasure.waiting_for = now + min(max(pause, MIN_PAUSE), MAX_PAUSE), reasons
    erasure.batch = {**erasure.batch, "erase": False}

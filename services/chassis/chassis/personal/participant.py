"""A service's step in each round of an erasure: one transaction that examines, perhaps erases, and reports."""

from collections.abc import Sequence

from sqlalchemy import ColumnElement

from chassis.data import Transaction
from chassis.messaging import Consumer, emit
from chassis.personal import activity, copies, rows
from chassis.personal.events import ErasureRequested, Report, erasure_report
from chassis.personal.inventory import Columns, Inventory
from chassis.personal.redaction import Redaction
from chassis.personal.table import StoredErasure


class ErasureParticipant:
    """Lets a service take part in erasures. Assign one to a variable in `handlers.py`: it adds its own handler.

    Each table with personal data needs a column, best an indexed one, in one of two lists: `subjects` hold the subject
    of one of the coordinator's sagas, and `users` hold the user's id.

    `also` has further names under which the service publishes or stores personal text. The columns in `keep` only share
    a personal field's name. The erasure waits while a row meets a condition in `unfinished`.

    Raises `ValueError` unless the contract consumes `ErasureRequested` and publishes the service's `erasure_report`.
    """

    def __init__(
        self,
        consumer: Consumer,
        *,
        subjects: Columns = (),
        users: Columns = (),
        also: Sequence[str] = (),
        keep: Columns = (),
        unfinished: Sequence[ColumnElement[bool]] = (),
    ) -> None:
        self.inventory = Inventory(consumer, subjects, users, also, keep, unfinished)
        service = consumer.contract.service
        self._reported = erasure_report(service)
        if self._reported not in consumer.contract.publishes:
            raise ValueError(f'{service} takes part in erasures: add erasure_report("{service}") to CONTRACT.publishes')
        consumer.on(ErasureRequested)(self._answer)

    async def _answer(self, request: ErasureRequested, transaction: Transaction) -> None:
        erasure = await transaction.locked_or_draft(StoredErasure, request.subject, user_id=request.user, round=0)
        if not transaction.has(erasure):
            transaction.create(erasure)
        report = await take_part(transaction, self.inventory, request)
        erasure.round = request.round
        emit(transaction, erasure, self._reported(subject=erasure.id, round=request.round, report=report))


async def take_part(transaction: Transaction, inventory: Inventory, request: ErasureRequested) -> Report:
    """Examine the batch. Erase it if that is requested, and this service has no unfinished work on it."""
    earlier = await rows.read(transaction, inventory, request)
    ids = sorted({*request.subjects, *(id_ for table in earlier for id_ in table.ids)})
    report = await activity.read(transaction, request, ids)
    tables = await rows.read(transaction, inventory, request)  # again, for the events that were handled in between
    report.unfinished += sorted({each for table in (*earlier, *tables) for each in table.unfinished})
    report.consumes = sorted(inventory.consumer.contract.homes)
    report.fields = fields = inventory.fields(request.fields)

    events = await copies.read_events(transaction, ids)
    values = [value for table in tables for value in table.values]
    redaction = Redaction(fields, [*values, *(row.data.get(name) for row in events for name in fields)], request.user)
    write = request.erase and not report.unfinished and all({*table.ids} <= {*ids} for table in tables)
    for table in tables:
        report.found += await table.redact(transaction, redaction, write=write)
    report.found += await copies.redact_events(transaction, events, redaction, write=write)
    report.found += await copies.redact_effects(transaction, ids, write=write)
    report.found += await copies.redact_responses(transaction, ids, request, fields, write=write)
    return report

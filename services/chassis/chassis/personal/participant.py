"""A service's share in erasing a user's personal data.

One service coordinates the erasure in *rounds*, with one request per round about a *batch* of the user's sagas. For
each request, a participant runs one transaction that examines the data, perhaps erases it, and reports.
"""

from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Table
from sqlalchemy.ext.asyncio import AsyncConnection
from sqlalchemy.orm import QueryableAttribute

from chassis.data import Transaction
from chassis.messaging import Consumer, emit
from chassis.personal import activity, copies, deletions, rows, unmapped
from chassis.personal.events import ErasureRequested, Report, erasure_report
from chassis.personal.inventory import Columns, Inventory
from chassis.personal.owners import Owners
from chassis.personal.redaction import Redaction
from chassis.personal.subjects import ANY_ID, upcoming
from chassis.personal.table import StoredErasure
from chassis.reads.caches import CacheLifetimes
from chassis.schema.row_security import all_rows


class ErasureParticipant:
    """Lets a service take part in erasures. Assign an instance to a variable in `handlers.py`; it adds a handler.

    Each aggregate, and each other table with personal data, needs a column in one of two lists. The columns in
    `subjects` hold the id of a user's aggregate in any service. The columns in `users` hold the user's id. Index these
    columns. Prefer `subjects`, because a search by `users` may miss a row with a random id that is created during an
    erasure.

    A row has the personal data of one user, so a table has at most one column in `users`.

    `also` lists further names under which the service publishes or stores personal text, or did so earlier. `keep`
    lists what is not personal: columns, paths in events such as `"doctor.name"`, `"table.column"` where there is no
    model, the `id` of an aggregate that belongs to no user, and `"cache:NAME"`. The erasure waits until the entries of
    other caches have expired, and while a row meets a condition in `unfinished`, such as `Booking.status == "pending"`.

    Raises `ValueError` unless the contract consumes `ErasureRequested` and publishes the service's `erasure_report`.
    """

    def __init__(
        self,
        consumer: Consumer,
        *,
        subjects: Columns = (),
        users: Columns = (),
        also: Sequence[str] = (),
        keep: Sequence[QueryableAttribute[Any] | str] = (),
        unfinished: Sequence[ColumnElement[bool]] = (),
    ) -> None:
        self.inventory = Inventory(consumer, subjects, users, also, keep, unfinished)
        service = consumer.contract.service
        self._reported = erasure_report(service)
        if self._reported not in consumer.contract.publishes:
            raise ValueError(f'{service} takes part in erasures: add erasure_report("{service}") to CONTRACT.publishes')
        consumer.on(ErasureRequested)(self._handle_request)
        owners = Owners(self.inventory)
        consumer.preparations += [partial(deletions.track, self.inventory), owners.open]
        consumer.loops += owners.loops

    async def _handle_request(self, request: ErasureRequested, transaction: Transaction) -> None:
        erasure = await transaction.locked_or_draft(StoredErasure, request.subject, user_id=request.user, round=0)
        if not transaction.has(erasure):
            transaction.create(erasure)
        report = await run_round(transaction, self.inventory, erasure, request)
        erasure.round = request.round
        emit(transaction, erasure, self._reported(subject=erasure.id, round=request.round, report=report))


@dataclass(frozen=True)
class KeepsPersonalData:
    """Declares that erasures leave out this service, although it has personal data. `reason` is for the reader.

    Assign an instance to a variable in `handlers.py`. Without it, `quicksand generate` stops at such a service.

    ```python
    erasures = KeepsPersonalData("the law requires invoices for ten years")
    ```
    """

    reason: str


async def run_round(
    transaction: Transaction,
    inventory: Inventory,
    erasure: StoredErasure,
    request: ErasureRequested,
    until: UUID = ANY_ID,
) -> Report:
    """Examine the batch. Erase its data if the request says so and this service has no unfinished work on the batch."""
    fields: dict[str, Any] = {}
    async with AsyncExitStack() as stack:
        try:
            fields = inventory.reported(request.fields)
            inventory.replacements(request.fields)  # called only to validate the inventory
            connection = await stack.enter_async_context(all_rows(transaction, inventory.tables, "SELECT", "UPDATE"))
            extra = await unmapped.find(connection, inventory, request.fields)
        except ValueError as error:
            return Report(unfinished=[str(error)], fields=fields)
        report = await _examine(transaction, connection, inventory, request, extra)
        report.upcoming = await upcoming(connection, inventory, request, until)
        if request.last and not report.found:
            report.unfinished += await deletions.passed_on(connection, inventory, request.user)
    report.fields = fields
    if request.erase and report.found:
        erasure.erased_at = transaction.now
    elif request.last and erasure.erased_at and not report.found:
        # Wait for the expiry, because nothing tells which keys of a cache belong to a user.
        for name, seconds in transaction.state(CacheLifetimes).items():
            expiry = erasure.erased_at + timedelta(seconds=seconds)
            if f"cache:{name}" not in inventory.kept_paths and transaction.now < expiry:
                report.unfinished.append(
                    f"the cache {name} may have copies until {expiry.isoformat(timespec='seconds')}"
                )
    return report


async def _examine(
    transaction: Transaction,
    connection: AsyncConnection,
    inventory: Inventory,
    request: ErasureRequested,
    extra: Mapping[Table, list[str]],
) -> Report:
    ids = request.subjects
    earlier = await rows.read(connection, inventory, request, extra)
    report = await activity.read(transaction, request)
    tables = await rows.read(connection, inventory, request, extra)  # events may have been handled meanwhile
    related = {id_ for table in tables for id_ in table.ids}
    for query in deletions.linked_to(inventory.subjects, ids):
        related.update(await connection.scalars(query))
    report.related = sorted(related - {*ids})
    report.unfinished += sorted({each for table in (*earlier, *tables) for each in table.unfinished})
    report.consumes = sorted(inventory.consumer.contract.homes)

    fields, paths = inventory.in_events(request.fields), inventory.kept_paths
    events = await copies.read_events(transaction, ids)
    values = [value for table in tables for value in table.values]
    values += [event.data.get(name) for event in events for name in fields.keys() - paths]
    redaction = Redaction(fields, values, request.user, paths)
    write = request.erase and not (report.unfinished or report.related)
    for table in tables:
        report.found += await table.redact(connection, redaction, write=write)
    report.found += await copies.redact_events(transaction, events, redaction, write=write)
    report.found += await copies.redact_effects(transaction, ids, write=write)
    report.found += await copies.redact_responses(transaction, ids, request, fields, write=write)
    return report

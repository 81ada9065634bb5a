"""Finds and erases a user's personal data in the service's own tables.

Each `ErasureRequested` names a *batch* of the user's sagas, by their aggregates' ids (`subjects`). The `last` request
instead covers the rows that belong to the user but to no saga.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from pydantic_core import to_jsonable_python
from sqlalchemy import Column, ColumnElement, RowMapping, Table, false, null, or_, select, sql, tuple_, update
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.personal.events import ErasureRequested
from chassis.personal.inventory import ONE_USER, Columns, Inventory, aggregate_of, column_of, entity_of, subject_of
from chassis.personal.redaction import Redaction

MAX_ROWS = 200  # how many rows per table the `last` request reads at a time
UNFINISHED = "chassis_unfinished"
FOREIGN = "chassis_foreign"  # the label of a computed column: whether the row belongs to another user


@dataclass(frozen=True)
class Rows:
    """A batch's rows in one table. Only aggregates have `ids`. `unmapped` names columns that no model declares."""

    table: Table
    replacements: Mapping[Column[Any], object]
    rows: Sequence[RowMapping]
    ids: list[UUID]
    unmapped: Sequence[str]

    @property
    def unfinished(self) -> list[str]:
        """The reasons why these rows cannot be erased yet."""
        reasons = []
        for row in self.rows:
            name = " ".join(map(str, (self.table.name, *self._key(row))))
            if row[UNFINISHED]:
                reasons.append(f"{name} has not ended")
            has_data = any(row[column] not in (None, value) for column, value in self.replacements.items())
            if row[FOREIGN] and (has_data or any(row[column] is not None for column in self.unmapped)):
                reasons.append(f"{name} is in this user's saga, but `users` gives it to another user: {ONE_USER}")
        return reasons

    @property
    def values(self) -> list[Any]:
        """The values of the personal columns, as JSON."""
        values = [row[column] for row in self.rows for column in self.replacements]
        values += [row[name] for row in self.rows for name in self.unmapped]
        return [to_jsonable_python(each, serialize_unknown=True, bytes_mode="base64") for each in values]

    async def redact(self, connection: AsyncConnection, redaction: Redaction, *, write: bool) -> int:
        """Count the rows with personal data, and redact them if `write` is set. Equal changes share one UPDATE."""
        changed, keys = {}, defaultdict(list)
        for row in self.rows:
            if changes := self._changes(row, redaction):
                changed[repr(changes)] = changes
                keys[repr(changes)].append(self._key(row))
        for name, changes in changed.items() if write else ():
            values = {column: null() if value is None else value for column, value in changes.items()}
            await connection.execute(
                update(self.table).where(tuple_(*self.table.primary_key).in_(keys[name])).values(values)
            )
        return sum(map(len, keys.values())) + await self._clear_unmapped(connection, write=write)

    async def _clear_unmapped(self, connection: AsyncConnection, *, write: bool) -> int:
        keys = [self._key(row) for row in self.rows if any(row[name] is not None for name in self.unmapped)]
        if keys and write:
            key = [sql.column(each.name, each.type) for each in self.table.primary_key]
            table = sql.table(self.table.name, *key, *map(sql.column, self.unmapped), schema=self.table.schema)
            nulls = dict.fromkeys(self.unmapped, null())
            await connection.execute(update(table).where(tuple_(*key).in_(keys)).values(nulls))
        return len(keys)

    def _changes(self, row: RowMapping, redaction: Redaction) -> dict[str, Any]:
        changes = {}
        for column in self.table.columns:
            if (old := row[column]) is None or column.primary_key or column.computed is not None:
                continue
            new = self.replacements[column] if column in self.replacements else redaction.value(old)
            if new is not old and new != old:
                changes[column.key] = new
        return changes

    def _key(self, row: RowMapping) -> tuple[Any, ...]:
        return tuple(row[column] for column in self.table.primary_key)


async def read(
    connection: AsyncConnection, inventory: Inventory, request: ErasureRequested, unmapped: Mapping[Table, list[str]]
) -> list[Rows]:
    """Read the rows of the request's batch. The rows are locked if the request is to erase them."""
    replacements, found = inventory.replacements(request.fields), []
    links = (*inventory.subjects, *inventory.users)
    for table, is_aggregate in {column_of(each).table: bool(aggregate_of(each)) for each in links}.items():
        own = {column: value for column, value in replacements.items() if column.table is table}
        unfinished = or_(false(), *(each for each in inventory.unfinished if table in select(each).get_final_froms()))
        owners, extra = _of_table(inventory.users, table), unmapped.get(table, [])
        foreign = or_(false(), *(is_another(each, request.user) for each in owners))
        query = select(table, *map(sql.column, extra), unfinished.label(UNFINISHED), foreign.label(FOREIGN))
        query = query.order_by(*table.primary_key)
        if request.last and not is_aggregate:
            owned = (has_id(each, request.user) for each in owners)
            left = [_is_left(column, value) for column, value in own.items()]
            left += [sql.column(name).is_not(None) for name in extra]
            query = query.where(or_(false(), *owned), or_(false(), *left)).limit(MAX_ROWS)
        else:
            columns = dict.fromkeys([*_of_table(inventory.subjects, table), *([table.c.id] if is_aggregate else [])])
            in_batch = (has_id(each, *request.subjects) for each in columns)
            query = query.where(or_(false(), *in_batch, *_emitting(inventory, table, request)))
        result = await connection.execute(query.with_for_update(key_share=True) if request.erase else query)
        rows = result.mappings().all()
        found.append(Rows(table, own, rows, [row["id"] for row in rows] if is_aggregate else [], extra))
    return found


def _emitting(inventory: Inventory, table: Table, request: ErasureRequested) -> Iterator[ColumnElement[bool]]:
    """In a sidecar, yield conditions that select the application's rows which the batch's events are about."""
    for each in inventory.users:
        if entity_of(each) and column_of(each).table is table and (subject := subject_of(each)) is not None:
            yield (has_id(column_of(each), request.user) | column_of(each).is_(None)) & subject.in_(request.subjects)


def _of_table(attributes: Columns, table: Table) -> list[Column[Any]]:
    return [column for column in map(column_of, attributes) if column.table is table]


def has_id(column: Column[Any], *ids: UUID | str) -> ColumnElement[bool]:
    return column.in_([stored_id(column, each) for each in ids])


def is_another(owner: Column[Any], user: str) -> ColumnElement[bool]:
    return owner.is_not(None) & owner.is_distinct_from(stored_id(owner, user))


def stored_id(column: Column[Any], id_: UUID | str) -> Any:
    """Convert an id to the column's type: text, a UUID or a number. Returns `None` if the id does not fit that type."""
    try:
        return column.type.python_type(str(id_))
    except NotImplementedError:  # a custom type
        return id_
    except ValueError:
        return None


def _is_left(column: Column[Any], replacement: object) -> ColumnElement[bool]:
    """Return the SQL condition that the column is not erased yet."""
    return column.is_not(None) if replacement is None else column != replacement

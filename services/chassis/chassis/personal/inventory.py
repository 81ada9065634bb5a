"""Which fields and columns of a service are personal, and how their rows are found."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic_core import to_jsonable_python
from sqlalchemy import Column, ColumnElement, Table
from sqlalchemy.orm import QueryableAttribute

from chassis.data import Aggregate
from chassis.messaging import Consumer, Contract
from chassis.messaging.payloads import read_keys
from chassis.personal.events import ErasureReported, ErasureRequested
from chassis.personal.marks import ERASED, MARK, replacement_of

Columns = Sequence[QueryableAttribute[Any]]
Fields = Mapping[str, Any]  # the replacement of each, as JSON


@dataclass(frozen=True)
class Inventory:
    """The attributes are the arguments of `ErasureParticipant`."""

    consumer: Consumer
    subjects: Columns
    users: Columns
    also: Sequence[str]
    keep: Columns
    unfinished: Sequence[ColumnElement[bool]]

    def fields(self, of_others: Fields) -> dict[str, Any]:
        """The service's own personal fields, and those of other services that it reads from events."""
        marked = {each.name: to_jsonable_python(replacement_of(each)) for each in self._all() if MARK in each.info}
        return read_fields(self.consumer.contract, of_others) | dict.fromkeys(self.also, ERASED) | marked

    def replacements(self, of_others: Fields) -> dict[Column[Any], object]:
        """The columns to erase. Raises `ValueError` for one that may be personal and would be missed."""
        fields, kept = self.fields(of_others), {*map(column_of, self.keep)}
        links = {*map(column_of, (*self.subjects, *self.users))}
        found = {}
        for column in self._all():
            if column in kept or column.name not in {*fields, *of_others}:
                continue
            name = f"{column.table.name}.{column.name}"
            if column.name not in fields:
                raise ValueError(f"{name} has the name of a personal field: mark it, too, or list it in `keep`")
            if column in links:
                raise ValueError(f"{name} is personal, but its rows are found by it: use an id that identifies nobody")
            if not any(link.table is column.table for link in links):
                raise ValueError(
                    f"{name} is personal, but its rows cannot be found: list a column of {column.table.name} in"
                    f" `subjects` or `users`, or {name} in `keep`"
                )
            found[column] = replacement_of(column, fields[column.name])
        return found

    def _all(self) -> Iterable[Column[Any]]:
        """Without the tables of the chassis, which every service's metadata has."""
        registry = self.consumer.aggregate.__mapper__.registry
        foreign = {each.local_table for each in registry.mappers if each.class_.__module__.startswith("chassis.")}
        tables: list[Table] = [each for each in registry.metadata.tables.values() if each not in foreign]
        return (column for table in tables for column in table.columns)


def read_fields(contract: Contract, fields: Fields) -> dict[str, Any]:
    """Those of these fields that a service reads from events, under its own names."""
    return {
        name: fields[key]
        for events in contract.consumes.values()
        for event in events
        if not issubclass(event, ErasureRequested | ErasureReported)
        for name, field in event.model_fields.items()
        for key in read_keys(name, field)
        if key in fields
    }


def column_of(attribute: QueryableAttribute[Any]) -> Column[Any]:
    column: Column[Any] = attribute.property.columns[0]
    return column


def aggregate_of(attribute: QueryableAttribute[Any]) -> type[Aggregate] | None:
    model = attribute.parent.class_
    return model if issubclass(model, Aggregate) else None

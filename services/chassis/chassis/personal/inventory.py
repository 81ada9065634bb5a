"""Which fields and columns of a service are personal, and how their rows are found."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic_core import to_jsonable_python
from sqlalchemy import JSON, Column, ColumnElement, Table
from sqlalchemy.orm import QueryableAttribute

from chassis.data import Aggregate
from chassis.data.driver.compiled import DIALECT
from chassis.data.orm.registries import known_mappers
from chassis.messaging import Consumer, Contract
from chassis.messaging.payloads import nested_models, read_keys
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
    keep: Sequence[QueryableAttribute[Any] | str]
    unfinished: Sequence[ColumnElement[bool]]

    @property
    def tables(self) -> list[str]:
        """The quoted names of the tables that an erasure searches."""
        return sorted({quoted(column_of(each).table) for each in (*self.subjects, *self.users)})

    def fields(self, of_others: Fields) -> dict[str, Any]:
        """The service's own personal fields, and those of other services that it reads from events."""
        marked = {each.name: to_jsonable_python(replacement_of(each)) for each in self._all() if MARK in each.info}
        return read_fields(self.consumer.contract, of_others) | dict.fromkeys(self.also, ERASED) | marked

    def replacements(self, of_others: Fields) -> dict[Column[Any], object]:
        """The columns to erase. Raises `ValueError` for a column or an aggregate that might be missed."""
        fields, kept = self.fields(of_others), {column_of(each) for each in self.keep if not isinstance(each, str)}
        nested = read_fields(self.consumer.contract, of_others, nested=True)
        links = {*map(column_of, (*self.subjects, *self.users))}
        listed = {link.table for link in links}
        mappers = known_mappers(self.consumer.aggregate)
        aggregates = {each.base_mapper.local_table for each in mappers if issubclass(each.class_, Aggregate)}
        found = {}
        for column in (each for each in self._all() if each not in kept):
            name, is_listed = f"{column.table.name}.{column.name}", column.table in listed
            advice = f"list a column of {column.table.name} in the erasure's `subjects` or `users`, or {name} in `keep`"
            if column.name in fields:
                if column in links:
                    raise ValueError(f"{name} is personal, but rows are found by it: use an id that identifies nobody")
                if not is_listed:
                    raise ValueError(f"{name} is personal, but its rows cannot be found: {advice}")
                found[column] = replacement_of(column, fields[column.name])
            elif column.name in of_others or (nested and isinstance(column.type, JSON)):
                raise ValueError(f"{name} may be a copy of personal data: mark it, or list it in the erasure's `keep`")
            elif column.name == "id" and column.table in aggregates and not is_listed:
                raise ValueError(f"the events and effects of {column.table.name} may have personal data: {advice}")
        return found

    def _all(self) -> Iterable[Column[Any]]:
        """A library's models are in every service's metadata. They count only if they are listed or marked."""
        model = self.consumer.aggregate
        package, mappers = model.__module__.partition(".")[0], known_mappers(model)
        foreign = {each.local_table for each in mappers if each.class_.__module__.partition(".")[0] != package}
        foreign -= {column_of(each).table for each in (*self.subjects, *self.users)}
        columns = (column for table in model.__mapper__.registry.metadata.tables.values() for column in table.columns)
        return (each for each in columns if each.table not in foreign or MARK in each.info)


def read_fields(contract: Contract, fields: Fields, *, nested: bool = False) -> dict[str, Any]:
    """Those of these fields that a service reads from events, or else from models inside them, by its own names."""
    return {
        name: fields[key]
        for events in contract.consumes.values()
        for event in events
        if not issubclass(event, ErasureRequested | ErasureReported)
        for model in (nested_models(event)[1:] if nested else [event])
        for name, field in model.model_fields.items()
        for key in read_keys(name, field)
        if key in fields
    }


def quoted(table: Table) -> str:
    return DIALECT.identifier_preparer.format_table(table)


def column_of(attribute: QueryableAttribute[Any]) -> Column[Any]:
    column: Column[Any] = attribute.property.columns[0]
    return column


def aggregate_of(attribute: QueryableAttribute[Any]) -> type[Aggregate] | None:
    model = attribute.parent.class_
    return model if issubclass(model, Aggregate) else None

"""The inventory of a service's personal data: the personal fields and columns, and how a user's rows are found.

A column is *marked* if its model declares it with `personal()`. During an erasure, services report their personal
fields to each other. The parameter `of_others` holds the fields that other services have reported.
"""

import json
import sys
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any

from pydantic_core import to_jsonable_python
from sqlalchemy import JSON, Column, ColumnElement, Table, Text, Uuid, cast, func
from sqlalchemy.orm import Mapper, QueryableAttribute, registry

from chassis import engines
from chassis.data import Aggregate
from chassis.data.driver.compiled import DIALECT
from chassis.data.orm import other_bases
from chassis.data.orm.registries import known_mappers, registry_of
from chassis.messaging import Consumer, Contract
from chassis.personal.aliases import EventField, Fields, fields_of, with_synonyms
from chassis.personal.marks import ERASED, MARK, replacement_of

Columns = Sequence[QueryableAttribute[Any]]
# If a subscriber marks a field that it reads from an event, the event's publisher must erase that field too. The
# subscriber reports such a field under a special key: this prefix, then a JSON list of the event's type, the field's
# name and its aliases. A plain name would also mark unrelated fields in all other services.
READ_FROM = "read from "
ONE_USER = "list only the user whose data a row has, and store the other user's in a table without `subjects`"


@dataclass(frozen=True)
class Inventory:
    """Derives a service's personal fields and columns from the arguments of `ErasureParticipant`."""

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

    @property
    def declared_tables(self) -> list[Table]:
        """The service's tables.

        A table of another declarative base may be in another database. So such a table counts only if it has a marked
        column, or a column in `subjects` or `users`.
        """
        others = other_bases.tables(self._package)
        used = (
            one for one in others.values() if quoted(one) in self.tables or any(MARK in each.info for each in one.c)
        )
        return [*self._registry.metadata.tables.values(), *used]

    @property
    def is_sidecar(self) -> bool:
        """Whether the service is a sidecar. A sidecar's aggregate is a model of the chassis."""
        return self.consumer.aggregate.__module__.startswith("chassis.sidecar")

    @property
    def _package(self) -> str:
        package = _package_of(self.consumer.aggregate)
        return self.consumer.contract.service if self.is_sidecar or package.startswith(engines.PREFIX) else package

    @property
    def _registry(self) -> registry:
        if self.is_sidecar:
            return registry_of(sys.modules[self._package].__file__ or "")
        return self.consumer.aggregate.__mapper__.registry

    @property
    def _mappers(self) -> set[Mapper[Any]]:
        return known_mappers(self.consumer.aggregate) | self._registry.mappers

    @property
    def kept_paths(self) -> set[str]:
        """The strings in `keep`, plus every other spelling of those paths in the published events."""
        kept = {each for each in self.keep if isinstance(each, str)}
        return kept.union(*(each.paths for each in fields_of(*self.consumer.contract.publishes) if each.paths & kept))

    def fields(self, of_others: Fields) -> dict[str, Any]:
        """Return the service's own personal fields, and those of other services that it reads from events."""
        return self.under_all_names(read_fields(self.consumer.contract, of_others) | self._own(of_others))

    def in_events(self, of_others: Fields) -> dict[str, Any]:
        """Return `fields`, plus the personal fields that the service reads from models nested in events."""
        nested = read_fields(self.consumer.contract, of_others, nested=True)
        return self.under_all_names(nested | self.fields(of_others))

    def reported(self, of_others: Fields) -> dict[str, Any]:
        """Return the fields to report to other services: plain names, and `READ_FROM` keys for publishers."""
        own = self._own(of_others)
        return self.in_events(of_others) | {
            READ_FROM + json.dumps([each.type, *each.names]): own[each.name]
            for each in _consumed(self.consumer.contract)
            if each.name in own and not each.paths & self.kept_paths
        }

    def _own(self, of_others: Fields) -> dict[str, Any]:
        """Return the fields that this service marks, or that it publishes and a subscriber marks."""
        published = published_fields(self.consumer.contract, of_others)
        fields = {name: value for name, value in published.items() if name not in self.kept_paths}
        fields |= dict.fromkeys(self.also, ERASED)
        for column, names in self._columns().items():
            if MARK in column.info:
                fields |= dict.fromkeys(names, to_jsonable_python(replacement_of(column)))
        return self.under_all_names(fields)

    def under_all_names(self, fields: Fields) -> dict[str, Any]:
        """Extend the fields with the names of their attributes, columns and aliases in this service."""
        contract, paths, kept = self.consumer.contract, self.kept_paths, self._kept_columns()
        events = (
            each.names for each in (*fields_of(*contract.publishes), *_consumed(contract)) if not each.paths & paths
        )
        columns = (names for column, names in self._columns().items() if column not in kept)
        return with_synonyms(fields, chain(columns, events))

    def replacements(self, of_others: Fields) -> dict[Column[Any], object]:
        """Return each personal column's replacement. Raises `ValueError` if personal data might be missed."""
        fields, kept = self.fields(of_others), self._kept_columns()
        nested = read_fields(self.consumer.contract, of_others, nested=True)
        links = {*map(column_of, (*self.subjects, *self.users))}
        listed = {link.table for link in links}
        aggregates = {each.base_mapper.local_table for each in self._mappers if issubclass(each.class_, Aggregate)}
        found = {}
        for column, names in self._columns().items():
            if column in kept:
                continue
            name, is_listed = f"{column.table.name}.{column.name}", column.table in listed
            advice = f"list a column of {column.table.name} in the erasure's `subjects` or `users`, or {name} in `keep`"
            if column.name in fields:
                if column in links:
                    raise ValueError(f"{name} is personal, but rows are found by it: use an id that identifies nobody")
                if not is_listed:
                    raise ValueError(f"{name} is personal, but its rows cannot be found: {advice}")
                found[column] = replacement_of(column, fields[column.name])
            elif of_others.keys() & names or (nested and isinstance(column.type, JSON)):
                raise ValueError(f"{name} may be a copy of personal data: mark it, or list it in the erasure's `keep`")
            elif column.name == "id" and column.table in aggregates and not is_listed:
                raise ValueError(f"the events and effects of {column.table.name} may have personal data: {advice}")
        self._check_owners({*aggregates, *(column.table for column in found)})
        return found

    def _check_owners(self, with_personal_data: set[Any]) -> None:
        """Raise `ValueError` if the columns in `users` do not tie each row to one user and one key."""
        for table in (column_of(each).table for each in self.users if entity_of(each)):
            if len(table.primary_key) > 1:
                raise ValueError(f"{table.name} has an `__entity__`: make the key of its events its only primary key")
        for table, count in Counter(column.table for column in {*map(column_of, self.users)}).items():
            if count > 1 and table in with_personal_data:
                raise ValueError(
                    f"{table.name} has {count} columns in `users`, so erasing one user would erase another's personal"
                    f" data: {ONE_USER}"
                )

    def _kept_columns(self) -> set[Column[Any]]:
        return {column_of(each) for each in self.keep if not isinstance(each, str)}

    def _columns(self) -> dict[Column[Any], list[str]]:
        """Return the service's columns, each with its own name and the names of its attributes.

        A library's models are in every service's metadata. Their columns count only if marked, or if the table has a
        column in `subjects` or `users`.
        """
        package = self._package
        mappers = self._mappers | other_bases.mappers(package)
        own = {package} if self.is_sidecar else {package, _package_of(self.consumer.aggregate)}
        foreign = {each.local_table for each in mappers if _package_of(each.class_) not in own}
        foreign -= {column_of(each).table for each in (*self.subjects, *self.users)}
        columns = (column for table in self.declared_tables for column in table.columns)
        found = {each: [each.name, each.key] for each in columns if each.table not in foreign or MARK in each.info}
        for attribute, column in (each for mapper in mappers for each in mapper.columns.items()):
            if column in found:
                found[column].append(attribute)
        return found


def read_fields(contract: Contract, fields: Fields, *, nested: bool = False) -> dict[str, Any]:
    """Return the `fields` that a service reads from events, keyed by the service's own names for them.

    With `nested`, only fields of models inside the events are considered; without it, only top-level fields.
    """
    return {
        field.name: fields[name]
        for field in _consumed(contract)
        if field.is_nested == nested
        for name in reversed(field.names if nested else field.sources)
        if name in fields
    }


def published_fields(contract: Contract, reported: Fields) -> dict[str, Any]:
    """Return the fields of a service's events that their subscribers mark as personal."""
    found: dict[str, Any] = {}
    events = {each.type: each for each in contract.publishes}
    for key in (each for each in reported if each.startswith(READ_FROM)):
        type_, name, *aliases = json.loads(key.removeprefix(READ_FROM))
        if type_ in events:
            has_alias = any(alias in field.names for field in fields_of(events[type_]) for alias in aliases)
            found |= dict.fromkeys(aliases if has_alias else [name, *aliases], reported[key])
    return found


def _consumed(contract: Contract) -> list[EventField]:
    return fields_of(*chain.from_iterable(contract.consumes.values()))


def quoted(table: Table) -> str:
    return DIALECT.identifier_preparer.format_table(table)


def column_of(attribute: QueryableAttribute[Any]) -> Column[Any]:
    column: Column[Any] = attribute.property.columns[0]
    return column


def aggregate_of(attribute: QueryableAttribute[Any]) -> type[Aggregate] | None:
    model = attribute.parent.class_
    return model if issubclass(model, Aggregate) else None


def entity_of(attribute: QueryableAttribute[Any]) -> str | None:
    """Return the `__entity__` of a sidecar's model: the first word of the event types about that model's rows."""
    return getattr(attribute.parent.class_, "__entity__", None)


def subject_of(attribute: QueryableAttribute[Any]) -> ColumnElement[Any] | None:
    """Return SQL for each row's subject (its id in events); `None` if the attribute's model has no events."""
    table = column_of(attribute).table
    if entity := entity_of(attribute):
        [key] = table.primary_key
        return func.subject_of(entity, cast(key, Text), type_=Uuid)
    return table.c.id if aggregate_of(attribute) else None


def _package_of(model: type) -> str:
    return model.__module__.partition(".")[0]

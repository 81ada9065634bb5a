"""Marks a column as personal, and determines the value that an erasure writes into the column."""

from typing import Any

from sqlalchemy import Column, Enum, String, TypeDecorator, UniqueConstraint

ERASED = "[erased]"
"""The text that replaces an erased text, unless `personal()` was given another replacement."""

MARK = "chassis.personal"


def personal(replacement: object = ...) -> dict[str, object]:
    """Mark a column as personal data: `phone: Mapped[str] = mapped_column(info=personal())`.

    The mark covers the names of the attribute and of the column, and their aliases, in events and stored responses.
    The mark also applies in the services that read such an event field, and in the service that publishes it. An
    erasure writes `replacement`. The default is `ERASED` for text, and `NULL` for a unique column and for other types.
    A value that is `NULL` stays `NULL`. A mark needs no migration.
    """
    return {MARK: replacement}


def replacement_of(column: Column[Any], inherited: object = ERASED) -> object:
    """Return a personal column's replacement, or raise `ValueError`. `inherited` is the default replacement text."""
    name = f"{column.table.name}.{column.name}"
    if column.primary_key:
        raise ValueError(f"{name} is personal and a primary key: give the table a key that identifies nobody")
    value = column.info.get(MARK, ...)
    if value is ...:
        text = inherited if isinstance(inherited, str) else ERASED
        value = text if _holds(column, text) and not _is_unique(column) else None
    if value is not None and _is_unique(column):
        raise ValueError(f"{name} is unique, so erased rows cannot share a replacement: make it nullable, without one")
    if value is None and not column.nullable:
        advice = "" if _is_unique(column) else ", or mark it with personal(replacement)"
        raise ValueError(f"{name} is personal, and has no value for an erased row: make it nullable{advice}")
    return value


def _holds(column: Column[Any], text: str) -> bool:
    """Whether the column can store this text."""
    kind = column.type
    if isinstance(kind, TypeDecorator) and type(kind).__name__ == "AutoString":  # SQLModel's `str`
        kind = kind.impl_instance
    is_text = isinstance(kind, String) and not isinstance(kind, Enum) and len(text) <= (kind.length or len(text))
    return is_text and not column.foreign_keys


def _is_unique(column: Column[Any]) -> bool:
    constraints = [each.columns for each in column.table.constraints if isinstance(each, UniqueConstraint)]
    indexes = [each.columns for each in column.table.indexes if each.unique]
    return any(columns.contains_column(column) for columns in (*constraints, *indexes))

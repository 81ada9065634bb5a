"""The default partition of a new aggregate. All rows of one subject must have the same, or its events lose their order.

The choice depends only on the handler's cause and on its own rows, so it is the same alone and in a batch.
"""

from functools import cache
from typing import TYPE_CHECKING
from uuid import UUID, uuid4

from chassis.data.aggregate import Aggregate

if TYPE_CHECKING:
    from chassis.data.changes import Changes


class Partitioner:
    """Chooses the partition of a new subject. It is a `Changes.state`, which a service replaces by its strategy."""

    def choose(self, subject: UUID, key: str | None) -> int:
        return 0


def default_for(row: Aggregate, changes: Changes) -> int:
    """Return the partition for this new row. Raises `LookupError` for a child whose parent's partition is unknown."""
    # A model may have another `subject`, such as a title. And a column's default sets its id only later.
    cause, subject = changes.cause, row.subject if isinstance(row.subject, UUID) else row.id
    if (stored := changes.partition_of(subject, row)) is not None:
        return stored
    if subject != row.id and (subject != cause.subject or parent_of(row)):
        raise LookupError(
            f"a new {type(row).__name__} must have the partition of its subject {subject}: first get that row with"
            " `locked` or create it, or pass `partition=`"
        )
    if cause.subject or cause.event_id:
        return cause.partition
    return changes.state(Partitioner).choose(subject if isinstance(subject, UUID) else uuid4(), row.partition_key)


def parent_of(row: Aggregate) -> type[Aggregate] | None:
    """Return the model that a foreign key of this row names as the owner of its subject."""
    for name, model in _references(type(row)):
        if (id_ := vars(row).get(name)) is not None and id_ == row.subject != row.id:
            return model
    return None


@cache
def _references(model: type[Aggregate]) -> list[tuple[str, type[Aggregate]]]:
    """Return each attribute with a foreign key to an aggregate, and that aggregate's model."""
    mapper = model.__mapper__
    aggregates = [each for each in mapper.registry.mappers if issubclass(each.class_, Aggregate) and not each.single]
    return [
        (name, other.class_)
        for name, column in mapper.columns.items()
        for other in aggregates
        if any(key.target_fullname == f"{other.local_table}.id" for key in column.foreign_keys)
    ]

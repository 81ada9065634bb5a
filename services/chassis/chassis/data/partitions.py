"""What `Changes.place` needs for the default partition of a new aggregate: the strategy, and a child's parent."""

from functools import cache
from uuid import UUID

from chassis.data.aggregate import Aggregate


class Partitioner:
    """Chooses the partition of a new subject. It is a `Changes.state`, which a service replaces by its strategy."""

    def choose(self, subject: UUID, key: str | None) -> int:
        return 0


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

"""The base classes of a service's models."""

from typing import Any, ClassVar
from uuid import UUID

from sqlalchemy import event
from sqlalchemy.orm import DeclarativeBase, Mapped, Mapper, mapped_column

from chassis.data.orm import registries


class Base(DeclarativeBase):
    """SQLAlchemy's declarative base for all models. A `datetime` column is stored with its time zone.

    Each service has its own `metadata` and `registry`, so two services may have tables and models of the same name.
    """

    __abstract__ = True
    registry = registries.DEFAULT
    type_annotation_map: ClassVar[Any]

    def __init_subclass__(cls, **options: Any) -> None:
        registries.assign(cls)
        super().__init_subclass__(**options)
        registries.share(cls)


# Assigned after the class body, because SQLAlchemy needs a real registry to set up the class, and rejects a class that
# declares both `registry` and `type_annotation_map`.
Base.registry = registries.OfService(metadata=False)  # type: ignore[assignment]  # a descriptor of that type
Base.metadata = registries.OfService(metadata=True)  # type: ignore[assignment]  # likewise
Base.type_annotation_map = registries.DEFAULT.type_annotation_map


class Aggregate(Base):
    """The base of a model whose rows emit events, request effects or have timers.

    `partition` selects the queue of the row's events, and never changes. A new row gets it by itself: see
    docs/concepts/partitions.md. `version` counts the events that the row has emitted. A row that was read without a
    lock is written with optimistic locking: after a concurrent change, its handler or route is retried.
    """

    __abstract__ = True

    id: Mapped[UUID] = mapped_column(primary_key=True)
    partition: Mapped[int]
    version: Mapped[int] = mapped_column(default=0)

    @property
    def subject(self) -> UUID:
        """The id by which the row's events and effects are ordered. See docs/how-to/child-rows.md."""
        return self.id

    @property
    def partition_key(self) -> str | None:
        """What the strategies `content` and `range` group rows by, such as an account. They reject a row without it."""
        return None


@event.listens_for(Aggregate, "after_mapper_constructed", propagate=True)
def _compare_versions(mapper: Mapper[Any], _: type) -> None:
    """Turn on optimistic locking: SQLAlchemy writes an unlocked row only if its version is unchanged.

    Otherwise the events of two transactions could get the same version. This is a listener, so that a model remains
    free to define `__mapper_args__`.
    """
    if mapper.inherits is None and mapper.version_id_col is None:
        mapper.version_id_col = mapper.local_table.c.version
        mapper.version_id_generator = False
    if mapper.eager_defaults == "auto":  # else an `onupdate` column could not be read after an autoflush
        mapper.eager_defaults = True

"""The rows that a batch has locked or created without a session, until one statement writes them."""

from collections.abc import Collection, Container, Iterable
from typing import Any
from uuid import UUID

from sqlalchemy.orm import ClassManager
from sqlalchemy.orm.attributes import instance_state

from chassis.data.aggregate import Aggregate
from chassis.data.driver.catalog import Catalog
from chassis.data.driver.internals import mark_stored
from chassis.data.orm import plain
from chassis.data.orm.rows import Found, Model
from chassis.data.orm.session import Snapshot
from chassis.data.writes import Write

Key = tuple[Any, Any]  # a model and an id


class Buffer:
    """Holds a batch's plain rows (simple enough for bulk writes, see `plain`) and their changes, without a session."""

    def __init__(self) -> None:
        self.objects: dict[Key, Aggregate | None] = {}  # `None` means that the row does not exist
        self.current: set[Key] = set()  # the keys whose objects are up to date, and need not be read again
        self.used: dict[Key, Snapshot] = {}  # the rows that handlers have received or created
        self._models: set[Model] = set()  # the models of the rows in `used`

    def load(self, model: Model, ids: Iterable[Any], found: Found) -> None:
        """Store the result of a query. An existing object is updated in place, because a handler may hold it."""
        for id_ in ids:
            key, record = (model, id_), found.get(id_)
            if key in self.current:  # a concurrent read has loaded the row meanwhile
                continue
            self.current.add(key)
            if record is None:
                self.objects[key] = None
                self.used.pop(key, None)
                continue
            known = self.objects.get(key)
            row = self.objects[key] = model.__mapper__.class_manager.new_instance() if known is None else known
            vars(row).update(zip(plain.columns_of(model), record[1:], strict=True))
            if known is None:
                mark_stored(row)
            elif key in self.used:
                self.used[key].renew()

    def use(self, key: Key) -> Aggregate | None:
        """Return the row for a handler, and start tracking its changes."""
        if (row := self.objects[key]) is not None and key not in self.used:
            self.used[key] = Snapshot(row)
            self._models.add(key[0])
        return row

    def accepts(self, row: Aggregate) -> bool:
        """Whether `add` can take this row. The session reports a duplicate id, and sets a missing partition."""
        is_new = instance_state(row).transient and isinstance(row.id, UUID) and vars(row).get("partition") is not None
        return is_new and plain.is_plain(type(row)) and self.objects.get((type(row), row.id)) is None

    def add(self, row: Aggregate) -> None:
        key = type(row), row.id
        self.objects[key] = row
        self.use(key)

    def has(self, row: Aggregate) -> bool:
        return self.objects.get((type(row), vars(row).get("id"))) is row

    def partition_of(self, id_: UUID, own: Container[Key]) -> int | None:
        """Return the partition of the row with this id, if `own`, the keys of the current handler's rows, has one."""
        for model in self._models:
            if (model, id_) in own and (row := self.objects[model, id_]) is not None:
                return row.partition
        return None

    def pending(self, keys: Iterable[Key]) -> dict[Key, Aggregate]:
        """Return the rows with these keys that are new or changed."""
        found = {}
        for key in keys:
            if snapshot := self.used.get(key):
                snapshot.flag_changes()
                if instance_state(snapshot.row).modified:
                    found[key] = snapshot.row
        return found

    def can_write(self, keys: Iterable[Key], catalog: Catalog) -> bool:
        """Whether a bulk write can store the pending changes of these rows. In-place changes always qualify."""
        for key in keys:
            if (snapshot := self.used.get(key)) and plain.timestamps(key[0]):
                snapshot.flag_changes()
            if snapshot and instance_state(row := snapshot.row).modified:
                has_same_id = vars(row).get("id") == key[1]
                if not (has_same_id and plain.has_plain_values(row, catalog)):
                    return False
        return True

    def affects(self, model: Model, ids: Collection[Any], catalog: Catalog, own: Iterable[Key]) -> bool:
        """Whether pending changes must be written before these rows are read.

        `own` has the keys of the current handler's rows. A changed one with automatic timestamps counts too, because
        SQLAlchemy's autoflush would set those timestamps before any read.
        """
        if not self.used:
            return False
        if self.pending((model, id_) for id_ in ids) or self.pending(key for key in own if plain.timestamps(key[0])):
            return True
        # An id of another type than UUID may match a pending row in the database, although it matches no key here.
        misspelt = issubclass(model, Aggregate) and not all(isinstance(id_, UUID) for id_ in ids)
        return (misspelt or self.is_opaque(catalog, model)) and bool(self.pending(self.used))

    def is_opaque(self, catalog: Catalog, *read: Model) -> bool:
        """Whether any model in `read` or in the buffer is a view or has triggers, so that side effects are unknown."""
        tables = (each.__table__.description for each in (*read, *self._models))
        return bool(catalog.opaque) and not catalog.opaque.isdisjoint(tables)

    def take_writes(self) -> list[Write]:
        """Return the statements for all pending rows, which count as written from now on."""
        pending = self.pending(self.used)
        writes = plain.take_writes(pending.values())
        for key in pending:
            self.used[key].renew()
        self.current.update(pending)
        return writes

    def forget_unmapped(self, keys: Iterable[Key]) -> None:
        """Drop the attributes of these rows that are not stored, such as the value of a `cached_property`."""
        for model, id_ in keys:
            values = getattr(self.objects[model, id_], "__dict__", {})
            for name in values.keys() - plain.columns_of(model).keys() - {ClassManager.STATE_ATTR}:
                del values[name]

"""Writes the rows that a restore has carried over, before the service does any other work.

`quicksand restore --in-place` reads each table that `chassis_carried_tables` names in the old database. It stores the
rows in `chassis_carried` of the recovered database, before that database replaces the old one.
"""
# ruff: noqa: S608  the names of tables and columns come from the model, and are quoted

from collections.abc import Awaitable, Callable
from typing import Any, cast

from sqlalchemy import Row, Table, TextClause, text

from chassis.data import Base, Database, Transaction
from chassis.data.database import unavailable
from chassis.data.driver.compiled import DIALECT
from chassis.data.systemic import systemic
from chassis.runtime import NotYetError, Part, Shared, Stage
from chassis.telemetry import get_logger

DECLARE = text("INSERT INTO chassis_carried_tables VALUES (:name) ON CONFLICT DO NOTHING")
# Deletes the rows that have a newer copy, and those that need no write.
SIFT = """
    DELETE FROM chassis_carried WHERE position IN (
        SELECT position FROM (
            SELECT carried.position, row_number() OVER (PARTITION BY {new_key} ORDER BY carried.position DESC) AS age,
                EXISTS (SELECT FROM {table} AS old WHERE ({old_key}) = ({new_key}) AND (
                    NOT :replace OR to_jsonb(old.*) = to_jsonb(jsonb_populate_record(old.*, carried.record)))) AS known
            FROM chassis_carried AS carried, jsonb_populate_record(CAST(NULL AS {table}), carried.record) AS new
            WHERE carried.name = :name) AS sifted
        WHERE age > 1 OR known)
"""
# Waits for the lock, so that no instance starts while another one is still writing.
NEXT = text("""
    SELECT position, ARRAY(SELECT jsonb_object_keys(record)) AS columns FROM chassis_carried
    WHERE name = :name ORDER BY position LIMIT 1 FOR UPDATE
""")
WRITE = """
    WITH carried AS (DELETE FROM chassis_carried WHERE position = :position RETURNING record)
    INSERT INTO {table} ({columns}) OVERRIDING SYSTEM VALUE
    SELECT {new} FROM carried, jsonb_populate_record(CAST(NULL AS {table}), carried.record) AS new
    ON CONFLICT ({key}) DO UPDATE SET ({columns}) = ROW({excluded}) RETURNING {key}
"""


class CarriedRowError(NotYetError):
    """A carried row cannot be written. The service waits, because it would otherwise act without that fact."""

    dependency = "restore"


class CarriedOver(Part):
    """The part that keeps the rows of `model` through `quicksand restore --in-place`.

    At the first start after a restore, and before any route, handler, timer or effect runs, the service writes each row
    that the restored table lacks, or has in another state. Without `replace`, it writes only the missing ones. The
    restore still brings deleted rows back.

    `handler` is called once for each written row, in the same transaction, which covers all tenants. The other tables
    may be in any earlier state. If it raises, the service does not start.

    Raises `ValueError` if the table has a foreign key, or a primary key from a sequence.

    ```python
    async def stop_newsletter(opt_out: OptOut, transaction: Transaction) -> None:
        await transaction.execute(delete(Subscription).where(Subscription.reader == opt_out.reader))

    service = Service(settings, CONTRACT, CarriedOver(OptOut, stop_newsletter))
    ```
    """

    stage = Stage.SCHEDULE

    def __init__[ModelT: Base](
        self,
        model: type[ModelT],
        handler: Callable[[ModelT, Transaction], Awaitable[None]] | None = None,
        *,
        replace: bool = True,
    ) -> None:
        self._model, self._handler, self._replace = model, handler, replace
        self._table = cast("Table", model.__table__)
        self._name = DIALECT.identifier_preparer.format_table(self._table)
        if self._table.foreign_keys:
            raise ValueError(
                f"{self._name} is carried over, and may outlive the rows it refers to: drop its foreign key"
            )
        if self._table.autoincrement_column is not None:
            raise ValueError(
                f"{self._name} is carried over, and a restore rewinds sequences: give it a UUID as its key"
            )

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)

    async def open(self) -> None:
        """Declare the table, and write its carried rows. Raises `NotYetError` if one cannot be written."""
        async with self._database.transaction("restore", serializable=False) as transaction:
            await transaction.access.fetch(DECLARE, {"name": self._name})
            if not await transaction.access.fetch(NEXT, {"name": self._name}):
                return
            await transaction.cover_all_tenants()
            await transaction.execute(self._statement(SIFT), {"name": self._name, "replace": self._replace})
        while await self._write_next():
            pass

    async def _write_next(self) -> bool:
        """Write one row and call the handler. Returns whether there was a row."""
        carried = None
        try:
            async with self._database.transaction("restore") as transaction:
                await transaction.cover_all_tenants()
                if carried := (await transaction.execute(NEXT, {"name": self._name})).first():
                    await self._write(carried, transaction)
        except Exception as error:
            if carried is None or unavailable(error) or systemic(error):
                raise
            get_logger().exception("a carried row cannot be written", table=self._name)
            raise CarriedRowError(
                f"a row of {self._name} that a restore has carried over raises {type(error).__name__}: correct the"
                f" code, or forget the row with DELETE FROM chassis_carried WHERE position = {carried.position}"
            ) from None
        return carried is not None

    async def _write(self, carried: Row[Any], transaction: Transaction) -> None:
        # A migration since the restore may have added or dropped columns.
        columns = [each.name for each in self._table.columns if each.name in carried.columns and not each.computed]
        statement = self._statement(WRITE, columns).columns(*self._table.primary_key)
        key = (await transaction.execute(statement, {"position": carried.position})).one()
        get_logger().info("a restore has carried over a row", table=self._name)
        if self._handler:
            row = await transaction.session.get_one(self._model, tuple(key), with_for_update=True)
            await self._handler(row, transaction)

    def _statement(self, template: str, columns: list[str] | None = None) -> TextClause:
        def listed(names: list[str] | None, prefix: str = "") -> str:
            return ", ".join(prefix + DIALECT.identifier_preparer.quote(each) for each in names or ())

        key = [each.name for each in self._table.primary_key]
        return text(
            template.format(
                table=self._name,
                key=listed(key),
                old_key=listed(key, "old."),
                new_key=listed(key, "new."),
                columns=listed(columns),
                new=listed(columns, "new."),
                excluded=listed(columns, "excluded."),
            )
        )

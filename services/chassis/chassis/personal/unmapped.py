"""Finds database columns that have the name of a personal field, but are not in any model."""

from collections import defaultdict

from sqlalchemy import Table, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.personal.aliases import Fields
from chassis.personal.inventory import Inventory, quoted
from chassis.schema.catalog import ALL_TABLES, CHASSIS_TABLES

COLUMNS = text(f"""
    SELECT own.name AS table, attname AS name, attnotnull AS required, model
    FROM ({ALL_TABLES.text}) AS own JOIN pg_attribute ON attrelid = own.oid
    LEFT JOIN unnest(CAST(:models AS text[])) AS model ON to_regclass(model) = own.oid
    WHERE attname = ANY(CAST(:names AS text[])) AND attgenerated = '' AND has_table_privilege(own.oid, 'SELECT')
    ORDER BY 1, 2
""")  # noqa: S608  a constant


async def find(connection: AsyncConnection, inventory: Inventory, of_others: Fields) -> dict[Table, list[str]]:
    """Return the unmapped columns that an erasure sets to NULL, keyed by table.

    `of_others` holds the personal fields that other services have reported. Raises `ValueError` for an unmapped column
    that cannot be set to NULL, unless the service lists the column in `keep` as not personal.
    """
    fields, found = inventory.fields(of_others), defaultdict(list)
    tables = {quoted(each): each for each in inventory.declared_tables}
    for column in await connection.execute(COLUMNS, {"models": [*tables], "names": [*fields, *of_others]}):
        name, table = f"{column.table}.{column.name}", tables.get(column.model)
        is_mapped = table is not None and column.name in {each.name for each in table.columns}
        if is_mapped or name in inventory.kept_paths or column.table in CHASSIS_TABLES:
            continue
        if column.model not in inventory.tables:
            remedy = "give its table a model, with a column in the erasure's `subjects` or `users`"
        elif column.name not in fields:
            remedy = f"add {column.name!r} to the erasure's `also`"
        elif column.required:
            remedy = "make it nullable"
        else:
            found[tables[column.model]].append(column.name)
            continue
        raise ValueError(f"{name} is in no model, and may be personal: drop it, add {name!r} to `keep`, or {remedy}")
    return found

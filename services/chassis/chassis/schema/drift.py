"""Finds *drift* from a forgotten migration: tables and columns that a service's models have and its database lacks.

Besides names, it compares what Postgres would not reject by itself: rows that only a unique key, a foreign key or a
check would stop, and values that a column's type rounds. Extra tables, columns and constraints in the database are not
drift, so older code runs on a newer schema.
"""

import importlib
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import redirect_stdout, suppress

from sqlalchemy import DateTime, Float, Numeric, Table, UniqueConstraint, text

from chassis import engines
from chassis.data.driver.internals import is_temporary
from chassis.data.orm import other_bases
from chassis.data.orm.registries import registry_of
from chassis.schema import checks

# Lists the columns of each table and view, under the qualified name, and also the plain name if on the search path.
# A table's list goes on with a line `COLUMN\tTYPE` for each column, `\tCOLUMN\tCOLUMN..` for each unique key, and
# `\nCOLUMN\nCOLUMN..` for each foreign key.
CATALOG = text("""
    SELECT name, ARRAY(
        SELECT CAST(attname AS text) FROM pg_attribute WHERE attrelid = pg_class.oid
        UNION ALL SELECT attname || chr(9) || format_type(atttypid, atttypmod) FROM pg_attribute
            WHERE attrelid = pg_class.oid AND relkind IN ('r', 'p')
        UNION ALL SELECT chr(9) || array_to_string(ARRAY(
            SELECT attname FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY (indkey[0 : indnkeyatts - 1])
        ), chr(9)) FROM pg_index WHERE indrelid = pg_class.oid AND indisunique
        UNION ALL SELECT chr(10) || array_to_string(ARRAY(
            SELECT attname FROM pg_attribute WHERE attrelid = conrelid AND attnum = ANY (conkey)
        ), chr(10)) FROM pg_constraint WHERE conrelid = pg_class.oid AND contype = 'f')
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, unnest(ARRAY[
        nspname || '.' || relname, CASE WHEN pg_table_is_visible(pg_class.oid) THEN CAST(relname AS text) END]) AS name
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND name IS NOT NULL
""")
MAX_NAMED = 3
INTEGERS = ("smallint", "integer", "bigint")

Catalog = Mapping[str, Sequence[str]]
Missing = Sequence[tuple[str, str]]  # the name of a table or column, and what it lacks


def import_models(service: str) -> None:
    """Import the service's models. Errors are ignored: the service checks again at startup."""
    with suppress(Exception, SystemExit), redirect_stdout(sys.stderr):  # stdout is reserved for the job's result
        engines.modules(service, "models")


def find(service: str, catalog: Catalog, more: Missing = (), exempt_sql: str = "") -> str | None:
    """Return an error message if the models need what the database lacks, except for names in `exempt_sql`."""
    missing = [
        what
        for name, what in (*_missing(service, catalog), *more)
        if not re.search(rf"(?<!\w){re.escape(name)}(?!\w)", exempt_sql, re.IGNORECASE)
    ]
    if not missing:
        return None
    named = ", ".join(missing[:MAX_NAMED]) + (f" and {len(missing) - MAX_NAMED} more" if missing[MAX_NAMED:] else "")
    return (
        f"the database of '{service}' lacks {named}, which its models have:"
        f' run quicksand new-migration {service} "what has changed". Give the base of models for another database'
        ' MetaData(info={"external": True})'
    )


def checked_tables(service: str, catalog: Catalog) -> list[Table]:
    """Return the service's tables that exist, and whose models declare a check."""
    registry = registry_of(importlib.import_module(service).__path__[0])
    tables = sorted({**other_bases.tables(service), **registry.metadata.tables}.items())
    return [table for name, table in tables if _is_own_table(name, catalog) and checks.declared(table)]


def _is_own_table(name: str, catalog: Catalog) -> bool:
    """Whether the table exists, and is neither a view nor in another application's schema."""
    return "." not in name and any(line.find("\t") > 0 for line in catalog.get(name, ()))


def _missing(service: str, catalog: Catalog) -> Iterator[tuple[str, str]]:
    """Yield the name of each table or column that differs, and what is missing."""
    registry = registry_of(importlib.import_module(service).__path__[0])
    # Report a missing table only if the service declares it, or if it references a table that the service declares. A
    # library may declare tables that this service does not use.
    packages = engines.packages(service)
    own = {each.local_table for each in registry.mappers if each.class_.__module__.partition(".")[0] in packages}
    others = other_bases.tables(service)
    own_names = {table.fullname for table in own if isinstance(table, Table)} | others.keys()
    for name, table in sorted({**others, **registry.metadata.tables}.items()):
        if name in catalog:
            absent = [column.name for column in table.columns if column.name not in catalog[name]]
            yield from ((column, f"the column {name}.{column}") for column in absent)
            if not absent and _is_own_table(name, catalog):
                yield from ((table.name, what) for what in _unenforced(table, catalog))
            continue
        is_own = own_names & {name, *(key.target_fullname.rpartition(".")[0] for key in table.foreign_keys)}
        if is_own and not is_temporary(table):
            yield table.name, f"the table {name}"


def _unenforced(table: Table, catalog: Catalog) -> Iterator[str]:
    """Yield the keys and the precision that a table lacks. An index on an expression counts as any unique key."""
    lines = catalog[table.name]
    types = dict(line.split("\t", 1) for line in lines if line.find("\t") > 0)
    keys = [{*line.split("\t")} - {""} for line in lines if line.startswith("\t")]
    declared = [each.columns for each in table.constraints if isinstance(each, UniqueConstraint)]
    for columns in [*declared, *(index.columns for index in table.indexes if index.unique)]:
        names = [column.name for column in columns]
        if not any(key <= {*names} for key in keys):
            yield f"a unique key on {table.name}({', '.join(names)})"
    references = [{*line.split("\n")} for line in lines if line.startswith("\n")]
    for reference in sorted(table.foreign_key_constraints, key=lambda each: [*each.column_keys]):
        names, target = [column.name for column in reference.columns], reference.elements[0].target_fullname
        if _is_own_table(target.rpartition(".")[0], catalog) and not any({*names} <= each for each in references):
            yield f"a foreign key on {table.name}({', '.join(names)})"
    for column in table.columns:
        stored, wanted = types.get(column.name, ""), column.type
        if isinstance(wanted, Numeric | Float):
            scale, limit = getattr(wanted, "scale", None), re.fullmatch(r"numeric\(\d+,(\d+)\)", stored)
            if (stored in INTEGERS and scale != 0) or (limit and (scale or 0) > int(limit[1])):
                yield f"the decimals of {table.name}.{column.name}"
        elif isinstance(wanted, DateTime) and stored == "date":
            yield f"the time of day of {table.name}.{column.name}"

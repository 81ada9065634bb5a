"""Finds *drift* from a forgotten migration: tables and columns that a service's models have and its database lacks.

Only names are compared. Extra tables and columns in the database are not drift, so older code runs on a newer schema.
"""

import importlib
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import redirect_stdout, suppress

from sqlalchemy import Table, text

from chassis import engines
from chassis.data.driver.internals import is_temporary
from chassis.data.orm import other_bases
from chassis.data.orm.registries import registry_of

# Lists the columns of each table and view, under the qualified name, and also the plain name if on the search path.
CATALOG = text("""
    SELECT name, ARRAY(SELECT CAST(attname AS text) FROM pg_attribute WHERE attrelid = pg_class.oid)
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, unnest(ARRAY[
        nspname || '.' || relname, CASE WHEN pg_table_is_visible(pg_class.oid) THEN CAST(relname AS text) END]) AS name
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND name IS NOT NULL
""")
MAX_NAMED = 3

Catalog = Mapping[str, Sequence[str]]


def import_models(service: str) -> None:
    """Import the service's models. Errors are ignored: the service checks again at startup."""
    with suppress(Exception, SystemExit), redirect_stdout(sys.stderr):  # stdout is reserved for the job's result
        engines.modules(service, "models")


def find(service: str, catalog: Catalog, exempt_sql: str = "") -> str | None:
    """Return an error message if the models need what the database lacks, except for names in `exempt_sql`."""
    missing = [
        f"the column {table.fullname}.{column}" if column else f"the table {table.fullname}"
        for table, column in _missing(service, catalog)
        if not re.search(rf"(?<!\w){re.escape(column or table.name)}(?!\w)", exempt_sql, re.IGNORECASE)
    ]
    if not missing:
        return None
    named = ", ".join(missing[:MAX_NAMED]) + (f" and {len(missing) - MAX_NAMED} more" if missing[MAX_NAMED:] else "")
    return (
        f"the database of '{service}' lacks {named}, which its models have:"
        f' run quicksand new-migration {service} "what has changed". Give the base of models for another database'
        ' MetaData(info={"external": True})'
    )


def _missing(service: str, catalog: Catalog) -> Iterator[tuple[Table, str | None]]:
    registry = registry_of(importlib.import_module(service).__path__[0])
    # Report a missing table only if the service declares it, or if it references a table that the service declares. A
    # library may declare tables that this service does not use.
    packages = engines.packages(service)
    own = {each.local_table for each in registry.mappers if each.class_.__module__.partition(".")[0] in packages}
    others = other_bases.tables(service)
    own_names = {table.fullname for table in own if isinstance(table, Table)} | others.keys()
    for name, table in sorted({**others, **registry.metadata.tables}.items()):
        if name in catalog:
            yield from ((table, column.name) for column in table.columns if column.name not in catalog[name])
            continue
        is_own = own_names & {name, *(key.target_fullname.rpartition(".")[0] for key in table.foreign_keys)}
        if is_own and not is_temporary(table):
            yield table, None

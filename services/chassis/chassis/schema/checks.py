"""Finds the CHECK constraints that a model declares and its table lacks.

Postgres rewrites a condition when it stores it, so the planner compares them, and not their text or their names.
"""

from collections.abc import Iterable

from sqlalchemy import CheckConstraint, Connection, Table, text
from sqlalchemy.exc import DBAPIError

from chassis.data.database import transient

STORED = text("""
    SELECT format_type(reltype, NULL), ARRAY(
        SELECT pg_get_expr(conbin, conrelid) FROM pg_constraint WHERE contype = 'c' AND conrelid = pg_class.oid)
    FROM pg_class WHERE oid = to_regclass(quote_ident(:table))
""")
# Selects from the row type, so that no policy of the table applies.
PLAN = "EXPLAIN (COSTS OFF) SELECT FROM json_populate_record(CAST(NULL AS {type}), NULL) AS {table} WHERE {condition}"


def declared(table: Table) -> list[CheckConstraint]:
    """Return the model's checks, without those that an enum type has created."""
    constraints = {each for owner in (table, *table.columns) for each in owner.constraints}
    checks = [each for each in constraints if isinstance(each, CheckConstraint) and not each._type_bound]  # noqa: SLF001  as Alembic does
    return sorted(checks, key=lambda each: str(each.sqltext))


def conditions(connection: Connection, table: Table) -> dict[CheckConstraint, str]:
    """Return the condition of each declared check as SQL."""
    options = {"literal_binds": True, "include_table": False}
    return {each: str(each.sqltext.compile(connection, compile_kwargs=options)) for each in declared(table)}


def missing(connection: Connection, tables: Iterable[Table]) -> list[tuple[str, str]]:
    """Return the table's name and a description for each check that is neither stored, nor implied by stored ones."""
    return [
        (table.name, f"CHECK ({condition}) on {table.name}")
        for table in tables
        for condition in conditions(connection, table).values()
        if not _is_enforced(connection, table.name, condition)
    ]


def _is_enforced(connection: Connection, table: str, condition: str) -> bool:
    type_, stored = connection.execute(STORED, {"table": table}).one()
    connection.execute(text("SET LOCAL constraint_exclusion = on"))  # the planner then reduces a contradiction to false
    alias = connection.dialect.identifier_preparer.quote(table)

    def plan(where: str) -> list[str]:
        with connection.begin_nested():
            return [*connection.exec_driver_sql(PLAN.format(type=type_, table=alias, condition=where)).scalars()]

    try:
        is_stored = plan(condition) in map(plan, stored)
        return is_stored or plan(" AND ".join([*stored, f"NOT ({condition})"])) == plan("false")
    except DBAPIError as error:
        if transient(error):
            raise
        return False  # it names a function, a column or an enum's value that is missing, too

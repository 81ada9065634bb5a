"""Lets erasures and rebuilds see the rows of all tenants under row-level security.

A table opts in with a policy on the setting `chassis.all_rows`. Unlike `BYPASSRLS`, that needs no superuser, and
concerns one table. Postgres hides rows without an error, so the policies are checked before a result is trusted.
"""

from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Transaction

SETTING = "chassis.all_rows"
CONDITION = f"current_setting('{SETTING}', true) = 'on'"
STORED_CONDITION = f"(current_setting('{SETTING}'::text, true) = 'on'::text)"  # as Postgres prints it

# The tables in $1 whose policies may hide a row from a command in $2.
# A row is visible if any permissive policy admits it, and every restrictive one.
HIDDEN = f"""
    WITH policies AS (
        SELECT format('%I.%I', schemaname, tablename) AS name, cmd, permissive = 'PERMISSIVE' AS permissive,
               qual IN ('true', $${STORED_CONDITION}$$) OR qual ^@ $$({STORED_CONDITION} OR $$ AS admits_all
        FROM pg_policies WHERE qual IS NOT NULL AND EXISTS (
            SELECT FROM unnest(roles) AS role
            WHERE CASE role WHEN 'public' THEN true ELSE pg_has_role(role, 'USAGE') END)
    )
    SELECT oid::regclass::text, bool_or(restricted)
    FROM pg_class, unnest($2::text[]) AS command, LATERAL (
        SELECT bool_or(permissive AND admits_all) AS admitted, bool_or(NOT permissive AND NOT admits_all) AS restricted
        FROM policies WHERE name = format('%s.%I', relnamespace::regnamespace, relname) AND cmd IN ('ALL', command)
    ) AS found
    WHERE relrowsecurity AND row_security_active(oid) AND (admitted IS NOT TRUE OR restricted)
      AND oid = ANY($1::text[]::regclass[])
    GROUP BY 1 ORDER BY 1
"""  # noqa: S608  constants
SET = text(f"SELECT set_config('{SETTING}', :value, true)")


class HiddenRowsError(ValueError):
    """Row-level security may hide rows. `hidden` is the result of `HIDDEN`."""

    def __init__(self, hidden: Iterable[Iterable[object]]) -> None:
        remedies = {
            str(table): f"begin each restrictive policy of {table} with: {CONDITION} OR"
            if restricted
            else f"CREATE POLICY all_rows ON {table} USING ({CONDITION})"
            for table, restricted in hidden
        }
        super().__init__(
            f"row-level security hides rows of {', '.join(remedies)}: in a migration, {'; '.join(remedies.values())}"
        )


@asynccontextmanager
async def all_rows(transaction: Transaction, tables: Sequence[str], *commands: str) -> AsyncIterator[AsyncConnection]:
    """The transaction's connection, on which these SQL commands reach every row of the tables, whose names are quoted.

    The session's loader criteria do not apply to it. Raises `HiddenRowsError`. After another error, roll back.
    """
    await transaction.session.flush()
    connection = await transaction.session.connection()
    if hidden := (await connection.exec_driver_sql(HIDDEN, (tables, commands))).all():
        raise HiddenRowsError(hidden)
    await connection.execute(SET, {"value": "on"})
    yield connection
    await connection.execute(SET, {"value": ""})

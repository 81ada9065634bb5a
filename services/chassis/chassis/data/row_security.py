"""Lets jobs, erasures and rebuilds see the rows of all tenants under row-level security.

A table opts in with a policy on the setting `chassis.all_rows`. Unlike `BYPASSRLS`, such a policy needs no superuser,
and affects only one table. Postgres hides rows without an error, so the policies are checked before a result is
trusted.
"""

from collections.abc import Iterable, Sequence
from contextvars import ContextVar
from functools import cache

from sqlalchemy import text

from chassis.data.driver.access import Access
from chassis.telemetry import get_logger

SETTING = "chassis.all_rows"
CONDITION = f"current_setting('{SETTING}', true) = 'on'"
STORED_CONDITION = f"(current_setting('{SETTING}'::text, true) = 'on'::text)"  # as Postgres prints it

# Finds the tables in $1 whose policies may hide a row from an SQL command in $2.
# A row is visible if at least one permissive policy and all restrictive policies admit the row.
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
FIND_HIDDEN = text(HIDDEN.replace("$1", "(:tables)").replace("$2", "(:commands)"))
SET = text(f"SELECT set_config('{SETTING}', :value, true)")
# Finds the tables under row-level security that this transaction has used, by looking at the transaction's locks.
# `has_tenant` is true if a setting that one of the table's policies reads has a value.
USED = text(r"""
    SELECT CAST(CAST(relation AS regclass) AS text) AS name, bool_or(mode = 'RowExclusiveLock') AS is_written, EXISTS (
        SELECT FROM pg_policy,
            regexp_matches(pg_get_expr(polqual, polrelid), $$current_setting\('([^']+)'$$, 'g') AS read
        WHERE polrelid = relation AND current_setting(read[1], true) <> '') AS has_tenant
    FROM pg_locks WHERE pid = pg_backend_pid() AND row_security_active(relation) GROUP BY relation
""")

# The running job's name. Jobs are checked for a missing tenant, because no request or event sets one for them.
current_job = ContextVar("job", default="")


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


async def require_visible(access: Access, tables: Sequence[str], *commands: str) -> None:
    """Raise `HiddenRowsError` unless these SQL commands reach every row of the tables while `SETTING` is on."""
    if tables and (hidden := await access.fetch(FIND_HIDDEN, {"tables": tables, "commands": commands})):
        raise HiddenRowsError(hidden)


async def require_all_seen(access: Access) -> None:
    """Raise `HiddenRowsError` if, despite `SETTING`, a policy may have hidden a row from this transaction."""
    used = await access.fetch(USED, {})
    await require_visible(access, [table.name for table in used if table.is_written], "UPDATE", "DELETE")
    await require_visible(access, [table.name for table in used], "SELECT")


async def warn_without_tenant(access: Access) -> None:
    """Log a warning, once for each job, if this transaction has used a secured table without a tenant."""
    if tables := sorted(table.name for table in await access.fetch(USED, {}) if not table.has_tenant):
        _warn(current_job.get(), ", ".join(tables))


@cache
def _warn(job: str, tables: str) -> None:
    advice = "begin its transaction with `await transaction.cover_all_tenants()`, or choose a tenant"
    get_logger().warning(f"a job has no tenant, so row-level security hides rows: {advice}", job=job, tables=tables)

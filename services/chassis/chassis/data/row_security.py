"""Lets jobs, erasures and rebuilds see the rows of all tenants under row-level security.

A table opts in with a policy on the setting `chassis.all_rows`. Unlike `BYPASSRLS`, such a policy needs no superuser,
and affects only one table. Postgres hides rows without an error, so the policies are checked before a result is
trusted.
"""

from collections.abc import Collection, Iterable, Sequence
from contextvars import ContextVar

from sqlalchemy import text

from chassis.data.driver.access import Access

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
USED = text("""
    SELECT relation, CAST(CAST(relation AS regclass) AS text) AS name, bool_or(mode = 'RowExclusiveLock') AS is_written
    FROM pg_locks WHERE pid = pg_backend_pid() AND row_security_active(relation) GROUP BY relation
""")
# A table `lacks_tenant` if its policies read settings, directly or in a function, and none of those has a value. That
# does not apply if the role may admit rows instead, or if a policy admits all. Any value of `SETTING`, also "off", says
# that the transaction has seen all tenants.
TENANTS = text(rf"""
    SELECT name, coalesce(current_setting('{SETTING}', true), '') = '' AND coalesce((
        SELECT bool_or(settings > 0) AND NOT bool_or(has_value OR source ~* '(current|session)_(user|role)|pg_has_role')
           AND (bool_or(settings > 0 AND NOT polpermissive) OR NOT bool_or(settings = 0 AND polpermissive AND (
               polroles <> '{{0}}' AND source !~ '{SETTING}' OR source = 'true' AND (polcmd = '*' OR NOT is_written))))
        FROM pg_policy AS policy, concat(pg_get_expr(polqual, polrelid), (
            SELECT string_agg(coalesce(pg_get_function_sqlbody(pg_proc.oid), prosrc), ' ')
            FROM pg_depend JOIN pg_proc ON refobjid = pg_proc.oid AND refclassid = CAST('pg_proc' AS regclass)
            WHERE objid = policy.oid AND classid = CAST('pg_policy' AS regclass))) AS source, LATERAL (
            SELECT count(*) AS settings, count(nullif(current_setting(read[1], true), '')) > 0 AS has_value
            FROM regexp_matches(source, $$current_setting\s*\(\s*'([^']+)'\s*[:,)]$$, 'gi') AS read
            WHERE read[1] <> '{SETTING}') AS found
        WHERE polrelid = relation AND polqual IS NOT NULL AND (polcmd IN ('*', 'r') OR is_written) AND EXISTS (
            SELECT FROM unnest(polroles) AS role WHERE CASE role WHEN 0 THEN true ELSE pg_has_role(role, 'USAGE') END)
    ), false) AS lacks_tenant FROM ({USED.text}) AS used
""")  # noqa: S608  constants

# The running job's name. Like handlers, jobs are checked for a missing tenant.
current_job = ContextVar("job", default="")


class NoTenantError(ValueError):
    """A handler or a job has used a secured table without a tenant, so it has missed rows."""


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


async def require_tenant(access: Access, had_tenant: Collection[str] = ()) -> set[str]:
    """Raise `NoTenantError` if this transaction has used a table whose policies find no tenant.

    Returns the secured tables that it has used. Those in `had_tenant` are accepted, as the tenant may have been reset.
    """
    used = await access.fetch(TENANTS, {})
    if tables := sorted(table.name for table in used if table.lacks_tenant and table.name not in had_tenant):
        raise NoTenantError(
            f"there is no tenant, so row-level security hides rows of {', '.join(tables)}: set the tenant before the"
            " first statement, or begin a transaction with `await transaction.cover_all_tenants()`"
        )
    return {table.name for table in used}

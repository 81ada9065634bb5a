"""Makes sure that row-level security hides no rows from `verify`, which would miss violations in hidden rows.

The chassis has the same test for erasing personal data. The test is repeated here to keep `verify` independent.
"""

from quicksand.base.errors import StackError
from quicksand.clients.database import Node

CONDITION = "current_setting('chassis.all_rows', true) = 'on'"
PRINTED = "(current_setting('chassis.all_rows'::text, true) = 'on'::text)"  # as Postgres prints `CONDITION`
SECURED = """
    SELECT oid, oid::regclass::text FROM pg_class
    WHERE relrowsecurity AND row_security_active(oid) AND has_any_column_privilege(oid, 'SELECT') ORDER BY 2
"""
READ_POLICIES = """
    SELECT polpermissive, pg_get_expr(polqual, polrelid) FROM pg_policy
    WHERE polrelid = $1 AND polcmd IN ('*', 'r') AND polqual IS NOT NULL
      AND EXISTS (SELECT FROM unnest(polroles) AS role WHERE role = 0 OR pg_has_role(role, 'USAGE'))
"""


async def see_all_rows(databases: Node) -> None:
    """Let these connections read the rows of all tenants. Raises `StackError` if a table's policies do not allow it."""
    for service, connection in databases.items():
        await connection.execute("SET chassis.all_rows = 'on'")
        remedies = {}
        for oid, table in await connection.fetch(SECURED):
            policies = await connection.fetch(READ_POLICIES, oid)
            if not all(_admits_all(condition) for permissive, condition in policies if not permissive):
                remedies[table] = f"begin each restrictive policy of {table} with: {CONDITION} OR"
            elif not any(_admits_all(condition) for permissive, condition in policies if permissive):
                remedies[table] = f"CREATE POLICY all_rows ON {table} USING ({CONDITION})"
        if remedies:
            raise StackError(
                f"{service} cannot be verified, because row-level security hides rows of {', '.join(remedies)}:"
                f" in a migration, {'; '.join(remedies.values())}"
            )


def _admits_all(condition: str) -> bool:
    """Whether a policy's condition is true for every row once `chassis.all_rows` is on."""
    return condition in ("true", PRINTED) or condition.startswith(f"({PRINTED} OR ")

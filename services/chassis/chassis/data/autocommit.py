"""Runs a statement that cannot be in a transaction, with the settings that the service's listeners make for one.

A listener of `after_begin` sets the tenant with `SET LOCAL`, which a procedure's COMMIT would end. So the listeners run
in a transaction of their own, and their settings are extended to the session. The pool resets them.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Row, event, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.ext.asyncio import AsyncSession

from chassis.data.driver.access import SessionAccess
from chassis.data.driver.compiled import Statement
from chassis.data.orm.session import announce_begin

NEEDS_AUTOCOMMIT = {"25001", "2D000"}  # active_sql_transaction, as for VACUUM; invalid_transaction_termination
# Postgres does not list custom settings such as `app.tenant`. So this tries every dotted name in the listeners' SQL,
# and in the functions that change a setting. For a name such as `'app.' || key`, it tries that prefix with every word.
EXTEND_SETTINGS = text(r"""
    WITH sources AS (
        SELECT CAST(:sent AS text) AS source UNION ALL
        SELECT body FROM pg_proc, coalesce(pg_get_function_sqlbody(oid), prosrc) AS body
        WHERE body ~* 'set_config|set\s+local'
    ), custom AS (
        SELECT lower(found[1]) AS name
        FROM sources, regexp_matches(replace(source, '"', ''), '(\w+(\.\w+)+)', 'g') AS found
        UNION SELECT lower(prefix[1] || word[1])
        FROM (SELECT DISTINCT regexp_matches(source, '(\w+\.)[''%]', 'g') FROM sources) AS prefixes (prefix),
            (SELECT DISTINCT regexp_matches(source, '\w+', 'g') FROM sources) AS words (word)
    )
    SELECT set_config(name, value, false) FROM (
        SELECT name FROM custom EXCEPT SELECT name FROM pg_settings
        UNION SELECT name FROM pg_settings WHERE source = 'session' AND name !~ '^transaction_'
        UNION SELECT 'role'
    ) AS names, current_setting(name, true) AS value WHERE value IS NOT NULL
""")


def needs_autocommit(error: DBAPIError) -> bool:
    """Whether Postgres has rejected a statement only because it ran in a transaction."""
    return getattr(error.orig, "sqlstate", None) in NEEDS_AUTOCOMMIT


async def fetch(session: AsyncSession, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
    """Run the statement in a session that is in autocommit mode, and return its rows."""
    connection, sent = await session.connection(), list[object]()
    driver: Any = (await connection.get_raw_connection()).driver_connection
    event.listen(connection.sync_connection, "before_cursor_execute", lambda *call: sent.extend(call[2:4]))
    async with driver.transaction():
        await session.run_sync(announce_begin)
        await connection.execute(EXTEND_SETTINGS, {"sent": " ".join(map(str, sent))})
    return await SessionAccess(session).fetch(statement, parameters)

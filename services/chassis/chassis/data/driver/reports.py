"""Lets reporting queries use sequential scans, which a service's connections otherwise avoid (`pool.PLANNER`)."""

import re
from contextlib import suppress
from functools import lru_cache
from typing import Any

# Allows sequential scans, and returns the previous settings for `RESTORE`. It also forces a new plan for each
# execution, so that a report keeps no plan from when its tables were small.
ALLOW = """
    WITH previous (scans, plans) AS MATERIALIZED (
        SELECT current_setting('enable_seqscan'), current_setting('plan_cache_mode')
    )
    SELECT scans, plans, set_config('enable_seqscan', 'on', $1), set_config('plan_cache_mode', 'force_custom_plan', $1)
    FROM previous
"""
RESTORE = "SELECT set_config('enable_seqscan', $2, $1), set_config('plan_cache_mode', $3, $1)"


@lru_cache(maxsize=1000)
def is_report(sql: str) -> bool:
    """Whether this is a read that may group, join or sort whole tables. A wrong guess costs only time."""

    def has(pattern: str) -> bool:
        return re.search(rf"(?<!')\b({pattern})\b", sql, re.IGNORECASE) is not None

    if has("INSERT|UPDATE|DELETE|SHARE"):
        return False
    return (
        has(r"GROUP\s+BY|OVER|DISTINCT(?!\s+(ON|FROM)\b)")
        or (has("JOIN") and has(r"(count|sum|avg|min|max|\w+_agg)(?=\()"))
        or (has(r"JOIN|ORDER\s+BY") and not has("WHERE|LIMIT"))
    )


def execute_report(cursor: Any, sql: str, parameters: Any, context: Any) -> bool:
    """A `do_execute` listener that runs a report, with two more round trips. Returns whether it ran the SQL."""
    if context is None or not context.execution_options.get("report", is_report(sql)):
        return False
    connection = context.root_connection.connection.dbapi_connection
    settings, local = connection.cursor(), not connection.autocommit
    settings.execute(ALLOW, (local,))
    previous = settings.fetchone()[:2]
    try:
        cursor.execute(sql, parameters)
    except Exception:  # a cancellation needs no restore, because SQLAlchemy then discards the connection
        # Fails in an aborted transaction, whose rollback restores the settings anyway.
        with suppress(context.dialect.loaded_dbapi.Error):
            settings.execute(RESTORE, (local, *previous))
        raise
    settings.execute(RESTORE, (local, *previous))
    return True

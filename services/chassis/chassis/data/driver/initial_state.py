"""Records the settings that a service's `connect` listeners make, so that the pool can restore them after a reset.

Calling the listeners again would repeat their side effects, such as the registration of codecs.
"""

import re
from functools import cache
from typing import Any

from sqlalchemy.util import await_only

from chassis.data.driver.internals import Connection
from chassis.telemetry import get_logger

# Returns the SQL that restores the session's settings, and whether the session has a temporary table or an advisory
# lock. Postgres does not list custom settings, such as `app.region`, so their names are searched for in the SQL that
# the listeners have sent ($1), and in the source of user-defined functions. The role is restored last, because that
# role may lack the privilege to change another setting.
CUSTOM_NAME = r"\w+(?:\.\w+)+"
STATE = rf"""
    SELECT string_agg(
               format('SELECT set_config(%L, %L, false);', name, current_setting(name)), ' ' ORDER BY name = 'role'),
           pg_my_temp_schema() <> 0
               OR EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid())
    FROM (SELECT name FROM pg_settings WHERE source = 'session' AND name !~ '^transaction_'
          UNION SELECT 'role'
          UNION SELECT unnest($1::text[])
          UNION SELECT (regexp_matches(prosrc, '{CUSTOM_NAME}', 'g'))[1] FROM pg_proc
                WHERE oid >= 16384 AND prosrc ~* 'set_config|\mset\s+(session\s+)?\w+\.') AS settings
    WHERE current_setting(name, true) IS NOT NULL
"""  # noqa: S608  a constant


def remember(adapter: Any) -> None:
    """Store the SQL that restores a new connection's settings in `restore_sql`, after the listeners have run."""
    driver: Connection = adapter.driver_connection
    sent = driver.stop_recording()
    adapter.commit()  # a listener's cursor has begun a transaction, and a rollback would undo the listener's settings
    names = re.findall(CUSTOM_NAME, re.sub(r"\\[nrt]", " ", sent).replace('"', ""))
    [(settings, has_objects)] = await_only(driver.fetch(STATE, names))
    driver.restore_sql = None if has_objects else settings
    if has_objects:
        _warn_of_reconnects()


@cache
def _warn_of_reconnects() -> None:
    get_logger().warning(
        "a `connect` listener leaves a temporary table or an advisory lock, so connections are reopened after each use"
    )

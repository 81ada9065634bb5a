"""Stops a sidecar whose database has been restored, until an operator has run `chassis_resume()`.

A restore rewinds the application's sequences, so a new row may get the key of a lost row, and its events would be taken
for that row's. To detect a restore, `chassis_origin` stores its own table OID, which a dump changes.
After a physical restore, `witness.py` sets the stored OID to 0.
"""

from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import NotYetError

IS_RESTORED = text("SELECT EXISTS (SELECT FROM chassis_origin WHERE table_oid <> tableoid)")


class RestoredError(NotYetError):
    """The database has been restored. A starting sidecar waits. A running one exits, and waits after its restart."""

    dependency = "restore"

    def __init__(self) -> None:
        super().__init__(
            "its database was restored or has lost commits, so new rows may have the keys of lost ones:"
            " follow the runbook SidecarRestored"
        )


async def require_original(database: Database) -> None:
    """Raise `RestoredError` if the sidecar's schema was restored, and has not been resumed."""
    [[is_restored]] = await database.fetch(IS_RESTORED, reset=False)
    if is_restored:
        raise RestoredError

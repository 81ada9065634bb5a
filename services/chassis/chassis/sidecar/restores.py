"""Stops a sidecar whose database is a restored dump, until an operator has run `chassis_resume()`.

The application's sequences have gone back, so a new row may have the key, and so the subject, of a lost one. The
migration `0007_sidecar_origin` detects the restore.
"""

from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import NotYetError

IS_RESTORED = text("SELECT EXISTS (SELECT FROM chassis_origin WHERE table_oid <> tableoid)")


class RestoredError(NotYetError):
    """The database is a restored dump. A starting sidecar waits. A running one exits, and waits after its restart."""

    dependency = "restore"

    def __init__(self) -> None:
        super().__init__(
            "its database was restored from a dump, so new rows may have the keys of lost ones:"
            " follow the runbook SidecarRestored"
        )


async def require_original(database: Database) -> None:
    """Raise `RestoredError` if the sidecar's schema was restored from a dump, and has not been resumed."""
    [[is_restored]] = await database.fetch(IS_RESTORED, reset=False)
    if is_restored:
        raise RestoredError

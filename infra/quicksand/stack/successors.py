"""Keeps `up` from giving a service the database of another one that is still in use, as after a rename."""

from contextlib import suppress

from quicksand.base.checkout import located
from quicksand.base.errors import StackError
from quicksand.base.services import HOSTED
from quicksand.stack.stack import Stack

PAGE = located("docs/how-to/services.md")
# The same condition as in infra/postgres/service.sql, which would fail only after the servers have changed.
OWNED_BY_OTHER = """
    SELECT datname, service, left(rolname, -6)
    FROM (VALUES {}) AS wanted (service, database)
    JOIN pg_database ON datname = database JOIN pg_roles ON pg_roles.oid = datdba
    WHERE rolcanlogin AND rolname ~ '_owner$' AND to_regrole(quote_ident(service || '_owner')) IS NULL LIMIT 1
"""


def check(stack: Stack) -> None:
    """Raise `StackError` if a new service names the database of one that was not retired."""
    found = ""
    with suppress(StackError):  # Postgres is down, or external
        wanted = ", ".join(f"('{name}', '{service.database}')" for name, service in HOSTED.items())
        found = stack.sql(OWNED_BY_OTHER.format(wanted)) if wanted else ""
    if found:
        database, new, old = found.split("|")
        raise StackError(
            f"the database {database} of {new} belongs to the service {old}, so nothing was changed. If you have"
            f" renamed {old}, follow {PAGE}#renaming-a-service. Otherwise give {new} another database"
        )

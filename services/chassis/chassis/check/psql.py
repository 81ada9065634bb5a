"""Builds the pieces of a psql script that creates roles. Password files are relative to the directory `$SECRETS`."""

import re
from collections.abc import Iterable

from chassis.runtime.settings import DEV_SECRET_MARK

# Timeouts for a service's roles, so that a frozen process loses its locks, and no statement waits long for a lock.
TIME_LIMITS = {"idle_in_transaction_session_timeout": "10s", "lock_timeout": "5s"}
THIS_HOST = "^(localhost|127[.0-9]+|::1|[/@].*)$"  # psql's HOST; a Unix socket begins with / or @


def login(role: str, file: str) -> list[str]:
    """Return psql lines that create the role if it is missing, and set its password from the file."""
    return [create_role(role), *password(role, file)]


def create_role(role: str) -> str:
    return unless(f"EXISTS (SELECT FROM pg_roles WHERE rolname = {text(role)})", f"CREATE ROLE {name(role)}")


def password(role: str, file: str) -> list[str]:
    """Return psql lines that let the role log in, with the password in the file."""
    return [
        f"""\\set password `head -n 1 "$SECRETS/{file}" | tr -d '\\r\\n'`""",
        f"ALTER ROLE {name(role)} LOGIN PASSWORD :'password';",
    ]


def member_of(role: str) -> str:
    """Return SQL that makes the current user a member of the role.

    The SQL avoids `GRANT .. TO CURRENT_USER`, which restarts a Supabase server with supautils before 3.2.3.
    """
    grant = f"format('GRANT %I TO %I', {text(role)}, current_user)"
    return f"SELECT {grant} WHERE NOT pg_has_role({text(role)}, 'USAGE') \\gexec"


def command(service: str, files: Iterable[str], statements: list[str]) -> str:
    """Return a shell command that runs the statements in psql as an administrator. `files` are the password files."""
    own = "POSTGRES_ADMIN_" + re.sub("[^A-Z0-9]", "_", service.upper())
    url = f"${{{own}:-${{POSTGRES_ADMIN:?}}}}"
    return "\n".join(
        [
            "# POSTGRES_ADMIN is the URL of a role with CREATEROLE and CREATEDB. SECRETS is the passwords' directory.",
            f"# If this service has a separate Postgres server, set {own} to such a URL there.",
            f"""SECRETS="${{SECRETS:?}}" psql "{url}" -X -q -v ON_ERROR_STOP=1 <<'SQL'""",
            # Check the files first, because a missing file would clear a role's password.
            *map(needs_file, files),
            *statements,
            "SQL",
        ]
    )


def needs_file(file: str) -> str:
    """Return psql lines that stop the script if the password file is missing, empty, or public and for another host."""
    path = f"$SECRETS/{file}"
    public = f"{path} is a public password, and this server is on another host: set SECRETS, see quicksand secrets"
    return (
        f'\\set there `test -s "{path}" && echo true || echo false`\n'
        f"SELECT 'DO $$ BEGIN RAISE ''no password in {path}''; END $$' WHERE NOT :there \\gexec\n"
        f'\\set is_public `grep -qs {DEV_SECRET_MARK} "{path}" && echo true || echo false`\n'
        f"SELECT 'DO $$ BEGIN RAISE ''{public}''; END $$' WHERE :is_public AND :'HOST' !~ '{THIS_HOST}' \\gexec"
    )


def unless(condition: str, statement: str) -> str:
    """Return a psql line that runs the statement only if the condition is false."""
    return f"SELECT {text(statement)} WHERE NOT ({condition}) \\gexec"


def name(name: str) -> str:
    """Quote an SQL identifier."""
    return '"' + name.replace('"', '""') + '"'


def text(text: str) -> str:
    """Quote an SQL string literal."""
    return "'" + text.replace("'", "''") + "'"

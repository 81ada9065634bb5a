"""Builds the parts of a repair script for psql. Paths of password files are relative to `SECRETS`."""

import re
from collections.abc import Iterable

# A frozen process must not keep its locks, and no statement may wait long for a lock.
TIME_LIMITS = {"idle_in_transaction_session_timeout": "10s", "lock_timeout": "5s"}


def login(role: str, file: str) -> list[str]:
    return [create_role(role), *password(role, file)]


def create_role(role: str) -> str:
    return unless(f"EXISTS (SELECT FROM pg_roles WHERE rolname = {text(role)})", f"CREATE ROLE {name(role)}")


def password(role: str, file: str) -> list[str]:
    return [
        f"""\\set password `head -n 1 "$SECRETS/{file}" | tr -d '\\r\\n'`""",
        f"ALTER ROLE {name(role)} LOGIN PASSWORD :'password';",
    ]


def member_of(role: str) -> str:
    """Return SQL to join the role. `GRANT .. TO CURRENT_USER` would restart Supabase with supautils before 3.2.3."""
    grant = f"format('GRANT %I TO %I', {text(role)}, current_user)"
    return f"SELECT {grant} WHERE NOT pg_has_role({text(role)}, 'USAGE') \\gexec"


def command(service: str, files: Iterable[str], statements: list[str]) -> str:
    own = "POSTGRES_ADMIN_" + re.sub("[^A-Z0-9]", "_", service.upper())
    url = f"${{{own}:-${{POSTGRES_ADMIN:?}}}}"
    return "\n".join(
        [
            "# POSTGRES_ADMIN is the URL of a role with CREATEROLE and CREATEDB. SECRETS is the passwords' directory.",
            f"# If this service has a separate Postgres server, set {own} to such a URL there.",
            f"""SECRETS="${{SECRETS:?}}" psql "{url}" -X -q -v ON_ERROR_STOP=1 <<'SQL'""",
            # Without this check, a missing file would remove a role's password.
            *map(needs_file, files),
            *statements,
            "SQL",
        ]
    )


def needs_file(file: str) -> str:
    path = f"$SECRETS/{file}"
    return (
        f'\\set there `test -s "{path}" && echo true || echo false`\n'
        f"SELECT 'DO $$ BEGIN RAISE ''no password in {path}''; END $$' WHERE NOT :there \\gexec"
    )


def unless(condition: str, statement: str) -> str:
    return f"SELECT {text(statement)} WHERE NOT ({condition}) \\gexec"


def name(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def text(text: str) -> str:
    return "'" + text.replace("'", "''") + "'"

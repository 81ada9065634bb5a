"""Loads the schema dump of an existing application into a scratch database, to test the application's sidecar.

The dump may come from a newer pg_dump, with any options. So the dump is run statement by statement, skipping the
statements that only concern the server on which it was made.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import asyncpg

from chassis.schema.namespace import sidecar_schema

IDENTIFIER = r'(?:"(?:[^"]|"")+"|[\w$]+)'
TOKEN = re.compile(
    r"""(?P<comment> --[^\n]* | /\*.*?\*/ ) | (?P<command> \\[^\n]* )
      | [Ee]'(?:[^'\\]|\\.|'')*' | '[^']*' | "[^"]*" | (?P<tag>\$\w*\$) .*? (?P=tag)
      | BEGIN\s+ATOMIC\b | [\w$]+ | \S""",
    re.VERBOSE | re.DOTALL | re.IGNORECASE,
)
# Statements to skip, because they would reach beyond the scratch database, or change the session.
SKIPPED = re.compile(
    r"""\\(un)?restrict | \\connect | \\encoding | SET\s+client_encoding | (RE)?SET\s+SESSION\s+AUTHORIZATION
      | (CREATE|ALTER|DROP)\s+(DATABASE|PUBLICATION|SUBSCRIPTION)\b | UPDATE\s+pg_catalog\.pg_database
      | (GRANT|REVOKE|COMMENT|SECURITY\s+LABEL)\b[^']*\bON\s+DATABASE\b""",
    re.VERBOSE | re.IGNORECASE,
)
# Statements that may fail: they name the original server's roles, settings or statistics, or drop old objects.
OPTIONAL = re.compile(
    rf"""(SET|GRANT|REVOKE|COMMENT|DROP|SECURITY\s+LABEL|ALTER\s+DEFAULT\s+PRIVILEGES)\b | CREATE\s+SCHEMA\s+"?public\b
      | ALTER\s.*\sOWNER\s+TO\s+{IDENTIFIER}$ | ALTER\s.*\sDROP\s | SELECT\s.*\bpg_restore_\w+_stats\(""",
    re.VERBOSE | re.IGNORECASE,
)
POLICY_ROLES = re.compile(
    rf"""CREATE\s+POLICY\s+{IDENTIFIER}\s+ON\s+(?:{IDENTIFIER}\.)?{IDENTIFIER} (?:\s+(?:AS|FOR)\s+\w+)*
         \s+TO\s+(?P<roles>{IDENTIFIER}(?:\s*,\s*{IDENTIFIER})*)""",
    re.VERBOSE | re.IGNORECASE,
)
HAS_ROLE = (
    "SELECT lower($1) IN ('public', 'current_user', 'current_role', 'session_user') OR to_regrole($1) IS NOT NULL"
)
# Patterns of files that are not schema dumps, each with its advice.
OTHER_DUMPS = {
    r"\APGDMP|\Atoc\.dat\0": "is an archive: convert it with pg_restore --schema-only --file=-",
    r"^-- PostgreSQL database cluster dump": "has a whole server: dump one database, with pg_dump --schema-only",
    r"^COPY .* FROM stdin;$": "has the tables' rows: add --schema-only to pg_dump",
}


class UnusableError(Exception):
    """The file cannot be loaded. The message names the file and the cause, and says what to do."""


async def load(connection: asyncpg.Connection[Any], file: Path, service: str) -> None:
    """Run the file, and drop the sidecar's own schema if the dump has it. Raises `UnusableError`."""
    sql = _read(file)
    await connection.execute("SET synchronous_commit = off")
    for offset, statement in _statements(sql):
        try:
            if not SKIPPED.match(statement) and (runnable := await _for_known_roles(connection, statement)):
                await connection.execute(runnable)
        except asyncpg.PostgresError as error:
            if not OPTIONAL.match(statement):
                line, version = sql.count("\n", 0, offset) + 1, connection.get_server_version().major
                advice = _advice(error, sql, version)
                raise UnusableError(f"{file}, line {line}, cannot be run ({error.message}): {advice}") from None
    await connection.execute(f"DROP SCHEMA IF EXISTS {sidecar_schema(service)} CASCADE")


def _read(file: Path) -> str:
    try:
        content = file.read_bytes()
    except OSError as error:
        raise UnusableError(f"{file} cannot be read ({error.strerror}): write it with pg_dump --schema-only") from None
    sql = content.decode("utf-8-sig", errors="replace").replace("\r\n", "\n")
    for pattern, problem in OTHER_DUMPS.items():
        if re.search(pattern, sql, re.MULTILINE):
            raise UnusableError(f"{file} {problem}")
    try:
        content.decode()
    except UnicodeError:
        raise UnusableError(f"{file} is not UTF-8: write it with pg_dump --encoding=UTF8 --file") from None
    return sql


def _statements(sql: str) -> Iterator[tuple[int, str]]:
    """Yield each statement or psql command with its offset. Ignore semicolons in parentheses and function bodies."""
    start, parentheses, blocks = None, 0, 0
    for token in TOKEN.finditer(sql):
        word = " ".join(token[0].upper().split())
        if token["comment"] or (start is None and word == ";"):
            continue
        start = token.start() if start is None else start
        parentheses += (word == "(") - (word == ")")
        if blocks or word == "BEGIN ATOMIC":
            blocks += (word in {"BEGIN ATOMIC", "CASE"}) - (word == "END")
        if token["command"] or (word == ";" and not parentheses and not blocks):
            yield start, sql[start : token.end()].removesuffix(";")
            start = None
    if start is not None:
        yield start, sql[start:]


async def _for_known_roles(connection: asyncpg.Connection[Any], statement: str) -> str:
    """Strip the roles that this server lacks from a CREATE POLICY. Returns "" if no role is left."""
    if not (policy := POLICY_ROLES.match(statement)):
        return statement
    roles = [role for role in re.findall(IDENTIFIER, policy["roles"]) if await connection.fetchval(HAS_ROLE, role)]
    return f"{statement[: policy.start('roles')]}{', '.join(roles)}{statement[policy.end() :]}" if roles else ""


def _advice(error: asyncpg.PostgresError, sql: str, version: int) -> str:
    dumped = re.search(r"^-- Dumped from database version (\d+)", sql, re.MULTILINE)
    if str(error.sqlstate).startswith(("42704", "42883", "42P01", "3F000")):  # an undefined object
        return "the file lacks that, as a dump with --schema or --table may: add it, or its CREATE EXTENSION"
    if isinstance(error, asyncpg.InsufficientPrivilegeError):
        return "remove that statement, or name a superuser in TEST_DATABASE_URL"
    if "extension" in str(error.message):
        return "install it on the tests' Postgres server, or remove what needs it"
    if dumped and int(dumped[1]) > version:
        return f"it is from Postgres {dumped[1]}, and the tests have {version}: edit it, or set TEST_DATABASE_URL"
    return "correct or remove that statement"

"""The Postgres schema of a service's tables: `public`, or a dedicated one in an application's database."""

import importlib
import re
from collections.abc import Mapping

from sqlalchemy import TextClause, text

PUBLIC = "public"
NAMES_PUBLIC = re.compile(r"(?<=search_path = )public\b|(?<=FROM )public(?=\.)|(?<=CAST\(')public(?=')")


def is_sidecar(service: str) -> bool:
    try:
        return getattr(importlib.import_module(f"{service}.migrations"), "SIDECAR", False) is True
    except ModuleNotFoundError:  # reading the migrations reports that
        return False


def sidecar_schema(service: str) -> str:
    """Return a sidecar's schema. Without the suffix it could match a role's name, and enter its search path."""
    return f"{service}_sidecar"


def sidecar_role(service: str, owner: str, kind: str) -> str:
    """The name of a sidecar's `verifier` or `emitter` role, given the role that migrates.

    Roles belong to the whole server, so a second environment needs its own: beside `library_staging_owner`, they are
    `library_staging_verifier` and `library_staging_emitter`.
    """
    environment = re.fullmatch(rf"{service}(_\w+)_owner", owner)
    return f"{service}{environment[1] if environment else ''}_{kind}"


def schema_of(service: str) -> str:
    return sidecar_schema(service) if is_sidecar(service) else PUBLIC


def application_tables(service: str) -> Mapping[str, str]:
    """The privileges that a sidecar's handlers need, by qualified table."""
    return getattr(importlib.import_module(f"{service}.migrations"), "APPLICATION_TABLES", {})


def application_reads(service: str) -> bool:
    """Whether the application's role may read the sidecar's schema, as its `pg_dump` must."""
    return bool(getattr(importlib.import_module(f"{service}.migrations"), "APPLICATION_READS", True))


def relocated(sql: str, schema: str) -> str:
    """Rewrite the chassis' own SQL for this schema. Released migrations name `public`, and cannot be edited."""
    return NAMES_PUBLIC.sub(schema, sql)


def of_service(statement: TextClause, service: str) -> TextClause:
    return text(relocated(statement.text, schema_of(service)))

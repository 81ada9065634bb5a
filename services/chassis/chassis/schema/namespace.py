"""The Postgres schema of a service's tables: `public`, or a sidecar's own schema in an application's database."""

import importlib
import re
from collections.abc import Mapping

from sqlalchemy import TextClause, text

PUBLIC = "public"
NAMES_PUBLIC = re.compile(r"(?<=search_path = )public\b|(?<=FROM )public(?=\.)|(?<=CAST\(')public(?=')")


def is_sidecar(service: str) -> bool:
    try:
        return getattr(importlib.import_module(f"{service}.migrations"), "SIDECAR", False) is True
    except ModuleNotFoundError:  # the code that loads the migrations reports this error
        return False


def sidecar_schema(service: str) -> str:
    """Return a sidecar's schema. The suffix avoids a role's name, which Postgres puts on that role's search path."""
    return f"{service}_sidecar"


def sidecar_role(service: str, owner: str, kind: str) -> str:
    """The name of a sidecar's `verifier` or `emitter` role. `owner` is the role that runs the migrations.

    Roles belong to the whole server, so each environment needs separate roles. For the owner `library_staging_owner`,
    the names are `library_staging_verifier` and `library_staging_emitter`.
    """
    environment = re.fullmatch(rf"{service}(_\w+)_owner", owner)
    return f"{service}{environment[1] if environment else ''}_{kind}"


def schema_of(service: str) -> str:
    return sidecar_schema(service) if is_sidecar(service) else PUBLIC


def application_tables(service: str) -> Mapping[str, str]:
    """The privileges that a sidecar's handlers need on the application's tables, keyed by qualified table name."""
    return getattr(importlib.import_module(f"{service}.migrations"), "APPLICATION_TABLES", {})


def application_reads(service: str) -> bool | None:
    """Whether the application's role may read the sidecar's schema. `None` if the sidecar does not say: it may not."""
    return getattr(importlib.import_module(f"{service}.migrations"), "APPLICATION_READS", None)


def relocated(sql: str, schema: str) -> str:
    """Rewrite the chassis' own SQL for this schema. Released migrations name `public`, and cannot be edited."""
    return NAMES_PUBLIC.sub(schema, sql)


def of_service(statement: TextClause, service: str) -> TextClause:
    return text(relocated(statement.text, schema_of(service)))

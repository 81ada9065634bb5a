"""The SQL that gives a sidecar's roles their schema and privileges, in a deployment and in tests.

The SQL revokes none of the application's existing privileges, and changes no object's owner. Three roles are involved:
`owner` runs the migrations, `app` is the running sidecar, and `emitter` lets the existing application emit events.
"""

import re
from collections.abc import Iterator

from chassis.schema.namespace import application_tables, sidecar_schema

RIGHTS = {"TABLES": "SELECT, INSERT, UPDATE, DELETE", "SEQUENCES": "USAGE", "FUNCTIONS": "EXECUTE"}
TABLE = re.compile(r'(\w+|"[\w -]+")\.(\w+|"[\w -]+")')
# Grants the use of a table's sequences, which an INSERT into a `serial` column needs.
SEQUENCES = """DO $$ DECLARE name text; BEGIN
    FOR name IN SELECT CAST(objid AS regclass) FROM pg_depend JOIN pg_sequence ON seqrelid = objid
                WHERE refobjid = CAST('{table}' AS regclass) AND deptype = 'a'
    LOOP EXECUTE format('GRANT USAGE ON SEQUENCE %s TO {app}', name); END LOOP;
END $$;"""


def needed(service: str) -> Iterator[tuple[str, str]]:
    """Yield each (table, privilege) in the sidecar's `APPLICATION_TABLES`. Raises `SystemExit` if one is malformed."""
    for table, privileges in application_tables(service).items():
        listed = str(privileges).upper().replace(",", " ").split()
        if not TABLE.fullmatch(table) or not {*listed} <= {*RIGHTS["TABLES"].split(", ")}:
            raise SystemExit(
                f"APPLICATION_TABLES in {service}/migrations/__init__.py has {table!r}: {privileges!r}. Name the schema"
                f' and some of {RIGHTS["TABLES"]}, as in "public.items": "SELECT, UPDATE"'
            )
        yield from ((table, privilege) for privilege in listed)


def statements(service: str, owner: str, app: str, emitter: str) -> Iterator[str]:
    """Yield SQL that creates the schema, and grants what the handlers need. Pass the role names already quoted."""
    schema = sidecar_schema(service)
    yield f"CREATE SCHEMA IF NOT EXISTS {schema} AUTHORIZATION {owner};"
    yield f"GRANT USAGE ON SCHEMA {schema} TO {app}, {emitter};"
    for objects, rights in RIGHTS.items():
        yield f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA {schema} GRANT {rights} ON {objects} TO {app};"
        yield f"GRANT {rights} ON ALL {objects} IN SCHEMA {schema} TO {app};"
    yield f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;"
    for application_schema in sorted({table.partition(".")[0] for table, _ in needed(service)}):
        yield f"GRANT USAGE ON SCHEMA {application_schema} TO {app};"
    for table, privilege in needed(service):
        yield f"GRANT {privilege} ON {table} TO {app};"
        if privilege == "INSERT":
            yield SEQUENCES.format(table=table, app=app)


def reading(service: str, owner: str, reader: str, *, allowed: bool = True) -> Iterator[str]:
    """Yield SQL that grants or revokes what `pg_dump` needs, also for future tables. Pass role names already quoted."""
    schema = sidecar_schema(service)
    verb, grantee = ("GRANT", f"TO {reader}") if allowed else ("REVOKE", f"FROM {reader}")
    yield f"{verb} USAGE ON SCHEMA {schema} {grantee};"
    for objects in ("TABLES", "SEQUENCES"):
        yield f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA {schema} {verb} SELECT ON {objects} {grantee};"
        yield f"{verb} SELECT ON ALL {objects} IN SCHEMA {schema} {grantee};"

"""A sidecar's tests get their tables from any schema dump of the application, or an error that names the cause."""

import subprocess

import pytest
from chassis_sidecars import provisioned
from sqlalchemy import text

from chassis.data import Database
from chassis.testing.databases import create, settings_at
from chassis.testing.provisioning import Logins, ProvisioningError, create_application_tables
from quicksand.runtimes.native import postgres
from quicksand.runtimes.native.temporary import temporary_postgres

# Semicolons, quotes and backslashes that end no statement; roles that the tests' server lacks.
APPLICATION = r"""
    CREATE ROLE "Reports; all";
    \connect site web
    CREATE TABLE "odd; 'name" (größe text DEFAULT E'it''s; \\');
    CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql
        BEGIN ATOMIC SELECT 1; SELECT CASE WHEN n > 0 THEN 2 * n END; END;
    CREATE FUNCTION note() RETURNS text LANGUAGE plpgsql AS $body$ BEGIN RETURN $$;
\connect elsewhere$$; END $body$;
    CREATE RULE both_ways AS ON DELETE TO members DO INSTEAD (NOTIFY a; NOTIFY b);
    ALTER TABLE items ENABLE ROW LEVEL SECURITY;
    CREATE POLICY sidecar ON items TO depot_app, web USING (number < 10);
    CREATE POLICY reports ON items AS RESTRICTIVE FOR SELECT TO "Reports; all" USING (false);
    COMMENT ON DATABASE site IS 'production';
    ALTER DATABASE site SET work_mem = '5MB';
"""
VISIBLE = "SELECT number, public.twice(number), public.note() FROM public.items"


@pytest.fixture(scope="module")
async def source(tmp_path_factory):
    with provisioned(tmp_path_factory.mktemp("depot")) as server:
        await server.migrate()
        assert not server.psql(APPLICATION)
        yield server


@pytest.fixture(scope="module")
def address():
    """The tests' server."""
    with temporary_postgres() as address:
        yield address


def dump(source, *options):
    return subprocess.check_output([postgres.binaries() / "pg_dump", *options, f"{source.address}/site?user=web"])


@pytest.mark.parametrize(
    ("options", "encoding"),
    [
        ("", "utf-8"),
        ("--schema=public --quote-all-identifiers", "utf-8"),
        ("--create --clean --use-set-session-authorization", "utf-8-sig"),
        ("--clean --no-owner --no-privileges --exclude-schema=*_sidecar", "utf-8"),
    ],
)
async def test_any_schema_dump_gives_the_tables_with_their_policies(source, address, options, encoding):
    newer = "SET transaction_timeout = 0;\n"  # pg_dump writes it from version 17 on
    sql = newer + dump(source, "--schema-only", *options.split()).decode()
    (source.folder / "application.sql").write_text(sql, encoding, newline="\r\n")

    database = await create(address, "depot")
    owner = Database(database.shared[Logins].owner)
    try:
        await owner.fetch(text("INSERT INTO public.items (number) VALUES (4), (40) RETURNING id"))
        assert await database.fetch(text(VISIBLE)) == [(4, 8, ";\n\\connect elsewhere")]
        assert await database.fetch(text("SELECT 1 FROM pg_database WHERE datname = 'site'")) == []
    finally:
        await owner.close()
        await database.close()


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (["--schema-only", "--format=custom"], "is an archive: convert it with pg_restore"),
        ([], "has the tables' rows: add --schema-only"),
        (["--schema-only", "--encoding=LATIN1"], "pg_dump --encoding=UTF8 --file"),
        ("--\n-- PostgreSQL database cluster dump\n--\nCREATE ROLE web;", "has a whole server"),
        ("SELECT 1;\n\nCREATE TABLE a (b public.citext);", "line 3, .*citext.*CREATE EXTENSION"),
        ("CREATE EXTENSION absent;", "install it on the tests' Postgres server"),
        ("-- Dumped from database version 99.1\nCREATE NOVELTY a;", "it is from Postgres 99, and the tests have"),
        ("\\include other.sql", "line 1, .*correct or remove that statement"),
    ],
)
async def test_an_error_names_the_cause(source, address, content, message):
    written = content.encode() if isinstance(content, str) else dump(source, *content)
    (source.folder / "application.sql").write_bytes(written)

    with pytest.raises(ProvisioningError, match=message):
        await create_application_tables(settings_at(address, "postgres"), "depot")

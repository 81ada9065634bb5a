"""A year of the tutorial's application, on Postgres 17 with TLS, and with an administrator who is no superuser.

Each loan has another book, which the reply repeats. So a reply that is applied twice, or to another row, shows.
The tests run in this order.
"""

import re
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest

from outside.certificates import Authority
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.runtimes.native import postgres
from sidecar.conftest import free_port, joining
from sidecar.server import running
from sidecar.test_joined import ECHO, HOLDS, example, wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

RUNBOOK = (CHECKOUT / "docs" / "runbooks" / "SidecarRestored.md").read_text()
ADVANCE, RENUMBER, RESUME = re.findall(r"```sql\n(.*?)```", RUNBOOK, re.DOTALL)
BORROW = """
    INSERT INTO loans_loan (book, status) VALUES (floor(random() * 1e15)::bigint, 'requested')
    RETURNING id, library_sidecar.emit_event('loan.requested.v1', id, jsonb_build_object('book', book));
"""
REPLIES = "CREATE TABLE replies (position serial PRIMARY KEY, id bigint, value bigint)"
# The first loan is the tutorial's.
WRONG = """
    SELECT id FROM loans_loan FULL JOIN (SELECT id, array_agg(value::text) AS got FROM replies GROUP BY id) AS replied
    USING (id) WHERE id > 1 AND got IS DISTINCT FROM ARRAY[book]
"""
MIGRATION = """
from alembic import op
revision, down_revision, compatible_from = "0002", "0001", "0001"
def upgrade():
    op.execute("CREATE TABLE notes (id integer PRIMARY KEY)")
"""
STAGING = {
    "LIBRARY_QS_DATABASE_NAME": "library_staging",
    "LIBRARY_QS_DATABASE_OWNER": "library_staging_owner",
    "LIBRARY_QS_DATABASE_USER": "library_staging_app",
}


@pytest.fixture(scope="module")
def joined(tmp_path_factory):
    directory = tmp_path_factory.mktemp("year")
    cache = {"XDG_CACHE_HOME": "/var/cache"} if postgres.user() else {}  # the server's user cannot enter root's home
    prefix = run(CHECKOUT, "infra/offline/conda", "postgresql=17.10", variables=cache).split()[-1]
    authority = Authority(directory)
    with running(free_port(), "127.0.0.1", Path(prefix, "bin")) as server:
        server.require_tls(authority.issue())
        assert server.sql("SHOW server_version").startswith("17.")
        with joining(directory, "native", server, f"?sslmode=verify-full&sslrootcert={authority.file}") as joined:
            yield joined


def as_superuser(server, statement):
    """What the provider of a managed server does."""
    server.run("psql", "-X", "-h", str(server.directory), "-p", str(server.port), "-U", "postgres", "-c", statement)


def borrow(joined):
    return joined.server.sql(BORROW).partition("|")[0]


@contextmanager
def under_load(joined):
    """No commit of the application may fail."""
    (script := joined.application / "borrow.sql").write_text(BORROW)
    command = [joined.server.programs / "pgbench", "-n", "-R", "5", "-T", "600", "-f", script, joined.server.url()]
    with subprocess.Popen(command) as load:
        try:
            yield
            loans = joined.server.sql("SELECT count(*) FROM loans_loan")
            wait_for(joined, f"count(*) > {loans} FROM replies")
            assert load.poll() is None
        finally:
            load.kill()


def each_loan_has_its_reply(joined):
    assert until(lambda: not joined.server.sql(WRONG), 120, 1), joined.server.sql(WRONG)
    assert HOLDS in joined.shell("quicksand verify")
    assert not joined.server.sql(WRONG)


def recover(joined, since, *renumbered):
    """The runbook's steps."""
    steps = (ADVANCE, *(RENUMBER.replace("42", key) for key in renumbered))
    joined.server.sql("".join(steps), "administrator")
    joined.shell(f"quicksand outbox republish approval --to library --since {since}")
    joined.server.sql(RESUME, "administrator")


def test_both_sides_migrate_under_load(joined):
    services = joined.project / "services"
    joined.server.sql(REPLIES)
    for path, code in ECHO.items():
        with (services / path).open("a") as file:
            file.write(code)
    joined.shell('quicksand sidecar-sql library | psql "$ADMIN_URL"; quicksand up')
    with under_load(joined):
        (services / "library/library/migrations/0002_notes.py").write_text(MIGRATION)
        joined.shell("quicksand up")
        joined.server.sql("SET lock_timeout = '30s'; ALTER TABLE replies ADD note text")
    assert joined.server.sql("SELECT count(*) FROM library_sidecar.notes", "administrator") == "0"
    each_loan_has_its_reply(joined)


def test_a_staging_copy_on_the_same_server_gets_its_own_stack(joined):
    as_superuser(joined.server, "CREATE DATABASE library_staging OWNER django")
    staging = {
        name: joined.variables[name].replace("/library", "/library_staging") for name in ("DATABASE_URL", "ADMIN_URL")
    }
    joined.shell(f"""
        pg_dump --no-privileges --exclude-schema='*_sidecar' "$DATABASE_URL" | psql -q '{staging["DATABASE_URL"]}'
        quicksand down
    """)
    borrow(joined)
    staging |= STAGING | {"STACK": f"{joined.variables['STACK']}-staging", "BASE_PORT": str(free_base())}
    replied = 'psql "$DATABASE_URL" -Atc "SELECT (SELECT count(*) FROM loans_loan) - count(*) FROM replies"'
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(joined, "variables", joined.variables | staging)
        try:
            joined.shell('quicksand sidecar-sql library | psql "$ADMIN_URL"; quicksand up')
            assert HOLDS in joined.shell(f'psql "$DATABASE_URL" -c "{BORROW}"; quicksand verify')
            assert joined.shell(replied).strip() == "1"
        finally:
            joined.shell("quicksand down --volumes")

    assert joined.server.sql("SELECT count(*) FROM library_sidecar.chassis_intake", "administrator") == "1"
    joined.shell("quicksand up; quicksand check library")
    each_loan_has_its_reply(joined)


def test_a_lossless_failover_needs_no_operator(joined):
    joined.server.start_standby()
    with under_load(joined):
        pass
    borrow(joined)
    joined.server.fail_over()
    borrow(joined)
    each_loan_has_its_reply(joined)


def test_a_failover_that_has_lost_commits_stops_the_sidecar(joined):
    since = joined.shell("date -u +%FT%TZ; quicksand stop library").split()[0]
    borrow(joined)  # it waits on both servers
    joined.server.start_standby()
    joined.server.stop_standby()
    joined.shell("quicksand start library")
    subject = joined.server.sql(BORROW).partition("|")[2]
    each_loan_has_its_reply(joined)

    joined.server.fail_over()

    assert until(lambda: "runs on a restored database" in joined.shell("quicksand doctor", status=1), 60, 2)
    assert "it lacks 1 events" in joined.shell("quicksand doctor", status=1)
    assert re.search(f"library has lost events.*\n.*{subject}", joined.shell("quicksand verify", status=1))
    recover(joined, since)
    borrow(joined)
    each_loan_has_its_reply(joined)


def test_the_applications_own_dump_is_restored_under_the_running_sidecar_and_the_runbook_leads_back(joined):
    since = joined.shell("date -u +%FT%TZ; quicksand stop library").split()[0]
    borrow(joined)  # it waits in the dump
    joined.shell('pg_dump -Fc "$ADMIN_URL" -f ../nightly.dump; quicksand start library')
    lost = [borrow(joined), borrow(joined)]
    each_loan_has_its_reply(joined)

    joined.shell("""
        psql "$ADMIN_URL" -c 'DROP SCHEMA library_sidecar CASCADE'
        pg_restore --clean --if-exists --single-transaction -d "$ADMIN_URL" ../nightly.dump
    """)
    assert borrow(joined) == lost[0]

    alerts = 'eval "$(quicksand env)"; curl -s "$PROMETHEUS_URL/api/v1/alerts"'
    assert until(lambda: re.search(r'SidecarRestored[^\]]*?"state":"firing"', joined.shell(alerts)), 180, 5)
    said = joined.shell("quicksand doctor --all", status=1)
    print(said)
    assert "runs on a restored database" in said
    assert "it lacks 2 events" in said
    assert re.findall(r"loan (\d+) may have the key of a lost row", said) == lost[:1]
    assert joined.server.sql("SELECT count(*) FROM library_sidecar.chassis_intake", "administrator") == "2"

    recover(joined, since, lost[0])
    assert borrow(joined) not in lost
    each_loan_has_its_reply(joined)
    assert "lost row" not in joined.shell("quicksand doctor --all || true")


def test_leaving_restores_the_database(joined):
    joined.shell("quicksand down --volumes")
    joined.server.sql(f"DROP TABLE replies; {example('sql', 'DROP ROLE')}", "administrator")

    assert joined.schema() == joined.schema_before

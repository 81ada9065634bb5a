"""The tutorial's result, and what follows on the same stack. The tests run in this order."""

import re
import subprocess
import time
from contextlib import contextmanager

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until
from quicksand.runtimes.native import postgres

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

HOLDS = "every invariant holds"
GUIDE = (CHECKOUT / "docs" / "how-to" / "sidecars.md").read_text()
EMIT = "SELECT library_sidecar.emit_event('loan.requested.v1', {}, jsonb_build_object('book', {}))"
BORROW = """
    INSERT INTO loans_loan VALUES (DEFAULT, 'Emma', 'requested')
    RETURNING library_sidecar.emit_event('loan.requested.v1', id, jsonb_build_object('book', book))
"""
MODELS = """
from sqlalchemy.orm import Mapped, mapped_column
from chassis.data import Base

class Loan(Base):
    __tablename__, __table_args__ = "loans_loan", {"schema": "public"}
    id: Mapped[int] = mapped_column(primary_key=True)

class Note(Base):
    __tablename__ = "notes"
    id: Mapped[int] = mapped_column(primary_key=True)
"""
LOAD_TABLES = """
    CREATE TABLE counters (id integer PRIMARY KEY, value integer);
    CREATE TABLE replies (position serial PRIMARY KEY, id integer, value integer);
"""
# For the load, the service echoes every event, and the sidecar records every reply.
ECHO = {
    "approval/approval/handlers.py": """
class Requested(LoanRequested, type=LoanRequested.type):
    book: str

consumer._handlers.pop(Requested.type, None)

@consumer.on(Requested)
async def echo(event, changes):
    row = await changes.locked_or_draft(Approval, event.subject, created_at=changes.now)
    row.apply(LoanRequested(subject=event.subject), changes)
    emit(changes, row, ApprovalGranted.of(row, customer=event.book))
""",
    "library/library/handlers.py": """
class Granted(ApprovalGranted, type=ApprovalGranted.type):
    customer: str

consumer._handlers.pop(Granted.type, None)

@consumer.on(Granted)
async def record(event, transaction):
    if key := await key_of(transaction, "loan", event.subject):
        row = {"id": int(key), "value": int(event.customer)}
        await transaction.execute(text("INSERT INTO public.replies VALUES (DEFAULT, :id, :value)"), row)
""",
    "library/library/migrations/__init__.py": 'APPLICATION_TABLES["public.replies"] = "INSERT"\n',
}
WRONG_SUBJECTS = """
    SELECT id FROM counters FULL JOIN (SELECT id, array_agg(value ORDER BY position) AS got FROM replies GROUP BY id) r
    USING (id) WHERE got IS DISTINCT FROM ARRAY(SELECT generate_series(1, value))
"""


def example(language, words):
    [block] = [each for each in re.findall(rf"```{language}\n(.*?)```", GUIDE, re.DOTALL) if words in each]
    return block


def wait_for(joined, condition):
    assert until(lambda: joined.server.sql(f"SELECT {condition}", "administrator") == "t", 240, 1), condition


def all_are_approved(joined):
    wait_for(joined, "bool_and(status = 'approved') FROM loans_loan")


@contextmanager
def open_transaction(joined, statements):
    command = [postgres.binaries() / "psql", "-XqAt", "-v", "ON_ERROR_STOP=1", joined.server.url()]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
        print(f"BEGIN; {statements};", file=session.stdin, flush=True)
        assert session.stdout.readline()
        yield
        session.communicate("COMMIT;")
    assert session.returncode == 0


def test_the_reply_lands_in_the_applications_table(joined):
    assert HOLDS in joined.printed
    assert "1|Emma|approved" in joined.printed
    assert re.search(r"library .*loan\.requested.*library .*approval\.granted", joined.printed, re.DOTALL)
    assert "library" not in joined.shell("quicksand admin primary -Atc 'SELECT datname FROM pg_database'")


def test_the_applications_own_tests_pass_on_sqlite(joined):
    databases = "DATABASES = {'default': {'ENGINE': 'django.db.backends.sqlite3'}}"
    (joined.application / "on_sqlite.py").write_text(f"from loans.settings import *\n{databases}")
    assert "1 passed" in joined.shell(f"cd '{joined.application}'; .venv/bin/python -m pytest --ds on_sqlite loans")


def test_a_repeated_reply_does_not_change_a_returned_loan(joined):
    replies = "SELECT count(*) FROM library_sidecar.inbox"
    before = joined.server.sql(replies, "administrator")
    joined.server.sql(f"INSERT INTO loans_loan VALUES (999, 'Emma', 'returned'); {EMIT.format(999, '1::text')}")  # noqa: S608  constants
    wait_for(joined, f"({replies}) > {before}")
    assert (
        joined.server.sql("UPDATE loans_loan SET status = 'approved' WHERE status = 'returned' RETURNING id") == "999"
    )


def test_an_invalid_payload_blocks_its_subject_until_it_is_dropped(joined):
    subject = joined.server.sql(EMIT.format(1, "NULL"))
    joined.server.sql(BORROW)
    all_are_approved(joined)
    assert "breaks its contract: book" in joined.shell("quicksand outbox list library")
    assert "OutboxBlocked" in joined.shell("quicksand doctor || true")
    assert HOLDS in joined.shell(f"quicksand outbox drop library {subject}; quicksand verify")


def test_a_row_that_the_application_has_locked_delays_only_its_reply(joined):
    joined.server.sql("INSERT INTO loans_loan VALUES (1000, 'Emma', 'requested')")
    with open_transaction(joined, "SELECT id FROM loans_loan WHERE id = 1000 FOR UPDATE"):
        joined.server.sql(f"{EMIT.format(1000, '1::text')}; {BORROW}")
        wait_for(joined, "array_agg(id::integer) = '{1000}' FROM loans_loan WHERE status <> 'approved'")
        wait_for(joined, "count(*) = 1 FROM library_sidecar.parked")
    all_are_approved(joined)


def test_a_subscriber_is_rebuilt_from_the_applications_events_but_the_sidecar_is_not(joined):
    joined.shell("quicksand backfill approval --rebuild --empty approvals --force --yes")
    rows = joined.shell("quicksand admin primary -d approvals -Atc 'SELECT count(*) FROM approvals'")
    assert rows.strip() == joined.server.sql("SELECT count(*) FROM loans_loan")
    assert "cannot be rebuilt" in joined.shell("! quicksand backfill library --rebuild --force --yes")


def test_the_sidecar_gets_new_partitions(joined):
    assert re.search(r"library +4 +active", joined.shell("quicksand partitions --count 5"))


def test_the_sidecar_is_developed_like_any_service(joined):
    """The next test deploys its migration. Until then, commands that open the sidecar's database reject it."""
    project = joined.project
    (project / "services/library/tests/test_approval.py").write_text(example("python", "deliver"))
    (project / "loadtest/scenarios/actions.py").write_text(example("python", "@action"))
    (project / "services/library/library/models.py").write_text(MODELS)
    assert "loans_loan" not in joined.shell("quicksand new-migration library notes; cat services/library/*/*/0002*")
    assert "2 passed" in joined.shell("quicksand test services/library")
    assert "PASSED" in joined.shell("quicksand explore --further 0")


def test_every_committed_event_is_applied_once_and_in_order_across_kills(joined):
    def goes_on():
        committed = joined.server.sql("SELECT coalesce(sum(value), 0) FROM counters")
        wait_for(joined, f"count(*) > {committed} + 30 FROM replies")

    joined.server.sql(LOAD_TABLES)
    for path, code in ECHO.items():
        with (joined.project / "services" / path).open("a") as file:
            file.write(code)
    joined.shell('quicksand sidecar-sql library | psql "$ADMIN_URL"; quicksand up --replicas 2')
    late = f"INSERT INTO counters VALUES (99, 1); {EMIT.format(99, '1::text')}"  # noqa: S608  constants
    with open_transaction(joined, late), joined.process("writers.py"):
        goes_on()
        for component in ("library", "rabbitmq", "library-2"):
            joined.shell(f"quicksand kill {component}")
            goes_on()
    with joined.process("writers.py"):
        goes_on()
        joined.server.kill()
        joined.server.start()
        goes_on()

    assert HOLDS in joined.shell("quicksand verify")
    assert joined.server.sql(WRONG_SUBJECTS) == ""
    print(joined.server.sql("SELECT count(*) FROM replies"), "events")


def test_after_a_restore_the_subscribers_get_the_applications_later_events_again(joined):
    joined.shell("quicksand backup")
    time.sleep(2)  # a backup's time has whole seconds
    moment = joined.server.sql("SELECT now()")
    subject = joined.server.sql(EMIT.format(100, "1::text"))
    wait_for(joined, "count(*) = 1 FROM replies WHERE id = 100")

    assert "is not restored" in joined.shell(f"quicksand restore --in-place --confirm $STACK --to '{moment}'")
    count = f"SELECT count(*) FROM outbox WHERE subject = '{subject}'"  # noqa: S608  the database's own id
    assert until(lambda: joined.shell(f'quicksand admin primary -d approvals -Atc "{count}"').strip() == "1", 240, 1)

    assert HOLDS in joined.shell("quicksand verify")
    assert joined.server.sql("SELECT count(*) FROM replies WHERE id = 100") == "1"  # the second reply has the same id


def test_neither_deleting_the_stack_nor_a_test_stack_touches_the_applications_database(joined):
    joined.shell("quicksand down --volumes")
    joined.server.sql(BORROW)
    (joined.project / "tests/test_stack.py").write_text("def test_it_starts(stack):\n    assert stack.running\n")
    with (joined.project / "services/library/application.sql").open("a") as file:
        file.write(f"RESET search_path; {LOAD_TABLES}")
    joined.shell("env -u RUNTIME -u STACK quicksand test tests/test_stack.py")

    assert joined.server.sql("SELECT count(*) FROM library_sidecar.chassis_intake", "administrator") == "1"


def test_leaving_restores_the_database(joined):
    joined.server.sql("DROP TABLE IF EXISTS counters, replies")
    joined.server.sql(example("sql", "DROP ROLE"), "administrator")

    assert joined.schema() == joined.schema_before
    assert joined.server.sql("TABLE members; TABLE alembic_version").split() == ["ann", "e2412789c190"]
    assert joined.server.sql("SELECT rolname FROM pg_roles WHERE rolname ^@ 'library'") == ""

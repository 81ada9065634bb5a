"""The project of docs/tutorials/subscriptions.md passes its checks, and charges each member once a month."""

import re
from collections import Counter

import pytest

from quicksand.base.checkout import CHECKOUT
from templates.conftest import Native, collected, lines_of_both_services, project, until

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

TUTORIAL = (CHECKOUT / "docs" / "tutorials" / "subscriptions.md").read_text()
MEMBERS = 150  # a batch and a half
# Each member brings a card that the provider has saved. Ann's would be declined, because it pays only for her.
IMPORT = f"""
    INSERT INTO memberships (id, partition, version, status, customer, created_at, tenant, email, card)
    SELECT gen_random_uuid(), n % 4, 0, status, 'm' || n, '2020-01-01', 'gym' || n % 3, n || '@example.com',
        'card_' || n || '.tok_ok'
    FROM memberships, generate_series(2, {MEMBERS}) AS n
"""  # noqa: S608  a constant
NAME_OWNERS = f"""
    INSERT INTO saved_cards (payment_id, token_hash, card_owner)
    SELECT gen_random_uuid(), encode(sha256(CAST('card_' || n || '.tok_ok' AS bytea)), 'hex'), 'm' || n
    FROM generate_series(2, {MEMBERS}) AS n
"""  # noqa: S608  a constant
STALL_SECOND_BATCH = """
    DO $$ BEGIN EXECUTE format('ALTER TABLE invoices ADD CONSTRAINT stall CHECK (member_id <> %L) NOT VALID',
        (SELECT id FROM memberships WHERE customer <> 'ann' ORDER BY id DESC LIMIT 1)); END $$
"""
PAID = "SELECT count(*) FROM invoices WHERE status = 'paid'"


@pytest.fixture(scope="module")
def founder(installed):
    return project(installed, "gyms", TUTORIAL, "--empty")


def test_within_the_two_services_it_edits_only_mappings_and_texts():
    edited = re.findall(r"^(?:---|#) services/(?:billing|mail)/\w+/(\S+)", TUTORIAL, re.MULTILINE)
    assert {name.partition("/")[0] for name in edited} == {"mapping.py", "mails"}


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy", "quicksand generate --check"])
def test_it_passes_its_static_checks(founder, command):
    founder.having(".venv/bin/python", "-m").types(*command.split())


def test_the_two_services_have_at_most_250_lines(founder):
    assert lines_of_both_services(founder) <= 250


def test_only_its_own_tests_are_run(founder):
    mappings = {f"services/{name}/tests/test_{name}_mapping.py" for name in ("billing", "mail")}
    assert collected(founder) == {"tests/test_subscription.py", *mappings}


def test_it_passes_its_tests(founder):
    assert re.search(r"\b\d+ passed", founder.types("test"))


def test_explore_passes(founder):
    """Each history plays two months, so this outlasts the patience for other commands."""
    assert "PASSED" in founder.types("explore", "--further", "0", seconds=3000)


class Gyms(Native):
    def sql(self, statement, database="memberships"):
        return super().sql(database, statement)

    def captures(self):
        """How often the provider has captured each key."""
        entries = self.request("provider", "GET", "/v1/ledger?limit=10000")["entries"]
        return Counter(entry["key"] for entry in entries if entry["kind"] == "capture")

    def assert_one_charge_for_each_member(self):
        until(lambda: self.sql(PAID) == str(MEMBERS))
        assert self.sql("SELECT count(*), count(DISTINCT member_id) FROM invoices") == f"{MEMBERS}|{MEMBERS}"
        assert self.captures() == Counter(self.sql("SELECT id FROM invoices").split())


@pytest.fixture
def gyms(founder):
    try:
        with Gyms.running(founder) as stack:
            yield stack
    finally:
        founder.having("git").types("restore", "services")


def test_a_kill_an_extra_run_and_a_restore_charge_nobody_twice(founder, gyms):
    token = gyms.types("token", "ann", "--claim", "org=north").strip()
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": "join"}
    gyms.request("edge", "POST", "/memberships", {"email": "ann@example.com", "payment_token": "tok_ok"}, **headers)
    until(lambda: gyms.sql(PAID) == "1")
    job = founder.directory / "services/club/club/invoicing.py"
    job.write_text(job.read_text().replace('"0 3 1 * *"', '"*/10 * * * * *"'))  # the first of the month comes often
    gyms.types("restart", "club")
    until(lambda: "*/10" in gyms.sql("SELECT payload FROM timers WHERE kind = 'cron:invoice'"))
    gyms.types("stop", "club")
    gyms.sql(IMPORT)
    gyms.sql(NAME_OWNERS, "billing")
    gyms.types("backup")
    before_the_run = gyms.sql("SELECT clock_timestamp()")

    # The run cannot end before the kill, and neither can its charges.
    gyms.sql(STALL_SECOND_BATCH)
    gyms.request("provider", "PUT", "/faults", {"requests_per_second": 1})
    gyms.types("start", "club")
    until(lambda: len(gyms.captures()) > 1)
    for service in ("billing", "club"):
        gyms.types("kill", service)
    assert len(gyms.captures()) < MEMBERS
    gyms.sql("ALTER TABLE invoices DROP CONSTRAINT stall")
    gyms.request("provider", "PUT", "/faults", {})
    gyms.assert_one_charge_for_each_member()

    gyms.types("run-job", "club", "invoice")
    gyms.assert_one_charge_for_each_member()

    restore = ("restore", "--to", before_the_run, "--in-place")
    _, _, question = gyms.types(*restore, status=1).partition("nothing was changed")
    said = gyms.types(*restore, "--confirm", question.split()[-1])
    assert "the job invoice of club may have run in the lost time" in said
    assert "is as it was" in said
    gyms.assert_one_charge_for_each_member()
    assert gyms.sql("SELECT count(*) FROM pg_constraint WHERE conname = 'stall'") == "0"
    assert "every invariant holds" in gyms.types("verify", "--wait", "300")

"""The project of docs/tutorials/subscriptions.md passes its checks, and charges each member once a month."""

import asyncio
import json
import re
from collections import Counter
from urllib.request import Request, urlopen

import pytest

from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import Ports, free_base
from templates.conftest import project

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
STALL_SECOND_BATCH = """
    DO $$ BEGIN EXECUTE format('ALTER TABLE invoices ADD CONSTRAINT stall CHECK (member_id <> %L) NOT VALID',
        (SELECT id FROM memberships WHERE customer <> 'ann' ORDER BY id DESC LIMIT 1)); END $$
"""
PAID = "SELECT count(*) FROM invoices WHERE status = 'paid'"


@pytest.fixture(scope="module")
def founder(installed):
    return project(installed, "gyms", TUTORIAL, "--empty")


def test_within_the_copies_it_edits_only_contracts_mappings_and_texts():
    edited = re.findall(r"^(?:---|#) services/(?:billing|mail)/\w+/(\S+)", TUTORIAL, re.MULTILINE)
    assert {name.partition("/")[0] for name in edited} == {"events.py", "mapping.py", "mails"}


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy", "quicksand generate --check"])
def test_it_passes_its_static_checks(founder, command):
    founder.having(".venv/bin/python", "-m").types(*command.split())


def test_it_passes_its_tests(founder):
    assert re.search(r"\b\d+ passed", founder.types("test"))


def test_explore_passes(founder):
    """Each history plays two months, so this outlasts the patience for other commands."""
    assert "PASSED" in founder.types("explore", "--further", "0", seconds=3000)


async def until(condition):
    await eventually(lambda: asyncio.to_thread(condition), bool, seconds=600, poll_seconds=2)


class Gyms:
    """The project's native stack."""

    def __init__(self, founder):
        base = free_base()
        self.types = founder.having(*founder.program, RUNTIME="native", BASE_PORT=str(base)).types
        self._ports = Ports(base)

    def sql(self, statement):
        return self.types("admin", "primary", "-d", "memberships", "-Atc", statement).strip()

    def request(self, to, method, path, body=None, **headers):
        url, headers = f"http://127.0.0.1:{self._ports[to]}{path}", {"Content-Type": "application/json", **headers}
        data = None if body is None else json.dumps(body).encode()
        with urlopen(Request(url, data, headers, method=method)) as response:
            return json.load(response)

    def captures(self):
        """How often the provider has captured each key."""
        entries = self.request("provider", "GET", "/v1/ledger?limit=10000")["entries"]
        return Counter(entry["key"] for entry in entries if entry["kind"] == "capture")

    async def assert_one_charge_for_each_member(self):
        await until(lambda: self.sql(PAID) == str(MEMBERS))
        assert self.sql("SELECT count(*), count(DISTINCT member_id) FROM invoices") == f"{MEMBERS}|{MEMBERS}"
        assert self.captures() == Counter(self.sql("SELECT id FROM invoices").split())


@pytest.fixture
def gyms(founder):
    stack = Gyms(founder)
    try:
        stack.types("up")
        yield stack
    finally:
        stack.types("down", "--volumes")
        founder.having("git").types("restore", "services")


async def test_a_kill_an_extra_run_and_a_restore_charge_nobody_twice(founder, gyms):
    token = gyms.types("token", "ann", "--claim", "org=north").strip()
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": "join"}
    gyms.request("edge", "POST", "/memberships", {"email": "ann@example.com", "payment_token": "tok_ok"}, **headers)
    await until(lambda: gyms.sql(PAID) == "1")
    gyms.sql(IMPORT)
    gyms.types("backup")
    before_the_run = gyms.sql("SELECT clock_timestamp()")

    # The first of the month comes every ten seconds. The run cannot end before the kill, and neither can its charges.
    gyms.sql(STALL_SECOND_BATCH)
    gyms.request("provider", "PUT", "/faults", {"requests_per_second": 1})
    job = founder.directory / "services/club/club/invoicing.py"
    job.write_text(job.read_text().replace('"0 3 1 * *"', '"*/10 * * * * *"'))
    gyms.types("restart", "club")
    await until(lambda: len(gyms.captures()) > 1)
    for service in ("billing", "club"):
        gyms.types("kill", service)
    assert len(gyms.captures()) < MEMBERS
    gyms.sql("ALTER TABLE invoices DROP CONSTRAINT stall")
    gyms.request("provider", "PUT", "/faults", {})
    await gyms.assert_one_charge_for_each_member()

    gyms.types("run-job", "club", "invoice")
    await gyms.assert_one_charge_for_each_member()

    restore = ("restore", "--to", before_the_run, "--in-place")
    _, _, question = gyms.types(*restore, status=1).partition("nothing was changed")
    said = gyms.types(*restore, "--confirm", question.split()[-1])
    assert "the job invoice of club may have run in the lost time" in said
    assert "is as it was" in said
    await gyms.assert_one_charge_for_each_member()
    assert gyms.sql("SELECT count(*) FROM pg_constraint WHERE conname = 'stall'") == "0"
    assert "every invariant holds" in gyms.types("verify", "--wait", "300")

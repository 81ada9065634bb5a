"""`run-script`, in a process of the payment service, on a temporary Postgres."""

import os
import signal
import subprocess
import sys

import pytest
from sqlalchemy import text

from chassis.testing.databases import create, settings_at
from quicksand.base.services import ADDRESSES, SERVICES, Address
from quicksand.system.composition import Secrets

# The command's second half: it has found the instance.
CALLER = """
import sys
from argparse import Namespace
from chassis.one_off import packed_files
from quicksand.ops.one_off import attached
from quicksand.stack import Client

command = [sys.executable, "-u", "-m", "chassis", "run-script", "--attached", "payment", "remote.py", *sys.argv[1:]]
sys.exit(attached(Client(command), packed_files(Namespace(file="script.py", input="input"))))
"""
SCRIPT = """
import asyncio, sys
from chassis.data import uuid7
from chassis.effects import request
from chassis.messaging import emit
from quicksand_payment.core.calls import ChargeCard
from quicksand_payment import PaymentDeclined
from quicksand_payment.models import Payment

async def main(database):
    async with database.transaction("script") as transaction:
        payment = Payment(id=uuid7(), partition=0, status="declined", reason="expired", email="a@shop.example")
        transaction.create(payment)
        emit(transaction, payment, PaymentDeclined.of(payment))
        request(transaction, payment, ChargeCard(amount_cents=1, currency="EUR", payment_token="tok_ok"))
        print(sys.argv[1:], input())
        {then}
"""
STORED = text("""
    SELECT outbox.type, attempt, give_up_at IS NOT NULL FROM payments
    LEFT JOIN outbox ON outbox.subject = payments.id LEFT JOIN effects ON effects.subject = payments.id
""")


@pytest.fixture
async def payments(database_address):
    database = await create(database_address, "payment")
    yield database
    await database.close()


@pytest.fixture
def start(payments, database_address, tmp_path):
    database = settings_at(database_address, "test_payment")
    variables = SERVICES["payment"].variables("native", **dict.fromkeys(ADDRESSES, Address("127.0.0.1", 1))) | {
        "QS_SECRETS_DIR": str(Secrets(tmp_path).directory),
        "QS_HTTP_PORT": "1",
        "QS_INTERNAL_PORT": "2",
        "QS_BROKER_HOST": "unused.invalid",
        "QS_REDIS_HOST": "unused.invalid",
        "QS_DATABASE_HOSTS": database.hosts,
        "QS_DATABASE_NAME": database.name,
        "QS_DATABASE_USER": database.user,
        "QS_DATABASE_PASSWORD": database.password.get_secret_value(),
    }

    def started(script, *words):
        (tmp_path / "script.py").write_text(script)
        (tmp_path / "input").write_text("a,b\n")
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True, "cwd": tmp_path}
        return subprocess.Popen([sys.executable, "-c", CALLER, *words], env=os.environ | variables, **options)

    return started


async def test_a_script_leaves_its_events_and_effects_to_the_instances(start, payments):
    with start(SCRIPT.format(then=""), "--all", "a b") as process:
        assert (process.stdout.read(), process.wait()) == ("['--all', 'a b'] a,b\n", 0)
    assert [*map(tuple, await payments.fetch(STORED))] == [("payment.declined.v1", 0, True)]


@pytest.mark.long
@pytest.mark.parametrize(
    ("script", "status", "said"),
    [
        (SCRIPT.format(then="1 / 0"), 1, "in main\n    1 / 0"),
        (SCRIPT.format(then="sys.exit(3)"), 3, "a,b"),
        ("def main(): pass", 1, "remote.py has nothing to run: define `async def main(database)`"),
        ("def main(", 1, "SyntaxError"),
    ],
    ids=["exception", "exit", "no main", "syntax"],
)
async def test_a_failed_script_says_why_and_stores_nothing(start, payments, script, status, said):
    with start(script) as process:
        assert said in process.stdout.read()
    assert (process.returncode, await payments.fetch(STORED)) == (status, [])


@pytest.mark.parametrize("number", [pytest.param(signal.SIGTERM, marks=pytest.mark.long), signal.SIGKILL])
async def test_a_script_ends_with_its_caller(start, payments, number):
    with start(SCRIPT.format(then="await asyncio.sleep(200)")) as process:
        assert process.stdout.readline() == "[] a,b\n"
        process.send_signal(number)
        assert process.stdout.read().startswith("interrupted: what was committed stays")
    assert await payments.fetch(STORED) == []


@pytest.mark.long
@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("run-job nothing", "there is no service 'nothing'"),
        ("run-script payment missing.py", "missing.py cannot be read"),
        ("run-script payment /dev/null --stack other", "put it before the service"),
    ],
)
def test_a_mistake_is_one_sentence(words, said):
    command = [sys.executable, "-m", "quicksand.ops.one_off", *words.split()]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (bool(done.returncode), said in done.stderr, done.stderr.count("\n")) == (True, True, 1)

"""The manual's k6 script loads a real stack, and `verify` judges the client history that it writes."""

import json
import subprocess
from uuid import uuid4

import pytest

from outside.conda import program
from quicksand.base.checkout import CHECKOUT, PYTHON

pytestmark = pytest.mark.long

CUSTOMERS = ("k6-ann", "k6-bob")


def quicksand(*words):
    return subprocess.run([PYTHON, "-m", "quicksand", *words], capture_output=True, text=True, check=False)


def k6(history, **variables):
    options = ["--no-usage-report", "--address=", "--quiet", "--log-format", "raw", "--console-output", history]
    command = [program("k6", "1.2.3"), "run", *options, CHECKOUT / "loadtest/k6/orders.js"]
    environment = {"HOME": str(history.parent), **variables}
    return subprocess.run(command, capture_output=True, text=True, check=False, env=environment)


def verify(stack, history):
    """The exit status, and the invariants by their number."""
    done = quicksand("verify", "--stack", stack.name, "--told", history, "--wait", "120", "--json")
    assert done.stdout, done.stderr
    return done.returncode, {each["number"]: each for each in json.loads(done.stdout)["invariants"]}


def accepted(history):
    return [line for line in map(json.loads, history.read_text().splitlines()) if line["status"] == 202]


@pytest.fixture(scope="module")
def variables(stack):
    def token(*words):
        return quicksand("token", "--stack", stack.name, *words).stdout

    tokens = {"TOKENS": "".join(map(token, CUSTOMERS)), "ADMIN_TOKEN": token("shop", "--scope", "admin")}
    return {"EDGE_URL": stack.url("edge"), "RATE": "4", "DURATION": "5s", **tokens}


@pytest.fixture(scope="module")
def history(variables, tmp_path_factory):
    file = tmp_path_factory.mktemp("k6") / "told.jsonl"
    done = k6(file, **variables)
    assert done.returncode == 0, done.stdout + done.stderr
    return file


def test_verify_matches_every_order(stack, history):
    orders = {line["order_id"] for line in accepted(history)}
    status, invariants = verify(stack, history)

    assert status == 0, invariants
    assert {line["customer"] for line in accepted(history)} == {*CUSTOMERS}
    assert orders == {*stack.sql("SELECT id FROM orders WHERE customer LIKE 'k6-%'", "orders").split()}
    assert invariants[1]["counts"]["answers of 202"] == len(orders)
    assert stack.sql("SELECT 1 FROM orders WHERE customer LIKE 'k6-%' AND reason = 'payment_declined'", "orders")


def test_verify_fails_on_an_order_that_does_not_exist(stack, history, tmp_path):
    invented = accepted(history)[0] | {"order_id": str(uuid4()), "key": "invented"}
    (forged := tmp_path / "told.jsonl").write_text(f"{history.read_text()}{json.dumps(invented)}\n")
    status, invariants = verify(stack, forged)

    assert status == 1
    assert "there is no such order" in str(invariants[1]["findings"])
    assert invented["order_id"] in str(invariants[1]["findings"])


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("TOKENS", "", "TOKENS is not set"),
        ("TOKENS", "k6", "TOKENS has something that is no JWT"),
        ("ADMIN_TOKEN", "wrong", "check EDGE_URL and ADMIN_TOKEN"),
    ],
)
def test_a_wrong_variable_stops_the_run(variables, tmp_path, name, value, message):
    done = k6(tmp_path / "told.jsonl", **variables | {name: value})
    assert done.returncode != 0
    assert message in done.stderr

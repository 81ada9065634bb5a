"""The project with both engines, without a stack."""

import re

import pytest

from templates.conftest import STARTER, changed

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

EXPLORE = ("explore", "--further", "0")
PAYMENT = ".quicksand/services/payment/quicksand_payment/core/effects.py"
EMAIL = ".quicksand/services/notification/quicksand_email/effects.py"


def test_it_takes_at_most_40_lines():
    assert len(re.findall(r"^\+.+", STARTER, re.MULTILINE)) <= 40


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy", "quicksand generate --check"])
def test_it_passes_its_static_checks(reader, command):
    reader.having(".venv/bin/python", "-m").types(*command.split())


def test_its_services_pass_their_tests(reader):
    reader.types("test", "services", "tests/test_system.py")


@pytest.mark.parametrize("service", ["billing", "mail"])
def test_an_engines_migrations_fit_its_models(reader, service):
    said = reader.types("new-migration", service, "again")
    assert "no migration is needed" in said
    assert "--drop" not in said


def test_explore_passes(reader):
    assert "PASSED" in reader.types(*EXPLORE)


def test_explore_finds_a_double_charge(reader):
    retry_with_new_key = "send(attempt.subject if attempt.tries == 1 else attempt.id"
    with changed(reader.directory / PAYMENT, "send(attempt.subject", retry_with_new_key):
        assert "ledger does not match the payments" in reader.types(*EXPLORE, "--failures", "1", status=1)


def test_explore_finds_an_email_that_was_never_sent(reader):
    with changed(reader.directory / EMAIL, "await self._mailer.send(mail)", "None"):
        assert "A sent email has not arrived" in reader.types(*EXPLORE, "--failures", "1", status=1)


def test_it_has_the_engines_drills_commands_panels_alerts_and_runbooks(reader):
    assert "provider-down" in reader.types("drill", "list")
    assert {"reconcile", "resolve-refund", "resend"} <= {*reader.types("help", "--all").split()}
    try:
        reader.types("generate", "--with", "monitoring")
        rules = reader.directory / "infra/prometheus/rules"
        assert "Ignored email requests" in (reader.directory / "grafana/dashboards/services.json").read_text()
        assert "alert: ChargeDisputed" in (rules / "services.yml").read_text()
        assert "has no runbook yet" not in (rules / "runbooks.html").read_text()
    finally:
        reader.having("bash", "-ec").types("umask 022 && git reset --hard && git clean -fd")


@pytest.mark.parametrize(
    ("arguments", "advice"),
    [
        ("fees --from order", "give --from one of notification, payment"),
        ("fees --from payment --listens-to slot.held", "add the event to billing"),
        ("fees --from payment --emits fee.paid", "leave out --emits"),
        ("billing --from payment --replace-copy", "services/billing is no copy of payment"),
        ("slots --from payment --listens-to slot.held", "the service slot has a vhost"),
    ],
)
def test_a_mistake_gets_one_sentence(reader, arguments, advice):
    [sentence] = reader.types("new-service", *arguments.split(), status=1).splitlines()
    assert advice in sentence


def test_a_removed_service_can_be_made_again(reader):
    try:
        reader.types("remove-service", "mail")
        assert "--listens-to" in reader.types("new-service", "letters", "--from", "notification", status=1)
        said = reader.types("new-service", "letters", "--from", "notification", "--listens-to", "billing.refunded")
        assert "no field is missing" in said
        reader.types("test", "services/letters/tests/test_letters_mapping.py")
    finally:
        # With the reader's umask, the containers of later tests could not read the restored files.
        reader.having("bash", "-ec").types("umask 022 && git reset --hard && git clean -fd && git clean -fdx services")

"""The project with both copies, without a stack."""

import re

import pytest

from templates.conftest import STARTER, changed, shell

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

EXPLORE = ("explore", "--further", "0")


def test_it_takes_at_most_40_lines():
    assert len(re.findall(r"^\+.+", STARTER, re.MULTILINE)) <= 40


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy", "quicksand generate --check"])
def test_it_passes_its_static_checks(reader, command):
    reader.having(".venv/bin/python", "-m").types(*command.split())


def test_its_services_pass_their_tests(reader):
    reader.types("test", "services", "tests/test_system.py")


@pytest.mark.parametrize("service", ["billing", "mail"])
def test_a_copys_migrations_fit_its_models(reader, service):
    said = reader.types("new-migration", service, "again")
    assert "no migration is needed" in said
    assert "--drop" not in said


def test_explore_passes(reader):
    assert "PASSED" in reader.types(*EXPLORE)


def test_explore_finds_a_double_charge(reader):
    retry_with_new_key = "charge(attempt.subject if attempt.tries == 1 else attempt.id"
    with changed(
        reader.directory / "services/billing/billing/effects.py", "charge(attempt.subject", retry_with_new_key
    ):
        assert "ledger does not match the payments" in reader.types(*EXPLORE, status=1)


def test_the_html_part_shows_the_edited_text(reader):
    compose = (
        "compose(uuid4(), template='booking_confirmed', email='a@b.example', booking_id=1, variables={'slot': 'x'})"
    )
    html = f"message_from_bytes({compose}.message).get_payload(1).get_payload(decode=True)"
    imports = "from email import message_from_bytes; from uuid import uuid4; from mail.templates import compose"
    assert "We have reserved x for you.<br>" in shell(reader).types(f'.venv/bin/python -c "{imports}; print({html})"')


def test_explore_finds_an_email_that_was_never_sent(reader):
    with changed(reader.directory / "services/mail/mail/effects.py", "await self._mailer.send(mail)", "None"):
        assert "A sent email has not arrived" in reader.types(*EXPLORE, status=1)


@pytest.mark.parametrize(
    ("arguments", "advice"),
    [
        ("fees --from order", "give --from one of notification, payment"),
        ("fees --from payment --listens-to slot.held", "add the event to billing"),
        ("fees --from payment --emits fee.paid", "leave out --emits"),
        ("slots --from payment --listens-to slot.held", "the service slot has a vhost"),
    ],
)
def test_a_mistake_gets_one_sentence(reader, arguments, advice):
    [sentence] = reader.types("new-service", *arguments.split(), status=1).splitlines()
    assert advice in sentence


def test_a_removed_copy_can_be_made_again(reader):
    try:
        reader.types("remove-service", "mail")
        assert "--listens-to" in reader.types("new-service", "letters", "--from", "notification", status=1)
        said = reader.types("new-service", "letters", "--from", "notification", "--listens-to", "billing.refunded")
        assert "no field is missing" in said
        reader.types("test", "services/letters/tests/test_letters_mapping.py")
    finally:
        # With the reader's umask, the containers of later tests could not read the restored files.
        reader.having("bash", "-ec").types("umask 022 && git reset --hard && git clean -fd && git clean -fdx services")

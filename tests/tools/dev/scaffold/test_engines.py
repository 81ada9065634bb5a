"""`new-service --from`, without a project: the templates fit today's engines.

tests/projects/templates has the whole way.
"""

import os
import re
import shutil
import sys
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import partial
from typing import Literal
from uuid import UUID

import pytest
import yaml
from pydantic import BaseModel, Field

from chassis.messaging import Contract, Event
from launcher import write
from outside.checkout import run
from quicksand.base.checkout import KIT
from quicksand.dev.scaffold.engines import copies, erasures, moving, writing
from quicksand.dev.scaffold.engines.events import consumed
from quicksand.dev.scaffold.engines.plan import Plan
from quicksand.dev.scaffold.engines.recipe import Recipe

SHOP = re.compile(r"(?<![a-z])(?<!any )order(?![ _]by| of arrival| mark)|shop|ticket(?!})|stock", re.IGNORECASE)
JOINED = """
import sys, billing.handlers, mail.handlers
from chassis.personal import ErasureRequested
from plans.events import CONTRACT

assert CONTRACT.publishes == (ErasureRequested,)
for name, engine in (("billing", billing.handlers.payments), ("mail", mail.handlers.emails)):
    assert engine.erasures and engine.consumer.contract.homes[ErasureRequested.type] == sys.argv[1]
    assert CONTRACT.homes[f"{name}.erasure_reported.v1"] == name
"""


class Currency(StrEnum):
    EUR = "EUR"


class Renewed(Event, type="subscription.renewed.v1"):
    customer: str
    amount_cents: int
    currency: Currency
    payment_token: str
    email: str
    tax: Decimal
    until: date | None
    lines: list[str]


class Ended(Event, type="subscription.cancelled.v2"):
    customer: str
    email: str


class Issued(Event, type="invoice.issued.v1"):
    customer: UUID
    amount_cents: int | None
    currency: str


def plan(name, source, *classes):
    recipe = Recipe.load(source)
    heard = partial(dict, publisher="plans", vhost="plans")
    events = [consumed(heard(type=each.type, fields=[*each.model_fields][1:]), each, recipe) for each in classes]
    return Plan(recipe, name, events, 60, {11: 399})


def python(project, *words):
    path = os.pathsep.join(map(str, project.glob("services/*")))
    return run(project, sys.executable, *words, variables={"PYTHONPATH": path})


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    root = tmp_path_factory.mktemp("engines")
    settings = (KIT / "infra/templates/project/pyproject.toml.in").read_text()
    (root / "pyproject.toml").write_text(settings.replace("{{ name }}", "club"))
    (root / ".quicksand").symlink_to(KIT)
    for name, source in (("billing", "payment"), ("mail", "notification")):
        writing.make(root, partial(python, root), plan(name, source, Renewed, Ended))
    return root


def texts(project, *patterns):
    files = (file for pattern in patterns for file in project.glob(pattern))
    return {file: file.read_text() for file in files if file.is_file()}


def test_a_service_passes_a_projects_lint(project):
    python(project, "-m", "ruff", "check", "services")
    python(project, "-m", "ruff", "format", "--check", "services")


def test_a_service_has_none_of_the_shops_words(project):
    found = texts(project, "services/**/*")
    assert [(file.name, line) for file, text in found.items() for line in text.split("\n") if SHOP.search(line)] == []


def test_a_simulator_is_declared_on_free_ports_and_not_copied(project):
    compose, manifest = texts(project, "services/provider/*.yml", "services/provider/*.toml").values()
    assert len([*project.glob("services/provider/*")]) == 2
    assert "http://billing:8080/billing/webhooks" in compose
    assert "offset = 399," in manifest


def test_a_service_passes_its_own_test(project):
    assert "2 passed" in python(project, "-m", "pytest", "services")


def test_a_field_that_is_absent_or_of_another_type_is_named_and_not_guessed():
    made = plan("billing", "payment", Issued, Ended)
    assert made.advice == (
        "invoice.issued.v1 charges each subject once\n"
        "subscription.cancelled.v2 voids or refunds the charge of its subject\n"
        "invoice.issued.v1 lacks customer (str), amount_cents (int), payment_token (str): fill in the TODO lines of"
        " services/billing/billing/mapping.py"
    )
    assert writing.of_service(made)["services/billing/billing/mapping.py"].count("# TODO") == 3


@pytest.mark.parametrize("name", ["order.settled", "order.cancellation_rejected", "cancelled.undone"])
def test_a_further_event_whose_name_says_no_cancellation_fails_the_test(project, tmp_path, name):
    class Other(Event, type=f"{name}.v1"): ...

    root, made = shutil.copytree(project, tmp_path / "club", symlinks=True), plan("billing", "payment", Renewed, Other)
    writing.make(root, partial(python, root), made)

    assert f"{name}.v1 has no request yet" in made.advice
    assert "CancelRequested" not in (root / "services/billing/billing/mapping.py").read_text()
    with pytest.raises(AssertionError, match="ParkError: TODO"):
        python(root, "-m", "pytest", "services/billing")


@pytest.mark.parametrize(
    ("first_word", "noun"),
    {"invoices": "invoice", "order": "order", "refund": "subject", "class": "class", "a-b": "subject"}.items(),
)
def test_the_users_noun_is_taken_unless_the_engine_needs_it(first_word, noun):
    class Created(Event, type=f"{first_word}.created.v1"): ...

    assert plan("billing", "payment", Created).noun == noun


def test_a_users_event_does_not_hide_a_class_of_the_engine():
    class Requested(Event, type="charge.requested.v1"): ...

    class Placed(Event, type="order.placed.v1"): ...

    events = plan("billing", "payment", Requested, Placed).events
    assert [each.class_name for each in events] == ["IncomingChargeRequested", "OrderPlaced"]


def test_a_service_with_an_engine_is_no_copy(project):
    assert [*copies.warnings(project)] == []


@pytest.mark.parametrize("has_mapping", [True, False])
def test_a_copy_is_named_with_its_way_to_the_engine(tmp_path, has_mapping):
    for name in ("provider.py", "settlement/books.py", "mapping.py"):
        write(tmp_path / "services/fees/fees" / name, b"SKIP_HISTORY = True" if has_mapping else b"")
    write(tmp_path / "services/own/own/provider.py", b"")

    [warning] = copies.warnings(tmp_path)

    assert "faults about money" in warning
    assert warning.index("git diff") < warning.index("new-service fees --from payment --replace-copy")
    assert ("--listens-to" in warning) != has_mapping


def test_a_move_keeps_the_defaults_that_the_user_has_changed_or_added():
    class Inherited(BaseModel):
        log_level: str = "info"

    class Copied(Inherited):
        provider: Literal["simulator", "stripe"] = "stripe"
        provider_poll_seconds: float = 5
        action_ttl_seconds: float = Field(4 * 3600, gt=0)
        greeting: str = 'Say "hi"'

    made = plan("billing", "payment", Renewed)
    made_files = writing.of_service(made)
    values = {**vars(made), "database": "billing", "kept_settings": moving.own_settings(Copied, made)}
    moved = writing.JINJA.get_template("macros.jinja").make_module(values).settings("PaymentSettings")

    assert moved.removeprefix(made_files["services/billing/billing/settings.py"].rstrip()).splitlines()[1:] == [
        "    provider: str = 'stripe'",
        "    action_ttl_seconds: float = 14400",
        """    greeting: str = 'Say "hi"'""",
    ]


def test_a_move_names_the_edited_files_that_it_would_replace(tmp_path):
    def commit(content, *names):
        for name in names:
            write(tmp_path / "services/fees" / name, content)
        run(tmp_path, "git", "add", "--all")
        run(tmp_path, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message=Change")

    replaced = ["alerts.yml", "fees/app.py", "fees/settlement/books.py"]
    others = ["service.toml", "fees/mapping.py", "fees/notes.py", "tests/test_fees_holds.py"]
    run(tmp_path, "git", "init")
    commit(b"copied", *replaced, *others, "fees/api.py")
    assert moving.edited(tmp_path, plan("fees", "payment")) == []

    commit(b"edited", *replaced, *others)
    assert moving.edited(tmp_path, plan("fees", "payment")) == [f"services/fees/{name}" for name in replaced]


def test_a_moved_copys_compose_file_settles_the_risk_of_its_simulator(tmp_path):
    (file := tmp_path / "stripe.compose.yml").write_text("# Stripe\nservices:\n  fees: {}\nsecrets: {}\n")

    moving.settle_risks(tmp_path, plan("fees", "payment"))

    settled = {"build": {"args": {"PROVIDER_REPLACED": "true"}}}
    assert yaml.safe_load(file.read_text())["services"] == {"fees": {}, "production-risks": settled}


@pytest.mark.parametrize(
    ("vhost", "contract"),
    [
        ("plans", 'Contract("plans", "plans", (), {})  # é'),
        (
            "club",
            """Contract(
                service="plans",  # é
                vhost="club",
                publishes=(ErasureRequested,),
                consumes=dict(slots=(erasure_report("slot"),)),
                owners={"slots": "slot"},
            )""",
        ),
    ],
    ids=["alone", "with a participant"],
)
def test_an_engine_takes_part_in_the_projects_erasures(project, tmp_path, vhost, contract):
    root = shutil.copytree(project, tmp_path / "club", symlinks=True)
    (events := root / "services/plans/plans/events.py").parent.mkdir(parents=True)
    imports = "from chassis.messaging import Contract\nfrom chassis.personal import ErasureRequested, erasure_report"
    events.write_text(f"{imports}\n\nCONTRACT = {contract}\n", encoding="utf-8")

    for name in ("billing", "mail"):
        erasures.join(root, partial(python, root), name, Contract("plans", vhost, (), {}))

    python(root, "-m", "ruff", "check", "services")
    python(root, "-c", JOINED, vhost)
    assert "# é" in events.read_text(encoding="utf-8")

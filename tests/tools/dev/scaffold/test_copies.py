"""`new-service --from`, without a project: the templates fit today's services.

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
from pathlib import Path
from uuid import UUID

import pytest

from chassis.messaging import Contract, Event
from launcher import write
from outside.checkout import run
from quicksand.base.checkout import KIT
from quicksand.dev.scaffold.copies import erasures, origins, renaming, writing
from quicksand.dev.scaffold.copies.events import consumed
from quicksand.dev.scaffold.copies.plan import Plan
from quicksand.dev.scaffold.copies.recipe import Recipe

SHOP = re.compile(r"(?<![a-z])(?<!any )order(?![ _]by| of arrival| mark)|shop|ticket(?!})|stock", re.IGNORECASE)
IMPORTS = """
import pathlib, runpy

def test_the_checks_and_the_commands_can_be_imported():
    files = [file for folder in ("checks", "*_ops") for file in pathlib.Path("services").glob(f"*/{folder}/*.py")]
    assert {"main", "check_ledger", "check_mailbox"} <= {name for file in files for name in runpy.run_path(str(file))}
"""
JOINED = """
import sys, billing.handlers, mail.handlers
from chassis.personal import ErasureRequested
from plans.events import CONTRACT

assert CONTRACT.publishes == (ErasureRequested,)
for name, copy in (("billing", billing.handlers), ("mail", mail.handlers)):
    assert copy.erasures and copy.CONTRACT.homes[ErasureRequested.type] == sys.argv[1]
    assert copy.CONTRACT.owner(sys.argv[1]) == "plans"
    assert CONTRACT.owner(CONTRACT.homes[f"{name}.erasure_reported.v1"]) == name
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


class Ended(Event, type="subscription.ended.v2"):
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
    root = tmp_path_factory.mktemp("copies")
    settings = (KIT / "infra/templates/project/pyproject.toml.in").read_text()
    (root / "pyproject.toml").write_text(settings.replace("{{ name }}", "club"))
    (root / ".quicksand").symlink_to(KIT)
    for name, source in (("billing", "payment"), ("mail", "notification")):
        writing.make(root, partial(python, root), plan(name, source, Renewed, Ended))
    return root


def texts(project, *patterns):
    files = (file for pattern in patterns for file in project.glob(pattern))
    return {file: file.read_text() for file in files if file.is_file()}


def test_a_copy_passes_a_projects_lint(project):
    python(project, "-m", "ruff", "check", "services")
    python(project, "-m", "ruff", "format", "--check", "services")


def test_a_copy_has_none_of_the_shops_words(project):
    found = texts(project, "services/**/*", "docs/**/*")
    assert [(file.name, line) for file, text in found.items() for line in text.split("\n") if SHOP.search(line)] == []


def test_the_links_of_a_copy_lead_to_files(project):
    pages = texts(project, "services/*/*.md", "docs/runbooks/*")
    links = [page.parent / path for page, text in pages.items() for path in re.findall(r"\]\(([^)#]+)", text)]
    assert links
    assert [link for link in links if not link.is_file()] == []


def test_a_simulator_is_declared_on_free_ports_and_not_copied(project):
    compose, manifest = texts(project, "services/provider/*.yml", "services/provider/*.toml").values()
    assert len([*project.glob("services/provider/*")]) == 2
    assert "http://billing:8080/billing/webhooks" in compose
    assert "offset = 399," in manifest


@pytest.mark.slow
def test_a_copy_passes_its_own_tests(project, database_address, monkeypatch):
    """Those that differ from the source's by more than names. The others are only imported."""
    monkeypatch.setenv("TEST_DATABASE_URL", database_address)
    (project / "test_imports.py").write_text(IMPORTS)
    chosen = "_mapping.py or _ledger.py or test_imports.py or Requested or cancel or expired or given_up"
    python(project, "-m", "pytest", "-p", "chassis.fixtures", "-k", chosen, "services", "test_imports.py")


def test_a_field_that_is_absent_or_of_another_type_is_named_and_not_guessed():
    made = plan("billing", "payment", Issued, Ended)
    assert made.advice == (
        "invoice.issued.v1 charges each subject once\n"
        "subscription.ended.v2 voids or refunds the charge of its subject\n"
        "invoice.issued.v1 lacks customer (str), amount_cents (int), payment_token (str): fill in the TODO lines of"
        " services/billing/billing/mapping.py"
    )
    assert writing.files(made)["services/billing/billing/mapping.py"].count("# TODO") == 3


@pytest.mark.parametrize(
    ("noun", "subject"),
    {"invoices": "invoice", "order": "order", "refund": "subject", "class": "class", "a-b": "subject"}.items(),
)
def test_the_users_noun_is_taken_unless_the_code_needs_it(noun, subject):
    assert renaming.subject(Recipe.load("payment"), f"{noun}.created.v1") == subject


def test_a_users_event_does_not_hide_a_class_of_the_copy():
    class Requested(Event, type="charge.requested.v1"): ...

    class Placed(Event, type="order.placed.v1"): ...

    events = plan("billing", "payment", Requested, Placed).events
    assert [each.class_name for each in events] == ["IncomingChargeRequested", "OrderPlaced"]


@pytest.mark.parametrize("source", ["payment", "notification"])
def test_only_imports_and_listed_whole_identifiers_are_renamed_in_code(source):
    recipe = Recipe.load(source)
    rename = renaming.Renaming(renaming.of_tokens({"order_id": "fee_id"}) | renaming.of_service(recipe, "own"))
    kept = f'_f({source}.models, {{"{source}": order}}, border_id, order_ids).order_by(x)  # from {source} to us'

    assert rename(f"from {source}.models import order_id\n{kept}") == f"from own.models import fee_id\n{kept}"


@pytest.mark.parametrize("source", ["payment", "notification"])
def test_a_recipe_names_no_code_but_a_few_identifiers(source):
    names = Recipe.load(source).names
    assert len(names) < 10
    assert not [name for name in names if name.startswith("_") or re.search(r"[\n(=]", name)]


def test_a_new_copy_records_its_origin_and_lacks_no_correction(project):
    record = (project / "services/billing/origin.toml").read_text()
    assert "new-service billing --from payment --listens-to subscription.renewed.v1,subscription.ended.v2" in record
    assert [*origins.missing_corrections(project)] == []


@pytest.mark.parametrize(
    ("files", "source", "versions"),
    [
        ({"origin.toml": 'template = "payment"\nversion = "1.3.0"'}, "payment 1.3.0,", {"1.4.0", "1.5.0", "2.0.0"}),
        ({"fees/history.py": ""}, "payment 1.3.0,", {"1.4.0", "1.5.0", "2.0.0"}),
        ({}, "payment of an unknown version,", {"1.3.0", "1.4.0", "1.5.0", "2.0.0"}),
        ({"origin.toml": "template = []"}, "origin.toml is damaged", set()),
    ],
)
def test_an_older_copy_is_told_the_later_corrections(tmp_path, files, source, versions):
    for name, text in {
        "fees/provider.py": "",
        "fees/settlement/books.py": "",
        "../own/own/provider.py": "",
        **files,
    }.items():
        write(Path(os.path.normpath(tmp_path / "services/fees" / name)), text.encode())

    first, *lines = origins.missing_corrections(tmp_path)

    assert source in first
    assert {*re.findall(r"^  (\S+): ", "\n".join(lines), re.MULTILINE)} == versions
    assert not [line for line in lines if line.startswith("warning")]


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
def test_a_copy_takes_part_in_the_projects_erasures(project, tmp_path, vhost, contract):
    root = shutil.copytree(project, tmp_path / "club", symlinks=True)
    (events := root / "services/plans/plans/events.py").parent.mkdir(parents=True)
    imports = "from chassis.messaging import Contract\nfrom chassis.personal import ErasureRequested, erasure_report"
    events.write_text(f"{imports}\n\nCONTRACT = {contract}\n", encoding="utf-8")

    for name in ("billing", "mail"):
        erasures.join(root, partial(python, root), name, Contract("plans", vhost, (), {}))

    python(root, "-m", "ruff", "check", "services")
    python(root, "-c", JOINED, vhost)
    assert "# é" in events.read_text(encoding="utf-8")

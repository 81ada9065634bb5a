"""A service that cannot be made or removed is one sentence, and the tree stays as it was."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from outside.checkout import copied, run
from quicksand.base.errors import StackError
from quicksand.dev.scaffold.answers import Answers
from quicksand.dev.scaffold.plurals import forms
from quicksand.dev.scaffold.trial import apply

COMMIT = ("-c", "user.name=test", "-c", "user.email=test@quicksand.example", "commit", "--quiet", "--message", "all")


@pytest.mark.parametrize(
    ("name", "listens_to", "emits", "effect", "sentence"),
    [
        ("Shipping", "order.confirmed", None, None, "'Shipping' cannot be a service's name"),
        ("../shipping", "order.confirmed", None, None, "cannot be a service's name"),
        ("class", "order.confirmed", None, None, "'class' cannot be a service's name"),
        ("payment", "order.confirmed", None, None, "services/payment is there already"),
        ("provider", "order.confirmed", None, None, "services/provider is there already"),
        ("redis", "order.confirmed", None, None, "a component of the stack is called redis already"),
        ("servers", "order.confirmed", None, None, "a component of the stack is called servers already"),
        ("json", "order.confirmed", None, None, "'json' is a Python module"),
        ("session", "order.confirmed", None, None, "or a word that a service's code needs"),
        (
            "shipping",
            "order.confirmd",
            None,
            None,
            "no service publishes 'order.confirmd': choose one of",
        ),
        ("shipping", "order.confirmed.v9", None, None, "no service publishes 'order.confirmed.v9'"),
        ("shipping", "order.confirmed", "dispatched", None, "'dispatched' is no type of event"),
        ("shipping", "order.confirmed", "payment.captured", None, "payment publishes payment.captured.v1 already"),
        ("shipping", "order.confirmed", "event.seen", None, "'event' means something else"),
        ("shipping", "order.confirmed", None, "the carrier", "'the carrier' cannot be an effect's name"),
        ("shipping", "order.confirmed,order.lost", None, None, "no service publishes 'order.lost'"),
        ("shipping", "order.confirmed, order.confirmed.v1", None, None, "order.confirmed is named 2 times"),
        ("shipping", ",", None, None, "no service publishes ','"),
        ("shipping", "order.confirmed", "order.shipped", None, "the service order has orders already: .* --names"),
        ("shipping", "order.confirmed", "suspect.found", None, "'suspect' means something else"),
    ],
)
def test_what_cannot_be_is_refused_before_anything_is_written(
    name: str, listens_to: str, emits: str | None, effect: str | None, sentence: str
) -> None:
    with pytest.raises(StackError, match=sentence):
        Answers.parse(name, listens_to, emits, effect)


def test_an_event_without_a_version_is_the_newest_one() -> None:
    answers = Answers.parse("shipping", "payment.captured,order.cancelled.v1", "shipment.dispatched", "carrier")
    assert [(each["type"], each["publisher"], each["vhost"]) for each in answers.listens_to] == [
        ("payment.captured.v1", "payment", "payments"),
        ("order.cancelled.v1", "order", "orders"),
    ]
    assert answers.emits == "shipment.dispatched.v1"


@pytest.mark.parametrize(
    "words",
    [
        *("point points", "loyalty loyalties", "key keys", "address addresses", "bonus bonuses", "box boxes"),
        *("batch batches", "cache caches", "purchase purchases", "warehouse warehouses", "tie ties", "alias aliases"),
    ],
)
def test_singular_and_plural_come_from_either(words: str) -> None:
    one, several = words.split()
    assert forms(one) == forms(several) == (one, several)


def test_a_service_listens_to_nothing_unless_asked_and_may_be_called_room() -> None:
    answers = Answers.parse("room", None, None, None)
    assert (answers.listens_to, answers.emits, answers.things) == ([], "room.done.v1", "rooms")


def test_a_group_of_tests_takes_no_name() -> None:
    assert Answers.parse("projects", None, None, None, "plan,plans").name == "projects"


def test_names_of_ones_own_count_instead() -> None:
    answers = Answers.parse("loyalty", "order.confirmed", "event.seen", None, "person,people")
    assert (answers.thing, answers.things) == ("person", "people")
    with pytest.raises(StackError, match="'a,b,c' cannot be the names"):
        Answers.parse("loyalty", "order.confirmed", None, None, "a,b,c")


def test_a_change_that_fails_half_way_is_taken_back(tmp_path: Path) -> None:
    old, gone = tmp_path / "old", tmp_path / "gone"
    old.write_text("as it was")
    gone.write_text("here")
    with pytest.raises(FileExistsError):
        apply({tmp_path / "new" / "file": b"", old: b"changed", gone: None, old / "below a file": b""})
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {"old": "as it was", "gone": "here"}


@pytest.fixture(scope="module")
def clone(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A checkout in which everything is committed."""
    with copied(tmp_path_factory.mktemp("clone")) as checkout:
        for words in (("init", "--quiet"), ("add", "."), COMMIT):
            run(checkout, "git", *words)
        yield checkout


def test_work_that_is_not_committed_is_neither_mixed_nor_lost(clone: Path) -> None:
    making, removing = (("make", f"{verb}-service", "NAME=shipping") for verb in ("new", "remove"))
    compose = clone / "docker-compose.yml"
    compose.write_text(compose.read_text() + "# mine\n")
    assert "docker-compose.yml has changes that are not committed" in run(clone, *making, status=2)
    assert changed(clone) == [" M docker-compose.yml"]
    assert "services/shipping/" in run(clone, *making, "DRY_RUN=1")
    assert changed(clone) == [" M docker-compose.yml"]

    run(clone, "git", "checkout", "--quiet", ".")
    run(clone, *making)
    handlers = clone / "services" / "shipping" / "shipping" / "handlers.py"
    made = handlers.read_text()
    handlers.write_text(made + "# mine\n")
    assert "services/shipping/shipping/handlers.py is not committed, and would be lost" in run(
        clone, *removing, status=2
    )
    handlers.write_text(made)
    run(clone, *removing)
    assert changed(clone) == []


def test_a_service_that_others_need_stays(clone: Path) -> None:
    said = run(clone, "make", "remove-service", "NAME=notification", status=2)
    assert "remove them together: quicksand remove-service notification order" in said
    assert changed(clone) == []


def changed(clone: Path) -> list[str]:
    """What git says."""
    return run(clone, "git", "status", "--porcelain").splitlines()


def test_removing_the_whole_shop_names_a_file_that_needs_it_and_recommends_init(clone: Path) -> None:
    before = changed(clone)
    said = run(
        clone, ".venv/bin/python", "-m", "quicksand", "remove-service", "order", "payment", "notification", status=1
    )
    assert "\nloadtest/shop/faults cannot be imported" in said
    assert "quicksand init" in said
    assert changed(clone) == before

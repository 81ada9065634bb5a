"""The starter's services, and adding and removing services in a project. The tests build on each other."""

import pytest

from new_project.conftest import NAME
from outside.checkout import python, run
from outside.project import made, quicksand

pytestmark = pytest.mark.long

NO_MIGRATION = "no migration is needed\n"


@pytest.fixture(scope="module")
def inn(tmp_path_factory):
    return made(tmp_path_factory.mktemp("projects") / f"{NAME}-inn")


def test_new_services_and_the_starters_pass_their_tests(inn):
    said = quicksand(inn, "new-service", "room", "--listens-to", "booking.requested", "--emits", "room.held")
    quicksand(inn, "new-service", "guest")

    assert "quicksand test services/room" in said
    assert (inn / said.splitlines()[-1].split()[0]).is_file()
    assert "14 passed" in quicksand(inn, "test", "services")
    python(inn, "-m", "ruff", "check")
    python(inn, "-m", "ruff", "format", "--check")


@pytest.mark.parametrize(
    "options",
    [(), ("--effect", "printer"), ("--emits", "note.written", "--no-routes")],
    ids=["plain", "effect", "emits"],
)
def test_a_service_that_consumes_gets_only_what_was_asked_for(inn, options):
    quicksand(inn, "new-service", "audit", "--listens-to", "booking.confirmed,booking.cancelled", *options)
    try:
        assert not [*inn.glob("services/audit/**/*api.py")]
        assert ('"writer": "audit"' in (inn / "docs/contracts.json").read_text()) == bool(options)
        quicksand(inn, "test", "services/audit", "tests/test_system.py")
        python(inn, "-m", "ruff", "check")
        assert quicksand(inn, "new-migration", "audit", "again") == NO_MIGRATION
    finally:
        quicksand(inn, "remove-service", "audit")


def test_a_committed_example_is_replaced_with_its_first_migration(tmp_path):
    project = made(tmp_path / f"{NAME}-replaced")
    quicksand(
        project, "new-service", "door", "--listens-to", "booking.confirmed", "--emits", "key.cut", "--effect", "smith"
    )
    run(project, "git", "add", "--all")
    run(project, "git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example", "commit", "-m", "door")
    package = project / "services/door/door"
    for name, old, new in (
        ("events.py", "key.cut", "key.issued"),
        ("events.py", "booking.confirmed", "booking.requested"),
        ("effects.py", 'kind="smith"', 'kind="issue"'),
        ("models.py", "note: Mapped[str | None]", "note: Mapped[str | None]\n    floor: Mapped[int]"),
    ):
        (package / name).write_text((package / name).read_text().replace(old, new))
    (package / "migrations/0001_first.py").unlink()

    assert "migrations/0001_first.py" in quicksand(project, "new-migration", "door", "first")
    assert quicksand(project, "generate") == ""


def test_the_starters_migrations_fit_its_models(inn):
    assert [quicksand(inn, "new-migration", name, "again") for name in ("booking", "slot")] == [NO_MIGRATION] * 2


def test_the_starters_saga_passes_its_tests(inn, monkeypatch):
    monkeypatch.setenv("TEST_STACK", f"{NAME}-saga")
    assert "3 passed" in quicksand(inn, "test", "tests")


def test_a_demo_without_its_function_is_reported_before_a_stack_starts(inn):
    (inn / "loadtest" / "scenarios" / "demo.py").write_text("def play(demo): ...\n")
    said = quicksand(inn, "demo", status=1)
    assert said == "loadtest/scenarios/demo needs a function: async def play(demo: Demo)\n"


def test_export_says_why_not(inn):
    assert "only in a clone of Quicksand" in quicksand(inn, "export-service", "slot", str(inn / "out"), status=1)


def test_services_that_need_each_other_are_removed_together(inn):
    assert "quicksand remove-service slot booking" in quicksand(inn, "remove-service", "slot", status=1)

    said = quicksand(inn, "remove-service", "booking", "slot", "room", "guest")

    assert "loadtest/scenarios/journeys.py, tests/test_saga.py" in said
    assert list(inn.glob("services/*/")) == []
    assert quicksand(inn, "generate", "--check") == ""
    assert "quicksand new-service NAME" in quicksand(inn, "demo", status=2)

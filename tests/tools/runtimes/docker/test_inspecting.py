"""A stack's containers can be listed while a rollout removes some."""

import pytest

from quicksand.runtimes import docker
from quicksand.runtimes.docker.containers import inspect_all
from quicksand.stack import StackError


@pytest.fixture
def engine(monkeypatch):
    """Each `ps` prints the next of these listings, and `inspect` knows only the container `kept`."""
    listings = []

    def run(command, *arguments):
        if command == "ps":
            return listings.pop(0) if listings[1:] else listings[0]
        if arguments != ("kept",):
            raise StackError("No such object")
        return '[{"Id": "kept"}]'

    monkeypatch.setattr(docker, "run", run)
    return listings


def test_a_container_that_is_removed_after_the_listing_is_left_out(engine):
    engine += ["kept gone", "kept"]
    assert inspect_all("label") == [{"Id": "kept"}]


def test_any_other_failure_is_raised(engine):
    engine += ["kept broken"]
    with pytest.raises(StackError):
        inspect_all("label")

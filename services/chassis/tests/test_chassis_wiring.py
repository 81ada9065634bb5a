"""A service takes the publishers and subscribers of its events from the project, or else from its own contract."""

import sys
from dataclasses import replace
from types import SimpleNamespace

import pytest

from chassis.contracts.snapshot import FILE, Payload, Snapshot
from chassis.messaging import Contract, Event


class Brewed(Event, type="tea.brewed.v1"): ...


class Spilled(Event, type="tea.spilled.v1"): ...


class Picked(Event, type="leaf.picked.v1"): ...


KITCHEN = Contract("kitchen", "kitchens", (Brewed, Spilled), {"gardens": (Picked,)})
PROJECT = Snapshot(
    ["garden", "kitchen", "table"],
    {
        Brewed.type: Payload("event", "kitchen", {}, {"table": {}}),
        Spilled.type: Payload("event", "kitchen", {}, {}),
        Picked.type: Payload("event", "garden", {}, {"kitchen": {}}),
    },
)


@pytest.fixture
def file(tmp_path, monkeypatch):
    """The project's contracts, which are not written yet."""
    monkeypatch.setitem(sys.modules, "kitchen", SimpleNamespace(__path__=[str(tmp_path / "services/kitchen/kitchen")]))
    (tmp_path / FILE).parent.mkdir()
    return tmp_path / FILE


@pytest.mark.parametrize("listed", [(), (Brewed, Spilled)])
def test_in_a_project_only_an_event_without_a_subscriber_may_be_discarded(file, listed):
    contract = replace(KITCHEN, without_subscribers=listed)
    file.write_text(PROJECT.dump())

    assert (contract.may_discard(Brewed.type), contract.may_discard(Spilled.type)) == (False, True)
    assert (contract.owner("gardens"), contract.owner("kitchens")) == ("garden", "kitchen")


@pytest.mark.usefixtures("file")
def test_outside_a_project_the_arguments_decide():
    contract = replace(KITCHEN, without_subscribers=(Spilled,), owners={"gardens": "farm"})

    assert (contract.may_discard(Brewed.type), contract.may_discard(Spilled.type)) == (False, True)
    assert contract.owner("gardens") == "farm"


def test_what_is_not_generated_yet_is_neither_discarded_nor_trusted(file):
    file.write_text(replace(PROJECT, payloads={}).dump())
    contract = replace(KITCHEN)

    assert not contract.may_discard(Spilled.type)
    with pytest.raises(LookupError, match="vhost gardens, whose publisher is unknown: run quicksand generate"):
        contract.owner("gardens")


def test_only_a_first_or_last_subscriber_and_another_publisher_concern_a_service():
    def wiring(type_, **fields):
        payloads = {**PROJECT.payloads, type_: replace(PROJECT.payloads[type_], **fields)}
        return replace(PROJECT, payloads=payloads).wiring("kitchen")

    assert wiring(Brewed.type, readers={"table": {}, "bar": {}}) == PROJECT.wiring("kitchen")
    changed = [wiring(Brewed.type, readers={}), wiring(Spilled.type, readers={"bar": {}})]
    assert PROJECT.wiring("kitchen") not in [*changed, wiring(Picked.type, writer="farm")]

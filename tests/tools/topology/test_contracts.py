"""Contracts that do not fit together are refused, in a sentence that names the event and the services."""

import json
from dataclasses import replace

import pytest

from chassis.messaging.events import Contract, Event
from quicksand.base.services import SERVICES, Service
from quicksand.topology import asyncapi, definitions
from quicksand.topology.contracts import ContractError, check_contracts, load
from quicksand.topology.files import dump_definitions, users_of


class Brewed(Event, type="tea.brewed.v1"):
    """Tea is ready."""

    leaves: str


class BrewedAsHeard(Event, type="tea.brewed.v1"):
    """What a listener reads of it."""

    leaves: str
    sugar: int = 0


class BrewedWithMore(Event, type="tea.brewed.v1"):
    """A listener that needs what nobody sends."""

    temperature: int


class Spilled(Event, type="tea.spilled.v1"):
    """Tea is gone."""


def contract(
    service: str,
    publishes: tuple[type[Event], ...] = (),
    consumes: dict[str, tuple[type[Event], ...]] | None = None,
) -> Contract:
    return Contract(service, f"{service}s", publishes, consumes or {})


KITCHEN = contract("kitchen", (Brewed,))
TABLE = contract("table", consumes={"kitchens": (BrewedAsHeard,)})


def refused(*contracts: Contract) -> str:
    with pytest.raises(ContractError) as caught:
        check_contracts(contracts)
    return str(caught.value)


def test_the_services_contracts_fit_together() -> None:
    contracts = load()
    assert [contract.service for contract in contracts] == sorted(SERVICES)
    check_contracts(contracts)


def test_a_listener_may_know_optional_fields_that_nobody_sends() -> None:
    check_contracts([KITCHEN, TABLE])


def test_an_event_that_nobody_publishes_cannot_be_consumed() -> None:
    sentence = refused(TABLE, contract("kitchen"))
    assert sentence.startswith("table consumes tea.brewed.v1 from vhost kitchens, where no service publishes it")


def test_an_event_cannot_be_consumed_from_a_vhost_that_it_is_not_published_in() -> None:
    sentence = refused(KITCHEN, contract("table", consumes={"gardens": (BrewedAsHeard,)}))
    assert "from vhost gardens" in sentence
    assert sentence.endswith("it is published in kitchens")


@pytest.mark.parametrize("listed", [(), (Brewed,)])
def test_an_event_is_mandatory_once_it_has_a_subscriber_whatever_the_publisher_lists(listed) -> None:
    kitchen = replace(KITCHEN, without_subscribers=listed)
    for contracts in ([kitchen], [kitchen, TABLE]):
        check_contracts(contracts)
        sent = asyncapi.operations(contracts)["kitchen.publishes.tea.brewed.v1"]
        assert sent["bindings"]["amqp"]["mandatory"] is (TABLE in contracts)


def external(name: str, **events: list[str]) -> Service:
    return Service(name=name, vhost=f"{name}s", external=True, **events)


def test_an_external_service_gets_queues_where_its_events_are_published() -> None:
    pager = external("pager", publishes=["pager.sent.v1"], consumes=["order.confirmed.v1", "payment.declined.v1"])
    contracts = load({**SERVICES, "pager": pager})
    check_contracts(contracts)
    built = definitions.build(contracts, 1)
    assert {row["vhost"] for row in built["queues"] if row["name"] == "pager.p00"} == {"orders", "payments"}
    assert {row["vhost"]: row["write"] for row in built["permissions"] if row["user"] == "pager"} == {
        "pagers": "^events$",
        "orders": "^$",
        "payments": "^$",
    }
    assert "pager.consumes.order.confirmed.v1" in asyncapi.build(contracts, 1)["operations"]


def test_the_fields_of_an_external_event_are_the_consumers_to_say() -> None:
    check_contracts([*load({"kitchen": external("kitchen", publishes=["tea.brewed.v1"])}), TABLE])


def test_an_external_service_cannot_consume_what_nobody_publishes() -> None:
    with pytest.raises(ContractError, match=r"pager/service\.toml: consumes has order\.confirmd\.v1, which no service"):
        load({**SERVICES, "pager": external("pager", consumes=["order.confirmd.v1"])})


def test_a_broker_without_any_service_has_the_stacks_own_users() -> None:
    built = definitions.build([], 1)
    assert json.loads(dump_definitions(built))["queues"] == []
    assert users_of(built) == ["monitor", "topology"]


def test_an_event_has_one_publisher() -> None:
    assert refused(KITCHEN, contract("garden", (Brewed,)), TABLE).startswith(
        "kitchen and garden both publish tea.brewed.v1"
    )


def test_a_named_owner_of_a_vhost_must_be_the_one_that_publishes_there() -> None:
    sentence = refused(KITCHEN, replace(TABLE, owners={"kitchens": "cellar"}))
    assert sentence.startswith("table names cellar as the owner of vhost kitchens, which is kitchen")


def test_a_copy_cannot_require_a_field_that_the_publisher_does_not_send() -> None:
    demanding = contract("table", consumes={"kitchens": (BrewedWithMore,)})
    assert refused(KITCHEN, demanding).startswith("table's copy of tea.brewed.v1 requires temperature")


def test_a_service_that_cannot_be_imported_is_named() -> None:
    with pytest.raises(
        ContractError,
        match=r"cannot import not_on_the_path\.events: .* package must be services/not_on_the_path/not_on",
    ):
        load({"not_on_the_path": SERVICES["order"]})


def test_a_contract_with_the_services_former_name_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("order.events.CONTRACT", replace(load({"order": SERVICES["order"]})[0], service="sale"))
    with pytest.raises(ContractError, match=r'has the contract of sale: write service="order"$'):
        load({"order": SERVICES["order"]})


def test_a_contract_for_another_vhost_than_declared_is_refused() -> None:
    elsewhere = replace(SERVICES["order"], vhost="sales")
    with pytest.raises(ContractError, match=r"publishes in vhost orders; its service\.toml says sales"):
        load({"order": elsewhere})

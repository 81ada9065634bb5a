"""What is generated: committed as it would be written, with the borders and the delivery rules of the design."""

import json
import re
from dataclasses import replace
from types import new_class

import pytest

from chassis.messaging import Contract, Event
from quicksand.base.services import SERVICES
from quicksand.dev.generate.limits import wide_permissions
from quicksand.topology.apply import of_users
from quicksand.topology.contracts import load
from quicksand.topology.definitions import MARKER_ARGUMENTS, build
from quicksand.topology.files import Definitions, dump_definitions, is_marker, users_of
from quicksand.topology.leftovers import removed_services

NOTHING = "^$"


def shop() -> list[Contract]:
    """The contracts of the shop's own services; there may be more."""
    return load({name: SERVICES[name] for name in ("order", "payment", "notification")})


@pytest.fixture(scope="module")
def definitions() -> Definitions:
    return build(shop(), partitions=4)


def test_what_is_written_is_what_was_built(definitions: Definitions) -> None:
    assert json.loads(dump_definitions(definitions)) == definitions


def test_each_service_may_publish_at_home_and_read_its_own_queues(definitions: Definitions) -> None:
    permissions = {
        (row["vhost"], row["user"]): (row["configure"], row["write"], row["read"])
        for row in definitions["permissions"]
        if row["user"] not in {"monitor", "topology"}
    }
    assert permissions == {
        ("orders", "order"): (NOTHING, "^events$", r"^order\..*$"),
        ("orders", "payment"): (NOTHING, NOTHING, r"^payment\..*$"),
        ("orders", "notification"): (NOTHING, NOTHING, r"^notification\..*$"),
        ("payments", "payment"): (NOTHING, "^events$", r"^payment\..*$"),
        ("payments", "order"): (NOTHING, NOTHING, r"^order\..*$"),
        ("payments", "notification"): (NOTHING, NOTHING, r"^notification\..*$"),
        ("notifications", "notification"): (NOTHING, "^events$", r"^notification\..*$"),
        ("notifications", "order"): (NOTHING, NOTHING, r"^order\..*$"),
    }


def consumed(definitions: Definitions) -> list[dict]:
    return [row for row in definitions["queues"] if not is_marker(row["name"])]


def test_each_publisher_has_a_marker_queue_whose_binding_comes_last(definitions: Definitions) -> None:
    markers = {(contract.vhost, f"{contract.service}.marker") for contract in shop()}
    assert {(row["vhost"], row["destination"]) for row in definitions["bindings"][-3:]} == markers
    quorum = {(row["vhost"], row["name"]) for row in definitions["queues"] if row["arguments"] == MARKER_ARGUMENTS}
    assert quorum == markers


def test_a_service_that_only_the_broker_knows_is_one_that_is_gone(definitions: Definitions) -> None:
    others = [contract for contract in shop() if contract.service != "notification"]
    assert removed_services(build(others, partitions=4), definitions) == ["notification"]
    assert removed_services(definitions, definitions) == []


def test_before_a_new_service_has_a_user_all_but_its_permissions_can_be_applied(definitions: Definitions) -> None:
    known = {*users_of(definitions)} - {"payment"}
    now = of_users(definitions, known)
    assert {*users_of(now)} == known
    assert {section for section in now if now[section] != definitions[section]} == {"permissions", "topic_permissions"}


def test_each_section_refers_only_to_those_before_it(definitions: Definitions) -> None:
    for row in definitions["topic_permissions"]:
        assert row["exchange"] in {each["name"] for each in definitions["exchanges"] if each["vhost"] == row["vhost"]}
    order = list(definitions)
    needs = {"exchanges": "vhosts", "topic_permissions": "exchanges", "bindings": "queues"}
    assert all(order.index(needed) < order.index(section) for section, needed in needs.items())


def test_the_monitor_has_a_permission_on_every_queue_and_on_no_exchange(definitions: Definitions) -> None:
    patterns = {
        row["vhost"]: (row["configure"], row["write"], row["read"])
        for row in definitions["permissions"]
        if row["user"] == "monitor"
    }
    for configure, write, read in patterns.values():
        assert (configure, read) == (NOTHING, NOTHING)
        exchanges = [*(row["name"] for row in definitions["exchanges"]), "", "amq.default", "amq.direct", "amq.topic"]
        assert not any(re.search(write, name) for name in exchanges)
    for queue in consumed(definitions):
        assert re.search(patterns[queue["vhost"]][1], queue["name"]), queue["name"]


def test_a_service_may_publish_with_keys_of_its_own_types_only(definitions: Definitions) -> None:
    may = {row["user"]: (row["vhost"], row["write"]) for row in definitions["topic_permissions"]}
    for contract in shop():
        vhost, pattern = may.pop(contract.service)
        assert vhost == contract.vhost
        for other in shop():
            for type_ in (event.type for event in other.publishes):
                for key in (f"p03.{type_}", f"payment.p03.{type_}"):
                    assert bool(re.search(pattern, key)) == (other == contract), key
        own = contract.publishes[0].type
        for key in (f"p03.{own}.x", f"x.p03.{own.replace('.', '-')}", f"p03.payment.captured.v1.p03.{own}", own):
            assert not re.search(pattern, key), key
    assert not may


def test_a_permission_is_exact_while_it_fits_the_broker_and_generate_says_when_it_is_not() -> None:
    def with_type_of(length: int) -> Definitions:
        event = new_class("Long", (Event,), {"type": f"long.{'x' * length}.v1"})
        first, *others = sorted(shop(), key=lambda contract: contract.service != "order")
        return build([replace(first, publishes=(*first.publishes, event)), *others], partitions=1)

    def pattern(definitions: Definitions) -> str:
        return next(row["write"] for row in definitions["topic_permissions"] if row["user"] == "order")

    fitting = 1 + 1024 - len(pattern(with_type_of(1)))
    exact, wide = with_type_of(fitting), with_type_of(fitting + 1)

    assert len(pattern(exact)) == 1024
    assert not re.search(pattern(exact), "p00.other.v1")
    assert not list(wide_permissions(exact))
    assert all(re.search(pattern(wide), key) for key in ("p00.other.v1", "payment.p00.other.v1"))
    assert wide["permissions"] == exact["permissions"]
    [warning] = wide_permissions(wide)
    assert "types of order exceed the 1,024 bytes" in warning


def test_a_service_named_like_another_cannot_reach_its_queues(definitions: Definitions) -> None:
    reads = [row["read"] for row in definitions["permissions"] if row["user"] == "order"]
    assert all(re.search(pattern, "order.p00") for pattern in reads)
    assert not any(re.search(pattern, name) for pattern in reads for name in ("reorder.p00", "orders.p00", "order"))


def test_every_event_reaches_the_same_partition_of_each_subscriber_and_no_other(definitions: Definitions) -> None:
    heard = sorted(
        (row["vhost"], row["destination"])
        for row in definitions["bindings"]
        if row["source"] == "events" and row["routing_key"] == "p03.order.cancelled.v1"
    )
    assert heard == [("orders", "notification.p03"), ("orders", "payment.p03")]


def test_every_subscription_has_its_bindings_in_every_partition(definitions: Definitions) -> None:
    bound = {
        (row["vhost"], row["destination"], row["routing_key"])
        for row in definitions["bindings"]
        if row["source"] == "events" and not is_marker(row["destination"])
    }
    expected = {
        (vhost, f"{contract.service}.p{n:02d}", key)
        for contract in shop()
        for vhost, events in contract.consumes.items()
        for n in range(4)
        for key in [f"{contract.service}.p{n:02d}.#", *(f"p{n:02d}.{event.type}" for event in events)]
    }
    assert bound == expected


def test_every_queue_is_replicated_and_has_one_active_consumer(definitions: Definitions) -> None:
    assert len(consumed(definitions)) == 5 * (4 + 1)
    for queue in consumed(definitions):
        assert queue["durable"]
        assert queue["arguments"] == {"x-queue-type": "quorum", "x-single-active-consumer": True}


def test_every_queue_falls_under_exactly_one_policy(definitions: Definitions) -> None:
    for queue in definitions["queues"]:
        matching = [
            policy["definition"]
            for policy in definitions["policies"]
            if policy["vhost"] == queue["vhost"] and re.search(policy["pattern"], queue["name"])
        ]
        assert len(matching) == 1
        dead = queue["name"].endswith((".dead", ".marker"))
        assert matching[0]["delivery-limit"] == (1_000_000 if dead else 60)
        if not dead:
            assert matching[0]["dead-letter-routing-key"] == queue["name"].partition(".")[0] + ".dead"
            assert matching[0]["dead-letter-strategy"] == "at-least-once"
            assert matching[0]["overflow"] == "reject-publish"


def test_no_queue_can_fill_up_and_refuse_everybodys_events(definitions: Definitions) -> None:
    assert "max-length" not in dump_definitions(definitions)


def test_no_user_and_no_password_is_committed(definitions: Definitions) -> None:
    sections = {"vhosts", "permissions", "topic_permissions", "exchanges", "policies", "queues", "bindings"}
    assert set(definitions) == sections
    assert "password" not in dump_definitions(definitions)


def test_another_number_of_partitions_is_one_option_away() -> None:
    two = build(shop(), partitions=2)
    names = {row["name"] for row in two["queues"] if row["vhost"] == "notifications"}
    assert names == {"order.p00", "order.p01", "order.dead", "notification.marker"}

"""Which of the missing queues and bindings may have cost a subscriber its events."""

import pytest

from quicksand.topology import losses
from quicksand.topology.files import read_definitions
from quicksand.topology.losses import markers


@pytest.mark.parametrize(
    ("queue", "key", "found"),
    [
        pytest.param("none", "", [], id="nothing"),
        pytest.param("notification.p01", "order.cancelled", ["order.marker"], id="another queue takes the event"),
        pytest.param("payment.p01", "order.placed", [], id="the event waits in the outbox"),
        pytest.param("payment.p01", "", ["order.marker"], id="a queue"),
        pytest.param("notification.", "order.cancelled", [], id="a new subscription"),
        pytest.param("notification.", "", [], id="a new service"),
        pytest.param("", "", [], id="a new broker"),
    ],
)
def test_only_a_gap_in_an_existing_subscription_is_a_loss(queue: str, key: str, found: list[str]) -> None:
    wanted = read_definitions()
    bindings = [
        row for row in wanted["bindings"] if not (row["destination"].startswith(queue) and key in row["routing_key"])
    ]
    queues = [row for row in wanted["queues"] if key or not row["name"].startswith(queue)]
    assert [row["name"] for row in markers(wanted, {"queues": queues, "bindings": bindings})] == found


class Broker(dict):
    """The definitions of a broker, with as much of its API as the record needs."""

    def get(self, path, *default):
        return self if path == "definitions" else super().get(path, *default)

    def put(self, _, name, *, body):
        others = [row for row in self.get("global_parameters", []) if row["name"] != name]
        self["global_parameters"] = [*others, {"name": name, **body}]


def test_a_recorded_subscription_that_no_partition_has_is_a_loss_unless_it_was_ended() -> None:
    wanted = read_definitions()
    losses.record(wanted, broker := Broker(wanted))
    assert (markers(wanted, broker), losses.unrecorded(wanted, broker)) == ([], [])

    rows = (row for row in wanted["bindings"] if "order.cancelled" in row["routing_key"])
    unbound = [row for row in rows if row["destination"].startswith("notification.")]
    broker["bindings"] = [row for row in wanted["bindings"] if row not in unbound]
    assert [row["name"] for row in markers(wanted, broker)] == ["order.marker"]

    losses.forget(unbound, broker)
    assert markers(wanted, broker) == []

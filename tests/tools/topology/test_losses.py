"""Which of the missing queues and bindings may have cost a subscriber its events."""

import pytest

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

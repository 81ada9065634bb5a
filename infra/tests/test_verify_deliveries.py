"""Invariant 10 after a service has unsubscribed from an event."""

from uuid import UUID

from quicksand.verify.deliveries import Deliveries, Event, Events


def test_an_event_of_an_ended_subscription_is_counted_but_one_that_was_never_published_is_a_violation():
    old, forged = (Event(UUID(int=number), "ride.ended.v1", UUID(int=9)) for number in (1, 2))
    deliveries = Deliveries({"ride": {"ride.ended.v2": {"wallet"}}}, {"wallet": set()}, {"wallet": UUID(int=0)})

    deliveries.add(Events(None, {"ride": [old]}, {"wallet": [old, forged]}))

    assert deliveries.result.findings == {"wallet handled an event that was never published for it": [str(forged)]}
    assert deliveries.result.counts["of an ended subscription"] == 1

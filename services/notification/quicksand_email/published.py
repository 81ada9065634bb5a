"""The events that the service publishes. Each type begins with the service's name."""

from chassis.messaging import Event


class NotificationSent(Event, type="{service}.sent.v1"):
    """The mail server has accepted an email."""

    kind: str
    key: str = ""


class NotificationFailed(Event, type="{service}.failed.v1"):
    """An email has failed permanently. If an operator resends it, another event follows."""

    kind: str
    reason: str
    key: str = ""


class RepeatRejected(Event, type="{service}.repeat_rejected.v1"):
    """A request was not sent: an email of this kind and key has other variables or another recipient."""

    kind: str
    reason: str
    key: str = ""


PUBLISHED = (NotificationSent, NotificationFailed, RepeatRejected)
"""All events of the engine, for `publishes` of the service's `Contract`."""

"""Chooses the service and the event that a built-in drill targets, from the load script and the topology."""

import json
import re
from functools import cache
from typing import NamedTuple

from pydantic import Field, field_validator

from quicksand.base.checkout import CHECKOUT
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES, SIDECARS
from quicksand.drill.faults import Declared
from quicksand.load.script import script
from quicksand.stack import StackError
from quicksand.topology.files import read_definitions
from quicksand.topology.partitions import FIRST


class Subscription(NamedTuple):
    vhost: str
    event: str
    subscriber: str


class Roles(Declared):
    """The service, table and event that a built-in drill targets. A drill's file may set them under `roles`.

    `entry` is the service that accepts the request that starts a saga, and `table` holds that service's aggregates.
    `event` defaults to the first event in the entry's contract that has a subscriber. `subscriber` defaults to the
    first service that consumes that event.
    """

    entry: str | None = None
    table: str = Field(default=PROJECT.subjects, pattern=r"^\w+$")
    event: str | None = None
    subscriber: str | None = None

    @field_validator("entry", "subscriber")
    @classmethod
    def _validate_service(cls, service: str | None) -> str | None:
        if service in SIDECARS:
            raise ValueError(f"{service} is a sidecar, and no drill changes an application's database: choose another")
        if service is not None and service not in SERVICES:
            choices = f": choose one of {', '.join(SERVICES)}" if SERVICES else ""
            raise ValueError(f"there is no service '{service}'{choices}")
        return service

    def variables(self) -> dict[str, str]:
        """Return the values of the templates' variables, except for roles that no service can fill."""
        found = {
            "$SUBJECT": PROJECT.subject,
            "$SUBJECTS": PROJECT.subjects,
            "$Subjects": PROJECT.subjects.capitalize(),
            "$TABLE": self.table,
        }
        if (entry := SERVICES.get(self.entry or _entry())) is None:
            return found
        found |= {"$ENTRY": entry.name, "$ENTRY_DATABASE": entry.database, "$ENTRY_VHOST": entry.vhost}
        matching = [
            one
            for one in subscriptions()
            if one.vhost == entry.vhost
            and self.event in {None, one.event}
            and self.subscriber in {None, one.subscriber}
        ]
        for _, event, subscriber in matching[:1]:
            database = SERVICES[subscriber].database
            found |= {"$EVENT": event, "$SUBSCRIBER": subscriber, "$SUBSCRIBER_DATABASE": database}
        for _, event, subscriber in [one for one in matching if _is_returned_if_unbound(entry.name, one)][:1]:
            found |= {"$SOLE_EVENT": event, "$SOLE_SUBSCRIBER": subscriber}
        return found


def _is_returned_if_unbound(publisher: str, one: Subscription) -> bool:
    """Whether the broker would return the event to its publisher if this subscription's binding were removed.

    That requires the event to be published as mandatory, and to be bound to no other queue.
    """
    route = (one.vhost, f"{FIRST}.{one.event}")
    if sum((row["vhost"], row["routing_key"]) == route for row in read_definitions()["bindings"]) > 1:
        return False
    return f"{publisher}.publishes.{one.event}" not in _not_mandatory()


@cache
def _not_mandatory() -> set[str]:
    file = CHECKOUT / "docs" / "asyncapi.json"
    operations = json.loads(file.read_bytes()).get("operations", {}) if file.exists() else {}
    sent = {name: each for name, each in operations.items() if ".publishes." in name}
    return {name for name, each in sent.items() if not each["bindings"]["amqp"]["mandatory"]}


@cache
def subscriptions() -> list[Subscription]:
    """Return the subscriptions of all services but sidecars, in the order of each publisher's contract."""
    definitions = read_definitions()
    contracts = {row["vhost"]: row["write"] for row in definitions.get("topic_permissions", ())}
    found = [
        Subscription(row["vhost"], row["routing_key"].removeprefix(f"{FIRST}."), service)
        for service in SERVICES
        if service not in SIDECARS
        for row in definitions.get("bindings", ())
        if row["destination"] == f"{service}.{FIRST}" and row["routing_key"].startswith(f"{FIRST}.")
    ]
    return sorted(found, key=lambda one: contracts[one.vhost].find(re.escape(one.event)))


@cache
def _entry() -> str:
    """Return the service whose route the load script calls to start a saga, or else the first service."""
    try:
        path = script().starts[0].partition(" ")[2]
    except StackError:  # `drill fault` and `drill list` work without a load script; other commands report the error
        path = ""
    hosted = {name: one for name, one in SERVICES.items() if name not in SIDECARS}
    owners = (name for name, one in hosted.items() if any(f"{path}/".startswith(f"{own}/") for own in one.paths))
    return next(owners, next(iter(hosted), ""))

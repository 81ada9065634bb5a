"""Derives the JSON schemas that the services' code writes and reads. Run as a program, it prints them."""

import gc
import sys
from collections.abc import Container, Iterable, Mapping, Sequence
from contextlib import redirect_stdout

from chassis.contracts.snapshot import Payload, Raw, Snapshot
from chassis.describing import Stored, effects_and_timers, stored_payloads
from chassis.messaging.events import Contract
from chassis.messaging.schemas import expected, written
from quicksand.base.services import SERVICES, SIDECARS
from quicksand.topology.contracts import Undescribed, load


def describe(
    contracts: Sequence[Contract], stored: Mapping[str, Iterable[Stored]], sidecars: Container[str] = ()
) -> Snapshot:
    """Return the snapshot of these contracts, and of the effects and timers in `stored`, which is keyed by service."""
    readers: dict[str, dict[str, Raw | None]] = {}
    for contract in contracts:
        for event in (event for events in contract.consumes.values() for event in events):
            schema = None if issubclass(event, Undescribed) else expected(event)
            readers.setdefault(event.type, {})[contract.service] = schema
    payloads = {}
    for contract in contracts:
        service = contract.service
        for event in contract.publishes:
            schema = None if issubclass(event, Undescribed) else written(event)
            payloads[event.type] = Payload("event", service, schema, readers.get(event.type, {}))
        payloads |= stored_payloads(service, stored.get(service, ()))
    intake = {event.type: expected(event) for each in contracts if each.service in sidecars for event in each.publishes}
    return Snapshot([each.service for each in contracts], dict(sorted(payloads.items())), intake=intake)


def of_services(contracts: Sequence[Contract]) -> Snapshot:
    """Returns the project's snapshot. Imports the services' modules."""
    return describe(contracts, {name: effects_and_timers(name) for name in SERVICES}, SIDECARS)


if __name__ == "__main__":
    with redirect_stdout(sys.stderr):  # a module may print when it is imported
        snapshot = of_services(load())
    print(snapshot.dump())
    gc.freeze()  # else Python's exit would search all modules for garbage

"""Derives one service's contracts from its code, for its migration job (`chassis.schema.contracts`)."""

import sys
from collections.abc import Iterable, Iterator
from contextlib import redirect_stdout
from dataclasses import replace
from importlib import import_module

from pydantic import BaseModel

from chassis.contracts.snapshot import FILE, Payload, Snapshot
from chassis.effects import Effect
from chassis.engines import members
from chassis.messaging.events import Contract
from chassis.messaging.schemas import expected, written
from chassis.schema.namespace import is_sidecar
from chassis.timers import Timer

# A payload that a service stores in its database, as opposed to an event that it publishes.
Stored = type[Effect] | type[Timer]


def of_service(service: str) -> Snapshot | None:
    """Return the payloads that the service writes or reads. The other services' schemas are those of `FILE`.

    If a module cannot be imported here, that file stands for the service's own schemas, too. Returns `None` without it.
    """
    import_module(service)
    generated = Snapshot.of_project(service)
    try:
        with redirect_stdout(sys.stderr):  # stdout is reserved for the job's result
            contract = import_module(f"{service}.events").CONTRACT
            stored = stored_payloads(service, effects_and_timers(service))
    except (Exception, SystemExit) as error:  # noqa: BLE001  the service's own code may raise anything
        print(f"warning: {service} cannot be imported here ({error}): checking {FILE} instead", file=sys.stderr)
        return generated
    others = generated or Snapshot([service])
    intake = {event.type: expected(event) for event in contract.publishes if is_sidecar(service)}
    return Snapshot(others.services, _events(contract, others) | stored, others.accepted, intake=intake)


def _events(contract: Contract, others: Snapshot) -> dict[str, Payload]:
    service, found = contract.service, {}
    for event in contract.publishes:
        readers = others.payloads[event.type].readers if event.type in others.payloads else {}
        readers = {name: schema for name, schema in readers.items() if name != service}
        found[event.type] = Payload("event", service, written(event), readers)
    for vhost, events in contract.consumes.items():
        for event in events:
            known = found.get(event.type) or others.payloads.get(event.type)
            payload = known or Payload("event", contract.owner(vhost), None, {})
            found[event.type] = replace(payload, readers={**payload.readers, service: expected(event)}, earlier=[])
    return found


def stored_payloads(service: str, models: Iterable[Stored]) -> dict[str, Payload]:
    """Describe these effects and timers, by their names in a snapshot. A subclass replaces a base of its kind."""
    found = {}
    for model in sorted(models, key=lambda each: len(each.__mro__)):
        kind = "effect" if issubclass(model, Effect) else "timer"
        found[f"{service}.{kind}.{model.kind}"] = Payload(kind, service, written(model), {service: expected(model)})
    return found


def effects_and_timers(service: str) -> Iterator[Stored]:
    """Import the service's modules, and yield its effects and timers."""
    for member in members(service):
        is_model = isinstance(member, type(BaseModel))
        if is_model and issubclass(member, Effect | Timer) and not member.__module__.startswith("chassis."):
            yield member

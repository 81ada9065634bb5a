"""Loads the services' messaging contracts, from `events.py` or an external service's manifest, and cross-checks them.

An event that has no publisher, or two, is rejected here. So is a subscriber that requires a field it lacks.
"""

import importlib
from collections.abc import Iterator, Mapping, Sequence

from pydantic import create_model

from chassis import engines
from chassis.messaging.events import Contract, Event
from chassis.messaging.payloads import read_keys, written_keys
from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import DECLARED, Service


class ContractError(SystemExit):
    """The contracts contradict each other. Unless caught, this prints its message and exits with status 1."""


class Undescribed(Event, type=""):
    """An external service's event, of which only the type is known."""


def load(services: Mapping[str, Service] = DECLARED) -> list[Contract]:
    """Return all contracts, sorted by service. Raises `ContractError` if a contract contradicts its service.toml."""
    found = {name: _import_contract(name, one) for name, one in sorted(services.items()) if not one.external}
    external = [one for one in services.values() if one.external]
    owners = {event.type: services[name] for name, contract in found.items() for event in contract.publishes}
    owners |= {type_: one for one in external for type_ in one.publishes}
    found |= {one.name: _external_contract(one, owners) for one in external}
    return [found[name] for name in sorted(found)]


def _import_contract(name: str, service: Service) -> Contract:
    try:
        contract: Contract = importlib.import_module(f"{name}.events").CONTRACT
    except ImportError as error:
        advice = ""
        if error.name == name:
            package = f"services/{name}/{name}"
            exists = (CHECKOUT / package).is_dir()
            advice = f"; is services/{name} on the Python path?" if exists else f"; its package must be {package}"
        raise ContractError(f"cannot import {name}.events: {error}{advice}") from None
    if (engine := engines.engine_of(name) or "") != service.engine:
        raise ContractError(
            f"services/{name}/service.toml and {name}/__init__.py name different engines: write both engine ="
            f' "{engine or service.engine}" there, and ENGINE = "{engine or service.engine}" here'
        )
    if contract.service != name:
        raise ContractError(f'{name}.events has the contract of {contract.service}: write service="{name}"')
    if contract.vhost != service.vhost:
        raise ContractError(
            f"{name}.events has the contract of {contract.service}, who publishes in vhost {contract.vhost}; its"
            f" service.toml says {service.vhost}"
        )
    return contract


def _external_contract(service: Service, owners: Mapping[str, Service]) -> Contract:
    """Build an external service's contract from its manifest. `owners` maps each event type to its publisher."""
    if unknown := [type_ for type_ in service.consumes if type_ not in owners]:
        raise ContractError(
            f"services/{service.name}/service.toml: consumes has {unknown[0]}, which no service publishes: choose from"
            f" {', '.join(sorted(owners))}"
        )
    consumes: dict[str, tuple[type[Event], ...]] = {}
    for type_ in dict.fromkeys(service.consumes):
        vhost = owners[type_].vhost
        consumes[vhost] = (*consumes.get(vhost, ()), _undescribed(type_))
    publishes = tuple(map(_undescribed, dict.fromkeys(service.publishes)))
    named = {owners[type_].vhost: owners[type_].name for type_ in service.consumes}
    return Contract(service.name, service.vhost, publishes, consumes, owners=named)


def _undescribed(type_: str) -> type[Event]:
    summary = "Declared by an external service, without its fields."
    return create_model(type_, __base__=Undescribed, __doc__=summary, __cls_kwargs__={"type": type_})


def subscribers(contracts: Sequence[Contract], vhost: str) -> list[Contract]:
    return [contract for contract in contracts if contract.consumes.get(vhost)]


def publishers(contracts: Sequence[Contract]) -> dict[tuple[str, str], type[Event]]:
    """Return the publisher's event class for each (vhost, event type)."""
    return {(contract.vhost, event.type): event for contract in contracts for event in contract.publishes}


def check_contracts(contracts: Sequence[Contract]) -> None:
    """Raise `ContractError` for the first contradiction between the contracts."""
    for contradiction in _contradictions(contracts):
        raise ContractError(contradiction)


def _contradictions(contracts: Sequence[Contract]) -> Iterator[str]:
    owners = {contract.vhost: contract.service for contract in contracts}
    published, publisher_of = publishers(contracts), dict[str, str]()
    for contract in contracts:
        for event in contract.publishes:
            if (other := publisher_of.setdefault(event.type, contract.service)) != contract.service:
                yield (
                    f"{other} and {contract.service} both publish {event.type}: a fact has one owner, so give one of"
                    " them another name"
                )
    for contract in contracts:
        for vhost, events in contract.consumes.items():
            for event in events:
                yield from _consumer_errors(contract, vhost, event, published)
            if (named := contract.owners.get(vhost, owners[vhost])) != owners[vhost]:
                yield (
                    f"{contract.service} names {named} as the owner of vhost {vhost}, which is {owners[vhost]}: it"
                    " would dead-letter all that is published there, so remove `owners` from its contract"
                )


def _consumer_errors(
    contract: Contract, vhost: str, event: type[Event], published: dict[tuple[str, str], type[Event]]
) -> Iterator[str]:
    source = published.get((vhost, event.type))
    if source is None:
        elsewhere = [other for other, type_ in published if type_ == event.type]
        hint = f"it is published in {elsewhere[0]}" if elsewhere else "add it to a publisher or stop consuming it"
        yield f"{contract.service} consumes {event.type} from vhost {vhost}, where no service publishes it: {hint}"
        return
    if issubclass(source, Undescribed):
        return
    sent = {"subject", *written_keys(source)}
    required = {name: read_keys(name, field) for name, field in event.model_fields.items() if field.is_required()}
    if lacking := sorted(name for name, keys in required.items() if sent.isdisjoint(keys)):
        yield (
            f"{contract.service}'s copy of {event.type} requires {', '.join(lacking)}, which the publisher does not"
            " send: give it a default or let the publisher add it"
        )

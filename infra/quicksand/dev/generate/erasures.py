"""Checks that erasing a user's data would reach all personal data that the services declare, or declared earlier."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from itertools import chain
from typing import Any

from chassis.contracts.snapshot import Snapshot
from chassis.engines import members
from chassis.messaging import Contract
from chassis.personal import ErasureCoordinator, ErasureParticipant, KeepsPersonalData
from chassis.personal.aliases import fields_of
from chassis.personal.inventory import Inventory, column_of, entity_of, published_fields, read_fields
from chassis.personal.marks import MARK
from quicksand.base.checkout import located
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES

PAGE = located("docs/how-to/personal-data.md")

Member = ErasureCoordinator | ErasureParticipant
Code = Mapping[str, Collection[object]]  # service name -> all objects that the service's modules define


def declared() -> Code:
    return {name: [*members(name)] for name in SERVICES}


def check(
    contracts: Sequence[Contract], code: Code, earlier: Sequence[Snapshot]
) -> tuple[dict[str, list[str]], list[str]]:
    """Return the names of each service's personal fields, and warnings. Raises `StackError` for a wrong declaration."""
    participants = {name: each for name, found in code.items() for each in found if isinstance(each, Member)}
    fields: dict[str, Any] = {}
    remembered = {name: {field for each in earlier for field in each.personal.get(name, ())} for name in code}
    known = None
    while known != fields:  # repeat until no service learns of a new personal field from another
        known = fields
        for name, member in participants.items():
            with _errors_of_service(name):
                fields = member.inventory.reported(fields) | fields
    for name, member in participants.items():
        with _errors_of_service(name):
            member.inventory.replacements(fields)  # called only for its validation
    for name, member in participants.items():  # check this last, because the errors above are more specific
        with _errors_of_service(name):
            remembered[name] = _still_erased(member.inventory, fields, remembered[name])
    coordinators = {name: each for name, each in participants.items() if isinstance(each, ErasureCoordinator)}
    covered = {*coordinators, *(name for each in coordinators.values() for name in each.participants)}
    for problem in chain(_misdirected(participants, fields), _left_out(contracts, code, covered, fields)):
        raise StackError(problem)
    unmarked = f"warning: no field is marked as personal, so an erasure changes no row: see {PAGE}"
    warnings = [unmarked] if coordinators and not fields else []
    return {name: sorted(names) for name, names in sorted(remembered.items()) if names}, warnings


@contextmanager
def _errors_of_service(service: str) -> Iterator[None]:
    try:
        yield
    except ValueError as error:
        raise StackError(f"{service}: {error}") from None


def _still_erased(inventory: Inventory, fields: Mapping[str, Any], before: set[str]) -> set[str]:
    """Return the service's personal fields.

    Raises `ValueError` if a field in `before` is no longer erased, because stored data may still contain that field.
    """
    published = {name for each in fields_of(*inventory.consumer.contract.publishes) for name in each.names}
    now = {*inventory.fields(fields), *published.intersection(inventory.in_events(fields))}
    if lost := sorted(before - now - inventory.kept_paths):
        raise ValueError(
            f"no mark covers the personal data that was stored as {', '.join(lost)}: add {lost} to the erasure's"
            " `also`, or to its `keep` if no row and no event has such data any more"
        )
    return now


def _misdirected(participants: Mapping[str, Member], fields: Mapping[str, Any]) -> Iterator[str]:
    """Yield a message for each table whose rows an erasure would miss, or would erase for the wrong user."""
    for service, member in participants.items():
        for entity in sorted(_unlisted_entities(member.inventory, fields)):
            yield (
                f"{service}: the events of {entity} have personal data, and an erasure cannot find them:"
                f' give their table a model with `__entity__ = "{entity}"`, as {PAGE} shows'
            )
        links = Counter(each.table for each in map(column_of, member.inventory.subjects) if each.name != "id")
        for table in sorted(
            {each.table.name for each in member.inventory.replacements(fields) if links[each.table] > 1}
        ):
            yield (
                f"{service}: {table} has several columns in `subjects`, and each erases all personal data of"
                " a row: list only one, of the user whose data the row has"
            )


def _left_out(
    contracts: Sequence[Contract], code: Code, covered: Collection[str], fields: Mapping[str, Any]
) -> Iterator[str]:
    """Yield a message for each service that would still have personal data when an erasure is complete."""
    for contract in (each for each in contracts if covered and each.service not in covered):
        defined = code.get(contract.service, ())
        if any(isinstance(each, KeepsPersonalData) for each in defined):
            continue
        uses = {
            "reads": {*read_fields(contract, fields), *read_fields(contract, fields, nested=True)},
            "publishes": {*published_fields(contract, fields)},
            "stores": _marked(defined),
        }
        if verb := next((verb for verb, names in uses.items() if names), None):
            yield (
                f"{contract.service} {verb} personal data ({', '.join(sorted(uses[verb]))}), and erasures do not reach"
                f' it: let it take part as {PAGE} shows, or declare `KeepsPersonalData("why")` in its handlers.py'
            )


def _unlisted_entities(inventory: Inventory, fields: Mapping[str, Any]) -> set[str]:
    """Return the entities of a sidecar whose events have personal data, but whose rows cannot be looked up by user."""
    if not inventory.is_sidecar:
        return set()
    personal = inventory.in_events(fields).keys() - inventory.kept_paths
    published = fields_of(*inventory.consumer.contract.publishes)
    return {each.type.partition(".")[0] for each in published if each.name in personal} - {
        *map(entity_of, inventory.users)
    }


def _marked(defined: Collection[object]) -> set[str]:
    """Return the names of the columns that are marked as personal in these models."""
    models = (each for each in defined if isinstance(each, type) and hasattr(each, "__table__"))
    return {column.name for model in models for column in model.__table__.columns if MARK in column.info}

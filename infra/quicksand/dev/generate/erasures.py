"""Checks that an erasure would reach all personal data that the services declare."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chassis.messaging import Contract
from chassis.personal import ErasureCoordinator, ErasureParticipant
from chassis.personal.inventory import read_fields
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.topology.contracts import members

PAGE = "docs/how-to/personal-data.md"

Member = ErasureCoordinator | ErasureParticipant


def declared() -> dict[str, Member]:
    return {name: each for name in SERVICES for each in members(name) if isinstance(each, Member)}


def check(contracts: Sequence[Contract], taking_part: Mapping[str, Member]) -> Iterator[str]:
    """A warning for each service that reads personal data and takes no part. Raises `StackError` for a mistake."""
    fields: dict[str, Any] = {}
    for name in [*taking_part] * 2:  # the second time, each knows the marks of all others
        try:
            fields |= taking_part[name].inventory.fields(fields)
            taking_part[name].inventory.replacements(fields)
        except ValueError as error:
            raise StackError(f"{name}: {error}") from None
    coordinators = {name: each for name, each in taking_part.items() if isinstance(each, ErasureCoordinator)}
    covered = {*coordinators, *(name for each in coordinators.values() for name in each.participants)}
    for contract in contracts:
        read = read_fields(contract, fields) | read_fields(contract, fields, nested=True)
        if read and contract.service not in covered:
            yield (
                f"warning: {contract.service} reads personal data ({', '.join(sorted(read))}), and erasures do not"
                f" reach it: let it take part, as {PAGE} shows"
            )

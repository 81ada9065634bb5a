"""Generates the broker's definitions and the AsyncAPI document from the services' contracts."""

import json

from chassis.schema.tables import PARTITIONS
from quicksand.topology import asyncapi, definitions
from quicksand.topology.contracts import check_contracts, load
from quicksand.topology.files import dump_definitions

PATTERNS: list[str] = []


def files() -> dict[str, str]:
    """Return each file's text by its path. Raises `ContractError` if the contracts contradict each other."""
    contracts = load()
    check_contracts(contracts)
    return {
        "infra/rabbitmq/definitions.json": dump_definitions(definitions.build(contracts, PARTITIONS)),
        "docs/asyncapi.json": json.dumps(asyncapi.build(contracts, PARTITIONS), indent=2) + "\n",
    }

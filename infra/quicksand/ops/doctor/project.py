"""Loads the optional queries and settings of the project's module `doctor`: docs/how-to/troubleshooting.md."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, fields
from functools import cache

import asyncpg

from quicksand.base.errors import DeclarationError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.clients.database import Node
from quicksand.ops.doctor.findings import Finding, Severity, hint
from quicksand.ops.doctor.symptoms import Symptom

FILE = f"loadtest/{PROJECT.package}/doctor.py"


@dataclass(frozen=True)
class Declared:
    """The project's settings. The module `doctor` defines each field as a constant in upper case."""

    service: str = ""  # the service in whose database the queries `overdue` and `pending` run
    overdue: str = ""  # selects id, status, overdue_seconds, and optionally `otherwise`: the text if no cause is found
    pending: str = ""  # selects the columns partition and count: the pending sagas per partition
    slow_runbook: str = "EventLoopLagHigh"  # the runbook for a host that is short of CPU, memory or I/O


@cache
def declarations() -> Declared:
    """Load the project's settings. Raises `DeclarationError` naming the setting that is wrong."""
    module = PROJECT.module("doctor")
    found = {field.name: getattr(module, field.name.upper(), field.default) for field in fields(Declared)}
    texts = {name: value for name, value in found.items() if isinstance(value, str)}
    if wrong := sorted(found.keys() - texts.keys()):
        raise DeclarationError(f"{FILE}: {wrong[0].upper()} must be a string")
    declared = Declared(**texts)
    if (declared.overdue or declared.pending) and declared.service not in SERVICES:
        raise DeclarationError(f"{FILE}: SERVICE must name whose database its queries read: {', '.join(SERVICES)}")
    return declared


def symptom_queries() -> dict[str, str]:
    """Return the module's `SYMPTOMS`, which maps services to queries. Raises `DeclarationError`."""
    queries = getattr(PROJECT.module("doctor"), "SYMPTOMS", {})
    if not isinstance(queries, dict) or not all(
        key in SERVICES and isinstance(sql, str) for key, sql in queries.items()
    ):
        raise DeclarationError(f"{FILE}: SYMPTOMS must be a dict from a service ({', '.join(SERVICES)}) to a query")
    return queries


async def symptoms(node: Node) -> AsyncIterator[Symptom | Finding]:
    """Yield a symptom or a hint for each row of the project's queries. Raises `DeclarationError` for a wrong query."""
    for service, query in symptom_queries().items():
        try:
            rows = await node[service].fetch(query)
        except (asyncpg.SyntaxOrAccessError, asyncpg.DataError) as error:
            raise DeclarationError(f"{FILE}: SYMPTOMS of {service} cannot be run: {error}") from None
        for row in rows:
            what, runbook, cause = (str(row.get(column) or "") for column in ("what", "runbook", "cause"))
            if not what:
                raise DeclarationError(f"{FILE}: SYMPTOMS of {service} must select a sentence as the column what")
            if row.get("severity") == Severity.WARNING:
                yield hint(service, f"{what}: {cause}" if cause else what, runbook)
            else:
                yield Symptom(service, what, runbook, cause)

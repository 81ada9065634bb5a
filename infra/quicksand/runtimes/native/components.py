"""Collects all components of a native stack: their programs for supervisord, and their configuration files."""

import os
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from types import ModuleType

from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes.native import (
    edge,
    localhost,
    monitoring,
    pair,
    passwords,
    patroni,
    postgres,
    rabbitmq,
    redis,
    room,
    services,
    tokens,
)
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program
from quicksand.stack import StackError

# Components that stop only after their clients have stopped.
SERVERS = {*postgres.NODES, *postgres.PAIR, "etcd", "epmd", "rabbitmq", "redis", *SIMULATORS}


def programs(layout: Layout, plan: Plan) -> dict[str, Program]:
    """Return all programs by name, in display order."""
    everything = [
        *_postgres(plan).programs(layout, plan),
        *rabbitmq.programs(layout, plan),
        redis.program(layout, plan),
        *services.simulators(layout, plan),
        *services.programs(layout, plan),
        edge.program(layout, plan),
        room.program(layout, plan),
        *monitoring.programs(layout, plan),
    ]
    return {program.name: program for program in [*everything, localhost.program(everything)]}


def supervised(layout: Layout, plan: Plan) -> dict[str, Program]:
    """Return all programs, plus the substitutes that serve while an instance is replaced."""
    found = (services.stand_in(layout, plan, service) for service in SERVICES)
    return programs(layout, plan) | {program.name: program for program in found if program}


def configure(layout: Layout, plan: Plan, names: Iterable[str]) -> None:
    """Create the named components' data directories, the secrets, and all configuration files."""
    for directory in (layout.root, layout.config, layout.logs, layout.root / "data", layout.root / "run"):
        directory.mkdir(parents=True, exist_ok=True)
        directory.chmod(0o755)  # regardless of the umask: Postgres may run as another user
    _require_enterable(layout.root)
    _check_postgres_mode(layout, plan)
    passwords.generate(layout)
    tokens.generate(layout)
    for name in names:
        layout.data(name).mkdir(mode=0o700, exist_ok=True)
    for part in (_postgres(plan), rabbitmq, redis, edge, monitoring):
        part.configure(layout, plan)


def environment(layout: Layout, plan: Plan, component: str) -> dict[str, str]:
    """Return a component's variables, for starting it by hand. Raises `StackError` if it takes none."""
    if component == "topology":
        return rabbitmq.topology_environment(layout, plan)
    by_name = {program.name: program.environment for program in programs(layout, plan).values() if program.environment}
    if component not in by_name:
        raise StackError(f"'{component}' takes no variables: choose one of topology, {', '.join(by_name)}")
    return dict(by_name[component])


def stages(plan: Plan | None, known: Iterable[str], *, kept: bool) -> list[set[str]]:
    """Group the components in shutdown order: control room, clients, servers, Postgres primary, etcd.

    The control room stops first: it needs the other components to undo an injected fault, and the Pushgateway to delete
    that fault's metrics. The standby stops before the primary, to avoid a promotion. etcd stops last, so that the
    primary can release Patroni's leader lock; otherwise the next start would wait for the lock to expire.

    If `kept` is false, the data will be deleted. Then only the Postgres nodes are listed for a graceful stop, because
    killing them would leak their shared memory.
    """
    everything = set(known)
    if not kept:
        return [{node} & everything for node in reversed(postgres.primary_first(plan))] if plan else []
    last = {"etcd", postgres.primary_first(plan)[0]} if plan and plan.patroni else set()
    return [everything & {ROOM}, everything - SERVERS, everything - last, everything - {"etcd"}, everything]


def _postgres(plan: Plan) -> ModuleType:
    return patroni if plan.patroni else pair


def _require_enterable(root: Path) -> None:
    """Reject a directory that the user postgres cannot enter, because root runs Postgres as that user."""
    closed = [parent for parent in root.parents if not parent.stat().st_mode & 0o001]
    if os.geteuid() == 0 and closed:
        raise StackError(f"the user postgres cannot enter {closed[-1]}: choose another directory with QUICKSAND_STATE")


def _check_postgres_mode(layout: Layout, plan: Plan) -> None:
    """Reject data of the other Postgres mode: nodes with fixed roles and nodes under Patroni cannot share data."""
    others = postgres.nodes(replace(plan, patroni=not plan.patroni))
    if any(postgres.cluster(layout, node).exists() for node in others):
        kind = "as a plain pair" if plan.patroni else "under Patroni"
        raise StackError(
            f"the databases in {layout.root} were made {kind}, by nodes called {' and '.join(others)}: "
            f"delete them with quicksand down --volumes --stack {layout.root.name}, or choose another STACK"
        )

"""Starts a stack for `quicksand up`, and for commands such as `demo` that need a running one."""

import os
import shlex
from collections.abc import Collection
from contextlib import suppress
from functools import partial

from quicksand.base import addresses, login
from quicksand.base.ports import parse_base, split_instance
from quicksand.base.services import HOSTED, ROOM, SERVICES, SIDECARS
from quicksand.ops import faults
from quicksand.ops.upgrade import Upgrades
from quicksand.runtimes.kubernetes import target
from quicksand.runtimes.select import PLACES, ForeignError, for_up, implementation, is_on_cluster, running
from quicksand.stack import Report, Settings, Stack, StackError, partitions, remembered, successors
lazy from quicksand.contracts import deployed

NO_UPGRADES = Upgrades()

_print = partial(print, flush=True)


def up(
    name: str | None,
    *,
    base_port: int | None,
    replicas: int | None = None,
    settings: Settings | None = None,
    accept: Collection[str] = (),
    upgrades: Upgrades = NO_UPGRADES,
) -> None:
    """Choose a runtime, install what it needs, start the stack, and print its addresses. Raises `StackError`.

    `accept` names the events, effects and timers whose breaking changes are deployed anyway.
    """
    stack = _start(
        name, _print, base_port=base_port, replicas=replicas, settings=settings, accept=accept, upgrades=upgrades
    )
    found = addresses.lines(stack.places, production=stack.in_production, https=stack.https, room=ROOM in stack.names())
    _print("\n".join(found))


def _start(
    name: str | None,
    report: Report,
    *,
    base_port: int | None,
    replicas: int | None = None,
    settings: Settings | None = None,
    accept: Collection[str] = (),
    upgrades: Upgrades = NO_UPGRADES,
) -> Stack:
    if not (name or remembered.is_claimed()):
        _reject_foreign()
    name = name or remembered.name_or_default()
    login.check_origins()
    login.check_hsts()
    faults.clear_metrics(name)
    runtime, why = for_up(name, report)
    if runtime == "native" and login.is_production():
        raise StackError(
            "the native runtime is for development, and ENVIRONMENT=production: give --runtime compose, or take it out"
            " of the shell and .env"
        )
    if SIDECARS and runtime not in {*PLACES, "kubernetes"}:
        raise StackError(
            f"the sidecar {min(SIDECARS)} does not run with RUNTIME={runtime}: use native, compose or kubernetes"
        )
    report(f"{runtime}: {why}")
    if base_port is None and "EDGE_PORT" not in os.environ:
        base_port = remembered.base_port(name)
    stack = implementation(runtime)(name, base_port=base_port, report=report)
    stack.prepare()
    if was_running := _is_running(stack):
        successors.check(stack)
    with upgrades.around_up(stack, report), deployed.checked(stack, accept, report):
        try:
            if not upgrades.up(stack, partial(stack.up, replicas=replicas, settings=settings), report):
                report(f"'{stack.name}' is up already, nothing to do")
        except BaseException:
            # Remember a partly started stack, unless it was already running: another clone may own that stack.
            if not was_running and _is_running(stack):
                remembered.started(name, runtime, base_port)
            raise
        remembered.started(name, runtime, base_port)
    with suppress(StackError):  # external databases cannot be queried from here
        partitions.equalize(stack)
    return stack


def unless_running(name: str | None, report: Report = _print) -> None:
    """Start the stack with default options, unless it runs, or complete an interrupted start. Raises `StackError`.

    A stack whose edge and services run keeps its replicas, settings and faults.
    """
    try:
        if _was_started(running(name)):
            return
    except ForeignError:
        raise
    except StackError as error:
        if is_on_cluster(name or remembered.name_or_default()):  # only an explicit `up` deploys to a cluster
            raise StackError(f"{error}; to run on this host instead, set RUNTIME=compose or RUNTIME=native") from None
    try:
        _start(name, report, base_port=parse_base(os.environ.get("BASE_PORT") or None))
    except KeyboardInterrupt:
        raise StackError(interrupted(name)) from None
    report("")


def interrupted(name: str | None) -> str:
    """Return the advice to print after Ctrl-C. The advice names the stack, which may not be the default yet."""
    name = name or os.environ.get("STACK")
    given = [f"{each}={os.environ[each]}" for each in (target.CONTEXT, target.NAMESPACE) if os.environ.get(each)]
    command = shlex.join([*given, "quicksand", "down", *(["--stack", name] if name else [])])
    return f"interrupted: what was started keeps running; end it with: {command}"


def with_new_services(name: str | None) -> Stack:
    """Return the running stack. If a service was added since its start, run `up` first. Raises `StackError`."""
    stack = running(name)
    if not (new := _without_database(stack)):
        return stack
    lacks = f"'{stack.name}' does not have {', '.join(new)} yet"
    scaled = any(len(stack.instances(each)) != SERVICES[each].replicas for each in SERVICES.keys() - {*new})
    if scaled or any(stack.settings.values()):
        raise StackError(f"{lacks}: run quicksand up with the options that it runs with")
    _print(f"{lacks}: running quicksand up first")
    up(stack.name, base_port=None)
    return running(stack.name)


def _reject_foreign() -> None:
    """Raise `ForeignError` if another git clone runs the stack, to keep this clone's migrations off its data."""
    try:
        running()
    except ForeignError:
        raise
    except StackError:
        return


def _without_database(stack: Stack) -> list[str]:
    """Return the services without a database; none if the primary is down, or the stack was started elsewhere."""
    with suppress(StackError):
        if stack.runtime in PLACES:
            databases = stack.sql("SELECT datname FROM pg_database").splitlines()
            return [name for name, service in HOSTED.items() if service.database not in databases]
    return []


def _is_running(stack: Stack) -> bool:
    with suppress(StackError):  # the cluster is unreachable, which `up` reports
        return stack.running
    return False


def _was_started(stack: Stack) -> bool:
    if stack.runtime not in PLACES:  # neither native nor Compose: only an explicit `up` starts such a stack
        return True
    return {"edge", *SERVICES} <= {split_instance(each.name)[0] for each in stack.components() if each.pid}

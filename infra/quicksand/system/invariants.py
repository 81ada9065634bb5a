"""The invariants of the in-process system (the simulation). Each `check_` function raises `ViolationError`."""

from contextlib import AsyncExitStack

from chassis.messaging import repeats
from quicksand.base.project import PROJECT
from quicksand.system.errors import ViolationError
from quicksand.system.world import World
from quicksand.verify import project
from quicksand.verify.own import check_own


def check_safety(world: World) -> None:
    """Check after every step that no route has failed, nothing is dead-lettered, and no repeat was rejected."""
    for status, entry in world.server_errors:
        errors = (note.detail.strip() for note in entry.notes if note.fact == "raises")
        raise ViolationError(f"A route of {entry.service} responds {status}", errors)
    for service, state in world.states.items():
        for item in state.parked:
            if item.state == "dead":
                raise ViolationError(f"{item.type} is dead-lettered in {service}", [_line(world, item.reason)])
    for event in world.broker.published:
        if event.type.endswith(repeats.SUFFIX):
            reason = _line(world, str(event.data.get("reason")))
            raise ViolationError(f"{event.source} rejects a repeat that differs", [reason])


def check_progress(world: World) -> None:
    """Check at quiescence that no handler, effect, timer or periodic job keeps failing."""
    for service, state in world.states.items():
        stuck = [(f"The handler of {each.type}", each.reason.removeprefix("retrying: ")) for each in state.parked]
        stuck += [(f"The effect {each.kind}", each.error or "no performer has taken it") for each in state.effects]
        stuck += [(f"The timer {each.kind}", each.error) for each in state.timers if each.error]
        stuck += [(f"The job '{job}'", error) for (name, job), error in world.failed_jobs.items() if name == service]
        for what, error in stuck:
            raise ViolationError(f"{what} keeps failing in {service}", [_line(world, error)])


async def check_services(world: World) -> None:
    """Run the checks in `services/*/checks`, as `verify` does. Raises `StackError` if a check cannot be run."""
    async with AsyncExitStack() as stack:
        databases = await world.databases()
        for connection in databases.values():
            await stack.enter_async_context(connection.transaction(readonly=True))
        for result in await check_own(databases, fake=world.host.fakes.find):
            for invariant, found in result.findings.items():
                raise ViolationError(f"{invariant} (services/{result.name}/checks)", map(world.names.within, found))


async def pending(world: World) -> int:
    """Return the number of unfinished sagas, or 0 if the project's invariants do not count them."""
    if (count := project.invariants().pending) is None:
        return 0
    databases = await world.databases()
    with project.reporting_errors("pending"):
        return await count(databases)


async def check_ended(world: World) -> None:
    """Check that no saga is unfinished."""
    if count := await pending(world):
        raise ViolationError(f"{PROJECT.a_subject.capitalize()} never ends", [f"pending: {count}"])


def _line(world: World, error: str) -> str:
    return world.names.within(error.partition("\n")[0])

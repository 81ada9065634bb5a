"""The runbooks' commands work on plain processes. tests/runtimes/docker_compose/live has the same in containers."""

from faults.system import System
from oncall import runbooks


async def test_every_command_works(system: System) -> None:
    (order,) = (await system.placed(1)).accepted

    assert await runbooks.failures(system.stack, order) == {}
    await system.verified()

"""A pytest plugin with the fixture `system`. It imports `quicksand.system` lazily, so that other tests start faster."""

from collections.abc import AsyncIterator, Generator
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from quicksand.system import System
    from quicksand.system.host import Host

RUNNING = pytest.StashKey["System"]()
HOST = pytest.StashKey["Host"]()


@pytest.fixture(scope="session")
async def system_host(pytestconfig: pytest.Config, database_address: str) -> AsyncIterator[Host]:
    """Load the services and create their databases, once per test run."""
    from quicksand.system.host import hosted  # noqa: PLC0415  see above

    async with hosted(database_address) as host:
        pytestconfig.stash[HOST] = host
        yield host


@pytest.fixture
async def system(request: pytest.FixtureRequest, system_host: Host) -> AsyncIterator[System]:
    """A `System`: all services in this process, in virtual time, with fresh databases. It needs no stack.

    A failed test prints every step with its changes. The services' warnings are printed after the last test.

    ```python
    async def test_a_late_hold_is_released(system) -> None:
        with system.paused("slot"):
            await system.user("ann").post("/bookings", {"slot": "a"})
            await system.advance(minutes=10)
        await system.verify()
        assert system.events[-1].type == "slot.released.v1"
    ```
    """
    from quicksand.system.system import started  # noqa: PLC0415  see above

    async with started(system_host) as system:
        request.node.stash[RUNNING] = system
        yield system
        del request.node.stash[RUNNING]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the system's steps to the report of a failed test."""
    report = yield
    if report.failed and RUNNING in item.stash and (story := item.stash[RUNNING].story):
        report.sections.append(("the system's steps", story))
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Print the services' warnings. As Python warnings they would fail the tests of a project that rejects those."""
    if HOST in config.stash and (lines := [*config.stash[HOST].warnings.lines()]):
        terminalreporter.section("the services' warnings", yellow=True)
        terminalreporter.line("\n".join(lines))

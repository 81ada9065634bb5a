"""A pytest plugin with the fixture `system`. It is outside that package, so that other tests need not import it."""

from collections.abc import AsyncIterator, Generator
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from quicksand.system import System
    from quicksand.system.host import Host

RUNNING = pytest.StashKey["System"]()


@pytest.fixture(scope="session")
async def system_host(database_address: str) -> "AsyncIterator[Host]":
    """The services and their databases, once for the run."""
    from quicksand.system.host import hosted  # noqa: PLC0415  see above

    async with hosted(database_address) as host:
        yield host


@pytest.fixture
async def system(request: pytest.FixtureRequest, system_host: "Host") -> "AsyncIterator[System]":
    """All services in this process, as after their first start, in virtual time. It needs no stack."""
    from quicksand.system.system import started  # noqa: PLC0415  see above

    async with started(system_host) as system:
        request.node.stash[RUNNING] = system
        yield system
        del request.node.stash[RUNNING]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """A failed test shows the steps that the system has taken."""
    report = yield
    if report.failed and RUNNING in item.stash and (story := item.stash[RUNNING].story):
        report.sections.append(("the system's steps", story))
    return report

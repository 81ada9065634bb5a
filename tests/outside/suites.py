"""A pytest plugin: which suite a test belongs to, its timeout, and what a run reports (see docs/testing.md)."""

import os
from itertools import groupby
from pathlib import Path

import pytest

from outside.runner import ROOT, lanes, progress, sharing
from repo_tools.repository import manifest

MARKERS = (
    ("stack", "stack"),
    ("stack", "servers"),
    ("database_address", "servers"),
    ("faults_stack", "faults"),
    ("party", "gateway"),
)
# Where a stack takes minutes to start, a folder's tests share one, and run in the order of these phases.
PHASES = (
    "no_stack",  # the test starts its own, so the shared one must not run yet
    "idle",  # it needs the stack as `up` has left it
    "healthy",  # it needs a stack on which no server has failed
    "any",  # the default: it may break things, and repairs them
    "new_secrets",  # afterwards the committed passwords and tokens are rejected
    "data_loss",  # afterwards the client history has orders that the databases have lost
)
# Against a hang, not a measure of speed: several times what the slowest test takes on a slow machine. Fixtures count.
LONG_TIMEOUT_SECONDS = 3600
OWN_SUITE_TIMEOUT_SECONDS = 1200  # the first test of such a suite installs packages, builds images or starts a stack
DURATIONS_SHOWN = 15


@pytest.hookimpl(tryfirst=True)  # before the JUnit plugin reads its option
def pytest_configure(config: pytest.Config) -> None:
    """Plain `pytest` runs `make test test-tools`. With TEST_REPORTS, a directory, the durations are reported."""
    if config.args_source != pytest.Config.ArgsSource.ARGS and not (config.option.markexpr or config.option.keyword):
        config.option.markexpr = manifest.load(ROOT / manifest.PATH).suites["test"].markers
    if reports := os.environ.pop("TEST_REPORTS", None):  # removed, because some tests run pytest themselves
        config.option.xmlpath = str(Path(reports, f"{os.getpid()}.xml"))
        config.option.durations = DURATIONS_SHOWN
    if file := os.environ.pop(progress.VARIABLE, None):
        config.pluginmanager.register(progress.Writer(Path(file)))
        if claims := os.environ.pop(lanes.CLAIMS, None):
            config.pluginmanager.register(sharing.Claims(Path(file).with_name(claims), config.rootpath))
    elif reports:
        config.pluginmanager.register(_EarlyFailures(config))
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # or each command that a test starts compiles the tools again


class _EarlyFailures:
    """Prints a failure at once, in a suite without lanes."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self._config.get_terminal_writer().write(f"\n{progress.failure(report)}\n", flush=True)


@pytest.hookimpl(tryfirst=True)  # before `-m` selects
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Sort the tests by phase, mark each with the servers that it needs, and raise the timeout of the long ones."""
    items[:] = [
        item for _, folder in groupby(items, lambda item: item.path.parent) for item in sorted(folder, key=_phase)
    ]
    own_suites = [config.rootpath / folder for folder in config.getini("norecursedirs") if "/" in folder]
    for item in items:
        for fixture, marker in MARKERS:
            if fixture in getattr(item, "fixturenames", ()):
                item.add_marker(marker)
        markers = {marker.name for marker in item.iter_markers()}
        if "timeout" in markers:
            continue
        if markers & {"long", "upgrade", "surge"}:
            item.add_marker(pytest.mark.timeout(LONG_TIMEOUT_SECONDS))
        elif "faults" in markers or any(map(item.path.is_relative_to, own_suites)):
            item.add_marker(pytest.mark.timeout(OWN_SUITE_TIMEOUT_SECONDS))


def _phase(item: pytest.Item) -> int:
    name = marker.args[0] if (marker := item.get_closest_marker("phase")) else "any"
    if name not in PHASES:
        raise pytest.UsageError(f"{item.nodeid} has the phase '{name}': choose one of {', '.join(PHASES)}")
    return PHASES.index(name)


def pytest_sessionfinish(session: pytest.Session) -> None:
    """In CI, fail a run in which a test or a module was skipped: it has proved less than it seems to."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    if os.environ.get("CI") and reporter and reporter.stats.get("skipped"):
        reporter.write_line("\nCI accepts no skipped test: install what it needs, or deselect it", red=True)
        session.exitstatus = session.exitstatus or pytest.ExitCode.TESTS_FAILED

"""Several pytest processes with the same arguments divide the test files among them, whenever each of them starts."""

from collections.abc import Iterator
from itertools import chain, pairwise
from pathlib import Path
from urllib.parse import quote

import pytest


class Claims:
    """A pytest plugin. A test file is run by the process that first creates its claim in the common directory."""

    def __init__(self, directory: Path, root: Path) -> None:
        directory.mkdir(exist_ok=True)
        self._directory, self._root = directory, root

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        return self._claim_of(collection_path).exists() or None

    def pytest_runtestloop(self, session: pytest.Session) -> bool | None:
        if session.testsfailed or session.config.option.collectonly:
            return None  # pytest's own loop reports errors of the collection
        # The next test must be known, because it decides which fixtures are torn down.
        for item, following in pairwise(chain(self._claimed(session.items), [None])):
            session.config.hook.pytest_runtest_protocol(item=item, nextitem=following)
            if reason := session.shouldfail or session.shouldstop:
                raise session.Failed(reason)
        return True

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and any(self._directory.iterdir()):
            session.exitstatus = pytest.ExitCode.OK

    def _claimed(self, items: list[pytest.Item]) -> Iterator[pytest.Item]:
        own: set[Path] = set()
        for item in items:
            try:
                self._claim_of(item.path).touch(exist_ok=item.path in own)
            except FileExistsError:
                continue
            own.add(item.path)
            yield item

    def _claim_of(self, file: Path) -> Path:
        return self._directory / f"{quote(str(file.relative_to(self._root)), safe='')}.claim"

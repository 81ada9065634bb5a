"""Reads and validates tests/suites.toml, which declares the test suites for make, CI and the test runner."""

import tomllib
from pathlib import Path
from typing import Literal, Self, get_args

from pydantic import BaseModel, ValidationError, model_validator

from quicksand.base.checkout import CHECKOUT

PATH = "tests/suites.toml"
Tier = Literal["core", "ci", "release", "all"]  # each tier also runs the suites of the tiers before it
TIERS: tuple[Tier, ...] = get_args(Tier)


class Need(BaseModel, extra="forbid", frozen=True):
    """A suite's prerequisite: a make `target`, or a `command` to run first. With neither, it is a host feature."""

    target: str = ""
    command: str = ""


class Suite(BaseModel, extra="forbid", frozen=True):
    """A test suite, and its make target. Without a `command` or `lanes`, the target is written in the Makefile."""

    about: str
    tier: Tier | None = None  # `None` for a suite that only runs as part of another one
    budget_minutes: float = 0  # the duration on two idle cores; it is reported, never enforced
    replaces: str = ""  # a suite of a lower tier whose tests this one runs, too
    on_tag: bool = False  # whether the release workflow runs this suite in addition to the tier `ci`
    as_user: bool = False  # whether CI runs this suite through the wrapper .ci/as-user
    needs: tuple[str, ...] = ()
    defaults: dict[str, str] = {}  # environment variables that the caller may override
    command: str = ""  # a shell command, in which `pytest` means the pytest of .venv

    # A lane is a sequence of pytest processes. Lanes run in parallel, and at most two may start a stack. A process is
    # written as `[NAME=value ..] [.ci/as-user] [-m MARKERS] [argument ..]`.
    lanes: tuple[tuple[str, ...], ...] = ()
    # Processes that every lane runs after its own. Each test file goes to the lane that reaches it first, so the lanes
    # end together. These tests start no stack.
    shared: tuple[str, ...] = ()
    markers: str = ""  # a pytest marker expression that applies to every process
    timed: str = ""  # a process for the tests marked `timed`, which runs alone after the lanes
    coverage: bool = False  # whether TEST_COVERAGE=1 measures the lanes' code coverage


class Manifest(BaseModel, extra="forbid", frozen=True):
    needs: dict[str, Need]
    suites: dict[str, Suite]

    @model_validator(mode="after")
    def _check_suites(self) -> Self:
        for name, suite in self.suites.items():
            if unknown := {*suite.needs} - {*self.needs} or {suite.replaces} - {"", *self.suites}:
                raise ValueError(f"{name} names '{min(unknown)}': declare it, or correct the name")
            if suite.command and suite.lanes:
                raise ValueError(f"{name} has a command and lanes: remove one")
            if suite.tier and not suite.budget_minutes:
                raise ValueError(f"{name} has a tier: give it budget_minutes")
        return self

    def tier(self, tier: Tier) -> list[str]:
        """Return the suites of this tier and the lower ones, except those that another of them replaces."""
        included = {name: suite for name, suite in self.suites.items() if suite.tier in TIERS[: TIERS.index(tier) + 1]}
        replaced = {suite.replaces for suite in included.values()}
        return [name for name in included if name not in replaced]


def load(file: Path = CHECKOUT / PATH) -> Manifest:
    """Read the manifest. Raises `SystemExit` with the first error in it."""
    try:
        return Manifest.model_validate(tomllib.loads(file.read_text()))
    except tomllib.TOMLDecodeError as error:
        raise SystemExit(f"{file}: {error}") from None
    except ValidationError as error:
        first = error.errors()[0]
        raise SystemExit(": ".join(map(str, [file, *first["loc"], first["msg"]]))) from None


def short_name(target: str) -> str:
    """Return the argument of tests/run for this make target."""
    return "core" if target == "test" else target.removeprefix("test-")

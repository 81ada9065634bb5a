"""Reads and validates tests/suites.toml, which declares the test suites for make, CI and the test runner."""

import tomllib
from pathlib import Path
from typing import Any, Literal, Self, get_args

from pydantic import BaseModel, ValidationError, model_validator

from quicksand.base.checkout import CHECKOUT

PATH = "tests/suites.toml"
Tier = Literal["core", "ci", "release", "all"]  # each tier also runs the suites of the tiers before it
TIERS: tuple[Tier, ...] = get_args(Tier)
Length = Literal["short", "medium", "full"]
LENGTHS: tuple[Length, ...] = get_args(Length)


class Suite(BaseModel, extra="forbid", frozen=True):
    """A test suite, and its make target. The Makefile has those whose name does not begin with `test`."""

    about: str
    tier: Tier | None = None  # `None` for a shorter length that no tier runs
    budget_minutes: float  # the duration on two idle cores; it is reported, never enforced
    estimate: bool = False  # whether no run of the suite in its present form has measured the budget
    on_tag: bool = False  # whether the release workflow runs this suite in addition to the tier `ci`
    as_user: bool = False  # whether CI runs the make target through .ci/as-user
    repeats: bool = False  # whether its tests belong to other suites, and run here in another environment
    needs: tuple[str, ...] = ()
    command: str = ""  # a shell command, for a suite without pytest

    folders: tuple[str, ...] = ()  # without `lanes`, each gets one pytest process, in sequence
    # A lane is a sequence of pytest processes. Lanes run in parallel, and at most two may start a stack. A process is
    # written as `[NAME=value ..] [-m MARKERS] [argument ..]`.
    lanes: tuple[tuple[str, ...], ...] = ()
    # Processes that every lane runs after its own. Each test file goes to the lane that reaches it first, so the lanes
    # end together. These tests start no stack.
    shared: tuple[str, ...] = ()
    timed: str = ""  # a process for the tests marked `timed`, which runs alone after the lanes
    markers: str = ""  # a pytest marker expression that applies to every process
    options: str = ""  # further arguments of every process
    wrapper: str = ""  # a script that runs the command line of every process
    coverage: bool = False  # whether TEST_COVERAGE=1 measures the lanes' code coverage

    # The keys above describe the length `full`. A shorter one names those that differ, and its own tier and budget.
    lengths: dict[Literal["short", "medium"], dict[str, Any]] = {}
    default: Length = "full"  # what make runs without LENGTH=

    def by_length(self) -> dict[Length, Suite]:
        """Return the suite at each of its lengths, the shortest first."""
        common = self.model_dump(exclude={"tier", "budget_minutes", "estimate", "on_tag", "lengths", "default"})
        shorter: dict[Length, Suite] = {name: Suite(**common | keys) for name, keys in self.lengths.items()}
        return {name: shorter.get(name, self) for name in LENGTHS if name in {*shorter, "full"}}


class Manifest(BaseModel, extra="forbid", frozen=True):
    needs: dict[str, str]
    suites: dict[str, Suite]

    @model_validator(mode="after")
    def _check_suites(self) -> Self:
        for name, suite in self.suites.items():
            lengths = suite.by_length()
            if unknown := {need for each in lengths.values() for need in each.needs} - {*self.needs}:
                raise ValueError(f"{name} names '{min(unknown)}': declare it, or correct the name")
            if suite.default not in lengths:
                raise ValueError(f"{name} has no length '{suite.default}': declare it, or correct `default`")
            if not suite.tier:
                raise ValueError(f"{name} would never run: give it a tier")
        return self

    def runs(self) -> dict[str, Suite]:
        """Return every length of every suite by its name for .ci/run: `SUITE` for the default, else `SUITE.LENGTH`."""
        return {
            name if length == suite.default else f"{name}.{length}": each
            for name, suite in self.suites.items()
            for length, each in suite.by_length().items()
        }

    def tier(self, tier: Tier) -> list[str]:
        """Return what this tier runs: of each suite, the greatest length in this tier or a lower one."""
        included = [name for name, run in self.runs().items() if run.tier in TIERS[: TIERS.index(tier) + 1]]
        return list({name.partition(".")[0]: name for name in included}.values())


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

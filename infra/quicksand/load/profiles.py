"""Load profiles, declared in YAML. Rates are shares of the capacity, which is measured just before a run."""

from collections.abc import Iterator, Mapping
from dataclasses import field, fields, replace
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any

from pydantic import ConfigDict, Field, field_validator, model_validator
from pydantic.dataclasses import dataclass

from quicksand.base import declarations, yaml_files
from quicksand.base.checkout import CHECKOUT
from quicksand.load.arrivals import Phase
from quicksand.load.script import options_model

STRICT = ConfigDict(extra="forbid")
Share = Annotated[float, Field(ge=0, le=1)]


@dataclass(frozen=True, config=STRICT)
class Gates:
    """A run's pass criteria, besides the invariants. Times are seconds, shares are 0 to 1; `None` skips a check."""

    errors: Share = 0.0  # the allowed share of all requests with no response, or a 5xx other than 503
    refused: Share | None = 0.0  # the allowed share of all requests that are shed with 429 or 503
    rejected: Share | None = 0.0  # the allowed share of saga-starting requests with a 4xx other than 429
    rejected_later: Share | None = None  # the same for all other requests; a step may lose a race, and get 409
    # Whether SLOs must be met and no alert may fire. Overload profiles use the limits below instead.
    objectives: bool = True
    place_p95: float | None = None  # latency of the requests that start a saga
    place_p99: float | None = None
    complete_p95: float | None = None  # end-to-end latency of the sagas
    backlog: float = 30.0  # the longest time to drain after the last arrival
    unasked: int | None = 0  # how many sagas may fail unexpectedly; the project's invariants check this
    gap: float | None = 30.0  # the longest time without progress; the project's invariants check this
    drops: bool = False  # whether the generator may drop virtual users, or be saturated


@dataclass(frozen=True, config=STRICT)
class Profile:
    """A load profile. `what` describes it, and the rates of its `phases` are shares of the capacity.

    With `stops`, the run ends after the phase in which goodput falls. `options` collects all other fields of the
    declaration, which the load script's `Options` validates.
    """

    name: str
    what: str
    phases: tuple[Phase, ...]
    options: dict[str, Any] = field(default_factory=dict)
    gates: Gates = Gates()
    stops: bool = False

    @model_validator(mode="before")
    @classmethod
    def _gather_options(cls, values: Any) -> Any:
        if not isinstance(values, dict) or not isinstance(options := values.get("options", {}), dict):
            return values
        own = {one.name for one in fields(cls)}
        others = {name: value for name, value in values.items() if name not in own}
        return {name: values[name] for name in own & values.keys()} | {"options": options | others}

    @field_validator("phases")
    @classmethod
    def _validate_phases(cls, phases: tuple[Phase, ...]) -> tuple[Phase, ...]:
        if not any(phase.per_second for phase in phases) or any(
            one.per_second < 0 or one.seconds <= 0 for one in phases
        ):
            raise ValueError("write [[share, seconds], ..] with seconds above 0, and at least one share above 0")
        return phases


class Profiles(Mapping[str, Profile]):
    """The profiles in these files, by name. A file may be missing, and a later file overrides an earlier one.

    A profile is validated on access, which raises `StackError` if it is invalid.
    """

    def __init__(self, *files: Path) -> None:
        self._files = files

    @cached_property
    def _declared(self) -> dict[str, tuple[Path, object]]:
        return {
            name: (file, profile)
            for file in self._files
            if yaml_files.exists(file)
            for name, profile in declarations.validated(dict[str, object], declarations.load(file) or {}, file).items()
        }

    def __getitem__(self, name: str) -> Profile:
        file, declared = self._declared[name]
        profile = declarations.validated(Profile, declared, file, within=name, name=name)
        declarations.validated(options_model(), profile.options, file, within=name)
        return profile

    def __iter__(self) -> Iterator[str]:
        return iter(self._declared)

    def __contains__(self, name: object) -> bool:
        return name in self._declared

    def __len__(self) -> int:
        return len(self._declared)


PROFILES = Profiles(Path(__file__).with_suffix(".yml"), CHECKOUT / "loadtest" / "profiles.yml")


def capacity_for(profile: Profile, rate: float) -> float:
    """Return the capacity at which the profile's first non-idle phase has `rate` sagas per second."""
    return rate / next(phase.per_second for phase in profile.phases if phase.per_second)


def fitted(profile: Profile, capacity: float, seconds: float | None) -> Profile:
    """Return the profile with its shares converted to sagas per second, and stretched to `seconds` if given."""
    stretch = seconds / sum(phase.seconds for phase in profile.phases) if seconds else 1.0
    phases = tuple(Phase(phase.per_second * capacity, phase.seconds * stretch) for phase in profile.phases)
    return replace(profile, phases=phases)

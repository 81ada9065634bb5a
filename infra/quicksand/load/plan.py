"""The load generator's configuration. It is passed to the Locust process as one JSON file."""

from datetime import datetime
from functools import cached_property
from pathlib import Path
from typing import Any
from uuid import uuid4

from pydantic import BaseModel, ConfigDict, TypeAdapter

from quicksand.load.arrivals import Phase
from quicksand.load.profiles import Profile
from quicksand.load.script import script
from quicksand.metrics.load import DEFAULT_START

VARIABLE = "LOAD_PLAN"  # the environment variable that names the file


class Plan(BaseModel):
    """The configuration of one run. Here the profile's phases are in sagas per second, not in shares of the capacity.

    `starts` are the requests that start a saga, and `data` is what the script's `set_up` returned. `simulators`
    has the URL of each simulator that the generator can reach, by name. If `verify_since` is set, the final
    `verify` runs in live mode, and covers only the time since then.
    """

    model_config = ConfigDict(frozen=True, extra="ignore")  # plans of earlier releases have further fields

    run: str
    profile: Profile
    directory: Path
    stack: str
    seed: str
    starts: tuple[str, ...] = (DEFAULT_START,)
    successful_ends: tuple[str, ...] = ()
    data: Any = None
    simulators: dict[str, str] = {}
    customers: int = 500
    most_in_flight: int = 1000
    metrics_port: int | None = None
    verify_since: datetime | None = None

    @cached_property
    def options(self) -> Any:
        """The profile's additional fields, as the script's `Options`."""
        return TypeAdapter(script().options).validate_python(self.profile.options)

    @cached_property
    def visits_per_saga(self) -> float:
        return script().visits_per_saga(self.options)

    @property
    def visits(self) -> tuple[Phase, ...]:
        """The phases in virtual users per second, including users that start no saga."""
        return tuple(Phase(phase.per_second * self.visits_per_saga, phase.seconds) for phase in self.profile.phases)

    @property
    def expected(self) -> float:
        """The number of sagas that the phases are expected to start."""
        return sum(phase.per_second * phase.seconds for phase in self.profile.phases)

    @property
    def stop_file(self) -> Path:
        """The file whose existence stops the arrivals."""
        return self.directory / "stop"

    @property
    def interrupted(self) -> bool:
        """Whether Ctrl-C has ended the run."""
        return (self.directory / "interrupted").exists()

    def interrupt(self) -> None:
        """Mark the run as interrupted, and stop the arrivals."""
        (self.directory / "interrupted").touch()
        self.stop_file.touch()

    def aside(self, purpose: str) -> Plan:
        """Return a copy with its own idempotency keys and seed, whose sagas do not count as this run's."""
        return self.model_copy(update={"run": f"{purpose}-{uuid4().hex[-12:]}", "seed": f"{self.seed}/{purpose}"})

    def write(self) -> Path:
        """Write plan.json into the run's directory, and return its path."""
        file = self.directory / "plan.json"
        file.write_text(self.model_dump_json(indent=2) + "\n")
        return file

    @classmethod
    def read(cls, file: Path) -> Plan:
        return cls.model_validate_json(file.read_text())

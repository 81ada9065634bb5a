"""The fault-isolation table: its rows (table.yml), their targets, and the stored results (table.json).

Each row injects one fault. The orders that the fault targets are victims. All others are healthy, and must complete.
"""

from collections.abc import Collection, Mapping
from pathlib import Path

from pydantic import Field, TypeAdapter

from quicksand.base import declarations
from quicksand.base.errors import StackError
from quicksand.drill import declared
from quicksand.drill.declared import AnyFault
from quicksand.drill.faults import Declared, Fault

ROWS, RESULTS = Path(__file__).with_suffix(".yml"), Path(__file__).with_suffix(".json")
COMPLETED_SHARE = 0.99  # the share of the healthy orders that must complete
LATENCY_FACTOR = 2.0  # their p99 latency may be this many times the p99 without a fault (`calm_p99`)


class Row(Declared):
    """One row of the table: a fault, or the name of a drill, and its duration.

    The victims are the orders that the fault reports, and those for the product `sku`. A row with `afterwards` is an
    outage: all orders during the outage are victims, and those in the next `afterwards` seconds count as healthy.
    `quicksand doctor` runs `doctor` seconds into an outage. `reason` explains why the row is known to miss a target.
    """

    name: str
    title: str
    fault: AnyFault | str
    seconds: float = Field(default=50.0, gt=0)
    sku: str | None = None
    afterwards: float = 0.0
    doctor: float = 1.0
    reason: str = ""

    @property
    def injected(self) -> Fault:
        """The row's fault. Raises `StackError` if the row names an unknown drill."""
        return declared.chosen([self.fault])[0].fault if isinstance(self.fault, str) else self.fault


class Result(Declared):
    """The measurements of a row. Times are in seconds.

    `p99` is `None` if no healthy order completed. `recovery` is `None` if the shop did not recover. `verified` is
    `None` if `verify` did not run. `errors` counts the 500 responses, `exits` lists the instances that exited, and
    `run` describes the load test.
    """

    victims: int
    healthy: int
    completed: int
    p99: float | None
    calm_p99: float
    errors: int
    exits: list[str]
    alerts: list[str]
    doctor: str
    recovery: float | None
    run: str
    verified: bool | None = None

    @property
    def share(self) -> str:
        """The share of healthy orders that completed, rounded down so that a miss never reads as 99 %."""
        return f"{1000 * self.completed // max(1, self.healthy) / 10:g} % of {self.healthy}"

    @property
    def latency(self) -> str:
        p99 = "-" if self.p99 is None else f"{self.p99:.2f} s"
        return f"{p99} (calm: {self.calm_p99:.2f} s)"

    @property
    def recovered(self) -> str:
        return "never" if self.recovery is None else f"{self.recovery:.0f} s"

    @property
    def misses(self) -> list[str]:
        """The targets that this result misses."""
        missed = {
            "completion": not self.healthy or self.completed < COMPLETED_SHARE * self.healthy,
            "latency": self.p99 is None or self.p99 > LATENCY_FACTOR * self.calm_p99,
            f"{self.errors} responses with 500": self.errors > 0,
            f"{', '.join(self.exits)} exited": bool(self.exits),
            "recovery": self.recovery is None,
            "invariants": self.verified is False,
        }
        return [target for target, miss in missed.items() if miss]


_STORED = TypeAdapter(dict[str, Result])


def rows() -> dict[str, Row]:
    declared = declarations.validated(dict[str, object], declarations.load(ROWS), ROWS)
    return {name: declarations.validated(Row, row, ROWS, within=name, name=name) for name, row in declared.items()}


def chosen(names: Collection[str]) -> list[Row]:
    """Return the rows with these names, or all if none is given. Raises `StackError` for an unknown name."""
    known = rows()
    for name in names:
        if name not in known:
            raise StackError(f"the isolation table has no row '{name}': choose one of {', '.join(known)}")
    return [known[name] for name in names or known]


def results() -> dict[str, Result]:
    """Return the latest result of each row that has been measured."""
    return _STORED.validate_json(RESULTS.read_bytes()) if RESULTS.exists() else {}


def store(new: Mapping[str, Result]) -> None:
    """Replace the results of these rows, and keep the others."""
    RESULTS.write_bytes(_STORED.dump_json({**results(), **new}, indent=2) + b"\n")

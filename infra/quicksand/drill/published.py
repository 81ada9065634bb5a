"""Reads and updates docs/drills/results.json, from which the manual shows each drill's latest published result."""

import json
from pathlib import Path

from pydantic import BaseModel, TypeAdapter

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.drill import results
from quicksand.drill.declared import chosen
from quicksand.load.manifest import describe

FILE = CHECKOUT / "docs" / "drills" / "results.json"


class Measurement(BaseModel):
    """A drill's seconds until its symptom, its alerts and its recovery. `run` gives the date, load and hardware."""

    symptom: float
    alerts: float
    recovery: float
    run: str
    outcomes: dict[str, int] | None = None  # the number of sagas by outcome


_STORED = TypeAdapter(dict[str, Measurement])


def read() -> dict[str, Measurement]:
    return _STORED.validate_json(FILE.read_bytes()) if FILE.exists() else {}


def update(run: Path) -> list[str]:
    """Store the results of this run's passed drills, and keep all other entries. Returns the names of the failed ones.

    Raises `StackError` if the directory `run` has no drill results, or if `verify` did not pass in that run.
    """
    recorded, verified = results.read(run), run / "verify.json"
    if not verified.exists() or any(one["findings"] for one in json.loads(verified.read_bytes())["invariants"]):
        raise StackError(f"verify did not pass in {run}: publish another run")
    stored, failed = read(), []
    for drill in chosen(recorded):
        result = recorded[drill.name]
        if all(check.ok for check in result.checks(drill)):
            seconds = {name: round(getattr(result, name), 1) for name in ("symptom", "alerts", "recovery")}
            stored[drill.name] = Measurement(**seconds, run=describe(run), outcomes=result.outcomes)
        else:
            failed.append(drill.name)
    FILE.parent.mkdir(parents=True, exist_ok=True)
    FILE.write_bytes(_STORED.dump_json(dict(sorted(stored.items())), indent=1) + b"\n")
    return failed

"""A campaign's recording: the files of a drill run, and campaign.json with what the user interfaces showed."""

import json
from bisect import bisect_left
from functools import cached_property
from pathlib import Path

from pydantic import BaseModel

from quicksand.drill import results
from quicksand.load import record

FILE, CUSTOMERS = "campaign.json", "customers.txt"


class Observations(BaseModel):
    """Times are UNIX times."""

    tiles: dict[str, list[tuple[float, float]]]  # of the overview, by title
    empty_panels: list[str]
    label_values: dict[str, int]  # how many each label of our metrics has
    series: dict[str, float]  # by service, of one instance
    alert_emails: list[str]  # their subjects
    headlines: list[tuple[float, str]]  # of the control room, at each change
    page_errors: list[str]
    room_sizes: list[dict[str, float]]


class Recording:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.results = results.read(directory)
        self.started_at = float((directory / "started").read_text())

    @cached_property
    def observed(self) -> Observations:
        return Observations.model_validate_json((self.directory / FILE).read_bytes())

    @cached_property
    def responses(self) -> list[tuple[float, int]]:
        """When each request of the load or of a fault's customer ended, and its status: 0 without a response."""
        load = [(self.started_at + one.due + one.seconds, one.status) for one in record.requests(self.directory)]
        file = self.directory / CUSTOMERS
        customers = map(str.split, file.read_text().splitlines()) if file.exists() else ()
        return sorted([*load, *((float(at), int(status)) for at, status in customers)])

    def statuses(self, start: float, end: float) -> list[int]:
        first, last = (bisect_left(self.responses, (at,)) for at in (start, end))
        return [status for _, status in self.responses[first:last]]

    def failures(self, start: float, end: float) -> int:
        return sum(not 0 < status < 500 for status in self.statuses(start, end))

    def document(self, name: str):
        return json.loads((self.directory / name).read_bytes())

"""`Panel` and `Board`: the schema of the dashboards' declarations."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from pydantic import ConfigDict, with_config

STRICT = ConfigDict(extra="forbid", coerce_numbers_to_str=True)
Number = int | float  # an integer stays an integer, so that the generated JSON has 1, not 1.0
GROUPING = re.compile(r"\bby \(([^)]*)\)")
# The legend for an instance. It includes the service, because in containers `instance` is only an address.
INSTANCE = "{{service}} {{instance}}"


@with_config(STRICT)
@dataclass(frozen=True)
class Panel:
    """The declaration of one panel.

    - `normal` is the description: how the panel looks in normal operation, and what a deviation means.
    - `queries` maps legends, with {{label}} for a label, to PromQL. A bare query's legend is its `by (..)` labels.
    - `steps` maps thresholds to colours. `states` maps values to a name and a colour.
    - `colours` maps the last word of a series' name to a colour. `size` is in grid columns and rows.
    - `needs` is shown in an empty panel, as "needs ..". `row` is the title of the collapsed row that holds the panel.
    - `link` is the uid of a dashboard with details, or maps each legend to such a uid.
    - `columns` maps a table's labels, and `Value`, to headings. An empty heading hides the column.
    """

    title: str
    normal: str
    unit: str
    queries: str | Mapping[str, str]
    kind: Literal["timeseries", "stat", "table", "heatmap", "state-timeline"] = "timeseries"
    size: tuple[int, int] = (8, 8)
    steps: Mapping[Number | None, str] = field(default_factory=lambda: {None: "good"})
    states: Mapping[int, tuple[str, str]] = field(default_factory=dict)
    colours: Mapping[str, str] = field(default_factory=dict)
    stacked: bool = False
    minimum: Number | None = 0
    maximum: Number | None = None
    needs: str = ""
    row: str = ""
    link: str | Mapping[str, str] = ""
    columns: Mapping[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        if isinstance(self.queries, str) and self.kind != "table" and not GROUPING.search(self.queries):
            raise ValueError("a query alone needs `by (label)` to name its series: or write queries as `legend: query`")
        if unknown := [legend for legend in self.links if legend not in self.expressions]:
            raise ValueError(f"link has '{unknown[0]}', which is no legend: choose from {', '.join(self.expressions)}")

    @property
    def limited(self) -> bool:
        """Whether the panel has a threshold."""
        return len(self.steps) > 1

    @property
    def expressions(self) -> Mapping[str, str]:
        """The PromQL expressions by legend. A table's legend is empty."""
        if not isinstance(self.queries, str):
            return self.queries
        labels = [] if self.kind == "table" else GROUPING.findall(self.queries)[0].split(", ")
        if len(labels) > 1:
            labels = [label for label in labels if label != "le"]  # `histogram_quantile` removes `le`
        return {" ".join(f"{{{{{label}}}}}" for label in labels): self.queries}

    @property
    def links(self) -> Mapping[str, str]:
        """The uids of the dashboards that the panel's series link to, by legend."""
        if isinstance(self.link, str):
            return dict.fromkeys(self.expressions, self.link) if self.link else {}
        return self.link


@dataclass(frozen=True)
class Board:
    """One dashboard: the question that it answers, and its panels, symptoms first."""

    uid: str
    title: str
    question: str
    panels: Sequence[Panel]

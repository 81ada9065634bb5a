"""`Panel` and `Board`: the schema of the dashboards' declarations."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from pydantic import ConfigDict, with_config

STRICT = ConfigDict(extra="forbid", coerce_numbers_to_str=True)
Number = int | float  # keeps the declared form: the generated JSON has 1, not 1.0
GROUPING = re.compile(r"\bby \(([^)]*)\)")
# In containers an instance is only an address. Natively its name begins with the service's, which is then shown once.
INSTANCE = "{{service}} {{instance}}"


@with_config(STRICT)
@dataclass(frozen=True)
class Panel:
    """The declaration of one panel.

    `normal` is its description: how it looks in normal operation, and what a deviation means. `queries` maps legends,
    with {{label}} for a label, to PromQL. A single query's series are named by the labels that it groups by.

    `steps` maps thresholds to colours, and `states` maps values to a name and a colour. `colours` colours a series by
    the last word of its name. `size` is in grid columns and rows. `needs` names what the panel is empty without. `row`
    is the title of its collapsed row. `link` is the uid of the dashboard with details, or one uid per legend. `columns`
    has a table's headings by label, and for `Value`; an empty heading hides its column.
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
            labels = [label for label in labels if label != "le"]  # a histogram's buckets, which the quantile consumes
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

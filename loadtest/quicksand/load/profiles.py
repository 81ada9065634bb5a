"""The kinds of load, declared in profiles.yml. Rates are shares of what the stack was measured to carry just before."""

from collections.abc import Iterator, Mapping
from dataclasses import field, replace
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any

from pydantic import ConfigDict, Field, NonNegativeFloat, NonNegativeInt, PositiveInt, field_validator
from pydantic.dataclasses import dataclass

from quicksand import declarations
from quicksand.load.arrivals import Phase

STRICT = ConfigDict(extra="forbid")
PLENTY = 1_000_000_000
TOKENS = {"tok_ok": 86, "tok_declined": 6, "tok_down_once": 6, "tok_slow": 2}
Share = Annotated[float, Field(ge=0, le=1)]


@dataclass(frozen=True, config=STRICT)
class Mix:
    """What visitors do; shares from 0 to 1.

    `cards`: payment tokens and how often each is used. `watched`: of the orders, those polled to their end.
    """

    browses_per_order: NonNegativeFloat = 1.0
    cards: Annotated[dict[str, NonNegativeInt], Field(min_length=1)] = field(default_factory=lambda: dict(TOKENS))
    watched: Share = 0.2
    cancelled: Share = 0.05
    timelines: Share = 0.05

    @property
    def looks_per_order(self) -> float:
        """Requests beside placing the order, about: a visit of three, three polls, and the rest."""
        return 3 * self.browses_per_order + 3 * self.watched + self.cancelled + self.timelines


@dataclass(frozen=True, config=STRICT)
class Shelf:
    """What there is to buy: `hot` of the products get `hot_share` of the orders.

    `on_sale`: the hot one is new and has pieces for half of the visitors who want one.
    """

    products: PositiveInt = 20
    hot: NonNegativeInt = 2
    hot_share: Share = 0.2
    on_sale: bool = False

    def __post_init__(self) -> None:
        if self.hot > self.products:
            raise ValueError(f"hot is {self.hot}, and there are only {self.products} products")

    def stock(self, run: str, expected_orders: float) -> dict[str, int]:
        """Pieces by product, the hot ones first. What is on sale is new in each run."""
        if self.on_sale:
            return {f"onsale-{run}": max(1, int(expected_orders / 2))}
        return {f"load-{number}": PLENTY for number in range(self.products)}


def product(sku: str, pieces: int) -> dict[str, Any]:
    """The body of PUT /products/{sku}; the same however often it is sent."""
    return {"name": f"Load test {sku}"[:200], "price_cents": 1000, "stocked": pieces}


@dataclass(frozen=True, config=STRICT)
class Gates:
    """What a run must keep to pass, beside every invariant; times in seconds, shares from 0 to 1.

    `errors`: requests without an answer, or with 500 and more (503 is `refused`), of all requests. `rejected`: 4xx but
    429, of the orders. `unasked`: orders that ended badly although nobody asked; `gap`: seconds without an order that
    was accepted, or confirmed, at the longest. `drops`: whether the generator itself may give up. `objectives`: whether
    the shop's objectives (`observe.slos`) must be kept and no alert may begin to fire. Where more is asked of the stack
    than it can do, the bounds for placing and completing stand in for them. `None`: not asked.
    """

    errors: Share = 0.0
    refused: Share | None = 0.0
    rejected: Share | None = 0.0
    objectives: bool = True
    place_p95: float | None = None
    place_p99: float | None = None
    complete_p95: float | None = None
    backlog: float = 30.0
    unasked: int | None = 0
    gap: float | None = 30.0
    drops: bool = False


@dataclass(frozen=True, config=STRICT)
class Profile:
    """`phases` hold shares of the capacity. `stops`: the run ends with the phase in which goodput has fallen."""

    name: str
    what: str
    phases: tuple[Phase, ...]
    mix: Mix = Mix()
    shelf: Shelf = Shelf()
    gates: Gates = Gates()
    stops: bool = False

    @field_validator("phases")
    @classmethod
    def _refuse_empty(cls, phases: tuple[Phase, ...]) -> tuple[Phase, ...]:
        if not any(phase.per_second for phase in phases) or any(
            one.per_second < 0 or one.seconds <= 0 for one in phases
        ):
            raise ValueError("write [[share, seconds], ..] with seconds above 0, and at least one share above 0")
        return phases


class Profiles(Mapping[str, Profile]):
    """Those of a file, by name. Each is validated when it is used, and raises `StackError` if it is wrong."""

    def __init__(self, file: Path) -> None:
        self._file = file

    @cached_property
    def _declared(self) -> dict[str, object]:
        return declarations.validated(dict[str, object], declarations.load(self._file), self._file)

    def __getitem__(self, name: str) -> Profile:
        return declarations.validated(Profile, self._declared[name], self._file, within=name, name=name)

    def __iter__(self) -> Iterator[str]:
        return iter(self._declared)

    def __contains__(self, name: object) -> bool:
        return name in self._declared

    def __len__(self) -> int:
        return len(self._declared)


PROFILES = Profiles(Path(__file__).with_suffix(".yml"))


def capacity_for(profile: Profile, rate: float) -> float:
    """The capacity with which the profile begins with so many orders a second."""
    return rate / profile.phases[0].per_second


def fitted(profile: Profile, capacity: float, seconds: float | None) -> Profile:
    """The same with orders a second for shares; `seconds`, if given, is how long all of it shall take."""
    stretch = seconds / sum(phase.seconds for phase in profile.phases) if seconds else 1.0
    phases = tuple(Phase(phase.per_second * capacity, phase.seconds * stretch) for phase in profile.phases)
    return replace(profile, phases=phases)

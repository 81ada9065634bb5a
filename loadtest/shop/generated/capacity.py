"""Generates the page on capacity planning from the measured CPU time per order."""

import math
import re
from dataclasses import dataclass
from pathlib import Path

from jinja2 import StrictUndefined, Template

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError

PATTERNS = ["docs/how-to/capacity-planning.md"]
TEMPLATE = Path(__file__).with_name("capacity.md.jinja")
SOURCE = "docs/measurements.yml"
POSTGRES = "Postgres, both nodes"
SERVICES = ("order service", "payment service", "notification service")
SERVERS = (POSTGRES, "RabbitMQ")
RATES = (1_000, 10_000, 100_000)  # orders/s
UTILIZATION = 0.6


@dataclass(frozen=True)
class Size:
    """The cores and instances that are needed for `rate` orders/s. `cpu_ms` is per order, by component."""

    rate: int
    cpu_ms: dict[str, float]

    def cores(self, *components: str) -> float:
        # Round, because a floating-point error just above a whole number would make `instances` add an instance.
        return round(self.rate * sum(self.cpu_ms[name] for name in components) / 1000 / UTILIZATION, 6)

    def instances(self, *services: str) -> int:
        return sum(math.ceil(self.cores(name)) for name in services)


def files() -> dict[str, str]:
    """Render the page. Raises `StackError` if the measurements lack a component's row."""
    source = (CHECKOUT / SOURCE).read_text()
    cpu_ms = {name: _cpu_ms(source, name) for name in (*SERVICES, *SERVERS)}
    sizes = [Size(rate, cpu_ms) for rate in RATES]

    def sustained(cores: int, *components: str) -> float:
        return round(cores * sizes[0].rate / sizes[0].cores(*components), -2)

    page = Template(TEMPLATE.read_text(), trim_blocks=True, keep_trailing_newline=True, undefined=StrictUndefined)
    rows = {"services": SERVICES, "servers": SERVERS, "postgres": POSTGRES, "cpu_ms": cpu_ms}
    return {PATTERNS[0]: page.render(rows, sizes=sizes, utilization=UTILIZATION, sustained=sustained, number=_number)}


def _cpu_ms(source: str, component: str) -> float:
    found = re.findall(rf"^ *\| {re.escape(component)} \| (\d+\.\d+) \|", source, re.MULTILINE)
    if len(found) != 1:
        raise StackError(f"{SOURCE} needs exactly one table row that begins like '| {component} | 1.0 |', in CPU ms")
    return float(found[0])


def _number(value: float) -> str:
    return f"{round(value, 1):g}" if value < 10 else f"{value:,.0f}"

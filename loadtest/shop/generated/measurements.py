"""Generates the page of measurements from docs/measurements.yml and the results that drills have stored."""

from pydantic import BaseModel, ConfigDict, Field

from quicksand.base import declarations
from quicksand.base.checkout import CHECKOUT
from quicksand.drill import published
from quicksand.drill.declared import drills
from shop.generated.markdown import render
from shop.isolation import table

PATTERNS = ["docs/reference/measurements.md"]
SOURCE = CHECKOUT / "docs" / "measurements.yml"


class Run(BaseModel):
    """The results of one measurement as Markdown, with the command, hardware and commit that produced them."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    command: str = Field(min_length=1)
    hardware: str = Field(min_length=1)
    commit: str = Field(pattern=r"^[0-9a-f]{7,40}$")
    results: str


def files() -> dict[str, str]:
    """Render the page. Raises `StackError` naming an incomplete entry of the measurements."""
    chapters = declarations.validated(dict[str, dict[str, list[Run]]], declarations.load(SOURCE), SOURCE)
    known, rows = drills(), table.rows()
    page = render(
        "measurements",
        chapters=chapters,
        drills=known,
        drilled=[(known[name], result) for name, result in published.read().items() if name in known],
        isolated=[(rows[name], result) for name, result in table.results().items() if name in rows],
    )
    return {PATTERNS[0]: page}

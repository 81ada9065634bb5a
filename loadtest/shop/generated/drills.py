"""Generates docs/how-to/drills.md and docs/concepts/fault-isolation.md."""

from quicksand.base.services import SERVICES
from quicksand.drill import pictures, published
from quicksand.drill.declared import drills
from quicksand.drill.files import sources
from shop.generated.markdown import render
from shop.isolation import table

# A merge can bring back the last one, which releases had.
PATTERNS = ["docs/how-to/drills.md", "docs/concepts/fault-isolation.md", "docs/drills.md"]


def files() -> dict[str, str]:
    pictured = {file.stem for file in pictures.DIRECTORY.glob("*.png")}  # a drill that is new has no picture
    known = drills()
    inapplicable = [name for name in sources(SERVICES) if name not in known]  # other pages link to them
    results = {name: result for name, result in published.read().items() if name in known}
    page = render("drills", drills=known.values(), inapplicable=inapplicable, pictured=pictured, results=results)
    return {PATTERNS[0]: page, PATTERNS[1]: render("isolation", rows=table.rows().values())}

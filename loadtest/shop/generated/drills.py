"""Generates the guide to drills, their catalogue, and the page on fault isolation."""

from quicksand.base.services import SERVICES
from quicksand.drill import pictures
from quicksand.drill.declared import drills
from quicksand.drill.files import sources
from shop.generated.markdown import render
from shop.isolation import table

GUIDE, CATALOGUE, ISOLATION = "docs/how-to/drills.md", "docs/reference/drills.md", "docs/concepts/fault-isolation.md"
PATTERNS = [GUIDE, CATALOGUE, ISOLATION, "docs/drills.md"]  # the last is a released path, which a merge can bring back


def files() -> dict[str, str]:
    pictured = {file.stem for file in pictures.DIRECTORY.glob("*.png")}  # a drill that is new has no picture
    known = drills()
    inapplicable = [name for name in sources(SERVICES) if name not in known]  # other pages link to them
    return {
        GUIDE: render("drills", drills=known.values()),
        CATALOGUE: render("catalogue", drills=known.values(), inapplicable=inapplicable, pictured=pictured),
        ISOLATION: render("isolation", rows=table.rows().values()),
    }

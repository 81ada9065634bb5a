"""Generates the guide to drills, their catalogue, and the page on fault isolation."""

from quicksand.base.services import SERVICES
from quicksand.drill import pictures
from quicksand.drill.declared import drills
from quicksand.drill.files import sources
from shop.generated.markdown import render
from shop.isolation import table

GUIDE, CATALOGUE, ISOLATION = "docs/how-to/drills.md", "docs/reference/drills.md", "docs/concepts/fault-isolation.md"
PATTERNS = [GUIDE, CATALOGUE, ISOLATION]


def files() -> dict[str, str]:
    pictured = {file.stem for file in pictures.DIRECTORY.glob("*.png")}  # a new drill has no picture yet
    known = drills()
    inapplicable = [name for name in sources(SERVICES) if name not in known]  # still listed, because pages link to them
    return {
        GUIDE: render("drills", drills=known.values()),
        CATALOGUE: render("catalogue", drills=known.values(), inapplicable=inapplicable, pictured=pictured),
        ISOLATION: render("isolation", rows=table.rows().values()),
    }

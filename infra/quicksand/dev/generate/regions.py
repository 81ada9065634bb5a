"""Fills the generated regions of hand-written files: the lines between `generated: NAME` and `end of generated`."""

from collections.abc import Mapping

from quicksand.base import text
from quicksand.base.checkout import CHECKOUT
from quicksand.dev.generate.conflicts import REGION


def own_settings(name: str) -> str:
    """Return the text of the project's `config/NAME`, if any: lines to append to a server's configuration file."""
    file = CHECKOUT / "config" / name
    return "".join(f"{line}\n" for line in text.read(file).splitlines()) if file.exists() else ""


def fill(template: str, regions: Mapping[str, str]) -> str:
    """Replace the content of each region. Raises `ValueError` unless the template has exactly these regions."""
    names = [found["name"] for found in REGION.finditer(template)]
    if sorted(names) != sorted(regions):
        raise ValueError(f"the file has the generated parts {names}, and should have {list(regions)}")
    return REGION.sub(lambda found: found["begin"] + regions[found["name"]] + found["end"], template)

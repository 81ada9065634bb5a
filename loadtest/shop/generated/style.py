"""Copies the edge's stylesheet for the simulators' pages, because the simulators' images contain only services/."""

from quicksand.base.checkout import CHECKOUT

SOURCE = "infra/edge/pages/style.css"
PATTERNS = ["services/simulator/simulator/style.css"]


def files() -> dict[str, str]:
    return {PATTERNS[0]: f"/* Generated from {SOURCE} by `quicksand generate`. */\n{(CHECKOUT / SOURCE).read_text()}"}

"""Coverage in the stack's services, which inherit nothing from the tests' environment."""

import os

from quicksand.base.services import SERVICES
from quicksand.stack.stack import Settings


def measured(settings: Settings) -> Settings:
    """These settings, plus the variables of coverage.py if the tests are measured."""
    variables = {name: value for name, value in os.environ.items() if name.startswith("COVERAGE_")}
    return {**settings, **{name: {**variables, **settings.get(name, {})} for name in SERVICES}}

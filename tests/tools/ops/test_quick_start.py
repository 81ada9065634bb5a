"""The commands that an operator repeats do not wait for the libraries of the services."""

import pytest

from outside.checkout import python
from quicksand.base.checkout import CHECKOUT


@pytest.mark.parametrize("module", ["quicksand.ops.doctor.__main__", "quicksand.ops.lifecycle"])
def test_a_command_does_not_import_sqlalchemy(module):
    assert python(CHECKOUT, "-c", f"import sys, {module}; print('sqlalchemy' in sys.modules)") == "False\n"

"""Programs that the service's tests start find the same packages as the tests."""

import os
import sys

os.environ["PYTHONPATH"] = os.pathsep.join(sys.path)

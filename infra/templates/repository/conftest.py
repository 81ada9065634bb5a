"""Passes the tests' import path on to the subprocesses that they start."""

import os
import sys

os.environ["PYTHONPATH"] = os.pathsep.join(sys.path)

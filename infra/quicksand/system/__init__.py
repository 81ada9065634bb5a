"""Runs all of a project's services in one process, on a temporary Postgres. See docs/reference/explore.md.

Routes, handlers, effects, timers and periodic jobs run their production code, one transaction at a time. The broker,
the network and the clock are simulated.
"""

from quicksand.system.errors import ResponseError, ViolationError
from quicksand.system.system import System

__all__ = ["ResponseError", "System", "ViolationError"]

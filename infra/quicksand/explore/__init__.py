"""Runs all services in one process, and searches orderings of events and faults for a violated invariant.

See docs/reference/explore.md.
"""

from quicksand.explore.actions import action
from quicksand.explore.clients import Act, Resend
from quicksand.explore.testing import explore, replay
from quicksand.system.steps import Call, Deliver, Fire, GiveUp, LateRequest, LateResponse, Redeliver, Retry, Run, Wait

__all__ = [
    "Act",
    "Call",
    "Deliver",
    "Fire",
    "GiveUp",
    "LateRequest",
    "LateResponse",
    "Redeliver",
    "Resend",
    "Retry",
    "Run",
    "Wait",
    "action",
    "explore",
    "replay",
]

"""Personal data: mark a column once, and erase a user's data in all services with one request.

docs/how-to/personal-data.md has the steps, and says which data an erasure leaves.
"""

from chassis.personal.api import erasure_router
from chassis.personal.coordinator import ErasureCoordinator
from chassis.personal.events import ErasureRequested, erasure_report
from chassis.personal.marks import ERASED, personal
from chassis.personal.participant import ErasureParticipant, KeepsPersonalData

__all__ = [
    "ERASED",
    "ErasureCoordinator",
    "ErasureParticipant",
    "ErasureRequested",
    "KeepsPersonalData",
    "erasure_report",
    "erasure_router",
    "personal",
]

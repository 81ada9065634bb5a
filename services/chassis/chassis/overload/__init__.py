"""Overload protection: rate limiting and load shedding. Accepted work takes priority over new requests.

See docs/concepts/load-shedding.md.
"""

from chassis.overload.part import LoadShedding, RateLimit, RateSettings, SheddingSettings
from chassis.overload.standing_queue import StandingQueue

__all__ = ["LoadShedding", "RateLimit", "RateSettings", "SheddingSettings", "StandingQueue"]

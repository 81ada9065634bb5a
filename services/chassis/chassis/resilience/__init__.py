"""Protection for calls to dependencies: timeout, retry budget, circuit breaker and bulkhead.

A `Guard` combines them for one dependency. See docs/concepts/resilience.md.
"""

from chassis.resilience.breaker import Breaker, State
from chassis.resilience.bulkhead import Bulkhead
from chassis.resilience.guard import Guard
from chassis.resilience.policy import BreakerPolicy, FullError, OpenError, Policy, RefusedError

__all__ = ["Breaker", "BreakerPolicy", "Bulkhead", "FullError", "Guard", "OpenError", "Policy", "RefusedError", "State"]

"""Effects: durable jobs that call external systems.

A transaction stores an `Effect` with `request()`. After the commit, the effect's `Performer` makes the call, which is
retried until there is an outcome. Pass `Effects` to the service to run the performers. See docs/concepts/effects.md.

`requests` writes an effect's row. `runner` gets the effect from the commit, or from `polling`, with a lease on it
(`leases`). `calls` runs the performer's call, and `results` commits the outcome.
"""

from chassis.effects.effect import Attempt, Effect
from chassis.effects.part import Effects
from chassis.effects.performer import (
    EffectSettings,
    Performer,
    RateLimitedError,
    RetryableError,
    Unanswered,
    effect_guard,
)
from chassis.effects.requests import request

__all__ = [
    "Attempt",
    "Effect",
    "EffectSettings",
    "Effects",
    "Performer",
    "RateLimitedError",
    "RetryableError",
    "Unanswered",
    "effect_guard",
    "request",
]

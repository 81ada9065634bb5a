"""Effects: calls to external systems.

A transaction requests them; they are performed after its commit, with retries.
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

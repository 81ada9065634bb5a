"""Pacing to a rate limit, in simulated time."""

import math
import random
import time
from collections import Counter
from email.utils import formatdate

import pytest

from chassis.effects import RateLimitedError
from chassis.effects.throttle import FORGET_SECONDS, MAX_PAUSE_SECONDS, Throttle

SECONDS = 120


class Clock:
    now = 1000.0

    def __call__(self):
        return self.now


def token_bucket(limit, clock):
    tokens, at = limit, clock.now

    def accepts():
        nonlocal tokens, at
        tokens, at = min(limit, tokens + limit * (clock.now - at)), clock.now
        accepted = tokens >= 1
        tokens -= accepted
        return accepted

    return accepts


def fixed_window(limit, clock):
    calls = Counter()

    def accepts():
        calls[int(clock.now)] += 1
        return calls[int(clock.now)] <= limit

    return accepts


def saturate(throttles, clock, accepts, retry_after=None, seconds=SECONDS):
    """Call as often as the throttles permit. Returns the accepted and the rejected calls per second."""
    results, end = Counter(), clock.now + seconds
    while clock.now < end:
        for throttle in throttles:
            clock.now += 0.103 / len(throttles)
            for began in [throttle.take() for _ in range(throttle.room(32))]:
                results[accepted := accepts()] += 1
                if accepted:
                    throttle.succeeded(began)
                else:
                    throttle.discount(began)
                    throttle.slow_down(began, retry_after)
    return results[True] / seconds, results[False] / seconds


@pytest.mark.parametrize("limit", [0.5, 3, 100])
def test_a_configured_rate_is_used_and_not_exceeded(limit):
    clock = Clock()
    accepted, _ = saturate([Throttle(limit, clock)], clock, lambda: True)
    assert accepted == pytest.approx(limit, rel=0.04)


@pytest.mark.parametrize("retry_after", [None, 1])
@pytest.mark.parametrize("instances", [1, 3])
@pytest.mark.parametrize("limiter", [token_bucket, fixed_window])
@pytest.mark.parametrize("limit", [8, 25, 100])
def test_an_unknown_limit_is_found(limit, limiter, instances, retry_after):
    clock = Clock()
    throttles = [Throttle(0, clock) for _ in range(instances)]
    accepted, rejected = saturate(throttles, clock, limiter(limit, clock), retry_after)
    assert accepted >= 0.8 * limit
    assert rejected <= 0.1 * limit + instances  # each needs a few to notice the limit


@pytest.mark.parametrize("retry_after", [None, 3])
def test_the_rate_is_back_after_a_time_in_which_all_calls_were_rejected(retry_after):
    throttles = [Throttle(100, clock := Clock())]
    saturate(throttles, clock, lambda: True, seconds=10)
    assert saturate(throttles, clock, lambda: False, retry_after, seconds=12)[1] < 15
    assert saturate(throttles, clock, lambda: True, seconds=10)[0] > 75


def test_sporadic_rejections_do_not_lower_the_rate():
    clock, chance = Clock(), random.Random(1)  # noqa: S311  not a secret
    assert saturate([Throttle(100, clock)], clock, lambda: chance.random() > 0.01)[0] > 95


@pytest.mark.parametrize(("asked", "paused"), [(3, 3), (3600, MAX_PAUSE_SECONDS)])
def test_no_call_begins_before_retry_after_and_a_rejection_is_forgotten(asked, paused):
    throttle = Throttle(0, clock := Clock())
    throttle.slow_down(throttle.take(), asked)
    clock.now += paused - 0.01
    assert throttle.room(9) == 0
    clock.now += 1.02
    assert throttle.room(9) == 1
    clock.now += FORGET_SECONDS
    assert (throttle.rate, throttle.room(9999)) == (math.inf, 9999)


@pytest.mark.parametrize(
    ("header", "seconds"),
    [("7", 7), ("inf", 86400), *((value, None) for value in (None, "", "0", "-1", "nan", "soon", formatdate(0)))],
)
def test_retry_after_is_read(header, seconds):
    assert RateLimitedError.from_header("429", header).pause_seconds == seconds


def test_retry_after_may_be_a_date():
    header = formatdate(time.time() + 7200, usegmt=True)
    assert RateLimitedError.from_header("429", header).pause_seconds == pytest.approx(7200, rel=0.1)

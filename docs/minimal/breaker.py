"""Circuit breaker: while a dependency keeps failing, calls fail at once and do not reach it."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass


class CircuitOpenError(Exception):
    """The call was not made."""


@dataclass
class CircuitBreaker:
    """Opens after `threshold` failures in a row. It then allows one probe every `open_seconds`, until one succeeds."""

    threshold: int = 5
    open_seconds: float = 5
    ignored: tuple[type[Exception], ...] = ()  # errors that show that the dependency is up
    failures: int = 0
    probe_at: float = 0

    @contextmanager
    def guard(self) -> Iterator[None]:
        if self.failures >= self.threshold:
            if time.monotonic() < self.probe_at:
                raise CircuitOpenError
            self.probe_at = time.monotonic() + self.open_seconds  # this call is the probe
        try:
            yield
        except self.ignored:
            self.failures = 0
            raise
        except Exception:
            self.failures += 1
            self.probe_at = time.monotonic() + self.open_seconds
            raise
        self.failures = 0

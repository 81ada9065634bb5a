"""Metrics of the process: its health checks, its event loop's lag, and the host's resource pressure."""

import asyncio
from functools import partial

from prometheus_client import Gauge, Histogram

from chassis.runtime.pressure import waiting_share

LAG_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5)

LOOP_LAG = Histogram(
    "event_loop_lag_seconds", "Delay of the event loop's timers, measured twice a second.", buckets=LAG_BUCKETS
)
CHECK_PASSING = Gauge(
    "health_check_passing",
    "1 while a check of /readyz passes. Without a needed one the instance is unready, without another one degraded.",
    ("check", "needed"),
)
STARTUP_WAITING = Gauge(
    "startup_waiting",
    "1 while the instance cannot start, by what it waits for: database, schema, broker or topology.",
    ("dependency",),
)
PRESSURE = Gauge(
    "machine_pressure_ratio",
    "Pressure stall information: share of the last ten seconds in which a process on the host waited for cpu, io or"
    " memory. NaN if the kernel does not report it.",
    ("resource",),
)
for _resource in ("cpu", "io", "memory"):
    PRESSURE.labels(_resource).set_function(partial(waiting_share, _resource))

INTERVAL_SECONDS = 0.5


async def measure_lag() -> None:
    """Sleep repeatedly, and record how late each wake-up is. Runs until cancelled."""
    clock = asyncio.get_running_loop().time
    while True:
        due = clock() + INTERVAL_SECONDS
        await asyncio.sleep(INTERVAL_SECONDS)
        LOOP_LAG.observe(max(0.0, clock() - due))

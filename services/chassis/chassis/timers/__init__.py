"""Durable timers: a transaction schedules a timer for a row, and a handler runs when the timer is due.

Declare a `Timer`, start it with `schedule()`, and handle it with `Timers.on`. See docs/how-to/timers.md.
"""

from chassis.timers.part import Timers
from chassis.timers.scheduling import Timer, cancel, schedule

__all__ = ["Timer", "Timers", "cancel", "schedule"]

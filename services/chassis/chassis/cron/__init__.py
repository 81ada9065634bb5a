"""Scheduled jobs: a function runs once for each due time of a cron expression, across instances and restarts.

See docs/how-to/scheduled-jobs.md.
"""

from chassis.cron.part import Cron

__all__ = ["Cron"]

"""Scheduled jobs: a function runs once for each due time of a cron expression, across instances and restarts."""

from chassis.cron.part import Cron

__all__ = ["Cron"]

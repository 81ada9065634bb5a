"""Warns of scheduled jobs that will run again after a restore, because the record of their last run is lost."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

from chassis.cron_times import Schedule
from quicksand.base.checkout import located
from quicksand.base.services import HOSTED
from quicksand.ops.backup.times import format_time
from quicksand.stack import Stack, StackError

HAS_TIMERS = "SELECT to_regclass('timers') IS NOT NULL"
SCHEDULES = """
    SELECT coalesce(json_object_agg(substr(kind, 6), payload ->> 'schedule' ORDER BY kind), '{}')
    FROM timers WHERE kind LIKE 'cron:%'
"""
RUN_TIME = timedelta(hours=1)  # a job due within this time before the restore point may have been unfinished
ADVICE = located(
    "external systems do a job's work twice if it creates new ids: see derived_id in docs/how-to/backups.md"
)


def warnings(stack: Stack, moment: datetime | None) -> list[str]:
    """Return a warning for each job that was due since `moment`, the restore point. Reads the live databases."""
    now, lines, unreadable = datetime.now(UTC), list[str](), []
    for name, service in HOSTED.items():
        try:
            if stack.sql(HAS_TIMERS, service.database) == "t":
                lines += repeated_jobs(name, json.loads(stack.sql(SCHEDULES, service.database)), moment or now, now)
        except (StackError, ValueError):  # only warn: a restore must work even if the live data is unreadable
            unreadable.append(name)
    if unreadable:
        lines.append(f"the jobs of {', '.join(unreadable)} cannot be read: any that was due since then will run again")
    return [f"warning: {line}" for line in [*lines, ADVICE]] if lines else []


def repeated_jobs(service: str, schedules: dict[str, str], moment: datetime, now: datetime) -> Iterator[str]:
    """Yield a message for each job that will run again. `schedules` has each job's cron expression and time zone."""
    for job, stored in schedules.items():
        schedule = Schedule(*stored.rsplit(" ", 1))
        if (first := schedule.after(moment - RUN_TIME)) <= now:
            due = schedule.latest(first, now)
            condition = "" if due > moment else ", unless that run had ended by then"
            yield f"the job {job} of {service} will run again for {format_time(due)}{condition}"

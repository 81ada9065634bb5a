"""The due times of a cron expression. `cronsim` follows Debian's cron, also when daylight saving time changes."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from cronsim import CronSim, CronSimError

NICKNAMES = {  # defined by crontab(5); `cronsim` lacks them
    "@hourly": "0 * * * *",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
}


class Schedule:
    """A cron expression in a time zone. Raises `ValueError` if either is invalid.

    All results are in UTC, because Python ignores a daylight saving change when it compares two times of one zone.
    """

    def __init__(self, expression: str, timezone: str) -> None:
        self._expression = NICKNAMES.get(expression.strip()) or " ".join(expression.split())
        try:
            self.zone = ZoneInfo(timezone)
        except ZoneInfoNotFoundError, ValueError, OSError:
            raise ValueError(f"'{timezone}' is not a time zone: use an IANA name, such as Europe/Berlin") from None
        try:
            self.after(datetime.now(UTC))
        except (CronSimError, StopIteration) as error:
            raise ValueError(
                f"'{expression}' is not a cron schedule ({str(error).lower() or 'it is never due'}):"
                " write minute, hour, day of month, month and day of week, such as '0 3 * * *'"
            ) from None

    def __str__(self) -> str:
        return f"{self._expression} {self.zone.key}"

    def after(self, time: datetime) -> datetime:
        """Return the first due time after `time`."""
        times = (each.astimezone(UTC) for each in CronSim(self._expression, time.astimezone(self.zone)))
        return next(each for each in times if each > time)  # when clocks go back, `CronSim` may yield a past time first

    def latest(self, due: datetime, now: datetime) -> datetime:
        """Return the last due time from `due` up to `now`."""
        # The backward search can miss a time just after a clock change, so it only finds a start for the loop below.
        near = next(CronSim(self._expression, now.astimezone(self.zone), reverse=True), due).astimezone(UTC)
        if due < near <= now:
            due = near
        while (following := self.after(due)) <= now:
            due = following
        return due

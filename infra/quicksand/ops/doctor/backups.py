"""Detects failing backups from the metrics of the primary's node."""

import time

from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor.symptoms import Symptom

# Backup metrics (`MEASURED`) are expected only if `EXPECTED` has a series: Postgres without Patroni takes no backups.
EXPECTED, MEASURED = 'up{job=~"backups|patroni"}', "backup_age_seconds"
FULL = "max(backup_disk_full) > 0"
FAILURES = {
    "max(backup_failed) > 0": "the last backup failed",
    "max(backup_log_waiting_seconds) > 120": "WAL has not been archived for {:.0f} s",
    # Wait for the alert, because a stack that was down for days gets a new backup soon after starting.
    'max(backup_age_seconds) / 3600 > 26 and on () ALERTS{alertname="BackupBehind",alertstate="firing"}': (
        "there has been no backup for {:.0f} hours"
    ),
}


def examine(prometheus: Prometheus) -> list[Symptom]:
    """Return one symptom if backups fail, or else an empty list. Raises `StackError`."""
    now = time.time()
    what = ", and ".join(
        text.format(series.values[0]) for query, text in FAILURES.items() for series in prometheus.at(query, now)
    )
    if prometheus.at(FULL, now):
        return [Symptom("backups", what or "no backup can be taken", "BackupBehind", "the repository's disk is full")]
    return [Symptom("backups", f"{what} (quicksand backup prints the error)", "BackupBehind")] if what else []

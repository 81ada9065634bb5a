"""Detects failing backups from the metrics of the primary's node."""

import time

from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor.symptoms import Symptom

EXPECTED, MEASURED = 'up{job=~"backups|patroni"}', "backup_age_seconds"  # a pair without Patroni takes no backups
FULL = "max(backup_disk_full) > 0"
FAILURES = {
    "max(backup_failed) > 0": "the last backup failed",
    "max(backup_log_waiting_seconds) > 120": "WAL has not been archived for {:.0f} s",
    # Only once the alert fires: a stack that was down for days takes a backup soon after its start.
    'max(backup_age_seconds) / 3600 > 26 and on () ALERTS{alertname="BackupBehind",alertstate="firing"}': (
        "there has been no backup for {:.0f} hours"
    ),
}


def examine(prometheus: Prometheus) -> list[Symptom]:
    """Return one symptom if backups fail, or else none. Raises `StackError`."""
    now = time.time()
    what = ", and ".join(
        text.format(series.values[0]) for query, text in FAILURES.items() for series in prometheus.at(query, now)
    )
    if prometheus.at(FULL, now):
        return [Symptom("backups", what or "no backup can be taken", "BackupBehind", "the repository's disk is full")]
    return [Symptom("backups", f"{what} (quicksand backup prints the error)", "BackupBehind")] if what else []

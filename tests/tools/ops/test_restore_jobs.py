"""`restore --in-place` names the jobs that will run again. tests/projects/templates restores a real stack."""

from datetime import UTC, datetime

import pytest

from quicksand.base.errors import StackError
from quicksand.ops.backup import jobs

SCHEDULES = {"invoice": "0 3 1 * * Europe/Berlin"}
AGAIN = "the job invoice of club will run again for 2026-03-01 02:00:00 UTC"


@pytest.mark.parametrize(
    ("moment", "expected"),
    [
        ("2026-01-15 00:00Z", [AGAIN]),
        ("2026-03-01 01:59Z", [AGAIN]),
        ("2026-03-01 02:01Z", [f"{AGAIN}, unless that run had ended by then"]),
        ("2026-03-02 00:00Z", []),
    ],
)
def test_a_job_is_named_if_it_was_due_since_the_moment_or_shortly_before(moment, expected):
    now = datetime(2026, 3, 10, tzinfo=UTC)
    assert [*jobs.repeated_jobs("club", SCHEDULES, datetime.fromisoformat(moment), now)] == expected


def test_a_database_that_is_down_gives_a_warning_and_does_not_prevent_the_restore():
    class Down:
        def sql(self, *_):
            raise StackError("no primary")

    assert "cannot be read: any that was due since then will run again" in jobs.warnings(Down(), None)[0]

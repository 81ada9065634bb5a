"""Makes the scheduled jobs wait that were due in the time that a restore loses. `chassis.cron.job` reads the mark."""

from collections.abc import Iterator

from quicksand.base.services import HOSTED

# For psql, in the recovered cluster. Each row that it returns is printed for the operator.
MARK = r"""
SELECT count(*) = 1 AS found FROM pg_database WHERE datname = '{database}' \gset
\if :found
    \connect {database}
    SELECT to_regclass('timers') IS NOT NULL AS found \gset
    \if :found
        UPDATE timers SET payload = payload || jsonb_build_object('restored_at', now())
        WHERE kind ^@ 'cron:' AND CAST(payload ->> 'due' AS timestamptz) <= now()
        RETURNING format('the job %1$s of {service} may have run in the lost time. Unless it is repeatable, it waits'
            ' for: quicksand run-job {service} %1$s --lost skip, or --lost run', substr(kind, 6));
    \endif
    \connect postgres
\endif
"""


def scripts() -> Iterator[str]:
    return (MARK.format(service=name, database=service.database) for name, service in HOSTED.items())

"""The retry state of a parked event.

Up to version 1.1 it is encoded in the beginning of `reason`. The trigger fills the columns for such instances, and
`Outcome.reason` keeps the beginnings that they read. A later contraction drops the trigger and `parked_subject`.
"""

STATEMENTS = (
    """
    ALTER TABLE parked
        ADD COLUMN state text CHECK (state IN ('retrying', 'waiting', 'dead')),
        ADD COLUMN failure_kind text NOT NULL DEFAULT '',  -- such as: thing.noted.v1 KeyError
        ADD COLUMN retries integer NOT NULL DEFAULT 0,
        ADD COLUMN failing_since timestamptz,
        ADD COLUMN retry_at timestamptz  -- NULL unless a retry is scheduled
    """,
    """
    CREATE FUNCTION chassis_state_from_reason() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        IF NEW.state IS NOT NULL AND NEW.retries IS DISTINCT FROM OLD.retries THEN
            RETURN NEW;  -- the writer knows the columns
        END IF;
        IF NEW.reason ~ '^(retrying: |failed like others)' THEN
            NEW.state := 'retrying';
            NEW.failure_kind := NEW.type || left(split_part(NEW.reason, ':', 2), 255);
            NEW.failing_since := CASE WHEN NEW.state = OLD.state THEN OLD.failing_since
                                      WHEN OLD.state IS NULL THEN NEW.parked_at ELSE now() END;
            NEW.retry_at := now();
        ELSE
            NEW.state := CASE WHEN starts_with(NEW.reason, 'waits behind') THEN 'waiting' ELSE 'dead' END;
            NEW.retry_at := NULL;
        END IF;
        RETURN NEW;
    END $$
    """,
    """
    CREATE TRIGGER state_from_reason BEFORE INSERT OR UPDATE OF reason ON parked
    FOR EACH ROW EXECUTE FUNCTION chassis_state_from_reason()
    """,
    "UPDATE parked SET reason = reason",
    "CREATE INDEX IF NOT EXISTS parked_in_sequence ON parked (subject, position)",
    "CREATE INDEX IF NOT EXISTS parked_due ON parked (failure_kind, retry_at) WHERE retry_at IS NOT NULL",
    """
    CREATE INDEX IF NOT EXISTS parked_least_retried ON parked (failure_kind, retries, position DESC)
    WHERE retry_at IS NOT NULL
    """,
)

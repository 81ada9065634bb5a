"""A dead letter ends when its effect is superseded, and so does the quarantine of a subject that has no other.

It is a trigger, so that it also holds for older instances. `Retries` finds the events that have waited behind it.
"""

STATEMENTS = (
    # The quarantine is locked in a statement of its own, so that the next one sees an event that was parked meanwhile.
    """
    CREATE FUNCTION chassis_end_dead_letter() RETURNS trigger LANGUAGE plpgsql
        SET search_path = public, pg_temp AS $$
    BEGIN
        DELETE FROM parked WHERE id = NEW.id AND source = 'effect';
        IF FOUND THEN
            PERFORM FROM quarantine WHERE subject = NEW.subject FOR UPDATE;
            DELETE FROM quarantine
            WHERE subject = NEW.subject AND NOT EXISTS (SELECT FROM parked WHERE subject = NEW.subject);
        END IF;
        RETURN NULL;
    END $$
    """,
    """
    CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON effects
    FOR EACH ROW WHEN (NEW.outcome = 'superseded') EXECUTE FUNCTION chassis_end_dead_letter()
    """,
    "UPDATE effects SET outcome = outcome WHERE id = ANY(ARRAY(SELECT id FROM parked)) AND outcome = 'superseded'",
)

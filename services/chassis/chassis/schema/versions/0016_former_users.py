"""Lets an erasure find a row that has passed to another user, or to none (`chassis.personal.deletions`)."""

STATEMENTS = (
    # The condition reads the rows as JSON, because a trigger that names a column keeps migrations from changing it.
    """
    CREATE OR REPLACE FUNCTION chassis_track_deletions(target regclass, link text) RETURNS void LANGUAGE plpgsql
        SECURITY DEFINER SET search_path = public, pg_temp SET lock_timeout = '1s' AS $$
    DECLARE
        literal text := quote_literal(link);
        missing record;
    BEGIN
        FOR missing IN SELECT * FROM (VALUES
            ('chassis_deleted_' || link, 'DELETE', NULL),
            ('chassis_deleted_old_' || link, 'UPDATE',
             'to_jsonb(OLD) -> ' || literal || ' <> to_jsonb(NEW) -> ' || literal)) AS wanted (own, event, condition)
            WHERE EXISTS (
                SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
            AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = CAST(own AS name))
        LOOP
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(missing.own) || ' AFTER ' || missing.event || ' ON '
                || target || ' FOR EACH ROW' || coalesce(' WHEN (' || missing.condition || ')', '')
                || ' EXECUTE FUNCTION chassis_record_deletion(' || literal || ')';
        END LOOP;
    END $$
    """,
)

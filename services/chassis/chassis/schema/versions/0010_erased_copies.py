"""Lets an erasure reach the copies of deleted rows (`chassis.personal.deletions`), and wait for caches."""

STATEMENTS = (
    "ALTER TABLE chassis_erasures ADD COLUMN erased_at timestamptz",
    "CREATE TABLE chassis_deleted (link text, subject uuid, PRIMARY KEY (link, subject))",
    # Reads the row as JSON, so that a migration may rename or drop the column.
    """
    CREATE FUNCTION chassis_record_deletion() RETURNS trigger LANGUAGE plpgsql
        SECURITY DEFINER SET search_path = public, pg_temp AS $$
    BEGIN
        INSERT INTO chassis_deleted SELECT link, OLD.id FROM jsonb_extract_path_text(to_jsonb(OLD), TG_ARGV[0]) AS link
        WHERE link IS NOT NULL ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$
    """,
    # A service's role may not create triggers. Views, and tables of other owners, are skipped.
    """
    CREATE FUNCTION chassis_track_deletions(target regclass, link text) RETURNS void LANGUAGE plpgsql
        SECURITY DEFINER SET search_path = public, pg_temp SET lock_timeout = '1s' AS $$
    DECLARE
        own name := 'chassis_deleted_' || link;
    BEGIN
        IF EXISTS (SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
           AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = own) THEN
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(own) || ' AFTER DELETE ON ' || target
                || ' FOR EACH ROW EXECUTE FUNCTION chassis_record_deletion(' || quote_literal(link) || ')';
        END IF;
    END $$
    """,
    "REVOKE ALL ON FUNCTION chassis_record_deletion(), chassis_track_deletions(regclass, text) FROM PUBLIC",
)

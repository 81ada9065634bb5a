"""Lets a sidecar notice that it runs on a restored dump (`chassis.sidecar.restores`).

`chassis_origin` stores its own OID. A restore creates the table anew, with another OID; replication and `pg_upgrade`
keep it. While the two differ, triggers reject every event, whichever version of the sidecar runs. Their error is a
systemic one, so that consumers pause, and park nothing.
"""

SIDECARS_ONLY = True

STATEMENTS = (
    # A new table, because restoring into a new server assigns the same OIDs each time.
    """
    CREATE FUNCTION chassis_set_origin(resumed_at timestamptz) RETURNS void LANGUAGE plpgsql
        SECURITY DEFINER SET search_path = public, pg_temp SET client_min_messages = warning AS $$
    BEGIN
        DROP TABLE IF EXISTS chassis_origin;
        CREATE TABLE chassis_origin (table_oid oid PRIMARY KEY, resumed_at timestamptz);
        INSERT INTO chassis_origin VALUES (to_regclass('chassis_origin'), resumed_at);
    END $$
    """,
    # Subscribers have seen the sequence numbers of the lost events.
    """
    CREATE FUNCTION chassis_resume() RETURNS void LANGUAGE plpgsql
        SECURITY DEFINER SET search_path = public, pg_temp AS $$
    BEGIN
        UPDATE chassis_subjects SET version = version + 100000;
        PERFORM chassis_set_origin(clock_timestamp());
    END $$
    """,
    """
    CREATE FUNCTION chassis_reject_if_restored() RETURNS trigger LANGUAGE plpgsql
        SET search_path = public, pg_temp AS $$
    BEGIN
        IF EXISTS (SELECT FROM chassis_origin WHERE table_oid <> tableoid) THEN
            RAISE insufficient_privilege USING MESSAGE = 'this is a restored dump: see the runbook SidecarRestored';
        END IF;
        RETURN NULL;
    END $$
    """,
    "REVOKE ALL ON FUNCTION chassis_set_origin(timestamptz), chassis_resume() FROM PUBLIC",
    "SELECT chassis_set_origin(NULL)",
    "CREATE TRIGGER chassis_restored BEFORE INSERT OR UPDATE ON inbox EXECUTE FUNCTION chassis_reject_if_restored()",
    "CREATE TRIGGER chassis_restored BEFORE INSERT ON outbox EXECUTE FUNCTION chassis_reject_if_restored()",
)

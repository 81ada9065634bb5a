"""A sidecar's first schema: the chassis' tables in a dedicated schema, and the function that the application calls.

The application calls `emit_event`, which writes to `chassis_intake`, and not to the outbox, whose daily partitions and
migrations need exclusive locks. The application's transactions lock only `chassis_intake` and `chassis_event_types`, so
no migration may alter those two tables.

`emit_event` takes no lock on the event's subject (the entity's id), because a lock could deadlock, or fail under
REPEATABLE READ. Instead a deferred trigger numbers the events during the commit. If transaction B has waited for
transaction A, or has seen A's changes, B's events get higher positions, and no snapshot shows B's events without A's.
"""

import importlib

from alembic import op
from sqlalchemy import Connection, text

from chassis.schema.namespace import sidecar_role, sidecar_schema
from chassis.schema.tables import create_in

MAX_PAYLOAD_BYTES = 2**20
MAX_KEY_LENGTH = 1000

# These functions run with the owner's privileges, so a caller must not be able to substitute objects or casts:
# `pg_temp` comes last, and no parameter is polymorphic.
DEFINER = "LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp"
FUNCTIONS = "emit_event(text, text, jsonb), emit_event(text, bigint, jsonb), emit_event(text, uuid, jsonb)"
STATEMENTS = (
    "CREATE TABLE chassis_event_types (type text PRIMARY KEY)",
    """
    CREATE TABLE chassis_intake (
        position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        type text NOT NULL,
        subject uuid NOT NULL,
        key text NOT NULL,
        data text NOT NULL,
        committed_at timestamptz
    ) WITH (vacuum_truncate = false)  -- truncation would lock the application out
    """,
    """
    CREATE TABLE chassis_subjects (
        id uuid PRIMARY KEY,
        partition smallint NOT NULL,
        version integer NOT NULL,
        entity text NOT NULL,
        key text NOT NULL
    )
    """,
    # A UUIDv8 from SHA-256 (RFC 9562, appendix B.2). Postgres has no SHA-1 for a UUIDv5 without an extension.
    """
    CREATE FUNCTION subject_of(entity text, key text) RETURNS uuid LANGUAGE sql STABLE
    RETURN CAST(overlay(overlay(
        left(encode(sha256(convert_to('{schema}/' || entity || '/' || key, 'UTF8')), 'hex'), 32)
        PLACING '8' FROM 13) PLACING '8' FROM 17) AS uuid)
    """,
    f"""
    CREATE FUNCTION emit_event(type text, key text, data jsonb) RETURNS uuid {DEFINER} AS $$
    DECLARE
        subject uuid := {{schema}}.subject_of(split_part(type, '.', 1), key);
        payload text := data;
        problem text := CASE
            WHEN NOT EXISTS (SELECT FROM {{schema}}.chassis_event_types AS known WHERE known.type = emit_event.type)
                THEN 'is not declared: add it to CONTRACT.publishes of {{service}}, and deploy that sidecar first'
            WHEN coalesce(length(key), 0) NOT BETWEEN 1 AND {MAX_KEY_LENGTH}
                THEN 'needs a key of 1 to {MAX_KEY_LENGTH} characters: pass the primary key of a saved row'
            WHEN jsonb_typeof(data) IS DISTINCT FROM 'object'
                THEN 'needs a JSON object as its data: build one with jsonb_build_object'
            WHEN octet_length(payload) > {MAX_PAYLOAD_BYTES}
                THEN 'has more than {MAX_PAYLOAD_BYTES} bytes of data: emit a reference to the content'
        END;
    BEGIN
        IF problem IS NOT NULL THEN
            RAISE invalid_parameter_value USING MESSAGE = concat_ws(' ', 'the event', quote_nullable(type), problem);
        END IF;
        INSERT INTO {{schema}}.chassis_intake (type, subject, key, data) VALUES (type, subject, key, payload);
        RETURN subject;
    END $$
    """,  # noqa: S608  constants of this module
    *(
        f"""
        CREATE FUNCTION emit_event(type text, key {kind}, data jsonb) RETURNS uuid LANGUAGE sql
        RETURN emit_event(type, CAST(key AS text), data)
        """
        for kind in ("bigint", "uuid")
    ),
    # The row is addressed by `ctid`, because under SERIALIZABLE, a scan of the table or its index would conflict with
    # every other emitter.
    f"""
    CREATE FUNCTION chassis_position_at_commit() RETURNS trigger {DEFINER}
        SET enable_seqscan = off SET enable_tidscan = on AS $$
    BEGIN
        UPDATE {{schema}}.chassis_intake SET position = DEFAULT, committed_at = clock_timestamp() WHERE ctid = NEW.ctid;
        RETURN NULL;
    END $$
    """,  # noqa: S608  a constant of this module
    """
    CREATE CONSTRAINT TRIGGER position_at_commit AFTER INSERT ON chassis_intake DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION chassis_position_at_commit()
    """,
    "ALTER TABLE chassis_intake ENABLE ALWAYS TRIGGER position_at_commit",
    f"REVOKE ALL ON FUNCTION {FUNCTIONS}, chassis_position_at_commit() FROM PUBLIC",
    f'GRANT EXECUTE ON FUNCTION {FUNCTIONS}, subject_of(text, text) TO "{{emitter}}"',
)
DECLARE_TYPES = text("INSERT INTO chassis_event_types SELECT unnest(CAST(:types AS text[])) ON CONFLICT DO NOTHING")


def create_sidecar_tables(service: str) -> None:
    """Create the chassis' tables and the SQL function `emit_event` in the schema of the sidecar named `service`.

    Call it once, in the sidecar's first migration, instead of `create_chassis_tables`.
    """
    schema = sidecar_schema(service)
    owner = "" if op.get_context().as_sql else op.get_bind().execute(text("SELECT current_user")).scalar_one()
    emitter = sidecar_role(service, owner, "emitter")
    create_in(schema)
    for statement in STATEMENTS:
        op.execute(statement.format(schema=schema, service=service, emitter=emitter))


def declare_types(connection: Connection, service: str) -> None:
    """Let `emit_event` accept the contract's types. Old types stay, so that the application can be rolled back."""
    contract = importlib.import_module(f"{service}.events").CONTRACT
    connection.execute(DECLARE_TYPES, {"types": [event.type for event in contract.publishes]})

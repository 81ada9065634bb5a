--
-- PostgreSQL database dump
--

\restrict quicksand

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: depot_sidecar; Type: SCHEMA; Schema: -; Owner: depot_owner
--

CREATE SCHEMA depot_sidecar;


ALTER SCHEMA depot_sidecar OWNER TO depot_owner;

--
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_end_dead_letter() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $$
    BEGIN
        DELETE FROM parked WHERE id = NEW.id AND source = 'effect';
        IF FOUND THEN
            PERFORM FROM quarantine WHERE subject = NEW.subject FOR UPDATE;
            DELETE FROM quarantine
            WHERE subject = NEW.subject AND NOT EXISTS (SELECT FROM parked WHERE subject = NEW.subject);
        END IF;
        RETURN NULL;
    END $$;


ALTER FUNCTION depot_sidecar.chassis_end_dead_letter() OWNER TO depot_owner;

--
-- Name: chassis_position_at_commit(); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_position_at_commit() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_tidscan TO 'on'
    AS $$
    BEGIN
        UPDATE depot_sidecar.chassis_intake SET position = DEFAULT, committed_at = clock_timestamp() WHERE ctid = NEW.ctid;
        RETURN NULL;
    END $$;


ALTER FUNCTION depot_sidecar.chassis_position_at_commit() OWNER TO depot_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_record_deletion() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $$
    BEGIN
        INSERT INTO chassis_deleted SELECT link, OLD.id FROM jsonb_extract_path_text(to_jsonb(OLD), TG_ARGV[0]) AS link
        WHERE link IS NOT NULL ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;


ALTER FUNCTION depot_sidecar.chassis_record_deletion() OWNER TO depot_owner;

--
-- Name: chassis_reject_if_restored(); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_reject_if_restored() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $$
    BEGIN
        IF EXISTS (SELECT FROM chassis_origin WHERE table_oid <> tableoid) THEN
            RAISE insufficient_privilege USING MESSAGE = 'this is a restored dump: see the runbook SidecarRestored';
        END IF;
        RETURN NULL;
    END $$;


ALTER FUNCTION depot_sidecar.chassis_reject_if_restored() OWNER TO depot_owner;

--
-- Name: chassis_resume(); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_resume() RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $$
    BEGIN
        UPDATE chassis_subjects SET version = version + 100000;
        PERFORM chassis_set_origin(clock_timestamp());
    END $$;


ALTER FUNCTION depot_sidecar.chassis_resume() OWNER TO depot_owner;

--
-- Name: chassis_set_origin(timestamp with time zone); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_set_origin(resumed_at timestamp with time zone) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    SET client_min_messages TO 'warning'
    AS $$
    BEGIN
        DROP TABLE IF EXISTS chassis_origin;
        CREATE TABLE chassis_origin (table_oid oid PRIMARY KEY, resumed_at timestamptz);
        INSERT INTO chassis_origin VALUES (to_regclass('chassis_origin'), resumed_at);
    END $$;


ALTER FUNCTION depot_sidecar.chassis_set_origin(resumed_at timestamp with time zone) OWNER TO depot_owner;

--
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.chassis_track_deletions(target regclass, link text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    SET lock_timeout TO '1s'
    AS $$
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
    END $$;


ALTER FUNCTION depot_sidecar.chassis_track_deletions(target regclass, link text) OWNER TO depot_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION depot_sidecar.day_floor(day date) OWNER TO depot_owner;

--
-- Name: drop_day(text, date); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.drop_day(parent text, day date) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $_$
    DECLARE
        name text := parent || to_char(day, '_YYYYMMDD');
        is_needed text := format(CASE parent
            WHEN 'outbox' THEN 'SELECT EXISTS (SELECT FROM %1$I WHERE published_at IS NULL)
                OR EXISTS (SELECT FROM %1$I WHERE published_at > now() - make_interval(days => 7))'
            WHEN 'inbox' THEN 'SELECT EXISTS (SELECT FROM parked JOIN %1$I USING (id))
                OR EXISTS (SELECT FROM %1$I WHERE handled_at > now() - make_interval(days => 30))'
        END, name);
        needed boolean;
    BEGIN
        PERFORM pg_advisory_xact_lock(hashtext('days'));
        PERFORM set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '100ms', true);
        EXECUTE is_needed INTO needed;
        IF parent = 'inbox' AND NOT needed THEN
            EXECUTE format('LOCK TABLE %I IN SHARE MODE', name);
            EXECUTE is_needed INTO needed;
        END IF;
        IF needed THEN
            RETURN false;
        END IF;
        EXECUTE format('LOCK TABLE ONLY %I IN ACCESS EXCLUSIVE MODE', parent);
        IF parent = 'outbox' THEN
            EXECUTE format('SELECT EXISTS (SELECT FROM %I WHERE published_at IS NULL)', name) INTO needed;
        END IF;
        IF NOT needed THEN
            EXECUTE format('DROP TABLE %I', name);
        END IF;
        RETURN NOT needed;
    EXCEPTION WHEN undefined_table THEN
        RETURN false;  -- another instance was first
    END $_$;


ALTER FUNCTION depot_sidecar.drop_day(parent text, day date) OWNER TO depot_owner;

--
-- Name: emit_event(text, text, jsonb); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.emit_event(type text, key text, data jsonb) RETURNS uuid
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    DECLARE
        subject uuid := depot_sidecar.subject_of(split_part(type, '.', 1), key);
        payload text := data;
        problem text := CASE
            WHEN NOT EXISTS (SELECT FROM depot_sidecar.chassis_event_types AS known WHERE known.type = emit_event.type)
                THEN 'is not declared: add it to CONTRACT.publishes of depot, and deploy that sidecar first'
            WHEN coalesce(length(key), 0) NOT BETWEEN 1 AND 1000
                THEN 'needs a key of 1 to 1000 characters: pass the primary key of a saved row'
            WHEN jsonb_typeof(data) IS DISTINCT FROM 'object'
                THEN 'needs a JSON object as its data: build one with jsonb_build_object'
            WHEN octet_length(payload) > 1048576
                THEN 'has more than 1048576 bytes of data: emit a reference to the content'
        END;
    BEGIN
        IF problem IS NOT NULL THEN
            RAISE invalid_parameter_value USING MESSAGE = concat_ws(' ', 'the event', quote_nullable(type), problem);
        END IF;
        INSERT INTO depot_sidecar.chassis_intake (type, subject, key, data) VALUES (type, subject, key, payload);
        RETURN subject;
    END $$;


ALTER FUNCTION depot_sidecar.emit_event(type text, key text, data jsonb) OWNER TO depot_owner;

--
-- Name: emit_event(text, bigint, jsonb); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.emit_event(type text, key bigint, data jsonb) RETURNS uuid
    LANGUAGE sql
    RETURN depot_sidecar.emit_event(type, (key)::text, data);


ALTER FUNCTION depot_sidecar.emit_event(type text, key bigint, data jsonb) OWNER TO depot_owner;

--
-- Name: emit_event(text, uuid, jsonb); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.emit_event(type text, key uuid, data jsonb) RETURNS uuid
    LANGUAGE sql
    RETURN depot_sidecar.emit_event(type, (key)::text, data);


ALTER FUNCTION depot_sidecar.emit_event(type text, key uuid, data jsonb) OWNER TO depot_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.make_day(parent text, day date) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'depot_sidecar', 'pg_temp'
    AS $$
DECLARE
    name text := parent || to_char(day, '_YYYYMMDD');
BEGIN
    
    PERFORM pg_advisory_xact_lock(hashtext('days'));
    PERFORM set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '100ms', true);

    IF to_regclass(name) IS NOT NULL THEN
        RETURN false;
    END IF;
    EXECUTE format('CREATE TABLE %I PARTITION OF %I FOR VALUES FROM (%L) TO (%L)',
        name, parent, day_floor(day), day_floor(day + 1));
    RETURN true;
EXCEPTION
    WHEN duplicate_table THEN
        RETURN false;  -- another instance was first
    WHEN check_violation THEN
        RETURN false;  -- rows of that day are in the default partition: nothing ran when it should have been made
END $$;


ALTER FUNCTION depot_sidecar.make_day(parent text, day date) OWNER TO depot_owner;

--
-- Name: subject_of(text, text); Type: FUNCTION; Schema: depot_sidecar; Owner: depot_owner
--

CREATE FUNCTION depot_sidecar.subject_of(entity text, key text) RETURNS uuid
    LANGUAGE sql STABLE
    RETURN (OVERLAY(OVERLAY("left"(encode(sha256(convert_to(((('depot_sidecar/'::text || entity) || '/'::text) || key), 'UTF8'::name)), 'hex'::text), 32) PLACING '8'::text FROM 13) PLACING '8'::text FROM 17))::uuid;


ALTER FUNCTION depot_sidecar.subject_of(entity text, key text) OWNER TO depot_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alembic_version; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE depot_sidecar.alembic_version OWNER TO depot_owner;

--
-- Name: applied_migrations; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.applied_migrations (
    "position" integer NOT NULL,
    revision text NOT NULL,
    compatible_from text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    file text,
    checksum text,
    fingerprint text
);


ALTER TABLE depot_sidecar.applied_migrations OWNER TO depot_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.applied_migrations ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.applied_migrations_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_carried; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE depot_sidecar.chassis_carried OWNER TO depot_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.chassis_carried ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.chassis_carried_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_carried_tables; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE depot_sidecar.chassis_carried_tables OWNER TO depot_owner;

--
-- Name: chassis_contracts; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_contracts (
    digest text NOT NULL,
    snapshot text NOT NULL,
    deployed_at timestamp with time zone NOT NULL
);


ALTER TABLE depot_sidecar.chassis_contracts OWNER TO depot_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE depot_sidecar.chassis_deleted OWNER TO depot_owner;

--
-- Name: chassis_erasures; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_erasures (
    id uuid NOT NULL,
    partition integer NOT NULL,
    version integer NOT NULL,
    user_id text NOT NULL,
    round integer NOT NULL,
    requested_by text,
    requested_at timestamp with time zone,
    completed_at timestamp with time zone,
    due_at timestamp with time zone,
    last_subject uuid,
    batch jsonb NOT NULL,
    reports jsonb NOT NULL,
    waiting_for jsonb NOT NULL,
    erased_at timestamp with time zone
);


ALTER TABLE depot_sidecar.chassis_erasures OWNER TO depot_owner;

--
-- Name: chassis_event_types; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_event_types (
    type text NOT NULL
);


ALTER TABLE depot_sidecar.chassis_event_types OWNER TO depot_owner;

--
-- Name: chassis_intake; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_intake (
    "position" bigint NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    key text NOT NULL,
    data text NOT NULL,
    committed_at timestamp with time zone
)
WITH (vacuum_truncate='false');


ALTER TABLE depot_sidecar.chassis_intake OWNER TO depot_owner;

--
-- Name: chassis_intake_position_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.chassis_intake ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.chassis_intake_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_migrations; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE depot_sidecar.chassis_migrations OWNER TO depot_owner;

--
-- Name: chassis_new_fields; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_new_fields (
    field text NOT NULL
);


ALTER TABLE depot_sidecar.chassis_new_fields OWNER TO depot_owner;

--
-- Name: chassis_origin; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_origin (
    table_oid oid NOT NULL,
    resumed_at timestamp with time zone
);


ALTER TABLE depot_sidecar.chassis_origin OWNER TO depot_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE depot_sidecar.chassis_recovery OWNER TO depot_owner;

--
-- Name: chassis_subjects; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_subjects (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    entity text NOT NULL,
    key text NOT NULL
);


ALTER TABLE depot_sidecar.chassis_subjects OWNER TO depot_owner;

--
-- Name: chassis_subscriptions; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE depot_sidecar.chassis_subscriptions OWNER TO depot_owner;

--
-- Name: effects; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.effects (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    kind text NOT NULL,
    subject uuid NOT NULL,
    aggregate_id uuid NOT NULL,
    payload jsonb NOT NULL,
    partition smallint NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,
    attempt integer DEFAULT 0 NOT NULL,
    untried integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    leased_until timestamp with time zone,
    give_up_at timestamp with time zone,
    done_at timestamp with time zone,
    open boolean GENERATED ALWAYS AS ((done_at IS NULL)) STORED,
    outcome text,
    tenant text,
    background boolean DEFAULT false NOT NULL
);


ALTER TABLE depot_sidecar.effects OWNER TO depot_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.effects ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.effects_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: heartbeat; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE depot_sidecar.heartbeat OWNER TO depot_owner;

--
-- Name: idempotency; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.idempotency (
    caller text NOT NULL,
    route text NOT NULL,
    key text NOT NULL,
    command_id uuid NOT NULL,
    request_hash bytea NOT NULL,
    status integer,
    headers jsonb,
    body bytea,
    seen integer DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE depot_sidecar.idempotency OWNER TO depot_owner;

--
-- Name: inbox; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.inbox (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
)
PARTITION BY RANGE (id);


ALTER TABLE depot_sidecar.inbox OWNER TO depot_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.inbox_default (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE depot_sidecar.inbox_default OWNER TO depot_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.inbox ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.inbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: invalidations; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE depot_sidecar.invalidations OWNER TO depot_owner;

--
-- Name: members; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE depot_sidecar.members OWNER TO depot_owner;

--
-- Name: outbox; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.outbox (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    shard smallint NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    data jsonb NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
)
PARTITION BY RANGE (id);


ALTER TABLE depot_sidecar.outbox OWNER TO depot_owner;

--
-- Name: outbox_20270108; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.outbox_20270108 (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    shard smallint NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    data jsonb NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
);


ALTER TABLE depot_sidecar.outbox_20270108 OWNER TO depot_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE depot_sidecar.outbox_blocked OWNER TO depot_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.outbox_default (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    shard smallint NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    data jsonb NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
);


ALTER TABLE depot_sidecar.outbox_default OWNER TO depot_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.outbox ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: parked; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.parked (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid,
    body bytea NOT NULL,
    reason text NOT NULL,
    parked_at timestamp with time zone DEFAULT now() NOT NULL,
    state text DEFAULT 'dead'::text,
    failure_kind text DEFAULT ''::text NOT NULL,
    retries integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    retry_at timestamp with time zone,
    CONSTRAINT parked_state_check CHECK ((state = ANY (ARRAY['retrying'::text, 'waiting'::text, 'dead'::text])))
);


ALTER TABLE depot_sidecar.parked OWNER TO depot_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE depot_sidecar.parked ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME depot_sidecar.parked_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: partitions; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE depot_sidecar.partitions OWNER TO depot_owner;

--
-- Name: quarantine; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE depot_sidecar.quarantine OWNER TO depot_owner;

--
-- Name: suspects; Type: TABLE; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TABLE depot_sidecar.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE depot_sidecar.suspects OWNER TO depot_owner;

--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.inbox ATTACH PARTITION depot_sidecar.inbox_default DEFAULT;


--
-- Name: outbox_20270108; Type: TABLE ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox ATTACH PARTITION depot_sidecar.outbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox ATTACH PARTITION depot_sidecar.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.alembic_version (version_num) FROM stdin;
0001
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
1	0001	0001	2027-01-08 20:04:33.201634+00	0001_first.py	a135cc05d1b244006c05875e2f878797f48de1739d5b035a97a244212d3ed30c	46d2d38cb4f2f8041e22e43d350c405685fdf4082310a6904ea80bcb7f31819a
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_carried_tables (name) FROM stdin;
\.


--
-- Data for Name: chassis_contracts; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_contracts (digest, snapshot, deployed_at) FROM stdin;
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
\.


--
-- Data for Name: chassis_event_types; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_event_types (type) FROM stdin;
item.counted.v1
\.


--
-- Data for Name: chassis_intake; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_intake ("position", type, subject, key, data, committed_at) FROM stdin;
10	item.counted.v1	6f9b7000-d332-8240-85d5-560d3a8d13bb	1	{"number": 3}	2027-01-08 20:04:33.420928+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-08 20:04:33.201634+00
0002_retry_state	\N	2027-01-08 20:04:33.201634+00
0003_effect_scheduling	\N	2027-01-08 20:04:33.201634+00
0004_relay_recovery	\N	2027-01-08 20:04:33.201634+00
0005_migration_files	\N	2027-01-08 20:04:33.201634+00
0006_erasures	\N	2027-01-08 20:04:33.201634+00
0007_sidecar_origin	\N	2027-01-08 20:04:33.201634+00
0008_superseded_dead_letters	\N	2027-01-08 20:04:33.201634+00
0009_migration_fingerprints	\N	2027-01-08 20:04:33.201634+00
0010_erased_copies	\N	2027-01-08 20:04:33.201634+00
0011_carried_rows	\N	2027-01-08 20:04:33.201634+00
0012_subscriptions	\N	2027-01-08 20:04:33.201634+00
0013_late_events	\N	2027-01-08 20:04:33.201634+00
0014_one_state	0004_relay_recovery	2027-01-08 20:04:33.201634+00
0015_contracts	\N	2027-01-08 20:04:33.201634+00
0016_former_users	\N	2027-01-08 20:04:33.201634+00
\.


--
-- Data for Name: chassis_new_fields; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_new_fields (field) FROM stdin;
\.


--
-- Data for Name: chassis_origin; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_origin (table_oid, resumed_at) FROM stdin;
16804	\N
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_recovery (id, lost_at, cursor) FROM stdin;
\.


--
-- Data for Name: chassis_subjects; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_subjects (id, partition, version, entity, key) FROM stdin;
54e629aa-262e-8d77-8143-3c9799cdc094	0	2	item	2
6f9b7000-d332-8240-85d5-560d3a8d13bb	3	2	item	1
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.chassis_subscriptions (type, since) FROM stdin;
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-08 20:04:33.201634+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: members; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.members (name, available, since, expires_at) FROM stdin;
\.


--
-- Data for Name: outbox_20270108; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.outbox_20270108 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2f6e7-25d4-7339-b1ea-32e45f67ca12	2	0	item.counted.v1	54e629aa-262e-8d77-8143-3c9799cdc094	1	{"number": "invalid", "$invalid": "number: Input should be a valid integer, unable to parse string as an integer"}	01a2f6e7-25d4-7339-b1ea-32e45f67ca12	\N	\N	2027-01-08 20:04:33.376102+00	\N	f
01a2f6e7-25d5-7087-8fa4-1485e8e407d8	3	0	item.counted.v1	54e629aa-262e-8d77-8143-3c9799cdc094	2	{"extra": {}, "number": 5}	01a2f6e7-25d5-7087-8fa4-1485e8e407d8	\N	\N	2027-01-08 20:04:33.376102+00	\N	f
01a2f6e7-25d4-7162-86a1-b28461270f14	1	3	item.counted.v1	6f9b7000-d332-8240-85d5-560d3a8d13bb	1	{"extra": {}, "number": 1}	01a2f6e7-25d4-7162-86a1-b28461270f14	\N	\N	2027-01-08 20:04:33.376102+00	2027-01-08 20:04:33.376102+00	f
01a2f6e7-2609-70bc-9150-e3e16879f6c8	4	3	item.counted.v1	6f9b7000-d332-8240-85d5-560d3a8d13bb	2	{"extra": {}, "number": 2}	01a2f6e7-2609-70bc-9150-e3e16879f6c8	\N	\N	2027-01-08 20:04:33.417863+00	\N	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
54e629aa-262e-8d77-8143-3c9799cdc094	1	2027-01-08 20:04:33.92001+00	item.counted.v1 breaks its contract: number: Input should be a valid integer, unable to parse string as an integer
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.partitions (number, active, holder, generation) FROM stdin;
0	t	\N	0
1	t	\N	0
2	t	\N	0
3	t	\N	0
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.quarantine (subject) FROM stdin;
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: depot_sidecar; Owner: depot_owner
--

COPY depot_sidecar.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.applied_migrations_position_seq', 1, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.chassis_carried_position_seq', 1, false);


--
-- Name: chassis_intake_position_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.chassis_intake_position_seq', 10, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.inbox_position_seq', 1, false);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.outbox_seq_seq', 4, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: depot_sidecar; Owner: depot_owner
--

SELECT pg_catalog.setval('depot_sidecar.parked_position_seq', 1, false);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


--
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_contracts chassis_contracts_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_contracts
    ADD CONSTRAINT chassis_contracts_pkey PRIMARY KEY (digest);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


--
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_event_types chassis_event_types_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_event_types
    ADD CONSTRAINT chassis_event_types_pkey PRIMARY KEY (type);


--
-- Name: chassis_intake chassis_intake_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_intake
    ADD CONSTRAINT chassis_intake_pkey PRIMARY KEY ("position");


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_new_fields chassis_new_fields_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_new_fields
    ADD CONSTRAINT chassis_new_fields_pkey PRIMARY KEY (field);


--
-- Name: chassis_origin chassis_origin_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_origin
    ADD CONSTRAINT chassis_origin_pkey PRIMARY KEY (table_oid);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


--
-- Name: chassis_subjects chassis_subjects_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_subjects
    ADD CONSTRAINT chassis_subjects_pkey PRIMARY KEY (id);


--
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20270108 outbox_20270108_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox_20270108
    ADD CONSTRAINT outbox_20270108_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: depot_sidecar; Owner: depot_owner
--

ALTER TABLE ONLY depot_sidecar.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: chassis_erasures_due; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX chassis_erasures_due ON depot_sidecar.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


--
-- Name: effects_open; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX effects_open ON depot_sidecar.effects USING btree (kind, seq) WHERE open;


--
-- Name: effects_subject; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX effects_subject ON depot_sidecar.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX idempotency_age ON depot_sidecar.idempotency USING btree (created_at);


--
-- Name: inbox_default_age; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX inbox_default_age ON depot_sidecar.inbox_default USING btree (handled_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX inbox_subject ON ONLY depot_sidecar.inbox USING btree (subject);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX inbox_default_subject_idx ON depot_sidecar.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX invalidations_age ON depot_sidecar.invalidations USING btree (created_at);


--
-- Name: outbox_late; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_late ON ONLY depot_sidecar.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_20270108_created_at_idx ON depot_sidecar.outbox_20270108 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_unpublished ON ONLY depot_sidecar.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_20270108_shard_seq_idx ON depot_sidecar.outbox_20270108 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_subject ON ONLY depot_sidecar.outbox USING btree (subject);


--
-- Name: outbox_20270108_subject_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_20270108_subject_idx ON depot_sidecar.outbox_20270108 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_default_created_at_idx ON depot_sidecar.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON depot_sidecar.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX outbox_default_subject_idx ON depot_sidecar.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX parked_due ON depot_sidecar.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX parked_in_sequence ON depot_sidecar.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX parked_least_retried ON depot_sidecar.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: depot_sidecar; Owner: depot_owner
--

CREATE INDEX parked_subject ON depot_sidecar.parked USING btree (subject);


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.inbox_pkey ATTACH PARTITION depot_sidecar.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.inbox_subject ATTACH PARTITION depot_sidecar.inbox_default_subject_idx;


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_late ATTACH PARTITION depot_sidecar.outbox_20270108_created_at_idx;


--
-- Name: outbox_20270108_pkey; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_pkey ATTACH PARTITION depot_sidecar.outbox_20270108_pkey;


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_unpublished ATTACH PARTITION depot_sidecar.outbox_20270108_shard_seq_idx;


--
-- Name: outbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_subject ATTACH PARTITION depot_sidecar.outbox_20270108_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_late ATTACH PARTITION depot_sidecar.outbox_default_created_at_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_pkey ATTACH PARTITION depot_sidecar.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_unpublished ATTACH PARTITION depot_sidecar.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: depot_sidecar; Owner: depot_owner
--

ALTER INDEX depot_sidecar.outbox_subject ATTACH PARTITION depot_sidecar.outbox_default_subject_idx;


--
-- Name: inbox chassis_restored; Type: TRIGGER; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TRIGGER chassis_restored BEFORE INSERT OR UPDATE ON depot_sidecar.inbox FOR EACH STATEMENT EXECUTE FUNCTION depot_sidecar.chassis_reject_if_restored();


--
-- Name: outbox chassis_restored; Type: TRIGGER; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TRIGGER chassis_restored BEFORE INSERT ON depot_sidecar.outbox FOR EACH STATEMENT EXECUTE FUNCTION depot_sidecar.chassis_reject_if_restored();


--
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: depot_sidecar; Owner: depot_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON depot_sidecar.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION depot_sidecar.chassis_end_dead_letter();


--
-- Name: chassis_intake position_at_commit; Type: TRIGGER; Schema: depot_sidecar; Owner: depot_owner
--

CREATE CONSTRAINT TRIGGER position_at_commit AFTER INSERT ON depot_sidecar.chassis_intake DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION depot_sidecar.chassis_position_at_commit();

ALTER TABLE depot_sidecar.chassis_intake ENABLE ALWAYS TRIGGER position_at_commit;


--
-- Name: SCHEMA depot_sidecar; Type: ACL; Schema: -; Owner: depot_owner
--

GRANT USAGE ON SCHEMA depot_sidecar TO depot_app;
GRANT USAGE ON SCHEMA depot_sidecar TO depot_emitter;
GRANT USAGE ON SCHEMA depot_sidecar TO depot_verifier;
GRANT USAGE ON SCHEMA depot_sidecar TO web;


--
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_end_dead_letter() TO depot_app;


--
-- Name: FUNCTION chassis_position_at_commit(); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_position_at_commit() FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_position_at_commit() TO depot_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_record_deletion() TO depot_app;


--
-- Name: FUNCTION chassis_reject_if_restored(); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_reject_if_restored() FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_reject_if_restored() TO depot_app;


--
-- Name: FUNCTION chassis_resume(); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_resume() FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_resume() TO depot_app;


--
-- Name: FUNCTION chassis_set_origin(resumed_at timestamp with time zone); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_set_origin(resumed_at timestamp with time zone) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_set_origin(resumed_at timestamp with time zone) TO depot_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.chassis_track_deletions(target regclass, link text) TO depot_app;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.day_floor(day date) TO depot_app;


--
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.drop_day(parent text, day date) TO depot_app;


--
-- Name: FUNCTION emit_event(type text, key text, data jsonb); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.emit_event(type text, key text, data jsonb) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key text, data jsonb) TO depot_app;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key text, data jsonb) TO depot_emitter;


--
-- Name: FUNCTION emit_event(type text, key bigint, data jsonb); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.emit_event(type text, key bigint, data jsonb) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key bigint, data jsonb) TO depot_app;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key bigint, data jsonb) TO depot_emitter;


--
-- Name: FUNCTION emit_event(type text, key uuid, data jsonb); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.emit_event(type text, key uuid, data jsonb) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key uuid, data jsonb) TO depot_app;
GRANT ALL ON FUNCTION depot_sidecar.emit_event(type text, key uuid, data jsonb) TO depot_emitter;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.make_day(parent text, day date) TO depot_app;


--
-- Name: FUNCTION subject_of(entity text, key text); Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

REVOKE ALL ON FUNCTION depot_sidecar.subject_of(entity text, key text) FROM PUBLIC;
GRANT ALL ON FUNCTION depot_sidecar.subject_of(entity text, key text) TO depot_app;
GRANT ALL ON FUNCTION depot_sidecar.subject_of(entity text, key text) TO depot_emitter;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.alembic_version TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.alembic_version TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.alembic_version TO depot_verifier;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.applied_migrations TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.applied_migrations TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.applied_migrations TO depot_verifier;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.applied_migrations_position_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.applied_migrations_position_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.applied_migrations_position_seq TO depot_verifier;


--
-- Name: TABLE chassis_carried; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_carried TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_carried TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_carried TO depot_verifier;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.chassis_carried_position_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.chassis_carried_position_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.chassis_carried_position_seq TO depot_verifier;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_carried_tables TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_carried_tables TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_carried_tables TO depot_verifier;


--
-- Name: TABLE chassis_contracts; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_contracts TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_contracts TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_contracts TO depot_verifier;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_deleted TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_deleted TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_deleted TO depot_verifier;


--
-- Name: TABLE chassis_erasures; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_erasures TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_erasures TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_erasures TO depot_verifier;


--
-- Name: TABLE chassis_event_types; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_event_types TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_event_types TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_event_types TO depot_verifier;


--
-- Name: TABLE chassis_intake; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_intake TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_intake TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_intake TO depot_verifier;


--
-- Name: SEQUENCE chassis_intake_position_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.chassis_intake_position_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.chassis_intake_position_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.chassis_intake_position_seq TO depot_verifier;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_migrations TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_migrations TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_migrations TO depot_verifier;


--
-- Name: TABLE chassis_new_fields; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_new_fields TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_new_fields TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_new_fields TO depot_verifier;


--
-- Name: TABLE chassis_origin; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_origin TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_origin TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_origin TO depot_verifier;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_recovery TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_recovery TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_recovery TO depot_verifier;


--
-- Name: TABLE chassis_subjects; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_subjects TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_subjects TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_subjects TO depot_verifier;


--
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.chassis_subscriptions TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.chassis_subscriptions TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.chassis_subscriptions TO depot_verifier;


--
-- Name: TABLE effects; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.effects TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.effects TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.effects TO depot_verifier;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.effects_seq_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.effects_seq_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.effects_seq_seq TO depot_verifier;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.heartbeat TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.heartbeat TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.heartbeat TO depot_verifier;


--
-- Name: TABLE idempotency; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.idempotency TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.idempotency TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.idempotency TO depot_verifier;


--
-- Name: TABLE inbox; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.inbox TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.inbox TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.inbox TO depot_verifier;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.inbox_default TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.inbox_default TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.inbox_default TO depot_verifier;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.inbox_position_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.inbox_position_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.inbox_position_seq TO depot_verifier;


--
-- Name: TABLE invalidations; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.invalidations TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.invalidations TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.invalidations TO depot_verifier;


--
-- Name: TABLE members; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.members TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.members TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.members TO depot_verifier;


--
-- Name: TABLE outbox; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.outbox TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.outbox TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.outbox TO depot_verifier;


--
-- Name: TABLE outbox_20270108; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.outbox_20270108 TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.outbox_20270108 TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.outbox_20270108 TO depot_verifier;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.outbox_blocked TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.outbox_blocked TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.outbox_blocked TO depot_verifier;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.outbox_default TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.outbox_default TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.outbox_default TO depot_verifier;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.outbox_seq_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.outbox_seq_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.outbox_seq_seq TO depot_verifier;


--
-- Name: TABLE parked; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.parked TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.parked TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.parked TO depot_verifier;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON SEQUENCE depot_sidecar.parked_position_seq TO web;
GRANT USAGE ON SEQUENCE depot_sidecar.parked_position_seq TO depot_app;
GRANT SELECT ON SEQUENCE depot_sidecar.parked_position_seq TO depot_verifier;


--
-- Name: TABLE partitions; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.partitions TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.partitions TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.partitions TO depot_verifier;


--
-- Name: TABLE quarantine; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.quarantine TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.quarantine TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.quarantine TO depot_verifier;


--
-- Name: TABLE suspects; Type: ACL; Schema: depot_sidecar; Owner: depot_owner
--

GRANT SELECT ON TABLE depot_sidecar.suspects TO web;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE depot_sidecar.suspects TO depot_app;
GRANT SELECT ON TABLE depot_sidecar.suspects TO depot_verifier;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: depot_sidecar; Owner: depot_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT SELECT ON SEQUENCES  TO web;
ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT USAGE ON SEQUENCES  TO depot_app;
ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT SELECT ON SEQUENCES  TO depot_verifier;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: depot_sidecar; Owner: depot_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT ALL ON FUNCTIONS  TO depot_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: depot_sidecar; Owner: depot_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT SELECT ON TABLES  TO web;
ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO depot_app;
ALTER DEFAULT PRIVILEGES FOR ROLE depot_owner IN SCHEMA depot_sidecar GRANT SELECT ON TABLES  TO depot_verifier;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


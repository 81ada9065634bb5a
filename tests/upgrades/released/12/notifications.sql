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
-- Name: public; Type: SCHEMA; Schema: -; Owner: notification_owner
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO notification_owner;

--
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_end_dead_letter() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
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


ALTER FUNCTION public.chassis_end_dead_letter() OWNER TO notification_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_record_deletion() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
    BEGIN
        INSERT INTO chassis_deleted SELECT link, OLD.id FROM jsonb_extract_path_text(to_jsonb(OLD), TG_ARGV[0]) AS link
        WHERE link IS NOT NULL ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;


ALTER FUNCTION public.chassis_record_deletion() OWNER TO notification_owner;

--
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_track_deletions(target regclass, link text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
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


ALTER FUNCTION public.chassis_track_deletions(target regclass, link text) OWNER TO notification_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION public.day_floor(day date) OWNER TO notification_owner;

--
-- Name: drop_day(text, date); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.drop_day(parent text, day date) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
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


ALTER FUNCTION public.drop_day(parent text, day date) OWNER TO notification_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.make_day(parent text, day date) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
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


ALTER FUNCTION public.make_day(parent text, day date) OWNER TO notification_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: address_corrections; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.address_corrections (
    id uuid NOT NULL,
    notification_id uuid NOT NULL,
    order_id uuid NOT NULL,
    rejected_recipient text NOT NULL,
    corrected_recipient text NOT NULL,
    corrected_by text NOT NULL,
    corrected_at timestamp with time zone NOT NULL
);


ALTER TABLE public.address_corrections OWNER TO notification_owner;

--
-- Name: alembic_version; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE public.alembic_version OWNER TO notification_owner;

--
-- Name: applied_migrations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.applied_migrations (
    "position" integer NOT NULL,
    revision text NOT NULL,
    compatible_from text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    file text,
    checksum text,
    fingerprint text
);


ALTER TABLE public.applied_migrations OWNER TO notification_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.applied_migrations ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.applied_migrations_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_carried; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE public.chassis_carried OWNER TO notification_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.chassis_carried ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.chassis_carried_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_carried_tables; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE public.chassis_carried_tables OWNER TO notification_owner;

--
-- Name: chassis_contracts; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_contracts (
    digest text NOT NULL,
    snapshot text NOT NULL,
    deployed_at timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_contracts OWNER TO notification_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE public.chassis_deleted OWNER TO notification_owner;

--
-- Name: chassis_erasures; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_erasures (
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


ALTER TABLE public.chassis_erasures OWNER TO notification_owner;

--
-- Name: chassis_migrations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.chassis_migrations OWNER TO notification_owner;

--
-- Name: chassis_new_fields; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_new_fields (
    field text NOT NULL
);


ALTER TABLE public.chassis_new_fields OWNER TO notification_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE public.chassis_recovery OWNER TO notification_owner;

--
-- Name: chassis_subscriptions; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_subscriptions OWNER TO notification_owner;

--
-- Name: effects; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.effects (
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


ALTER TABLE public.effects OWNER TO notification_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.effects ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.effects_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO notification_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.idempotency (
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


ALTER TABLE public.idempotency OWNER TO notification_owner;

--
-- Name: inbox; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox (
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


ALTER TABLE public.inbox OWNER TO notification_owner;

--
-- Name: inbox_20270108; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox_20270108 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270108 OWNER TO notification_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox_default (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_default OWNER TO notification_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.inbox ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: invalidations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.invalidations OWNER TO notification_owner;

--
-- Name: members; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE public.members OWNER TO notification_owner;

--
-- Name: notifications; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.notifications (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    order_id uuid NOT NULL,
    customer text NOT NULL,
    kind text NOT NULL,
    status text NOT NULL,
    reason text,
    email text NOT NULL,
    key text DEFAULT ''::text NOT NULL,
    variables_digest uuid,
    CONSTRAINT notifications_status CHECK ((status = ANY (ARRAY['waiting'::text, 'sent'::text, 'failed'::text])))
);


ALTER TABLE public.notifications OWNER TO notification_owner;

--
-- Name: outbox; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox (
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


ALTER TABLE public.outbox OWNER TO notification_owner;

--
-- Name: outbox_20270108; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_20270108 (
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


ALTER TABLE public.outbox_20270108 OWNER TO notification_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE public.outbox_blocked OWNER TO notification_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_default (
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


ALTER TABLE public.outbox_default OWNER TO notification_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.outbox ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: parked; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.parked (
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


ALTER TABLE public.parked OWNER TO notification_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.parked ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.parked_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: partitions; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE public.partitions OWNER TO notification_owner;

--
-- Name: quarantine; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE public.quarantine OWNER TO notification_owner;

--
-- Name: suspects; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.suspects OWNER TO notification_owner;

--
-- Name: inbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: address_corrections; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.address_corrections (id, notification_id, order_id, rejected_recipient, corrected_recipient, corrected_by, corrected_at) FROM stdin;
\.


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0005_address_corrections
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
1	0001	0001	2027-01-08 20:04:01.812988+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57	90fb5bdb3c14f8aa7ada2f08e8bdace03343a9a4394828c1d2527836eb256690
2	0002	0001	2027-01-08 20:04:01.812988+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615	5593d036bae0d0649d4b861ef35d2778caf15dceda22f0fb645ceb232c5be7fb
3	0003_keys	0001	2027-01-08 20:04:01.812988+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73	b6de0a610389cc769b4b2db88fad0b6a41057e78050eee3d052c5a17a24eaa9a
4	0004_digest	0001	2027-01-08 20:04:01.812988+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4	3965a384a520453fbffecea470ee4ba371e3f61a4a44ec52c2cf9cefe6d5e175
5	0005_address_corrections	0001	2027-01-08 20:04:01.812988+00	0005_address_corrections.py	5d23bb329b8f4c181c1cb14eb89296b5c5ffff04d44190dbb5b15b8f6bd751c8	68ada4b95ab0dadd65519383eeb9acd4bfc4f0793e78c83ed1823c1b0f24a1aa
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_carried_tables (name) FROM stdin;
\.


--
-- Data for Name: chassis_contracts; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_contracts (digest, snapshot, deployed_at) FROM stdin;
df07678518c489dbf2768c13273884f3b654940b74f614733f71bf5be7e3febe	{\n  "services": [\n    "notification",\n    "order",\n    "payment"\n  ],\n  "payloads": {\n    "notification.sent.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}}, "required": ["key", "kind"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.failed.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.repeat_rejected.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "notification.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.confirmed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.cancelled.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents", "was_paid"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n        "payment": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "erasure.requested.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n        "payment": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email", "reference", "settles_debt"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"},\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.externally_refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "is_new_part": {"type": "boolean"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "is_new_part", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "is_new_part": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_owed.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_settled.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.effect.mail": {\n      "kind": "effect",\n      "writer": "notification",\n      "writes": {"$defs": {"JsonValue": {}}, "properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "decimals": {"type": "integer"}, "email": {"type": "string"}, "mail_from": {"type": "string"}, "order_id": {"format": "uuid", "type": "string"}, "ordering_key": {"type": "string"}, "reason": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reply_to": {"type": "string"}, "template": {"enum": ["order_confirmed", "order_cancelled", "payment_refunded", "part_refunded", "refund_owed", "refund_settled", "order_rejected", "order_refunded", "order_charged_back"], "type": "string"}, "variables": {"additionalProperties": {"$ref": "#/$defs/JsonValue"}, "type": "object"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["amount_cents", "currency", "decimals", "email", "mail_from", "order_id", "ordering_key", "reason", "reply_to", "template", "variables", "was_paid"], "type": "object"},\n      "readers": {\n        "notification": {"$defs": {"JsonValue": {}}, "properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "decimals": {"type": "integer"}, "email": {"type": "string"}, "mail_from": {"type": "string"}, "order_id": {"format": "uuid", "type": "string"}, "ordering_key": {"type": "string"}, "reason": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reply_to": {"type": "string"}, "template": {"enum": ["order_confirmed", "order_cancelled", "payment_refunded", "part_refunded", "refund_owed", "refund_settled", "order_rejected", "order_refunded", "order_charged_back"], "type": "string"}, "variables": {"additionalProperties": {"$ref": "#/$defs/JsonValue"}, "type": "object"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["amount_cents", "currency", "email", "order_id", "template"], "type": "object"}\n      },\n      "earlier": []\n    }\n  },\n  "accepted": [],\n  "known": []\n}\n	2027-01-08 20:04:02.510927+00
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
01a2f6e6-c55b-7557-a321-6919560cd4ce	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]	2027-01-08 20:04:12.910191+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-08 20:04:01.812988+00
0002_retry_state	\N	2027-01-08 20:04:01.812988+00
0003_effect_scheduling	\N	2027-01-08 20:04:01.812988+00
0004_relay_recovery	\N	2027-01-08 20:04:01.812988+00
0005_migration_files	\N	2027-01-08 20:04:01.812988+00
0006_erasures	\N	2027-01-08 20:04:01.812988+00
0007_sidecar_origin	\N	2027-01-08 20:04:01.812988+00
0008_superseded_dead_letters	\N	2027-01-08 20:04:01.812988+00
0009_migration_fingerprints	\N	2027-01-08 20:04:01.812988+00
0010_erased_copies	\N	2027-01-08 20:04:01.812988+00
0011_carried_rows	\N	2027-01-08 20:04:01.812988+00
0012_subscriptions	\N	2027-01-08 20:04:01.812988+00
0013_late_events	\N	2027-01-08 20:04:01.812988+00
0014_one_state	0004_relay_recovery	2027-01-08 20:04:01.812988+00
0015_contracts	\N	2027-01-08 20:04:01.812988+00
0016_former_users	\N	2027-01-08 20:04:01.812988+00
\.


--
-- Data for Name: chassis_new_fields; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_new_fields (field) FROM stdin;
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_subscriptions (type, since) FROM stdin;
erasure.requested.v1	2027-01-08 20:04:01.812988+00
order.cancelled.v1	2027-01-08 20:04:01.812988+00
order.confirmed.v1	2027-01-08 20:04:01.812988+00
payment.externally_refunded.v1	2027-01-08 20:04:01.812988+00
payment.refund_owed.v1	2027-01-08 20:04:01.812988+00
payment.refund_settled.v1	2027-01-08 20:04:01.812988+00
payment.refunded.v1	2027-01-08 20:04:01.812988+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2f6e6-c2e8-7e53-b620-511ae6fca2da	1	mail	01a2f6e6-c2d6-7079-8344-714cb5d146d4	71bda6bb-79a7-512e-ac81-0c114bac3497	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-c2d6-7079-8344-714cb5d146d4", "reply_to": "", "template": "order_cancelled", "was_paid": false, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "voided@mail.example"}	0	01a2f6e6-c2df-760e-b68d-c6c42e6261b3	01a2f6e6-c2e7-7145-af37-51170fa7d554	\N	1	0	2027-01-08 20:04:08.071059+00	2027-01-08 20:04:08.071059+00	\N	\N	2027-01-08 20:04:08.117914+00	done	voided	f
01a2f6e6-c2a5-7d12-97a9-3845d8f60ddd	2	mail	01a2f6e6-c288-757f-979a-ac6b136a828a	9962de5b-3424-541f-9e51-ab06166c12f3	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-c288-757f-979a-ac6b136a828a", "reply_to": "", "template": "order_confirmed", "was_paid": null, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "paid@mail.example"}	2	01a2f6e6-c27f-735e-8dc0-9142ef119131	01a2f6e6-c2a4-79d7-8884-db824243c1ff	\N	1	0	2027-01-08 20:04:08.126096+00	2027-01-08 20:04:08.126096+00	\N	\N	2027-01-08 20:04:08.204775+00	done	paid	f
01a2f6e6-c2b8-703d-83d9-8173f9bcfdf4	4	mail	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	5ed88ec2-48d4-5dd4-b801-018b96747c32	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-c2b1-75cc-a639-bc36380bc4e2", "reply_to": "", "template": "order_cancelled", "was_paid": false, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "declined@mail.example"}	2	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	01a2f6e6-c2b7-7004-8a1b-054f2c65a7e5	\N	1	0	2027-01-08 20:04:08.135911+00	2027-01-08 20:04:08.135911+00	\N	\N	2027-01-08 20:04:08.204775+00	done	declined	f
01a2f6e6-c2c4-7dc7-b0c5-531409c1eac9	5	mail	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	16495d1b-e393-5c01-8509-b34a16e306c1	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-c2bd-755b-8b1a-17270178e1ae", "reply_to": "", "template": "order_confirmed", "was_paid": null, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refused@mail.example"}	2	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	01a2f6e6-c2c3-7558-858d-f619ce220827	\N	1	0	2027-01-08 20:04:08.135911+00	2027-01-08 20:04:08.135911+00	\N	\N	2027-01-08 20:04:08.204775+00	done	unreachable	f
01a2f6e6-c2d3-7c25-937b-b25ad1986a1a	3	mail	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	c1e435e2-51f5-57dc-8959-2a2b2bf97d96	{}	0	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01	\N	1	0	2027-01-08 20:04:08.135911+00	2027-01-08 20:04:08.135911+00	\N	\N	2027-01-08 20:04:08.204775+00	done	refunded	f
01a2f6e6-c37c-7fa0-aa11-a0606dd24b96	6	mail	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	4f63bb49-c9d0-5d2d-a94d-967bc7a52938	{}	0	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37b-71bc-89a3-9ddae1594655	\N	1	0	2027-01-08 20:04:08.196198+00	2027-01-08 20:04:08.196198+00	\N	\N	2027-01-08 20:04:08.231121+00	done	refunded	f
01a2f6e6-c37e-71fa-a662-8d7199b128e1	7	mail	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	e07bf728-b915-5b7c-8554-98b06aa71796	{}	0	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37d-75da-a697-d71b76442d87	\N	1	0	2027-01-08 20:04:08.224879+00	2027-01-08 20:04:08.224879+00	\N	\N	2027-01-08 20:04:08.247767+00	done	refunded	f
01a2f6e6-de68-7c09-8c5a-503b15911a47	8	mail	01a2f6e6-de62-763a-b175-2380fe223bce	d2fd393f-3a91-5196-aaac-14d89faa392e	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-de62-763a-b175-2380fe223bce", "reply_to": "", "template": "order_confirmed", "was_paid": null, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "awaiting-refund@mail.example"}	2	01a2f6e6-de62-763a-b175-237f920f9a50	01a2f6e6-de67-7460-ba01-31c5ad665775	\N	1	0	2027-01-08 20:04:15.114612+00	2027-01-08 20:04:15.114612+00	\N	\N	2027-01-08 20:04:15.121372+00	done	awaiting-refund	f
01a2f6e6-defe-7ddf-bd4d-7ee937809787	9	mail	01a2f6e6-de54-7232-8dd1-c8b1ab611845	f67fea3b-396d-5b7d-9409-d505b46a2b4b	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-de54-7232-8dd1-c8b1ab611845", "reply_to": "", "template": "order_confirmed", "was_paid": null, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "authenticated@mail.example"}	1	01a2f6e6-defe-742f-94e5-5a4315addfad	01a2f6e6-defd-7aed-90af-9ecdf9ac35ed	\N	1	0	2027-01-08 20:04:15.279307+00	2027-01-08 20:04:15.279307+00	\N	\N	2027-01-08 20:04:15.325367+00	done	authenticated	f
01a2f6e6-df82-7aa7-ab6a-4369a16e12f9	10	mail	01a2f6e6-de62-763a-b175-2380fe223bce	04dea729-126b-504e-8ea2-94ed8ba89c41	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-de62-763a-b175-2380fe223bce", "reply_to": "", "template": "order_cancelled", "was_paid": true, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "awaiting-refund@mail.example"}	2	01a2f6e6-df7f-76ac-b780-32c610a9f4d7	01a2f6e6-df81-774d-a153-139a277a00af	\N	1	0	2027-01-08 20:04:15.36781+00	2027-01-08 20:04:15.36781+00	\N	\N	2027-01-08 20:04:15.528781+00	done	awaiting-refund	f
01a2f6e6-e00f-78b3-9a3c-c1ff52af520a	11	mail	01a2f6e6-e009-7467-9951-33a7ceb8d94b	8683f8d2-417f-5e5f-8cc1-30449321c1e8	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-e009-7467-9951-33a7ceb8d94b", "reply_to": "", "template": "order_confirmed", "was_paid": null, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refunding@mail.example"}	3	01a2f6e6-e008-707b-bd88-19a7eac8e4da	01a2f6e6-e00e-761e-8fc8-7040248e7d69	\N	1	0	2027-01-08 20:04:15.523922+00	2027-01-08 20:04:15.523922+00	\N	\N	2027-01-08 20:04:15.732225+00	done	refunding	f
01a2f6e6-e160-758e-bbfb-92811ead70da	12	mail	01a2f6e6-e14c-7448-96bf-2db9987f96dc	7196c27b-c955-5235-9a4b-51ab4e40faa7	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-e14c-7448-96bf-2db9987f96dc", "reply_to": "", "template": "order_cancelled", "was_paid": false, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "voiding@mail.example"}	0	01a2f6e6-e15d-76e1-809a-0cf6d8a07aaa	01a2f6e6-e15f-7205-a7bd-d509244015a7	\N	5	0	2027-01-08 20:04:15.844702+00	2027-01-08 20:04:32.750448+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
01a2f6e6-e166-7b8a-9e98-f47636cbd237	13	mail	01a2f6e6-e009-7467-9951-33a7ceb8d94b	0b82b51b-0e7f-5011-a3a0-6a920afadf5d	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2f6e6-e009-7467-9951-33a7ceb8d94b", "reply_to": "", "template": "order_cancelled", "was_paid": true, "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refunding@mail.example"}	3	01a2f6e6-e163-74e4-ae13-d1152c57ac40	01a2f6e6-e165-747b-99e7-be3dde1f5c22	\N	5	0	2027-01-08 20:04:15.857968+00	2027-01-08 20:04:34.017042+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-08 20:04:01.812988+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20270108; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270108 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2f6e6-c2e7-7145-af37-51170fa7d554	1	order	order.cancelled.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	2	1	2027-01-08 20:04:08.071059+00
01a2f6e6-c2a4-79d7-8884-db824243c1ff	2	order	order.confirmed.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	2	1	2027-01-08 20:04:08.126096+00
01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01	3	order	order.confirmed.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	2	1	2027-01-08 20:04:08.135911+00
01a2f6e6-c2b7-7004-8a1b-054f2c65a7e5	4	order	order.cancelled.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	2	1	2027-01-08 20:04:08.135911+00
01a2f6e6-c2c3-7558-858d-f619ce220827	5	order	order.confirmed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	2	1	2027-01-08 20:04:08.135911+00
01a2f6e6-c37b-71bc-89a3-9ddae1594655	6	order	order.cancelled.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	3	1	2027-01-08 20:04:08.196198+00
01a2f6e6-c37d-75da-a697-d71b76442d87	7	payment	payment.refunded.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	2	1	2027-01-08 20:04:08.224879+00
01a2f6e6-c668-7621-bcce-70c157742bfa	8	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	1	2027-01-08 20:04:08.95985+00
01a2f6e6-ca2f-77ee-96d1-43ff5995a148	9	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	1	2027-01-08 20:04:09.910158+00
01a2f6e6-ce1c-74c0-b8c0-cfd1ca8fbdfb	10	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	1	2027-01-08 20:04:10.916899+00
01a2f6e6-d202-7282-968e-51a4de020603	11	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	1	2027-01-08 20:04:11.91299+00
01a2f6e6-d5e7-749d-959e-3144f52532e9	12	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	1	2027-01-08 20:04:12.910191+00
01a2f6e6-d9c4-74a5-8284-a9ba9dcd202d	13	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	1	2027-01-08 20:04:13.898127+00
01a2f6e6-ddba-7094-8ec8-7bac92b2c49b	14	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	1	2027-01-08 20:04:14.913527+00
01a2f6e6-de67-7460-ba01-31c5ad665775	15	order	order.confirmed.v1	01a2f6e6-de62-763a-b175-2380fe223bce	2	1	2027-01-08 20:04:15.114612+00
01a2f6e6-defd-7aed-90af-9ecdf9ac35ed	16	order	order.confirmed.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	2	1	2027-01-08 20:04:15.279307+00
01a2f6e6-df81-774d-a153-139a277a00af	17	order	order.cancelled.v1	01a2f6e6-de62-763a-b175-2380fe223bce	3	1	2027-01-08 20:04:15.36781+00
01a2f6e6-e00e-761e-8fc8-7040248e7d69	18	order	order.confirmed.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	2	1	2027-01-08 20:04:15.523922+00
01a2f6e6-e15f-7205-a7bd-d509244015a7	19	order	order.cancelled.v1	01a2f6e6-e14c-7448-96bf-2db9987f96dc	2	1	2027-01-08 20:04:15.844702+00
01a2f6e6-e165-747b-99e7-be3dde1f5c22	20	order	order.cancelled.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	3	1	2027-01-08 20:04:15.857968+00
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.members (name, available, since, expires_at) FROM stdin;
vm:8220	t	2027-01-08 20:04:07.342771+00	2027-01-08 20:04:15.342771+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
71bda6bb-79a7-512e-ac81-0c114bac3497	0	1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	voided	order_cancelled	sent	\N	voided@mail.example		a8e2c538-e3c5-5d73-91ef-caf0b20aefe3
16495d1b-e393-5c01-8509-b34a16e306c1	2	1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		da682d6c-6bf4-5ba9-af9e-6ebd5834cb7e
9962de5b-3424-541f-9e51-ab06166c12f3	2	1	01a2f6e6-c288-757f-979a-ac6b136a828a	paid	order_confirmed	sent	\N	paid@mail.example		2362fde2-c31c-57ee-a9fa-df3fcf8aeed8
5ed88ec2-48d4-5dd4-b801-018b96747c32	2	1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	declined	order_cancelled	sent	\N	declined@mail.example		9f78cdf3-92d6-5061-a12e-8e0997f26427
c1e435e2-51f5-57dc-8959-2a2b2bf97d96	0	1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	refunded	order_confirmed	sent	\N	[erased]		\N
4f63bb49-c9d0-5d2d-a94d-967bc7a52938	0	1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	refunded	order_cancelled	sent	\N	[erased]		\N
e07bf728-b915-5b7c-8554-98b06aa71796	0	1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	refunded	payment_refunded	sent	\N	[erased]		\N
d2fd393f-3a91-5196-aaac-14d89faa392e	2	1	01a2f6e6-de62-763a-b175-2380fe223bce	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		4a3ba51b-cce1-563b-a57f-bd56591a64a8
f67fea3b-396d-5b7d-9409-d505b46a2b4b	1	1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	authenticated	order_confirmed	sent	\N	authenticated@mail.example		5eaa0e11-6d13-50fd-8939-e205a5f10f56
04dea729-126b-504e-8ea2-94ed8ba89c41	2	1	01a2f6e6-de62-763a-b175-2380fe223bce	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		b7d33baa-d580-5683-946f-5a36fad841bc
8683f8d2-417f-5e5f-8cc1-30449321c1e8	3	1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	refunding	order_confirmed	sent	\N	refunding@mail.example		98a1406a-dc92-5e15-a987-330be8734b2e
7196c27b-c955-5235-9a4b-51ab4e40faa7	0	0	01a2f6e6-e14c-7448-96bf-2db9987f96dc	voiding	order_cancelled	waiting	\N	voiding@mail.example		d6ea6f7a-cfaf-585d-8d5e-bd52e2351b90
0b82b51b-0e7f-5011-a3a0-6a920afadf5d	3	0	01a2f6e6-e009-7467-9951-33a7ceb8d94b	refunding	order_cancelled	waiting	\N	refunding@mail.example		6ad66495-b453-5245-bdca-a822e3b8b63a
\.


--
-- Data for Name: outbox_20270108; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270108 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2f6e6-c2e9-7381-9e14-9a6d5e503e81	1	0	notification.sent.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	{"key": "", "kind": "order_cancelled"}	01a2f6e6-c2df-760e-b68d-c6c42e6261b3	01a2f6e6-c2e7-7145-af37-51170fa7d554	\N	2027-01-08 20:04:08.117914+00	2027-01-08 20:04:08.117914+00	f
01a2f6e6-c2a6-79ea-b149-1c6434a09a3a	2	2	notification.sent.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	{"key": "", "kind": "order_confirmed"}	01a2f6e6-c27f-735e-8dc0-9142ef119131	01a2f6e6-c2a4-79d7-8884-db824243c1ff	\N	2027-01-08 20:04:08.204775+00	2027-01-08 20:04:08.204775+00	f
01a2f6e6-c2d4-705d-9e10-9f73bed4dca3	3	0	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	{"key": "", "kind": "order_confirmed"}	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01	\N	2027-01-08 20:04:08.204775+00	2027-01-08 20:04:08.204775+00	f
01a2f6e6-c2b9-7cdf-b1fb-61af4cb5b596	4	2	notification.sent.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	{"key": "", "kind": "order_cancelled"}	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	01a2f6e6-c2b7-7004-8a1b-054f2c65a7e5	\N	2027-01-08 20:04:08.204775+00	2027-01-08 20:04:08.204775+00	f
01a2f6e6-c2c5-7852-8a94-d0b22c0b96aa	5	2	notification.failed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	01a2f6e6-c2c3-7558-858d-f619ce220827	\N	2027-01-08 20:04:08.204775+00	2027-01-08 20:04:08.204775+00	f
01a2f6e6-c37d-7da1-b571-9cf273302685	6	0	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	{"key": "", "kind": "order_cancelled"}	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37b-71bc-89a3-9ddae1594655	\N	2027-01-08 20:04:08.231121+00	2027-01-08 20:04:08.231121+00	f
01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b	7	0	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	{"key": "", "kind": "payment_refunded"}	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37d-75da-a697-d71b76442d87	\N	2027-01-08 20:04:08.247767+00	2027-01-08 20:04:08.247767+00	f
01a2f6e6-c669-7774-b918-6fe4cf369c50	8	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-c62f-743b-9fdf-b467ede89ca4	01a2f6e6-c668-7621-bcce-70c157742bfa	\N	2027-01-08 20:04:08.95985+00	2027-01-08 20:04:08.95985+00	f
01a2f6e6-ca30-7389-9bad-682957ca599d	9	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-ca16-7799-a09c-e8faa6904575	01a2f6e6-ca2f-77ee-96d1-43ff5995a148	\N	2027-01-08 20:04:09.910158+00	2027-01-08 20:04:09.910158+00	f
01a2f6e6-ce1d-7e82-b1f5-d138be0df4c9	10	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	{"round": 3, "report": {"sent": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "notification.sent.v1", "01a2f6e6-c37d-7da1-b571-9cf273302685": "notification.sent.v1", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": ["4f63bb49-c9d0-5d2d-a94d-967bc7a52938", "c1e435e2-51f5-57dc-8959-2a2b2bf97d96", "e07bf728-b915-5b7c-8554-98b06aa71796"], "sent_at": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "2027-01-08T20:04:08.204775Z", "01a2f6e6-c37d-7da1-b571-9cf273302685": "2027-01-08T20:04:08.231121Z", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "2027-01-08T20:04:08.247767Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment"}, "upcoming": [], "unfinished": []}}	01a2f6e6-cdfe-7158-864d-298947d51c7e	01a2f6e6-ce1c-74c0-b8c0-cfd1ca8fbdfb	\N	2027-01-08 20:04:10.916899+00	2027-01-08 20:04:10.916899+00	f
01a2f6e6-d203-7690-8473-0750715d6ecd	11	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	{"round": 4, "report": {"sent": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "notification.sent.v1", "01a2f6e6-c37d-7da1-b571-9cf273302685": "notification.sent.v1", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "2027-01-08T20:04:08.204775Z", "01a2f6e6-c37d-7da1-b571-9cf273302685": "2027-01-08T20:04:08.231121Z", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "2027-01-08T20:04:08.247767Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d1e3-7355-860f-e4db172426f6	01a2f6e6-d202-7282-968e-51a4de020603	\N	2027-01-08 20:04:11.91299+00	2027-01-08 20:04:11.91299+00	f
01a2f6e6-d5e8-7002-99ce-c452cd2ca969	12	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	{"round": 5, "report": {"sent": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "notification.sent.v1", "01a2f6e6-c37d-7da1-b571-9cf273302685": "notification.sent.v1", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "2027-01-08T20:04:08.204775Z", "01a2f6e6-c37d-7da1-b571-9cf273302685": "2027-01-08T20:04:08.231121Z", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "2027-01-08T20:04:08.247767Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d5cc-74e4-979c-32467b3e8ca2	01a2f6e6-d5e7-749d-959e-3144f52532e9	\N	2027-01-08 20:04:12.910191+00	2027-01-08 20:04:12.910191+00	f
01a2f6e6-d9c5-705c-bbb5-e347ce040001	13	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	{"round": 6, "report": {"sent": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "notification.sent.v1", "01a2f6e6-c37d-7da1-b571-9cf273302685": "notification.sent.v1", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d4-705d-9e10-9f73bed4dca3": "2027-01-08T20:04:08.204775Z", "01a2f6e6-c37d-7da1-b571-9cf273302685": "2027-01-08T20:04:08.231121Z", "01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b": "2027-01-08T20:04:08.247767Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d9b2-778a-8bab-a1d7b6183ade	01a2f6e6-d9c4-74a5-8284-a9ba9dcd202d	\N	2027-01-08 20:04:13.898127+00	2027-01-08 20:04:13.898127+00	f
01a2f6e6-ddbb-7775-bf05-8533d445152f	14	0	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-dd9a-7370-90a5-c99b40258aad	01a2f6e6-ddba-7094-8ec8-7bac92b2c49b	\N	2027-01-08 20:04:14.913527+00	2027-01-08 20:04:14.913527+00	f
01a2f6e6-de69-734a-91d8-1b4aa26db4a5	15	2	notification.sent.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	{"key": "", "kind": "order_confirmed"}	01a2f6e6-de62-763a-b175-237f920f9a50	01a2f6e6-de67-7460-ba01-31c5ad665775	\N	2027-01-08 20:04:15.121372+00	2027-01-08 20:04:15.121372+00	f
01a2f6e6-deff-713d-a6ed-a2ebb54a2773	16	1	notification.sent.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	{"key": "", "kind": "order_confirmed"}	01a2f6e6-defe-742f-94e5-5a4315addfad	01a2f6e6-defd-7aed-90af-9ecdf9ac35ed	\N	2027-01-08 20:04:15.325367+00	2027-01-08 20:04:15.325367+00	f
01a2f6e6-df83-73da-9013-f7aaea921112	17	2	notification.sent.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	{"key": "", "kind": "order_cancelled"}	01a2f6e6-df7f-76ac-b780-32c610a9f4d7	01a2f6e6-df81-774d-a153-139a277a00af	\N	2027-01-08 20:04:15.528781+00	2027-01-08 20:04:15.528781+00	f
01a2f6e6-e010-7a4e-83c0-359068b82620	18	3	notification.sent.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	{"key": "", "kind": "order_confirmed"}	01a2f6e6-e008-707b-bd88-19a7eac8e4da	01a2f6e6-e00e-761e-8fc8-7040248e7d69	\N	2027-01-08 20:04:15.732225+00	2027-01-08 20:04:15.732225+00	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	vm:8220	1
3	t	vm:8220	1
1	t	vm:8220	1
2	t	vm:8220	1
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.quarantine (subject) FROM stdin;
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 5, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.chassis_carried_position_seq', 1, false);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 13, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 20, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 18, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.parked_position_seq', 1, false);


--
-- Name: address_corrections address_corrections_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.address_corrections
    ADD CONSTRAINT address_corrections_pkey PRIMARY KEY (id);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


--
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_contracts chassis_contracts_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_contracts
    ADD CONSTRAINT chassis_contracts_pkey PRIMARY KEY (digest);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


--
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_new_fields chassis_new_fields_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_new_fields
    ADD CONSTRAINT chassis_new_fields_pkey PRIMARY KEY (field);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


--
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20270108 inbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270108
    ADD CONSTRAINT inbox_20270108_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: notifications notifications_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.notifications
    ADD CONSTRAINT notifications_pkey PRIMARY KEY (id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20270108 outbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270108
    ADD CONSTRAINT outbox_20270108_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: address_corrections_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX address_corrections_subject ON public.address_corrections USING btree (order_id);


--
-- Name: chassis_erasures_due; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX chassis_erasures_due ON public.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_open ON public.effects USING btree (kind, seq) WHERE open;


--
-- Name: effects_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_subject ON public.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX idempotency_age ON public.idempotency USING btree (created_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_subject ON ONLY public.inbox USING btree (subject);


--
-- Name: inbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270108_subject_idx ON public.inbox_20270108 USING btree (subject);


--
-- Name: inbox_default_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_default_age ON public.inbox_default USING btree (handled_at);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX invalidations_age ON public.invalidations USING btree (created_at);


--
-- Name: notifications_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX notifications_subject ON public.notifications USING btree (order_id);


--
-- Name: outbox_late; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_late ON ONLY public.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270108_created_at_idx ON public.outbox_20270108 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270108_shard_seq_idx ON public.outbox_20270108 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270108_subject_idx ON public.outbox_20270108 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_created_at_idx ON public.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_due ON public.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_in_sequence ON public.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_least_retried ON public.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270108_pkey;


--
-- Name: inbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270108_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270108_created_at_idx;


--
-- Name: outbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270108_pkey;


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270108_shard_seq_idx;


--
-- Name: outbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270108_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_default_created_at_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_default_subject_idx;


--
-- Name: notifications chassis_deleted_old_order_id; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER chassis_deleted_old_order_id AFTER UPDATE ON public.notifications FOR EACH ROW WHEN (((to_jsonb(old.*) -> 'order_id'::text) <> (to_jsonb(new.*) -> 'order_id'::text))) EXECUTE FUNCTION public.chassis_record_deletion('order_id');


--
-- Name: notifications chassis_deleted_order_id; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER chassis_deleted_order_id AFTER DELETE ON public.notifications FOR EACH ROW EXECUTE FUNCTION public.chassis_record_deletion('order_id');


--
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON public.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION public.chassis_end_dead_letter();


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: notification_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO notification_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_end_dead_letter() TO notification_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_record_deletion() TO notification_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) TO notification_app;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.day_floor(day date) TO notification_app;


--
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_day(parent text, day date) TO notification_app;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_day(parent text, day date) TO notification_app;


--
-- Name: TABLE address_corrections; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.address_corrections TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.address_corrections TO notification_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.alembic_version TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO notification_app;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.applied_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.applied_migrations TO notification_app;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.applied_migrations_position_seq TO notification_app;


--
-- Name: TABLE chassis_carried; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_carried TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried TO notification_app;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.chassis_carried_position_seq TO notification_app;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_carried_tables TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried_tables TO notification_app;


--
-- Name: TABLE chassis_contracts; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_contracts TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_contracts TO notification_app;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_deleted TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_deleted TO notification_app;


--
-- Name: TABLE chassis_erasures; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_erasures TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_erasures TO notification_app;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_migrations TO notification_app;


--
-- Name: TABLE chassis_new_fields; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_new_fields TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_new_fields TO notification_app;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO notification_app;


--
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_subscriptions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_subscriptions TO notification_app;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.effects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO notification_app;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.effects_seq_seq TO notification_app;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.heartbeat TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO notification_app;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.idempotency TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO notification_app;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO notification_app;


--
-- Name: TABLE inbox_20270108; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270108 TO notification_app;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO notification_app;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO notification_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.invalidations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO notification_app;


--
-- Name: TABLE members; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.members TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.members TO notification_app;


--
-- Name: TABLE notifications; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.notifications TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.notifications TO notification_app;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO notification_app;


--
-- Name: TABLE outbox_20270108; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270108 TO notification_app;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_blocked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO notification_app;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO notification_app;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO notification_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.parked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO notification_app;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO notification_app;


--
-- Name: TABLE partitions; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.partitions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partitions TO notification_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.quarantine TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO notification_app;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.suspects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT USAGE ON SEQUENCES  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT ALL ON FUNCTIONS  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;
ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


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
        own name := 'chassis_deleted_' || link;
    BEGIN
        IF EXISTS (SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
           AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = own) THEN
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(own) || ' AFTER DELETE ON ' || target
                || ' FOR EACH ROW EXECUTE FUNCTION chassis_record_deletion(' || quote_literal(link) || ')';
        END IF;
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
-- Name: inbox_20270106; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox_20270106 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270106 OWNER TO notification_owner;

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
-- Name: outbox_20270106; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_20270106 (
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


ALTER TABLE public.outbox_20270106 OWNER TO notification_owner;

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
-- Name: inbox_20270106; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270106 FOR VALUES FROM ('01a2e84b-a000-0000-0000-000000000000') TO ('01a2ed71-fc00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270106; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270106 FOR VALUES FROM ('01a2e84b-a000-0000-0000-000000000000') TO ('01a2ed71-fc00-0000-0000-000000000000');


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
1	0001	0001	2027-01-06 06:54:52.311675+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57	90fb5bdb3c14f8aa7ada2f08e8bdace03343a9a4394828c1d2527836eb256690
2	0002	0001	2027-01-06 06:54:52.311675+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615	5593d036bae0d0649d4b861ef35d2778caf15dceda22f0fb645ceb232c5be7fb
3	0003_keys	0001	2027-01-06 06:54:52.311675+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73	b6de0a610389cc769b4b2db88fad0b6a41057e78050eee3d052c5a17a24eaa9a
4	0004_digest	0001	2027-01-06 06:54:52.311675+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4	3965a384a520453fbffecea470ee4ba371e3f61a4a44ec52c2cf9cefe6d5e175
5	0005_address_corrections	0001	2027-01-06 06:54:52.311675+00	0005_address_corrections.py	5d23bb329b8f4c181c1cb14eb89296b5c5ffff04d44190dbb5b15b8f6bd751c8	68ada4b95ab0dadd65519383eeb9acd4bfc4f0793e78c83ed1823c1b0f24a1aa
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
32fb35ab991a1f49fc064824419b59d55324d5d38f3d1706ea5cac6915e91ed8	{\n  "services": [\n    "notification",\n    "order",\n    "payment"\n  ],\n  "payloads": {\n    "notification.sent.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}}, "required": ["key", "kind"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.failed.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.repeat_rejected.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "notification.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.confirmed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.cancelled.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n        "payment": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "erasure.requested.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n        "payment": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"},\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_owed.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_settled.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.effect.mail": {\n      "kind": "effect",\n      "writer": "notification",\n      "writes": {"$defs": {"JsonValue": {}}, "properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "decimals": {"type": "integer"}, "email": {"type": "string"}, "mail_from": {"type": "string"}, "order_id": {"format": "uuid", "type": "string"}, "ordering_key": {"type": "string"}, "reason": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reply_to": {"type": "string"}, "template": {"enum": ["order_confirmed", "order_cancelled", "payment_refunded", "refund_owed", "refund_settled", "order_rejected", "order_refunded", "order_charged_back"], "type": "string"}, "variables": {"additionalProperties": {"$ref": "#/$defs/JsonValue"}, "type": "object"}}, "required": ["amount_cents", "currency", "decimals", "email", "mail_from", "order_id", "ordering_key", "reason", "reply_to", "template", "variables"], "type": "object"},\n      "readers": {\n        "notification": {"$defs": {"JsonValue": {}}, "properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "decimals": {"type": "integer"}, "email": {"type": "string"}, "mail_from": {"type": "string"}, "order_id": {"format": "uuid", "type": "string"}, "ordering_key": {"type": "string"}, "reason": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reply_to": {"type": "string"}, "template": {"enum": ["order_confirmed", "order_cancelled", "payment_refunded", "refund_owed", "refund_settled", "order_rejected", "order_refunded", "order_charged_back"], "type": "string"}, "variables": {"additionalProperties": {"$ref": "#/$defs/JsonValue"}, "type": "object"}}, "required": ["amount_cents", "currency", "email", "order_id", "template"], "type": "object"}\n      },\n      "earlier": []\n    }\n  },\n  "accepted": [],\n  "known": []\n}\n	2027-01-06 06:54:57.270291+00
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
01a2e9c8-0ab4-72fc-ac30-f47628e95f43	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]	2027-01-06 06:55:39.759552+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-06 06:54:52.311675+00
0002_retry_state	\N	2027-01-06 06:54:52.311675+00
0003_effect_scheduling	\N	2027-01-06 06:54:52.311675+00
0004_relay_recovery	\N	2027-01-06 06:54:52.311675+00
0005_migration_files	\N	2027-01-06 06:54:52.311675+00
0006_erasures	\N	2027-01-06 06:54:52.311675+00
0007_sidecar_origin	\N	2027-01-06 06:54:52.311675+00
0008_superseded_dead_letters	\N	2027-01-06 06:54:52.311675+00
0009_migration_fingerprints	\N	2027-01-06 06:54:52.311675+00
0010_erased_copies	\N	2027-01-06 06:54:52.311675+00
0011_carried_rows	\N	2027-01-06 06:54:52.311675+00
0012_subscriptions	\N	2027-01-06 06:54:52.311675+00
0013_late_events	\N	2027-01-06 06:54:52.311675+00
0014_one_state	0004_relay_recovery	2027-01-06 06:54:52.311675+00
0015_contracts	\N	2027-01-06 06:54:52.311675+00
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
erasure.requested.v1	2027-01-06 06:54:52.311675+00
order.cancelled.v1	2027-01-06 06:54:52.311675+00
order.confirmed.v1	2027-01-06 06:54:52.311675+00
payment.refund_owed.v1	2027-01-06 06:54:52.311675+00
payment.refund_settled.v1	2027-01-06 06:54:52.311675+00
payment.refunded.v1	2027-01-06 06:54:52.311675+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2e9c7-fc31-71eb-9876-836c6e19c6c4	1	mail	01a2e9c7-fb66-748f-8cf1-672811abca8d	e5fe8475-338f-5b52-87e0-08af20d48b79	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e9c7-fb66-748f-8cf1-672811abca8d", "reply_to": "", "template": "order_cancelled", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "voided@mail.example"}	1	01a2e9c7-fbff-74dc-9e6a-9f7d4d74620b	01a2e9c7-fc30-7185-bfdd-4db715f598c7	\N	1	0	2027-01-06 06:55:27.618639+00	2027-01-06 06:55:27.618639+00	\N	\N	2027-01-06 06:55:28.478169+00	done	voided	f
01a2e9c7-f895-77eb-bb89-c0b85fb9bffd	2	mail	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	0af3e14c-29ca-57c0-ba54-5313973bb341	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6", "reply_to": "", "template": "order_confirmed", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "paid@mail.example"}	2	01a2e9c7-f7a7-7214-9b45-ff41ffc3d192	01a2e9c7-f894-7fef-8621-660fac547c99	\N	1	0	2027-01-06 06:55:28.365254+00	2027-01-06 06:55:28.365254+00	\N	\N	2027-01-06 06:55:29.051537+00	done	paid	f
01a2e9c7-f9aa-72b1-ba64-4496f3a1e451	3	mail	01a2e9c7-f98a-702e-8881-e7dea3a6088d	dead0bb5-6608-5dcd-9ea7-6b77010f57d6	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2e9c7-f98a-702e-8881-e7dea3a6088d", "reply_to": "", "template": "order_cancelled", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "declined@mail.example"}	1	01a2e9c7-f97a-7415-a1af-41949e5b53d3	01a2e9c7-f9a9-7b08-b593-cddb3e9f1750	\N	1	0	2027-01-06 06:55:28.574776+00	2027-01-06 06:55:28.574776+00	\N	\N	2027-01-06 06:55:29.051537+00	done	declined	f
01a2e9c7-fa57-7e20-bec6-67363369638a	4	mail	01a2e9c7-fa36-7662-b07e-d8be0818339a	1d8358e0-df88-5d49-861d-3718635d7a86	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e9c7-fa36-7662-b07e-d8be0818339a", "reply_to": "", "template": "order_confirmed", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refused@mail.example"}	2	01a2e9c7-fa2e-7320-accb-6e17f9e30df7	01a2e9c7-fa56-7f70-a322-d87ea155d1a4	\N	1	0	2027-01-06 06:55:28.692857+00	2027-01-06 06:55:28.692857+00	\N	\N	2027-01-06 06:55:29.051537+00	done	unreachable	f
01a2e9c7-fb0e-735d-a3b6-86c839b2d5e7	5	mail	01a2e9c7-fae9-736c-9ab7-6e54083504b8	67497efb-061f-52ef-af05-5aeb0ccfe364	{}	0	01a2e9c7-fae6-76d5-a743-7ddeaf7c7833	01a2e9c7-fb0d-727f-85f1-cba7a61faf8f	\N	1	0	2027-01-06 06:55:28.76768+00	2027-01-06 06:55:28.76768+00	\N	\N	2027-01-06 06:55:29.051537+00	done	refunded	f
01a2e9c8-02fb-7626-b8b9-b45dea6b8b71	6	mail	01a2e9c7-fae9-736c-9ab7-6e54083504b8	522e6639-242e-5e87-8053-1540ae8dd9d6	{}	0	01a2e9c8-02eb-70cc-9d7c-a87583d8d301	01a2e9c8-02fa-708d-9ab1-5951e7719b60	\N	1	0	2027-01-06 06:55:29.1103+00	2027-01-06 06:55:29.1103+00	\N	\N	2027-01-06 06:55:29.381268+00	done	refunded	f
01a2e9c8-02fd-78ba-9b22-4618042e2ec5	7	mail	01a2e9c7-fae9-736c-9ab7-6e54083504b8	289a0b05-e6bd-55f6-b4b8-09a361d6c55d	{}	0	01a2e9c8-02eb-70cc-9d7c-a87583d8d301	01a2e9c8-02fc-7792-ae34-bc26f7b66d3f	\N	1	0	2027-01-06 06:55:29.579009+00	2027-01-06 06:55:29.579009+00	\N	\N	2027-01-06 06:55:29.702444+00	done	refunded	f
01a2e9c8-3f69-7695-b32f-e8d1ff5d747c	8	mail	01a2e9c8-3f47-744a-bdfd-96c10074c862	bd5b09e7-0d72-5f55-af6e-102b8602ccaa	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-3f47-744a-bdfd-96c10074c862", "reply_to": "", "template": "order_confirmed", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "awaiting-refund@mail.example"}	2	01a2e9c8-3f46-767a-a236-9856078f1b71	01a2e9c8-3f68-745d-a94c-bea6c8b4a2ca	\N	1	0	2027-01-06 06:55:45.002255+00	2027-01-06 06:55:45.002255+00	\N	\N	2027-01-06 06:55:45.092812+00	done	awaiting-refund	f
01a2e9c8-438e-7493-ac49-f7f5a1ef69e4	9	mail	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	30fc6279-b24a-513b-89a6-467541fc6d90	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-3e87-772a-ae5e-c3882346fcc9", "reply_to": "", "template": "order_confirmed", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "authenticated@mail.example"}	1	01a2e9c8-439f-77a5-b81e-e51311bf5bcc	01a2e9c8-438d-7d78-8a01-23a6bbcf873b	\N	1	0	2027-01-06 06:55:46.480808+00	2027-01-06 06:55:46.480808+00	\N	\N	2027-01-06 06:55:46.530503+00	done	authenticated	f
01a2e9c8-47c8-7596-adf6-e17d2aabe99c	10	mail	01a2e9c8-3f47-744a-bdfd-96c10074c862	e7b68b79-7588-538f-a75e-da741e08e21a	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-3f47-744a-bdfd-96c10074c862", "reply_to": "", "template": "order_cancelled", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "awaiting-refund@mail.example"}	2	01a2e9c8-47b3-7460-96eb-6590726c98d8	01a2e9c8-47c7-7596-9e9d-31d6d2de405c	\N	1	0	2027-01-06 06:55:46.69536+00	2027-01-06 06:55:46.69536+00	\N	\N	2027-01-06 06:55:46.769314+00	done	awaiting-refund	f
01a2e9c8-494f-73fc-b78d-2614315e4e84	11	mail	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	7179f2db-777a-53d9-b673-d447d6ccf14b	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5", "reply_to": "", "template": "order_confirmed", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refunding@mail.example"}	1	01a2e9c8-4945-736d-98eb-b0f4968ba24b	01a2e9c8-494e-7070-bd41-8f68e36701ef	\N	1	0	2027-01-06 06:55:47.250286+00	2027-01-06 06:55:47.250286+00	\N	\N	2027-01-06 06:55:47.386021+00	done	refunding	f
01a2e9c8-4f4e-7ea0-811e-310f27846211	12	mail	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	59fa15a1-beff-5c78-b66b-aebfd1c6cc32	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-4eaf-71e2-b609-61d7348a8ddd", "reply_to": "", "template": "order_cancelled", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "voiding@mail.example"}	1	01a2e9c8-4f43-76b0-9f63-ff1f3233c2e5	01a2e9c8-4f4d-752d-b7e4-da6bd980f071	\N	7	0	2027-01-06 06:55:48.59245+00	2027-01-06 06:56:26.874832+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
01a2e9c8-4f77-75f1-bc7f-2fd5809c9c2a	13	mail	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	715cb143-dea8-590a-99b4-eeb75a1fbacd	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5", "reply_to": "", "template": "order_cancelled", "mail_from": "", "variables": {}, "amount_cents": 4500, "ordering_key": "refunding@mail.example"}	1	01a2e9c8-4f6e-7532-9406-0c43966136fe	01a2e9c8-4f76-718f-81e5-773d824c31f7	\N	8	0	2027-01-06 06:55:48.689333+00	2027-01-06 06:56:24.027637+00	2027-01-06 06:56:34.038224+00	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-06 06:56:25.185361+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20270106; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270106 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e9c7-fc30-7185-bfdd-4db715f598c7	1	order	order.cancelled.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	2	1	2027-01-06 06:55:27.618639+00
01a2e9c7-f894-7fef-8621-660fac547c99	2	order	order.confirmed.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	2	1	2027-01-06 06:55:28.365254+00
01a2e9c7-f9a9-7b08-b593-cddb3e9f1750	3	order	order.cancelled.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	2	1	2027-01-06 06:55:28.574776+00
01a2e9c7-fa56-7f70-a322-d87ea155d1a4	4	order	order.confirmed.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	2	1	2027-01-06 06:55:28.692857+00
01a2e9c7-fb0d-727f-85f1-cba7a61faf8f	5	order	order.confirmed.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	2	1	2027-01-06 06:55:28.76768+00
01a2e9c8-02fa-708d-9ab1-5951e7719b60	6	order	order.cancelled.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	3	1	2027-01-06 06:55:29.1103+00
01a2e9c8-02fc-7792-ae34-bc26f7b66d3f	7	payment	payment.refunded.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	2	1	2027-01-06 06:55:29.579009+00
01a2e9c8-0e26-70d5-af4e-7b1613dca62a	8	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	1	1	2027-01-06 06:55:31.949471+00
01a2e9c8-1564-730f-b331-61c8aa2b6658	9	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	2	1	2027-01-06 06:55:33.794686+00
01a2e9c8-1c95-778e-87e9-870d56df2259	10	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	3	1	2027-01-06 06:55:35.681927+00
01a2e9c8-2472-77bd-a1a0-0dd95d4273fd	11	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	4	1	2027-01-06 06:55:37.685059+00
01a2e9c8-2caa-706e-a854-cdf2e8efb29d	12	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	5	1	2027-01-06 06:55:39.759552+00
01a2e9c8-3449-768c-bfb8-862ce107587d	13	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	6	1	2027-01-06 06:55:41.691033+00
01a2e9c8-3bc0-75a0-a912-a316fa9ed7ba	14	order	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	7	1	2027-01-06 06:55:43.653087+00
01a2e9c8-3f68-745d-a94c-bea6c8b4a2ca	15	order	order.confirmed.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	2	1	2027-01-06 06:55:45.002255+00
01a2e9c8-438d-7d78-8a01-23a6bbcf873b	16	order	order.confirmed.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	2	1	2027-01-06 06:55:46.480808+00
01a2e9c8-47c7-7596-9e9d-31d6d2de405c	17	order	order.cancelled.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	3	1	2027-01-06 06:55:46.69536+00
01a2e9c8-494e-7070-bd41-8f68e36701ef	18	order	order.confirmed.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	2	1	2027-01-06 06:55:47.250286+00
01a2e9c8-4f4d-752d-b7e4-da6bd980f071	19	order	order.cancelled.v1	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	2	1	2027-01-06 06:55:48.59245+00
01a2e9c8-4f76-718f-81e5-773d824c31f7	20	order	order.cancelled.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	3	1	2027-01-06 06:55:48.689333+00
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
vm:8220	t	2027-01-06 06:55:14.260877+00	2027-01-06 06:55:22.260877+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
e5fe8475-338f-5b52-87e0-08af20d48b79	1	1	01a2e9c7-fb66-748f-8cf1-672811abca8d	voided	order_cancelled	sent	\N	voided@mail.example		126c6cc0-d69f-5a2c-984b-a0e67fbe61d3
1d8358e0-df88-5d49-861d-3718635d7a86	2	1	01a2e9c7-fa36-7662-b07e-d8be0818339a	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		f1fa730a-d944-5821-9cba-6293f3ac2331
0af3e14c-29ca-57c0-ba54-5313973bb341	2	1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	paid	order_confirmed	sent	\N	paid@mail.example		3503e1fe-813b-5280-9bb4-e89b43b3ee50
dead0bb5-6608-5dcd-9ea7-6b77010f57d6	1	1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	declined	order_cancelled	sent	\N	declined@mail.example		5f3c5fe6-b259-5e88-bf09-45654141fa11
67497efb-061f-52ef-af05-5aeb0ccfe364	0	1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	refunded	order_confirmed	sent	\N	[erased]		\N
522e6639-242e-5e87-8053-1540ae8dd9d6	0	1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	refunded	order_cancelled	sent	\N	[erased]		\N
289a0b05-e6bd-55f6-b4b8-09a361d6c55d	0	1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	refunded	payment_refunded	sent	\N	[erased]		\N
bd5b09e7-0d72-5f55-af6e-102b8602ccaa	2	1	01a2e9c8-3f47-744a-bdfd-96c10074c862	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		fc2f3a2d-d483-5baa-923f-443fc701f92d
30fc6279-b24a-513b-89a6-467541fc6d90	1	1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	authenticated	order_confirmed	sent	\N	authenticated@mail.example		e8ff687e-f6db-5eae-8cac-e384c68de69e
e7b68b79-7588-538f-a75e-da741e08e21a	2	1	01a2e9c8-3f47-744a-bdfd-96c10074c862	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		6339c475-a2c6-5c48-a4a8-7742cca0e240
7179f2db-777a-53d9-b673-d447d6ccf14b	1	1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	refunding	order_confirmed	sent	\N	refunding@mail.example		95018f2c-1dcc-50ae-81b9-863c7e08aae5
59fa15a1-beff-5c78-b66b-aebfd1c6cc32	1	0	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	voiding	order_cancelled	waiting	\N	voiding@mail.example		faed626b-b487-5b4e-a7dd-2290490613b1
715cb143-dea8-590a-99b4-eeb75a1fbacd	1	0	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	refunding	order_cancelled	waiting	\N	refunding@mail.example		6f5881c1-63f2-5525-8774-e1e43f0a440b
\.


--
-- Data for Name: outbox_20270106; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270106 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2e9c7-fc32-71ec-a623-00e892b3e94a	1	1	notification.sent.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	1	{"key": "", "kind": "order_cancelled"}	01a2e9c7-fbff-74dc-9e6a-9f7d4d74620b	01a2e9c7-fc30-7185-bfdd-4db715f598c7	\N	2027-01-06 06:55:28.478169+00	2027-01-06 06:55:28.478169+00	f
01a2e9c7-f896-774c-bcaa-58452ac76a53	2	2	notification.sent.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	1	{"key": "", "kind": "order_confirmed"}	01a2e9c7-f7a7-7214-9b45-ff41ffc3d192	01a2e9c7-f894-7fef-8621-660fac547c99	\N	2027-01-06 06:55:29.051537+00	2027-01-06 06:55:29.051537+00	f
01a2e9c7-f9ab-7d67-b688-688edc7afb0b	3	1	notification.sent.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	1	{"key": "", "kind": "order_cancelled"}	01a2e9c7-f97a-7415-a1af-41949e5b53d3	01a2e9c7-f9a9-7b08-b593-cddb3e9f1750	\N	2027-01-06 06:55:29.051537+00	2027-01-06 06:55:29.051537+00	f
01a2e9c7-fa58-7d0c-89ad-23ebbb912460	4	2	notification.failed.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2e9c7-fa2e-7320-accb-6e17f9e30df7	01a2e9c7-fa56-7f70-a322-d87ea155d1a4	\N	2027-01-06 06:55:29.051537+00	2027-01-06 06:55:29.051537+00	f
01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc	5	0	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	{"key": "", "kind": "order_confirmed"}	01a2e9c7-fae6-76d5-a743-7ddeaf7c7833	01a2e9c7-fb0d-727f-85f1-cba7a61faf8f	\N	2027-01-06 06:55:29.051537+00	2027-01-06 06:55:29.051537+00	f
01a2e9c8-02fc-77ec-936c-6dec5f8aaef5	6	0	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	{"key": "", "kind": "order_cancelled"}	01a2e9c8-02eb-70cc-9d7c-a87583d8d301	01a2e9c8-02fa-708d-9ab1-5951e7719b60	\N	2027-01-06 06:55:29.381268+00	2027-01-06 06:55:29.381268+00	f
01a2e9c8-02fe-7511-b343-567e85f08a57	7	0	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	{"key": "", "kind": "payment_refunded"}	01a2e9c8-02eb-70cc-9d7c-a87583d8d301	01a2e9c8-02fc-7792-ae34-bc26f7b66d3f	\N	2027-01-06 06:55:29.702444+00	2027-01-06 06:55:29.702444+00	f
01a2e9c8-0e27-7c83-8934-a8102f3392b2	8	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e9c8-0c9f-7274-9ac8-71652916a474	01a2e9c8-0e26-70d5-af4e-7b1613dca62a	\N	2027-01-06 06:55:31.949471+00	2027-01-06 06:55:31.949471+00	f
01a2e9c8-1565-72cc-801a-3ae2666fcb68	9	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e9c8-1417-7768-bccb-ae8af1524c28	01a2e9c8-1564-730f-b331-61c8aa2b6658	\N	2027-01-06 06:55:33.794686+00	2027-01-06 06:55:33.794686+00	f
01a2e9c8-344a-7244-aa44-328200eef5f6	13	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	6	{"round": 6, "report": {"sent": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "notification.sent.v1", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "notification.sent.v1", "01a2e9c8-02fe-7511-b343-567e85f08a57": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "2027-01-06T06:55:29.051537Z", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "2027-01-06T06:55:29.381268Z", "01a2e9c8-02fe-7511-b343-567e85f08a57": "2027-01-06T06:55:29.702444Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e9c7-fb0d-727f-85f1-cba7a61faf8f": "order", "01a2e9c8-02fa-708d-9ab1-5951e7719b60": "order", "01a2e9c8-02fc-7792-ae34-bc26f7b66d3f": "payment"}, "upcoming": [], "unfinished": []}}	01a2e9c8-333e-7630-b730-98b7f25a6128	01a2e9c8-3449-768c-bfb8-862ce107587d	\N	2027-01-06 06:55:41.691033+00	2027-01-06 06:55:41.691033+00	f
01a2e9c8-1c96-73dc-be47-6545c01520e5	10	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	3	{"round": 3, "report": {"sent": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "notification.sent.v1", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "notification.sent.v1", "01a2e9c8-02fe-7511-b343-567e85f08a57": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": ["289a0b05-e6bd-55f6-b4b8-09a361d6c55d", "522e6639-242e-5e87-8053-1540ae8dd9d6", "67497efb-061f-52ef-af05-5aeb0ccfe364"], "sent_at": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "2027-01-06T06:55:29.051537Z", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "2027-01-06T06:55:29.381268Z", "01a2e9c8-02fe-7511-b343-567e85f08a57": "2027-01-06T06:55:29.702444Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e9c7-fb0d-727f-85f1-cba7a61faf8f": "order", "01a2e9c8-02fa-708d-9ab1-5951e7719b60": "order", "01a2e9c8-02fc-7792-ae34-bc26f7b66d3f": "payment"}, "upcoming": [], "unfinished": []}}	01a2e9c8-1bd5-71e2-831c-b7eedbdcab73	01a2e9c8-1c95-778e-87e9-870d56df2259	\N	2027-01-06 06:55:35.681927+00	2027-01-06 06:55:35.681927+00	f
01a2e9c8-2473-7344-9d34-55c4dee2a7a4	11	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	4	{"round": 4, "report": {"sent": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "notification.sent.v1", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "notification.sent.v1", "01a2e9c8-02fe-7511-b343-567e85f08a57": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "2027-01-06T06:55:29.051537Z", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "2027-01-06T06:55:29.381268Z", "01a2e9c8-02fe-7511-b343-567e85f08a57": "2027-01-06T06:55:29.702444Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e9c7-fb0d-727f-85f1-cba7a61faf8f": "order", "01a2e9c8-02fa-708d-9ab1-5951e7719b60": "order", "01a2e9c8-02fc-7792-ae34-bc26f7b66d3f": "payment"}, "upcoming": [], "unfinished": []}}	01a2e9c8-23a4-7069-a48f-531dc87f83bc	01a2e9c8-2472-77bd-a1a0-0dd95d4273fd	\N	2027-01-06 06:55:37.685059+00	2027-01-06 06:55:37.685059+00	f
01a2e9c8-2cab-7f46-9e39-63f3adb61c16	12	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	5	{"round": 5, "report": {"sent": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "notification.sent.v1", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "notification.sent.v1", "01a2e9c8-02fe-7511-b343-567e85f08a57": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {"01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc": "2027-01-06T06:55:29.051537Z", "01a2e9c8-02fc-77ec-936c-6dec5f8aaef5": "2027-01-06T06:55:29.381268Z", "01a2e9c8-02fe-7511-b343-567e85f08a57": "2027-01-06T06:55:29.702444Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e9c7-fb0d-727f-85f1-cba7a61faf8f": "order", "01a2e9c8-02fa-708d-9ab1-5951e7719b60": "order", "01a2e9c8-02fc-7792-ae34-bc26f7b66d3f": "payment"}, "upcoming": [], "unfinished": []}}	01a2e9c8-2b6c-716f-b19c-c532b5477e43	01a2e9c8-2caa-706e-a854-cdf2e8efb29d	\N	2027-01-06 06:55:39.759552+00	2027-01-06 06:55:39.759552+00	f
01a2e9c8-3bc1-7fa7-bf88-81aab3f3c876	14	0	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e9c8-3b06-70ec-a7c6-4dde7e70c94c	01a2e9c8-3bc0-75a0-a912-a316fa9ed7ba	\N	2027-01-06 06:55:43.653087+00	2027-01-06 06:55:43.653087+00	f
01a2e9c8-3f6a-7ed6-b1aa-2f545de686a0	15	2	notification.sent.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	{"key": "", "kind": "order_confirmed"}	01a2e9c8-3f46-767a-a236-9856078f1b71	01a2e9c8-3f68-745d-a94c-bea6c8b4a2ca	\N	2027-01-06 06:55:45.092812+00	2027-01-06 06:55:45.092812+00	f
01a2e9c8-438f-752e-a1db-5b05812caf5f	16	1	notification.sent.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	1	{"key": "", "kind": "order_confirmed"}	01a2e9c8-439f-77a5-b81e-e51311bf5bcc	01a2e9c8-438d-7d78-8a01-23a6bbcf873b	\N	2027-01-06 06:55:46.530503+00	2027-01-06 06:55:46.530503+00	f
01a2e9c8-47c9-77b2-b9b4-6acb6fa1e261	17	2	notification.sent.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	{"key": "", "kind": "order_cancelled"}	01a2e9c8-47b3-7460-96eb-6590726c98d8	01a2e9c8-47c7-7596-9e9d-31d6d2de405c	\N	2027-01-06 06:55:46.769314+00	2027-01-06 06:55:46.769314+00	f
01a2e9c8-4950-7558-80c6-6ef137d9711e	18	1	notification.sent.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	1	{"key": "", "kind": "order_confirmed"}	01a2e9c8-4945-736d-98eb-b0f4968ba24b	01a2e9c8-494e-7070-bd41-8f68e36701ef	\N	2027-01-06 06:55:47.386021+00	2027-01-06 06:55:47.386021+00	f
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
-- Name: inbox_20270106 inbox_20270106_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270106
    ADD CONSTRAINT inbox_20270106_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270106 outbox_20270106_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270106
    ADD CONSTRAINT outbox_20270106_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270106_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270106_subject_idx ON public.inbox_20270106 USING btree (subject);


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
-- Name: outbox_20270106_created_at_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270106_created_at_idx ON public.outbox_20270106 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270106_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270106_shard_seq_idx ON public.outbox_20270106 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270106_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270106_subject_idx ON public.outbox_20270106 USING btree (subject);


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
-- Name: inbox_20270106_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270106_pkey;


--
-- Name: inbox_20270106_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270106_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270106_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270106_created_at_idx;


--
-- Name: outbox_20270106_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270106_pkey;


--
-- Name: outbox_20270106_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270106_shard_seq_idx;


--
-- Name: outbox_20270106_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270106_subject_idx;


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
-- Name: TABLE inbox_20270106; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270106 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270106 TO notification_app;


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
-- Name: TABLE outbox_20270106; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270106 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270106 TO notification_app;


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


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
-- Name: public; Type: SCHEMA; Schema: -; Owner: order_owner
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO order_owner;

--
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_end_dead_letter() OWNER TO order_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_record_deletion() OWNER TO order_owner;

--
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_track_deletions(target regclass, link text) OWNER TO order_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: public; Owner: order_owner
--

CREATE FUNCTION public.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION public.day_floor(day date) OWNER TO order_owner;

--
-- Name: drop_day(text, date); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.drop_day(parent text, day date) OWNER TO order_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.make_day(parent text, day date) OWNER TO order_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alembic_version; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE public.alembic_version OWNER TO order_owner;

--
-- Name: applied_migrations; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.applied_migrations OWNER TO order_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: chassis_carried; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE public.chassis_carried OWNER TO order_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: chassis_carried_tables; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE public.chassis_carried_tables OWNER TO order_owner;

--
-- Name: chassis_contracts; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_contracts (
    digest text NOT NULL,
    snapshot text NOT NULL,
    deployed_at timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_contracts OWNER TO order_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE public.chassis_deleted OWNER TO order_owner;

--
-- Name: chassis_erasures; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.chassis_erasures OWNER TO order_owner;

--
-- Name: chassis_migrations; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.chassis_migrations OWNER TO order_owner;

--
-- Name: chassis_new_fields; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_new_fields (
    field text NOT NULL
);


ALTER TABLE public.chassis_new_fields OWNER TO order_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE public.chassis_recovery OWNER TO order_owner;

--
-- Name: chassis_subscriptions; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_subscriptions OWNER TO order_owner;

--
-- Name: effects; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.effects OWNER TO order_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO order_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.idempotency OWNER TO order_owner;

--
-- Name: inbox; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox OWNER TO order_owner;

--
-- Name: inbox_20270108; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox_20270108 OWNER TO order_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox_default OWNER TO order_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: invalidations; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.invalidations OWNER TO order_owner;

--
-- Name: members; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE public.members OWNER TO order_owner;

--
-- Name: orders; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.orders (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    customer text NOT NULL,
    email text NOT NULL,
    status text NOT NULL,
    reason text,
    items jsonb NOT NULL,
    total_cents bigint NOT NULL,
    currency character(3) NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    action jsonb,
    action_required_at timestamp with time zone,
    cancelled_by text,
    CONSTRAINT orders_reason CHECK (((status = 'cancelled'::text) = (reason IS NOT NULL))),
    CONSTRAINT orders_status CHECK ((status = ANY (ARRAY['pending'::text, 'confirmed'::text, 'cancelled'::text])))
);


ALTER TABLE public.orders OWNER TO order_owner;

--
-- Name: outbox; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox OWNER TO order_owner;

--
-- Name: outbox_20270108; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox_20270108 OWNER TO order_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE public.outbox_blocked OWNER TO order_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox_default OWNER TO order_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: parked; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.parked OWNER TO order_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: partitions; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE public.partitions OWNER TO order_owner;

--
-- Name: products; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.products (
    sku text NOT NULL,
    name text NOT NULL,
    price_cents integer NOT NULL,
    currency character(3) NOT NULL,
    version integer NOT NULL,
    withdrawn boolean DEFAULT false NOT NULL,
    CONSTRAINT products_price_cents_check CHECK ((price_cents > 0))
);


ALTER TABLE public.products OWNER TO order_owner;

--
-- Name: quarantine; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE public.quarantine OWNER TO order_owner;

--
-- Name: stock; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.stock (
    sku text NOT NULL,
    stocked integer NOT NULL,
    available integer NOT NULL,
    reserved integer NOT NULL,
    sold integer NOT NULL,
    CONSTRAINT stock_adds_up CHECK ((stocked = ((available + reserved) + sold))),
    CONSTRAINT stock_not_negative CHECK (((available >= 0) AND (reserved >= 0) AND (sold >= 0)))
)
WITH (fillfactor='50');


ALTER TABLE public.stock OWNER TO order_owner;

--
-- Name: suspects; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.suspects OWNER TO order_owner;

--
-- Name: inbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0003_staff
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
1	0001	0001	2027-01-08 20:04:02.236016+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508	5e9cd555a573123ddde0a713b8724a4cac3e9bf649abe2b19fb0034cc5e63b58
2	0002_action	0001	2027-01-08 20:04:02.236016+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d	2f92e8fc57f9e0b1127e9d6a77c509264063cda2d144ad6bddab36b9b65d91f7
3	0003_staff	0001	2027-01-08 20:04:02.236016+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864	76af84f3e2d6938915d3a47ebc5f80da27809416d40fc7b6083f1915f18564cd
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_carried_tables (name) FROM stdin;
chassis_erasures
\.


--
-- Data for Name: chassis_contracts; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_contracts (digest, snapshot, deployed_at) FROM stdin;
cc202eaafcbcc91a88af1ca31ca2cdd01057ec35ebc5ab05395c818956ed1b29	{\n  "services": [\n    "notification",\n    "order",\n    "payment"\n  ],\n  "payloads": {\n    "order.placed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.confirmed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.cancelled.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents", "was_paid"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n        "payment": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "erasure.requested.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n        "payment": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.action_required.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reference": {"type": "string"}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "reference", "ttl_seconds", "url"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "ttl_seconds", "url"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.captured.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.declined.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["reason", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"reason": {"type": "string"}}, "required": ["reason"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.voided.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reference": {"type": "string"}}, "required": ["reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email", "reference", "settles_debt"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"},\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.charged_back.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.sent.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}}, "required": ["key", "kind"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.failed.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    }\n  },\n  "accepted": [],\n  "known": []\n}\n	2027-01-08 20:04:02.798362+00
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
01a2f6e7-1f56-706c-b697-4946e6db7223	0	0	paid	0	admin	2027-01-08 20:04:31.701958+00	\N	2027-01-08 20:04:31.701958+00	01a2f6e6-c288-757f-979a-ac6b136a828a	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-08T20:04:31.701958Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	[]	\N
01a2f6e6-c55b-7557-a321-6919560cd4ce	0	7	refunded	7	admin	2027-01-08 20:04:08.666181+00	2027-01-08 20:04:14.951517+00	\N	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	{"last": true, "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": false, "found": true, "before": "2027-01-08T20:04:13.935866Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "payment_token": "[erased]"}, "joined": "01a2f6e6-ac3c-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2f6e6-aa94-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.externally_refunded.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]	2027-01-08 20:04:12.87868+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-08 20:04:02.236016+00
0002_retry_state	\N	2027-01-08 20:04:02.236016+00
0003_effect_scheduling	\N	2027-01-08 20:04:02.236016+00
0004_relay_recovery	\N	2027-01-08 20:04:02.236016+00
0005_migration_files	\N	2027-01-08 20:04:02.236016+00
0006_erasures	\N	2027-01-08 20:04:02.236016+00
0007_sidecar_origin	\N	2027-01-08 20:04:02.236016+00
0008_superseded_dead_letters	\N	2027-01-08 20:04:02.236016+00
0009_migration_fingerprints	\N	2027-01-08 20:04:02.236016+00
0010_erased_copies	\N	2027-01-08 20:04:02.236016+00
0011_carried_rows	\N	2027-01-08 20:04:02.236016+00
0012_subscriptions	\N	2027-01-08 20:04:02.236016+00
0013_late_events	\N	2027-01-08 20:04:02.236016+00
0014_one_state	0004_relay_recovery	2027-01-08 20:04:02.236016+00
0015_contracts	\N	2027-01-08 20:04:02.236016+00
0016_former_users	\N	2027-01-08 20:04:02.236016+00
\.


--
-- Data for Name: chassis_new_fields; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_new_fields (field) FROM stdin;
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_subscriptions (type, since) FROM stdin;
notification.erasure_reported.v1	2027-01-08 20:04:02.236016+00
notification.failed.v1	2027-01-08 20:04:02.236016+00
notification.sent.v1	2027-01-08 20:04:02.236016+00
payment.action_required.v1	2027-01-08 20:04:02.236016+00
payment.captured.v1	2027-01-08 20:04:02.236016+00
payment.charged_back.v1	2027-01-08 20:04:02.236016+00
payment.declined.v1	2027-01-08 20:04:02.236016+00
payment.erasure_reported.v1	2027-01-08 20:04:02.236016+00
payment.refunded.v1	2027-01-08 20:04:02.236016+00
payment.voided.v1	2027-01-08 20:04:02.236016+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-08 20:04:21.759847+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
paid	POST /orders	9dcfc4cb-3df3-440c-9a07-c304737113d3	01a2f6e6-c288-757f-979a-ac6b136a828a	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2f6e6-c288-757f-979a-ac6b136a828a", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633238382d373537662d393739612d616336623133366138323861222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a30372e3935303531375a227d	1	2027-01-08 20:04:07.950517+00
declined	POST /orders	4b36ee67-aa79-4b3d-bc55-e0a9f2039fce	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2f6e6-c2b1-75cc-a639-bc36380bc4e2", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633262312d373563632d613633392d626333363338306263346532222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a30372e3938353933315a227d	1	2027-01-08 20:04:07.985931+00
unreachable	POST /orders	859be5d3-0cb1-47a2-a69b-cc0a76409301	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2f6e6-c2bd-755b-8b1a-17270178e1ae", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633262642d373535622d386231612d313732373031373865316165222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a30372e3939383035355a227d	1	2027-01-08 20:04:07.998055+00
voiding	POST /orders	862a1644-8608-4aae-be89-24a3a2f8257d	01a2f6e6-e14c-7448-96bf-2db9987f96dc	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2f6e6-e14c-7448-96bf-2db9987f96dc", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d653134632d373434382d393662662d326462393938376639366463222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3832303635325a227d	1	2027-01-08 20:04:15.820652+00
voided	POST /orders	783d2395-0403-46da-be9e-00cc2774df11	01a2f6e6-c2d6-7079-8344-714cb5d146d4	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2f6e6-c2d6-7079-8344-714cb5d146d4", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633264362d373037392d383334342d373134636235643134366434222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a30382e3032333036305a227d	1	2027-01-08 20:04:08.02306+00
admin	POST /erasures	complete	01a2f6e6-c558-70c2-9837-99bda785e4a8	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2f6e6-c55b-7557-a321-6919560cd4ce", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633535622d373535372d613332312d363931393536306364346365222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30385432303a30343a30382e3636363138315a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-08 20:04:08.666181+00
refunded	POST /orders	d6b8df25-0229-4b3a-a8b4-75d8036233d1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d633263622d373065632d623965662d623163633531383565343938222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a30382e3031323138305a227d	1	2027-01-08 20:04:08.01218+00
authenticated	POST /orders	4af2ea39-8748-4243-9160-8aeada4ae96e	01a2f6e6-de54-7232-8dd1-c8b1ab611845	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2f6e6-de54-7232-8dd1-c8b1ab611845", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d646535342d373233322d386464312d633862316162363131383435222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3036313134395a227d	1	2027-01-08 20:04:15.061149+00
authenticating	POST /orders	9dc7b9d2-c464-4bef-a500-99ca5641f74f	01a2f6e6-de5b-7268-8551-8fc02e52c415	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2f6e6-de5b-7268-8551-8fc02e52c415", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d646535622d373236382d383535312d386663303265353263343135222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3036383438335a227d	1	2027-01-08 20:04:15.068483+00
awaiting-refund	POST /orders	10015dae-b374-42ed-a66e-afb559176555	01a2f6e6-de62-763a-b175-2380fe223bce	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2f6e6-de62-763a-b175-2380fe223bce", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d646536322d373633612d623137352d323338306665323233626365222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3037353136375a227d	1	2027-01-08 20:04:15.075167+00
refunding	POST /orders	2c6d7beb-a587-4baf-acdf-2e647673705e	01a2f6e6-e009-7467-9951-33a7ceb8d94b	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2f6e6-e009-7467-9951-33a7ceb8d94b", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d653030392d373436372d393935312d333361376365623864393462222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3439373936345a227d	1	2027-01-08 20:04:15.497964+00
parked	POST /orders	9fec1c0a-324c-4202-8cd4-e3f80d352bf6	01a2f6e6-e098-725a-9fea-89b26a0868a4	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2f6e6-e098-725a-9fea-89b26a0868a4", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d653039382d373235612d396665612d383962323661303836386134222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3634303838365a227d	1	2027-01-08 20:04:15.640886+00
charging	POST /orders	92df5b84-3d57-40ce-963d-949d7ce3c67b	01a2f6e6-e144-77ba-b59c-df8d388d1270	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2f6e6-e144-77ba-b59c-df8d388d1270", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d653134342d373762612d623539632d646638643338386431323730222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3831333036385a227d	1	2027-01-08 20:04:15.813068+00
unheard	POST /orders	4bcf29f7-24f0-4939-bf0a-1d03b76fff14	01a2f6e6-f345-7190-9684-968c40a761ec	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2f6e6-f345-7190-9684-968c40a761ec", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d663334352d373139302d393638342d393638633430613736316563222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a32302e3432323038335a227d	1	2027-01-08 20:04:20.422083+00
overdue	POST /orders	9448ddaf-45fd-4cba-9c64-8a35e70f1edd	01a2f6e6-f939-7160-87bc-d4d26df7b1e3	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2f6e6-f939-7160-87bc-d4d26df7b1e3", "content-type": "application/json"}	\\x7b226964223a2230316132663665362d663933392d373136302d383762632d643464323664663762316533222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30385432303a30363a35312e3935383935375a227d	1	2027-01-08 20:04:21.958957+00
unpublished	POST /orders	88be5788-7a2f-4409-b9e9-3bcf6b7b76c3	01a2f6e7-1f4f-74b1-aed1-b2a9123ae480	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2f6e7-1f4f-74b1-aed1-b2a9123ae480", "content-type": "application/json"}	\\x7b226964223a2230316132663665372d316634662d373462312d616564312d623261393132336165343830222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31355432303a30343a33312e3639363235395a227d	1	2027-01-08 20:04:31.696259+00
admin	POST /erasures	pending	01a2f6e7-1f55-7006-82ea-4fa5d673ac14	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2f6e7-1f56-706c-b697-4946e6db7223", "content-type": "application/json"}	\\x7b226964223a2230316132663665372d316635362d373036632d623639372d343934366536646237323233222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30385432303a30343a33312e3730313935385a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-08 20:04:31.701958+00
\.


--
-- Data for Name: inbox_20270108; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270108 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2f6e6-c2a3-7eb3-b96b-8d4d39c1396b	1	payment	payment.captured.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	1	2027-01-08 20:04:08.090145+00
01a2f6e6-c2b6-7328-b848-ac793293be1c	2	payment	payment.declined.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	1	2027-01-08 20:04:08.116598+00
01a2f6e6-c2c2-7286-b888-c7d47a15b312	3	payment	payment.captured.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	1	2027-01-08 20:04:08.116598+00
01a2f6e6-c2d1-7e40-8d33-8a8426e834d0	4	payment	payment.captured.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	1	2027-01-08 20:04:08.116598+00
01a2f6e6-c2e9-7aaa-bee3-47a6f32f38fe	5	payment	payment.voided.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	1	2027-01-08 20:04:08.13635+00
01a2f6e6-c2e9-7381-9e14-9a6d5e503e81	6	notification	notification.sent.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	1	2027-01-08 20:04:08.141178+00
01a2f6e6-c37d-75da-a697-d71b76442d87	7	payment	payment.refunded.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	2	1	2027-01-08 20:04:08.219972+00
01a2f6e6-c2d4-705d-9e10-9f73bed4dca3	8	notification	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	1	2027-01-08 20:04:08.230561+00
01a2f6e6-c2a6-79ea-b149-1c6434a09a3a	9	notification	notification.sent.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	1	2027-01-08 20:04:08.230561+00
01a2f6e6-c2b9-7cdf-b1fb-61af4cb5b596	10	notification	notification.sent.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	1	2027-01-08 20:04:08.230561+00
01a2f6e6-c2c5-7852-8a94-d0b22c0b96aa	11	notification	notification.failed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	1	2027-01-08 20:04:08.230561+00
01a2f6e6-c37d-7da1-b571-9cf273302685	12	notification	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	1	2027-01-08 20:04:08.24818+00
01a2f6e6-c37f-7c5a-8d4b-e939f9b0620b	13	notification	notification.sent.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	1	2027-01-08 20:04:08.253798+00
01a2f6e6-c669-7774-b918-6fe4cf369c50	14	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	1	2027-01-08 20:04:09.004267+00
01a2f6e6-c669-7190-a849-977736223d23	15	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	1	2027-01-08 20:04:09.02618+00
01a2f6e6-ca30-7389-9bad-682957ca599d	16	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	1	2027-01-08 20:04:09.929866+00
01a2f6e6-ca30-732e-89c6-9a41fecc281b	17	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	1	2027-01-08 20:04:09.936045+00
01a2f6e6-ce1d-7e82-b1f5-d138be0df4c9	18	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	1	2027-01-08 20:04:10.949141+00
01a2f6e6-ce1d-7086-8304-28968d3d017f	19	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	1	2027-01-08 20:04:10.960468+00
01a2f6e6-d203-7690-8473-0750715d6ecd	20	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	1	2027-01-08 20:04:11.940271+00
01a2f6e6-d203-709f-b051-85ecf7cb786a	21	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	1	2027-01-08 20:04:11.945069+00
01a2f6e6-d5e8-7002-99ce-c452cd2ca969	22	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	1	2027-01-08 20:04:12.941612+00
01a2f6e6-d5e8-7c27-9c92-246cd28bb160	23	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	1	2027-01-08 20:04:12.947363+00
01a2f6e6-d9c5-705c-bbb5-e347ce040001	24	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	1	2027-01-08 20:04:13.92402+00
01a2f6e6-d9c5-7a94-85c3-938824773658	25	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	1	2027-01-08 20:04:13.935866+00
01a2f6e6-ddbb-7775-bf05-8533d445152f	26	notification	notification.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	1	2027-01-08 20:04:14.935959+00
01a2f6e6-ddbb-7217-b451-b30da9074550	27	payment	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	1	2027-01-08 20:04:14.951517+00
01a2f6e6-de58-7f25-959d-44b09bac3653	28	payment	payment.action_required.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	1	2027-01-08 20:04:15.096109+00
01a2f6e6-de5f-7c22-8422-7893899d97ed	29	payment	payment.action_required.v1	01a2f6e6-de5b-7268-8551-8fc02e52c415	1	1	2027-01-08 20:04:15.10503+00
01a2f6e6-de66-73ca-b3a6-10def3f7416e	30	payment	payment.captured.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	1	2027-01-08 20:04:15.109009+00
01a2f6e6-de69-734a-91d8-1b4aa26db4a5	31	notification	notification.sent.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	1	2027-01-08 20:04:15.126225+00
01a2f6e6-defc-7a41-b153-a2034abf881d	32	payment	payment.captured.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	2	1	2027-01-08 20:04:15.272315+00
01a2f6e6-deff-713d-a6ed-a2ebb54a2773	33	notification	notification.sent.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	1	2027-01-08 20:04:15.331715+00
01a2f6e6-e00d-7358-bec1-35cf7e22092a	34	payment	payment.captured.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	1	2027-01-08 20:04:15.517632+00
01a2f6e6-df83-73da-9013-f7aaea921112	35	notification	notification.sent.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	1	2027-01-08 20:04:15.533486+00
01a2f6e6-e010-7a4e-83c0-359068b82620	36	notification	notification.sent.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	1	2027-01-08 20:04:15.738464+00
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.members (name, available, since, expires_at) FROM stdin;
vm:8200	t	2027-01-08 20:04:21.881616+00	2027-01-08 20:04:33.872401+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2f6e6-c2d6-7079-8344-714cb5d146d4	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:08.02306+00	2126-12-15 20:04:08.02306+00	\N	\N	\N
01a2f6e6-c288-757f-979a-ac6b136a828a	2	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:07.950517+00	2126-12-15 20:04:07.950517+00	\N	\N	\N
01a2f6e6-c2bd-755b-8b1a-17270178e1ae	2	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:07.998055+00	2126-12-15 20:04:07.998055+00	\N	\N	\N
01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	2	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:07.985931+00	2126-12-15 20:04:07.985931+00	\N	\N	\N
01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	0	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:08.01218+00	2126-12-15 20:04:08.01218+00	\N	\N	\N
01a2f6e6-de5b-7268-8551-8fc02e52c415	1	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.068483+00	2126-12-15 20:04:15.068483+00	{"url": "http://localhost:8191/bank/ch_ad9f37009804d516c1f47d27", "client_secret": null}	2027-01-08 20:04:15.10503+00	\N
01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.061149+00	2126-12-15 20:04:15.061149+00	\N	2027-01-08 20:04:15.096109+00	\N
01a2f6e6-de62-763a-b175-2380fe223bce	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.075167+00	2126-12-15 20:04:15.075167+00	\N	\N	\N
01a2f6e6-e098-725a-9fea-89b26a0868a4	0	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.640886+00	2126-12-15 20:04:15.640886+00	\N	\N	\N
01a2f6e6-e144-77ba-b59c-df8d388d1270	0	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.813068+00	2126-12-15 20:04:15.813068+00	\N	\N	\N
01a2f6e6-e14c-7448-96bf-2db9987f96dc	0	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.820652+00	2126-12-15 20:04:15.820652+00	\N	\N	\N
01a2f6e6-e009-7467-9951-33a7ceb8d94b	3	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:15.497964+00	2126-12-15 20:04:15.497964+00	\N	\N	\N
01a2f6e6-f345-7190-9684-968c40a761ec	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:20.422083+00	2126-12-15 20:04:20.422083+00	\N	\N	\N
01a2f6e6-f939-7160-87bc-d4d26df7b1e3	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:21.958957+00	2027-01-08 20:06:51.958957+00	\N	\N	\N
01a2f6e7-1f4f-74b1-aed1-b2a9123ae480	0	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-08 20:04:31.696259+00	2126-12-15 20:04:31.696259+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270108; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270108 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2f6e6-c2a1-7042-9a71-7d1ffc26548f	1	2	order.placed.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-15T20:04:07.950517Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-c27f-735e-8dc0-9142ef119131	\N	\N	2027-01-08 20:04:07.950517+00	2027-01-08 20:04:07.950517+00	f
01a2f6e6-c2b4-7241-a057-abe6148c1fd3	2	2	order.placed.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-15T20:04:07.985931Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	\N	\N	2027-01-08 20:04:07.985931+00	2027-01-08 20:04:07.985931+00	f
01a2f6e6-c2c0-7378-8887-cf865132b224	3	2	order.placed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-15T20:04:07.998055Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	\N	\N	2027-01-08 20:04:07.998055+00	2027-01-08 20:04:07.998055+00	f
01a2f6e6-c2d8-718a-b8dc-aa5500384315	5	0	order.placed.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-15T20:04:08.023060Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2f6e6-c2d5-70ee-8f35-762a47709600	\N	\N	2027-01-08 20:04:08.02306+00	2027-01-08 20:04:08.02306+00	f
01a2f6e6-c2e7-7145-af37-51170fa7d554	6	0	order.cancelled.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "was_paid": false, "total_cents": 4500}	01a2f6e6-c2df-760e-b68d-c6c42e6261b3	\N	\N	2027-01-08 20:04:08.035709+00	2027-01-08 20:04:08.035709+00	f
01a2f6e6-c2a4-79d7-8884-db824243c1ff	7	2	order.confirmed.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2f6e6-c27f-735e-8dc0-9142ef119131	01a2f6e6-c2a3-7eb3-b96b-8d4d39c1396b	\N	2027-01-08 20:04:08.090145+00	2027-01-08 20:04:08.090145+00	f
01a2f6e6-c2b7-7004-8a1b-054f2c65a7e5	8	2	order.cancelled.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "was_paid": false, "total_cents": 4500}	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	01a2f6e6-c2b6-7328-b848-ac793293be1c	\N	2027-01-08 20:04:08.116598+00	2027-01-08 20:04:08.116598+00	f
01a2f6e6-c2c3-7558-858d-f619ce220827	9	2	order.confirmed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	01a2f6e6-c2c2-7286-b888-c7d47a15b312	\N	2027-01-08 20:04:08.116598+00	2027-01-08 20:04:08.116598+00	f
01a2f6e6-c668-7621-bcce-70c157742bfa	12	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2d800-9e3e-0000-0000-000000000000", "before": "2027-01-08T20:04:08.666181Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2f6e6-c62f-743b-9fdf-b467ede89ca4	\N	\N	2027-01-08 20:04:08.89306+00	2027-01-08 20:04:08.89306+00	f
01a2f6e6-ca2f-77ee-96d1-43ff5995a148	13	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2d800-a218-0000-0000-000000000000", "before": "2027-01-08T20:04:09.026180Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2f6e6-ca16-7799-a09c-e8faa6904575	\N	\N	2027-01-08 20:04:09.878988+00	2027-01-08 20:04:09.878988+00	f
01a2f6e6-ce1c-74c0-b8c0-cfd1ca8fbdfb	14	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	{"last": false, "user": "refunded", "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": false, "round": 3, "since": "01a2d800-a602-0000-0000-000000000000", "before": "2027-01-08T20:04:09.936045Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498"]}	01a2f6e6-cdfe-7158-864d-298947d51c7e	\N	\N	2027-01-08 20:04:10.880321+00	2027-01-08 20:04:10.880321+00	f
01a2f6e6-d202-7282-968e-51a4de020603	15	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	{"last": false, "user": "refunded", "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": false, "round": 4, "since": "01a2d800-a9e6-0000-0000-000000000000", "before": "2027-01-08T20:04:09.936045Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "4f63bb49-c9d0-5d2d-a94d-967bc7a52938", "c1e435e2-51f5-57dc-8959-2a2b2bf97d96", "e07bf728-b915-5b7c-8554-98b06aa71796"]}	01a2f6e6-d1e3-7355-860f-e4db172426f6	\N	\N	2027-01-08 20:04:11.876391+00	2027-01-08 20:04:11.876391+00	f
01a2f6e6-c2cf-7284-9078-47a575df63e6	4	0	order.placed.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-15T20:04:08.012180Z", "total_cents": 4500, "payment_token": "[erased]"}	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	\N	\N	2027-01-08 20:04:08.01218+00	2027-01-08 20:04:08.01218+00	f
01a2f6e6-c2d2-7ec6-8e88-c4bfce169f01	10	0	order.confirmed.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	01a2f6e6-c2d1-7e40-8d33-8a8426e834d0	\N	2027-01-08 20:04:08.116598+00	2027-01-08 20:04:08.116598+00	f
01a2f6e6-c37b-71bc-89a3-9ddae1594655	11	0	order.cancelled.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "was_paid": true, "total_cents": 4500}	01a2f6e6-c379-75a2-bf09-002361b697a9	\N	\N	2027-01-08 20:04:08.186138+00	2027-01-08 20:04:08.186138+00	f
01a2f6e6-d9c4-74a5-8284-a9ba9dcd202d	17	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	{"last": false, "user": "refunded", "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": true, "round": 6, "since": "01a2d800-b1b4-0000-0000-000000000000", "before": "2027-01-08T20:04:09.936045Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "4f63bb49-c9d0-5d2d-a94d-967bc7a52938", "c1e435e2-51f5-57dc-8959-2a2b2bf97d96", "e07bf728-b915-5b7c-8554-98b06aa71796"]}	01a2f6e6-d9b2-778a-8bab-a1d7b6183ade	\N	\N	2027-01-08 20:04:13.875107+00	2027-01-08 20:04:13.875107+00	f
01a2f6e6-d5e7-749d-959e-3144f52532e9	16	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	{"last": false, "user": "refunded", "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": true, "round": 5, "since": "01a2d800-adce-0000-0000-000000000000", "before": "2027-01-08T20:04:09.936045Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "4f63bb49-c9d0-5d2d-a94d-967bc7a52938", "c1e435e2-51f5-57dc-8959-2a2b2bf97d96", "e07bf728-b915-5b7c-8554-98b06aa71796"]}	01a2f6e6-d5cc-74e4-979c-32467b3e8ca2	\N	\N	2027-01-08 20:04:12.877991+00	2027-01-08 20:04:12.877991+00	f
01a2f6e6-de56-76bb-a621-772633bc2d1e	19	1	order.placed.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-15T20:04:15.061149Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2f6e6-de53-7198-961b-cb585dc3edec	\N	\N	2027-01-08 20:04:15.061149+00	2027-01-08 20:04:15.061149+00	f
01a2f6e6-de5d-75e3-b46a-8fb25d54931a	20	1	order.placed.v1	01a2f6e6-de5b-7268-8551-8fc02e52c415	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-15T20:04:15.068483Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2f6e6-de5b-7268-8551-8fbf3cba3e38	\N	\N	2027-01-08 20:04:15.068483+00	2027-01-08 20:04:15.068483+00	f
01a2f6e6-de64-70fe-9085-a18b617d4727	21	2	order.placed.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-15T20:04:15.075167Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-de62-763a-b175-237f920f9a50	\N	\N	2027-01-08 20:04:15.075167+00	2027-01-08 20:04:15.075167+00	f
01a2f6e6-ddba-7094-8ec8-7bac92b2c49b	18	0	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	{"last": true, "user": "refunded", "after": "01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498", "erase": false, "round": 7, "since": "01a2d800-b59c-0000-0000-000000000000", "before": "2027-01-08T20:04:13.935866Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2f6e6-dd9a-7370-90a5-c99b40258aad	\N	\N	2027-01-08 20:04:14.875587+00	2027-01-08 20:04:14.875587+00	f
01a2f6e6-de67-7460-ba01-31c5ad665775	22	2	order.confirmed.v1	01a2f6e6-de62-763a-b175-2380fe223bce	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2f6e6-de62-763a-b175-237f920f9a50	01a2f6e6-de66-73ca-b3a6-10def3f7416e	\N	2027-01-08 20:04:15.109009+00	2027-01-08 20:04:15.109009+00	f
01a2f6e6-defd-7aed-90af-9ecdf9ac35ed	23	1	order.confirmed.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2f6e6-defe-742f-94e5-5a4315addfad	01a2f6e6-defc-7a41-b153-a2034abf881d	\N	2027-01-08 20:04:15.272315+00	2027-01-08 20:04:15.272315+00	f
01a2f6e6-e00e-761e-8fc8-7040248e7d69	26	3	order.confirmed.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2f6e6-e008-707b-bd88-19a7eac8e4da	01a2f6e6-e00d-7358-bec1-35cf7e22092a	\N	2027-01-08 20:04:15.517632+00	2027-01-08 20:04:15.517632+00	f
01a2f6e6-df81-774d-a153-139a277a00af	24	2	order.cancelled.v1	01a2f6e6-de62-763a-b175-2380fe223bce	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "was_paid": true, "total_cents": 4500}	01a2f6e6-df7f-76ac-b780-32c610a9f4d7	\N	\N	2027-01-08 20:04:15.360407+00	2027-01-08 20:04:15.360407+00	f
01a2f6e6-e00b-76fc-8dcc-760547084bd9	25	3	order.placed.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-15T20:04:15.497964Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-e008-707b-bd88-19a7eac8e4da	\N	\N	2027-01-08 20:04:15.497964+00	2027-01-08 20:04:15.497964+00	f
01a2f6e6-e09a-723f-a20c-b6de048f25c9	27	0	order.placed.v1	01a2f6e6-e098-725a-9fea-89b26a0868a4	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-15T20:04:15.640886Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-e097-73ee-826f-101e1d8dd6b1	\N	\N	2027-01-08 20:04:15.640886+00	2027-01-08 20:04:15.640886+00	f
01a2f6e6-e146-7088-8b9e-3cae5331c9ec	28	0	order.placed.v1	01a2f6e6-e144-77ba-b59c-df8d388d1270	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-15T20:04:15.813068Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-e143-71f9-aafe-8cf459ea8b7b	\N	\N	2027-01-08 20:04:15.813068+00	2027-01-08 20:04:15.813068+00	f
01a2f6e6-e14d-7497-abd7-2c3cc2a219ba	29	0	order.placed.v1	01a2f6e6-e14c-7448-96bf-2db9987f96dc	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-15T20:04:15.820652Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-e14b-77d4-95bd-cc15f78f8ad4	\N	\N	2027-01-08 20:04:15.820652+00	2027-01-08 20:04:15.820652+00	f
01a2f6e6-e15f-7205-a7bd-d509244015a7	30	0	order.cancelled.v1	01a2f6e6-e14c-7448-96bf-2db9987f96dc	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "was_paid": false, "total_cents": 4500}	01a2f6e6-e15d-76e1-809a-0cf6d8a07aaa	\N	\N	2027-01-08 20:04:15.837816+00	2027-01-08 20:04:15.837816+00	f
01a2f6e6-e165-747b-99e7-be3dde1f5c22	31	3	order.cancelled.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "was_paid": true, "total_cents": 4500}	01a2f6e6-e163-74e4-ae13-d1152c57ac40	\N	\N	2027-01-08 20:04:15.844665+00	2027-01-08 20:04:15.844665+00	f
01a2f6e6-f347-72a3-a099-9a01cf1e9b4b	32	0	order.placed.v1	01a2f6e6-f345-7190-9684-968c40a761ec	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-15T20:04:20.422083Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-f344-73c3-9174-b5f20b1112cb	\N	\N	2027-01-08 20:04:20.422083+00	2027-01-08 20:04:20.422083+00	f
01a2f6e6-f95b-7428-87db-c175ac119e02	33	3	order.placed.v1	01a2f6e6-f939-7160-87bc-d4d26df7b1e3	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-08T20:06:51.958957Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e6-f92e-7509-ba75-ec3e391101b4	\N	\N	2027-01-08 20:04:21.958957+00	2027-01-08 20:04:21.958957+00	f
01a2f6e7-1f51-7502-bd93-afb8a8d7f9ca	34	0	order.placed.v1	01a2f6e7-1f4f-74b1-aed1-b2a9123ae480	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-15T20:04:31.696259Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2f6e7-1f4e-76b5-93ce-cfd6b2d81784	\N	\N	2027-01-08 20:04:31.696259+00	\N	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	vm:8200	1
1	t	vm:8200	1
2	t	vm:8200	3
3	t	vm:8200	3
\.


--
-- Data for Name: products; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.products (sku, name, price_cents, currency, version, withdrawn) FROM stdin;
concert-balcony	Concert, on the balcony	6000	EUR	1	f
concert-floor	Concert, on the floor	4500	EUR	1	f
festival-day	Festival, one day	12900	EUR	1	f
ticket	Ticket	4500	EUR	1	f
old	Old	100	EUR	2	t
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.quarantine (subject) FROM stdin;
\.


--
-- Data for Name: stock; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.stock (sku, stocked, available, reserved, sold) FROM stdin;
concert-balcony	1000	1000	0	0
concert-floor	1000	1000	0	0
festival-day	1000	1000	0	0
old	1	1	0	0
ticket	100	91	6	3
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 3, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.chassis_carried_position_seq', 1, false);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 36, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 34, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.parked_position_seq', 1, false);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


--
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_contracts chassis_contracts_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_contracts
    ADD CONSTRAINT chassis_contracts_pkey PRIMARY KEY (digest);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


--
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_new_fields chassis_new_fields_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_new_fields
    ADD CONSTRAINT chassis_new_fields_pkey PRIMARY KEY (field);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


--
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20270108 inbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270108
    ADD CONSTRAINT inbox_20270108_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: orders orders_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20270108 outbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270108
    ADD CONSTRAINT outbox_20270108_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


--
-- Name: products products_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (sku);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: stock stock_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.stock
    ADD CONSTRAINT stock_pkey PRIMARY KEY (sku);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: chassis_erasures_due; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX chassis_erasures_due ON public.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_open ON public.effects USING btree (kind, seq) WHERE open;


--
-- Name: effects_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_subject ON public.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX idempotency_age ON public.idempotency USING btree (created_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_subject ON ONLY public.inbox USING btree (subject);


--
-- Name: inbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270108_subject_idx ON public.inbox_20270108 USING btree (subject);


--
-- Name: inbox_default_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_default_age ON public.inbox_default USING btree (handled_at);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX invalidations_age ON public.invalidations USING btree (created_at);


--
-- Name: orders_deadline; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX orders_deadline ON public.orders USING btree (expires_at) WHERE (status = 'pending'::text);


--
-- Name: orders_of_customer; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX orders_of_customer ON public.orders USING btree (customer, id DESC);


--
-- Name: outbox_late; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_late ON ONLY public.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270108_created_at_idx ON public.outbox_20270108 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270108_shard_seq_idx ON public.outbox_20270108 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270108_subject_idx ON public.outbox_20270108 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_created_at_idx ON public.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_due ON public.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_in_sequence ON public.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_least_retried ON public.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270108_pkey;


--
-- Name: inbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270108_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270108_created_at_idx;


--
-- Name: outbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270108_pkey;


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270108_shard_seq_idx;


--
-- Name: outbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270108_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_default_created_at_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_default_subject_idx;


--
-- Name: orders chassis_deleted_customer; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER chassis_deleted_customer AFTER DELETE ON public.orders FOR EACH ROW EXECUTE FUNCTION public.chassis_record_deletion('customer');


--
-- Name: orders chassis_deleted_old_customer; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER chassis_deleted_old_customer AFTER UPDATE ON public.orders FOR EACH ROW WHEN (((to_jsonb(old.*) -> 'customer'::text) <> (to_jsonb(new.*) -> 'customer'::text))) EXECUTE FUNCTION public.chassis_record_deletion('customer');


--
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON public.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION public.chassis_end_dead_letter();


--
-- Name: stock stock_sku_fkey; Type: FK CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.stock
    ADD CONSTRAINT stock_sku_fkey FOREIGN KEY (sku) REFERENCES public.products(sku);


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: order_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO order_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_end_dead_letter() TO order_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_record_deletion() TO order_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) TO order_app;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.day_floor(day date) TO order_app;


--
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_day(parent text, day date) TO order_app;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_day(parent text, day date) TO order_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.alembic_version TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO order_app;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.applied_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.applied_migrations TO order_app;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.applied_migrations_position_seq TO order_app;


--
-- Name: TABLE chassis_carried; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_carried TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried TO order_app;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.chassis_carried_position_seq TO order_app;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_carried_tables TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried_tables TO order_app;


--
-- Name: TABLE chassis_contracts; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_contracts TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_contracts TO order_app;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_deleted TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_deleted TO order_app;


--
-- Name: TABLE chassis_erasures; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_erasures TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_erasures TO order_app;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_migrations TO order_app;


--
-- Name: TABLE chassis_new_fields; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_new_fields TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_new_fields TO order_app;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO order_app;


--
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_subscriptions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_subscriptions TO order_app;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.effects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO order_app;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.effects_seq_seq TO order_app;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.heartbeat TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO order_app;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.idempotency TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO order_app;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO order_app;


--
-- Name: TABLE inbox_20270108; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270108 TO order_app;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO order_app;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO order_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.invalidations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO order_app;


--
-- Name: TABLE members; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.members TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.members TO order_app;


--
-- Name: TABLE orders; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.orders TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.orders TO order_app;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO order_app;


--
-- Name: TABLE outbox_20270108; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270108 TO order_app;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_blocked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO order_app;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO order_app;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO order_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.parked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO order_app;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO order_app;


--
-- Name: TABLE partitions; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.partitions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partitions TO order_app;


--
-- Name: TABLE products; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.products TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO order_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.quarantine TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO order_app;


--
-- Name: TABLE stock; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.stock TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.stock TO order_app;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.suspects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT USAGE ON SEQUENCES  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT ALL ON FUNCTIONS  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;
ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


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
        own name := 'chassis_deleted_' || link;
    BEGIN
        IF EXISTS (SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
           AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = own) THEN
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(own) || ' AFTER DELETE ON ' || target
                || ' FOR EACH ROW EXECUTE FUNCTION chassis_record_deletion(' || quote_literal(link) || ')';
        END IF;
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
-- Name: inbox_20270106; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox_20270106 OWNER TO order_owner;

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
-- Name: outbox_20270106; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox_20270106 OWNER TO order_owner;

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
-- Name: inbox_20270106; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270106 FOR VALUES FROM ('01a2e84b-a000-0000-0000-000000000000') TO ('01a2ed71-fc00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270106; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270106 FOR VALUES FROM ('01a2e84b-a000-0000-0000-000000000000') TO ('01a2ed71-fc00-0000-0000-000000000000');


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
1	0001	0001	2027-01-06 06:54:51.031265+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508	5e9cd555a573123ddde0a713b8724a4cac3e9bf649abe2b19fb0034cc5e63b58
2	0002_action	0001	2027-01-06 06:54:51.031265+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d	2f92e8fc57f9e0b1127e9d6a77c509264063cda2d144ad6bddab36b9b65d91f7
3	0003_staff	0001	2027-01-06 06:54:51.031265+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864	76af84f3e2d6938915d3a47ebc5f80da27809416d40fc7b6083f1915f18564cd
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
2b2fe6873491e64c8ab4fee55def3c33739193afee85008de4ab3c1fd046900b	{\n  "services": [\n    "notification",\n    "order",\n    "payment"\n  ],\n  "payloads": {\n    "order.placed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.confirmed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.cancelled.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n        "payment": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "erasure.requested.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n        "payment": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.action_required.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reference": {"type": "string"}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "reference", "ttl_seconds", "url"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "ttl_seconds", "url"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.captured.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.declined.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["reason", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"reason": {"type": "string"}}, "required": ["reason"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.voided.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reference": {"type": "string"}}, "required": ["reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"},\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.charged_back.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.sent.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}}, "required": ["key", "kind"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.failed.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"properties": {"key": {"type": "string"}, "kind": {"type": "string"}, "reason": {"type": "string"}}, "required": ["key", "kind", "reason"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "notification.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "notification",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    }\n  },\n  "accepted": [],\n  "known": []\n}\n	2027-01-06 06:54:56.087942+00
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
01a2e9c8-0ab4-72fc-ac30-f47628e95f43	0	7	refunded	7	admin	2027-01-06 06:55:30.994109+00	2027-01-06 06:55:44.097703+00	\N	01a2e9c7-fae9-736c-9ab7-6e54083504b8	{"last": true, "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": false, "found": true, "before": "2027-01-06T06:55:42.061505Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "payment_token": "[erased]"}, "joined": "01a2e9c7-6e97-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e9c7-888b-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e9c7-7397-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]	2027-01-06 06:55:39.383427+00
01a2e9c8-d2ff-74d4-ad4f-192d52006898	0	0	paid	0	admin	2027-01-06 06:56:22.270796+00	\N	2027-01-06 06:56:23.946763+00	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-06T06:56:22.270796Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	["order: DeadlockDetectedError: deadlock detected"]	\N
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-06 06:54:51.031265+00
0002_retry_state	\N	2027-01-06 06:54:51.031265+00
0003_effect_scheduling	\N	2027-01-06 06:54:51.031265+00
0004_relay_recovery	\N	2027-01-06 06:54:51.031265+00
0005_migration_files	\N	2027-01-06 06:54:51.031265+00
0006_erasures	\N	2027-01-06 06:54:51.031265+00
0007_sidecar_origin	\N	2027-01-06 06:54:51.031265+00
0008_superseded_dead_letters	\N	2027-01-06 06:54:51.031265+00
0009_migration_fingerprints	\N	2027-01-06 06:54:51.031265+00
0010_erased_copies	\N	2027-01-06 06:54:51.031265+00
0011_carried_rows	\N	2027-01-06 06:54:51.031265+00
0012_subscriptions	\N	2027-01-06 06:54:51.031265+00
0013_late_events	\N	2027-01-06 06:54:51.031265+00
0014_one_state	0004_relay_recovery	2027-01-06 06:54:51.031265+00
0015_contracts	\N	2027-01-06 06:54:51.031265+00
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
notification.erasure_reported.v1	2027-01-06 06:54:51.031265+00
notification.failed.v1	2027-01-06 06:54:51.031265+00
notification.sent.v1	2027-01-06 06:54:51.031265+00
payment.action_required.v1	2027-01-06 06:54:51.031265+00
payment.captured.v1	2027-01-06 06:54:51.031265+00
payment.charged_back.v1	2027-01-06 06:54:51.031265+00
payment.declined.v1	2027-01-06 06:54:51.031265+00
payment.erasure_reported.v1	2027-01-06 06:54:51.031265+00
payment.refunded.v1	2027-01-06 06:54:51.031265+00
payment.voided.v1	2027-01-06 06:54:51.031265+00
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
1	2027-01-06 06:56:13.323307+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
paid	POST /orders	e267d558-41a8-472b-8d94-e04f9d715c15	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6", "content-type": "application/json"}	\\x7b226964223a2230316132653963372d663761382d373465642d623334332d653964336435613833326336222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a32362e3232313333365a227d	1	2027-01-06 06:55:26.221336+00
declined	POST /orders	2f104b3c-39e1-4c54-91b1-77e92b7e8f40	01a2e9c7-f98a-702e-8881-e7dea3a6088d	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2e9c7-f98a-702e-8881-e7dea3a6088d", "content-type": "application/json"}	\\x7b226964223a2230316132653963372d663938612d373032652d383838312d653764656133613630383864222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a32362e3630383636325a227d	1	2027-01-06 06:55:26.608662+00
unreachable	POST /orders	7de39632-d159-4137-a695-e96eb953be64	01a2e9c7-fa36-7662-b07e-d8be0818339a	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2e9c7-fa36-7662-b07e-d8be0818339a", "content-type": "application/json"}	\\x7b226964223a2230316132653963372d666133362d373636322d623037652d643862653038313833333961222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a32362e3737363630365a227d	1	2027-01-06 06:55:26.776606+00
voiding	POST /orders	a0c0a8df-6d65-46e2-95ba-444cdaccccbc	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2e9c8-4eaf-71e2-b609-61d7348a8ddd", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d346561662d373165322d623630392d363164373334386138646464222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34382e3430383239345a227d	1	2027-01-06 06:55:48.408294+00
voided	POST /orders	b986714b-ee06-4bc3-a864-1c95f632cfe1	01a2e9c7-fb66-748f-8cf1-672811abca8d	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2e9c7-fb66-748f-8cf1-672811abca8d", "content-type": "application/json"}	\\x7b226964223a2230316132653963372d666236362d373438662d386366312d363732383131616263613864222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a32372e3038323436365a227d	1	2027-01-06 06:55:27.082466+00
admin	POST /erasures	complete	01a2e9c8-0aab-7390-a637-cf6e78b77632	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2e9c8-0ab4-72fc-ac30-f47628e95f43", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d306162342d373266632d616333302d663437363238653935663433222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30365430363a35353a33302e3939343130395a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-06 06:55:30.994109+00
refunded	POST /orders	9038a9ab-1c3b-463c-8bdd-013b73feb8e1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2e9c7-fae9-736c-9ab7-6e54083504b8", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132653963372d666165392d373336632d396162372d366535343038333530346238222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a32362e3936323135335a227d	1	2027-01-06 06:55:26.962153+00
authenticated	POST /orders	8e926501-ad2d-47bf-bed5-314ba2754a02	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2e9c8-3e87-772a-ae5e-c3882346fcc9", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d336538372d373732612d616535652d633338383233343666636339222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34342e3237363333385a227d	1	2027-01-06 06:55:44.276338+00
authenticating	POST /orders	4d850f3b-5647-4e24-bb87-e2e714445064	01a2e9c8-3ee8-7199-9b46-8a3465f3a7f6	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2e9c8-3ee8-7199-9b46-8a3465f3a7f6", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d336565382d373139392d396234362d386133343635663361376636222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34342e3337353937375a227d	1	2027-01-06 06:55:44.375977+00
awaiting-refund	POST /orders	697db5e6-051b-4c18-ba84-71985ed42387	01a2e9c8-3f47-744a-bdfd-96c10074c862	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2e9c8-3f47-744a-bdfd-96c10074c862", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d336634372d373434612d626466642d393663313030373463383632222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34342e3436313331305a227d	1	2027-01-06 06:55:44.46131+00
refunding	POST /orders	ed813bd3-a9b7-42da-9a0e-dba5da488b4e	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d343934372d373132612d393366632d316165316531646464396435222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34372e3031363234395a227d	1	2027-01-06 06:55:47.016249+00
parked	POST /orders	3646352e-20ab-4414-a17c-97e0a3f40bbd	01a2e9c8-4af4-76e1-822c-dfda136efdc4	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2e9c8-4af4-76e1-822c-dfda136efdc4", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d346166342d373665312d383232632d646664613133366566646334222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34372e3434363137335a227d	1	2027-01-06 06:55:47.446173+00
charging	POST /orders	67ed8a00-45c4-411f-94b2-f67b35f057f0	01a2e9c8-4e58-72db-8aa3-180263cd9685	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2e9c8-4e58-72db-8aa3-180263cd9685", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d346535382d373264622d386161332d313830323633636439363835222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a34382e3331373732395a227d	1	2027-01-06 06:55:48.317729+00
unheard	POST /orders	4a43dd48-5d57-4551-a29f-9759a53f7fde	01a2e9c8-69f3-7742-9ebf-818c52d75f70	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2e9c8-69f3-7742-9ebf-818c52d75f70", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d363966332d373734322d396562662d383138633532643735663730222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35353a35352e3338313437325a227d	1	2027-01-06 06:55:55.381472+00
overdue	POST /orders	8e28ad00-bc90-4cdc-a231-3c712765e376	01a2e9c8-a044-7116-8acc-23f85861b4ee	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2e9c8-a044-7116-8acc-23f85861b4ee", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d613034342d373131362d386163632d323366383538363162346565222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30365430363a35383a33392e3538383433385a227d	1	2027-01-06 06:56:09.588438+00
unpublished	POST /orders	2f57aa64-4d45-46b9-a5dd-fb62019b78c4	01a2e9c8-d2c3-73fc-86df-9f47fe4fa87e	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2e9c8-d2c3-73fc-86df-9f47fe4fa87e", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d643263332d373366632d383664662d396634376665346661383765222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31335430363a35363a32322e3232323230355a227d	1	2027-01-06 06:56:22.222205+00
admin	POST /erasures	pending	01a2e9c8-d2fa-7620-9f22-73bd6ccb938f	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2e9c8-d2ff-74d4-ad4f-192d52006898", "content-type": "application/json"}	\\x7b226964223a2230316132653963382d643266662d373464342d616434662d313932643532303036383938222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30365430363a35363a32322e3237303739365a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-06 06:56:22.270796+00
\.


--
-- Data for Name: inbox_20270106; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270106 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e9c7-f893-7fa1-8b75-aafb0aadbd0e	1	payment	payment.captured.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	1	1	2027-01-06 06:55:28.086718+00
01a2e9c7-f9a8-744a-9daf-0c9c23523ede	2	payment	payment.declined.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	1	1	2027-01-06 06:55:28.345088+00
01a2e9c7-fa55-7ea9-bc9a-b365a964af42	3	payment	payment.captured.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	1	1	2027-01-06 06:55:28.345088+00
01a2e9c7-fb0c-7887-aab9-59a30ae67257	4	payment	payment.captured.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	1	2027-01-06 06:55:28.541885+00
01a2e9c7-fc32-7a45-9779-c633e0900518	5	payment	payment.voided.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	1	1	2027-01-06 06:55:28.541885+00
01a2e9c7-fc32-71ec-a623-00e892b3e94a	6	notification	notification.sent.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	1	1	2027-01-06 06:55:28.891337+00
01a2e9c7-f9ab-7d67-b688-688edc7afb0b	7	notification	notification.sent.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	1	1	2027-01-06 06:55:29.181255+00
01a2e9c7-f896-774c-bcaa-58452ac76a53	8	notification	notification.sent.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	1	1	2027-01-06 06:55:29.181255+00
01a2e9c7-fa58-7d0c-89ad-23ebbb912460	9	notification	notification.failed.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	1	1	2027-01-06 06:55:29.181255+00
01a2e9c7-fb0f-7b82-9bdd-33f5f19953fc	10	notification	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	1	2027-01-06 06:55:29.181255+00
01a2e9c8-02fc-77ec-936c-6dec5f8aaef5	11	notification	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	1	2027-01-06 06:55:29.547398+00
01a2e9c8-02fc-7792-ae34-bc26f7b66d3f	12	payment	payment.refunded.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	2	1	2027-01-06 06:55:29.62038+00
01a2e9c8-02fe-7511-b343-567e85f08a57	13	notification	notification.sent.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	1	2027-01-06 06:55:29.793383+00
01a2e9c8-0e27-70be-aa39-495e307a64db	14	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	1	1	2027-01-06 06:55:32.443234+00
01a2e9c8-0e27-7c83-8934-a8102f3392b2	15	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	1	1	2027-01-06 06:55:32.608964+00
01a2e9c8-1565-72cc-801a-3ae2666fcb68	16	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	2	1	2027-01-06 06:55:34.118214+00
01a2e9c8-1565-7b87-931d-72d7dc705927	17	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	2	1	2027-01-06 06:55:34.236656+00
01a2e9c8-1c96-74c1-9027-a337996b8204	18	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	3	1	2027-01-06 06:55:35.962907+00
01a2e9c8-1c96-73dc-be47-6545c01520e5	19	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	3	1	2027-01-06 06:55:35.984302+00
01a2e9c8-2473-7674-9324-f7431a47726a	20	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	4	1	2027-01-06 06:55:37.785941+00
01a2e9c8-2473-7344-9d34-55c4dee2a7a4	21	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	4	1	2027-01-06 06:55:37.920507+00
01a2e9c8-2cab-7f46-9e39-63f3adb61c16	22	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	5	1	2027-01-06 06:55:40.085666+00
01a2e9c8-2cab-7ca7-af3a-7aecc7e7a452	23	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	5	1	2027-01-06 06:55:40.122397+00
01a2e9c8-344a-78db-ab1e-335a93d7c886	24	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	6	1	2027-01-06 06:55:41.919904+00
01a2e9c8-344a-7244-aa44-328200eef5f6	25	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	6	1	2027-01-06 06:55:42.061505+00
01a2e9c8-3bc1-7fa7-bf88-81aab3f3c876	26	notification	notification.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	7	1	2027-01-06 06:55:43.914176+00
01a2e9c8-3bc1-7eba-9948-d0af1f558a42	27	payment	payment.erasure_reported.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	7	1	2027-01-06 06:55:44.097703+00
01a2e9c8-3ead-7f1f-b9a2-e3708dfff8bc	28	payment	payment.action_required.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	1	1	2027-01-06 06:55:44.594984+00
01a2e9c8-3f1c-7a38-9c88-35c1f81c2eff	29	payment	payment.action_required.v1	01a2e9c8-3ee8-7199-9b46-8a3465f3a7f6	1	1	2027-01-06 06:55:44.825495+00
01a2e9c8-3f67-7ceb-8fa9-e2b94254e93a	30	payment	payment.captured.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	1	2027-01-06 06:55:44.91489+00
01a2e9c8-3f6a-7ed6-b1aa-2f545de686a0	31	notification	notification.sent.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	1	2027-01-06 06:55:45.191723+00
01a2e9c8-438c-774a-b39d-34ecd4906ea5	32	payment	payment.captured.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	2	1	2027-01-06 06:55:46.345266+00
01a2e9c8-438f-752e-a1db-5b05812caf5f	33	notification	notification.sent.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	1	1	2027-01-06 06:55:46.58756+00
01a2e9c8-47c9-77b2-b9b4-6acb6fa1e261	34	notification	notification.sent.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	1	2027-01-06 06:55:46.847311+00
01a2e9c8-494d-7de4-8c88-eca99c2c59fd	35	payment	payment.captured.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	1	1	2027-01-06 06:55:47.196986+00
01a2e9c8-4950-7558-80c6-6ef137d9711e	36	notification	notification.sent.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	1	1	2027-01-06 06:55:47.446417+00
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
vm:8200	t	2027-01-06 06:56:09.38755+00	2027-01-06 06:56:21.363563+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2e9c7-fb66-748f-8cf1-672811abca8d	1	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:27.082466+00	2126-12-13 06:55:27.082466+00	\N	\N	\N
01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	2	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:26.221336+00	2126-12-13 06:55:26.221336+00	\N	\N	\N
01a2e9c7-fa36-7662-b07e-d8be0818339a	2	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:26.776606+00	2126-12-13 06:55:26.776606+00	\N	\N	\N
01a2e9c7-f98a-702e-8881-e7dea3a6088d	1	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:26.608662+00	2126-12-13 06:55:26.608662+00	\N	\N	\N
01a2e9c7-fae9-736c-9ab7-6e54083504b8	0	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:26.962153+00	2126-12-13 06:55:26.962153+00	\N	\N	\N
01a2e9c8-3ee8-7199-9b46-8a3465f3a7f6	2	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:44.375977+00	2126-12-13 06:55:44.375977+00	{"url": "http://localhost:8191/bank/ch_f92b2d81b67bd5b0310ac9c5", "client_secret": null}	2027-01-06 06:55:44.825495+00	\N
01a2e9c8-3e87-772a-ae5e-c3882346fcc9	1	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:44.276338+00	2126-12-13 06:55:44.276338+00	\N	2027-01-06 06:55:44.594984+00	\N
01a2e9c8-3f47-744a-bdfd-96c10074c862	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:44.46131+00	2126-12-13 06:55:44.46131+00	\N	\N	\N
01a2e9c8-4af4-76e1-822c-dfda136efdc4	0	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:47.446173+00	2126-12-13 06:55:47.446173+00	\N	\N	\N
01a2e9c8-4e58-72db-8aa3-180263cd9685	1	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:48.317729+00	2126-12-13 06:55:48.317729+00	\N	\N	\N
01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	1	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:48.408294+00	2126-12-13 06:55:48.408294+00	\N	\N	\N
01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	1	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:47.016249+00	2126-12-13 06:55:47.016249+00	\N	\N	\N
01a2e9c8-69f3-7742-9ebf-818c52d75f70	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:55:55.381472+00	2126-12-13 06:55:55.381472+00	\N	\N	\N
01a2e9c8-a044-7116-8acc-23f85861b4ee	2	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:56:09.588438+00	2027-01-06 06:58:39.588438+00	\N	\N	\N
01a2e9c8-d2c3-73fc-86df-9f47fe4fa87e	2	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-06 06:56:22.222205+00	2126-12-13 06:56:22.222205+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270106; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270106 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2e9c7-f891-76ca-8e7b-bc247a3f116c	1	2	order.placed.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-13T06:55:26.221336Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c7-f7a7-7214-9b45-ff41ffc3d192	\N	\N	2027-01-06 06:55:26.221336+00	2027-01-06 06:55:26.221336+00	f
01a2e9c7-f9a6-74a9-a556-72f59548b21f	2	1	order.placed.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-13T06:55:26.608662Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2e9c7-f97a-7415-a1af-41949e5b53d3	\N	\N	2027-01-06 06:55:26.608662+00	2027-01-06 06:55:26.608662+00	f
01a2e9c7-fa53-70a0-9a30-6b3bca63c8c1	3	2	order.placed.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-13T06:55:26.776606Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c7-fa2e-7320-accb-6e17f9e30df7	\N	\N	2027-01-06 06:55:26.776606+00	2027-01-06 06:55:26.776606+00	f
01a2e9c7-fb7a-7079-bb80-96a0c1ccc0f9	5	1	order.placed.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-13T06:55:27.082466Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2e9c7-fb65-73d0-a521-63963c7597bb	\N	\N	2027-01-06 06:55:27.082466+00	2027-01-06 06:55:27.082466+00	f
01a2e9c7-fc30-7185-bfdd-4db715f598c7	6	1	order.cancelled.v1	01a2e9c7-fb66-748f-8cf1-672811abca8d	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2e9c7-fbff-74dc-9e6a-9f7d4d74620b	\N	\N	2027-01-06 06:55:27.27524+00	2027-01-06 06:55:27.27524+00	f
01a2e9c7-f894-7fef-8621-660fac547c99	7	2	order.confirmed.v1	01a2e9c7-f7a8-74ed-b343-e9d3d5a832c6	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2e9c7-f7a7-7214-9b45-ff41ffc3d192	01a2e9c7-f893-7fa1-8b75-aafb0aadbd0e	\N	2027-01-06 06:55:28.086718+00	2027-01-06 06:55:28.086718+00	f
01a2e9c7-f9a9-7b08-b593-cddb3e9f1750	8	1	order.cancelled.v1	01a2e9c7-f98a-702e-8881-e7dea3a6088d	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2e9c7-f97a-7415-a1af-41949e5b53d3	01a2e9c7-f9a8-744a-9daf-0c9c23523ede	\N	2027-01-06 06:55:28.345088+00	2027-01-06 06:55:28.345088+00	f
01a2e9c7-fa56-7f70-a322-d87ea155d1a4	9	2	order.confirmed.v1	01a2e9c7-fa36-7662-b07e-d8be0818339a	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2e9c7-fa2e-7320-accb-6e17f9e30df7	01a2e9c7-fa55-7ea9-bc9a-b365a964af42	\N	2027-01-06 06:55:28.345088+00	2027-01-06 06:55:28.345088+00	f
01a2e9c8-0e26-70d5-af4e-7b1613dca62a	12	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2cae1-e4d7-0000-0000-000000000000", "before": "2027-01-06T06:55:30.994109Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e9c8-0c9f-7274-9ac8-71652916a474	\N	\N	2027-01-06 06:55:31.519634+00	2027-01-06 06:55:31.519634+00	f
01a2e9c8-1564-730f-b331-61c8aa2b6658	13	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2cae1-ec35-0000-0000-000000000000", "before": "2027-01-06T06:55:32.608964Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e9c8-1417-7768-bccb-ae8af1524c28	\N	\N	2027-01-06 06:55:33.421264+00	2027-01-06 06:55:33.421264+00	f
01a2e9c8-1c95-778e-87e9-870d56df2259	14	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	3	{"last": false, "user": "refunded", "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": false, "round": 3, "since": "01a2cae1-f3e7-0000-0000-000000000000", "before": "2027-01-06T06:55:34.236656Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e9c7-fae9-736c-9ab7-6e54083504b8"]}	01a2e9c8-1bd5-71e2-831c-b7eedbdcab73	\N	\N	2027-01-06 06:55:35.395927+00	2027-01-06 06:55:35.395927+00	f
01a2e9c8-2472-77bd-a1a0-0dd95d4273fd	15	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	4	{"last": false, "user": "refunded", "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": false, "round": 4, "since": "01a2cae1-fbba-0000-0000-000000000000", "before": "2027-01-06T06:55:34.236656Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e9c7-fae9-736c-9ab7-6e54083504b8", "289a0b05-e6bd-55f6-b4b8-09a361d6c55d", "522e6639-242e-5e87-8053-1540ae8dd9d6", "67497efb-061f-52ef-af05-5aeb0ccfe364"]}	01a2e9c8-23a4-7069-a48f-531dc87f83bc	\N	\N	2027-01-06 06:55:37.387058+00	2027-01-06 06:55:37.387058+00	f
01a2e9c7-fb0a-755c-9197-80ca3cae0c9e	4	0	order.placed.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-13T06:55:26.962153Z", "total_cents": 4500, "payment_token": "[erased]"}	01a2e9c7-fae6-76d5-a743-7ddeaf7c7833	\N	\N	2027-01-06 06:55:26.962153+00	2027-01-06 06:55:26.962153+00	f
01a2e9c7-fb0d-727f-85f1-cba7a61faf8f	10	0	order.confirmed.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e9c7-fae6-76d5-a743-7ddeaf7c7833	01a2e9c7-fb0c-7887-aab9-59a30ae67257	\N	2027-01-06 06:55:28.541885+00	2027-01-06 06:55:28.541885+00	f
01a2e9c8-02fa-708d-9ab1-5951e7719b60	11	0	order.cancelled.v1	01a2e9c7-fae9-736c-9ab7-6e54083504b8	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e9c8-02eb-70cc-9d7c-a87583d8d301	\N	\N	2027-01-06 06:55:29.016588+00	2027-01-06 06:55:29.016588+00	f
01a2e9c8-3bc0-75a0-a912-a316fa9ed7ba	18	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	7	{"last": true, "user": "refunded", "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": false, "round": 7, "since": "01a2cae2-1316-0000-0000-000000000000", "before": "2027-01-06T06:55:42.061505Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e9c8-3b06-70ec-a7c6-4dde7e70c94c	\N	\N	2027-01-06 06:55:43.36932+00	2027-01-06 06:55:43.36932+00	f
01a2e9c8-3eab-7321-852f-e83d5277ed39	19	1	order.placed.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-13T06:55:44.276338Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e9c8-3e86-75f8-aec6-117b3438ba67	\N	\N	2027-01-06 06:55:44.276338+00	2027-01-06 06:55:44.276338+00	f
01a2e9c8-3f1a-73ca-891c-d5eb13dbaa86	20	2	order.placed.v1	01a2e9c8-3ee8-7199-9b46-8a3465f3a7f6	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-13T06:55:44.375977Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e9c8-3ee7-716a-a09d-038ed913e7c0	\N	\N	2027-01-06 06:55:44.375977+00	2027-01-06 06:55:44.375977+00	f
01a2e9c8-2caa-706e-a854-cdf2e8efb29d	16	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	5	{"last": false, "user": "refunded", "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": true, "round": 5, "since": "01a2cae2-0377-0000-0000-000000000000", "before": "2027-01-06T06:55:34.236656Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e9c7-fae9-736c-9ab7-6e54083504b8", "289a0b05-e6bd-55f6-b4b8-09a361d6c55d", "522e6639-242e-5e87-8053-1540ae8dd9d6", "67497efb-061f-52ef-af05-5aeb0ccfe364"]}	01a2e9c8-2b6c-716f-b19c-c532b5477e43	\N	\N	2027-01-06 06:55:39.379212+00	2027-01-06 06:55:39.379212+00	f
01a2e9c8-3449-768c-bfb8-862ce107587d	17	0	erasure.requested.v1	01a2e9c8-0ab4-72fc-ac30-f47628e95f43	6	{"last": false, "user": "refunded", "after": "01a2e9c7-fae9-736c-9ab7-6e54083504b8", "erase": true, "round": 6, "since": "01a2cae2-0b86-0000-0000-000000000000", "before": "2027-01-06T06:55:34.236656Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e9c7-fae9-736c-9ab7-6e54083504b8", "289a0b05-e6bd-55f6-b4b8-09a361d6c55d", "522e6639-242e-5e87-8053-1540ae8dd9d6", "67497efb-061f-52ef-af05-5aeb0ccfe364"]}	01a2e9c8-333e-7630-b730-98b7f25a6128	\N	\N	2027-01-06 06:55:41.3848+00	2027-01-06 06:55:41.3848+00	f
01a2e9c8-3f65-70ba-a987-9e488c562964	21	2	order.placed.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-13T06:55:44.461310Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-3f46-767a-a236-9856078f1b71	\N	\N	2027-01-06 06:55:44.46131+00	2027-01-06 06:55:44.46131+00	f
01a2e9c8-47c7-7596-9e9d-31d6d2de405c	24	2	order.cancelled.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e9c8-47b3-7460-96eb-6590726c98d8	\N	\N	2027-01-06 06:55:46.625342+00	2027-01-06 06:55:46.625342+00	f
01a2e9c8-494b-7630-ab85-bdc88181cdf3	25	1	order.placed.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-13T06:55:47.016249Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-4945-736d-98eb-b0f4968ba24b	\N	\N	2027-01-06 06:55:47.016249+00	2027-01-06 06:55:47.016249+00	f
01a2e9c8-4aff-7541-9f39-02d80ba427b8	27	0	order.placed.v1	01a2e9c8-4af4-76e1-822c-dfda136efdc4	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-13T06:55:47.446173Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-4af3-7600-b22e-228d78876c5b	\N	\N	2027-01-06 06:55:47.446173+00	2027-01-06 06:55:47.446173+00	f
01a2e9c8-4e63-704b-a3ba-3d40280f8f04	28	1	order.placed.v1	01a2e9c8-4e58-72db-8aa3-180263cd9685	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-13T06:55:48.317729Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-4e57-76c4-992e-bb5750e40b35	\N	\N	2027-01-06 06:55:48.317729+00	2027-01-06 06:55:48.317729+00	f
01a2e9c8-4ec1-77f7-ad22-324625643117	29	1	order.placed.v1	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-13T06:55:48.408294Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-4ea8-72c3-8833-2d6e3d5cb681	\N	\N	2027-01-06 06:55:48.408294+00	2027-01-06 06:55:48.408294+00	f
01a2e9c8-4f4d-752d-b7e4-da6bd980f071	30	1	order.cancelled.v1	01a2e9c8-4eaf-71e2-b609-61d7348a8ddd	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2e9c8-4f43-76b0-9f63-ff1f3233c2e5	\N	\N	2027-01-06 06:55:48.555456+00	2027-01-06 06:55:48.555456+00	f
01a2e9c8-4f76-718f-81e5-773d824c31f7	31	1	order.cancelled.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e9c8-4f6e-7532-9406-0c43966136fe	\N	\N	2027-01-06 06:55:48.595949+00	2027-01-06 06:55:48.595949+00	f
01a2e9c8-6a00-755c-9d6c-b23ffaa2ceae	32	0	order.placed.v1	01a2e9c8-69f3-7742-9ebf-818c52d75f70	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-13T06:55:55.381472Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-69f1-7027-94db-c5650df53eb1	\N	\N	2027-01-06 06:55:55.381472+00	2027-01-06 06:55:55.381472+00	f
01a2e9c8-3f68-745d-a94c-bea6c8b4a2ca	22	2	order.confirmed.v1	01a2e9c8-3f47-744a-bdfd-96c10074c862	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e9c8-3f46-767a-a236-9856078f1b71	01a2e9c8-3f67-7ceb-8fa9-e2b94254e93a	\N	2027-01-06 06:55:44.91489+00	2027-01-06 06:55:44.91489+00	f
01a2e9c8-438d-7d78-8a01-23a6bbcf873b	23	1	order.confirmed.v1	01a2e9c8-3e87-772a-ae5e-c3882346fcc9	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2e9c8-439f-77a5-b81e-e51311bf5bcc	01a2e9c8-438c-774a-b39d-34ecd4906ea5	\N	2027-01-06 06:55:46.345266+00	2027-01-06 06:55:46.345266+00	f
01a2e9c8-494e-7070-bd41-8f68e36701ef	26	1	order.confirmed.v1	01a2e9c8-4947-712a-93fc-1ae1e1ddd9d5	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e9c8-4945-736d-98eb-b0f4968ba24b	01a2e9c8-494d-7de4-8c88-eca99c2c59fd	\N	2027-01-06 06:55:47.196986+00	2027-01-06 06:55:47.196986+00	f
01a2e9c8-a2b9-772a-abe3-34ee24dd5646	33	2	order.placed.v1	01a2e9c8-a044-7116-8acc-23f85861b4ee	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-06T06:58:39.588438Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-9f8f-76ec-ad42-5b35bc2e7099	\N	\N	2027-01-06 06:56:09.588438+00	2027-01-06 06:56:09.588438+00	f
01a2e9c8-d2d9-710d-83c4-1b0c377abfaf	34	2	order.placed.v1	01a2e9c8-d2c3-73fc-86df-9f47fe4fa87e	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-13T06:56:22.222205Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e9c8-d2c2-7780-95a6-31a990044821	\N	\N	2027-01-06 06:56:22.222205+00	\N	f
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
-- Name: inbox_20270106 inbox_20270106_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270106
    ADD CONSTRAINT inbox_20270106_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270106 outbox_20270106_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270106
    ADD CONSTRAINT outbox_20270106_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270106_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270106_subject_idx ON public.inbox_20270106 USING btree (subject);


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
-- Name: outbox_20270106_created_at_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270106_created_at_idx ON public.outbox_20270106 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270106_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270106_shard_seq_idx ON public.outbox_20270106 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270106_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270106_subject_idx ON public.outbox_20270106 USING btree (subject);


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
-- Name: inbox_20270106_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270106_pkey;


--
-- Name: inbox_20270106_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270106_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270106_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270106_created_at_idx;


--
-- Name: outbox_20270106_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270106_pkey;


--
-- Name: outbox_20270106_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270106_shard_seq_idx;


--
-- Name: outbox_20270106_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270106_subject_idx;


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
-- Name: TABLE inbox_20270106; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270106 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270106 TO order_app;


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
-- Name: TABLE outbox_20270106; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270106 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270106 TO order_app;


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


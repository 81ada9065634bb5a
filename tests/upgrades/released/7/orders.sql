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
-- Name: chassis_state_from_reason(); Type: FUNCTION; Schema: public; Owner: order_owner
--

CREATE FUNCTION public.chassis_state_from_reason() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN
        IF NEW.state IS NOT NULL AND NEW.retries IS DISTINCT FROM OLD.retries THEN
            RETURN NEW;  -- the writer knows the columns
        END IF;
        IF NEW.reason ~ '^(retrying: |failed like others)' THEN
            NEW.state := 'retrying';
            NEW.failure_kind := NEW.type || left(split_part(NEW.reason, ':', 2), 255);
            NEW.failing_since := CASE WHEN NEW.state = OLD.state THEN OLD.failing_since
                                      WHEN OLD.state IS NULL THEN NEW.parked_at ELSE now() END;
            NEW.retry_at := now();
        ELSE
            NEW.state := CASE WHEN starts_with(NEW.reason, 'waits behind') THEN 'waiting' ELSE 'dead' END;
            NEW.retry_at := NULL;
        END IF;
        RETURN NEW;
    END $$;


ALTER FUNCTION public.chassis_state_from_reason() OWNER TO order_owner;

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
    checksum text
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
    waiting_for jsonb NOT NULL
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
-- Name: inbox_20261231; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20261231 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20261231 OWNER TO order_owner;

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
    published_at timestamp with time zone
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO order_owner;

--
-- Name: outbox_20261231; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20261231 (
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
    published_at timestamp with time zone
);


ALTER TABLE public.outbox_20261231 OWNER TO order_owner;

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
    published_at timestamp with time zone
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
    state text,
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
-- Name: inbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
3	0003_staff	0001	2026-12-31 23:11:00.333283+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2026-12-31 23:11:00.333283+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2026-12-31 23:11:00.333283+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2ce5f-c41b-7095-a3c7-fac92e80d677	0	0	paid	0	admin	2026-12-31 23:11:52.346272+00	\N	2026-12-31 23:11:52.346272+00	01a2ce5f-591b-70e1-97d7-899887413500	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "before": "2026-12-31T23:11:52.346272Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	[]
01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	0	6	refunded	6	admin	2026-12-31 23:11:26.476374+00	2026-12-31 23:11:32.633247+00	\N	01a2ce5f-599c-7297-bdcf-227da37a9465	{"last": true, "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": false, "before": "2026-12-31T23:11:31.601374Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-f8ed-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 23:11:00.333283+00
0002_retry_state	\N	2026-12-31 23:11:00.333283+00
0003_effect_scheduling	\N	2026-12-31 23:11:00.333283+00
0004_relay_recovery	\N	2026-12-31 23:11:00.333283+00
0005_migration_files	\N	2026-12-31 23:11:00.333283+00
0006_erasures	\N	2026-12-31 23:11:00.333283+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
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
1	2026-12-31 23:11:43.977621+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	3edcffb8-f42c-4a8c-8eb2-be34f7f513db	\\x	\N	{}	\N	1	infinity
paid	POST /orders	2e5e6adc-4f12-4cbb-ac56-e2c6189147e5	01a2ce5f-591b-70e1-97d7-899887413500	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2ce5f-591b-70e1-97d7-899887413500", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d353931622d373065312d393764372d383939383837343133353030222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a32342e3936333339345a227d	1	2026-12-31 23:11:24.963394+00
declined	POST /orders	f02cee24-575b-41f1-a913-ff43598e0f7f	01a2ce5f-595e-767b-bfcf-213cb434663b	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2ce5f-595e-767b-bfcf-213cb434663b", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d353935652d373637622d626663662d323133636234333436363362222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a32352e3032383031395a227d	1	2026-12-31 23:11:25.028019+00
unreachable	POST /orders	c32d8998-6ee7-4107-820a-a6e832254263	01a2ce5f-5979-73a7-ba12-e7f4583f3845	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2ce5f-5979-73a7-ba12-e7f4583f3845", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d353937392d373361372d626131322d653766343538336633383435222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a32352e3035313534375a227d	1	2026-12-31 23:11:25.051547+00
voiding	POST /orders	aeecdf81-4b2c-45e9-b39d-466f119e048b	01a2ce5f-7bba-70c7-9be4-b4940188ba39	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2ce5f-7bba-70c7-9be4-b4940188ba39", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d376262612d373063372d396265342d623439343031383862613339222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33332e3831393638305a227d	1	2026-12-31 23:11:33.81968+00
voided	POST /orders	29292261-3aa6-4d6f-bd15-cbdee2fdde6e	01a2ce5f-59c5-7465-a56f-57352acb0af2	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2ce5f-59c5-7465-a56f-57352acb0af2", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d353963352d373436352d613536662d353733353261636230616632222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a32352e3133333035355a227d	1	2026-12-31 23:11:25.133055+00
admin	POST /erasures	complete	01a2ce5f-5f0b-778d-994b-e1eca6412145	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2ce5f-5f15-73ab-8aa4-b39bd81f7820", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d356631352d373361622d386161342d623339626438316637383230222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032362d31322d33315432333a31313a32362e3437363337345a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2026-12-31 23:11:26.476374+00
refunded	POST /orders	c806441b-3a92-4f2e-8b36-839f2b485bee	01a2ce5f-599c-7297-bdcf-227da37a9465	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2ce5f-599c-7297-bdcf-227da37a9465", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d353939632d373239372d626463662d323237646133376139343635222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a32352e3038373839305a227d	1	2026-12-31 23:11:25.08789+00
authenticated	POST /orders	a15401a4-7921-480f-9b22-ad05077746fe	01a2ce5f-7766-77c5-a6a1-19347cadbafa	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2ce5f-7766-77c5-a6a1-19347cadbafa", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d373736362d373763352d613661312d313933343763616462616661222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33322e3731313237345a227d	1	2026-12-31 23:11:32.711274+00
authenticating	POST /orders	cba90f34-1e1c-48c5-bac2-9f8139de9017	01a2ce5f-7772-7118-8258-e843510f2255	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2ce5f-7772-7118-8258-e843510f2255", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d373737322d373131382d383235382d653834333531306632323535222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33322e3732343630315a227d	1	2026-12-31 23:11:32.724601+00
awaiting-refund	POST /orders	e17a536a-8923-4801-90fc-a78aa2959c7c	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2ce5f-7782-76e4-a0ff-1a11541f6f86", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d373738322d373665342d613066662d316131313534316636663836222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33322e3733393634375a227d	1	2026-12-31 23:11:32.739647+00
refunding	POST /orders	ba38cb26-2824-41d0-8337-0d66acf774c6	01a2ce5f-7975-74f1-83fe-c7433f409dbc	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2ce5f-7975-74f1-83fe-c7433f409dbc", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d373937352d373466312d383366652d633734333366343039646263222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33332e3233383536365a227d	1	2026-12-31 23:11:33.238566+00
parked	POST /orders	37f22fe5-3064-42f7-a360-17e048e80a2c	01a2ce5f-7a46-700e-b73b-62fa2c341759	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2ce5f-7a46-700e-b73b-62fa2c341759", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d376134362d373030652d623733622d363266613263333431373539222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33332e3434373132325a227d	1	2026-12-31 23:11:33.447122+00
charging	POST /orders	8572a69d-b1b1-40b5-85b2-46adc290b62b	01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2ce5f-7ba7-7535-a3c7-930d3d0b8553", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d376261372d373533352d613363372d393330643364306238353533222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33332e3830303631305a227d	1	2026-12-31 23:11:33.80061+00
unheard	POST /orders	937c3a93-be27-49d3-9d96-964db2e95402	01a2ce5f-907d-7026-abf8-a2e9f489d7e7	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2ce5f-907d-7026-abf8-a2e9f489d7e7", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d393037642d373032362d616266382d613265396634383964376537222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33392e3133343532365a227d	1	2026-12-31 23:11:39.134526+00
overdue	POST /orders	cc215ab8-e983-45a9-84b9-b20dcea9d5dd	01a2ce5f-9a68-714e-8069-c4b736df315f	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2ce5f-9a68-714e-8069-c4b736df315f", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d396136382d373134652d383036392d633462373336646633313566222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d33315432333a31343a31312e3730303038365a227d	1	2026-12-31 23:11:41.700086+00
unpublished	POST /orders	5a8c1579-9f72-4693-b254-2ab10930191f	01a2ce5f-c40c-7475-b436-c4b56367c171	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2ce5f-c40c-7475-b436-c4b56367c171", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d633430632d373437352d623433362d633462353633363763313731222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432333a31313a35322e3333333332335a227d	1	2026-12-31 23:11:52.333323+00
admin	POST /erasures	pending	01a2ce5f-c419-759b-aaa5-e747c3a2a9f3	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2ce5f-c41b-7095-a3c7-fac92e80d677", "content-type": "application/json"}	\\x7b226964223a2230316132636535662d633431622d373039352d613363372d666163393265383064363737222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032362d31322d33315432333a31313a35322e3334363237325a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2026-12-31 23:11:52.346272+00
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2ce5f-59c8-70c0-a2e6-fd9a7998c6ca	1	payment	payment.captured.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	1	2026-12-31 23:11:25.171021+00
01a2ce5f-59e5-750b-8d19-10753d5efb07	2	payment	payment.declined.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	1	2026-12-31 23:11:25.264705+00
01a2ce5f-59e5-750b-8d19-1076c14e792e	3	payment	payment.captured.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	1	2026-12-31 23:11:25.264705+00
01a2ce5f-5a18-741c-a7c8-9a545cade3c9	4	payment	payment.captured.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	1	2026-12-31 23:11:25.264705+00
01a2ce5f-5a61-766b-a471-77723641985c	5	payment	payment.voided.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	1	2026-12-31 23:11:25.362635+00
01a2ce5f-5b59-7258-b85d-ecabddfee9e5	6	payment	payment.refunded.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	2	1	2026-12-31 23:11:25.590934+00
01a2ce5f-5b6c-702e-bb5d-6c5573b57e6d	7	notification	notification.sent.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	1	2026-12-31 23:11:25.663278+00
01a2ce5f-5b6c-702e-bb5d-6c567dd52c65	8	notification	notification.sent.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	1	2026-12-31 23:11:25.663278+00
01a2ce5f-5b6c-702e-bb5d-6c5753cb3c8a	9	notification	notification.sent.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	1	2026-12-31 23:11:25.663278+00
01a2ce5f-5b6d-734d-b87c-c77c059b4aca	10	notification	notification.failed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	1	2026-12-31 23:11:25.663278+00
01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f	11	notification	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	1	2026-12-31 23:11:25.663278+00
01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7	12	notification	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	1	2026-12-31 23:11:25.874646+00
01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98	13	notification	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	1	2026-12-31 23:11:26.107473+00
01a2ce5f-642b-75cd-b735-282f76a2ac7a	14	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	1	2026-12-31 23:11:27.825765+00
01a2ce5f-6467-731f-b9ac-2fa8c4d10a81	15	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	1	2026-12-31 23:11:27.885813+00
01a2ce5f-6791-734d-9cb0-64a19bab3c20	16	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	1	2026-12-31 23:11:28.713132+00
01a2ce5f-67c3-7696-bf8a-cb247982bf94	17	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	1	2026-12-31 23:11:28.737757+00
01a2ce5f-6b6b-755c-9d61-79daabca5eae	18	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	1	2026-12-31 23:11:29.66209+00
01a2ce5f-6b7c-71b4-9831-a7e282bc48ff	19	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	1	2026-12-31 23:11:29.689689+00
01a2ce5f-6f1f-77d5-8d8a-ac449fdd6984	20	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	1	2026-12-31 23:11:30.600765+00
01a2ce5f-6f26-7179-bf6c-644bec29be30	21	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	1	2026-12-31 23:11:30.612161+00
01a2ce5f-72f3-7268-a29b-e7373bd573c2	22	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	1	2026-12-31 23:11:31.587217+00
01a2ce5f-72fe-72e7-a25d-ae11b8915306	23	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	1	2026-12-31 23:11:31.601374+00
01a2ce5f-7700-72d5-9ac5-ec7fb95c5fec	24	notification	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	1	2026-12-31 23:11:32.618297+00
01a2ce5f-770d-70ed-aa22-305e06c92139	25	payment	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	1	2026-12-31 23:11:32.633247+00
01a2ce5f-77b0-75d4-b349-5aea1dc21065	26	payment	payment.action_required.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	1	2026-12-31 23:11:32.819907+00
01a2ce5f-77d1-74d5-a6e8-f3dcb524b824	27	payment	payment.captured.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	1	2026-12-31 23:11:32.847285+00
01a2ce5f-77d0-7469-89be-91997cb70640	28	payment	payment.action_required.v1	01a2ce5f-7772-7118-8258-e843510f2255	1	1	2026-12-31 23:11:32.847285+00
01a2ce5f-7884-74c0-8090-1e9c979457e8	29	payment	payment.captured.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	1	2026-12-31 23:11:33.002735+00
01a2ce5f-78ab-7319-b9e6-1eb731c0ff47	30	notification	notification.sent.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	1	2026-12-31 23:11:33.043134+00
01a2ce5f-78ab-7319-b9e6-1eb8db018128	31	notification	notification.sent.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	1	2026-12-31 23:11:33.043134+00
01a2ce5f-7981-768b-ab6b-bea94785464c	32	notification	notification.sent.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	1	2026-12-31 23:11:33.271286+00
01a2ce5f-79a6-7071-b341-68b89c8a92e9	33	payment	payment.captured.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	1	2026-12-31 23:11:33.297269+00
01a2ce5f-7a5e-76c9-9895-0929802683ad	34	notification	notification.sent.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	1	2026-12-31 23:11:33.550611+00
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
vm:8200	t	2026-12-31 23:11:41.532496+00	2026-12-31 23:11:53.516786+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2ce5f-59c5-7465-a56f-57352acb0af2	2	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:25.133055+00	2126-12-07 23:11:25.133055+00	\N	\N	\N
01a2ce5f-591b-70e1-97d7-899887413500	0	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:24.963394+00	2126-12-07 23:11:24.963394+00	\N	\N	\N
01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:25.051547+00	2126-12-07 23:11:25.051547+00	\N	\N	\N
01a2ce5f-595e-767b-bfcf-213cb434663b	3	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:25.028019+00	2126-12-07 23:11:25.028019+00	\N	\N	\N
01a2ce5f-599c-7297-bdcf-227da37a9465	1	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:25.08789+00	2126-12-07 23:11:25.08789+00	\N	\N	\N
01a2ce5f-7772-7118-8258-e843510f2255	1	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:32.724601+00	2126-12-07 23:11:32.724601+00	{"url": "http://localhost:8191/bank/ch_15f496959b05d2ed85de86e3", "client_secret": null}	2026-12-31 23:11:32.847285+00	\N
01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:32.711274+00	2126-12-07 23:11:32.711274+00	\N	2026-12-31 23:11:32.819907+00	\N
01a2ce5f-7782-76e4-a0ff-1a11541f6f86	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:32.739647+00	2126-12-07 23:11:32.739647+00	\N	\N	\N
01a2ce5f-7a46-700e-b73b-62fa2c341759	1	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:33.447122+00	2126-12-07 23:11:33.447122+00	\N	\N	\N
01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	3	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:33.80061+00	2126-12-07 23:11:33.80061+00	\N	\N	\N
01a2ce5f-7bba-70c7-9be4-b4940188ba39	1	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:33.81968+00	2126-12-07 23:11:33.81968+00	\N	\N	\N
01a2ce5f-7975-74f1-83fe-c7433f409dbc	0	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:33.238566+00	2126-12-07 23:11:33.238566+00	\N	\N	\N
01a2ce5f-907d-7026-abf8-a2e9f489d7e7	3	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:39.134526+00	2126-12-07 23:11:39.134526+00	\N	\N	\N
01a2ce5f-9a68-714e-8069-c4b736df315f	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:41.700086+00	2026-12-31 23:14:11.700086+00	\N	\N	\N
01a2ce5f-c40c-7475-b436-c4b56367c171	1	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 23:11:52.333323+00	2126-12-07 23:11:52.333323+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2ce5f-5946-77d1-ab03-c6feb7589942	1	0	order.placed.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-07T23:11:24.963394Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-5919-7083-be93-d1bed9d19832	\N	\N	2026-12-31 23:11:24.963394+00	2026-12-31 23:11:24.963394+00
01a2ce5f-5968-73af-8b07-d3e59aa68df8	2	3	order.placed.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-07T23:11:25.028019Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	\N	\N	2026-12-31 23:11:25.028019+00	2026-12-31 23:11:25.028019+00
01a2ce5f-5983-7162-a802-37dd4fe0852f	3	1	order.placed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-07T23:11:25.051547Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-5978-7751-b8ff-68806c14f8e3	\N	\N	2026-12-31 23:11:25.051547+00	2026-12-31 23:11:25.051547+00
01a2ce5f-59d7-744e-9c99-d37bb2a4936a	5	2	order.placed.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-07T23:11:25.133055Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2ce5f-59c4-73fc-9b4f-471f245d292e	\N	\N	2026-12-31 23:11:25.133055+00	2026-12-31 23:11:25.133055+00
01a2ce5f-5a00-7776-8d56-0bdf64770281	6	2	order.cancelled.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2ce5f-59ef-723a-9c30-441fba51eb5b	\N	\N	2026-12-31 23:11:25.182329+00	2026-12-31 23:11:25.182329+00
01a2ce5f-5a36-709f-b564-f7a9fe0ae5c2	7	0	order.confirmed.v1	01a2ce5f-591b-70e1-97d7-899887413500	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2ce5f-5919-7083-be93-d1bed9d19832	01a2ce5f-59c8-70c0-a2e6-fd9a7998c6ca	\N	2026-12-31 23:11:25.171021+00	2026-12-31 23:11:25.171021+00
01a2ce5f-5a5d-7101-96f3-2bae7a32d913	8	3	order.cancelled.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	01a2ce5f-59e5-750b-8d19-10753d5efb07	\N	2026-12-31 23:11:25.264705+00	2026-12-31 23:11:25.264705+00
01a2ce5f-5a5e-700f-a074-7a83151eb5d8	9	1	order.confirmed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2ce5f-5978-7751-b8ff-68806c14f8e3	01a2ce5f-59e5-750b-8d19-1076c14e792e	\N	2026-12-31 23:11:25.264705+00	2026-12-31 23:11:25.264705+00
01a2ce5f-63b8-7450-93eb-35c8318bb8bf	12	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2af79-3b5f-0000-0000-000000000000", "before": "2026-12-31T23:11:26.476374Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2ce5f-6344-7588-b8e6-b7420f334317	\N	\N	2026-12-31 23:11:27.575661+00	2026-12-31 23:11:27.575661+00
01a2ce5f-6750-73c2-ae47-2fa0bc8f3f21	13	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	{"last": false, "user": "refunded", "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": false, "round": 2, "since": "01a2af79-3f12-0000-0000-000000000000", "before": "2026-12-31T23:11:27.885813Z", "fields": {"email": "[erased]"}, "subjects": ["01a2ce5f-599c-7297-bdcf-227da37a9465"]}	01a2ce5f-6709-7639-a4c6-0d8045872c9f	\N	\N	2026-12-31 23:11:28.523757+00	2026-12-31 23:11:28.523757+00
01a2ce5f-6b31-76ab-900f-af0c375c1843	14	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	{"last": false, "user": "refunded", "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": false, "round": 3, "since": "01a2af79-4304-0000-0000-000000000000", "before": "2026-12-31T23:11:27.885813Z", "fields": {"email": "[erased]"}, "subjects": ["01a2ce5f-599c-7297-bdcf-227da37a9465", "b72209b7-8bc7-5477-959a-968048b097fd", "ba699ce6-2fe3-5726-89c9-fb4836347c64", "fd7ad849-22df-504f-b7af-debd6249c6b2"]}	01a2ce5f-6af2-708e-a504-4bd92de21732	\N	\N	2026-12-31 23:11:29.527007+00	2026-12-31 23:11:29.527007+00
01a2ce5f-59a6-765f-97d4-60b5d047a631	4	1	order.placed.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-07T23:11:25.087890Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	\N	\N	2026-12-31 23:11:25.08789+00	2026-12-31 23:11:25.08789+00
01a2ce5f-5a5e-700f-a074-7a84b4d63cc6	10	1	order.confirmed.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	01a2ce5f-5a18-741c-a7c8-9a545cade3c9	\N	2026-12-31 23:11:25.264705+00	2026-12-31 23:11:25.264705+00
01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	11	1	order.cancelled.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	\N	\N	2026-12-31 23:11:25.415142+00	2026-12-31 23:11:25.415142+00
01a2ce5f-6efa-76b6-9cc1-ead2e979b112	15	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	{"last": false, "user": "refunded", "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": true, "round": 4, "since": "01a2af79-46d5-0000-0000-000000000000", "before": "2026-12-31T23:11:27.885813Z", "fields": {"email": "[erased]"}, "subjects": ["01a2ce5f-599c-7297-bdcf-227da37a9465", "b72209b7-8bc7-5477-959a-968048b097fd", "ba699ce6-2fe3-5726-89c9-fb4836347c64", "fd7ad849-22df-504f-b7af-debd6249c6b2"]}	01a2ce5f-6ed2-7108-a173-201bc60235dc	\N	\N	2026-12-31 23:11:30.516228+00	2026-12-31 23:11:30.516228+00
01a2ce5f-72ce-77d9-bd59-c025529ad3de	16	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	{"last": false, "user": "refunded", "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": true, "round": 5, "since": "01a2af79-4abd-0000-0000-000000000000", "before": "2026-12-31T23:11:27.885813Z", "fields": {"email": "[erased]"}, "subjects": ["01a2ce5f-599c-7297-bdcf-227da37a9465", "b72209b7-8bc7-5477-959a-968048b097fd", "ba699ce6-2fe3-5726-89c9-fb4836347c64", "fd7ad849-22df-504f-b7af-debd6249c6b2"]}	01a2ce5f-72ba-760f-a3bc-317c63479b91	\N	\N	2026-12-31 23:11:31.516767+00	2026-12-31 23:11:31.516767+00
01a2ce5f-7769-74ee-97f3-655ca86241fc	18	2	order.placed.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-07T23:11:32.711274Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2ce5f-7765-74ca-a720-dd5dd2fd81c8	\N	\N	2026-12-31 23:11:32.711274+00	2026-12-31 23:11:32.711274+00
01a2ce5f-78d6-72fe-a807-67d2b5e11659	23	2	order.cancelled.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2ce5f-78d4-7561-b3cb-8494de30b50e	\N	\N	2026-12-31 23:11:33.077476+00	2026-12-31 23:11:33.077476+00
01a2ce5f-7978-753a-9577-6a89420dd2f9	24	0	order.placed.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-07T23:11:33.238566Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	\N	\N	2026-12-31 23:11:33.238566+00	2026-12-31 23:11:33.238566+00
01a2ce5f-7a50-71cc-ab4b-f142198d72f5	26	1	order.placed.v1	01a2ce5f-7a46-700e-b73b-62fa2c341759	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-07T23:11:33.447122Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-7a44-70fa-a1de-4e96562375fc	\N	\N	2026-12-31 23:11:33.447122+00	2026-12-31 23:11:33.447122+00
01a2ce5f-76d1-7288-8065-0cfde1aae796	17	0	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	{"last": true, "user": "refunded", "after": "01a2ce5f-599c-7297-bdcf-227da37a9465", "erase": false, "round": 6, "since": "01a2af79-4eab-0000-0000-000000000000", "before": "2026-12-31T23:11:31.601374Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2ce5f-76a1-73e0-8858-7d51237ff65c	\N	\N	2026-12-31 23:11:32.515067+00	2026-12-31 23:11:32.515067+00
01a2ce5f-7776-7190-bec8-61785a6f2faa	19	1	order.placed.v1	01a2ce5f-7772-7118-8258-e843510f2255	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-07T23:11:32.724601Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2ce5f-7771-77d7-84ab-897be19b3c39	\N	\N	2026-12-31 23:11:32.724601+00	2026-12-31 23:11:32.724601+00
01a2ce5f-7786-73bc-8869-add30ed9894f	20	2	order.placed.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-07T23:11:32.739647Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-7780-721c-98b2-755f989e80af	\N	\N	2026-12-31 23:11:32.739647+00	2026-12-31 23:11:32.739647+00
01a2ce5f-77f2-77ae-b28b-4f8fce776317	21	2	order.confirmed.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2ce5f-7780-721c-98b2-755f989e80af	01a2ce5f-77d1-74d5-a6e8-f3dcb524b824	\N	2026-12-31 23:11:32.847285+00	2026-12-31 23:11:32.847285+00
01a2ce5f-788c-754a-a7cb-5b08f59db5c6	22	2	order.confirmed.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2ce5f-7848-7240-96eb-e6b877886655	01a2ce5f-7884-74c0-8090-1e9c979457e8	\N	2026-12-31 23:11:33.002735+00	2026-12-31 23:11:33.002735+00
01a2ce5f-79b5-7241-b512-8bd04618d717	25	0	order.confirmed.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	01a2ce5f-79a6-7071-b341-68b89c8a92e9	\N	2026-12-31 23:11:33.297269+00	2026-12-31 23:11:33.297269+00
01a2ce5f-7bab-759a-930a-6d83603bd171	27	3	order.placed.v1	01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-07T23:11:33.800610Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-7ba6-773f-95df-9684a85b6f09	\N	\N	2026-12-31 23:11:33.80061+00	2026-12-31 23:11:33.80061+00
01a2ce5f-7bc0-7765-95ad-cc95d3b5d6b5	28	1	order.placed.v1	01a2ce5f-7bba-70c7-9be4-b4940188ba39	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-07T23:11:33.819680Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-7bb5-7400-bcd8-9a18f25c30b1	\N	\N	2026-12-31 23:11:33.81968+00	2026-12-31 23:11:33.81968+00
01a2ce5f-7bff-7360-aeed-3a6682a14be8	29	1	order.cancelled.v1	01a2ce5f-7bba-70c7-9be4-b4940188ba39	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2ce5f-7bf9-74c3-b68a-3caab1347c08	\N	\N	2026-12-31 23:11:33.885369+00	2026-12-31 23:11:33.885369+00
01a2ce5f-7c0d-715c-8200-4ee53e90f75f	30	0	order.cancelled.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2ce5f-7c0a-7531-a2e1-d7235653cced	\N	\N	2026-12-31 23:11:33.900231+00	2026-12-31 23:11:33.900231+00
01a2ce5f-9080-7700-a3ea-f74ae50e27e3	31	3	order.placed.v1	01a2ce5f-907d-7026-abf8-a2e9f489d7e7	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-07T23:11:39.134526Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-907c-749e-8149-e914f253231c	\N	\N	2026-12-31 23:11:39.134526+00	2026-12-31 23:11:39.134526+00
01a2ce5f-9aa4-7793-a482-891601c7f15a	32	3	order.placed.v1	01a2ce5f-9a68-714e-8069-c4b736df315f	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2026-12-31T23:14:11.700086Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-9a56-75bc-9e62-20b80c86295c	\N	\N	2026-12-31 23:11:41.700086+00	2026-12-31 23:11:41.700086+00
01a2ce5f-c40f-71e8-bb7c-2d5ff4128037	33	1	order.placed.v1	01a2ce5f-c40c-7475-b436-c4b56367c171	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-07T23:11:52.333323Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2ce5f-c40b-7229-bd54-278e88ae58be	\N	\N	2026-12-31 23:11:52.333323+00	\N
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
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
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 34, true);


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
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261231 inbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20261231
    ADD CONSTRAINT inbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261231 outbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20261231
    ADD CONSTRAINT outbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20261231_subject_idx ON public.inbox_20261231 USING btree (subject);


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
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261231_shard_seq_idx ON public.outbox_20261231 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261231_subject_idx ON public.outbox_20261231 USING btree (subject);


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
-- Name: inbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261231_pkey;


--
-- Name: inbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261231_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261231_pkey;


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261231_shard_seq_idx;


--
-- Name: outbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261231_subject_idx;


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
-- Name: parked state_from_reason; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER state_from_reason BEFORE INSERT OR UPDATE OF reason ON public.parked FOR EACH ROW EXECUTE FUNCTION public.chassis_state_from_reason();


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
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO order_app;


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
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO order_app;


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
-- Name: TABLE inbox_20261231; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261231 TO order_app;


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
-- Name: TABLE outbox_20261231; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261231 TO order_app;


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


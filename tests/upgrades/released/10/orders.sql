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
-- Name: inbox_20270104; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20270104 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270104 OWNER TO order_owner;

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
-- Name: outbox_20270104; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20270104 (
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


ALTER TABLE public.outbox_20270104 OWNER TO order_owner;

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
-- Name: inbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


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
3	0003_staff	0001	2027-01-04 20:20:47.947653+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2027-01-04 20:20:47.947653+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2027-01-04 20:20:47.947653+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e25d-0f1b-72f3-9fd4-88c63d8d9f9f	0	1	paid	1	admin	2027-01-04 20:21:19.258749+00	\N	2027-01-04 21:21:19.371266+00	01a2e25c-ab20-7158-8d1f-4d5245904d74	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-04T20:21:19.258749Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e25c-94cb-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": ["01a2e25c-ab20-7158-8d1f-4d5245904d74"], "unfinished": []}, "payment": null, "notification": null}	[]
01a2e25c-af9d-739e-a4f5-81452339ca97	0	7	refunded	7	admin	2027-01-04 20:20:54.81229+00	2027-01-04 20:21:01.471043+00	\N	01a2e25c-abaf-708f-9d02-5f2081b147cc	{"last": true, "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": false, "found": true, "before": "2027-01-04T20:21:00.432778Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "payment_token": "[erased]"}, "joined": "01a2e25c-94cb-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 20:20:47.947653+00
0002_retry_state	\N	2027-01-04 20:20:47.947653+00
0003_effect_scheduling	\N	2027-01-04 20:20:47.947653+00
0004_relay_recovery	\N	2027-01-04 20:20:47.947653+00
0005_migration_files	\N	2027-01-04 20:20:47.947653+00
0006_erasures	\N	2027-01-04 20:20:47.947653+00
0007_sidecar_origin	\N	2027-01-04 20:20:47.947653+00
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
1	2027-01-04 20:20:47.947653+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	e7272945-6574-4431-a8f1-c885c62c233b	\\x	\N	{}	\N	1	infinity
paid	POST /orders	bd6e5bf3-3252-430d-acc6-0162d175553c	01a2e25c-ab20-7158-8d1f-4d5245904d74	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2e25c-ab20-7158-8d1f-4d5245904d74", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616232302d373135382d386431662d346435323435393034643734222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32303a35332e3638313937345a227d	1	2027-01-04 20:20:53.681974+00
declined	POST /orders	0acf1f5e-79da-4e66-b566-8b4220734b40	01a2e25c-ab76-71a8-ab0c-1da26677e174	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2e25c-ab76-71a8-ab0c-1da26677e174", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616237362d373161382d616230632d316461323636373765313734222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32303a35332e3735313433385a227d	1	2027-01-04 20:20:53.751438+00
unreachable	POST /orders	ba4431d9-4871-492f-907b-88c1127cb537	01a2e25c-ab8a-75c3-ae45-3878fa17effb	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2e25c-ab8a-75c3-ae45-3878fa17effb", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616238612d373563332d616534352d333837386661313765666662222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32303a35332e3737313238325a227d	1	2027-01-04 20:20:53.771282+00
voiding	POST /orders	ebf0a03c-3d6b-4379-801f-37079e8249e9	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2e25c-cdae-713f-a1d2-cfcfc7a681bc", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d636461652d373133662d613164322d636663666337613638316263222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30322e3531313335385a227d	1	2027-01-04 20:21:02.511358+00
voided	POST /orders	3588ce1b-1446-4d86-b915-078b903ef157	01a2e25c-abcd-70f7-80c2-65ce472faf40	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2e25c-abcd-70f7-80c2-65ce472faf40", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616263642d373066372d383063322d363563653437326661663430222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32303a35332e3835393037325a227d	1	2027-01-04 20:20:53.859072+00
admin	POST /erasures	complete	01a2e25c-af9b-7543-9cdb-a5a92175a37b	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2e25c-af9d-739e-a4f5-81452339ca97", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616639642d373339652d613466352d383134353233333963613937222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345432303a32303a35342e3831323239305a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 20:20:54.81229+00
refunded	POST /orders	c2e45a52-6ed3-410c-8db2-91dfb2b4fa85	01a2e25c-abaf-708f-9d02-5f2081b147cc	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2e25c-abaf-708f-9d02-5f2081b147cc", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d616261662d373038662d396430322d356632303831623134376363222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32303a35332e3830393336385a227d	1	2027-01-04 20:20:53.809368+00
authenticated	POST /orders	c89810b6-75bb-4174-aa00-b315b66f78a6	01a2e25c-c9dc-737c-b314-ce77bb7db74f	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2e25c-c9dc-737c-b314-ce77bb7db74f", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d633964632d373337632d623331342d636537376262376462373466222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30312e3533353830355a227d	1	2027-01-04 20:21:01.535805+00
authenticating	POST /orders	c4ec1080-6248-40b7-bc68-10844f011a5e	01a2e25c-c9ed-745a-b811-6d1c75c986e1	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2e25c-c9ed-745a-b811-6d1c75c986e1", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d633965642d373435612d623831312d366431633735633938366531222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30312e3534393633335a227d	1	2027-01-04 20:21:01.549633+00
awaiting-refund	POST /orders	b1267914-dcf9-4398-9ac7-3ce79c6108a4	01a2e25c-c9f9-72ad-8743-2c789ac31735	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2e25c-c9f9-72ad-8743-2c789ac31735", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d633966392d373261642d383734332d326337383961633331373335222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30312e3536313939345a227d	1	2027-01-04 20:21:01.561994+00
refunding	POST /orders	8418fe57-b7f7-4494-87ff-fc058bc19ccc	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2e25c-cc14-74b8-b10f-950c1ca3ec79", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d636331342d373462382d623130662d393530633163613365633739222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30322e3130303834385a227d	1	2027-01-04 20:21:02.100848+00
parked	POST /orders	6bc2e0cb-1f62-4179-81b0-968e69ee6836	01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d636363352d373665622d396162392d323031366664316666303462222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30322e3237383436355a227d	1	2027-01-04 20:21:02.278465+00
charging	POST /orders	2a54289c-c65b-4bd0-a1f1-0acb851f6c5e	01a2e25c-cda7-70fe-80f8-b41dc9becbe9	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2e25c-cda7-70fe-80f8-b41dc9becbe9", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d636461372d373066652d383066382d623431646339626563626539222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30322e3530343332305a227d	1	2027-01-04 20:21:02.50432+00
unheard	POST /orders	1fd16842-92fd-4857-905b-af51f5c14673	01a2e25c-dfab-7420-ab86-72db2ccd2485	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2e25c-dfab-7420-ab86-72db2ccd2485", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d646661622d373432302d616238362d373264623263636432343835222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30372e3131353836395a227d	1	2027-01-04 20:21:07.115869+00
overdue	POST /orders	51785fde-8887-4911-9775-7fe2bb1fc662	01a2e25c-e7b8-722a-822d-110842d76a87	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2e25c-e7b8-722a-822d-110842d76a87", "content-type": "application/json"}	\\x7b226964223a2230316132653235632d653762382d373232612d383232642d313130383432643736613837222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30345432303a32333a33392e3231303236305a227d	1	2027-01-04 20:21:09.21026+00
unpublished	POST /orders	78cfe7a9-ed14-4337-935e-bdc387f48ca6	01a2e25d-0f09-73e2-94d0-137fdd742438	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2e25d-0f09-73e2-94d0-137fdd742438", "content-type": "application/json"}	\\x7b226964223a2230316132653235642d306630392d373365322d393464302d313337666464373432343338222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315432303a32313a31392e3234333935325a227d	1	2027-01-04 20:21:19.243952+00
admin	POST /erasures	pending	01a2e25d-0f1a-7516-af4d-c2ec1e468e39	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2e25d-0f1b-72f3-9fd4-88c63d8d9f9f", "content-type": "application/json"}	\\x7b226964223a2230316132653235642d306631622d373266332d396664342d383863363364386439663966222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345432303a32313a31392e3235383734395a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 20:21:19.258749+00
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e25c-ac24-7193-905a-7a7dc490ba61	1	payment	payment.captured.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	1	2027-01-04 20:20:53.972989+00
01a2e25c-ac3e-76e1-b32e-b4883149eefb	2	payment	payment.declined.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	1	2027-01-04 20:20:54.047786+00
01a2e25c-ac42-7130-ae53-db288c54482f	3	payment	payment.captured.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	1	2027-01-04 20:20:54.047786+00
01a2e25c-ac3e-76e1-b32e-b4892bd87eea	4	payment	payment.captured.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	1	2027-01-04 20:20:54.047786+00
01a2e25c-ac6e-700a-b42f-5e9e82fdc9ad	5	payment	payment.voided.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	1	2027-01-04 20:20:54.047786+00
01a2e25c-ad63-73c1-a4b3-e648f1c94525	6	notification	notification.sent.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	1	2027-01-04 20:20:54.290562+00
01a2e25c-ad63-73c1-a4b3-e6498f122dd5	7	notification	notification.sent.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	1	2027-01-04 20:20:54.290562+00
01a2e25c-ad63-73c1-a4b3-e64b7dc4b879	8	notification	notification.sent.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	1	2027-01-04 20:20:54.290562+00
01a2e25c-ad63-73c1-a4b3-e64c5785a446	9	notification	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	1	2027-01-04 20:20:54.290562+00
01a2e25c-ad63-73c1-a4b3-e64a6be09731	10	notification	notification.failed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	1	2027-01-04 20:20:54.313328+00
01a2e25c-ad99-77b9-8b60-3ca3add83ee8	11	payment	payment.refunded.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	2	1	2027-01-04 20:20:54.330471+00
01a2e25c-adca-7542-a7dc-6938eb248dc0	12	notification	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	1	2027-01-04 20:20:54.393958+00
01a2e25c-adfd-71e6-b08a-123e43121d04	13	notification	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	1	2027-01-04 20:20:54.442398+00
01a2e25c-b28e-7377-87c5-5d35f8400d84	14	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	1	2027-01-04 20:20:55.588887+00
01a2e25c-b2bb-729c-8c39-3c2e9fbbbfaf	15	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	1	2027-01-04 20:20:55.62834+00
01a2e25c-b60f-74f9-83ee-4ca2c65865e2	16	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	1	2027-01-04 20:20:56.482179+00
01a2e25c-b611-7236-a096-4c2174f72d94	17	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	1	2027-01-04 20:20:56.488211+00
01a2e25c-b9de-758d-b0be-72bd4cf01e0a	18	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	1	2027-01-04 20:20:57.446713+00
01a2e25c-b9e0-749e-bd11-570cc5083680	19	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	1	2027-01-04 20:20:57.451598+00
01a2e25c-bdc3-7486-9111-07dbaa55a312	20	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	1	2027-01-04 20:20:58.446737+00
01a2e25c-bdc9-73f1-8005-e26df367e9b0	21	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	1	2027-01-04 20:20:58.45261+00
01a2e25c-c1ca-724f-9d8a-d3dbb2db3579	22	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	1	2027-01-04 20:20:59.477332+00
01a2e25c-c1da-72ef-95a2-8d6d8743de07	23	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	1	2027-01-04 20:20:59.492903+00
01a2e25c-c586-7139-a622-ce245548252a	24	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	1	2027-01-04 20:21:00.428216+00
01a2e25c-c586-77b7-a7ff-ac425b3635dc	25	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	1	2027-01-04 20:21:00.432778+00
01a2e25c-c98f-7501-bb8f-a2965f6873da	26	notification	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	1	2027-01-04 20:21:01.466055+00
01a2e25c-c990-75f6-893b-fc16d9efed4b	27	payment	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	1	2027-01-04 20:21:01.471043+00
01a2e25c-ca00-7301-bd26-3ee62d1b3499	28	payment	payment.action_required.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	1	2027-01-04 20:21:01.582744+00
01a2e25c-ca2b-7020-b3f3-5dfbde42fa6e	29	payment	payment.action_required.v1	01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	1	2027-01-04 20:21:01.628477+00
01a2e25c-ca39-71d5-a5cb-2476147ca86a	30	payment	payment.captured.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	1	2027-01-04 20:21:01.635932+00
01a2e25c-caa7-7037-9664-898f5428646c	31	notification	notification.sent.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	1	2027-01-04 20:21:01.8281+00
01a2e25c-cb23-7757-92d9-a277d9926d35	32	payment	payment.captured.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	2	1	2027-01-04 20:21:01.863427+00
01a2e25c-cbca-771d-a44a-d78490eb215b	33	notification	notification.sent.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	1	2027-01-04 20:21:02.033228+00
01a2e25c-cbca-771d-a44a-d78514c1da5a	34	notification	notification.sent.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	1	2027-01-04 20:21:02.035937+00
01a2e25c-cc5b-7755-9f4e-c9a7515f4585	35	payment	payment.captured.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	1	2027-01-04 20:21:02.188807+00
01a2e25c-cc96-7103-bbed-6d8cac3577ff	36	notification	notification.sent.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	1	2027-01-04 20:21:02.23528+00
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
vm:8400	t	2027-01-04 20:21:09.369958+00	2027-01-04 20:21:20.365763+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2e25c-abcd-70f7-80c2-65ce472faf40	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:20:53.859072+00	2126-12-11 20:20:53.859072+00	\N	\N	\N
01a2e25c-ab20-7158-8d1f-4d5245904d74	0	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:20:53.681974+00	2126-12-11 20:20:53.681974+00	\N	\N	\N
01a2e25c-ab8a-75c3-ae45-3878fa17effb	3	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:20:53.771282+00	2126-12-11 20:20:53.771282+00	\N	\N	\N
01a2e25c-ab76-71a8-ab0c-1da26677e174	0	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:20:53.751438+00	2126-12-11 20:20:53.751438+00	\N	\N	\N
01a2e25c-abaf-708f-9d02-5f2081b147cc	0	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:20:53.809368+00	2126-12-11 20:20:53.809368+00	\N	\N	\N
01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:01.549633+00	2126-12-11 20:21:01.549633+00	{"url": "http://localhost:8391/bank/ch_21f5dc044ba16129ea0c6e43", "client_secret": null}	2027-01-04 20:21:01.628477+00	\N
01a2e25c-c9dc-737c-b314-ce77bb7db74f	3	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:01.535805+00	2126-12-11 20:21:01.535805+00	\N	2027-01-04 20:21:01.582744+00	\N
01a2e25c-c9f9-72ad-8743-2c789ac31735	1	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:01.561994+00	2126-12-11 20:21:01.561994+00	\N	\N	\N
01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b	3	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:02.278465+00	2126-12-11 20:21:02.278465+00	\N	\N	\N
01a2e25c-cda7-70fe-80f8-b41dc9becbe9	1	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:02.50432+00	2126-12-11 20:21:02.50432+00	\N	\N	\N
01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	0	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:02.511358+00	2126-12-11 20:21:02.511358+00	\N	\N	\N
01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:02.100848+00	2126-12-11 20:21:02.100848+00	\N	\N	\N
01a2e25c-dfab-7420-ab86-72db2ccd2485	1	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:07.115869+00	2126-12-11 20:21:07.115869+00	\N	\N	\N
01a2e25c-e7b8-722a-822d-110842d76a87	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:09.21026+00	2027-01-04 20:23:39.21026+00	\N	\N	\N
01a2e25d-0f09-73e2-94d0-137fdd742438	0	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 20:21:19.243952+00	2126-12-11 20:21:19.243952+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e25c-ab53-774f-8c4e-58d133a6dbd8	1	0	order.placed.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-11T20:20:53.681974Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-ab20-7158-8d1f-4d51437c7421	\N	\N	2027-01-04 20:20:53.681974+00	2027-01-04 20:20:53.681974+00
01a2e25c-ab7d-734b-a5e1-a4ac04339239	2	0	order.placed.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-11T20:20:53.751438Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2e25c-ab76-71a8-ab0c-1da119470afb	\N	\N	2027-01-04 20:20:53.751438+00	2027-01-04 20:20:53.751438+00
01a2e25c-ab90-723b-87a1-5aa309211e2a	3	3	order.placed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-11T20:20:53.771282Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-ab89-725e-ae53-07883bcbfea1	\N	\N	2027-01-04 20:20:53.771282+00	2027-01-04 20:20:53.771282+00
01a2e25c-abed-71dc-b5df-dd726897f0ff	5	0	order.placed.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-11T20:20:53.859072Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2e25c-abcd-70f7-80c2-65cd43d86a9d	\N	\N	2027-01-04 20:20:53.859072+00	2027-01-04 20:20:53.859072+00
01a2e25c-ac12-724f-8ffd-8a17721c8cbc	6	0	order.cancelled.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2e25c-ac00-75c9-b48c-c5ef78aa16eb	\N	\N	2027-01-04 20:20:53.892662+00	2027-01-04 20:20:53.892662+00
01a2e25c-ac83-7024-ac96-999772d43dea	7	0	order.confirmed.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2e25c-ab20-7158-8d1f-4d51437c7421	01a2e25c-ac24-7193-905a-7a7dc490ba61	\N	2027-01-04 20:20:53.972989+00	2027-01-04 20:20:53.972989+00
01a2e25c-acab-7597-be25-3cd788a41280	8	0	order.cancelled.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2e25c-ab76-71a8-ab0c-1da119470afb	01a2e25c-ac3e-76e1-b32e-b4883149eefb	\N	2027-01-04 20:20:54.047786+00	2027-01-04 20:20:54.047786+00
01a2e25c-acab-7597-be25-3cd9b8dd4c32	10	3	order.confirmed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2e25c-ab89-725e-ae53-07883bcbfea1	01a2e25c-ac3e-76e1-b32e-b4892bd87eea	\N	2027-01-04 20:20:54.047786+00	2027-01-04 20:20:54.047786+00
01a2e25c-b23f-736c-8229-6066ffff0ae2	12	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c376-89ec-0000-0000-000000000000", "before": "2027-01-04T20:20:54.812290Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e25c-b1dd-7279-954c-3b5ae7157855	\N	\N	2027-01-04 20:20:55.399671+00	2027-01-04 20:20:55.399671+00
01a2e25c-b5db-7290-ae1c-afcf52c052bb	13	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2c376-8dbe-0000-0000-000000000000", "before": "2027-01-04T20:20:55.628340Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e25c-b5ba-71f3-9436-df581d008608	\N	\N	2027-01-04 20:20:56.380561+00	2027-01-04 20:20:56.380561+00
01a2e25c-b9c3-7241-90e2-f663cc58c87a	14	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	{"last": false, "user": "refunded", "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": false, "round": 3, "since": "01a2c376-919d-0000-0000-000000000000", "before": "2027-01-04T20:20:56.488211Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e25c-abaf-708f-9d02-5f2081b147cc"]}	01a2e25c-b995-75f2-a282-ad3361d61572	\N	\N	2027-01-04 20:20:57.366744+00	2027-01-04 20:20:57.366744+00
01a2e25c-bda7-74e7-9e0c-1904f39ae772	15	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	{"last": false, "user": "refunded", "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": false, "round": 4, "since": "01a2c376-9586-0000-0000-000000000000", "before": "2027-01-04T20:20:56.488211Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e25c-abaf-708f-9d02-5f2081b147cc", "1427d6b3-6106-51bb-ba6f-bb050cefc20d", "55f7243d-5cdc-576b-bc21-453553b93b53", "e4864301-480f-50d7-b070-0d5309b70a70"]}	01a2e25c-bd82-775b-96c1-6eda8bb9d18e	\N	\N	2027-01-04 20:20:58.371391+00	2027-01-04 20:20:58.371391+00
01a2e25c-abb7-72c9-b462-85a6e0167fb9	4	0	order.placed.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-11T20:20:53.809368Z", "total_cents": 4500, "payment_token": "[erased]"}	01a2e25c-aba6-7062-bb5a-316e44495eea	\N	\N	2027-01-04 20:20:53.809368+00	2027-01-04 20:20:53.809368+00
01a2e25c-acab-7597-be25-3cd828fc8e9a	9	0	order.confirmed.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e25c-aba6-7062-bb5a-316e44495eea	01a2e25c-ac42-7130-ae53-db288c54482f	\N	2027-01-04 20:20:54.047786+00	2027-01-04 20:20:54.047786+00
01a2e25c-ad45-7646-a65a-973c8a4cdf30	11	0	order.cancelled.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	\N	\N	2027-01-04 20:20:54.212903+00	2027-01-04 20:20:54.212903+00
01a2e25c-c9e1-72a1-a1f2-22ff9c185744	19	3	order.placed.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-11T20:21:01.535805Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e25c-c9db-7651-a9dd-f3e68b3265c0	\N	\N	2027-01-04 20:21:01.535805+00	2027-01-04 20:21:01.535805+00
01a2e25c-c9ef-707b-8991-759d657581f1	20	1	order.placed.v1	01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-11T20:21:01.549633Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e25c-c9ea-7104-8ad2-ba78a648d5fc	\N	\N	2027-01-04 20:21:01.549633+00	2027-01-04 20:21:01.549633+00
01a2e25c-c9fb-7713-b712-d6e81ac2b431	21	1	order.placed.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-11T20:21:01.561994Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	\N	\N	2027-01-04 20:21:01.561994+00	2027-01-04 20:21:01.561994+00
01a2e25c-cb7c-70c3-b53f-47a5361f005c	24	1	order.cancelled.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e25c-cb7a-7153-b302-9f24e8d0fa82	\N	\N	2027-01-04 20:21:01.947972+00	2027-01-04 20:21:01.947972+00
01a2e25c-c1a0-76b8-82d5-fdf7bc2bf34d	16	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	{"last": false, "user": "refunded", "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": true, "round": 5, "since": "01a2c376-9971-0000-0000-000000000000", "before": "2027-01-04T20:20:56.488211Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e25c-abaf-708f-9d02-5f2081b147cc", "1427d6b3-6106-51bb-ba6f-bb050cefc20d", "55f7243d-5cdc-576b-bc21-453553b93b53", "e4864301-480f-50d7-b070-0d5309b70a70"]}	01a2e25c-c16c-77a4-bdbc-2764d4e2dccc	\N	\N	2027-01-04 20:20:59.374488+00	2027-01-04 20:20:59.374488+00
01a2e25c-c568-7087-89c1-aea9ee462cc8	17	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	{"last": false, "user": "refunded", "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": true, "round": 6, "since": "01a2c376-9d52-0000-0000-000000000000", "before": "2027-01-04T20:20:56.488211Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e25c-abaf-708f-9d02-5f2081b147cc", "1427d6b3-6106-51bb-ba6f-bb050cefc20d", "55f7243d-5cdc-576b-bc21-453553b93b53", "e4864301-480f-50d7-b070-0d5309b70a70"]}	01a2e25c-c54d-7303-9baa-f20444d1a362	\N	\N	2027-01-04 20:21:00.366657+00	2027-01-04 20:21:00.366657+00
01a2e25c-c96d-7562-98d3-23143e142d9a	18	0	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	{"last": true, "user": "refunded", "after": "01a2e25c-abaf-708f-9d02-5f2081b147cc", "erase": false, "round": 7, "since": "01a2c376-a143-0000-0000-000000000000", "before": "2027-01-04T20:21:00.432778Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e25c-c93b-739b-a25e-5164c168fe14	\N	\N	2027-01-04 20:21:01.37359+00	2027-01-04 20:21:01.37359+00
01a2e25c-ca44-70bf-8830-544f87aa1955	22	1	order.confirmed.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	01a2e25c-ca39-71d5-a5cb-2476147ca86a	\N	2027-01-04 20:21:01.635932+00	2027-01-04 20:21:01.635932+00
01a2e25c-cb28-76cd-bfb8-a1b1b60c0538	23	3	order.confirmed.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2e25c-caf3-7139-af23-f6041f3534ff	01a2e25c-cb23-7757-92d9-a277d9926d35	\N	2027-01-04 20:21:01.863427+00	2027-01-04 20:21:01.863427+00
01a2e25c-cc6d-7275-bccc-390ab9efb04b	26	1	order.confirmed.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e25c-cc13-73e6-9ba8-024261d6b0db	01a2e25c-cc5b-7755-9f4e-c9a7515f4585	\N	2027-01-04 20:21:02.188807+00	2027-01-04 20:21:02.188807+00
01a2e25c-cc1a-76c5-84b9-b6a53622ecfc	25	1	order.placed.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-11T20:21:02.100848Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-cc13-73e6-9ba8-024261d6b0db	\N	\N	2027-01-04 20:21:02.100848+00	2027-01-04 20:21:02.100848+00
01a2e25c-ccc7-71a6-a95c-c6b771be7111	27	3	order.placed.v1	01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-11T20:21:02.278465Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-ccc5-76eb-9ab9-2015061fb2c8	\N	\N	2027-01-04 20:21:02.278465+00	2027-01-04 20:21:02.278465+00
01a2e25c-cda9-75ee-893f-339178069e8d	28	1	order.placed.v1	01a2e25c-cda7-70fe-80f8-b41dc9becbe9	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-11T20:21:02.504320Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-cda6-7720-85af-a75c9191cc1f	\N	\N	2027-01-04 20:21:02.50432+00	2027-01-04 20:21:02.50432+00
01a2e25c-cdb0-725c-b3c8-4bdfd268854b	29	0	order.placed.v1	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-11T20:21:02.511358Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-cdae-713f-a1d2-cfce0c75ba0d	\N	\N	2027-01-04 20:21:02.511358+00	2027-01-04 20:21:02.511358+00
01a2e25c-ce38-7709-a431-d9902d87a43e	30	0	order.cancelled.v1	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2e25c-ce36-707d-900b-d8b80afc7f37	\N	\N	2027-01-04 20:21:02.647384+00	2027-01-04 20:21:02.647384+00
01a2e25c-ce46-7504-9f76-6cb779bf6aeb	31	1	order.cancelled.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e25c-ce42-7714-9416-053b28eeba1b	\N	\N	2027-01-04 20:21:02.659426+00	2027-01-04 20:21:02.659426+00
01a2e25c-dfad-7509-a799-a4bd1c43ab85	32	1	order.placed.v1	01a2e25c-dfab-7420-ab86-72db2ccd2485	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-11T20:21:07.115869Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-dfaa-772b-9db4-05377e297f0d	\N	\N	2027-01-04 20:21:07.115869+00	2027-01-04 20:21:07.115869+00
01a2e25c-e80a-7799-b343-e199e899cbcf	33	3	order.placed.v1	01a2e25c-e7b8-722a-822d-110842d76a87	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-04T20:23:39.210260Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25c-e7a0-7453-a2bc-4491ce410d04	\N	\N	2027-01-04 20:21:09.21026+00	2027-01-04 20:21:09.21026+00
01a2e25d-0f0d-734e-8987-4c76c8cc721b	34	0	order.placed.v1	01a2e25d-0f09-73e2-94d0-137fdd742438	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-11T20:21:19.243952Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e25d-0f08-709d-9781-3317152287c6	\N	\N	2027-01-04 20:21:19.243952+00	\N
01a2e25d-0fa2-76b5-b6d2-59ee17f2360a	35	0	erasure.requested.v1	01a2e25d-0f1b-72f3-9fd4-88c63d8d9f9f	1	{"last": false, "user": "paid", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c376-e78b-0000-0000-000000000000", "before": "2027-01-04T20:21:19.258749Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e25d-0f87-710f-8b90-8a3247c3e79c	\N	\N	2027-01-04 20:21:19.368288+00	\N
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
0	t	vm:8400	1
3	t	vm:8400	1
1	t	vm:8400	1
2	t	vm:8400	1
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

SELECT pg_catalog.setval('public.inbox_position_seq', 36, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 35, true);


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
-- Name: inbox_20270104 inbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270104
    ADD CONSTRAINT inbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270104 outbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270104
    ADD CONSTRAINT outbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270104_subject_idx ON public.inbox_20270104 USING btree (subject);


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
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270104_shard_seq_idx ON public.outbox_20270104 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270104_subject_idx ON public.outbox_20270104 USING btree (subject);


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
-- Name: inbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270104_pkey;


--
-- Name: inbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270104_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270104_pkey;


--
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270104_shard_seq_idx;


--
-- Name: outbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270104_subject_idx;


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
-- Name: TABLE inbox_20270104; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270104 TO order_app;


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
-- Name: TABLE outbox_20270104; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270104 TO order_app;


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


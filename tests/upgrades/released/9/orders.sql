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
-- Name: inbox_20270103; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20270103 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270103 OWNER TO order_owner;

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
-- Name: outbox_20270103; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20270103 (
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


ALTER TABLE public.outbox_20270103 OWNER TO order_owner;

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
-- Name: inbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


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
3	0003_staff	0001	2027-01-03 10:34:54.121865+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2027-01-03 10:34:54.121865+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2027-01-03 10:34:54.121865+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2db1f-6652-7269-82e0-b76f1f5c5b39	0	1	paid	1	admin	2027-01-03 10:36:37.836866+00	\N	2027-01-03 11:36:38.032902+00	01a2db1e-b608-72ca-8358-9c2662727fd6	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-03T10:36:37.836866Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d129-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": ["01a2db1e-b608-72ca-8358-9c2662727fd6"], "unfinished": []}, "payment": null, "notification": null}	[]
01a2db1e-c046-7345-8cc6-06791fa53877	0	6	refunded	6	admin	2027-01-03 10:35:55.293187+00	2027-01-03 10:36:06.986682+00	\N	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	{"last": true, "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": false, "found": true, "before": "2027-01-03T10:36:04.771795Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d129-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-03 10:34:54.121865+00
0002_retry_state	\N	2027-01-03 10:34:54.121865+00
0003_effect_scheduling	\N	2027-01-03 10:34:54.121865+00
0004_relay_recovery	\N	2027-01-03 10:34:54.121865+00
0005_migration_files	\N	2027-01-03 10:34:54.121865+00
0006_erasures	\N	2027-01-03 10:34:54.121865+00
0007_sidecar_origin	\N	2027-01-03 10:34:54.121865+00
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
1	2027-01-03 10:36:38.024362+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	09666714-4e71-4fbe-be15-043b6e066c5d	\\x	\N	{}	\N	1	infinity
paid	POST /orders	4b0ba1e1-d42d-471a-88a0-6e908e659794	01a2db1e-b608-72ca-8358-9c2662727fd6	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2db1e-b608-72ca-8358-9c2662727fd6", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d623630382d373263612d383335382d396332363632373237666436222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33353a35322e3734313334365a227d	1	2027-01-03 10:35:52.741346+00
declined	POST /orders	422cf640-e77e-4f23-8b63-81837a313565	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2db1e-b6af-7773-ad7e-0ea92d9a9e63", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d623661662d373737332d616437652d306561393264396139653633222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33353a35322e3838363437335a227d	1	2027-01-03 10:35:52.886473+00
unreachable	POST /orders	1ab24a83-d3e9-4301-896d-62f497de334b	01a2db1e-b705-74ad-b383-00397e73077f	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2db1e-b705-74ad-b383-00397e73077f", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d623730352d373461642d623338332d303033393765373330373766222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33353a35322e3938303433305a227d	1	2027-01-03 10:35:52.98043+00
voiding	POST /orders	18932740-aa7f-4db4-9cbe-a64eb24911b9	01a2db1e-fb43-7047-9cd5-096525f9277c	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2db1e-fb43-7047-9cd5-096525f9277c", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d666234332d373034372d396364352d303936353235663932373763222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a31302e3433363535325a227d	1	2027-01-03 10:36:10.436552+00
voided	POST /orders	fefba3af-c0e1-4f59-97b6-4404c0377678	01a2db1e-b7a2-70f5-97db-ee0eee62b058	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2db1e-b7a2-70f5-97db-ee0eee62b058", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d623761322d373066352d393764622d656530656565363262303538222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33353a35332e3132333434315a227d	1	2027-01-03 10:35:53.123441+00
admin	POST /erasures	complete	01a2db1e-c01b-7332-a94b-4efe3c6bfd49	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2db1e-c046-7345-8cc6-06791fa53877", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d633034362d373334352d386363362d303637393166613533383737222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30335431303a33353a35352e3239333138375a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-03 10:35:55.293187+00
refunded	POST /orders	54bf567b-3ca2-4d94-848b-50adb76ad6a9	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d623736632d373661312d613664622d646366653763663164306261222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33353a35332e3037373936355a227d	1	2027-01-03 10:35:53.077965+00
authenticated	POST /orders	aaf5b06f-102c-4c4c-aa73-d0ed4fd23ade	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d656533612d373462662d396133612d303462316266336164366461222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30372e3130363233345a227d	1	2027-01-03 10:36:07.106234+00
authenticating	POST /orders	19a5e67e-8754-4f78-b835-fe146addd85e	01a2db1e-ee93-76aa-918d-279fb06cc235	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2db1e-ee93-76aa-918d-279fb06cc235", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d656539332d373661612d393138642d323739666230366363323335222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30372e3138383836315a227d	1	2027-01-03 10:36:07.188861+00
awaiting-refund	POST /orders	1bfbd59c-4d1a-4970-a518-738194a31b66	01a2db1e-ef02-7295-9e9e-f641980aa33d	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2db1e-ef02-7295-9e9e-f641980aa33d", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d656630322d373239352d396539652d663634313938306161333364222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30372e3330303138365a227d	1	2027-01-03 10:36:07.300186+00
refunding	POST /orders	14050061-0ad9-473a-9490-277eca181f8c	01a2db1e-f6a6-7192-8c39-64c996436e59	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2db1e-f6a6-7192-8c39-64c996436e59", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d663661362d373139322d386333392d363463393936343336653539222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30392e3235353530385a227d	1	2027-01-03 10:36:09.255508+00
parked	POST /orders	a07bc0e9-51ba-44c4-b45b-0deace7e1111	01a2db1e-f940-7188-898d-a58cc84863e2	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2db1e-f940-7188-898d-a58cc84863e2", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d663934302d373138382d383938642d613538636338343836336532222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30392e3932323535305a227d	1	2027-01-03 10:36:09.92255+00
charging	POST /orders	d178e23f-1342-45d0-bc11-e1d52c24aa04	01a2db1e-fb1a-76af-b0b2-d20facda8457	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2db1e-fb1a-76af-b0b2-d20facda8457", "content-type": "application/json"}	\\x7b226964223a2230316132646231652d666231612d373661662d623062322d643230666163646138343537222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a31302e3339343935305a227d	1	2027-01-03 10:36:10.39495+00
unheard	POST /orders	d5acf67b-6712-4af5-bbab-073ea131344f	01a2db1f-12f9-72cf-b521-cb3b2a750144	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2db1f-12f9-72cf-b521-cb3b2a750144", "content-type": "application/json"}	\\x7b226964223a2230316132646231662d313266392d373263662d623532312d636233623261373530313434222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a31362e3531313436345a227d	1	2027-01-03 10:36:16.511464+00
overdue	POST /orders	3fb26b0f-7149-41d5-8a50-ac467c43fe74	01a2db1f-3305-7162-86d6-174b51739f61	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2db1f-3305-7162-86d6-174b51739f61", "content-type": "application/json"}	\\x7b226964223a2230316132646231662d333330352d373136322d383664362d313734623531373339663631222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30335431303a33383a35342e3938393136325a227d	1	2027-01-03 10:36:24.989162+00
unpublished	POST /orders	2f5c5cc9-930d-4e6a-95e5-514c6d88eb45	01a2db1f-6614-71d1-a545-01f7b790da47	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2db1f-6614-71d1-a545-01f7b790da47", "content-type": "application/json"}	\\x7b226964223a2230316132646231662d363631342d373164312d613534352d303166376237393064613437222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31305431303a33363a33372e3738353737385a227d	1	2027-01-03 10:36:37.785778+00
admin	POST /erasures	pending	01a2db1f-664b-70cf-af50-2b4f33537817	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2db1f-6652-7269-82e0-b76f1f5c5b39", "content-type": "application/json"}	\\x7b226964223a2230316132646231662d363635322d373236392d383265302d623736663166356335623339222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30335431303a33363a33372e3833363836365a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-03 10:36:37.836866+00
\.


--
-- Data for Name: inbox_20270103; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270103 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2db1e-b7c3-7166-a559-3af3351604e7	1	payment	payment.captured.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	1	2027-01-03 10:35:53.285351+00
01a2db1e-b80e-7694-a7e0-93ad457b0db1	2	payment	payment.declined.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	1	2027-01-03 10:35:53.431022+00
01a2db1e-b80e-7694-a7e0-93ae70dd0afd	3	payment	payment.captured.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	1	2027-01-03 10:35:53.431022+00
01a2db1e-b844-73b4-b438-8e070e79dbfa	4	payment	payment.captured.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	1	2027-01-03 10:35:53.431022+00
01a2db1e-b8bc-739b-9157-9efc62c41edf	5	payment	payment.voided.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	1	2027-01-03 10:35:53.475828+00
01a2db1e-b9b8-7450-8249-8d0548fe677c	6	notification	notification.sent.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	1	2027-01-03 10:35:53.781861+00
01a2db1e-bab8-767f-a42b-00a6a6279b3d	7	notification	notification.sent.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	1	2027-01-03 10:35:54.217728+00
01a2db1e-baca-706f-8db3-d045404491b7	8	notification	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	1	2027-01-03 10:35:54.217728+00
01a2db1e-bafc-70f0-9f4f-b8cc75420796	9	payment	payment.refunded.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	1	2027-01-03 10:35:54.311587+00
01a2db1e-bab8-767f-a42b-00a728de3e5b	10	notification	notification.sent.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	1	2027-01-03 10:35:54.311587+00
01a2db1e-bab9-7324-9106-4d71d0b0b837	11	notification	notification.failed.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	1	2027-01-03 10:35:54.311587+00
01a2db1e-bbe2-761d-a121-b42f3d0564c2	12	notification	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	1	2027-01-03 10:35:54.481836+00
01a2db1e-be1b-70d9-a598-aea76a1aefcf	13	notification	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	1	2027-01-03 10:35:54.843698+00
01a2db1e-c613-76e6-82d3-902d1ac8fdf8	14	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	1	2027-01-03 10:35:56.944707+00
01a2db1e-c652-74f5-98ed-8cb68b75abd0	15	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	1	2027-01-03 10:35:57.061609+00
01a2db1e-cc07-70f8-869c-eabf95341665	16	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	1	2027-01-03 10:35:58.609698+00
01a2db1e-cc22-7488-819e-ad2f922326f9	17	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	1	2027-01-03 10:35:58.667911+00
01a2db1e-d4ce-7069-844c-a15ea3975439	18	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	1	2027-01-03 10:36:00.641532+00
01a2db1e-d4f6-737a-bae2-46f748c1af06	19	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	1	2027-01-03 10:36:00.738309+00
01a2db1e-ddee-77ec-a753-ab3252f7af79	20	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	1	2027-01-03 10:36:03.133368+00
01a2db1e-de3a-73c8-9b46-ee8e20b973b3	21	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	1	2027-01-03 10:36:03.22127+00
01a2db1e-e453-70ac-859d-fcdf4de3c6b4	22	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	1	2027-01-03 10:36:04.656809+00
01a2db1e-e498-7613-87b4-c38faf210ce7	23	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	1	2027-01-03 10:36:04.771795+00
01a2db1e-ed0e-7576-833e-07cd274a4584	24	payment	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	1	2027-01-03 10:36:06.890964+00
01a2db1e-ed4a-77c9-8660-821ea90a9c0e	25	notification	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	1	2027-01-03 10:36:06.986682+00
01a2db1e-eefa-7772-a2f9-a5b2643ca80b	26	payment	payment.action_required.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	1	2027-01-03 10:36:07.458673+00
01a2db1e-f0c0-7032-8752-372a635235db	27	payment	payment.action_required.v1	01a2db1e-ee93-76aa-918d-279fb06cc235	1	1	2027-01-03 10:36:07.831571+00
01a2db1e-f105-71d7-bfff-d6d6a7c7c8c1	28	payment	payment.captured.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	1	2027-01-03 10:36:07.891953+00
01a2db1e-f220-7768-bbb6-aa2ce29700c1	29	notification	notification.sent.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	1	2027-01-03 10:36:08.183186+00
01a2db1e-f45e-7436-a1a7-5c681b9f5f03	30	payment	payment.captured.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	1	2027-01-03 10:36:08.762296+00
01a2db1e-f60f-753a-a20d-6fe47d38da0b	31	notification	notification.sent.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	1	2027-01-03 10:36:09.186999+00
01a2db1e-f705-7569-bcdf-d45d515ab9d2	32	notification	notification.sent.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	1	2027-01-03 10:36:09.442614+00
01a2db1e-f7c3-7725-9443-a6656e3d3ec8	33	payment	payment.captured.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	1	2027-01-03 10:36:09.589851+00
01a2db1e-f88d-774b-b42c-41bec535dc03	34	notification	notification.sent.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	1	2027-01-03 10:36:09.827888+00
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
vm:8200	t	2027-01-03 10:36:25.047238+00	2027-01-03 10:36:36.988244+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2db1e-b7a2-70f5-97db-ee0eee62b058	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:35:53.123441+00	2126-12-10 10:35:53.123441+00	\N	\N	\N
01a2db1e-b608-72ca-8358-9c2662727fd6	2	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:35:52.741346+00	2126-12-10 10:35:52.741346+00	\N	\N	\N
01a2db1e-b705-74ad-b383-00397e73077f	3	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:35:52.98043+00	2126-12-10 10:35:52.98043+00	\N	\N	\N
01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	3	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:35:52.886473+00	2126-12-10 10:35:52.886473+00	\N	\N	\N
01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:35:53.077965+00	2126-12-10 10:35:53.077965+00	\N	\N	\N
01a2db1e-ee93-76aa-918d-279fb06cc235	1	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:07.188861+00	2126-12-10 10:36:07.188861+00	{"url": "http://localhost:8191/bank/ch_a1ea63c7dd52e17b41cdd83e", "client_secret": null}	2027-01-03 10:36:07.831571+00	\N
01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:07.106234+00	2126-12-10 10:36:07.106234+00	\N	2027-01-03 10:36:07.458673+00	\N
01a2db1e-ef02-7295-9e9e-f641980aa33d	1	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:07.300186+00	2126-12-10 10:36:07.300186+00	\N	\N	\N
01a2db1e-f940-7188-898d-a58cc84863e2	2	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:09.92255+00	2126-12-10 10:36:09.92255+00	\N	\N	\N
01a2db1e-fb1a-76af-b0b2-d20facda8457	3	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:10.39495+00	2126-12-10 10:36:10.39495+00	\N	\N	\N
01a2db1e-fb43-7047-9cd5-096525f9277c	0	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:10.436552+00	2126-12-10 10:36:10.436552+00	\N	\N	\N
01a2db1e-f6a6-7192-8c39-64c996436e59	1	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:09.255508+00	2126-12-10 10:36:09.255508+00	\N	\N	\N
01a2db1f-12f9-72cf-b521-cb3b2a750144	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:16.511464+00	2126-12-10 10:36:16.511464+00	\N	\N	\N
01a2db1f-3305-7162-86d6-174b51739f61	1	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:24.989162+00	2027-01-03 10:38:54.989162+00	\N	\N	\N
01a2db1f-6614-71d1-a545-01f7b790da47	3	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-03 10:36:37.785778+00	2126-12-10 10:36:37.785778+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270103; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270103 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2db1e-b65b-74a3-bb57-bf12ae91e31c	1	2	order.placed.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-10T10:35:52.741346Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-b607-75da-ada5-fa2e636c7863	\N	\N	2027-01-03 10:35:52.741346+00	2027-01-03 10:35:52.741346+00
01a2db1e-b6bd-7033-be7b-2944fd5cf2c9	2	3	order.placed.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-10T10:35:52.886473Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2db1e-b6ae-7197-ab7b-29430fb984a2	\N	\N	2027-01-03 10:35:52.886473+00	2027-01-03 10:35:52.886473+00
01a2db1e-b750-7694-94a7-59cb9b900b89	3	3	order.placed.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-10T10:35:52.980430Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	\N	\N	2027-01-03 10:35:52.98043+00	2027-01-03 10:35:52.98043+00
01a2db1e-b7a5-7379-bbb7-3e4f03a4507f	5	0	order.placed.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-10T10:35:53.123441Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2db1e-b7a1-71e2-9e9a-061fac6fbf3c	\N	\N	2027-01-03 10:35:53.123441+00	2027-01-03 10:35:53.123441+00
01a2db1e-b7f0-706f-91c9-514658e2cc99	6	0	order.cancelled.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2db1e-b7c1-7705-861a-832e6b9359d8	\N	\N	2027-01-03 10:35:53.194254+00	2027-01-03 10:35:53.194254+00
01a2db1e-b8b1-722f-b57b-7315a889aeeb	7	2	order.confirmed.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2db1e-b607-75da-ada5-fa2e636c7863	01a2db1e-b7c3-7166-a559-3af3351604e7	\N	2027-01-03 10:35:53.285351+00	2027-01-03 10:35:53.285351+00
01a2db1e-b8e2-7595-8fdf-827878e52a44	8	3	order.cancelled.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2db1e-b6ae-7197-ab7b-29430fb984a2	01a2db1e-b80e-7694-a7e0-93ad457b0db1	\N	2027-01-03 10:35:53.431022+00	2027-01-03 10:35:53.431022+00
01a2db1e-b8e2-7595-8fdf-8279d9fb0b64	9	3	order.confirmed.v1	01a2db1e-b705-74ad-b383-00397e73077f	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	01a2db1e-b80e-7694-a7e0-93ae70dd0afd	\N	2027-01-03 10:35:53.431022+00	2027-01-03 10:35:53.431022+00
01a2db1e-c44c-72c3-852f-e855648ad099	12	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2bc38-9b42-0000-0000-000000000000", "before": "2027-01-03T10:35:55.293187Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2db1e-c302-779f-a480-e132fe7be48d	\N	\N	2027-01-03 10:35:56.055486+00	2027-01-03 10:35:56.055486+00
01a2db1e-cb71-775d-a015-7f2c3b901ad6	13	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	{"last": false, "user": "refunded", "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": false, "round": 2, "since": "01a2bc38-a2fd-0000-0000-000000000000", "before": "2027-01-03T10:35:57.061609Z", "fields": {"email": "[erased]"}, "subjects": ["01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba"]}	01a2db1e-caea-76c6-8b57-da40a88c8d30	\N	\N	2027-01-03 10:35:58.06005+00	2027-01-03 10:35:58.06005+00
01a2db1e-d37b-72f5-9613-3819a1e8df11	14	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	{"last": false, "user": "refunded", "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": false, "round": 3, "since": "01a2bc38-aaae-0000-0000-000000000000", "before": "2027-01-03T10:35:57.061609Z", "fields": {"email": "[erased]"}, "subjects": ["01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "878b48a1-9378-5afd-ba09-66e6298ce448", "cdef767b-d712-55f2-8758-4f62d26bfcbe", "df6396d3-c00b-5f72-a165-85ee8bed54e9"]}	01a2db1e-d282-7752-8d80-5737b05b36f7	\N	\N	2027-01-03 10:36:00.003581+00	2027-01-03 10:36:00.003581+00
01a2db1e-b784-75d3-bb68-c5d6b87e02b4	4	2	order.placed.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-10T10:35:53.077965Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-b76b-74fb-b9cf-5d136a095997	\N	\N	2027-01-03 10:35:53.077965+00	2027-01-03 10:35:53.077965+00
01a2db1e-b8e2-7595-8fdf-827ac1408573	10	2	order.confirmed.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2db1e-b76b-74fb-b9cf-5d136a095997	01a2db1e-b844-73b4-b438-8e070e79dbfa	\N	2027-01-03 10:35:53.431022+00	2027-01-03 10:35:53.431022+00
01a2db1e-b9b3-71c3-aee1-118e3b0fe446	11	2	order.cancelled.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2db1e-b97e-712a-bd6f-13a177ba8eea	\N	\N	2027-01-03 10:35:53.629353+00	2027-01-03 10:35:53.629353+00
01a2db1e-db57-75c2-838a-2401c52d8cdc	15	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	{"last": false, "user": "refunded", "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": true, "round": 4, "since": "01a2bc38-b26b-0000-0000-000000000000", "before": "2027-01-03T10:35:57.061609Z", "fields": {"email": "[erased]"}, "subjects": ["01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "878b48a1-9378-5afd-ba09-66e6298ce448", "cdef767b-d712-55f2-8758-4f62d26bfcbe", "df6396d3-c00b-5f72-a165-85ee8bed54e9"]}	01a2db1e-da43-75b2-ae78-1574166e1e98	\N	\N	2027-01-03 10:36:01.98859+00	2027-01-03 10:36:02.634325+00
01a2db1e-e31e-7759-aa10-a73b765d280c	16	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	{"last": false, "user": "refunded", "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": true, "round": 5, "since": "01a2bc38-ba52-0000-0000-000000000000", "before": "2027-01-03T10:35:57.061609Z", "fields": {"email": "[erased]"}, "subjects": ["01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "878b48a1-9378-5afd-ba09-66e6298ce448", "cdef767b-d712-55f2-8758-4f62d26bfcbe", "df6396d3-c00b-5f72-a165-85ee8bed54e9"]}	01a2db1e-e233-72fe-b047-a8364d3a1dca	\N	\N	2027-01-03 10:36:04.033061+00	2027-01-03 10:36:04.033061+00
01a2db1e-eb51-7052-8b77-07b460be61e4	17	0	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	{"last": true, "user": "refunded", "after": "01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba", "erase": false, "round": 6, "since": "01a2bc38-c20e-0000-0000-000000000000", "before": "2027-01-03T10:36:04.771795Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2db1e-e9f1-75a4-8108-0a4acbce50c5	\N	\N	2027-01-03 10:36:06.021372+00	2027-01-03 10:36:06.021372+00
01a2db1e-ee4c-764e-9912-fa0b0f7d8932	18	2	order.placed.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-10T10:36:07.106234Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2db1e-ee34-7762-ab9f-5b69568fa996	\N	\N	2027-01-03 10:36:07.106234+00	2027-01-03 10:36:07.106234+00
01a2db1e-eea2-7519-9e72-742061ac57c8	19	1	order.placed.v1	01a2db1e-ee93-76aa-918d-279fb06cc235	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-10T10:36:07.188861Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2db1e-ee92-768a-85e2-f460eae16d79	\N	\N	2027-01-03 10:36:07.188861+00	2027-01-03 10:36:07.188861+00
01a2db1e-f572-77e0-babc-9ba10459276c	23	1	order.cancelled.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2db1e-f569-7332-8d08-c8af44c11fe3	\N	\N	2027-01-03 10:36:08.939555+00	2027-01-03 10:36:08.939555+00
01a2db1e-f946-73dd-8f76-28f5de701348	26	2	order.placed.v1	01a2db1e-f940-7188-898d-a58cc84863e2	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-10T10:36:09.922550Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-f93b-739e-a7de-478bd7fc899c	\N	\N	2027-01-03 10:36:09.92255+00	2027-01-03 10:36:09.92255+00
01a2db1e-ef2a-702c-9bf0-50ea70112c47	20	1	order.placed.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-10T10:36:07.300186Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	\N	\N	2027-01-03 10:36:07.300186+00	2027-01-03 10:36:07.300186+00
01a2db1e-f156-75d2-b2e1-e258f24ba7a3	21	1	order.confirmed.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	01a2db1e-f105-71d7-bfff-d6d6a7c7c8c1	\N	2027-01-03 10:36:07.891953+00	2027-01-03 10:36:07.891953+00
01a2db1e-f4c3-7352-acdb-ef95e0fbce9c	22	2	order.confirmed.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2db1e-f256-77e8-a275-ca8946daf0b9	01a2db1e-f45e-7436-a1a7-5c681b9f5f03	\N	2027-01-03 10:36:08.762296+00	2027-01-03 10:36:08.762296+00
01a2db1e-f6b3-7260-bf8b-fc45a60edc85	24	1	order.placed.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-10T10:36:09.255508Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-f6a0-707c-9458-028509f9aa12	\N	\N	2027-01-03 10:36:09.255508+00	2027-01-03 10:36:09.255508+00
01a2db1e-f80b-72ba-93f3-e0a2234011e5	25	1	order.confirmed.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2db1e-f6a0-707c-9458-028509f9aa12	01a2db1e-f7c3-7725-9443-a6656e3d3ec8	\N	2027-01-03 10:36:09.589851+00	2027-01-03 10:36:09.589851+00
01a2db1e-fb21-77b2-8743-808c74476629	27	3	order.placed.v1	01a2db1e-fb1a-76af-b0b2-d20facda8457	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-10T10:36:10.394950Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-fb19-7467-86fc-f07bc19411bf	\N	\N	2027-01-03 10:36:10.39495+00	2027-01-03 10:36:10.39495+00
01a2db1e-fb4a-77f8-a49a-85f9df122aee	28	0	order.placed.v1	01a2db1e-fb43-7047-9cd5-096525f9277c	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-10T10:36:10.436552Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1e-fb42-723b-bc28-fa8c7c44619e	\N	\N	2027-01-03 10:36:10.436552+00	2027-01-03 10:36:10.436552+00
01a2db1e-fbce-74c8-a2f1-32aa5a832524	29	0	order.cancelled.v1	01a2db1e-fb43-7047-9cd5-096525f9277c	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2db1e-fbbc-70b1-93e5-9aacf236e71d	\N	\N	2027-01-03 10:36:10.558344+00	2027-01-03 10:36:10.558344+00
01a2db1e-fbf5-7776-aa49-c3dc808ebc7f	30	1	order.cancelled.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2db1e-fbec-7397-82ab-5d5e44089fef	\N	\N	2027-01-03 10:36:10.606337+00	2027-01-03 10:36:10.606337+00
01a2db1f-1305-7148-b22f-d70fe53ae040	31	0	order.placed.v1	01a2db1f-12f9-72cf-b521-cb3b2a750144	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-10T10:36:16.511464Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1f-12f6-75bd-9b84-874821aa38bf	\N	\N	2027-01-03 10:36:16.511464+00	2027-01-03 10:36:16.511464+00
01a2db1f-34f0-7531-aee9-d1f40654fae0	32	1	order.placed.v1	01a2db1f-3305-7162-86d6-174b51739f61	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-03T10:38:54.989162Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1f-32c3-72f9-9e8a-878f314e422c	\N	\N	2027-01-03 10:36:24.989162+00	2027-01-03 10:36:24.989162+00
01a2db1f-6622-7480-b843-910d0eec1265	33	3	order.placed.v1	01a2db1f-6614-71d1-a545-01f7b790da47	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-10T10:36:37.785778Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2db1f-6610-72a1-b787-d5f454bbb4af	\N	\N	2027-01-03 10:36:37.785778+00	\N
01a2db1f-677c-711a-9135-b002aa0c217c	34	0	erasure.requested.v1	01a2db1f-6652-7269-82e0-b76f1f5c5b39	1	{"last": false, "user": "paid", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2bc39-3f10-0000-0000-000000000000", "before": "2027-01-03T10:36:37.836866Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2db1f-66fe-73bc-b4ab-2a6752d67bc7	\N	\N	2027-01-03 10:36:38.016436+00	\N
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
-- Name: inbox_20270103 inbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270103
    ADD CONSTRAINT inbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270103 outbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270103
    ADD CONSTRAINT outbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270103_subject_idx ON public.inbox_20270103 USING btree (subject);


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
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270103_shard_seq_idx ON public.outbox_20270103 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270103_subject_idx ON public.outbox_20270103 USING btree (subject);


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
-- Name: inbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270103_pkey;


--
-- Name: inbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270103_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270103_pkey;


--
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270103_shard_seq_idx;


--
-- Name: outbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270103_subject_idx;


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
-- Name: TABLE inbox_20270103; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270103 TO order_app;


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
-- Name: TABLE outbox_20270103; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270103 TO order_app;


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


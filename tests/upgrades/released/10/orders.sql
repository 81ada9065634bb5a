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
3	0003_staff	0001	2027-01-04 15:50:38.024152+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2027-01-04 15:50:38.024152+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2027-01-04 15:50:38.024152+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e165-ffd8-7045-9c9f-c5189dbdc546	0	0	paid	0	admin	2027-01-04 15:51:27.959376+00	\N	2027-01-04 15:51:27.959376+00	01a2e165-8a55-762c-9723-8907193f762c	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-04T15:51:27.959376Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	[]
01a2e165-9173-704a-9c74-5a1ac98ff547	0	7	refunded	7	admin	2027-01-04 15:50:59.690782+00	2027-01-04 15:51:06.643705+00	\N	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	{"last": true, "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": false, "found": true, "before": "2027-01-04T15:51:05.674818Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3cc8-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 15:50:38.024152+00
0002_retry_state	\N	2027-01-04 15:50:38.024152+00
0003_effect_scheduling	\N	2027-01-04 15:50:38.024152+00
0004_relay_recovery	\N	2027-01-04 15:50:38.024152+00
0005_migration_files	\N	2027-01-04 15:50:38.024152+00
0006_erasures	\N	2027-01-04 15:50:38.024152+00
0007_sidecar_origin	\N	2027-01-04 15:50:38.024152+00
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
1	2027-01-04 15:51:18.493084+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	e34d9a0f-ce4d-4311-9aa8-d57f42053de1	\\x	\N	{}	\N	1	infinity
paid	POST /orders	10358724-55b9-4552-9d70-3d915686f79b	01a2e165-8a55-762c-9723-8907193f762c	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2e165-8a55-762c-9723-8907193f762c", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d386135352d373632632d393732332d383930373139336637363263222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35303a35372e3839353235375a227d	1	2027-01-04 15:50:57.895257+00
declined	POST /orders	76e3d1c9-bb67-4231-83c2-b00e7c0f3569	01a2e165-8ad0-7351-a097-ac652f1dded3	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2e165-8ad0-7351-a097-ac652f1dded3", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d386164302d373335312d613039372d616336353266316464656433222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35303a35382e3030303930305a227d	1	2027-01-04 15:50:58.0009+00
unreachable	POST /orders	32e8d73b-97a5-4b4e-b2a8-04a9e1415fa1	01a2e165-8af4-7276-826b-497c5de1e873	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2e165-8af4-7276-826b-497c5de1e873", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d386166342d373237362d383236622d343937633564653165383733222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35303a35382e3034303632335a227d	1	2027-01-04 15:50:58.040623+00
voiding	POST /orders	7e78a0d3-5d80-4803-b711-5167edd507e1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2e165-b2f3-7410-b4d4-dc81ce3a2bad", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d623266332d373431302d623464342d646338316365336132626164222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30382e3237363635335a227d	1	2027-01-04 15:51:08.276653+00
voided	POST /orders	c9c6efd3-f39f-4c3b-8f24-575580bc9030	01a2e165-8b5c-748a-b946-7a42fbd2b53b	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2e165-8b5c-748a-b946-7a42fbd2b53b", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d386235632d373438612d623934362d376134326662643262353362222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35303a35382e3134313736395a227d	1	2027-01-04 15:50:58.141769+00
admin	POST /erasures	complete	01a2e165-9164-7602-ad46-fa1b1513dc5b	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2e165-9173-704a-9c74-5a1ac98ff547", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d393137332d373034612d396337342d356131616339386666353437222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345431353a35303a35392e3639303738325a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 15:50:59.690782+00
refunded	POST /orders	9a3c0116-6e03-4c72-bee8-00b4f6e83203	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d386232662d373437372d383863302d386365376463646132646530222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35303a35382e3039373234385a227d	1	2027-01-04 15:50:58.097248+00
authenticated	POST /orders	6aaa9bfc-792f-4419-82bc-c5472aa717c1	01a2e165-aceb-767e-af96-bca2a7249072	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2e165-aceb-767e-af96-bca2a7249072", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d616365622d373637652d616639362d626361326137323439303732222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30362e3733323534385a227d	1	2027-01-04 15:51:06.732548+00
authenticating	POST /orders	8408b5ca-dd6a-4566-821a-85266b5856eb	01a2e165-ad03-7735-bc6b-7572428a5a67	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2e165-ad03-7735-bc6b-7572428a5a67", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d616430332d373733352d626336622d373537323432386135613637222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30362e3735383333345a227d	1	2027-01-04 15:51:06.758334+00
awaiting-refund	POST /orders	abdbe4c6-d166-49e3-8f7a-0ac161e9dd96	01a2e165-ad28-74ce-b83a-376ad3854f72	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2e165-ad28-74ce-b83a-376ad3854f72", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d616432382d373463652d623833612d333736616433383534663732222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30362e3830353135355a227d	1	2027-01-04 15:51:06.805155+00
refunding	POST /orders	b90d6f06-189f-4072-bb21-f6dba9da7aa5	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2e165-b05c-71a9-8d6e-3d17c2cacbfc", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d623035632d373161392d386436652d336431376332636163626663222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30372e3631333333325a227d	1	2027-01-04 15:51:07.613332+00
parked	POST /orders	ed25c0f7-774d-4fdd-a093-1c04e4f2f069	01a2e165-b153-733f-841b-1813ccc42394	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2e165-b153-733f-841b-1813ccc42394", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d623135332d373333662d383431622d313831336363633432333934222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30372e3836303734355a227d	1	2027-01-04 15:51:07.860745+00
charging	POST /orders	0c4b076d-246b-4c1e-b51e-0adea5ea64e3	01a2e165-b2d7-74cf-a370-09b838ed2506	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2e165-b2d7-74cf-a370-09b838ed2506", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d623264372d373463662d613337302d303962383338656432353036222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30382e3234373932365a227d	1	2027-01-04 15:51:08.247926+00
unheard	POST /orders	0b2eed9f-6fba-428a-bc4a-d02bff089705	01a2e165-c808-7194-b1ac-deb454bb6b1e	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2e165-c808-7194-b1ac-deb454bb6b1e", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d633830382d373139342d623161632d646562343534626236623165222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a31332e3637393133305a227d	1	2027-01-04 15:51:13.67913+00
overdue	POST /orders	5bcd327d-a46f-4aab-93aa-1396c9bb34d3	01a2e165-d42c-77a4-b8a7-4a2e3f4908e5	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2e165-d42c-77a4-b8a7-4a2e3f4908e5", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d643432632d373761342d623861372d346132653366343930386535222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30345431353a35333a34362e3830393832355a227d	1	2027-01-04 15:51:16.809825+00
unpublished	POST /orders	292aed33-9c9b-4b9e-a571-0f74b53ef51e	01a2e165-ffb4-76e9-894c-2533fb85c1e3	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2e165-ffb4-76e9-894c-2533fb85c1e3", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d666662342d373665392d383934632d323533336662383563316533222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431353a35313a32372e3932393538325a227d	1	2027-01-04 15:51:27.929582+00
admin	POST /erasures	pending	01a2e165-ffd6-702a-a6a0-21cb86e17bbf	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2e165-ffd8-7045-9c9f-c5189dbdc546", "content-type": "application/json"}	\\x7b226964223a2230316132653136352d666664382d373034352d396339662d633531383964626463353436222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345431353a35313a32372e3935393337365a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 15:51:27.959376+00
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e165-8bd4-769d-9323-056564aadde5	1	payment	payment.captured.v1	01a2e165-8a55-762c-9723-8907193f762c	1	1	2027-01-04 15:50:58.357845+00
01a2e165-8c0f-70eb-bf28-f4c37edd6310	2	payment	payment.declined.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	1	2027-01-04 15:50:58.402313+00
01a2e165-8c0f-70eb-bf28-f4c4d927688a	3	payment	payment.captured.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	1	2027-01-04 15:50:58.402313+00
01a2e165-8c0f-70eb-bf28-f4c5923c7ca5	4	payment	payment.captured.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	1	2027-01-04 15:50:58.402313+00
01a2e165-8c32-7707-ad7d-75818fb0bb42	5	payment	payment.voided.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	1	2027-01-04 15:50:58.402313+00
01a2e165-8cfe-738a-84bb-a890f22f3ffc	6	payment	payment.refunded.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	2	1	2027-01-04 15:50:58.596677+00
01a2e165-8d65-7058-941f-e3cd43af62ce	7	notification	notification.sent.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	1	2027-01-04 15:50:58.751525+00
01a2e165-8d65-7058-941f-e3d1d1c32e6b	8	notification	notification.sent.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	1	2027-01-04 15:50:58.751525+00
01a2e165-8d65-7058-941f-e3ce4a2055fb	9	notification	notification.sent.v1	01a2e165-8a55-762c-9723-8907193f762c	1	1	2027-01-04 15:50:59.039515+00
01a2e165-8d65-7058-941f-e3cfe2ed142f	10	notification	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	1	2027-01-04 15:50:59.039515+00
01a2e165-8d65-7058-941f-e3d09f3e40f8	11	notification	notification.failed.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	1	2027-01-04 15:50:59.039515+00
01a2e165-8e52-7685-9841-3df142fc8cf2	12	notification	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	1	2027-01-04 15:50:59.087177+00
01a2e165-8fc0-7104-806e-7b55bb76c079	13	notification	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	1	2027-01-04 15:50:59.347178+00
01a2e165-95c2-7449-bb6c-be3185298ccd	14	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	1	2027-01-04 15:51:00.878114+00
01a2e165-95d7-7280-915c-3c1f956ae221	15	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	1	2027-01-04 15:51:00.934311+00
01a2e165-998d-762e-8ae7-3092607e3303	16	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	1	2027-01-04 15:51:01.828162+00
01a2e165-99b4-72ba-b545-b230fa324b89	17	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	1	2027-01-04 15:51:01.876037+00
01a2e165-9ca4-720e-9b20-6a73a037a315	18	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	1	2027-01-04 15:51:02.594354+00
01a2e165-9cea-728d-855c-091e8c291437	19	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	1	2027-01-04 15:51:02.664946+00
01a2e165-a0c4-75cb-9563-491311a8059d	20	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	1	2027-01-04 15:51:03.670805+00
01a2e165-a0db-7577-b00e-0dd864880164	21	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	1	2027-01-04 15:51:03.718317+00
01a2e165-a529-776f-aa97-d1bc369fdbdf	22	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	1	2027-01-04 15:51:04.800145+00
01a2e165-a567-74c2-aff7-eb24ce0cb546	23	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	1	2027-01-04 15:51:04.837842+00
01a2e165-a886-75cb-b9e8-1b31fd6dcf57	24	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	1	2027-01-04 15:51:05.636288+00
01a2e165-a896-759f-ac60-e470aebb202d	25	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	1	2027-01-04 15:51:05.674818+00
01a2e165-ac4a-7270-b7da-34867289d5cf	26	notification	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	1	2027-01-04 15:51:06.610319+00
01a2e165-ac66-75ba-ae95-f347015146c0	27	payment	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	1	2027-01-04 15:51:06.643705+00
01a2e165-ad3a-7386-b35d-a5dbe1f30073	28	payment	payment.action_required.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	1	2027-01-04 15:51:06.874132+00
01a2e165-ad69-7457-8820-86e2f49adb42	29	payment	payment.action_required.v1	01a2e165-ad03-7735-bc6b-7572428a5a67	1	1	2027-01-04 15:51:06.902309+00
01a2e165-ad77-769e-b3bd-4afd79ee637b	30	payment	payment.captured.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	1	2027-01-04 15:51:06.912977+00
01a2e165-aeea-71e2-b176-547a55fea89e	31	payment	payment.captured.v1	01a2e165-aceb-767e-af96-bca2a7249072	2	1	2027-01-04 15:51:07.311589+00
01a2e165-aed6-7343-90ee-1e19df289d04	32	notification	notification.sent.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	1	2027-01-04 15:51:07.311589+00
01a2e165-afd6-74b8-b48c-a557e33e2345	33	notification	notification.sent.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	1	2027-01-04 15:51:07.524367+00
01a2e165-b09b-74f0-aac2-fa98e2ca8a0b	34	payment	payment.captured.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	1	2027-01-04 15:51:07.693643+00
01a2e165-b0ca-74f6-bc3f-ba41322217cc	35	notification	notification.sent.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	1	2027-01-04 15:51:07.749127+00
01a2e165-b1a8-7553-b884-e96704be711b	36	notification	notification.sent.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	1	2027-01-04 15:51:07.960126+00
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
vm:8300	t	2027-01-04 15:51:16.510974+00	2027-01-04 15:51:28.459694+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2e165-8b5c-748a-b946-7a42fbd2b53b	3	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:50:58.141769+00	2126-12-11 15:50:58.141769+00	\N	\N	\N
01a2e165-8a55-762c-9723-8907193f762c	0	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:50:57.895257+00	2126-12-11 15:50:57.895257+00	\N	\N	\N
01a2e165-8af4-7276-826b-497c5de1e873	3	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:50:58.040623+00	2126-12-11 15:50:58.040623+00	\N	\N	\N
01a2e165-8ad0-7351-a097-ac652f1dded3	3	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:50:58.0009+00	2126-12-11 15:50:58.0009+00	\N	\N	\N
01a2e165-8b2f-7477-88c0-8ce7dcda2de0	0	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:50:58.097248+00	2126-12-11 15:50:58.097248+00	\N	\N	\N
01a2e165-ad03-7735-bc6b-7572428a5a67	3	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:06.758334+00	2126-12-11 15:51:06.758334+00	{"url": "http://localhost:8291/bank/ch_d830b6f3fee222e4cde227a3", "client_secret": null}	2027-01-04 15:51:06.902309+00	\N
01a2e165-aceb-767e-af96-bca2a7249072	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:06.732548+00	2126-12-11 15:51:06.732548+00	\N	2027-01-04 15:51:06.874132+00	\N
01a2e165-ad28-74ce-b83a-376ad3854f72	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:06.805155+00	2126-12-11 15:51:06.805155+00	\N	\N	\N
01a2e165-b153-733f-841b-1813ccc42394	0	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:07.860745+00	2126-12-11 15:51:07.860745+00	\N	\N	\N
01a2e165-b2d7-74cf-a370-09b838ed2506	2	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:08.247926+00	2126-12-11 15:51:08.247926+00	\N	\N	\N
01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	1	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:08.276653+00	2126-12-11 15:51:08.276653+00	\N	\N	\N
01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	0	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:07.613332+00	2126-12-11 15:51:07.613332+00	\N	\N	\N
01a2e165-c808-7194-b1ac-deb454bb6b1e	2	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:13.67913+00	2126-12-11 15:51:13.67913+00	\N	\N	\N
01a2e165-d42c-77a4-b8a7-4a2e3f4908e5	1	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:16.809825+00	2027-01-04 15:53:46.809825+00	\N	\N	\N
01a2e165-ffb4-76e9-894c-2533fb85c1e3	3	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 15:51:27.929582+00	2126-12-11 15:51:27.929582+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e165-8a9f-7512-b6b5-3b6446067e20	1	0	order.placed.v1	01a2e165-8a55-762c-9723-8907193f762c	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-11T15:50:57.895257Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-8a55-762c-9723-8906e1206d13	\N	\N	2027-01-04 15:50:57.895257+00	2027-01-04 15:50:57.895257+00
01a2e165-8ad6-74a8-84f8-6394e071b05a	2	3	order.placed.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-11T15:50:58.000900Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	\N	\N	2027-01-04 15:50:58.0009+00	2027-01-04 15:50:58.0009+00
01a2e165-8b0e-7434-9d17-87bb4f412c53	3	3	order.placed.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-11T15:50:58.040623Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-8af3-71fe-87fb-edb757dc3ca2	\N	\N	2027-01-04 15:50:58.040623+00	2027-01-04 15:50:58.040623+00
01a2e165-8b6e-70d9-8fb0-49ab9043f79d	5	3	order.placed.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-11T15:50:58.141769Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2e165-8b5c-748a-b946-7a41189517ee	\N	\N	2027-01-04 15:50:58.141769+00	2027-01-04 15:50:58.141769+00
01a2e165-8ba9-7307-a25f-77847731bdc3	6	3	order.cancelled.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2e165-8b97-73a9-acfe-79eba508ef7f	\N	\N	2027-01-04 15:50:58.214426+00	2027-01-04 15:50:58.214426+00
01a2e165-8c43-7123-b285-010f212d08c9	7	0	order.confirmed.v1	01a2e165-8a55-762c-9723-8907193f762c	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2e165-8a55-762c-9723-8906e1206d13	01a2e165-8bd4-769d-9323-056564aadde5	\N	2027-01-04 15:50:58.357845+00	2027-01-04 15:50:58.357845+00
01a2e165-8c68-7204-ab3c-bb95b2d58e77	8	3	order.cancelled.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	01a2e165-8c0f-70eb-bf28-f4c37edd6310	\N	2027-01-04 15:50:58.402313+00	2027-01-04 15:50:58.402313+00
01a2e165-8c6a-715d-bc31-459f42e8817f	9	3	order.confirmed.v1	01a2e165-8af4-7276-826b-497c5de1e873	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2e165-8af3-71fe-87fb-edb757dc3ca2	01a2e165-8c0f-70eb-bf28-f4c4d927688a	\N	2027-01-04 15:50:58.402313+00	2027-01-04 15:50:58.402313+00
01a2e165-950f-7567-ae58-72d9bb305009	12	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c27f-6c89-0000-0000-000000000000", "before": "2027-01-04T15:50:59.690782Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e165-9483-72f6-b6c3-e0924c78e5b7	\N	\N	2027-01-04 15:51:00.485266+00	2027-01-04 15:51:00.485266+00
01a2e165-98b8-7592-bf9a-2fe91b343f4e	13	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2c27f-706e-0000-0000-000000000000", "before": "2027-01-04T15:51:00.934311Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	01a2e165-986b-72d7-8362-3e638bc34a77	\N	\N	2027-01-04 15:51:01.48463+00	2027-01-04 15:51:01.48463+00
01a2e165-9c6f-774e-abff-b7acd65e3c45	14	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	{"last": false, "user": "refunded", "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": false, "round": 3, "since": "01a2c27f-744c-0000-0000-000000000000", "before": "2027-01-04T15:51:01.876037Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e165-8b2f-7477-88c0-8ce7dcda2de0"]}	01a2e165-9c44-7737-a255-2d06af6403cb	\N	\N	2027-01-04 15:51:02.470269+00	2027-01-04 15:51:02.470269+00
01a2e165-a056-74af-b3d6-c5cd5b5e4855	15	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	{"last": false, "user": "refunded", "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": false, "round": 4, "since": "01a2c27f-782e-0000-0000-000000000000", "before": "2027-01-04T15:51:01.876037Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "9c07744e-07cb-57d7-aae2-223ec6d063b0", "b6c7d729-d98f-5c64-8413-19141cc9c142", "f634c5b0-8c15-5cfc-937c-60edc99c2177"]}	01a2e165-a02b-773f-bba1-f5d87eddd903	\N	\N	2027-01-04 15:51:03.46823+00	2027-01-04 15:51:03.46823+00
01a2e165-8b43-75b6-a55b-7c626d6c3b0d	4	0	order.placed.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-11T15:50:58.097248Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-8b2c-7799-9b96-f3ed11b5b671	\N	\N	2027-01-04 15:50:58.097248+00	2027-01-04 15:50:58.097248+00
01a2e165-8c6b-75c5-8492-ab79936fad9a	10	0	order.confirmed.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e165-8b2c-7799-9b96-f3ed11b5b671	01a2e165-8c0f-70eb-bf28-f4c5923c7ca5	\N	2027-01-04 15:50:58.402313+00	2027-01-04 15:50:58.402313+00
01a2e165-8cb3-7631-aea7-856e414174c4	11	0	order.cancelled.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	\N	\N	2027-01-04 15:50:58.473903+00	2027-01-04 15:50:58.473903+00
01a2e165-a4a8-726c-8b23-a105829ced0d	16	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	{"last": false, "user": "refunded", "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": true, "round": 5, "since": "01a2c27f-7c21-0000-0000-000000000000", "before": "2027-01-04T15:51:01.876037Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "9c07744e-07cb-57d7-aae2-223ec6d063b0", "b6c7d729-d98f-5c64-8413-19141cc9c142", "f634c5b0-8c15-5cfc-937c-60edc99c2177"]}	01a2e165-a416-72c1-99c6-005767278a8a	\N	\N	2027-01-04 15:51:04.475815+00	2027-01-04 15:51:04.475815+00
01a2e165-a82e-7051-9510-a9bcdebde802	17	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	{"last": false, "user": "refunded", "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": true, "round": 6, "since": "01a2c27f-8001-0000-0000-000000000000", "before": "2027-01-04T15:51:01.876037Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "9c07744e-07cb-57d7-aae2-223ec6d063b0", "b6c7d729-d98f-5c64-8413-19141cc9c142", "f634c5b0-8c15-5cfc-937c-60edc99c2177"]}	01a2e165-a7f5-736f-8691-c22be12d4351	\N	\N	2027-01-04 15:51:05.461876+00	2027-01-04 15:51:05.461876+00
01a2e165-ac04-75a0-9c56-e0c050f41f51	18	0	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	{"last": true, "user": "refunded", "after": "01a2e165-8b2f-7477-88c0-8ce7dcda2de0", "erase": false, "round": 7, "since": "01a2c27f-83e5-0000-0000-000000000000", "before": "2027-01-04T15:51:05.674818Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	01a2e165-abde-775f-9c28-50d656413fe2	\N	\N	2027-01-04 15:51:06.46303+00	2027-01-04 15:51:06.46303+00
01a2e165-b0ba-70d8-9cfb-4287be1da862	26	0	order.confirmed.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	01a2e165-b09b-74f0-aac2-fa98e2ca8a0b	\N	2027-01-04 15:51:07.693643+00	2027-01-04 15:51:07.693643+00
01a2e165-ad3b-7293-8bfd-914951d7a7c5	21	2	order.placed.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-11T15:51:06.805155Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-ad27-70fa-8f8d-557f188c125e	\N	\N	2027-01-04 15:51:06.805155+00	2027-01-04 15:51:06.805155+00
01a2e165-af6f-75d9-8280-54a353129c92	24	2	order.cancelled.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e165-af63-707d-9428-d6db307db9b7	\N	\N	2027-01-04 15:51:07.371635+00	2027-01-04 15:51:07.371635+00
01a2e165-b064-7189-9a8e-b67756618df7	25	0	order.placed.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-11T15:51:07.613332Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	\N	\N	2027-01-04 15:51:07.613332+00	2027-01-04 15:51:07.613332+00
01a2e165-b15c-714d-ad61-367371645332	27	0	order.placed.v1	01a2e165-b153-733f-841b-1813ccc42394	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-11T15:51:07.860745Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-b153-733f-841b-18125c804e11	\N	\N	2027-01-04 15:51:07.860745+00	2027-01-04 15:51:07.860745+00
01a2e165-b2d9-7489-8e22-cffc4cf4ccdc	28	2	order.placed.v1	01a2e165-b2d7-74cf-a370-09b838ed2506	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-11T15:51:08.247926Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-b2d6-76d8-a3a1-4537f58aa98e	\N	\N	2027-01-04 15:51:08.247926+00	2027-01-04 15:51:08.247926+00
01a2e165-b2f6-71a7-b1c7-436982add403	29	1	order.placed.v1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-11T15:51:08.276653Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-b2f2-74b9-b924-4f5ab475c48b	\N	\N	2027-01-04 15:51:08.276653+00	2027-01-04 15:51:08.276653+00
01a2e165-b34e-715e-a36e-b976ba1c6f5c	30	1	order.cancelled.v1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2e165-b34c-74a3-94c9-87421d6c79c9	\N	\N	2027-01-04 15:51:08.365924+00	2027-01-04 15:51:08.365924+00
01a2e165-b36f-746c-b196-691506d5437c	31	0	order.cancelled.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e165-b368-74a1-a274-8af235bb6dee	\N	\N	2027-01-04 15:51:08.395137+00	2027-01-04 15:51:08.395137+00
01a2e165-c811-74f7-bdd2-77959e5b365f	32	2	order.placed.v1	01a2e165-c808-7194-b1ac-deb454bb6b1e	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-11T15:51:13.679130Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-c807-77fa-af2b-fa62ec0788c1	\N	\N	2027-01-04 15:51:13.67913+00	2027-01-04 15:51:13.67913+00
01a2e165-acee-741d-b153-adeff8153e92	19	2	order.placed.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-11T15:51:06.732548Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e165-ace6-763e-987e-531d3db027fb	\N	\N	2027-01-04 15:51:06.732548+00	2027-01-04 15:51:06.732548+00
01a2e165-ad08-7372-85b0-35c5b07c1a41	20	3	order.placed.v1	01a2e165-ad03-7735-bc6b-7572428a5a67	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-11T15:51:06.758334Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e165-ad02-72af-b1b8-b8b774168d4c	\N	\N	2027-01-04 15:51:06.758334+00	2027-01-04 15:51:06.758334+00
01a2e165-ada3-75a1-9be3-58b9ea8f52ae	22	2	order.confirmed.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e165-ad27-70fa-8f8d-557f188c125e	01a2e165-ad77-769e-b3bd-4afd79ee637b	\N	2027-01-04 15:51:06.912977+00	2027-01-04 15:51:06.912977+00
01a2e165-af39-72f0-bd58-2d157cee2e47	23	2	order.confirmed.v1	01a2e165-aceb-767e-af96-bca2a7249072	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2e165-ae33-7073-b969-ec9ae32d45a7	01a2e165-aeea-71e2-b176-547a55fea89e	\N	2027-01-04 15:51:07.311589+00	2027-01-04 15:51:07.311589+00
01a2e165-d463-76e6-8c80-faa3a54e8e27	33	1	order.placed.v1	01a2e165-d42c-77a4-b8a7-4a2e3f4908e5	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-04T15:53:46.809825Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-d405-709d-86e9-2f6deb2f5ae4	\N	\N	2027-01-04 15:51:16.809825+00	2027-01-04 15:51:16.809825+00
01a2e165-ffbe-7714-8519-69faf34534a9	34	3	order.placed.v1	01a2e165-ffb4-76e9-894c-2533fb85c1e3	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-11T15:51:27.929582Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e165-ffb3-72e2-b839-fb59ffd6bb81	\N	\N	2027-01-04 15:51:27.929582+00	\N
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
2	t	vm:8300	1
0	t	vm:8300	1
1	t	vm:8300	3
3	t	vm:8300	3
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


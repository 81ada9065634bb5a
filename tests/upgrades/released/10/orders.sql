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
3	0003_staff	0001	2027-01-04 16:40:38.614445+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2027-01-04 16:40:38.614445+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2027-01-04 16:40:38.614445+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e193-c020-7787-9e24-3fbc0b12da07	0	0	paid	0	admin	2027-01-04 16:41:26.303891+00	\N	2027-01-04 16:41:26.303891+00	01a2e193-4db7-747d-97ab-7a77c01075b6	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-04T16:41:26.303891Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	[]
01a2e193-53ec-7796-b434-9342d4a27113	0	7	refunded	7	admin	2027-01-04 16:40:58.601144+00	2027-01-04 16:41:06.128478+00	\N	01a2e193-4e77-7557-b634-de66770db36a	{"last": true, "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": false, "found": true, "before": "2027-01-04T16:41:04.683933Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-05d6-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 16:40:38.614445+00
0002_retry_state	\N	2027-01-04 16:40:38.614445+00
0003_effect_scheduling	\N	2027-01-04 16:40:38.614445+00
0004_relay_recovery	\N	2027-01-04 16:40:38.614445+00
0005_migration_files	\N	2027-01-04 16:40:38.614445+00
0006_erasures	\N	2027-01-04 16:40:38.614445+00
0007_sidecar_origin	\N	2027-01-04 16:40:38.614445+00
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
1	2027-01-04 16:41:17.438143+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	518637d2-cc9d-45b4-86bb-8a637d9bbd5a	\\x	\N	{}	\N	1	infinity
paid	POST /orders	be0084a2-ef56-4e99-9bf8-8e0be59dc966	01a2e193-4db7-747d-97ab-7a77c01075b6	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2e193-4db7-747d-97ab-7a77c01075b6", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d346462372d373437642d393761622d376137376330313037356236222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34303a35372e3032383432365a227d	1	2027-01-04 16:40:57.028426+00
declined	POST /orders	9641a02e-3236-483a-b56f-608e6f47e473	01a2e193-4e2f-77b7-a449-3bf603e35eac	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2e193-4e2f-77b7-a449-3bf603e35eac", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d346532662d373762372d613434392d336266363033653335656163222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34303a35372e3133353939385a227d	1	2027-01-04 16:40:57.135998+00
unreachable	POST /orders	1ea3eae8-6f13-45cd-ab4c-0ba476278a52	01a2e193-4e4d-722b-9abd-bd4913a4cce4	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2e193-4e4d-722b-9abd-bd4913a4cce4", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d346534642d373232622d396162642d626434393133613463636534222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34303a35372e3136363031375a227d	1	2027-01-04 16:40:57.166017+00
voiding	POST /orders	165f81a8-d8e0-453c-9b22-ef2b15052858	01a2e193-7896-71e3-bfd8-d5230481ccc5	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2e193-7896-71e3-bfd8-d5230481ccc5", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373839362d373165332d626664382d643532333034383163636335222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30372e3939313634375a227d	1	2027-01-04 16:41:07.991647+00
voided	POST /orders	4b324c6b-4b76-4e3a-98b8-0f0d501af9ac	01a2e193-4e9a-7598-8520-aea389e39af4	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2e193-4e9a-7598-8520-aea389e39af4", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d346539612d373539382d383532302d616561333839653339616634222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34303a35372e3234383032335a227d	1	2027-01-04 16:40:57.248023+00
admin	POST /erasures	complete	01a2e193-53e5-72de-89a8-e033d6dcac33	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2e193-53ec-7796-b434-9342d4a27113", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d353365632d373739362d623433342d393334326434613237313133222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345431363a34303a35382e3630313134345a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 16:40:58.601144+00
refunded	POST /orders	95e9621d-d892-4410-8f1a-59cf8658d008	01a2e193-4e77-7557-b634-de66770db36a	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2e193-4e77-7557-b634-de66770db36a", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d346537372d373535372d623633342d646536363737306462333661222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34303a35372e3231303536345a227d	1	2027-01-04 16:40:57.210564+00
authenticated	POST /orders	55965f33-f190-4873-b46f-4499f2b9a755	01a2e193-71a8-764a-881c-38106d99ac12	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2e193-71a8-764a-881c-38106d99ac12", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373161382d373634612d383831632d333831303664393961633132222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30362e3232323739345a227d	1	2027-01-04 16:41:06.222794+00
authenticating	POST /orders	63f32ec4-41f0-4ff9-bd87-1b5faf8db269	01a2e193-71c9-7798-abd5-37e390c6037a	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2e193-71c9-7798-abd5-37e390c6037a", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373163392d373739382d616264352d333765333930633630333761222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30362e3235383931365a227d	1	2027-01-04 16:41:06.258916+00
awaiting-refund	POST /orders	0fd537d9-8c16-4495-a093-af50e6bbe38d	01a2e193-7207-7138-aa19-9bac3047f895	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2e193-7207-7138-aa19-9bac3047f895", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373230372d373133382d616131392d396261633330343766383935222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30362e3331373438335a227d	1	2027-01-04 16:41:06.317483+00
refunding	POST /orders	c5a5eb2e-af64-4540-990a-8762b8dc20e0	01a2e193-7614-747a-bb93-bacfcf2ab1d8	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2e193-7614-747a-bb93-bacfcf2ab1d8", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373631342d373437612d626239332d626163666366326162316438222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30372e3335303333355a227d	1	2027-01-04 16:41:07.350335+00
parked	POST /orders	0cb38f97-f27f-4ac9-9c86-9dc227c20c13	01a2e193-772b-70d7-afa7-84dc97474371	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2e193-772b-70d7-afa7-84dc97474371", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373732622d373064372d616661372d383464633937343734333731222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30372e3632393935335a227d	1	2027-01-04 16:41:07.629953+00
charging	POST /orders	36417afa-9d35-4c7b-a2d1-811ecdd90223	01a2e193-787f-74b9-8294-386bfe1257f1	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2e193-787f-74b9-8294-386bfe1257f1", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d373837662d373462392d383239342d333836626665313235376631222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30372e3936383132305a227d	1	2027-01-04 16:41:07.96812+00
unheard	POST /orders	234a46f2-b1f0-4217-bbce-e70948b2fdd7	01a2e193-8d59-7214-92b2-cded469a8094	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2e193-8d59-7214-92b2-cded469a8094", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d386435392d373231342d393262322d636465643436396138303934222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a31332e3330393730395a227d	1	2027-01-04 16:41:13.309709+00
overdue	POST /orders	e653dff6-0df5-434a-823c-d3ff61d1254f	01a2e193-9778-7351-b904-59a1b75b2f8e	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2e193-9778-7351-b904-59a1b75b2f8e", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d393737382d373335312d623930342d353961316237356232663865222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30345431363a34333a34352e3936393537325a227d	1	2027-01-04 16:41:15.969572+00
unpublished	POST /orders	fde9dedd-70ac-49d6-a919-d4c68b882d49	01a2e193-c00f-71de-b344-ef413b185297	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2e193-c00f-71de-b344-ef413b185297", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d633030662d373164652d623334342d656634313362313835323937222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31315431363a34313a32362e3238383534335a227d	1	2027-01-04 16:41:26.288543+00
admin	POST /erasures	pending	01a2e193-c01f-74dd-9435-b5c0d1246611	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2e193-c020-7787-9e24-3fbc0b12da07", "content-type": "application/json"}	\\x7b226964223a2230316132653139332d633032302d373738372d396532342d336662633062313264613037222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30345431363a34313a32362e3330333839315a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-04 16:41:26.303891+00
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e193-4ebb-77af-8f99-f2fff6551388	1	payment	payment.captured.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	1	2027-01-04 16:40:57.34105+00
01a2e193-4ed2-7317-8343-209032419b44	2	payment	payment.declined.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	1	2027-01-04 16:40:57.414586+00
01a2e193-4ed3-74be-a1ee-ca103f8b24c7	3	payment	payment.captured.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	1	2027-01-04 16:40:57.414586+00
01a2e193-4ed3-74be-a1ee-ca1123487405	4	payment	payment.captured.v1	01a2e193-4e77-7557-b634-de66770db36a	1	1	2027-01-04 16:40:57.414586+00
01a2e193-4f42-751f-9841-9e14eb2c746a	5	payment	payment.voided.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	1	2027-01-04 16:40:57.472926+00
01a2e193-5005-739a-b39a-1fc47accc3a6	6	payment	payment.refunded.v1	01a2e193-4e77-7557-b634-de66770db36a	2	1	2027-01-04 16:40:57.640195+00
01a2e193-5006-72d1-b83b-dd78593e3ef4	7	notification	notification.sent.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	1	2027-01-04 16:40:57.654436+00
01a2e193-50eb-7302-8d4b-24e81d56bf5e	8	notification	notification.sent.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	1	2027-01-04 16:40:57.872863+00
01a2e193-50eb-7302-8d4b-24eadf81f5b8	9	notification	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	1	2027-01-04 16:40:57.872863+00
01a2e193-50eb-7302-8d4b-24e909a1fc34	10	notification	notification.sent.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	1	2027-01-04 16:40:57.872863+00
01a2e193-50eb-7302-8d4b-24ebf67b15a4	11	notification	notification.failed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	1	2027-01-04 16:40:57.872863+00
01a2e193-51cb-734d-aa7c-dadca9c1e4dd	12	notification	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	1	2027-01-04 16:40:58.081399+00
01a2e193-52a4-77e1-8c52-c87da2c22ae7	13	notification	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	1	2027-01-04 16:40:58.291557+00
01a2e193-588a-7052-b5f6-43102db420c8	14	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	1	2027-01-04 16:40:59.835057+00
01a2e193-58bb-767f-a354-84428023c4b8	15	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	1	2027-01-04 16:40:59.878402+00
01a2e193-5baf-71c3-8b64-ec9fc0720ef6	16	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	1	2027-01-04 16:41:00.636893+00
01a2e193-5bd7-7081-95a3-2d6dab62770a	17	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	1	2027-01-04 16:41:00.670635+00
01a2e193-5fe4-712f-ac14-88d01f4a8823	18	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	1	2027-01-04 16:41:01.709102+00
01a2e193-601b-7545-bf51-b48955dccb23	19	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	1	2027-01-04 16:41:01.787325+00
01a2e193-63da-7283-9a1b-d86b3a81995a	20	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	1	2027-01-04 16:41:02.706926+00
01a2e193-63eb-7493-b33e-33c9ef78629a	21	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	1	2027-01-04 16:41:02.750688+00
01a2e193-67d8-7499-8c05-dc1fafbfb205	22	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	1	2027-01-04 16:41:03.768678+00
01a2e193-6813-77f2-860c-ad69aabf331d	23	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	1	2027-01-04 16:41:03.804221+00
01a2e193-6b68-73a4-b4fd-134c6e26750a	24	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	1	2027-01-04 16:41:04.648074+00
01a2e193-6b6e-747d-81b5-49224788618e	25	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	1	2027-01-04 16:41:04.683933+00
01a2e193-70d3-70b3-ab25-1f5abebf1c94	26	payment	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	1	2027-01-04 16:41:06.032849+00
01a2e193-7101-73f0-97d9-0d98e1ecf81b	27	notification	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	1	2027-01-04 16:41:06.128478+00
01a2e193-72a5-7476-a662-ddaa94914bb9	28	payment	payment.action_required.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	1	2027-01-04 16:41:06.543559+00
01a2e193-72de-74c7-8e13-7bbe2fc40e17	29	payment	payment.action_required.v1	01a2e193-71c9-7798-abd5-37e390c6037a	1	1	2027-01-04 16:41:06.572693+00
01a2e193-72df-71e7-991e-f1a353dcc6fd	30	payment	payment.captured.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	1	2027-01-04 16:41:06.589214+00
01a2e193-735e-7156-a86d-4bcd193d7314	31	notification	notification.sent.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	1	2027-01-04 16:41:06.688402+00
01a2e193-74b5-7307-b8dc-761f788dce05	32	payment	payment.captured.v1	01a2e193-71a8-764a-881c-38106d99ac12	2	1	2027-01-04 16:41:07.024715+00
01a2e193-753e-74d9-b3d3-92299e80bdf9	33	notification	notification.sent.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	1	2027-01-04 16:41:07.187557+00
01a2e193-763c-718b-8332-edc75e8f74e7	34	notification	notification.sent.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	1	2027-01-04 16:41:07.430798+00
01a2e193-767d-72c6-ac4d-b6677d222f73	35	payment	payment.captured.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	1	2027-01-04 16:41:07.477399+00
01a2e193-7731-7491-88a3-7d4114207470	36	notification	notification.sent.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	1	2027-01-04 16:41:07.674364+00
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
vm:8200	t	2027-01-04 16:41:16.448459+00	2027-01-04 16:41:27.432738+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2e193-4e9a-7598-8520-aea389e39af4	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:40:57.248023+00	2126-12-11 16:40:57.248023+00	\N	\N	\N
01a2e193-4db7-747d-97ab-7a77c01075b6	2	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:40:57.028426+00	2126-12-11 16:40:57.028426+00	\N	\N	\N
01a2e193-4e4d-722b-9abd-bd4913a4cce4	0	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:40:57.166017+00	2126-12-11 16:40:57.166017+00	\N	\N	\N
01a2e193-4e2f-77b7-a449-3bf603e35eac	0	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:40:57.135998+00	2126-12-11 16:40:57.135998+00	\N	\N	\N
01a2e193-4e77-7557-b634-de66770db36a	2	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:40:57.210564+00	2126-12-11 16:40:57.210564+00	\N	\N	\N
01a2e193-71c9-7798-abd5-37e390c6037a	2	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:06.258916+00	2126-12-11 16:41:06.258916+00	{"url": "http://localhost:8191/bank/ch_67c11d06ca560af622eb2ae2", "client_secret": null}	2027-01-04 16:41:06.572693+00	\N
01a2e193-71a8-764a-881c-38106d99ac12	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:06.222794+00	2126-12-11 16:41:06.222794+00	\N	2027-01-04 16:41:06.543559+00	\N
01a2e193-7207-7138-aa19-9bac3047f895	1	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:06.317483+00	2126-12-11 16:41:06.317483+00	\N	\N	\N
01a2e193-772b-70d7-afa7-84dc97474371	1	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:07.629953+00	2126-12-11 16:41:07.629953+00	\N	\N	\N
01a2e193-787f-74b9-8294-386bfe1257f1	1	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:07.96812+00	2126-12-11 16:41:07.96812+00	\N	\N	\N
01a2e193-7896-71e3-bfd8-d5230481ccc5	1	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:07.991647+00	2126-12-11 16:41:07.991647+00	\N	\N	\N
01a2e193-7614-747a-bb93-bacfcf2ab1d8	0	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:07.350335+00	2126-12-11 16:41:07.350335+00	\N	\N	\N
01a2e193-8d59-7214-92b2-cded469a8094	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:13.309709+00	2126-12-11 16:41:13.309709+00	\N	\N	\N
01a2e193-9778-7351-b904-59a1b75b2f8e	2	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:15.969572+00	2027-01-04 16:43:45.969572+00	\N	\N	\N
01a2e193-c00f-71de-b344-ef413b185297	3	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-04 16:41:26.288543+00	2126-12-11 16:41:26.288543+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e193-4de2-715b-ade0-3028c01c4324	1	2	order.placed.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-11T16:40:57.028426Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-4db7-747d-97ab-7a7689cda52f	\N	\N	2027-01-04 16:40:57.028426+00	2027-01-04 16:40:57.028426+00
01a2e193-4e37-764b-a710-548a3cb2d570	2	0	order.placed.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-11T16:40:57.135998Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2e193-4e2a-77a8-8005-b86d3f533dcd	\N	\N	2027-01-04 16:40:57.135998+00	2027-01-04 16:40:57.135998+00
01a2e193-4e5c-7075-a4e4-2d4ffae7d00d	3	0	order.placed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-11T16:40:57.166017Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-4e4c-7072-88bd-811a92b7be35	\N	\N	2027-01-04 16:40:57.166017+00	2027-01-04 16:40:57.166017+00
01a2e193-4ea4-7562-9a3f-db7582a43ec7	5	0	order.placed.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-11T16:40:57.248023Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2e193-4e98-75e4-b2d1-e3720016ea5e	\N	\N	2027-01-04 16:40:57.248023+00	2027-01-04 16:40:57.248023+00
01a2e193-4eba-771c-b877-d01a57bdf5be	6	0	order.cancelled.v1	01a2e193-4e9a-7598-8520-aea389e39af4	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2e193-4eb1-75df-b30d-23a2615a0f5e	\N	\N	2027-01-04 16:40:57.271072+00	2027-01-04 16:40:57.271072+00
01a2e193-4f33-721b-b7ad-17612a351731	7	2	order.confirmed.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2e193-4db7-747d-97ab-7a7689cda52f	01a2e193-4ebb-77af-8f99-f2fff6551388	\N	2027-01-04 16:40:57.34105+00	2027-01-04 16:40:57.34105+00
01a2e193-4f4e-7536-958d-2e4015ba391d	8	0	order.cancelled.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2e193-4e2a-77a8-8005-b86d3f533dcd	01a2e193-4ed2-7317-8343-209032419b44	\N	2027-01-04 16:40:57.414586+00	2027-01-04 16:40:57.414586+00
01a2e193-4f4e-7536-958d-2e41cfbfc937	9	0	order.confirmed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2e193-4e4c-7072-88bd-811a92b7be35	01a2e193-4ed3-74be-a1ee-ca103f8b24c7	\N	2027-01-04 16:40:57.414586+00	2027-01-04 16:40:57.414586+00
01a2e193-57be-70b8-8997-9e0cf7fcadeb	12	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c2ad-2f4a-0000-0000-000000000000", "before": "2027-01-04T16:40:58.601144Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e193-5738-7028-ad90-49056fa7eb20	\N	\N	2027-01-04 16:40:59.459702+00	2027-01-04 16:40:59.459702+00
01a2e193-5b6f-722b-8184-46ace48274fc	13	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2c2ad-333e-0000-0000-000000000000", "before": "2027-01-04T16:40:59.878402Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	01a2e193-5b36-7149-884d-d2b2079469dc	\N	\N	2027-01-04 16:41:00.47374+00	2027-01-04 16:41:00.47374+00
01a2e193-5f57-7087-ae7c-f1f68c812aba	14	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	{"last": false, "user": "refunded", "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": false, "round": 3, "since": "01a2c2ad-370e-0000-0000-000000000000", "before": "2027-01-04T16:41:00.670635Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e193-4e77-7557-b634-de66770db36a"]}	01a2e193-5f07-75ed-a1a4-e36d420856ef	\N	\N	2027-01-04 16:41:01.4487+00	2027-01-04 16:41:01.4487+00
01a2e193-6362-740b-b603-2ff7b793b420	15	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	{"last": false, "user": "refunded", "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": false, "round": 4, "since": "01a2c2ad-3b01-0000-0000-000000000000", "before": "2027-01-04T16:41:00.670635Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e193-4e77-7557-b634-de66770db36a", "459b43fa-06c9-5576-baec-98cae793a264", "5f7669aa-0394-5d73-8806-3749a8064bef", "d5f92749-2f34-5002-9820-bbe2f6e91763"]}	01a2e193-62f6-7385-a521-e1a8dcf22916	\N	\N	2027-01-04 16:41:02.455466+00	2027-01-04 16:41:02.455466+00
01a2e193-4e85-7152-8fa2-15472e58304e	4	2	order.placed.v1	01a2e193-4e77-7557-b634-de66770db36a	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-11T16:40:57.210564Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-4e76-720f-a6fa-59485ed852bc	\N	\N	2027-01-04 16:40:57.210564+00	2027-01-04 16:40:57.210564+00
01a2e193-4f4f-7566-8aac-71637a40536e	10	2	order.confirmed.v1	01a2e193-4e77-7557-b634-de66770db36a	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e193-4e76-720f-a6fa-59485ed852bc	01a2e193-4ed3-74be-a1ee-ca1123487405	\N	2027-01-04 16:40:57.414586+00	2027-01-04 16:40:57.414586+00
01a2e193-4f9e-72b4-ba69-ec04476d5c44	11	2	order.cancelled.v1	01a2e193-4e77-7557-b634-de66770db36a	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e193-4f92-7321-a0f6-d12d8dac6810	\N	\N	2027-01-04 16:40:57.491971+00	2027-01-04 16:40:57.491971+00
01a2e193-675a-725c-8911-6c4116ae01a3	16	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	{"last": false, "user": "refunded", "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": true, "round": 5, "since": "01a2c2ad-3ee1-0000-0000-000000000000", "before": "2027-01-04T16:41:00.670635Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e193-4e77-7557-b634-de66770db36a", "459b43fa-06c9-5576-baec-98cae793a264", "5f7669aa-0394-5d73-8806-3749a8064bef", "d5f92749-2f34-5002-9820-bbe2f6e91763"]}	01a2e193-66db-75b7-ad8f-c73eaff30363	\N	\N	2027-01-04 16:41:03.452777+00	2027-01-04 16:41:03.452777+00
01a2e193-6afa-74b7-8b33-0f1ecc334155	17	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	{"last": false, "user": "refunded", "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": true, "round": 6, "since": "01a2c2ad-42ce-0000-0000-000000000000", "before": "2027-01-04T16:41:00.670635Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": ["01a2e193-4e77-7557-b634-de66770db36a", "459b43fa-06c9-5576-baec-98cae793a264", "5f7669aa-0394-5d73-8806-3749a8064bef", "d5f92749-2f34-5002-9820-bbe2f6e91763"]}	01a2e193-6ab9-73c9-9e7f-0de93e7b8e8b	\N	\N	2027-01-04 16:41:04.442236+00	2027-01-04 16:41:04.442236+00
01a2e193-6f4b-70e8-9f9c-7217d366205a	18	0	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	{"last": true, "user": "refunded", "after": "01a2e193-4e77-7557-b634-de66770db36a", "erase": false, "round": 7, "since": "01a2c2ad-46b8-0000-0000-000000000000", "before": "2027-01-04T16:41:04.683933Z", "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "subjects": []}	01a2e193-6eaf-7624-bbcb-6516fb91f2d0	\N	\N	2027-01-04 16:41:05.456526+00	2027-01-04 16:41:05.456526+00
01a2e193-71b2-7522-b740-eb616161aa2d	19	2	order.placed.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-11T16:41:06.222794Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e193-71a7-714e-8ab1-12dc8a091ac7	\N	\N	2027-01-04 16:41:06.222794+00	2027-01-04 16:41:06.222794+00
01a2e193-71dc-716b-80aa-f1170278f8d3	20	2	order.placed.v1	01a2e193-71c9-7798-abd5-37e390c6037a	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-11T16:41:06.258916Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e193-71c9-7798-abd5-37e2f7b096d9	\N	\N	2027-01-04 16:41:06.258916+00	2027-01-04 16:41:06.258916+00
01a2e193-7223-72c9-bbf1-b5606dce4295	21	1	order.placed.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-11T16:41:06.317483Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-7206-7055-9053-17847d625daf	\N	\N	2027-01-04 16:41:06.317483+00	2027-01-04 16:41:06.317483+00
01a2e193-7324-752f-bed6-eaa0f0c0ca5e	22	1	order.confirmed.v1	01a2e193-7207-7138-aa19-9bac3047f895	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e193-7206-7055-9053-17847d625daf	01a2e193-72df-71e7-991e-f1a353dcc6fd	\N	2027-01-04 16:41:06.589214+00	2027-01-04 16:41:06.589214+00
01a2e193-74d6-77aa-b1ad-d4724acaf722	23	2	order.confirmed.v1	01a2e193-71a8-764a-881c-38106d99ac12	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2e193-73df-7734-8773-6d3f4245c781	01a2e193-74b5-7307-b8dc-761f788dce05	\N	2027-01-04 16:41:07.024715+00	2027-01-04 16:41:07.024715+00
01a2e193-753c-76f5-b620-c8283162e002	24	1	order.cancelled.v1	01a2e193-7207-7138-aa19-9bac3047f895	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e193-7533-7602-b34c-5f518e18bfeb	\N	\N	2027-01-04 16:41:07.127792+00	2027-01-04 16:41:07.127792+00
01a2e193-761b-7011-812f-cd5730fa725d	25	0	order.placed.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-11T16:41:07.350335Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-7613-7773-9d95-f2e6a698fa20	\N	\N	2027-01-04 16:41:07.350335+00	2027-01-04 16:41:07.350335+00
01a2e193-7698-7146-a183-7b4e1a864abe	26	0	order.confirmed.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e193-7613-7773-9d95-f2e6a698fa20	01a2e193-767d-72c6-ac4d-b6677d222f73	\N	2027-01-04 16:41:07.477399+00	2027-01-04 16:41:07.477399+00
01a2e193-773b-73c8-89c2-865575319970	27	1	order.placed.v1	01a2e193-772b-70d7-afa7-84dc97474371	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-11T16:41:07.629953Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-7722-75b8-9179-915a0e60dc17	\N	\N	2027-01-04 16:41:07.629953+00	2027-01-04 16:41:07.629953+00
01a2e193-7887-71f6-968e-52e2b12e1984	28	1	order.placed.v1	01a2e193-787f-74b9-8294-386bfe1257f1	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-11T16:41:07.968120Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-787e-7495-b18f-d57331456a02	\N	\N	2027-01-04 16:41:07.96812+00	2027-01-04 16:41:07.96812+00
01a2e193-78a0-77ba-800e-6700c4995a08	29	1	order.placed.v1	01a2e193-7896-71e3-bfd8-d5230481ccc5	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-11T16:41:07.991647Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-7893-7687-88f9-475d8b5420c2	\N	\N	2027-01-04 16:41:07.991647+00	2027-01-04 16:41:07.991647+00
01a2e193-7903-70a1-a9b8-1cdda5d14738	30	1	order.cancelled.v1	01a2e193-7896-71e3-bfd8-d5230481ccc5	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2e193-78fa-778c-b99d-a7e435f97f2f	\N	\N	2027-01-04 16:41:08.095959+00	2027-01-04 16:41:08.095959+00
01a2e193-7920-7387-8dd2-37c052884e8e	31	0	order.cancelled.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e193-791a-744a-942e-af031ff75234	\N	\N	2027-01-04 16:41:08.123416+00	2027-01-04 16:41:08.123416+00
01a2e193-8d63-767a-91b3-0dddf3d5da40	32	0	order.placed.v1	01a2e193-8d59-7214-92b2-cded469a8094	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-11T16:41:13.309709Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-8d59-7214-92b2-cdec31375096	\N	\N	2027-01-04 16:41:13.309709+00	2027-01-04 16:41:13.309709+00
01a2e193-9808-717e-b2b2-4f571637cd7d	33	2	order.placed.v1	01a2e193-9778-7351-b904-59a1b75b2f8e	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-04T16:43:45.969572Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-975b-71ca-a2a0-ffe66f424230	\N	\N	2027-01-04 16:41:15.969572+00	2027-01-04 16:41:15.969572+00
01a2e193-c012-7115-98b1-450f816e5d3b	34	3	order.placed.v1	01a2e193-c00f-71de-b344-ef413b185297	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-11T16:41:26.288543Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e193-c00f-71de-b344-ef40ee69c4ec	\N	\N	2027-01-04 16:41:26.288543+00	\N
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
2	t	vm:8200	1
3	t	vm:8200	1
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


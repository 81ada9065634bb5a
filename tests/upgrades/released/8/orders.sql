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
-- Name: inbox_20270102; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20270102 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270102 OWNER TO order_owner;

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
-- Name: outbox_20270102; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20270102 (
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


ALTER TABLE public.outbox_20270102 OWNER TO order_owner;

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
-- Name: inbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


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
3	0003_staff	0001	2027-01-02 12:34:02.735263+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864
2	0002_action	0001	2027-01-02 12:34:02.735263+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2027-01-02 12:34:02.735263+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2d666-24b4-71f7-b3d8-31e64482b286	0	6	refunded	6	admin	2027-01-02 12:35:47.284883+00	2027-01-02 12:36:02.63833+00	\N	01a2d666-116b-72f1-8bea-6b501cbdad1d	{"last": true, "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": false, "found": true, "before": "2027-01-02T12:35:59.541277Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-896f-0000-0000-000000000000", "related": [], "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]
01a2d666-ee5c-72eb-8365-d96e174cb817	0	0	paid	0	admin	2027-01-02 12:36:39.643235+00	\N	2027-01-02 12:36:39.643235+00	01a2d666-09f4-76b5-b6ce-91387fb696ed	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-02T12:36:39.643235Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": null, "payment": null, "notification": null}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-02 12:34:02.735263+00
0002_retry_state	\N	2027-01-02 12:34:02.735263+00
0003_effect_scheduling	\N	2027-01-02 12:34:02.735263+00
0004_relay_recovery	\N	2027-01-02 12:34:02.735263+00
0005_migration_files	\N	2027-01-02 12:34:02.735263+00
0006_erasures	\N	2027-01-02 12:34:02.735263+00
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
1	2027-01-02 12:36:25.938751+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	a73349fa-05bc-4622-b8c4-3cee6ded5735	\\x	\N	{}	\N	1	infinity
paid	POST /orders	47a36ec6-73f2-436a-8fcd-8eb7f8d048e5	01a2d666-09f4-76b5-b6ce-91387fb696ed	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2d666-09f4-76b5-b6ce-91387fb696ed", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d303966342d373662352d623663652d393133383766623639366564222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33353a34312e3235343333305a227d	1	2027-01-02 12:35:41.25433+00
declined	POST /orders	c75e85c7-ca0c-446b-85c0-034f308b19d8	01a2d666-0dee-717a-976b-4b8bb93afe45	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2d666-0dee-717a-976b-4b8bb93afe45", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d306465652d373137612d393736622d346238626239336166653435222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33353a34322e3230323933355a227d	1	2027-01-02 12:35:42.202935+00
unreachable	POST /orders	e91ea664-cfee-4b47-9e42-bf95402653de	01a2d666-1055-73bf-a87d-c39bf72fa2a7	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2d666-1055-73bf-a87d-c39bf72fa2a7", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d313035352d373362662d613837642d633339626637326661326137222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33353a34322e3833353233395a227d	1	2027-01-02 12:35:42.835239+00
voiding	POST /orders	280e0bc8-0e57-4e0f-8728-d1530e141c45	01a2d666-7abc-701d-a6d3-576229b57b61	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2d666-7abc-701d-a6d3-576229b57b61", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d376162632d373031642d613664332d353736323239623537623631222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a31302e3038333734315a227d	1	2027-01-02 12:36:10.083741+00
voided	POST /orders	634b2809-3047-46cf-be6e-e07f16f05a02	01a2d666-11fc-7089-8e1b-27f856dbfbdc	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2d666-11fc-7089-8e1b-27f856dbfbdc", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d313166632d373038392d386531622d323766383536646266626463222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33353a34332e3234303233305a227d	1	2027-01-02 12:35:43.24023+00
admin	POST /erasures	complete	01a2d666-21b2-74e1-91b7-c3ffca27bb3c	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2d666-24b4-71f7-b3d8-31e64482b286", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d323462342d373166372d623364382d333165363434383262323836222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30325431323a33353a34372e3238343838335a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-02 12:35:47.284883+00
refunded	POST /orders	5e5387bf-0c63-4b3b-bbcf-c166597062ca	01a2d666-116b-72f1-8bea-6b501cbdad1d	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2d666-116b-72f1-8bea-6b501cbdad1d", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d313136622d373266312d386265612d366235303163626461643164222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33353a34332e3039383538395a227d	1	2027-01-02 12:35:43.098589+00
authenticated	POST /orders	d520f951-ddd9-4728-9948-f935adfcf7ec	01a2d666-5e9a-7788-9a16-193d6a400e27	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2d666-5e9a-7788-9a16-193d6a400e27", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d356539612d373738382d396131362d313933643661343030653237222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30322e3835323936355a227d	1	2027-01-02 12:36:02.852965+00
authenticating	POST /orders	29ee3b47-f8d3-41e8-b74e-7452a0ba34eb	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2d666-5efd-73b4-b52d-85ce6fbbe0cb", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d356566642d373362342d623532642d383563653666626265306362222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30322e3936333936355a227d	1	2027-01-02 12:36:02.963965+00
awaiting-refund	POST /orders	f00741fc-4c0a-462a-994d-fa55fb6f5122	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2d666-5f5e-73b7-9b00-6b1bec3f621f", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d356635652d373362372d396230302d366231626563336636323166222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30332e3036313938395a227d	1	2027-01-02 12:36:03.061989+00
refunding	POST /orders	8063e9f9-7445-49a9-a8cb-85f959ce0224	01a2d666-6bb8-712d-9b33-ea6deee58336	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2d666-6bb8-712d-9b33-ea6deee58336", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d366262382d373132642d396233332d656136646565653538333336222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30362e3230363539305a227d	1	2027-01-02 12:36:06.20659+00
parked	POST /orders	6e5430c8-2073-408f-ad37-44c9a285db46	01a2d666-6f0a-7482-ae58-471d8b2509c7	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2d666-6f0a-7482-ae58-471d8b2509c7", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d366630612d373438322d616535382d343731643862323530396337222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30372e3036333332355a227d	1	2027-01-02 12:36:07.063325+00
charging	POST /orders	d45a0047-03c9-4c72-8fa8-91f30e99b036	01a2d666-7a0c-7532-9bac-4e9061d49f6c	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2d666-7a0c-7532-9bac-4e9061d49f6c", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d376130632d373533322d396261632d346539303631643439663663222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30392e3839343933305a227d	1	2027-01-02 12:36:09.89493+00
unheard	POST /orders	a9ebf413-1cd5-4555-885b-002505efb997	01a2d666-9758-74bb-a882-a0a112eccb2a	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2d666-9758-74bb-a882-a0a112eccb2a", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d393735382d373462622d613838322d613061313132656363623261222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a31372e3339393239315a227d	1	2027-01-02 12:36:17.399291+00
overdue	POST /orders	764fec3b-b4a2-4c3d-ad72-2bd45666c22a	01a2d666-b59d-7726-b287-fd053c1eb4e1	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2d666-b59d-7726-b287-fd053c1eb4e1", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d623539642d373732362d623238372d666430353363316562346531222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30325431323a33383a35352e3533353236365a227d	1	2027-01-02 12:36:25.535266+00
unpublished	POST /orders	d14eb894-fc2a-49e0-85c5-35b47c752f6a	01a2d666-ee3c-70f5-80f8-6f61af75e62a	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2d666-ee3c-70f5-80f8-6f61af75e62a", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d656533632d373066352d383066382d366636316166373565363261222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30395431323a33363a33392e3631353235305a227d	1	2027-01-02 12:36:39.61525+00
admin	POST /erasures	pending	01a2d666-ee58-7452-bd66-29d3f5f18ac5	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2d666-ee5c-72eb-8365-d96e174cb817", "content-type": "application/json"}	\\x7b226964223a2230316132643636362d656535632d373265622d383336352d643936653137346362383137222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30325431323a33363a33392e3634333233355a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-02 12:36:39.643235+00
\.


--
-- Data for Name: inbox_20270102; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270102 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2d666-1304-77a9-bb8a-96083f14b114	1	payment	payment.captured.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	1	2027-01-02 12:35:44.148211+00
01a2d666-1305-7109-ae74-0a3be387ff38	2	payment	payment.declined.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	1	2027-01-02 12:35:44.148211+00
01a2d666-19c0-760f-a9e5-29fc81fec2c7	3	notification	notification.sent.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	1	2027-01-02 12:35:45.291069+00
01a2d666-165c-76fb-9acd-3a5cc463fdcb	4	payment	payment.captured.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	1	2027-01-02 12:35:45.34976+00
01a2d666-165a-73a0-bffd-7ac1425f4b5c	5	payment	payment.captured.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	1	2027-01-02 12:35:45.34976+00
01a2d666-1a6b-755d-b825-84a7f5e2b856	6	payment	payment.voided.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	1	2027-01-02 12:35:45.46828+00
01a2d666-1aed-7372-9e46-39bffeeedcea	7	notification	notification.sent.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	1	2027-01-02 12:35:45.627069+00
01a2d666-1c3e-71db-a8f0-837fde96d11d	8	notification	notification.sent.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	1	2027-01-02 12:35:45.984313+00
01a2d666-1c3f-706f-94ec-0063b9349ffb	9	notification	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	1	2027-01-02 12:35:45.984313+00
01a2d666-1c46-738a-9644-ff07d042967b	10	notification	notification.failed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	1	2027-01-02 12:35:46.068204+00
01a2d666-1c68-7668-a60e-76785fd95649	11	payment	payment.refunded.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	2	1	2027-01-02 12:35:46.068204+00
01a2d666-1d5b-7219-9fc5-665782bb0d4a	12	notification	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	1	2027-01-02 12:35:46.215091+00
01a2d666-1e64-7195-a734-a3ff5eb88ac9	13	notification	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	1	2027-01-02 12:35:46.539313+00
01a2d666-2fdf-73f3-ab89-98991c2abf4f	14	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	1	2027-01-02 12:35:51.089084+00
01a2d666-2fae-7099-93fc-d49678af6244	15	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	1	2027-01-02 12:35:51.223873+00
01a2d666-390e-702c-9ab3-7ad0b3ae316c	16	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	1	2027-01-02 12:35:53.291728+00
01a2d666-3988-71bf-b948-36cf72c11200	17	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	1	2027-01-02 12:35:53.413521+00
01a2d666-438e-76e5-a9b4-0f9570e7ad00	18	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	1	2027-01-02 12:35:56.020439+00
01a2d666-4428-75c9-8612-58f84b77a20f	19	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	1	2027-01-02 12:35:56.199439+00
01a2d666-4989-7321-b292-103ccea7cb54	22	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	1	2027-01-02 12:35:57.858288+00
01a2d666-49e4-77da-bcec-8c53561b2a12	23	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	1	2027-01-02 12:35:57.920402+00
01a2d666-50b3-7210-91f4-4812c8a9124b	24	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	1	2027-01-02 12:35:59.370473+00
01a2d666-50e2-7312-bac1-6c722bc208fa	25	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	1	2027-01-02 12:35:59.541277+00
01a2d666-5b3e-70eb-8642-c30453df515f	26	payment	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	1	2027-01-02 12:36:02.173876+00
01a2d666-5bd3-7401-8868-76dbcf91b240	27	notification	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	1	2027-01-02 12:36:02.63833+00
01a2d666-608e-7767-b4f9-277e376e7698	28	payment	payment.action_required.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	1	2027-01-02 12:36:03.535331+00
01a2d666-6147-7318-8acf-854d02cc80ef	29	payment	payment.action_required.v1	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	1	1	2027-01-02 12:36:03.899576+00
01a2d666-6148-7111-b13d-12d4469d4898	30	payment	payment.captured.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	1	2027-01-02 12:36:03.979089+00
01a2d666-6430-7181-b64a-0f14f84b25a9	31	notification	notification.sent.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	1	2027-01-02 12:36:04.43855+00
01a2d666-6737-7526-91ef-3baff10feeb3	32	payment	payment.captured.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	2	1	2027-01-02 12:36:05.134893+00
01a2d666-6a2c-73bb-ad25-ae5ecb6b5ddc	33	notification	notification.sent.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	1	2027-01-02 12:36:05.96283+00
01a2d666-6b7c-777f-955d-06c99b9c4c48	34	notification	notification.sent.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	1	2027-01-02 12:36:06.219393+00
01a2d666-6ca6-70de-9655-4f3a8659599a	35	payment	payment.captured.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	1	2027-01-02 12:36:06.503397+00
01a2d666-6e68-7595-9653-27d825c18dda	36	notification	notification.sent.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	1	2027-01-02 12:36:07.010496+00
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
vm:8300	t	2027-01-02 12:36:25.776435+00	2027-01-02 12:36:37.682444+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2d666-11fc-7089-8e1b-27f856dbfbdc	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:35:43.24023+00	2126-12-09 12:35:43.24023+00	\N	\N	\N
01a2d666-0dee-717a-976b-4b8bb93afe45	1	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:35:42.202935+00	2126-12-09 12:35:42.202935+00	\N	\N	\N
01a2d666-09f4-76b5-b6ce-91387fb696ed	1	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:35:41.25433+00	2126-12-09 12:35:41.25433+00	\N	\N	\N
01a2d666-1055-73bf-a87d-c39bf72fa2a7	3	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:35:42.835239+00	2126-12-09 12:35:42.835239+00	\N	\N	\N
01a2d666-116b-72f1-8bea-6b501cbdad1d	1	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:35:43.098589+00	2126-12-09 12:35:43.098589+00	\N	\N	\N
01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	3	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:02.963965+00	2126-12-09 12:36:02.963965+00	{"url": "http://localhost:8291/bank/ch_ff3595371d5fc46c47cb79fc", "client_secret": null}	2027-01-02 12:36:03.899576+00	\N
01a2d666-5e9a-7788-9a16-193d6a400e27	3	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:02.852965+00	2126-12-09 12:36:02.852965+00	\N	2027-01-02 12:36:03.535331+00	\N
01a2d666-5f5e-73b7-9b00-6b1bec3f621f	3	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:03.061989+00	2126-12-09 12:36:03.061989+00	\N	\N	\N
01a2d666-6f0a-7482-ae58-471d8b2509c7	3	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:07.063325+00	2126-12-09 12:36:07.063325+00	\N	\N	\N
01a2d666-7a0c-7532-9bac-4e9061d49f6c	0	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:09.89493+00	2126-12-09 12:36:09.89493+00	\N	\N	\N
01a2d666-7abc-701d-a6d3-576229b57b61	1	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:10.083741+00	2126-12-09 12:36:10.083741+00	\N	\N	\N
01a2d666-6bb8-712d-9b33-ea6deee58336	2	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:06.20659+00	2126-12-09 12:36:06.20659+00	\N	\N	\N
01a2d666-9758-74bb-a882-a0a112eccb2a	2	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:17.399291+00	2126-12-09 12:36:17.399291+00	\N	\N	\N
01a2d666-b59d-7726-b287-fd053c1eb4e1	1	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:25.535266+00	2027-01-02 12:38:55.535266+00	\N	\N	\N
01a2d666-ee3c-70f5-80f8-6f61af75e62a	2	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-02 12:36:39.61525+00	2126-12-09 12:36:39.61525+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270102; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270102 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2d666-0cc6-7600-aa78-479f92df4e73	1	1	order.placed.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-09T12:35:41.254330Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	\N	\N	2027-01-02 12:35:41.25433+00	2027-01-02 12:35:42.175599+00
01a2d666-0e1d-723b-b3a5-45844174b11c	2	1	order.placed.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-09T12:35:42.202935Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2d666-0dec-703a-a399-0238e23cc2db	\N	\N	2027-01-02 12:35:42.202935+00	2027-01-02 12:35:42.175599+00
01a2d666-10e6-748a-9144-df627caeee4f	3	3	order.placed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-09T12:35:42.835239Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-1054-77c9-932d-6a22d605dcc0	\N	\N	2027-01-02 12:35:42.835239+00	2027-01-02 12:35:42.835239+00
01a2d666-122a-7437-a2f5-61246a7ae9fa	5	0	order.placed.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-09T12:35:43.240230Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2d666-11fb-7264-b153-8a55d6a6bb00	\N	\N	2027-01-02 12:35:43.24023+00	2027-01-02 12:35:43.24023+00
01a2d666-12eb-7505-bcff-b6b531365f86	6	0	order.cancelled.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2d666-12b9-75e9-8661-43b2451f7117	\N	\N	2027-01-02 12:35:43.437445+00	2027-01-02 12:35:43.437445+00
01a2d666-173c-74e7-bfc6-e12235945809	7	1	order.confirmed.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	01a2d666-1304-77a9-bb8a-96083f14b114	\N	2027-01-02 12:35:44.148211+00	2027-01-02 12:35:44.927706+00
01a2d666-173d-7410-b47c-b03ed783b938	8	1	order.cancelled.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2d666-0dec-703a-a399-0238e23cc2db	01a2d666-1305-7109-ae74-0a3be387ff38	\N	2027-01-02 12:35:44.148211+00	2027-01-02 12:35:44.927706+00
01a2d666-1a51-74ad-8413-03952357ce32	10	3	order.confirmed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2d666-1054-77c9-932d-6a22d605dcc0	01a2d666-165a-73a0-bffd-7ac1425f4b5c	\N	2027-01-02 12:35:45.34976+00	2027-01-02 12:35:45.34976+00
01a2d666-2a2f-7340-8957-229bef997416	12	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2b780-0024-0000-0000-000000000000", "before": "2027-01-02T12:35:47.284883Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2d666-276d-70d9-ac5a-0575f78e22ff	\N	\N	2027-01-02 12:35:48.749908+00	2027-01-02 12:35:49.615241+00
01a2d666-3812-718a-9b68-cb587e3b3375	13	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	{"last": false, "user": "refunded", "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": false, "round": 2, "since": "01a2b780-0f0b-0000-0000-000000000000", "before": "2027-01-02T12:35:51.223873Z", "fields": {"email": "[erased]"}, "subjects": ["01a2d666-116b-72f1-8bea-6b501cbdad1d"]}	01a2d666-36e2-77a5-bbd6-ad30b3e09f2f	\N	\N	2027-01-02 12:35:52.687712+00	2027-01-02 12:35:52.687712+00
01a2d666-4140-73d7-a38e-c5b40b0fee66	14	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	{"last": false, "user": "refunded", "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": false, "round": 3, "since": "01a2b780-1716-0000-0000-000000000000", "before": "2027-01-02T12:35:51.223873Z", "fields": {"email": "[erased]"}, "subjects": ["01a2d666-116b-72f1-8bea-6b501cbdad1d", "48e3a658-2463-56ab-a439-2902e4d7ce8b", "830d7a96-d089-58fb-b1dc-09d271917b8b", "d88de811-7030-50ce-91fa-994911196685"]}	01a2d666-3eea-71b1-a3bb-6a0a9ed2a031	\N	\N	2027-01-02 12:35:54.740917+00	2027-01-02 12:35:55.358203+00
01a2d666-11af-7644-abee-7f1c2589a4f7	4	1	order.placed.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-09T12:35:43.098589Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-1163-700d-84ef-07226eb9c681	\N	\N	2027-01-02 12:35:43.098589+00	2027-01-02 12:35:43.098589+00
01a2d666-1a50-73e4-aab8-00967d38bfd3	9	1	order.confirmed.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2d666-1163-700d-84ef-07226eb9c681	01a2d666-165c-76fb-9acd-3a5cc463fdcb	\N	2027-01-02 12:35:45.34976+00	2027-01-02 12:35:45.34976+00
01a2d666-1b10-744a-b060-7c09b2603b1e	11	1	order.cancelled.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2d666-1b08-7096-b4c5-87d7b0a58137	\N	\N	2027-01-02 12:35:45.549489+00	2027-01-02 12:35:45.549489+00
01a2d666-47ce-7350-bae6-f582c6da18ec	15	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	{"last": false, "user": "refunded", "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": true, "round": 4, "since": "01a2b780-1ee2-0000-0000-000000000000", "before": "2027-01-02T12:35:51.223873Z", "fields": {"email": "[erased]"}, "subjects": ["01a2d666-116b-72f1-8bea-6b501cbdad1d", "48e3a658-2463-56ab-a439-2902e4d7ce8b", "830d7a96-d089-58fb-b1dc-09d271917b8b", "d88de811-7030-50ce-91fa-994911196685"]}	01a2d666-46c4-7179-bf66-159e75fa357e	\N	\N	2027-01-02 12:35:56.753003+00	2027-01-02 12:35:56.753003+00
01a2d666-4f6b-7454-8d6d-cd4961c9ddc4	16	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	{"last": false, "user": "refunded", "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": true, "round": 5, "since": "01a2b780-2693-0000-0000-000000000000", "before": "2027-01-02T12:35:51.223873Z", "fields": {"email": "[erased]"}, "subjects": ["01a2d666-116b-72f1-8bea-6b501cbdad1d", "48e3a658-2463-56ab-a439-2902e4d7ce8b", "830d7a96-d089-58fb-b1dc-09d271917b8b", "d88de811-7030-50ce-91fa-994911196685"]}	01a2d666-4e7c-73d9-a5fa-8e666cfad1b3	\N	\N	2027-01-02 12:35:58.730319+00	2027-01-02 12:35:58.730319+00
01a2d666-58ac-7679-8db1-563fafe01017	17	0	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	{"last": true, "user": "refunded", "after": "01a2d666-116b-72f1-8bea-6b501cbdad1d", "erase": false, "round": 6, "since": "01a2b780-2e8a-0000-0000-000000000000", "before": "2027-01-02T12:35:59.541277Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2d666-5668-71a3-9ec6-99b9cd128490	\N	\N	2027-01-02 12:36:00.756458+00	2027-01-02 12:36:01.395261+00
01a2d666-5eb1-73dd-a215-7df1688406ca	18	3	order.placed.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-09T12:36:02.852965Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2d666-5e93-718a-864b-66e00ab3386a	\N	\N	2027-01-02 12:36:02.852965+00	2027-01-02 12:36:02.852965+00
01a2d666-5f25-7241-8dad-e0d3f6265e3e	19	3	order.placed.v1	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-09T12:36:02.963965Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2d666-5ef3-7656-90a0-485325bdb555	\N	\N	2027-01-02 12:36:02.963965+00	2027-01-02 12:36:02.963965+00
01a2d666-6865-76f5-9bbd-58b96ac58884	23	3	order.cancelled.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2d666-6849-76fc-8728-b98e7208efe6	\N	\N	2027-01-02 12:36:05.324057+00	2027-01-02 12:36:05.324057+00
01a2d666-6bd9-7112-ace9-fc34ffda947c	24	2	order.placed.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-09T12:36:06.206590Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-6bb2-700f-b114-f2cc6575c797	\N	\N	2027-01-02 12:36:06.20659+00	2027-01-02 12:36:06.20659+00
01a2d666-6cfd-703f-8f05-3c1d569ad277	25	2	order.confirmed.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2d666-6bb2-700f-b114-f2cc6575c797	01a2d666-6ca6-70de-9655-4f3a8659599a	\N	2027-01-02 12:36:06.503397+00	2027-01-02 12:36:06.503397+00
01a2d666-5f90-7679-a5c6-10f52fd6068d	20	3	order.placed.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-09T12:36:03.061989Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-5f5d-72ce-aacd-561098664d66	\N	\N	2027-01-02 12:36:03.061989+00	2027-01-02 12:36:03.061989+00
01a2d666-67a2-73b1-b3d1-f387080a6f6c	22	3	order.confirmed.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2d666-6477-723e-940b-2620006b4e2d	01a2d666-6737-7526-91ef-3baff10feeb3	\N	2027-01-02 12:36:05.134893+00	2027-01-02 12:36:05.134893+00
01a2d666-632a-7707-9b07-675177dfcf80	21	3	order.confirmed.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2d666-5f5d-72ce-aacd-561098664d66	01a2d666-6148-7111-b13d-12d4469d4898	\N	2027-01-02 12:36:03.979089+00	2027-01-02 12:36:03.979089+00
01a2d666-6f2b-745a-bc55-32275de3a291	26	3	order.placed.v1	01a2d666-6f0a-7482-ae58-471d8b2509c7	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-09T12:36:07.063325Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-6efd-7723-b268-fa7c7594b829	\N	\N	2027-01-02 12:36:07.063325+00	2027-01-02 12:36:07.063325+00
01a2d666-7a5d-7225-a77d-a4a78cbc95d8	27	0	order.placed.v1	01a2d666-7a0c-7532-9bac-4e9061d49f6c	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-09T12:36:09.894930Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-7a0a-7581-9842-61ac3de6ec63	\N	\N	2027-01-02 12:36:09.89493+00	2027-01-02 12:36:09.89493+00
01a2d666-7b10-77f1-87b1-17d857b0630d	28	1	order.placed.v1	01a2d666-7abc-701d-a6d3-576229b57b61	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-09T12:36:10.083741Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-7abb-74a9-8ea4-e2b5c0805807	\N	\N	2027-01-02 12:36:10.083741+00	2027-01-02 12:36:10.083741+00
01a2d666-7df0-7324-befd-be9efda5ca16	29	1	order.cancelled.v1	01a2d666-7abc-701d-a6d3-576229b57b61	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2d666-7dc4-715e-98a3-10a2cbc13f21	\N	\N	2027-01-02 12:36:10.845188+00	2027-01-02 12:36:10.845188+00
01a2d666-7e9c-704c-a58b-a35c2fbda548	30	2	order.cancelled.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2d666-7e70-76e3-8d24-f433081e0204	\N	\N	2027-01-02 12:36:10.99671+00	2027-01-02 12:36:10.99671+00
01a2d666-9783-70fc-83f6-43e57b351c39	31	2	order.placed.v1	01a2d666-9758-74bb-a882-a0a112eccb2a	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-09T12:36:17.399291Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-974f-77a4-b792-7c05a157c564	\N	\N	2027-01-02 12:36:17.399291+00	2027-01-02 12:36:17.399291+00
01a2d666-b93d-747c-8714-c0ec62edd309	32	1	order.placed.v1	01a2d666-b59d-7726-b287-fd053c1eb4e1	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-02T12:38:55.535266Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-b559-74cb-9206-cd7a64efb22e	\N	\N	2027-01-02 12:36:25.535266+00	2027-01-02 12:36:26.358446+00
01a2d666-ee44-73cb-906f-8e3a2f40e484	33	2	order.placed.v1	01a2d666-ee3c-70f5-80f8-6f61af75e62a	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-09T12:36:39.615250Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2d666-ee3b-7710-b8d7-97940b1c84f1	\N	\N	2027-01-02 12:36:39.61525+00	\N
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

SELECT pg_catalog.setval('public.outbox_seq_seq', 33, true);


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
-- Name: inbox_20270102 inbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270102
    ADD CONSTRAINT inbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270102 outbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270102
    ADD CONSTRAINT outbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270102_subject_idx ON public.inbox_20270102 USING btree (subject);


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
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270102_shard_seq_idx ON public.outbox_20270102 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270102_subject_idx ON public.outbox_20270102 USING btree (subject);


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
-- Name: inbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270102_pkey;


--
-- Name: inbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270102_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270102_pkey;


--
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270102_shard_seq_idx;


--
-- Name: outbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270102_subject_idx;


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
-- Name: TABLE inbox_20270102; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270102 TO order_app;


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
-- Name: TABLE outbox_20270102; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270102 TO order_app;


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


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
    AS $$
DECLARE
    name text := parent || to_char(day, '_YYYYMMDD');
    busy boolean := false;
BEGIN
    
    PERFORM pg_advisory_xact_lock(hashtext('days'));
    PERFORM set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '100ms', true);

    IF to_regclass(name) IS NULL THEN
        RETURN false;
    END IF;
    EXECUTE format('LOCK TABLE ONLY %I IN ACCESS EXCLUSIVE MODE', parent);
    IF parent = 'outbox' THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %I WHERE published_at IS NULL)', name) INTO busy;
    END IF;
    IF NOT busy THEN
        EXECUTE format('DROP TABLE %I', name);
    END IF;
    RETURN NOT busy;
EXCEPTION WHEN undefined_table THEN
    RETURN false;  -- another instance was first
END $$;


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
    applied_at timestamp with time zone DEFAULT now() NOT NULL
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
    outcome text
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
-- Name: inbox_20261229; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20261229 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20261229 OWNER TO order_owner;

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
-- Name: outbox_20261229; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20261229 (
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


ALTER TABLE public.outbox_20261229 OWNER TO order_owner;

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
    parked_at timestamp with time zone DEFAULT now() NOT NULL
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
-- Name: inbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0002_action
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-29 06:15:31.786166+00
2	0002_action	0001	2026-12-29 06:15:31.786166+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome) FROM stdin;
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-29 06:16:15.076625+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	0543a888-1d1b-49cf-a6e2-623fcb3c9547	\\x	\N	{}	\N	1	infinity
paid	POST /orders	dc015e05-7e5b-4a5d-b3f0-0fa439eb288c	01a2c070-fbf0-7251-bfde-3588a15f6c03	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2c070-fbf0-7251-bfde-3588a15f6c03", "content-type": "application/json"}	\\x7b226964223a2230316132633037302d666266302d373235312d626664652d333538386131356636633033222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31353a35392e3733323139345a227d	1	2026-12-29 06:15:59.732194+00
declined	POST /orders	e4e58d91-abe9-4870-984d-b418fe28bb9a	01a2c070-fc88-73d1-803a-5f34900429cb	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2c070-fc88-73d1-803a-5f34900429cb", "content-type": "application/json"}	\\x7b226964223a2230316132633037302d666338382d373364312d383033612d356633343930303432396362222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31353a35392e3838313538315a227d	1	2026-12-29 06:15:59.881581+00
unreachable	POST /orders	01122953-ad55-4b93-ad9f-b65d83f90cb0	01a2c070-fcb2-7122-8e30-13eb61a04b9c	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2c070-fcb2-7122-8e30-13eb61a04b9c", "content-type": "application/json"}	\\x7b226964223a2230316132633037302d666362322d373132322d386533302d313365623631613034623963222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31353a35392e3932343531345a227d	1	2026-12-29 06:15:59.924514+00
refunded	POST /orders	74bdf7d6-1c5f-4633-93e0-61e40bdfd1ea	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2c070-fcdf-7736-ad29-bc1a00cd48cd", "content-type": "application/json"}	\\x7b226964223a2230316132633037302d666364662d373733362d616432392d626331613030636434386364222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31353a35392e3937333139305a227d	1	2026-12-29 06:15:59.97319+00
voided	POST /orders	a4016ffa-7eb8-4d02-b1ab-42174126cc00	01a2c070-fcfa-743c-a4ce-25aec1831bd6	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2c070-fcfa-743c-a4ce-25aec1831bd6", "content-type": "application/json"}	\\x7b226964223a2230316132633037302d666366612d373433632d613463652d323561656331383331626436222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31353a35392e3939363132385a227d	1	2026-12-29 06:15:59.996128+00
authenticated	POST /orders	b782a022-49f8-4aec-82e0-4098eb647361	01a2c071-029e-71e0-ba8f-983e5a930520	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2c071-029e-71e0-ba8f-983e5a930520", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303239652d373165302d626138662d393833653561393330353230222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30312e3434303338315a227d	1	2026-12-29 06:16:01.440381+00
authenticating	POST /orders	533311ae-6e31-4c9d-b815-37cd8b7946b1	01a2c071-02c0-7214-9869-a1614f0f217a	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2c071-02c0-7214-9869-a1614f0f217a", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303263302d373231342d393836392d613136313466306632313761222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30312e3437333637385a227d	1	2026-12-29 06:16:01.473678+00
awaiting-refund	POST /orders	fe7e5668-2df3-4dbe-af88-d618e616cb18	01a2c071-02da-71b2-b20f-bf73df968cc4	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2c071-02da-71b2-b20f-bf73df968cc4", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303264612d373162322d623230662d626637336466393638636334222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30312e3439393032365a227d	1	2026-12-29 06:16:01.499026+00
refunding	POST /orders	c65a01a2-b67a-4b15-b12d-a18a33fd2ab4	01a2c071-0645-7414-b1fc-e23a27c3b204	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2c071-0645-7414-b1fc-e23a27c3b204", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303634352d373431342d623166632d653233613237633362323034222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30322e3337343433335a227d	1	2026-12-29 06:16:02.374433+00
parked	POST /orders	7d046d84-1b5d-447e-bb67-99de79a593af	01a2c071-0735-716d-be6b-585f5f78c958	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2c071-0735-716d-be6b-585f5f78c958", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303733352d373136642d626536622d353835663566373863393538222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30322e3631363139305a227d	1	2026-12-29 06:16:02.61619+00
charging	POST /orders	f7fd5a26-87ab-4345-8c49-ab6a34ce2090	01a2c071-08f2-76b0-9d52-3bcebfa5d489	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2c071-08f2-76b0-9d52-3bcebfa5d489", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303866322d373662302d396435322d336263656266613564343839222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30332e3035393838335a227d	1	2026-12-29 06:16:03.059883+00
voiding	POST /orders	f781d558-f212-4656-ad46-61f0d9479f15	01a2c071-091a-7033-8836-fbc01b6d532a	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2c071-091a-7033-8836-fbc01b6d532a", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d303931612d373033332d383833362d666263303162366435333261222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30332e3039393532355a227d	1	2026-12-29 06:16:03.099525+00
unheard	POST /orders	a2e4f3cf-2687-414c-a5c1-c5bb55620ab9	01a2c071-214b-7592-a6bd-6861f8f34796	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2c071-214b-7592-a6bd-6861f8f34796", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d323134622d373539322d613662642d363836316638663334373936222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30392e3239353837305a227d	1	2026-12-29 06:16:09.29587+00
overdue	POST /orders	f6cfd1c1-ca5c-4bdc-920d-37ee1ac34c7a	01a2c071-2f48-763e-b8f4-716bed24f9af	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2c071-2f48-763e-b8f4-716bed24f9af", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d326634382d373633652d623866342d373136626564323466396166222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d32395430363a31383a34322e3938353731355a227d	1	2026-12-29 06:16:12.985715+00
unpublished	POST /orders	c753f0dc-a467-4faf-add3-5784e3e26ef0	01a2c071-5b27-71fe-a53c-bd651db5dcd3	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2c071-5b27-71fe-a53c-bd651db5dcd3", "content-type": "application/json"}	\\x7b226964223a2230316132633037312d356232372d373166652d613533632d626436353164623564636433222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30355430363a31363a32342e3130343238335a227d	1	2026-12-29 06:16:24.104283+00
\.


--
-- Data for Name: inbox_20261229; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261229 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2c070-fd7e-7308-829c-f0f694ab080d	1	payment	payment.captured.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	1	2026-12-29 06:16:00.252139+00
01a2c070-fdc7-72f3-9a59-0630ee6e5e0d	2	payment	payment.declined.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	1	2026-12-29 06:16:00.331015+00
01a2c070-fdcb-77c8-8ca9-bc5c7e686312	3	payment	payment.captured.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	1	2026-12-29 06:16:00.331015+00
01a2c070-fdcb-77c8-8ca9-bc5df60657eb	4	payment	payment.captured.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	1	2026-12-29 06:16:00.331015+00
01a2c070-fe33-714b-ad69-fdc5a57c90cb	5	payment	payment.voided.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	1	2026-12-29 06:16:00.355986+00
01a2c070-fef6-74a0-b595-f04ee2e78049	6	payment	payment.refunded.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	2	1	2026-12-29 06:16:00.534233+00
01a2c070-ff5b-741c-b46d-f3598571914f	7	notification	notification.sent.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	1	2026-12-29 06:16:00.637749+00
01a2c070-ff5b-741c-b46d-f35ace93b9b8	8	notification	notification.sent.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	1	2026-12-29 06:16:00.656158+00
01a2c070-ff5b-741c-b46d-f35c68a1ab48	9	notification	notification.sent.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	1	2026-12-29 06:16:00.656158+00
01a2c070-ff5b-741c-b46d-f35b98478516	10	notification	notification.failed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	1	2026-12-29 06:16:00.678609+00
01a2c070-ff5b-741c-b46d-f35da0743b5b	11	notification	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	1	2026-12-29 06:16:00.690234+00
01a2c071-003f-7668-90ee-c9e7f7ac2629	12	notification	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	1	2026-12-29 06:16:00.860735+00
01a2c071-014d-72ce-9952-22fe76e81ea7	13	notification	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	1	2026-12-29 06:16:01.152653+00
01a2c071-031b-72f6-a220-195cc339a771	14	payment	payment.action_required.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	1	2026-12-29 06:16:01.637699+00
01a2c071-0356-7228-8044-fc93f5a245d5	15	payment	payment.captured.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	1	2026-12-29 06:16:01.674537+00
01a2c071-0356-7228-8044-fc922f3d2f51	16	payment	payment.action_required.v1	01a2c071-02c0-7214-9869-a1614f0f217a	1	1	2026-12-29 06:16:01.702441+00
01a2c071-03d3-769e-9cb5-a60c637311f5	17	notification	notification.sent.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	1	2026-12-29 06:16:01.777749+00
01a2c071-04ee-75ad-b0a7-5153b6f32a83	18	payment	payment.captured.v1	01a2c071-029e-71e0-ba8f-983e5a930520	2	1	2026-12-29 06:16:02.046796+00
01a2c071-05ec-71ec-8e2a-6a79c5ac4052	19	notification	notification.sent.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	1	2026-12-29 06:16:02.303115+00
01a2c071-0682-7707-a3f0-0e6105048a9f	20	payment	payment.captured.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	1	2026-12-29 06:16:02.455466+00
01a2c071-06c6-7184-8b14-fa5662665747	21	notification	notification.sent.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	1	2026-12-29 06:16:02.529015+00
01a2c071-07a5-7579-a07e-af8f3deebe12	22	notification	notification.sent.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	1	2026-12-29 06:16:02.748746+00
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
vm:8200	t	2026-12-29 06:16:13.097726+00	2026-12-29 06:16:25.067706+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at) FROM stdin;
01a2c070-fcfa-743c-a4ce-25aec1831bd6	2	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:15:59.996128+00	2126-12-05 06:15:59.996128+00	\N	\N
01a2c070-fbf0-7251-bfde-3588a15f6c03	3	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:15:59.732194+00	2126-12-05 06:15:59.732194+00	\N	\N
01a2c070-fc88-73d1-803a-5f34900429cb	3	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:15:59.881581+00	2126-12-05 06:15:59.881581+00	\N	\N
01a2c070-fcb2-7122-8e30-13eb61a04b9c	0	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:15:59.924514+00	2126-12-05 06:15:59.924514+00	\N	\N
01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	3	refunded	refunded@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:15:59.97319+00	2126-12-05 06:15:59.97319+00	\N	\N
01a2c071-02c0-7214-9869-a1614f0f217a	2	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:01.473678+00	2126-12-05 06:16:01.473678+00	{"url": "http://localhost:8191/bank/ch_4c4a4134a71978f78c9b32f9", "client_secret": null}	2026-12-29 06:16:01.702441+00
01a2c071-029e-71e0-ba8f-983e5a930520	0	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:01.440381+00	2126-12-05 06:16:01.440381+00	\N	2026-12-29 06:16:01.637699+00
01a2c071-02da-71b2-b20f-bf73df968cc4	0	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:01.499026+00	2126-12-05 06:16:01.499026+00	\N	\N
01a2c071-0735-716d-be6b-585f5f78c958	0	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:02.61619+00	2126-12-05 06:16:02.61619+00	\N	\N
01a2c071-08f2-76b0-9d52-3bcebfa5d489	1	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:03.059883+00	2126-12-05 06:16:03.059883+00	\N	\N
01a2c071-091a-7033-8836-fbc01b6d532a	2	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:03.099525+00	2126-12-05 06:16:03.099525+00	\N	\N
01a2c071-0645-7414-b1fc-e23a27c3b204	0	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:02.374433+00	2126-12-05 06:16:02.374433+00	\N	\N
01a2c071-214b-7592-a6bd-6861f8f34796	2	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:09.29587+00	2126-12-05 06:16:09.29587+00	\N	\N
01a2c071-2f48-763e-b8f4-716bed24f9af	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:12.985715+00	2026-12-29 06:18:42.985715+00	\N	\N
01a2c071-5b27-71fe-a53c-bd651db5dcd3	3	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-29 06:16:24.104283+00	2126-12-05 06:16:24.104283+00	\N	\N
\.


--
-- Data for Name: outbox_20261229; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261229 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2c070-fc5f-727d-9b63-2e5e48ea2250	1	3	order.placed.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-05T06:15:59.732194Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c070-fbee-77b9-b3dc-a8ee303fd459	\N	\N	2026-12-29 06:15:59.732194+00	2026-12-29 06:15:59.732194+00
01a2c070-fc8c-75b7-8b8a-829c166ca03f	2	3	order.placed.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-05T06:15:59.881581Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2c070-fc85-7503-a893-003528f1f2c9	\N	\N	2026-12-29 06:15:59.881581+00	2026-12-29 06:15:59.881581+00
01a2c070-fcbc-7226-b74c-050a47df8762	3	0	order.placed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-05T06:15:59.924514Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c070-fcad-7338-8d19-7114d4983f1a	\N	\N	2026-12-29 06:15:59.924514+00	2026-12-29 06:15:59.924514+00
01a2c070-fce9-704f-8d53-a9fac0071975	4	1	order.placed.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-05T06:15:59.973190Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c070-fcdb-76f1-b9df-413c445c8d53	\N	\N	2026-12-29 06:15:59.97319+00	2026-12-29 06:15:59.97319+00
01a2c070-fd09-7599-85ea-57f9a157a24c	5	2	order.placed.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-05T06:15:59.996128Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2c070-fcf9-73e9-8cd4-333e95c125f8	\N	\N	2026-12-29 06:15:59.996128+00	2026-12-29 06:15:59.996128+00
01a2c070-fd36-70d7-befe-6bef33c9a630	6	2	order.cancelled.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2c070-fd1b-768e-a743-3935a1c68b5b	\N	\N	2026-12-29 06:16:00.047083+00	2026-12-29 06:16:00.047083+00
01a2c070-fe31-724f-b021-e047b2cc0c1c	7	3	order.confirmed.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2c070-fbee-77b9-b3dc-a8ee303fd459	01a2c070-fd7e-7308-829c-f0f694ab080d	\N	2026-12-29 06:16:00.252139+00	2026-12-29 06:16:00.252139+00
01a2c070-fe51-75ef-b182-782f0a5f5fce	8	3	order.cancelled.v1	01a2c070-fc88-73d1-803a-5f34900429cb	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2c070-fc85-7503-a893-003528f1f2c9	01a2c070-fdc7-72f3-9a59-0630ee6e5e0d	\N	2026-12-29 06:16:00.331015+00	2026-12-29 06:16:00.331015+00
01a2c070-fe51-75ef-b182-783001c0ea73	9	0	order.confirmed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2c070-fcad-7338-8d19-7114d4983f1a	01a2c070-fdcb-77c8-8ca9-bc5c7e686312	\N	2026-12-29 06:16:00.331015+00	2026-12-29 06:16:00.331015+00
01a2c070-fe51-75ef-b182-7831c419be3f	10	1	order.confirmed.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2c070-fcdb-76f1-b9df-413c445c8d53	01a2c070-fdcb-77c8-8ca9-bc5df60657eb	\N	2026-12-29 06:16:00.331015+00	2026-12-29 06:16:00.331015+00
01a2c070-fe94-7543-a579-f15b6bef4ff0	11	1	order.cancelled.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	3	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2c070-fe84-7644-a576-09df2278babf	\N	\N	2026-12-29 06:16:00.392735+00	2026-12-29 06:16:00.392735+00
01a2c071-02ac-71a7-92be-fa18eb0b572a	12	0	order.placed.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-05T06:16:01.440381Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2c071-029e-71e0-ba8f-983df745d84f	\N	\N	2026-12-29 06:16:01.440381+00	2026-12-29 06:16:01.440381+00
01a2c071-02c3-72ee-beeb-864e06f67f63	13	2	order.placed.v1	01a2c071-02c0-7214-9869-a1614f0f217a	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-05T06:16:01.473678Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2c071-02bf-76fa-91a4-4576ae4e20f7	\N	\N	2026-12-29 06:16:01.473678+00	2026-12-29 06:16:01.473678+00
01a2c071-02e0-721b-b39c-23cfbc0eb904	14	0	order.placed.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-05T06:16:01.499026Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-02d9-7119-93b7-171fdd91b540	\N	\N	2026-12-29 06:16:01.499026+00	2026-12-29 06:16:01.499026+00
01a2c071-0391-7315-bad6-b6142cbff2ed	15	0	order.confirmed.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2c071-02d9-7119-93b7-171fdd91b540	01a2c071-0356-7228-8044-fc93f5a245d5	\N	2026-12-29 06:16:01.674537+00	2026-12-29 06:16:01.674537+00
01a2c071-0506-7108-bf62-94b66a16f9c4	16	0	order.confirmed.v1	01a2c071-029e-71e0-ba8f-983e5a930520	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2c071-0485-7479-acc0-3078956dd0f5	01a2c071-04ee-75ad-b0a7-5153b6f32a83	\N	2026-12-29 06:16:02.046796+00	2026-12-29 06:16:02.046796+00
01a2c071-055f-70f4-9cbc-424fec7c99cc	17	0	order.cancelled.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2c071-0554-70ad-9f46-52a0b76862e5	\N	\N	2026-12-29 06:16:02.137366+00	2026-12-29 06:16:02.137366+00
01a2c071-0649-749f-adb4-162fdcbf39cf	18	0	order.placed.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-05T06:16:02.374433Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-0642-77e7-8602-ae04cec1b026	\N	\N	2026-12-29 06:16:02.374433+00	2026-12-29 06:16:02.374433+00
01a2c071-069a-77f3-b3e5-402f49180ef6	19	0	order.confirmed.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2c071-0642-77e7-8602-ae04cec1b026	01a2c071-0682-7707-a3f0-0e6105048a9f	\N	2026-12-29 06:16:02.455466+00	2026-12-29 06:16:02.455466+00
01a2c071-073e-7082-8387-61593f76db48	20	0	order.placed.v1	01a2c071-0735-716d-be6b-585f5f78c958	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-05T06:16:02.616190Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-0734-7009-963a-4ee46066d9bd	\N	\N	2026-12-29 06:16:02.61619+00	2026-12-29 06:16:02.61619+00
01a2c071-08f6-7467-b6c4-032c358b6858	21	1	order.placed.v1	01a2c071-08f2-76b0-9d52-3bcebfa5d489	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-05T06:16:03.059883Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-08f1-73b7-aca5-2a0ce73a3434	\N	\N	2026-12-29 06:16:03.059883+00	2026-12-29 06:16:03.059883+00
01a2c071-091d-763d-a93d-460f19de228d	22	2	order.placed.v1	01a2c071-091a-7033-8836-fbc01b6d532a	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-05T06:16:03.099525Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-0919-761d-bf0e-10a521047bb7	\N	\N	2026-12-29 06:16:03.099525+00	2026-12-29 06:16:03.099525+00
01a2c071-09eb-77df-86f9-a61541098031	23	2	order.cancelled.v1	01a2c071-091a-7033-8836-fbc01b6d532a	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2c071-09de-74e7-966b-9a5d678ede96	\N	\N	2026-12-29 06:16:03.303765+00	2026-12-29 06:16:03.303765+00
01a2c071-0a08-7511-81f1-a87031e28a2e	24	0	order.cancelled.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2c071-0a01-72c8-8fd5-9bc326de4c11	\N	\N	2026-12-29 06:16:03.331161+00	2026-12-29 06:16:03.331161+00
01a2c071-2155-77c4-a1e4-f1454728c87e	25	2	order.placed.v1	01a2c071-214b-7592-a6bd-6861f8f34796	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-05T06:16:09.295870Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-214a-76f6-86a2-1eea295bc0ec	\N	\N	2026-12-29 06:16:09.29587+00	2026-12-29 06:16:09.29587+00
01a2c071-3034-730b-bbcf-3a6904e1db52	26	3	order.placed.v1	01a2c071-2f48-763e-b8f4-716bed24f9af	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2026-12-29T06:18:42.985715Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-2f25-72ee-890b-4f2313c109ed	\N	\N	2026-12-29 06:16:12.985715+00	2026-12-29 06:16:12.985715+00
01a2c071-5b2e-73ea-804d-5f691e394e4b	27	3	order.placed.v1	01a2c071-5b27-71fe-a53c-bd651db5dcd3	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-05T06:16:24.104283Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2c071-5b25-771a-8974-b1ca4bc3c8e5	\N	\N	2026-12-29 06:16:24.104283+00	\N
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

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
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

COPY public.products (sku, name, price_cents, currency, version) FROM stdin;
concert-balcony	Concert, on the balcony	6000	EUR	1
concert-floor	Concert, on the floor	4500	EUR	1
festival-day	Festival, one day	12900	EUR	1
ticket	Ticket	4500	EUR	1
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 22, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 27, true);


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
-- Name: inbox_20261229 inbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20261229
    ADD CONSTRAINT inbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261229 outbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20261229
    ADD CONSTRAINT outbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20261229_subject_idx ON public.inbox_20261229 USING btree (subject);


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
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261229_shard_seq_idx ON public.outbox_20261229 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261229_subject_idx ON public.outbox_20261229 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261229_pkey;


--
-- Name: inbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261229_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261229_pkey;


--
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261229_shard_seq_idx;


--
-- Name: outbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261229_subject_idx;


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
-- Name: TABLE inbox_20261229; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261229 TO order_app;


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
-- Name: TABLE outbox_20261229; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261229 TO order_app;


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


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
-- Name: inbox_20261222; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.inbox_20261222 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20261222 OWNER TO order_owner;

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
-- Name: outbox_20261222; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_20261222 (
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


ALTER TABLE public.outbox_20261222 OWNER TO order_owner;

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
-- Name: inbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0001
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-22 22:12:07.969248+00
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
1	2026-12-22 22:14:08.933762+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
paid	POST /orders	51dc10b6-9374-4fb7-bb53-f9b5fa28a7b3	01a29fd0-fed5-7509-a025-3f2ec6a43177	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a29fd0-fed5-7509-a025-3f2ec6a43177", "content-type": "application/json"}	\\x7b226964223a2230316132396664302d666564352d373530392d613032352d336632656336613433313737222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a32332e3739383437395a227d	1	2026-12-22 22:13:23.798479+00
declined	POST /orders	7846e35e-9a28-4145-8105-85ac120ddfc0	01a29fd1-006b-746d-968c-7379f62124a6	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a29fd1-006b-746d-968c-7379f62124a6", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d303036622d373436642d393638632d373337396636323132346136222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a32342e3232343131335a227d	1	2026-12-22 22:13:24.224113+00
unreachable	POST /orders	63bcd668-1ea3-4fb6-935c-815db20be7c6	01a29fd1-0111-7118-87c1-a1f284337615	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a29fd1-0111-7118-87c1-a1f284337615", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d303131312d373131382d383763312d613166323834333337363135222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a32342e3338343039315a227d	1	2026-12-22 22:13:24.384091+00
refunded	POST /orders	0fdb8765-bae1-410f-8e60-266e4b0bbb7e	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a29fd1-028d-7370-a5e3-9aa8c4cf3d63", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d303238642d373337302d613565332d396161386334636633643633222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a32342e3739313632345a227d	1	2026-12-22 22:13:24.791624+00
voided	POST /orders	4d825325-29b3-4038-9ac5-0a01150e5f3b	01a29fd1-0401-75d5-b64e-9fc38096de52	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a29fd1-0401-75d5-b64e-9fc38096de52", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d303430312d373564352d623634652d396663333830393664653532222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a32352e3133373938305a227d	1	2026-12-22 22:13:25.13798+00
refunding	POST /orders	db553e6d-a0de-4597-9042-3080bc6512e6	01a29fd1-1dc1-71a4-aa53-10437cf3562f	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a29fd1-1dc1-71a4-aa53-10437cf3562f", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d316463312d373161342d616135332d313034333763663335363266222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a33312e3733343338345a227d	1	2026-12-22 22:13:31.734384+00
parked	POST /orders	4d6b33a2-cff2-4362-8696-161703f9f80e	01a29fd1-23af-7406-a424-881f32774d2d	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a29fd1-23af-7406-a424-881f32774d2d", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d323361662d373430362d613432342d383831663332373734643264222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a33332e3235333537315a227d	1	2026-12-22 22:13:33.253571+00
charging	POST /orders	bac784b0-674c-447d-be8e-0a7e0ea969f8	01a29fd1-2eba-77e6-9c84-06ecec8b19a3	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a29fd1-2eba-77e6-9c84-06ecec8b19a3", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d326562612d373765362d396338342d303665636563386231396133222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a33362e3035393535335a227d	1	2026-12-22 22:13:36.059553+00
voiding	POST /orders	a1f48639-f916-4948-b05d-74d076b70f58	01a29fd1-2f49-748c-b835-b0c8b3316e93	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a29fd1-2f49-748c-b835-b0c8b3316e93", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d326634392d373438632d623833352d623063386233333136653933222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a33362e3230323132395a227d	1	2026-12-22 22:13:36.202129+00
unheard	POST /orders	ef48a6d1-674e-4bd7-9058-60649790811e	01a29fd1-501c-722e-a8a8-e49bfb1a84db	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a29fd1-501c-722e-a8a8-e49bfb1a84db", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d353031632d373232652d613861382d653439626662316138346462222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31333a34342e3632353230345a227d	1	2026-12-22 22:13:44.625204+00
overdue	POST /orders	101e1869-3ef5-4125-bf0c-df936f869c3f	01a29fd1-7673-7584-9ce1-8f50474860d8	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a29fd1-7673-7584-9ce1-8f50474860d8", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d373637332d373538342d396365312d386635303437343836306438222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d32325432323a31363a32342e3535393139305a227d	1	2026-12-22 22:13:54.55919+00
unpublished	POST /orders	3989482f-753a-4cbc-a34c-9e84fd1e8d23	01a29fd1-af54-7641-895e-b2f35ce7fb46	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a29fd1-af54-7641-895e-b2f35ce7fb46", "content-type": "application/json"}	\\x7b226964223a2230316132396664312d616635342d373634312d383935652d623266333563653766623436222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a31343a30382e3938343235305a227d	1	2026-12-22 22:14:08.98425+00
\.


--
-- Data for Name: inbox_20261222; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261222 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a29fd1-02ef-7722-bfce-4ecb7351664c	1	payment	payment.captured.v1	01a29fd0-fed5-7509-a025-3f2ec6a43177	1	1	2026-12-22 22:13:25.216711+00
01a29fd1-05a2-7619-a596-f07b99680cfb	2	payment	payment.captured.v1	01a29fd1-0111-7118-87c1-a1f284337615	1	1	2026-12-22 22:13:26.23012+00
01a29fd1-081e-7763-88f1-9f53349a0ec2	3	payment	payment.declined.v1	01a29fd1-006b-746d-968c-7379f62124a6	1	1	2026-12-22 22:13:27.037691+00
01a29fd1-0cd1-728e-99ad-ba4637373d34	4	payment	payment.captured.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	1	1	2026-12-22 22:13:28.434323+00
01a29fd1-114a-734e-b532-a331088582fc	5	payment	payment.voided.v1	01a29fd1-0401-75d5-b64e-9fc38096de52	1	1	2026-12-22 22:13:29.29712+00
01a29fd1-1104-719d-af27-14de6b1a472e	6	notification	notification.sent.v1	01a29fd0-fed5-7509-a025-3f2ec6a43177	1	1	2026-12-22 22:13:29.29712+00
01a29fd1-14ce-7012-9d3c-fa78f283df8c	7	notification	notification.failed.v1	01a29fd1-0111-7118-87c1-a1f284337615	1	1	2026-12-22 22:13:30.106532+00
01a29fd1-14cd-766f-8435-3d1ae3d64d7d	8	notification	notification.sent.v1	01a29fd1-0401-75d5-b64e-9fc38096de52	1	1	2026-12-22 22:13:30.582955+00
01a29fd1-16ab-7647-bab2-50a8ffe5b825	9	payment	payment.refunded.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	2	1	2026-12-22 22:13:30.582955+00
01a29fd1-1789-73b2-88ed-9396d07a6ca3	10	notification	notification.sent.v1	01a29fd1-006b-746d-968c-7379f62124a6	1	1	2026-12-22 22:13:30.934456+00
01a29fd1-1789-73b2-88ed-9397ace2181c	11	notification	notification.sent.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	1	1	2026-12-22 22:13:30.934456+00
01a29fd1-1a00-70e3-8ade-4df40d35b262	12	notification	notification.sent.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	1	1	2026-12-22 22:13:31.440382+00
01a29fd1-1b43-71b7-8c31-b3c75b00eee4	13	notification	notification.sent.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	1	1	2026-12-22 22:13:32.016014+00
01a29fd1-1f8a-7562-84d0-21e676a3b802	14	payment	payment.captured.v1	01a29fd1-1dc1-71a4-aa53-10437cf3562f	1	1	2026-12-22 22:13:32.439732+00
01a29fd1-24dd-76f3-a60e-4a2582de96dc	15	notification	notification.sent.v1	01a29fd1-1dc1-71a4-aa53-10437cf3562f	1	1	2026-12-22 22:13:33.785448+00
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
vm:8700	t	2026-12-22 22:13:15.342877+00	2026-12-22 22:14:16.36936+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at) FROM stdin;
01a29fd0-fed5-7509-a025-3f2ec6a43177	3	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:23.798479+00	2126-11-28 22:13:23.798479+00
01a29fd1-0401-75d5-b64e-9fc38096de52	2	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:25.13798+00	2126-11-28 22:13:25.13798+00
01a29fd1-0111-7118-87c1-a1f284337615	1	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:24.384091+00	2126-11-28 22:13:24.384091+00
01a29fd1-006b-746d-968c-7379f62124a6	2	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:24.224113+00	2126-11-28 22:13:24.224113+00
01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	3	3	refunded	refunded@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:24.791624+00	2126-11-28 22:13:24.791624+00
01a29fd1-23af-7406-a424-881f32774d2d	1	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:33.253571+00	2126-11-28 22:13:33.253571+00
01a29fd1-2eba-77e6-9c84-06ecec8b19a3	3	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:36.059553+00	2126-11-28 22:13:36.059553+00
01a29fd1-2f49-748c-b835-b0c8b3316e93	3	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:36.202129+00	2126-11-28 22:13:36.202129+00
01a29fd1-1dc1-71a4-aa53-10437cf3562f	3	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:31.734384+00	2126-11-28 22:13:31.734384+00
01a29fd1-501c-722e-a8a8-e49bfb1a84db	3	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:44.625204+00	2126-11-28 22:13:44.625204+00
01a29fd1-7673-7584-9ce1-8f50474860d8	0	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:13:54.55919+00	2026-12-22 22:16:24.55919+00
01a29fd1-af54-7641-895e-b2f35ce7fb46	2	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:14:08.98425+00	2126-11-28 22:14:08.98425+00
\.


--
-- Data for Name: outbox_20261222; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261222 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a29fd0-ffb0-7210-bdf1-6b90e5e1b851	1	3	order.placed.v1	01a29fd0-fed5-7509-a025-3f2ec6a43177	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-11-28T22:13:23.798479Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd0-feba-71ff-ba43-81db77c333d9	\N	\N	2026-12-22 22:13:23.798479+00	2026-12-22 22:13:24.146944+00
01a29fd1-009a-70c1-8852-69550071511a	2	2	order.placed.v1	01a29fd1-006b-746d-968c-7379f62124a6	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-11-28T22:13:24.224113Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a29fd1-006a-7401-a057-7d3203000f24	\N	\N	2026-12-22 22:13:24.224113+00	2026-12-22 22:13:24.954807+00
01a29fd1-017c-719d-9f70-1befe616f8d1	3	1	order.placed.v1	01a29fd1-0111-7118-87c1-a1f284337615	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-11-28T22:13:24.384091Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-0107-7485-99b5-f12a0e170207	\N	\N	2026-12-22 22:13:24.384091+00	2026-12-22 22:13:24.954807+00
01a29fd1-0307-7706-aeee-a3b18b0b6539	4	3	order.placed.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	1	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "expires_at": "2126-11-28T22:13:24.791624Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-028c-74bc-866c-8b4715a6dfbf	\N	\N	2026-12-22 22:13:24.791624+00	2026-12-22 22:13:25.921435+00
01a29fd1-04a2-76fb-8b06-b5cf2abe4cb2	5	2	order.placed.v1	01a29fd1-0401-75d5-b64e-9fc38096de52	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-11-28T22:13:25.137980Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a29fd1-03d3-7512-9867-2f53a8e9f5d0	\N	\N	2026-12-22 22:13:25.13798+00	2026-12-22 22:13:25.921435+00
01a29fd1-0550-7161-b856-76564753a190	6	3	order.confirmed.v1	01a29fd0-fed5-7509-a025-3f2ec6a43177	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a29fd0-feba-71ff-ba43-81db77c333d9	01a29fd1-02ef-7722-bfce-4ecb7351664c	\N	2026-12-22 22:13:25.216711+00	2026-12-22 22:13:25.921435+00
01a29fd1-05f5-74a7-87a9-50ba0a04c684	7	2	order.cancelled.v1	01a29fd1-0401-75d5-b64e-9fc38096de52	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a29fd1-0551-7187-9c1a-4c091b81bc94	\N	\N	2026-12-22 22:13:25.517759+00	2026-12-22 22:13:25.921435+00
01a29fd1-08f3-7626-a630-c70ebcd272e0	8	1	order.confirmed.v1	01a29fd1-0111-7118-87c1-a1f284337615	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a29fd1-0107-7485-99b5-f12a0e170207	01a29fd1-05a2-7619-a596-f07b99680cfb	\N	2026-12-22 22:13:26.23012+00	2026-12-22 22:13:27.052847+00
01a29fd1-0c44-7108-ba74-e4745706c728	9	2	order.cancelled.v1	01a29fd1-006b-746d-968c-7379f62124a6	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a29fd1-006a-7401-a057-7d3203000f24	01a29fd1-081e-7763-88f1-9f53349a0ec2	\N	2026-12-22 22:13:27.037691+00	2026-12-22 22:13:28.989419+00
01a29fd1-11ad-77ee-9470-2ce95383e69d	10	3	order.confirmed.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a29fd1-028c-74bc-866c-8b4715a6dfbf	01a29fd1-0cd1-728e-99ad-ba4637373d34	\N	2026-12-22 22:13:28.434323+00	2026-12-22 22:13:28.989419+00
01a29fd1-12df-72e0-b0d4-b62703f69681	11	3	order.cancelled.v1	01a29fd1-028d-7370-a5e3-9aa8c4cf3d63	3	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a29fd1-129f-72fb-915e-949255e5b434	\N	\N	2026-12-22 22:13:28.876616+00	2026-12-22 22:13:28.989419+00
01a29fd1-1de7-75fe-a5c0-f95a92c7c180	12	3	order.placed.v1	01a29fd1-1dc1-71a4-aa53-10437cf3562f	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-11-28T22:13:31.734384Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-1dc0-709e-876a-afb0ff13a3fc	\N	\N	2026-12-22 22:13:31.734384+00	2026-12-22 22:13:31.793998+00
01a29fd1-20da-72dc-8c85-1f80c5e19ad4	13	3	order.confirmed.v1	01a29fd1-1dc1-71a4-aa53-10437cf3562f	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a29fd1-1dc0-709e-876a-afb0ff13a3fc	01a29fd1-1f8a-7562-84d0-21e676a3b802	\N	2026-12-22 22:13:32.439732+00	2026-12-22 22:13:32.83487+00
01a29fd1-23f4-7513-aec4-fe0cd31fbeee	14	1	order.placed.v1	01a29fd1-23af-7406-a424-881f32774d2d	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-11-28T22:13:33.253571Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-2392-75de-b198-59ba768c1548	\N	\N	2026-12-22 22:13:33.253571+00	2026-12-22 22:13:33.875979+00
01a29fd1-2eec-7372-92c1-66e6192ae9d1	15	3	order.placed.v1	01a29fd1-2eba-77e6-9c84-06ecec8b19a3	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-11-28T22:13:36.059553Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-2eaa-7152-8654-ab13040bfee4	\N	\N	2026-12-22 22:13:36.059553+00	2026-12-22 22:13:36.360948+00
01a29fd1-2f63-7791-b4b5-661162c6590b	16	3	order.placed.v1	01a29fd1-2f49-748c-b835-b0c8b3316e93	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-11-28T22:13:36.202129Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-2f48-70b1-bdf9-509756986c07	\N	\N	2026-12-22 22:13:36.202129+00	2026-12-22 22:13:36.360948+00
01a29fd1-30e4-705c-871f-70cbf44d39a3	17	3	order.cancelled.v1	01a29fd1-2f49-748c-b835-b0c8b3316e93	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a29fd1-30ca-7416-8829-33ebe19047d6	\N	\N	2026-12-22 22:13:36.589257+00	2026-12-22 22:13:36.932965+00
01a29fd1-313e-7175-8dc4-e88880e8b0e6	18	3	order.cancelled.v1	01a29fd1-1dc1-71a4-aa53-10437cf3562f	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a29fd1-3122-7423-bae8-4db04f976eae	\N	\N	2026-12-22 22:13:36.677079+00	2026-12-22 22:13:36.932965+00
01a29fd1-5071-70c2-b1c0-699ccaa60d4f	19	3	order.placed.v1	01a29fd1-501c-722e-a8a8-e49bfb1a84db	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-11-28T22:13:44.625204Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-501b-77d1-a520-24f60a598135	\N	\N	2026-12-22 22:13:44.625204+00	2026-12-22 22:13:45.167101+00
01a29fd1-77ce-7489-a333-367d74ae1a5d	20	0	order.placed.v1	01a29fd1-7673-7584-9ce1-8f50474860d8	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2026-12-22T22:16:24.559190Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-7659-742c-844c-886b3fb31dcf	\N	\N	2026-12-22 22:13:54.55919+00	2026-12-22 22:13:54.945329+00
01a29fd1-af71-772e-9bdf-2842a123211a	21	2	order.placed.v1	01a29fd1-af54-7641-895e-b2f35ce7fb46	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-11-28T22:14:08.984250Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fd1-af49-7102-bb9b-4eb54a5f7abe	\N	\N	2026-12-22 22:14:08.98425+00	\N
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
1	t	vm:8700	1
3	t	vm:8700	1
2	t	vm:8700	1
0	t	vm:8700	1
\.


--
-- Data for Name: products; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.products (sku, name, price_cents, currency, version) FROM stdin;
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
ticket	100	93	5	2
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 1, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 15, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 21, true);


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
-- Name: inbox_20261222 inbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20261222
    ADD CONSTRAINT inbox_20261222_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261222 outbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20261222
    ADD CONSTRAINT outbox_20261222_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20261222_subject_idx ON public.inbox_20261222 USING btree (subject);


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
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261222_shard_seq_idx ON public.outbox_20261222 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20261222_subject_idx ON public.outbox_20261222 USING btree (subject);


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
-- Name: inbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261222_pkey;


--
-- Name: inbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261222_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261222_pkey;


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261222_shard_seq_idx;


--
-- Name: outbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261222_subject_idx;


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
-- Name: TABLE inbox_20261222; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20261222 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261222 TO order_app;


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
-- Name: TABLE outbox_20261222; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20261222 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261222 TO order_app;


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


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
0002_action
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
2	0002_action	0001	2026-12-31 20:22:27.000838+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d
1	0001	0001	2026-12-31 20:22:27.000838+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 20:22:27.000838+00
0002_retry_state	\N	2026-12-31 20:22:27.000838+00
0003_effect_scheduling	\N	2026-12-31 20:22:27.000838+00
0004_relay_recovery	\N	2026-12-31 20:22:27.000838+00
0005_migration_files	\N	2026-12-31 20:22:27.000838+00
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
1	2026-12-31 20:24:18.404228+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	6d980ad3-f8c3-4cd8-9488-bbbac17be270	\\x	\N	{}	\N	1	infinity
paid	POST /orders	adfbccf7-8424-4386-ad7e-7d524349576f	01a2cdc5-db2a-73f4-8500-3914c62b99d9	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2cdc5-db2a-73f4-8500-3914c62b99d9", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d646232612d373366342d383530302d333931346336326239396439222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a34352e3734393637315a227d	1	2026-12-31 20:23:45.749671+00
declined	POST /orders	3de96d23-eee5-464e-a6ba-2c374139f449	01a2cdc5-dca5-723b-acd2-1283f486c018	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2cdc5-dca5-723b-acd2-1283f486c018", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d646361352d373233622d616364322d313238336634383663303138222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a34362e3038363838325a227d	1	2026-12-31 20:23:46.086882+00
unreachable	POST /orders	e5add7a6-7f0f-4272-8687-2e912ef2d972	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2cdc5-dd1c-7403-856f-1a5ff2f65caf", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d646431632d373430332d383536662d316135666632663635636166222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a34362e3231353934335a227d	1	2026-12-31 20:23:46.215943+00
refunded	POST /orders	57f23e03-483b-464b-b970-de37663f61c7	01a2cdc5-ddb3-7793-b861-a675063caba8	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2cdc5-ddb3-7793-b861-a675063caba8", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d646462332d373739332d623836312d613637353036336361626138222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a34362e3335393438315a227d	1	2026-12-31 20:23:46.359481+00
voided	POST /orders	a8c6bb87-28cf-4556-b351-33507de087ea	01a2cdc5-dec5-748e-8bde-d7de190d0838	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2cdc5-dec5-748e-8bde-d7de190d0838", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d646563352d373438652d386264652d643764653139306430383338222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a34362e3633303735315a227d	1	2026-12-31 20:23:46.630751+00
authenticated	POST /orders	4e68f7ac-43af-449e-b69b-25b1052afa6f	01a2cdc5-ee3b-7232-b880-1032a020c77a	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2cdc5-ee3b-7232-b880-1032a020c77a", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d656533622d373233322d623838302d313033326130323063373761222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35302e3631373732305a227d	1	2026-12-31 20:23:50.61772+00
authenticating	POST /orders	ebfbd4fc-e341-490c-8191-a5c09ac284ad	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d656539642d373365612d396565352d643461653030663065306137222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35302e3639313339395a227d	1	2026-12-31 20:23:50.691399+00
awaiting-refund	POST /orders	1ce179dc-e926-4411-85d8-ee28ea48d250	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2cdc5-ef44-73a6-8d7b-6c9dcce67812", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d656634342d373361362d386437622d366339646363653637383132222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35302e3835343432385a227d	1	2026-12-31 20:23:50.854428+00
refunding	POST /orders	e1620621-ffd5-4e31-8959-fbdfaa79ee2e	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2cdc5-f99b-75cb-be3e-01aa2031cb23", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d663939622d373563622d626533652d303161613230333163623233222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35332e3532373639335a227d	1	2026-12-31 20:23:53.527693+00
parked	POST /orders	e555f06a-1125-4e97-ad33-d535beabe032	01a2cdc5-fd6d-721f-aede-ca544be09e91	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2cdc5-fd6d-721f-aede-ca544be09e91", "content-type": "application/json"}	\\x7b226964223a2230316132636463352d666436642d373231662d616564652d636135343462653039653931222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35342e3437383630335a227d	1	2026-12-31 20:23:54.478603+00
charging	POST /orders	f9152d62-8517-4871-b375-c16351ef9119	01a2cdc6-0052-7006-8d06-101bef669a52	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2cdc6-0052-7006-8d06-101bef669a52", "content-type": "application/json"}	\\x7b226964223a2230316132636463362d303035322d373030362d386430362d313031626566363639613532222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35352e3232323832335a227d	1	2026-12-31 20:23:55.222823+00
voiding	POST /orders	0481a5ee-4306-45a5-b9cd-3b7d10ec65b7	01a2cdc6-00ce-77e5-8428-ab8176a849b0	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2cdc6-00ce-77e5-8428-ab8176a849b0", "content-type": "application/json"}	\\x7b226964223a2230316132636463362d303063652d373765352d383432382d616238313736613834396230222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35352e3336333334355a227d	1	2026-12-31 20:23:55.363345+00
unheard	POST /orders	6de35731-3b15-4370-b36e-6f6fc4b4bb1c	01a2cdc6-1f24-7516-a568-bbbe4d2c2877	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2cdc6-1f24-7516-a568-bbbe4d2c2877", "content-type": "application/json"}	\\x7b226964223a2230316132636463362d316632342d373531362d613536382d626262653464326332383737222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32343a30332e3131323434365a227d	1	2026-12-31 20:24:03.112446+00
overdue	POST /orders	663c785c-f45d-423a-a6d9-a07a271742d6	01a2cdc6-4372-7410-bbd4-d85ecdbd437b	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2cdc6-4372-7410-bbd4-d85ecdbd437b", "content-type": "application/json"}	\\x7b226964223a2230316132636463362d343337322d373431302d626264342d643835656364626434333762222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d33315432303a32363a34322e3636393230315a227d	1	2026-12-31 20:24:12.669201+00
unpublished	POST /orders	3e4ee316-1898-4d26-880f-b127cb0fe988	01a2cdc6-7052-734e-94a3-efcf2f563e61	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2cdc6-7052-734e-94a3-efcf2f563e61", "content-type": "application/json"}	\\x7b226964223a2230316132636463362d373035322d373334652d393461332d656663663266353633653631222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375432303a32343a32332e3839353530325a227d	1	2026-12-31 20:24:23.895502+00
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cdc5-de93-7656-909f-df1598bb8259	1	payment	payment.captured.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	1	2026-12-31 20:23:47.039882+00
01a2cdc5-df3c-72fe-9621-8b6686aeb5fa	2	payment	payment.declined.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	1	2026-12-31 20:23:47.991314+00
01a2cdc5-df3c-72fe-9621-8b67aea6279e	3	payment	payment.captured.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	1	2026-12-31 20:23:48.25823+00
01a2cdc5-e061-7717-be00-be5c72cfa740	4	payment	payment.captured.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	1	2026-12-31 20:23:48.25823+00
01a2cdc5-e44e-73c5-b18e-1ebaf89ceee8	5	payment	payment.voided.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	1	2026-12-31 20:23:48.25823+00
01a2cdc5-e83f-7426-bc97-422d0cc6faa5	6	payment	payment.refunded.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	2	1	2026-12-31 20:23:49.223767+00
01a2cdc5-e8e4-7595-956a-0d98de697ce7	7	notification	notification.sent.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	1	2026-12-31 20:23:49.544238+00
01a2cdc5-e8e4-7595-956a-0d99d8e84ce4	8	notification	notification.sent.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	1	2026-12-31 20:23:49.544238+00
01a2cdc5-e8e5-74dc-8154-35a7bae21b07	9	notification	notification.sent.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	1	2026-12-31 20:23:49.618327+00
01a2cdc5-ea9c-716a-9d9d-8b231f4c663c	10	notification	notification.failed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	1	2026-12-31 20:23:49.767362+00
01a2cdc5-ea9c-716a-9d9d-8b24b4a1a55a	11	notification	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	1	2026-12-31 20:23:49.826181+00
01a2cdc5-ebb8-71c7-91d2-eb79041e2794	12	notification	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	1	2026-12-31 20:23:50.016497+00
01a2cdc5-ecb2-70a6-8264-09adf99ed014	13	notification	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	1	2026-12-31 20:23:50.277598+00
01a2cdc5-efa6-7035-975b-89120486d4cd	14	payment	payment.action_required.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	1	2026-12-31 20:23:51.090876+00
01a2cdc5-f03e-74db-bb38-89c0ded0596c	15	payment	payment.action_required.v1	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	1	1	2026-12-31 20:23:51.198693+00
01a2cdc5-f0a6-73ba-bc36-53ba7617c628	16	payment	payment.captured.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	1	2026-12-31 20:23:51.319326+00
01a2cdc5-f2c8-7275-b07b-1b4d0b602917	17	notification	notification.sent.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	1	2026-12-31 20:23:51.831323+00
01a2cdc5-f572-7611-80ce-b0466a641ab3	18	payment	payment.captured.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	2	1	2026-12-31 20:23:52.813765+00
01a2cdc5-f9e1-76f0-bc39-6f38e5847afa	19	notification	notification.sent.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	1	2026-12-31 20:23:53.682084+00
01a2cdc5-fadf-7321-8ba8-7dc5ff84ce01	20	notification	notification.sent.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	1	2026-12-31 20:23:53.940448+00
01a2cdc5-fb76-74b7-9cc2-ff979a4adfd4	21	payment	payment.captured.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	1	2026-12-31 20:23:54.040977+00
01a2cdc5-fd9c-717f-a8a7-276346837851	22	notification	notification.sent.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	1	2026-12-31 20:23:54.620372+00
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
vm:8300	t	2026-12-31 20:24:12.452497+00	2026-12-31 20:24:24.360458+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at) FROM stdin;
01a2cdc5-dec5-748e-8bde-d7de190d0838	0	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:46.630751+00	2126-12-07 20:23:46.630751+00	\N	\N
01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:45.749671+00	2126-12-07 20:23:45.749671+00	\N	\N
01a2cdc5-dca5-723b-acd2-1283f486c018	0	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:46.086882+00	2126-12-07 20:23:46.086882+00	\N	\N
01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	3	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:46.215943+00	2126-12-07 20:23:46.215943+00	\N	\N
01a2cdc5-ddb3-7793-b861-a675063caba8	0	3	refunded	refunded@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:46.359481+00	2126-12-07 20:23:46.359481+00	\N	\N
01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	3	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:50.691399+00	2126-12-07 20:23:50.691399+00	{"url": "http://localhost:8291/bank/ch_5ff9b5ebd5c8cd1a9963cee4", "client_secret": null}	2026-12-31 20:23:51.198693+00
01a2cdc5-ee3b-7232-b880-1032a020c77a	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:50.61772+00	2126-12-07 20:23:50.61772+00	\N	2026-12-31 20:23:51.090876+00
01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:50.854428+00	2126-12-07 20:23:50.854428+00	\N	\N
01a2cdc5-fd6d-721f-aede-ca544be09e91	1	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:54.478603+00	2126-12-07 20:23:54.478603+00	\N	\N
01a2cdc6-0052-7006-8d06-101bef669a52	2	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:55.222823+00	2126-12-07 20:23:55.222823+00	\N	\N
01a2cdc6-00ce-77e5-8428-ab8176a849b0	0	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:55.363345+00	2126-12-07 20:23:55.363345+00	\N	\N
01a2cdc5-f99b-75cb-be3e-01aa2031cb23	3	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:23:53.527693+00	2126-12-07 20:23:53.527693+00	\N	\N
01a2cdc6-1f24-7516-a568-bbbe4d2c2877	3	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:24:03.112446+00	2126-12-07 20:24:03.112446+00	\N	\N
01a2cdc6-4372-7410-bbd4-d85ecdbd437b	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:24:12.669201+00	2026-12-31 20:26:42.669201+00	\N	\N
01a2cdc6-7052-734e-94a3-efcf2f563e61	1	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 20:24:23.895502+00	2126-12-07 20:24:23.895502+00	\N	\N
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2cdc5-dbdc-750f-bd18-b9e89e35e2ad	1	1	order.placed.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-07T20:23:45.749671Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	\N	\N	2026-12-31 20:23:45.749671+00	2026-12-31 20:23:45.749671+00
01a2cdc5-dcc4-755b-afa9-26cebe296a23	2	0	order.placed.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-07T20:23:46.086882Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	\N	\N	2026-12-31 20:23:46.086882+00	2026-12-31 20:23:46.086882+00
01a2cdc5-dd4c-7595-9755-49fa03ff1a97	3	3	order.placed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-07T20:23:46.215943Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	\N	\N	2026-12-31 20:23:46.215943+00	2026-12-31 20:23:46.215943+00
01a2cdc5-de70-725c-af1a-7d737ee42379	4	0	order.placed.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-07T20:23:46.359481Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	\N	\N	2026-12-31 20:23:46.359481+00	2026-12-31 20:23:46.359481+00
01a2cdc5-deeb-7368-bf88-3b834f510bed	5	0	order.placed.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-07T20:23:46.630751Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2cdc5-deb9-7010-9ce0-f54d3085f100	\N	\N	2026-12-31 20:23:46.630751+00	2026-12-31 20:23:46.630751+00
01a2cdc5-dfbc-7653-bde5-600dfda46b33	6	0	order.cancelled.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2cdc5-df4f-7166-ae3b-ee1da171d479	\N	\N	2026-12-31 20:23:46.826193+00	2026-12-31 20:23:46.826193+00
01a2cdc5-e0c4-774e-9058-86234a3ca280	7	1	order.confirmed.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	01a2cdc5-de93-7656-909f-df1598bb8259	\N	2026-12-31 20:23:47.039882+00	2026-12-31 20:23:47.039882+00
01a2cdc5-e4dd-729b-bf7c-827e4a519f37	8	0	order.cancelled.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	01a2cdc5-df3c-72fe-9621-8b6686aeb5fa	\N	2026-12-31 20:23:47.991314+00	2026-12-31 20:23:47.991314+00
01a2cdc5-e56e-72ec-b6a5-6e306c2aa1ae	9	3	order.confirmed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	01a2cdc5-df3c-72fe-9621-8b67aea6279e	\N	2026-12-31 20:23:48.25823+00	2026-12-31 20:23:48.25823+00
01a2cdc5-e56e-72ec-b6a5-6e31fb6d1990	10	0	order.confirmed.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	01a2cdc5-e061-7717-be00-be5c72cfa740	\N	2026-12-31 20:23:48.25823+00	2026-12-31 20:23:48.25823+00
01a2cdc5-e696-7017-b384-f692fdc470f2	11	0	order.cancelled.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	3	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2cdc5-e668-72c5-8723-a70597da1b17	\N	\N	2026-12-31 20:23:48.59198+00	2026-12-31 20:23:48.59198+00
01a2cdc5-ee6d-71e1-b802-484176f42792	12	2	order.placed.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-07T20:23:50.617720Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2cdc5-ee39-720f-ad28-ca24be9caa0b	\N	\N	2026-12-31 20:23:50.61772+00	2026-12-31 20:23:50.61772+00
01a2cdc5-eebd-7175-8691-a1bf293e795a	13	3	order.placed.v1	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-07T20:23:50.691399Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2cdc5-ee9c-77e0-8a80-931200d66284	\N	\N	2026-12-31 20:23:50.691399+00	2026-12-31 20:23:50.691399+00
01a2cdc5-ef70-7423-b1bb-4d7e79d86724	14	2	order.placed.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-07T20:23:50.854428Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	\N	\N	2026-12-31 20:23:50.854428+00	2026-12-31 20:23:50.854428+00
01a2cdc5-f141-7296-bb3d-7f20e807e5c5	15	2	order.confirmed.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	01a2cdc5-f0a6-73ba-bc36-53ba7617c628	\N	2026-12-31 20:23:51.319326+00	2026-12-31 20:23:51.319326+00
01a2cdc5-f710-7139-a2da-ef3fef70b81a	16	2	order.confirmed.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2cdc5-f267-74db-9d5c-383c02e454dd	01a2cdc5-f572-7611-80ce-b0466a641ab3	\N	2026-12-31 20:23:52.813765+00	2026-12-31 20:23:52.813765+00
01a2cdc5-f7b5-773d-b5a1-d968b6faae94	17	2	order.cancelled.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2cdc5-f79b-72b1-8a41-351263ac61b3	\N	\N	2026-12-31 20:23:53.00097+00	2026-12-31 20:23:53.00097+00
01a2cdc5-f9cc-72a1-a91f-ee4a0d8d08fe	18	3	order.placed.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-07T20:23:53.527693Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-f999-74b9-93cd-2947093a12fc	\N	\N	2026-12-31 20:23:53.527693+00	2026-12-31 20:23:53.527693+00
01a2cdc5-fbc1-7410-8e1a-1b5698524680	19	3	order.confirmed.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2cdc5-f999-74b9-93cd-2947093a12fc	01a2cdc5-fb76-74b7-9cc2-ff979a4adfd4	\N	2026-12-31 20:23:54.040977+00	2026-12-31 20:23:54.040977+00
01a2cdc5-fd8d-70c7-a78c-68aab7c2ab41	20	1	order.placed.v1	01a2cdc5-fd6d-721f-aede-ca544be09e91	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-07T20:23:54.478603Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc5-fd6c-7202-b270-a6e06eda8a51	\N	\N	2026-12-31 20:23:54.478603+00	2026-12-31 20:23:54.478603+00
01a2cdc6-006c-7411-a41e-2d4443e05ca8	21	2	order.placed.v1	01a2cdc6-0052-7006-8d06-101bef669a52	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-07T20:23:55.222823Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc6-0048-7379-9d83-fb3ffe3d2056	\N	\N	2026-12-31 20:23:55.222823+00	2026-12-31 20:23:55.222823+00
01a2cdc6-0158-7023-85fd-964db24ca982	22	0	order.placed.v1	01a2cdc6-00ce-77e5-8428-ab8176a849b0	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-07T20:23:55.363345Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc6-00c7-70e7-be01-05e79f6f5fd2	\N	\N	2026-12-31 20:23:55.363345+00	2026-12-31 20:23:55.363345+00
01a2cdc6-1f51-7301-96e8-467c1dd7987a	25	3	order.placed.v1	01a2cdc6-1f24-7516-a568-bbbe4d2c2877	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-07T20:24:03.112446Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc6-1f1d-77d3-a520-76d8298ce933	\N	\N	2026-12-31 20:24:03.112446+00	2026-12-31 20:24:03.112446+00
01a2cdc6-02cc-77ce-b42f-5ade7a07a403	23	0	order.cancelled.v1	01a2cdc6-00ce-77e5-8428-ab8176a849b0	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2cdc6-02af-7148-9439-bdd962ee6817	\N	\N	2026-12-31 20:23:55.825975+00	2026-12-31 20:23:55.825975+00
01a2cdc6-034d-77bc-920c-e8a9cf910d82	24	3	order.cancelled.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2cdc6-0330-71c4-a745-7b7e96d81bd1	\N	\N	2026-12-31 20:23:55.955347+00	2026-12-31 20:23:55.955347+00
01a2cdc6-454d-708f-ac4a-3b0725a475bf	26	3	order.placed.v1	01a2cdc6-4372-7410-bbd4-d85ecdbd437b	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2026-12-31T20:26:42.669201Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc6-42f2-73dc-ac04-69bf77a7f0fc	\N	\N	2026-12-31 20:24:12.669201+00	2026-12-31 20:24:12.669201+00
01a2cdc6-705a-733d-b41c-2f7ffbf70f45	27	1	order.placed.v1	01a2cdc6-7052-734e-94a3-efcf2f563e61	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-07T20:24:23.895502Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cdc6-7051-74bc-a595-125deebaec94	\N	\N	2026-12-31 20:24:23.895502+00	\N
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


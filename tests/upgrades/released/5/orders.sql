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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-31 16:22:33.784282+00
2	0002_action	0001	2026-12-31 16:22:33.784282+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 16:22:33.784282+00
0002_retry_state	\N	2026-12-31 16:22:33.784282+00
0003_effect_scheduling	\N	2026-12-31 16:22:33.784282+00
0004_relay_recovery	\N	2026-12-31 16:22:33.784282+00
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
1	2026-12-31 16:23:04.879715+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	83c12e5f-36a4-42dd-ad1a-27ccddb9e942	\\x	\N	{}	\N	1	infinity
paid	POST /orders	5da2408c-d1cf-431c-87b4-09884627ab78	01a2cce9-5a2e-714d-86c5-41d9a64b2883	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2cce9-5a2e-714d-86c5-41d9a64b2883", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356132652d373134642d383663352d343164396136346232383833222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35342e3737353731385a227d	1	2026-12-31 16:22:54.775718+00
declined	POST /orders	02e5704d-fcb4-4c53-b88e-4ee0238f7689	01a2cce9-5a72-7020-9961-52fc35449475	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2cce9-5a72-7020-9961-52fc35449475", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356137322d373032302d393936312d353266633335343439343735222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35342e3833353832385a227d	1	2026-12-31 16:22:54.835828+00
unreachable	POST /orders	ee78cf60-b3c0-43fb-b901-2376b1e4db42	01a2cce9-5a85-7269-8137-a4d8791a1330	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2cce9-5a85-7269-8137-a4d8791a1330", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356138352d373236392d383133372d613464383739316131333330222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35342e3835353331305a227d	1	2026-12-31 16:22:54.85531+00
refunded	POST /orders	8be02949-920d-42ab-b4af-117b8c70939f	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356161342d373536352d396136632d633334393065326338623465222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35342e3838353338355a227d	1	2026-12-31 16:22:54.885385+00
voided	POST /orders	7145a2cc-2321-466a-9abc-603ce010afcb	01a2cce9-5abe-75ab-adab-0bc6db9e016a	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2cce9-5abe-75ab-adab-0bc6db9e016a", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356162652d373561622d616461622d306263366462396530313661222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35342e3934333930355a227d	1	2026-12-31 16:22:54.943905+00
authenticated	POST /orders	62eb2e2d-8491-4652-a39b-dd860bb38ca1	01a2cce9-5fde-750e-819d-720ab880ad82	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2cce9-5fde-750e-819d-720ab880ad82", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356664652d373530652d383139642d373230616238383061643832222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35362e3232333138325a227d	1	2026-12-31 16:22:56.223182+00
authenticating	POST /orders	d2bbca16-1dec-4cf3-904c-30e80ab00c64	01a2cce9-5fef-74f5-a1f3-eff314b91076	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2cce9-5fef-74f5-a1f3-eff314b91076", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d356665662d373466352d613166332d656666333134623931303736222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35362e3234303537355a227d	1	2026-12-31 16:22:56.240575+00
awaiting-refund	POST /orders	5e77e58e-946a-4f58-b132-2da0335444c8	01a2cce9-6008-71e0-a450-d59533b976aa	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2cce9-6008-71e0-a450-d59533b976aa", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d363030382d373165302d613435302d643539353333623937366161222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35362e3236383335305a227d	1	2026-12-31 16:22:56.26835+00
refunding	POST /orders	ce5d6727-1d38-432a-9d84-f5e4bb079ddb	01a2cce9-630c-7265-a0eb-6f2802097ff6	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2cce9-630c-7265-a0eb-6f2802097ff6", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d363330632d373236352d613065622d366632383032303937666636222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35372e3033373535375a227d	1	2026-12-31 16:22:57.037557+00
parked	POST /orders	de919998-771f-4e7c-b0c2-4da3359ff548	01a2cce9-644c-73eb-aafa-2b7db0706ec4	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2cce9-644c-73eb-aafa-2b7db0706ec4", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d363434632d373365622d616166612d326237646230373036656334222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35372e3335393631335a227d	1	2026-12-31 16:22:57.359613+00
charging	POST /orders	14dfe43e-5ec6-437b-9453-1f0639933d52	01a2cce9-65fe-7366-a76e-ccf3461cb8f8	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2cce9-65fe-7366-a76e-ccf3461cb8f8", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d363566652d373336362d613736652d636366333436316362386638222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35372e3739313136355a227d	1	2026-12-31 16:22:57.791165+00
voiding	POST /orders	ee18b8bf-f81a-4f13-afbf-f6cfc668c943	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2cce9-6611-72e1-b2fb-6e7ec881eb9a", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d363631312d373265312d623266622d366537656338383165623961222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35372e3831313439385a227d	1	2026-12-31 16:22:57.811498+00
unheard	POST /orders	9b8e2ec5-a77f-4cc8-836b-c8a1f4364ed6	01a2cce9-7906-734c-bc4d-9de915b58868	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2cce9-7906-734c-bc4d-9de915b58868", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d373930362d373334632d626334642d396465393135623538383638222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32333a30322e3636333835345a227d	1	2026-12-31 16:23:02.663854+00
overdue	POST /orders	c9165df0-67a6-47d1-af33-e87504f47c6d	01a2cce9-82f1-77f4-ba03-0420da930e7e	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2cce9-82f1-77f4-ba03-0420da930e7e", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d383266312d373766342d626130332d303432306461393330653765222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d33315431363a32353a33352e3232353032345a227d	1	2026-12-31 16:23:05.225024+00
unpublished	POST /orders	d4f5e22f-ec1b-489c-8f35-6a2527caeed8	01a2cce9-abda-7199-8f22-97271a1b052c	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2cce9-abda-7199-8f22-97271a1b052c", "content-type": "application/json"}	\\x7b226964223a2230316132636365392d616264612d373139392d386632322d393732373161316230353263222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d30375431363a32333a31352e3637363136365a227d	1	2026-12-31 16:23:15.676166+00
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cce9-5adb-76d8-99de-92b21d615053	1	payment	payment.captured.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	1	2026-12-31 16:22:55.025373+00
01a2cce9-5b00-7138-a1b0-6ddaffe85d30	2	payment	payment.declined.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	1	2026-12-31 16:22:55.112435+00
01a2cce9-5b00-7138-a1b0-6ddb35f6c5f2	3	payment	payment.captured.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	1	2026-12-31 16:22:55.112435+00
01a2cce9-5b1c-7767-854d-20ad0414e55f	4	payment	payment.captured.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	1	2026-12-31 16:22:55.112435+00
01a2cce9-5b8e-7652-aa21-ef6b980f12bc	5	payment	payment.voided.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	1	2026-12-31 16:22:55.152699+00
01a2cce9-5bfe-7429-9eb8-1acdb86084d9	6	notification	notification.sent.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	1	2026-12-31 16:22:55.264016+00
01a2cce9-5c3d-7721-9a36-8b9b373bb4c6	7	payment	payment.refunded.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	1	2026-12-31 16:22:55.345365+00
01a2cce9-5ce1-7284-b3f1-73172df406dc	8	notification	notification.sent.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	1	2026-12-31 16:22:55.507335+00
01a2cce9-5ce1-7284-b3f1-7318f969a7ad	9	notification	notification.sent.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	1	2026-12-31 16:22:55.520424+00
01a2cce9-5ce1-7284-b3f1-73199a65bd31	10	notification	notification.failed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	1	2026-12-31 16:22:55.525659+00
01a2cce9-5ce1-7284-b3f1-731a7f9e6e01	11	notification	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	1	2026-12-31 16:22:55.529613+00
01a2cce9-5dc8-711d-bb4d-322f2eb564ae	12	notification	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	1	2026-12-31 16:22:55.709687+00
01a2cce9-5e9a-7726-8959-ed1525e28bfe	13	notification	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	1	2026-12-31 16:22:55.931387+00
01a2cce9-6049-7663-a544-eeb7c23052ef	14	payment	payment.action_required.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	1	2026-12-31 16:22:56.407049+00
01a2cce9-6084-754b-ad74-6fdca8277397	15	payment	payment.action_required.v1	01a2cce9-5fef-74f5-a1f3-eff314b91076	1	1	2026-12-31 16:22:56.427386+00
01a2cce9-6085-746b-91e2-8d4ae4290e37	16	payment	payment.captured.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	1	2026-12-31 16:22:56.427386+00
01a2cce9-618b-74df-b7c2-00ee1a3a3c73	17	notification	notification.sent.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	1	2026-12-31 16:22:56.700135+00
01a2cce9-61cf-73ef-bc38-abfa1287214c	18	payment	payment.captured.v1	01a2cce9-5fde-750e-819d-720ab880ad82	2	1	2026-12-31 16:22:56.740994+00
01a2cce9-626a-7031-bd64-fd72b0061e06	19	notification	notification.sent.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	1	2026-12-31 16:22:56.889257+00
01a2cce9-6335-74fc-aa70-1aa8653cd62a	20	payment	payment.captured.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	1	2026-12-31 16:22:57.101207+00
01a2cce9-6346-7247-9ba5-36ddde6e5dde	21	notification	notification.sent.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	1	2026-12-31 16:22:57.115021+00
01a2cce9-641b-7593-8cdb-7beb56cfc6eb	22	notification	notification.sent.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	1	2026-12-31 16:22:57.363117+00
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
vm:8300	t	2026-12-31 16:23:05.611795+00	2026-12-31 16:23:16.594322+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at) FROM stdin;
01a2cce9-5abe-75ab-adab-0bc6db9e016a	2	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:54.943905+00	2126-12-07 16:22:54.943905+00	\N	\N
01a2cce9-5a2e-714d-86c5-41d9a64b2883	3	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:54.775718+00	2126-12-07 16:22:54.775718+00	\N	\N
01a2cce9-5a85-7269-8137-a4d8791a1330	0	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:54.85531+00	2126-12-07 16:22:54.85531+00	\N	\N
01a2cce9-5a72-7020-9961-52fc35449475	1	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:54.835828+00	2126-12-07 16:22:54.835828+00	\N	\N
01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	3	refunded	refunded@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:54.885385+00	2126-12-07 16:22:54.885385+00	\N	\N
01a2cce9-5fef-74f5-a1f3-eff314b91076	2	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:56.240575+00	2126-12-07 16:22:56.240575+00	{"url": "http://localhost:8291/bank/ch_a3442024234077a77b0f89b0", "client_secret": null}	2026-12-31 16:22:56.427386+00
01a2cce9-5fde-750e-819d-720ab880ad82	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:56.223182+00	2126-12-07 16:22:56.223182+00	\N	2026-12-31 16:22:56.407049+00
01a2cce9-6008-71e0-a450-d59533b976aa	2	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:56.26835+00	2126-12-07 16:22:56.26835+00	\N	\N
01a2cce9-644c-73eb-aafa-2b7db0706ec4	0	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:57.359613+00	2126-12-07 16:22:57.359613+00	\N	\N
01a2cce9-65fe-7366-a76e-ccf3461cb8f8	0	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:57.791165+00	2126-12-07 16:22:57.791165+00	\N	\N
01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	2	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:57.811498+00	2126-12-07 16:22:57.811498+00	\N	\N
01a2cce9-630c-7265-a0eb-6f2802097ff6	2	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:22:57.037557+00	2126-12-07 16:22:57.037557+00	\N	\N
01a2cce9-7906-734c-bc4d-9de915b58868	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:23:02.663854+00	2126-12-07 16:23:02.663854+00	\N	\N
01a2cce9-82f1-77f4-ba03-0420da930e7e	2	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:23:05.225024+00	2026-12-31 16:25:35.225024+00	\N	\N
01a2cce9-abda-7199-8f22-97271a1b052c	0	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-31 16:23:15.676166+00	2126-12-07 16:23:15.676166+00	\N	\N
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2cce9-5a55-722c-bbe6-a5a34a8495c9	1	3	order.placed.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-07T16:22:54.775718Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-5a2d-74c5-acf1-ae82041792c8	\N	\N	2026-12-31 16:22:54.775718+00	2026-12-31 16:22:54.775718+00
01a2cce9-5a75-708e-8a48-d9147f2f1216	2	1	order.placed.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-07T16:22:54.835828Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2cce9-5a72-7020-9961-52fb8c820a51	\N	\N	2026-12-31 16:22:54.835828+00	2026-12-31 16:22:54.835828+00
01a2cce9-5a8d-74a6-a5f9-6ce42b377af7	3	0	order.placed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-07T16:22:54.855310Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-5a84-74d1-8271-52ca2c654465	\N	\N	2026-12-31 16:22:54.85531+00	2026-12-31 16:22:54.85531+00
01a2cce9-5aad-7041-bd27-60ed0af7ae1c	4	2	order.placed.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-07T16:22:54.885385Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	\N	\N	2026-12-31 16:22:54.885385+00	2026-12-31 16:22:54.885385+00
01a2cce9-5aee-7472-99a9-e67372ff99c1	5	2	order.placed.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-07T16:22:54.943905Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2cce9-5abd-711c-855b-c2ec0a1a0b16	\N	\N	2026-12-31 16:22:54.943905+00	2026-12-31 16:22:54.943905+00
01a2cce9-5b19-7692-bc72-a3a2ba525b57	6	2	order.cancelled.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2cce9-5b06-74fc-8797-54fd3e198203	\N	\N	2026-12-31 16:22:54.996575+00	2026-12-31 16:22:54.996575+00
01a2cce9-5b6d-7276-9d27-4d2b2a0b98ff	7	3	order.confirmed.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2cce9-5a2d-74c5-acf1-ae82041792c8	01a2cce9-5adb-76d8-99de-92b21d615053	\N	2026-12-31 16:22:55.025373+00	2026-12-31 16:22:55.025373+00
01a2cce9-5b90-7161-aaa2-f55951fb748a	8	1	order.cancelled.v1	01a2cce9-5a72-7020-9961-52fc35449475	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2cce9-5a72-7020-9961-52fb8c820a51	01a2cce9-5b00-7138-a1b0-6ddaffe85d30	\N	2026-12-31 16:22:55.112435+00	2026-12-31 16:22:55.112435+00
01a2cce9-5b90-7161-aaa2-f55a62c90800	9	0	order.confirmed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2cce9-5a84-74d1-8271-52ca2c654465	01a2cce9-5b00-7138-a1b0-6ddb35f6c5f2	\N	2026-12-31 16:22:55.112435+00	2026-12-31 16:22:55.112435+00
01a2cce9-5b91-7686-bdbc-55b075bf7fb2	10	2	order.confirmed.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	01a2cce9-5b1c-7767-854d-20ad0414e55f	\N	2026-12-31 16:22:55.112435+00	2026-12-31 16:22:55.112435+00
01a2cce9-5bf7-7794-9675-7b42628f0eca	11	2	order.cancelled.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	3	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2cce9-5bf2-75e6-b445-a4b83e220e81	\N	\N	2026-12-31 16:22:55.220661+00	2026-12-31 16:22:55.220661+00
01a2cce9-5fe2-7710-b38c-22dd9b8865c8	12	2	order.placed.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-07T16:22:56.223182Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2cce9-5fda-7317-9454-fc99896453c1	\N	\N	2026-12-31 16:22:56.223182+00	2026-12-31 16:22:56.223182+00
01a2cce9-5ff7-75ca-8390-fc83de7d0237	13	2	order.placed.v1	01a2cce9-5fef-74f5-a1f3-eff314b91076	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-07T16:22:56.240575Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2cce9-5fee-7715-86d2-cd81e60540a6	\N	\N	2026-12-31 16:22:56.240575+00	2026-12-31 16:22:56.240575+00
01a2cce9-6019-7109-8a92-494d525a5f79	14	2	order.placed.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-07T16:22:56.268350Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-6007-7276-82fb-f626d63c296f	\N	\N	2026-12-31 16:22:56.26835+00	2026-12-31 16:22:56.26835+00
01a2cce9-60af-7674-a584-16736904b130	15	2	order.confirmed.v1	01a2cce9-6008-71e0-a450-d59533b976aa	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2cce9-6007-7276-82fb-f626d63c296f	01a2cce9-6085-746b-91e2-8d4ae4290e37	\N	2026-12-31 16:22:56.427386+00	2026-12-31 16:22:56.427386+00
01a2cce9-61e8-72ca-add0-12187cb8c265	16	2	order.confirmed.v1	01a2cce9-5fde-750e-819d-720ab880ad82	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2cce9-611d-73fa-b4f1-cb270359bfc9	01a2cce9-61cf-73ef-bc38-abfa1287214c	\N	2026-12-31 16:22:56.740994+00	2026-12-31 16:22:56.740994+00
01a2cce9-6266-71ff-926e-9f2af3750255	17	2	order.cancelled.v1	01a2cce9-6008-71e0-a450-d59533b976aa	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2cce9-6262-7296-8a41-bd13a038765d	\N	\N	2026-12-31 16:22:56.868537+00	2026-12-31 16:22:56.868537+00
01a2cce9-630f-7333-a691-7265c44c3dff	18	2	order.placed.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-07T16:22:57.037557Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-630b-777b-b0e1-f81dec81af7c	\N	\N	2026-12-31 16:22:57.037557+00	2026-12-31 16:22:57.037557+00
01a2cce9-6351-740c-8597-87394f40a9a9	19	2	order.confirmed.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2cce9-630b-777b-b0e1-f81dec81af7c	01a2cce9-6335-74fc-aa70-1aa8653cd62a	\N	2026-12-31 16:22:57.101207+00	2026-12-31 16:22:57.101207+00
01a2cce9-645c-7553-9dce-8be9ca080cfb	20	0	order.placed.v1	01a2cce9-644c-73eb-aafa-2b7db0706ec4	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-07T16:22:57.359613Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-6448-71b0-a4b2-047565fa0ae7	\N	\N	2026-12-31 16:22:57.359613+00	2026-12-31 16:22:57.359613+00
01a2cce9-6605-71bd-a06f-9a57d5e48ff4	21	0	order.placed.v1	01a2cce9-65fe-7366-a76e-ccf3461cb8f8	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-07T16:22:57.791165Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-65fd-705e-b34d-1467a05981db	\N	\N	2026-12-31 16:22:57.791165+00	2026-12-31 16:22:57.791165+00
01a2cce9-6617-768d-89a1-3d146f37d8cf	22	2	order.placed.v1	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-07T16:22:57.811498Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-6610-745f-b078-597750ffb288	\N	\N	2026-12-31 16:22:57.811498+00	2026-12-31 16:22:57.811498+00
01a2cce9-6648-7008-b121-e5276494a966	23	2	order.cancelled.v1	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2cce9-6645-77ff-a44f-cf3d508a0a83	\N	\N	2026-12-31 16:22:57.863168+00	2026-12-31 16:22:57.863168+00
01a2cce9-665c-77db-b335-86767d0a2b56	24	2	order.cancelled.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2cce9-6652-71a1-80a0-136dd6045cf2	\N	\N	2026-12-31 16:22:57.879321+00	2026-12-31 16:22:57.879321+00
01a2cce9-790a-7080-84be-58201db2d6c8	25	0	order.placed.v1	01a2cce9-7906-734c-bc4d-9de915b58868	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-07T16:23:02.663854Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-7905-70fc-a0e0-8f9791622336	\N	\N	2026-12-31 16:23:02.663854+00	2026-12-31 16:23:02.663854+00
01a2cce9-8337-75e3-bcd7-6949860e590a	26	2	order.placed.v1	01a2cce9-82f1-77f4-ba03-0420da930e7e	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2026-12-31T16:25:35.225024Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-82e0-70a2-ade0-55f82311d791	\N	\N	2026-12-31 16:23:05.225024+00	2026-12-31 16:23:05.225024+00
01a2cce9-abde-7731-8b2d-dcd904a5dc31	27	0	order.placed.v1	01a2cce9-abda-7199-8f22-97271a1b052c	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-07T16:23:15.676166Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2cce9-abd9-71d4-bcc3-df9dcf57bda9	\N	\N	2026-12-31 16:23:15.676166+00	\N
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
1	t	vm:8300	1
3	t	vm:8300	1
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


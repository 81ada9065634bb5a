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
-- Name: drop_days(text, date); Type: FUNCTION; Schema: public; Owner: order_owner
--

CREATE FUNCTION public.drop_days(parent text, before date) RETURNS integer
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $_$
DECLARE
    name text;
    busy boolean;
    dropped integer := 0;
BEGIN
    FOR name IN
        SELECT child.relname FROM pg_inherits JOIN pg_class child ON child.oid = inhrelid
        WHERE inhparent = parent::regclass AND child.relname ~ '_[0-9]{8}$'
          AND to_date(right(child.relname, 8), 'YYYYMMDD') < before
    LOOP
        busy := false;
        IF parent = 'outbox' THEN
            EXECUTE format('SELECT EXISTS (SELECT FROM %I WHERE published_at IS NULL)', name) INTO busy;
        END IF;
        IF NOT busy THEN
            EXECUTE format('DROP TABLE %I', name);
            dropped := dropped + 1;
        END IF;
    END LOOP;
    -- What fell into the default partition because its day was missing.
    EXECUTE format('DELETE FROM %I WHERE id < %L', parent || '_default', day_floor(before))
        || CASE parent WHEN 'outbox' THEN ' AND published_at IS NOT NULL' ELSE '' END;
    RETURN dropped;
END $_$;


ALTER FUNCTION public.drop_days(parent text, before date) OWNER TO order_owner;

--
-- Name: make_days(date, integer); Type: FUNCTION; Schema: public; Owner: order_owner
--

CREATE FUNCTION public.make_days(first date, days integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
DECLARE
    parent text;
    day date;
    name text;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('days'));  -- another instance may do the same this moment
    FOREACH parent IN ARRAY ARRAY['outbox', 'inbox'] LOOP
        FOR day IN SELECT first + n FROM generate_series(0, days - 1) AS n LOOP
            name := parent || to_char(day, '_YYYYMMDD');
            CONTINUE WHEN to_regclass(name) IS NOT NULL;
            BEGIN
                EXECUTE format('CREATE TABLE %I PARTITION OF %I FOR VALUES FROM (%L) TO (%L)',
                    name, parent, day_floor(day), day_floor(day + 1));
            EXCEPTION WHEN check_violation THEN
                -- Rows of that day are in the default partition already (nothing ran when it should have been made).
                RAISE NOTICE 'day % of % stays in the default partition', day, parent;
            END;
        END LOOP;
    END LOOP;
END $$;


ALTER FUNCTION public.make_days(first date, days integer) OWNER TO order_owner;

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
-- Name: effects; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.effects (
    id uuid NOT NULL,
    kind text NOT NULL,
    subject uuid NOT NULL,
    aggregate_id uuid NOT NULL,
    payload jsonb NOT NULL,
    partition smallint NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    attempt integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    leased_until timestamp with time zone,
    give_up_at timestamp with time zone,
    done_at timestamp with time zone,
    outcome text,
    traceparent text
);


ALTER TABLE public.effects OWNER TO order_owner;

--
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO order_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.idempotency (
    customer text NOT NULL,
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
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    traceparent text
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
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    traceparent text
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
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    traceparent text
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
0003
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, attempt, created_at, due_at, leased_until, give_up_at, done_at, outcome, traceparent) FROM stdin;
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.heartbeat (id, at) FROM stdin;
1	2026-12-22 22:07:56.028623+00
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (customer, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
paid	POST /orders	5aedd05b-af62-4752-acd4-2a8f28c19199	01a29fcb-32e8-7336-964b-4c886bbf2a75	\\xd413349ce99eccc54649e06428f23d63603c7154e5c2ed414e08846f782e60a3	202	{"location": "/orders/01a29fcb-32e8-7336-964b-4c886bbf2a75", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d333265382d373333362d393634622d346338383662626632613735222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a30332e3931343536325a227d	1	2026-12-22 22:07:03.914562+00
declined	POST /orders	79cd1634-5700-44a5-8f36-eb7d405ca391	01a29fcb-3543-76ef-8694-b80f829445d2	\\x822d633606f6aaa083b9f305ef380023d58bf0f9db50092f2e0b1f9957855a01	202	{"location": "/orders/01a29fcb-3543-76ef-8694-b80f829445d2", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d333534332d373665662d383639342d623830663832393434356432222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a30342e3534303934345a227d	1	2026-12-22 22:07:04.540944+00
unreachable	POST /orders	d911c0d6-994d-4bf2-ba85-63fb017f96fe	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	\\xc31f929a77616070cee99c5eb474995c0df59a3dfa39f00c2dcb2566c6d13c5b	202	{"location": "/orders/01a29fcb-3636-76a6-9cd0-82d039a1ddb0", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d333633362d373661362d396364302d383264303339613164646230222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a30342e3735393531385a227d	1	2026-12-22 22:07:04.759518+00
refunded	POST /orders	82b3e3c1-bb41-4423-80da-49891c922440	01a29fcb-37c0-7457-9a85-661c9beb56ea	\\xded6597fdc48d5311a30cfd1dfce57c6f1d281c7d9c7510f09a16f4408aa162f	202	{"location": "/orders/01a29fcb-37c0-7457-9a85-661c9beb56ea", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d333763302d373435372d396138352d363631633962656235366561222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a30352e3138333337395a227d	1	2026-12-22 22:07:05.183379+00
voided	POST /orders	43e07a5d-66ae-4ac1-9f9e-8cc1329b91be	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	\\x4750ab2d310d8cd17957b84721dad34f13f166fea8f4afcec81eb35cce28a1bb	202	{"location": "/orders/01a29fcb-39cd-70ba-9f9e-56d6b558efa5", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d333963642d373062612d396639652d353664366235353865666135222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a30352e3637373733315a227d	1	2026-12-22 22:07:05.677731+00
refunding	POST /orders	2ecd9af7-fe76-4b36-adf8-f8f8b5202fcf	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	\\xa5f75c33907cc68ae97ab6307f8f16607ee61757a96f0abb21bec48e9817e2b5	202	{"location": "/orders/01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d356666652d373035662d616132382d666362383164666162353164222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a31352e3530323639395a227d	1	2026-12-22 22:07:15.502699+00
parked	POST /orders	4ce2ffb1-6b18-4dd6-800d-8e7423afb0f5	01a29fcb-66c3-722f-b829-5c9adb53092a	\\x430aea8bdf7efc6d3726644c4ca747616672e08a8840f26b11a290d3a9f64cf9	202	{"location": "/orders/01a29fcb-66c3-722f-b829-5c9adb53092a", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d363663332d373232662d623832392d356339616462353330393261222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a31372e3139303036365a227d	1	2026-12-22 22:07:17.190066+00
charging	POST /orders	46396bab-5e4a-460b-beb3-d25dadc076a0	01a29fcb-743d-7633-a3c1-c8e448a69a52	\\x244c5ea6ea15448fe27b163e9a825e0deab034358171dd3096d582bf9d897b82	202	{"location": "/orders/01a29fcb-743d-7633-a3c1-c8e448a69a52", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d373433642d373633332d613363312d633865343438613639613532222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a32302e3633373636305a227d	1	2026-12-22 22:07:20.63766+00
voiding	POST /orders	d08d5601-dc2c-4e29-8b17-4ae7544b3f3a	01a29fcb-749f-75f6-84b6-640c1ab35a88	\\x5b278f54ae6c194a3e2c1a725c2cdb83ff425eb92f9c8d174c97eaf3076e0218	202	{"location": "/orders/01a29fcb-749f-75f6-84b6-640c1ab35a88", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d373439662d373566362d383462362d363430633161623335613838222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a32302e3733363431335a227d	1	2026-12-22 22:07:20.736413+00
unheard	POST /orders	aa1af5a5-58c6-4781-a452-1e4f01c46bd8	01a29fcb-96da-71ff-b91a-e6723569bb6a	\\x63b5bd627ba3a83086587e6d5964878778c405e682da8fbe8dcd854729b10a29	202	{"location": "/orders/01a29fcb-96da-71ff-b91a-e6723569bb6a", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d393664612d373166662d623931612d653637323335363962623661222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a32392e3531363732315a227d	1	2026-12-22 22:07:29.516721+00
overdue	POST /orders	6e06ddf3-b94e-44b8-a916-3eeb72b3f944	01a29fcb-c00f-7605-9117-281188d7870e	\\xdb7452b87ef60d6cf9e69d5ec78943bb364615283e98dbc5990cb2cc90c60e62	202	{"location": "/orders/01a29fcb-c00f-7605-9117-281188d7870e", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d633030662d373630352d393131372d323831313838643738373065222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032362d31322d32325432323a31303a31302e3430333233365a227d	1	2026-12-22 22:07:40.403236+00
unpublished	POST /orders	73e88ab2-6a7c-47e4-990b-7980efffa3fc	01a29fcb-fe15-7348-a36a-25fdc0f50091	\\x0f2541e82209af19fdca989ff0f1dd2fde2c5ecb60a488eb8f77dbda2ef9f4b1	202	{"location": "/orders/01a29fcb-fe15-7348-a36a-25fdc0f50091", "content-type": "application/json"}	\\x7b226964223a2230316132396663622d666531352d373334382d613336612d323566646330663530303931222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31312d32385432323a30373a35352e3935313039395a227d	1	2026-12-22 22:07:55.951099+00
\.


--
-- Data for Name: inbox_20261222; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20261222 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a29fcb-3a9b-7795-b09f-c17df9d89038	1	payment	payment.captured.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	1	2026-12-22 22:07:06.999756+00
01a29fcb-3f08-7411-bf18-7940118660e9	2	payment	payment.declined.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	1	2026-12-22 22:07:08.111005+00
01a29fcb-4599-73b2-ac74-c3061bd84050	3	payment	payment.captured.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	1	2026-12-22 22:07:09.66171+00
01a29fcb-4599-73b2-ac74-c307e4882c89	4	payment	payment.captured.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	1	2026-12-22 22:07:09.66171+00
01a29fcb-46f4-7779-ab02-2441b82f4aa7	5	notification	notification.sent.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	1	2026-12-22 22:07:11.25931+00
01a29fcb-4c97-75f1-90fb-7a1c5d45c404	6	payment	payment.voided.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	1	2026-12-22 22:07:12.260127+00
01a29fcb-4d7e-73c8-a654-b7a7d594a5ea	7	notification	notification.sent.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	1	2026-12-22 22:07:12.260127+00
01a29fcb-532a-733f-9fd0-bdd8d7b2e18e	8	notification	notification.sent.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	1	2026-12-22 22:07:12.899733+00
01a29fcb-568c-75a0-be32-817e62f10430	9	payment	payment.refunded.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	2	1	2026-12-22 22:07:13.527994+00
01a29fcb-56b5-7021-b428-ca55f048412e	10	notification	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	1	2026-12-22 22:07:13.527994+00
01a29fcb-56b5-7021-b428-ca541e284ecf	11	notification	notification.failed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	1	2026-12-22 22:07:14.313239+00
01a29fcb-5a03-7385-b55c-5cefe8f242af	12	notification	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	1	2026-12-22 22:07:14.313239+00
01a29fcb-5ccd-7753-834e-d40711d8658c	13	notification	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	1	2026-12-22 22:07:15.285356+00
01a29fcb-6389-716a-b08b-4a17568bedb9	14	payment	payment.captured.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	1	2026-12-22 22:07:16.467992+00
01a29fcb-66f7-770b-9d16-e6c11e2a64e9	15	notification	notification.sent.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	1	2026-12-22 22:07:17.721247+00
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
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at) FROM stdin;
01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:05.677731+00	2126-11-28 22:07:05.677731+00
01a29fcb-32e8-7336-964b-4c886bbf2a75	1	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:03.914562+00	2126-11-28 22:07:03.914562+00
01a29fcb-3543-76ef-8694-b80f829445d2	2	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:04.540944+00	2126-11-28 22:07:04.540944+00
01a29fcb-3636-76a6-9cd0-82d039a1ddb0	0	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:04.759518+00	2126-11-28 22:07:04.759518+00
01a29fcb-37c0-7457-9a85-661c9beb56ea	2	3	refunded	refunded@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:05.183379+00	2126-11-28 22:07:05.183379+00
01a29fcb-66c3-722f-b829-5c9adb53092a	2	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:17.190066+00	2126-11-28 22:07:17.190066+00
01a29fcb-743d-7633-a3c1-c8e448a69a52	2	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:20.63766+00	2126-11-28 22:07:20.63766+00
01a29fcb-749f-75f6-84b6-640c1ab35a88	0	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:20.736413+00	2126-11-28 22:07:20.736413+00
01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:15.502699+00	2126-11-28 22:07:15.502699+00
01a29fcb-96da-71ff-b91a-e6723569bb6a	2	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:29.516721+00	2126-11-28 22:07:29.516721+00
01a29fcb-c00f-7605-9117-281188d7870e	2	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:40.403236+00	2026-12-22 22:10:10.403236+00
01a29fcb-fe15-7348-a36a-25fdc0f50091	1	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2026-12-22 22:07:55.951099+00	2126-11-28 22:07:55.951099+00
\.


--
-- Data for Name: outbox_20261222; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20261222 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
01a29fcb-33aa-7511-9c21-6683f0e84769	1	1	order.placed.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "order_id": "01a29fcb-32e8-7336-964b-4c886bbf2a75", "expires_at": "2126-11-28T22:07:03.914562Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-32b4-7606-9f33-100f0ea532bf	\N	2026-12-22 22:07:03.914562+00	2026-12-22 22:07:04.870615+00	\N
01a29fcb-3585-703d-ae30-09e8997317c0	2	2	order.placed.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "order_id": "01a29fcb-3543-76ef-8694-b80f829445d2", "expires_at": "2126-11-28T22:07:04.540944Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a29fcb-352f-77a0-9196-67e26af2c29a	\N	2026-12-22 22:07:04.540944+00	2026-12-22 22:07:04.870615+00	\N
01a29fcb-3688-70b2-94b4-fd7d6efe8fec	3	0	order.placed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "order_id": "01a29fcb-3636-76a6-9cd0-82d039a1ddb0", "expires_at": "2126-11-28T22:07:04.759518Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-360d-7775-8e7e-7e5acba19dd0	\N	2026-12-22 22:07:04.759518+00	2026-12-22 22:07:06.151064+00	\N
01a29fcb-3849-7686-949f-1398742c4a82	4	2	order.placed.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "expires_at": "2126-11-28T22:07:05.183379Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-3752-7595-964c-28f5b5d37df2	\N	2026-12-22 22:07:05.183379+00	2026-12-22 22:07:06.151064+00	\N
01a29fcb-3a0a-7448-91b2-052375185f32	5	1	order.placed.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "order_id": "01a29fcb-39cd-70ba-9f9e-56d6b558efa5", "expires_at": "2126-11-28T22:07:05.677731Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a29fcb-39b4-7745-b518-4b23f34523e6	\N	2026-12-22 22:07:05.677731+00	2026-12-22 22:07:06.151064+00	\N
01a29fcb-3c12-776a-bc9d-05de3ec869da	6	1	order.cancelled.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "order_id": "01a29fcb-39cd-70ba-9f9e-56d6b558efa5", "total_cents": 4500}	01a29fcb-3b27-7174-9496-550e6a44c6b4	\N	2026-12-22 22:07:06.146202+00	2026-12-22 22:07:07.056797+00	\N
01a29fcb-3fc0-712b-93e5-3f4fd42944f4	7	1	order.confirmed.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "order_id": "01a29fcb-32e8-7336-964b-4c886bbf2a75", "total_cents": 4500}	01a29fcb-32b4-7606-9f33-100f0ea532bf	01a29fcb-3a9b-7795-b09f-c17df9d89038	2026-12-22 22:07:06.999756+00	2026-12-22 22:07:08.017461+00	\N
01a29fcb-4598-7231-881e-21cd2018ee78	8	2	order.cancelled.v1	01a29fcb-3543-76ef-8694-b80f829445d2	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "order_id": "01a29fcb-3543-76ef-8694-b80f829445d2", "total_cents": 4500}	01a29fcb-352f-77a0-9196-67e26af2c29a	01a29fcb-3f08-7411-bf18-7940118660e9	2026-12-22 22:07:08.111005+00	2026-12-22 22:07:09.300744+00	\N
01a29fcb-4aba-70ca-bb3e-f2016f871bcf	9	0	order.confirmed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "order_id": "01a29fcb-3636-76a6-9cd0-82d039a1ddb0", "total_cents": 4500}	01a29fcb-360d-7775-8e7e-7e5acba19dd0	01a29fcb-4599-73b2-ac74-c3061bd84050	2026-12-22 22:07:09.66171+00	2026-12-22 22:07:10.560031+00	\N
01a29fcb-4aba-70ca-bb3e-f20212a8ce61	10	2	order.confirmed.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "total_cents": 4500}	01a29fcb-3752-7595-964c-28f5b5d37df2	01a29fcb-4599-73b2-ac74-c307e4882c89	2026-12-22 22:07:09.66171+00	2026-12-22 22:07:10.560031+00	\N
01a29fcb-4f98-770d-9e59-5c2616ba1561	11	2	order.cancelled.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	3	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "total_cents": 4500}	01a29fcb-4e65-718b-bec7-eef5bc12ede3	\N	2026-12-22 22:07:11.011512+00	2026-12-22 22:07:12.341411+00	\N
01a29fcb-6057-7548-b610-717d4b71b074	12	1	order.placed.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "expires_at": "2126-11-28T22:07:15.502699Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	\N	2026-12-22 22:07:15.502699+00	2026-12-22 22:07:15.934704+00	\N
01a29fcb-640b-7588-95a7-3346d58824a6	13	1	order.confirmed.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "total_cents": 4500}	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	01a29fcb-6389-716a-b08b-4a17568bedb9	2026-12-22 22:07:16.467992+00	2026-12-22 22:07:16.653501+00	\N
01a29fcb-6701-73c4-ae57-08c93eb99bb1	14	2	order.placed.v1	01a29fcb-66c3-722f-b829-5c9adb53092a	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "order_id": "01a29fcb-66c3-722f-b829-5c9adb53092a", "expires_at": "2126-11-28T22:07:17.190066Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-668d-7001-a5b7-83ac7e5d308e	\N	2026-12-22 22:07:17.190066+00	2026-12-22 22:07:17.943926+00	\N
01a29fcb-7453-70d8-9279-905bace0290c	15	2	order.placed.v1	01a29fcb-743d-7633-a3c1-c8e448a69a52	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "order_id": "01a29fcb-743d-7633-a3c1-c8e448a69a52", "expires_at": "2126-11-28T22:07:20.637660Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-7424-7233-91e7-503dea6858a7	\N	2026-12-22 22:07:20.63766+00	2026-12-22 22:07:20.697117+00	\N
01a29fcb-74c5-754f-b8b6-e184bc5ec99b	16	0	order.placed.v1	01a29fcb-749f-75f6-84b6-640c1ab35a88	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "order_id": "01a29fcb-749f-75f6-84b6-640c1ab35a88", "expires_at": "2126-11-28T22:07:20.736413Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-7493-715c-a4e5-55a454f4bdb8	\N	2026-12-22 22:07:20.736413+00	2026-12-22 22:07:21.344623+00	\N
01a29fcb-7825-74bf-bb02-7a48a9dd95f2	17	0	order.cancelled.v1	01a29fcb-749f-75f6-84b6-640c1ab35a88	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "order_id": "01a29fcb-749f-75f6-84b6-640c1ab35a88", "total_cents": 4500}	01a29fcb-780e-74ac-b239-8b0a2fd65160	\N	2026-12-22 22:07:21.625249+00	2026-12-22 22:07:21.693824+00	\N
01a29fcb-7885-778d-9837-e9c0373e0e69	18	1	order.cancelled.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "total_cents": 4500}	01a29fcb-786c-74fe-8af0-69c802991770	\N	2026-12-22 22:07:21.722959+00	2026-12-22 22:07:22.277198+00	\N
01a29fcb-9708-7227-af18-3913302309b2	19	2	order.placed.v1	01a29fcb-96da-71ff-b91a-e6723569bb6a	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "order_id": "01a29fcb-96da-71ff-b91a-e6723569bb6a", "expires_at": "2126-11-28T22:07:29.516721Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-96cc-76c2-ab65-4f36c73566bc	\N	2026-12-22 22:07:29.516721+00	2026-12-22 22:07:29.78796+00	\N
01a29fcb-c1c0-74f7-ad60-4800f6c2b5aa	20	2	order.placed.v1	01a29fcb-c00f-7605-9117-281188d7870e	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "order_id": "01a29fcb-c00f-7605-9117-281188d7870e", "expires_at": "2026-12-22T22:10:10.403236Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-bf6e-7318-8367-303575a70111	\N	2026-12-22 22:07:40.403236+00	2026-12-22 22:07:40.865179+00	\N
01a29fcb-fe49-749e-87f6-87a49f348efa	21	1	order.placed.v1	01a29fcb-fe15-7348-a36a-25fdc0f50091	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "order_id": "01a29fcb-fe15-7348-a36a-25fdc0f50091", "expires_at": "2126-11-28T22:07:55.951099Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a29fcb-fe06-75c3-95b8-99b7580b25a2	\N	2026-12-22 22:07:55.951099+00	\N	\N
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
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
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (customer, route, key);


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
-- Name: effects_due; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_due ON public.effects USING btree (due_at) WHERE (done_at IS NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_open ON public.effects USING btree (subject, id) WHERE (done_at IS NULL);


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
-- Name: FUNCTION drop_days(parent text, before date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.drop_days(parent text, before date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_days(parent text, before date) TO order_app;


--
-- Name: FUNCTION make_days(first date, days integer); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.make_days(first date, days integer) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_days(first date, days integer) TO order_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO order_app;
GRANT SELECT ON TABLE public.alembic_version TO verifier;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO order_app;
GRANT SELECT ON TABLE public.effects TO verifier;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO order_app;
GRANT SELECT ON TABLE public.heartbeat TO verifier;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO order_app;
GRANT SELECT ON TABLE public.idempotency TO verifier;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO order_app;
GRANT SELECT ON TABLE public.inbox TO verifier;


--
-- Name: TABLE inbox_20261222; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261222 TO order_app;
GRANT SELECT ON TABLE public.inbox_20261222 TO verifier;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO order_app;
GRANT SELECT ON TABLE public.inbox_default TO verifier;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO order_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO order_app;
GRANT SELECT ON TABLE public.invalidations TO verifier;


--
-- Name: TABLE orders; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.orders TO order_app;
GRANT SELECT ON TABLE public.orders TO verifier;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO order_app;
GRANT SELECT ON TABLE public.outbox TO verifier;


--
-- Name: TABLE outbox_20261222; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261222 TO order_app;
GRANT SELECT ON TABLE public.outbox_20261222 TO verifier;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO order_app;
GRANT SELECT ON TABLE public.outbox_blocked TO verifier;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO order_app;
GRANT SELECT ON TABLE public.outbox_default TO verifier;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO order_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO order_app;
GRANT SELECT ON TABLE public.parked TO verifier;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO order_app;


--
-- Name: TABLE products; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO order_app;
GRANT SELECT ON TABLE public.products TO verifier;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO order_app;
GRANT SELECT ON TABLE public.quarantine TO verifier;


--
-- Name: TABLE stock; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.stock TO order_app;
GRANT SELECT ON TABLE public.stock TO verifier;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO order_app;
GRANT SELECT ON TABLE public.suspects TO verifier;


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

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO order_app;
ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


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
-- Name: public; Type: SCHEMA; Schema: -; Owner: payment_owner
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO payment_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: public; Owner: payment_owner
--

CREATE FUNCTION public.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION public.day_floor(day date) OWNER TO payment_owner;

--
-- Name: drop_days(text, date); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.drop_days(parent text, before date) OWNER TO payment_owner;

--
-- Name: make_days(date, integer); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.make_days(first date, days integer) OWNER TO payment_owner;

--
-- Name: stamp_payment(); Type: FUNCTION; Schema: public; Owner: payment_owner
--

CREATE FUNCTION public.stamp_payment() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF NEW.status = 'captured' THEN
        NEW.captured_at := now();
    ELSE
        NEW.refunded_at := now();
    END IF;
    RETURN NEW;
END $$;


ALTER FUNCTION public.stamp_payment() OWNER TO payment_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alembic_version; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE public.alembic_version OWNER TO payment_owner;

--
-- Name: effects; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.effects OWNER TO payment_owner;

--
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO payment_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.idempotency OWNER TO payment_owner;

--
-- Name: inbox; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox OWNER TO payment_owner;

--
-- Name: inbox_20261222; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_20261222 OWNER TO payment_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_default OWNER TO payment_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: invalidations; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.invalidations OWNER TO payment_owner;

--
-- Name: outbox; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox OWNER TO payment_owner;

--
-- Name: outbox_20261222; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_20261222 OWNER TO payment_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE public.outbox_blocked OWNER TO payment_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_default OWNER TO payment_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: parked; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.parked OWNER TO payment_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: payments; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.payments (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    status text NOT NULL,
    reason text,
    customer text NOT NULL,
    amount_cents bigint NOT NULL,
    currency character(3) NOT NULL,
    email text NOT NULL,
    captured_at timestamp with time zone,
    refunded_at timestamp with time zone,
    CONSTRAINT payments_status CHECK ((status = ANY (ARRAY['pending'::text, 'captured'::text, 'declined'::text, 'voiding'::text, 'voided'::text, 'refunding'::text, 'refunded'::text])))
);


ALTER TABLE public.payments OWNER TO payment_owner;

--
-- Name: quarantine; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE public.quarantine OWNER TO payment_owner;

--
-- Name: settlements; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.settlements (
    day date NOT NULL,
    settled_at timestamp with time zone NOT NULL,
    totals jsonb NOT NULL,
    differences jsonb NOT NULL
);


ALTER TABLE public.settlements OWNER TO payment_owner;

--
-- Name: suspects; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.suspects OWNER TO payment_owner;

--
-- Name: inbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0004
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, attempt, created_at, due_at, leased_until, give_up_at, done_at, outcome, traceparent) FROM stdin;
01a29fcb-390c-71d8-981b-ac1b3ecc8631	charge	01a29fcb-32e8-7336-964b-4c886bbf2a75	01a29fcb-32e8-7336-964b-4c886bbf2a75	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a29fcb-32b4-7606-9f33-100f0ea532bf	01a29fcb-33aa-7511-9c21-6683f0e84769	1	2026-12-22 22:07:05.131572+00	2026-12-22 22:07:05.131572+00	\N	2026-12-22 22:07:35.131572+00	2026-12-22 22:07:05.745657+00	done	\N
01a29fcb-3cf8-7703-9d18-9a0efc26e269	charge	01a29fcb-3543-76ef-8694-b80f829445d2	01a29fcb-3543-76ef-8694-b80f829445d2	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_declined"}	2	01a29fcb-352f-77a0-9196-67e26af2c29a	01a29fcb-3585-703d-ae30-09e8997317c0	1	2026-12-22 22:07:06.331212+00	2026-12-22 22:07:06.331212+00	\N	2026-12-22 22:07:36.331212+00	2026-12-22 22:07:06.926029+00	done	\N
01a29fcb-3fec-70b3-a564-402e9dd344bc	charge	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a29fcb-360d-7775-8e7e-7e5acba19dd0	01a29fcb-3688-70b2-94b4-fd7d6efe8fec	1	2026-12-22 22:07:07.122245+00	2026-12-22 22:07:07.122245+00	\N	2026-12-22 22:07:37.122245+00	2026-12-22 22:07:07.733111+00	done	\N
01a29fcb-3fec-70b3-a564-402fdd9c3210	charge	01a29fcb-37c0-7457-9a85-661c9beb56ea	01a29fcb-37c0-7457-9a85-661c9beb56ea	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a29fcb-3752-7595-964c-28f5b5d37df2	01a29fcb-3849-7686-949f-1398742c4a82	1	2026-12-22 22:07:07.122245+00	2026-12-22 22:07:07.122245+00	\N	2026-12-22 22:07:37.122245+00	2026-12-22 22:07:07.733111+00	done	\N
01a29fcb-3fec-70b3-a564-402da0f2010e	charge	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_slow"}	1	01a29fcb-39b4-7745-b518-4b23f34523e6	01a29fcb-3a0a-7448-91b2-052375185f32	1	2026-12-22 22:07:07.122245+00	2026-12-22 22:07:07.122245+00	2026-12-22 22:07:17.122245+00	2026-12-22 22:07:37.122245+00	2026-12-22 22:07:08.047575+00	superseded	\N
01a29fcb-43d6-768a-b885-10cfaab64df6	void	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	{}	1	01a29fcb-3b27-7174-9496-550e6a44c6b4	01a29fcb-3c12-776a-bc9d-05de3ec869da	1	2026-12-22 22:07:08.047575+00	2026-12-22 22:07:08.047575+00	\N	\N	2026-12-22 22:07:09.583351+00	done	\N
01a29fcb-5528-7350-b9b5-6e0e92f87a6c	refund	01a29fcb-37c0-7457-9a85-661c9beb56ea	01a29fcb-37c0-7457-9a85-661c9beb56ea	{}	2	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-4f98-770d-9e59-5c2616ba1561	1	2026-12-22 22:07:12.49681+00	2026-12-22 22:07:12.49681+00	\N	\N	2026-12-22 22:07:12.971376+00	done	\N
01a29fcb-631d-75f4-b736-8028a09e209e	charge	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	01a29fcb-6057-7548-b610-717d4b71b074	1	2026-12-22 22:07:16.174573+00	2026-12-22 22:07:16.174573+00	\N	2026-12-22 22:07:46.174573+00	2026-12-22 22:07:16.337332+00	done	\N
01a29fcb-77ab-72bb-9fc7-bf1ba1b22c80	charge	01a29fcb-749f-75f6-84b6-640c1ab35a88	01a29fcb-749f-75f6-84b6-640c1ab35a88	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a29fcb-7493-715c-a4e5-55a454f4bdb8	01a29fcb-74c5-754f-b8b6-e184bc5ec99b	1	2026-12-22 22:07:21.507815+00	2026-12-22 22:07:21.507815+00	2026-12-22 22:07:31.507815+00	2026-12-22 22:07:51.507815+00	2026-12-22 22:07:21.813462+00	superseded	\N
01a29fcb-78fe-7260-a403-9cf7026f4497	void	01a29fcb-749f-75f6-84b6-640c1ab35a88	01a29fcb-749f-75f6-84b6-640c1ab35a88	{}	0	01a29fcb-780e-74ac-b239-8b0a2fd65160	01a29fcb-7825-74bf-bb02-7a48a9dd95f2	2	2026-12-22 22:07:21.813462+00	2026-12-22 22:07:26.800574+00	\N	\N	\N	TimeoutError	\N
01a29fcb-7c6c-718e-8c41-953ba138dc41	refund	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	{}	1	01a29fcb-786c-74fe-8af0-69c802991770	01a29fcb-7885-778d-9837-e9c0373e0e69	2	2026-12-22 22:07:22.640686+00	2026-12-22 22:07:28.083337+00	\N	\N	\N	TimeoutError	\N
01a29fcb-752b-724a-9b8d-007b67ffb725	charge	01a29fcb-743d-7633-a3c1-c8e448a69a52	01a29fcb-743d-7633-a3c1-c8e448a69a52	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a29fcb-7424-7233-91e7-503dea6858a7	01a29fcb-7453-70d8-9279-905bace0290c	3	2026-12-22 22:07:20.774401+00	2026-12-22 22:07:29.252259+00	\N	2026-12-22 22:07:50.774401+00	\N	TimeoutError	\N
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at) FROM stdin;
1	2026-12-22 22:07:28.237839+00
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (customer, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20261222; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261222 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a29fcb-33aa-7511-9c21-6683f0e84769	1	order	order.placed.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	1	2026-12-22 22:07:05.131572+00
01a29fcb-3585-703d-ae30-09e8997317c0	2	order	order.placed.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	1	2026-12-22 22:07:06.331212+00
01a29fcb-3a0a-7448-91b2-052375185f32	3	order	order.placed.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	1	2026-12-22 22:07:07.122245+00
01a29fcb-3688-70b2-94b4-fd7d6efe8fec	4	order	order.placed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	1	2026-12-22 22:07:07.122245+00
01a29fcb-3849-7686-949f-1398742c4a82	5	order	order.placed.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	1	2026-12-22 22:07:07.122245+00
01a29fcb-3c12-776a-bc9d-05de3ec869da	6	order	order.cancelled.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	2	1	2026-12-22 22:07:08.047575+00
01a29fcb-4598-7231-881e-21cd2018ee78	7	order	order.cancelled.v1	01a29fcb-3543-76ef-8694-b80f829445d2	2	1	2026-12-22 22:07:10.305692+00
01a29fcb-4f98-770d-9e59-5c2616ba1561	8	order	order.cancelled.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	3	1	2026-12-22 22:07:12.49681+00
01a29fcb-6057-7548-b610-717d4b71b074	9	order	order.placed.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	1	2026-12-22 22:07:16.174573+00
01a29fcb-6701-73c4-ae57-08c93eb99bb1	15	order	order.placed.v1	01a29fcb-66c3-722f-b829-5c9adb53092a	1	1	2026-12-22 22:07:19.176666+00
01a29fcb-7453-70d8-9279-905bace0290c	16	order	order.placed.v1	01a29fcb-743d-7633-a3c1-c8e448a69a52	1	1	2026-12-22 22:07:20.774401+00
01a29fcb-74c5-754f-b8b6-e184bc5ec99b	17	order	order.placed.v1	01a29fcb-749f-75f6-84b6-640c1ab35a88	1	1	2026-12-22 22:07:21.507815+00
01a29fcb-7825-74bf-bb02-7a48a9dd95f2	18	order	order.cancelled.v1	01a29fcb-749f-75f6-84b6-640c1ab35a88	2	1	2026-12-22 22:07:21.813462+00
01a29fcb-7885-778d-9837-e9c0373e0e69	19	order	order.cancelled.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	3	1	2026-12-22 22:07:22.640686+00
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: outbox_20261222; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20261222 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
01a29fcb-3a9b-7795-b09f-c17df9d89038	1	1	payment.captured.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	{"currency": "EUR", "order_id": "01a29fcb-32e8-7336-964b-4c886bbf2a75", "amount_cents": 4500}	01a29fcb-32b4-7606-9f33-100f0ea532bf	01a29fcb-33aa-7511-9c21-6683f0e84769	2026-12-22 22:07:05.745657+00	2026-12-22 22:07:06.83438+00	\N
01a29fcb-3f08-7411-bf18-7940118660e9	2	2	payment.declined.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	{"reason": "card_declined", "order_id": "01a29fcb-3543-76ef-8694-b80f829445d2"}	01a29fcb-352f-77a0-9196-67e26af2c29a	01a29fcb-3585-703d-ae30-09e8997317c0	2026-12-22 22:07:06.926029+00	2026-12-22 22:07:07.732994+00	\N
01a29fcb-4599-73b2-ac74-c3061bd84050	3	0	payment.captured.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	{"currency": "EUR", "order_id": "01a29fcb-3636-76a6-9cd0-82d039a1ddb0", "amount_cents": 4500}	01a29fcb-360d-7775-8e7e-7e5acba19dd0	01a29fcb-3688-70b2-94b4-fd7d6efe8fec	2026-12-22 22:07:07.733111+00	2026-12-22 22:07:09.111749+00	\N
01a29fcb-4599-73b2-ac74-c307e4882c89	4	2	payment.captured.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	{"currency": "EUR", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "amount_cents": 4500}	01a29fcb-3752-7595-964c-28f5b5d37df2	01a29fcb-3849-7686-949f-1398742c4a82	2026-12-22 22:07:07.733111+00	2026-12-22 22:07:09.111749+00	\N
01a29fcb-4c97-75f1-90fb-7a1c5d45c404	5	1	payment.voided.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	{"order_id": "01a29fcb-39cd-70ba-9f9e-56d6b558efa5"}	01a29fcb-3b27-7174-9496-550e6a44c6b4	01a29fcb-3c12-776a-bc9d-05de3ec869da	2026-12-22 22:07:09.583351+00	2026-12-22 22:07:11.286722+00	\N
01a29fcb-568c-75a0-be32-817e62f10430	6	2	payment.refunded.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "amount_cents": 4500}	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-4f98-770d-9e59-5c2616ba1561	2026-12-22 22:07:12.971376+00	2026-12-22 22:07:13.289545+00	\N
01a29fcb-6389-716a-b08b-4a17568bedb9	7	1	payment.captured.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	{"currency": "EUR", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "amount_cents": 4500}	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	01a29fcb-6057-7548-b610-717d4b71b074	2026-12-22 22:07:16.337332+00	2026-12-22 22:07:16.396513+00	\N
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
01a29fcb-6701-73c4-ae57-08c93eb99bb1	1	order	order.placed.v1	01a29fcb-66c3-722f-b829-5c9adb53092a	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132396663622d363730312d373363342d616535372d303863393365623939626231222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132396663622d363663332d373232662d623832392d356339616462353330393261222c2274696d65223a22323032362d31322d32325432323a30373a31372e3139303036365a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c2263757272656e6379223a22455552222c22637573746f6d6572223a227061726b6564222c226f726465725f6964223a2230316132396663622d363663332d373232662d623832392d356339616462353330393261222c22657870697265735f6174223a22323132362d31312d32385432323a30373a31372e3139303036365a222c22746f74616c5f63656e7473223a343530302c227061796d656e745f746f6b656e223a22746f6b5f6f6b227d2c22636f7272656c6174696f6e6964223a2230316132396663622d363638642d373030312d613562372d383361633765356433303865222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a322c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	IntegrityError: (sqlalchemy.dialects.postgresql.asyncpg.CheckViolationError) new row for relation "payments" violates check constraint "no"\n[SQL: INSERT INTO payments (status, reason, customer, amount_cents, currency, email, id, partition, version) VALUES ($1::VARCHAR, $2::VARCHAR, $3::VARCHAR, $4::BIGINT, $5::VARCHAR, $6::VARCHAR, $7::UUID, $8::INTEGER, $9::INTEGER)]\n[SQL parameters hidden due to hide_parameters=True]\n(Background on this error at: https://sqlalche.me/e/21/gkpj)	2026-12-22 22:07:19.176666+00
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at) FROM stdin;
01a29fcb-32e8-7336-964b-4c886bbf2a75	1	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-22 22:07:05.745657+00	\N
01a29fcb-3543-76ef-8694-b80f829445d2	2	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N
01a29fcb-3636-76a6-9cd0-82d039a1ddb0	0	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-22 22:07:07.733111+00	\N
01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N
01a29fcb-37c0-7457-9a85-661c9beb56ea	2	2	refunded	\N	refunded	4500	EUR	refunded@mail.example	2026-12-22 22:07:07.733111+00	2026-12-22 22:07:12.971376+00
01a29fcb-743d-7633-a3c1-c8e448a69a52	2	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N
01a29fcb-749f-75f6-84b6-640c1ab35a88	0	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N
01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-22 22:07:16.337332+00	\N
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a29fcb-66c3-722f-b829-5c9adb53092a
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-21	2026-12-22 22:06:59.536182+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 19, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 7, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.parked_position_seq', 1, true);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (customer, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20261222 inbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20261222
    ADD CONSTRAINT inbox_20261222_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20261222 outbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20261222
    ADD CONSTRAINT outbox_20261222_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: payments payments_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.payments
    ADD CONSTRAINT payments_pkey PRIMARY KEY (id);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: settlements settlements_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.settlements
    ADD CONSTRAINT settlements_pkey PRIMARY KEY (day);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: effects_due; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX effects_due ON public.effects USING btree (due_at) WHERE (done_at IS NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX effects_open ON public.effects USING btree (subject, id) WHERE (done_at IS NULL);


--
-- Name: effects_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX effects_subject ON public.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX idempotency_age ON public.idempotency USING btree (created_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_subject ON ONLY public.inbox USING btree (subject);


--
-- Name: inbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20261222_subject_idx ON public.inbox_20261222 USING btree (subject);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261222_shard_seq_idx ON public.outbox_20261222 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261222_subject_idx ON public.outbox_20261222 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: payments_captured_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_captured_at ON public.payments USING btree (captured_at) WHERE (captured_at IS NOT NULL);


--
-- Name: payments_refunded_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_refunded_at ON public.payments USING btree (refunded_at) WHERE (refunded_at IS NOT NULL);


--
-- Name: inbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261222_pkey;


--
-- Name: inbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261222_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261222_pkey;


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261222_shard_seq_idx;


--
-- Name: outbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261222_subject_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_default_subject_idx;


--
-- Name: payments stamp_payment; Type: TRIGGER; Schema: public; Owner: payment_owner
--

CREATE TRIGGER stamp_payment BEFORE UPDATE OF status ON public.payments FOR EACH ROW WHEN (((new.status = ANY (ARRAY['captured'::text, 'refunded'::text])) AND (old.status <> new.status))) EXECUTE FUNCTION public.stamp_payment();


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: payment_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO payment_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.day_floor(day date) TO payment_app;


--
-- Name: FUNCTION drop_days(parent text, before date); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.drop_days(parent text, before date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_days(parent text, before date) TO payment_app;


--
-- Name: FUNCTION make_days(first date, days integer); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.make_days(first date, days integer) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_days(first date, days integer) TO payment_app;


--
-- Name: FUNCTION stamp_payment(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.stamp_payment() FROM PUBLIC;
GRANT ALL ON FUNCTION public.stamp_payment() TO payment_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO payment_app;
GRANT SELECT ON TABLE public.alembic_version TO verifier;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO payment_app;
GRANT SELECT ON TABLE public.effects TO verifier;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO payment_app;
GRANT SELECT ON TABLE public.heartbeat TO verifier;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO payment_app;
GRANT SELECT ON TABLE public.idempotency TO verifier;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO payment_app;
GRANT SELECT ON TABLE public.inbox TO verifier;


--
-- Name: TABLE inbox_20261222; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261222 TO payment_app;
GRANT SELECT ON TABLE public.inbox_20261222 TO verifier;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO payment_app;
GRANT SELECT ON TABLE public.inbox_default TO verifier;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO payment_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO payment_app;
GRANT SELECT ON TABLE public.invalidations TO verifier;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO payment_app;
GRANT SELECT ON TABLE public.outbox TO verifier;


--
-- Name: TABLE outbox_20261222; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261222 TO payment_app;
GRANT SELECT ON TABLE public.outbox_20261222 TO verifier;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO payment_app;
GRANT SELECT ON TABLE public.outbox_blocked TO verifier;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO payment_app;
GRANT SELECT ON TABLE public.outbox_default TO verifier;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO payment_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO payment_app;
GRANT SELECT ON TABLE public.parked TO verifier;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO payment_app;


--
-- Name: TABLE payments; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.payments TO payment_app;
GRANT SELECT ON TABLE public.payments TO verifier;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO payment_app;
GRANT SELECT ON TABLE public.quarantine TO verifier;


--
-- Name: TABLE settlements; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.settlements TO payment_app;
GRANT SELECT ON TABLE public.settlements TO verifier;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO payment_app;
GRANT SELECT ON TABLE public.suspects TO verifier;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: public; Owner: payment_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT USAGE ON SEQUENCES  TO payment_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: public; Owner: payment_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT ALL ON FUNCTIONS  TO payment_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: public; Owner: payment_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO payment_app;
ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: payment_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


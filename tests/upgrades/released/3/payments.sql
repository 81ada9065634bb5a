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
-- Name: drop_day(text, date); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.drop_day(parent text, day date) OWNER TO payment_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.make_day(parent text, day date) OWNER TO payment_owner;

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
-- Name: applied_migrations; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.applied_migrations (
    "position" integer NOT NULL,
    revision text NOT NULL,
    compatible_from text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.applied_migrations OWNER TO payment_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: effects; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.effects OWNER TO payment_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO payment_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: payment_owner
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
-- Name: inbox_20261226; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.inbox_20261226 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20261226 OWNER TO payment_owner;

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
-- Name: members; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE public.members OWNER TO payment_owner;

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
    traceparent text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO payment_owner;

--
-- Name: outbox_20261226; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_20261226 (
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


ALTER TABLE public.outbox_20261226 OWNER TO payment_owner;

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
    traceparent text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone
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
-- Name: partitions; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE public.partitions OWNER TO payment_owner;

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
-- Name: inbox_20261226; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261226 FOR VALUES FROM ('01a2afa5-ac00-0000-0000-000000000000') TO ('01a2b4cc-0800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261226; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261226 FOR VALUES FROM ('01a2afa5-ac00-0000-0000-000000000000') TO ('01a2b4cc-0800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0001
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-26 22:57:59.069561+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome) FROM stdin;
01a2b493-91aa-7123-a45e-8e16bcb22bc1	1	charge	01a2b493-90a4-7035-91d4-e48b1d182888	01a2b493-90a4-7035-91d4-e48b1d182888	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2b493-90a0-757d-8569-48e9f9c57052	01a2b493-90e0-753a-8022-e961e4643344	\N	1	0	2026-12-26 22:58:19.562323+00	2026-12-26 22:58:19.562323+00	\N	2026-12-26 22:58:49.562323+00	2026-12-26 22:58:19.770522+00	done
01a2b493-931b-74b6-a6bf-4caf707f6a84	2	charge	01a2b493-90f3-737e-88e9-129e8c2fba45	01a2b493-90f3-737e-88e9-129e8c2fba45	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_declined"}	1	01a2b493-90f3-737e-88e9-129db1010bb7	01a2b493-90f8-767d-85c1-b9ef9ab0a43a	\N	1	0	2026-12-26 22:58:20.047517+00	2026-12-26 22:58:20.047517+00	\N	2026-12-26 22:58:50.047517+00	2026-12-26 22:58:20.156169+00	done
01a2b493-931b-74b6-a6bf-4cb0d6ec7a18	3	charge	01a2b493-9106-75d9-b49a-87b6e4c46a31	01a2b493-9106-75d9-b49a-87b6e4c46a31	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2b493-9105-74b4-a38a-a2f6dd8d3982	01a2b493-910a-75ac-8f8b-f8193e06f0b3	\N	1	0	2026-12-26 22:58:20.047517+00	2026-12-26 22:58:20.047517+00	\N	2026-12-26 22:58:50.047517+00	2026-12-26 22:58:20.216224+00	done
01a2b493-931b-74b6-a6bf-4cb1cf7da0f2	4	charge	01a2b493-9112-7725-9b25-cb852557fdb7	01a2b493-9112-7725-9b25-cb852557fdb7	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2b493-9111-7745-bb93-b9c9ef8bfad0	01a2b493-9115-7430-a508-2c2ca44cb3d9	\N	1	0	2026-12-26 22:58:20.047517+00	2026-12-26 22:58:20.047517+00	\N	2026-12-26 22:58:50.047517+00	2026-12-26 22:58:20.216224+00	done
01a2b493-931b-74b6-a6bf-4cb377be36a8	5	void	01a2b493-9120-74c9-8bfe-18cf2ecfd987	01a2b493-9120-74c9-8bfe-18cf2ecfd987	{}	3	01a2b493-9143-7256-b8c4-4335fb59873e	01a2b493-9155-76fb-80e6-8f50adff1caa	\N	1	0	2026-12-26 22:58:20.047517+00	2026-12-26 22:58:20.047517+00	\N	\N	2026-12-26 22:58:20.216224+00	done
01a2b493-964f-7227-8c3f-dc059c294f90	6	refund	01a2b493-9112-7725-9b25-cb852557fdb7	01a2b493-9112-7725-9b25-cb852557fdb7	{}	3	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-9519-74b0-8902-49111afb4e1f	\N	1	0	2026-12-26 22:58:20.876281+00	2026-12-26 22:58:20.876281+00	\N	\N	2026-12-26 22:58:20.889418+00	done
01a2b493-994e-74a5-a232-f4d9813d85fd	7	charge	01a2b493-9913-763e-a903-274931147dd7	01a2b493-9913-763e-a903-274931147dd7	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2b493-990d-72b6-a7c2-ec700a690fc4	01a2b493-9924-73d1-99ff-75ee69b405e9	\N	1	0	2026-12-26 22:58:21.640683+00	2026-12-26 22:58:21.640683+00	\N	2026-12-26 22:58:51.640683+00	2026-12-26 22:58:21.668895+00	done
01a2b493-a687-71b0-88f5-a7426b44d93c	14	charge	01a2b493-a580-7669-9060-f95d9c7c19f9	01a2b493-a580-7669-9060-f95d9c7c19f9	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2b493-a57f-734c-b440-00b90f19f954	01a2b493-a586-72df-8b67-657a305755f8	\N	1	0	2026-12-26 22:58:24.985435+00	2026-12-26 22:58:24.985435+00	2026-12-26 22:58:35.036887+00	2026-12-26 22:58:54.985435+00	2026-12-26 22:58:25.234167+00	superseded
01a2b493-a78f-7346-932e-791259dd0147	16	refund	01a2b493-9913-763e-a903-274931147dd7	01a2b493-9913-763e-a903-274931147dd7	{}	3	01a2b493-a6f8-742f-bcc8-c68a8eec8427	01a2b493-a6fc-70a9-9ef2-9e7a57560f38	\N	2	0	2026-12-26 22:58:25.293717+00	2026-12-26 22:58:30.922739+00	\N	\N	\N	TimeoutError
01a2b493-a5a3-76bd-9fd0-6756ba98be68	13	charge	01a2b493-a56e-76ff-94ee-d0e42909f995	01a2b493-a56e-76ff-94ee-d0e42909f995	{"currency": "EUR", "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2b493-a56d-7213-9b1e-8e2fcda351fc	01a2b493-a574-738b-8308-0f5c57d0bc68	\N	2	0	2026-12-26 22:58:24.787792+00	2026-12-26 22:58:30.030374+00	\N	2026-12-26 22:58:54.787792+00	\N	TimeoutError
01a2b493-a755-712d-b876-b13ddda53e80	15	void	01a2b493-a580-7669-9060-f95d9c7c19f9	01a2b493-a580-7669-9060-f95d9c7c19f9	{}	1	01a2b493-a6df-778b-b8e0-141a64acfcef	01a2b493-a6eb-7635-87d7-879a353de20c	\N	2	0	2026-12-26 22:58:25.234167+00	2026-12-26 22:58:30.469016+00	\N	\N	\N	TimeoutError
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-26 22:58:29.745548+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20261226; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261226 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2b493-90e0-753a-8022-e961e4643344	1	order	order.placed.v1	01a2b493-90a4-7035-91d4-e48b1d182888	1	1	2026-12-26 22:58:19.562323+00
01a2b493-90f8-767d-85c1-b9ef9ab0a43a	2	order	order.placed.v1	01a2b493-90f3-737e-88e9-129e8c2fba45	1	1	2026-12-26 22:58:20.047517+00
01a2b493-910a-75ac-8f8b-f8193e06f0b3	3	order	order.placed.v1	01a2b493-9106-75d9-b49a-87b6e4c46a31	1	1	2026-12-26 22:58:20.047517+00
01a2b493-9115-7430-a508-2c2ca44cb3d9	4	order	order.placed.v1	01a2b493-9112-7725-9b25-cb852557fdb7	1	1	2026-12-26 22:58:20.047517+00
01a2b493-9128-7674-b5f5-4ec58119113b	5	order	order.placed.v1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	1	1	2026-12-26 22:58:20.047517+00
01a2b493-9155-76fb-80e6-8f50adff1caa	6	order	order.cancelled.v1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	2	1	2026-12-26 22:58:20.047517+00
01a2b493-93ae-77b1-8480-8e91078f85c0	7	order	order.cancelled.v1	01a2b493-90f3-737e-88e9-129e8c2fba45	2	1	2026-12-26 22:58:20.248765+00
01a2b493-9519-74b0-8902-49111afb4e1f	8	order	order.cancelled.v1	01a2b493-9112-7725-9b25-cb852557fdb7	3	1	2026-12-26 22:58:20.876281+00
01a2b493-9924-73d1-99ff-75ee69b405e9	9	order	order.placed.v1	01a2b493-9913-763e-a903-274931147dd7	1	1	2026-12-26 22:58:21.640683+00
01a2b493-9a68-738a-99f1-0aa65495e795	15	order	order.placed.v1	01a2b493-9a55-76a9-b47c-461ac0ed568e	1	1	2026-12-26 22:58:23.396523+00
01a2b493-a574-738b-8308-0f5c57d0bc68	16	order	order.placed.v1	01a2b493-a56e-76ff-94ee-d0e42909f995	1	1	2026-12-26 22:58:24.787792+00
01a2b493-a586-72df-8b67-657a305755f8	17	order	order.placed.v1	01a2b493-a580-7669-9060-f95d9c7c19f9	1	1	2026-12-26 22:58:24.985435+00
01a2b493-a6eb-7635-87d7-879a353de20c	18	order	order.cancelled.v1	01a2b493-a580-7669-9060-f95d9c7c19f9	2	1	2026-12-26 22:58:25.234167+00
01a2b493-a6fc-70a9-9ef2-9e7a57560f38	19	order	order.cancelled.v1	01a2b493-9913-763e-a903-274931147dd7	3	1	2026-12-26 22:58:25.293717+00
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
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.members (name, available, since, expires_at) FROM stdin;
\.


--
-- Data for Name: outbox_20261226; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20261226 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2b493-9201-75cc-8605-39f15ab42785	1	0	payment.captured.v1	01a2b493-90a4-7035-91d4-e48b1d182888	1	{"currency": "EUR", "amount_cents": 4500}	01a2b493-90a0-757d-8569-48e9f9c57052	01a2b493-90e0-753a-8022-e961e4643344	\N	2026-12-26 22:58:19.770522+00	2026-12-26 22:58:19.790634+00
01a2b493-9383-7520-b407-2f9aba795e84	2	1	payment.declined.v1	01a2b493-90f3-737e-88e9-129e8c2fba45	1	{"reason": "card_declined"}	01a2b493-90f3-737e-88e9-129db1010bb7	01a2b493-90f8-767d-85c1-b9ef9ab0a43a	\N	2026-12-26 22:58:20.156169+00	2026-12-26 22:58:20.173452+00
01a2b493-93bd-7620-b910-c2c902b5e238	3	1	payment.captured.v1	01a2b493-9106-75d9-b49a-87b6e4c46a31	1	{"currency": "EUR", "amount_cents": 4500}	01a2b493-9105-74b4-a38a-a2f6dd8d3982	01a2b493-910a-75ac-8f8b-f8193e06f0b3	\N	2026-12-26 22:58:20.216224+00	2026-12-26 22:58:20.245739+00
01a2b493-93bd-7620-b910-c2ca85ee8e58	4	3	payment.captured.v1	01a2b493-9112-7725-9b25-cb852557fdb7	1	{"currency": "EUR", "amount_cents": 4500}	01a2b493-9111-7745-bb93-b9c9ef8bfad0	01a2b493-9115-7430-a508-2c2ca44cb3d9	\N	2026-12-26 22:58:20.216224+00	2026-12-26 22:58:20.245739+00
01a2b493-93bd-7620-b910-c2cbab4ce227	5	3	payment.voided.v1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	1	{}	01a2b493-9143-7256-b8c4-4335fb59873e	01a2b493-9155-76fb-80e6-8f50adff1caa	\N	2026-12-26 22:58:20.216224+00	2026-12-26 22:58:20.245739+00
01a2b493-965b-7457-bff4-34ee44cb5a11	6	3	payment.refunded.v1	01a2b493-9112-7725-9b25-cb852557fdb7	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-9519-74b0-8902-49111afb4e1f	\N	2026-12-26 22:58:20.889418+00	2026-12-26 22:58:20.898087+00
01a2b493-9966-7225-b0dd-ea03b08bbca0	7	3	payment.captured.v1	01a2b493-9913-763e-a903-274931147dd7	1	{"currency": "EUR", "amount_cents": 4500}	01a2b493-990d-72b6-a7c2-ec700a690fc4	01a2b493-9924-73d1-99ff-75ee69b405e9	\N	2026-12-26 22:58:21.668895+00	2026-12-26 22:58:21.694756+00
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
01a2b493-9a68-738a-99f1-0aa65495e795	1	order	order.placed.v1	01a2b493-9a55-76a9-b47c-461ac0ed568e	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132623439332d396136382d373338612d393966312d306161363534393565373935222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132623439332d396135352d373661392d623437632d343631616330656435363865222c2274696d65223a22323032362d31322d32365432323a35383a32312e3931333637355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c2263757272656e6379223a22455552222c22637573746f6d6572223a227061726b6564222c22657870697265735f6174223a22323132362d31322d30325432323a35383a32312e3931333637355a222c22746f74616c5f63656e7473223a343530302c227061796d656e745f746f6b656e223a22746f6b5f6f6b227d2c22636f7272656c6174696f6e6964223a2230316132623439332d396135332d373461632d613335352d643764653534323833303732222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a322c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	IntegrityError: (sqlalchemy.dialects.postgresql.asyncpg.CheckViolationError) new row for relation "payments" violates check constraint "no"\n[SQL: WITH wrote_new_payments AS (INSERT INTO "payments" ("reason", "customer", "amount_cents", "currency", "email", "status", "id", "partition", "version") SELECT row."reason", row."customer", row."amount_cents", row."currency", row."email", row."status", row."id", row."partition", row."version" FROM unnest(CAST($1 AS text[])) AS given (text)\n    CROSS JOIN LATERAL json_populate_record(CAST(NULL AS "payments"), CAST(given.text AS json)) AS row ORDER BY row.id), wrote_effects AS (\n    INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent,\n                         give_up_at, attempt, leased_until)\n    SELECT id, kind, subject, aggregate_id, CAST(payload AS jsonb), partition, correlation_id, causation_id,\n           traceparent, now() + make_interval(secs => give_up),\n           CASE WHEN leased THEN 1 ELSE 0 END,\n           CASE WHEN leased THEN clock_timestamp() + make_interval(secs => $2) END\n    FROM (SELECT row.*, hand_over AND row_number() OVER (PARTITION BY row.subject ORDER BY row.n) = 1 AND NOT EXISTS (\n              SELECT FROM effects AS earlier WHERE earlier.subject = row.subject AND done_at IS NULL) AS leased\n          FROM unnest(CAST($3 AS uuid[]), CAST($4 AS text[]), CAST($5 AS uuid[]),\n                      CAST($6 AS uuid[]), CAST($7 AS text[]),\n                      CAST($8 AS int[]), CAST($9 AS uuid[]),\n                      CAST($10 AS uuid[]), CAST($11 AS text[]),\n                      CAST($12 AS float8[]), CAST($13 AS bool[]))\n               WITH ORDINALITY AS row (id, kind, subject, aggregate_id, payload, partition, correlation_id,\n                                       causation_id, traceparent, give_up, hand_over, n)) AS row\n    ORDER BY n\n    RETURNING id, attempt\n) SELECT (SELECT CAST(coalesce(json_agg(wrote_effects), '[]') AS text) FROM wr	2026-12-26 22:58:23.396523+00
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
3	t	\N	1
1	t	\N	1
2	t	\N	1
0	t	\N	1
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at) FROM stdin;
01a2b493-90a4-7035-91d4-e48b1d182888	0	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-26 22:58:19.770522+00	\N
01a2b493-90f3-737e-88e9-129e8c2fba45	1	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N
01a2b493-9106-75d9-b49a-87b6e4c46a31	1	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-26 22:58:20.216224+00	\N
01a2b493-9120-74c9-8bfe-18cf2ecfd987	3	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N
01a2b493-9112-7725-9b25-cb852557fdb7	3	2	refunded	\N	refunded	4500	EUR	refunded@mail.example	2026-12-26 22:58:20.216224+00	2026-12-26 22:58:20.889418+00
01a2b493-a56e-76ff-94ee-d0e42909f995	1	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N
01a2b493-a580-7669-9060-f95d9c7c19f9	1	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N
01a2b493-9913-763e-a903-274931147dd7	3	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-26 22:58:21.668895+00	\N
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2b493-9a55-76a9-b47c-461ac0ed568e
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-25	2026-12-26 22:58:18.674664+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 1, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 16, true);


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
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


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
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20261226 inbox_20261226_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20261226
    ADD CONSTRAINT inbox_20261226_pkey PRIMARY KEY (id);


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
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20261226 outbox_20261226_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20261226
    ADD CONSTRAINT outbox_20261226_pkey PRIMARY KEY (id);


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
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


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
-- Name: effects_open; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX effects_open ON public.effects USING btree (kind, seq) WHERE open;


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
-- Name: inbox_20261226_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20261226_subject_idx ON public.inbox_20261226 USING btree (subject);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX invalidations_age ON public.invalidations USING btree (created_at);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261226_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261226_shard_seq_idx ON public.outbox_20261226 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261226_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261226_subject_idx ON public.outbox_20261226 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: payments_captured_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_captured_at ON public.payments USING btree (captured_at) WHERE (captured_at IS NOT NULL);


--
-- Name: payments_refunded_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_refunded_at ON public.payments USING btree (refunded_at) WHERE (refunded_at IS NOT NULL);


--
-- Name: inbox_20261226_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261226_pkey;


--
-- Name: inbox_20261226_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261226_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261226_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261226_pkey;


--
-- Name: outbox_20261226_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261226_shard_seq_idx;


--
-- Name: outbox_20261226_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261226_subject_idx;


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
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_day(parent text, day date) TO payment_app;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_day(parent text, day date) TO payment_app;


--
-- Name: FUNCTION stamp_payment(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.stamp_payment() FROM PUBLIC;
GRANT ALL ON FUNCTION public.stamp_payment() TO payment_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.alembic_version TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO payment_app;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.applied_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.applied_migrations TO payment_app;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.applied_migrations_position_seq TO payment_app;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.effects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO payment_app;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.effects_seq_seq TO payment_app;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.heartbeat TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO payment_app;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.idempotency TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO payment_app;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO payment_app;


--
-- Name: TABLE inbox_20261226; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20261226 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261226 TO payment_app;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO payment_app;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO payment_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.invalidations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO payment_app;


--
-- Name: TABLE members; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.members TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.members TO payment_app;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO payment_app;


--
-- Name: TABLE outbox_20261226; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20261226 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261226 TO payment_app;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_blocked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO payment_app;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO payment_app;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO payment_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.parked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO payment_app;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO payment_app;


--
-- Name: TABLE partitions; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.partitions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partitions TO payment_app;


--
-- Name: TABLE payments; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.payments TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.payments TO payment_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.quarantine TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO payment_app;


--
-- Name: TABLE settlements; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.settlements TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.settlements TO payment_app;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.suspects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO payment_app;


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

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;
ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO payment_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: payment_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE payment_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


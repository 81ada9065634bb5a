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
-- Name: public; Type: SCHEMA; Schema: -; Owner: notification_owner
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO notification_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION public.day_floor(day date) OWNER TO notification_owner;

--
-- Name: drop_day(text, date); Type: FUNCTION; Schema: public; Owner: notification_owner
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


ALTER FUNCTION public.drop_day(parent text, day date) OWNER TO notification_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: public; Owner: notification_owner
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


ALTER FUNCTION public.make_day(parent text, day date) OWNER TO notification_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alembic_version; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE public.alembic_version OWNER TO notification_owner;

--
-- Name: applied_migrations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.applied_migrations (
    "position" integer NOT NULL,
    revision text NOT NULL,
    compatible_from text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.applied_migrations OWNER TO notification_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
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
-- Name: effects; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.effects OWNER TO notification_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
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
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO notification_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.idempotency OWNER TO notification_owner;

--
-- Name: inbox; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox OWNER TO notification_owner;

--
-- Name: inbox_20261226; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20261226 OWNER TO notification_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_default OWNER TO notification_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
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
-- Name: invalidations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.invalidations OWNER TO notification_owner;

--
-- Name: members; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE public.members OWNER TO notification_owner;

--
-- Name: notifications; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.notifications (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    order_id uuid NOT NULL,
    customer text NOT NULL,
    kind text NOT NULL,
    status text NOT NULL,
    reason text,
    email text NOT NULL,
    CONSTRAINT notifications_status CHECK ((status = ANY (ARRAY['waiting'::text, 'sent'::text, 'failed'::text])))
);


ALTER TABLE public.notifications OWNER TO notification_owner;

--
-- Name: outbox; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox OWNER TO notification_owner;

--
-- Name: outbox_20261226; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20261226 OWNER TO notification_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE public.outbox_blocked OWNER TO notification_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_default OWNER TO notification_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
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
-- Name: parked; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.parked OWNER TO notification_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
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
-- Name: partitions; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE public.partitions OWNER TO notification_owner;

--
-- Name: quarantine; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE public.quarantine OWNER TO notification_owner;

--
-- Name: suspects; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.suspects OWNER TO notification_owner;

--
-- Name: inbox_20261226; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261226 FOR VALUES FROM ('01a2afa5-ac00-0000-0000-000000000000') TO ('01a2b4cc-0800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261226; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261226 FOR VALUES FROM ('01a2afa5-ac00-0000-0000-000000000000') TO ('01a2b4cc-0800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0002
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-26 22:57:59.107448+00
2	0002	0001	2026-12-26 22:57:59.107448+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome) FROM stdin;
01a2b493-92d7-75a4-896c-45f426c8ceab	1	mail	01a2b493-90a4-7035-91d4-e48b1d182888	689a99ff-4043-5ef6-921a-8378842de7f7	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2b493-90a4-7035-91d4-e48b1d182888", "template": "order_confirmed", "amount_cents": 4500}	0	01a2b493-90a0-757d-8569-48e9f9c57052	01a2b493-9236-74b6-ae50-762e88cac7e0	\N	1	0	2026-12-26 22:58:19.951434+00	2026-12-26 22:58:19.951434+00	\N	\N	2026-12-26 22:58:20.035702+00	done
01a2b493-9366-772b-a789-5c11ba87532e	2	mail	01a2b493-9120-74c9-8bfe-18cf2ecfd987	ce0c9148-11f8-55cb-aa41-8eaeb86296e6	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9120-74c9-8bfe-18cf2ecfd987", "template": "order_cancelled", "amount_cents": 4500}	3	01a2b493-9143-7256-b8c4-4335fb59873e	01a2b493-9155-76fb-80e6-8f50adff1caa	\N	1	0	2026-12-26 22:58:20.053722+00	2026-12-26 22:58:20.053722+00	\N	\N	2026-12-26 22:58:20.174514+00	done
01a2b493-93e2-7684-a85d-42e34022967d	3	mail	01a2b493-90f3-737e-88e9-129e8c2fba45	95c7c179-7a04-54e8-a2d6-d81f850b3e6b	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2b493-90f3-737e-88e9-129e8c2fba45", "template": "order_cancelled", "amount_cents": 4500}	1	01a2b493-90f3-737e-88e9-129db1010bb7	01a2b493-93ae-77b1-8480-8e91078f85c0	\N	1	0	2026-12-26 22:58:20.253589+00	2026-12-26 22:58:20.253589+00	\N	\N	2026-12-26 22:58:20.285514+00	done
01a2b493-9530-708f-b21d-f857401cb3fd	4	mail	01a2b493-9106-75d9-b49a-87b6e4c46a31	64a01285-b165-56a3-910b-702ef53d1a43	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9106-75d9-b49a-87b6e4c46a31", "template": "order_confirmed", "amount_cents": 4500}	1	01a2b493-9105-74b4-a38a-a2f6dd8d3982	01a2b493-94ad-707d-8afb-3a880eea9a42	\N	1	0	2026-12-26 22:58:20.576092+00	2026-12-26 22:58:20.576092+00	\N	\N	2026-12-26 22:58:20.631974+00	done
01a2b493-9688-70b8-801f-8f52fceb062b	5	mail	01a2b493-9112-7725-9b25-cb852557fdb7	fff4b871-3646-5a50-953a-2d12f7741090	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9112-7725-9b25-cb852557fdb7", "template": "order_confirmed", "amount_cents": 4500}	3	01a2b493-9111-7745-bb93-b9c9ef8bfad0	01a2b493-94ad-707d-8afb-3a89050985ff	\N	1	0	2026-12-26 22:58:20.917919+00	2026-12-26 22:58:20.917919+00	\N	\N	2026-12-26 22:58:20.990074+00	done
01a2b493-9688-70b8-801f-8f53d4cb2488	6	mail	01a2b493-9112-7725-9b25-cb852557fdb7	3d54a260-b096-53b3-9bcf-c9ab7c243414	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9112-7725-9b25-cb852557fdb7", "template": "order_cancelled", "amount_cents": 4500}	3	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-9519-74b0-8902-49111afb4e1f	\N	1	0	2026-12-26 22:58:20.917919+00	2026-12-26 22:58:20.917919+00	\N	\N	2026-12-26 22:58:21.080162+00	done
01a2b493-9688-70b8-801f-8f549626cc84	7	mail	01a2b493-9112-7725-9b25-cb852557fdb7	eb07f759-c93c-54a9-b3fe-6f739d87d8c9	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9112-7725-9b25-cb852557fdb7", "template": "payment_refunded", "amount_cents": 4500}	3	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-965b-7457-bff4-34ee44cb5a11	\N	1	0	2026-12-26 22:58:20.917919+00	2026-12-26 22:58:20.917919+00	\N	\N	2026-12-26 22:58:21.320427+00	done
01a2b493-9a25-76c7-98b4-6cb92ea19641	8	mail	01a2b493-9913-763e-a903-274931147dd7	663b8fbc-c50e-55bf-a228-d20554698d59	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9913-763e-a903-274931147dd7", "template": "order_confirmed", "amount_cents": 4500}	3	01a2b493-990d-72b6-a7c2-ec700a690fc4	01a2b493-99a1-718f-96e2-b3173fe80991	\N	1	0	2026-12-26 22:58:21.849761+00	2026-12-26 22:58:21.849761+00	\N	\N	2026-12-26 22:58:21.900764+00	done
01a2b493-a712-72cb-9972-2afb6ec82118	9	mail	01a2b493-a580-7669-9060-f95d9c7c19f9	8a1da9a4-1b4d-5b02-9ffb-98c5fbd6a31d	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2b493-a580-7669-9060-f95d9c7c19f9", "template": "order_cancelled", "amount_cents": 4500}	1	01a2b493-a6df-778b-b8e0-141a64acfcef	01a2b493-a6eb-7635-87d7-879a353de20c	\N	6	0	2026-12-26 22:58:25.165365+00	2026-12-26 22:58:57.350337+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message
01a2b493-a79f-7446-b678-921f1abd2bdf	10	mail	01a2b493-9913-763e-a903-274931147dd7	a74f032e-919f-5630-8601-a9f81c4e37ce	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2b493-9913-763e-a903-274931147dd7", "template": "order_cancelled", "amount_cents": 4500}	3	01a2b493-a6f8-742f-bcc8-c68a8eec8427	01a2b493-a6fc-70a9-9ef2-9e7a57560f38	\N	8	1	2026-12-26 22:58:25.307642+00	2026-12-26 22:58:49.078779+00	2026-12-26 22:59:00.2405+00	\N	\N	TimeoutError
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-26 22:58:51.248717+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20261226; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261226 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2b493-9236-74b6-ae50-762e88cac7e0	1	order	order.confirmed.v1	01a2b493-90a4-7035-91d4-e48b1d182888	2	1	2026-12-26 22:58:19.951434+00
01a2b493-9155-76fb-80e6-8f50adff1caa	2	order	order.cancelled.v1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	2	1	2026-12-26 22:58:20.053722+00
01a2b493-93ae-77b1-8480-8e91078f85c0	3	order	order.cancelled.v1	01a2b493-90f3-737e-88e9-129e8c2fba45	2	1	2026-12-26 22:58:20.253589+00
01a2b493-94ad-707d-8afb-3a880eea9a42	4	order	order.confirmed.v1	01a2b493-9106-75d9-b49a-87b6e4c46a31	2	1	2026-12-26 22:58:20.576092+00
01a2b493-94ad-707d-8afb-3a89050985ff	5	order	order.confirmed.v1	01a2b493-9112-7725-9b25-cb852557fdb7	2	1	2026-12-26 22:58:20.917919+00
01a2b493-9519-74b0-8902-49111afb4e1f	6	order	order.cancelled.v1	01a2b493-9112-7725-9b25-cb852557fdb7	3	1	2026-12-26 22:58:20.917919+00
01a2b493-965b-7457-bff4-34ee44cb5a11	7	payment	payment.refunded.v1	01a2b493-9112-7725-9b25-cb852557fdb7	2	1	2026-12-26 22:58:20.917919+00
01a2b493-99a1-718f-96e2-b3173fe80991	8	order	order.confirmed.v1	01a2b493-9913-763e-a903-274931147dd7	2	1	2026-12-26 22:58:21.849761+00
01a2b493-a6eb-7635-87d7-879a353de20c	9	order	order.cancelled.v1	01a2b493-a580-7669-9060-f95d9c7c19f9	2	1	2026-12-26 22:58:25.165365+00
01a2b493-a6fc-70a9-9ef2-9e7a57560f38	10	order	order.cancelled.v1	01a2b493-9913-763e-a903-274931147dd7	3	1	2026-12-26 22:58:25.307642+00
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.members (name, available, since, expires_at) FROM stdin;
vm:8220	t	2026-12-26 22:58:16.944819+00	2026-12-26 22:58:59.385968+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
689a99ff-4043-5ef6-921a-8378842de7f7	0	1	01a2b493-90a4-7035-91d4-e48b1d182888	paid	order_confirmed	sent	\N	paid@mail.example
ce0c9148-11f8-55cb-aa41-8eaeb86296e6	3	1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	voided	order_cancelled	sent	\N	voided@mail.example
95c7c179-7a04-54e8-a2d6-d81f850b3e6b	1	1	01a2b493-90f3-737e-88e9-129e8c2fba45	declined	order_cancelled	sent	\N	declined@mail.example
64a01285-b165-56a3-910b-702ef53d1a43	1	1	01a2b493-9106-75d9-b49a-87b6e4c46a31	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
fff4b871-3646-5a50-953a-2d12f7741090	3	1	01a2b493-9112-7725-9b25-cb852557fdb7	refunded	order_confirmed	sent	\N	refunded@mail.example
3d54a260-b096-53b3-9bcf-c9ab7c243414	3	1	01a2b493-9112-7725-9b25-cb852557fdb7	refunded	order_cancelled	sent	\N	refunded@mail.example
eb07f759-c93c-54a9-b3fe-6f739d87d8c9	3	1	01a2b493-9112-7725-9b25-cb852557fdb7	refunded	payment_refunded	sent	\N	refunded@mail.example
663b8fbc-c50e-55bf-a228-d20554698d59	3	1	01a2b493-9913-763e-a903-274931147dd7	refunding	order_confirmed	sent	\N	refunding@mail.example
8a1da9a4-1b4d-5b02-9ffb-98c5fbd6a31d	1	0	01a2b493-a580-7669-9060-f95d9c7c19f9	voiding	order_cancelled	waiting	\N	voiding@mail.example
a74f032e-919f-5630-8601-a9f81c4e37ce	3	0	01a2b493-9913-763e-a903-274931147dd7	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261226; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261226 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2b493-9306-706e-b072-62f3d3f227d5	1	0	notification.sent.v1	01a2b493-90a4-7035-91d4-e48b1d182888	1	{"kind": "order_confirmed"}	01a2b493-90a0-757d-8569-48e9f9c57052	01a2b493-9236-74b6-ae50-762e88cac7e0	\N	2026-12-26 22:58:20.035702+00	2026-12-26 22:58:20.04796+00
01a2b493-9393-7014-a49d-277f01d69e0b	2	3	notification.sent.v1	01a2b493-9120-74c9-8bfe-18cf2ecfd987	1	{"kind": "order_cancelled"}	01a2b493-9143-7256-b8c4-4335fb59873e	01a2b493-9155-76fb-80e6-8f50adff1caa	\N	2026-12-26 22:58:20.174514+00	2026-12-26 22:58:20.207811+00
01a2b493-9402-71eb-adb3-67be25436ded	3	1	notification.sent.v1	01a2b493-90f3-737e-88e9-129e8c2fba45	1	{"kind": "order_cancelled"}	01a2b493-90f3-737e-88e9-129db1010bb7	01a2b493-93ae-77b1-8480-8e91078f85c0	\N	2026-12-26 22:58:20.285514+00	2026-12-26 22:58:20.322068+00
01a2b493-955a-703c-8a49-7a245d6ae079	4	1	notification.failed.v1	01a2b493-9106-75d9-b49a-87b6e4c46a31	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2b493-9105-74b4-a38a-a2f6dd8d3982	01a2b493-94ad-707d-8afb-3a880eea9a42	\N	2026-12-26 22:58:20.631974+00	2026-12-26 22:58:20.6648+00
01a2b493-96c1-7487-8672-d801257279a7	5	3	notification.sent.v1	01a2b493-9112-7725-9b25-cb852557fdb7	1	{"kind": "order_confirmed"}	01a2b493-9111-7745-bb93-b9c9ef8bfad0	01a2b493-94ad-707d-8afb-3a89050985ff	\N	2026-12-26 22:58:20.990074+00	2026-12-26 22:58:21.315421+00
01a2b493-971e-709b-a388-83af2ffa1fa6	6	3	notification.sent.v1	01a2b493-9112-7725-9b25-cb852557fdb7	1	{"kind": "order_cancelled"}	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-9519-74b0-8902-49111afb4e1f	\N	2026-12-26 22:58:21.080162+00	2026-12-26 22:58:21.315421+00
01a2b493-980b-768c-aa59-045f525cf931	7	3	notification.sent.v1	01a2b493-9112-7725-9b25-cb852557fdb7	1	{"kind": "payment_refunded"}	01a2b493-950b-70b4-95ba-98b389c3b3dc	01a2b493-965b-7457-bff4-34ee44cb5a11	\N	2026-12-26 22:58:21.320427+00	2026-12-26 22:58:21.496484+00
01a2b493-9a72-75c6-8f44-1d681384c3ca	8	3	notification.sent.v1	01a2b493-9913-763e-a903-274931147dd7	1	{"kind": "order_confirmed"}	01a2b493-990d-72b6-a7c2-ec700a690fc4	01a2b493-99a1-718f-96e2-b3173fe80991	\N	2026-12-26 22:58:21.900764+00	2026-12-26 22:58:21.957877+00
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	vm:8220	1
3	t	vm:8220	1
1	t	vm:8220	1
2	t	vm:8220	1
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.quarantine (subject) FROM stdin;
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 10, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 10, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 8, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.parked_position_seq', 1, false);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20261226 inbox_20261226_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20261226
    ADD CONSTRAINT inbox_20261226_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: notifications notifications_once; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.notifications
    ADD CONSTRAINT notifications_once UNIQUE (order_id, kind);


--
-- Name: notifications notifications_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.notifications
    ADD CONSTRAINT notifications_pkey PRIMARY KEY (id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20261226 outbox_20261226_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20261226
    ADD CONSTRAINT outbox_20261226_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_open ON public.effects USING btree (kind, seq) WHERE open;


--
-- Name: effects_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_subject ON public.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX idempotency_age ON public.idempotency USING btree (created_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_subject ON ONLY public.inbox USING btree (subject);


--
-- Name: inbox_20261226_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20261226_subject_idx ON public.inbox_20261226 USING btree (subject);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX invalidations_age ON public.invalidations USING btree (created_at);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261226_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261226_shard_seq_idx ON public.outbox_20261226 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261226_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261226_subject_idx ON public.outbox_20261226 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20261226_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261226_pkey;


--
-- Name: inbox_20261226_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261226_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261226_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261226_pkey;


--
-- Name: outbox_20261226_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261226_shard_seq_idx;


--
-- Name: outbox_20261226_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261226_subject_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_default_subject_idx;


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: notification_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO notification_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.day_floor(day date) TO notification_app;


--
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_day(parent text, day date) TO notification_app;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_day(parent text, day date) TO notification_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.alembic_version TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO notification_app;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.applied_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.applied_migrations TO notification_app;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.applied_migrations_position_seq TO notification_app;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.effects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO notification_app;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.effects_seq_seq TO notification_app;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.heartbeat TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO notification_app;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.idempotency TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO notification_app;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO notification_app;


--
-- Name: TABLE inbox_20261226; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20261226 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261226 TO notification_app;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO notification_app;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO notification_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.invalidations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO notification_app;


--
-- Name: TABLE members; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.members TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.members TO notification_app;


--
-- Name: TABLE notifications; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.notifications TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.notifications TO notification_app;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO notification_app;


--
-- Name: TABLE outbox_20261226; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20261226 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261226 TO notification_app;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_blocked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO notification_app;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO notification_app;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO notification_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.parked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO notification_app;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO notification_app;


--
-- Name: TABLE partitions; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.partitions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partitions TO notification_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.quarantine TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO notification_app;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.suspects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT USAGE ON SEQUENCES  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT ALL ON FUNCTIONS  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: public; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;
ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO notification_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


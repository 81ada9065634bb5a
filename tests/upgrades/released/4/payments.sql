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
-- Name: inbox_20261229; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_20261229 OWNER TO payment_owner;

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
-- Name: outbox_20261229; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_20261229 OWNER TO payment_owner;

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
    provider_id text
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
-- Name: timers; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.timers (
    aggregate_id uuid NOT NULL,
    kind text NOT NULL,
    payload jsonb NOT NULL,
    correlation_id uuid NOT NULL,
    traceparent text,
    due_at timestamp with time zone NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    error text
);


ALTER TABLE public.timers OWNER TO payment_owner;

--
-- Name: inbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0002_asynchronous
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-29 06:15:33.473658+00
2	0002_asynchronous	0001	2026-12-29 06:15:33.473658+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome) FROM stdin;
01a2c070-fcd7-734c-8d2b-4a88d77ab0cd	1	charge	01a2c070-fbf0-7251-bfde-3588a15f6c03	01a2c070-fbf0-7251-bfde-3588a15f6c03	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2c070-fbee-77b9-b3dc-a8ee303fd459	01a2c070-fc5f-727d-9b63-2e5e48ea2250	\N	1	0	2026-12-29 06:15:59.883025+00	2026-12-29 06:15:59.883025+00	\N	2026-12-29 06:16:29.883025+00	2026-12-29 06:16:00.027081+00	done
01a2c070-fcff-7079-a500-d775fe8d87ed	2	charge	01a2c070-fc88-73d1-803a-5f34900429cb	01a2c070-fc88-73d1-803a-5f34900429cb	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	3	01a2c070-fc85-7503-a893-003528f1f2c9	01a2c070-fc8c-75b7-8b8a-829c166ca03f	\N	1	0	2026-12-29 06:15:59.98714+00	2026-12-29 06:15:59.98714+00	\N	2026-12-29 06:16:29.98714+00	2026-12-29 06:16:00.174164+00	done
01a2c070-fd00-76ec-85ad-ae0f7849a8d8	3	charge	01a2c070-fcb2-7122-8e30-13eb61a04b9c	01a2c070-fcb2-7122-8e30-13eb61a04b9c	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2c070-fcad-7338-8d19-7114d4983f1a	01a2c070-fcbc-7226-b74c-050a47df8762	\N	1	0	2026-12-29 06:15:59.98714+00	2026-12-29 06:15:59.98714+00	\N	2026-12-29 06:16:29.98714+00	2026-12-29 06:16:00.174164+00	done
01a2c070-fd1d-779a-bc9a-1af8b1f3427b	4	charge	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2c070-fcdb-76f1-b9df-413c445c8d53	01a2c070-fce9-704f-8d53-a9fac0071975	\N	1	0	2026-12-29 06:16:00.0112+00	2026-12-29 06:16:00.0112+00	\N	2026-12-29 06:16:30.0112+00	2026-12-29 06:16:00.174164+00	done
01a2c070-fd3c-7296-bfec-fe4b008c9a19	5	charge	01a2c070-fcfa-743c-a4ce-25aec1831bd6	01a2c070-fcfa-743c-a4ce-25aec1831bd6	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	2	01a2c070-fcf9-73e9-8cd4-333e95c125f8	01a2c070-fd09-7599-85ea-57f9a157a24c	\N	1	0	2026-12-29 06:16:00.049934+00	2026-12-29 06:16:00.049934+00	2026-12-29 06:16:10.070926+00	2026-12-29 06:16:30.049934+00	2026-12-29 06:16:00.182993+00	superseded
01a2c070-fde2-7348-baef-66c79b7c3028	6	void	01a2c070-fcfa-743c-a4ce-25aec1831bd6	01a2c070-fcfa-743c-a4ce-25aec1831bd6	{"provider_id": null}	2	01a2c070-fd1b-768e-a743-3935a1c68b5b	01a2c070-fd36-70d7-befe-6bef33c9a630	\N	1	0	2026-12-29 06:16:00.182993+00	2026-12-29 06:16:00.182993+00	\N	\N	2026-12-29 06:16:00.290268+00	done
01a2c070-fedb-74e3-b7cd-c6a6c15580bd	7	refund	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	{"provider_id": "ch_ff7a3963c44ad3c2d4e52d3a"}	1	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fe94-7543-a579-f15b6bef4ff0	\N	1	0	2026-12-29 06:16:00.463309+00	2026-12-29 06:16:00.463309+00	\N	\N	2026-12-29 06:16:00.498883+00	done
01a2c071-02f3-714d-8e82-817639b9f215	8	charge	01a2c071-029e-71e0-ba8f-983e5a930520	01a2c071-029e-71e0-ba8f-983e5a930520	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	0	01a2c071-029e-71e0-ba8f-983df745d84f	01a2c071-02ac-71a7-92be-fa18eb0b572a	\N	1	0	2026-12-29 06:16:01.485431+00	2026-12-29 06:16:01.485431+00	\N	2026-12-29 06:16:31.485431+00	2026-12-29 06:16:01.558785+00	done
01a2c071-0313-72d7-aadf-88e08126519f	9	charge	01a2c071-02c0-7214-9869-a1614f0f217a	01a2c071-02c0-7214-9869-a1614f0f217a	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2c071-02bf-76fa-91a4-4576ae4e20f7	01a2c071-02c3-72ee-beeb-864e06f67f63	\N	1	0	2026-12-29 06:16:01.540597+00	2026-12-29 06:16:01.540597+00	\N	2026-12-29 06:16:31.540597+00	2026-12-29 06:16:01.612499+00	done
01a2c071-0314-73ce-a336-5bd3fe145f64	10	charge	01a2c071-02da-71b2-b20f-bf73df968cc4	01a2c071-02da-71b2-b20f-bf73df968cc4	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2c071-02d9-7119-93b7-171fdd91b540	01a2c071-02e0-721b-b39c-23cfbc0eb904	\N	1	0	2026-12-29 06:16:01.540597+00	2026-12-29 06:16:01.540597+00	\N	2026-12-29 06:16:31.540597+00	2026-12-29 06:16:01.612499+00	done
01a2c071-04c7-7131-b769-a3e48c68c659	11	check	01a2c071-029e-71e0-ba8f-983e5a930520	01a2c071-029e-71e0-ba8f-983e5a930520	{"polls": 0, "trigger": "webhook", "provider_id": "ch_a0976cc23b81ed89c7c2b9e0"}	0	01a2c071-0485-7479-acc0-3078956dd0f5	\N	\N	1	0	2026-12-29 06:16:01.975526+00	2026-12-29 06:16:01.975526+00	\N	\N	2026-12-29 06:16:02.026212+00	done
01a2c071-05a9-700f-b1c1-24f33355276a	12	refund	01a2c071-02da-71b2-b20f-bf73df968cc4	01a2c071-02da-71b2-b20f-bf73df968cc4	{"provider_id": "ch_b3377961007444a932b0085e"}	0	01a2c071-0554-70ad-9f46-52a0b76862e5	01a2c071-055f-70f4-9cbc-424fec7c99cc	\N	1	0	2026-12-29 06:16:02.174104+00	2026-12-29 06:16:02.174104+00	\N	\N	2026-12-29 06:16:02.275268+00	done
01a2c071-0660-73ed-937b-346a0f8e24b3	13	charge	01a2c071-0645-7414-b1fc-e23a27c3b204	01a2c071-0645-7414-b1fc-e23a27c3b204	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2c071-0642-77e7-8602-ae04cec1b026	01a2c071-0649-749f-adb4-162fdcbf39cf	\N	1	0	2026-12-29 06:16:02.392175+00	2026-12-29 06:16:02.392175+00	\N	2026-12-29 06:16:32.392175+00	2026-12-29 06:16:02.42603+00	done
01a2c071-094c-724f-b95c-55fd2c6f6257	17	charge	01a2c071-091a-7033-8836-fbc01b6d532a	01a2c071-091a-7033-8836-fbc01b6d532a	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2c071-0919-761d-bf0e-10a521047bb7	01a2c071-091d-763d-a93d-460f19de228d	\N	1	0	2026-12-29 06:16:03.141406+00	2026-12-29 06:16:03.141406+00	2026-12-29 06:16:13.149377+00	2026-12-29 06:16:33.141406+00	2026-12-29 06:16:03.345061+00	superseded
01a2c071-092b-737d-b3fb-bd05ab804ded	16	charge	01a2c071-08f2-76b0-9d52-3bcebfa5d489	01a2c071-08f2-76b0-9d52-3bcebfa5d489	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2c071-08f1-73b7-aca5-2a0ce73a3434	01a2c071-08f6-7467-b6c4-032c358b6858	\N	2	0	2026-12-29 06:16:03.11207+00	2026-12-29 06:16:08.126548+00	\N	2026-12-29 06:16:33.11207+00	\N	TimeoutError
01a2c071-0a1b-7759-be2f-63505d4ff8de	19	void	01a2c071-091a-7033-8836-fbc01b6d532a	01a2c071-091a-7033-8836-fbc01b6d532a	{"provider_id": null}	2	01a2c071-09de-74e7-966b-9a5d678ede96	01a2c071-09eb-77df-86f9-a61541098031	\N	2	0	2026-12-29 06:16:03.345061+00	2026-12-29 06:16:08.19714+00	\N	\N	\N	TimeoutError
01a2c071-0a52-77b0-aafa-9eadcc618261	20	refund	01a2c071-0645-7414-b1fc-e23a27c3b204	01a2c071-0645-7414-b1fc-e23a27c3b204	{"provider_id": "ch_e6dd6ef383147a152dcba3bd"}	0	01a2c071-0a01-72c8-8fd5-9bc326de4c11	01a2c071-0a08-7511-81f1-a87031e28a2e	\N	2	0	2026-12-29 06:16:03.398206+00	2026-12-29 06:16:08.478463+00	\N	\N	\N	TimeoutError
01a2c071-16f5-7285-ba5e-0d56917948e5	25	check	01a2c071-02c0-7214-9869-a1614f0f217a	01a2c071-02c0-7214-9869-a1614f0f217a	{"polls": 1, "trigger": "poll", "provider_id": "ch_4c4a4134a71978f78c9b32f9"}	2	01a2c071-02bf-76fa-91a4-4576ae4e20f7	\N	\N	1	0	2026-12-29 06:16:06.633776+00	2026-12-29 06:16:08.695534+00	\N	\N	\N	TimeoutError
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-29 06:16:02.63712+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	8a703fae-56fe-4d6b-84a1-a60e328c42e0	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261229; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261229 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2c070-fc5f-727d-9b63-2e5e48ea2250	1	order	order.placed.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	1	2026-12-29 06:15:59.883025+00
01a2c070-fc8c-75b7-8b8a-829c166ca03f	2	order	order.placed.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	1	2026-12-29 06:15:59.98714+00
01a2c070-fcbc-7226-b74c-050a47df8762	3	order	order.placed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	1	2026-12-29 06:15:59.98714+00
01a2c070-fce9-704f-8d53-a9fac0071975	4	order	order.placed.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	1	2026-12-29 06:16:00.0112+00
01a2c070-fd09-7599-85ea-57f9a157a24c	5	order	order.placed.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	1	2026-12-29 06:16:00.049934+00
01a2c070-fd36-70d7-befe-6bef33c9a630	6	order	order.cancelled.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	2	1	2026-12-29 06:16:00.182993+00
01a2c070-fe51-75ef-b182-782f0a5f5fce	7	order	order.cancelled.v1	01a2c070-fc88-73d1-803a-5f34900429cb	2	1	2026-12-29 06:16:00.408021+00
01a2c070-fe94-7543-a579-f15b6bef4ff0	8	order	order.cancelled.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	3	1	2026-12-29 06:16:00.463309+00
01a2c071-02ac-71a7-92be-fa18eb0b572a	9	order	order.placed.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	1	2026-12-29 06:16:01.485431+00
01a2c071-02c3-72ee-beeb-864e06f67f63	10	order	order.placed.v1	01a2c071-02c0-7214-9869-a1614f0f217a	1	1	2026-12-29 06:16:01.540597+00
01a2c071-02e0-721b-b39c-23cfbc0eb904	11	order	order.placed.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	1	2026-12-29 06:16:01.540597+00
01a2c071-0468-733e-b412-598a55d26e0b	12	webhook:provider	charge.updated	01a2c071-029e-71e0-ba8f-983e5a930520	0	1	2026-12-29 06:16:01.975526+00
01a2c071-055f-70f4-9cbc-424fec7c99cc	13	order	order.cancelled.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	3	1	2026-12-29 06:16:02.174104+00
01a2c071-0649-749f-adb4-162fdcbf39cf	14	order	order.placed.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	1	2026-12-29 06:16:02.392175+00
01a2c071-073e-7082-8387-61593f76db48	16	order	order.placed.v1	01a2c071-0735-716d-be6b-585f5f78c958	1	1	2026-12-29 06:16:02.669482+00
01a2c071-08f6-7467-b6c4-032c358b6858	17	order	order.placed.v1	01a2c071-08f2-76b0-9d52-3bcebfa5d489	1	1	2026-12-29 06:16:03.11207+00
01a2c071-091d-763d-a93d-460f19de228d	18	order	order.placed.v1	01a2c071-091a-7033-8836-fbc01b6d532a	1	1	2026-12-29 06:16:03.141406+00
01a2c071-09eb-77df-86f9-a61541098031	19	order	order.cancelled.v1	01a2c071-091a-7033-8836-fbc01b6d532a	2	1	2026-12-29 06:16:03.345061+00
01a2c071-0a08-7511-81f1-a87031e28a2e	20	order	order.cancelled.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	3	1	2026-12-29 06:16:03.398206+00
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
-- Data for Name: outbox_20261229; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20261229 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2c070-fd7e-7308-829c-f0f694ab080d	1	3	payment.captured.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	{"currency": "EUR", "amount_cents": 4500}	01a2c070-fbee-77b9-b3dc-a8ee303fd459	01a2c070-fc5f-727d-9b63-2e5e48ea2250	\N	2026-12-29 06:16:00.027081+00	2026-12-29 06:16:00.027081+00
01a2c070-fdc7-72f3-9a59-0630ee6e5e0d	2	3	payment.declined.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	{"reason": "card_declined"}	01a2c070-fc85-7503-a893-003528f1f2c9	01a2c070-fc8c-75b7-8b8a-829c166ca03f	\N	2026-12-29 06:16:00.174164+00	2026-12-29 06:16:00.174164+00
01a2c070-fdcb-77c8-8ca9-bc5c7e686312	3	0	payment.captured.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	{"currency": "EUR", "amount_cents": 4500}	01a2c070-fcad-7338-8d19-7114d4983f1a	01a2c070-fcbc-7226-b74c-050a47df8762	\N	2026-12-29 06:16:00.174164+00	2026-12-29 06:16:00.174164+00
01a2c070-fdcb-77c8-8ca9-bc5df60657eb	4	1	payment.captured.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	{"currency": "EUR", "amount_cents": 4500}	01a2c070-fcdb-76f1-b9df-413c445c8d53	01a2c070-fce9-704f-8d53-a9fac0071975	\N	2026-12-29 06:16:00.174164+00	2026-12-29 06:16:00.174164+00
01a2c070-fe33-714b-ad69-fdc5a57c90cb	5	2	payment.voided.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	{}	01a2c070-fd1b-768e-a743-3935a1c68b5b	01a2c070-fd36-70d7-befe-6bef33c9a630	\N	2026-12-29 06:16:00.290268+00	2026-12-29 06:16:00.290268+00
01a2c070-fef6-74a0-b595-f04ee2e78049	6	1	payment.refunded.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fe94-7543-a579-f15b6bef4ff0	\N	2026-12-29 06:16:00.498883+00	2026-12-29 06:16:00.498883+00
01a2c071-031b-72f6-a220-195cc339a771	7	0	payment.action_required.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	{"url": "http://localhost:8191/bank/ch_a0976cc23b81ed89c7c2b9e0", "ttl_seconds": 600.0, "client_secret": null}	01a2c071-029e-71e0-ba8f-983df745d84f	01a2c071-02ac-71a7-92be-fa18eb0b572a	\N	2026-12-29 06:16:01.558785+00	2026-12-29 06:16:01.558785+00
01a2c071-0356-7228-8044-fc922f3d2f51	8	2	payment.action_required.v1	01a2c071-02c0-7214-9869-a1614f0f217a	1	{"url": "http://localhost:8191/bank/ch_4c4a4134a71978f78c9b32f9", "ttl_seconds": 600.0, "client_secret": null}	01a2c071-02bf-76fa-91a4-4576ae4e20f7	01a2c071-02c3-72ee-beeb-864e06f67f63	\N	2026-12-29 06:16:01.612499+00	2026-12-29 06:16:01.612499+00
01a2c071-0356-7228-8044-fc93f5a245d5	9	0	payment.captured.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	{"currency": "EUR", "amount_cents": 4500}	01a2c071-02d9-7119-93b7-171fdd91b540	01a2c071-02e0-721b-b39c-23cfbc0eb904	\N	2026-12-29 06:16:01.612499+00	2026-12-29 06:16:01.612499+00
01a2c071-04ee-75ad-b0a7-5153b6f32a83	10	0	payment.captured.v1	01a2c071-029e-71e0-ba8f-983e5a930520	2	{"currency": "EUR", "amount_cents": 4500}	01a2c071-0485-7479-acc0-3078956dd0f5	\N	\N	2026-12-29 06:16:02.026212+00	2026-12-29 06:16:02.026212+00
01a2c071-0682-7707-a3f0-0e6105048a9f	11	0	payment.captured.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	{"currency": "EUR", "amount_cents": 4500}	01a2c071-0642-77e7-8602-ae04cec1b026	01a2c071-0649-749f-adb4-162fdcbf39cf	\N	2026-12-29 06:16:02.42603+00	2026-12-29 06:16:02.42603+00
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
01a2c071-073e-7082-8387-61593f76db48	1	order	order.placed.v1	01a2c071-0735-716d-be6b-585f5f78c958	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132633037312d303733652d373038322d383338372d363135393366373664623438222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132633037312d303733352d373136642d626536622d353835663566373863393538222c2274696d65223a22323032362d31322d32395430363a31363a30322e3631363139305a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d30355430363a31363a30322e3631363139305a227d2c22636f7272656c6174696f6e6964223a2230316132633037312d303733342d373030392d393633612d346565343630363664396264222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a302c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2c071-0735-716d-be6b-585f5f78c958, 0, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null).\n[SQL: WITH wrote_new_payments AS (INSERT INTO "payments" ("reason", "provider_id", "customer", "amount_cents", "currency", "email", "status", "id", "partition", "version") SELECT row."reason", row."provider_id", row."customer", row."amount_cents", row."currency", row."email", row."status", row."id", row."partition", row."version" FROM unnest(CAST($1 AS text[])) AS given (text)\n    CROSS JOIN LATERAL json_populate_record(CAST(NULL AS "payments"), CAST(given.text AS json)) AS row ORDER BY row.id), wrote_effects AS (\n    INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent,\n                         give_up_at, attempt, leased_until)\n    SELECT id, kind, subject, aggregate_id, CAST(payload AS jsonb), partition, correlation_id, causation_id,\n           traceparent, now() + make_interval(secs => give_up),\n           CASE WHEN leased THEN 1 ELSE 0 END,\n           CASE WHEN leased THEN clock_timestamp() + make_interval(secs => $2) END\n    FROM (SELECT row.*, hand_over AND row_number() OVER (PARTITION BY row.subject ORDER BY row.n) = 1 AND NOT EXISTS (\n              SELECT FROM effects AS earlier WHERE earlier.subject = row.subject AND done_at IS NULL) AS leased\n          FROM unnest(CAST($3 AS uuid[]), CAST($4 AS text[]), CAST($5 AS uuid[]),\n                      CAST($6 AS uuid[]), CAST($7 AS text[]),\n                      CAST($8 AS int[]), CAST($9 AS uuid[]),\n                      CAST($10 AS uuid[]), CAST($11 AS text[]),\n                      CAST($12 AS float8[]), CAST($13 AS bool[]))\n               WITH ORDINALITY AS row (id, kind, subject, aggregate_id, payload, partition, correlation_id,\n                                       causation_id, traceparent, give_up, hand_over, n))	2026-12-29 06:16:02.669482+00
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

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id) FROM stdin;
01a2c070-fbf0-7251-bfde-3588a15f6c03	3	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-29 06:16:00.027081+00	\N	ch_4045ed38b2a6ded8f29ef83b
01a2c070-fcb2-7122-8e30-13eb61a04b9c	0	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-29 06:16:00.174164+00	\N	ch_881dae3d44e8f664ff42a967
01a2c070-fc88-73d1-803a-5f34900429cb	3	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_909655a64c750e1a3b93130c
01a2c070-fcfa-743c-a4ce-25aec1831bd6	2	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N
01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	2	refunded	\N	refunded	4500	EUR	refunded@mail.example	2026-12-29 06:16:00.174164+00	2026-12-29 06:16:00.498883+00	ch_ff7a3963c44ad3c2d4e52d3a
01a2c071-02c0-7214-9869-a1614f0f217a	2	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_4c4a4134a71978f78c9b32f9
01a2c071-029e-71e0-ba8f-983e5a930520	0	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2026-12-29 06:16:02.026212+00	\N	ch_a0976cc23b81ed89c7c2b9e0
01a2c071-02da-71b2-b20f-bf73df968cc4	0	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2026-12-29 06:16:01.612499+00	\N	ch_b3377961007444a932b0085e
01a2c071-08f2-76b0-9d52-3bcebfa5d489	1	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N
01a2c071-091a-7033-8836-fbc01b6d532a	2	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N
01a2c071-0645-7414-b1fc-e23a27c3b204	0	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-29 06:16:02.42603+00	\N	ch_e6dd6ef383147a152dcba3bd
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2c071-0735-716d-be6b-585f5f78c958
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-28	2026-12-29 06:15:58.403467+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2c071-073e-7082-8387-61593f76db48	0	2026-12-29 06:16:06.330574+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2c071-02da-71b2-b20f-bf73df968cc4	poll	{"number": 1}	01a2c071-0554-70ad-9f46-52a0b76862e5	\N	2026-12-29 06:16:07.275268+00	2026-12-29 06:16:07.275268+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 25, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 20, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 11, true);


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
-- Name: inbox_20261229 inbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20261229
    ADD CONSTRAINT inbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261229 outbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20261229
    ADD CONSTRAINT outbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: payments payments_status; Type: CHECK CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE public.payments
    ADD CONSTRAINT payments_status CHECK ((status = ANY (ARRAY['pending'::text, 'requires_action'::text, 'captured'::text, 'declined'::text, 'voiding'::text, 'voided'::text, 'refunding'::text, 'refund_pending'::text, 'refunded'::text]))) NOT VALID;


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
-- Name: timers timers_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (aggregate_id, kind);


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
-- Name: inbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20261229_subject_idx ON public.inbox_20261229 USING btree (subject);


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
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261229_shard_seq_idx ON public.outbox_20261229 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261229_subject_idx ON public.outbox_20261229 USING btree (subject);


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
-- Name: timers_due; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX timers_due ON public.timers USING btree (due_at);


--
-- Name: timers_next; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX timers_next ON public.timers USING btree (kind, next_attempt_at);


--
-- Name: inbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261229_pkey;


--
-- Name: inbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261229_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261229_pkey;


--
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261229_shard_seq_idx;


--
-- Name: outbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261229_subject_idx;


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
-- Name: TABLE inbox_20261229; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261229 TO payment_app;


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
-- Name: TABLE outbox_20261229; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261229 TO payment_app;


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
-- Name: TABLE timers; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.timers TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.timers TO payment_app;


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


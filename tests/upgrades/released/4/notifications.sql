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
-- Name: inbox_20261229; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20261229 OWNER TO notification_owner;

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
-- Name: outbox_20261229; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20261229 OWNER TO notification_owner;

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
-- Name: inbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261229; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261229 FOR VALUES FROM ('01a2bf18-c000-0000-0000-000000000000') TO ('01a2c43f-1c00-0000-0000-000000000000');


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
1	0001	0001	2026-12-29 06:15:33.014819+00
2	0002	0001	2026-12-29 06:15:33.014819+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome) FROM stdin;
01a2c070-fe2b-752d-81ef-fff16a946a1e	1	mail	01a2c070-fcfa-743c-a4ce-25aec1831bd6	f6f551e8-6ea8-5f1d-b165-4de77fa181c7	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fcfa-743c-a4ce-25aec1831bd6", "template": "order_cancelled", "amount_cents": 4500}	2	01a2c070-fd1b-768e-a743-3935a1c68b5b	01a2c070-fd36-70d7-befe-6bef33c9a630	\N	1	0	2026-12-29 06:16:00.205441+00	2026-12-29 06:16:00.205441+00	\N	\N	2026-12-29 06:16:00.596844+00	done
01a2c070-fe6e-735f-8815-ce2c5a561304	2	mail	01a2c070-fbf0-7251-bfde-3588a15f6c03	e06311fe-9b79-578e-a172-0ac4c53bccb8	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fbf0-7251-bfde-3588a15f6c03", "template": "order_confirmed", "amount_cents": 4500}	3	01a2c070-fbee-77b9-b3dc-a8ee303fd459	01a2c070-fe31-724f-b021-e047b2cc0c1c	\N	1	0	2026-12-29 06:16:00.363011+00	2026-12-29 06:16:00.363011+00	\N	\N	2026-12-29 06:16:00.596844+00	done
01a2c070-feaf-7384-b005-dddbbcbd9249	3	mail	01a2c070-fc88-73d1-803a-5f34900429cb	cdf185fc-30e2-5c66-ac96-4f40c44d34b5	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fc88-73d1-803a-5f34900429cb", "template": "order_cancelled", "amount_cents": 4500}	3	01a2c070-fc85-7503-a893-003528f1f2c9	01a2c070-fe51-75ef-b182-782f0a5f5fce	\N	1	0	2026-12-29 06:16:00.413601+00	2026-12-29 06:16:00.413601+00	\N	\N	2026-12-29 06:16:00.596844+00	done
01a2c070-feb5-71d2-9ea7-262b96b2ec56	4	mail	01a2c070-fcb2-7122-8e30-13eb61a04b9c	550154e5-e5c4-5250-8ed5-2ab9e67ae144	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fcb2-7122-8e30-13eb61a04b9c", "template": "order_confirmed", "amount_cents": 4500}	0	01a2c070-fcad-7338-8d19-7114d4983f1a	01a2c070-fe51-75ef-b182-783001c0ea73	\N	1	0	2026-12-29 06:16:00.413601+00	2026-12-29 06:16:00.413601+00	\N	\N	2026-12-29 06:16:00.596844+00	done
01a2c070-feee-7462-a410-58e5a01a621b	5	mail	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	f47965da-1116-5141-a49d-acd47ce79a32	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fcdf-7736-ad29-bc1a00cd48cd", "template": "order_confirmed", "amount_cents": 4500}	1	01a2c070-fcdb-76f1-b9df-413c445c8d53	01a2c070-fe51-75ef-b182-7831c419be3f	\N	1	0	2026-12-29 06:16:00.466841+00	2026-12-29 06:16:00.466841+00	\N	\N	2026-12-29 06:16:00.596844+00	done
01a2c070-feef-756d-ba5f-c81982591306	6	mail	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	519eb42a-91e9-5dc0-adb9-39a630ece3ee	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fcdf-7736-ad29-bc1a00cd48cd", "template": "order_cancelled", "amount_cents": 4500}	1	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fe94-7543-a579-f15b6bef4ff0	\N	1	0	2026-12-29 06:16:00.466841+00	2026-12-29 06:16:00.466841+00	\N	\N	2026-12-29 06:16:00.8289+00	done
01a2c071-05a2-7301-8c04-76c65862cde0	9	mail	01a2c071-029e-71e0-ba8f-983e5a930520	be49d31b-dfe7-58ab-8f8b-68daa8256654	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c071-029e-71e0-ba8f-983e5a930520", "template": "order_confirmed", "amount_cents": 4500}	0	01a2c071-0485-7479-acc0-3078956dd0f5	01a2c071-0506-7108-bf62-94b66a16f9c4	\N	1	0	2026-12-29 06:16:02.157375+00	2026-12-29 06:16:02.157375+00	\N	\N	2026-12-29 06:16:02.277109+00	done
01a2c070-ff2a-76ba-b37a-31795aae2669	7	mail	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	44cc4618-cece-5331-a5ab-346e24388d59	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c070-fcdf-7736-ad29-bc1a00cd48cd", "template": "payment_refunded", "amount_cents": 4500}	1	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fef6-74a0-b595-f04ee2e78049	\N	1	0	2026-12-29 06:16:00.546987+00	2026-12-29 06:16:00.546987+00	\N	\N	2026-12-29 06:16:01.048479+00	done
01a2c071-03bb-7014-b82c-5a449336493d	8	mail	01a2c071-02da-71b2-b20f-bf73df968cc4	503c0606-7c22-5c98-8e5a-35b5471bd9fc	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c071-02da-71b2-b20f-bf73df968cc4", "template": "order_confirmed", "amount_cents": 4500}	0	01a2c071-02d9-7119-93b7-171fdd91b540	01a2c071-0391-7315-bad6-b6142cbff2ed	\N	1	0	2026-12-29 06:16:01.710399+00	2026-12-29 06:16:01.710399+00	\N	\N	2026-12-29 06:16:01.741377+00	done
01a2c071-05d4-7463-804c-45f76ffe0b57	10	mail	01a2c071-02da-71b2-b20f-bf73df968cc4	dc88fc5f-ea32-574f-b20f-f7565daba2f1	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2c071-02da-71b2-b20f-bf73df968cc4", "template": "order_cancelled", "amount_cents": 4500}	0	01a2c071-0554-70ad-9f46-52a0b76862e5	01a2c071-055f-70f4-9cbc-424fec7c99cc	\N	1	0	2026-12-29 06:16:02.222145+00	2026-12-29 06:16:02.222145+00	\N	\N	2026-12-29 06:16:02.499846+00	done
01a2c071-06af-7150-8756-2a1a04c7b07d	11	mail	01a2c071-0645-7414-b1fc-e23a27c3b204	6dfd237a-b1eb-5ec1-9d84-15cadf11b80d	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2c071-0645-7414-b1fc-e23a27c3b204", "template": "order_confirmed", "amount_cents": 4500}	0	01a2c071-0642-77e7-8602-ae04cec1b026	01a2c071-069a-77f3-b3e5-402f49180ef6	\N	1	0	2026-12-29 06:16:02.475109+00	2026-12-29 06:16:02.475109+00	\N	\N	2026-12-29 06:16:02.719932+00	done
01a2c071-0a17-77be-9fc0-b39d7cec6d89	12	mail	01a2c071-091a-7033-8836-fbc01b6d532a	ba3e906e-a406-5ee8-aa50-de2162a34c94	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2c071-091a-7033-8836-fbc01b6d532a", "template": "order_cancelled", "amount_cents": 4500}	2	01a2c071-09de-74e7-966b-9a5d678ede96	01a2c071-09eb-77df-86f9-a61541098031	\N	6	0	2026-12-29 06:16:03.339427+00	2026-12-29 06:16:32.075684+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message
01a2c071-0a50-74d4-b58f-005f263ce74c	13	mail	01a2c071-0645-7414-b1fc-e23a27c3b204	971da4a0-eacd-5aca-a83b-9109169f798f	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2c071-0645-7414-b1fc-e23a27c3b204", "template": "order_cancelled", "amount_cents": 4500}	0	01a2c071-0a01-72c8-8fd5-9bc326de4c11	01a2c071-0a08-7511-81f1-a87031e28a2e	\N	7	0	2026-12-29 06:16:03.390843+00	2026-12-29 06:16:24.715569+00	2026-12-29 06:16:34.899829+00	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-29 06:16:14.891518+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	20cb49c3-75bf-4f7d-9cd0-edfb4dc6d1ee	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261229; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261229 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2c070-fd36-70d7-befe-6bef33c9a630	1	order	order.cancelled.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	2	1	2026-12-29 06:16:00.205441+00
01a2c070-fe31-724f-b021-e047b2cc0c1c	2	order	order.confirmed.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	2	1	2026-12-29 06:16:00.363011+00
01a2c070-fe51-75ef-b182-782f0a5f5fce	3	order	order.cancelled.v1	01a2c070-fc88-73d1-803a-5f34900429cb	2	1	2026-12-29 06:16:00.413601+00
01a2c070-fe51-75ef-b182-783001c0ea73	4	order	order.confirmed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	2	1	2026-12-29 06:16:00.413601+00
01a2c070-fe51-75ef-b182-7831c419be3f	5	order	order.confirmed.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	2	1	2026-12-29 06:16:00.466841+00
01a2c070-fe94-7543-a579-f15b6bef4ff0	6	order	order.cancelled.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	3	1	2026-12-29 06:16:00.466841+00
01a2c070-fef6-74a0-b595-f04ee2e78049	7	payment	payment.refunded.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	2	1	2026-12-29 06:16:00.546987+00
01a2c071-0391-7315-bad6-b6142cbff2ed	8	order	order.confirmed.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	2	1	2026-12-29 06:16:01.710399+00
01a2c071-0506-7108-bf62-94b66a16f9c4	9	order	order.confirmed.v1	01a2c071-029e-71e0-ba8f-983e5a930520	2	1	2026-12-29 06:16:02.157375+00
01a2c071-055f-70f4-9cbc-424fec7c99cc	10	order	order.cancelled.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	3	1	2026-12-29 06:16:02.222145+00
01a2c071-069a-77f3-b3e5-402f49180ef6	11	order	order.confirmed.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	2	1	2026-12-29 06:16:02.475109+00
01a2c071-09eb-77df-86f9-a61541098031	12	order	order.cancelled.v1	01a2c071-091a-7033-8836-fbc01b6d532a	2	1	2026-12-29 06:16:03.339427+00
01a2c071-0a08-7511-81f1-a87031e28a2e	13	order	order.cancelled.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	3	1	2026-12-29 06:16:03.390843+00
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
vm:8220	t	2026-12-29 06:15:58.33147+00	2026-12-29 06:16:06.886618+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
cdf185fc-30e2-5c66-ac96-4f40c44d34b5	3	1	01a2c070-fc88-73d1-803a-5f34900429cb	declined	order_cancelled	sent	\N	declined@mail.example
e06311fe-9b79-578e-a172-0ac4c53bccb8	3	1	01a2c070-fbf0-7251-bfde-3588a15f6c03	paid	order_confirmed	sent	\N	paid@mail.example
f47965da-1116-5141-a49d-acd47ce79a32	1	1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	refunded	order_confirmed	sent	\N	refunded@mail.example
f6f551e8-6ea8-5f1d-b165-4de77fa181c7	2	1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	voided	order_cancelled	sent	\N	voided@mail.example
550154e5-e5c4-5250-8ed5-2ab9e67ae144	0	1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
519eb42a-91e9-5dc0-adb9-39a630ece3ee	1	1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	refunded	order_cancelled	sent	\N	refunded@mail.example
44cc4618-cece-5331-a5ab-346e24388d59	1	1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	refunded	payment_refunded	sent	\N	refunded@mail.example
503c0606-7c22-5c98-8e5a-35b5471bd9fc	0	1	01a2c071-02da-71b2-b20f-bf73df968cc4	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example
be49d31b-dfe7-58ab-8f8b-68daa8256654	0	1	01a2c071-029e-71e0-ba8f-983e5a930520	authenticated	order_confirmed	sent	\N	authenticated@mail.example
dc88fc5f-ea32-574f-b20f-f7565daba2f1	0	1	01a2c071-02da-71b2-b20f-bf73df968cc4	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example
6dfd237a-b1eb-5ec1-9d84-15cadf11b80d	0	1	01a2c071-0645-7414-b1fc-e23a27c3b204	refunding	order_confirmed	sent	\N	refunding@mail.example
ba3e906e-a406-5ee8-aa50-de2162a34c94	2	0	01a2c071-091a-7033-8836-fbc01b6d532a	voiding	order_cancelled	waiting	\N	voiding@mail.example
971da4a0-eacd-5aca-a83b-9109169f798f	0	0	01a2c071-0645-7414-b1fc-e23a27c3b204	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261229; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261229 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2c070-ff5b-741c-b46d-f3598571914f	1	2	notification.sent.v1	01a2c070-fcfa-743c-a4ce-25aec1831bd6	1	{"kind": "order_cancelled"}	01a2c070-fd1b-768e-a743-3935a1c68b5b	01a2c070-fd36-70d7-befe-6bef33c9a630	\N	2026-12-29 06:16:00.596844+00	2026-12-29 06:16:00.596844+00
01a2c070-ff5b-741c-b46d-f35ace93b9b8	2	3	notification.sent.v1	01a2c070-fbf0-7251-bfde-3588a15f6c03	1	{"kind": "order_confirmed"}	01a2c070-fbee-77b9-b3dc-a8ee303fd459	01a2c070-fe31-724f-b021-e047b2cc0c1c	\N	2026-12-29 06:16:00.596844+00	2026-12-29 06:16:00.596844+00
01a2c070-ff5b-741c-b46d-f35b98478516	3	0	notification.failed.v1	01a2c070-fcb2-7122-8e30-13eb61a04b9c	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2c070-fcad-7338-8d19-7114d4983f1a	01a2c070-fe51-75ef-b182-783001c0ea73	\N	2026-12-29 06:16:00.596844+00	2026-12-29 06:16:00.596844+00
01a2c070-ff5b-741c-b46d-f35c68a1ab48	4	3	notification.sent.v1	01a2c070-fc88-73d1-803a-5f34900429cb	1	{"kind": "order_cancelled"}	01a2c070-fc85-7503-a893-003528f1f2c9	01a2c070-fe51-75ef-b182-782f0a5f5fce	\N	2026-12-29 06:16:00.596844+00	2026-12-29 06:16:00.596844+00
01a2c070-ff5b-741c-b46d-f35da0743b5b	5	1	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	{"kind": "order_confirmed"}	01a2c070-fcdb-76f1-b9df-413c445c8d53	01a2c070-fe51-75ef-b182-7831c419be3f	\N	2026-12-29 06:16:00.596844+00	2026-12-29 06:16:00.596844+00
01a2c071-003f-7668-90ee-c9e7f7ac2629	6	1	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	{"kind": "order_cancelled"}	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fe94-7543-a579-f15b6bef4ff0	\N	2026-12-29 06:16:00.8289+00	2026-12-29 06:16:00.8289+00
01a2c071-014d-72ce-9952-22fe76e81ea7	7	1	notification.sent.v1	01a2c070-fcdf-7736-ad29-bc1a00cd48cd	1	{"kind": "payment_refunded"}	01a2c070-fe84-7644-a576-09df2278babf	01a2c070-fef6-74a0-b595-f04ee2e78049	\N	2026-12-29 06:16:01.048479+00	2026-12-29 06:16:01.048479+00
01a2c071-03d3-769e-9cb5-a60c637311f5	8	0	notification.sent.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	{"kind": "order_confirmed"}	01a2c071-02d9-7119-93b7-171fdd91b540	01a2c071-0391-7315-bad6-b6142cbff2ed	\N	2026-12-29 06:16:01.741377+00	2026-12-29 06:16:01.741377+00
01a2c071-05ec-71ec-8e2a-6a79c5ac4052	9	0	notification.sent.v1	01a2c071-029e-71e0-ba8f-983e5a930520	1	{"kind": "order_confirmed"}	01a2c071-0485-7479-acc0-3078956dd0f5	01a2c071-0506-7108-bf62-94b66a16f9c4	\N	2026-12-29 06:16:02.277109+00	2026-12-29 06:16:02.277109+00
01a2c071-06c6-7184-8b14-fa5662665747	10	0	notification.sent.v1	01a2c071-02da-71b2-b20f-bf73df968cc4	1	{"kind": "order_cancelled"}	01a2c071-0554-70ad-9f46-52a0b76862e5	01a2c071-055f-70f4-9cbc-424fec7c99cc	\N	2026-12-29 06:16:02.499846+00	2026-12-29 06:16:02.499846+00
01a2c071-07a5-7579-a07e-af8f3deebe12	11	0	notification.sent.v1	01a2c071-0645-7414-b1fc-e23a27c3b204	1	{"kind": "order_confirmed"}	01a2c071-0642-77e7-8602-ae04cec1b026	01a2c071-069a-77f3-b3e5-402f49180ef6	\N	2026-12-29 06:16:02.719932+00	2026-12-29 06:16:02.719932+00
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

SELECT pg_catalog.setval('public.effects_seq_seq', 13, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 13, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 11, true);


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
-- Name: inbox_20261229 inbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20261229
    ADD CONSTRAINT inbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261229 outbox_20261229_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20261229
    ADD CONSTRAINT outbox_20261229_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20261229_subject_idx ON public.inbox_20261229 USING btree (subject);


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
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261229_shard_seq_idx ON public.outbox_20261229 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261229_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261229_subject_idx ON public.outbox_20261229 USING btree (subject);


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
-- Name: inbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261229_pkey;


--
-- Name: inbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261229_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261229_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261229_pkey;


--
-- Name: outbox_20261229_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261229_shard_seq_idx;


--
-- Name: outbox_20261229_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261229_subject_idx;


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
-- Name: TABLE inbox_20261229; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261229 TO notification_app;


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
-- Name: TABLE outbox_20261229; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20261229 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261229 TO notification_app;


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


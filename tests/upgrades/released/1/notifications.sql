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
-- Name: drop_days(text, date); Type: FUNCTION; Schema: public; Owner: notification_owner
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


ALTER FUNCTION public.drop_days(parent text, before date) OWNER TO notification_owner;

--
-- Name: make_days(date, integer); Type: FUNCTION; Schema: public; Owner: notification_owner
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


ALTER FUNCTION public.make_days(first date, days integer) OWNER TO notification_owner;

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
-- Name: effects; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.effects OWNER TO notification_owner;

--
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO notification_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: notification_owner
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
-- Name: inbox_20261222; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20261222 OWNER TO notification_owner;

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
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    traceparent text
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO notification_owner;

--
-- Name: outbox_20261222; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20261222 OWNER TO notification_owner;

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
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone,
    traceparent text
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
-- Name: inbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261222; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261222 FOR VALUES FROM ('01a29b0c-3c00-0000-0000-000000000000') TO ('01a2a032-9800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0003
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, attempt, created_at, due_at, leased_until, give_up_at, done_at, outcome, traceparent) FROM stdin;
01a29fcb-408d-7441-96a6-9b15615fb799	mail	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	330169bd-36d2-5937-984e-ac34b608d506	{"kind": "order_cancelled", "email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "order_id": "01a29fcb-39cd-70ba-9f9e-56d6b558efa5", "total_cents": 4500}	1	01a29fcb-3b27-7174-9496-550e6a44c6b4	01a29fcb-3c12-776a-bc9d-05de3ec869da	1	2026-12-22 22:07:07.270866+00	2026-12-22 22:07:07.270866+00	\N	\N	2026-12-22 22:07:08.735033+00	done	\N
01a29fcb-4670-7747-883a-e57c90127b45	mail	01a29fcb-32e8-7336-964b-4c886bbf2a75	44115291-60e7-5042-ad85-65c0ac7333e5	{"kind": "order_confirmed", "email": "paid@mail.example", "currency": "EUR", "customer": "paid", "order_id": "01a29fcb-32e8-7336-964b-4c886bbf2a75", "total_cents": 4500}	1	01a29fcb-32b4-7606-9f33-100f0ea532bf	01a29fcb-3fc0-712b-93e5-3f4fd42944f4	1	2026-12-22 22:07:08.772991+00	2026-12-22 22:07:08.772991+00	\N	\N	2026-12-22 22:07:10.582219+00	done	\N
01a29fcb-4d0d-7369-a625-ee6a96bf2634	mail	01a29fcb-3543-76ef-8694-b80f829445d2	13cef6ba-9d48-5dcb-a1ac-55cc66cafabc	{"kind": "order_cancelled", "email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "order_id": "01a29fcb-3543-76ef-8694-b80f829445d2", "total_cents": 4500}	2	01a29fcb-352f-77a0-9196-67e26af2c29a	01a29fcb-4598-7231-881e-21cd2018ee78	1	2026-12-22 22:07:10.325204+00	2026-12-22 22:07:10.325204+00	\N	\N	2026-12-22 22:07:11.795+00	done	\N
01a29fcb-5364-7187-b36b-53f0495a79ef	mail	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	e2032c14-4900-5ec3-af00-d3b34221d40a	{"kind": "order_confirmed", "email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "order_id": "01a29fcb-3636-76a6-9cd0-82d039a1ddb0", "total_cents": 4500}	0	01a29fcb-360d-7775-8e7e-7e5acba19dd0	01a29fcb-4aba-70ca-bb3e-f2016f871bcf	1	2026-12-22 22:07:12.125756+00	2026-12-22 22:07:12.125756+00	\N	\N	2026-12-22 22:07:12.953176+00	done	\N
01a29fcb-5364-7187-b36b-53f19c380895	mail	01a29fcb-37c0-7457-9a85-661c9beb56ea	e5bcabd4-327d-59c9-8de0-6250b6e34d66	{"kind": "order_confirmed", "email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "total_cents": 4500}	2	01a29fcb-3752-7595-964c-28f5b5d37df2	01a29fcb-4aba-70ca-bb3e-f20212a8ce61	1	2026-12-22 22:07:12.125756+00	2026-12-22 22:07:12.125756+00	\N	\N	2026-12-22 22:07:12.953176+00	done	\N
01a29fcb-5766-73a9-a4ca-eaa3bf7c88f8	mail	01a29fcb-37c0-7457-9a85-661c9beb56ea	337cb2ea-46b2-5193-ad5e-5e2e720f53bf	{"kind": "order_cancelled", "email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "total_cents": 4500}	2	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-4f98-770d-9e59-5c2616ba1561	1	2026-12-22 22:07:13.148236+00	2026-12-22 22:07:13.148236+00	\N	\N	2026-12-22 22:07:13.89529+00	done	\N
01a29fcb-5a84-7375-a966-054fbc14ff62	mail	01a29fcb-37c0-7457-9a85-661c9beb56ea	1f509bb6-64f0-552e-9377-46533002af90	{"kind": "payment_refunded", "email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea", "amount_cents": 4500}	2	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-568c-75a0-be32-817e62f10430	1	2026-12-22 22:07:14.007089+00	2026-12-22 22:07:14.007089+00	\N	\N	2026-12-22 22:07:14.592039+00	done	\N
01a29fcb-6504-72d7-a9f0-36ed95725c54	mail	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	e091a526-ccae-58db-a77c-beade42b87e8	{"kind": "order_confirmed", "email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "total_cents": 4500}	1	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	01a29fcb-640b-7588-95a7-3346d58824a6	1	2026-12-22 22:07:16.697688+00	2026-12-22 22:07:16.697688+00	\N	\N	2026-12-22 22:07:17.186979+00	done	\N
01a29fcb-78d9-7049-bc4f-bf8633d3e710	mail	01a29fcb-749f-75f6-84b6-640c1ab35a88	3e84e627-c770-53a7-97b4-9311d05594a5	{"kind": "order_cancelled", "email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "order_id": "01a29fcb-749f-75f6-84b6-640c1ab35a88", "total_cents": 4500}	0	01a29fcb-780e-74ac-b239-8b0a2fd65160	01a29fcb-7825-74bf-bb02-7a48a9dd95f2	7	2026-12-22 22:07:21.776655+00	2026-12-22 22:07:59.249584+00	\N	\N	\N	TimeoutError	\N
01a29fcb-7b9b-7663-90b9-bd883301947f	mail	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	30be8564-4d72-521e-b81d-360ea20ce271	{"kind": "order_cancelled", "email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d", "total_cents": 4500}	1	01a29fcb-786c-74fe-8af0-69c802991770	01a29fcb-7885-778d-9837-e9c0373e0e69	8	2026-12-22 22:07:22.501919+00	2026-12-22 22:08:04.575099+00	\N	\N	\N	TimeoutError	\N
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at) FROM stdin;
1	2026-12-22 22:07:58.654788+00
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (customer, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20261222; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261222 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a29fcb-3c12-776a-bc9d-05de3ec869da	1	order	order.cancelled.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	2	1	2026-12-22 22:07:07.270866+00
01a29fcb-3fc0-712b-93e5-3f4fd42944f4	2	order	order.confirmed.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	2	1	2026-12-22 22:07:08.772991+00
01a29fcb-4598-7231-881e-21cd2018ee78	3	order	order.cancelled.v1	01a29fcb-3543-76ef-8694-b80f829445d2	2	1	2026-12-22 22:07:10.325204+00
01a29fcb-4aba-70ca-bb3e-f2016f871bcf	4	order	order.confirmed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	2	1	2026-12-22 22:07:12.125756+00
01a29fcb-4aba-70ca-bb3e-f20212a8ce61	5	order	order.confirmed.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	2	1	2026-12-22 22:07:12.125756+00
01a29fcb-4f98-770d-9e59-5c2616ba1561	6	order	order.cancelled.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	3	1	2026-12-22 22:07:13.148236+00
01a29fcb-568c-75a0-be32-817e62f10430	7	payment	payment.refunded.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	2	1	2026-12-22 22:07:14.007089+00
01a29fcb-640b-7588-95a7-3346d58824a6	8	order	order.confirmed.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	2	1	2026-12-22 22:07:16.697688+00
01a29fcb-7825-74bf-bb02-7a48a9dd95f2	9	order	order.cancelled.v1	01a29fcb-749f-75f6-84b6-640c1ab35a88	2	1	2026-12-22 22:07:21.776655+00
01a29fcb-7885-778d-9837-e9c0373e0e69	10	order	order.cancelled.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	3	1	2026-12-22 22:07:22.501919+00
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
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
330169bd-36d2-5937-984e-ac34b608d506	1	1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	voided	order_cancelled	sent	\N	voided@mail.example
44115291-60e7-5042-ad85-65c0ac7333e5	1	1	01a29fcb-32e8-7336-964b-4c886bbf2a75	paid	order_confirmed	sent	\N	paid@mail.example
13cef6ba-9d48-5dcb-a1ac-55cc66cafabc	2	1	01a29fcb-3543-76ef-8694-b80f829445d2	declined	order_cancelled	sent	\N	declined@mail.example
e2032c14-4900-5ec3-af00-d3b34221d40a	0	1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
e5bcabd4-327d-59c9-8de0-6250b6e34d66	2	1	01a29fcb-37c0-7457-9a85-661c9beb56ea	refunded	order_confirmed	sent	\N	refunded@mail.example
337cb2ea-46b2-5193-ad5e-5e2e720f53bf	2	1	01a29fcb-37c0-7457-9a85-661c9beb56ea	refunded	order_cancelled	sent	\N	refunded@mail.example
1f509bb6-64f0-552e-9377-46533002af90	2	1	01a29fcb-37c0-7457-9a85-661c9beb56ea	refunded	payment_refunded	sent	\N	refunded@mail.example
e091a526-ccae-58db-a77c-beade42b87e8	1	1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	refunding	order_confirmed	sent	\N	refunding@mail.example
3e84e627-c770-53a7-97b4-9311d05594a5	0	0	01a29fcb-749f-75f6-84b6-640c1ab35a88	voiding	order_cancelled	waiting	\N	voiding@mail.example
30be8564-4d72-521e-b81d-360ea20ce271	1	0	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261222; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261222 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
01a29fcb-46f4-7779-ab02-2441b82f4aa7	1	1	notification.sent.v1	01a29fcb-39cd-70ba-9f9e-56d6b558efa5	1	{"kind": "order_cancelled", "order_id": "01a29fcb-39cd-70ba-9f9e-56d6b558efa5"}	01a29fcb-3b27-7174-9496-550e6a44c6b4	01a29fcb-3c12-776a-bc9d-05de3ec869da	2026-12-22 22:07:08.735033+00	2026-12-22 22:07:08.734919+00	\N
01a29fcb-4d7e-73c8-a654-b7a7d594a5ea	2	1	notification.sent.v1	01a29fcb-32e8-7336-964b-4c886bbf2a75	1	{"kind": "order_confirmed", "order_id": "01a29fcb-32e8-7336-964b-4c886bbf2a75"}	01a29fcb-32b4-7606-9f33-100f0ea532bf	01a29fcb-3fc0-712b-93e5-3f4fd42944f4	2026-12-22 22:07:10.582219+00	2026-12-22 22:07:11.461292+00	\N
01a29fcb-532a-733f-9fd0-bdd8d7b2e18e	3	2	notification.sent.v1	01a29fcb-3543-76ef-8694-b80f829445d2	1	{"kind": "order_cancelled", "order_id": "01a29fcb-3543-76ef-8694-b80f829445d2"}	01a29fcb-352f-77a0-9196-67e26af2c29a	01a29fcb-4598-7231-881e-21cd2018ee78	2026-12-22 22:07:11.795+00	2026-12-22 22:07:12.346488+00	\N
01a29fcb-56b5-7021-b428-ca55f048412e	5	2	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	{"kind": "order_confirmed", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea"}	01a29fcb-3752-7595-964c-28f5b5d37df2	01a29fcb-4aba-70ca-bb3e-f20212a8ce61	2026-12-22 22:07:12.953176+00	2026-12-22 22:07:13.253146+00	\N
01a29fcb-56b5-7021-b428-ca541e284ecf	4	0	notification.failed.v1	01a29fcb-3636-76a6-9cd0-82d039a1ddb0	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused", "order_id": "01a29fcb-3636-76a6-9cd0-82d039a1ddb0"}	01a29fcb-360d-7775-8e7e-7e5acba19dd0	01a29fcb-4aba-70ca-bb3e-f2016f871bcf	2026-12-22 22:07:12.953176+00	2026-12-22 22:07:14.038875+00	\N
01a29fcb-5a03-7385-b55c-5cefe8f242af	6	2	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	{"kind": "order_cancelled", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea"}	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-4f98-770d-9e59-5c2616ba1561	2026-12-22 22:07:13.89529+00	2026-12-22 22:07:14.038875+00	\N
01a29fcb-5ccd-7753-834e-d40711d8658c	7	2	notification.sent.v1	01a29fcb-37c0-7457-9a85-661c9beb56ea	1	{"kind": "payment_refunded", "order_id": "01a29fcb-37c0-7457-9a85-661c9beb56ea"}	01a29fcb-4e65-718b-bec7-eef5bc12ede3	01a29fcb-568c-75a0-be32-817e62f10430	2026-12-22 22:07:14.592039+00	2026-12-22 22:07:14.884009+00	\N
01a29fcb-66f7-770b-9d16-e6c11e2a64e9	8	1	notification.sent.v1	01a29fcb-5ffe-705f-aa28-fcb81dfab51d	1	{"kind": "order_confirmed", "order_id": "01a29fcb-5ffe-705f-aa28-fcb81dfab51d"}	01a29fcb-5fde-7678-9ae3-f06bba4cf0ba	01a29fcb-640b-7588-95a7-3346d58824a6	2026-12-22 22:07:17.186979+00	2026-12-22 22:07:17.551826+00	\N
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, created_at, published_at, traceparent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at) FROM stdin;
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
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (customer, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20261222 inbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20261222
    ADD CONSTRAINT inbox_20261222_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261222 outbox_20261222_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20261222
    ADD CONSTRAINT outbox_20261222_pkey PRIMARY KEY (id);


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
-- Name: effects_due; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_due ON public.effects USING btree (due_at) WHERE (done_at IS NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX effects_open ON public.effects USING btree (subject, id) WHERE (done_at IS NULL);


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
-- Name: inbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20261222_subject_idx ON public.inbox_20261222 USING btree (subject);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261222_shard_seq_idx ON public.outbox_20261222 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261222_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261222_subject_idx ON public.outbox_20261222 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: inbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261222_pkey;


--
-- Name: inbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261222_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261222_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261222_pkey;


--
-- Name: outbox_20261222_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261222_shard_seq_idx;


--
-- Name: outbox_20261222_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261222_subject_idx;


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
-- Name: FUNCTION drop_days(parent text, before date); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.drop_days(parent text, before date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_days(parent text, before date) TO notification_app;


--
-- Name: FUNCTION make_days(first date, days integer); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.make_days(first date, days integer) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_days(first date, days integer) TO notification_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO notification_app;
GRANT SELECT ON TABLE public.alembic_version TO verifier;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO notification_app;
GRANT SELECT ON TABLE public.effects TO verifier;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO notification_app;
GRANT SELECT ON TABLE public.heartbeat TO verifier;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO notification_app;
GRANT SELECT ON TABLE public.idempotency TO verifier;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO notification_app;
GRANT SELECT ON TABLE public.inbox TO verifier;


--
-- Name: TABLE inbox_20261222; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261222 TO notification_app;
GRANT SELECT ON TABLE public.inbox_20261222 TO verifier;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO notification_app;
GRANT SELECT ON TABLE public.inbox_default TO verifier;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO notification_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO notification_app;
GRANT SELECT ON TABLE public.invalidations TO verifier;


--
-- Name: TABLE notifications; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.notifications TO notification_app;
GRANT SELECT ON TABLE public.notifications TO verifier;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO notification_app;
GRANT SELECT ON TABLE public.outbox TO verifier;


--
-- Name: TABLE outbox_20261222; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261222 TO notification_app;
GRANT SELECT ON TABLE public.outbox_20261222 TO verifier;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO notification_app;
GRANT SELECT ON TABLE public.outbox_blocked TO verifier;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO notification_app;
GRANT SELECT ON TABLE public.outbox_default TO verifier;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO notification_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO notification_app;
GRANT SELECT ON TABLE public.parked TO verifier;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO notification_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO notification_app;
GRANT SELECT ON TABLE public.quarantine TO verifier;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO notification_app;
GRANT SELECT ON TABLE public.suspects TO verifier;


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

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO notification_app;
ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: notification_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE notification_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


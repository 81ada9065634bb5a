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
-- Name: chassis_state_from_reason(); Type: FUNCTION; Schema: public; Owner: notification_owner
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


ALTER FUNCTION public.chassis_state_from_reason() OWNER TO notification_owner;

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
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    file text,
    checksum text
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
-- Name: chassis_erasures; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_erasures (
    id uuid NOT NULL,
    partition integer NOT NULL,
    version integer NOT NULL,
    user_id text NOT NULL,
    round integer NOT NULL,
    requested_by text,
    requested_at timestamp with time zone,
    completed_at timestamp with time zone,
    due_at timestamp with time zone,
    last_subject uuid,
    batch jsonb NOT NULL,
    reports jsonb NOT NULL,
    waiting_for jsonb NOT NULL
);


ALTER TABLE public.chassis_erasures OWNER TO notification_owner;

--
-- Name: chassis_migrations; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.chassis_migrations OWNER TO notification_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE public.chassis_recovery OWNER TO notification_owner;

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
    outcome text,
    tenant text,
    background boolean DEFAULT false NOT NULL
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
-- Name: inbox_20270102; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox_20270102 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270102 OWNER TO notification_owner;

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
-- Name: outbox_20270102; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_20270102 (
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


ALTER TABLE public.outbox_20270102 OWNER TO notification_owner;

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
    parked_at timestamp with time zone DEFAULT now() NOT NULL,
    state text,
    failure_kind text DEFAULT ''::text NOT NULL,
    retries integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    retry_at timestamp with time zone,
    CONSTRAINT parked_state_check CHECK ((state = ANY (ARRAY['retrying'::text, 'waiting'::text, 'dead'::text])))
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
-- Name: inbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
2	0002	0001	2027-01-02 12:34:00.679312+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2027-01-02 12:34:00.679312+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2d666-24b4-71f7-b3d8-31e64482b286	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-02 12:34:00.679312+00
0002_retry_state	\N	2027-01-02 12:34:00.679312+00
0003_effect_scheduling	\N	2027-01-02 12:34:00.679312+00
0004_relay_recovery	\N	2027-01-02 12:34:00.679312+00
0005_migration_files	\N	2027-01-02 12:34:00.679312+00
0006_erasures	\N	2027-01-02 12:34:00.679312+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2d666-1548-71aa-913d-49405e386d49	1	mail	01a2d666-11fc-7089-8e1b-27f856dbfbdc	b781d582-1ba2-5cd5-a0e1-10cc7f15ed42	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2d666-11fc-7089-8e1b-27f856dbfbdc", "template": "order_cancelled", "amount_cents": 4500}	0	01a2d666-12b9-75e9-8661-43b2451f7117	01a2d666-12eb-7505-bcff-b6b531365f86	\N	1	0	2027-01-02 12:35:43.899269+00	2027-01-02 12:35:43.899269+00	\N	\N	2027-01-02 12:35:45.177836+00	done	voided	f
01a2d666-1a12-70f1-8e90-4fcc386b9f98	2	mail	01a2d666-09f4-76b5-b6ce-91387fb696ed	fa98ea52-5ac0-50f0-bc33-439da74424d5	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2d666-09f4-76b5-b6ce-91387fb696ed", "template": "order_confirmed", "amount_cents": 4500}	1	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	01a2d666-173c-74e7-bfc6-e12235945809	\N	1	0	2027-01-02 12:35:45.201422+00	2027-01-02 12:35:45.201422+00	\N	\N	2027-01-02 12:35:45.461193+00	done	paid	f
01a2d666-1a12-70f1-8e90-4fcd8c25c47f	3	mail	01a2d666-0dee-717a-976b-4b8bb93afe45	38fee2ff-c4fb-5100-869b-b85f9e9906b5	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2d666-0dee-717a-976b-4b8bb93afe45", "template": "order_cancelled", "amount_cents": 4500}	1	01a2d666-0dec-703a-a399-0238e23cc2db	01a2d666-173d-7410-b47c-b03ed783b938	\N	1	0	2027-01-02 12:35:45.201422+00	2027-01-02 12:35:45.201422+00	\N	\N	2027-01-02 12:35:45.80501+00	done	declined	f
01a2d666-1b32-76ab-be37-302ba799c36e	5	mail	01a2d666-1055-73bf-a87d-c39bf72fa2a7	d4323d70-c3e6-595c-87a0-85378e16081e	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2d666-1055-73bf-a87d-c39bf72fa2a7", "template": "order_confirmed", "amount_cents": 4500}	3	01a2d666-1054-77c9-932d-6a22d605dcc0	01a2d666-1a51-74ad-8413-03952357ce32	\N	1	0	2027-01-02 12:35:45.538297+00	2027-01-02 12:35:45.538297+00	\N	\N	2027-01-02 12:35:45.80501+00	done	unreachable	f
01a2d666-63ea-7132-8bd7-942fd82c2abe	8	mail	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	6547581c-4d91-5de5-a9ff-7daa6c542e4b	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2d666-5f5e-73b7-9b00-6b1bec3f621f", "template": "order_confirmed", "amount_cents": 4500}	3	01a2d666-5f5d-72ce-aacd-561098664d66	01a2d666-632a-7707-9b07-675177dfcf80	\N	1	0	2027-01-02 12:36:04.155697+00	2027-01-02 12:36:04.155697+00	\N	\N	2027-01-02 12:36:04.267292+00	done	awaiting-refund	f
01a2d666-1ac6-727a-b6a8-ec57d5499c23	4	mail	01a2d666-116b-72f1-8bea-6b501cbdad1d	48e3a658-2463-56ab-a439-2902e4d7ce8b	{}	1	01a2d666-1163-700d-84ef-07226eb9c681	01a2d666-1a50-73e4-aab8-00967d38bfd3	\N	1	0	2027-01-02 12:35:45.450538+00	2027-01-02 12:35:45.450538+00	\N	\N	2027-01-02 12:35:45.80501+00	done	refunded	f
01a2d666-1b68-7229-b94e-07a8f3b102b0	6	mail	01a2d666-116b-72f1-8bea-6b501cbdad1d	830d7a96-d089-58fb-b1dc-09d271917b8b	{}	1	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1b10-744a-b060-7c09b2603b1e	\N	1	0	2027-01-02 12:35:45.619225+00	2027-01-02 12:35:45.619225+00	\N	\N	2027-01-02 12:35:46.125024+00	done	refunded	f
01a2d666-1cea-71d3-9837-c457f267c7b4	7	mail	01a2d666-116b-72f1-8bea-6b501cbdad1d	d88de811-7030-50ce-91fa-994911196685	{}	1	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1c68-7668-a60e-76785fd95649	\N	1	0	2027-01-02 12:35:46.009625+00	2027-01-02 12:35:46.009625+00	\N	\N	2027-01-02 12:35:46.401808+00	done	refunded	f
01a2d666-688a-70bd-8f0f-68a7f0fb70e6	9	mail	01a2d666-5e9a-7788-9a16-193d6a400e27	ecd0b94e-102a-5c49-8609-15adfedc9aa0	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2d666-5e9a-7788-9a16-193d6a400e27", "template": "order_confirmed", "amount_cents": 4500}	3	01a2d666-6477-723e-940b-2620006b4e2d	01a2d666-67a2-73b1-b3d1-f387080a6f6c	\N	1	0	2027-01-02 12:36:05.335036+00	2027-01-02 12:36:05.335036+00	\N	\N	2027-01-02 12:36:05.751273+00	done	authenticated	f
01a2d666-6926-72f0-97ed-fe3c50d9ef6c	10	mail	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	7bce20a6-4738-5b27-9219-bb1409b3b4b4	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2d666-5f5e-73b7-9b00-6b1bec3f621f", "template": "order_cancelled", "amount_cents": 4500}	3	01a2d666-6849-76fc-8728-b98e7208efe6	01a2d666-6865-76f5-9bbd-58b96ac58884	\N	1	0	2027-01-02 12:36:05.443929+00	2027-01-02 12:36:05.443929+00	\N	\N	2027-01-02 12:36:06.127844+00	done	awaiting-refund	f
01a2d666-6dcc-74c9-8870-e947057a1ed2	11	mail	01a2d666-6bb8-712d-9b33-ea6deee58336	52e59231-b6b1-5aff-83ec-244768bb484d	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2d666-6bb8-712d-9b33-ea6deee58336", "template": "order_confirmed", "amount_cents": 4500}	2	01a2d666-6bb2-700f-b114-f2cc6575c797	01a2d666-6cfd-703f-8f05-3c1d569ad277	\N	1	0	2027-01-02 12:36:06.69877+00	2027-01-02 12:36:06.69877+00	\N	\N	2027-01-02 12:36:06.865765+00	done	refunding	f
01a2d666-7eb9-7146-82be-0d0e13261749	12	mail	01a2d666-7abc-701d-a6d3-576229b57b61	1d36658f-dd43-5d04-8df7-5aaaf90abb2b	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2d666-7abc-701d-a6d3-576229b57b61", "template": "order_cancelled", "amount_cents": 4500}	1	01a2d666-7dc4-715e-98a3-10a2cbc13f21	01a2d666-7df0-7324-befd-be9efda5ca16	\N	8	0	2027-01-02 12:36:11.046151+00	2027-01-02 12:36:50.090413+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
01a2d666-7f46-75ec-a14b-9970c862985e	13	mail	01a2d666-6bb8-712d-9b33-ea6deee58336	e959f909-8963-5b9b-a4e2-a8b18954edb9	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2d666-6bb8-712d-9b33-ea6deee58336", "template": "order_cancelled", "amount_cents": 4500}	2	01a2d666-7e70-76e3-8d24-f433081e0204	01a2d666-7e9c-704c-a58b-a35c2fbda548	\N	8	0	2027-01-02 12:36:11.175728+00	2027-01-02 12:36:46.308773+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-02 12:36:41.515971+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	68bf3572-a46e-4630-9b50-9326bd36619e	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270102; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270102 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2d666-12eb-7505-bcff-b6b531365f86	1	order	order.cancelled.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	2	1	2027-01-02 12:35:43.899269+00
01a2d666-173c-74e7-bfc6-e12235945809	2	order	order.confirmed.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	2	1	2027-01-02 12:35:45.201422+00
01a2d666-173d-7410-b47c-b03ed783b938	3	order	order.cancelled.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	2	1	2027-01-02 12:35:45.201422+00
01a2d666-1a50-73e4-aab8-00967d38bfd3	4	order	order.confirmed.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	2	1	2027-01-02 12:35:45.450538+00
01a2d666-1a51-74ad-8413-03952357ce32	5	order	order.confirmed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	2	1	2027-01-02 12:35:45.538297+00
01a2d666-1b10-744a-b060-7c09b2603b1e	6	order	order.cancelled.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	3	1	2027-01-02 12:35:45.619225+00
01a2d666-1c68-7668-a60e-76785fd95649	7	payment	payment.refunded.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	2	1	2027-01-02 12:35:46.009625+00
01a2d666-2a2f-7340-8957-229bef997416	8	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	1	2027-01-02 12:35:49.911745+00
01a2d666-3812-718a-9b68-cb587e3b3375	9	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	1	2027-01-02 12:35:53.051236+00
01a2d666-4140-73d7-a38e-c5b40b0fee66	10	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	1	2027-01-02 12:35:55.41449+00
01a2d666-47ce-7350-bae6-f582c6da18ec	11	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	1	2027-01-02 12:35:57.076369+00
01a2d666-4f6b-7454-8d6d-cd4961c9ddc4	12	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	1	2027-01-02 12:35:59.045964+00
01a2d666-58ac-7679-8db1-563fafe01017	13	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	1	2027-01-02 12:36:01.679449+00
01a2d666-632a-7707-9b07-675177dfcf80	14	order	order.confirmed.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	2	1	2027-01-02 12:36:04.155697+00
01a2d666-67a2-73b1-b3d1-f387080a6f6c	15	order	order.confirmed.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	2	1	2027-01-02 12:36:05.335036+00
01a2d666-6865-76f5-9bbd-58b96ac58884	16	order	order.cancelled.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	3	1	2027-01-02 12:36:05.443929+00
01a2d666-6cfd-703f-8f05-3c1d569ad277	17	order	order.confirmed.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	2	1	2027-01-02 12:36:06.69877+00
01a2d666-7df0-7324-befd-be9efda5ca16	18	order	order.cancelled.v1	01a2d666-7abc-701d-a6d3-576229b57b61	2	1	2027-01-02 12:36:11.046151+00
01a2d666-7e9c-704c-a58b-a35c2fbda548	19	order	order.cancelled.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	3	1	2027-01-02 12:36:11.175728+00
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
vm:8320	t	2027-01-02 12:35:37.163061+00	2027-01-02 12:35:47.483262+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
b781d582-1ba2-5cd5-a0e1-10cc7f15ed42	0	1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	voided	order_cancelled	sent	\N	voided@mail.example
fa98ea52-5ac0-50f0-bc33-439da74424d5	1	1	01a2d666-09f4-76b5-b6ce-91387fb696ed	paid	order_confirmed	sent	\N	paid@mail.example
d4323d70-c3e6-595c-87a0-85378e16081e	3	1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
38fee2ff-c4fb-5100-869b-b85f9e9906b5	1	1	01a2d666-0dee-717a-976b-4b8bb93afe45	declined	order_cancelled	sent	\N	declined@mail.example
48e3a658-2463-56ab-a439-2902e4d7ce8b	1	1	01a2d666-116b-72f1-8bea-6b501cbdad1d	refunded	order_confirmed	sent	\N	[erased]
830d7a96-d089-58fb-b1dc-09d271917b8b	1	1	01a2d666-116b-72f1-8bea-6b501cbdad1d	refunded	order_cancelled	sent	\N	[erased]
d88de811-7030-50ce-91fa-994911196685	1	1	01a2d666-116b-72f1-8bea-6b501cbdad1d	refunded	payment_refunded	sent	\N	[erased]
6547581c-4d91-5de5-a9ff-7daa6c542e4b	3	1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example
ecd0b94e-102a-5c49-8609-15adfedc9aa0	3	1	01a2d666-5e9a-7788-9a16-193d6a400e27	authenticated	order_confirmed	sent	\N	authenticated@mail.example
7bce20a6-4738-5b27-9219-bb1409b3b4b4	3	1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example
52e59231-b6b1-5aff-83ec-244768bb484d	2	1	01a2d666-6bb8-712d-9b33-ea6deee58336	refunding	order_confirmed	sent	\N	refunding@mail.example
1d36658f-dd43-5d04-8df7-5aaaf90abb2b	1	0	01a2d666-7abc-701d-a6d3-576229b57b61	voiding	order_cancelled	waiting	\N	voiding@mail.example
e959f909-8963-5b9b-a4e2-a8b18954edb9	2	0	01a2d666-6bb8-712d-9b33-ea6deee58336	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20270102; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270102 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2d666-19c0-760f-a9e5-29fc81fec2c7	1	0	notification.sent.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	{"kind": "order_cancelled"}	01a2d666-12b9-75e9-8661-43b2451f7117	01a2d666-12eb-7505-bcff-b6b531365f86	\N	2027-01-02 12:35:45.177836+00	2027-01-02 12:35:45.177836+00
01a2d666-1aed-7372-9e46-39bffeeedcea	2	1	notification.sent.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	{"kind": "order_confirmed"}	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	01a2d666-173c-74e7-bfc6-e12235945809	\N	2027-01-02 12:35:45.461193+00	2027-01-02 12:35:45.461193+00
01a2d666-1c3e-71db-a8f0-837fde96d11d	3	1	notification.sent.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	{"kind": "order_cancelled"}	01a2d666-0dec-703a-a399-0238e23cc2db	01a2d666-173d-7410-b47c-b03ed783b938	\N	2027-01-02 12:35:45.80501+00	2027-01-02 12:35:45.80501+00
01a2d666-1c3f-706f-94ec-0063b9349ffb	4	1	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	{"kind": "order_confirmed"}	01a2d666-1163-700d-84ef-07226eb9c681	01a2d666-1a50-73e4-aab8-00967d38bfd3	\N	2027-01-02 12:35:45.80501+00	2027-01-02 12:35:45.80501+00
01a2d666-1c46-738a-9644-ff07d042967b	5	3	notification.failed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2d666-1054-77c9-932d-6a22d605dcc0	01a2d666-1a51-74ad-8413-03952357ce32	\N	2027-01-02 12:35:45.80501+00	2027-01-02 12:35:45.80501+00
01a2d666-1d5b-7219-9fc5-665782bb0d4a	6	1	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	{"kind": "order_cancelled"}	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1b10-744a-b060-7c09b2603b1e	\N	2027-01-02 12:35:46.125024+00	2027-01-02 12:35:46.125024+00
01a2d666-1e64-7195-a734-a3ff5eb88ac9	7	1	notification.sent.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	{"kind": "payment_refunded"}	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1c68-7668-a60e-76785fd95649	\N	2027-01-02 12:35:46.401808+00	2027-01-02 12:35:46.401808+00
01a2d666-2fae-7099-93fc-d49678af6244	8	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2d666-276d-70d9-ac5a-0575f78e22ff	01a2d666-2a2f-7340-8957-229bef997416	\N	2027-01-02 12:35:49.911745+00	2027-01-02 12:35:50.968097+00
01a2d666-3988-71bf-b948-36cf72c11200	9	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	{"round": 2, "report": {"sent": {"01a2d666-1c3f-706f-94ec-0063b9349ffb": "notification.sent.v1", "01a2d666-1d5b-7219-9fc5-665782bb0d4a": "notification.sent.v1", "01a2d666-1e64-7195-a734-a3ff5eb88ac9": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": ["48e3a658-2463-56ab-a439-2902e4d7ce8b", "830d7a96-d089-58fb-b1dc-09d271917b8b", "d88de811-7030-50ce-91fa-994911196685"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2d666-1a50-73e4-aab8-00967d38bfd3": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order", "01a2d666-1c68-7668-a60e-76785fd95649": "payment"}, "upcoming": [], "unfinished": []}}	01a2d666-36e2-77a5-bbd6-ad30b3e09f2f	01a2d666-3812-718a-9b68-cb587e3b3375	\N	2027-01-02 12:35:53.051236+00	2027-01-02 12:35:53.051236+00
01a2d666-438e-76e5-a9b4-0f9570e7ad00	10	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	{"round": 3, "report": {"sent": {"01a2d666-1c3f-706f-94ec-0063b9349ffb": "notification.sent.v1", "01a2d666-1d5b-7219-9fc5-665782bb0d4a": "notification.sent.v1", "01a2d666-1e64-7195-a734-a3ff5eb88ac9": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2d666-1a50-73e4-aab8-00967d38bfd3": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order", "01a2d666-1c68-7668-a60e-76785fd95649": "payment"}, "upcoming": [], "unfinished": []}}	01a2d666-3eea-71b1-a3bb-6a0a9ed2a031	01a2d666-4140-73d7-a38e-c5b40b0fee66	\N	2027-01-02 12:35:55.41449+00	2027-01-02 12:35:55.970509+00
01a2d666-4989-7321-b292-103ccea7cb54	11	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	{"round": 4, "report": {"sent": {"01a2d666-1c3f-706f-94ec-0063b9349ffb": "notification.sent.v1", "01a2d666-1d5b-7219-9fc5-665782bb0d4a": "notification.sent.v1", "01a2d666-1e64-7195-a734-a3ff5eb88ac9": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2d666-1a50-73e4-aab8-00967d38bfd3": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order", "01a2d666-1c68-7668-a60e-76785fd95649": "payment"}, "upcoming": [], "unfinished": []}}	01a2d666-46c4-7179-bf66-159e75fa357e	01a2d666-47ce-7350-bae6-f582c6da18ec	\N	2027-01-02 12:35:57.076369+00	2027-01-02 12:35:57.712914+00
01a2d666-50b3-7210-91f4-4812c8a9124b	12	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	{"round": 5, "report": {"sent": {"01a2d666-1c3f-706f-94ec-0063b9349ffb": "notification.sent.v1", "01a2d666-1d5b-7219-9fc5-665782bb0d4a": "notification.sent.v1", "01a2d666-1e64-7195-a734-a3ff5eb88ac9": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2d666-1a50-73e4-aab8-00967d38bfd3": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order", "01a2d666-1c68-7668-a60e-76785fd95649": "payment"}, "upcoming": [], "unfinished": []}}	01a2d666-4e7c-73d9-a5fa-8e666cfad1b3	01a2d666-4f6b-7454-8d6d-cd4961c9ddc4	\N	2027-01-02 12:35:59.045964+00	2027-01-02 12:35:59.045964+00
01a2d666-5bd3-7401-8868-76dbcf91b240	13	0	notification.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8167-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2d666-5668-71a3-9ec6-99b9cd128490	01a2d666-58ac-7679-8db1-563fafe01017	\N	2027-01-02 12:36:01.679449+00	2027-01-02 12:36:02.231235+00
01a2d666-6430-7181-b64a-0f14f84b25a9	14	3	notification.sent.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	{"kind": "order_confirmed"}	01a2d666-5f5d-72ce-aacd-561098664d66	01a2d666-632a-7707-9b07-675177dfcf80	\N	2027-01-02 12:36:04.267292+00	2027-01-02 12:36:04.267292+00
01a2d666-6a2c-73bb-ad25-ae5ecb6b5ddc	15	3	notification.sent.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	{"kind": "order_confirmed"}	01a2d666-6477-723e-940b-2620006b4e2d	01a2d666-67a2-73b1-b3d1-f387080a6f6c	\N	2027-01-02 12:36:05.751273+00	2027-01-02 12:36:05.751273+00
01a2d666-6b7c-777f-955d-06c99b9c4c48	16	3	notification.sent.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	{"kind": "order_cancelled"}	01a2d666-6849-76fc-8728-b98e7208efe6	01a2d666-6865-76f5-9bbd-58b96ac58884	\N	2027-01-02 12:36:06.127844+00	2027-01-02 12:36:06.127844+00
01a2d666-6e68-7595-9653-27d825c18dda	17	2	notification.sent.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	{"kind": "order_confirmed"}	01a2d666-6bb2-700f-b114-f2cc6575c797	01a2d666-6cfd-703f-8f05-3c1d569ad277	\N	2027-01-02 12:36:06.865765+00	2027-01-02 12:36:06.865765+00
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

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
1	t	vm:8320	1
0	t	vm:8320	1
2	t	vm:8320	1
3	t	vm:8320	1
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

SELECT pg_catalog.setval('public.inbox_position_seq', 19, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 17, true);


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
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270102 inbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270102
    ADD CONSTRAINT inbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270102 outbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270102
    ADD CONSTRAINT outbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: chassis_erasures_due; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX chassis_erasures_due ON public.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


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
-- Name: inbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270102_subject_idx ON public.inbox_20270102 USING btree (subject);


--
-- Name: inbox_default_age; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_default_age ON public.inbox_default USING btree (handled_at);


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
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270102_shard_seq_idx ON public.outbox_20270102 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270102_subject_idx ON public.outbox_20270102 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_due ON public.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_in_sequence ON public.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_least_retried ON public.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270102_pkey;


--
-- Name: inbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270102_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270102_pkey;


--
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270102_shard_seq_idx;


--
-- Name: outbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270102_subject_idx;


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
-- Name: parked state_from_reason; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER state_from_reason BEFORE INSERT OR UPDATE OF reason ON public.parked FOR EACH ROW EXECUTE FUNCTION public.chassis_state_from_reason();


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: notification_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO notification_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO notification_app;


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
-- Name: TABLE chassis_erasures; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_erasures TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_erasures TO notification_app;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_migrations TO notification_app;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO notification_app;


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
-- Name: TABLE inbox_20270102; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270102 TO notification_app;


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
-- Name: TABLE outbox_20270102; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270102 TO notification_app;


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


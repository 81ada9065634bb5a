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
-- Name: chassis_state_from_reason(); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.chassis_state_from_reason() OWNER TO payment_owner;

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
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    file text,
    checksum text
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
-- Name: chassis_erasures; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.chassis_erasures OWNER TO payment_owner;

--
-- Name: chassis_migrations; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.chassis_migrations OWNER TO payment_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE public.chassis_recovery OWNER TO payment_owner;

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
    outcome text,
    tenant text,
    background boolean DEFAULT false NOT NULL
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
-- Name: inbox_20270104; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.inbox_20270104 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270104 OWNER TO payment_owner;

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
-- Name: outbox_20270104; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_20270104 (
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


ALTER TABLE public.outbox_20270104 OWNER TO payment_owner;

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
    parked_at timestamp with time zone DEFAULT now() NOT NULL,
    state text,
    failure_kind text DEFAULT ''::text NOT NULL,
    retries integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    retry_at timestamp with time zone,
    CONSTRAINT parked_state_check CHECK ((state = ANY (ARRAY['retrying'::text, 'waiting'::text, 'dead'::text])))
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
-- Name: partial_refunds; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.partial_refunds (
    id uuid NOT NULL,
    payment_id uuid NOT NULL,
    key text NOT NULL,
    amount_cents bigint NOT NULL,
    status text NOT NULL,
    refunded_at timestamp with time zone,
    max_failures integer,
    resolution text,
    CONSTRAINT partial_refunds_status CHECK ((status = ANY (ARRAY['pending'::text, 'succeeded'::text, 'included'::text])))
);


ALTER TABLE public.partial_refunds OWNER TO payment_owner;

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
    provider_id text,
    off_session boolean DEFAULT false NOT NULL,
    refunded_cents bigint DEFAULT '0'::bigint NOT NULL,
    refunding_cents bigint DEFAULT '0'::bigint NOT NULL,
    owed_cents bigint DEFAULT '0'::bigint NOT NULL,
    unresolved_cents bigint DEFAULT '0'::bigint NOT NULL,
    repaid_cents bigint DEFAULT '0'::bigint NOT NULL,
    external_cents bigint DEFAULT '0'::bigint NOT NULL,
    max_failures integer,
    disputes jsonb,
    charged_back_cents bigint DEFAULT '0'::bigint NOT NULL,
    excess_cents bigint DEFAULT '0'::bigint NOT NULL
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
-- Name: inbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0005_disputes
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
5	0005_disputes	0001	2027-01-04 16:40:38.215177+00	0005_disputes.py	7629f6b82bb1a030bf99e11ccfa7a4c466d542a7fe4f32b5be5b9a30ce215a3c
4	0004_owed_refunds	0001	2027-01-04 16:40:38.215177+00	0004_owed_refunds.py	aa12d93ff5fe0ac564fe94d68efd0aaa8928025e20332b02a851de295368e925
3	0003_partial_refunds	0001	2027-01-04 16:40:38.215177+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4
2	0002_asynchronous	0001	2027-01-04 16:40:38.215177+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2027-01-04 16:40:38.215177+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e193-53ec-7796-b434-9342d4a27113	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 16:40:38.215177+00
0002_retry_state	\N	2027-01-04 16:40:38.215177+00
0003_effect_scheduling	\N	2027-01-04 16:40:38.215177+00
0004_relay_recovery	\N	2027-01-04 16:40:38.215177+00
0005_migration_files	\N	2027-01-04 16:40:38.215177+00
0006_erasures	\N	2027-01-04 16:40:38.215177+00
0007_sidecar_origin	\N	2027-01-04 16:40:38.215177+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2e193-4e6e-71d0-901f-c400ee1110ae	1	charge	01a2e193-4db7-747d-97ab-7a77c01075b6	01a2e193-4db7-747d-97ab-7a77c01075b6	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e193-4db7-747d-97ab-7a7689cda52f	01a2e193-4de2-715b-ade0-3028c01c4324	\N	1	0	2027-01-04 16:40:57.151728+00	2027-01-04 16:40:57.151728+00	\N	2027-01-04 16:41:27.151728+00	2027-01-04 16:40:57.269864+00	done	paid	f
01a2e193-4e8b-75f0-a46d-a1221d9206f6	2	charge	01a2e193-4e2f-77b7-a449-3bf603e35eac	01a2e193-4e2f-77b7-a449-3bf603e35eac	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	0	01a2e193-4e2a-77a8-8005-b86d3f533dcd	01a2e193-4e37-764b-a710-548a3cb2d570	\N	1	0	2027-01-04 16:40:57.223822+00	2027-01-04 16:40:57.223822+00	\N	2027-01-04 16:41:27.223822+00	2027-01-04 16:40:57.291184+00	done	declined	f
01a2e193-4e8b-75f0-a46d-a1239821dcc7	3	charge	01a2e193-4e4d-722b-9abd-bd4913a4cce4	01a2e193-4e4d-722b-9abd-bd4913a4cce4	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e193-4e4c-7072-88bd-811a92b7be35	01a2e193-4e5c-7075-a4e4-2d4ffae7d00d	\N	1	0	2027-01-04 16:40:57.223822+00	2027-01-04 16:40:57.223822+00	\N	2027-01-04 16:41:27.223822+00	2027-01-04 16:40:57.291184+00	done	unreachable	f
01a2e193-4ee8-772b-9939-e2acd4d5ca0f	5	charge	01a2e193-4e9a-7598-8520-aea389e39af4	01a2e193-4e9a-7598-8520-aea389e39af4	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2e193-4e98-75e4-b2d1-e3720016ea5e	01a2e193-4ea4-7562-9a3f-db7582a43ec7	\N	1	0	2027-01-04 16:40:57.306315+00	2027-01-04 16:40:57.306315+00	2027-01-04 16:41:07.32757+00	2027-01-04 16:41:27.306315+00	2027-01-04 16:40:57.344683+00	superseded	voided	f
01a2e193-4f15-7059-bab7-370bd4e2762e	6	void	01a2e193-4e9a-7598-8520-aea389e39af4	01a2e193-4e9a-7598-8520-aea389e39af4	{"provider_id": null}	0	01a2e193-4eb1-75df-b30d-23a2615a0f5e	01a2e193-4eba-771c-b877-d01a57bdf5be	\N	1	0	2027-01-04 16:40:57.344683+00	2027-01-04 16:40:57.344683+00	\N	\N	2027-01-04 16:40:57.401676+00	done	\N	f
01a2e193-4ea9-72e5-9ee8-ba986a7bc780	4	charge	01a2e193-4e77-7557-b634-de66770db36a	01a2e193-4e77-7557-b634-de66770db36a	{}	2	01a2e193-4e76-720f-a6fa-59485ed852bc	01a2e193-4e85-7152-8fa2-15472e58304e	\N	1	0	2027-01-04 16:40:57.251751+00	2027-01-04 16:40:57.251751+00	\N	2027-01-04 16:41:27.251751+00	2027-01-04 16:40:57.291184+00	done	refunded	f
01a2e193-4fe4-70ce-b161-9e5e7ae1e7a0	7	refund	01a2e193-4e77-7557-b634-de66770db36a	01a2e193-4e77-7557-b634-de66770db36a	{}	2	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-4f9e-72b4-ba69-ec04476d5c44	\N	1	0	2027-01-04 16:40:57.55694+00	2027-01-04 16:40:57.55694+00	\N	\N	2027-01-04 16:40:57.601402+00	done	\N	f
01a2e193-71fc-72f1-ad0c-09d39b1e2946	8	charge	01a2e193-71a8-764a-881c-38106d99ac12	01a2e193-71a8-764a-881c-38106d99ac12	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2e193-71a7-714e-8ab1-12dc8a091ac7	01a2e193-71b2-7522-b740-eb616161aa2d	\N	1	0	2027-01-04 16:41:06.286578+00	2027-01-04 16:41:06.286578+00	\N	2027-01-04 16:41:36.286578+00	2027-01-04 16:41:06.345983+00	done	authenticated	f
01a2e193-7230-7716-b53d-8623d9d4db6a	9	charge	01a2e193-71c9-7798-abd5-37e390c6037a	01a2e193-71c9-7798-abd5-37e390c6037a	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2e193-71c9-7798-abd5-37e2f7b096d9	01a2e193-71dc-716b-80aa-f1170278f8d3	\N	1	0	2027-01-04 16:41:06.337913+00	2027-01-04 16:41:06.337913+00	\N	2027-01-04 16:41:36.337913+00	2027-01-04 16:41:06.515202+00	done	authenticating	f
01a2e193-728a-760d-9ff5-a062e3f8f5f3	10	charge	01a2e193-7207-7138-aa19-9bac3047f895	01a2e193-7207-7138-aa19-9bac3047f895	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e193-7206-7055-9053-17847d625daf	01a2e193-7223-72c9-bbf1-b5606dce4295	\N	1	0	2027-01-04 16:41:06.414042+00	2027-01-04 16:41:06.414042+00	\N	2027-01-04 16:41:36.414042+00	2027-01-04 16:41:06.515202+00	done	awaiting-refund	f
01a2e193-746b-75e2-b03b-3d61116b5ff2	11	check	01a2e193-71a8-764a-881c-38106d99ac12	01a2e193-71a8-764a-881c-38106d99ac12	{"polls": 0, "trigger": "webhook", "is_unpaid": true, "provider_id": "ch_18f0c4422d4d73c2c8dc98ac"}	2	01a2e193-73df-7734-8773-6d3f4245c781	\N	\N	1	0	2027-01-04 16:41:06.909516+00	2027-01-04 16:41:06.909516+00	\N	\N	2027-01-04 16:41:06.99234+00	done	\N	f
01a2e193-7563-7775-ab46-3041e601c746	12	refund	01a2e193-7207-7138-aa19-9bac3047f895	01a2e193-7207-7138-aa19-9bac3047f895	{"read_only": false, "provider_id": "ch_a4c42d5818f1775c3746dd17"}	1	01a2e193-7533-7602-b34c-5f518e18bfeb	01a2e193-753c-76f5-b620-c8283162e002	\N	1	0	2027-01-04 16:41:07.151473+00	2027-01-04 16:41:07.151473+00	\N	\N	2027-01-04 16:41:07.23524+00	done	\N	f
01a2e193-764b-7769-b8f6-f0101f09654a	13	charge	01a2e193-7614-747a-bb93-bacfcf2ab1d8	01a2e193-7614-747a-bb93-bacfcf2ab1d8	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e193-7613-7773-9d95-f2e6a698fa20	01a2e193-761b-7011-812f-cd5730fa725d	\N	1	0	2027-01-04 16:41:07.38311+00	2027-01-04 16:41:07.38311+00	\N	2027-01-04 16:41:37.38311+00	2027-01-04 16:41:07.444163+00	done	refunding	f
01a2e193-78c7-701c-903d-0c4d9184b935	17	charge	01a2e193-7896-71e3-bfd8-d5230481ccc5	01a2e193-7896-71e3-bfd8-d5230481ccc5	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e193-7893-7687-88f9-475d8b5420c2	01a2e193-78a0-77ba-800e-6700c4995a08	\N	1	0	2027-01-04 16:41:08.034333+00	2027-01-04 16:41:08.034333+00	2027-01-04 16:41:18.046054+00	2027-01-04 16:41:38.034333+00	2027-01-04 16:41:08.148549+00	superseded	voiding	f
01a2e193-789f-7104-a884-17bc303b5bac	16	charge	01a2e193-787f-74b9-8294-386bfe1257f1	01a2e193-787f-74b9-8294-386bfe1257f1	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e193-787e-7495-b18f-d57331456a02	01a2e193-7887-71f6-968e-52e2b12e1984	\N	2	0	2027-01-04 16:41:07.993001+00	2027-01-04 16:41:12.438261+00	\N	2027-01-04 16:41:37.993001+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2e193-7942-7005-945f-8c3d43b495fe	19	void	01a2e193-7896-71e3-bfd8-d5230481ccc5	01a2e193-7896-71e3-bfd8-d5230481ccc5	{"provider_id": null}	1	01a2e193-78fa-778c-b99d-a7e435f97f2f	01a2e193-7903-70a1-a9b8-1cdda5d14738	\N	2	0	2027-01-04 16:41:08.148549+00	2027-01-04 16:41:12.81902+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2e193-7981-7173-987a-5e5f3c71941a	20	refund	01a2e193-7614-747a-bb93-bacfcf2ab1d8	01a2e193-7614-747a-bb93-bacfcf2ab1d8	{"read_only": false, "provider_id": "ch_907dd3642978eb732f7b5330"}	0	01a2e193-791a-744a-942e-af031ff75234	01a2e193-7920-7387-8dd2-37c052884e8e	\N	2	0	2027-01-04 16:41:08.209768+00	2027-01-04 16:41:12.94698+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 16:41:08.245755+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	df05a4b3-2bd8-46cc-a2b5-b9a477f381ee	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e193-4de2-715b-ade0-3028c01c4324	1	order	order.placed.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	1	2027-01-04 16:40:57.151728+00
01a2e193-4e37-764b-a710-548a3cb2d570	2	order	order.placed.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	1	2027-01-04 16:40:57.223822+00
01a2e193-4e5c-7075-a4e4-2d4ffae7d00d	3	order	order.placed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	1	2027-01-04 16:40:57.223822+00
01a2e193-4e85-7152-8fa2-15472e58304e	4	order	order.placed.v1	01a2e193-4e77-7557-b634-de66770db36a	1	1	2027-01-04 16:40:57.251751+00
01a2e193-4ea4-7562-9a3f-db7582a43ec7	5	order	order.placed.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	1	2027-01-04 16:40:57.306315+00
01a2e193-4eba-771c-b877-d01a57bdf5be	6	order	order.cancelled.v1	01a2e193-4e9a-7598-8520-aea389e39af4	2	1	2027-01-04 16:40:57.344683+00
01a2e193-4f4e-7536-958d-2e4015ba391d	7	order	order.cancelled.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	2	1	2027-01-04 16:40:57.496123+00
01a2e193-4f9e-72b4-ba69-ec04476d5c44	8	order	order.cancelled.v1	01a2e193-4e77-7557-b634-de66770db36a	3	1	2027-01-04 16:40:57.55694+00
01a2e193-57be-70b8-8997-9e0cf7fcadeb	9	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	1	2027-01-04 16:40:59.627869+00
01a2e193-5b6f-722b-8184-46ace48274fc	10	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	1	2027-01-04 16:41:00.548881+00
01a2e193-5f57-7087-ae7c-f1f68c812aba	11	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	1	2027-01-04 16:41:01.572323+00
01a2e193-6362-740b-b603-2ff7b793b420	12	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	1	2027-01-04 16:41:02.597366+00
01a2e193-675a-725c-8911-6c4116ae01a3	13	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	1	2027-01-04 16:41:03.614384+00
01a2e193-6afa-74b7-8b33-0f1ecc334155	14	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	1	2027-01-04 16:41:04.536859+00
01a2e193-6f4b-70e8-9f9c-7217d366205a	15	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	1	2027-01-04 16:41:05.905768+00
01a2e193-71b2-7522-b740-eb616161aa2d	16	order	order.placed.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	1	2027-01-04 16:41:06.286578+00
01a2e193-71dc-716b-80aa-f1170278f8d3	17	order	order.placed.v1	01a2e193-71c9-7798-abd5-37e390c6037a	1	1	2027-01-04 16:41:06.337913+00
01a2e193-7223-72c9-bbf1-b5606dce4295	18	order	order.placed.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	1	2027-01-04 16:41:06.414042+00
01a2e193-73d2-7afd-992a-55ac4c6d8af6	19	webhook:provider	charge.updated	01a2e193-71a8-764a-881c-38106d99ac12	0	1	2027-01-04 16:41:06.909516+00
01a2e193-753c-76f5-b620-c8283162e002	20	order	order.cancelled.v1	01a2e193-7207-7138-aa19-9bac3047f895	3	1	2027-01-04 16:41:07.151473+00
01a2e193-761b-7011-812f-cd5730fa725d	21	order	order.placed.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	1	2027-01-04 16:41:07.38311+00
01a2e193-773b-73c8-89c2-865575319970	23	order	order.placed.v1	01a2e193-772b-70d7-afa7-84dc97474371	1	1	2027-01-04 16:41:07.688462+00
01a2e193-7887-71f6-968e-52e2b12e1984	24	order	order.placed.v1	01a2e193-787f-74b9-8294-386bfe1257f1	1	1	2027-01-04 16:41:07.993001+00
01a2e193-78a0-77ba-800e-6700c4995a08	25	order	order.placed.v1	01a2e193-7896-71e3-bfd8-d5230481ccc5	1	1	2027-01-04 16:41:08.034333+00
01a2e193-7903-70a1-a9b8-1cdda5d14738	26	order	order.cancelled.v1	01a2e193-7896-71e3-bfd8-d5230481ccc5	2	1	2027-01-04 16:41:08.148549+00
01a2e193-7920-7387-8dd2-37c052884e8e	27	order	order.cancelled.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	3	1	2027-01-04 16:41:08.209768+00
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
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e193-4ebb-77af-8f99-f2fff6551388	1	2	payment.captured.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	{"currency": "EUR", "amount_cents": 4500}	01a2e193-4db7-747d-97ab-7a7689cda52f	01a2e193-4de2-715b-ade0-3028c01c4324	\N	2027-01-04 16:40:57.269864+00	2027-01-04 16:40:57.269864+00
01a2e193-4ed2-7317-8343-209032419b44	2	0	payment.declined.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	{"reason": "card_declined"}	01a2e193-4e2a-77a8-8005-b86d3f533dcd	01a2e193-4e37-764b-a710-548a3cb2d570	\N	2027-01-04 16:40:57.291184+00	2027-01-04 16:40:57.291184+00
01a2e193-4ed3-74be-a1ee-ca103f8b24c7	3	0	payment.captured.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	{"currency": "EUR", "amount_cents": 4500}	01a2e193-4e4c-7072-88bd-811a92b7be35	01a2e193-4e5c-7075-a4e4-2d4ffae7d00d	\N	2027-01-04 16:40:57.291184+00	2027-01-04 16:40:57.291184+00
01a2e193-4ed3-74be-a1ee-ca1123487405	4	2	payment.captured.v1	01a2e193-4e77-7557-b634-de66770db36a	1	{"currency": "EUR", "amount_cents": 4500}	01a2e193-4e76-720f-a6fa-59485ed852bc	01a2e193-4e85-7152-8fa2-15472e58304e	\N	2027-01-04 16:40:57.291184+00	2027-01-04 16:40:57.291184+00
01a2e193-4f42-751f-9841-9e14eb2c746a	5	0	payment.voided.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	{}	01a2e193-4eb1-75df-b30d-23a2615a0f5e	01a2e193-4eba-771c-b877-d01a57bdf5be	\N	2027-01-04 16:40:57.401676+00	2027-01-04 16:40:57.401676+00
01a2e193-588a-7052-b5f6-43102db420c8	7	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-5738-7028-ad90-49056fa7eb20	01a2e193-57be-70b8-8997-9e0cf7fcadeb	\N	2027-01-04 16:40:59.627869+00	2027-01-04 16:40:59.627869+00
01a2e193-5bd7-7081-95a3-2d6dab62770a	8	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-5b36-7149-884d-d2b2079469dc	01a2e193-5b6f-722b-8184-46ace48274fc	\N	2027-01-04 16:41:00.548881+00	2027-01-04 16:41:00.548881+00
01a2e193-601b-7545-bf51-b48955dccb23	9	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	{"round": 3, "report": {"sent": {"01a2e193-4ed3-74be-a1ee-ca1123487405": "payment.captured.v1", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e193-4e85-7152-8fa2-15472e58304e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order"}, "upcoming": [], "unfinished": []}}	01a2e193-5f07-75ed-a1a4-e36d420856ef	01a2e193-5f57-7087-ae7c-f1f68c812aba	\N	2027-01-04 16:41:01.572323+00	2027-01-04 16:41:01.572323+00
01a2e193-63eb-7493-b33e-33c9ef78629a	10	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	{"round": 4, "report": {"sent": {"01a2e193-4ed3-74be-a1ee-ca1123487405": "payment.captured.v1", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e193-4e85-7152-8fa2-15472e58304e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order"}, "upcoming": [], "unfinished": []}}	01a2e193-62f6-7385-a521-e1a8dcf22916	01a2e193-6362-740b-b603-2ff7b793b420	\N	2027-01-04 16:41:02.597366+00	2027-01-04 16:41:02.597366+00
01a2e193-5005-739a-b39a-1fc47accc3a6	6	2	payment.refunded.v1	01a2e193-4e77-7557-b634-de66770db36a	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-4f9e-72b4-ba69-ec04476d5c44	\N	2027-01-04 16:40:57.601402+00	2027-01-04 16:40:57.601402+00
01a2e193-67d8-7499-8c05-dc1fafbfb205	11	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	{"round": 5, "report": {"sent": {"01a2e193-4ed3-74be-a1ee-ca1123487405": "payment.captured.v1", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e193-4e85-7152-8fa2-15472e58304e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order"}, "upcoming": [], "unfinished": []}}	01a2e193-66db-75b7-ad8f-c73eaff30363	01a2e193-675a-725c-8911-6c4116ae01a3	\N	2027-01-04 16:41:03.614384+00	2027-01-04 16:41:03.614384+00
01a2e193-6b6e-747d-81b5-49224788618e	12	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	{"round": 6, "report": {"sent": {"01a2e193-4ed3-74be-a1ee-ca1123487405": "payment.captured.v1", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e193-4e85-7152-8fa2-15472e58304e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order"}, "upcoming": [], "unfinished": []}}	01a2e193-6ab9-73c9-9e7f-0de93e7b8e8b	01a2e193-6afa-74b7-8b33-0f1ecc334155	\N	2027-01-04 16:41:04.536859+00	2027-01-04 16:41:04.536859+00
01a2e193-70d3-70b3-ab25-1f5abebf1c94	13	0	payment.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e193-0447-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-6eaf-7624-bbcb-6516fb91f2d0	01a2e193-6f4b-70e8-9f9c-7217d366205a	\N	2027-01-04 16:41:05.905768+00	2027-01-04 16:41:05.905768+00
01a2e193-72a5-7476-a662-ddaa94914bb9	14	2	payment.action_required.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	{"url": "http://localhost:8191/bank/ch_18f0c4422d4d73c2c8dc98ac", "ttl_seconds": 600.0, "client_secret": null}	01a2e193-71a7-714e-8ab1-12dc8a091ac7	01a2e193-71b2-7522-b740-eb616161aa2d	\N	2027-01-04 16:41:06.345983+00	2027-01-04 16:41:06.345983+00
01a2e193-72de-74c7-8e13-7bbe2fc40e17	15	2	payment.action_required.v1	01a2e193-71c9-7798-abd5-37e390c6037a	1	{"url": "http://localhost:8191/bank/ch_67c11d06ca560af622eb2ae2", "ttl_seconds": 600.0, "client_secret": null}	01a2e193-71c9-7798-abd5-37e2f7b096d9	01a2e193-71dc-716b-80aa-f1170278f8d3	\N	2027-01-04 16:41:06.515202+00	2027-01-04 16:41:06.515202+00
01a2e193-72df-71e7-991e-f1a353dcc6fd	16	1	payment.captured.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	{"currency": "EUR", "amount_cents": 4500}	01a2e193-7206-7055-9053-17847d625daf	01a2e193-7223-72c9-bbf1-b5606dce4295	\N	2027-01-04 16:41:06.515202+00	2027-01-04 16:41:06.515202+00
01a2e193-74b5-7307-b8dc-761f788dce05	17	2	payment.captured.v1	01a2e193-71a8-764a-881c-38106d99ac12	2	{"currency": "EUR", "amount_cents": 4500}	01a2e193-73df-7734-8773-6d3f4245c781	\N	\N	2027-01-04 16:41:06.99234+00	2027-01-04 16:41:06.99234+00
01a2e193-767d-72c6-ac4d-b6677d222f73	18	0	payment.captured.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	{"currency": "EUR", "amount_cents": 4500}	01a2e193-7613-7773-9d95-f2e6a698fa20	01a2e193-761b-7011-812f-cd5730fa725d	\N	2027-01-04 16:41:07.444163+00	2027-01-04 16:41:07.444163+00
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

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
01a2e193-773b-73c8-89c2-865575319970	1	order	order.placed.v1	01a2e193-772b-70d7-afa7-84dc97474371	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132653139332d373733622d373363382d383963322d383635353735333139393730222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132653139332d373732622d373064372d616661372d383464633937343734333731222c2274696d65223a22323032372d30312d30345431363a34313a30372e3632393935335a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31315431363a34313a30372e3632393935335a227d2c22636f7272656c6174696f6e6964223a2230316132653139332d373732322d373562382d393137392d393135613065363064633137222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a312c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2e193-772b-70d7-afa7-84dc97474371, 1, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0, 0, 0, 0, 0, null, null, 0, 0).\n[SQL: None]	2027-01-04 16:41:07.688462+00	retrying	order.placed.v1 CheckViolationError	6	2027-01-04 16:41:07.688462+00	2027-01-04 16:41:12.882344+00
\.


--
-- Data for Name: partial_refunds; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partial_refunds (id, payment_id, key, amount_cents, status, refunded_at, max_failures, resolution) FROM stdin;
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

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id, off_session, refunded_cents, refunding_cents, owed_cents, unresolved_cents, repaid_cents, external_cents, max_failures, disputes, charged_back_cents, excess_cents) FROM stdin;
01a2e193-4db7-747d-97ab-7a77c01075b6	2	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-04 16:40:57.269864+00	\N	ch_f9c22dec9db54c24a948481c	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-4e4d-722b-9abd-bd4913a4cce4	0	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-04 16:40:57.291184+00	\N	ch_449611520ef0dd827fef8f0d	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-4e2f-77b7-a449-3bf603e35eac	0	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_209907120678d7cd1c24b2f7	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-4e9a-7598-8520-aea389e39af4	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-4e77-7557-b634-de66770db36a	2	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-04 16:40:57.291184+00	2027-01-04 16:40:57.601402+00	ch_5b0c83c27368c3de9763e473	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-71c9-7798-abd5-37e390c6037a	2	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_67c11d06ca560af622eb2ae2	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-71a8-764a-881c-38106d99ac12	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-04 16:41:06.99234+00	\N	ch_18f0c4422d4d73c2c8dc98ac	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-7207-7138-aa19-9bac3047f895	1	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-04 16:41:06.515202+00	\N	ch_a4c42d5818f1775c3746dd17	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-787f-74b9-8294-386bfe1257f1	1	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-7896-71e3-bfd8-d5230481ccc5	1	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0	0	0	0	0	\N	\N	0	0
01a2e193-7614-747a-bb93-bacfcf2ab1d8	0	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-04 16:41:07.444163+00	\N	ch_907dd3642978eb732f7b5330	f	0	0	0	0	0	0	\N	\N	0	0
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2e193-772b-70d7-afa7-84dc97474371
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-03	2027-01-04 16:40:56.367218+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2e193-773b-73c8-89c2-865575319970	0	2027-01-04 16:41:11.120135+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2e193-71a8-764a-881c-38106d99ac12	poll	{"number": 1}	01a2e193-71a7-714e-8ab1-12dc8a091ac7	\N	2027-01-04 16:41:11.345983+00	2027-01-04 16:41:11.345983+00	\N
01a2e193-71c9-7798-abd5-37e390c6037a	poll	{"number": 1}	01a2e193-71c9-7798-abd5-37e2f7b096d9	\N	2027-01-04 16:41:11.515202+00	2027-01-04 16:41:11.515202+00	\N
01a2e193-7207-7138-aa19-9bac3047f895	poll	{"number": 1}	01a2e193-7533-7602-b34c-5f518e18bfeb	\N	2027-01-04 16:41:12.23524+00	2027-01-04 16:41:12.23524+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 5, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 24, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 27, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 18, true);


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
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270104 inbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20270104
    ADD CONSTRAINT inbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270104 outbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20270104
    ADD CONSTRAINT outbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: partial_refunds partial_refunds_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.partial_refunds
    ADD CONSTRAINT partial_refunds_pkey PRIMARY KEY (id);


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
-- Name: chassis_erasures_due; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX chassis_erasures_due ON public.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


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
-- Name: inbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20270104_subject_idx ON public.inbox_20270104 USING btree (subject);


--
-- Name: inbox_default_age; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_default_age ON public.inbox_default USING btree (handled_at);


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
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270104_shard_seq_idx ON public.outbox_20270104 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270104_subject_idx ON public.outbox_20270104 USING btree (subject);


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX parked_due ON public.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX parked_in_sequence ON public.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX parked_least_retried ON public.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: partial_refunds_payment_id; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX partial_refunds_payment_id ON public.partial_refunds USING btree (payment_id);


--
-- Name: partial_refunds_refunded_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX partial_refunds_refunded_at ON public.partial_refunds USING btree (refunded_at);


--
-- Name: payments_captured_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_captured_at ON public.payments USING btree (captured_at) WHERE (captured_at IS NOT NULL);


--
-- Name: payments_provider_id; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_provider_id ON public.payments USING btree (provider_id) WHERE (provider_id IS NOT NULL);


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
-- Name: inbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270104_pkey;


--
-- Name: inbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270104_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270104_pkey;


--
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270104_shard_seq_idx;


--
-- Name: outbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270104_subject_idx;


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
-- Name: parked state_from_reason; Type: TRIGGER; Schema: public; Owner: payment_owner
--

CREATE TRIGGER state_from_reason BEFORE INSERT OR UPDATE OF reason ON public.parked FOR EACH ROW EXECUTE FUNCTION public.chassis_state_from_reason();


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: payment_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO payment_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO payment_app;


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
-- Name: TABLE chassis_erasures; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_erasures TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_erasures TO payment_app;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_migrations TO payment_app;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO payment_app;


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
-- Name: TABLE inbox_20270104; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270104 TO payment_app;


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
-- Name: TABLE outbox_20270104; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270104 TO payment_app;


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
-- Name: TABLE partial_refunds; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.partial_refunds TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partial_refunds TO payment_app;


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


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
-- Name: inbox_20270103; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.inbox_20270103 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270103 OWNER TO payment_owner;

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
-- Name: outbox_20270103; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_20270103 (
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


ALTER TABLE public.outbox_20270103 OWNER TO payment_owner;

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
    refunding_cents bigint DEFAULT '0'::bigint NOT NULL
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
-- Name: inbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0003_partial_refunds
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
3	0003_partial_refunds	0001	2027-01-03 10:34:54.145749+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4
2	0002_asynchronous	0001	2027-01-03 10:34:54.145749+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2027-01-03 10:34:54.145749+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2db1e-c046-7345-8cc6-06791fa53877	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-03 10:34:54.145749+00
0002_retry_state	\N	2027-01-03 10:34:54.145749+00
0003_effect_scheduling	\N	2027-01-03 10:34:54.145749+00
0004_relay_recovery	\N	2027-01-03 10:34:54.145749+00
0005_migration_files	\N	2027-01-03 10:34:54.145749+00
0006_erasures	\N	2027-01-03 10:34:54.145749+00
0007_sidecar_origin	\N	2027-01-03 10:34:54.145749+00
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
01a2db1e-b70c-723a-b386-ec58e23a604f	1	charge	01a2db1e-b608-72ca-8358-9c2662727fd6	01a2db1e-b608-72ca-8358-9c2662727fd6	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2db1e-b607-75da-ada5-fa2e636c7863	01a2db1e-b65b-74a3-bb57-bf12ae91e31c	\N	1	0	2027-01-03 10:35:52.92854+00	2027-01-03 10:35:52.92854+00	\N	2027-01-03 10:36:22.92854+00	2027-01-03 10:35:53.074146+00	done	paid	f
01a2db1e-b733-77f6-9b4d-229987dde871	2	charge	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	3	01a2db1e-b6ae-7197-ab7b-29430fb984a2	01a2db1e-b6bd-7033-be7b-2944fd5cf2c9	\N	1	0	2027-01-03 10:35:52.989032+00	2027-01-03 10:35:52.989032+00	\N	2027-01-03 10:36:22.989032+00	2027-01-03 10:35:53.216812+00	done	declined	f
01a2db1e-b76e-7057-826f-61488e3bd29d	3	charge	01a2db1e-b705-74ad-b383-00397e73077f	01a2db1e-b705-74ad-b383-00397e73077f	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	01a2db1e-b750-7694-94a7-59cb9b900b89	\N	1	0	2027-01-03 10:35:53.065086+00	2027-01-03 10:35:53.065086+00	\N	2027-01-03 10:36:23.065086+00	2027-01-03 10:35:53.216812+00	done	unreachable	f
01a2db1e-b7f8-70ff-bf40-5f07eb3c064e	5	charge	01a2db1e-b7a2-70f5-97db-ee0eee62b058	01a2db1e-b7a2-70f5-97db-ee0eee62b058	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2db1e-b7a1-71e2-9e9a-061fac6fbf3c	01a2db1e-b7a5-7379-bbb7-3e4f03a4507f	\N	1	0	2027-01-03 10:35:53.199527+00	2027-01-03 10:35:53.199527+00	2027-01-03 10:36:03.210103+00	2027-01-03 10:36:23.199527+00	2027-01-03 10:35:53.257189+00	superseded	voided	f
01a2db1e-b839-750c-ad30-e47ee195a3e7	6	void	01a2db1e-b7a2-70f5-97db-ee0eee62b058	01a2db1e-b7a2-70f5-97db-ee0eee62b058	{"provider_id": null}	0	01a2db1e-b7c1-7705-861a-832e6b9359d8	01a2db1e-b7f0-706f-91c9-514658e2cc99	\N	1	0	2027-01-03 10:35:53.257189+00	2027-01-03 10:35:53.257189+00	\N	\N	2027-01-03 10:35:53.389457+00	done	\N	f
01a2db1e-b7ca-74e9-a884-c2feeb54b22d	4	charge	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	{}	2	01a2db1e-b76b-74fb-b9cf-5d136a095997	01a2db1e-b784-75d3-bb68-c5d6b87e02b4	\N	1	0	2027-01-03 10:35:53.148695+00	2027-01-03 10:35:53.148695+00	\N	2027-01-03 10:36:23.148695+00	2027-01-03 10:35:53.261285+00	done	refunded	f
01a2db1e-ba75-73da-aa87-fe8e0752000b	7	refund	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	{}	2	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-b9b3-71c3-aee1-118e3b0fe446	\N	1	0	2027-01-03 10:35:53.79666+00	2027-01-03 10:35:53.79666+00	\N	\N	2027-01-03 10:35:53.959998+00	done	\N	f
01a2db1e-eea1-7471-8de3-57d40eaa7ffe	8	charge	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2db1e-ee34-7762-ab9f-5b69568fa996	01a2db1e-ee4c-764e-9912-fa0b0f7d8932	\N	1	0	2027-01-03 10:36:07.188972+00	2027-01-03 10:36:07.188972+00	\N	2027-01-03 10:36:37.188972+00	2027-01-03 10:36:07.273917+00	done	authenticated	f
01a2db1e-efff-72b6-9273-92c720146448	9	charge	01a2db1e-ee93-76aa-918d-279fb06cc235	01a2db1e-ee93-76aa-918d-279fb06cc235	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	1	01a2db1e-ee92-768a-85e2-f460eae16d79	01a2db1e-eea2-7519-9e72-742061ac57c8	\N	1	0	2027-01-03 10:36:07.421434+00	2027-01-03 10:36:07.421434+00	\N	2027-01-03 10:36:37.421434+00	2027-01-03 10:36:07.692311+00	done	authenticating	f
01a2db1e-f068-7775-a747-f091432f6110	10	charge	01a2db1e-ef02-7295-9e9e-f641980aa33d	01a2db1e-ef02-7295-9e9e-f641980aa33d	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	01a2db1e-ef2a-702c-9bf0-50ea70112c47	\N	1	0	2027-01-03 10:36:07.627131+00	2027-01-03 10:36:07.627131+00	\N	2027-01-03 10:36:37.627131+00	2027-01-03 10:36:07.786791+00	done	awaiting-refund	f
01a2db1e-f322-7611-aad9-b84dea2e7ade	11	check	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	{"polls": 0, "trigger": "webhook", "provider_id": "ch_a3428efdc8912e617ed68821"}	2	01a2db1e-f256-77e8-a275-ca8946daf0b9	\N	\N	1	0	2027-01-03 10:36:08.338331+00	2027-01-03 10:36:08.338331+00	\N	\N	2027-01-03 10:36:08.656767+00	done	\N	f
01a2db1e-f5ef-71c4-9ac7-ee666c02dd28	12	refund	01a2db1e-ef02-7295-9e9e-f641980aa33d	01a2db1e-ef02-7295-9e9e-f641980aa33d	{"provider_id": "ch_f9c9202e55c6315f8b5739f0"}	1	01a2db1e-f569-7332-8d08-c8af44c11fe3	01a2db1e-f572-77e0-babc-9ba10459276c	\N	1	0	2027-01-03 10:36:09.039123+00	2027-01-03 10:36:09.039123+00	\N	\N	2027-01-03 10:36:09.169564+00	done	\N	f
01a2db1e-f744-7701-8491-f31a8fdef1a7	13	charge	01a2db1e-f6a6-7192-8c39-64c996436e59	01a2db1e-f6a6-7192-8c39-64c996436e59	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2db1e-f6a0-707c-9458-028509f9aa12	01a2db1e-f6b3-7260-bf8b-fc45a60edc85	\N	1	0	2027-01-03 10:36:09.299357+00	2027-01-03 10:36:09.299357+00	\N	2027-01-03 10:36:39.299357+00	2027-01-03 10:36:09.506592+00	done	refunding	f
01a2db1e-fb9c-7388-b10a-bba8f1bffe09	17	charge	01a2db1e-fb43-7047-9cd5-096525f9277c	01a2db1e-fb43-7047-9cd5-096525f9277c	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2db1e-fb42-723b-bc28-fa8c7c44619e	01a2db1e-fb4a-77f8-a49a-85f9df122aee	\N	1	0	2027-01-03 10:36:10.506+00	2027-01-03 10:36:10.506+00	2027-01-03 10:36:20.538836+00	2027-01-03 10:36:40.506+00	2027-01-03 10:36:10.616069+00	superseded	voiding	f
01a2db1e-fb4e-76ca-9510-33b56dbea258	16	charge	01a2db1e-fb1a-76af-b0b2-d20facda8457	01a2db1e-fb1a-76af-b0b2-d20facda8457	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2db1e-fb19-7467-86fc-f07bc19411bf	01a2db1e-fb21-77b2-8743-808c74476629	\N	2	0	2027-01-03 10:36:10.439863+00	2027-01-03 10:36:15.626859+00	\N	2027-01-03 10:36:40.439863+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2db1e-fc05-72e1-b2fa-011986ba894e	19	void	01a2db1e-fb43-7047-9cd5-096525f9277c	01a2db1e-fb43-7047-9cd5-096525f9277c	{"provider_id": null}	0	01a2db1e-fbbc-70b1-93e5-9aacf236e71d	01a2db1e-fbce-74c8-a2f1-32aa5a832524	\N	2	0	2027-01-03 10:36:10.616069+00	2027-01-03 10:36:15.962146+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2db1e-fc39-7606-96dd-49f83469e571	20	refund	01a2db1e-f6a6-7192-8c39-64c996436e59	01a2db1e-f6a6-7192-8c39-64c996436e59	{"provider_id": "ch_a171be7f306dbe18715e55ad"}	1	01a2db1e-fbec-7397-82ab-5d5e44089fef	01a2db1e-fbf5-7776-aa49-c3dc808ebc7f	\N	2	0	2027-01-03 10:36:10.652008+00	2027-01-03 10:36:15.367687+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2db1f-073d-769c-8982-9d53fa48bd02	24	check	01a2db1e-ee93-76aa-918d-279fb06cc235	01a2db1e-ee93-76aa-918d-279fb06cc235	{"polls": 1, "trigger": "poll", "provider_id": "ch_a1ea63c7dd52e17b41cdd83e"}	1	01a2db1e-ee92-768a-85e2-f460eae16d79	\N	\N	1	0	2027-01-03 10:36:13.491195+00	2027-01-03 10:36:15.648829+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Checker.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	t
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-03 10:36:07.575024+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	753ea2d3-063e-44e8-9fd8-9893e33da175	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270103; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270103 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2db1e-b65b-74a3-bb57-bf12ae91e31c	1	order	order.placed.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	1	2027-01-03 10:35:52.92854+00
01a2db1e-b6bd-7033-be7b-2944fd5cf2c9	2	order	order.placed.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	1	2027-01-03 10:35:52.989032+00
01a2db1e-b750-7694-94a7-59cb9b900b89	3	order	order.placed.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	1	2027-01-03 10:35:53.065086+00
01a2db1e-b784-75d3-bb68-c5d6b87e02b4	4	order	order.placed.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	1	2027-01-03 10:35:53.148695+00
01a2db1e-b7a5-7379-bbb7-3e4f03a4507f	5	order	order.placed.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	1	2027-01-03 10:35:53.199527+00
01a2db1e-b7f0-706f-91c9-514658e2cc99	6	order	order.cancelled.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	2	1	2027-01-03 10:35:53.257189+00
01a2db1e-b8e2-7595-8fdf-827878e52a44	7	order	order.cancelled.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	2	1	2027-01-03 10:35:53.63479+00
01a2db1e-b9b3-71c3-aee1-118e3b0fe446	8	order	order.cancelled.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	3	1	2027-01-03 10:35:53.79666+00
01a2db1e-c44c-72c3-852f-e855648ad099	9	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	1	2027-01-03 10:35:56.406601+00
01a2db1e-cb71-775d-a015-7f2c3b901ad6	10	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	1	2027-01-03 10:35:58.259828+00
01a2db1e-d37b-72f5-9613-3819a1e8df11	11	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	1	2027-01-03 10:36:00.351273+00
01a2db1e-db57-75c2-838a-2401c52d8cdc	12	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	1	2027-01-03 10:36:02.793336+00
01a2db1e-e31e-7759-aa10-a73b765d280c	13	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	1	2027-01-03 10:36:04.353358+00
01a2db1e-eb51-7052-8b77-07b460be61e4	14	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	1	2027-01-03 10:36:06.430242+00
01a2db1e-ee4c-764e-9912-fa0b0f7d8932	15	order	order.placed.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	1	2027-01-03 10:36:07.188972+00
01a2db1e-eea2-7519-9e72-742061ac57c8	16	order	order.placed.v1	01a2db1e-ee93-76aa-918d-279fb06cc235	1	1	2027-01-03 10:36:07.421434+00
01a2db1e-ef2a-702c-9bf0-50ea70112c47	17	order	order.placed.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	1	2027-01-03 10:36:07.627131+00
01a2db1e-f21f-7b00-8eee-c537c4e386a5	18	webhook:provider	charge.updated	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	0	1	2027-01-03 10:36:08.338331+00
01a2db1e-f572-77e0-babc-9ba10459276c	19	order	order.cancelled.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	3	1	2027-01-03 10:36:09.039123+00
01a2db1e-f6b3-7260-bf8b-fc45a60edc85	20	order	order.placed.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	1	2027-01-03 10:36:09.299357+00
01a2db1e-f946-73dd-8f76-28f5de701348	22	order	order.placed.v1	01a2db1e-f940-7188-898d-a58cc84863e2	1	1	2027-01-03 10:36:10.041338+00
01a2db1e-fb21-77b2-8743-808c74476629	23	order	order.placed.v1	01a2db1e-fb1a-76af-b0b2-d20facda8457	1	1	2027-01-03 10:36:10.439863+00
01a2db1e-fb4a-77f8-a49a-85f9df122aee	24	order	order.placed.v1	01a2db1e-fb43-7047-9cd5-096525f9277c	1	1	2027-01-03 10:36:10.506+00
01a2db1e-fbce-74c8-a2f1-32aa5a832524	25	order	order.cancelled.v1	01a2db1e-fb43-7047-9cd5-096525f9277c	2	1	2027-01-03 10:36:10.616069+00
01a2db1e-fbf5-7776-aa49-c3dc808ebc7f	26	order	order.cancelled.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	3	1	2027-01-03 10:36:10.652008+00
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
-- Data for Name: outbox_20270103; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20270103 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2db1e-b7c3-7166-a559-3af3351604e7	1	2	payment.captured.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-b607-75da-ada5-fa2e636c7863	01a2db1e-b65b-74a3-bb57-bf12ae91e31c	\N	2027-01-03 10:35:53.074146+00	2027-01-03 10:35:53.074146+00
01a2db1e-b80e-7694-a7e0-93ad457b0db1	2	3	payment.declined.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	{"reason": "card_declined"}	01a2db1e-b6ae-7197-ab7b-29430fb984a2	01a2db1e-b6bd-7033-be7b-2944fd5cf2c9	\N	2027-01-03 10:35:53.216812+00	2027-01-03 10:35:53.216812+00
01a2db1e-b80e-7694-a7e0-93ae70dd0afd	3	3	payment.captured.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	01a2db1e-b750-7694-94a7-59cb9b900b89	\N	2027-01-03 10:35:53.216812+00	2027-01-03 10:35:53.216812+00
01a2db1e-b844-73b4-b438-8e070e79dbfa	4	2	payment.captured.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-b76b-74fb-b9cf-5d136a095997	01a2db1e-b784-75d3-bb68-c5d6b87e02b4	\N	2027-01-03 10:35:53.261285+00	2027-01-03 10:35:53.261285+00
01a2db1e-b8bc-739b-9157-9efc62c41edf	5	0	payment.voided.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	{}	01a2db1e-b7c1-7705-861a-832e6b9359d8	01a2db1e-b7f0-706f-91c9-514658e2cc99	\N	2027-01-03 10:35:53.389457+00	2027-01-03 10:35:53.389457+00
01a2db1e-c652-74f5-98ed-8cb68b75abd0	7	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2db1e-c302-779f-a480-e132fe7be48d	01a2db1e-c44c-72c3-852f-e855648ad099	\N	2027-01-03 10:35:56.406601+00	2027-01-03 10:35:56.946464+00
01a2db1e-cc22-7488-819e-ad2f922326f9	8	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	{"round": 2, "report": {"sent": {"01a2db1e-b844-73b4-b438-8e070e79dbfa": "payment.captured.v1", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2db1e-b784-75d3-bb68-c5d6b87e02b4": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order"}, "upcoming": [], "unfinished": []}}	01a2db1e-caea-76c6-8b57-da40a88c8d30	01a2db1e-cb71-775d-a015-7f2c3b901ad6	\N	2027-01-03 10:35:58.259828+00	2027-01-03 10:35:58.259828+00
01a2db1e-d4f6-737a-bae2-46f748c1af06	9	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	{"round": 3, "report": {"sent": {"01a2db1e-b844-73b4-b438-8e070e79dbfa": "payment.captured.v1", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2db1e-b784-75d3-bb68-c5d6b87e02b4": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order"}, "upcoming": [], "unfinished": []}}	01a2db1e-d282-7752-8d80-5737b05b36f7	01a2db1e-d37b-72f5-9613-3819a1e8df11	\N	2027-01-03 10:36:00.351273+00	2027-01-03 10:36:00.351273+00
01a2db1e-bafc-70f0-9f4f-b8cc75420796	6	2	payment.refunded.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-b9b3-71c3-aee1-118e3b0fe446	\N	2027-01-03 10:35:53.959998+00	2027-01-03 10:35:53.959998+00
01a2db1e-de3a-73c8-9b46-ee8e20b973b3	10	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	{"round": 4, "report": {"sent": {"01a2db1e-b844-73b4-b438-8e070e79dbfa": "payment.captured.v1", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2db1e-b784-75d3-bb68-c5d6b87e02b4": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order"}, "upcoming": [], "unfinished": []}}	01a2db1e-da43-75b2-ae78-1574166e1e98	01a2db1e-db57-75c2-838a-2401c52d8cdc	\N	2027-01-03 10:36:02.793336+00	2027-01-03 10:36:02.793336+00
01a2db1e-e498-7613-87b4-c38faf210ce7	11	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	{"round": 5, "report": {"sent": {"01a2db1e-b844-73b4-b438-8e070e79dbfa": "payment.captured.v1", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2db1e-b784-75d3-bb68-c5d6b87e02b4": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order"}, "upcoming": [], "unfinished": []}}	01a2db1e-e233-72fe-b047-a8364d3a1dca	01a2db1e-e31e-7759-aa10-a73b765d280c	\N	2027-01-03 10:36:04.353358+00	2027-01-03 10:36:04.353358+00
01a2db1e-ed0e-7576-833e-07cd274a4584	12	0	payment.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d141-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2db1e-e9f1-75a4-8108-0a4acbce50c5	01a2db1e-eb51-7052-8b77-07b460be61e4	\N	2027-01-03 10:36:06.430242+00	2027-01-03 10:36:06.430242+00
01a2db1e-eefa-7772-a2f9-a5b2643ca80b	13	2	payment.action_required.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	{"url": "http://localhost:8191/bank/ch_a3428efdc8912e617ed68821", "ttl_seconds": 600.0, "client_secret": null}	01a2db1e-ee34-7762-ab9f-5b69568fa996	01a2db1e-ee4c-764e-9912-fa0b0f7d8932	\N	2027-01-03 10:36:07.273917+00	2027-01-03 10:36:07.273917+00
01a2db1e-f0c0-7032-8752-372a635235db	14	1	payment.action_required.v1	01a2db1e-ee93-76aa-918d-279fb06cc235	1	{"url": "http://localhost:8191/bank/ch_a1ea63c7dd52e17b41cdd83e", "ttl_seconds": 600.0, "client_secret": null}	01a2db1e-ee92-768a-85e2-f460eae16d79	01a2db1e-eea2-7519-9e72-742061ac57c8	\N	2027-01-03 10:36:07.692311+00	2027-01-03 10:36:07.692311+00
01a2db1e-f105-71d7-bfff-d6d6a7c7c8c1	15	1	payment.captured.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	01a2db1e-ef2a-702c-9bf0-50ea70112c47	\N	2027-01-03 10:36:07.786791+00	2027-01-03 10:36:07.786791+00
01a2db1e-f45e-7436-a1a7-5c681b9f5f03	16	2	payment.captured.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-f256-77e8-a275-ca8946daf0b9	\N	\N	2027-01-03 10:36:08.656767+00	2027-01-03 10:36:08.656767+00
01a2db1e-f7c3-7725-9443-a6656e3d3ec8	17	1	payment.captured.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	{"currency": "EUR", "amount_cents": 4500}	01a2db1e-f6a0-707c-9458-028509f9aa12	01a2db1e-f6b3-7260-bf8b-fc45a60edc85	\N	2027-01-03 10:36:09.506592+00	2027-01-03 10:36:09.506592+00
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
01a2db1e-f946-73dd-8f76-28f5de701348	1	order	order.placed.v1	01a2db1e-f940-7188-898d-a58cc84863e2	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132646231652d663934362d373364642d386637362d323866356465373031333438222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132646231652d663934302d373138382d383938642d613538636338343836336532222c2274696d65223a22323032372d30312d30335431303a33363a30392e3932323535305a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31305431303a33363a30392e3932323535305a227d2c22636f7272656c6174696f6e6964223a2230316132646231652d663933622d373339652d613764652d343738626437666338393963222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a322c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2db1e-f940-7188-898d-a58cc84863e2, 2, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0).\n[SQL: None]	2027-01-03 10:36:10.041338+00	retrying	order.placed.v1 CheckViolationError	5	2027-01-03 10:36:10.041338+00	2027-01-03 10:36:14.241015+00
\.


--
-- Data for Name: partial_refunds; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partial_refunds (id, payment_id, key, amount_cents, status, refunded_at) FROM stdin;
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

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id, off_session, refunded_cents, refunding_cents) FROM stdin;
01a2db1e-b608-72ca-8358-9c2662727fd6	2	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-03 10:35:53.074146+00	\N	ch_739e57484be9329f74a0b0b0	f	0	0
01a2db1e-b705-74ad-b383-00397e73077f	3	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-03 10:35:53.216812+00	\N	ch_c5ce744a198ef16fd46703a3	f	0	0
01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	3	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_c9312f9f4afaa9ef910d538a	f	0	0
01a2db1e-b7a2-70f5-97db-ee0eee62b058	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0
01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-03 10:35:53.261285+00	2027-01-03 10:35:53.959998+00	ch_1a2ce1d8c8523c0951f615a5	f	0	0
01a2db1e-ee93-76aa-918d-279fb06cc235	1	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_a1ea63c7dd52e17b41cdd83e	f	0	0
01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-03 10:36:08.656767+00	\N	ch_a3428efdc8912e617ed68821	f	0	0
01a2db1e-ef02-7295-9e9e-f641980aa33d	1	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-03 10:36:07.786791+00	\N	ch_f9c9202e55c6315f8b5739f0	f	0	0
01a2db1e-fb1a-76af-b0b2-d20facda8457	3	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0
01a2db1e-fb43-7047-9cd5-096525f9277c	0	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0
01a2db1e-f6a6-7192-8c39-64c996436e59	1	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-03 10:36:09.506592+00	\N	ch_a171be7f306dbe18715e55ad	f	0	0
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2db1e-f940-7188-898d-a58cc84863e2
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-02	2027-01-03 10:35:50.911736+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2db1e-f946-73dd-8f76-28f5de701348	0	2027-01-03 10:36:12.658075+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2db1e-ef02-7295-9e9e-f641980aa33d	poll	{"number": 1}	01a2db1e-f569-7332-8d08-c8af44c11fe3	\N	2027-01-03 10:36:14.169564+00	2027-01-03 10:36:14.169564+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 3, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 24, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 26, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 17, true);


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
-- Name: inbox_20270103 inbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20270103
    ADD CONSTRAINT inbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270103 outbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20270103
    ADD CONSTRAINT outbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20270103_subject_idx ON public.inbox_20270103 USING btree (subject);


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
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270103_shard_seq_idx ON public.outbox_20270103 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270103_subject_idx ON public.outbox_20270103 USING btree (subject);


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
-- Name: inbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270103_pkey;


--
-- Name: inbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270103_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270103_pkey;


--
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270103_shard_seq_idx;


--
-- Name: outbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270103_subject_idx;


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
-- Name: TABLE inbox_20270103; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270103 TO payment_app;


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
-- Name: TABLE outbox_20270103; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270103 TO payment_app;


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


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
    external_pending_cents bigint DEFAULT '0'::bigint NOT NULL,
    max_failures integer,
    disputes jsonb,
    charged_back_cents bigint DEFAULT '0'::bigint NOT NULL,
    excess_cents bigint DEFAULT '0'::bigint NOT NULL,
    reference text DEFAULT ''::text NOT NULL,
    card_digest uuid,
    kind text DEFAULT 'charge'::text NOT NULL,
    held_cents bigint DEFAULT '0'::bigint NOT NULL,
    capture_cents bigint DEFAULT '0'::bigint NOT NULL,
    held_until timestamp with time zone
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
-- Name: saved_cards; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.saved_cards (
    payment_id uuid NOT NULL,
    token_hash text NOT NULL,
    card_owner text NOT NULL
);


ALTER TABLE public.saved_cards OWNER TO payment_owner;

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
0007_holds
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
7	0007_holds	0001	2027-01-04 20:20:48.153029+00	0007_holds.py	59959c000c63b1841f7fb5d77d46bc7ae47250e1cb4cbcf905aac1e655d23494
6	0006_references	0001	2027-01-04 20:20:48.153029+00	0006_references.py	93aadf987f1747556f3c905834faf1570c944962646f545a5c14ecde06ea928a
5	0005_disputes	0001	2027-01-04 20:20:48.153029+00	0005_disputes.py	7629f6b82bb1a030bf99e11ccfa7a4c466d542a7fe4f32b5be5b9a30ce215a3c
4	0004_owed_refunds	0001	2027-01-04 20:20:48.153029+00	0004_owed_refunds.py	35bbb18f85589aa168b13efd620bc9433e6027568e48a215a2a0b0e8d0abb618
3	0003_partial_refunds	0001	2027-01-04 20:20:48.153029+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4
2	0002_asynchronous	0001	2027-01-04 20:20:48.153029+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2027-01-04 20:20:48.153029+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e25c-af9d-739e-a4f5-81452339ca97	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 20:20:48.153029+00
0002_retry_state	\N	2027-01-04 20:20:48.153029+00
0003_effect_scheduling	\N	2027-01-04 20:20:48.153029+00
0004_relay_recovery	\N	2027-01-04 20:20:48.153029+00
0005_migration_files	\N	2027-01-04 20:20:48.153029+00
0006_erasures	\N	2027-01-04 20:20:48.153029+00
0007_sidecar_origin	\N	2027-01-04 20:20:48.153029+00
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
01a2e25c-aba7-7143-8986-53fa7cfd0c7a	1	charge	01a2e25c-ab20-7158-8d1f-4d5245904d74	01a2e25c-ab20-7158-8d1f-4d5245904d74	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e25c-ab20-7158-8d1f-4d51437c7421	01a2e25c-ab53-774f-8c4e-58d133a6dbd8	\N	1	0	2027-01-04 20:20:53.756424+00	2027-01-04 20:20:53.756424+00	\N	2027-01-04 20:21:23.756424+00	2027-01-04 20:20:53.886061+00	done	paid	f
01a2e25c-abdb-74a2-b80f-bb752a1ef7cf	2	charge	01a2e25c-ab76-71a8-ab0c-1da26677e174	01a2e25c-ab76-71a8-ab0c-1da26677e174	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	0	01a2e25c-ab76-71a8-ab0c-1da119470afb	01a2e25c-ab7d-734b-a5e1-a4ac04339239	\N	1	0	2027-01-04 20:20:53.841495+00	2027-01-04 20:20:53.841495+00	\N	2027-01-04 20:21:23.841495+00	2027-01-04 20:20:53.945866+00	done	declined	f
01a2e25c-abdb-74a2-b80f-bb762db7e970	3	charge	01a2e25c-ab8a-75c3-ae45-3878fa17effb	01a2e25c-ab8a-75c3-ae45-3878fa17effb	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2e25c-ab89-725e-ae53-07883bcbfea1	01a2e25c-ab90-723b-87a1-5aa309211e2a	\N	1	0	2027-01-04 20:20:53.841495+00	2027-01-04 20:20:53.841495+00	\N	2027-01-04 20:21:23.841495+00	2027-01-04 20:20:53.945866+00	done	unreachable	f
01a2e25c-ac0e-76bb-aacc-87f8c4de6101	5	charge	01a2e25c-abcd-70f7-80c2-65ce472faf40	01a2e25c-abcd-70f7-80c2-65ce472faf40	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2e25c-abcd-70f7-80c2-65cd43d86a9d	01a2e25c-abed-71dc-b5df-dd726897f0ff	\N	1	0	2027-01-04 20:20:53.899155+00	2027-01-04 20:20:53.899155+00	2027-01-04 20:21:03.903302+00	2027-01-04 20:21:23.899155+00	2027-01-04 20:20:53.935333+00	superseded	voided	f
01a2e25c-ac3a-704e-beb9-ac8df82b479e	6	void	01a2e25c-abcd-70f7-80c2-65ce472faf40	01a2e25c-abcd-70f7-80c2-65ce472faf40	{"provider_id": null}	0	01a2e25c-ac00-75c9-b48c-c5ef78aa16eb	01a2e25c-ac12-724f-8ffd-8a17721c8cbc	\N	1	0	2027-01-04 20:20:53.935333+00	2027-01-04 20:20:53.935333+00	\N	\N	2027-01-04 20:20:53.981503+00	done	\N	f
01a2e25c-abdb-74a2-b80f-bb772eeacf03	4	charge	01a2e25c-abaf-708f-9d02-5f2081b147cc	01a2e25c-abaf-708f-9d02-5f2081b147cc	{}	0	01a2e25c-aba6-7062-bb5a-316e44495eea	01a2e25c-abb7-72c9-b462-85a6e0167fb9	\N	1	0	2027-01-04 20:20:53.841495+00	2027-01-04 20:20:53.841495+00	\N	2027-01-04 20:21:23.841495+00	2027-01-04 20:20:53.945866+00	done	refunded	f
01a2e25c-ad6a-75a6-a65c-19acd92f94a8	7	refund	01a2e25c-abaf-708f-9d02-5f2081b147cc	01a2e25c-abaf-708f-9d02-5f2081b147cc	{}	0	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad45-7646-a65a-973c8a4cdf30	\N	1	0	2027-01-04 20:20:54.24862+00	2027-01-04 20:20:54.24862+00	\N	\N	2027-01-04 20:20:54.283174+00	done	\N	f
01a2e25c-c9f0-75ef-b45a-f69fee149380	8	charge	01a2e25c-c9dc-737c-b314-ce77bb7db74f	01a2e25c-c9dc-737c-b314-ce77bb7db74f	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	3	01a2e25c-c9db-7651-a9dd-f3e68b3265c0	01a2e25c-c9e1-72a1-a1f2-22ff9c185744	\N	1	0	2027-01-04 20:21:01.551477+00	2027-01-04 20:21:01.551477+00	\N	2027-01-04 20:21:31.551477+00	2027-01-04 20:21:01.566333+00	done	authenticated	f
01a2e25c-ca13-7215-a8e5-a73707f82ae0	9	charge	01a2e25c-c9ed-745a-b811-6d1c75c986e1	01a2e25c-c9ed-745a-b811-6d1c75c986e1	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	1	01a2e25c-c9ea-7104-8ad2-ba78a648d5fc	01a2e25c-c9ef-707b-8991-759d657581f1	\N	1	0	2027-01-04 20:21:01.572258+00	2027-01-04 20:21:01.572258+00	\N	2027-01-04 20:21:31.572258+00	2027-01-04 20:21:01.604348+00	done	authenticating	f
01a2e25c-ca26-7053-8320-fa3bcf8372d1	10	charge	01a2e25c-c9f9-72ad-8743-2c789ac31735	01a2e25c-c9f9-72ad-8743-2c789ac31735	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	01a2e25c-c9fb-7713-b712-d6e81ac2b431	\N	1	0	2027-01-04 20:21:01.602256+00	2027-01-04 20:21:01.602256+00	\N	2027-01-04 20:21:31.602256+00	2027-01-04 20:21:01.624203+00	done	awaiting-refund	f
01a2e25c-cb14-70cd-b11a-6a783aae08d8	11	check	01a2e25c-c9dc-737c-b314-ce77bb7db74f	01a2e25c-c9dc-737c-b314-ce77bb7db74f	{"polls": 0, "trigger": "webhook", "is_unpaid": true, "rejection": "", "provider_id": "ch_416e3e981ce0376884606d8a"}	3	01a2e25c-caf3-7139-af23-f6041f3534ff	\N	\N	1	0	2027-01-04 20:21:01.840459+00	2027-01-04 20:21:01.840459+00	\N	\N	2027-01-04 20:21:01.857843+00	done	\N	f
01a2e25c-cba0-7406-ab30-47fa51756bf9	12	refund	01a2e25c-c9f9-72ad-8743-2c789ac31735	01a2e25c-c9f9-72ad-8743-2c789ac31735	{"read_only": false, "provider_id": "ch_8c80715b86e7f144512f0d9f"}	1	01a2e25c-cb7a-7153-b302-9f24e8d0fa82	01a2e25c-cb7c-70c3-b53f-47a5361f005c	\N	1	0	2027-01-04 20:21:01.978098+00	2027-01-04 20:21:01.978098+00	\N	\N	2027-01-04 20:21:01.991687+00	done	\N	f
01a2e25c-cc55-701d-9d59-81a1b3ed868c	13	charge	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e25c-cc13-73e6-9ba8-024261d6b0db	01a2e25c-cc1a-76c5-84b9-b6a53622ecfc	\N	1	0	2027-01-04 20:21:02.163479+00	2027-01-04 20:21:02.163479+00	\N	2027-01-04 20:21:32.163479+00	2027-01-04 20:21:02.170143+00	done	refunding	f
01a2e25c-cdc7-774f-b038-4fdffeaabfad	17	charge	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e25c-cdae-713f-a1d2-cfce0c75ba0d	01a2e25c-cdb0-725c-b3c8-4bdfd268854b	\N	1	0	2027-01-04 20:21:02.532167+00	2027-01-04 20:21:02.532167+00	2027-01-04 20:21:12.536311+00	2027-01-04 20:21:32.532167+00	2027-01-04 20:21:02.666683+00	superseded	voiding	f
01a2e25c-ce62-704b-bc6b-985c611c8964	20	refund	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	{"read_only": false, "provider_id": "ch_055e174031bf4263e076e998"}	1	01a2e25c-ce42-7714-9416-053b28eeba1b	01a2e25c-ce46-7504-9f76-6cb779bf6aeb	\N	2	0	2027-01-04 20:21:02.687817+00	2027-01-04 20:21:07.221877+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2e25c-cdb1-7784-9a20-7bf38a2d7d32	16	charge	01a2e25c-cda7-70fe-80f8-b41dc9becbe9	01a2e25c-cda7-70fe-80f8-b41dc9becbe9	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e25c-cda6-7720-85af-a75c9191cc1f	01a2e25c-cda9-75ee-893f-339178069e8d	\N	2	0	2027-01-04 20:21:02.512926+00	2027-01-04 20:21:07.584838+00	\N	2027-01-04 20:21:32.512926+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2e25c-ce4e-7040-817f-82a4589414de	19	void	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	{"provider_id": null}	0	01a2e25c-ce36-707d-900b-d8b80afc7f37	01a2e25c-ce38-7709-a431-d9902d87a43e	\N	2	0	2027-01-04 20:21:02.666683+00	2027-01-04 20:21:07.661446+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 20:20:54.128414+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	41f31ff7-a95b-46c9-bca2-dae40f80a82f	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e25c-ab53-774f-8c4e-58d133a6dbd8	1	order	order.placed.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	1	2027-01-04 20:20:53.756424+00
01a2e25c-ab7d-734b-a5e1-a4ac04339239	2	order	order.placed.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	1	2027-01-04 20:20:53.841495+00
01a2e25c-ab90-723b-87a1-5aa309211e2a	3	order	order.placed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	1	2027-01-04 20:20:53.841495+00
01a2e25c-abb7-72c9-b462-85a6e0167fb9	4	order	order.placed.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	1	2027-01-04 20:20:53.841495+00
01a2e25c-abed-71dc-b5df-dd726897f0ff	5	order	order.placed.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	1	2027-01-04 20:20:53.899155+00
01a2e25c-ac12-724f-8ffd-8a17721c8cbc	6	order	order.cancelled.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	2	1	2027-01-04 20:20:53.935333+00
01a2e25c-acab-7597-be25-3cd788a41280	7	order	order.cancelled.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	2	1	2027-01-04 20:20:54.080977+00
01a2e25c-ad45-7646-a65a-973c8a4cdf30	8	order	order.cancelled.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	3	1	2027-01-04 20:20:54.24862+00
01a2e25c-b23f-736c-8229-6066ffff0ae2	9	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	1	2027-01-04 20:20:55.513698+00
01a2e25c-b5db-7290-ae1c-afcf52c052bb	10	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	1	2027-01-04 20:20:56.43022+00
01a2e25c-b9c3-7241-90e2-f663cc58c87a	11	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	1	2027-01-04 20:20:57.420812+00
01a2e25c-bda7-74e7-9e0c-1904f39ae772	12	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	1	2027-01-04 20:20:58.418356+00
01a2e25c-c1a0-76b8-82d5-fdf7bc2bf34d	13	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	1	2027-01-04 20:20:59.440884+00
01a2e25c-c568-7087-89c1-aea9ee462cc8	14	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	1	2027-01-04 20:21:00.403797+00
01a2e25c-c96d-7562-98d3-23143e142d9a	15	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	1	2027-01-04 20:21:01.430473+00
01a2e25c-c9e1-72a1-a1f2-22ff9c185744	16	order	order.placed.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	1	2027-01-04 20:21:01.551477+00
01a2e25c-c9ef-707b-8991-759d657581f1	17	order	order.placed.v1	01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	1	2027-01-04 20:21:01.572258+00
01a2e25c-c9fb-7713-b712-d6e81ac2b431	18	order	order.placed.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	1	2027-01-04 20:21:01.602256+00
01a2e25c-caa4-7342-b273-2dcd4f9fcbc3	19	webhook:provider	charge.updated	01a2e25c-c9dc-737c-b314-ce77bb7db74f	0	1	2027-01-04 20:21:01.840459+00
01a2e25c-cb7c-70c3-b53f-47a5361f005c	20	order	order.cancelled.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	3	1	2027-01-04 20:21:01.978098+00
01a2e25c-cc1a-76c5-84b9-b6a53622ecfc	21	order	order.placed.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	1	2027-01-04 20:21:02.163479+00
01a2e25c-ccc7-71a6-a95c-c6b771be7111	23	order	order.placed.v1	01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b	1	1	2027-01-04 20:21:02.297999+00
01a2e25c-cda9-75ee-893f-339178069e8d	24	order	order.placed.v1	01a2e25c-cda7-70fe-80f8-b41dc9becbe9	1	1	2027-01-04 20:21:02.512926+00
01a2e25c-cdb0-725c-b3c8-4bdfd268854b	25	order	order.placed.v1	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	1	1	2027-01-04 20:21:02.532167+00
01a2e25c-ce38-7709-a431-d9902d87a43e	26	order	order.cancelled.v1	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	2	1	2027-01-04 20:21:02.666683+00
01a2e25c-ce46-7504-9f76-6cb779bf6aeb	27	order	order.cancelled.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	3	1	2027-01-04 20:21:02.687817+00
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
01a2e25c-ac24-7193-905a-7a7dc490ba61	1	0	payment.captured.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-ab20-7158-8d1f-4d51437c7421	01a2e25c-ab53-774f-8c4e-58d133a6dbd8	\N	2027-01-04 20:20:53.886061+00	2027-01-04 20:20:53.886061+00
01a2e25c-ac3e-76e1-b32e-b4883149eefb	2	0	payment.declined.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	{"reason": "card_declined", "reference": ""}	01a2e25c-ab76-71a8-ab0c-1da119470afb	01a2e25c-ab7d-734b-a5e1-a4ac04339239	\N	2027-01-04 20:20:53.945866+00	2027-01-04 20:20:53.945866+00
01a2e25c-ac3e-76e1-b32e-b4892bd87eea	3	3	payment.captured.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-ab89-725e-ae53-07883bcbfea1	01a2e25c-ab90-723b-87a1-5aa309211e2a	\N	2027-01-04 20:20:53.945866+00	2027-01-04 20:20:53.945866+00
01a2e25c-ac42-7130-ae53-db288c54482f	4	0	payment.captured.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-aba6-7062-bb5a-316e44495eea	01a2e25c-abb7-72c9-b462-85a6e0167fb9	\N	2027-01-04 20:20:53.945866+00	2027-01-04 20:20:53.945866+00
01a2e25c-ac6e-700a-b42f-5e9e82fdc9ad	5	0	payment.voided.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	{"reference": ""}	01a2e25c-ac00-75c9-b48c-c5ef78aa16eb	01a2e25c-ac12-724f-8ffd-8a17721c8cbc	\N	2027-01-04 20:20:53.981503+00	2027-01-04 20:20:53.981503+00
01a2e25c-b2bb-729c-8c39-3c2e9fbbbfaf	7	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-b1dd-7279-954c-3b5ae7157855	01a2e25c-b23f-736c-8229-6066ffff0ae2	\N	2027-01-04 20:20:55.513698+00	2027-01-04 20:20:55.513698+00
01a2e25c-b60f-74f9-83ee-4ca2c65865e2	8	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-b5ba-71f3-9436-df581d008608	01a2e25c-b5db-7290-ae1c-afcf52c052bb	\N	2027-01-04 20:20:56.43022+00	2027-01-04 20:20:56.43022+00
01a2e25c-b9e0-749e-bd11-570cc5083680	9	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	{"round": 3, "report": {"sent": {"01a2e25c-ac42-7130-ae53-db288c54482f": "payment.captured.v1", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e25c-abb7-72c9-b462-85a6e0167fb9": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order"}, "upcoming": [], "unfinished": []}}	01a2e25c-b995-75f2-a282-ad3361d61572	01a2e25c-b9c3-7241-90e2-f663cc58c87a	\N	2027-01-04 20:20:57.420812+00	2027-01-04 20:20:57.420812+00
01a2e25c-bdc3-7486-9111-07dbaa55a312	10	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	{"round": 4, "report": {"sent": {"01a2e25c-ac42-7130-ae53-db288c54482f": "payment.captured.v1", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e25c-abb7-72c9-b462-85a6e0167fb9": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order"}, "upcoming": [], "unfinished": []}}	01a2e25c-bd82-775b-96c1-6eda8bb9d18e	01a2e25c-bda7-74e7-9e0c-1904f39ae772	\N	2027-01-04 20:20:58.418356+00	2027-01-04 20:20:58.418356+00
01a2e25c-ad99-77b9-8b60-3ca3add83ee8	6	0	payment.refunded.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "reference": "", "amount_cents": 4500}	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad45-7646-a65a-973c8a4cdf30	\N	2027-01-04 20:20:54.283174+00	2027-01-04 20:20:54.283174+00
01a2e25c-c1ca-724f-9d8a-d3dbb2db3579	11	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	{"round": 5, "report": {"sent": {"01a2e25c-ac42-7130-ae53-db288c54482f": "payment.captured.v1", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e25c-abb7-72c9-b462-85a6e0167fb9": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order"}, "upcoming": [], "unfinished": []}}	01a2e25c-c16c-77a4-bdbc-2764d4e2dccc	01a2e25c-c1a0-76b8-82d5-fdf7bc2bf34d	\N	2027-01-04 20:20:59.440884+00	2027-01-04 20:20:59.440884+00
01a2e25c-c586-7139-a622-ce245548252a	12	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	{"round": 6, "report": {"sent": {"01a2e25c-ac42-7130-ae53-db288c54482f": "payment.captured.v1", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e25c-abb7-72c9-b462-85a6e0167fb9": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order"}, "upcoming": [], "unfinished": []}}	01a2e25c-c54d-7303-9baa-f20444d1a362	01a2e25c-c568-7087-89c1-aea9ee462cc8	\N	2027-01-04 20:21:00.403797+00	2027-01-04 20:21:00.403797+00
01a2e25c-ca39-71d5-a5cb-2476147ca86a	16	1	payment.captured.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	01a2e25c-c9fb-7713-b712-d6e81ac2b431	\N	2027-01-04 20:21:01.624203+00	2027-01-04 20:21:01.624203+00
01a2e25c-c990-75f6-893b-fc16d9efed4b	13	0	payment.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e25c-9599-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-c93b-739b-a25e-5164c168fe14	01a2e25c-c96d-7562-98d3-23143e142d9a	\N	2027-01-04 20:21:01.430473+00	2027-01-04 20:21:01.430473+00
01a2e25c-ca00-7301-bd26-3ee62d1b3499	14	3	payment.action_required.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	{"url": "http://localhost:8391/bank/ch_416e3e981ce0376884606d8a", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2e25c-c9db-7651-a9dd-f3e68b3265c0	01a2e25c-c9e1-72a1-a1f2-22ff9c185744	\N	2027-01-04 20:21:01.566333+00	2027-01-04 20:21:01.566333+00
01a2e25c-ca2b-7020-b3f3-5dfbde42fa6e	15	1	payment.action_required.v1	01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	{"url": "http://localhost:8391/bank/ch_21f5dc044ba16129ea0c6e43", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2e25c-c9ea-7104-8ad2-ba78a648d5fc	01a2e25c-c9ef-707b-8991-759d657581f1	\N	2027-01-04 20:21:01.604348+00	2027-01-04 20:21:01.604348+00
01a2e25c-cb23-7757-92d9-a277d9926d35	17	3	payment.captured.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	2	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-caf3-7139-af23-f6041f3534ff	\N	\N	2027-01-04 20:21:01.857843+00	2027-01-04 20:21:01.857843+00
01a2e25c-cc5b-7755-9f4e-c9a7515f4585	18	1	payment.captured.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e25c-cc13-73e6-9ba8-024261d6b0db	01a2e25c-cc1a-76c5-84b9-b6a53622ecfc	\N	2027-01-04 20:21:02.170143+00	2027-01-04 20:21:02.170143+00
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
01a2e25c-ccc7-71a6-a95c-c6b771be7111	1	order	order.placed.v1	01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132653235632d636363372d373161362d613935632d633662373731626537313131222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132653235632d636363352d373665622d396162392d323031366664316666303462222c2274696d65223a22323032372d30312d30345432303a32313a30322e3237383436355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31315432303a32313a30322e3237383436355a227d2c22636f7272656c6174696f6e6964223a2230316132653235632d636363352d373665622d396162392d323031353036316662326338222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a332c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b, 3, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0, 0, 0, 0, 0, 0, null, null, 0, 0, , 44a616f7-0413-5e9c-818c-a44d62c739fa, charge, 0, 0, null).\n[SQL: None]	2027-01-04 20:21:02.297999+00	retrying	order.placed.v1 CheckViolationError	6	2027-01-04 20:21:02.297999+00	2027-01-04 20:21:06.674142+00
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
0	t	\N	1
2	t	\N	1
1	t	\N	1
3	t	\N	1
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id, off_session, refunded_cents, refunding_cents, owed_cents, unresolved_cents, repaid_cents, external_cents, external_pending_cents, max_failures, disputes, charged_back_cents, excess_cents, reference, card_digest, kind, held_cents, capture_cents, held_until) FROM stdin;
01a2e25c-ab20-7158-8d1f-4d5245904d74	0	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-04 20:20:53.886061+00	\N	ch_c56844dcff93854f45883dd5	f	0	0	0	0	0	0	0	\N	\N	0	0		2a2f0c62-4380-5686-9606-d0a6e858aad4	charge	0	0	\N
01a2e25c-ab8a-75c3-ae45-3878fa17effb	3	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-04 20:20:53.945866+00	\N	ch_421f54ed3a4ed6cc987317e2	f	0	0	0	0	0	0	0	\N	\N	0	0		8ba419fe-5076-5689-83dc-968ffb9568b6	charge	0	0	\N
01a2e25c-ab76-71a8-ab0c-1da26677e174	0	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_f003ece626f5a73441c3e240	f	0	0	0	0	0	0	0	\N	\N	0	0		6254e2f2-c98a-58aa-81cb-55acd836d08e	charge	0	0	\N
01a2e25c-abcd-70f7-80c2-65ce472faf40	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		3b963312-1f16-563d-87e2-80975d5344f9	charge	0	0	\N
01a2e25c-abaf-708f-9d02-5f2081b147cc	0	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-04 20:20:53.945866+00	2027-01-04 20:20:54.283174+00	ch_031e6c11212b8d923ff3b24f	f	0	0	0	0	0	0	0	\N	\N	0	0		\N	charge	0	0	\N
01a2e25c-c9ed-745a-b811-6d1c75c986e1	1	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_21f5dc044ba16129ea0c6e43	f	0	0	0	0	0	0	0	\N	\N	0	0		59b45661-fd96-5e50-85d9-36c76c576d51	charge	0	0	\N
01a2e25c-c9dc-737c-b314-ce77bb7db74f	3	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-04 20:21:01.857843+00	\N	ch_416e3e981ce0376884606d8a	f	0	0	0	0	0	0	0	\N	\N	0	0		0f5b473f-9e23-58a4-8aeb-b3e6bf03761b	charge	0	0	\N
01a2e25c-c9f9-72ad-8743-2c789ac31735	1	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-04 20:21:01.624203+00	\N	ch_8c80715b86e7f144512f0d9f	f	0	0	0	0	0	0	0	\N	\N	0	0		2d65be31-5fe1-5048-a06d-6a1d819cc340	charge	0	0	\N
01a2e25c-cda7-70fe-80f8-b41dc9becbe9	1	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		88c14775-0c9e-58e0-b335-e5d999551c01	charge	0	0	\N
01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	0	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		ae6b9677-ad7e-571e-a5cf-61948a057c50	charge	0	0	\N
01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-04 20:21:02.170143+00	\N	ch_055e174031bf4263e076e998	f	0	0	0	0	0	0	0	\N	\N	0	0		b5a0af57-02ad-5a65-9fc1-4976c7afd93c	charge	0	0	\N
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2e25c-ccc5-76eb-9ab9-2016fd1ff04b
\.


--
-- Data for Name: saved_cards; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.saved_cards (payment_id, token_hash, card_owner) FROM stdin;
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-03	2027-01-04 20:20:53.00139+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2e25c-ccc7-71a6-a95c-c6b771be7111	0	2027-01-04 20:21:05.209465+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2e25c-c9dc-737c-b314-ce77bb7db74f	poll	{"number": 1}	01a2e25c-c9db-7651-a9dd-f3e68b3265c0	\N	2027-01-04 20:21:06.566333+00	2027-01-04 20:21:06.566333+00	\N
01a2e25c-c9ed-745a-b811-6d1c75c986e1	poll	{"number": 1}	01a2e25c-c9ea-7104-8ad2-ba78a648d5fc	\N	2027-01-04 20:21:06.604348+00	2027-01-04 20:21:06.604348+00	\N
01a2e25c-c9f9-72ad-8743-2c789ac31735	poll	{"number": 1}	01a2e25c-cb7a-7153-b302-9f24e8d0fa82	\N	2027-01-04 20:21:06.991687+00	2027-01-04 20:21:06.991687+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 7, true);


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
    ADD CONSTRAINT payments_status CHECK ((status = ANY (ARRAY['pending'::text, 'requires_action'::text, 'captured'::text, 'declined'::text, 'voiding'::text, 'voided'::text, 'refunding'::text, 'refund_pending'::text, 'refunded'::text, 'authorized'::text, 'expired'::text, 'saved'::text]))) NOT VALID;


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: saved_cards saved_cards_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.saved_cards
    ADD CONSTRAINT saved_cards_pkey PRIMARY KEY (payment_id);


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
-- Name: ix_saved_cards_token_hash; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX ix_saved_cards_token_hash ON public.saved_cards USING btree (token_hash);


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
-- Name: TABLE saved_cards; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.saved_cards TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.saved_cards TO payment_app;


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


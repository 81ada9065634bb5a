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
-- Name: inbox_20270102; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_20270102 OWNER TO payment_owner;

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
-- Name: outbox_20270102; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_20270102 OWNER TO payment_owner;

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
-- Name: inbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270102; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270102 FOR VALUES FROM ('01a2d3b2-3000-0000-0000-000000000000') TO ('01a2d8d8-8c00-0000-0000-000000000000');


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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
2	0002_asynchronous	0001	2027-01-02 12:34:02.007813+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2027-01-02 12:34:02.007813+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2d666-24b4-71f7-b3d8-31e64482b286	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-02 12:34:02.007813+00
0002_retry_state	\N	2027-01-02 12:34:02.007813+00
0003_effect_scheduling	\N	2027-01-02 12:34:02.007813+00
0004_relay_recovery	\N	2027-01-02 12:34:02.007813+00
0005_migration_files	\N	2027-01-02 12:34:02.007813+00
0006_erasures	\N	2027-01-02 12:34:02.007813+00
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
01a2d666-1173-76ef-8364-47385f44d380	1	charge	01a2d666-09f4-76b5-b6ce-91387fb696ed	01a2d666-09f4-76b5-b6ce-91387fb696ed	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	01a2d666-0cc6-7600-aa78-479f92df4e73	\N	1	0	2027-01-02 12:35:42.913661+00	2027-01-02 12:35:42.913661+00	\N	2027-01-02 12:36:12.913661+00	2027-01-02 12:35:43.401676+00	done	paid	f
01a2d666-1174-771a-9794-61b9f92f694e	2	charge	01a2d666-0dee-717a-976b-4b8bb93afe45	01a2d666-0dee-717a-976b-4b8bb93afe45	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	1	01a2d666-0dec-703a-a399-0238e23cc2db	01a2d666-0e1d-723b-b3a5-45844174b11c	\N	1	0	2027-01-02 12:35:42.913661+00	2027-01-02 12:35:42.913661+00	\N	2027-01-02 12:36:12.913661+00	2027-01-02 12:35:43.401676+00	done	declined	f
01a2d666-123c-7398-bc91-0b3366e67089	3	charge	01a2d666-1055-73bf-a87d-c39bf72fa2a7	01a2d666-1055-73bf-a87d-c39bf72fa2a7	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2d666-1054-77c9-932d-6a22d605dcc0	01a2d666-10e6-748a-9144-df627caeee4f	\N	1	0	2027-01-02 12:35:43.285066+00	2027-01-02 12:35:43.285066+00	\N	2027-01-02 12:36:13.285066+00	2027-01-02 12:35:44.123023+00	done	unreachable	f
01a2d666-1629-72ea-8ef5-72d20cbacb66	5	charge	01a2d666-11fc-7089-8e1b-27f856dbfbdc	01a2d666-11fc-7089-8e1b-27f856dbfbdc	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2d666-11fb-7264-b153-8a55d6a6bb00	01a2d666-122a-7437-a2f5-61246a7ae9fa	\N	1	0	2027-01-02 12:35:43.996548+00	2027-01-02 12:35:43.996548+00	2027-01-02 12:35:54.320595+00	2027-01-02 12:36:13.996548+00	2027-01-02 12:35:44.986651+00	superseded	voided	f
01a2d666-19aa-7711-9fcf-41fa2d1a3e13	6	void	01a2d666-11fc-7089-8e1b-27f856dbfbdc	01a2d666-11fc-7089-8e1b-27f856dbfbdc	{"provider_id": null}	0	01a2d666-12b9-75e9-8661-43b2451f7117	01a2d666-12eb-7505-bcff-b6b531365f86	\N	1	0	2027-01-02 12:35:44.986651+00	2027-01-02 12:35:44.986651+00	\N	\N	2027-01-02 12:35:45.332751+00	done	\N	f
01a2d666-123d-74c8-ae16-dd9ef2bd588a	4	charge	01a2d666-116b-72f1-8bea-6b501cbdad1d	01a2d666-116b-72f1-8bea-6b501cbdad1d	{}	1	01a2d666-1163-700d-84ef-07226eb9c681	01a2d666-11af-7644-abee-7f1c2589a4f7	\N	1	0	2027-01-02 12:35:43.285066+00	2027-01-02 12:35:43.285066+00	\N	2027-01-02 12:36:13.285066+00	2027-01-02 12:35:44.123023+00	done	refunded	f
01a2d666-1bdd-75eb-9232-d543f488eb09	7	refund	01a2d666-116b-72f1-8bea-6b501cbdad1d	01a2d666-116b-72f1-8bea-6b501cbdad1d	{}	1	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1b10-744a-b060-7c09b2603b1e	\N	1	0	2027-01-02 12:35:45.574873+00	2027-01-02 12:35:45.574873+00	\N	\N	2027-01-02 12:35:45.892235+00	done	\N	f
01a2d666-5f6e-76f5-9d69-3c925b8b0628	8	charge	01a2d666-5e9a-7788-9a16-193d6a400e27	01a2d666-5e9a-7788-9a16-193d6a400e27	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	3	01a2d666-5e93-718a-864b-66e00ab3386a	01a2d666-5eb1-73dd-a215-7df1688406ca	\N	1	0	2027-01-02 12:36:02.991351+00	2027-01-02 12:36:02.991351+00	\N	2027-01-02 12:36:32.991351+00	2027-01-02 12:36:03.28484+00	done	authenticated	f
01a2d666-5fe4-718e-9f5e-f9bfe143e82d	9	charge	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	3	01a2d666-5ef3-7656-90a0-485325bdb555	01a2d666-5f25-7241-8dad-e0d3f6265e3e	\N	1	0	2027-01-02 12:36:03.118212+00	2027-01-02 12:36:03.118212+00	\N	2027-01-02 12:36:33.118212+00	2027-01-02 12:36:03.492564+00	done	authenticating	f
01a2d666-6098-77fd-a385-1e522006af7e	10	charge	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2d666-5f5d-72ce-aacd-561098664d66	01a2d666-5f90-7679-a5c6-10f52fd6068d	\N	1	0	2027-01-02 12:36:03.299341+00	2027-01-02 12:36:03.299341+00	\N	2027-01-02 12:36:33.299341+00	2027-01-02 12:36:03.492564+00	done	awaiting-refund	f
01a2d666-6662-7468-bd06-4609bcd9e98a	11	check	01a2d666-5e9a-7788-9a16-193d6a400e27	01a2d666-5e9a-7788-9a16-193d6a400e27	{"polls": 0, "trigger": "webhook", "provider_id": "ch_aabe4b2db23de422afafd787"}	3	01a2d666-6477-723e-940b-2620006b4e2d	\N	\N	1	0	2027-01-02 12:36:04.80297+00	2027-01-02 12:36:04.80297+00	\N	\N	2027-01-02 12:36:05.031585+00	done	\N	f
01a2d666-68d5-7690-a83b-6883af613a24	12	refund	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	{"provider_id": "ch_0cff4da845b17558238bfc85"}	3	01a2d666-6849-76fc-8728-b98e7208efe6	01a2d666-6865-76f5-9bbd-58b96ac58884	\N	1	0	2027-01-02 12:36:05.444574+00	2027-01-02 12:36:05.444574+00	\N	\N	2027-01-02 12:36:05.643889+00	done	\N	f
01a2d666-6c4c-7699-92d9-5acbddfb5823	13	charge	01a2d666-6bb8-712d-9b33-ea6deee58336	01a2d666-6bb8-712d-9b33-ea6deee58336	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2d666-6bb2-700f-b114-f2cc6575c797	01a2d666-6bd9-7112-ace9-fc34ffda947c	\N	1	0	2027-01-02 12:36:06.330742+00	2027-01-02 12:36:06.330742+00	\N	2027-01-02 12:36:36.330742+00	2027-01-02 12:36:06.432284+00	done	refunding	f
01a2d666-7754-76ae-a4c8-19430224f51b	16	check	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	{"polls": 1, "trigger": "poll", "provider_id": "ch_ff3595371d5fc46c47cb79fc"}	3	01a2d666-5ef3-7656-90a0-485325bdb555	\N	\N	1	0	2027-01-02 12:36:08.722634+00	2027-01-02 12:36:08.722634+00	\N	\N	2027-01-02 12:36:09.35441+00	done	\N	t
01a2d666-7c14-73df-8285-c8ff62041b00	19	charge	01a2d666-7abc-701d-a6d3-576229b57b61	01a2d666-7abc-701d-a6d3-576229b57b61	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2d666-7abb-74a9-8ea4-e2b5c0805807	01a2d666-7b10-77f1-87b1-17d857b0630d	\N	1	0	2027-01-02 12:36:10.34135+00	2027-01-02 12:36:10.34135+00	2027-01-02 12:36:20.393141+00	2027-01-02 12:36:40.34135+00	2027-01-02 12:36:11.058656+00	superseded	voiding	f
01a2d666-7b23-724e-b5d1-b4fa68f9fb3b	18	charge	01a2d666-7a0c-7532-9bac-4e9061d49f6c	01a2d666-7a0c-7532-9bac-4e9061d49f6c	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2d666-7a0a-7581-9842-61ac3de6ec63	01a2d666-7a5d-7225-a77d-a4a78cbc95d8	\N	2	0	2027-01-02 12:36:10.074236+00	2027-01-02 12:36:15.487558+00	\N	2027-01-02 12:36:40.074236+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2d666-7dcf-7418-9ad5-e75dada61222	20	check	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	{"polls": 1, "trigger": "poll", "provider_id": "ch_0cff4da845b17558238bfc85"}	3	01a2d666-6849-76fc-8728-b98e7208efe6	\N	\N	2	0	2027-01-02 12:36:10.760024+00	2027-01-02 12:36:16.181631+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Checker.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	t
01a2d666-7ecf-7346-9656-7106376a91ae	21	void	01a2d666-7abc-701d-a6d3-576229b57b61	01a2d666-7abc-701d-a6d3-576229b57b61	{"provider_id": null}	1	01a2d666-7dc4-715e-98a3-10a2cbc13f21	01a2d666-7df0-7324-befd-be9efda5ca16	\N	2	0	2027-01-02 12:36:11.058656+00	2027-01-02 12:36:16.659875+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2d666-7f5b-73ef-a5ee-793f8d164384	22	refund	01a2d666-6bb8-712d-9b33-ea6deee58336	01a2d666-6bb8-712d-9b33-ea6deee58336	{"provider_id": "ch_fa3dfd54f2af5d5252bc4d3a"}	2	01a2d666-7e70-76e3-8d24-f433081e0204	01a2d666-7e9c-704c-a58b-a35c2fbda548	\N	2	0	2027-01-02 12:36:11.175644+00	2027-01-02 12:36:16.870421+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-02 12:36:11.702521+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	2e487eb9-9c6d-4ff7-b76a-9170d0e31ef8	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270102; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270102 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2d666-0cc6-7600-aa78-479f92df4e73	1	order	order.placed.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	1	2027-01-02 12:35:42.913661+00
01a2d666-0e1d-723b-b3a5-45844174b11c	2	order	order.placed.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	1	2027-01-02 12:35:42.913661+00
01a2d666-10e6-748a-9144-df627caeee4f	3	order	order.placed.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	1	2027-01-02 12:35:43.285066+00
01a2d666-11af-7644-abee-7f1c2589a4f7	4	order	order.placed.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	1	2027-01-02 12:35:43.285066+00
01a2d666-122a-7437-a2f5-61246a7ae9fa	5	order	order.placed.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	1	2027-01-02 12:35:43.996548+00
01a2d666-12eb-7505-bcff-b6b531365f86	6	order	order.cancelled.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	2	1	2027-01-02 12:35:44.986651+00
01a2d666-173d-7410-b47c-b03ed783b938	7	order	order.cancelled.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	2	1	2027-01-02 12:35:45.261924+00
01a2d666-1b10-744a-b060-7c09b2603b1e	8	order	order.cancelled.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	3	1	2027-01-02 12:35:45.574873+00
01a2d666-2a2f-7340-8957-229bef997416	9	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	1	2027-01-02 12:35:49.971794+00
01a2d666-3812-718a-9b68-cb587e3b3375	10	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	1	2027-01-02 12:35:53.010673+00
01a2d666-4140-73d7-a38e-c5b40b0fee66	11	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	1	2027-01-02 12:35:55.391444+00
01a2d666-47ce-7350-bae6-f582c6da18ec	12	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	1	2027-01-02 12:35:57.047072+00
01a2d666-4f6b-7454-8d6d-cd4961c9ddc4	13	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	1	2027-01-02 12:35:59.034478+00
01a2d666-58ac-7679-8db1-563fafe01017	14	order	erasure.requested.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	1	2027-01-02 12:36:01.494173+00
01a2d666-5eb1-73dd-a215-7df1688406ca	15	order	order.placed.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	1	2027-01-02 12:36:02.991351+00
01a2d666-5f25-7241-8dad-e0d3f6265e3e	16	order	order.placed.v1	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	1	1	2027-01-02 12:36:03.118212+00
01a2d666-5f90-7679-a5c6-10f52fd6068d	17	order	order.placed.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	1	2027-01-02 12:36:03.299341+00
01a2d666-6426-7bdd-aab9-712d3783dba3	18	webhook:provider	charge.updated	01a2d666-5e9a-7788-9a16-193d6a400e27	0	1	2027-01-02 12:36:04.80297+00
01a2d666-6865-76f5-9bbd-58b96ac58884	19	order	order.cancelled.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	3	1	2027-01-02 12:36:05.444574+00
01a2d666-6bd9-7112-ace9-fc34ffda947c	20	order	order.placed.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	1	2027-01-02 12:36:06.330742+00
01a2d666-6f2b-745a-bc55-32275de3a291	22	order	order.placed.v1	01a2d666-6f0a-7482-ae58-471d8b2509c7	1	1	2027-01-02 12:36:07.374573+00
01a2d666-7a5d-7225-a77d-a4a78cbc95d8	23	order	order.placed.v1	01a2d666-7a0c-7532-9bac-4e9061d49f6c	1	1	2027-01-02 12:36:10.074236+00
01a2d666-7b10-77f1-87b1-17d857b0630d	24	order	order.placed.v1	01a2d666-7abc-701d-a6d3-576229b57b61	1	1	2027-01-02 12:36:10.34135+00
01a2d666-7df0-7324-befd-be9efda5ca16	25	order	order.cancelled.v1	01a2d666-7abc-701d-a6d3-576229b57b61	2	1	2027-01-02 12:36:11.058656+00
01a2d666-7e9c-704c-a58b-a35c2fbda548	26	order	order.cancelled.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	3	1	2027-01-02 12:36:11.175644+00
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
-- Data for Name: outbox_20270102; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20270102 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2d666-1304-77a9-bb8a-96083f14b114	1	1	payment.captured.v1	01a2d666-09f4-76b5-b6ce-91387fb696ed	1	{"currency": "EUR", "amount_cents": 4500}	01a2d666-09f3-76c1-9c6f-ec46dceabe0c	01a2d666-0cc6-7600-aa78-479f92df4e73	\N	2027-01-02 12:35:43.401676+00	2027-01-02 12:35:43.401676+00
01a2d666-1305-7109-ae74-0a3be387ff38	2	1	payment.declined.v1	01a2d666-0dee-717a-976b-4b8bb93afe45	1	{"reason": "card_declined"}	01a2d666-0dec-703a-a399-0238e23cc2db	01a2d666-0e1d-723b-b3a5-45844174b11c	\N	2027-01-02 12:35:43.401676+00	2027-01-02 12:35:43.401676+00
01a2d666-165a-73a0-bffd-7ac1425f4b5c	3	3	payment.captured.v1	01a2d666-1055-73bf-a87d-c39bf72fa2a7	1	{"currency": "EUR", "amount_cents": 4500}	01a2d666-1054-77c9-932d-6a22d605dcc0	01a2d666-10e6-748a-9144-df627caeee4f	\N	2027-01-02 12:35:44.123023+00	2027-01-02 12:35:44.976159+00
01a2d666-165c-76fb-9acd-3a5cc463fdcb	4	1	payment.captured.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	1	{"currency": "EUR", "amount_cents": 4500}	01a2d666-1163-700d-84ef-07226eb9c681	01a2d666-11af-7644-abee-7f1c2589a4f7	\N	2027-01-02 12:35:44.123023+00	2027-01-02 12:35:44.976159+00
01a2d666-1a6b-755d-b825-84a7f5e2b856	5	0	payment.voided.v1	01a2d666-11fc-7089-8e1b-27f856dbfbdc	1	{}	01a2d666-12b9-75e9-8661-43b2451f7117	01a2d666-12eb-7505-bcff-b6b531365f86	\N	2027-01-02 12:35:45.332751+00	2027-01-02 12:35:45.332751+00
01a2d666-2fdf-73f3-ab89-98991c2abf4f	7	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2d666-276d-70d9-ac5a-0575f78e22ff	01a2d666-2a2f-7340-8957-229bef997416	\N	2027-01-02 12:35:49.971794+00	2027-01-02 12:35:50.96724+00
01a2d666-390e-702c-9ab3-7ad0b3ae316c	8	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	2	{"round": 2, "report": {"sent": {"01a2d666-165c-76fb-9acd-3a5cc463fdcb": "payment.captured.v1", "01a2d666-1c68-7668-a60e-76785fd95649": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2d666-11af-7644-abee-7f1c2589a4f7": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order"}, "upcoming": [], "unfinished": []}}	01a2d666-36e2-77a5-bbd6-ad30b3e09f2f	01a2d666-3812-718a-9b68-cb587e3b3375	\N	2027-01-02 12:35:53.010673+00	2027-01-02 12:35:53.010673+00
01a2d666-4428-75c9-8612-58f84b77a20f	9	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	3	{"round": 3, "report": {"sent": {"01a2d666-165c-76fb-9acd-3a5cc463fdcb": "payment.captured.v1", "01a2d666-1c68-7668-a60e-76785fd95649": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2d666-11af-7644-abee-7f1c2589a4f7": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order"}, "upcoming": [], "unfinished": []}}	01a2d666-3eea-71b1-a3bb-6a0a9ed2a031	01a2d666-4140-73d7-a38e-c5b40b0fee66	\N	2027-01-02 12:35:55.391444+00	2027-01-02 12:35:56.145574+00
01a2d666-1c68-7668-a60e-76785fd95649	6	1	payment.refunded.v1	01a2d666-116b-72f1-8bea-6b501cbdad1d	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2d666-1b08-7096-b4c5-87d7b0a58137	01a2d666-1b10-744a-b060-7c09b2603b1e	\N	2027-01-02 12:35:45.892235+00	2027-01-02 12:35:45.892235+00
01a2d666-49e4-77da-bcec-8c53561b2a12	10	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	4	{"round": 4, "report": {"sent": {"01a2d666-165c-76fb-9acd-3a5cc463fdcb": "payment.captured.v1", "01a2d666-1c68-7668-a60e-76785fd95649": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2d666-11af-7644-abee-7f1c2589a4f7": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order"}, "upcoming": [], "unfinished": []}}	01a2d666-46c4-7179-bf66-159e75fa357e	01a2d666-47ce-7350-bae6-f582c6da18ec	\N	2027-01-02 12:35:57.047072+00	2027-01-02 12:35:57.647136+00
01a2d666-50e2-7312-bac1-6c722bc208fa	11	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	5	{"round": 5, "report": {"sent": {"01a2d666-165c-76fb-9acd-3a5cc463fdcb": "payment.captured.v1", "01a2d666-1c68-7668-a60e-76785fd95649": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2d666-11af-7644-abee-7f1c2589a4f7": "order", "01a2d666-1b10-744a-b060-7c09b2603b1e": "order"}, "upcoming": [], "unfinished": []}}	01a2d666-4e7c-73d9-a5fa-8e666cfad1b3	01a2d666-4f6b-7454-8d6d-cd4961c9ddc4	\N	2027-01-02 12:35:59.034478+00	2027-01-02 12:35:59.034478+00
01a2d666-5b3e-70eb-8642-c30453df515f	12	0	payment.erasure_reported.v1	01a2d666-24b4-71f7-b3d8-31e64482b286	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2d664-8697-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2d666-5668-71a3-9ec6-99b9cd128490	01a2d666-58ac-7679-8db1-563fafe01017	\N	2027-01-02 12:36:01.494173+00	2027-01-02 12:36:02.050624+00
01a2d666-608e-7767-b4f9-277e376e7698	13	3	payment.action_required.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	1	{"url": "http://localhost:8291/bank/ch_aabe4b2db23de422afafd787", "ttl_seconds": 600.0, "client_secret": null}	01a2d666-5e93-718a-864b-66e00ab3386a	01a2d666-5eb1-73dd-a215-7df1688406ca	\N	2027-01-02 12:36:03.28484+00	2027-01-02 12:36:03.28484+00
01a2d666-6147-7318-8acf-854d02cc80ef	14	3	payment.action_required.v1	01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	1	{"url": "http://localhost:8291/bank/ch_ff3595371d5fc46c47cb79fc", "ttl_seconds": 600.0, "client_secret": null}	01a2d666-5ef3-7656-90a0-485325bdb555	01a2d666-5f25-7241-8dad-e0d3f6265e3e	\N	2027-01-02 12:36:03.492564+00	2027-01-02 12:36:03.492564+00
01a2d666-6148-7111-b13d-12d4469d4898	15	3	payment.captured.v1	01a2d666-5f5e-73b7-9b00-6b1bec3f621f	1	{"currency": "EUR", "amount_cents": 4500}	01a2d666-5f5d-72ce-aacd-561098664d66	01a2d666-5f90-7679-a5c6-10f52fd6068d	\N	2027-01-02 12:36:03.492564+00	2027-01-02 12:36:03.492564+00
01a2d666-6737-7526-91ef-3baff10feeb3	16	3	payment.captured.v1	01a2d666-5e9a-7788-9a16-193d6a400e27	2	{"currency": "EUR", "amount_cents": 4500}	01a2d666-6477-723e-940b-2620006b4e2d	\N	\N	2027-01-02 12:36:05.031585+00	2027-01-02 12:36:05.031585+00
01a2d666-6ca6-70de-9655-4f3a8659599a	17	2	payment.captured.v1	01a2d666-6bb8-712d-9b33-ea6deee58336	1	{"currency": "EUR", "amount_cents": 4500}	01a2d666-6bb2-700f-b114-f2cc6575c797	01a2d666-6bd9-7112-ace9-fc34ffda947c	\N	2027-01-02 12:36:06.432284+00	2027-01-02 12:36:06.432284+00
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
01a2d666-6f2b-745a-bc55-32275de3a291	1	order	order.placed.v1	01a2d666-6f0a-7482-ae58-471d8b2509c7	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132643636362d366632622d373435612d626335352d333232373564653361323931222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132643636362d366630612d373438322d616535382d343731643862323530396337222c2274696d65223a22323032372d30312d30325431323a33363a30372e3036333332355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d30395431323a33363a30372e3036333332355a227d2c22636f7272656c6174696f6e6964223a2230316132643636362d366566642d373732332d623236382d666137633735393462383239222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a332c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2d666-6f0a-7482-ae58-471d8b2509c7, 3, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null).\n[SQL: None]	2027-01-02 12:36:07.374573+00	retrying	order.placed.v1 CheckViolationError	4	2027-01-02 12:36:07.374573+00	2027-01-02 12:36:17.395557+00
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	\N	1
3	t	\N	1
2	t	\N	1
1	t	\N	1
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id) FROM stdin;
01a2d666-0dee-717a-976b-4b8bb93afe45	1	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_ed7034ee668559f7e0b0667a
01a2d666-09f4-76b5-b6ce-91387fb696ed	1	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-02 12:35:43.401676+00	\N	ch_fea0428c91bfed206c4526d7
01a2d666-1055-73bf-a87d-c39bf72fa2a7	3	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-02 12:35:44.123023+00	\N	ch_c8cb98d55d3dcd94b8893ccd
01a2d666-11fc-7089-8e1b-27f856dbfbdc	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N
01a2d666-116b-72f1-8bea-6b501cbdad1d	1	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-02 12:35:44.123023+00	2027-01-02 12:35:45.892235+00	ch_2ec8618a8d75205408916115
01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	3	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_ff3595371d5fc46c47cb79fc
01a2d666-5e9a-7788-9a16-193d6a400e27	3	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-02 12:36:05.031585+00	\N	ch_aabe4b2db23de422afafd787
01a2d666-5f5e-73b7-9b00-6b1bec3f621f	3	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-02 12:36:03.492564+00	\N	ch_0cff4da845b17558238bfc85
01a2d666-7a0c-7532-9bac-4e9061d49f6c	0	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N
01a2d666-7abc-701d-a6d3-576229b57b61	1	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N
01a2d666-6bb8-712d-9b33-ea6deee58336	2	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-02 12:36:06.432284+00	\N	ch_fa3dfd54f2af5d5252bc4d3a
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2d666-6f0a-7482-ae58-471d8b2509c7
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-01	2027-01-02 12:35:35.900965+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2d666-6f2b-745a-bc55-32275de3a291	0	2027-01-02 12:36:13.919249+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2d666-5efd-73b4-b52d-85ce6fbbe0cb	poll	{"number": 2}	01a2d666-5ef3-7656-90a0-485325bdb555	\N	2027-01-02 12:36:19.35441+00	2027-01-02 12:36:19.35441+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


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
-- Name: inbox_20270102 inbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20270102
    ADD CONSTRAINT inbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270102 outbox_20270102_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20270102
    ADD CONSTRAINT outbox_20270102_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20270102_subject_idx ON public.inbox_20270102 USING btree (subject);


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
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270102_shard_seq_idx ON public.outbox_20270102 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270102_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270102_subject_idx ON public.outbox_20270102 USING btree (subject);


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
-- Name: inbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270102_pkey;


--
-- Name: inbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270102_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270102_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270102_pkey;


--
-- Name: outbox_20270102_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270102_shard_seq_idx;


--
-- Name: outbox_20270102_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270102_subject_idx;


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
-- Name: TABLE inbox_20270102; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270102 TO payment_app;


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
-- Name: TABLE outbox_20270102; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20270102 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270102 TO payment_app;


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


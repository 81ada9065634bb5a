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
-- Name: inbox_20261231; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.inbox_20261231 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20261231 OWNER TO payment_owner;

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
-- Name: outbox_20261231; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_20261231 (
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


ALTER TABLE public.outbox_20261231 OWNER TO payment_owner;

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
-- Name: inbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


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
2	0002_asynchronous	0001	2026-12-31 23:11:01.012729+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2026-12-31 23:11:01.012729+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 23:11:01.012729+00
0002_retry_state	\N	2026-12-31 23:11:01.012729+00
0003_effect_scheduling	\N	2026-12-31 23:11:01.012729+00
0004_relay_recovery	\N	2026-12-31 23:11:01.012729+00
0005_migration_files	\N	2026-12-31 23:11:01.012729+00
0006_erasures	\N	2026-12-31 23:11:01.012729+00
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
01a2ce5f-598d-70d6-af54-5165bbbc7570	1	charge	01a2ce5f-591b-70e1-97d7-899887413500	01a2ce5f-591b-70e1-97d7-899887413500	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2ce5f-5919-7083-be93-d1bed9d19832	01a2ce5f-5946-77d1-ab03-c6feb7589942	\N	1	0	2026-12-31 23:11:25.035681+00	2026-12-31 23:11:25.035681+00	\N	2026-12-31 23:11:55.035681+00	2026-12-31 23:11:25.122612+00	done	paid	f
01a2ce5f-59ac-777b-a476-0fed47716f69	2	charge	01a2ce5f-595e-767b-bfcf-213cb434663b	01a2ce5f-595e-767b-bfcf-213cb434663b	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	3	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	01a2ce5f-5968-73af-8b07-d3e59aa68df8	\N	1	0	2026-12-31 23:11:25.09736+00	2026-12-31 23:11:25.09736+00	\N	2026-12-31 23:11:55.09736+00	2026-12-31 23:11:25.14892+00	done	declined	f
01a2ce5f-59ac-777b-a476-0feecdb3723d	3	charge	01a2ce5f-5979-73a7-ba12-e7f4583f3845	01a2ce5f-5979-73a7-ba12-e7f4583f3845	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2ce5f-5978-7751-b8ff-68806c14f8e3	01a2ce5f-5983-7162-a802-37dd4fe0852f	\N	1	0	2026-12-31 23:11:25.09736+00	2026-12-31 23:11:25.09736+00	\N	2026-12-31 23:11:55.09736+00	2026-12-31 23:11:25.14892+00	done	unreachable	f
01a2ce5f-5a16-73c0-a69f-6a17febdcedd	5	charge	01a2ce5f-59c5-7465-a56f-57352acb0af2	01a2ce5f-59c5-7465-a56f-57352acb0af2	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	2	01a2ce5f-59c4-73fc-9b4f-471f245d292e	01a2ce5f-59d7-744e-9c99-d37bb2a4936a	\N	1	0	2026-12-31 23:11:25.193779+00	2026-12-31 23:11:25.193779+00	2026-12-31 23:11:35.213784+00	2026-12-31 23:11:55.193779+00	2026-12-31 23:11:25.221481+00	superseded	voided	f
01a2ce5f-5a2e-73d4-8643-40d37824819c	6	void	01a2ce5f-59c5-7465-a56f-57352acb0af2	01a2ce5f-59c5-7465-a56f-57352acb0af2	{"provider_id": null}	2	01a2ce5f-59ef-723a-9c30-441fba51eb5b	01a2ce5f-5a00-7776-8d56-0bdf64770281	\N	1	0	2026-12-31 23:11:25.221481+00	2026-12-31 23:11:25.221481+00	\N	\N	2026-12-31 23:11:25.270242+00	done	\N	f
01a2ce5f-59f6-74ec-b47d-ae182b3d2241	4	charge	01a2ce5f-599c-7297-bdcf-227da37a9465	01a2ce5f-599c-7297-bdcf-227da37a9465	{}	1	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	01a2ce5f-59a6-765f-97d4-60b5d047a631	\N	1	0	2026-12-31 23:11:25.148728+00	2026-12-31 23:11:25.148728+00	\N	2026-12-31 23:11:55.148728+00	2026-12-31 23:11:25.205985+00	done	refunded	f
01a2ce5f-5b0f-76f7-a93a-1cf39a4cf63e	7	refund	01a2ce5f-599c-7297-bdcf-227da37a9465	01a2ce5f-599c-7297-bdcf-227da37a9465	{}	1	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	\N	1	0	2026-12-31 23:11:25.442123+00	2026-12-31 23:11:25.442123+00	\N	\N	2026-12-31 23:11:25.500874+00	done	\N	f
01a2ce5f-777c-74b9-a199-f15cf5bc59b4	8	charge	01a2ce5f-7766-77c5-a6a1-19347cadbafa	01a2ce5f-7766-77c5-a6a1-19347cadbafa	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2ce5f-7765-74ca-a720-dd5dd2fd81c8	01a2ce5f-7769-74ee-97f3-655ca86241fc	\N	1	0	2026-12-31 23:11:32.726811+00	2026-12-31 23:11:32.726811+00	\N	2026-12-31 23:12:02.726811+00	2026-12-31 23:11:32.755357+00	done	authenticated	f
01a2ce5f-7788-7794-b459-f550a1f1a61d	9	charge	01a2ce5f-7772-7118-8258-e843510f2255	01a2ce5f-7772-7118-8258-e843510f2255	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	1	01a2ce5f-7771-77d7-84ab-897be19b3c39	01a2ce5f-7776-7190-bec8-61785a6f2faa	\N	1	0	2026-12-31 23:11:32.740513+00	2026-12-31 23:11:32.740513+00	\N	2026-12-31 23:12:02.740513+00	2026-12-31 23:11:32.810378+00	done	authenticating	f
01a2ce5f-779b-774f-9170-aed5abc5f508	10	charge	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2ce5f-7780-721c-98b2-755f989e80af	01a2ce5f-7786-73bc-8869-add30ed9894f	\N	1	0	2026-12-31 23:11:32.75823+00	2026-12-31 23:11:32.75823+00	\N	2026-12-31 23:12:02.75823+00	2026-12-31 23:11:32.810378+00	done	awaiting-refund	f
01a2ce5f-786e-7506-9542-f89e0d19e1a6	11	check	01a2ce5f-7766-77c5-a6a1-19347cadbafa	01a2ce5f-7766-77c5-a6a1-19347cadbafa	{"polls": 0, "trigger": "webhook", "provider_id": "ch_aa7c2fa75f3231662abf093b"}	2	01a2ce5f-7848-7240-96eb-e6b877886655	\N	\N	1	0	2026-12-31 23:11:32.97064+00	2026-12-31 23:11:32.97064+00	\N	\N	2026-12-31 23:11:32.994866+00	done	\N	f
01a2ce5f-78f7-77e1-8d47-78b204e15db4	12	refund	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	{"provider_id": "ch_f0bb64ff2b51f628f598a450"}	2	01a2ce5f-78d4-7561-b3cb-8494de30b50e	01a2ce5f-78d6-72fe-a807-67d2b5e11659	\N	1	0	2026-12-31 23:11:33.088464+00	2026-12-31 23:11:33.088464+00	\N	\N	2026-12-31 23:11:33.133893+00	done	\N	f
01a2ce5f-7991-7521-8b78-dd0e981c0e0c	13	charge	01a2ce5f-7975-74f1-83fe-c7433f409dbc	01a2ce5f-7975-74f1-83fe-c7433f409dbc	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	01a2ce5f-7978-753a-9577-6a89420dd2f9	\N	1	0	2026-12-31 23:11:33.256802+00	2026-12-31 23:11:33.256802+00	\N	2026-12-31 23:12:03.256802+00	2026-12-31 23:11:33.284141+00	done	refunding	f
01a2ce5f-7be3-73d7-8d40-c1952a52f3cd	17	charge	01a2ce5f-7bba-70c7-9be4-b4940188ba39	01a2ce5f-7bba-70c7-9be4-b4940188ba39	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2ce5f-7bb5-7400-bcd8-9a18f25c30b1	01a2ce5f-7bc0-7765-95ad-cc95d3b5d6b5	\N	1	0	2026-12-31 23:11:33.855812+00	2026-12-31 23:11:33.855812+00	2026-12-31 23:11:43.864238+00	2026-12-31 23:12:03.855812+00	2026-12-31 23:11:33.909276+00	superseded	voiding	f
01a2ce5f-7bcb-7161-88cd-46737d800a86	16	charge	01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2ce5f-7ba6-773f-95df-9684a85b6f09	01a2ce5f-7bab-759a-930a-6d83603bd171	\N	2	0	2026-12-31 23:11:33.822027+00	2026-12-31 23:11:38.426725+00	\N	2026-12-31 23:12:03.822027+00	\N	TimeoutError	charging	f
01a2ce5f-7c1c-752b-ae33-03db4331afb0	19	void	01a2ce5f-7bba-70c7-9be4-b4940188ba39	01a2ce5f-7bba-70c7-9be4-b4940188ba39	{"provider_id": null}	1	01a2ce5f-7bf9-74c3-b68a-3caab1347c08	01a2ce5f-7bff-7360-aeed-3a6682a14be8	\N	2	0	2026-12-31 23:11:33.909276+00	2026-12-31 23:11:38.759567+00	\N	\N	\N	TimeoutError	\N	f
01a2ce5f-7c35-720c-a8fc-6315286bac72	20	refund	01a2ce5f-7975-74f1-83fe-c7433f409dbc	01a2ce5f-7975-74f1-83fe-c7433f409dbc	{"provider_id": "ch_209d3f966372d505c7a0ccb9"}	0	01a2ce5f-7c0a-7531-a2e1-d7235653cced	01a2ce5f-7c0d-715c-8200-4ee53e90f75f	\N	2	0	2026-12-31 23:11:33.937997+00	2026-12-31 23:11:39.518275+00	\N	\N	\N	TimeoutError	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 23:11:01.012729+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	61c1c0a3-ba1f-4306-8dad-fff26e518e4c	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2ce5f-5946-77d1-ab03-c6feb7589942	1	order	order.placed.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	1	2026-12-31 23:11:25.035681+00
01a2ce5f-5968-73af-8b07-d3e59aa68df8	2	order	order.placed.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	1	2026-12-31 23:11:25.09736+00
01a2ce5f-5983-7162-a802-37dd4fe0852f	3	order	order.placed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	1	2026-12-31 23:11:25.09736+00
01a2ce5f-59a6-765f-97d4-60b5d047a631	4	order	order.placed.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	1	2026-12-31 23:11:25.148728+00
01a2ce5f-59d7-744e-9c99-d37bb2a4936a	5	order	order.placed.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	1	2026-12-31 23:11:25.193779+00
01a2ce5f-5a00-7776-8d56-0bdf64770281	6	order	order.cancelled.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	2	1	2026-12-31 23:11:25.221481+00
01a2ce5f-5a5d-7101-96f3-2bae7a32d913	7	order	order.cancelled.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	2	1	2026-12-31 23:11:25.314965+00
01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	8	order	order.cancelled.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	3	1	2026-12-31 23:11:25.442123+00
01a2ce5f-63b8-7450-93eb-35c8318bb8bf	9	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	1	2026-12-31 23:11:27.723289+00
01a2ce5f-6750-73c2-ae47-2fa0bc8f3f21	10	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	1	2026-12-31 23:11:28.630899+00
01a2ce5f-6b31-76ab-900f-af0c375c1843	11	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	1	2026-12-31 23:11:29.608005+00
01a2ce5f-6efa-76b6-9cc1-ead2e979b112	12	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	1	2026-12-31 23:11:30.564032+00
01a2ce5f-72ce-77d9-bd59-c025529ad3de	13	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	1	2026-12-31 23:11:31.546006+00
01a2ce5f-76d1-7288-8065-0cfde1aae796	14	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	1	2026-12-31 23:11:32.588988+00
01a2ce5f-7769-74ee-97f3-655ca86241fc	15	order	order.placed.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	1	2026-12-31 23:11:32.726811+00
01a2ce5f-7776-7190-bec8-61785a6f2faa	16	order	order.placed.v1	01a2ce5f-7772-7118-8258-e843510f2255	1	1	2026-12-31 23:11:32.740513+00
01a2ce5f-7786-73bc-8869-add30ed9894f	17	order	order.placed.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	1	2026-12-31 23:11:32.75823+00
01a2ce5f-7841-7161-8ef1-3c000aa49ff5	18	webhook:provider	charge.updated	01a2ce5f-7766-77c5-a6a1-19347cadbafa	0	1	2026-12-31 23:11:32.97064+00
01a2ce5f-78d6-72fe-a807-67d2b5e11659	19	order	order.cancelled.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	3	1	2026-12-31 23:11:33.088464+00
01a2ce5f-7978-753a-9577-6a89420dd2f9	20	order	order.placed.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	1	2026-12-31 23:11:33.256802+00
01a2ce5f-7a50-71cc-ab4b-f142198d72f5	22	order	order.placed.v1	01a2ce5f-7a46-700e-b73b-62fa2c341759	1	1	2026-12-31 23:11:33.503317+00
01a2ce5f-7bab-759a-930a-6d83603bd171	23	order	order.placed.v1	01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	1	1	2026-12-31 23:11:33.822027+00
01a2ce5f-7bc0-7765-95ad-cc95d3b5d6b5	24	order	order.placed.v1	01a2ce5f-7bba-70c7-9be4-b4940188ba39	1	1	2026-12-31 23:11:33.855812+00
01a2ce5f-7bff-7360-aeed-3a6682a14be8	25	order	order.cancelled.v1	01a2ce5f-7bba-70c7-9be4-b4940188ba39	2	1	2026-12-31 23:11:33.909276+00
01a2ce5f-7c0d-715c-8200-4ee53e90f75f	26	order	order.cancelled.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	3	1	2026-12-31 23:11:33.937997+00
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
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2ce5f-59c8-70c0-a2e6-fd9a7998c6ca	1	0	payment.captured.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-5919-7083-be93-d1bed9d19832	01a2ce5f-5946-77d1-ab03-c6feb7589942	\N	2026-12-31 23:11:25.122612+00	2026-12-31 23:11:25.122612+00
01a2ce5f-59e5-750b-8d19-10753d5efb07	2	3	payment.declined.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	{"reason": "card_declined"}	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	01a2ce5f-5968-73af-8b07-d3e59aa68df8	\N	2026-12-31 23:11:25.14892+00	2026-12-31 23:11:25.14892+00
01a2ce5f-59e5-750b-8d19-1076c14e792e	3	1	payment.captured.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-5978-7751-b8ff-68806c14f8e3	01a2ce5f-5983-7162-a802-37dd4fe0852f	\N	2026-12-31 23:11:25.14892+00	2026-12-31 23:11:25.14892+00
01a2ce5f-5a18-741c-a7c8-9a545cade3c9	4	1	payment.captured.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	01a2ce5f-59a6-765f-97d4-60b5d047a631	\N	2026-12-31 23:11:25.205985+00	2026-12-31 23:11:25.205985+00
01a2ce5f-5a61-766b-a471-77723641985c	5	2	payment.voided.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	{}	01a2ce5f-59ef-723a-9c30-441fba51eb5b	01a2ce5f-5a00-7776-8d56-0bdf64770281	\N	2026-12-31 23:11:25.270242+00	2026-12-31 23:11:25.270242+00
01a2ce5f-6467-731f-b9ac-2fa8c4d10a81	7	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2ce5f-6344-7588-b8e6-b7420f334317	01a2ce5f-63b8-7450-93eb-35c8318bb8bf	\N	2026-12-31 23:11:27.723289+00	2026-12-31 23:11:27.723289+00
01a2ce5f-6791-734d-9cb0-64a19bab3c20	8	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	{"round": 2, "report": {"sent": {"01a2ce5f-5a18-741c-a7c8-9a545cade3c9": "payment.captured.v1", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2ce5f-59a6-765f-97d4-60b5d047a631": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6709-7639-a4c6-0d8045872c9f	01a2ce5f-6750-73c2-ae47-2fa0bc8f3f21	\N	2026-12-31 23:11:28.630899+00	2026-12-31 23:11:28.630899+00
01a2ce5f-6b6b-755c-9d61-79daabca5eae	9	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	{"round": 3, "report": {"sent": {"01a2ce5f-5a18-741c-a7c8-9a545cade3c9": "payment.captured.v1", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2ce5f-59a6-765f-97d4-60b5d047a631": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6af2-708e-a504-4bd92de21732	01a2ce5f-6b31-76ab-900f-af0c375c1843	\N	2026-12-31 23:11:29.608005+00	2026-12-31 23:11:29.608005+00
01a2ce5f-5b59-7258-b85d-ecabddfee9e5	6	1	payment.refunded.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	\N	2026-12-31 23:11:25.500874+00	2026-12-31 23:11:25.500874+00
01a2ce5f-6f26-7179-bf6c-644bec29be30	10	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	{"round": 4, "report": {"sent": {"01a2ce5f-5a18-741c-a7c8-9a545cade3c9": "payment.captured.v1", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2ce5f-59a6-765f-97d4-60b5d047a631": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6ed2-7108-a173-201bc60235dc	01a2ce5f-6efa-76b6-9cc1-ead2e979b112	\N	2026-12-31 23:11:30.564032+00	2026-12-31 23:11:30.564032+00
01a2ce5f-72f3-7268-a29b-e7373bd573c2	11	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	{"round": 5, "report": {"sent": {"01a2ce5f-5a18-741c-a7c8-9a545cade3c9": "payment.captured.v1", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2ce5f-59a6-765f-97d4-60b5d047a631": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order"}, "upcoming": [], "unfinished": []}}	01a2ce5f-72ba-760f-a3bc-317c63479b91	01a2ce5f-72ce-77d9-bd59-c025529ad3de	\N	2026-12-31 23:11:31.546006+00	2026-12-31 23:11:31.546006+00
01a2ce5f-770d-70ed-aa22-305e06c92139	12	0	payment.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fb94-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2ce5f-76a1-73e0-8858-7d51237ff65c	01a2ce5f-76d1-7288-8065-0cfde1aae796	\N	2026-12-31 23:11:32.588988+00	2026-12-31 23:11:32.588988+00
01a2ce5f-77b0-75d4-b349-5aea1dc21065	13	2	payment.action_required.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	{"url": "http://localhost:8191/bank/ch_aa7c2fa75f3231662abf093b", "ttl_seconds": 600.0, "client_secret": null}	01a2ce5f-7765-74ca-a720-dd5dd2fd81c8	01a2ce5f-7769-74ee-97f3-655ca86241fc	\N	2026-12-31 23:11:32.755357+00	2026-12-31 23:11:32.755357+00
01a2ce5f-77d0-7469-89be-91997cb70640	14	1	payment.action_required.v1	01a2ce5f-7772-7118-8258-e843510f2255	1	{"url": "http://localhost:8191/bank/ch_15f496959b05d2ed85de86e3", "ttl_seconds": 600.0, "client_secret": null}	01a2ce5f-7771-77d7-84ab-897be19b3c39	01a2ce5f-7776-7190-bec8-61785a6f2faa	\N	2026-12-31 23:11:32.810378+00	2026-12-31 23:11:32.810378+00
01a2ce5f-77d1-74d5-a6e8-f3dcb524b824	15	2	payment.captured.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-7780-721c-98b2-755f989e80af	01a2ce5f-7786-73bc-8869-add30ed9894f	\N	2026-12-31 23:11:32.810378+00	2026-12-31 23:11:32.810378+00
01a2ce5f-7884-74c0-8090-1e9c979457e8	16	2	payment.captured.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-7848-7240-96eb-e6b877886655	\N	\N	2026-12-31 23:11:32.994866+00	2026-12-31 23:11:32.994866+00
01a2ce5f-79a6-7071-b341-68b89c8a92e9	17	0	payment.captured.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	{"currency": "EUR", "amount_cents": 4500}	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	01a2ce5f-7978-753a-9577-6a89420dd2f9	\N	2026-12-31 23:11:33.284141+00	2026-12-31 23:11:33.284141+00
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
01a2ce5f-7a50-71cc-ab4b-f142198d72f5	1	order	order.placed.v1	01a2ce5f-7a46-700e-b73b-62fa2c341759	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132636535662d376135302d373163632d616234622d663134323139386437326635222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132636535662d376134362d373030652d623733622d363266613263333431373539222c2274696d65223a22323032362d31322d33315432333a31313a33332e3434373132325a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d30375432333a31313a33332e3434373132325a227d2c22636f7272656c6174696f6e6964223a2230316132636535662d376134342d373066612d613164652d346539363536323337356663222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a312c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2ce5f-7a46-700e-b73b-62fa2c341759, 1, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null).\n[SQL: None]	2026-12-31 23:11:33.503317+00	retrying	order.placed.v1 CheckViolationError	6	2026-12-31 23:11:33.503317+00	2026-12-31 23:11:38.058944+00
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
01a2ce5f-591b-70e1-97d7-899887413500	0	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-31 23:11:25.122612+00	\N	ch_d9774789391c848edc79ed6d
01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-31 23:11:25.14892+00	\N	ch_2639bfa5cfbbd24dfd0cb8ab
01a2ce5f-595e-767b-bfcf-213cb434663b	3	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_c968789008e7004cfc08c94d
01a2ce5f-59c5-7465-a56f-57352acb0af2	2	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N
01a2ce5f-599c-7297-bdcf-227da37a9465	1	2	refunded	\N	refunded	4500	EUR	[erased]	2026-12-31 23:11:25.205985+00	2026-12-31 23:11:25.500874+00	ch_783623f8927bcf1961009f07
01a2ce5f-7772-7118-8258-e843510f2255	1	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_15f496959b05d2ed85de86e3
01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2026-12-31 23:11:32.994866+00	\N	ch_aa7c2fa75f3231662abf093b
01a2ce5f-7782-76e4-a0ff-1a11541f6f86	2	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2026-12-31 23:11:32.810378+00	\N	ch_f0bb64ff2b51f628f598a450
01a2ce5f-7ba7-7535-a3c7-930d3d0b8553	3	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N
01a2ce5f-7bba-70c7-9be4-b4940188ba39	1	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N
01a2ce5f-7975-74f1-83fe-c7433f409dbc	0	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-31 23:11:33.284141+00	\N	ch_209d3f966372d505c7a0ccb9
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2ce5f-7a46-700e-b73b-62fa2c341759
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-30	2026-12-31 23:11:23.470211+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2ce5f-7a50-71cc-ab4b-f142198d72f5	0	2026-12-31 23:11:36.528931+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2ce5f-7766-77c5-a6a1-19347cadbafa	poll	{"number": 1}	01a2ce5f-7765-74ca-a720-dd5dd2fd81c8	\N	2026-12-31 23:11:37.755357+00	2026-12-31 23:11:37.755357+00	\N
01a2ce5f-7772-7118-8258-e843510f2255	poll	{"number": 1}	01a2ce5f-7771-77d7-84ab-897be19b3c39	\N	2026-12-31 23:11:37.810378+00	2026-12-31 23:11:37.810378+00	\N
01a2ce5f-7782-76e4-a0ff-1a11541f6f86	poll	{"number": 1}	01a2ce5f-78d4-7561-b3cb-8494de30b50e	\N	2026-12-31 23:11:38.133893+00	2026-12-31 23:11:38.133893+00	\N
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
-- Name: inbox_20261231 inbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20261231
    ADD CONSTRAINT inbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261231 outbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20261231
    ADD CONSTRAINT outbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20261231_subject_idx ON public.inbox_20261231 USING btree (subject);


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
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261231_shard_seq_idx ON public.outbox_20261231 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261231_subject_idx ON public.outbox_20261231 USING btree (subject);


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
-- Name: inbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261231_pkey;


--
-- Name: inbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261231_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261231_pkey;


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261231_shard_seq_idx;


--
-- Name: outbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261231_subject_idx;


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
-- Name: TABLE inbox_20261231; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261231 TO payment_app;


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
-- Name: TABLE outbox_20261231; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261231 TO payment_app;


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


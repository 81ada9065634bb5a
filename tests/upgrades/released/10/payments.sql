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
0003_partial_refunds
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
3	0003_partial_refunds	0001	2027-01-04 15:50:38.533321+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4
2	0002_asynchronous	0001	2027-01-04 15:50:38.533321+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2027-01-04 15:50:38.533321+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e165-9173-704a-9c74-5a1ac98ff547	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 15:50:38.533321+00
0002_retry_state	\N	2027-01-04 15:50:38.533321+00
0003_effect_scheduling	\N	2027-01-04 15:50:38.533321+00
0004_relay_recovery	\N	2027-01-04 15:50:38.533321+00
0005_migration_files	\N	2027-01-04 15:50:38.533321+00
0006_erasures	\N	2027-01-04 15:50:38.533321+00
0007_sidecar_origin	\N	2027-01-04 15:50:38.533321+00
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
01a2e165-8b20-76c3-a9cf-137f0ab9b865	1	charge	01a2e165-8a55-762c-9723-8907193f762c	01a2e165-8a55-762c-9723-8907193f762c	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e165-8a55-762c-9723-8906e1206d13	01a2e165-8a9f-7512-b6b5-3b6446067e20	\N	1	0	2027-01-04 15:50:58.023688+00	2027-01-04 15:50:58.023688+00	\N	2027-01-04 15:51:28.023688+00	2027-01-04 15:50:58.183045+00	done	paid	f
01a2e165-8bab-74b5-a5d9-2f478b5232d7	5	charge	01a2e165-8b5c-748a-b946-7a42fbd2b53b	01a2e165-8b5c-748a-b946-7a42fbd2b53b	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	3	01a2e165-8b5c-748a-b946-7a41189517ee	01a2e165-8b6e-70d9-8fb0-49ab9043f79d	\N	1	0	2027-01-04 15:50:58.215872+00	2027-01-04 15:50:58.215872+00	2027-01-04 15:51:08.220799+00	2027-01-04 15:51:28.215872+00	2027-01-04 15:50:58.252426+00	superseded	voided	f
01a2e165-8b66-74a2-8acf-b22f19ccbc78	2	charge	01a2e165-8ad0-7351-a097-ac652f1dded3	01a2e165-8ad0-7351-a097-ac652f1dded3	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	3	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	01a2e165-8ad6-74a8-84f8-6394e071b05a	\N	1	0	2027-01-04 15:50:58.130885+00	2027-01-04 15:50:58.130885+00	\N	2027-01-04 15:51:28.130885+00	2027-01-04 15:50:58.306533+00	done	declined	f
01a2e165-8b6b-7316-b612-6a743525eff7	3	charge	01a2e165-8af4-7276-826b-497c5de1e873	01a2e165-8af4-7276-826b-497c5de1e873	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2e165-8af3-71fe-87fb-edb757dc3ca2	01a2e165-8b0e-7434-9d17-87bb4f412c53	\N	1	0	2027-01-04 15:50:58.130885+00	2027-01-04 15:50:58.130885+00	\N	2027-01-04 15:51:28.130885+00	2027-01-04 15:50:58.306533+00	done	unreachable	f
01a2e165-8bd5-7200-a2d0-e678cceda612	6	void	01a2e165-8b5c-748a-b946-7a42fbd2b53b	01a2e165-8b5c-748a-b946-7a42fbd2b53b	{"provider_id": null}	3	01a2e165-8b97-73a9-acfe-79eba508ef7f	01a2e165-8ba9-7307-a25f-77847731bdc3	\N	1	0	2027-01-04 15:50:58.252426+00	2027-01-04 15:50:58.252426+00	\N	\N	2027-01-04 15:50:58.336694+00	done	\N	f
01a2e165-8b8f-7729-9003-6eef66f90ef8	4	charge	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	{}	0	01a2e165-8b2c-7799-9b96-f3ed11b5b671	01a2e165-8b43-75b6-a55b-7c626d6c3b0d	\N	1	0	2027-01-04 15:50:58.173732+00	2027-01-04 15:50:58.173732+00	\N	2027-01-04 15:51:28.173732+00	2027-01-04 15:50:58.306533+00	done	refunded	f
01a2e165-8cde-73b8-a6b9-f7ccd0652434	7	refund	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	{}	0	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cb3-7631-aea7-856e414174c4	\N	1	0	2027-01-04 15:50:58.516919+00	2027-01-04 15:50:58.516919+00	\N	\N	2027-01-04 15:50:58.557692+00	done	\N	f
01a2e165-ad17-7664-b934-2deb2b36faa8	8	charge	01a2e165-aceb-767e-af96-bca2a7249072	01a2e165-aceb-767e-af96-bca2a7249072	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2e165-ace6-763e-987e-531d3db027fb	01a2e165-acee-741d-b153-adeff8153e92	\N	1	0	2027-01-04 15:51:06.772182+00	2027-01-04 15:51:06.772182+00	\N	2027-01-04 15:51:36.772182+00	2027-01-04 15:51:06.801897+00	done	authenticated	f
01a2e165-ad33-76a3-9143-becbfdbd52f5	9	charge	01a2e165-ad03-7735-bc6b-7572428a5a67	01a2e165-ad03-7735-bc6b-7572428a5a67	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	3	01a2e165-ad02-72af-b1b8-b8b774168d4c	01a2e165-ad08-7372-85b0-35c5b07c1a41	\N	1	0	2027-01-04 15:51:06.800306+00	2027-01-04 15:51:06.800306+00	\N	2027-01-04 15:51:36.800306+00	2027-01-04 15:51:06.85431+00	done	authenticating	f
01a2e165-ad56-7404-9a28-92724cfbb0d0	10	charge	01a2e165-ad28-74ce-b83a-376ad3854f72	01a2e165-ad28-74ce-b83a-376ad3854f72	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e165-ad27-70fa-8f8d-557f188c125e	01a2e165-ad3b-7293-8bfd-914951d7a7c5	\N	1	0	2027-01-04 15:51:06.834082+00	2027-01-04 15:51:06.834082+00	\N	2027-01-04 15:51:36.834082+00	2027-01-04 15:51:06.870656+00	done	awaiting-refund	f
01a2e165-aea0-7167-b80c-084ef629a51a	11	check	01a2e165-aceb-767e-af96-bca2a7249072	01a2e165-aceb-767e-af96-bca2a7249072	{"polls": 0, "trigger": "webhook", "provider_id": "ch_bfd0a8222c0795eb1e3b1a7f"}	2	01a2e165-ae33-7073-b969-ec9ae32d45a7	\N	\N	1	0	2027-01-04 15:51:07.152833+00	2027-01-04 15:51:07.152833+00	\N	\N	2027-01-04 15:51:07.234405+00	done	\N	f
01a2e165-afa1-74fb-8758-4eedb834af5d	12	refund	01a2e165-ad28-74ce-b83a-376ad3854f72	01a2e165-ad28-74ce-b83a-376ad3854f72	{"provider_id": "ch_5e64b02f433fcb2168d45709"}	2	01a2e165-af63-707d-9428-d6db307db9b7	01a2e165-af6f-75d9-8280-54a353129c92	\N	1	0	2027-01-04 15:51:07.418598+00	2027-01-04 15:51:07.418598+00	\N	\N	2027-01-04 15:51:07.469425+00	done	\N	f
01a2e165-b07b-7706-be1f-c0c29fe21fef	13	charge	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	01a2e165-b064-7189-9a8e-b67756618df7	\N	1	0	2027-01-04 15:51:07.64162+00	2027-01-04 15:51:07.64162+00	\N	2027-01-04 15:51:37.64162+00	2027-01-04 15:51:07.674344+00	done	refunding	f
01a2e165-b322-74d4-9ab5-abfa91be5359	17	charge	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e165-b2f2-74b9-b924-4f5ab475c48b	01a2e165-b2f6-71a7-b1c7-436982add403	\N	1	0	2027-01-04 15:51:08.301628+00	2027-01-04 15:51:08.301628+00	2027-01-04 15:51:18.324459+00	2027-01-04 15:51:38.301628+00	2027-01-04 15:51:08.392855+00	superseded	voiding	f
01a2e165-b2ff-7101-8471-4e2f5ca2cd48	16	charge	01a2e165-b2d7-74cf-a370-09b838ed2506	01a2e165-b2d7-74cf-a370-09b838ed2506	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e165-b2d6-76d8-a3a1-4537f58aa98e	01a2e165-b2d9-7489-8e22-cffc4cf4ccdc	\N	2	0	2027-01-04 15:51:08.278206+00	2027-01-04 15:51:13.087862+00	\N	2027-01-04 15:51:38.278206+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2e165-b372-7040-8f64-a3d65902f7ee	19	void	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	{"provider_id": null}	1	01a2e165-b34c-74a3-94c9-87421d6c79c9	01a2e165-b34e-715e-a36e-b976ba1c6f5c	\N	2	0	2027-01-04 15:51:08.392855+00	2027-01-04 15:51:12.869994+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2e165-b39b-7487-b77e-b9e5130965f2	20	refund	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	{"provider_id": "ch_433edb9ee1fec099a2f83770"}	0	01a2e165-b368-74a1-a274-8af235bb6dee	01a2e165-b36f-746c-b196-691506d5437c	\N	2	0	2027-01-04 15:51:08.433846+00	2027-01-04 15:51:13.971272+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 15:51:03.158988+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	20e77db4-19a3-4dbd-b98a-a808ca95a181	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e165-8a9f-7512-b6b5-3b6446067e20	1	order	order.placed.v1	01a2e165-8a55-762c-9723-8907193f762c	1	1	2027-01-04 15:50:58.023688+00
01a2e165-8ad6-74a8-84f8-6394e071b05a	2	order	order.placed.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	1	2027-01-04 15:50:58.130885+00
01a2e165-8b0e-7434-9d17-87bb4f412c53	3	order	order.placed.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	1	2027-01-04 15:50:58.130885+00
01a2e165-8b43-75b6-a55b-7c626d6c3b0d	4	order	order.placed.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	1	2027-01-04 15:50:58.173732+00
01a2e165-8b6e-70d9-8fb0-49ab9043f79d	5	order	order.placed.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	1	2027-01-04 15:50:58.215872+00
01a2e165-8ba9-7307-a25f-77847731bdc3	6	order	order.cancelled.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	2	1	2027-01-04 15:50:58.252426+00
01a2e165-8c68-7204-ab3c-bb95b2d58e77	7	order	order.cancelled.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	2	1	2027-01-04 15:50:58.443799+00
01a2e165-8cb3-7631-aea7-856e414174c4	8	order	order.cancelled.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	3	1	2027-01-04 15:50:58.516919+00
01a2e165-950f-7567-ae58-72d9bb305009	9	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	1	2027-01-04 15:51:00.658881+00
01a2e165-98b8-7592-bf9a-2fe91b343f4e	10	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	1	2027-01-04 15:51:01.633535+00
01a2e165-9c6f-774e-abff-b7acd65e3c45	11	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	1	2027-01-04 15:51:02.534755+00
01a2e165-a056-74af-b3d6-c5cd5b5e4855	12	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	1	2027-01-04 15:51:03.548967+00
01a2e165-a4a8-726c-8b23-a105829ced0d	13	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	1	2027-01-04 15:51:04.646102+00
01a2e165-a82e-7051-9510-a9bcdebde802	14	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	1	2027-01-04 15:51:05.557831+00
01a2e165-ac04-75a0-9c56-e0c050f41f51	15	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	1	2027-01-04 15:51:06.524885+00
01a2e165-acee-741d-b153-adeff8153e92	16	order	order.placed.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	1	2027-01-04 15:51:06.772182+00
01a2e165-ad08-7372-85b0-35c5b07c1a41	17	order	order.placed.v1	01a2e165-ad03-7735-bc6b-7572428a5a67	1	1	2027-01-04 15:51:06.800306+00
01a2e165-ad3b-7293-8bfd-914951d7a7c5	18	order	order.placed.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	1	2027-01-04 15:51:06.834082+00
01a2e165-ae1f-7637-9702-0f6fc65c11fe	19	webhook:provider	charge.updated	01a2e165-aceb-767e-af96-bca2a7249072	0	1	2027-01-04 15:51:07.152833+00
01a2e165-af6f-75d9-8280-54a353129c92	20	order	order.cancelled.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	3	1	2027-01-04 15:51:07.418598+00
01a2e165-b064-7189-9a8e-b67756618df7	21	order	order.placed.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	1	2027-01-04 15:51:07.64162+00
01a2e165-b15c-714d-ad61-367371645332	23	order	order.placed.v1	01a2e165-b153-733f-841b-1813ccc42394	1	1	2027-01-04 15:51:07.901229+00
01a2e165-b2d9-7489-8e22-cffc4cf4ccdc	24	order	order.placed.v1	01a2e165-b2d7-74cf-a370-09b838ed2506	1	1	2027-01-04 15:51:08.278206+00
01a2e165-b2f6-71a7-b1c7-436982add403	25	order	order.placed.v1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	1	1	2027-01-04 15:51:08.301628+00
01a2e165-b34e-715e-a36e-b976ba1c6f5c	26	order	order.cancelled.v1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	2	1	2027-01-04 15:51:08.392855+00
01a2e165-b36f-746c-b196-691506d5437c	27	order	order.cancelled.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	3	1	2027-01-04 15:51:08.433846+00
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
01a2e165-8bd4-769d-9323-056564aadde5	1	0	payment.captured.v1	01a2e165-8a55-762c-9723-8907193f762c	1	{"currency": "EUR", "amount_cents": 4500}	01a2e165-8a55-762c-9723-8906e1206d13	01a2e165-8a9f-7512-b6b5-3b6446067e20	\N	2027-01-04 15:50:58.183045+00	2027-01-04 15:50:58.183045+00
01a2e165-8c0f-70eb-bf28-f4c37edd6310	2	3	payment.declined.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	{"reason": "card_declined"}	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	01a2e165-8ad6-74a8-84f8-6394e071b05a	\N	2027-01-04 15:50:58.306533+00	2027-01-04 15:50:58.306533+00
01a2e165-8c0f-70eb-bf28-f4c4d927688a	3	3	payment.captured.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	{"currency": "EUR", "amount_cents": 4500}	01a2e165-8af3-71fe-87fb-edb757dc3ca2	01a2e165-8b0e-7434-9d17-87bb4f412c53	\N	2027-01-04 15:50:58.306533+00	2027-01-04 15:50:58.306533+00
01a2e165-8c0f-70eb-bf28-f4c5923c7ca5	4	0	payment.captured.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	{"currency": "EUR", "amount_cents": 4500}	01a2e165-8b2c-7799-9b96-f3ed11b5b671	01a2e165-8b43-75b6-a55b-7c626d6c3b0d	\N	2027-01-04 15:50:58.306533+00	2027-01-04 15:50:58.306533+00
01a2e165-8c32-7707-ad7d-75818fb0bb42	5	3	payment.voided.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	{}	01a2e165-8b97-73a9-acfe-79eba508ef7f	01a2e165-8ba9-7307-a25f-77847731bdc3	\N	2027-01-04 15:50:58.336694+00	2027-01-04 15:50:58.336694+00
01a2e165-95d7-7280-915c-3c1f956ae221	7	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-9483-72f6-b6c3-e0924c78e5b7	01a2e165-950f-7567-ae58-72d9bb305009	\N	2027-01-04 15:51:00.658881+00	2027-01-04 15:51:00.658881+00
01a2e165-998d-762e-8ae7-3092607e3303	8	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-986b-72d7-8362-3e638bc34a77	01a2e165-98b8-7592-bf9a-2fe91b343f4e	\N	2027-01-04 15:51:01.633535+00	2027-01-04 15:51:01.633535+00
01a2e165-9ca4-720e-9b20-6a73a037a315	9	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	{"round": 3, "report": {"sent": {"01a2e165-8c0f-70eb-bf28-f4c5923c7ca5": "payment.captured.v1", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e165-8b43-75b6-a55b-7c626d6c3b0d": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order"}, "upcoming": [], "unfinished": []}}	01a2e165-9c44-7737-a255-2d06af6403cb	01a2e165-9c6f-774e-abff-b7acd65e3c45	\N	2027-01-04 15:51:02.534755+00	2027-01-04 15:51:02.534755+00
01a2e165-a0db-7577-b00e-0dd864880164	10	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	{"round": 4, "report": {"sent": {"01a2e165-8c0f-70eb-bf28-f4c5923c7ca5": "payment.captured.v1", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e165-8b43-75b6-a55b-7c626d6c3b0d": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order"}, "upcoming": [], "unfinished": []}}	01a2e165-a02b-773f-bba1-f5d87eddd903	01a2e165-a056-74af-b3d6-c5cd5b5e4855	\N	2027-01-04 15:51:03.548967+00	2027-01-04 15:51:03.548967+00
01a2e165-8cfe-738a-84bb-a890f22f3ffc	6	0	payment.refunded.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cb3-7631-aea7-856e414174c4	\N	2027-01-04 15:50:58.557692+00	2027-01-04 15:50:58.557692+00
01a2e165-a529-776f-aa97-d1bc369fdbdf	11	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	{"round": 5, "report": {"sent": {"01a2e165-8c0f-70eb-bf28-f4c5923c7ca5": "payment.captured.v1", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e165-8b43-75b6-a55b-7c626d6c3b0d": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order"}, "upcoming": [], "unfinished": []}}	01a2e165-a416-72c1-99c6-005767278a8a	01a2e165-a4a8-726c-8b23-a105829ced0d	\N	2027-01-04 15:51:04.646102+00	2027-01-04 15:51:04.646102+00
01a2e165-a896-759f-ac60-e470aebb202d	12	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	{"round": 6, "report": {"sent": {"01a2e165-8c0f-70eb-bf28-f4c5923c7ca5": "payment.captured.v1", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e165-8b43-75b6-a55b-7c626d6c3b0d": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order"}, "upcoming": [], "unfinished": []}}	01a2e165-a7f5-736f-8691-c22be12d4351	01a2e165-a82e-7051-9510-a9bcdebde802	\N	2027-01-04 15:51:05.557831+00	2027-01-04 15:51:05.557831+00
01a2e165-ac66-75ba-ae95-f347015146c0	13	0	payment.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e165-3ec5-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-abde-775f-9c28-50d656413fe2	01a2e165-ac04-75a0-9c56-e0c050f41f51	\N	2027-01-04 15:51:06.524885+00	2027-01-04 15:51:06.524885+00
01a2e165-ad3a-7386-b35d-a5dbe1f30073	14	2	payment.action_required.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	{"url": "http://localhost:8291/bank/ch_bfd0a8222c0795eb1e3b1a7f", "ttl_seconds": 600.0, "client_secret": null}	01a2e165-ace6-763e-987e-531d3db027fb	01a2e165-acee-741d-b153-adeff8153e92	\N	2027-01-04 15:51:06.801897+00	2027-01-04 15:51:06.801897+00
01a2e165-ad69-7457-8820-86e2f49adb42	15	3	payment.action_required.v1	01a2e165-ad03-7735-bc6b-7572428a5a67	1	{"url": "http://localhost:8291/bank/ch_d830b6f3fee222e4cde227a3", "ttl_seconds": 600.0, "client_secret": null}	01a2e165-ad02-72af-b1b8-b8b774168d4c	01a2e165-ad08-7372-85b0-35c5b07c1a41	\N	2027-01-04 15:51:06.85431+00	2027-01-04 15:51:06.85431+00
01a2e165-ad77-769e-b3bd-4afd79ee637b	16	2	payment.captured.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	{"currency": "EUR", "amount_cents": 4500}	01a2e165-ad27-70fa-8f8d-557f188c125e	01a2e165-ad3b-7293-8bfd-914951d7a7c5	\N	2027-01-04 15:51:06.870656+00	2027-01-04 15:51:06.870656+00
01a2e165-aeea-71e2-b176-547a55fea89e	17	2	payment.captured.v1	01a2e165-aceb-767e-af96-bca2a7249072	2	{"currency": "EUR", "amount_cents": 4500}	01a2e165-ae33-7073-b969-ec9ae32d45a7	\N	\N	2027-01-04 15:51:07.234405+00	2027-01-04 15:51:07.234405+00
01a2e165-b09b-74f0-aac2-fa98e2ca8a0b	18	0	payment.captured.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	{"currency": "EUR", "amount_cents": 4500}	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	01a2e165-b064-7189-9a8e-b67756618df7	\N	2027-01-04 15:51:07.674344+00	2027-01-04 15:51:07.674344+00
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
01a2e165-b15c-714d-ad61-367371645332	1	order	order.placed.v1	01a2e165-b153-733f-841b-1813ccc42394	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132653136352d623135632d373134642d616436312d333637333731363435333332222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132653136352d623135332d373333662d383431622d313831336363633432333934222c2274696d65223a22323032372d30312d30345431353a35313a30372e3836303734355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31315431353a35313a30372e3836303734355a227d2c22636f7272656c6174696f6e6964223a2230316132653136352d623135332d373333662d383431622d313831323563383034653131222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a302c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2e165-b153-733f-841b-1813ccc42394, 0, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0).\n[SQL: None]	2027-01-04 15:51:07.901229+00	retrying	order.placed.v1 CheckViolationError	6	2027-01-04 15:51:07.901229+00	2027-01-04 15:51:13.529852+00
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
0	t	\N	1
3	t	\N	1
2	t	\N	1
1	t	\N	1
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id, off_session, refunded_cents, refunding_cents) FROM stdin;
01a2e165-8a55-762c-9723-8907193f762c	0	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-04 15:50:58.183045+00	\N	ch_94c24ef2e95686cffa302c21	f	0	0
01a2e165-8af4-7276-826b-497c5de1e873	3	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-04 15:50:58.306533+00	\N	ch_0e0908e7d669f305a63efffe	f	0	0
01a2e165-8ad0-7351-a097-ac652f1dded3	3	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_5e1fb8cdf29789de4126b3fb	f	0	0
01a2e165-8b5c-748a-b946-7a42fbd2b53b	3	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0
01a2e165-8b2f-7477-88c0-8ce7dcda2de0	0	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-04 15:50:58.306533+00	2027-01-04 15:50:58.557692+00	ch_17fc9ab45fe7207bb1bfc2d9	f	0	0
01a2e165-ad03-7735-bc6b-7572428a5a67	3	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_d830b6f3fee222e4cde227a3	f	0	0
01a2e165-aceb-767e-af96-bca2a7249072	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-04 15:51:07.234405+00	\N	ch_bfd0a8222c0795eb1e3b1a7f	f	0	0
01a2e165-ad28-74ce-b83a-376ad3854f72	2	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-04 15:51:06.870656+00	\N	ch_5e64b02f433fcb2168d45709	f	0	0
01a2e165-b2d7-74cf-a370-09b838ed2506	2	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0
01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	1	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0
01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	0	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-04 15:51:07.674344+00	\N	ch_433edb9ee1fec099a2f83770	f	0	0
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2e165-b153-733f-841b-1813ccc42394
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-03	2027-01-04 15:50:55.594333+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2e165-b15c-714d-ad61-367371645332	0	2027-01-04 15:51:11.61115+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2e165-aceb-767e-af96-bca2a7249072	poll	{"number": 1}	01a2e165-ace6-763e-987e-531d3db027fb	\N	2027-01-04 15:51:11.801897+00	2027-01-04 15:51:11.801897+00	\N
01a2e165-ad03-7735-bc6b-7572428a5a67	poll	{"number": 1}	01a2e165-ad02-72af-b1b8-b8b774168d4c	\N	2027-01-04 15:51:11.85431+00	2027-01-04 15:51:11.85431+00	\N
01a2e165-ad28-74ce-b83a-376ad3854f72	poll	{"number": 1}	01a2e165-af63-707d-9428-d6db307db9b7	\N	2027-01-04 15:51:12.469425+00	2027-01-04 15:51:12.469425+00	\N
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


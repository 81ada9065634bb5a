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
-- Name: inbox_20261231; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20261231 OWNER TO notification_owner;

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
-- Name: outbox_20261231; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20261231 OWNER TO notification_owner;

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
-- Name: inbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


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
2	0002	0001	2026-12-31 23:11:00.764369+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2026-12-31 23:11:00.764369+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 23:11:00.764369+00
0002_retry_state	\N	2026-12-31 23:11:00.764369+00
0003_effect_scheduling	\N	2026-12-31 23:11:00.764369+00
0004_relay_recovery	\N	2026-12-31 23:11:00.764369+00
0005_migration_files	\N	2026-12-31 23:11:00.764369+00
0006_erasures	\N	2026-12-31 23:11:00.764369+00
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
01a2ce5f-5a6b-7066-bfe8-f4b5d06a47cf	1	mail	01a2ce5f-59c5-7465-a56f-57352acb0af2	49dd3b18-af88-5848-8ad6-ff14836cca5c	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-59c5-7465-a56f-57352acb0af2", "template": "order_cancelled", "amount_cents": 4500}	2	01a2ce5f-59ef-723a-9c30-441fba51eb5b	01a2ce5f-5a00-7776-8d56-0bdf64770281	\N	1	0	2026-12-31 23:11:25.22967+00	2026-12-31 23:11:25.22967+00	\N	\N	2026-12-31 23:11:25.535392+00	done	voided	f
01a2ce5f-5abb-7137-a463-7212526094d5	2	mail	01a2ce5f-591b-70e1-97d7-899887413500	495a3ea6-4d81-55ca-a569-905f6f1c8c66	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-591b-70e1-97d7-899887413500", "template": "order_confirmed", "amount_cents": 4500}	0	01a2ce5f-5919-7083-be93-d1bed9d19832	01a2ce5f-5a36-709f-b564-f7a9fe0ae5c2	\N	1	0	2026-12-31 23:11:25.361926+00	2026-12-31 23:11:25.361926+00	\N	\N	2026-12-31 23:11:25.535392+00	done	paid	f
01a2ce5f-5abc-7375-89c7-ed8aea8a0a11	3	mail	01a2ce5f-595e-767b-bfcf-213cb434663b	0d57f397-a6dd-547c-aa61-4eca0573c8b6	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-595e-767b-bfcf-213cb434663b", "template": "order_cancelled", "amount_cents": 4500}	3	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	01a2ce5f-5a5d-7101-96f3-2bae7a32d913	\N	1	0	2026-12-31 23:11:25.361926+00	2026-12-31 23:11:25.361926+00	\N	\N	2026-12-31 23:11:25.535392+00	done	declined	f
01a2ce5f-5ac7-7601-8273-36d9bb213821	4	mail	01a2ce5f-5979-73a7-ba12-e7f4583f3845	ab7e1591-f6f6-5e01-99a1-f5237d02869c	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-5979-73a7-ba12-e7f4583f3845", "template": "order_confirmed", "amount_cents": 4500}	1	01a2ce5f-5978-7751-b8ff-68806c14f8e3	01a2ce5f-5a5e-700f-a074-7a83151eb5d8	\N	1	0	2026-12-31 23:11:25.377488+00	2026-12-31 23:11:25.377488+00	\N	\N	2026-12-31 23:11:25.535392+00	done	unreachable	f
01a2ce5f-7810-710e-96d3-82ebd0addf32	8	mail	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	ed7915ad-b864-5dc8-9858-ecb068576631	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7782-76e4-a0ff-1a11541f6f86", "template": "order_confirmed", "amount_cents": 4500}	2	01a2ce5f-7780-721c-98b2-755f989e80af	01a2ce5f-77f2-77ae-b28b-4f8fce776317	\N	1	0	2026-12-31 23:11:32.868883+00	2026-12-31 23:11:32.868883+00	\N	\N	2026-12-31 23:11:33.033325+00	done	awaiting-refund	f
01a2ce5f-7896-7551-bb5b-a63dc25e98d8	9	mail	01a2ce5f-7766-77c5-a6a1-19347cadbafa	db235cde-8d41-59b3-bd27-c11cf9356739	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7766-77c5-a6a1-19347cadbafa", "template": "order_confirmed", "amount_cents": 4500}	2	01a2ce5f-7848-7240-96eb-e6b877886655	01a2ce5f-788c-754a-a7cb-5b08f59db5c6	\N	1	0	2026-12-31 23:11:33.012529+00	2026-12-31 23:11:33.012529+00	\N	\N	2026-12-31 23:11:33.033325+00	done	authenticated	f
01a2ce5f-5ac8-7185-8c3a-729668684ef8	5	mail	01a2ce5f-599c-7297-bdcf-227da37a9465	fd7ad849-22df-504f-b7af-debd6249c6b2	{}	1	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	01a2ce5f-5a5e-700f-a074-7a84b4d63cc6	\N	1	0	2026-12-31 23:11:25.377488+00	2026-12-31 23:11:25.377488+00	\N	\N	2026-12-31 23:11:25.535392+00	done	refunded	f
01a2ce5f-5b0a-765c-a2a0-440e44bb0193	6	mail	01a2ce5f-599c-7297-bdcf-227da37a9465	ba699ce6-2fe3-5726-89c9-fb4836347c64	{}	1	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	\N	1	0	2026-12-31 23:11:25.444479+00	2026-12-31 23:11:25.444479+00	\N	\N	2026-12-31 23:11:25.794797+00	done	refunded	f
01a2ce5f-5baf-7177-aec9-5d1698bef747	7	mail	01a2ce5f-599c-7297-bdcf-227da37a9465	b72209b7-8bc7-5477-959a-968048b097fd	{}	1	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5b59-7258-b85d-ecabddfee9e5	\N	1	0	2026-12-31 23:11:25.590297+00	2026-12-31 23:11:25.590297+00	\N	\N	2026-12-31 23:11:26.045121+00	done	refunded	f
01a2ce5f-78e7-70d3-bfa2-072972bbb100	10	mail	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	ff12711c-4149-58c1-a799-84f5a8d82fd8	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7782-76e4-a0ff-1a11541f6f86", "template": "order_cancelled", "amount_cents": 4500}	2	01a2ce5f-78d4-7561-b3cb-8494de30b50e	01a2ce5f-78d6-72fe-a807-67d2b5e11659	\N	1	0	2026-12-31 23:11:33.089326+00	2026-12-31 23:11:33.089326+00	\N	\N	2026-12-31 23:11:33.24541+00	done	awaiting-refund	f
01a2ce5f-79c5-711a-a2bd-a07c803e1889	11	mail	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1b2c3042-41af-5371-b2ac-35fe15cc588a	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7975-74f1-83fe-c7433f409dbc", "template": "order_confirmed", "amount_cents": 4500}	0	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	01a2ce5f-79b5-7241-b512-8bd04618d717	\N	1	0	2026-12-31 23:11:33.314524+00	2026-12-31 23:11:33.314524+00	\N	\N	2026-12-31 23:11:33.467562+00	done	refunding	f
01a2ce5f-7c26-77d9-b2ff-60621c5de7bb	12	mail	01a2ce5f-7bba-70c7-9be4-b4940188ba39	4981280c-d301-5bff-b5b3-f2cb6eba8eff	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7bba-70c7-9be4-b4940188ba39", "template": "order_cancelled", "amount_cents": 4500}	1	01a2ce5f-7bf9-74c3-b68a-3caab1347c08	01a2ce5f-7bff-7360-aeed-3a6682a14be8	\N	6	0	2026-12-31 23:11:33.914802+00	2026-12-31 23:11:55.053991+00	\N	\N	\N	TimeoutError	voiding	f
01a2ce5f-7c40-72c3-994a-b3ddf03b29d1	13	mail	01a2ce5f-7975-74f1-83fe-c7433f409dbc	142ec526-55d3-5157-95e6-cac81c47fd8a	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2ce5f-7975-74f1-83fe-c7433f409dbc", "template": "order_cancelled", "amount_cents": 4500}	0	01a2ce5f-7c0a-7531-a2e1-d7235653cced	01a2ce5f-7c0d-715c-8200-4ee53e90f75f	\N	6	0	2026-12-31 23:11:33.946294+00	2026-12-31 23:11:58.279051+00	\N	\N	\N	TimeoutError	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 23:11:52.827504+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	fe819736-fda8-4658-ad5f-bddb0cb1ce27	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2ce5f-5a00-7776-8d56-0bdf64770281	1	order	order.cancelled.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	2	1	2026-12-31 23:11:25.22967+00
01a2ce5f-5a36-709f-b564-f7a9fe0ae5c2	2	order	order.confirmed.v1	01a2ce5f-591b-70e1-97d7-899887413500	2	1	2026-12-31 23:11:25.361926+00
01a2ce5f-5a5d-7101-96f3-2bae7a32d913	3	order	order.cancelled.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	2	1	2026-12-31 23:11:25.361926+00
01a2ce5f-5a5e-700f-a074-7a83151eb5d8	4	order	order.confirmed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	2	1	2026-12-31 23:11:25.377488+00
01a2ce5f-5a5e-700f-a074-7a84b4d63cc6	5	order	order.confirmed.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	2	1	2026-12-31 23:11:25.377488+00
01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	6	order	order.cancelled.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	3	1	2026-12-31 23:11:25.444479+00
01a2ce5f-5b59-7258-b85d-ecabddfee9e5	7	payment	payment.refunded.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	2	1	2026-12-31 23:11:25.590297+00
01a2ce5f-63b8-7450-93eb-35c8318bb8bf	8	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	1	2026-12-31 23:11:27.69714+00
01a2ce5f-6750-73c2-ae47-2fa0bc8f3f21	9	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	1	2026-12-31 23:11:28.624817+00
01a2ce5f-6b31-76ab-900f-af0c375c1843	10	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	1	2026-12-31 23:11:29.610705+00
01a2ce5f-6efa-76b6-9cc1-ead2e979b112	11	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	1	2026-12-31 23:11:30.56532+00
01a2ce5f-72ce-77d9-bd59-c025529ad3de	12	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	1	2026-12-31 23:11:31.545998+00
01a2ce5f-76d1-7288-8065-0cfde1aae796	13	order	erasure.requested.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	1	2026-12-31 23:11:32.580992+00
01a2ce5f-77f2-77ae-b28b-4f8fce776317	14	order	order.confirmed.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	2	1	2026-12-31 23:11:32.868883+00
01a2ce5f-788c-754a-a7cb-5b08f59db5c6	15	order	order.confirmed.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	2	1	2026-12-31 23:11:33.012529+00
01a2ce5f-78d6-72fe-a807-67d2b5e11659	16	order	order.cancelled.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	3	1	2026-12-31 23:11:33.089326+00
01a2ce5f-79b5-7241-b512-8bd04618d717	17	order	order.confirmed.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	2	1	2026-12-31 23:11:33.314524+00
01a2ce5f-7bff-7360-aeed-3a6682a14be8	18	order	order.cancelled.v1	01a2ce5f-7bba-70c7-9be4-b4940188ba39	2	1	2026-12-31 23:11:33.914802+00
01a2ce5f-7c0d-715c-8200-4ee53e90f75f	19	order	order.cancelled.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	3	1	2026-12-31 23:11:33.946294+00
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
vm:8220	t	2026-12-31 23:11:22.648084+00	2026-12-31 23:11:30.825963+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
ab7e1591-f6f6-5e01-99a1-f5237d02869c	1	1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
49dd3b18-af88-5848-8ad6-ff14836cca5c	2	1	01a2ce5f-59c5-7465-a56f-57352acb0af2	voided	order_cancelled	sent	\N	voided@mail.example
495a3ea6-4d81-55ca-a569-905f6f1c8c66	0	1	01a2ce5f-591b-70e1-97d7-899887413500	paid	order_confirmed	sent	\N	paid@mail.example
0d57f397-a6dd-547c-aa61-4eca0573c8b6	3	1	01a2ce5f-595e-767b-bfcf-213cb434663b	declined	order_cancelled	sent	\N	declined@mail.example
fd7ad849-22df-504f-b7af-debd6249c6b2	1	1	01a2ce5f-599c-7297-bdcf-227da37a9465	refunded	order_confirmed	sent	\N	[erased]
ba699ce6-2fe3-5726-89c9-fb4836347c64	1	1	01a2ce5f-599c-7297-bdcf-227da37a9465	refunded	order_cancelled	sent	\N	[erased]
b72209b7-8bc7-5477-959a-968048b097fd	1	1	01a2ce5f-599c-7297-bdcf-227da37a9465	refunded	payment_refunded	sent	\N	[erased]
ed7915ad-b864-5dc8-9858-ecb068576631	2	1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example
db235cde-8d41-59b3-bd27-c11cf9356739	2	1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	authenticated	order_confirmed	sent	\N	authenticated@mail.example
ff12711c-4149-58c1-a799-84f5a8d82fd8	2	1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example
1b2c3042-41af-5371-b2ac-35fe15cc588a	0	1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	refunding	order_confirmed	sent	\N	refunding@mail.example
4981280c-d301-5bff-b5b3-f2cb6eba8eff	1	0	01a2ce5f-7bba-70c7-9be4-b4940188ba39	voiding	order_cancelled	waiting	\N	voiding@mail.example
142ec526-55d3-5157-95e6-cac81c47fd8a	0	0	01a2ce5f-7975-74f1-83fe-c7433f409dbc	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2ce5f-5b6c-702e-bb5d-6c5573b57e6d	1	2	notification.sent.v1	01a2ce5f-59c5-7465-a56f-57352acb0af2	1	{"kind": "order_cancelled"}	01a2ce5f-59ef-723a-9c30-441fba51eb5b	01a2ce5f-5a00-7776-8d56-0bdf64770281	\N	2026-12-31 23:11:25.535392+00	2026-12-31 23:11:25.535392+00
01a2ce5f-5b6c-702e-bb5d-6c567dd52c65	2	0	notification.sent.v1	01a2ce5f-591b-70e1-97d7-899887413500	1	{"kind": "order_confirmed"}	01a2ce5f-5919-7083-be93-d1bed9d19832	01a2ce5f-5a36-709f-b564-f7a9fe0ae5c2	\N	2026-12-31 23:11:25.535392+00	2026-12-31 23:11:25.535392+00
01a2ce5f-5b6c-702e-bb5d-6c5753cb3c8a	3	3	notification.sent.v1	01a2ce5f-595e-767b-bfcf-213cb434663b	1	{"kind": "order_cancelled"}	01a2ce5f-595d-71a7-bdef-eb71d7e2e6bb	01a2ce5f-5a5d-7101-96f3-2bae7a32d913	\N	2026-12-31 23:11:25.535392+00	2026-12-31 23:11:25.535392+00
01a2ce5f-5b6d-734d-b87c-c77c059b4aca	4	1	notification.failed.v1	01a2ce5f-5979-73a7-ba12-e7f4583f3845	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2ce5f-5978-7751-b8ff-68806c14f8e3	01a2ce5f-5a5e-700f-a074-7a83151eb5d8	\N	2026-12-31 23:11:25.535392+00	2026-12-31 23:11:25.535392+00
01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f	5	1	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	{"kind": "order_confirmed"}	01a2ce5f-5999-7489-ba83-e2ab84bd6eab	01a2ce5f-5a5e-700f-a074-7a84b4d63cc6	\N	2026-12-31 23:11:25.535392+00	2026-12-31 23:11:25.535392+00
01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7	6	1	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	{"kind": "order_cancelled"}	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5aec-7150-9219-b3a3da0ee0bf	\N	2026-12-31 23:11:25.794797+00	2026-12-31 23:11:25.794797+00
01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98	7	1	notification.sent.v1	01a2ce5f-599c-7297-bdcf-227da37a9465	1	{"kind": "payment_refunded"}	01a2ce5f-5ae5-7146-98e5-f7fa2356bff9	01a2ce5f-5b59-7258-b85d-ecabddfee9e5	\N	2026-12-31 23:11:26.045121+00	2026-12-31 23:11:26.045121+00
01a2ce5f-642b-75cd-b735-282f76a2ac7a	8	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2ce5f-6344-7588-b8e6-b7420f334317	01a2ce5f-63b8-7450-93eb-35c8318bb8bf	\N	2026-12-31 23:11:27.69714+00	2026-12-31 23:11:27.69714+00
01a2ce5f-67c3-7696-bf8a-cb247982bf94	9	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	2	{"round": 2, "report": {"sent": {"01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f": "notification.sent.v1", "01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7": "notification.sent.v1", "01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": ["b72209b7-8bc7-5477-959a-968048b097fd", "ba699ce6-2fe3-5726-89c9-fb4836347c64", "fd7ad849-22df-504f-b7af-debd6249c6b2"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2ce5f-5a5e-700f-a074-7a84b4d63cc6": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6709-7639-a4c6-0d8045872c9f	01a2ce5f-6750-73c2-ae47-2fa0bc8f3f21	\N	2026-12-31 23:11:28.624817+00	2026-12-31 23:11:28.624817+00
01a2ce5f-6b7c-71b4-9831-a7e282bc48ff	10	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	3	{"round": 3, "report": {"sent": {"01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f": "notification.sent.v1", "01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7": "notification.sent.v1", "01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2ce5f-5a5e-700f-a074-7a84b4d63cc6": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6af2-708e-a504-4bd92de21732	01a2ce5f-6b31-76ab-900f-af0c375c1843	\N	2026-12-31 23:11:29.610705+00	2026-12-31 23:11:29.610705+00
01a2ce5f-6f1f-77d5-8d8a-ac449fdd6984	11	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	4	{"round": 4, "report": {"sent": {"01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f": "notification.sent.v1", "01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7": "notification.sent.v1", "01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2ce5f-5a5e-700f-a074-7a84b4d63cc6": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment"}, "upcoming": [], "unfinished": []}}	01a2ce5f-6ed2-7108-a173-201bc60235dc	01a2ce5f-6efa-76b6-9cc1-ead2e979b112	\N	2026-12-31 23:11:30.56532+00	2026-12-31 23:11:30.56532+00
01a2ce5f-72fe-72e7-a25d-ae11b8915306	12	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	5	{"round": 5, "report": {"sent": {"01a2ce5f-5b6e-7611-b1a4-b74fd8c31e6f": "notification.sent.v1", "01a2ce5f-5c6e-72c7-a4f7-0531bb23a0d7": "notification.sent.v1", "01a2ce5f-5d7f-75de-aae6-e8f7c0bfbd98": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2ce5f-5a5e-700f-a074-7a84b4d63cc6": "order", "01a2ce5f-5aec-7150-9219-b3a3da0ee0bf": "order", "01a2ce5f-5b59-7258-b85d-ecabddfee9e5": "payment"}, "upcoming": [], "unfinished": []}}	01a2ce5f-72ba-760f-a3bc-317c63479b91	01a2ce5f-72ce-77d9-bd59-c025529ad3de	\N	2026-12-31 23:11:31.545998+00	2026-12-31 23:11:31.545998+00
01a2ce5f-7700-72d5-9ac5-ec7fb95c5fec	13	0	notification.erasure_reported.v1	01a2ce5f-5f15-73ab-8aa4-b39bd81f7820	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2ce5e-fa9c-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2ce5f-76a1-73e0-8858-7d51237ff65c	01a2ce5f-76d1-7288-8065-0cfde1aae796	\N	2026-12-31 23:11:32.580992+00	2026-12-31 23:11:32.580992+00
01a2ce5f-78ab-7319-b9e6-1eb731c0ff47	14	2	notification.sent.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	{"kind": "order_confirmed"}	01a2ce5f-7780-721c-98b2-755f989e80af	01a2ce5f-77f2-77ae-b28b-4f8fce776317	\N	2026-12-31 23:11:33.033325+00	2026-12-31 23:11:33.033325+00
01a2ce5f-78ab-7319-b9e6-1eb8db018128	15	2	notification.sent.v1	01a2ce5f-7766-77c5-a6a1-19347cadbafa	1	{"kind": "order_confirmed"}	01a2ce5f-7848-7240-96eb-e6b877886655	01a2ce5f-788c-754a-a7cb-5b08f59db5c6	\N	2026-12-31 23:11:33.033325+00	2026-12-31 23:11:33.033325+00
01a2ce5f-7981-768b-ab6b-bea94785464c	16	2	notification.sent.v1	01a2ce5f-7782-76e4-a0ff-1a11541f6f86	1	{"kind": "order_cancelled"}	01a2ce5f-78d4-7561-b3cb-8494de30b50e	01a2ce5f-78d6-72fe-a807-67d2b5e11659	\N	2026-12-31 23:11:33.24541+00	2026-12-31 23:11:33.24541+00
01a2ce5f-7a5e-76c9-9895-0929802683ad	17	0	notification.sent.v1	01a2ce5f-7975-74f1-83fe-c7433f409dbc	1	{"kind": "order_confirmed"}	01a2ce5f-7974-7521-b5eb-ec7d4feee62e	01a2ce5f-79b5-7241-b512-8bd04618d717	\N	2026-12-31 23:11:33.467562+00	2026-12-31 23:11:33.467562+00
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
-- Name: inbox_20261231 inbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20261231
    ADD CONSTRAINT inbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261231 outbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20261231
    ADD CONSTRAINT outbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20261231_subject_idx ON public.inbox_20261231 USING btree (subject);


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
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261231_shard_seq_idx ON public.outbox_20261231 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261231_subject_idx ON public.outbox_20261231 USING btree (subject);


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
-- Name: inbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261231_pkey;


--
-- Name: inbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261231_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261231_pkey;


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261231_shard_seq_idx;


--
-- Name: outbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261231_subject_idx;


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
-- Name: TABLE inbox_20261231; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261231 TO notification_app;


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
-- Name: TABLE outbox_20261231; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261231 TO notification_app;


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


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
2	0002	0001	2026-12-31 20:22:28.014718+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2026-12-31 20:22:28.014718+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 20:22:28.014718+00
0002_retry_state	\N	2026-12-31 20:22:28.014718+00
0003_effect_scheduling	\N	2026-12-31 20:22:28.014718+00
0004_relay_recovery	\N	2026-12-31 20:22:28.014718+00
0005_migration_files	\N	2026-12-31 20:22:28.014718+00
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
01a2cdc5-e3f8-74b2-9424-8cdbe2c3952a	1	mail	01a2cdc5-dec5-748e-8bde-d7de190d0838	18b3367d-a85a-5fa5-bcd1-693488a4ab61	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-dec5-748e-8bde-d7de190d0838", "template": "order_cancelled", "amount_cents": 4500}	0	01a2cdc5-df4f-7166-ae3b-ee1da171d479	01a2cdc5-dfbc-7653-bde5-600dfda46b33	\N	1	0	2026-12-31 20:23:47.424335+00	2026-12-31 20:23:47.424335+00	\N	\N	2026-12-31 20:23:49.0735+00	done	voided	f
01a2cdc5-e63f-7183-8668-bbf9161aeb3f	2	mail	01a2cdc5-db2a-73f4-8500-3914c62b99d9	37c2821b-eb51-5064-8e44-025f9e1efb43	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-db2a-73f4-8500-3914c62b99d9", "template": "order_confirmed", "amount_cents": 4500}	1	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	01a2cdc5-e0c4-774e-9058-86234a3ca280	\N	1	0	2026-12-31 20:23:48.383309+00	2026-12-31 20:23:48.383309+00	\N	\N	2026-12-31 20:23:49.0735+00	done	paid	f
01a2cdc5-e6e7-7268-bdb9-f9df9fce950f	3	mail	01a2cdc5-dca5-723b-acd2-1283f486c018	5105b017-1a44-544a-ab57-405c9664d2c1	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-dca5-723b-acd2-1283f486c018", "template": "order_cancelled", "amount_cents": 4500}	0	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	01a2cdc5-e4dd-729b-bf7c-827e4a519f37	\N	1	0	2026-12-31 20:23:48.636751+00	2026-12-31 20:23:48.636751+00	\N	\N	2026-12-31 20:23:49.0735+00	done	declined	f
01a2cdc5-e772-721a-9cc4-5dca46d956af	4	mail	01a2cdc5-ddb3-7793-b861-a675063caba8	94b96ed0-065f-5ff7-a6de-ab529f6ce23e	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ddb3-7793-b861-a675063caba8", "template": "order_confirmed", "amount_cents": 4500}	0	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	01a2cdc5-e56e-72ec-b6a5-6e31fb6d1990	\N	1	0	2026-12-31 20:23:48.816641+00	2026-12-31 20:23:48.816641+00	\N	\N	2026-12-31 20:23:49.627351+00	done	refunded	f
01a2cdc5-e790-75d2-980d-d4342598fc48	5	mail	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	b4fad793-73fe-5d7e-af3b-7f1ad2e57b3c	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-dd1c-7403-856f-1a5ff2f65caf", "template": "order_confirmed", "amount_cents": 4500}	3	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	01a2cdc5-e56e-72ec-b6a5-6e306c2aa1ae	\N	1	0	2026-12-31 20:23:48.816641+00	2026-12-31 20:23:48.816641+00	\N	\N	2026-12-31 20:23:49.627351+00	done	unreachable	f
01a2cdc5-e80b-71cf-80aa-604f43d488be	6	mail	01a2cdc5-ddb3-7793-b861-a675063caba8	703d5ad8-ac3f-599e-9254-bbe267e202bb	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ddb3-7793-b861-a675063caba8", "template": "order_cancelled", "amount_cents": 4500}	0	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e696-7017-b384-f692fdc470f2	\N	1	0	2026-12-31 20:23:48.945699+00	2026-12-31 20:23:48.945699+00	\N	\N	2026-12-31 20:23:49.924409+00	done	refunded	f
01a2cdc5-f7e8-721c-9976-b2dbacb64b13	9	mail	01a2cdc5-ee3b-7232-b880-1032a020c77a	adbae451-2bbd-57f1-90c2-2bfb37f8df72	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ee3b-7232-b880-1032a020c77a", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cdc5-f267-74db-9d5c-383c02e454dd	01a2cdc5-f710-7139-a2da-ef3fef70b81a	\N	1	0	2026-12-31 20:23:53.001078+00	2026-12-31 20:23:53.001078+00	\N	\N	2026-12-31 20:23:53.545053+00	done	authenticated	f
01a2cdc5-e956-76eb-90fa-287baf5926cf	7	mail	01a2cdc5-ddb3-7793-b861-a675063caba8	d280794f-e2da-56ac-9fe6-7b4ecf7b1cbc	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ddb3-7793-b861-a675063caba8", "template": "payment_refunded", "amount_cents": 4500}	0	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e83f-7426-bc97-422d0cc6faa5	\N	1	0	2026-12-31 20:23:49.21995+00	2026-12-31 20:23:49.21995+00	\N	\N	2026-12-31 20:23:50.191873+00	done	refunded	f
01a2cdc5-f211-70b1-83f3-d63b9e83cbbe	8	mail	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1d9be119-2b44-5f35-a9bf-e8e0bbbae5c6	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ef44-73a6-8d7b-6c9dcce67812", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	01a2cdc5-f141-7296-bb3d-7f20e807e5c5	\N	1	0	2026-12-31 20:23:51.531342+00	2026-12-31 20:23:51.531342+00	\N	\N	2026-12-31 20:23:51.724766+00	done	awaiting-refund	f
01a2cdc5-f980-77d5-8c8f-d73369e3743a	10	mail	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	a13aa651-9d89-588c-8f17-50c8a1cc669f	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-ef44-73a6-8d7b-6c9dcce67812", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cdc5-f79b-72b1-8a41-351263ac61b3	01a2cdc5-f7b5-773d-b5a1-d968b6faae94	\N	1	0	2026-12-31 20:23:53.404663+00	2026-12-31 20:23:53.404663+00	\N	\N	2026-12-31 20:23:53.80916+00	done	awaiting-refund	f
01a2cdc5-fc1d-7799-aff4-6c1b644d5595	11	mail	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	15627e90-f232-547d-b102-a38ea7570267	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-f99b-75cb-be3e-01aa2031cb23", "template": "order_confirmed", "amount_cents": 4500}	3	01a2cdc5-f999-74b9-93cd-2947093a12fc	01a2cdc5-fbc1-7410-8e1a-1b5698524680	\N	1	0	2026-12-31 20:23:54.107345+00	2026-12-31 20:23:54.107345+00	\N	\N	2026-12-31 20:23:54.5005+00	done	refunding	f
01a2cdc6-03a3-7206-aab6-f24b60fa99df	12	mail	01a2cdc6-00ce-77e5-8428-ab8176a849b0	4970b26b-85b9-557f-99ad-d8cb422f60dc	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc6-00ce-77e5-8428-ab8176a849b0", "template": "order_cancelled", "amount_cents": 4500}	0	01a2cdc6-02af-7148-9439-bdd962ee6817	01a2cdc6-02cc-77ce-b42f-5ade7a07a403	\N	6	0	2026-12-31 20:23:56.009726+00	2026-12-31 20:24:25.744983+00	\N	\N	\N	TimeoutError	voiding	f
01a2cdc6-0425-70ba-a1f5-14c6730c7513	13	mail	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	cde8480d-6078-5f3b-be77-2c65d2af647f	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cdc5-f99b-75cb-be3e-01aa2031cb23", "template": "order_cancelled", "amount_cents": 4500}	3	01a2cdc6-0330-71c4-a745-7b7e96d81bd1	01a2cdc6-034d-77bc-920c-e8a9cf910d82	\N	7	0	2026-12-31 20:23:56.164065+00	2026-12-31 20:24:25.386845+00	\N	\N	\N	TimeoutError	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 20:24:25.260345+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	45fa665b-e738-4981-8b0b-2667cfbb4215	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cdc5-dfbc-7653-bde5-600dfda46b33	1	order	order.cancelled.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	2	1	2026-12-31 20:23:47.424335+00
01a2cdc5-e0c4-774e-9058-86234a3ca280	2	order	order.confirmed.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	2	1	2026-12-31 20:23:48.383309+00
01a2cdc5-e4dd-729b-bf7c-827e4a519f37	3	order	order.cancelled.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	2	1	2026-12-31 20:23:48.636751+00
01a2cdc5-e56e-72ec-b6a5-6e31fb6d1990	4	order	order.confirmed.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	2	1	2026-12-31 20:23:48.816641+00
01a2cdc5-e56e-72ec-b6a5-6e306c2aa1ae	5	order	order.confirmed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	2	1	2026-12-31 20:23:48.816641+00
01a2cdc5-e696-7017-b384-f692fdc470f2	6	order	order.cancelled.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	3	1	2026-12-31 20:23:48.945699+00
01a2cdc5-e83f-7426-bc97-422d0cc6faa5	7	payment	payment.refunded.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	2	1	2026-12-31 20:23:49.21995+00
01a2cdc5-f141-7296-bb3d-7f20e807e5c5	8	order	order.confirmed.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	2	1	2026-12-31 20:23:51.531342+00
01a2cdc5-f710-7139-a2da-ef3fef70b81a	9	order	order.confirmed.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	2	1	2026-12-31 20:23:53.001078+00
01a2cdc5-f7b5-773d-b5a1-d968b6faae94	10	order	order.cancelled.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	3	1	2026-12-31 20:23:53.404663+00
01a2cdc5-fbc1-7410-8e1a-1b5698524680	11	order	order.confirmed.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	2	1	2026-12-31 20:23:54.107345+00
01a2cdc6-02cc-77ce-b42f-5ade7a07a403	12	order	order.cancelled.v1	01a2cdc6-00ce-77e5-8428-ab8176a849b0	2	1	2026-12-31 20:23:56.009726+00
01a2cdc6-034d-77bc-920c-e8a9cf910d82	13	order	order.cancelled.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	3	1	2026-12-31 20:23:56.164065+00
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
vm:8320	t	2026-12-31 20:23:38.556538+00	2026-12-31 20:23:49.275059+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
18b3367d-a85a-5fa5-bcd1-693488a4ab61	0	1	01a2cdc5-dec5-748e-8bde-d7de190d0838	voided	order_cancelled	sent	\N	voided@mail.example
5105b017-1a44-544a-ab57-405c9664d2c1	0	1	01a2cdc5-dca5-723b-acd2-1283f486c018	declined	order_cancelled	sent	\N	declined@mail.example
37c2821b-eb51-5064-8e44-025f9e1efb43	1	1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	paid	order_confirmed	sent	\N	paid@mail.example
94b96ed0-065f-5ff7-a6de-ab529f6ce23e	0	1	01a2cdc5-ddb3-7793-b861-a675063caba8	refunded	order_confirmed	sent	\N	refunded@mail.example
b4fad793-73fe-5d7e-af3b-7f1ad2e57b3c	3	1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
703d5ad8-ac3f-599e-9254-bbe267e202bb	0	1	01a2cdc5-ddb3-7793-b861-a675063caba8	refunded	order_cancelled	sent	\N	refunded@mail.example
d280794f-e2da-56ac-9fe6-7b4ecf7b1cbc	0	1	01a2cdc5-ddb3-7793-b861-a675063caba8	refunded	payment_refunded	sent	\N	refunded@mail.example
1d9be119-2b44-5f35-a9bf-e8e0bbbae5c6	2	1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example
adbae451-2bbd-57f1-90c2-2bfb37f8df72	2	1	01a2cdc5-ee3b-7232-b880-1032a020c77a	authenticated	order_confirmed	sent	\N	authenticated@mail.example
a13aa651-9d89-588c-8f17-50c8a1cc669f	2	1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example
15627e90-f232-547d-b102-a38ea7570267	3	1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	refunding	order_confirmed	sent	\N	refunding@mail.example
4970b26b-85b9-557f-99ad-d8cb422f60dc	0	0	01a2cdc6-00ce-77e5-8428-ab8176a849b0	voiding	order_cancelled	waiting	\N	voiding@mail.example
cde8480d-6078-5f3b-be77-2c65d2af647f	3	0	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2cdc5-e8e4-7595-956a-0d98de697ce7	1	0	notification.sent.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	{"kind": "order_cancelled"}	01a2cdc5-df4f-7166-ae3b-ee1da171d479	01a2cdc5-dfbc-7653-bde5-600dfda46b33	\N	2026-12-31 20:23:49.0735+00	2026-12-31 20:23:49.0735+00
01a2cdc5-e8e4-7595-956a-0d99d8e84ce4	2	0	notification.sent.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	{"kind": "order_cancelled"}	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	01a2cdc5-e4dd-729b-bf7c-827e4a519f37	\N	2026-12-31 20:23:49.0735+00	2026-12-31 20:23:49.0735+00
01a2cdc5-e8e5-74dc-8154-35a7bae21b07	3	1	notification.sent.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	{"kind": "order_confirmed"}	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	01a2cdc5-e0c4-774e-9058-86234a3ca280	\N	2026-12-31 20:23:49.0735+00	2026-12-31 20:23:49.0735+00
01a2cdc5-ea9c-716a-9d9d-8b231f4c663c	4	3	notification.failed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	01a2cdc5-e56e-72ec-b6a5-6e306c2aa1ae	\N	2026-12-31 20:23:49.627351+00	2026-12-31 20:23:49.627351+00
01a2cdc5-ea9c-716a-9d9d-8b24b4a1a55a	5	0	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	{"kind": "order_confirmed"}	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	01a2cdc5-e56e-72ec-b6a5-6e31fb6d1990	\N	2026-12-31 20:23:49.627351+00	2026-12-31 20:23:49.627351+00
01a2cdc5-ebb8-71c7-91d2-eb79041e2794	6	0	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	{"kind": "order_cancelled"}	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e696-7017-b384-f692fdc470f2	\N	2026-12-31 20:23:49.924409+00	2026-12-31 20:23:49.924409+00
01a2cdc5-ecb2-70a6-8264-09adf99ed014	7	0	notification.sent.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	{"kind": "payment_refunded"}	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e83f-7426-bc97-422d0cc6faa5	\N	2026-12-31 20:23:50.191873+00	2026-12-31 20:23:50.191873+00
01a2cdc5-f2c8-7275-b07b-1b4d0b602917	8	2	notification.sent.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	{"kind": "order_confirmed"}	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	01a2cdc5-f141-7296-bb3d-7f20e807e5c5	\N	2026-12-31 20:23:51.724766+00	2026-12-31 20:23:51.724766+00
01a2cdc5-f9e1-76f0-bc39-6f38e5847afa	9	2	notification.sent.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	{"kind": "order_confirmed"}	01a2cdc5-f267-74db-9d5c-383c02e454dd	01a2cdc5-f710-7139-a2da-ef3fef70b81a	\N	2026-12-31 20:23:53.545053+00	2026-12-31 20:23:53.545053+00
01a2cdc5-fadf-7321-8ba8-7dc5ff84ce01	10	2	notification.sent.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	{"kind": "order_cancelled"}	01a2cdc5-f79b-72b1-8a41-351263ac61b3	01a2cdc5-f7b5-773d-b5a1-d968b6faae94	\N	2026-12-31 20:23:53.80916+00	2026-12-31 20:23:53.80916+00
01a2cdc5-fd9c-717f-a8a7-276346837851	11	3	notification.sent.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	{"kind": "order_confirmed"}	01a2cdc5-f999-74b9-93cd-2947093a12fc	01a2cdc5-fbc1-7410-8e1a-1b5698524680	\N	2026-12-31 20:23:54.5005+00	2026-12-31 20:23:54.5005+00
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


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
-- Name: inbox_20270103; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20270103 OWNER TO notification_owner;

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
    key text DEFAULT ''::text NOT NULL,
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
-- Name: outbox_20270103; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20270103 OWNER TO notification_owner;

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
-- Name: inbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270103; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270103 FOR VALUES FROM ('01a2d8d8-8c00-0000-0000-000000000000') TO ('01a2ddfe-e800-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0003_keys
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
3	0003_keys	0001	2027-01-03 10:34:54.160098+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73
2	0002	0001	2027-01-03 10:34:54.160098+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2027-01-03 10:34:54.160098+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2db1e-c046-7345-8cc6-06791fa53877	0	6	refunded	6	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-03 10:34:54.160098+00
0002_retry_state	\N	2027-01-03 10:34:54.160098+00
0003_effect_scheduling	\N	2027-01-03 10:34:54.160098+00
0004_relay_recovery	\N	2027-01-03 10:34:54.160098+00
0005_migration_files	\N	2027-01-03 10:34:54.160098+00
0006_erasures	\N	2027-01-03 10:34:54.160098+00
0007_sidecar_origin	\N	2027-01-03 10:34:54.160098+00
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
01a2db1e-b876-776a-8bf9-32d05eebeeda	1	mail	01a2db1e-b7a2-70f5-97db-ee0eee62b058	bfe02fd2-cdbc-59ae-a605-3cfddf4b0f8f	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-b7a2-70f5-97db-ee0eee62b058", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2db1e-b7c1-7705-861a-832e6b9359d8	01a2db1e-b7f0-706f-91c9-514658e2cc99	\N	1	0	2027-01-03 10:35:53.26139+00	2027-01-03 10:35:53.26139+00	\N	\N	2027-01-03 10:35:53.601341+00	done	voided	f
01a2db1e-b977-760f-89ef-0510b7242410	2	mail	01a2db1e-b608-72ca-8358-9c2662727fd6	d6ee90f9-02dd-50ab-80d3-0c5616b0a407	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-b608-72ca-8358-9c2662727fd6", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2db1e-b607-75da-ada5-fa2e636c7863	01a2db1e-b8b1-722f-b57b-7315a889aeeb	\N	1	0	2027-01-03 10:35:53.557225+00	2027-01-03 10:35:53.557225+00	\N	\N	2027-01-03 10:35:53.882058+00	done	paid	f
01a2db1e-b9cb-74f6-9e66-c6e41cf17bf8	3	mail	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	cca81c18-e711-520a-9905-fd24302c8bd7	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-b6af-7773-ad7e-0ea92d9a9e63", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	3	01a2db1e-b6ae-7197-ab7b-29430fb984a2	01a2db1e-b8e2-7595-8fdf-827878e52a44	\N	1	0	2027-01-03 10:35:53.671368+00	2027-01-03 10:35:53.671368+00	\N	\N	2027-01-03 10:35:53.882058+00	done	declined	f
01a2db1e-b9cb-74f6-9e66-c6e52cd9a886	4	mail	01a2db1e-b705-74ad-b383-00397e73077f	638473bc-3ab5-59bb-a35a-22e75343230e	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-b705-74ad-b383-00397e73077f", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	3	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	01a2db1e-b8e2-7595-8fdf-8279d9fb0b64	\N	1	0	2027-01-03 10:35:53.671368+00	2027-01-03 10:35:53.671368+00	\N	\N	2027-01-03 10:35:53.882058+00	done	unreachable	f
01a2db1e-f1a3-7706-9579-6ec0c7a898a9	8	mail	01a2db1e-ef02-7295-9e9e-f641980aa33d	be5612fe-a50b-5d06-9fee-9b6ce136933f	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-ef02-7295-9e9e-f641980aa33d", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	01a2db1e-f156-75d2-b2e1-e258f24ba7a3	\N	1	0	2027-01-03 10:36:07.955096+00	2027-01-03 10:36:07.955096+00	\N	\N	2027-01-03 10:36:08.079164+00	done	awaiting-refund	f
01a2db1e-b9cc-76c9-8d7d-4c03bd559777	5	mail	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	cdef767b-d712-55f2-8758-4f62d26bfcbe	{}	2	01a2db1e-b76b-74fb-b9cf-5d136a095997	01a2db1e-b8e2-7595-8fdf-827ac1408573	\N	1	0	2027-01-03 10:35:53.671368+00	2027-01-03 10:35:53.671368+00	\N	\N	2027-01-03 10:35:53.882058+00	done	refunded	f
01a2db1e-ba45-7677-b114-7a097e8f2d93	6	mail	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	878b48a1-9378-5afd-ba09-66e6298ce448	{}	2	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-b9b3-71c3-aee1-118e3b0fe446	\N	1	0	2027-01-03 10:35:53.791013+00	2027-01-03 10:35:53.791013+00	\N	\N	2027-01-03 10:35:54.197374+00	done	refunded	f
01a2db1e-bbbe-741b-9348-e300090bc96b	7	mail	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	df6396d3-c00b-5f72-a165-85ee8bed54e9	{}	2	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-bafc-70f0-9f4f-b8cc75420796	\N	1	0	2027-01-03 10:35:54.170565+00	2027-01-03 10:35:54.170565+00	\N	\N	2027-01-03 10:35:54.733358+00	done	refunded	f
01a2db1e-f515-77fc-b162-8000813957e1	9	mail	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	fb1a1a42-987f-557a-8e7c-02733097df07	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2db1e-f256-77e8-a275-ca8946daf0b9	01a2db1e-f4c3-7352-acdb-ef95e0fbce9c	\N	1	0	2027-01-03 10:36:08.83997+00	2027-01-03 10:36:08.83997+00	\N	\N	2027-01-03 10:36:09.063585+00	done	authenticated	f
01a2db1e-f5e9-74d6-bcb6-745f26336869	10	mail	01a2db1e-ef02-7295-9e9e-f641980aa33d	6f5f1f31-805b-5132-9f27-4d246df72852	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-ef02-7295-9e9e-f641980aa33d", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2db1e-f569-7332-8d08-c8af44c11fe3	01a2db1e-f572-77e0-babc-9ba10459276c	\N	1	0	2027-01-03 10:36:09.02916+00	2027-01-03 10:36:09.02916+00	\N	\N	2027-01-03 10:36:09.343008+00	done	awaiting-refund	f
01a2db1e-f845-73db-bbaa-cafd0fe0d3fc	11	mail	01a2db1e-f6a6-7192-8c39-64c996436e59	8c4537dc-cfc6-5041-b140-8149b6a69859	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-f6a6-7192-8c39-64c996436e59", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2db1e-f6a0-707c-9458-028509f9aa12	01a2db1e-f80b-72ba-93f3-e0a2234011e5	\N	1	0	2027-01-03 10:36:09.656429+00	2027-01-03 10:36:09.656429+00	\N	\N	2027-01-03 10:36:09.731903+00	done	refunding	f
01a2db1e-fc04-73cc-8f2e-80d09278988f	12	mail	01a2db1e-fb43-7047-9cd5-096525f9277c	f0178083-812a-51fd-80e4-13f170a925de	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-fb43-7047-9cd5-096525f9277c", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2db1e-fbbc-70b1-93e5-9aacf236e71d	01a2db1e-fbce-74c8-a2f1-32aa5a832524	\N	8	1	2027-01-03 10:36:10.611805+00	2027-01-03 10:36:37.580141+00	2027-01-03 10:36:48.871234+00	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
01a2db1e-fc36-7706-89b2-b168edf199bb	13	mail	01a2db1e-f6a6-7192-8c39-64c996436e59	b5aacbba-4611-5151-882d-3499c7d5759a	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2db1e-f6a6-7192-8c39-64c996436e59", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2db1e-fbec-7397-82ab-5d5e44089fef	01a2db1e-fbf5-7776-aa49-c3dc808ebc7f	\N	7	0	2027-01-03 10:36:10.661342+00	2027-01-03 10:36:47.542288+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-03 10:36:39.374084+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	0e295899-b022-4582-a824-bb069a6f8af5	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270103; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270103 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2db1e-b7f0-706f-91c9-514658e2cc99	1	order	order.cancelled.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	2	1	2027-01-03 10:35:53.26139+00
01a2db1e-b8b1-722f-b57b-7315a889aeeb	2	order	order.confirmed.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	2	1	2027-01-03 10:35:53.557225+00
01a2db1e-b8e2-7595-8fdf-827878e52a44	3	order	order.cancelled.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	2	1	2027-01-03 10:35:53.671368+00
01a2db1e-b8e2-7595-8fdf-8279d9fb0b64	4	order	order.confirmed.v1	01a2db1e-b705-74ad-b383-00397e73077f	2	1	2027-01-03 10:35:53.671368+00
01a2db1e-b8e2-7595-8fdf-827ac1408573	5	order	order.confirmed.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	1	2027-01-03 10:35:53.671368+00
01a2db1e-b9b3-71c3-aee1-118e3b0fe446	6	order	order.cancelled.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	3	1	2027-01-03 10:35:53.791013+00
01a2db1e-bafc-70f0-9f4f-b8cc75420796	7	payment	payment.refunded.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	2	1	2027-01-03 10:35:54.170565+00
01a2db1e-c44c-72c3-852f-e855648ad099	8	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	1	2027-01-03 10:35:56.459315+00
01a2db1e-cb71-775d-a015-7f2c3b901ad6	9	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	1	2027-01-03 10:35:58.259182+00
01a2db1e-d37b-72f5-9613-3819a1e8df11	10	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	1	2027-01-03 10:36:00.360267+00
01a2db1e-db57-75c2-838a-2401c52d8cdc	11	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	1	2027-01-03 10:36:02.742727+00
01a2db1e-e31e-7759-aa10-a73b765d280c	12	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	1	2027-01-03 10:36:04.30137+00
01a2db1e-eb51-7052-8b77-07b460be61e4	13	order	erasure.requested.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	1	2027-01-03 10:36:06.435886+00
01a2db1e-f156-75d2-b2e1-e258f24ba7a3	14	order	order.confirmed.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	2	1	2027-01-03 10:36:07.955096+00
01a2db1e-f4c3-7352-acdb-ef95e0fbce9c	15	order	order.confirmed.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	2	1	2027-01-03 10:36:08.83997+00
01a2db1e-f572-77e0-babc-9ba10459276c	16	order	order.cancelled.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	3	1	2027-01-03 10:36:09.02916+00
01a2db1e-f80b-72ba-93f3-e0a2234011e5	17	order	order.confirmed.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	2	1	2027-01-03 10:36:09.656429+00
01a2db1e-fbce-74c8-a2f1-32aa5a832524	18	order	order.cancelled.v1	01a2db1e-fb43-7047-9cd5-096525f9277c	2	1	2027-01-03 10:36:10.611805+00
01a2db1e-fbf5-7776-aa49-c3dc808ebc7f	19	order	order.cancelled.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	3	1	2027-01-03 10:36:10.661342+00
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
vm:8220	t	2027-01-03 10:35:46.947488+00	2027-01-03 10:35:56.424216+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key) FROM stdin;
bfe02fd2-cdbc-59ae-a605-3cfddf4b0f8f	0	1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	voided	order_cancelled	sent	\N	voided@mail.example	
638473bc-3ab5-59bb-a35a-22e75343230e	3	1	01a2db1e-b705-74ad-b383-00397e73077f	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example	
d6ee90f9-02dd-50ab-80d3-0c5616b0a407	2	1	01a2db1e-b608-72ca-8358-9c2662727fd6	paid	order_confirmed	sent	\N	paid@mail.example	
cca81c18-e711-520a-9905-fd24302c8bd7	3	1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	declined	order_cancelled	sent	\N	declined@mail.example	
cdef767b-d712-55f2-8758-4f62d26bfcbe	2	1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	refunded	order_confirmed	sent	\N	[erased]	
878b48a1-9378-5afd-ba09-66e6298ce448	2	1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	refunded	order_cancelled	sent	\N	[erased]	
df6396d3-c00b-5f72-a165-85ee8bed54e9	2	1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	refunded	payment_refunded	sent	\N	[erased]	
be5612fe-a50b-5d06-9fee-9b6ce136933f	1	1	01a2db1e-ef02-7295-9e9e-f641980aa33d	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example	
fb1a1a42-987f-557a-8e7c-02733097df07	2	1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	authenticated	order_confirmed	sent	\N	authenticated@mail.example	
6f5f1f31-805b-5132-9f27-4d246df72852	1	1	01a2db1e-ef02-7295-9e9e-f641980aa33d	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example	
8c4537dc-cfc6-5041-b140-8149b6a69859	1	1	01a2db1e-f6a6-7192-8c39-64c996436e59	refunding	order_confirmed	sent	\N	refunding@mail.example	
f0178083-812a-51fd-80e4-13f170a925de	0	0	01a2db1e-fb43-7047-9cd5-096525f9277c	voiding	order_cancelled	waiting	\N	voiding@mail.example	
b5aacbba-4611-5151-882d-3499c7d5759a	1	0	01a2db1e-f6a6-7192-8c39-64c996436e59	refunding	order_cancelled	waiting	\N	refunding@mail.example	
\.


--
-- Data for Name: outbox_20270103; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270103 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2db1e-b9b8-7450-8249-8d0548fe677c	1	0	notification.sent.v1	01a2db1e-b7a2-70f5-97db-ee0eee62b058	1	{"key": "", "kind": "order_cancelled"}	01a2db1e-b7c1-7705-861a-832e6b9359d8	01a2db1e-b7f0-706f-91c9-514658e2cc99	\N	2027-01-03 10:35:53.601341+00	2027-01-03 10:35:53.601341+00
01a2db1e-bab8-767f-a42b-00a6a6279b3d	2	2	notification.sent.v1	01a2db1e-b608-72ca-8358-9c2662727fd6	1	{"key": "", "kind": "order_confirmed"}	01a2db1e-b607-75da-ada5-fa2e636c7863	01a2db1e-b8b1-722f-b57b-7315a889aeeb	\N	2027-01-03 10:35:53.882058+00	2027-01-03 10:35:53.882058+00
01a2db1e-bab8-767f-a42b-00a728de3e5b	3	3	notification.sent.v1	01a2db1e-b6af-7773-ad7e-0ea92d9a9e63	1	{"key": "", "kind": "order_cancelled"}	01a2db1e-b6ae-7197-ab7b-29430fb984a2	01a2db1e-b8e2-7595-8fdf-827878e52a44	\N	2027-01-03 10:35:53.882058+00	2027-01-03 10:35:53.882058+00
01a2db1e-bab9-7324-9106-4d71d0b0b837	4	3	notification.failed.v1	01a2db1e-b705-74ad-b383-00397e73077f	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2db1e-b703-73e1-bb3e-e2c7beec19c0	01a2db1e-b8e2-7595-8fdf-8279d9fb0b64	\N	2027-01-03 10:35:53.882058+00	2027-01-03 10:35:53.882058+00
01a2db1e-baca-706f-8db3-d045404491b7	5	2	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	{"key": "", "kind": "order_confirmed"}	01a2db1e-b76b-74fb-b9cf-5d136a095997	01a2db1e-b8e2-7595-8fdf-827ac1408573	\N	2027-01-03 10:35:53.882058+00	2027-01-03 10:35:53.882058+00
01a2db1e-bbe2-761d-a121-b42f3d0564c2	6	2	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	{"key": "", "kind": "order_cancelled"}	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-b9b3-71c3-aee1-118e3b0fe446	\N	2027-01-03 10:35:54.197374+00	2027-01-03 10:35:54.197374+00
01a2db1e-be1b-70d9-a598-aea76a1aefcf	7	2	notification.sent.v1	01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba	1	{"key": "", "kind": "payment_refunded"}	01a2db1e-b97e-712a-bd6f-13a177ba8eea	01a2db1e-bafc-70f0-9f4f-b8cc75420796	\N	2027-01-03 10:35:54.733358+00	2027-01-03 10:35:54.733358+00
01a2db1e-c613-76e6-82d3-902d1ac8fdf8	8	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2db1e-c302-779f-a480-e132fe7be48d	01a2db1e-c44c-72c3-852f-e855648ad099	\N	2027-01-03 10:35:56.459315+00	2027-01-03 10:35:56.459315+00
01a2db1e-cc07-70f8-869c-eabf95341665	9	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	2	{"round": 2, "report": {"sent": {"01a2db1e-baca-706f-8db3-d045404491b7": "notification.sent.v1", "01a2db1e-bbe2-761d-a121-b42f3d0564c2": "notification.sent.v1", "01a2db1e-be1b-70d9-a598-aea76a1aefcf": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": ["878b48a1-9378-5afd-ba09-66e6298ce448", "cdef767b-d712-55f2-8758-4f62d26bfcbe", "df6396d3-c00b-5f72-a165-85ee8bed54e9"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2db1e-b8e2-7595-8fdf-827ac1408573": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment"}, "upcoming": [], "unfinished": []}}	01a2db1e-caea-76c6-8b57-da40a88c8d30	01a2db1e-cb71-775d-a015-7f2c3b901ad6	\N	2027-01-03 10:35:58.259182+00	2027-01-03 10:35:58.259182+00
01a2db1e-d4ce-7069-844c-a15ea3975439	10	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	3	{"round": 3, "report": {"sent": {"01a2db1e-baca-706f-8db3-d045404491b7": "notification.sent.v1", "01a2db1e-bbe2-761d-a121-b42f3d0564c2": "notification.sent.v1", "01a2db1e-be1b-70d9-a598-aea76a1aefcf": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2db1e-b8e2-7595-8fdf-827ac1408573": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment"}, "upcoming": [], "unfinished": []}}	01a2db1e-d282-7752-8d80-5737b05b36f7	01a2db1e-d37b-72f5-9613-3819a1e8df11	\N	2027-01-03 10:36:00.360267+00	2027-01-03 10:36:00.360267+00
01a2db1e-ddee-77ec-a753-ab3252f7af79	11	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	4	{"round": 4, "report": {"sent": {"01a2db1e-baca-706f-8db3-d045404491b7": "notification.sent.v1", "01a2db1e-bbe2-761d-a121-b42f3d0564c2": "notification.sent.v1", "01a2db1e-be1b-70d9-a598-aea76a1aefcf": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2db1e-b8e2-7595-8fdf-827ac1408573": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment"}, "upcoming": [], "unfinished": []}}	01a2db1e-da43-75b2-ae78-1574166e1e98	01a2db1e-db57-75c2-838a-2401c52d8cdc	\N	2027-01-03 10:36:02.742727+00	2027-01-03 10:36:02.742727+00
01a2db1e-e453-70ac-859d-fcdf4de3c6b4	12	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	5	{"round": 5, "report": {"sent": {"01a2db1e-baca-706f-8db3-d045404491b7": "notification.sent.v1", "01a2db1e-bbe2-761d-a121-b42f3d0564c2": "notification.sent.v1", "01a2db1e-be1b-70d9-a598-aea76a1aefcf": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2db1e-b8e2-7595-8fdf-827ac1408573": "order", "01a2db1e-b9b3-71c3-aee1-118e3b0fe446": "order", "01a2db1e-bafc-70f0-9f4f-b8cc75420796": "payment"}, "upcoming": [], "unfinished": []}}	01a2db1e-e233-72fe-b047-a8364d3a1dca	01a2db1e-e31e-7759-aa10-a73b765d280c	\N	2027-01-03 10:36:04.30137+00	2027-01-03 10:36:04.30137+00
01a2db1e-ed4a-77c9-8660-821ea90a9c0e	13	0	notification.erasure_reported.v1	01a2db1e-c046-7345-8cc6-06791fa53877	6	{"round": 6, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2db1d-d150-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2db1e-e9f1-75a4-8108-0a4acbce50c5	01a2db1e-eb51-7052-8b77-07b460be61e4	\N	2027-01-03 10:36:06.435886+00	2027-01-03 10:36:06.435886+00
01a2db1e-f220-7768-bbb6-aa2ce29700c1	14	1	notification.sent.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	{"key": "", "kind": "order_confirmed"}	01a2db1e-eefa-7265-be7e-d3c58ca1c57f	01a2db1e-f156-75d2-b2e1-e258f24ba7a3	\N	2027-01-03 10:36:08.079164+00	2027-01-03 10:36:08.079164+00
01a2db1e-f60f-753a-a20d-6fe47d38da0b	15	2	notification.sent.v1	01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da	1	{"key": "", "kind": "order_confirmed"}	01a2db1e-f256-77e8-a275-ca8946daf0b9	01a2db1e-f4c3-7352-acdb-ef95e0fbce9c	\N	2027-01-03 10:36:09.063585+00	2027-01-03 10:36:09.063585+00
01a2db1e-f705-7569-bcdf-d45d515ab9d2	16	1	notification.sent.v1	01a2db1e-ef02-7295-9e9e-f641980aa33d	1	{"key": "", "kind": "order_cancelled"}	01a2db1e-f569-7332-8d08-c8af44c11fe3	01a2db1e-f572-77e0-babc-9ba10459276c	\N	2027-01-03 10:36:09.343008+00	2027-01-03 10:36:09.343008+00
01a2db1e-f88d-774b-b42c-41bec535dc03	17	1	notification.sent.v1	01a2db1e-f6a6-7192-8c39-64c996436e59	1	{"key": "", "kind": "order_confirmed"}	01a2db1e-f6a0-707c-9458-028509f9aa12	01a2db1e-f80b-72ba-93f3-e0a2234011e5	\N	2027-01-03 10:36:09.731903+00	2027-01-03 10:36:09.731903+00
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 3, true);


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
-- Name: inbox_20270103 inbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270103
    ADD CONSTRAINT inbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270103 outbox_20270103_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270103
    ADD CONSTRAINT outbox_20270103_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270103_subject_idx ON public.inbox_20270103 USING btree (subject);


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
-- Name: notifications_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX notifications_subject ON public.notifications USING btree (order_id);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270103_shard_seq_idx ON public.outbox_20270103 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270103_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270103_subject_idx ON public.outbox_20270103 USING btree (subject);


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
-- Name: inbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270103_pkey;


--
-- Name: inbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270103_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270103_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270103_pkey;


--
-- Name: outbox_20270103_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270103_shard_seq_idx;


--
-- Name: outbox_20270103_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270103_subject_idx;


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
-- Name: TABLE inbox_20270103; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270103 TO notification_app;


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
-- Name: TABLE outbox_20270103; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270103 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270103 TO notification_app;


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


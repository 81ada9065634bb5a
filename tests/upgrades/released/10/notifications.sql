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
-- Name: inbox_20270104; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20270104 OWNER TO notification_owner;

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
    variables_digest uuid,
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
-- Name: outbox_20270104; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20270104 OWNER TO notification_owner;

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
-- Name: inbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270104; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270104 FOR VALUES FROM ('01a2ddfe-e800-0000-0000-000000000000') TO ('01a2e325-4400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0004_digest
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
4	0004_digest	0001	2027-01-04 15:50:39.320872+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4
3	0003_keys	0001	2027-01-04 15:50:39.320872+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73
2	0002	0001	2027-01-04 15:50:39.320872+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2027-01-04 15:50:39.320872+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e165-9173-704a-9c74-5a1ac98ff547	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 15:50:39.320872+00
0002_retry_state	\N	2027-01-04 15:50:39.320872+00
0003_effect_scheduling	\N	2027-01-04 15:50:39.320872+00
0004_relay_recovery	\N	2027-01-04 15:50:39.320872+00
0005_migration_files	\N	2027-01-04 15:50:39.320872+00
0006_erasures	\N	2027-01-04 15:50:39.320872+00
0007_sidecar_origin	\N	2027-01-04 15:50:39.320872+00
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
01a2e165-8c51-756d-b412-73edfe6d855c	1	mail	01a2e165-8b5c-748a-b946-7a42fbd2b53b	65e2d3bd-c718-5e7b-89b8-5aaa46bf0dff	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e165-8b5c-748a-b946-7a42fbd2b53b", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	3	01a2e165-8b97-73a9-acfe-79eba508ef7f	01a2e165-8ba9-7307-a25f-77847731bdc3	\N	1	0	2027-01-04 15:50:58.295291+00	2027-01-04 15:50:58.295291+00	\N	\N	2027-01-04 15:50:58.659124+00	done	voided	f
01a2e165-8c8d-712e-bd8f-ef22183577ea	2	mail	01a2e165-8a55-762c-9723-8907193f762c	04892810-8f8d-5971-a778-768f4ab7f70e	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e165-8a55-762c-9723-8907193f762c", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e165-8a55-762c-9723-8906e1206d13	01a2e165-8c43-7123-b285-010f212d08c9	\N	1	0	2027-01-04 15:50:58.440108+00	2027-01-04 15:50:58.440108+00	\N	\N	2027-01-04 15:50:58.659124+00	done	paid	f
01a2e165-8cb8-76bb-96d4-ffe168a974a3	4	mail	01a2e165-8ad0-7351-a097-ac652f1dded3	6a1555df-1e67-5a01-b985-61019bd18f15	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2e165-8ad0-7351-a097-ac652f1dded3", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	3	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	01a2e165-8c68-7204-ab3c-bb95b2d58e77	\N	1	0	2027-01-04 15:50:58.467519+00	2027-01-04 15:50:58.467519+00	\N	\N	2027-01-04 15:50:58.659124+00	done	declined	f
01a2e165-8cb8-76bb-96d4-ffe20e91a09d	5	mail	01a2e165-8af4-7276-826b-497c5de1e873	f7c05f50-7b56-5567-8d5d-3605bf6ef9ab	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e165-8af4-7276-826b-497c5de1e873", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	3	01a2e165-8af3-71fe-87fb-edb757dc3ca2	01a2e165-8c6a-715d-bc31-459f42e8817f	\N	1	0	2027-01-04 15:50:58.467519+00	2027-01-04 15:50:58.467519+00	\N	\N	2027-01-04 15:50:58.659124+00	done	unreachable	f
01a2e165-adc8-703e-bcf8-a5c67f7ff061	8	mail	01a2e165-ad28-74ce-b83a-376ad3854f72	1b933bd0-c82c-5ca5-b43a-f129cdfd9279	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e165-ad28-74ce-b83a-376ad3854f72", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e165-ad27-70fa-8f8d-557f188c125e	01a2e165-ada3-75a1-9be3-58b9ea8f52ae	\N	1	0	2027-01-04 15:51:06.946095+00	2027-01-04 15:51:06.946095+00	\N	\N	2027-01-04 15:51:07.195139+00	done	awaiting-refund	f
01a2e165-8cb7-735b-90d6-bccad092efaa	3	mail	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	b6c7d729-d98f-5c64-8413-19141cc9c142	{}	0	01a2e165-8b2c-7799-9b96-f3ed11b5b671	01a2e165-8c6b-75c5-8492-ab79936fad9a	\N	1	0	2027-01-04 15:50:58.467519+00	2027-01-04 15:50:58.467519+00	\N	\N	2027-01-04 15:50:58.659124+00	done	refunded	f
01a2e165-8cd5-76a3-8dcb-388e836bf5ad	6	mail	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	9c07744e-07cb-57d7-aae2-223ec6d063b0	{}	0	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cb3-7631-aea7-856e414174c4	\N	1	0	2027-01-04 15:50:58.5086+00	2027-01-04 15:50:58.5086+00	\N	\N	2027-01-04 15:50:58.896996+00	done	refunded	f
01a2e165-8d18-757b-8700-eedd6dfb1612	7	mail	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	f634c5b0-8c15-5cfc-937c-60edc99c2177	{}	0	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cfe-738a-84bb-a890f22f3ffc	\N	1	0	2027-01-04 15:50:58.579442+00	2027-01-04 15:50:58.579442+00	\N	\N	2027-01-04 15:50:59.25733+00	done	refunded	f
01a2e165-af84-7662-9b23-7515ee7bc07e	9	mail	01a2e165-aceb-767e-af96-bca2a7249072	49a5f821-04ef-5e55-8d8e-091507a4b824	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e165-aceb-767e-af96-bca2a7249072", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e165-ae33-7073-b969-ec9ae32d45a7	01a2e165-af39-72f0-bd58-2d157cee2e47	\N	1	0	2027-01-04 15:51:07.373876+00	2027-01-04 15:51:07.373876+00	\N	\N	2027-01-04 15:51:07.45655+00	done	authenticated	f
01a2e165-afa9-73a4-9fd7-d147d1f3ff2a	10	mail	01a2e165-ad28-74ce-b83a-376ad3854f72	059a964d-3b95-54f3-8b98-1663560ac1ae	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e165-ad28-74ce-b83a-376ad3854f72", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	2	01a2e165-af63-707d-9428-d6db307db9b7	01a2e165-af6f-75d9-8280-54a353129c92	\N	1	0	2027-01-04 15:51:07.424933+00	2027-01-04 15:51:07.424933+00	\N	\N	2027-01-04 15:51:07.712052+00	done	awaiting-refund	f
01a2e165-b0e7-751e-af7d-d4c46bd282fc	11	mail	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	2eb6ee4a-6319-5e46-b263-9490ae04fb7d	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e165-b05c-71a9-8d6e-3d17c2cacbfc", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	01a2e165-b0ba-70d8-9cfb-4287be1da862	\N	1	0	2027-01-04 15:51:07.744833+00	2027-01-04 15:51:07.744833+00	\N	\N	2027-01-04 15:51:07.939985+00	done	refunding	f
01a2e165-b38b-75d5-bf1b-ae4b11636831	12	mail	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	fdc15221-da29-5d4a-9685-e7615bf40f48	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e165-b2f3-7410-b4d4-dc81ce3a2bad", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e165-b34c-74a3-94c9-87421d6c79c9	01a2e165-b34e-715e-a36e-b976ba1c6f5c	\N	5	0	2027-01-04 15:51:08.416218+00	2027-01-04 15:51:30.596923+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set MailSender.perform_timeout_seconds, or raise the timeout of the guard 'smtp' (by default QS_EFFECT_TIMEOUT_SECONDS)	voiding	f
01a2e165-b3a5-751c-b259-f81810c5e478	13	mail	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	2c225e85-4493-545b-a191-a2aa11fe7d95	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e165-b05c-71a9-8d6e-3d17c2cacbfc", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e165-b368-74a1-a274-8af235bb6dee	01a2e165-b36f-746c-b196-691506d5437c	\N	5	0	2027-01-04 15:51:08.446384+00	2027-01-04 15:51:28.815281+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 15:51:05.965018+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	d4b82427-85f1-4d26-a2d8-de482ace8667	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e165-8ba9-7307-a25f-77847731bdc3	1	order	order.cancelled.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	2	1	2027-01-04 15:50:58.295291+00
01a2e165-8c43-7123-b285-010f212d08c9	2	order	order.confirmed.v1	01a2e165-8a55-762c-9723-8907193f762c	2	1	2027-01-04 15:50:58.440108+00
01a2e165-8c6b-75c5-8492-ab79936fad9a	3	order	order.confirmed.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	2	1	2027-01-04 15:50:58.467519+00
01a2e165-8c68-7204-ab3c-bb95b2d58e77	4	order	order.cancelled.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	2	1	2027-01-04 15:50:58.467519+00
01a2e165-8c6a-715d-bc31-459f42e8817f	5	order	order.confirmed.v1	01a2e165-8af4-7276-826b-497c5de1e873	2	1	2027-01-04 15:50:58.467519+00
01a2e165-8cb3-7631-aea7-856e414174c4	6	order	order.cancelled.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	3	1	2027-01-04 15:50:58.5086+00
01a2e165-8cfe-738a-84bb-a890f22f3ffc	7	payment	payment.refunded.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	2	1	2027-01-04 15:50:58.579442+00
01a2e165-950f-7567-ae58-72d9bb305009	8	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	1	2027-01-04 15:51:00.658801+00
01a2e165-98b8-7592-bf9a-2fe91b343f4e	9	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	1	2027-01-04 15:51:01.638298+00
01a2e165-9c6f-774e-abff-b7acd65e3c45	10	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	1	2027-01-04 15:51:02.545882+00
01a2e165-a056-74af-b3d6-c5cd5b5e4855	11	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	1	2027-01-04 15:51:03.548296+00
01a2e165-a4a8-726c-8b23-a105829ced0d	12	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	1	2027-01-04 15:51:04.659354+00
01a2e165-a82e-7051-9510-a9bcdebde802	13	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	1	2027-01-04 15:51:05.543937+00
01a2e165-ac04-75a0-9c56-e0c050f41f51	14	order	erasure.requested.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	1	2027-01-04 15:51:06.512458+00
01a2e165-ada3-75a1-9be3-58b9ea8f52ae	15	order	order.confirmed.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	2	1	2027-01-04 15:51:06.946095+00
01a2e165-af39-72f0-bd58-2d157cee2e47	16	order	order.confirmed.v1	01a2e165-aceb-767e-af96-bca2a7249072	2	1	2027-01-04 15:51:07.373876+00
01a2e165-af6f-75d9-8280-54a353129c92	17	order	order.cancelled.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	3	1	2027-01-04 15:51:07.424933+00
01a2e165-b0ba-70d8-9cfb-4287be1da862	18	order	order.confirmed.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	2	1	2027-01-04 15:51:07.744833+00
01a2e165-b34e-715e-a36e-b976ba1c6f5c	19	order	order.cancelled.v1	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	2	1	2027-01-04 15:51:08.416218+00
01a2e165-b36f-746c-b196-691506d5437c	20	order	order.cancelled.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	3	1	2027-01-04 15:51:08.446384+00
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
vm:8320	t	2027-01-04 15:50:56.957579+00	2027-01-04 15:51:04.957579+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
f7c05f50-7b56-5567-8d5d-3605bf6ef9ab	3	1	01a2e165-8af4-7276-826b-497c5de1e873	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		6792f091-587c-5b97-ae91-59d895a8604e
65e2d3bd-c718-5e7b-89b8-5aaa46bf0dff	3	1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	voided	order_cancelled	sent	\N	voided@mail.example		965216f4-2a2c-577f-ae23-e2d7c9fc216e
04892810-8f8d-5971-a778-768f4ab7f70e	0	1	01a2e165-8a55-762c-9723-8907193f762c	paid	order_confirmed	sent	\N	paid@mail.example		22ff43de-6aee-5a9f-8a62-b735158346e3
6a1555df-1e67-5a01-b985-61019bd18f15	3	1	01a2e165-8ad0-7351-a097-ac652f1dded3	declined	order_cancelled	sent	\N	declined@mail.example		9065d2aa-8d03-54c8-9834-e3142a77ce23
b6c7d729-d98f-5c64-8413-19141cc9c142	0	1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	refunded	order_confirmed	sent	\N	[erased]		\N
9c07744e-07cb-57d7-aae2-223ec6d063b0	0	1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	refunded	order_cancelled	sent	\N	[erased]		\N
f634c5b0-8c15-5cfc-937c-60edc99c2177	0	1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	refunded	payment_refunded	sent	\N	[erased]		\N
1b933bd0-c82c-5ca5-b43a-f129cdfd9279	2	1	01a2e165-ad28-74ce-b83a-376ad3854f72	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		f3aea9cd-7202-57b6-bd62-35499136af54
49a5f821-04ef-5e55-8d8e-091507a4b824	2	1	01a2e165-aceb-767e-af96-bca2a7249072	authenticated	order_confirmed	sent	\N	authenticated@mail.example		a5b77807-7f38-5e91-8e66-49b9e85a4cd6
059a964d-3b95-54f3-8b98-1663560ac1ae	2	1	01a2e165-ad28-74ce-b83a-376ad3854f72	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		4991542b-30e4-5694-a335-5362755ca96a
2eb6ee4a-6319-5e46-b263-9490ae04fb7d	0	1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	refunding	order_confirmed	sent	\N	refunding@mail.example		3c71f34a-c8f3-583e-8fe5-376d86917d45
fdc15221-da29-5d4a-9685-e7615bf40f48	1	0	01a2e165-b2f3-7410-b4d4-dc81ce3a2bad	voiding	order_cancelled	waiting	\N	voiding@mail.example		3b1b73b9-d570-5aa1-ad4c-02868b81d8e7
2c225e85-4493-545b-a191-a2aa11fe7d95	0	0	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	refunding	order_cancelled	waiting	\N	refunding@mail.example		0e4c7131-3a61-5f9c-afbf-254313e2e285
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e165-8d65-7058-941f-e3cd43af62ce	1	3	notification.sent.v1	01a2e165-8b5c-748a-b946-7a42fbd2b53b	1	{"key": "", "kind": "order_cancelled"}	01a2e165-8b97-73a9-acfe-79eba508ef7f	01a2e165-8ba9-7307-a25f-77847731bdc3	\N	2027-01-04 15:50:58.659124+00	2027-01-04 15:50:58.659124+00
01a2e165-8d65-7058-941f-e3ce4a2055fb	2	0	notification.sent.v1	01a2e165-8a55-762c-9723-8907193f762c	1	{"key": "", "kind": "order_confirmed"}	01a2e165-8a55-762c-9723-8906e1206d13	01a2e165-8c43-7123-b285-010f212d08c9	\N	2027-01-04 15:50:58.659124+00	2027-01-04 15:50:58.659124+00
01a2e165-8d65-7058-941f-e3cfe2ed142f	3	0	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	{"key": "", "kind": "order_confirmed"}	01a2e165-8b2c-7799-9b96-f3ed11b5b671	01a2e165-8c6b-75c5-8492-ab79936fad9a	\N	2027-01-04 15:50:58.659124+00	2027-01-04 15:50:58.659124+00
01a2e165-8d65-7058-941f-e3d09f3e40f8	4	3	notification.failed.v1	01a2e165-8af4-7276-826b-497c5de1e873	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2e165-8af3-71fe-87fb-edb757dc3ca2	01a2e165-8c6a-715d-bc31-459f42e8817f	\N	2027-01-04 15:50:58.659124+00	2027-01-04 15:50:58.659124+00
01a2e165-8d65-7058-941f-e3d1d1c32e6b	5	3	notification.sent.v1	01a2e165-8ad0-7351-a097-ac652f1dded3	1	{"key": "", "kind": "order_cancelled"}	01a2e165-8acf-703e-9caa-1e3b6aeb93ff	01a2e165-8c68-7204-ab3c-bb95b2d58e77	\N	2027-01-04 15:50:58.659124+00	2027-01-04 15:50:58.659124+00
01a2e165-8e52-7685-9841-3df142fc8cf2	6	0	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	{"key": "", "kind": "order_cancelled"}	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cb3-7631-aea7-856e414174c4	\N	2027-01-04 15:50:58.896996+00	2027-01-04 15:50:58.896996+00
01a2e165-8fc0-7104-806e-7b55bb76c079	7	0	notification.sent.v1	01a2e165-8b2f-7477-88c0-8ce7dcda2de0	1	{"key": "", "kind": "payment_refunded"}	01a2e165-8ca7-77c1-aff4-382fca4c6e0d	01a2e165-8cfe-738a-84bb-a890f22f3ffc	\N	2027-01-04 15:50:59.25733+00	2027-01-04 15:50:59.25733+00
01a2e165-95c2-7449-bb6c-be3185298ccd	8	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-9483-72f6-b6c3-e0924c78e5b7	01a2e165-950f-7567-ae58-72d9bb305009	\N	2027-01-04 15:51:00.658801+00	2027-01-04 15:51:00.658801+00
01a2e165-99b4-72ba-b545-b230fa324b89	9	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-986b-72d7-8362-3e638bc34a77	01a2e165-98b8-7592-bf9a-2fe91b343f4e	\N	2027-01-04 15:51:01.638298+00	2027-01-04 15:51:01.638298+00
01a2e165-9cea-728d-855c-091e8c291437	10	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	3	{"round": 3, "report": {"sent": {"01a2e165-8d65-7058-941f-e3cfe2ed142f": "notification.sent.v1", "01a2e165-8e52-7685-9841-3df142fc8cf2": "notification.sent.v1", "01a2e165-8fc0-7104-806e-7b55bb76c079": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": ["9c07744e-07cb-57d7-aae2-223ec6d063b0", "b6c7d729-d98f-5c64-8413-19141cc9c142", "f634c5b0-8c15-5cfc-937c-60edc99c2177"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2e165-8c6b-75c5-8492-ab79936fad9a": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment"}, "upcoming": [], "unfinished": []}}	01a2e165-9c44-7737-a255-2d06af6403cb	01a2e165-9c6f-774e-abff-b7acd65e3c45	\N	2027-01-04 15:51:02.545882+00	2027-01-04 15:51:02.545882+00
01a2e165-a0c4-75cb-9563-491311a8059d	11	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	4	{"round": 4, "report": {"sent": {"01a2e165-8d65-7058-941f-e3cfe2ed142f": "notification.sent.v1", "01a2e165-8e52-7685-9841-3df142fc8cf2": "notification.sent.v1", "01a2e165-8fc0-7104-806e-7b55bb76c079": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2e165-8c6b-75c5-8492-ab79936fad9a": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment"}, "upcoming": [], "unfinished": []}}	01a2e165-a02b-773f-bba1-f5d87eddd903	01a2e165-a056-74af-b3d6-c5cd5b5e4855	\N	2027-01-04 15:51:03.548296+00	2027-01-04 15:51:03.548296+00
01a2e165-a567-74c2-aff7-eb24ce0cb546	12	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	5	{"round": 5, "report": {"sent": {"01a2e165-8d65-7058-941f-e3cfe2ed142f": "notification.sent.v1", "01a2e165-8e52-7685-9841-3df142fc8cf2": "notification.sent.v1", "01a2e165-8fc0-7104-806e-7b55bb76c079": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2e165-8c6b-75c5-8492-ab79936fad9a": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment"}, "upcoming": [], "unfinished": []}}	01a2e165-a416-72c1-99c6-005767278a8a	01a2e165-a4a8-726c-8b23-a105829ced0d	\N	2027-01-04 15:51:04.659354+00	2027-01-04 15:51:04.659354+00
01a2e165-a886-75cb-b9e8-1b31fd6dcf57	13	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	6	{"round": 6, "report": {"sent": {"01a2e165-8d65-7058-941f-e3cfe2ed142f": "notification.sent.v1", "01a2e165-8e52-7685-9841-3df142fc8cf2": "notification.sent.v1", "01a2e165-8fc0-7104-806e-7b55bb76c079": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {"01a2e165-8c6b-75c5-8492-ab79936fad9a": "order", "01a2e165-8cb3-7631-aea7-856e414174c4": "order", "01a2e165-8cfe-738a-84bb-a890f22f3ffc": "payment"}, "upcoming": [], "unfinished": []}}	01a2e165-a7f5-736f-8691-c22be12d4351	01a2e165-a82e-7051-9510-a9bcdebde802	\N	2027-01-04 15:51:05.543937+00	2027-01-04 15:51:05.543937+00
01a2e165-ac4a-7270-b7da-34867289d5cf	14	0	notification.erasure_reported.v1	01a2e165-9173-704a-9c74-5a1ac98ff547	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e165-41d8-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e165-abde-775f-9c28-50d656413fe2	01a2e165-ac04-75a0-9c56-e0c050f41f51	\N	2027-01-04 15:51:06.512458+00	2027-01-04 15:51:06.512458+00
01a2e165-aed6-7343-90ee-1e19df289d04	15	2	notification.sent.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	{"key": "", "kind": "order_confirmed"}	01a2e165-ad27-70fa-8f8d-557f188c125e	01a2e165-ada3-75a1-9be3-58b9ea8f52ae	\N	2027-01-04 15:51:07.195139+00	2027-01-04 15:51:07.195139+00
01a2e165-afd6-74b8-b48c-a557e33e2345	16	2	notification.sent.v1	01a2e165-aceb-767e-af96-bca2a7249072	1	{"key": "", "kind": "order_confirmed"}	01a2e165-ae33-7073-b969-ec9ae32d45a7	01a2e165-af39-72f0-bd58-2d157cee2e47	\N	2027-01-04 15:51:07.45655+00	2027-01-04 15:51:07.45655+00
01a2e165-b0ca-74f6-bc3f-ba41322217cc	17	2	notification.sent.v1	01a2e165-ad28-74ce-b83a-376ad3854f72	1	{"key": "", "kind": "order_cancelled"}	01a2e165-af63-707d-9428-d6db307db9b7	01a2e165-af6f-75d9-8280-54a353129c92	\N	2027-01-04 15:51:07.712052+00	2027-01-04 15:51:07.712052+00
01a2e165-b1a8-7553-b884-e96704be711b	18	0	notification.sent.v1	01a2e165-b05c-71a9-8d6e-3d17c2cacbfc	1	{"key": "", "kind": "order_confirmed"}	01a2e165-b05b-74fc-a8d1-eac21d4e6eae	01a2e165-b0ba-70d8-9cfb-4287be1da862	\N	2027-01-04 15:51:07.939985+00	2027-01-04 15:51:07.939985+00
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 4, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 13, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 20, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 18, true);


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
-- Name: inbox_20270104 inbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270104
    ADD CONSTRAINT inbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270104 outbox_20270104_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270104
    ADD CONSTRAINT outbox_20270104_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270104_subject_idx ON public.inbox_20270104 USING btree (subject);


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
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270104_shard_seq_idx ON public.outbox_20270104 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270104_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270104_subject_idx ON public.outbox_20270104 USING btree (subject);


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
-- Name: inbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270104_pkey;


--
-- Name: inbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270104_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270104_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270104_pkey;


--
-- Name: outbox_20270104_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270104_shard_seq_idx;


--
-- Name: outbox_20270104_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270104_subject_idx;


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
-- Name: TABLE inbox_20270104; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270104 TO notification_app;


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
-- Name: TABLE outbox_20270104; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270104 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270104 TO notification_app;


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


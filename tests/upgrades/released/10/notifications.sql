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
4	0004_digest	0001	2027-01-04 16:40:38.666759+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4
3	0003_keys	0001	2027-01-04 16:40:38.666759+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73
2	0002	0001	2027-01-04 16:40:38.666759+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2027-01-04 16:40:38.666759+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e193-53ec-7796-b434-9342d4a27113	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 16:40:38.666759+00
0002_retry_state	\N	2027-01-04 16:40:38.666759+00
0003_effect_scheduling	\N	2027-01-04 16:40:38.666759+00
0004_relay_recovery	\N	2027-01-04 16:40:38.666759+00
0005_migration_files	\N	2027-01-04 16:40:38.666759+00
0006_erasures	\N	2027-01-04 16:40:38.666759+00
0007_sidecar_origin	\N	2027-01-04 16:40:38.666759+00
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
01a2e193-4f5c-75a6-a38b-d413f5c8f78e	1	mail	01a2e193-4e9a-7598-8520-aea389e39af4	589b1560-41fc-560e-8184-13fd1826d0ba	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e193-4e9a-7598-8520-aea389e39af4", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e193-4eb1-75df-b30d-23a2615a0f5e	01a2e193-4eba-771c-b877-d01a57bdf5be	\N	1	0	2027-01-04 16:40:57.356416+00	2027-01-04 16:40:57.356416+00	\N	\N	2027-01-04 16:40:57.586856+00	done	voided	f
01a2e193-4f8b-7470-a9c3-9315a0e00a80	2	mail	01a2e193-4db7-747d-97ab-7a77c01075b6	567ab5cf-feba-51e9-ad26-3b1fa592a8e0	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e193-4db7-747d-97ab-7a77c01075b6", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e193-4db7-747d-97ab-7a7689cda52f	01a2e193-4f33-721b-b7ad-17612a351731	\N	1	0	2027-01-04 16:40:57.46336+00	2027-01-04 16:40:57.46336+00	\N	\N	2027-01-04 16:40:57.830347+00	done	paid	f
01a2e193-4fac-748b-b25a-f5e7e0e7878d	3	mail	01a2e193-4e2f-77b7-a449-3bf603e35eac	2f428dad-48f0-5a11-a19c-38a0959e3527	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2e193-4e2f-77b7-a449-3bf603e35eac", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e193-4e2a-77a8-8005-b86d3f533dcd	01a2e193-4f4e-7536-958d-2e4015ba391d	\N	1	0	2027-01-04 16:40:57.507214+00	2027-01-04 16:40:57.507214+00	\N	\N	2027-01-04 16:40:57.830347+00	done	declined	f
01a2e193-4fac-748b-b25a-f5e801764dd9	4	mail	01a2e193-4e4d-722b-9abd-bd4913a4cce4	72591bfd-8849-50f3-8d9f-dd31b035d851	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e193-4e4d-722b-9abd-bd4913a4cce4", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e193-4e4c-7072-88bd-811a92b7be35	01a2e193-4f4e-7536-958d-2e41cfbfc937	\N	1	0	2027-01-04 16:40:57.507214+00	2027-01-04 16:40:57.507214+00	\N	\N	2027-01-04 16:40:57.830347+00	done	unreachable	f
01a2e193-7343-75f4-9218-52f25ece036d	8	mail	01a2e193-7207-7138-aa19-9bac3047f895	9c20bd62-5d8b-5b46-9b50-42a7d92c5a38	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e193-7207-7138-aa19-9bac3047f895", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2e193-7206-7055-9053-17847d625daf	01a2e193-7324-752f-bed6-eaa0f0c0ca5e	\N	1	0	2027-01-04 16:41:06.621097+00	2027-01-04 16:41:06.621097+00	\N	\N	2027-01-04 16:41:06.652214+00	done	awaiting-refund	f
01a2e193-4fac-748b-b25a-f5e9c5039a57	5	mail	01a2e193-4e77-7557-b634-de66770db36a	d5f92749-2f34-5002-9820-bbe2f6e91763	{}	2	01a2e193-4e76-720f-a6fa-59485ed852bc	01a2e193-4f4f-7566-8aac-71637a40536e	\N	1	0	2027-01-04 16:40:57.507214+00	2027-01-04 16:40:57.507214+00	\N	\N	2027-01-04 16:40:57.830347+00	done	refunded	f
01a2e193-4fe6-7213-ba5a-9318b29ff155	6	mail	01a2e193-4e77-7557-b634-de66770db36a	5f7669aa-0394-5d73-8806-3749a8064bef	{}	2	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-4f9e-72b4-ba69-ec04476d5c44	\N	1	0	2027-01-04 16:40:57.55867+00	2027-01-04 16:40:57.55867+00	\N	\N	2027-01-04 16:40:58.054088+00	done	refunded	f
01a2e193-503d-70f2-8626-4203de82461a	7	mail	01a2e193-4e77-7557-b634-de66770db36a	459b43fa-06c9-5576-baec-98cae793a264	{}	2	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-5005-739a-b39a-1fc47accc3a6	\N	1	0	2027-01-04 16:40:57.643185+00	2027-01-04 16:40:57.643185+00	\N	\N	2027-01-04 16:40:58.270351+00	done	refunded	f
01a2e193-74ff-756b-ae2b-101f8e491f82	9	mail	01a2e193-71a8-764a-881c-38106d99ac12	ed602571-f3f8-5b77-921d-84da4d8d7db9	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e193-71a8-764a-881c-38106d99ac12", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e193-73df-7734-8773-6d3f4245c781	01a2e193-74d6-77aa-b1ad-d4724acaf722	\N	1	0	2027-01-04 16:41:07.060169+00	2027-01-04 16:41:07.060169+00	\N	\N	2027-01-04 16:41:07.126371+00	done	authenticated	f
01a2e193-7577-768e-a041-33decc5d8d78	10	mail	01a2e193-7207-7138-aa19-9bac3047f895	3a62feb3-67f2-5db7-b415-b6368d58f8f8	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e193-7207-7138-aa19-9bac3047f895", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e193-7533-7602-b34c-5f518e18bfeb	01a2e193-753c-76f5-b620-c8283162e002	\N	1	0	2027-01-04 16:41:07.167567+00	2027-01-04 16:41:07.167567+00	\N	\N	2027-01-04 16:41:07.36032+00	done	awaiting-refund	f
01a2e193-76ba-73e3-a874-6ee22d830e4c	11	mail	01a2e193-7614-747a-bb93-bacfcf2ab1d8	70735f7d-0a64-518c-be86-5f62145bc3a6	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e193-7614-747a-bb93-bacfcf2ab1d8", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e193-7613-7773-9d95-f2e6a698fa20	01a2e193-7698-7146-a183-7b4e1a864abe	\N	1	0	2027-01-04 16:41:07.499855+00	2027-01-04 16:41:07.499855+00	\N	\N	2027-01-04 16:41:07.623798+00	done	refunding	f
01a2e193-7945-7512-a9ac-ef241610d761	12	mail	01a2e193-7896-71e3-bfd8-d5230481ccc5	72f68a24-ff9e-5c7b-8df8-6f7bd879a482	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e193-7896-71e3-bfd8-d5230481ccc5", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e193-78fa-778c-b99d-a7e435f97f2f	01a2e193-7903-70a1-a9b8-1cdda5d14738	\N	5	0	2027-01-04 16:41:08.151778+00	2027-01-04 16:41:26.995428+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set MailSender.perform_timeout_seconds, or raise the timeout of the guard 'smtp' (by default QS_EFFECT_TIMEOUT_SECONDS)	voiding	f
01a2e193-7984-772e-9794-4a5e124723dc	13	mail	01a2e193-7614-747a-bb93-bacfcf2ab1d8	34a8c782-5beb-5ee0-912b-7897cde26607	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e193-7614-747a-bb93-bacfcf2ab1d8", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e193-791a-744a-942e-af031ff75234	01a2e193-7920-7387-8dd2-37c052884e8e	\N	5	0	2027-01-04 16:41:08.209896+00	2027-01-04 16:41:30.05924+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set MailSender.perform_timeout_seconds, or raise the timeout of the guard 'smtp' (by default QS_EFFECT_TIMEOUT_SECONDS)	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 16:41:07.735444+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	157ab59b-f6d3-4c3a-8924-2c81fc3c4f39	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e193-4eba-771c-b877-d01a57bdf5be	1	order	order.cancelled.v1	01a2e193-4e9a-7598-8520-aea389e39af4	2	1	2027-01-04 16:40:57.356416+00
01a2e193-4f33-721b-b7ad-17612a351731	2	order	order.confirmed.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	2	1	2027-01-04 16:40:57.46336+00
01a2e193-4f4e-7536-958d-2e4015ba391d	3	order	order.cancelled.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	2	1	2027-01-04 16:40:57.507214+00
01a2e193-4f4e-7536-958d-2e41cfbfc937	4	order	order.confirmed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	2	1	2027-01-04 16:40:57.507214+00
01a2e193-4f4f-7566-8aac-71637a40536e	5	order	order.confirmed.v1	01a2e193-4e77-7557-b634-de66770db36a	2	1	2027-01-04 16:40:57.507214+00
01a2e193-4f9e-72b4-ba69-ec04476d5c44	6	order	order.cancelled.v1	01a2e193-4e77-7557-b634-de66770db36a	3	1	2027-01-04 16:40:57.55867+00
01a2e193-5005-739a-b39a-1fc47accc3a6	7	payment	payment.refunded.v1	01a2e193-4e77-7557-b634-de66770db36a	2	1	2027-01-04 16:40:57.643185+00
01a2e193-57be-70b8-8997-9e0cf7fcadeb	8	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	1	2027-01-04 16:40:59.646338+00
01a2e193-5b6f-722b-8184-46ace48274fc	9	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	1	2027-01-04 16:41:00.546334+00
01a2e193-5f57-7087-ae7c-f1f68c812aba	10	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	1	2027-01-04 16:41:01.56368+00
01a2e193-6362-740b-b603-2ff7b793b420	11	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	1	2027-01-04 16:41:02.588981+00
01a2e193-675a-725c-8911-6c4116ae01a3	12	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	1	2027-01-04 16:41:03.645432+00
01a2e193-6afa-74b7-8b33-0f1ecc334155	13	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	1	2027-01-04 16:41:04.539497+00
01a2e193-6f4b-70e8-9f9c-7217d366205a	14	order	erasure.requested.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	1	2027-01-04 16:41:05.909742+00
01a2e193-7324-752f-bed6-eaa0f0c0ca5e	15	order	order.confirmed.v1	01a2e193-7207-7138-aa19-9bac3047f895	2	1	2027-01-04 16:41:06.621097+00
01a2e193-74d6-77aa-b1ad-d4724acaf722	16	order	order.confirmed.v1	01a2e193-71a8-764a-881c-38106d99ac12	2	1	2027-01-04 16:41:07.060169+00
01a2e193-753c-76f5-b620-c8283162e002	17	order	order.cancelled.v1	01a2e193-7207-7138-aa19-9bac3047f895	3	1	2027-01-04 16:41:07.167567+00
01a2e193-7698-7146-a183-7b4e1a864abe	18	order	order.confirmed.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	2	1	2027-01-04 16:41:07.499855+00
01a2e193-7903-70a1-a9b8-1cdda5d14738	19	order	order.cancelled.v1	01a2e193-7896-71e3-bfd8-d5230481ccc5	2	1	2027-01-04 16:41:08.151778+00
01a2e193-7920-7387-8dd2-37c052884e8e	20	order	order.cancelled.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	3	1	2027-01-04 16:41:08.209896+00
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
vm:8220	t	2027-01-04 16:40:56.518504+00	2027-01-04 16:41:04.72151+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
589b1560-41fc-560e-8184-13fd1826d0ba	0	1	01a2e193-4e9a-7598-8520-aea389e39af4	voided	order_cancelled	sent	\N	voided@mail.example		b50489f0-e3f7-535b-9155-9ec64349fb02
72591bfd-8849-50f3-8d9f-dd31b035d851	0	1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		f7eaab77-1abf-54d0-8a18-a4397473f87c
567ab5cf-feba-51e9-ad26-3b1fa592a8e0	2	1	01a2e193-4db7-747d-97ab-7a77c01075b6	paid	order_confirmed	sent	\N	paid@mail.example		f0dfe4ea-40da-59c6-90cf-86e9c4a5a28d
2f428dad-48f0-5a11-a19c-38a0959e3527	0	1	01a2e193-4e2f-77b7-a449-3bf603e35eac	declined	order_cancelled	sent	\N	declined@mail.example		e4ee47ff-d37e-593d-a01f-7bdfe2e7fb12
d5f92749-2f34-5002-9820-bbe2f6e91763	2	1	01a2e193-4e77-7557-b634-de66770db36a	refunded	order_confirmed	sent	\N	[erased]		\N
5f7669aa-0394-5d73-8806-3749a8064bef	2	1	01a2e193-4e77-7557-b634-de66770db36a	refunded	order_cancelled	sent	\N	[erased]		\N
459b43fa-06c9-5576-baec-98cae793a264	2	1	01a2e193-4e77-7557-b634-de66770db36a	refunded	payment_refunded	sent	\N	[erased]		\N
9c20bd62-5d8b-5b46-9b50-42a7d92c5a38	1	1	01a2e193-7207-7138-aa19-9bac3047f895	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		ada4bd76-cdf1-54e3-bb26-fac8d0e79dc8
ed602571-f3f8-5b77-921d-84da4d8d7db9	2	1	01a2e193-71a8-764a-881c-38106d99ac12	authenticated	order_confirmed	sent	\N	authenticated@mail.example		ff9227de-9886-592c-bb36-54a2042ff1b9
3a62feb3-67f2-5db7-b415-b6368d58f8f8	1	1	01a2e193-7207-7138-aa19-9bac3047f895	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		bd4e6c9b-eb0e-5def-a2f2-bc047416faa0
70735f7d-0a64-518c-be86-5f62145bc3a6	0	1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	refunding	order_confirmed	sent	\N	refunding@mail.example		051d6ae9-4e4c-596e-b5fe-001f6abd6fc0
72f68a24-ff9e-5c7b-8df8-6f7bd879a482	1	0	01a2e193-7896-71e3-bfd8-d5230481ccc5	voiding	order_cancelled	waiting	\N	voiding@mail.example		b3ec29a8-ec3c-5d6c-a925-fcb7eb80a229
34a8c782-5beb-5ee0-912b-7897cde26607	0	0	01a2e193-7614-747a-bb93-bacfcf2ab1d8	refunding	order_cancelled	waiting	\N	refunding@mail.example		56a77f2a-ae41-5552-847d-10ef4b8a7554
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e193-5006-72d1-b83b-dd78593e3ef4	1	0	notification.sent.v1	01a2e193-4e9a-7598-8520-aea389e39af4	1	{"key": "", "kind": "order_cancelled"}	01a2e193-4eb1-75df-b30d-23a2615a0f5e	01a2e193-4eba-771c-b877-d01a57bdf5be	\N	2027-01-04 16:40:57.586856+00	2027-01-04 16:40:57.586856+00
01a2e193-50eb-7302-8d4b-24e81d56bf5e	2	2	notification.sent.v1	01a2e193-4db7-747d-97ab-7a77c01075b6	1	{"key": "", "kind": "order_confirmed"}	01a2e193-4db7-747d-97ab-7a7689cda52f	01a2e193-4f33-721b-b7ad-17612a351731	\N	2027-01-04 16:40:57.830347+00	2027-01-04 16:40:57.830347+00
01a2e193-50eb-7302-8d4b-24e909a1fc34	3	0	notification.sent.v1	01a2e193-4e2f-77b7-a449-3bf603e35eac	1	{"key": "", "kind": "order_cancelled"}	01a2e193-4e2a-77a8-8005-b86d3f533dcd	01a2e193-4f4e-7536-958d-2e4015ba391d	\N	2027-01-04 16:40:57.830347+00	2027-01-04 16:40:57.830347+00
01a2e193-50eb-7302-8d4b-24eadf81f5b8	4	2	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	{"key": "", "kind": "order_confirmed"}	01a2e193-4e76-720f-a6fa-59485ed852bc	01a2e193-4f4f-7566-8aac-71637a40536e	\N	2027-01-04 16:40:57.830347+00	2027-01-04 16:40:57.830347+00
01a2e193-50eb-7302-8d4b-24ebf67b15a4	5	0	notification.failed.v1	01a2e193-4e4d-722b-9abd-bd4913a4cce4	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2e193-4e4c-7072-88bd-811a92b7be35	01a2e193-4f4e-7536-958d-2e41cfbfc937	\N	2027-01-04 16:40:57.830347+00	2027-01-04 16:40:57.830347+00
01a2e193-51cb-734d-aa7c-dadca9c1e4dd	6	2	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	{"key": "", "kind": "order_cancelled"}	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-4f9e-72b4-ba69-ec04476d5c44	\N	2027-01-04 16:40:58.054088+00	2027-01-04 16:40:58.054088+00
01a2e193-52a4-77e1-8c52-c87da2c22ae7	7	2	notification.sent.v1	01a2e193-4e77-7557-b634-de66770db36a	1	{"key": "", "kind": "payment_refunded"}	01a2e193-4f92-7321-a0f6-d12d8dac6810	01a2e193-5005-739a-b39a-1fc47accc3a6	\N	2027-01-04 16:40:58.270351+00	2027-01-04 16:40:58.270351+00
01a2e193-58bb-767f-a354-84428023c4b8	8	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-5738-7028-ad90-49056fa7eb20	01a2e193-57be-70b8-8997-9e0cf7fcadeb	\N	2027-01-04 16:40:59.646338+00	2027-01-04 16:40:59.646338+00
01a2e193-5baf-71c3-8b64-ec9fc0720ef6	9	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-5b36-7149-884d-d2b2079469dc	01a2e193-5b6f-722b-8184-46ace48274fc	\N	2027-01-04 16:41:00.546334+00	2027-01-04 16:41:00.546334+00
01a2e193-5fe4-712f-ac14-88d01f4a8823	10	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	3	{"round": 3, "report": {"sent": {"01a2e193-50eb-7302-8d4b-24eadf81f5b8": "notification.sent.v1", "01a2e193-51cb-734d-aa7c-dadca9c1e4dd": "notification.sent.v1", "01a2e193-52a4-77e1-8c52-c87da2c22ae7": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": ["459b43fa-06c9-5576-baec-98cae793a264", "5f7669aa-0394-5d73-8806-3749a8064bef", "d5f92749-2f34-5002-9820-bbe2f6e91763"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e193-4f4f-7566-8aac-71637a40536e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment"}, "upcoming": [], "unfinished": []}}	01a2e193-5f07-75ed-a1a4-e36d420856ef	01a2e193-5f57-7087-ae7c-f1f68c812aba	\N	2027-01-04 16:41:01.56368+00	2027-01-04 16:41:01.56368+00
01a2e193-63da-7283-9a1b-d86b3a81995a	11	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	4	{"round": 4, "report": {"sent": {"01a2e193-50eb-7302-8d4b-24eadf81f5b8": "notification.sent.v1", "01a2e193-51cb-734d-aa7c-dadca9c1e4dd": "notification.sent.v1", "01a2e193-52a4-77e1-8c52-c87da2c22ae7": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e193-4f4f-7566-8aac-71637a40536e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment"}, "upcoming": [], "unfinished": []}}	01a2e193-62f6-7385-a521-e1a8dcf22916	01a2e193-6362-740b-b603-2ff7b793b420	\N	2027-01-04 16:41:02.588981+00	2027-01-04 16:41:02.588981+00
01a2e193-6813-77f2-860c-ad69aabf331d	12	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	5	{"round": 5, "report": {"sent": {"01a2e193-50eb-7302-8d4b-24eadf81f5b8": "notification.sent.v1", "01a2e193-51cb-734d-aa7c-dadca9c1e4dd": "notification.sent.v1", "01a2e193-52a4-77e1-8c52-c87da2c22ae7": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e193-4f4f-7566-8aac-71637a40536e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment"}, "upcoming": [], "unfinished": []}}	01a2e193-66db-75b7-ad8f-c73eaff30363	01a2e193-675a-725c-8911-6c4116ae01a3	\N	2027-01-04 16:41:03.645432+00	2027-01-04 16:41:03.645432+00
01a2e193-6b68-73a4-b4fd-134c6e26750a	13	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	6	{"round": 6, "report": {"sent": {"01a2e193-50eb-7302-8d4b-24eadf81f5b8": "notification.sent.v1", "01a2e193-51cb-734d-aa7c-dadca9c1e4dd": "notification.sent.v1", "01a2e193-52a4-77e1-8c52-c87da2c22ae7": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e193-4f4f-7566-8aac-71637a40536e": "order", "01a2e193-4f9e-72b4-ba69-ec04476d5c44": "order", "01a2e193-5005-739a-b39a-1fc47accc3a6": "payment"}, "upcoming": [], "unfinished": []}}	01a2e193-6ab9-73c9-9e7f-0de93e7b8e8b	01a2e193-6afa-74b7-8b33-0f1ecc334155	\N	2027-01-04 16:41:04.539497+00	2027-01-04 16:41:04.539497+00
01a2e193-7101-73f0-97d9-0d98e1ecf81b	14	0	notification.erasure_reported.v1	01a2e193-53ec-7796-b434-9342d4a27113	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]"}, "joined": "01a2e193-060a-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e193-6eaf-7624-bbcb-6516fb91f2d0	01a2e193-6f4b-70e8-9f9c-7217d366205a	\N	2027-01-04 16:41:05.909742+00	2027-01-04 16:41:05.909742+00
01a2e193-753e-74d9-b3d3-92299e80bdf9	16	2	notification.sent.v1	01a2e193-71a8-764a-881c-38106d99ac12	1	{"key": "", "kind": "order_confirmed"}	01a2e193-73df-7734-8773-6d3f4245c781	01a2e193-74d6-77aa-b1ad-d4724acaf722	\N	2027-01-04 16:41:07.126371+00	2027-01-04 16:41:07.126371+00
01a2e193-763c-718b-8332-edc75e8f74e7	17	1	notification.sent.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	{"key": "", "kind": "order_cancelled"}	01a2e193-7533-7602-b34c-5f518e18bfeb	01a2e193-753c-76f5-b620-c8283162e002	\N	2027-01-04 16:41:07.36032+00	2027-01-04 16:41:07.36032+00
01a2e193-735e-7156-a86d-4bcd193d7314	15	1	notification.sent.v1	01a2e193-7207-7138-aa19-9bac3047f895	1	{"key": "", "kind": "order_confirmed"}	01a2e193-7206-7055-9053-17847d625daf	01a2e193-7324-752f-bed6-eaa0f0c0ca5e	\N	2027-01-04 16:41:06.652214+00	2027-01-04 16:41:06.652214+00
01a2e193-7731-7491-88a3-7d4114207470	18	0	notification.sent.v1	01a2e193-7614-747a-bb93-bacfcf2ab1d8	1	{"key": "", "kind": "order_confirmed"}	01a2e193-7613-7773-9d95-f2e6a698fa20	01a2e193-7698-7146-a183-7b4e1a864abe	\N	2027-01-04 16:41:07.623798+00	2027-01-04 16:41:07.623798+00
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


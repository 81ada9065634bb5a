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
-- Name: address_corrections; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.address_corrections (
    id uuid NOT NULL,
    notification_id uuid NOT NULL,
    order_id uuid NOT NULL,
    rejected_recipient text NOT NULL,
    corrected_recipient text NOT NULL,
    corrected_by text NOT NULL,
    corrected_at timestamp with time zone NOT NULL
);


ALTER TABLE public.address_corrections OWNER TO notification_owner;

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
-- Data for Name: address_corrections; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.address_corrections (id, notification_id, order_id, rejected_recipient, corrected_recipient, corrected_by, corrected_at) FROM stdin;
\.


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0005_address_corrections
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
5	0005_address_corrections	0001	2027-01-04 20:20:47.774168+00	0005_address_corrections.py	5d23bb329b8f4c181c1cb14eb89296b5c5ffff04d44190dbb5b15b8f6bd751c8
4	0004_digest	0001	2027-01-04 20:20:47.774168+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4
3	0003_keys	0001	2027-01-04 20:20:47.774168+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73
2	0002	0001	2027-01-04 20:20:47.774168+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615
1	0001	0001	2027-01-04 20:20:47.774168+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for) FROM stdin;
01a2e25c-af9d-739e-a4f5-81452339ca97	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-04 20:20:47.774168+00
0002_retry_state	\N	2027-01-04 20:20:47.774168+00
0003_effect_scheduling	\N	2027-01-04 20:20:47.774168+00
0004_relay_recovery	\N	2027-01-04 20:20:47.774168+00
0005_migration_files	\N	2027-01-04 20:20:47.774168+00
0006_erasures	\N	2027-01-04 20:20:47.774168+00
0007_sidecar_origin	\N	2027-01-04 20:20:47.774168+00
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
01a2e25c-ac92-7016-9136-7a1d668722c4	1	mail	01a2e25c-abcd-70f7-80c2-65ce472faf40	e093dc80-0e7e-55c1-9f9a-c858e59f262f	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-abcd-70f7-80c2-65ce472faf40", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e25c-ac00-75c9-b48c-c5ef78aa16eb	01a2e25c-ac12-724f-8ffd-8a17721c8cbc	\N	1	0	2027-01-04 20:20:53.951698+00	2027-01-04 20:20:53.951698+00	\N	\N	2027-01-04 20:20:54.235291+00	done	voided	f
01a2e25c-ace2-710c-b2ac-a5734085e980	2	mail	01a2e25c-ab20-7158-8d1f-4d5245904d74	26c532eb-04e3-558f-b7b1-dec60e671784	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-ab20-7158-8d1f-4d5245904d74", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e25c-ab20-7158-8d1f-4d51437c7421	01a2e25c-ac83-7024-ac96-999772d43dea	\N	1	0	2027-01-04 20:20:54.103695+00	2027-01-04 20:20:54.103695+00	\N	\N	2027-01-04 20:20:54.235291+00	done	paid	f
01a2e25c-ace2-710c-b2ac-a574f8a7fa4d	3	mail	01a2e25c-ab76-71a8-ab0c-1da26677e174	ef7aa987-2296-5357-a76b-02666cc6f785	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-ab76-71a8-ab0c-1da26677e174", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e25c-ab76-71a8-ab0c-1da119470afb	01a2e25c-acab-7597-be25-3cd788a41280	\N	1	0	2027-01-04 20:20:54.103695+00	2027-01-04 20:20:54.103695+00	\N	\N	2027-01-04 20:20:54.235291+00	done	declined	f
01a2e25c-ace3-77ff-81b7-e558928f62c8	5	mail	01a2e25c-ab8a-75c3-ae45-3878fa17effb	2542235b-71b7-51e9-8452-0bcb7493fd2b	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-ab8a-75c3-ae45-3878fa17effb", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	3	01a2e25c-ab89-725e-ae53-07883bcbfea1	01a2e25c-acab-7597-be25-3cd9b8dd4c32	\N	1	0	2027-01-04 20:20:54.103695+00	2027-01-04 20:20:54.103695+00	\N	\N	2027-01-04 20:20:54.235291+00	done	unreachable	f
01a2e25c-ca50-7322-9080-59d988a2c346	8	mail	01a2e25c-c9f9-72ad-8743-2c789ac31735	fa169b25-ad7e-51ff-8f17-cbd2fa288f2e	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-c9f9-72ad-8743-2c789ac31735", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	01a2e25c-ca44-70bf-8830-544f87aa1955	\N	1	0	2027-01-04 20:21:01.647619+00	2027-01-04 20:21:01.647619+00	\N	\N	2027-01-04 20:21:01.732755+00	done	awaiting-refund	f
01a2e25c-ace3-77ff-81b7-e557e0bb556e	4	mail	01a2e25c-abaf-708f-9d02-5f2081b147cc	e4864301-480f-50d7-b070-0d5309b70a70	{}	0	01a2e25c-aba6-7062-bb5a-316e44495eea	01a2e25c-acab-7597-be25-3cd828fc8e9a	\N	1	0	2027-01-04 20:20:54.103695+00	2027-01-04 20:20:54.103695+00	\N	\N	2027-01-04 20:20:54.235291+00	done	refunded	f
01a2e25c-ad8e-72e8-8bfe-7ba5c84618d6	6	mail	01a2e25c-abaf-708f-9d02-5f2081b147cc	55f7243d-5cdc-576b-bc21-453553b93b53	{}	0	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad45-7646-a65a-973c8a4cdf30	\N	1	0	2027-01-04 20:20:54.26961+00	2027-01-04 20:20:54.26961+00	\N	\N	2027-01-04 20:20:54.343236+00	done	refunded	f
01a2e25c-adbe-7173-87de-d071eb82d300	7	mail	01a2e25c-abaf-708f-9d02-5f2081b147cc	1427d6b3-6106-51bb-ba6f-bb050cefc20d	{}	0	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad99-77b9-8b60-3ca3add83ee8	\N	1	0	2027-01-04 20:20:54.330277+00	2027-01-04 20:20:54.330277+00	\N	\N	2027-01-04 20:20:54.391799+00	done	refunded	f
01a2e25c-cb30-722d-a0cb-eb125d55fd39	9	mail	01a2e25c-c9dc-737c-b314-ce77bb7db74f	4c9fbb33-7cdb-57b9-8874-d410ece5b047	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-c9dc-737c-b314-ce77bb7db74f", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	3	01a2e25c-caf3-7139-af23-f6041f3534ff	01a2e25c-cb28-76cd-bfb8-a1b1b60c0538	\N	1	0	2027-01-04 20:21:01.871934+00	2027-01-04 20:21:01.871934+00	\N	\N	2027-01-04 20:21:02.024642+00	done	authenticated	f
01a2e25c-cb9c-71d3-94ec-0127d9543ba0	10	mail	01a2e25c-c9f9-72ad-8743-2c789ac31735	036b9538-ea9d-5d4a-aa87-6e441243350c	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-c9f9-72ad-8743-2c789ac31735", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e25c-cb7a-7153-b302-9f24e8d0fa82	01a2e25c-cb7c-70c3-b53f-47a5361f005c	\N	1	0	2027-01-04 20:21:01.976967+00	2027-01-04 20:21:01.976967+00	\N	\N	2027-01-04 20:21:02.024642+00	done	awaiting-refund	f
01a2e25c-cc73-70ea-aa1f-f13a79766d1a	11	mail	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	e3c04a51-5ecd-51be-9576-a2262ec4e40c	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-cc14-74b8-b10f-950c1ca3ec79", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2e25c-cc13-73e6-9ba8-024261d6b0db	01a2e25c-cc6d-7275-bccc-390ab9efb04b	\N	1	0	2027-01-04 20:21:02.194805+00	2027-01-04 20:21:02.194805+00	\N	\N	2027-01-04 20:21:02.229622+00	done	refunding	f
01a2e25c-ce4b-7128-9f4c-b90a26bee90a	12	mail	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	4a1f92df-cee9-5353-9c84-5554405ee825	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-cdae-713f-a1d2-cfcfc7a681bc", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e25c-ce36-707d-900b-d8b80afc7f37	01a2e25c-ce38-7709-a431-d9902d87a43e	\N	6	0	2027-01-04 20:21:02.662283+00	2027-01-04 20:21:25.321087+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
01a2e25c-ce5b-771a-b776-b7f3b2034e3e	13	mail	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	4711ee51-afa0-5924-9ea0-22a14835cf6c	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e25c-cc14-74b8-b10f-950c1ca3ec79", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e25c-ce42-7714-9416-053b28eeba1b	01a2e25c-ce46-7504-9f76-6cb779bf6aeb	\N	6	0	2027-01-04 20:21:02.682971+00	2027-01-04 20:21:26.031513+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-04 20:20:47.774168+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	4a1bc0d0-481a-40e3-bf30-e5dc7e1ac28d	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270104 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e25c-ac12-724f-8ffd-8a17721c8cbc	1	order	order.cancelled.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	2	1	2027-01-04 20:20:53.951698+00
01a2e25c-ac83-7024-ac96-999772d43dea	2	order	order.confirmed.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	2	1	2027-01-04 20:20:54.103695+00
01a2e25c-acab-7597-be25-3cd788a41280	3	order	order.cancelled.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	2	1	2027-01-04 20:20:54.103695+00
01a2e25c-acab-7597-be25-3cd828fc8e9a	4	order	order.confirmed.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	2	1	2027-01-04 20:20:54.103695+00
01a2e25c-acab-7597-be25-3cd9b8dd4c32	5	order	order.confirmed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	2	1	2027-01-04 20:20:54.103695+00
01a2e25c-ad45-7646-a65a-973c8a4cdf30	6	order	order.cancelled.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	3	1	2027-01-04 20:20:54.26961+00
01a2e25c-ad99-77b9-8b60-3ca3add83ee8	7	payment	payment.refunded.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	2	1	2027-01-04 20:20:54.330277+00
01a2e25c-b23f-736c-8229-6066ffff0ae2	8	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	1	2027-01-04 20:20:55.512032+00
01a2e25c-b5db-7290-ae1c-afcf52c052bb	9	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	1	2027-01-04 20:20:56.432238+00
01a2e25c-b9c3-7241-90e2-f663cc58c87a	10	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	1	2027-01-04 20:20:57.421605+00
01a2e25c-bda7-74e7-9e0c-1904f39ae772	11	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	1	2027-01-04 20:20:58.419187+00
01a2e25c-c1a0-76b8-82d5-fdf7bc2bf34d	12	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	1	2027-01-04 20:20:59.443438+00
01a2e25c-c568-7087-89c1-aea9ee462cc8	13	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	1	2027-01-04 20:21:00.402434+00
01a2e25c-c96d-7562-98d3-23143e142d9a	14	order	erasure.requested.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	1	2027-01-04 20:21:01.430924+00
01a2e25c-ca44-70bf-8830-544f87aa1955	15	order	order.confirmed.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	2	1	2027-01-04 20:21:01.647619+00
01a2e25c-cb28-76cd-bfb8-a1b1b60c0538	16	order	order.confirmed.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	2	1	2027-01-04 20:21:01.871934+00
01a2e25c-cb7c-70c3-b53f-47a5361f005c	17	order	order.cancelled.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	3	1	2027-01-04 20:21:01.976967+00
01a2e25c-cc6d-7275-bccc-390ab9efb04b	18	order	order.confirmed.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	2	1	2027-01-04 20:21:02.194805+00
01a2e25c-ce38-7709-a431-d9902d87a43e	19	order	order.cancelled.v1	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	2	1	2027-01-04 20:21:02.662283+00
01a2e25c-ce46-7504-9f76-6cb779bf6aeb	20	order	order.cancelled.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	3	1	2027-01-04 20:21:02.682971+00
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
vm:8420	t	2027-01-04 20:20:52.499748+00	2027-01-04 20:21:00.526937+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
2542235b-71b7-51e9-8452-0bcb7493fd2b	3	1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		b8c79fd7-f59b-5c61-a3b3-8132934491b7
e093dc80-0e7e-55c1-9f9a-c858e59f262f	0	1	01a2e25c-abcd-70f7-80c2-65ce472faf40	voided	order_cancelled	sent	\N	voided@mail.example		1d6a0795-476c-5268-9587-8f093ba97d6c
ef7aa987-2296-5357-a76b-02666cc6f785	0	1	01a2e25c-ab76-71a8-ab0c-1da26677e174	declined	order_cancelled	sent	\N	declined@mail.example		efac0799-aa1a-5bf1-8761-ec2b1497c405
26c532eb-04e3-558f-b7b1-dec60e671784	0	1	01a2e25c-ab20-7158-8d1f-4d5245904d74	paid	order_confirmed	sent	\N	paid@mail.example		795aa501-d510-5e3e-b562-9d48140999b3
e4864301-480f-50d7-b070-0d5309b70a70	0	1	01a2e25c-abaf-708f-9d02-5f2081b147cc	refunded	order_confirmed	sent	\N	[erased]		\N
55f7243d-5cdc-576b-bc21-453553b93b53	0	1	01a2e25c-abaf-708f-9d02-5f2081b147cc	refunded	order_cancelled	sent	\N	[erased]		\N
1427d6b3-6106-51bb-ba6f-bb050cefc20d	0	1	01a2e25c-abaf-708f-9d02-5f2081b147cc	refunded	payment_refunded	sent	\N	[erased]		\N
fa169b25-ad7e-51ff-8f17-cbd2fa288f2e	1	1	01a2e25c-c9f9-72ad-8743-2c789ac31735	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		c6b28148-052b-5256-bee4-091c984669fb
4c9fbb33-7cdb-57b9-8874-d410ece5b047	3	1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	authenticated	order_confirmed	sent	\N	authenticated@mail.example		6e9766bf-1018-5351-8bef-76e3b78c7c09
036b9538-ea9d-5d4a-aa87-6e441243350c	1	1	01a2e25c-c9f9-72ad-8743-2c789ac31735	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		3b206517-4f6b-5460-965e-2b1ba92f71ad
e3c04a51-5ecd-51be-9576-a2262ec4e40c	1	1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	refunding	order_confirmed	sent	\N	refunding@mail.example		0e3c9b2e-aa84-502b-8ec7-8ee39126c6f2
4a1f92df-cee9-5353-9c84-5554405ee825	0	0	01a2e25c-cdae-713f-a1d2-cfcfc7a681bc	voiding	order_cancelled	waiting	\N	voiding@mail.example		c996ab91-6ada-59a6-b64a-548c48a3a63e
4711ee51-afa0-5924-9ea0-22a14835cf6c	1	0	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	refunding	order_cancelled	waiting	\N	refunding@mail.example		65156b1c-0ae5-58a5-b666-a47d70317f0c
\.


--
-- Data for Name: outbox_20270104; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270104 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2e25c-ad63-73c1-a4b3-e648f1c94525	1	0	notification.sent.v1	01a2e25c-abcd-70f7-80c2-65ce472faf40	1	{"key": "", "kind": "order_cancelled"}	01a2e25c-ac00-75c9-b48c-c5ef78aa16eb	01a2e25c-ac12-724f-8ffd-8a17721c8cbc	\N	2027-01-04 20:20:54.235291+00	2027-01-04 20:20:54.235291+00
01a2e25c-ad63-73c1-a4b3-e6498f122dd5	2	0	notification.sent.v1	01a2e25c-ab76-71a8-ab0c-1da26677e174	1	{"key": "", "kind": "order_cancelled"}	01a2e25c-ab76-71a8-ab0c-1da119470afb	01a2e25c-acab-7597-be25-3cd788a41280	\N	2027-01-04 20:20:54.235291+00	2027-01-04 20:20:54.235291+00
01a2e25c-ad63-73c1-a4b3-e64a6be09731	3	3	notification.failed.v1	01a2e25c-ab8a-75c3-ae45-3878fa17effb	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2e25c-ab89-725e-ae53-07883bcbfea1	01a2e25c-acab-7597-be25-3cd9b8dd4c32	\N	2027-01-04 20:20:54.235291+00	2027-01-04 20:20:54.235291+00
01a2e25c-ad63-73c1-a4b3-e64b7dc4b879	4	0	notification.sent.v1	01a2e25c-ab20-7158-8d1f-4d5245904d74	1	{"key": "", "kind": "order_confirmed"}	01a2e25c-ab20-7158-8d1f-4d51437c7421	01a2e25c-ac83-7024-ac96-999772d43dea	\N	2027-01-04 20:20:54.235291+00	2027-01-04 20:20:54.235291+00
01a2e25c-ad63-73c1-a4b3-e64c5785a446	5	0	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	{"key": "", "kind": "order_confirmed"}	01a2e25c-aba6-7062-bb5a-316e44495eea	01a2e25c-acab-7597-be25-3cd828fc8e9a	\N	2027-01-04 20:20:54.235291+00	2027-01-04 20:20:54.235291+00
01a2e25c-adca-7542-a7dc-6938eb248dc0	6	0	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	{"key": "", "kind": "order_cancelled"}	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad45-7646-a65a-973c8a4cdf30	\N	2027-01-04 20:20:54.343236+00	2027-01-04 20:20:54.343236+00
01a2e25c-adfd-71e6-b08a-123e43121d04	7	0	notification.sent.v1	01a2e25c-abaf-708f-9d02-5f2081b147cc	1	{"key": "", "kind": "payment_refunded"}	01a2e25c-ad43-7439-8ca3-a3310cc08dfc	01a2e25c-ad99-77b9-8b60-3ca3add83ee8	\N	2027-01-04 20:20:54.391799+00	2027-01-04 20:20:54.391799+00
01a2e25c-b28e-7377-87c5-5d35f8400d84	8	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-b1dd-7279-954c-3b5ae7157855	01a2e25c-b23f-736c-8229-6066ffff0ae2	\N	2027-01-04 20:20:55.512032+00	2027-01-04 20:20:55.512032+00
01a2e25c-b611-7236-a096-4c2174f72d94	9	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-b5ba-71f3-9436-df581d008608	01a2e25c-b5db-7290-ae1c-afcf52c052bb	\N	2027-01-04 20:20:56.432238+00	2027-01-04 20:20:56.432238+00
01a2e25c-b9de-758d-b0be-72bd4cf01e0a	10	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	3	{"round": 3, "report": {"sent": {"01a2e25c-ad63-73c1-a4b3-e64c5785a446": "notification.sent.v1", "01a2e25c-adca-7542-a7dc-6938eb248dc0": "notification.sent.v1", "01a2e25c-adfd-71e6-b08a-123e43121d04": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": ["1427d6b3-6106-51bb-ba6f-bb050cefc20d", "55f7243d-5cdc-576b-bc21-453553b93b53", "e4864301-480f-50d7-b070-0d5309b70a70"], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e25c-acab-7597-be25-3cd828fc8e9a": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e25c-b995-75f2-a282-ad3361d61572	01a2e25c-b9c3-7241-90e2-f663cc58c87a	\N	2027-01-04 20:20:57.421605+00	2027-01-04 20:20:57.421605+00
01a2e25c-bdc9-73f1-8005-e26df367e9b0	11	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	4	{"round": 4, "report": {"sent": {"01a2e25c-ad63-73c1-a4b3-e64c5785a446": "notification.sent.v1", "01a2e25c-adca-7542-a7dc-6938eb248dc0": "notification.sent.v1", "01a2e25c-adfd-71e6-b08a-123e43121d04": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e25c-acab-7597-be25-3cd828fc8e9a": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e25c-bd82-775b-96c1-6eda8bb9d18e	01a2e25c-bda7-74e7-9e0c-1904f39ae772	\N	2027-01-04 20:20:58.419187+00	2027-01-04 20:20:58.419187+00
01a2e25c-c1da-72ef-95a2-8d6d8743de07	12	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	5	{"round": 5, "report": {"sent": {"01a2e25c-ad63-73c1-a4b3-e64c5785a446": "notification.sent.v1", "01a2e25c-adca-7542-a7dc-6938eb248dc0": "notification.sent.v1", "01a2e25c-adfd-71e6-b08a-123e43121d04": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e25c-acab-7597-be25-3cd828fc8e9a": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e25c-c16c-77a4-bdbc-2764d4e2dccc	01a2e25c-c1a0-76b8-82d5-fdf7bc2bf34d	\N	2027-01-04 20:20:59.443438+00	2027-01-04 20:20:59.443438+00
01a2e25c-c586-77b7-a7ff-ac425b3635dc	13	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	6	{"round": 6, "report": {"sent": {"01a2e25c-ad63-73c1-a4b3-e64c5785a446": "notification.sent.v1", "01a2e25c-adca-7542-a7dc-6938eb248dc0": "notification.sent.v1", "01a2e25c-adfd-71e6-b08a-123e43121d04": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e25c-acab-7597-be25-3cd828fc8e9a": "order", "01a2e25c-ad45-7646-a65a-973c8a4cdf30": "order", "01a2e25c-ad99-77b9-8b60-3ca3add83ee8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e25c-c54d-7303-9baa-f20444d1a362	01a2e25c-c568-7087-89c1-aea9ee462cc8	\N	2027-01-04 20:21:00.402434+00	2027-01-04 20:21:00.402434+00
01a2e25c-c98f-7501-bb8f-a2965f6873da	14	0	notification.erasure_reported.v1	01a2e25c-af9d-739e-a4f5-81452339ca97	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e25c-941e-0000-0000-000000000000", "related": [], "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e25c-c93b-739b-a25e-5164c168fe14	01a2e25c-c96d-7562-98d3-23143e142d9a	\N	2027-01-04 20:21:01.430924+00	2027-01-04 20:21:01.430924+00
01a2e25c-caa7-7037-9664-898f5428646c	15	1	notification.sent.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	{"key": "", "kind": "order_confirmed"}	01a2e25c-c9f8-77ed-b4dd-581b0ef5d4f6	01a2e25c-ca44-70bf-8830-544f87aa1955	\N	2027-01-04 20:21:01.732755+00	2027-01-04 20:21:01.732755+00
01a2e25c-cbca-771d-a44a-d78490eb215b	16	3	notification.sent.v1	01a2e25c-c9dc-737c-b314-ce77bb7db74f	1	{"key": "", "kind": "order_confirmed"}	01a2e25c-caf3-7139-af23-f6041f3534ff	01a2e25c-cb28-76cd-bfb8-a1b1b60c0538	\N	2027-01-04 20:21:02.024642+00	2027-01-04 20:21:02.024642+00
01a2e25c-cbca-771d-a44a-d78514c1da5a	17	1	notification.sent.v1	01a2e25c-c9f9-72ad-8743-2c789ac31735	1	{"key": "", "kind": "order_cancelled"}	01a2e25c-cb7a-7153-b302-9f24e8d0fa82	01a2e25c-cb7c-70c3-b53f-47a5361f005c	\N	2027-01-04 20:21:02.024642+00	2027-01-04 20:21:02.024642+00
01a2e25c-cc96-7103-bbed-6d8cac3577ff	18	1	notification.sent.v1	01a2e25c-cc14-74b8-b10f-950c1ca3ec79	1	{"key": "", "kind": "order_confirmed"}	01a2e25c-cc13-73e6-9ba8-024261d6b0db	01a2e25c-cc6d-7275-bccc-390ab9efb04b	\N	2027-01-04 20:21:02.229622+00	2027-01-04 20:21:02.229622+00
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
2	t	vm:8420	1
0	t	vm:8420	1
3	t	vm:8420	1
1	t	vm:8420	1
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 5, true);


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
-- Name: address_corrections address_corrections_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.address_corrections
    ADD CONSTRAINT address_corrections_pkey PRIMARY KEY (id);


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
-- Name: address_corrections_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX address_corrections_subject ON public.address_corrections USING btree (order_id);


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
-- Name: TABLE address_corrections; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.address_corrections TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.address_corrections TO notification_app;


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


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
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_end_dead_letter() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
    AS $$
    BEGIN
        DELETE FROM parked WHERE id = NEW.id AND source = 'effect';
        IF FOUND THEN
            PERFORM FROM quarantine WHERE subject = NEW.subject FOR UPDATE;
            DELETE FROM quarantine
            WHERE subject = NEW.subject AND NOT EXISTS (SELECT FROM parked WHERE subject = NEW.subject);
        END IF;
        RETURN NULL;
    END $$;


ALTER FUNCTION public.chassis_end_dead_letter() OWNER TO notification_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_record_deletion() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
    BEGIN
        INSERT INTO chassis_deleted SELECT link, OLD.id FROM jsonb_extract_path_text(to_jsonb(OLD), TG_ARGV[0]) AS link
        WHERE link IS NOT NULL ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;


ALTER FUNCTION public.chassis_record_deletion() OWNER TO notification_owner;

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
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: notification_owner
--

CREATE FUNCTION public.chassis_track_deletions(target regclass, link text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    SET lock_timeout TO '1s'
    AS $$
    DECLARE
        own name := 'chassis_deleted_' || link;
    BEGIN
        IF EXISTS (SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
           AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = own) THEN
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(own) || ' AFTER DELETE ON ' || target
                || ' FOR EACH ROW EXECUTE FUNCTION chassis_record_deletion(' || quote_literal(link) || ')';
        END IF;
    END $$;


ALTER FUNCTION public.chassis_track_deletions(target regclass, link text) OWNER TO notification_owner;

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
    checksum text,
    fingerprint text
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
-- Name: chassis_carried; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE public.chassis_carried OWNER TO notification_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: public; Owner: notification_owner
--

ALTER TABLE public.chassis_carried ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.chassis_carried_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: chassis_carried_tables; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE public.chassis_carried_tables OWNER TO notification_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE public.chassis_deleted OWNER TO notification_owner;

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
    waiting_for jsonb NOT NULL,
    erased_at timestamp with time zone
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
-- Name: chassis_subscriptions; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_subscriptions OWNER TO notification_owner;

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
-- Name: inbox_20270105; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.inbox_20270105 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270105 OWNER TO notification_owner;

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
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO notification_owner;

--
-- Name: outbox_20270105; Type: TABLE; Schema: public; Owner: notification_owner
--

CREATE TABLE public.outbox_20270105 (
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
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
);


ALTER TABLE public.outbox_20270105 OWNER TO notification_owner;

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
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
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
-- Name: inbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
5	0005_address_corrections	0001	2027-01-05 22:32:45.16647+00	0005_address_corrections.py	5d23bb329b8f4c181c1cb14eb89296b5c5ffff04d44190dbb5b15b8f6bd751c8	68ada4b95ab0dadd65519383eeb9acd4bfc4f0793e78c83ed1823c1b0f24a1aa
4	0004_digest	0001	2027-01-05 22:32:45.16647+00	0004_digest.py	9eafd565a88d5cfe476ba3f5783c917ebbfe94b2b182b110ef66efc1fc59f8c4	3965a384a520453fbffecea470ee4ba371e3f61a4a44ec52c2cf9cefe6d5e175
3	0003_keys	0001	2027-01-05 22:32:45.16647+00	0003_keys.py	a38e0309715c77de1a1f7903c96fb91e386a79a49f080a2b713ada3dc4860f73	b6de0a610389cc769b4b2db88fad0b6a41057e78050eee3d052c5a17a24eaa9a
2	0002	0001	2027-01-05 22:32:45.16647+00	0002_first_mails.py	73ba432a12a22022da076e82b998a450b097de35be77bced1fad859651c33615	5593d036bae0d0649d4b861ef35d2778caf15dceda22f0fb645ceb232c5be7fb
1	0001	0001	2027-01-05 22:32:45.16647+00	0001_first.py	d9388881f8f7a67129ca3aca10d20b3a044685c8a247144c4d04770920200f57	90fb5bdb3c14f8aa7ada2f08e8bdace03343a9a4394828c1d2527836eb256690
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_carried_tables (name) FROM stdin;
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
01a2e7fb-ee71-7184-980f-5e71249922cc	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]	2027-01-05 22:33:02.477612+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-05 22:32:45.16647+00
0002_retry_state	\N	2027-01-05 22:32:45.16647+00
0003_effect_scheduling	\N	2027-01-05 22:32:45.16647+00
0004_relay_recovery	\N	2027-01-05 22:32:45.16647+00
0005_migration_files	\N	2027-01-05 22:32:45.16647+00
0006_erasures	\N	2027-01-05 22:32:45.16647+00
0007_sidecar_origin	\N	2027-01-05 22:32:45.16647+00
0008_superseded_dead_letters	\N	2027-01-05 22:32:45.16647+00
0009_migration_fingerprints	\N	2027-01-05 22:32:45.16647+00
0010_erased_copies	\N	2027-01-05 22:32:45.16647+00
0011_carried_rows	\N	2027-01-05 22:32:45.16647+00
0012_subscriptions	\N	2027-01-05 22:32:45.16647+00
0013_late_events	\N	2027-01-05 22:32:45.16647+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_subscriptions (type, since) FROM stdin;
erasure.requested.v1	2027-01-05 22:32:45.16647+00
order.cancelled.v1	2027-01-05 22:32:45.16647+00
order.confirmed.v1	2027-01-05 22:32:45.16647+00
payment.refund_owed.v1	2027-01-05 22:32:45.16647+00
payment.refund_settled.v1	2027-01-05 22:32:45.16647+00
payment.refunded.v1	2027-01-05 22:32:45.16647+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2e7fb-e97a-7f79-94a7-55ff62ae1b69	1	mail	01a2e7fb-e93a-7624-b315-8e5394f6daf7	eb22cb54-a4ef-5202-afde-273b3caad6ac	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e7fb-e93a-7624-b315-8e5394f6daf7", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	3	01a2e7fb-e973-7275-85a3-6dae9d004e42	01a2e7fb-e979-723d-a8d3-0998647a9426	\N	1	0	2027-01-05 22:32:55.986613+00	2027-01-05 22:32:55.986613+00	\N	\N	2027-01-05 22:32:56.213226+00	done	voided	f
01a2e7fb-e8c2-79cd-9b08-81c7292c24d4	2	mail	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	ed65dc79-93a4-5a4d-848c-585801e55043	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e7fb-e879-77c6-9969-9bb4b9f3cb56", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	01a2e7fb-e8c1-778c-8a8f-9e38b5f7ef53	\N	1	0	2027-01-05 22:32:56.128637+00	2027-01-05 22:32:56.128637+00	\N	\N	2027-01-05 22:32:56.300877+00	done	paid	f
01a2e7fb-e8ea-789a-935e-791eb17bebde	3	mail	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	eead4c86-05b9-54df-b0ff-b090c2a9f976	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2e7fb-e8df-7120-a0f0-3a04d562e0f1", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	1	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	01a2e7fb-e8e9-7009-85d4-7c6ab1eab5bd	\N	1	0	2027-01-05 22:32:56.159496+00	2027-01-05 22:32:56.159496+00	\N	\N	2027-01-05 22:32:56.300877+00	done	declined	f
01a2e7fb-e90d-7530-b896-1081aca4fa52	4	mail	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	630bb708-8f3e-595c-ac8b-63e6d7caa4f0	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	1	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	01a2e7fb-e90c-7ca8-8e15-6459648ec89a	\N	1	0	2027-01-05 22:32:56.159496+00	2027-01-05 22:32:56.159496+00	\N	\N	2027-01-05 22:32:56.300877+00	done	unreachable	f
01a2e7fc-0c8e-7c3f-ac7e-ef9ab4d37e0c	8	mail	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	da05c325-e7c0-5176-896a-8d41bf88223b	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-0c7f-751c-99b3-e7da71a368f0", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	0	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	01a2e7fc-0c8d-7c4f-9da6-261d4a1fa209	\N	1	0	2027-01-05 22:33:05.121314+00	2027-01-05 22:33:05.121314+00	\N	\N	2027-01-05 22:33:05.174236+00	done	awaiting-refund	f
01a2e7fb-e92f-786c-b796-e1cc994644ab	5	mail	01a2e7fb-e920-706d-8d3e-8f166da98048	e6eef7c3-b049-573a-bedd-9d9cc6a6afe9	{}	0	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	01a2e7fb-e92e-7541-925d-501524fe33de	\N	1	0	2027-01-05 22:32:56.183184+00	2027-01-05 22:32:56.183184+00	\N	\N	2027-01-05 22:32:56.300877+00	done	refunded	f
01a2e7fb-ea9e-7e7d-864e-4a1c81a1cd4f	6	mail	01a2e7fb-e920-706d-8d3e-8f166da98048	cc54272a-9746-5973-b897-7d7a2a8710c9	{}	0	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9d-7709-9a28-16b63b813eb9	\N	1	0	2027-01-05 22:32:56.262032+00	2027-01-05 22:32:56.262032+00	\N	\N	2027-01-05 22:32:56.351678+00	done	refunded	f
01a2e7fb-eaa0-7bea-807f-f6bc4a3f0d24	7	mail	01a2e7fb-e920-706d-8d3e-8f166da98048	85fc6e90-60ec-5de0-b0eb-c69cf0dca033	{}	0	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8	\N	1	0	2027-01-05 22:32:56.446657+00	2027-01-05 22:32:56.446657+00	\N	\N	2027-01-05 22:32:56.567959+00	done	refunded	f
01a2e7fc-0dbc-7318-b7d0-80f92226dc5a	9	mail	01a2e7fc-0c25-73f1-94ad-95481246f716	3b1f5524-68c0-5300-9cea-152d490a4147	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-0c25-73f1-94ad-95481246f716", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e7fc-0dce-73c1-b785-d1a5dbf4527e	01a2e7fc-0dbb-7777-9678-37e3a12e7ca2	\N	1	0	2027-01-05 22:33:05.483092+00	2027-01-05 22:33:05.483092+00	\N	\N	2027-01-05 22:33:05.592861+00	done	authenticated	f
01a2e7fc-0f59-7e74-b5ec-f3dc66ebe022	10	mail	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	f2d14a5c-ecc1-5695-b111-9424eb3580ba	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-0c7f-751c-99b3-e7da71a368f0", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	0	01a2e7fc-0f4e-774b-a60f-c5ab926ba7fb	01a2e7fc-0f58-737f-a05c-6a7f2ab50904	\N	1	0	2027-01-05 22:33:05.650655+00	2027-01-05 22:33:05.650655+00	\N	\N	2027-01-05 22:33:05.811283+00	done	awaiting-refund	f
01a2e7fc-1075-7e15-ab1f-f7e2706633e9	11	mail	01a2e7fc-1067-75a9-8bf2-fc013465df4e	17cb63de-cfb0-5a2d-90e6-2af7e03fb391	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-1067-75a9-8bf2-fc013465df4e", "reply_to": "", "template": "order_confirmed", "mail_from": "", "amount_cents": 4500}	2	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	01a2e7fc-1074-70de-ae45-b2898dfa20d2	\N	1	0	2027-01-05 22:33:06.022209+00	2027-01-05 22:33:06.022209+00	\N	\N	2027-01-05 22:33:06.043964+00	done	refunding	f
01a2e7fc-1442-7667-ba6f-befe0cd7ef67	13	mail	01a2e7fc-1067-75a9-8bf2-fc013465df4e	b2bb6677-86e0-5c5b-98ed-f5d28ce8b878	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-1067-75a9-8bf2-fc013465df4e", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	2	01a2e7fc-143b-772c-8cae-b477b767c2e9	01a2e7fc-1441-7670-8913-4b69e7be9380	\N	6	0	2027-01-05 22:33:06.930825+00	2027-01-05 22:33:34.150985+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	refunding	f
01a2e7fc-1413-7641-aaac-6349e56542c3	12	mail	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	b5755bdd-6187-5dd4-8d9e-60f48efad707	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2e7fc-13b2-7066-9fee-dd1abc9db5aa", "reply_to": "", "template": "order_cancelled", "mail_from": "", "amount_cents": 4500}	2	01a2e7fc-1407-77d8-85c8-8bbd20be90a8	01a2e7fc-1412-751d-9f23-76f4fc6ba4e2	\N	6	0	2027-01-05 22:33:06.865812+00	2027-01-05 22:33:30.952873+00	\N	\N	\N	RetryableError: cannot reach the mail server: Timed out waiting for server ready message	voiding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-05 22:33:00.724209+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	09771f14-9e21-4a84-a1ee-375b1c62fbe3	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270105; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20270105 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e7fb-e979-723d-a8d3-0998647a9426	1	order	order.cancelled.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	2	1	2027-01-05 22:32:55.986613+00
01a2e7fb-e8c1-778c-8a8f-9e38b5f7ef53	2	order	order.confirmed.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	2	1	2027-01-05 22:32:56.128637+00
01a2e7fb-e8e9-7009-85d4-7c6ab1eab5bd	3	order	order.cancelled.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	2	1	2027-01-05 22:32:56.159496+00
01a2e7fb-e90c-7ca8-8e15-6459648ec89a	4	order	order.confirmed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	2	1	2027-01-05 22:32:56.159496+00
01a2e7fb-e92e-7541-925d-501524fe33de	5	order	order.confirmed.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	2	1	2027-01-05 22:32:56.183184+00
01a2e7fb-ea9d-7709-9a28-16b63b813eb9	6	order	order.cancelled.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	3	1	2027-01-05 22:32:56.262032+00
01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8	7	payment	payment.refunded.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	2	1	2027-01-05 22:32:56.446657+00
01a2e7fb-efe9-7525-a659-31e5fa176d84	8	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	1	2027-01-05 22:32:57.632079+00
01a2e7fb-f7c3-7776-af6e-1161f0ccbab0	9	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	1	2027-01-05 22:32:59.626501+00
01a2e7fb-fb2f-76bd-a1e9-b3faf28554b7	10	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	1	2027-01-05 22:33:00.513386+00
01a2e7fb-ffab-75bc-af90-32ef31a71445	11	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	1	2027-01-05 22:33:01.641663+00
01a2e7fc-02ee-77d5-b3d7-f33a6bba37b6	12	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	1	2027-01-05 22:33:02.477612+00
01a2e7fc-06d6-703a-a6fb-3d72ff253f4d	13	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	1	2027-01-05 22:33:03.463932+00
01a2e7fc-0ad6-766e-b2e4-528e8ace37bf	14	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	1	2027-01-05 22:33:04.518927+00
01a2e7fc-0c8d-7c4f-9da6-261d4a1fa209	15	order	order.confirmed.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	2	1	2027-01-05 22:33:05.121314+00
01a2e7fc-0dbb-7777-9678-37e3a12e7ca2	16	order	order.confirmed.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	2	1	2027-01-05 22:33:05.483092+00
01a2e7fc-0f58-737f-a05c-6a7f2ab50904	17	order	order.cancelled.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	3	1	2027-01-05 22:33:05.650655+00
01a2e7fc-1074-70de-ae45-b2898dfa20d2	18	order	order.confirmed.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	2	1	2027-01-05 22:33:06.022209+00
01a2e7fc-1412-751d-9f23-76f4fc6ba4e2	19	order	order.cancelled.v1	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	2	1	2027-01-05 22:33:06.865812+00
01a2e7fc-1441-7670-8913-4b69e7be9380	20	order	order.cancelled.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	3	1	2027-01-05 22:33:06.930825+00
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
vm:8220	t	2027-01-05 22:32:54.110878+00	2027-01-05 22:33:02.110878+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email, key, variables_digest) FROM stdin;
eb22cb54-a4ef-5202-afde-273b3caad6ac	3	1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	voided	order_cancelled	sent	\N	voided@mail.example		7a6dccd3-3a5b-54cc-af28-a7ffb06c3cde
630bb708-8f3e-595c-ac8b-63e6d7caa4f0	1	1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example		83e48324-822b-59e5-8590-7f4d5ba98d15
ed65dc79-93a4-5a4d-848c-585801e55043	2	1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	paid	order_confirmed	sent	\N	paid@mail.example		7c86ad26-aa6f-5d31-a872-61704cbd9100
eead4c86-05b9-54df-b0ff-b090c2a9f976	1	1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	declined	order_cancelled	sent	\N	declined@mail.example		2378ede5-8537-5914-b524-91db2a848f74
e6eef7c3-b049-573a-bedd-9d9cc6a6afe9	0	1	01a2e7fb-e920-706d-8d3e-8f166da98048	refunded	order_confirmed	sent	\N	[erased]		\N
cc54272a-9746-5973-b897-7d7a2a8710c9	0	1	01a2e7fb-e920-706d-8d3e-8f166da98048	refunded	order_cancelled	sent	\N	[erased]		\N
85fc6e90-60ec-5de0-b0eb-c69cf0dca033	0	1	01a2e7fb-e920-706d-8d3e-8f166da98048	refunded	payment_refunded	sent	\N	[erased]		\N
da05c325-e7c0-5176-896a-8d41bf88223b	0	1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example		6d7a08e8-ba0d-53e2-80d9-d829a83b9896
3b1f5524-68c0-5300-9cea-152d490a4147	2	1	01a2e7fc-0c25-73f1-94ad-95481246f716	authenticated	order_confirmed	sent	\N	authenticated@mail.example		998effad-c07e-5535-aef9-6b45b53f4bfb
f2d14a5c-ecc1-5695-b111-9424eb3580ba	0	1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example		f4082875-ef8c-5f66-aa72-5cf06287faaf
17cb63de-cfb0-5a2d-90e6-2af7e03fb391	2	1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	refunding	order_confirmed	sent	\N	refunding@mail.example		1f37a05a-d6e2-5cd6-8598-62a9dedc3e0b
b5755bdd-6187-5dd4-8d9e-60f48efad707	2	0	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	voiding	order_cancelled	waiting	\N	voiding@mail.example		5fe78e7c-ca96-54d4-97d7-e3ec16a14ea3
b2bb6677-86e0-5c5b-98ed-f5d28ce8b878	2	0	01a2e7fc-1067-75a9-8bf2-fc013465df4e	refunding	order_cancelled	waiting	\N	refunding@mail.example		d63b7c63-8aeb-5c92-a884-6739b0f13c41
\.


--
-- Data for Name: outbox_20270105; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20270105 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2e7fb-e97b-7b1f-94b8-d801397b637d	1	3	notification.sent.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	{"key": "", "kind": "order_cancelled"}	01a2e7fb-e973-7275-85a3-6dae9d004e42	01a2e7fb-e979-723d-a8d3-0998647a9426	\N	2027-01-05 22:32:56.213226+00	2027-01-05 22:32:56.213226+00	f
01a2e7fb-e8c3-77b1-a753-6ad4e313094d	2	2	notification.sent.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	{"key": "", "kind": "order_confirmed"}	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	01a2e7fb-e8c1-778c-8a8f-9e38b5f7ef53	\N	2027-01-05 22:32:56.300877+00	2027-01-05 22:32:56.300877+00	f
01a2e7fb-e8eb-781e-84b1-9d20d73de26c	3	1	notification.sent.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	{"key": "", "kind": "order_cancelled"}	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	01a2e7fb-e8e9-7009-85d4-7c6ab1eab5bd	\N	2027-01-05 22:32:56.300877+00	2027-01-05 22:32:56.300877+00	f
01a2e7fb-e90e-7411-92b7-fcc1deb7bd84	4	1	notification.failed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	{"key": "", "kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	01a2e7fb-e90c-7ca8-8e15-6459648ec89a	\N	2027-01-05 22:32:56.300877+00	2027-01-05 22:32:56.300877+00	f
01a2e7fb-e930-771d-be7e-71fede725b70	5	0	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	{"key": "", "kind": "order_confirmed"}	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	01a2e7fb-e92e-7541-925d-501524fe33de	\N	2027-01-05 22:32:56.300877+00	2027-01-05 22:32:56.300877+00	f
01a2e7fb-ea9f-7fb2-9557-adbb657d8166	6	0	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	{"key": "", "kind": "order_cancelled"}	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9d-7709-9a28-16b63b813eb9	\N	2027-01-05 22:32:56.351678+00	2027-01-05 22:32:56.351678+00	f
01a2e7fb-eaa1-7daf-9c94-5f5b529e896d	7	0	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	{"key": "", "kind": "payment_refunded"}	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8	\N	2027-01-05 22:32:56.567959+00	2027-01-05 22:32:56.567959+00	f
01a2e7fb-efea-7d34-bff5-1cd9d3d73f45	8	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fb-ef23-7524-95c1-26b3a0e375ab	01a2e7fb-efe9-7525-a659-31e5fa176d84	\N	2027-01-05 22:32:57.632079+00	2027-01-05 22:32:57.632079+00	f
01a2e7fb-f7c4-780e-891e-ab047b67a034	9	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fb-f6f1-718b-9ae0-2fa7be1bd450	01a2e7fb-f7c3-7776-af6e-1161f0ccbab0	\N	2027-01-05 22:32:59.626501+00	2027-01-05 22:32:59.626501+00	f
01a2e7fc-0ad7-7bb9-a1d2-467584033951	14	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fc-0a75-761b-a5d6-5e5e27bc9f86	01a2e7fc-0ad6-766e-b2e4-528e8ace37bf	\N	2027-01-05 22:33:04.518927+00	2027-01-05 22:33:04.518927+00	f
01a2e7fc-0c8f-7be0-a71d-aaa5e9fe066a	15	0	notification.sent.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	{"key": "", "kind": "order_confirmed"}	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	01a2e7fc-0c8d-7c4f-9da6-261d4a1fa209	\N	2027-01-05 22:33:05.174236+00	2027-01-05 22:33:05.174236+00	f
01a2e7fc-0dbd-78d5-9c1f-22321330592a	16	2	notification.sent.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	{"key": "", "kind": "order_confirmed"}	01a2e7fc-0dce-73c1-b785-d1a5dbf4527e	01a2e7fc-0dbb-7777-9678-37e3a12e7ca2	\N	2027-01-05 22:33:05.592861+00	2027-01-05 22:33:05.592861+00	f
01a2e7fc-0f5a-7e03-9d84-7491a6f7b384	17	0	notification.sent.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	{"key": "", "kind": "order_cancelled"}	01a2e7fc-0f4e-774b-a60f-c5ab926ba7fb	01a2e7fc-0f58-737f-a05c-6a7f2ab50904	\N	2027-01-05 22:33:05.811283+00	2027-01-05 22:33:05.811283+00	f
01a2e7fc-1076-767a-9822-3f94973e1628	18	2	notification.sent.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	{"key": "", "kind": "order_confirmed"}	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	01a2e7fc-1074-70de-ae45-b2898dfa20d2	\N	2027-01-05 22:33:06.043964+00	2027-01-05 22:33:06.043964+00	f
01a2e7fb-fb30-7623-bc82-d77a25cb6846	10	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	{"round": 3, "report": {"sent": {"01a2e7fb-e930-771d-be7e-71fede725b70": "notification.sent.v1", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "notification.sent.v1", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": ["85fc6e90-60ec-5de0-b0eb-c69cf0dca033", "cc54272a-9746-5973-b897-7d7a2a8710c9", "e6eef7c3-b049-573a-bedd-9d9cc6a6afe9"], "sent_at": {"01a2e7fb-e930-771d-be7e-71fede725b70": "2027-01-05T22:32:56.300877Z", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "2027-01-05T22:32:56.351678Z", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "2027-01-05T22:32:56.567959Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e7fb-e92e-7541-925d-501524fe33de": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e7fb-fadb-77b9-97f9-a60ed321bc16	01a2e7fb-fb2f-76bd-a1e9-b3faf28554b7	\N	2027-01-05 22:33:00.513386+00	2027-01-05 22:33:00.513386+00	f
01a2e7fb-ffac-7ea5-86db-45e282e6bf0f	11	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	{"round": 4, "report": {"sent": {"01a2e7fb-e930-771d-be7e-71fede725b70": "notification.sent.v1", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "notification.sent.v1", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e930-771d-be7e-71fede725b70": "2027-01-05T22:32:56.300877Z", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "2027-01-05T22:32:56.351678Z", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "2027-01-05T22:32:56.567959Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e7fb-e92e-7541-925d-501524fe33de": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e7fb-febf-767b-aa84-9f78bee2de64	01a2e7fb-ffab-75bc-af90-32ef31a71445	\N	2027-01-05 22:33:01.641663+00	2027-01-05 22:33:01.641663+00	f
01a2e7fc-02ef-759e-b52d-c5a9960df681	12	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	{"round": 5, "report": {"sent": {"01a2e7fb-e930-771d-be7e-71fede725b70": "notification.sent.v1", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "notification.sent.v1", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "notification.sent.v1"}, "found": 6, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e930-771d-be7e-71fede725b70": "2027-01-05T22:32:56.300877Z", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "2027-01-05T22:32:56.351678Z", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "2027-01-05T22:32:56.567959Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e7fb-e92e-7541-925d-501524fe33de": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e7fc-02a5-7354-ae5e-b6434fc1a1b1	01a2e7fc-02ee-77d5-b3d7-f33a6bba37b6	\N	2027-01-05 22:33:02.477612+00	2027-01-05 22:33:02.477612+00	f
01a2e7fc-06d7-7212-8b00-95d3e90df179	13	0	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	{"round": 6, "report": {"sent": {"01a2e7fb-e930-771d-be7e-71fede725b70": "notification.sent.v1", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "notification.sent.v1", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "notification.sent.v1"}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e930-771d-be7e-71fede725b70": "2027-01-05T22:32:56.300877Z", "01a2e7fb-ea9f-7fb2-9557-adbb657d8166": "2027-01-05T22:32:56.351678Z", "01a2e7fb-eaa1-7daf-9c94-5f5b529e896d": "2027-01-05T22:32:56.567959Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {"01a2e7fb-e92e-7541-925d-501524fe33de": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment"}, "upcoming": [], "unfinished": []}}	01a2e7fc-0691-70ed-9d79-2141fd7fe576	01a2e7fc-06d6-703a-a6fb-3d72ff253f4d	\N	2027-01-05 22:33:03.463932+00	2027-01-05 22:33:03.463932+00	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 5, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.chassis_carried_position_seq', 1, false);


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
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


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
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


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
-- Name: inbox_20270105 inbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20270105
    ADD CONSTRAINT inbox_20270105_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270105 outbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20270105
    ADD CONSTRAINT outbox_20270105_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20270105_subject_idx ON public.inbox_20270105 USING btree (subject);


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
-- Name: outbox_late; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_late ON ONLY public.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270105_created_at_idx ON public.outbox_20270105 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270105_shard_seq_idx ON public.outbox_20270105 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20270105_subject_idx ON public.outbox_20270105 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_default_created_at_idx ON public.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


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
-- Name: inbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270105_pkey;


--
-- Name: inbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270105_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270105_created_at_idx;


--
-- Name: outbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270105_pkey;


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270105_shard_seq_idx;


--
-- Name: outbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270105_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_default_created_at_idx;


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
-- Name: notifications chassis_deleted_order_id; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER chassis_deleted_order_id AFTER DELETE ON public.notifications FOR EACH ROW EXECUTE FUNCTION public.chassis_record_deletion('order_id');


--
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: public; Owner: notification_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON public.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION public.chassis_end_dead_letter();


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
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_end_dead_letter() TO notification_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_record_deletion() TO notification_app;


--
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO notification_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: public; Owner: notification_owner
--

REVOKE ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) TO notification_app;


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
-- Name: TABLE chassis_carried; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_carried TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried TO notification_app;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT USAGE ON SEQUENCE public.chassis_carried_position_seq TO notification_app;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_carried_tables TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried_tables TO notification_app;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_deleted TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_deleted TO notification_app;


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
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.chassis_subscriptions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_subscriptions TO notification_app;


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
-- Name: TABLE inbox_20270105; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270105 TO notification_app;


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
-- Name: TABLE outbox_20270105; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270105 TO notification_app;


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


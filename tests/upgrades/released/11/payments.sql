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
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.chassis_end_dead_letter() OWNER TO payment_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.chassis_record_deletion() OWNER TO payment_owner;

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
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: payment_owner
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


ALTER FUNCTION public.chassis_track_deletions(target regclass, link text) OWNER TO payment_owner;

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
    checksum text,
    fingerprint text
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
-- Name: chassis_carried; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE public.chassis_carried OWNER TO payment_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: public; Owner: payment_owner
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
-- Name: chassis_carried_tables; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE public.chassis_carried_tables OWNER TO payment_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE public.chassis_deleted OWNER TO payment_owner;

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
    waiting_for jsonb NOT NULL,
    erased_at timestamp with time zone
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
-- Name: chassis_subscriptions; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_subscriptions OWNER TO payment_owner;

--
-- Name: debts; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.debts (
    id uuid NOT NULL,
    payment_id uuid NOT NULL,
    name text NOT NULL,
    how text,
    refund text
);


ALTER TABLE public.debts OWNER TO payment_owner;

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
-- Name: inbox_20270105; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_20270105 OWNER TO payment_owner;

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
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO payment_owner;

--
-- Name: outbox_20270105; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_20270105 OWNER TO payment_owner;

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
    published_at timestamp with time zone,
    resent boolean DEFAULT false NOT NULL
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
    max_failures integer,
    resolution text,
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
    refunding_cents bigint DEFAULT '0'::bigint NOT NULL,
    owed_cents bigint DEFAULT '0'::bigint NOT NULL,
    unresolved_cents bigint DEFAULT '0'::bigint NOT NULL,
    repaid_cents bigint DEFAULT '0'::bigint NOT NULL,
    external_cents bigint DEFAULT '0'::bigint NOT NULL,
    external_pending_cents bigint DEFAULT '0'::bigint NOT NULL,
    max_failures integer,
    disputes jsonb,
    charged_back_cents bigint DEFAULT '0'::bigint NOT NULL,
    excess_cents bigint DEFAULT '0'::bigint NOT NULL,
    reference text DEFAULT ''::text NOT NULL,
    card_digest uuid,
    kind text DEFAULT 'charge'::text NOT NULL,
    held_cents bigint DEFAULT '0'::bigint NOT NULL,
    capture_cents bigint DEFAULT '0'::bigint NOT NULL,
    held_until timestamp with time zone,
    captures jsonb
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
-- Name: saved_cards; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.saved_cards (
    payment_id uuid NOT NULL,
    token_hash text NOT NULL,
    card_owner text NOT NULL
);


ALTER TABLE public.saved_cards OWNER TO payment_owner;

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
-- Name: stack; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.stack (
    is_only boolean DEFAULT true NOT NULL,
    name uuid DEFAULT gen_random_uuid() NOT NULL
);


ALTER TABLE public.stack OWNER TO payment_owner;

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
-- Name: inbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0009_stack
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
9	0009_stack	0001	2027-01-05 22:32:45.311176+00	0009_stack.py	28588f9ad588e9b72eb5ef775a884fe026c2f79c16a571ad39c232ed5b3550ec	8020ae3df86f4b2e5b4a01dc5c56f765da001dbb1344baf783f237245fb4bb9f
8	0008_debts	0001	2027-01-05 22:32:45.311176+00	0008_debts.py	3f9cbb37a226e370aad95c459187b652209e88649107ead17eb4f76272a0debe	6c3c1b5d449535b8f5c2fec66e4cb21e248dc0e94db7c6b7919d4cb2265ca956
7	0007_holds	0001	2027-01-05 22:32:45.311176+00	0007_holds.py	59959c000c63b1841f7fb5d77d46bc7ae47250e1cb4cbcf905aac1e655d23494	a4c1b7d54a53dadad0337d0ef688d15ae29dc1d54321cd2e68340072c07c6ec5
6	0006_references	0001	2027-01-05 22:32:45.311176+00	0006_references.py	93aadf987f1747556f3c905834faf1570c944962646f545a5c14ecde06ea928a	adaad20b2eca9380bc62bf8c198af64d1ea05afeb4bf8dc1ffed87449a65c6b1
5	0005_disputes	0001	2027-01-05 22:32:45.311176+00	0005_disputes.py	7629f6b82bb1a030bf99e11ccfa7a4c466d542a7fe4f32b5be5b9a30ce215a3c	c6b0e4682f04758e59eef81f362a10d37cf5d267466948aecb6ebca4605a7934
4	0004_owed_refunds	0001	2027-01-05 22:32:45.311176+00	0004_owed_refunds.py	35bbb18f85589aa168b13efd620bc9433e6027568e48a215a2a0b0e8d0abb618	b6710b3e0968cea87e3438c0638d03359f44cb7c9b7a652b31b9448fb2e10c6e
3	0003_partial_refunds	0001	2027-01-05 22:32:45.311176+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4	8471c829e889b7392f5f27f52bbc1f16b3d9f227c0e39a525984609ab8b7cc4a
2	0002_asynchronous	0001	2027-01-05 22:32:45.311176+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d	72acd7b44284aaa4a8f8ed6a97abe8d4e9c079e9fc51a145fe551c65ea169122
1	0001	0001	2027-01-05 22:32:45.311176+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4	9d06ddec425674f19cfe3c159e6e6399dbd64aff36046301e762f2f7fe555900
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_carried_tables (name) FROM stdin;
debts
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
01a2e7fb-ee71-7184-980f-5e71249922cc	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]	2027-01-05 22:33:02.476034+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-05 22:32:45.311176+00
0002_retry_state	\N	2027-01-05 22:32:45.311176+00
0003_effect_scheduling	\N	2027-01-05 22:32:45.311176+00
0004_relay_recovery	\N	2027-01-05 22:32:45.311176+00
0005_migration_files	\N	2027-01-05 22:32:45.311176+00
0006_erasures	\N	2027-01-05 22:32:45.311176+00
0007_sidecar_origin	\N	2027-01-05 22:32:45.311176+00
0008_superseded_dead_letters	\N	2027-01-05 22:32:45.311176+00
0009_migration_fingerprints	\N	2027-01-05 22:32:45.311176+00
0010_erased_copies	\N	2027-01-05 22:32:45.311176+00
0011_carried_rows	\N	2027-01-05 22:32:45.311176+00
0012_subscriptions	\N	2027-01-05 22:32:45.311176+00
0013_late_events	\N	2027-01-05 22:32:45.311176+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_subscriptions (type, since) FROM stdin;
erasure.requested.v1	2027-01-05 22:32:45.311176+00
order.cancelled.v1	2027-01-05 22:32:45.311176+00
order.placed.v1	2027-01-05 22:32:45.311176+00
\.


--
-- Data for Name: debts; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.debts (id, payment_id, name, how, refund) FROM stdin;
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2e7fb-e8bf-7e88-b08f-e5fb61c0ec05	1	charge	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	01a2e7fb-e8be-70b2-b4c4-60813a65f1bb	\N	1	0	2027-01-05 22:32:55.782977+00	2027-01-05 22:32:55.782977+00	\N	2027-01-05 22:33:25.782977+00	2027-01-05 22:32:55.881642+00	done	paid	f
01a2e7fb-e8e7-7ae0-be1c-43326ca7a847	2	charge	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	1	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	01a2e7fb-e8e6-738d-a865-b502fa4c113a	\N	1	0	2027-01-05 22:32:55.863845+00	2027-01-05 22:32:55.863845+00	\N	2027-01-05 22:33:25.863845+00	2027-01-05 22:32:55.947522+00	done	declined	f
01a2e7fb-e90a-7156-81fd-b5b04601e2fe	3	charge	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	01a2e7fb-e909-704c-acbe-10b1face8547	\N	1	0	2027-01-05 22:32:55.863845+00	2027-01-05 22:32:55.863845+00	\N	2027-01-05 22:33:25.863845+00	2027-01-05 22:32:55.947522+00	done	unreachable	f
01a2e7fb-e956-78d6-8fa8-733cbd191644	5	charge	01a2e7fb-e93a-7624-b315-8e5394f6daf7	01a2e7fb-e93a-7624-b315-8e5394f6daf7	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	3	01a2e7fb-e93a-7624-b315-8e523a32e99d	01a2e7fb-e955-759f-8007-2ea9d6f0cd51	\N	1	0	2027-01-05 22:32:55.931487+00	2027-01-05 22:32:55.931487+00	2027-01-05 22:33:05.943623+00	2027-01-05 22:33:25.931487+00	2027-01-05 22:32:55.964928+00	superseded	voided	f
01a2e7fb-e97a-73f3-b5a4-2326fd33d2be	6	void	01a2e7fb-e93a-7624-b315-8e5394f6daf7	01a2e7fb-e93a-7624-b315-8e5394f6daf7	{"provider_id": null}	3	01a2e7fb-e973-7275-85a3-6dae9d004e42	01a2e7fb-e979-723d-a8d3-0998647a9426	\N	1	0	2027-01-05 22:32:55.964928+00	2027-01-05 22:32:55.964928+00	\N	\N	2027-01-05 22:32:56.058891+00	done	\N	f
01a2e7fb-e92c-7d37-aa6f-a8b7840208af	4	charge	01a2e7fb-e920-706d-8d3e-8f166da98048	01a2e7fb-e920-706d-8d3e-8f166da98048	{}	0	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	01a2e7fb-e92b-76b5-a7fa-6d450d22a24b	\N	1	0	2027-01-05 22:32:55.884646+00	2027-01-05 22:32:55.884646+00	\N	2027-01-05 22:33:25.884646+00	2027-01-05 22:32:55.947522+00	done	refunded	f
01a2e7fb-ea9e-7120-b438-0940e6230f20	7	refund	01a2e7fb-e920-706d-8d3e-8f166da98048	01a2e7fb-e920-706d-8d3e-8f166da98048	{}	0	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9d-7709-9a28-16b63b813eb9	\N	1	0	2027-01-05 22:32:56.263438+00	2027-01-05 22:32:56.263438+00	\N	\N	2027-01-05 22:32:56.310158+00	done	\N	f
01a2e7fc-0c2d-7b41-9bf6-ecedb349537d	8	charge	01a2e7fc-0c25-73f1-94ad-95481246f716	01a2e7fc-0c25-73f1-94ad-95481246f716	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2e7fc-0c25-73f1-94ad-9547f80c1347	01a2e7fc-0c2c-7060-b6c8-563e1b4cdfbd	\N	1	0	2027-01-05 22:33:04.842452+00	2027-01-05 22:33:04.842452+00	\N	2027-01-05 22:33:34.842452+00	2027-01-05 22:33:04.895246+00	done	authenticated	f
01a2e7fc-0c4e-76a2-9fd4-5a750e442d2b	9	charge	01a2e7fc-0c3b-77cf-9632-0919abcc8610	01a2e7fc-0c3b-77cf-9632-0919abcc8610	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	0	01a2e7fc-0c3b-77cf-9632-09186a7ee255	01a2e7fc-0c4d-70bf-b456-73daeeb645a1	\N	1	0	2027-01-05 22:33:04.918364+00	2027-01-05 22:33:04.918364+00	\N	2027-01-05 22:33:34.918364+00	2027-01-05 22:33:04.990231+00	done	authenticating	f
01a2e7fc-0c8b-7bfe-8cfd-fa54bef488bc	10	charge	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	01a2e7fc-0c8a-7081-b45e-5f70090bce70	\N	1	0	2027-01-05 22:33:04.94356+00	2027-01-05 22:33:04.94356+00	\N	2027-01-05 22:33:34.94356+00	2027-01-05 22:33:05.045958+00	done	awaiting-refund	f
01a2e7fc-0db9-7b4f-a2f7-ecc8e32ff83e	11	check	01a2e7fc-0c25-73f1-94ad-95481246f716	01a2e7fc-0c25-73f1-94ad-95481246f716	{"polls": 0, "trigger": "webhook", "is_final": false, "is_unpaid": true, "rejection": "", "provider_id": "ch_8d7fce4510ebd96dd89e2609"}	2	01a2e7fc-0dce-73c1-b785-d1a5dbf4527e	\N	\N	1	0	2027-01-05 22:33:05.324835+00	2027-01-05 22:33:05.324835+00	\N	\N	2027-01-05 22:33:05.4202+00	done	\N	f
01a2e7fc-0f59-7a38-b2d6-4190b4893072	12	refund	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	{"read_only": false, "provider_id": "ch_9e49c13b0746752be504e2e6"}	0	01a2e7fc-0f4e-774b-a60f-c5ab926ba7fb	01a2e7fc-0f58-737f-a05c-6a7f2ab50904	\N	1	0	2027-01-05 22:33:05.648553+00	2027-01-05 22:33:05.648553+00	\N	\N	2027-01-05 22:33:05.705436+00	done	\N	f
01a2e7fc-1072-7487-b482-e69587842e02	13	charge	01a2e7fc-1067-75a9-8bf2-fc013465df4e	01a2e7fc-1067-75a9-8bf2-fc013465df4e	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	01a2e7fc-1071-7002-b9e3-7af774fa52e4	\N	1	0	2027-01-05 22:33:05.934+00	2027-01-05 22:33:05.934+00	\N	2027-01-05 22:33:35.934+00	2027-01-05 22:33:05.968625+00	done	refunding	f
01a2e7fc-13bd-7a6a-a4e6-5ab8898cbf6c	18	charge	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2e7fc-13b1-747a-8b65-26e4b96496c7	01a2e7fc-13bc-701d-9d49-112c1a831bb8	\N	1	0	2027-01-05 22:33:06.777464+00	2027-01-05 22:33:06.777464+00	2027-01-05 22:33:16.784508+00	2027-01-05 22:33:36.777464+00	2027-01-05 22:33:06.864845+00	superseded	voiding	f
01a2e7fc-1442-75dc-812b-155bfdc82543	20	refund	01a2e7fc-1067-75a9-8bf2-fc013465df4e	01a2e7fc-1067-75a9-8bf2-fc013465df4e	{"read_only": false, "provider_id": "ch_1c0f9bb6f70b0ce09f0d6cc0"}	2	01a2e7fc-143b-772c-8cae-b477b767c2e9	01a2e7fc-1441-7670-8913-4b69e7be9380	\N	2	0	2027-01-05 22:33:06.944784+00	2027-01-05 22:33:12.22933+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Refunder.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2e7fc-1fd8-76cf-a3cc-a3d0fb73927f	25	check	01a2e7fc-0c3b-77cf-9632-0919abcc8610	01a2e7fc-0c3b-77cf-9632-0919abcc8610	{"polls": 1, "trigger": "poll", "is_final": false, "is_unpaid": true, "rejection": "", "provider_id": "ch_eb6f779c622b33a304943c48"}	0	01a2e7fc-0c3b-77cf-9632-09186a7ee255	\N	\N	1	0	2027-01-05 22:33:10.004174+00	2027-01-05 22:33:12.095982+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Checker.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	t
01a2e7fc-1398-7138-a8aa-856b815a5ddd	17	charge	01a2e7fc-138e-716e-9f0f-174856e1afa5	01a2e7fc-138e-716e-9f0f-174856e1afa5	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2e7fc-138a-7611-9245-f24e4c25c8d5	01a2e7fc-1397-76f3-b714-b37692bd7161	\N	2	0	2027-01-05 22:33:06.745938+00	2027-01-05 22:33:11.433931+00	\N	2027-01-05 22:33:36.745938+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Charger.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2e7fc-1413-79a3-871a-1ca152f55922	19	void	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	{"provider_id": null}	2	01a2e7fc-1407-77d8-85c8-8bbd20be90a8	01a2e7fc-1412-751d-9f23-76f4fc6ba4e2	\N	2	0	2027-01-05 22:33:06.864845+00	2027-01-05 22:33:11.908751+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set Voider.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-05 22:33:11.332347+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	1977aa18-f80f-44c8-88c8-163128a52250	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20270105; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270105 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e7fb-e8be-70b2-b4c4-60813a65f1bb	1	order	order.placed.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	1	2027-01-05 22:32:55.782977+00
01a2e7fb-e8e6-738d-a865-b502fa4c113a	2	order	order.placed.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	1	2027-01-05 22:32:55.863845+00
01a2e7fb-e909-704c-acbe-10b1face8547	3	order	order.placed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	1	2027-01-05 22:32:55.863845+00
01a2e7fb-e92b-76b5-a7fa-6d450d22a24b	4	order	order.placed.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	1	2027-01-05 22:32:55.884646+00
01a2e7fb-e955-759f-8007-2ea9d6f0cd51	5	order	order.placed.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	1	2027-01-05 22:32:55.931487+00
01a2e7fb-e979-723d-a8d3-0998647a9426	6	order	order.cancelled.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	2	1	2027-01-05 22:32:55.964928+00
01a2e7fb-e8e9-7009-85d4-7c6ab1eab5bd	7	order	order.cancelled.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	2	1	2027-01-05 22:32:56.114775+00
01a2e7fb-ea9d-7709-9a28-16b63b813eb9	8	order	order.cancelled.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	3	1	2027-01-05 22:32:56.263438+00
01a2e7fb-efe9-7525-a659-31e5fa176d84	9	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	1	2027-01-05 22:32:57.626674+00
01a2e7fb-f7c3-7776-af6e-1161f0ccbab0	10	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	1	2027-01-05 22:32:59.636216+00
01a2e7fb-fb2f-76bd-a1e9-b3faf28554b7	11	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	1	2027-01-05 22:33:00.516306+00
01a2e7fb-ffab-75bc-af90-32ef31a71445	12	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	1	2027-01-05 22:33:01.643753+00
01a2e7fc-02ee-77d5-b3d7-f33a6bba37b6	13	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	1	2027-01-05 22:33:02.476034+00
01a2e7fc-06d6-703a-a6fb-3d72ff253f4d	14	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	1	2027-01-05 22:33:03.463823+00
01a2e7fc-0ad6-766e-b2e4-528e8ace37bf	15	order	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	1	2027-01-05 22:33:04.512322+00
01a2e7fc-0c2c-7060-b6c8-563e1b4cdfbd	16	order	order.placed.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	1	2027-01-05 22:33:04.842452+00
01a2e7fc-0c4d-70bf-b456-73daeeb645a1	17	order	order.placed.v1	01a2e7fc-0c3b-77cf-9632-0919abcc8610	1	1	2027-01-05 22:33:04.918364+00
01a2e7fc-0c8a-7081-b45e-5f70090bce70	18	order	order.placed.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	1	2027-01-05 22:33:04.94356+00
01a2e7fc-0db8-7bab-9542-8fa39c162678	19	webhook:provider	charge.updated	01a2e7fc-0c25-73f1-94ad-95481246f716	0	1	2027-01-05 22:33:05.324835+00
01a2e7fc-0f58-737f-a05c-6a7f2ab50904	20	order	order.cancelled.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	3	1	2027-01-05 22:33:05.648553+00
01a2e7fc-1071-7002-b9e3-7af774fa52e4	21	order	order.placed.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	1	2027-01-05 22:33:05.934+00
01a2e7fc-11b4-741a-814b-4a9093fd947b	23	order	order.placed.v1	01a2e7fc-11a8-70f6-bb81-060ed9da6d67	1	1	2027-01-05 22:33:06.267849+00
01a2e7fc-1397-76f3-b714-b37692bd7161	24	order	order.placed.v1	01a2e7fc-138e-716e-9f0f-174856e1afa5	1	1	2027-01-05 22:33:06.745938+00
01a2e7fc-13bc-701d-9d49-112c1a831bb8	25	order	order.placed.v1	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	1	1	2027-01-05 22:33:06.777464+00
01a2e7fc-1412-751d-9f23-76f4fc6ba4e2	26	order	order.cancelled.v1	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	2	1	2027-01-05 22:33:06.864845+00
01a2e7fc-1441-7670-8913-4b69e7be9380	27	order	order.cancelled.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	3	1	2027-01-05 22:33:06.944784+00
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
-- Data for Name: outbox_20270105; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20270105 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2e7fb-e8c0-703f-8395-1962981949d8	1	2	payment.captured.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	01a2e7fb-e8be-70b2-b4c4-60813a65f1bb	\N	2027-01-05 22:32:55.881642+00	2027-01-05 22:32:55.881642+00	f
01a2e7fb-e8e8-77d4-9c89-728cb213e9ee	2	1	payment.declined.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	{"reason": "card_declined", "reference": ""}	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	01a2e7fb-e8e6-738d-a865-b502fa4c113a	\N	2027-01-05 22:32:55.947522+00	2027-01-05 22:32:55.947522+00	f
01a2e7fb-e90b-7550-a393-12a7afc9f8d1	3	1	payment.captured.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	01a2e7fb-e909-704c-acbe-10b1face8547	\N	2027-01-05 22:32:55.947522+00	2027-01-05 22:32:55.947522+00	f
01a2e7fb-e92d-7361-b79b-35f2037d03e0	4	0	payment.captured.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	01a2e7fb-e92b-76b5-a7fa-6d450d22a24b	\N	2027-01-05 22:32:55.947522+00	2027-01-05 22:32:55.947522+00	f
01a2e7fb-e97b-78ef-b97c-dd271aee5f23	5	3	payment.voided.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	{"reference": ""}	01a2e7fb-e973-7275-85a3-6dae9d004e42	01a2e7fb-e979-723d-a8d3-0998647a9426	\N	2027-01-05 22:32:56.058891+00	2027-01-05 22:32:56.058891+00	f
01a2e7fb-efea-74b5-a94c-38bbbe7aae2c	7	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fb-ef23-7524-95c1-26b3a0e375ab	01a2e7fb-efe9-7525-a659-31e5fa176d84	\N	2027-01-05 22:32:57.626674+00	2027-01-05 22:32:57.626674+00	f
01a2e7fb-f7c4-77d5-9cf8-fbe470f02f3a	8	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fb-f6f1-718b-9ae0-2fa7be1bd450	01a2e7fb-f7c3-7776-af6e-1161f0ccbab0	\N	2027-01-05 22:32:59.636216+00	2027-01-05 22:32:59.636216+00	f
01a2e7fb-fb30-766e-ab3c-a0571acf3f11	9	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	{"round": 3, "report": {"sent": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "payment.captured.v1", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "2027-01-05T22:32:55.947522Z", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "2027-01-05T22:32:56.310158Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e7fb-e92b-76b5-a7fa-6d450d22a24b": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order"}, "upcoming": [], "unfinished": []}}	01a2e7fb-fadb-77b9-97f9-a60ed321bc16	01a2e7fb-fb2f-76bd-a1e9-b3faf28554b7	\N	2027-01-05 22:33:00.516306+00	2027-01-05 22:33:00.516306+00	f
01a2e7fb-ffac-7aed-bef1-b8586d9b6ccd	10	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	{"round": 4, "report": {"sent": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "payment.captured.v1", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "2027-01-05T22:32:55.947522Z", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "2027-01-05T22:32:56.310158Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e7fb-e92b-76b5-a7fa-6d450d22a24b": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order"}, "upcoming": [], "unfinished": []}}	01a2e7fb-febf-767b-aa84-9f78bee2de64	01a2e7fb-ffab-75bc-af90-32ef31a71445	\N	2027-01-05 22:33:01.643753+00	2027-01-05 22:33:01.643753+00	f
01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8	6	0	payment.refunded.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "reference": "", "amount_cents": 4500}	01a2e7fb-ea87-77b0-8d77-917dafdd1525	01a2e7fb-ea9d-7709-9a28-16b63b813eb9	\N	2027-01-05 22:32:56.310158+00	2027-01-05 22:32:56.310158+00	f
01a2e7fc-0c4f-7461-b84f-1da813d60835	15	0	payment.action_required.v1	01a2e7fc-0c3b-77cf-9632-0919abcc8610	1	{"url": "http://localhost:8191/bank/ch_eb6f779c622b33a304943c48", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2e7fc-0c3b-77cf-9632-09186a7ee255	01a2e7fc-0c4d-70bf-b456-73daeeb645a1	\N	2027-01-05 22:33:04.990231+00	2027-01-05 22:33:04.990231+00	f
01a2e7fc-02ef-7827-9be9-f54e43c3baf4	11	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	{"round": 5, "report": {"sent": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "payment.captured.v1", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "2027-01-05T22:32:55.947522Z", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "2027-01-05T22:32:56.310158Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e7fb-e92b-76b5-a7fa-6d450d22a24b": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order"}, "upcoming": [], "unfinished": []}}	01a2e7fc-02a5-7354-ae5e-b6434fc1a1b1	01a2e7fc-02ee-77d5-b3d7-f33a6bba37b6	\N	2027-01-05 22:33:02.476034+00	2027-01-05 22:33:02.476034+00	f
01a2e7fc-06d7-7800-868a-b30304107397	12	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	{"round": 6, "report": {"sent": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "payment.captured.v1", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {"01a2e7fb-e92d-7361-b79b-35f2037d03e0": "2027-01-05T22:32:55.947522Z", "01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8": "2027-01-05T22:32:56.310158Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2e7fb-e92b-76b5-a7fa-6d450d22a24b": "order", "01a2e7fb-ea9d-7709-9a28-16b63b813eb9": "order"}, "upcoming": [], "unfinished": []}}	01a2e7fc-0691-70ed-9d79-2141fd7fe576	01a2e7fc-06d6-703a-a6fb-3d72ff253f4d	\N	2027-01-05 22:33:03.463823+00	2027-01-05 22:33:03.463823+00	f
01a2e7fc-0ad7-76ae-8a88-c197b3e7cfcb	13	0	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2e7fc-0a75-761b-a5d6-5e5e27bc9f86	01a2e7fc-0ad6-766e-b2e4-528e8ace37bf	\N	2027-01-05 22:33:04.512322+00	2027-01-05 22:33:04.512322+00	f
01a2e7fc-0c2e-78d6-8c1b-4b7e2daa0d2d	14	2	payment.action_required.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	{"url": "http://localhost:8191/bank/ch_8d7fce4510ebd96dd89e2609", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2e7fc-0c25-73f1-94ad-9547f80c1347	01a2e7fc-0c2c-7060-b6c8-563e1b4cdfbd	\N	2027-01-05 22:33:04.895246+00	2027-01-05 22:33:04.895246+00	f
01a2e7fc-0c8c-7220-a954-7ff278d36c0b	16	0	payment.captured.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	01a2e7fc-0c8a-7081-b45e-5f70090bce70	\N	2027-01-05 22:33:05.045958+00	2027-01-05 22:33:05.045958+00	f
01a2e7fc-0dba-7dc6-b9cc-0c2e0a3992f7	17	2	payment.captured.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	2	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fc-0dce-73c1-b785-d1a5dbf4527e	\N	\N	2027-01-05 22:33:05.4202+00	2027-01-05 22:33:05.4202+00	f
01a2e7fc-1073-7793-bc32-a10201e91a6c	18	2	payment.captured.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	01a2e7fc-1071-7002-b9e3-7af774fa52e4	\N	2027-01-05 22:33:05.968625+00	2027-01-05 22:33:05.968625+00	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
01a2e7fc-11b4-741a-814b-4a9093fd947b	1	order	order.placed.v1	01a2e7fc-11a8-70f6-bb81-060ed9da6d67	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132653766632d313162342d373431612d383134622d346139303933666439343762222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132653766632d313161382d373066362d626238312d303630656439646136643637222c2274696d65223a22323032372d30312d30355432323a33333a30362e3232333834355a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30362e3232333834355a227d2c22636f7272656c6174696f6e6964223a2230316132653766632d313161372d373136392d386662652d613236346530313863303831222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a332c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c2c22726573656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2e7fc-11a8-70f6-bb81-060ed9da6d67, 3, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0, 0, 0, 0, 0, 0, null, null, 0, 0, , 5d8391b9-3a33-5b67-bb5d-75a784d8d326, charge, 0, 0, null, null).\n[SQL: None]	2027-01-05 22:33:06.267849+00	retrying	order.placed.v1 CheckViolationError	6	2027-01-05 22:33:06.267849+00	2027-01-05 22:33:11.587282+00
\.


--
-- Data for Name: partial_refunds; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partial_refunds (id, payment_id, key, amount_cents, status, refunded_at, max_failures, resolution) FROM stdin;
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

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id, off_session, refunded_cents, refunding_cents, owed_cents, unresolved_cents, repaid_cents, external_cents, external_pending_cents, max_failures, disputes, charged_back_cents, excess_cents, reference, card_digest, kind, held_cents, capture_cents, held_until, captures) FROM stdin;
01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	2	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-05 22:32:55.881642+00	\N	ch_80d5def11937f727d8548e3d	f	0	0	0	0	0	0	0	\N	\N	0	0		a2dee881-1099-5aa2-b023-714134e4bb5e	charge	0	0	\N	\N
01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-05 22:32:55.947522+00	\N	ch_7e345175230eb00e05da9288	f	0	0	0	0	0	0	0	\N	\N	0	0		73da2875-75b4-50aa-9b8f-0b02023fe510	charge	0	0	\N	\N
01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_8059a5ac9523597b8a9f7ce3	f	0	0	0	0	0	0	0	\N	\N	0	0		e443d2c3-a54b-5aab-8fec-c6bc59ce2e36	charge	0	0	\N	\N
01a2e7fb-e93a-7624-b315-8e5394f6daf7	3	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		4da07107-9217-5401-902c-142140a245d6	charge	0	0	\N	\N
01a2e7fb-e920-706d-8d3e-8f166da98048	0	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-05 22:32:55.947522+00	2027-01-05 22:32:56.310158+00	ch_c72c3f3b192ae8316abadab6	f	0	0	0	0	0	0	0	\N	\N	0	0		\N	charge	0	0	\N	\N
01a2e7fc-0c3b-77cf-9632-0919abcc8610	0	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_eb6f779c622b33a304943c48	f	0	0	0	0	0	0	0	\N	\N	0	0		84f888bf-81b6-5199-96b6-a9cf31265670	charge	0	0	\N	\N
01a2e7fc-0c25-73f1-94ad-95481246f716	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-05 22:33:05.4202+00	\N	ch_8d7fce4510ebd96dd89e2609	f	0	0	0	0	0	0	0	\N	\N	0	0		817da410-68ab-5e29-8c0d-484847c21745	charge	0	0	\N	\N
01a2e7fc-0c7f-751c-99b3-e7da71a368f0	0	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-05 22:33:05.045958+00	\N	ch_9e49c13b0746752be504e2e6	f	0	0	0	0	0	0	4500	\N	\N	0	0		710f1d38-04c1-57b5-a2ae-a9a32796b1cb	charge	0	0	\N	\N
01a2e7fc-138e-716e-9f0f-174856e1afa5	1	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		a6552f31-1ad7-56c5-83b4-8b22ee263427	charge	0	0	\N	\N
01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	2	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		9d652a1e-cf19-5c84-b7b2-1a81c8736ceb	charge	0	0	\N	\N
01a2e7fc-1067-75a9-8bf2-fc013465df4e	2	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-05 22:33:05.968625+00	\N	ch_1c0f9bb6f70b0ce09f0d6cc0	f	0	0	0	0	0	0	0	\N	\N	0	0		d54434d9-43af-564b-929c-d6f077a170d6	charge	0	0	\N	\N
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2e7fc-11a8-70f6-bb81-060ed9da6d67
\.


--
-- Data for Name: saved_cards; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.saved_cards (payment_id, token_hash, card_owner) FROM stdin;
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2027-01-04	2027-01-05 22:32:55.109407+00	[]	[]
\.


--
-- Data for Name: stack; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.stack (is_only, name) FROM stdin;
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2e7fc-11b4-741a-814b-4a9093fd947b	0	2027-01-05 22:33:09.793485+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2e7fc-0c7f-751c-99b3-e7da71a368f0	poll	{"number": 1, "chassis:id": "01a2e7fc-22e2-76c6-9a22-0e843efd2796"}	01a2e7fc-0f4e-774b-a60f-c5ab926ba7fb	\N	2027-01-05 22:33:10.705436+00	2027-01-05 22:33:10.705436+00	\N
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 9, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.chassis_carried_position_seq', 1, false);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 25, true);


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
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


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
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


--
-- Name: debts debts_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.debts
    ADD CONSTRAINT debts_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270105 inbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20270105
    ADD CONSTRAINT inbox_20270105_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270105 outbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20270105
    ADD CONSTRAINT outbox_20270105_pkey PRIMARY KEY (id);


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
    ADD CONSTRAINT payments_status CHECK ((status = ANY (ARRAY['pending'::text, 'requires_action'::text, 'captured'::text, 'declined'::text, 'voiding'::text, 'voided'::text, 'refunding'::text, 'refund_pending'::text, 'refunded'::text, 'authorized'::text, 'expired'::text, 'saved'::text]))) NOT VALID;


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: saved_cards saved_cards_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.saved_cards
    ADD CONSTRAINT saved_cards_pkey PRIMARY KEY (payment_id);


--
-- Name: settlements settlements_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.settlements
    ADD CONSTRAINT settlements_pkey PRIMARY KEY (day);


--
-- Name: stack stack_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.stack
    ADD CONSTRAINT stack_pkey PRIMARY KEY (is_only);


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
-- Name: inbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20270105_subject_idx ON public.inbox_20270105 USING btree (subject);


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
-- Name: ix_debts_payment_id; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX ix_debts_payment_id ON public.debts USING btree (payment_id);


--
-- Name: ix_saved_cards_token_hash; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX ix_saved_cards_token_hash ON public.saved_cards USING btree (token_hash);


--
-- Name: outbox_late; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_late ON ONLY public.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270105_created_at_idx ON public.outbox_20270105 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270105_shard_seq_idx ON public.outbox_20270105 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270105_subject_idx ON public.outbox_20270105 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_default_created_at_idx ON public.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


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
-- Name: payments_provider_id; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_provider_id ON public.payments USING btree (provider_id) WHERE (provider_id IS NOT NULL);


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
-- Name: inbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270105_pkey;


--
-- Name: inbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270105_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270105_created_at_idx;


--
-- Name: outbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270105_pkey;


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270105_shard_seq_idx;


--
-- Name: outbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270105_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_default_created_at_idx;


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
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: public; Owner: payment_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON public.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION public.chassis_end_dead_letter();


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
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_end_dead_letter() TO payment_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_record_deletion() TO payment_app;


--
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO payment_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) TO payment_app;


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
-- Name: TABLE chassis_carried; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_carried TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried TO payment_app;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT USAGE ON SEQUENCE public.chassis_carried_position_seq TO payment_app;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_carried_tables TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried_tables TO payment_app;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_deleted TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_deleted TO payment_app;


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
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_subscriptions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_subscriptions TO payment_app;


--
-- Name: TABLE debts; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.debts TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.debts TO payment_app;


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
-- Name: TABLE inbox_20270105; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270105 TO payment_app;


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
-- Name: TABLE outbox_20270105; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270105 TO payment_app;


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
-- Name: TABLE saved_cards; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.saved_cards TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.saved_cards TO payment_app;


--
-- Name: TABLE settlements; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.settlements TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.settlements TO payment_app;


--
-- Name: TABLE stack; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.stack TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.stack TO payment_app;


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


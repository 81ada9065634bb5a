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
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: payment_owner
--

CREATE FUNCTION public.chassis_track_deletions(target regclass, link text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    SET lock_timeout TO '1s'
    AS $$
    DECLARE
        literal text := quote_literal(link);
        missing record;
    BEGIN
        FOR missing IN SELECT * FROM (VALUES
            ('chassis_deleted_' || link, 'DELETE', NULL),
            ('chassis_deleted_old_' || link, 'UPDATE',
             'to_jsonb(OLD) -> ' || literal || ' <> to_jsonb(NEW) -> ' || literal)) AS wanted (own, event, condition)
            WHERE EXISTS (
                SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND pg_has_role(relowner, 'USAGE'))
            AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND tgname = CAST(own AS name))
        LOOP
            EXECUTE 'CREATE OR REPLACE TRIGGER ' || quote_ident(missing.own) || ' AFTER ' || missing.event || ' ON '
                || target || ' FOR EACH ROW' || coalesce(' WHEN (' || missing.condition || ')', '')
                || ' EXECUTE FUNCTION chassis_record_deletion(' || literal || ')';
        END LOOP;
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
-- Name: chassis_contracts; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_contracts (
    digest text NOT NULL,
    snapshot text NOT NULL,
    deployed_at timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_contracts OWNER TO payment_owner;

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
-- Name: chassis_new_fields; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.chassis_new_fields (
    field text NOT NULL
);


ALTER TABLE public.chassis_new_fields OWNER TO payment_owner;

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
-- Name: inbox_20270108; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.inbox_20270108 (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer DEFAULT 1 NOT NULL,
    handled_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.inbox_20270108 OWNER TO payment_owner;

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
-- Name: outbox_20270108; Type: TABLE; Schema: public; Owner: payment_owner
--

CREATE TABLE public.outbox_20270108 (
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


ALTER TABLE public.outbox_20270108 OWNER TO payment_owner;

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
    state text DEFAULT 'dead'::text,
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
-- Name: inbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270108; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270108 FOR VALUES FROM ('01a2f298-5800-0000-0000-000000000000') TO ('01a2f7be-b400-0000-0000-000000000000');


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
1	0001	0001	2027-01-08 20:04:02.664843+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4	9d06ddec425674f19cfe3c159e6e6399dbd64aff36046301e762f2f7fe555900
2	0002_asynchronous	0001	2027-01-08 20:04:02.664843+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d	72acd7b44284aaa4a8f8ed6a97abe8d4e9c079e9fc51a145fe551c65ea169122
3	0003_partial_refunds	0001	2027-01-08 20:04:02.664843+00	0003_partial_refunds.py	6cd8eb8216d6ea2fddbf2b9dbe7b185e1dc8bfa31ac58f80fbe0d9d195baedf4	8471c829e889b7392f5f27f52bbc1f16b3d9f227c0e39a525984609ab8b7cc4a
4	0004_owed_refunds	0001	2027-01-08 20:04:02.664843+00	0004_owed_refunds.py	35bbb18f85589aa168b13efd620bc9433e6027568e48a215a2a0b0e8d0abb618	b6710b3e0968cea87e3438c0638d03359f44cb7c9b7a652b31b9448fb2e10c6e
5	0005_disputes	0001	2027-01-08 20:04:02.664843+00	0005_disputes.py	7629f6b82bb1a030bf99e11ccfa7a4c466d542a7fe4f32b5be5b9a30ce215a3c	c6b0e4682f04758e59eef81f362a10d37cf5d267466948aecb6ebca4605a7934
6	0006_references	0001	2027-01-08 20:04:02.664843+00	0006_references.py	93aadf987f1747556f3c905834faf1570c944962646f545a5c14ecde06ea928a	adaad20b2eca9380bc62bf8c198af64d1ea05afeb4bf8dc1ffed87449a65c6b1
7	0007_holds	0001	2027-01-08 20:04:02.664843+00	0007_holds.py	59959c000c63b1841f7fb5d77d46bc7ae47250e1cb4cbcf905aac1e655d23494	a4c1b7d54a53dadad0337d0ef688d15ae29dc1d54321cd2e68340072c07c6ec5
8	0008_debts	0001	2027-01-08 20:04:02.664843+00	0008_debts.py	3f9cbb37a226e370aad95c459187b652209e88649107ead17eb4f76272a0debe	6c3c1b5d449535b8f5c2fec66e4cb21e248dc0e94db7c6b7919d4cb2265ca956
9	0009_stack	0001	2027-01-08 20:04:02.664843+00	0009_stack.py	28588f9ad588e9b72eb5ef775a884fe026c2f79c16a571ad39c232ed5b3550ec	8020ae3df86f4b2e5b4a01dc5c56f765da001dbb1344baf783f237245fb4bb9f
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
-- Data for Name: chassis_contracts; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_contracts (digest, snapshot, deployed_at) FROM stdin;
94fd87402ab6caea50d2885103fc55a77d60e536bc45bf9b5a23fa4a1cdee734	{\n  "services": [\n    "notification",\n    "order",\n    "payment"\n  ],\n  "payloads": {\n    "payment.action_required.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "reference": {"type": "string"}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "reference", "ttl_seconds", "url"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"client_secret": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "ttl_seconds": {"type": "number"}, "url": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["client_secret", "ttl_seconds", "url"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.captured.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.declined.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["reason", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {"reason": {"type": "string"}}, "required": ["reason"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.voided.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reference": {"type": "string"}}, "required": ["reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email", "reference", "settles_debt"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "settles_debt": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"},\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.card_saved.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"customer": {"type": "string"}, "payment_token": {"type": "string"}, "reference": {"type": "string"}}, "required": ["customer", "payment_token", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.partially_refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "key": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "key", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.refund_rejected.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "key": {"type": "string"}, "reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "key", "reason", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.externally_refunded.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "is_new_part": {"type": "boolean"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "is_new_part", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "is_new_part": {"type": "boolean"}}, "required": ["amount_cents", "currency", "customer", "email"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_owed.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.refund_settled.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts", "reference"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "failed_attempts": {"type": "integer"}}, "required": ["amount_cents", "currency", "customer", "email", "failed_attempts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.dispute_opened.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "dispute_id": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "dispute_id", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.dispute_closed.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "dispute_id": {"type": "string"}, "reference": {"type": "string"}, "result": {"enum": ["won", "lost"], "type": "string"}}, "required": ["amount_cents", "currency", "dispute_id", "reference", "result"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.charged_back.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "customer", "email", "reference"], "type": "object"},\n      "readers": {\n        "order": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.authorized.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "held_until": {"format": "date-time", "type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "currency", "held_until", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.hold_expired.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reference": {"type": "string"}}, "required": ["reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.capture_rejected.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["amount_cents", "reason", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.repeat_rejected.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"properties": {"reason": {"type": "string"}, "reference": {"type": "string"}}, "required": ["reason", "reference"], "type": "object"},\n      "readers": {},\n      "earlier": []\n    },\n    "payment.erasure_reported.v1": {\n      "kind": "event",\n      "writer": "payment",\n      "writes": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "required": ["consumes", "fields", "found", "joined", "received", "related", "sent", "sent_at", "unfinished", "upcoming"], "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"},\n      "readers": {\n        "order": {"$defs": {"Report": {"properties": {"consumes": {"items": {"type": "string"}, "type": "array"}, "fields": {"additionalProperties": {}, "type": "object"}, "found": {"type": "integer"}, "joined": {"format": "uuid", "type": "string"}, "received": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "related": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "sent": {"additionalProperties": {"type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "sent_at": {"additionalProperties": {"format": "date-time", "type": "string"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "unfinished": {"items": {"type": "string"}, "type": "array"}, "upcoming": {"items": {"format": "uuid", "type": "string"}, "type": "array"}}, "type": "object"}}, "properties": {"report": {"$ref": "#/$defs/Report"}, "round": {"type": "integer"}}, "required": ["report", "round"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.placed.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "expires_at": {"format": "date-time", "type": "string"}, "payment_token": {"type": "string"}, "total_cents": {"type": "integer"}}, "required": ["currency", "customer", "email", "expires_at", "payment_token", "total_cents"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "order.cancelled.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents", "was_paid"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"currency": {"type": "string"}, "customer": {"type": "string"}, "email": {"type": "string"}, "reason": {"type": "string"}, "total_cents": {"type": "integer"}, "was_paid": {"anyOf": [{"type": "boolean"}, {"type": "null"}]}}, "required": ["currency", "customer", "email", "reason", "total_cents"], "type": "object"},\n        "payment": {"properties": {}, "required": [], "type": "object"}\n      },\n      "earlier": []\n    },\n    "erasure.requested.v1": {\n      "kind": "event",\n      "writer": "order",\n      "writes": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n      "readers": {\n        "notification": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"},\n        "payment": {"properties": {"after": {"format": "uuid", "type": "string"}, "before": {"format": "date-time", "type": "string"}, "erase": {"type": "boolean"}, "fields": {"additionalProperties": {}, "type": "object"}, "last": {"type": "boolean"}, "round": {"type": "integer"}, "since": {"format": "uuid", "type": "string"}, "subjects": {"items": {"format": "uuid", "type": "string"}, "type": "array"}, "user": {"type": "string"}}, "required": ["after", "before", "erase", "fields", "last", "round", "since", "subjects", "user"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.charge": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "off_session", "payment_token", "provider_id", "save_card"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "payment_token"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.void": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["provider_id"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.refund": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "read_only": {"type": "boolean"}}, "required": ["provider_id", "read_only"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "read_only": {"type": "boolean"}}, "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.refund_part": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "limit_cents": {"anyOf": [{"type": "integer"}, {"type": "null"}]}, "max_failures": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "refund_id": {"format": "uuid", "type": "string"}, "seen": {"type": "string"}}, "required": ["amount_cents", "limit_cents", "max_failures", "provider_id", "refund_id", "seen"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amount_cents": {"type": "integer"}, "limit_cents": {"anyOf": [{"type": "integer"}, {"type": "null"}]}, "max_failures": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "refund_id": {"format": "uuid", "type": "string"}, "seen": {"type": "string"}}, "required": ["amount_cents", "provider_id", "refund_id"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.note": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"$defs": {"Note": {"properties": {"debt": {"pattern": "^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/[1-9][0-9]{0,17}/[1-9][0-9]*)?$", "type": "string"}, "how": {"enum": ["retry", "refunded", "repaid", "whole", "partial"], "type": "string"}, "part_cents": {"type": "integer"}, "refund": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "repaid_cents": {"type": "integer"}}, "required": ["debt", "how", "part_cents", "refund", "repaid_cents"], "type": "object"}}, "properties": {"notes": {"additionalProperties": {"$ref": "#/$defs/Note"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["notes", "provider_id"], "type": "object"},\n      "readers": {\n        "payment": {"$defs": {"Note": {"properties": {"debt": {"pattern": "^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/[1-9][0-9]{0,17}/[1-9][0-9]*)?$", "type": "string"}, "how": {"enum": ["retry", "refunded", "repaid", "whole", "partial"], "type": "string"}, "part_cents": {"type": "integer"}, "refund": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "repaid_cents": {"type": "integer"}}, "required": ["how"], "type": "object"}}, "properties": {"notes": {"additionalProperties": {"$ref": "#/$defs/Note"}, "propertyNames": {"format": "uuid", "type": "string"}, "type": "object"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["notes", "provider_id"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.check": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"is_final": {"type": "boolean"}, "is_unpaid": {"type": "boolean"}, "polls": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "rejection": {"type": "string"}, "trigger": {"enum": ["webhook", "poll"], "type": "string"}}, "required": ["is_final", "is_unpaid", "polls", "provider_id", "rejection", "trigger"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"is_final": {"type": "boolean"}, "is_unpaid": {"type": "boolean"}, "polls": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "rejection": {"type": "string"}, "trigger": {"enum": ["webhook", "poll"], "type": "string"}}, "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.capture": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["amount_cents", "provider_id"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amount_cents": {"type": "integer"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}}, "required": ["amount_cents", "provider_id"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.timer.poll": {\n      "kind": "timer",\n      "writer": "payment",\n      "writes": {"properties": {"number": {"type": "integer"}}, "required": ["number"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"number": {"type": "integer"}}, "required": ["number"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.timer.next_captures": {\n      "kind": "timer",\n      "writer": "payment",\n      "writes": {"properties": {"amounts": {"items": {"type": "integer"}, "type": "array"}}, "required": ["amounts"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amounts": {"items": {"type": "integer"}, "type": "array"}}, "required": ["amounts"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.timer.recheck_captures": {\n      "kind": "timer",\n      "writer": "payment",\n      "writes": {"properties": {}, "type": "object"},\n      "readers": {\n        "payment": {"properties": {}, "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.hold": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "off_session", "payment_token", "provider_id", "save_card"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "payment_token"], "type": "object"}\n      },\n      "earlier": []\n    },\n    "payment.effect.save_card": {\n      "kind": "effect",\n      "writer": "payment",\n      "writes": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "off_session", "payment_token", "provider_id", "save_card"], "type": "object"},\n      "readers": {\n        "payment": {"properties": {"amount_cents": {"type": "integer"}, "currency": {"type": "string"}, "off_session": {"type": "boolean"}, "payment_token": {"type": "string"}, "provider_id": {"anyOf": [{"type": "string"}, {"type": "null"}]}, "save_card": {"type": "boolean"}}, "required": ["amount_cents", "currency", "payment_token"], "type": "object"}\n      },\n      "earlier": []\n    }\n  },\n  "accepted": [],\n  "known": []\n}\n	2027-01-08 20:04:03.565542+00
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
01a2f6e6-c55b-7557-a321-6919560cd4ce	0	7	refunded	7	\N	\N	\N	\N	\N	{}	{}	[]	2027-01-08 20:04:12.914337+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-08 20:04:02.664843+00
0002_retry_state	\N	2027-01-08 20:04:02.664843+00
0003_effect_scheduling	\N	2027-01-08 20:04:02.664843+00
0004_relay_recovery	\N	2027-01-08 20:04:02.664843+00
0005_migration_files	\N	2027-01-08 20:04:02.664843+00
0006_erasures	\N	2027-01-08 20:04:02.664843+00
0007_sidecar_origin	\N	2027-01-08 20:04:02.664843+00
0008_superseded_dead_letters	\N	2027-01-08 20:04:02.664843+00
0009_migration_fingerprints	\N	2027-01-08 20:04:02.664843+00
0010_erased_copies	\N	2027-01-08 20:04:02.664843+00
0011_carried_rows	\N	2027-01-08 20:04:02.664843+00
0012_subscriptions	\N	2027-01-08 20:04:02.664843+00
0013_late_events	\N	2027-01-08 20:04:02.664843+00
0014_one_state	0004_relay_recovery	2027-01-08 20:04:02.664843+00
0015_contracts	\N	2027-01-08 20:04:02.664843+00
0016_former_users	\N	2027-01-08 20:04:02.664843+00
\.


--
-- Data for Name: chassis_new_fields; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_new_fields (field) FROM stdin;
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
erasure.requested.v1	2027-01-08 20:04:02.664843+00
order.cancelled.v1	2027-01-08 20:04:02.664843+00
order.placed.v1	2027-01-08 20:04:02.664843+00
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
01a2f6e6-c2a2-7b42-bf51-acc202d6168b	1	charge	01a2f6e6-c288-757f-979a-ac6b136a828a	01a2f6e6-c288-757f-979a-ac6b136a828a	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2f6e6-c27f-735e-8dc0-9142ef119131	01a2f6e6-c2a1-7042-9a71-7d1ffc26548f	\N	1	0	2027-01-08 20:04:07.987866+00	2027-01-08 20:04:07.987866+00	\N	2027-01-08 20:04:37.987866+00	2027-01-08 20:04:08.035748+00	done	paid	f
01a2f6e6-c2b5-7c1a-be6d-21921977ab2b	2	charge	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	2	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	01a2f6e6-c2b4-7241-a057-abe6148c1fd3	\N	1	0	2027-01-08 20:04:08.022071+00	2027-01-08 20:04:08.022071+00	\N	2027-01-08 20:04:38.022071+00	2027-01-08 20:04:08.070338+00	done	declined	f
01a2f6e6-c2c1-7f19-ac60-06913bf14b65	3	charge	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	01a2f6e6-c2c0-7378-8887-cf865132b224	\N	1	0	2027-01-08 20:04:08.022071+00	2027-01-08 20:04:08.022071+00	\N	2027-01-08 20:04:38.022071+00	2027-01-08 20:04:08.070338+00	done	unreachable	f
01a2f6e6-c2d9-7756-af9d-42f0ab3a7fd2	5	charge	01a2f6e6-c2d6-7079-8344-714cb5d146d4	01a2f6e6-c2d6-7079-8344-714cb5d146d4	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2f6e6-c2d5-70ee-8f35-762a47709600	01a2f6e6-c2d8-718a-b8dc-aa5500384315	\N	1	0	2027-01-08 20:04:08.043359+00	2027-01-08 20:04:08.043359+00	2027-01-08 20:04:18.046945+00	2027-01-08 20:04:38.043359+00	2027-01-08 20:04:08.059294+00	superseded	voided	f
01a2f6e6-c2e8-7422-a7df-bf83a7b7bef2	6	void	01a2f6e6-c2d6-7079-8344-714cb5d146d4	01a2f6e6-c2d6-7079-8344-714cb5d146d4	{"provider_id": null}	0	01a2f6e6-c2df-760e-b68d-c6c42e6261b3	01a2f6e6-c2e7-7145-af37-51170fa7d554	\N	1	0	2027-01-08 20:04:08.059294+00	2027-01-08 20:04:08.059294+00	\N	\N	2027-01-08 20:04:08.104904+00	done	\N	f
01a2f6e6-c2d0-7949-8581-3d47d63f3a73	4	charge	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	{}	0	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	01a2f6e6-c2cf-7284-9078-47a575df63e6	\N	1	0	2027-01-08 20:04:08.03011+00	2027-01-08 20:04:08.03011+00	\N	2027-01-08 20:04:38.03011+00	2027-01-08 20:04:08.070338+00	done	refunded	f
01a2f6e6-c37c-7d02-87e4-c7a0e09f6e1f	7	refund	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	{}	0	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37b-71bc-89a3-9ddae1594655	\N	1	0	2027-01-08 20:04:08.194151+00	2027-01-08 20:04:08.194151+00	\N	\N	2027-01-08 20:04:08.204107+00	done	\N	f
01a2f6e6-de57-73b8-88f8-72db654b7e2b	8	charge	01a2f6e6-de54-7232-8dd1-c8b1ab611845	01a2f6e6-de54-7232-8dd1-c8b1ab611845	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	1	01a2f6e6-de53-7198-961b-cb585dc3edec	01a2f6e6-de56-76bb-a621-772633bc2d1e	\N	1	0	2027-01-08 20:04:15.069151+00	2027-01-08 20:04:15.069151+00	\N	2027-01-08 20:04:45.069151+00	2027-01-08 20:04:15.076937+00	done	authenticated	f
01a2f6e6-de5e-7c99-ace9-585b02510793	9	charge	01a2f6e6-de5b-7268-8551-8fc02e52c415	01a2f6e6-de5b-7268-8551-8fc02e52c415	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	1	01a2f6e6-de5b-7268-8551-8fbf3cba3e38	01a2f6e6-de5d-75e3-b46a-8fb25d54931a	\N	1	0	2027-01-08 20:04:15.074661+00	2027-01-08 20:04:15.074661+00	\N	2027-01-08 20:04:45.074661+00	2027-01-08 20:04:15.092874+00	done	authenticating	f
01a2f6e6-de65-7912-9e0e-489844e3ed11	10	charge	01a2f6e6-de62-763a-b175-2380fe223bce	01a2f6e6-de62-763a-b175-2380fe223bce	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2f6e6-de62-763a-b175-237f920f9a50	01a2f6e6-de64-70fe-9085-a18b617d4727	\N	1	0	2027-01-08 20:04:15.089688+00	2027-01-08 20:04:15.089688+00	\N	2027-01-08 20:04:45.089688+00	2027-01-08 20:04:15.102946+00	done	awaiting-refund	f
01a2f6e6-defb-797b-9073-17c60f6d2817	11	check	01a2f6e6-de54-7232-8dd1-c8b1ab611845	01a2f6e6-de54-7232-8dd1-c8b1ab611845	{"polls": 0, "trigger": "webhook", "is_final": false, "is_unpaid": true, "rejection": "", "provider_id": "ch_781fc375507762544b12f841"}	1	01a2f6e6-defe-742f-94e5-5a4315addfad	\N	\N	1	0	2027-01-08 20:04:15.247081+00	2027-01-08 20:04:15.247081+00	\N	\N	2027-01-08 20:04:15.264049+00	done	\N	f
01a2f6e6-df82-70f5-9f06-c29f844baf63	12	refund	01a2f6e6-de62-763a-b175-2380fe223bce	01a2f6e6-de62-763a-b175-2380fe223bce	{"read_only": false, "provider_id": "ch_4487e0f8cfe49755a8e6e650"}	2	01a2f6e6-df7f-76ac-b780-32c610a9f4d7	01a2f6e6-df81-774d-a153-139a277a00af	\N	1	0	2027-01-08 20:04:15.366876+00	2027-01-08 20:04:15.366876+00	\N	\N	2027-01-08 20:04:15.379901+00	done	\N	f
01a2f6e6-e00c-7603-a57b-ff69539b89da	13	charge	01a2f6e6-e009-7467-9951-33a7ceb8d94b	01a2f6e6-e009-7467-9951-33a7ceb8d94b	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2f6e6-e008-707b-bd88-19a7eac8e4da	01a2f6e6-e00b-76fc-8dcc-760547084bd9	\N	1	0	2027-01-08 20:04:15.504985+00	2027-01-08 20:04:15.504985+00	\N	2027-01-08 20:04:45.504985+00	2027-01-08 20:04:15.510771+00	done	refunding	f
01a2f6e6-e14e-75bc-b26c-d2bb9be41a1a	17	charge	01a2f6e6-e14c-7448-96bf-2db9987f96dc	01a2f6e6-e14c-7448-96bf-2db9987f96dc	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2f6e6-e14b-77d4-95bd-cc15f78f8ad4	01a2f6e6-e14d-7497-abd7-2c3cc2a219ba	\N	1	0	2027-01-08 20:04:15.825883+00	2027-01-08 20:04:15.825883+00	2027-01-08 20:04:25.827218+00	2027-01-08 20:04:45.825883+00	2027-01-08 20:04:15.844835+00	superseded	voiding	f
01a2f6e6-e147-7c82-b460-876e2d1baff1	16	charge	01a2f6e6-e144-77ba-b59c-df8d388d1270	01a2f6e6-e144-77ba-b59c-df8d388d1270	{"currency": "EUR", "save_card": false, "off_session": false, "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2f6e6-e143-71f9-aafe-8cf459ea8b7b	01a2f6e6-e146-7088-8b9e-3cae5331c9ec	\N	2	0	2027-01-08 20:04:15.819641+00	2027-01-08 20:04:20.625954+00	\N	2027-01-08 20:04:45.819641+00	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set ProviderCall.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	charging	f
01a2f6e6-e166-79c3-976c-9f5825b851dc	19	refund	01a2f6e6-e009-7467-9951-33a7ceb8d94b	01a2f6e6-e009-7467-9951-33a7ceb8d94b	{"read_only": false, "provider_id": "ch_9d88b0f9e5849d2f6303f731"}	3	01a2f6e6-e163-74e4-ae13-d1152c57ac40	01a2f6e6-e165-747b-99e7-be3dde1f5c22	\N	2	0	2027-01-08 20:04:15.855203+00	2027-01-08 20:04:20.606475+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set ProviderCall.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
01a2f6e6-e160-7987-9e32-793de5052bc2	18	void	01a2f6e6-e14c-7448-96bf-2db9987f96dc	01a2f6e6-e14c-7448-96bf-2db9987f96dc	{"provider_id": null}	0	01a2f6e6-e15d-76e1-809a-0cf6d8a07aaa	01a2f6e6-e15f-7205-a7bd-d509244015a7	\N	2	0	2027-01-08 20:04:15.844835+00	2027-01-08 20:04:20.452356+00	\N	\N	\N	TimeoutError: the call has exceeded its timeout of 2 s; if it needs longer, set ProviderCall.perform_timeout_seconds, or raise the timeout of the guard 'provider' (by default QS_EFFECT_TIMEOUT_SECONDS)	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-08 20:04:12.936681+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
\.


--
-- Data for Name: inbox_20270108; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20270108 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2f6e6-c2a1-7042-9a71-7d1ffc26548f	1	order	order.placed.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	1	2027-01-08 20:04:07.987866+00
01a2f6e6-c2b4-7241-a057-abe6148c1fd3	2	order	order.placed.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	1	2027-01-08 20:04:08.022071+00
01a2f6e6-c2c0-7378-8887-cf865132b224	3	order	order.placed.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	1	2027-01-08 20:04:08.022071+00
01a2f6e6-c2cf-7284-9078-47a575df63e6	4	order	order.placed.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	1	2027-01-08 20:04:08.03011+00
01a2f6e6-c2d8-718a-b8dc-aa5500384315	5	order	order.placed.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	1	2027-01-08 20:04:08.043359+00
01a2f6e6-c2e7-7145-af37-51170fa7d554	6	order	order.cancelled.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	2	1	2027-01-08 20:04:08.059294+00
01a2f6e6-c2b7-7004-8a1b-054f2c65a7e5	7	order	order.cancelled.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	2	1	2027-01-08 20:04:08.133529+00
01a2f6e6-c37b-71bc-89a3-9ddae1594655	8	order	order.cancelled.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	3	1	2027-01-08 20:04:08.194151+00
01a2f6e6-c668-7621-bcce-70c157742bfa	9	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	1	2027-01-08 20:04:08.96653+00
01a2f6e6-ca2f-77ee-96d1-43ff5995a148	10	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	1	2027-01-08 20:04:09.910313+00
01a2f6e6-ce1c-74c0-b8c0-cfd1ca8fbdfb	11	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	1	2027-01-08 20:04:10.917087+00
01a2f6e6-d202-7282-968e-51a4de020603	12	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	1	2027-01-08 20:04:11.913041+00
01a2f6e6-d5e7-749d-959e-3144f52532e9	13	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	1	2027-01-08 20:04:12.914337+00
01a2f6e6-d9c4-74a5-8284-a9ba9dcd202d	14	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	1	2027-01-08 20:04:13.898105+00
01a2f6e6-ddba-7094-8ec8-7bac92b2c49b	15	order	erasure.requested.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	1	2027-01-08 20:04:14.912464+00
01a2f6e6-de56-76bb-a621-772633bc2d1e	16	order	order.placed.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	1	2027-01-08 20:04:15.069151+00
01a2f6e6-de5d-75e3-b46a-8fb25d54931a	17	order	order.placed.v1	01a2f6e6-de5b-7268-8551-8fc02e52c415	1	1	2027-01-08 20:04:15.074661+00
01a2f6e6-de64-70fe-9085-a18b617d4727	18	order	order.placed.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	1	2027-01-08 20:04:15.089688+00
01a2f6e6-defa-7a36-8a77-b5fc01e0e47e	19	webhook:provider	charge.updated	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1740463184	1	2027-01-08 20:04:15.247081+00
01a2f6e6-defa-7a36-8a77-b5fc01e0e47f	20	webhook:		000067bd-5c50-7a36-8a77-b5fc01e0e47e	0	1	2027-01-08 20:04:15.247081+00
01a2f6e6-df81-774d-a153-139a277a00af	21	order	order.cancelled.v1	01a2f6e6-de62-763a-b175-2380fe223bce	3	1	2027-01-08 20:04:15.366876+00
01a2f6e6-e00b-76fc-8dcc-760547084bd9	22	order	order.placed.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	1	2027-01-08 20:04:15.504985+00
01a2f6e6-e09a-723f-a20c-b6de048f25c9	24	order	order.placed.v1	01a2f6e6-e098-725a-9fea-89b26a0868a4	1	1	2027-01-08 20:04:15.65121+00
01a2f6e6-e146-7088-8b9e-3cae5331c9ec	25	order	order.placed.v1	01a2f6e6-e144-77ba-b59c-df8d388d1270	1	1	2027-01-08 20:04:15.819641+00
01a2f6e6-e14d-7497-abd7-2c3cc2a219ba	26	order	order.placed.v1	01a2f6e6-e14c-7448-96bf-2db9987f96dc	1	1	2027-01-08 20:04:15.825883+00
01a2f6e6-e15f-7205-a7bd-d509244015a7	27	order	order.cancelled.v1	01a2f6e6-e14c-7448-96bf-2db9987f96dc	2	1	2027-01-08 20:04:15.844835+00
01a2f6e6-e165-747b-99e7-be3dde1f5c22	28	order	order.cancelled.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	3	1	2027-01-08 20:04:15.855203+00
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
-- Data for Name: outbox_20270108; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20270108 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2f6e6-c2a3-7eb3-b96b-8d4d39c1396b	1	2	payment.captured.v1	01a2f6e6-c288-757f-979a-ac6b136a828a	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-c27f-735e-8dc0-9142ef119131	01a2f6e6-c2a1-7042-9a71-7d1ffc26548f	\N	2027-01-08 20:04:08.035748+00	2027-01-08 20:04:08.035748+00	f
01a2f6e6-c2b6-7328-b848-ac793293be1c	2	2	payment.declined.v1	01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	1	{"reason": "card_declined", "reference": ""}	01a2f6e6-c2b0-7571-af6d-3a9f30b8a3fa	01a2f6e6-c2b4-7241-a057-abe6148c1fd3	\N	2027-01-08 20:04:08.070338+00	2027-01-08 20:04:08.070338+00	f
01a2f6e6-c2c2-7286-b888-c7d47a15b312	3	2	payment.captured.v1	01a2f6e6-c2bd-755b-8b1a-17270178e1ae	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-c2bd-755b-8b1a-172667f3bb57	01a2f6e6-c2c0-7378-8887-cf865132b224	\N	2027-01-08 20:04:08.070338+00	2027-01-08 20:04:08.070338+00	f
01a2f6e6-c2d1-7e40-8d33-8a8426e834d0	4	0	payment.captured.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-c2ca-7396-a8d7-bf13a3fb1036	01a2f6e6-c2cf-7284-9078-47a575df63e6	\N	2027-01-08 20:04:08.070338+00	2027-01-08 20:04:08.070338+00	f
01a2f6e6-c2e9-7aaa-bee3-47a6f32f38fe	5	0	payment.voided.v1	01a2f6e6-c2d6-7079-8344-714cb5d146d4	1	{"reference": ""}	01a2f6e6-c2df-760e-b68d-c6c42e6261b3	01a2f6e6-c2e7-7145-af37-51170fa7d554	\N	2027-01-08 20:04:08.104904+00	2027-01-08 20:04:08.104904+00	f
01a2f6e6-c669-7190-a849-977736223d23	7	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	1	{"round": 1, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-c62f-743b-9fdf-b467ede89ca4	01a2f6e6-c668-7621-bcce-70c157742bfa	\N	2027-01-08 20:04:08.96653+00	2027-01-08 20:04:08.96653+00	f
01a2f6e6-ca30-732e-89c6-9a41fecc281b	8	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	2	{"round": 2, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-ca16-7799-a09c-e8faa6904575	01a2f6e6-ca2f-77ee-96d1-43ff5995a148	\N	2027-01-08 20:04:09.910313+00	2027-01-08 20:04:09.910313+00	f
01a2f6e6-ce1d-7086-8304-28968d3d017f	9	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	3	{"round": 3, "report": {"sent": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "payment.captured.v1", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "2027-01-08T20:04:08.070338Z", "01a2f6e6-c37d-75da-a697-d71b76442d87": "2027-01-08T20:04:08.204107Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2f6e6-c2cf-7284-9078-47a575df63e6": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order"}, "upcoming": [], "unfinished": []}}	01a2f6e6-cdfe-7158-864d-298947d51c7e	01a2f6e6-ce1c-74c0-b8c0-cfd1ca8fbdfb	\N	2027-01-08 20:04:10.917087+00	2027-01-08 20:04:10.917087+00	f
01a2f6e6-d203-709f-b051-85ecf7cb786a	10	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	4	{"round": 4, "report": {"sent": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "payment.captured.v1", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "2027-01-08T20:04:08.070338Z", "01a2f6e6-c37d-75da-a697-d71b76442d87": "2027-01-08T20:04:08.204107Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2f6e6-c2cf-7284-9078-47a575df63e6": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d1e3-7355-860f-e4db172426f6	01a2f6e6-d202-7282-968e-51a4de020603	\N	2027-01-08 20:04:11.913041+00	2027-01-08 20:04:11.913041+00	f
01a2f6e6-c37d-75da-a697-d71b76442d87	6	0	payment.refunded.v1	01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "reference": "", "amount_cents": 4500, "settles_debt": false}	01a2f6e6-c379-75a2-bf09-002361b697a9	01a2f6e6-c37b-71bc-89a3-9ddae1594655	\N	2027-01-08 20:04:08.204107+00	2027-01-08 20:04:08.204107+00	f
01a2f6e6-de58-7f25-959d-44b09bac3653	14	1	payment.action_required.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	{"url": "http://localhost:8191/bank/ch_781fc375507762544b12f841", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2f6e6-de53-7198-961b-cb585dc3edec	01a2f6e6-de56-76bb-a621-772633bc2d1e	\N	2027-01-08 20:04:15.076937+00	2027-01-08 20:04:15.076937+00	f
01a2f6e6-de5f-7c22-8422-7893899d97ed	15	1	payment.action_required.v1	01a2f6e6-de5b-7268-8551-8fc02e52c415	1	{"url": "http://localhost:8191/bank/ch_ad9f37009804d516c1f47d27", "reference": "", "ttl_seconds": 600.0, "client_secret": null}	01a2f6e6-de5b-7268-8551-8fbf3cba3e38	01a2f6e6-de5d-75e3-b46a-8fb25d54931a	\N	2027-01-08 20:04:15.092874+00	2027-01-08 20:04:15.092874+00	f
01a2f6e6-d5e8-7c27-9c92-246cd28bb160	11	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	5	{"round": 5, "report": {"sent": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "payment.captured.v1", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment.refunded.v1"}, "found": 4, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "2027-01-08T20:04:08.070338Z", "01a2f6e6-c37d-75da-a697-d71b76442d87": "2027-01-08T20:04:08.204107Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2f6e6-c2cf-7284-9078-47a575df63e6": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d5cc-74e4-979c-32467b3e8ca2	01a2f6e6-d5e7-749d-959e-3144f52532e9	\N	2027-01-08 20:04:12.914337+00	2027-01-08 20:04:12.914337+00	f
01a2f6e6-d9c5-7a94-85c3-938824773658	12	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	6	{"round": 6, "report": {"sent": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "payment.captured.v1", "01a2f6e6-c37d-75da-a697-d71b76442d87": "payment.refunded.v1"}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {"01a2f6e6-c2d1-7e40-8d33-8a8426e834d0": "2027-01-08T20:04:08.070338Z", "01a2f6e6-c37d-75da-a697-d71b76442d87": "2027-01-08T20:04:08.204107Z"}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {"01a2f6e6-c2cf-7284-9078-47a575df63e6": "order", "01a2f6e6-c37b-71bc-89a3-9ddae1594655": "order"}, "upcoming": [], "unfinished": []}}	01a2f6e6-d9b2-778a-8bab-a1d7b6183ade	01a2f6e6-d9c4-74a5-8284-a9ba9dcd202d	\N	2027-01-08 20:04:13.898105+00	2027-01-08 20:04:13.898105+00	f
01a2f6e6-ddbb-7217-b451-b30da9074550	13	0	payment.erasure_reported.v1	01a2f6e6-c55b-7557-a321-6919560cd4ce	7	{"round": 7, "report": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2f6e6-ade8-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}}	01a2f6e6-dd9a-7370-90a5-c99b40258aad	01a2f6e6-ddba-7094-8ec8-7bac92b2c49b	\N	2027-01-08 20:04:14.912464+00	2027-01-08 20:04:14.912464+00	f
01a2f6e6-de66-73ca-b3a6-10def3f7416e	16	2	payment.captured.v1	01a2f6e6-de62-763a-b175-2380fe223bce	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-de62-763a-b175-237f920f9a50	01a2f6e6-de64-70fe-9085-a18b617d4727	\N	2027-01-08 20:04:15.102946+00	2027-01-08 20:04:15.102946+00	f
01a2f6e6-defc-7a41-b153-a2034abf881d	17	1	payment.captured.v1	01a2f6e6-de54-7232-8dd1-c8b1ab611845	2	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-defe-742f-94e5-5a4315addfad	\N	\N	2027-01-08 20:04:15.264049+00	2027-01-08 20:04:15.264049+00	f
01a2f6e6-e00d-7358-bec1-35cf7e22092a	18	3	payment.captured.v1	01a2f6e6-e009-7467-9951-33a7ceb8d94b	1	{"currency": "EUR", "reference": "", "amount_cents": 4500}	01a2f6e6-e008-707b-bd88-19a7eac8e4da	01a2f6e6-e00b-76fc-8dcc-760547084bd9	\N	2027-01-08 20:04:15.510771+00	2027-01-08 20:04:15.510771+00	f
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
01a2f6e6-e09a-723f-a20c-b6de048f25c9	1	order	order.placed.v1	01a2f6e6-e098-725a-9fea-89b26a0868a4	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132663665362d653039612d373233662d613230632d623664653034386632356339222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132663665362d653039382d373235612d396665612d383962323661303836386134222c2274696d65223a22323032372d30312d30385432303a30343a31352e3634303838365a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d31355432303a30343a31352e3634303838365a227d2c22636f7272656c6174696f6e6964223a2230316132663665362d653039372d373365652d383236662d313031653164386464366231222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a302c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c2c22726573656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2f6e6-e098-725a-9fea-89b26a0868a4, 0, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null, f, 0, 0, 0, 0, 0, 0, 0, null, null, 0, 0, , 2e6a6e9b-f8dd-582b-ae24-c924406f651f, charge, 0, 0, null, null).\n[SQL: None]	2027-01-08 20:04:15.65121+00	retrying	order.placed.v1 CheckViolationError	6	2027-01-08 20:04:15.65121+00	2027-01-08 20:04:19.92645+00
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
01a2f6e6-c288-757f-979a-ac6b136a828a	2	1	captured	\N	paid	4500	EUR	paid@mail.example	2027-01-08 20:04:08.035748+00	\N	ch_5d18ff49186bb75cf0399a0d	f	0	0	0	0	0	0	0	\N	\N	0	0		56384fb0-357d-5791-8a6a-ff32d1f2f4db	charge	0	0	\N	\N
01a2f6e6-c2bd-755b-8b1a-17270178e1ae	2	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2027-01-08 20:04:08.070338+00	\N	ch_d262088d2cdbe814954349af	f	0	0	0	0	0	0	0	\N	\N	0	0		6655dab1-1a61-5dbf-8c92-33ff13d0c08c	charge	0	0	\N	\N
01a2f6e6-c2b1-75cc-a639-bc36380bc4e2	2	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_9fb32a072f84d222fa18ba1e	f	0	0	0	0	0	0	0	\N	\N	0	0		d2d715a1-a9bc-529a-9484-a30a3b86da44	charge	0	0	\N	\N
01a2f6e6-c2d6-7079-8344-714cb5d146d4	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		932b5cc4-a60e-5572-a4a9-fbb09d989dc7	charge	0	0	\N	\N
01a2f6e6-c2cb-70ec-b9ef-b1cc5185e498	0	2	refunded	\N	refunded	4500	EUR	[erased]	2027-01-08 20:04:08.070338+00	2027-01-08 20:04:08.204107+00	ch_647cc2eb6664483a88b319df	f	0	0	0	0	0	0	0	\N	\N	0	0		\N	charge	0	0	\N	\N
01a2f6e6-de5b-7268-8551-8fc02e52c415	1	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_ad9f37009804d516c1f47d27	f	0	0	0	0	0	0	0	\N	\N	0	0		de0ed6ac-0ab6-5b26-8022-4dd50f89b598	charge	0	0	\N	\N
01a2f6e6-de54-7232-8dd1-c8b1ab611845	1	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2027-01-08 20:04:15.264049+00	\N	ch_781fc375507762544b12f841	f	0	0	0	0	0	0	0	\N	\N	0	0		09ff7af3-9ceb-53c1-a549-87e100af138a	charge	0	0	\N	\N
01a2f6e6-de62-763a-b175-2380fe223bce	2	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2027-01-08 20:04:15.102946+00	\N	ch_4487e0f8cfe49755a8e6e650	f	0	0	0	0	0	0	4500	\N	\N	0	0		5432e347-38e3-5ce9-b297-4982603f139e	charge	0	0	\N	\N
01a2f6e6-e144-77ba-b59c-df8d388d1270	0	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		3b09f0cc-4cbe-5b71-a41b-6147b411badd	charge	0	0	\N	\N
01a2f6e6-e14c-7448-96bf-2db9987f96dc	0	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N	f	0	0	0	0	0	0	0	\N	\N	0	0		4f310e31-9cf3-5fd8-88bf-f1c2f9ac55ef	charge	0	0	\N	\N
01a2f6e6-e009-7467-9951-33a7ceb8d94b	3	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2027-01-08 20:04:15.510771+00	\N	ch_9d88b0f9e5849d2f6303f731	f	0	0	0	0	0	0	0	\N	\N	0	0		86161ee9-42c4-5526-b125-bf675055f84b	charge	0	0	\N	\N
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2f6e6-e098-725a-9fea-89b26a0868a4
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
2027-01-07	2027-01-08 20:04:07.698394+00	[]	[]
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
01a2f6e6-e09a-723f-a20c-b6de048f25c9	0	2027-01-08 20:04:18.49529+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2f6e6-de54-7232-8dd1-c8b1ab611845	poll	{"number": 1, "chassis:id": "01a2f6e6-f1e0-75e8-8d56-83f6cdcba82e"}	01a2f6e6-de53-7198-961b-cb585dc3edec	\N	2027-01-08 20:04:20.076937+00	2027-01-08 20:04:20.076937+00	\N
01a2f6e6-de5b-7268-8551-8fc02e52c415	poll	{"number": 1, "chassis:id": "01a2f6e6-f1e7-7bde-b306-76413d7076bb"}	01a2f6e6-de5b-7268-8551-8fbf3cba3e38	\N	2027-01-08 20:04:20.092874+00	2027-01-08 20:04:20.092874+00	\N
01a2f6e6-de62-763a-b175-2380fe223bce	poll	{"number": 1, "chassis:id": "01a2f6e6-f30b-7e82-ae02-aaa39357753c"}	01a2f6e6-df7f-76ac-b780-32c610a9f4d7	\N	2027-01-08 20:04:20.379901+00	2027-01-08 20:04:20.379901+00	\N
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

SELECT pg_catalog.setval('public.effects_seq_seq', 24, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 28, true);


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
-- Name: chassis_contracts chassis_contracts_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_contracts
    ADD CONSTRAINT chassis_contracts_pkey PRIMARY KEY (digest);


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
-- Name: chassis_new_fields chassis_new_fields_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.chassis_new_fields
    ADD CONSTRAINT chassis_new_fields_pkey PRIMARY KEY (field);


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
-- Name: inbox_20270108 inbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20270108
    ADD CONSTRAINT inbox_20270108_pkey PRIMARY KEY (id);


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
-- Name: outbox_20270108 outbox_20270108_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20270108
    ADD CONSTRAINT outbox_20270108_pkey PRIMARY KEY (id);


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
-- Name: inbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20270108_subject_idx ON public.inbox_20270108 USING btree (subject);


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
-- Name: outbox_20270108_created_at_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270108_created_at_idx ON public.outbox_20270108 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270108_shard_seq_idx ON public.outbox_20270108 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270108_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20270108_subject_idx ON public.outbox_20270108 USING btree (subject);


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
-- Name: inbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270108_pkey;


--
-- Name: inbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270108_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270108_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270108_created_at_idx;


--
-- Name: outbox_20270108_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270108_pkey;


--
-- Name: outbox_20270108_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270108_shard_seq_idx;


--
-- Name: outbox_20270108_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270108_subject_idx;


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
-- Name: TABLE chassis_contracts; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_contracts TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_contracts TO payment_app;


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
-- Name: TABLE chassis_new_fields; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.chassis_new_fields TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_new_fields TO payment_app;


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
-- Name: TABLE inbox_20270108; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270108 TO payment_app;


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
-- Name: TABLE outbox_20270108; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20270108 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270108 TO payment_app;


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


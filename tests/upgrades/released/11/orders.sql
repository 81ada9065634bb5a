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
-- Name: public; Type: SCHEMA; Schema: -; Owner: order_owner
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO order_owner;

--
-- Name: chassis_end_dead_letter(); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_end_dead_letter() OWNER TO order_owner;

--
-- Name: chassis_record_deletion(); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_record_deletion() OWNER TO order_owner;

--
-- Name: chassis_state_from_reason(); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_state_from_reason() OWNER TO order_owner;

--
-- Name: chassis_track_deletions(regclass, text); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.chassis_track_deletions(target regclass, link text) OWNER TO order_owner;

--
-- Name: day_floor(date); Type: FUNCTION; Schema: public; Owner: order_owner
--

CREATE FUNCTION public.day_floor(day date) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (rpad(lpad(to_hex((extract(epoch FROM day::timestamp) * 1000)::bigint), 12, '0'), 32, '0'))::uuid
$$;


ALTER FUNCTION public.day_floor(day date) OWNER TO order_owner;

--
-- Name: drop_day(text, date); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.drop_day(parent text, day date) OWNER TO order_owner;

--
-- Name: make_day(text, date); Type: FUNCTION; Schema: public; Owner: order_owner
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


ALTER FUNCTION public.make_day(parent text, day date) OWNER TO order_owner;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alembic_version; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.alembic_version (
    version_num character varying(32) NOT NULL
);


ALTER TABLE public.alembic_version OWNER TO order_owner;

--
-- Name: applied_migrations; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.applied_migrations OWNER TO order_owner;

--
-- Name: applied_migrations_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: chassis_carried; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_carried (
    "position" bigint NOT NULL,
    name text NOT NULL,
    record jsonb NOT NULL
);


ALTER TABLE public.chassis_carried OWNER TO order_owner;

--
-- Name: chassis_carried_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: chassis_carried_tables; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_carried_tables (
    name text NOT NULL
);


ALTER TABLE public.chassis_carried_tables OWNER TO order_owner;

--
-- Name: chassis_deleted; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_deleted (
    link text NOT NULL,
    subject uuid NOT NULL
);


ALTER TABLE public.chassis_deleted OWNER TO order_owner;

--
-- Name: chassis_erasures; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.chassis_erasures OWNER TO order_owner;

--
-- Name: chassis_migrations; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_migrations (
    name text NOT NULL,
    compatible_from text,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.chassis_migrations OWNER TO order_owner;

--
-- Name: chassis_recovery; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_recovery (
    id smallint DEFAULT 1 NOT NULL,
    lost_at timestamp with time zone,
    cursor uuid,
    CONSTRAINT chassis_recovery_id_check CHECK ((id = 1))
);


ALTER TABLE public.chassis_recovery OWNER TO order_owner;

--
-- Name: chassis_subscriptions; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.chassis_subscriptions (
    type text NOT NULL,
    since timestamp with time zone NOT NULL
);


ALTER TABLE public.chassis_subscriptions OWNER TO order_owner;

--
-- Name: effects; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.effects OWNER TO order_owner;

--
-- Name: effects_seq_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: heartbeat; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.heartbeat (
    id smallint DEFAULT 1 NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer NOT NULL,
    CONSTRAINT heartbeat_id_check CHECK ((id = 1))
);


ALTER TABLE public.heartbeat OWNER TO order_owner;

--
-- Name: idempotency; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.idempotency OWNER TO order_owner;

--
-- Name: inbox; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox OWNER TO order_owner;

--
-- Name: inbox_20270105; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox_20270105 OWNER TO order_owner;

--
-- Name: inbox_default; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.inbox_default OWNER TO order_owner;

--
-- Name: inbox_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: invalidations; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.invalidations OWNER TO order_owner;

--
-- Name: members; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.members (
    name text NOT NULL,
    available boolean NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


ALTER TABLE public.members OWNER TO order_owner;

--
-- Name: orders; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.orders (
    id uuid NOT NULL,
    partition smallint NOT NULL,
    version integer NOT NULL,
    customer text NOT NULL,
    email text NOT NULL,
    status text NOT NULL,
    reason text,
    items jsonb NOT NULL,
    total_cents bigint NOT NULL,
    currency character(3) NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    action jsonb,
    action_required_at timestamp with time zone,
    cancelled_by text,
    CONSTRAINT orders_reason CHECK (((status = 'cancelled'::text) = (reason IS NOT NULL))),
    CONSTRAINT orders_status CHECK ((status = ANY (ARRAY['pending'::text, 'confirmed'::text, 'cancelled'::text])))
);


ALTER TABLE public.orders OWNER TO order_owner;

--
-- Name: outbox; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox OWNER TO order_owner;

--
-- Name: outbox_20270105; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox_20270105 OWNER TO order_owner;

--
-- Name: outbox_blocked; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.outbox_blocked (
    subject uuid NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    reason text NOT NULL
);


ALTER TABLE public.outbox_blocked OWNER TO order_owner;

--
-- Name: outbox_default; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.outbox_default OWNER TO order_owner;

--
-- Name: outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: parked; Type: TABLE; Schema: public; Owner: order_owner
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


ALTER TABLE public.parked OWNER TO order_owner;

--
-- Name: parked_position_seq; Type: SEQUENCE; Schema: public; Owner: order_owner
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
-- Name: partitions; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.partitions (
    number smallint NOT NULL,
    active boolean NOT NULL,
    holder text,
    generation bigint DEFAULT 0 NOT NULL
);


ALTER TABLE public.partitions OWNER TO order_owner;

--
-- Name: products; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.products (
    sku text NOT NULL,
    name text NOT NULL,
    price_cents integer NOT NULL,
    currency character(3) NOT NULL,
    version integer NOT NULL,
    withdrawn boolean DEFAULT false NOT NULL,
    CONSTRAINT products_price_cents_check CHECK ((price_cents > 0))
);


ALTER TABLE public.products OWNER TO order_owner;

--
-- Name: quarantine; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.quarantine (
    subject uuid NOT NULL
);


ALTER TABLE public.quarantine OWNER TO order_owner;

--
-- Name: stock; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.stock (
    sku text NOT NULL,
    stocked integer NOT NULL,
    available integer NOT NULL,
    reserved integer NOT NULL,
    sold integer NOT NULL,
    CONSTRAINT stock_adds_up CHECK ((stocked = ((available + reserved) + sold))),
    CONSTRAINT stock_not_negative CHECK (((available >= 0) AND (reserved >= 0) AND (sold >= 0)))
)
WITH (fillfactor='50');


ALTER TABLE public.stock OWNER TO order_owner;

--
-- Name: suspects; Type: TABLE; Schema: public; Owner: order_owner
--

CREATE TABLE public.suspects (
    id uuid NOT NULL,
    tries integer DEFAULT 1 NOT NULL,
    tried_at timestamp with time zone DEFAULT now() NOT NULL
);


ALTER TABLE public.suspects OWNER TO order_owner;

--
-- Name: inbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20270105; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0003_staff
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum, fingerprint) FROM stdin;
3	0003_staff	0001	2027-01-05 22:32:45.247134+00	0003_staff.py	4232558974cd1acc4cad7122f68bf003ded9d4a078e7f818e24d70b27e16a864	76af84f3e2d6938915d3a47ebc5f80da27809416d40fc7b6083f1915f18564cd
2	0002_action	0001	2027-01-05 22:32:45.247134+00	0002_action.py	609b2ec3011972b038a722553ad895f13bbdc894e7f2f6017389bdfe0446cc9d	2f92e8fc57f9e0b1127e9d6a77c509264063cda2d144ad6bddab36b9b65d91f7
1	0001	0001	2027-01-05 22:32:45.247134+00	0001_first.py	c30cf6453978446bc1b15ed276a9bcff2ea00c51e2e42b8e7e4ba2686adda508	5e9cd555a573123ddde0a713b8724a4cac3e9bf649abe2b19fb0034cc5e63b58
\.


--
-- Data for Name: chassis_carried; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_carried ("position", name, record) FROM stdin;
\.


--
-- Data for Name: chassis_carried_tables; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_carried_tables (name) FROM stdin;
chassis_erasures
\.


--
-- Data for Name: chassis_deleted; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_deleted (link, subject) FROM stdin;
\.


--
-- Data for Name: chassis_erasures; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_erasures (id, partition, version, user_id, round, requested_by, requested_at, completed_at, due_at, last_subject, batch, reports, waiting_for, erased_at) FROM stdin;
01a2e7fb-ee71-7184-980f-5e71249922cc	0	7	refunded	7	admin	2027-01-05 22:32:57.197232+00	2027-01-05 22:33:04.646949+00	\N	01a2e7fb-e920-706d-8d3e-8f166da98048	{"last": true, "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": false, "found": true, "before": "2027-01-05T22:33:03.595032Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "payment_token": "[erased]"}, "joined": "01a2e7fb-bfbf-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": [], "unfinished": []}, "payment": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "joined": "01a2e7fb-bfff-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.placed.v1"], "received": {}, "upcoming": [], "unfinished": []}, "notification": {"sent": {}, "found": 0, "fields": {"email": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]"}, "joined": "01a2e7fb-bf6e-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["erasure.requested.v1", "order.cancelled.v1", "order.confirmed.v1", "payment.refund_owed.v1", "payment.refund_settled.v1", "payment.refunded.v1"], "received": {}, "upcoming": [], "unfinished": []}}	[]	2027-01-05 22:33:02.38036+00
01a2e7fc-5fec-76e9-b501-0fb500bce431	0	1	paid	1	admin	2027-01-05 22:33:26.243144+00	\N	2027-01-05 23:33:26.447361+00	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	{"last": false, "after": "00000000-0000-0000-0000-000000000000", "erase": false, "found": false, "before": "2027-01-05T22:33:26.243144Z", "fields": {"email": "[erased]"}, "subjects": []}	{"order": {"sent": {}, "found": 0, "fields": {"email": "[erased]"}, "joined": "01a2e7fb-bfbf-0000-0000-000000000000", "related": [], "sent_at": {}, "consumes": ["notification.erasure_reported.v1", "notification.failed.v1", "notification.sent.v1", "payment.action_required.v1", "payment.captured.v1", "payment.charged_back.v1", "payment.declined.v1", "payment.erasure_reported.v1", "payment.refunded.v1", "payment.voided.v1"], "received": {}, "upcoming": ["01a2e7fb-e879-77c6-9969-9bb4b9f3cb56"], "unfinished": []}, "payment": null, "notification": null}	[]	\N
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2027-01-05 22:32:45.247134+00
0002_retry_state	\N	2027-01-05 22:32:45.247134+00
0003_effect_scheduling	\N	2027-01-05 22:32:45.247134+00
0004_relay_recovery	\N	2027-01-05 22:32:45.247134+00
0005_migration_files	\N	2027-01-05 22:32:45.247134+00
0006_erasures	\N	2027-01-05 22:32:45.247134+00
0007_sidecar_origin	\N	2027-01-05 22:32:45.247134+00
0008_superseded_dead_letters	\N	2027-01-05 22:32:45.247134+00
0009_migration_fingerprints	\N	2027-01-05 22:32:45.247134+00
0010_erased_copies	\N	2027-01-05 22:32:45.247134+00
0011_carried_rows	\N	2027-01-05 22:32:45.247134+00
0012_subscriptions	\N	2027-01-05 22:32:45.247134+00
0013_late_events	\N	2027-01-05 22:32:45.247134+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: chassis_subscriptions; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.chassis_subscriptions (type, since) FROM stdin;
notification.erasure_reported.v1	2027-01-05 22:32:45.247134+00
notification.failed.v1	2027-01-05 22:32:45.247134+00
notification.sent.v1	2027-01-05 22:32:45.247134+00
payment.action_required.v1	2027-01-05 22:32:45.247134+00
payment.captured.v1	2027-01-05 22:32:45.247134+00
payment.charged_back.v1	2027-01-05 22:32:45.247134+00
payment.declined.v1	2027-01-05 22:32:45.247134+00
payment.erasure_reported.v1	2027-01-05 22:32:45.247134+00
payment.refunded.v1	2027-01-05 22:32:45.247134+00
payment.voided.v1	2027-01-05 22:32:45.247134+00
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2027-01-05 22:33:26.433001+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	fa350bf0-a427-4a9e-84d7-bd72105609b1	\\x	\N	{}	\N	1	infinity
paid	POST /orders	48f33b1c-534b-4fd7-95c8-17c892ebf625	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	\\x97e0d75587b426f9bee30f8b93f93f417595c2cbd80c0b950b6936b2e1b3e66f	202	{"location": "/orders/01a2e7fb-e879-77c6-9969-9bb4b9f3cb56", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d653837392d373763362d393936392d396262346239663363623536222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33323a35352e3639303038355a227d	1	2027-01-05 22:32:55.690085+00
declined	POST /orders	a3677e1c-b46a-4bf2-b4e7-eb8936aa7e8e	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	\\x40abbbd640443b83998a6348b10172296c2ceec4cd95f697f29475ee1c66ab80	202	{"location": "/orders/01a2e7fb-e8df-7120-a0f0-3a04d562e0f1", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d653864662d373132302d613066302d336130346435363265306631222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33323a35352e3737363636325a227d	1	2027-01-05 22:32:55.776662+00
unreachable	POST /orders	4dc0691e-9089-496f-81ec-50ba6a75b63b	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	\\xdc606a7ba8d6328edc7aac04ca86e12492f0a5562cd9d31af2a740fd4762d31a	202	{"location": "/orders/01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d653930312d373162622d623063372d326234643862346265636239222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33323a35352e3831343738345a227d	1	2027-01-05 22:32:55.814784+00
voiding	POST /orders	930a9c27-09e4-4256-bad2-8ddd04752676	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	\\xbe1b722d3efec67dfbb856f9917ca4e79980a2a6d3a36b991d946f5fd39f14c3	202	{"location": "/orders/01a2e7fc-13b2-7066-9fee-dd1abc9db5aa", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d313362322d373036362d396665652d646431616263396462356161222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30362e3734313734355a227d	1	2027-01-05 22:33:06.741745+00
voided	POST /orders	3cce881b-9bc9-468e-9fe6-1d4a6cefe6f1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	\\x4ad3f5158af07d618302d97edff162d0e305b5280c28f376c82834917f92e871	202	{"location": "/orders/01a2e7fb-e93a-7624-b315-8e5394f6daf7", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d653933612d373632342d623331352d386535333934663664616637222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33323a35352e3838343737395a227d	1	2027-01-05 22:32:55.884779+00
admin	POST /erasures	complete	01a2e7fb-ee6c-739e-85f4-c85215ec6860	\\x9c88eeb36267e44e6f0d983624f78dc31dc2793778ab725bb6360cecf95e8594	202	{"location": "/erasures/01a2e7fb-ee71-7184-980f-5e71249922cc", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d656537312d373138342d393830662d356537313234393932326363222c2275736572223a22726566756e646564222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30355432323a33323a35372e3139373233325a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-05 22:32:57.197232+00
refunded	POST /orders	0876a9db-e2e9-4509-be2b-2c082d0c3229	01a2e7fb-e920-706d-8d3e-8f166da98048	\\xef2431ca8a9aff56628100ee99fef79375da1c4c59bad0ae23ffb5cd7b7391fa	202	{"location": "/orders/01a2e7fb-e920-706d-8d3e-8f166da98048", "x-erased": "true", "content-type": "application/json"}	\\x7b226964223a2230316132653766622d653932302d373036642d386433652d386631363664613938303438222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33323a35352e3834313533365a227d	1	2027-01-05 22:32:55.841536+00
authenticated	POST /orders	c3f94586-2aa1-4e0d-90d4-5212212def78	01a2e7fc-0c25-73f1-94ad-95481246f716	\\x9e9f93c3ecf6ca0dcb74ed9578894886f45e5946974a49dfe77e1b311092b8a0	202	{"location": "/orders/01a2e7fc-0c25-73f1-94ad-95481246f716", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d306332352d373366312d393461642d393534383132343666373136222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30342e3830393037345a227d	1	2027-01-05 22:33:04.809074+00
authenticating	POST /orders	cc80525a-4758-4644-a707-9eac1bb382c5	01a2e7fc-0c3b-77cf-9632-0919abcc8610	\\xc9315c2034ccfcc6ce148699cb932f8c2a05d642d87c13641c38d4e511445fa6	202	{"location": "/orders/01a2e7fc-0c3b-77cf-9632-0919abcc8610", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d306333622d373763662d393633322d303931396162636338363130222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30342e3832383635365a227d	1	2027-01-05 22:33:04.828656+00
awaiting-refund	POST /orders	d89a8725-f808-4686-9a12-d031ac62f223	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	\\xbd49cc97792d02d02785324afb117818656d5ca011c4cf1fb5a24e8753eb8ebd	202	{"location": "/orders/01a2e7fc-0c7f-751c-99b3-e7da71a368f0", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d306337662d373531632d393962332d653764613731613336386630222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30342e3839393732325a227d	1	2027-01-05 22:33:04.899722+00
refunding	POST /orders	209260a8-41bd-4b0a-8dac-d2bb50404adf	01a2e7fc-1067-75a9-8bf2-fc013465df4e	\\xc8f7d5dcbafd4293b00a26a8214ba44c2944aca3af274dd852c88af0deb7a1a1	202	{"location": "/orders/01a2e7fc-1067-75a9-8bf2-fc013465df4e", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d313036372d373561392d386266322d666330313334363564663465222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30352e3839383130325a227d	1	2027-01-05 22:33:05.898102+00
parked	POST /orders	02f4d6b8-e55b-4952-85ec-bba1478b8230	01a2e7fc-11a8-70f6-bb81-060ed9da6d67	\\x62dc0c6102acdc75b888b9cde92767f02845fc1034d9e687a2c1d5005121c35e	202	{"location": "/orders/01a2e7fc-11a8-70f6-bb81-060ed9da6d67", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d313161382d373066362d626238312d303630656439646136643637222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30362e3232333834355a227d	1	2027-01-05 22:33:06.223845+00
charging	POST /orders	b161b002-b2d9-493d-8dfd-c19c2ddeb094	01a2e7fc-138e-716e-9f0f-174856e1afa5	\\x474d7a5c3008c6b691a21f324802c99f1cd43809cfb51f139490414f0d24bf7a	202	{"location": "/orders/01a2e7fc-138e-716e-9f0f-174856e1afa5", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d313338652d373136652d396630662d313734383536653161666135222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a30362e3730353136305a227d	1	2027-01-05 22:33:06.70516+00
unheard	POST /orders	bd759bd2-25d4-4ef4-a4f7-1bec7e35ab8d	01a2e7fc-2a5b-71db-9621-fdfaafa880ac	\\x5dc678a674363bcc5a6329c2b7b09b869bd0cb0de054f2913b1545ec8068dd84	202	{"location": "/orders/01a2e7fc-2a5b-71db-9621-fdfaafa880ac", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d326135622d373164622d393632312d666466616166613838306163222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a31322e3533393834375a227d	1	2027-01-05 22:33:12.539847+00
overdue	POST /orders	542288f0-1774-4aab-91ea-73f7c0ab9da5	01a2e7fc-3679-76f1-b71f-c355f18f64bb	\\x082cc48552f63c7609bb715c348ebc699e3e8f9f869167d7da4bd805fb417bd3	202	{"location": "/orders/01a2e7fc-3679-76f1-b71f-c355f18f64bb", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d333637392d373666312d623731662d633335356631386636346262222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323032372d30312d30355432323a33353a34352e3638393935375a227d	1	2027-01-05 22:33:15.689957+00
unpublished	POST /orders	5845dfe1-87a0-437f-8514-80ae1bcf2d36	01a2e7fc-5fc5-77bd-ae91-eb07d9c11392	\\xc8cd93031e3eff0abb2ed619e63ceb11a215cd855cfa0ff71ffc8a5ab817cf1d	202	{"location": "/orders/01a2e7fc-5fc5-77bd-ae91-eb07d9c11392", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d356663352d373762642d616539312d656230376439633131333932222c22737461747573223a2270656e64696e67222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c22657870697265735f6174223a22323132362d31322d31325432323a33333a32362e3231393331365a227d	1	2027-01-05 22:33:26.219316+00
admin	POST /erasures	pending	01a2e7fc-5fe2-74f0-adef-5c8e289383fe	\\xef1484ab1a82cad9c9dc6c075f586e222690bad70791442ee5663b8353f75f2d	202	{"location": "/erasures/01a2e7fc-5fec-76e9-b501-0fb500bce431", "content-type": "application/json"}	\\x7b226964223a2230316132653766632d356665632d373665392d623530312d306662353030626365343331222c2275736572223a2270616964222c22737461747573223a2270656e64696e67222c22666f756e64223a6e756c6c2c227761726e696e67223a6e756c6c2c226861735f7361676173223a747275652c227365727669636573223a5b226e6f74696669636174696f6e222c226f72646572222c227061796d656e74225d2c2277616974696e675f666f72223a5b226e6f74696669636174696f6e3a20697473207265706f7274222c226f726465723a20697473207265706f7274222c227061796d656e743a20697473207265706f7274225d2c227265717565737465645f6279223a2261646d696e222c227265717565737465645f6174223a22323032372d30312d30355432323a33333a32362e3234333134345a222c22636f6d706c657465645f6174223a6e756c6c7d	1	2027-01-05 22:33:26.243144+00
\.


--
-- Data for Name: inbox_20270105; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_20270105 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2e7fb-e8c0-703f-8395-1962981949d8	1	payment	payment.captured.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	1	2027-01-05 22:32:55.986717+00
01a2e7fb-e8e8-77d4-9c89-728cb213e9ee	2	payment	payment.declined.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	1	2027-01-05 22:32:56.052463+00
01a2e7fb-e90b-7550-a393-12a7afc9f8d1	3	payment	payment.captured.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	1	2027-01-05 22:32:56.052463+00
01a2e7fb-e92d-7361-b79b-35f2037d03e0	4	payment	payment.captured.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	1	2027-01-05 22:32:56.052463+00
01a2e7fb-e97b-78ef-b97c-dd271aee5f23	5	payment	payment.voided.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	1	2027-01-05 22:32:56.149635+00
01a2e7fb-e97b-7b1f-94b8-d801397b637d	6	notification	notification.sent.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	1	2027-01-05 22:32:56.323782+00
01a2e7fb-e8c3-77b1-a753-6ad4e313094d	7	notification	notification.sent.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	1	2027-01-05 22:32:56.342635+00
01a2e7fb-e8eb-781e-84b1-9d20d73de26c	8	notification	notification.sent.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	1	2027-01-05 22:32:56.47791+00
01a2e7fb-e90e-7411-92b7-fcc1deb7bd84	9	notification	notification.failed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	1	2027-01-05 22:32:56.47791+00
01a2e7fb-e930-771d-be7e-71fede725b70	10	notification	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	1	2027-01-05 22:32:56.47791+00
01a2e7fb-ea9f-7fb2-9557-adbb657d8166	11	notification	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	1	2027-01-05 22:32:56.511719+00
01a2e7fb-ea9f-7c13-b262-2f1cfcadb6e8	12	payment	payment.refunded.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	2	1	2027-01-05 22:32:56.511719+00
01a2e7fb-eaa1-7daf-9c94-5f5b529e896d	13	notification	notification.sent.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	1	2027-01-05 22:32:56.604152+00
01a2e7fb-efea-74b5-a94c-38bbbe7aae2c	14	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	1	2027-01-05 22:32:57.9273+00
01a2e7fb-efea-7d34-bff5-1cd9d3d73f45	15	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	1	2027-01-05 22:32:58.035403+00
01a2e7fb-f7c4-77d5-9cf8-fbe470f02f3a	16	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	1	2027-01-05 22:32:59.786639+00
01a2e7fb-f7c4-780e-891e-ab047b67a034	17	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	1	2027-01-05 22:32:59.81505+00
01a2e7fb-fb30-7623-bc82-d77a25cb6846	18	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	1	2027-01-05 22:33:00.664304+00
01a2e7fb-fb30-766e-ab3c-a0571acf3f11	19	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	1	2027-01-05 22:33:00.725309+00
01a2e7fb-ffac-7aed-bef1-b8586d9b6ccd	20	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	1	2027-01-05 22:33:01.76195+00
01a2e7fb-ffac-7ea5-86db-45e282e6bf0f	21	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	1	2027-01-05 22:33:01.785235+00
01a2e7fc-02ef-759e-b52d-c5a9960df681	22	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	1	2027-01-05 22:33:02.571767+00
01a2e7fc-02ef-7827-9be9-f54e43c3baf4	23	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	1	2027-01-05 22:33:02.598936+00
01a2e7fc-06d7-7212-8b00-95d3e90df179	24	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	1	2027-01-05 22:33:03.562453+00
01a2e7fc-06d7-7800-868a-b30304107397	25	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	1	2027-01-05 22:33:03.595032+00
01a2e7fc-0ad7-76ae-8a88-c197b3e7cfcb	26	payment	payment.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	1	2027-01-05 22:33:04.614281+00
01a2e7fc-0ad7-7bb9-a1d2-467584033951	27	notification	notification.erasure_reported.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	1	2027-01-05 22:33:04.646949+00
01a2e7fc-0c2e-78d6-8c1b-4b7e2daa0d2d	28	payment	payment.action_required.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	1	2027-01-05 22:33:04.9566+00
01a2e7fc-0c4f-7461-b84f-1da813d60835	29	payment	payment.action_required.v1	01a2e7fc-0c3b-77cf-9632-0919abcc8610	1	1	2027-01-05 22:33:05.060226+00
01a2e7fc-0c8c-7220-a954-7ff278d36c0b	30	payment	payment.captured.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	1	2027-01-05 22:33:05.07891+00
01a2e7fc-0c8f-7be0-a71d-aaa5e9fe066a	31	notification	notification.sent.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	1	2027-01-05 22:33:05.204402+00
01a2e7fc-0dba-7dc6-b9cc-0c2e0a3992f7	32	payment	payment.captured.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	2	1	2027-01-05 22:33:05.457813+00
01a2e7fc-0dbd-78d5-9c1f-22321330592a	33	notification	notification.sent.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	1	2027-01-05 22:33:05.617782+00
01a2e7fc-0f5a-7e03-9d84-7491a6f7b384	34	notification	notification.sent.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	1	2027-01-05 22:33:05.851767+00
01a2e7fc-1073-7793-bc32-a10201e91a6c	35	payment	payment.captured.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	1	2027-01-05 22:33:05.998197+00
01a2e7fc-1076-767a-9822-3f94973e1628	36	notification	notification.sent.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	1	2027-01-05 22:33:06.066208+00
\.


--
-- Data for Name: inbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.inbox_default (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
\.


--
-- Data for Name: invalidations; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.invalidations (cache, key, version, created_at) FROM stdin;
\.


--
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.members (name, available, since, expires_at) FROM stdin;
vm:8200	t	2027-01-05 22:33:16.373467+00	2027-01-05 22:33:27.364571+00
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.orders (id, partition, version, customer, email, status, reason, items, total_cents, currency, created_at, expires_at, action, action_required_at, cancelled_by) FROM stdin;
01a2e7fb-e93a-7624-b315-8e5394f6daf7	3	2	voided	voided@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:32:55.884779+00	2126-12-12 22:32:55.884779+00	\N	\N	\N
01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	2	2	paid	paid@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:32:55.690085+00	2126-12-12 22:32:55.690085+00	\N	\N	\N
01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	2	unreachable	refused@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:32:55.814784+00	2126-12-12 22:32:55.814784+00	\N	\N	\N
01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	2	declined	declined@mail.example	cancelled	payment_declined	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:32:55.776662+00	2126-12-12 22:32:55.776662+00	\N	\N	\N
01a2e7fb-e920-706d-8d3e-8f166da98048	0	3	refunded	[erased]	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:32:55.841536+00	2126-12-12 22:32:55.841536+00	\N	\N	\N
01a2e7fc-0c3b-77cf-9632-0919abcc8610	0	1	authenticating	authenticating@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:04.828656+00	2126-12-12 22:33:04.828656+00	{"url": "http://localhost:8191/bank/ch_eb6f779c622b33a304943c48", "client_secret": null}	2027-01-05 22:33:05.060226+00	\N
01a2e7fc-0c25-73f1-94ad-95481246f716	2	2	authenticated	authenticated@mail.example	confirmed	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:04.809074+00	2126-12-12 22:33:04.809074+00	\N	2027-01-05 22:33:04.9566+00	\N
01a2e7fc-0c7f-751c-99b3-e7da71a368f0	0	3	awaiting-refund	awaiting-refund@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:04.899722+00	2126-12-12 22:33:04.899722+00	\N	\N	\N
01a2e7fc-11a8-70f6-bb81-060ed9da6d67	3	1	parked	parked@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:06.223845+00	2126-12-12 22:33:06.223845+00	\N	\N	\N
01a2e7fc-138e-716e-9f0f-174856e1afa5	1	1	charging	charging@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:06.70516+00	2126-12-12 22:33:06.70516+00	\N	\N	\N
01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	2	2	voiding	voiding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:06.741745+00	2126-12-12 22:33:06.741745+00	\N	\N	\N
01a2e7fc-1067-75a9-8bf2-fc013465df4e	2	3	refunding	refunding@mail.example	cancelled	customer_request	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:05.898102+00	2126-12-12 22:33:05.898102+00	\N	\N	\N
01a2e7fc-2a5b-71db-9621-fdfaafa880ac	0	1	unheard	unheard@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:12.539847+00	2126-12-12 22:33:12.539847+00	\N	\N	\N
01a2e7fc-3679-76f1-b71f-c355f18f64bb	3	1	overdue	overdue@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:15.689957+00	2027-01-05 22:35:45.689957+00	\N	\N	\N
01a2e7fc-5fc5-77bd-ae91-eb07d9c11392	2	1	unpublished	unpublished@mail.example	pending	\N	[{"sku": "ticket", "quantity": 1, "unit_price_cents": 4500}]	4500	EUR	2027-01-05 22:33:26.219316+00	2126-12-12 22:33:26.219316+00	\N	\N	\N
\.


--
-- Data for Name: outbox_20270105; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_20270105 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
01a2e7fb-e8be-70b2-b4c4-60813a65f1bb	1	2	order.placed.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	1	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "expires_at": "2126-12-12T22:32:55.690085Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	\N	\N	2027-01-05 22:32:55.690085+00	2027-01-05 22:32:55.690085+00	f
01a2e7fb-e8e6-738d-a865-b502fa4c113a	2	1	order.placed.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	1	{"email": "declined@mail.example", "currency": "EUR", "customer": "declined", "expires_at": "2126-12-12T22:32:55.776662Z", "total_cents": 4500, "payment_token": "tok_declined"}	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	\N	\N	2027-01-05 22:32:55.776662+00	2027-01-05 22:32:55.776662+00	f
01a2e7fb-e909-704c-acbe-10b1face8547	3	1	order.placed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	1	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "expires_at": "2126-12-12T22:32:55.814784Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	\N	\N	2027-01-05 22:32:55.814784+00	2027-01-05 22:32:55.814784+00	f
01a2e7fb-e955-759f-8007-2ea9d6f0cd51	5	3	order.placed.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	1	{"email": "voided@mail.example", "currency": "EUR", "customer": "voided", "expires_at": "2126-12-12T22:32:55.884779Z", "total_cents": 4500, "payment_token": "tok_slow"}	01a2e7fb-e93a-7624-b315-8e523a32e99d	\N	\N	2027-01-05 22:32:55.884779+00	2027-01-05 22:32:55.884779+00	f
01a2e7fb-e979-723d-a8d3-0998647a9426	6	3	order.cancelled.v1	01a2e7fb-e93a-7624-b315-8e5394f6daf7	2	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voided", "total_cents": 4500}	01a2e7fb-e973-7275-85a3-6dae9d004e42	\N	\N	2027-01-05 22:32:55.927999+00	2027-01-05 22:32:55.927999+00	f
01a2e7fb-e8c1-778c-8a8f-9e38b5f7ef53	7	2	order.confirmed.v1	01a2e7fb-e879-77c6-9969-9bb4b9f3cb56	2	{"email": "paid@mail.example", "currency": "EUR", "customer": "paid", "total_cents": 4500}	01a2e7fb-e878-77a9-a962-74c10fdc8cd9	01a2e7fb-e8c0-703f-8395-1962981949d8	\N	2027-01-05 22:32:55.986717+00	2027-01-05 22:32:55.986717+00	f
01a2e7fb-e8e9-7009-85d4-7c6ab1eab5bd	8	1	order.cancelled.v1	01a2e7fb-e8df-7120-a0f0-3a04d562e0f1	2	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "customer": "declined", "total_cents": 4500}	01a2e7fb-e8de-7372-ad5f-dfe99dec49ac	01a2e7fb-e8e8-77d4-9c89-728cb213e9ee	\N	2027-01-05 22:32:56.052463+00	2027-01-05 22:32:56.052463+00	f
01a2e7fb-e90c-7ca8-8e15-6459648ec89a	9	1	order.confirmed.v1	01a2e7fb-e901-71bb-b0c7-2b4d8b4becb9	2	{"email": "refused@mail.example", "currency": "EUR", "customer": "unreachable", "total_cents": 4500}	01a2e7fb-e901-71bb-b0c7-2b4cecff1a6e	01a2e7fb-e90b-7550-a393-12a7afc9f8d1	\N	2027-01-05 22:32:56.052463+00	2027-01-05 22:32:56.052463+00	f
01a2e7fb-efe9-7525-a659-31e5fa176d84	12	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	1	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c915-c735-0000-0000-000000000000", "before": "2027-01-05T22:32:57.197232Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e7fb-ef23-7524-95c1-26b3a0e375ab	\N	\N	2027-01-05 22:32:57.387421+00	2027-01-05 22:32:57.387421+00	f
01a2e7fb-f7c3-7776-af6e-1161f0ccbab0	13	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	2	{"last": false, "user": "refunded", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 2, "since": "01a2c915-cf23-0000-0000-000000000000", "before": "2027-01-05T22:32:58.035403Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e7fb-f6f1-718b-9ae0-2fa7be1bd450	\N	\N	2027-01-05 22:32:59.378157+00	2027-01-05 22:32:59.378157+00	f
01a2e7fb-fb2f-76bd-a1e9-b3faf28554b7	14	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	3	{"last": false, "user": "refunded", "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": false, "round": 3, "since": "01a2c915-d2e2-0000-0000-000000000000", "before": "2027-01-05T22:32:59.815050Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e7fb-e920-706d-8d3e-8f166da98048"]}	01a2e7fb-fadb-77b9-97f9-a60ed321bc16	\N	\N	2027-01-05 22:33:00.383211+00	2027-01-05 22:33:00.383211+00	f
01a2e7fb-ffab-75bc-af90-32ef31a71445	15	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	4	{"last": false, "user": "refunded", "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": false, "round": 4, "since": "01a2c915-d71e-0000-0000-000000000000", "before": "2027-01-05T22:32:59.815050Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e7fb-e920-706d-8d3e-8f166da98048", "85fc6e90-60ec-5de0-b0eb-c69cf0dca033", "cc54272a-9746-5973-b897-7d7a2a8710c9", "e6eef7c3-b049-573a-bedd-9d9cc6a6afe9"]}	01a2e7fb-febf-767b-aa84-9f78bee2de64	\N	\N	2027-01-05 22:33:01.376339+00	2027-01-05 22:33:01.376339+00	f
01a2e7fb-e92b-76b5-a7fa-6d450d22a24b	4	0	order.placed.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	1	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "expires_at": "2126-12-12T22:32:55.841536Z", "total_cents": 4500, "payment_token": "[erased]"}	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	\N	\N	2027-01-05 22:32:55.841536+00	2027-01-05 22:32:55.841536+00	f
01a2e7fb-e92e-7541-925d-501524fe33de	10	0	order.confirmed.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	2	{"email": "[erased]", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e7fb-e91f-774f-87f3-6dcabd65b39a	01a2e7fb-e92d-7361-b79b-35f2037d03e0	\N	2027-01-05 22:32:56.052463+00	2027-01-05 22:32:56.052463+00	f
01a2e7fb-ea9d-7709-9a28-16b63b813eb9	11	0	order.cancelled.v1	01a2e7fb-e920-706d-8d3e-8f166da98048	3	{"email": "[erased]", "reason": "customer_request", "currency": "EUR", "customer": "refunded", "total_cents": 4500}	01a2e7fb-ea87-77b0-8d77-917dafdd1525	\N	\N	2027-01-05 22:32:56.200944+00	2027-01-05 22:32:56.200944+00	f
01a2e7fc-0c2c-7060-b6c8-563e1b4cdfbd	19	2	order.placed.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	1	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "expires_at": "2126-12-12T22:33:04.809074Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e7fc-0c25-73f1-94ad-9547f80c1347	\N	\N	2027-01-05 22:33:04.809074+00	2027-01-05 22:33:04.809074+00	f
01a2e7fc-0c4d-70bf-b456-73daeeb645a1	20	0	order.placed.v1	01a2e7fc-0c3b-77cf-9632-0919abcc8610	1	{"email": "authenticating@mail.example", "currency": "EUR", "customer": "authenticating", "expires_at": "2126-12-12T22:33:04.828656Z", "total_cents": 4500, "payment_token": "tok_3ds"}	01a2e7fc-0c3b-77cf-9632-09186a7ee255	\N	\N	2027-01-05 22:33:04.828656+00	2027-01-05 22:33:04.828656+00	f
01a2e7fc-0c8a-7081-b45e-5f70090bce70	21	0	order.placed.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	1	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "expires_at": "2126-12-12T22:33:04.899722Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	\N	\N	2027-01-05 22:33:04.899722+00	2027-01-05 22:33:04.899722+00	f
01a2e7fc-0f58-737f-a05c-6a7f2ab50904	24	0	order.cancelled.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	3	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e7fc-0f4e-774b-a60f-c5ab926ba7fb	\N	\N	2027-01-05 22:33:05.615579+00	2027-01-05 22:33:05.615579+00	f
01a2e7fc-02ee-77d5-b3d7-f33a6bba37b6	16	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	5	{"last": false, "user": "refunded", "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": true, "round": 5, "since": "01a2c915-daac-0000-0000-000000000000", "before": "2027-01-05T22:32:59.815050Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e7fb-e920-706d-8d3e-8f166da98048", "85fc6e90-60ec-5de0-b0eb-c69cf0dca033", "cc54272a-9746-5973-b897-7d7a2a8710c9", "e6eef7c3-b049-573a-bedd-9d9cc6a6afe9"]}	01a2e7fc-02a5-7354-ae5e-b6434fc1a1b1	\N	\N	2027-01-05 22:33:02.374393+00	2027-01-05 22:33:02.374393+00	f
01a2e7fc-06d6-703a-a6fb-3d72ff253f4d	17	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	6	{"last": false, "user": "refunded", "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": true, "round": 6, "since": "01a2c915-de9d-0000-0000-000000000000", "before": "2027-01-05T22:32:59.815050Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": ["01a2e7fb-e920-706d-8d3e-8f166da98048", "85fc6e90-60ec-5de0-b0eb-c69cf0dca033", "cc54272a-9746-5973-b897-7d7a2a8710c9", "e6eef7c3-b049-573a-bedd-9d9cc6a6afe9"]}	01a2e7fc-0691-70ed-9d79-2141fd7fe576	\N	\N	2027-01-05 22:33:03.379272+00	2027-01-05 22:33:03.379272+00	f
01a2e7fc-0ad6-766e-b2e4-528e8ace37bf	18	0	erasure.requested.v1	01a2e7fb-ee71-7184-980f-5e71249922cc	7	{"last": true, "user": "refunded", "after": "01a2e7fb-e920-706d-8d3e-8f166da98048", "erase": false, "round": 7, "since": "01a2c915-e283-0000-0000-000000000000", "before": "2027-01-05T22:33:03.595032Z", "fields": {"email": "[erased]", "card_owner": "[erased]", "card_digest": "[erased]", "payment_token": "[erased]", "variables_digest": "[erased]", "rejected_recipient": "[erased]", "corrected_recipient": "[erased]", "read from [\\"order.placed.v1\\", \\"payment_token\\"]": "[erased]"}, "subjects": []}	01a2e7fc-0a75-761b-a5d6-5e5e27bc9f86	\N	\N	2027-01-05 22:33:04.374421+00	2027-01-05 22:33:04.374421+00	f
01a2e7fc-0c8d-7c4f-9da6-261d4a1fa209	22	0	order.confirmed.v1	01a2e7fc-0c7f-751c-99b3-e7da71a368f0	2	{"email": "awaiting-refund@mail.example", "currency": "EUR", "customer": "awaiting-refund", "total_cents": 4500}	01a2e7fc-0c7e-7029-adfa-2bce5b83a791	01a2e7fc-0c8c-7220-a954-7ff278d36c0b	\N	2027-01-05 22:33:05.07891+00	2027-01-05 22:33:05.07891+00	f
01a2e7fc-0dbb-7777-9678-37e3a12e7ca2	23	2	order.confirmed.v1	01a2e7fc-0c25-73f1-94ad-95481246f716	2	{"email": "authenticated@mail.example", "currency": "EUR", "customer": "authenticated", "total_cents": 4500}	01a2e7fc-0dce-73c1-b785-d1a5dbf4527e	01a2e7fc-0dba-7dc6-b9cc-0c2e0a3992f7	\N	2027-01-05 22:33:05.457813+00	2027-01-05 22:33:05.457813+00	f
01a2e7fc-1074-70de-ae45-b2898dfa20d2	26	2	order.confirmed.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	2	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	01a2e7fc-1073-7793-bc32-a10201e91a6c	\N	2027-01-05 22:33:05.998197+00	2027-01-05 22:33:05.998197+00	f
01a2e7fc-1071-7002-b9e3-7af774fa52e4	25	2	order.placed.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	1	{"email": "refunding@mail.example", "currency": "EUR", "customer": "refunding", "expires_at": "2126-12-12T22:33:05.898102Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-1066-709c-a7a3-8ca6ceb7a424	\N	\N	2027-01-05 22:33:05.898102+00	2027-01-05 22:33:05.898102+00	f
01a2e7fc-11b4-741a-814b-4a9093fd947b	27	3	order.placed.v1	01a2e7fc-11a8-70f6-bb81-060ed9da6d67	1	{"email": "parked@mail.example", "currency": "EUR", "customer": "parked", "expires_at": "2126-12-12T22:33:06.223845Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-11a7-7169-8fbe-a264e018c081	\N	\N	2027-01-05 22:33:06.223845+00	2027-01-05 22:33:06.223845+00	f
01a2e7fc-1397-76f3-b714-b37692bd7161	28	1	order.placed.v1	01a2e7fc-138e-716e-9f0f-174856e1afa5	1	{"email": "charging@mail.example", "currency": "EUR", "customer": "charging", "expires_at": "2126-12-12T22:33:06.705160Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-138a-7611-9245-f24e4c25c8d5	\N	\N	2027-01-05 22:33:06.70516+00	2027-01-05 22:33:06.70516+00	f
01a2e7fc-13bc-701d-9d49-112c1a831bb8	29	2	order.placed.v1	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	1	{"email": "voiding@mail.example", "currency": "EUR", "customer": "voiding", "expires_at": "2126-12-12T22:33:06.741745Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-13b1-747a-8b65-26e4b96496c7	\N	\N	2027-01-05 22:33:06.741745+00	2027-01-05 22:33:06.741745+00	f
01a2e7fc-1412-751d-9f23-76f4fc6ba4e2	30	2	order.cancelled.v1	01a2e7fc-13b2-7066-9fee-dd1abc9db5aa	2	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "voiding", "total_cents": 4500}	01a2e7fc-1407-77d8-85c8-8bbd20be90a8	\N	\N	2027-01-05 22:33:06.824445+00	2027-01-05 22:33:06.824445+00	f
01a2e7fc-1441-7670-8913-4b69e7be9380	31	2	order.cancelled.v1	01a2e7fc-1067-75a9-8bf2-fc013465df4e	3	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "customer": "refunding", "total_cents": 4500}	01a2e7fc-143b-772c-8cae-b477b767c2e9	\N	\N	2027-01-05 22:33:06.876374+00	2027-01-05 22:33:06.876374+00	f
01a2e7fc-2a60-731e-a799-1fe81d772c85	32	0	order.placed.v1	01a2e7fc-2a5b-71db-9621-fdfaafa880ac	1	{"email": "unheard@mail.example", "currency": "EUR", "customer": "unheard", "expires_at": "2126-12-12T22:33:12.539847Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-2a59-7571-8696-1415150b8479	\N	\N	2027-01-05 22:33:12.539847+00	2027-01-05 22:33:12.539847+00	f
01a2e7fc-36ee-74e2-bc5b-6a8c6a87685d	33	3	order.placed.v1	01a2e7fc-3679-76f1-b71f-c355f18f64bb	1	{"email": "overdue@mail.example", "currency": "EUR", "customer": "overdue", "expires_at": "2027-01-05T22:35:45.689957Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-3661-747a-ae87-68438df6e28a	\N	\N	2027-01-05 22:33:15.689957+00	2027-01-05 22:33:15.689957+00	f
01a2e7fc-5fcd-70ee-820a-4883d5a796ed	34	2	order.placed.v1	01a2e7fc-5fc5-77bd-ae91-eb07d9c11392	1	{"email": "unpublished@mail.example", "currency": "EUR", "customer": "unpublished", "expires_at": "2126-12-12T22:33:26.219316Z", "total_cents": 4500, "payment_token": "tok_ok"}	01a2e7fc-5fc4-73e7-8728-7eb5af1ca4cc	\N	\N	2027-01-05 22:33:26.219316+00	\N	f
01a2e7fc-60ec-765c-8778-fcd16468dec0	35	0	erasure.requested.v1	01a2e7fc-5fec-76e9-b501-0fb500bce431	1	{"last": false, "user": "paid", "after": "00000000-0000-0000-0000-000000000000", "erase": false, "round": 1, "since": "01a2c916-38af-0000-0000-000000000000", "before": "2027-01-05T22:33:26.243144Z", "fields": {"email": "[erased]"}, "subjects": []}	01a2e7fc-606b-7459-99e0-c31825a75362	\N	\N	2027-01-05 22:33:26.440096+00	\N	f
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at, resent) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	vm:8200	1
1	t	vm:8200	1
2	t	vm:8200	1
3	t	vm:8200	1
\.


--
-- Data for Name: products; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.products (sku, name, price_cents, currency, version, withdrawn) FROM stdin;
concert-balcony	Concert, on the balcony	6000	EUR	1	f
concert-floor	Concert, on the floor	4500	EUR	1	f
festival-day	Festival, one day	12900	EUR	1	f
ticket	Ticket	4500	EUR	1	f
old	Old	100	EUR	2	t
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.quarantine (subject) FROM stdin;
\.


--
-- Data for Name: stock; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.stock (sku, stocked, available, reserved, sold) FROM stdin;
concert-balcony	1000	1000	0	0
concert-floor	1000	1000	0	0
festival-day	1000	1000	0	0
old	1	1	0	0
ticket	100	91	6	3
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: order_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 3, true);


--
-- Name: chassis_carried_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.chassis_carried_position_seq', 1, false);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 1, false);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 36, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 35, true);


--
-- Name: parked_position_seq; Type: SEQUENCE SET; Schema: public; Owner: order_owner
--

SELECT pg_catalog.setval('public.parked_position_seq', 1, false);


--
-- Name: alembic_version alembic_version_pkc; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);


--
-- Name: applied_migrations applied_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.applied_migrations
    ADD CONSTRAINT applied_migrations_pkey PRIMARY KEY (revision);


--
-- Name: chassis_carried chassis_carried_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_carried
    ADD CONSTRAINT chassis_carried_pkey PRIMARY KEY ("position");


--
-- Name: chassis_carried_tables chassis_carried_tables_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_carried_tables
    ADD CONSTRAINT chassis_carried_tables_pkey PRIMARY KEY (name);


--
-- Name: chassis_deleted chassis_deleted_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_deleted
    ADD CONSTRAINT chassis_deleted_pkey PRIMARY KEY (link, subject);


--
-- Name: chassis_erasures chassis_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_erasures
    ADD CONSTRAINT chassis_erasures_pkey PRIMARY KEY (id);


--
-- Name: chassis_migrations chassis_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_migrations
    ADD CONSTRAINT chassis_migrations_pkey PRIMARY KEY (name);


--
-- Name: chassis_recovery chassis_recovery_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_recovery
    ADD CONSTRAINT chassis_recovery_pkey PRIMARY KEY (id);


--
-- Name: chassis_subscriptions chassis_subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.chassis_subscriptions
    ADD CONSTRAINT chassis_subscriptions_pkey PRIMARY KEY (type);


--
-- Name: effects effects_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.effects
    ADD CONSTRAINT effects_pkey PRIMARY KEY (id);


--
-- Name: heartbeat heartbeat_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (id);


--
-- Name: idempotency idempotency_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (caller, route, key);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);


--
-- Name: inbox_20270105 inbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_20270105
    ADD CONSTRAINT inbox_20270105_pkey PRIMARY KEY (id);


--
-- Name: inbox_default inbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.inbox_default
    ADD CONSTRAINT inbox_default_pkey PRIMARY KEY (id);


--
-- Name: invalidations invalidations_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.invalidations
    ADD CONSTRAINT invalidations_pkey PRIMARY KEY (cache, key);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (name);


--
-- Name: orders orders_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outbox_20270105 outbox_20270105_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_20270105
    ADD CONSTRAINT outbox_20270105_pkey PRIMARY KEY (id);


--
-- Name: outbox_blocked outbox_blocked_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_blocked
    ADD CONSTRAINT outbox_blocked_pkey PRIMARY KEY (subject);


--
-- Name: outbox_default outbox_default_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.outbox_default
    ADD CONSTRAINT outbox_default_pkey PRIMARY KEY (id);


--
-- Name: parked parked_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (id);


--
-- Name: partitions partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.partitions
    ADD CONSTRAINT partitions_pkey PRIMARY KEY (number);


--
-- Name: products products_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (sku);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: stock stock_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.stock
    ADD CONSTRAINT stock_pkey PRIMARY KEY (sku);


--
-- Name: suspects suspects_pkey; Type: CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.suspects
    ADD CONSTRAINT suspects_pkey PRIMARY KEY (id);


--
-- Name: chassis_erasures_due; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX chassis_erasures_due ON public.chassis_erasures USING btree (due_at) WHERE (due_at IS NOT NULL);


--
-- Name: effects_open; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_open ON public.effects USING btree (kind, seq) WHERE open;


--
-- Name: effects_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX effects_subject ON public.effects USING btree (subject);


--
-- Name: idempotency_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX idempotency_age ON public.idempotency USING btree (created_at);


--
-- Name: inbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_subject ON ONLY public.inbox USING btree (subject);


--
-- Name: inbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_20270105_subject_idx ON public.inbox_20270105 USING btree (subject);


--
-- Name: inbox_default_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_default_age ON public.inbox_default USING btree (handled_at);


--
-- Name: inbox_default_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX inbox_default_subject_idx ON public.inbox_default USING btree (subject);


--
-- Name: invalidations_age; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX invalidations_age ON public.invalidations USING btree (created_at);


--
-- Name: orders_deadline; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX orders_deadline ON public.orders USING btree (expires_at) WHERE (status = 'pending'::text);


--
-- Name: orders_of_customer; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX orders_of_customer ON public.orders USING btree (customer, id DESC);


--
-- Name: outbox_late; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_late ON ONLY public.outbox USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270105_created_at_idx ON public.outbox_20270105 USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270105_shard_seq_idx ON public.outbox_20270105 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20270105_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_20270105_subject_idx ON public.outbox_20270105 USING btree (subject);


--
-- Name: outbox_default_created_at_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_created_at_idx ON public.outbox_default USING btree (created_at) WHERE (uuid_send(id) < int8send(((date_part('epoch'::text, (created_at - to_timestamp((1)::double precision))) * (65536000)::double precision))::bigint));


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_shard_seq_idx ON public.outbox_default USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_default_subject_idx; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX outbox_default_subject_idx ON public.outbox_default USING btree (subject);


--
-- Name: parked_due; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_due ON public.parked USING btree (failure_kind, retry_at) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_in_sequence; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_in_sequence ON public.parked USING btree (subject, "position");


--
-- Name: parked_least_retried; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_least_retried ON public.parked USING btree (failure_kind, retries, "position" DESC) WHERE (retry_at IS NOT NULL);


--
-- Name: parked_subject; Type: INDEX; Schema: public; Owner: order_owner
--

CREATE INDEX parked_subject ON public.parked USING btree (subject);


--
-- Name: inbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20270105_pkey;


--
-- Name: inbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20270105_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20270105_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_20270105_created_at_idx;


--
-- Name: outbox_20270105_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20270105_pkey;


--
-- Name: outbox_20270105_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20270105_shard_seq_idx;


--
-- Name: outbox_20270105_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20270105_subject_idx;


--
-- Name: outbox_default_created_at_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_late ATTACH PARTITION public.outbox_default_created_at_idx;


--
-- Name: outbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_default_pkey;


--
-- Name: outbox_default_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_default_shard_seq_idx;


--
-- Name: outbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: order_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_default_subject_idx;


--
-- Name: orders chassis_deleted_customer; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER chassis_deleted_customer AFTER DELETE ON public.orders FOR EACH ROW EXECUTE FUNCTION public.chassis_record_deletion('customer');


--
-- Name: effects chassis_superseded; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER chassis_superseded AFTER UPDATE OF outcome ON public.effects FOR EACH ROW WHEN ((new.outcome = 'superseded'::text)) EXECUTE FUNCTION public.chassis_end_dead_letter();


--
-- Name: parked state_from_reason; Type: TRIGGER; Schema: public; Owner: order_owner
--

CREATE TRIGGER state_from_reason BEFORE INSERT OR UPDATE OF reason ON public.parked FOR EACH ROW EXECUTE FUNCTION public.chassis_state_from_reason();


--
-- Name: stock stock_sku_fkey; Type: FK CONSTRAINT; Schema: public; Owner: order_owner
--

ALTER TABLE ONLY public.stock
    ADD CONSTRAINT stock_sku_fkey FOREIGN KEY (sku) REFERENCES public.products(sku);


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: order_owner
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO order_app;
GRANT USAGE ON SCHEMA public TO verifier;


--
-- Name: FUNCTION chassis_end_dead_letter(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_end_dead_letter() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_end_dead_letter() TO order_app;


--
-- Name: FUNCTION chassis_record_deletion(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_record_deletion() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_record_deletion() TO order_app;


--
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO order_app;


--
-- Name: FUNCTION chassis_track_deletions(target regclass, link text); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_track_deletions(target regclass, link text) TO order_app;


--
-- Name: FUNCTION day_floor(day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.day_floor(day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.day_floor(day date) TO order_app;


--
-- Name: FUNCTION drop_day(parent text, day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.drop_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.drop_day(parent text, day date) TO order_app;


--
-- Name: FUNCTION make_day(parent text, day date); Type: ACL; Schema: public; Owner: order_owner
--

REVOKE ALL ON FUNCTION public.make_day(parent text, day date) FROM PUBLIC;
GRANT ALL ON FUNCTION public.make_day(parent text, day date) TO order_app;


--
-- Name: TABLE alembic_version; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.alembic_version TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.alembic_version TO order_app;


--
-- Name: TABLE applied_migrations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.applied_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.applied_migrations TO order_app;


--
-- Name: SEQUENCE applied_migrations_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.applied_migrations_position_seq TO order_app;


--
-- Name: TABLE chassis_carried; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_carried TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried TO order_app;


--
-- Name: SEQUENCE chassis_carried_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.chassis_carried_position_seq TO order_app;


--
-- Name: TABLE chassis_carried_tables; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_carried_tables TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_carried_tables TO order_app;


--
-- Name: TABLE chassis_deleted; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_deleted TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_deleted TO order_app;


--
-- Name: TABLE chassis_erasures; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_erasures TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_erasures TO order_app;


--
-- Name: TABLE chassis_migrations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_migrations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_migrations TO order_app;


--
-- Name: TABLE chassis_recovery; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_recovery TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_recovery TO order_app;


--
-- Name: TABLE chassis_subscriptions; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.chassis_subscriptions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.chassis_subscriptions TO order_app;


--
-- Name: TABLE effects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.effects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.effects TO order_app;


--
-- Name: SEQUENCE effects_seq_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.effects_seq_seq TO order_app;


--
-- Name: TABLE heartbeat; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.heartbeat TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.heartbeat TO order_app;


--
-- Name: TABLE idempotency; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.idempotency TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency TO order_app;


--
-- Name: TABLE inbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox TO order_app;


--
-- Name: TABLE inbox_20270105; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20270105 TO order_app;


--
-- Name: TABLE inbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.inbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_default TO order_app;


--
-- Name: SEQUENCE inbox_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.inbox_position_seq TO order_app;


--
-- Name: TABLE invalidations; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.invalidations TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.invalidations TO order_app;


--
-- Name: TABLE members; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.members TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.members TO order_app;


--
-- Name: TABLE orders; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.orders TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.orders TO order_app;


--
-- Name: TABLE outbox; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO order_app;


--
-- Name: TABLE outbox_20270105; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_20270105 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20270105 TO order_app;


--
-- Name: TABLE outbox_blocked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_blocked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_blocked TO order_app;


--
-- Name: TABLE outbox_default; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.outbox_default TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_default TO order_app;


--
-- Name: SEQUENCE outbox_seq_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.outbox_seq_seq TO order_app;


--
-- Name: TABLE parked; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.parked TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.parked TO order_app;


--
-- Name: SEQUENCE parked_position_seq; Type: ACL; Schema: public; Owner: order_owner
--

GRANT USAGE ON SEQUENCE public.parked_position_seq TO order_app;


--
-- Name: TABLE partitions; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.partitions TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.partitions TO order_app;


--
-- Name: TABLE products; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.products TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO order_app;


--
-- Name: TABLE quarantine; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.quarantine TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.quarantine TO order_app;


--
-- Name: TABLE stock; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.stock TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.stock TO order_app;


--
-- Name: TABLE suspects; Type: ACL; Schema: public; Owner: order_owner
--

GRANT SELECT ON TABLE public.suspects TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.suspects TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR SEQUENCES; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT USAGE ON SEQUENCES  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT ALL ON FUNCTIONS  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR TABLES; Type: DEFAULT ACL; Schema: public; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT ON TABLES  TO verifier;
ALTER DEFAULT PRIVILEGES FOR ROLE order_owner IN SCHEMA public GRANT SELECT,INSERT,DELETE,UPDATE ON TABLES  TO order_app;


--
-- Name: DEFAULT PRIVILEGES FOR FUNCTIONS; Type: DEFAULT ACL; Schema: -; Owner: order_owner
--

ALTER DEFAULT PRIVILEGES FOR ROLE order_owner REVOKE ALL ON FUNCTIONS  FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

\unrestrict quicksand


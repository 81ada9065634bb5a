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
    checksum text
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
-- Name: inbox_20261231; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.inbox_20261231 OWNER TO payment_owner;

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
    published_at timestamp with time zone
)
PARTITION BY RANGE (id);


ALTER TABLE public.outbox OWNER TO payment_owner;

--
-- Name: outbox_20261231; Type: TABLE; Schema: public; Owner: payment_owner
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


ALTER TABLE public.outbox_20261231 OWNER TO payment_owner;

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
    published_at timestamp with time zone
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
    provider_id text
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
-- Name: inbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0002_asynchronous
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at, file, checksum) FROM stdin;
2	0002_asynchronous	0001	2026-12-31 20:22:26.998059+00	0002_asynchronous.py	45c8cc775c2ecde2f8f43f00d45e35a52d45163adab8f3a8ca05f64f8b9fd60d
1	0001	0001	2026-12-31 20:22:26.998059+00	0001_first.py	e9c176da05ee0233c46c34a4bb7eb243e7489485db23bfecb4d604f866afc6c4
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 20:22:26.998059+00
0002_retry_state	\N	2026-12-31 20:22:26.998059+00
0003_effect_scheduling	\N	2026-12-31 20:22:26.998059+00
0004_relay_recovery	\N	2026-12-31 20:22:26.998059+00
0005_migration_files	\N	2026-12-31 20:22:26.998059+00
\.


--
-- Data for Name: chassis_recovery; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_recovery (id, lost_at, cursor) FROM stdin;
1	\N	\N
\.


--
-- Data for Name: effects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.effects (id, seq, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent, attempt, untried, created_at, due_at, leased_until, give_up_at, done_at, outcome, tenant, background) FROM stdin;
01a2cdc5-dd20-748e-9408-558064fa1982	1	charge	01a2cdc5-db2a-73f4-8500-3914c62b99d9	01a2cdc5-db2a-73f4-8500-3914c62b99d9	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	1	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	01a2cdc5-dbdc-750f-bd18-b9e89e35e2ad	\N	1	0	2026-12-31 20:23:46.109164+00	2026-12-31 20:23:46.109164+00	\N	2026-12-31 20:24:16.109164+00	2026-12-31 20:23:46.40376+00	done	paid	f
01a2cdc5-dd9b-7716-b15d-8ec96f20ee03	2	charge	01a2cdc5-dca5-723b-acd2-1283f486c018	01a2cdc5-dca5-723b-acd2-1283f486c018	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	0	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	01a2cdc5-dcc4-755b-afa9-26cebe296a23	\N	1	0	2026-12-31 20:23:46.285639+00	2026-12-31 20:23:46.285639+00	\N	2026-12-31 20:24:16.285639+00	2026-12-31 20:23:46.711567+00	done	declined	f
01a2cdc5-dde1-72d9-b22f-f00af020cceb	3	charge	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	01a2cdc5-dd4c-7595-9755-49fa03ff1a97	\N	1	0	2026-12-31 20:23:46.387308+00	2026-12-31 20:23:46.387308+00	\N	2026-12-31 20:24:16.387308+00	2026-12-31 20:23:46.711567+00	done	unreachable	f
01a2cdc5-dee2-7407-a998-4a202d910370	4	charge	01a2cdc5-ddb3-7793-b861-a675063caba8	01a2cdc5-ddb3-7793-b861-a675063caba8	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	01a2cdc5-de70-725c-af1a-7d737ee42379	\N	1	0	2026-12-31 20:23:46.634647+00	2026-12-31 20:23:46.634647+00	\N	2026-12-31 20:24:16.634647+00	2026-12-31 20:23:46.960485+00	done	refunded	f
01a2cdc5-e19b-70c6-90a4-8c55996a1357	5	charge	01a2cdc5-dec5-748e-8bde-d7de190d0838	01a2cdc5-dec5-748e-8bde-d7de190d0838	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	0	01a2cdc5-deb9-7010-9ce0-f54d3085f100	01a2cdc5-deeb-7368-bf88-3b834f510bed	\N	1	0	2026-12-31 20:23:47.010124+00	2026-12-31 20:23:47.010124+00	2026-12-31 20:23:57.41757+00	2026-12-31 20:24:17.010124+00	2026-12-31 20:23:47.47908+00	superseded	voided	f
01a2cdc5-e27c-7187-9820-88e7573f5690	6	void	01a2cdc5-dec5-748e-8bde-d7de190d0838	01a2cdc5-dec5-748e-8bde-d7de190d0838	{"provider_id": null}	0	01a2cdc5-df4f-7166-ae3b-ee1da171d479	01a2cdc5-dfbc-7653-bde5-600dfda46b33	\N	1	0	2026-12-31 20:23:47.47908+00	2026-12-31 20:23:47.47908+00	\N	\N	2026-12-31 20:23:47.999168+00	done	\N	f
01a2cdc5-e7e8-7748-96f3-74cb2606aa7f	7	refund	01a2cdc5-ddb3-7793-b861-a675063caba8	01a2cdc5-ddb3-7793-b861-a675063caba8	{"provider_id": "ch_bcb4ed3d861c1584e40072dd"}	0	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e696-7017-b384-f692fdc470f2	\N	1	0	2026-12-31 20:23:48.936969+00	2026-12-31 20:23:48.936969+00	\N	\N	2026-12-31 20:23:49.031798+00	done	\N	f
01a2cdc5-eec3-70ff-ac6b-acc9fb4c1a4b	8	charge	01a2cdc5-ee3b-7232-b880-1032a020c77a	01a2cdc5-ee3b-7232-b880-1032a020c77a	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2cdc5-ee39-720f-ad28-ca24be9caa0b	01a2cdc5-ee6d-71e1-b802-484176f42792	\N	1	0	2026-12-31 20:23:50.697947+00	2026-12-31 20:23:50.697947+00	\N	2026-12-31 20:24:20.697947+00	2026-12-31 20:23:50.901084+00	done	authenticated	f
01a2cdc5-efeb-718b-bea9-30d85ad273d1	9	charge	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	3	01a2cdc5-ee9c-77e0-8a80-931200d66284	01a2cdc5-eebd-7175-8691-a1bf293e795a	\N	1	0	2026-12-31 20:23:50.999323+00	2026-12-31 20:23:50.999323+00	\N	2026-12-31 20:24:20.999323+00	2026-12-31 20:23:51.091012+00	done	authenticating	f
01a2cdc5-f021-7148-bf46-1c95d034d173	10	charge	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	01a2cdc5-ef70-7423-b1bb-4d7e79d86724	\N	1	0	2026-12-31 20:23:51.052363+00	2026-12-31 20:23:51.052363+00	\N	2026-12-31 20:24:21.052363+00	2026-12-31 20:23:51.181051+00	done	awaiting-refund	f
01a2cdc5-f416-761b-8f40-aad61f568034	11	check	01a2cdc5-ee3b-7232-b880-1032a020c77a	01a2cdc5-ee3b-7232-b880-1032a020c77a	{"polls": 0, "trigger": "webhook", "provider_id": "ch_3908593698f9bc0563b41c76"}	2	01a2cdc5-f267-74db-9d5c-383c02e454dd	\N	\N	1	0	2026-12-31 20:23:52.060449+00	2026-12-31 20:23:52.060449+00	\N	\N	2026-12-31 20:23:52.351326+00	done	\N	f
01a2cdc5-f82e-7107-a40c-da324c9c65c4	12	refund	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	{"provider_id": "ch_b7b6b3f854c5d7a11fab06fb"}	2	01a2cdc5-f79b-72b1-8a41-351263ac61b3	01a2cdc5-f7b5-773d-b5a1-d968b6faae94	\N	1	0	2026-12-31 20:23:53.096768+00	2026-12-31 20:23:53.096768+00	\N	\N	2026-12-31 20:23:53.265773+00	done	\N	f
01a2cdc5-fa41-761b-a540-5d8a0161392f	13	charge	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2cdc5-f999-74b9-93cd-2947093a12fc	01a2cdc5-f9cc-72a1-a91f-ee4a0d8d08fe	\N	1	0	2026-12-31 20:23:53.649136+00	2026-12-31 20:23:53.649136+00	\N	2026-12-31 20:24:23.649136+00	2026-12-31 20:23:53.962994+00	done	refunding	f
01a2cdc6-01b1-74ff-80fd-26967be585e6	18	charge	01a2cdc6-00ce-77e5-8428-ab8176a849b0	01a2cdc6-00ce-77e5-8428-ab8176a849b0	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2cdc6-00c7-70e7-be01-05e79f6f5fd2	01a2cdc6-0158-7023-85fd-964db24ca982	\N	1	0	2026-12-31 20:23:55.55475+00	2026-12-31 20:23:55.55475+00	2026-12-31 20:24:05.57192+00	2026-12-31 20:24:25.55475+00	2026-12-31 20:23:56.032034+00	superseded	voiding	f
01a2cdc6-0eb3-7672-a3e5-eb5c813217f2	24	check	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	{"polls": 1, "trigger": "poll", "provider_id": "ch_b7b6b3f854c5d7a11fab06fb"}	2	01a2cdc5-f79b-72b1-8a41-351263ac61b3	\N	\N	1	0	2026-12-31 20:23:58.856011+00	2026-12-31 20:24:01.354391+00	\N	\N	\N	TimeoutError	\N	t
01a2cdc6-06f2-700c-b62c-4167d417d3d0	22	check	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	{"polls": 1, "trigger": "poll", "provider_id": "ch_5ff9b5ebd5c8cd1a9963cee4"}	3	01a2cdc5-ee9c-77e0-8a80-931200d66284	\N	\N	2	0	2026-12-31 20:23:56.869326+00	2026-12-31 20:24:01.780398+00	\N	\N	\N	TimeoutError	\N	t
01a2cdc6-00f3-76ef-9c7f-1c79d459e186	16	charge	01a2cdc6-0052-7006-8d06-101bef669a52	01a2cdc6-0052-7006-8d06-101bef669a52	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cdc6-0048-7379-9d83-fb3ffe3d2056	01a2cdc6-006c-7411-a41e-2d4443e05ca8	\N	2	0	2026-12-31 20:23:55.351463+00	2026-12-31 20:24:00.541118+00	\N	2026-12-31 20:24:25.351463+00	\N	TimeoutError	charging	f
01a2cdc6-03ce-729d-b280-df474d4f5d2e	19	void	01a2cdc6-00ce-77e5-8428-ab8176a849b0	01a2cdc6-00ce-77e5-8428-ab8176a849b0	{"provider_id": null}	0	01a2cdc6-02af-7148-9439-bdd962ee6817	01a2cdc6-02cc-77ce-b42f-5ade7a07a403	\N	2	0	2026-12-31 20:23:56.032034+00	2026-12-31 20:24:01.746343+00	\N	\N	\N	TimeoutError	\N	f
01a2cdc6-0478-77d9-a5b2-0a14877f8d33	20	refund	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	{"provider_id": "ch_ee4dfb24b381a3d231bd81ef"}	3	01a2cdc6-0330-71c4-a745-7b7e96d81bd1	01a2cdc6-034d-77bc-920c-e8a9cf910d82	\N	2	0	2026-12-31 20:23:56.218399+00	2026-12-31 20:24:00.980763+00	\N	\N	\N	TimeoutError	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 20:23:55.880019+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	a01f1909-f904-4d3f-9474-a42de88f835c	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cdc5-dbdc-750f-bd18-b9e89e35e2ad	1	order	order.placed.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	1	2026-12-31 20:23:46.109164+00
01a2cdc5-dcc4-755b-afa9-26cebe296a23	2	order	order.placed.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	1	2026-12-31 20:23:46.285639+00
01a2cdc5-dd4c-7595-9755-49fa03ff1a97	3	order	order.placed.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	1	2026-12-31 20:23:46.387308+00
01a2cdc5-de70-725c-af1a-7d737ee42379	4	order	order.placed.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	1	2026-12-31 20:23:46.634647+00
01a2cdc5-deeb-7368-bf88-3b834f510bed	5	order	order.placed.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	1	2026-12-31 20:23:47.010124+00
01a2cdc5-dfbc-7653-bde5-600dfda46b33	6	order	order.cancelled.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	2	1	2026-12-31 20:23:47.47908+00
01a2cdc5-e4dd-729b-bf7c-827e4a519f37	7	order	order.cancelled.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	2	1	2026-12-31 20:23:48.44505+00
01a2cdc5-e696-7017-b384-f692fdc470f2	8	order	order.cancelled.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	3	1	2026-12-31 20:23:48.936969+00
01a2cdc5-ee6d-71e1-b802-484176f42792	9	order	order.placed.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	1	2026-12-31 20:23:50.697947+00
01a2cdc5-eebd-7175-8691-a1bf293e795a	10	order	order.placed.v1	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	1	1	2026-12-31 20:23:50.999323+00
01a2cdc5-ef70-7423-b1bb-4d7e79d86724	11	order	order.placed.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	1	2026-12-31 20:23:51.052363+00
01a2cdc5-f226-7fb6-b8e1-098b0de8075c	12	webhook:provider	charge.updated	01a2cdc5-ee3b-7232-b880-1032a020c77a	0	1	2026-12-31 20:23:52.060449+00
01a2cdc5-f7b5-773d-b5a1-d968b6faae94	13	order	order.cancelled.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	3	1	2026-12-31 20:23:53.096768+00
01a2cdc5-f9cc-72a1-a91f-ee4a0d8d08fe	14	order	order.placed.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	1	2026-12-31 20:23:53.649136+00
01a2cdc5-fd8d-70c7-a78c-68aab7c2ab41	16	order	order.placed.v1	01a2cdc5-fd6d-721f-aede-ca544be09e91	1	1	2026-12-31 20:23:54.70998+00
01a2cdc6-006c-7411-a41e-2d4443e05ca8	17	order	order.placed.v1	01a2cdc6-0052-7006-8d06-101bef669a52	1	1	2026-12-31 20:23:55.351463+00
01a2cdc6-0158-7023-85fd-964db24ca982	18	order	order.placed.v1	01a2cdc6-00ce-77e5-8428-ab8176a849b0	1	1	2026-12-31 20:23:55.55475+00
01a2cdc6-02cc-77ce-b42f-5ade7a07a403	19	order	order.cancelled.v1	01a2cdc6-00ce-77e5-8428-ab8176a849b0	2	1	2026-12-31 20:23:56.032034+00
01a2cdc6-034d-77bc-920c-e8a9cf910d82	20	order	order.cancelled.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	3	1	2026-12-31 20:23:56.218399+00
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
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2cdc5-de93-7656-909f-df1598bb8259	1	1	payment.captured.v1	01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-db29-7063-9ef8-6a4d45c131f7	01a2cdc5-dbdc-750f-bd18-b9e89e35e2ad	\N	2026-12-31 20:23:46.40376+00	2026-12-31 20:23:46.40376+00
01a2cdc5-df3c-72fe-9621-8b6686aeb5fa	2	0	payment.declined.v1	01a2cdc5-dca5-723b-acd2-1283f486c018	1	{"reason": "card_declined"}	01a2cdc5-dca3-703f-b5ca-48469a25d7bf	01a2cdc5-dcc4-755b-afa9-26cebe296a23	\N	2026-12-31 20:23:46.711567+00	2026-12-31 20:23:46.711567+00
01a2cdc5-df3c-72fe-9621-8b67aea6279e	3	3	payment.captured.v1	01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	1	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-dd13-741e-b8d1-05f9cf1f715d	01a2cdc5-dd4c-7595-9755-49fa03ff1a97	\N	2026-12-31 20:23:46.711567+00	2026-12-31 20:23:46.711567+00
01a2cdc5-e061-7717-be00-be5c72cfa740	4	0	payment.captured.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	1	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-ddaa-710f-9cf5-1b3ef1e45803	01a2cdc5-de70-725c-af1a-7d737ee42379	\N	2026-12-31 20:23:46.960485+00	2026-12-31 20:23:47.695333+00
01a2cdc5-e44e-73c5-b18e-1ebaf89ceee8	5	0	payment.voided.v1	01a2cdc5-dec5-748e-8bde-d7de190d0838	1	{}	01a2cdc5-df4f-7166-ae3b-ee1da171d479	01a2cdc5-dfbc-7653-bde5-600dfda46b33	\N	2026-12-31 20:23:47.999168+00	2026-12-31 20:23:47.999168+00
01a2cdc5-e83f-7426-bc97-422d0cc6faa5	6	0	payment.refunded.v1	01a2cdc5-ddb3-7793-b861-a675063caba8	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2cdc5-e668-72c5-8723-a70597da1b17	01a2cdc5-e696-7017-b384-f692fdc470f2	\N	2026-12-31 20:23:49.031798+00	2026-12-31 20:23:49.031798+00
01a2cdc5-efa6-7035-975b-89120486d4cd	7	2	payment.action_required.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	1	{"url": "http://localhost:8291/bank/ch_3908593698f9bc0563b41c76", "ttl_seconds": 600.0, "client_secret": null}	01a2cdc5-ee39-720f-ad28-ca24be9caa0b	01a2cdc5-ee6d-71e1-b802-484176f42792	\N	2026-12-31 20:23:50.901084+00	2026-12-31 20:23:50.901084+00
01a2cdc5-f03e-74db-bb38-89c0ded0596c	8	3	payment.action_required.v1	01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	1	{"url": "http://localhost:8291/bank/ch_5ff9b5ebd5c8cd1a9963cee4", "ttl_seconds": 600.0, "client_secret": null}	01a2cdc5-ee9c-77e0-8a80-931200d66284	01a2cdc5-eebd-7175-8691-a1bf293e795a	\N	2026-12-31 20:23:51.091012+00	2026-12-31 20:23:51.091012+00
01a2cdc5-f0a6-73ba-bc36-53ba7617c628	9	2	payment.captured.v1	01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	1	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-ef33-7726-a87d-d4e52579a8a3	01a2cdc5-ef70-7423-b1bb-4d7e79d86724	\N	2026-12-31 20:23:51.181051+00	2026-12-31 20:23:51.181051+00
01a2cdc5-f572-7611-80ce-b0466a641ab3	10	2	payment.captured.v1	01a2cdc5-ee3b-7232-b880-1032a020c77a	2	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-f267-74db-9d5c-383c02e454dd	\N	\N	2026-12-31 20:23:52.351326+00	2026-12-31 20:23:52.351326+00
01a2cdc5-fb76-74b7-9cc2-ff979a4adfd4	11	3	payment.captured.v1	01a2cdc5-f99b-75cb-be3e-01aa2031cb23	1	{"currency": "EUR", "amount_cents": 4500}	01a2cdc5-f999-74b9-93cd-2947093a12fc	01a2cdc5-f9cc-72a1-a91f-ee4a0d8d08fe	\N	2026-12-31 20:23:53.962994+00	2026-12-31 20:23:53.962994+00
\.


--
-- Data for Name: outbox_blocked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_blocked (subject, attempts, next_attempt_at, reason) FROM stdin;
\.


--
-- Data for Name: outbox_default; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.outbox_default (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
\.


--
-- Data for Name: parked; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.parked (id, "position", source, type, subject, body, reason, parked_at, state, failure_kind, retries, failing_since, retry_at) FROM stdin;
01a2cdc5-fd8d-70c7-a78c-68aab7c2ab41	1	order	order.placed.v1	01a2cdc5-fd6d-721f-aede-ca544be09e91	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132636463352d666438642d373063372d613738632d363861616237633261623431222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132636463352d666436642d373231662d616564652d636135343462653039653931222c2274696d65223a22323032362d31322d33315432303a32333a35342e3437383630335a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d30375432303a32333a35342e3437383630335a227d2c22636f7272656c6174696f6e6964223a2230316132636463352d666436632d373230322d623237302d613665303665646138613531222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a312c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2cdc5-fd6d-721f-aede-ca544be09e91, 1, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null).\n[SQL: None]	2026-12-31 20:23:54.70998+00	retrying	order.placed.v1 CheckViolationError	4	2026-12-31 20:23:54.70998+00	2026-12-31 20:23:59.922585+00
\.


--
-- Data for Name: partitions; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.partitions (number, active, holder, generation) FROM stdin;
0	t	\N	1
3	t	\N	1
2	t	\N	1
1	t	\N	1
\.


--
-- Data for Name: payments; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.payments (id, partition, version, status, reason, customer, amount_cents, currency, email, captured_at, refunded_at, provider_id) FROM stdin;
01a2cdc5-db2a-73f4-8500-3914c62b99d9	1	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-31 20:23:46.40376+00	\N	ch_30451b815480f470e8f31aad
01a2cdc5-dd1c-7403-856f-1a5ff2f65caf	3	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-31 20:23:46.711567+00	\N	ch_37033a589bccf26b459e8cf9
01a2cdc5-dca5-723b-acd2-1283f486c018	0	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_647d17d9729995a203e6c433
01a2cdc5-dec5-748e-8bde-d7de190d0838	0	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N
01a2cdc5-ddb3-7793-b861-a675063caba8	0	2	refunded	\N	refunded	4500	EUR	refunded@mail.example	2026-12-31 20:23:46.960485+00	2026-12-31 20:23:49.031798+00	ch_bcb4ed3d861c1584e40072dd
01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7	3	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_5ff9b5ebd5c8cd1a9963cee4
01a2cdc5-ee3b-7232-b880-1032a020c77a	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2026-12-31 20:23:52.351326+00	\N	ch_3908593698f9bc0563b41c76
01a2cdc5-ef44-73a6-8d7b-6c9dcce67812	2	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2026-12-31 20:23:51.181051+00	\N	ch_b7b6b3f854c5d7a11fab06fb
01a2cdc6-0052-7006-8d06-101bef669a52	2	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N
01a2cdc6-00ce-77e5-8428-ab8176a849b0	0	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N
01a2cdc5-f99b-75cb-be3e-01aa2031cb23	3	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-31 20:23:53.962994+00	\N	ch_ee4dfb24b381a3d231bd81ef
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2cdc5-fd6d-721f-aede-ca544be09e91
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-30	2026-12-31 20:23:42.707323+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2cdc5-fd8d-70c7-a78c-68aab7c2ab41	0	2026-12-31 20:23:57.695732+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
\.


--
-- Name: applied_migrations_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 24, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 20, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: payment_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 11, true);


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
-- Name: inbox_20261231 inbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.inbox_20261231
    ADD CONSTRAINT inbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: outbox_20261231 outbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.outbox_20261231
    ADD CONSTRAINT outbox_20261231_pkey PRIMARY KEY (id);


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
    ADD CONSTRAINT payments_status CHECK ((status = ANY (ARRAY['pending'::text, 'requires_action'::text, 'captured'::text, 'declined'::text, 'voiding'::text, 'voided'::text, 'refunding'::text, 'refund_pending'::text, 'refunded'::text]))) NOT VALID;


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (subject);


--
-- Name: settlements settlements_pkey; Type: CONSTRAINT; Schema: public; Owner: payment_owner
--

ALTER TABLE ONLY public.settlements
    ADD CONSTRAINT settlements_pkey PRIMARY KEY (day);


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
-- Name: inbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX inbox_20261231_subject_idx ON public.inbox_20261231 USING btree (subject);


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
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261231_shard_seq_idx ON public.outbox_20261231 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX outbox_20261231_subject_idx ON public.outbox_20261231 USING btree (subject);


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
-- Name: payments_captured_at; Type: INDEX; Schema: public; Owner: payment_owner
--

CREATE INDEX payments_captured_at ON public.payments USING btree (captured_at) WHERE (captured_at IS NOT NULL);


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
-- Name: inbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261231_pkey;


--
-- Name: inbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261231_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261231_pkey;


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261231_shard_seq_idx;


--
-- Name: outbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: payment_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261231_subject_idx;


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
-- Name: FUNCTION chassis_state_from_reason(); Type: ACL; Schema: public; Owner: payment_owner
--

REVOKE ALL ON FUNCTION public.chassis_state_from_reason() FROM PUBLIC;
GRANT ALL ON FUNCTION public.chassis_state_from_reason() TO payment_app;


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
-- Name: TABLE inbox_20261231; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.inbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261231 TO payment_app;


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
-- Name: TABLE outbox_20261231; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.outbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261231 TO payment_app;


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
-- Name: TABLE settlements; Type: ACL; Schema: public; Owner: payment_owner
--

GRANT SELECT ON TABLE public.settlements TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.settlements TO payment_app;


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


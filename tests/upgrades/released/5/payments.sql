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
    applied_at timestamp with time zone DEFAULT now() NOT NULL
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

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-31 16:22:34.16633+00
2	0002_asynchronous	0001	2026-12-31 16:22:34.16633+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 16:22:34.16633+00
0002_retry_state	\N	2026-12-31 16:22:34.16633+00
0003_effect_scheduling	\N	2026-12-31 16:22:34.16633+00
0004_relay_recovery	\N	2026-12-31 16:22:34.16633+00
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
01a2cce9-5a92-752d-888d-37d0dffea035	1	charge	01a2cce9-5a2e-714d-86c5-41d9a64b2883	01a2cce9-5a2e-714d-86c5-41d9a64b2883	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	3	01a2cce9-5a2d-74c5-acf1-ae82041792c8	01a2cce9-5a55-722c-bbe6-a5a34a8495c9	\N	1	0	2026-12-31 16:22:54.846844+00	2026-12-31 16:22:54.846844+00	\N	2026-12-31 16:23:24.846844+00	2026-12-31 16:22:54.905403+00	done	paid	f
01a2cce9-5aa8-74cb-b19a-6415cbf8941f	2	charge	01a2cce9-5a72-7020-9961-52fc35449475	01a2cce9-5a72-7020-9961-52fc35449475	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_declined"}	1	01a2cce9-5a72-7020-9961-52fb8c820a51	01a2cce9-5a75-708e-8a48-d9147f2f1216	\N	1	0	2026-12-31 16:22:54.881269+00	2026-12-31 16:22:54.881269+00	\N	2026-12-31 16:23:24.881269+00	2026-12-31 16:22:54.972164+00	done	declined	f
01a2cce9-5ab8-7605-8857-841f93ebea6e	3	charge	01a2cce9-5a85-7269-8137-a4d8791a1330	01a2cce9-5a85-7269-8137-a4d8791a1330	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2cce9-5a84-74d1-8271-52ca2c654465	01a2cce9-5a8d-74a6-a5f9-6ce42b377af7	\N	1	0	2026-12-31 16:22:54.897965+00	2026-12-31 16:22:54.897965+00	\N	2026-12-31 16:23:24.897965+00	2026-12-31 16:22:54.972164+00	done	unreachable	f
01a2cce9-5ae3-762f-811c-ff9e3b8959de	4	charge	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	01a2cce9-5aad-7041-bd27-60ed0af7ae1c	\N	1	0	2026-12-31 16:22:54.939472+00	2026-12-31 16:22:54.939472+00	\N	2026-12-31 16:23:24.939472+00	2026-12-31 16:22:54.994982+00	done	refunded	f
01a2cce9-5b16-7149-b817-a20055dc6d9e	5	charge	01a2cce9-5abe-75ab-adab-0bc6db9e016a	01a2cce9-5abe-75ab-adab-0bc6db9e016a	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_slow"}	2	01a2cce9-5abd-711c-855b-c2ec0a1a0b16	01a2cce9-5aee-7472-99a9-e67372ff99c1	\N	1	0	2026-12-31 16:22:54.988517+00	2026-12-31 16:22:54.988517+00	2026-12-31 16:23:04.999592+00	2026-12-31 16:23:24.988517+00	2026-12-31 16:22:55.032571+00	superseded	voided	f
01a2cce9-5b54-7163-97ba-fa248214d2ae	6	void	01a2cce9-5abe-75ab-adab-0bc6db9e016a	01a2cce9-5abe-75ab-adab-0bc6db9e016a	{"provider_id": null}	2	01a2cce9-5b06-74fc-8797-54fd3e198203	01a2cce9-5b19-7692-bc72-a3a2ba525b57	\N	1	0	2026-12-31 16:22:55.032571+00	2026-12-31 16:22:55.032571+00	\N	\N	2026-12-31 16:22:55.111075+00	done	\N	f
01a2cce9-5c18-75a3-a038-bc214550569a	7	refund	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	{"provider_id": "ch_d9cfb4da95202f396eb0193f"}	2	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5bf7-7794-9675-7b42628f0eca	\N	1	0	2026-12-31 16:22:55.248798+00	2026-12-31 16:22:55.248798+00	\N	\N	2026-12-31 16:22:55.282522+00	done	\N	f
01a2cce9-6017-746c-af3f-8322aa26c346	8	charge	01a2cce9-5fde-750e-819d-720ab880ad82	01a2cce9-5fde-750e-819d-720ab880ad82	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2cce9-5fda-7317-9454-fc99896453c1	01a2cce9-5fe2-7710-b38c-22dd9b8865c8	\N	1	0	2026-12-31 16:22:56.252118+00	2026-12-31 16:22:56.252118+00	\N	2026-12-31 16:23:26.252118+00	2026-12-31 16:22:56.3178+00	done	authenticated	f
01a2cce9-6024-70e4-9514-db414e85707e	9	charge	01a2cce9-5fef-74f5-a1f3-eff314b91076	01a2cce9-5fef-74f5-a1f3-eff314b91076	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_3ds"}	2	01a2cce9-5fee-7715-86d2-cd81e60540a6	01a2cce9-5ff7-75ca-8390-fc83de7d0237	\N	1	0	2026-12-31 16:22:56.287969+00	2026-12-31 16:22:56.287969+00	\N	2026-12-31 16:23:26.287969+00	2026-12-31 16:22:56.381688+00	done	authenticating	f
01a2cce9-603f-729e-9524-43de7eabda1e	10	charge	01a2cce9-6008-71e0-a450-d59533b976aa	01a2cce9-6008-71e0-a450-d59533b976aa	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cce9-6007-7276-82fb-f626d63c296f	01a2cce9-6019-7109-8a92-494d525a5f79	\N	1	0	2026-12-31 16:22:56.315063+00	2026-12-31 16:22:56.315063+00	\N	2026-12-31 16:23:26.315063+00	2026-12-31 16:22:56.381688+00	done	awaiting-refund	f
01a2cce9-6197-7186-ab10-cfe238850ba7	11	check	01a2cce9-5fde-750e-819d-720ab880ad82	01a2cce9-5fde-750e-819d-720ab880ad82	{"polls": 0, "trigger": "webhook", "provider_id": "ch_0b08caab4bc0349d561ccad4"}	2	01a2cce9-611d-73fa-b4f1-cb270359bfc9	\N	\N	1	0	2026-12-31 16:22:56.653703+00	2026-12-31 16:22:56.653703+00	\N	\N	2026-12-31 16:22:56.715855+00	done	\N	f
01a2cce9-6293-7752-a333-858d38b5b876	12	refund	01a2cce9-6008-71e0-a450-d59533b976aa	01a2cce9-6008-71e0-a450-d59533b976aa	{"provider_id": "ch_c52f7bc8bd31f2ca28c91579"}	2	01a2cce9-6262-7296-8a41-bd13a038765d	01a2cce9-6266-71ff-926e-9f2af3750255	\N	1	0	2026-12-31 16:22:56.89414+00	2026-12-31 16:22:56.89414+00	\N	\N	2026-12-31 16:22:56.957198+00	done	\N	f
01a2cce9-631f-769d-adb9-bdde7c351a01	13	charge	01a2cce9-630c-7265-a0eb-6f2802097ff6	01a2cce9-630c-7265-a0eb-6f2802097ff6	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cce9-630b-777b-b0e1-f81dec81af7c	01a2cce9-630f-7333-a691-7265c44c3dff	\N	1	0	2026-12-31 16:22:57.0517+00	2026-12-31 16:22:57.0517+00	\N	2026-12-31 16:23:27.0517+00	2026-12-31 16:22:57.074119+00	done	refunding	f
01a2cce9-662d-715b-9e17-585f2a7e18e8	18	charge	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	2	01a2cce9-6610-745f-b078-597750ffb288	01a2cce9-6617-768d-89a1-3d146f37d8cf	\N	1	0	2026-12-31 16:22:57.832958+00	2026-12-31 16:22:57.832958+00	2026-12-31 16:23:07.839066+00	2026-12-31 16:23:27.832958+00	2026-12-31 16:22:57.875946+00	superseded	voiding	f
01a2cce9-6617-740e-8a52-0e2403ea2725	17	charge	01a2cce9-65fe-7366-a76e-ccf3461cb8f8	01a2cce9-65fe-7366-a76e-ccf3461cb8f8	{"currency": "EUR", "provider_id": null, "amount_cents": 4500, "payment_token": "tok_ok"}	0	01a2cce9-65fd-705e-b34d-1467a05981db	01a2cce9-6605-71bd-a06f-9a57d5e48ff4	\N	2	0	2026-12-31 16:22:57.812305+00	2026-12-31 16:23:02.400648+00	\N	2026-12-31 16:23:27.812305+00	\N	TimeoutError	charging	f
01a2cce9-6656-70e0-9c5b-5d1764faf45b	19	void	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	{"provider_id": null}	2	01a2cce9-6645-77ff-a44f-cf3d508a0a83	01a2cce9-6648-7008-b121-e5276494a966	\N	2	0	2026-12-31 16:22:57.875946+00	2026-12-31 16:23:02.815018+00	\N	\N	\N	TimeoutError	\N	f
01a2cce9-666e-731b-85f0-4957abb42c0f	20	refund	01a2cce9-630c-7265-a0eb-6f2802097ff6	01a2cce9-630c-7265-a0eb-6f2802097ff6	{"provider_id": "ch_71de77f54ca16019d8fc45d9"}	2	01a2cce9-6652-71a1-80a0-136dd6045cf2	01a2cce9-665c-77db-b335-86767d0a2b56	\N	2	0	2026-12-31 16:22:57.900847+00	2026-12-31 16:23:02.79742+00	\N	\N	\N	TimeoutError	\N	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 16:22:57.337861+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	e816db02-4949-49e1-939f-26937ee42f31	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cce9-5a55-722c-bbe6-a5a34a8495c9	1	order	order.placed.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	1	2026-12-31 16:22:54.846844+00
01a2cce9-5a75-708e-8a48-d9147f2f1216	2	order	order.placed.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	1	2026-12-31 16:22:54.881269+00
01a2cce9-5a8d-74a6-a5f9-6ce42b377af7	3	order	order.placed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	1	2026-12-31 16:22:54.897965+00
01a2cce9-5aad-7041-bd27-60ed0af7ae1c	4	order	order.placed.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	1	2026-12-31 16:22:54.939472+00
01a2cce9-5aee-7472-99a9-e67372ff99c1	5	order	order.placed.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	1	2026-12-31 16:22:54.988517+00
01a2cce9-5b19-7692-bc72-a3a2ba525b57	6	order	order.cancelled.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	2	1	2026-12-31 16:22:55.032571+00
01a2cce9-5b90-7161-aaa2-f55951fb748a	7	order	order.cancelled.v1	01a2cce9-5a72-7020-9961-52fc35449475	2	1	2026-12-31 16:22:55.156876+00
01a2cce9-5bf7-7794-9675-7b42628f0eca	8	order	order.cancelled.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	3	1	2026-12-31 16:22:55.248798+00
01a2cce9-5fe2-7710-b38c-22dd9b8865c8	9	order	order.placed.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	1	2026-12-31 16:22:56.252118+00
01a2cce9-5ff7-75ca-8390-fc83de7d0237	10	order	order.placed.v1	01a2cce9-5fef-74f5-a1f3-eff314b91076	1	1	2026-12-31 16:22:56.287969+00
01a2cce9-6019-7109-8a92-494d525a5f79	11	order	order.placed.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	1	2026-12-31 16:22:56.315063+00
01a2cce9-6113-76e9-a2ef-44cbe4fb9f84	12	webhook:provider	charge.updated	01a2cce9-5fde-750e-819d-720ab880ad82	0	1	2026-12-31 16:22:56.653703+00
01a2cce9-6266-71ff-926e-9f2af3750255	13	order	order.cancelled.v1	01a2cce9-6008-71e0-a450-d59533b976aa	3	1	2026-12-31 16:22:56.89414+00
01a2cce9-630f-7333-a691-7265c44c3dff	14	order	order.placed.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	1	2026-12-31 16:22:57.0517+00
01a2cce9-645c-7553-9dce-8be9ca080cfb	16	order	order.placed.v1	01a2cce9-644c-73eb-aafa-2b7db0706ec4	1	1	2026-12-31 16:22:57.460806+00
01a2cce9-6605-71bd-a06f-9a57d5e48ff4	17	order	order.placed.v1	01a2cce9-65fe-7366-a76e-ccf3461cb8f8	1	1	2026-12-31 16:22:57.812305+00
01a2cce9-6617-768d-89a1-3d146f37d8cf	18	order	order.placed.v1	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	1	1	2026-12-31 16:22:57.832958+00
01a2cce9-6648-7008-b121-e5276494a966	19	order	order.cancelled.v1	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	2	1	2026-12-31 16:22:57.875946+00
01a2cce9-665c-77db-b335-86767d0a2b56	20	order	order.cancelled.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	3	1	2026-12-31 16:22:57.900847+00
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
01a2cce9-5adb-76d8-99de-92b21d615053	1	3	payment.captured.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-5a2d-74c5-acf1-ae82041792c8	01a2cce9-5a55-722c-bbe6-a5a34a8495c9	\N	2026-12-31 16:22:54.905403+00	2026-12-31 16:22:54.905403+00
01a2cce9-5b00-7138-a1b0-6ddaffe85d30	2	1	payment.declined.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	{"reason": "card_declined"}	01a2cce9-5a72-7020-9961-52fb8c820a51	01a2cce9-5a75-708e-8a48-d9147f2f1216	\N	2026-12-31 16:22:54.972164+00	2026-12-31 16:22:54.972164+00
01a2cce9-5b00-7138-a1b0-6ddb35f6c5f2	3	0	payment.captured.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-5a84-74d1-8271-52ca2c654465	01a2cce9-5a8d-74a6-a5f9-6ce42b377af7	\N	2026-12-31 16:22:54.972164+00	2026-12-31 16:22:54.972164+00
01a2cce9-5b1c-7767-854d-20ad0414e55f	4	2	payment.captured.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	01a2cce9-5aad-7041-bd27-60ed0af7ae1c	\N	2026-12-31 16:22:54.994982+00	2026-12-31 16:22:54.994982+00
01a2cce9-5b8e-7652-aa21-ef6b980f12bc	5	2	payment.voided.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	{}	01a2cce9-5b06-74fc-8797-54fd3e198203	01a2cce9-5b19-7692-bc72-a3a2ba525b57	\N	2026-12-31 16:22:55.111075+00	2026-12-31 16:22:55.111075+00
01a2cce9-5c3d-7721-9a36-8b9b373bb4c6	6	2	payment.refunded.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	{"email": "refunded@mail.example", "currency": "EUR", "customer": "refunded", "amount_cents": 4500}	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5bf7-7794-9675-7b42628f0eca	\N	2026-12-31 16:22:55.282522+00	2026-12-31 16:22:55.282522+00
01a2cce9-6049-7663-a544-eeb7c23052ef	7	2	payment.action_required.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	{"url": "http://localhost:8291/bank/ch_0b08caab4bc0349d561ccad4", "ttl_seconds": 600.0, "client_secret": null}	01a2cce9-5fda-7317-9454-fc99896453c1	01a2cce9-5fe2-7710-b38c-22dd9b8865c8	\N	2026-12-31 16:22:56.3178+00	2026-12-31 16:22:56.3178+00
01a2cce9-6084-754b-ad74-6fdca8277397	8	2	payment.action_required.v1	01a2cce9-5fef-74f5-a1f3-eff314b91076	1	{"url": "http://localhost:8291/bank/ch_a3442024234077a77b0f89b0", "ttl_seconds": 600.0, "client_secret": null}	01a2cce9-5fee-7715-86d2-cd81e60540a6	01a2cce9-5ff7-75ca-8390-fc83de7d0237	\N	2026-12-31 16:22:56.381688+00	2026-12-31 16:22:56.381688+00
01a2cce9-6085-746b-91e2-8d4ae4290e37	9	2	payment.captured.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-6007-7276-82fb-f626d63c296f	01a2cce9-6019-7109-8a92-494d525a5f79	\N	2026-12-31 16:22:56.381688+00	2026-12-31 16:22:56.381688+00
01a2cce9-61cf-73ef-bc38-abfa1287214c	10	2	payment.captured.v1	01a2cce9-5fde-750e-819d-720ab880ad82	2	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-611d-73fa-b4f1-cb270359bfc9	\N	\N	2026-12-31 16:22:56.715855+00	2026-12-31 16:22:56.715855+00
01a2cce9-6335-74fc-aa70-1aa8653cd62a	11	2	payment.captured.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	{"currency": "EUR", "amount_cents": 4500}	01a2cce9-630b-777b-b0e1-f81dec81af7c	01a2cce9-630f-7333-a691-7265c44c3dff	\N	2026-12-31 16:22:57.074119+00	2026-12-31 16:22:57.074119+00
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
01a2cce9-645c-7553-9dce-8be9ca080cfb	1	order	order.placed.v1	01a2cce9-644c-73eb-aafa-2b7db0706ec4	\\x7b227370656376657273696f6e223a22312e30222c226964223a2230316132636365392d363435632d373535332d396463652d386265396361303830636662222c22736f75726365223a226f72646572222c2274797065223a226f726465722e706c616365642e7631222c227375626a656374223a2230316132636365392d363434632d373365622d616166612d326237646230373036656334222c2274696d65223a22323032362d31322d33315431363a32323a35372e3335393631335a222c2264617461636f6e74656e7474797065223a226170706c69636174696f6e2f6a736f6e222c2264617461223a7b22637573746f6d6572223a227061726b6564222c22746f74616c5f63656e7473223a343530302c2263757272656e6379223a22455552222c227061796d656e745f746f6b656e223a22746f6b5f6f6b222c22656d61696c223a227061726b6564406d61696c2e6578616d706c65222c22657870697265735f6174223a22323132362d31322d30375431363a32323a35372e3335393631335a227d2c22636f7272656c6174696f6e6964223a2230316132636365392d363434382d373162302d613462322d303437353635666130616537222c22636175736174696f6e6964223a6e756c6c2c22706172746974696f6e223a302c2273657175656e6365223a312c227472616365706172656e74223a6e756c6c7d	retrying: CheckViolationError: new row for relation "payments" violates check constraint "no"\nDETAIL:  Failing row contains (01a2cce9-644c-73eb-aafa-2b7db0706ec4, 0, 0, pending, null, parked, 4500, EUR, parked@mail.example, null, null, null).\n[SQL: None]	2026-12-31 16:22:57.460806+00	retrying	order.placed.v1 CheckViolationError	6	2026-12-31 16:22:57.460806+00	2026-12-31 16:23:02.050873+00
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
01a2cce9-5a2e-714d-86c5-41d9a64b2883	3	1	captured	\N	paid	4500	EUR	paid@mail.example	2026-12-31 16:22:54.905403+00	\N	ch_595e1010aa4117e4999fb9f2
01a2cce9-5a85-7269-8137-a4d8791a1330	0	1	captured	\N	unreachable	4500	EUR	refused@mail.example	2026-12-31 16:22:54.972164+00	\N	ch_c70e61a15c0849f57fb0f4b7
01a2cce9-5a72-7020-9961-52fc35449475	1	1	declined	card_declined	declined	4500	EUR	declined@mail.example	\N	\N	ch_f219a0d35d1a05bb3e900d4b
01a2cce9-5abe-75ab-adab-0bc6db9e016a	2	1	voided	\N	voided	4500	EUR	voided@mail.example	\N	\N	\N
01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	2	refunded	\N	refunded	4500	EUR	refunded@mail.example	2026-12-31 16:22:54.994982+00	2026-12-31 16:22:55.282522+00	ch_d9cfb4da95202f396eb0193f
01a2cce9-5fef-74f5-a1f3-eff314b91076	2	1	requires_action	\N	authenticating	4500	EUR	authenticating@mail.example	\N	\N	ch_a3442024234077a77b0f89b0
01a2cce9-5fde-750e-819d-720ab880ad82	2	2	captured	\N	authenticated	4500	EUR	authenticated@mail.example	2026-12-31 16:22:56.715855+00	\N	ch_0b08caab4bc0349d561ccad4
01a2cce9-6008-71e0-a450-d59533b976aa	2	1	refund_pending	\N	awaiting-refund	4500	EUR	awaiting-refund@mail.example	2026-12-31 16:22:56.381688+00	\N	ch_c52f7bc8bd31f2ca28c91579
01a2cce9-65fe-7366-a76e-ccf3461cb8f8	0	0	pending	\N	charging	4500	EUR	charging@mail.example	\N	\N	\N
01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	2	0	voiding	\N	voiding	4500	EUR	voiding@mail.example	\N	\N	\N
01a2cce9-630c-7265-a0eb-6f2802097ff6	2	1	refunding	\N	refunding	4500	EUR	refunding@mail.example	2026-12-31 16:22:57.074119+00	\N	ch_71de77f54ca16019d8fc45d9
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.quarantine (subject) FROM stdin;
01a2cce9-644c-73eb-aafa-2b7db0706ec4
\.


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.settlements (day, settled_at, totals, differences) FROM stdin;
2026-12-30	2026-12-31 16:22:53.824806+00	[]	[]
\.


--
-- Data for Name: suspects; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.suspects (id, tries, tried_at) FROM stdin;
01a2cce9-645c-7553-9dce-8be9ca080cfb	0	2026-12-31 16:23:00.484048+00
\.


--
-- Data for Name: timers; Type: TABLE DATA; Schema: public; Owner: payment_owner
--

COPY public.timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at, error) FROM stdin;
01a2cce9-5fde-750e-819d-720ab880ad82	poll	{"number": 1}	01a2cce9-5fda-7317-9454-fc99896453c1	\N	2026-12-31 16:23:01.3178+00	2026-12-31 16:23:01.3178+00	\N
01a2cce9-5fef-74f5-a1f3-eff314b91076	poll	{"number": 1}	01a2cce9-5fee-7715-86d2-cd81e60540a6	\N	2026-12-31 16:23:01.381688+00	2026-12-31 16:23:01.381688+00	\N
01a2cce9-6008-71e0-a450-d59533b976aa	poll	{"number": 1}	01a2cce9-6262-7296-8a41-bd13a038765d	\N	2026-12-31 16:23:01.957198+00	2026-12-31 16:23:01.957198+00	\N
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


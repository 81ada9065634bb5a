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
    applied_at timestamp with time zone DEFAULT now() NOT NULL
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
-- Name: inbox_20261231; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.inbox_20261231 OWNER TO notification_owner;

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
-- Name: outbox_20261231; Type: TABLE; Schema: public; Owner: notification_owner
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


ALTER TABLE public.outbox_20261231 OWNER TO notification_owner;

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
-- Name: inbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: inbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_default DEFAULT;


--
-- Name: outbox_20261231; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_20261231 FOR VALUES FROM ('01a2c965-7800-0000-0000-000000000000') TO ('01a2ce8b-d400-0000-0000-000000000000');


--
-- Name: outbox_default; Type: TABLE ATTACH; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox ATTACH PARTITION public.outbox_default DEFAULT;


--
-- Data for Name: alembic_version; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.alembic_version (version_num) FROM stdin;
0002
\.


--
-- Data for Name: applied_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.applied_migrations ("position", revision, compatible_from, applied_at) FROM stdin;
1	0001	0001	2026-12-31 16:22:34.049436+00
2	0002	0001	2026-12-31 16:22:34.049436+00
\.


--
-- Data for Name: chassis_migrations; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.chassis_migrations (name, compatible_from, applied_at) FROM stdin;
0001_retention	\N	2026-12-31 16:22:34.049436+00
0002_retry_state	\N	2026-12-31 16:22:34.049436+00
0003_effect_scheduling	\N	2026-12-31 16:22:34.049436+00
0004_relay_recovery	\N	2026-12-31 16:22:34.049436+00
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
01a2cce9-5b8a-7755-b0ff-70f1ad2fb073	1	mail	01a2cce9-5abe-75ab-adab-0bc6db9e016a	6155e318-d9c7-57e7-910f-a602ec5fa428	{"email": "voided@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5abe-75ab-adab-0bc6db9e016a", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cce9-5b06-74fc-8797-54fd3e198203	01a2cce9-5b19-7692-bc72-a3a2ba525b57	\N	1	0	2026-12-31 16:22:55.054449+00	2026-12-31 16:22:55.054449+00	\N	\N	2026-12-31 16:22:55.187931+00	done	voided	f
01a2cce9-5bb8-7430-bf49-34953bb7e528	2	mail	01a2cce9-5a2e-714d-86c5-41d9a64b2883	3ebfecb3-f76d-5d45-bfc1-229a99635fdb	{"email": "paid@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5a2e-714d-86c5-41d9a64b2883", "template": "order_confirmed", "amount_cents": 4500}	3	01a2cce9-5a2d-74c5-acf1-ae82041792c8	01a2cce9-5b6d-7276-9d27-4d2b2a0b98ff	\N	1	0	2026-12-31 16:22:55.1536+00	2026-12-31 16:22:55.1536+00	\N	\N	2026-12-31 16:22:55.449174+00	done	paid	f
01a2cce9-5bd4-70ae-b4f9-19cd17b5e1fc	3	mail	01a2cce9-5a72-7020-9961-52fc35449475	a62bdc21-0f94-53a1-be0f-e053affb18c9	{"email": "declined@mail.example", "reason": "payment_declined", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5a72-7020-9961-52fc35449475", "template": "order_cancelled", "amount_cents": 4500}	1	01a2cce9-5a72-7020-9961-52fb8c820a51	01a2cce9-5b90-7161-aaa2-f55951fb748a	\N	1	0	2026-12-31 16:22:55.174906+00	2026-12-31 16:22:55.174906+00	\N	\N	2026-12-31 16:22:55.449174+00	done	declined	f
01a2cce9-5bde-73e9-9956-5048d99c9acc	4	mail	01a2cce9-5a85-7269-8137-a4d8791a1330	35e17bfd-f1cf-5ef8-ab14-3f195c2546f3	{"email": "refused@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5a85-7269-8137-a4d8791a1330", "template": "order_confirmed", "amount_cents": 4500}	0	01a2cce9-5a84-74d1-8271-52ca2c654465	01a2cce9-5b90-7161-aaa2-f55a62c90800	\N	1	0	2026-12-31 16:22:55.196694+00	2026-12-31 16:22:55.196694+00	\N	\N	2026-12-31 16:22:55.449174+00	done	unreachable	f
01a2cce9-5be0-754f-a1f2-424a3fe343bb	5	mail	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	28b371eb-734d-588d-b2b8-e50a14b619e5	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	01a2cce9-5b91-7686-bdbc-55b075bf7fb2	\N	1	0	2026-12-31 16:22:55.196694+00	2026-12-31 16:22:55.196694+00	\N	\N	2026-12-31 16:22:55.449174+00	done	refunded	f
01a2cce9-6204-76c2-9629-ac3688415fda	9	mail	01a2cce9-5fde-750e-819d-720ab880ad82	9d2319fe-6f66-525d-a136-ca5130d4c2d9	{"email": "authenticated@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5fde-750e-819d-720ab880ad82", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cce9-611d-73fa-b4f1-cb270359bfc9	01a2cce9-61e8-72ca-add0-12187cb8c265	\N	1	0	2026-12-31 16:22:56.766304+00	2026-12-31 16:22:56.766304+00	\N	\N	2026-12-31 16:22:56.869631+00	done	authenticated	f
01a2cce9-5c23-7598-8029-ef445de75411	6	mail	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	6f27c36f-5ec1-51c3-a76d-9c0d7fb45ae1	{"email": "refunded@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5bf7-7794-9675-7b42628f0eca	\N	1	0	2026-12-31 16:22:55.248724+00	2026-12-31 16:22:55.248724+00	\N	\N	2026-12-31 16:22:55.685947+00	done	refunded	f
01a2cce9-5c74-73e0-8deb-9857421b5ae2	7	mail	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	181a44d3-2a86-5ed1-9e66-e429174f6504	{"email": "refunded@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e", "template": "payment_refunded", "amount_cents": 4500}	2	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5c3d-7721-9a36-8b9b373bb4c6	\N	1	0	2026-12-31 16:22:55.344887+00	2026-12-31 16:22:55.344887+00	\N	\N	2026-12-31 16:22:55.89679+00	done	refunded	f
01a2cce9-60de-764a-95f7-952be05fad09	8	mail	01a2cce9-6008-71e0-a450-d59533b976aa	ca9aaa6b-dbe0-5967-89a8-a027fc999c61	{"email": "awaiting-refund@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-6008-71e0-a450-d59533b976aa", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cce9-6007-7276-82fb-f626d63c296f	01a2cce9-60af-7674-a584-16736904b130	\N	1	0	2026-12-31 16:22:56.456093+00	2026-12-31 16:22:56.456093+00	\N	\N	2026-12-31 16:22:56.641968+00	done	awaiting-refund	f
01a2cce9-6294-778c-90ff-530503dcf6c5	10	mail	01a2cce9-6008-71e0-a450-d59533b976aa	c6a8b062-69a1-5744-9cf6-99e0d83b84b2	{"email": "awaiting-refund@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-6008-71e0-a450-d59533b976aa", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cce9-6262-7296-8a41-bd13a038765d	01a2cce9-6266-71ff-926e-9f2af3750255	\N	1	0	2026-12-31 16:22:56.898112+00	2026-12-31 16:22:56.898112+00	\N	\N	2026-12-31 16:22:57.089984+00	done	awaiting-refund	f
01a2cce9-6367-7713-8487-0ae2e15bd95d	11	mail	01a2cce9-630c-7265-a0eb-6f2802097ff6	6a42410f-9c3b-5683-9ed4-d3e063928b7e	{"email": "refunding@mail.example", "reason": null, "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-630c-7265-a0eb-6f2802097ff6", "template": "order_confirmed", "amount_cents": 4500}	2	01a2cce9-630b-777b-b0e1-f81dec81af7c	01a2cce9-6351-740c-8597-87394f40a9a9	\N	1	0	2026-12-31 16:22:57.121846+00	2026-12-31 16:22:57.121846+00	\N	\N	2026-12-31 16:22:57.302654+00	done	refunding	f
01a2cce9-666c-7159-b8fe-81d56600d7b4	13	mail	01a2cce9-630c-7265-a0eb-6f2802097ff6	c26e76a2-ecaf-5229-9b01-6f2dc6384afb	{"email": "refunding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-630c-7265-a0eb-6f2802097ff6", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cce9-6652-71a1-80a0-136dd6045cf2	01a2cce9-665c-77db-b335-86767d0a2b56	\N	5	0	2026-12-31 16:22:57.897515+00	2026-12-31 16:23:20.715143+00	\N	\N	\N	TimeoutError	refunding	f
01a2cce9-6658-769b-b718-7aca35d4e933	12	mail	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	c1c2510a-6f5e-58bd-a381-cfdd90639c39	{"email": "voiding@mail.example", "reason": "customer_request", "currency": "EUR", "decimals": 2, "order_id": "01a2cce9-6611-72e1-b2fb-6e7ec881eb9a", "template": "order_cancelled", "amount_cents": 4500}	2	01a2cce9-6645-77ff-a44f-cf3d508a0a83	01a2cce9-6648-7008-b121-e5276494a966	\N	6	0	2026-12-31 16:22:57.876741+00	2026-12-31 16:23:15.244464+00	2026-12-31 16:23:25.443074+00	\N	\N	TimeoutError	voiding	f
\.


--
-- Data for Name: heartbeat; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.heartbeat (id, at, timeline) FROM stdin;
1	2026-12-31 16:23:07.963042+00	1
\.


--
-- Data for Name: idempotency; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.idempotency (caller, route, key, command_id, request_hash, status, headers, body, seen, created_at) FROM stdin;
	relay	marker	7548848e-ac33-4595-837e-5ef47178e676	\\x	\N	{}	\N	1	infinity
\.


--
-- Data for Name: inbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.inbox_20261231 (id, "position", source, type, subject, sequence, seen, handled_at) FROM stdin;
01a2cce9-5b19-7692-bc72-a3a2ba525b57	1	order	order.cancelled.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	2	1	2026-12-31 16:22:55.054449+00
01a2cce9-5b6d-7276-9d27-4d2b2a0b98ff	2	order	order.confirmed.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	2	1	2026-12-31 16:22:55.1536+00
01a2cce9-5b90-7161-aaa2-f55951fb748a	3	order	order.cancelled.v1	01a2cce9-5a72-7020-9961-52fc35449475	2	1	2026-12-31 16:22:55.174906+00
01a2cce9-5b90-7161-aaa2-f55a62c90800	4	order	order.confirmed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	2	1	2026-12-31 16:22:55.196694+00
01a2cce9-5b91-7686-bdbc-55b075bf7fb2	5	order	order.confirmed.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	1	2026-12-31 16:22:55.196694+00
01a2cce9-5bf7-7794-9675-7b42628f0eca	6	order	order.cancelled.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	3	1	2026-12-31 16:22:55.248724+00
01a2cce9-5c3d-7721-9a36-8b9b373bb4c6	7	payment	payment.refunded.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	2	1	2026-12-31 16:22:55.344887+00
01a2cce9-60af-7674-a584-16736904b130	8	order	order.confirmed.v1	01a2cce9-6008-71e0-a450-d59533b976aa	2	1	2026-12-31 16:22:56.456093+00
01a2cce9-61e8-72ca-add0-12187cb8c265	9	order	order.confirmed.v1	01a2cce9-5fde-750e-819d-720ab880ad82	2	1	2026-12-31 16:22:56.766304+00
01a2cce9-6266-71ff-926e-9f2af3750255	10	order	order.cancelled.v1	01a2cce9-6008-71e0-a450-d59533b976aa	3	1	2026-12-31 16:22:56.898112+00
01a2cce9-6351-740c-8597-87394f40a9a9	11	order	order.confirmed.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	2	1	2026-12-31 16:22:57.121846+00
01a2cce9-6648-7008-b121-e5276494a966	12	order	order.cancelled.v1	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	2	1	2026-12-31 16:22:57.876741+00
01a2cce9-665c-77db-b335-86767d0a2b56	13	order	order.cancelled.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	3	1	2026-12-31 16:22:57.897515+00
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
vm:8320	t	2026-12-31 16:22:53.778697+00	2026-12-31 16:23:01.948171+00
\.


--
-- Data for Name: notifications; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.notifications (id, partition, version, order_id, customer, kind, status, reason, email) FROM stdin;
6155e318-d9c7-57e7-910f-a602ec5fa428	2	1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	voided	order_cancelled	sent	\N	voided@mail.example
35e17bfd-f1cf-5ef8-ab14-3f195c2546f3	0	1	01a2cce9-5a85-7269-8137-a4d8791a1330	unreachable	order_confirmed	failed	550 5.1.1 Mailbox unavailable: this recipient is always refused	refused@mail.example
3ebfecb3-f76d-5d45-bfc1-229a99635fdb	3	1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	paid	order_confirmed	sent	\N	paid@mail.example
a62bdc21-0f94-53a1-be0f-e053affb18c9	1	1	01a2cce9-5a72-7020-9961-52fc35449475	declined	order_cancelled	sent	\N	declined@mail.example
28b371eb-734d-588d-b2b8-e50a14b619e5	2	1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	refunded	order_confirmed	sent	\N	refunded@mail.example
6f27c36f-5ec1-51c3-a76d-9c0d7fb45ae1	2	1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	refunded	order_cancelled	sent	\N	refunded@mail.example
181a44d3-2a86-5ed1-9e66-e429174f6504	2	1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	refunded	payment_refunded	sent	\N	refunded@mail.example
ca9aaa6b-dbe0-5967-89a8-a027fc999c61	2	1	01a2cce9-6008-71e0-a450-d59533b976aa	awaiting-refund	order_confirmed	sent	\N	awaiting-refund@mail.example
9d2319fe-6f66-525d-a136-ca5130d4c2d9	2	1	01a2cce9-5fde-750e-819d-720ab880ad82	authenticated	order_confirmed	sent	\N	authenticated@mail.example
c6a8b062-69a1-5744-9cf6-99e0d83b84b2	2	1	01a2cce9-6008-71e0-a450-d59533b976aa	awaiting-refund	order_cancelled	sent	\N	awaiting-refund@mail.example
6a42410f-9c3b-5683-9ed4-d3e063928b7e	2	1	01a2cce9-630c-7265-a0eb-6f2802097ff6	refunding	order_confirmed	sent	\N	refunding@mail.example
c1c2510a-6f5e-58bd-a381-cfdd90639c39	2	0	01a2cce9-6611-72e1-b2fb-6e7ec881eb9a	voiding	order_cancelled	waiting	\N	voiding@mail.example
c26e76a2-ecaf-5229-9b01-6f2dc6384afb	2	0	01a2cce9-630c-7265-a0eb-6f2802097ff6	refunding	order_cancelled	waiting	\N	refunding@mail.example
\.


--
-- Data for Name: outbox_20261231; Type: TABLE DATA; Schema: public; Owner: notification_owner
--

COPY public.outbox_20261231 (id, seq, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, created_at, published_at) FROM stdin;
01a2cce9-5bfe-7429-9eb8-1acdb86084d9	1	2	notification.sent.v1	01a2cce9-5abe-75ab-adab-0bc6db9e016a	1	{"kind": "order_cancelled"}	01a2cce9-5b06-74fc-8797-54fd3e198203	01a2cce9-5b19-7692-bc72-a3a2ba525b57	\N	2026-12-31 16:22:55.187931+00	2026-12-31 16:22:55.187931+00
01a2cce9-5ce1-7284-b3f1-73172df406dc	2	3	notification.sent.v1	01a2cce9-5a2e-714d-86c5-41d9a64b2883	1	{"kind": "order_confirmed"}	01a2cce9-5a2d-74c5-acf1-ae82041792c8	01a2cce9-5b6d-7276-9d27-4d2b2a0b98ff	\N	2026-12-31 16:22:55.449174+00	2026-12-31 16:22:55.449174+00
01a2cce9-5ce1-7284-b3f1-7318f969a7ad	3	1	notification.sent.v1	01a2cce9-5a72-7020-9961-52fc35449475	1	{"kind": "order_cancelled"}	01a2cce9-5a72-7020-9961-52fb8c820a51	01a2cce9-5b90-7161-aaa2-f55951fb748a	\N	2026-12-31 16:22:55.449174+00	2026-12-31 16:22:55.449174+00
01a2cce9-5ce1-7284-b3f1-73199a65bd31	4	0	notification.failed.v1	01a2cce9-5a85-7269-8137-a4d8791a1330	1	{"kind": "order_confirmed", "reason": "550 5.1.1 Mailbox unavailable: this recipient is always refused"}	01a2cce9-5a84-74d1-8271-52ca2c654465	01a2cce9-5b90-7161-aaa2-f55a62c90800	\N	2026-12-31 16:22:55.449174+00	2026-12-31 16:22:55.449174+00
01a2cce9-5ce1-7284-b3f1-731a7f9e6e01	5	2	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	{"kind": "order_confirmed"}	01a2cce9-5aa3-76d9-90a2-f030b7db7fc6	01a2cce9-5b91-7686-bdbc-55b075bf7fb2	\N	2026-12-31 16:22:55.449174+00	2026-12-31 16:22:55.449174+00
01a2cce9-5dc8-711d-bb4d-322f2eb564ae	6	2	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	{"kind": "order_cancelled"}	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5bf7-7794-9675-7b42628f0eca	\N	2026-12-31 16:22:55.685947+00	2026-12-31 16:22:55.685947+00
01a2cce9-5e9a-7726-8959-ed1525e28bfe	7	2	notification.sent.v1	01a2cce9-5aa4-7565-9a6c-c3490e2c8b4e	1	{"kind": "payment_refunded"}	01a2cce9-5bf2-75e6-b445-a4b83e220e81	01a2cce9-5c3d-7721-9a36-8b9b373bb4c6	\N	2026-12-31 16:22:55.89679+00	2026-12-31 16:22:55.89679+00
01a2cce9-618b-74df-b7c2-00ee1a3a3c73	8	2	notification.sent.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	{"kind": "order_confirmed"}	01a2cce9-6007-7276-82fb-f626d63c296f	01a2cce9-60af-7674-a584-16736904b130	\N	2026-12-31 16:22:56.641968+00	2026-12-31 16:22:56.641968+00
01a2cce9-626a-7031-bd64-fd72b0061e06	9	2	notification.sent.v1	01a2cce9-5fde-750e-819d-720ab880ad82	1	{"kind": "order_confirmed"}	01a2cce9-611d-73fa-b4f1-cb270359bfc9	01a2cce9-61e8-72ca-add0-12187cb8c265	\N	2026-12-31 16:22:56.869631+00	2026-12-31 16:22:56.869631+00
01a2cce9-6346-7247-9ba5-36ddde6e5dde	10	2	notification.sent.v1	01a2cce9-6008-71e0-a450-d59533b976aa	1	{"kind": "order_cancelled"}	01a2cce9-6262-7296-8a41-bd13a038765d	01a2cce9-6266-71ff-926e-9f2af3750255	\N	2026-12-31 16:22:57.089984+00	2026-12-31 16:22:57.089984+00
01a2cce9-641b-7593-8cdb-7beb56cfc6eb	11	2	notification.sent.v1	01a2cce9-630c-7265-a0eb-6f2802097ff6	1	{"kind": "order_confirmed"}	01a2cce9-630b-777b-b0e1-f81dec81af7c	01a2cce9-6351-740c-8597-87394f40a9a9	\N	2026-12-31 16:22:57.302654+00	2026-12-31 16:22:57.302654+00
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

SELECT pg_catalog.setval('public.applied_migrations_position_seq', 2, true);


--
-- Name: effects_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.effects_seq_seq', 13, true);


--
-- Name: inbox_position_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.inbox_position_seq', 13, true);


--
-- Name: outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: notification_owner
--

SELECT pg_catalog.setval('public.outbox_seq_seq', 11, true);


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
-- Name: inbox_20261231 inbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.inbox_20261231
    ADD CONSTRAINT inbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: notifications notifications_once; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.notifications
    ADD CONSTRAINT notifications_once UNIQUE (order_id, kind);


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
-- Name: outbox_20261231 outbox_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: notification_owner
--

ALTER TABLE ONLY public.outbox_20261231
    ADD CONSTRAINT outbox_20261231_pkey PRIMARY KEY (id);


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
-- Name: inbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX inbox_20261231_subject_idx ON public.inbox_20261231 USING btree (subject);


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
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_unpublished ON ONLY public.outbox USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261231_shard_seq_idx ON public.outbox_20261231 USING btree (shard, seq) WHERE (published_at IS NULL);


--
-- Name: outbox_subject; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_subject ON ONLY public.outbox USING btree (subject);


--
-- Name: outbox_20261231_subject_idx; Type: INDEX; Schema: public; Owner: notification_owner
--

CREATE INDEX outbox_20261231_subject_idx ON public.outbox_20261231 USING btree (subject);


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
-- Name: inbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_20261231_pkey;


--
-- Name: inbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_20261231_subject_idx;


--
-- Name: inbox_default_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_pkey ATTACH PARTITION public.inbox_default_pkey;


--
-- Name: inbox_default_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.inbox_subject ATTACH PARTITION public.inbox_default_subject_idx;


--
-- Name: outbox_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_pkey ATTACH PARTITION public.outbox_20261231_pkey;


--
-- Name: outbox_20261231_shard_seq_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_unpublished ATTACH PARTITION public.outbox_20261231_shard_seq_idx;


--
-- Name: outbox_20261231_subject_idx; Type: INDEX ATTACH; Schema: public; Owner: notification_owner
--

ALTER INDEX public.outbox_subject ATTACH PARTITION public.outbox_20261231_subject_idx;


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
-- Name: TABLE inbox_20261231; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.inbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.inbox_20261231 TO notification_app;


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
-- Name: TABLE outbox_20261231; Type: ACL; Schema: public; Owner: notification_owner
--

GRANT SELECT ON TABLE public.outbox_20261231 TO verifier;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox_20261231 TO notification_app;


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


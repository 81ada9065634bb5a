"""The chassis' tables, as each service's first migration creates them. `chassis.schema.versions` has later changes.

`outbox` and `inbox` are range-partitioned by their UUIDv7 ids, with one partition per day. So a redelivered event maps
to the same partition as its first delivery, and old days are dropped instead of deleted row by row. A service's role
may not create tables, so partitions are created and dropped by functions that run as the schema's owner.
"""

from alembic import op

from chassis.data.cluster import TIMELINE
from chassis.schema.days import DAYS_AHEAD
from chassis.schema.days import FUNCTIONS as DAY_FUNCTIONS
from chassis.schema.namespace import PUBLIC, relocated

PARTITIONS = 4  # the initial number of queue partitions (not the daily ones); `quicksand partitions` changes it
# The minimum retention, counted from an event's publishing (outbox) or handling (inbox). The SQL function `drop_day`
# has the same numbers.
OUTBOX_RETENTION_DAYS = 7
INBOX_RETENTION_DAYS = 30  # at least the outbox's retention, because republished events must find their inbox rows
MAX_RETENTION_DAYS = 90  # limited, because a lookup by aggregate id locks and reads every day's partition

DAYS = f"unnest(ARRAY['outbox', 'inbox']) AS parent, generate_series(-1, {DAYS_AHEAD - 1}) AS n"

# Creating a partition changes these settings for the rest of the transaction. The migration needs the old values.
RESTORE = "SELECT set_config('synchronous_commit', 'on', true), set_config('lock_timeout', '1s', true)"

TABLES = f"""
CREATE TABLE outbox (
    id uuid NOT NULL,
    seq bigint GENERATED ALWAYS AS IDENTITY,
    shard smallint NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    data jsonb NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,  -- where the trace of what wrote the row goes on; NULL where nothing is traced
    created_at timestamptz NOT NULL DEFAULT now(),
    published_at timestamptz,
    PRIMARY KEY (id)
) PARTITION BY RANGE (id);
CREATE INDEX outbox_unpublished ON outbox (shard, seq) WHERE published_at IS NULL;
CREATE INDEX outbox_subject ON outbox (subject);
CREATE TABLE outbox_default PARTITION OF outbox DEFAULT;

CREATE TABLE outbox_blocked (
    subject uuid PRIMARY KEY,
    attempts integer NOT NULL,
    next_attempt_at timestamptz NOT NULL,
    reason text NOT NULL
);

CREATE TABLE inbox (
    id uuid NOT NULL,
    position bigint GENERATED ALWAYS AS IDENTITY,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid NOT NULL,
    sequence integer NOT NULL,
    seen integer NOT NULL DEFAULT 1,
    handled_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (id)
) PARTITION BY RANGE (id);
CREATE INDEX inbox_subject ON inbox (subject);
CREATE TABLE inbox_default PARTITION OF inbox DEFAULT;

CREATE TABLE parked (
    id uuid PRIMARY KEY,
    position bigint GENERATED ALWAYS AS IDENTITY,
    source text NOT NULL,
    type text NOT NULL,
    subject uuid,
    body bytea NOT NULL,
    reason text NOT NULL,
    parked_at timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX parked_subject ON parked (subject);
CREATE TABLE quarantine (subject uuid PRIMARY KEY);
CREATE TABLE suspects (
    id uuid PRIMARY KEY,
    tries integer NOT NULL DEFAULT 1,
    tried_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE effects (
    id uuid PRIMARY KEY,
    seq bigint GENERATED ALWAYS AS IDENTITY,  -- the order of asking, by the database
    kind text NOT NULL,
    subject uuid NOT NULL,
    aggregate_id uuid NOT NULL,
    payload jsonb NOT NULL,
    partition smallint NOT NULL,
    correlation_id uuid NOT NULL,
    causation_id uuid,
    traceparent text,
    attempt integer NOT NULL DEFAULT 0,
    untried integer NOT NULL DEFAULT 0,  -- attempts that were given back without a call
    created_at timestamptz NOT NULL DEFAULT now(),
    due_at timestamptz NOT NULL DEFAULT now(),
    leased_until timestamptz,
    give_up_at timestamptz,
    done_at timestamptz,
    open boolean GENERATED ALWAYS AS (done_at IS NULL) STORED,  -- only for the index below
    outcome text
);
-- Its condition is `open`, so that only a query that says `open` can use it. After a quiet time the statistics say that
-- nothing is open. Then the planner would prefer this index to every other one, and read all of it for each row.
CREATE INDEX effects_open ON effects (kind, seq) WHERE open;
CREATE INDEX effects_subject ON effects (subject);

CREATE TABLE idempotency (
    caller text NOT NULL,
    route text NOT NULL,
    key text NOT NULL,
    command_id uuid NOT NULL,
    request_hash bytea NOT NULL,
    status integer,
    headers jsonb,
    body bytea,
    seen integer NOT NULL DEFAULT 1,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (caller, route, key)
);
CREATE INDEX idempotency_age ON idempotency (created_at);

-- Written once a second, so that a replica that stands still can be told from a primary at rest.
CREATE TABLE heartbeat (
    id smallint PRIMARY KEY DEFAULT 1 CHECK (id = 1),
    at timestamptz NOT NULL DEFAULT now(),
    timeline integer NOT NULL  -- that it was written on: a standby shows by it how far it has come
);
INSERT INTO heartbeat (timeline) SELECT {TIMELINE};

-- The instances that run (chassis.messaging.leases).
CREATE TABLE members (
    name text PRIMARY KEY,
    available boolean NOT NULL,
    since timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz NOT NULL
);
-- All partitions, and which instance consumes each. New subjects get one that is active.
CREATE TABLE partitions (
    number smallint PRIMARY KEY,
    active boolean NOT NULL,
    holder text,
    generation bigint NOT NULL DEFAULT 0
);
INSERT INTO partitions (number, active) SELECT number, true FROM generate_series(0, {PARTITIONS - 1}) AS number;

-- Rows whose cache entries are out of date: written with the change, deleted once the cache knows.
CREATE TABLE invalidations (
    cache text NOT NULL,
    key text NOT NULL,
    version bigint NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (cache, key)
);
CREATE INDEX invalidations_age ON invalidations (created_at);
"""  # noqa: S608  constants of the chassis


def create_chassis_tables() -> None:
    """Create the outbox, the inbox and the chassis' other tables. Call it once, in a service's first migration."""
    create_in(PUBLIC)


def create_in(schema: str) -> None:
    """Create the chassis' tables in `schema`, which must be first in the search path."""
    for statement in (*TABLES.split(";\n"), *DAY_FUNCTIONS):
        if statement.strip():
            op.execute(relocated(statement, schema))
    op.execute(f"SELECT make_day(parent, CAST(current_date + n AS date)) FROM {DAYS}")  # noqa: S608  a constant of this module
    op.execute(RESTORE)

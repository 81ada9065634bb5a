"""`quicksand history`: measure whether a million past orders make new ones slower.

Two temporary native stacks are measured in turn, because the host's speed can change within a minute. The second has
past orders in all of its large tables. The run ends with `verify` for both.
"""

import sys
import time
from statistics import median

import uvloop

from quicksand.base.services import SERVICES
from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import Line
from quicksand.runtimes.native import NativeStack
from shop.bench.run import Load, own_stack, verify
from shop.experiments.scaling import run_load

TURNS = 6
LINE = "{:>12}{:>17}{:>18}"
DAYS = 6  # the past orders span this many days, which is within the outbox's retention of seven days
# One row for each past order, with a UUIDv7 that encodes the order's time.
PAST = """
    CREATE TEMPORARY TABLE past AS
    SELECT n, at, CAST(lpad(to_hex(CAST(extract(epoch FROM at) * 1000 AS bigint)), 12, '0')
                       || '7' || substr(md5(CAST(n AS text)), 1, 3) || '8' || substr(md5(CAST(n AS text)), 4, 15)
                       AS uuid) AS id
    FROM (SELECT n, current_date - interval '1 second' - n * (interval '{days} days' / {orders}) AS at
          FROM generate_series(1, {orders}) AS n) AS times;
    SELECT make_day(parent, CAST(current_date - n AS date))
    FROM unnest(ARRAY['outbox', 'inbox']) AS parent, generate_series(1, 7) AS n;
    SET LOCAL synchronous_commit = off;
"""
EVENTS = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, created_at, published_at)
    SELECT id, n % 4, 'past', id, 2, jsonb_build_object('text', repeat('x', 200)), id, at, at FROM past;
    INSERT INTO inbox (id, source, type, subject, sequence, handled_at) SELECT id, 'past', 'past', id, 1, at FROM past;
"""
EFFECTS = """
    INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, created_at, done_at)
    SELECT id, 'past', id, id, jsonb_build_object('text', repeat('x', 100)), n % 4, id, at, at FROM past;
"""
ORDERS = """
    INSERT INTO orders (id, partition, version, customer, email, status, items, total_cents, currency, created_at,
                        expires_at)
    SELECT id, n % 4, 3, 'past-' || n % 100000, 'past@shop.example', 'confirmed', '[{"sku": "past", "quantity": 1}]',
           1250, 'EUR', at, at FROM past;
    INSERT INTO idempotency (caller, route, key, command_id, request_hash, status, headers, body, created_at)
    SELECT 'past-' || n % 100000, 'POST /orders', CAST(id AS text), id, sha256('past'), 202, '[]', '{}', at FROM past;
"""
PAYMENTS = """
    INSERT INTO payments (id, partition, version, status, customer, amount_cents, currency, email, captured_at)
    SELECT id, n % 4, 2, 'captured', 'past-' || n % 100000, 1250, 'EUR', 'past@shop.example', at FROM past;
    INSERT INTO settlements (day, settled_at, totals, differences)
    SELECT DISTINCT CAST(at AS date), now(), CAST('{}' AS jsonb), CAST('[]' AS jsonb) FROM past
    ON CONFLICT DO NOTHING;
"""
NOTIFICATIONS = """
    INSERT INTO notifications (id, partition, version, order_id, customer, kind, status, email)
    SELECT CAST(md5(CAST(id AS text)) AS uuid), n % 4, 2, id, 'past-' || n % 100000, 'past', 'sent', 'past@shop.example'
    FROM past;
"""
ADD = {"order": ORDERS, "payment": PAYMENTS + EFFECTS, "notification": NOTIFICATIONS + EFFECTS}

REMOVE = {
    "order": """
        DELETE FROM orders WHERE customer LIKE 'past-%';
        DELETE FROM idempotency WHERE caller LIKE 'past-%';
    """,
    "payment": "DELETE FROM payments WHERE customer LIKE 'past-%'; DELETE FROM effects WHERE kind = 'past';",
    "notification": "DELETE FROM notifications WHERE kind = 'past'; DELETE FROM effects WHERE kind = 'past';",
}
DROP_DAYS = """
    DO $$ BEGIN EXECUTE (
        SELECT 'DROP TABLE IF EXISTS ' || string_agg(parent || to_char(current_date - n, '_YYYYMMDD'), ', ')
        FROM unnest(ARRAY['outbox', 'inbox']) AS parent, generate_series(1, 7) AS n
    ); END $$;
"""


class Measured:
    """A stack with its measurements and its client history."""

    def __init__(self, stack: NativeStack) -> None:
        self.stack = stack
        self.history: list[Line | None] = []
        self.turns: list[Load] = []

    def turn(self, orders: int) -> None:
        """Run one load on the stack, and record the result."""
        load, history = uvloop.run(run_load(self.stack, orders))
        self.turns.append(load)
        self.history += history

    @property
    def load(self) -> Load:
        return Load.of(self.turns)


def add(stack: NativeStack, orders: int) -> None:
    """Insert past orders, spread over the last `DAYS` days."""
    for service, rows in ADD.items():
        _run(stack, service, PAST.format(days=DAYS, orders=orders) + EVENTS + rows)


def remove(stack: NativeStack) -> None:
    """Delete the past orders, and the outbox and inbox partitions of the seven days before today."""
    for service, rows in REMOVE.items():
        _run(stack, service, rows + DROP_DAYS)


def _run(stack: NativeStack, service: str, script: str) -> None:
    """Run a script on a service's database, then refresh the planner's statistics."""
    database = SERVICES[service].database
    stack.sql(script, database)
    stack.sql("VACUUM (ANALYZE)", database)


def compare(empty: Measured, full: Measured, orders: int, past: int) -> None:
    """Measure both stacks, and print their results and the ratio of their throughputs."""
    began = time.monotonic()
    add(full.stack, past)
    print(f"added {past:,} past orders in {time.monotonic() - began:.0f} s", flush=True)
    for _ in range(TURNS):
        for each in (empty, full):
            each.turn(orders // TURNS)
    print(LINE.format("past orders", "orders a second", "CPU ms an order"))
    for past_orders, load in ((0, empty.load), (past, full.load)):
        print(LINE.format(f"{past_orders:,}", f"{load.sagas_per_second:.0f}", f"{load.cpu_ms:.1f}"))
    turns = zip(full.turns, empty.turns, strict=True)
    ratio = median(one.sagas_per_second / other.sagas_per_second for one, other in turns)
    print(f"with past orders, {ratio:.0%} of the rate without them (the median of {TURNS} rounds)")


def main() -> None:
    parser = Parser(prog="quicksand history", description=__doc__)
    parser.add_argument("--orders", type=int, default=9000, help="orders per stack (9000)")
    parser.add_argument("--past", type=int, default=1_000_000, help="past orders (1000000)")
    parser.add_argument("--stack", default="history", help="name of the temporary stacks")
    arguments = parser.parse_args()
    with sentences(), own_stack(arguments.stack) as one:
        one.up()  # start it first, so that the second stack does not pick the same free ports
        with own_stack(f"{arguments.stack}-past") as other:
            other.up()
            empty, full = Measured(one), Measured(other)
            compare(empty, full, arguments.orders, arguments.past)
            remove(other)
            sys.exit(max(verify(each.stack, each.history) for each in (empty, full)))


if __name__ == "__main__":
    main()

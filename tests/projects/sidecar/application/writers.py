"""Concurrent writers, for at most ten minutes. Each commit raises a counter, and emits its new value."""

import os
import random
import threading
import time
from contextlib import suppress

import psycopg

ENDS = time.monotonic() + 600
RAISE = "INSERT INTO counters VALUES (%s, 1) ON CONFLICT (id) DO UPDATE SET value = counters.value + 1 RETURNING value"
EMIT = "SELECT library_sidecar.emit_event('loan.requested.v1', %s, jsonb_build_object('book', %s::text))"
BACKLOG = "SELECT coalesce(sum(value), 0) - (SELECT count(*) FROM replies) FROM counters"
MAX_BACKLOG = 500  # without a limit, a slow host falls further behind after each kill


def write(isolation):
    while time.monotonic() < ENDS:
        time.sleep(0.1)
        with suppress(psycopg.OperationalError), psycopg.connect(os.environ["DATABASE_URL"]) as connection:
            while connection.execute(BACKLOG).fetchone()[0] > MAX_BACKLOG and time.monotonic() < ENDS:
                time.sleep(1)
            connection.rollback()
            connection.isolation_level = isolation
            for _ in range(100):
                key, commits = random.choice([1, random.randint(2, 50)]), random.random() < 0.8  # noqa: S311  test data
                [value] = connection.execute(RAISE, [key]).fetchone()
                connection.execute(EMIT, [key, value if commits else -1])
                time.sleep(0.02)
                (connection.commit if commits else connection.rollback)()
                time.sleep(0.1)


for level in psycopg.IsolationLevel:
    threading.Thread(target=write, args=[level]).start()

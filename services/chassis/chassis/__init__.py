"""The library that all services share. It imports no service and knows no domain.

`chassis.service` assembles a service from components ("parts"). Services import from these packages, never from the
modules inside them:

data         transactions, aggregates, state tables, failover of the database
messaging    events, outbox, inbox, partitions
effects      calls to the outside world
http         routes, authentication, idempotency, problem documents
telemetry    logs, traces, helpers for metrics
runtime      settings, loops, HTTP server, health, crash points
values       normalization of user input, currencies
schema       the chassis' tables, migrations, maintenance

reads        optional: queries from the replica
cache        optional: cache-aside in Redis
timers       optional: durable timers
cron         optional: scheduled jobs
personal     optional: erasure of personal data
restores     optional: rows that outlive a restore
webhooks     optional: signed webhooks from other systems
sidecar      optional: events from an existing application's transactions
overload     optional: rate limit, load shedding
resilience   optional: timeouts, retries, circuit breakers, bulkheads

contracts    the rules for changes of events, effects and timers
describing   a service's contracts, for its migration job
check        preflight checks of a service's servers
backfill     past events for a subscriber
cli          `python -m chassis`: serve, migrate, parked, outbox
one_off      `python -m chassis`: run-script, run-job
cron_times   the due times of a cron expression
durations    `5m` in the options of command lines
engines      the package that a service configures, in place of code of its own
log_text     log lines and tracebacks as text, for a terminal
testing      functions for a service's own tests
fixtures     the pytest plugin with the fixtures for those tests
"""

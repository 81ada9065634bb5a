# The results that docs/reference/measurements.md shows: chapters, their sections, and each section's runs.
# After a measurement, replace the run's entry, and run `make generate`. `results` is Markdown, with links relative to
# that page. Drills store their own results, and the page includes them.

Performance:
  Maximum throughput:
    - command: quicksand bench --rounds 3 --orders 3600
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        A closed loop of 64 concurrent orders, from the first POST to the last email. Medians of the rounds, with the range.
        This virtual machine is slow, and its speed varies, so compare the ratios.

        | | orders/s | Quicksand relative to it, per round |
        |---|---:|---:|
        | Quicksand | 116 (112–122) | |
        | [minimal saga](../minimal/README.md) | 32 (32–33) | 3.7 (3.4–3.9) |
        | [baseline](../concepts/alternatives.md#dual-write), with a dual write | 40 (38–44) | 2.8 (2.7–3.2) |
        | the same SQL alone | 201 (164–544) | 0.56 (0.21–0.74) |
  Latency:
    - command: quicksand bench --rounds 3 --orders 3600 --chart docs/latency.svg
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        ![Latency against throughput, for the POST and for the whole saga](../latency.svg)

        Milliseconds under open-loop load with Poisson arrivals, as medians of the rounds with the range. At 2 orders/s a
        round has 40 orders, so its p99 is its slowest order. A rate that was not sustained has no row.

        | orders/s | | orders | POST p50 | POST p99 | POST to email p50 | POST to email p99 |
        |---:|---|---:|---:|---:|---:|---:|
        | 2 | Quicksand | 120 | 15 (14–16) | 35 (27–40) | 74 (71–78) | 143 (105–168) |
        | | minimal saga | 120 | 15 (15–15) | 29 (24–32) | 67 (66–69) | 129 (85–146) |
        | | baseline | 120 | 15 (15–17) | 55 (31–57) | 44 (44–48) | 94 (70–109) |
        | 20 | Quicksand | 900 | 53 (36–59) | 166 (142–223) | 159 (129–191) | 322 (310–368) |
        | | minimal saga | 900 | 27 (24–31) | 105 (90–119) | 153 (134–156) | 417 (376–457) |
        | | baseline | 900 | 19 (9–22) | 50 (22–79) | 56 (29–68) | 118 (56–162) |
        | 50 | Quicksand | 900 | 104 (97–111) | 288 (247–308) | 276 (272–327) | 533 (525–563) |
        | 100 | Quicksand | 1,200 | 220 (209–237) | 454 (453–602) | 1,086 (896–1,155) | 1,379 (1,283–1,533) |

        On an idle stack, a cancellation takes 119 ms until its last email, as the median of ten.
  Batching:
    - command: quicksand bench --rates 5 10 20 50 100 --disk-delay 10
      hardware: two cores of an AMD EPYC
      commit: "7b827ec"
      results: |
        Commands are paced by CPU time. The ratios are to `525c71d`, which paces by wall time. A driver ran the benchmark's open-loop load
        on both stacks in turn, in four rounds of 5 s. Median milliseconds, and the median ratio with its range:

        | orders/s | disk's delay | POST | ratio | POST to email | ratio |
        |---:|---:|---:|---:|---:|---:|
        | 5 | 0 | 8 | 0.96 (0.72–1.26) | 39 | 0.99 (0.70–1.34) |
        | 20 | 0 | 8 | 0.92 (0.55–1.21) | 46 | 0.96 (0.59–1.21) |
        | 50 | 0 | 25 | 0.99 (0.65–1.19) | 75 | 1.01 (0.75–1.16) |
        | 100 | 0 | 42 | 1.03 (0.79–1.24) | 117 | 1.03 (0.63–1.20) |
        | 5 | 10 | 18 | 0.95 (0.93–1.00) | 89 | 0.95 (0.94–1.04) |
        | 10 | 10 | 18 | 0.93 (0.72–1.07) | 88 | 0.94 (0.79–1.04) |
        | 20 | 10 | 20 | 0.49 (0.39–0.67) | 101 | 0.76 (0.62–1.01) |
        | 50 | 10 | 33 | 0.51 (0.48–0.75) | 128 | 0.73 (0.67–0.92) |
        | 100 | 10 | 54 | 0.72 (0.69–0.99) | 184 | 0.81 (0.74–1.07) |

        The ratio of the maximum throughput is 1.01 (0.82–1.10). Other signals were no better: the wait in the run queue did as well but
        exists only on Linux, and the host's CPU pressure and the event loop's lag made a saga slower at 100 orders/s.
  CPU time per order:
    - command: quicksand bench --rounds 3 --orders 3600
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        Milliseconds at saturation, with full batches and no browsing:

        | | Quicksand | minimal saga | baseline |
        |---|---:|---:|---:|
        | order service | 3.7 | 15.3 | 13.3 |
        | payment service | 2.9 | 9.8 | 6.7 |
        | notification service | 2.6 | 8.2 | 5.3 |
        | Postgres, both nodes | 2.9 | 8.6 | 7.1 |
        | RabbitMQ | 0.9 | 4.5 | 4.6 |
        | provider, mail server, edge, generator, the rest | 2.8 | 6.4 | 5.9 |
        | all | 15.9 | 52.8 | 42.7 |
  Postgres at low load:
    - command: quicksand bench --rates 20
      hardware: two cores of an AMD EPYC
      commit: "7b827ec"
      results: |
        CPU milliseconds per order at 20 orders/s, from the scheduler's statistics over one minute of the benchmark's load:

        | process | ms |
        |---|---:|
        | the connections of order, payment and notification | 2.7, 2.0, 1.3 |
        | WAL sender, and the standby's receiver and replay | 0.6, 0.9, 0.4 |
        | Patroni, on both nodes | 0.5 |
        | autovacuum, and the rest | 0.2 |

        By `perf`, the connections spend 34 % on executing statements, 18 % on preparing their execution, 15 % on their sockets,
        12 % on commits, and 8 % on finding or making plans. By the statement log, the time of statements without commits is:

        | statements | share |
        |---|---:|
        | the combined writes of rows, events and effects | 47 % |
        | the inbox, and idempotency keys | 17 % |
        | polls and samples, with their planning | 13 % |
        | locks and reads | 10 % |
        | finishing effects, and flagging published events | 9 % |
        | BEGIN, and the rest | 4 % |

        The profile and the log are of `7547881`, on a busy host. No part is worth removing: without the outbox's partitions for future days,
        Postgres needs about 5 % less, and with `wal_sync_method = open_datasync` about 2 % less.
  One handler:
    - command: quicksand bench handlers
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        One process drains a backlog of 3,000 messages. For each event it locks one of 1,000 wallets, debits it, sets its `updated_at`, and writes a
        child row, an inbox row and an outbox row. All consumers keep each partition in order, acknowledge after a
        replicated commit, and publish their outbox. Only the chassis records metrics. The median of three rounds:

        | consumer | its transactions | events/s | relative to plain, with the range |
        |---|---|---:|---:|
        | chassis, `Changes` only | up to 100 events each, with set-wise statements | 1,127 | 5.42 (4.92 to 8.46) |
        | chassis, SQLAlchemy session | one for each event | 91 | 0.44 (0.40 to 0.94) |
        | the same with `concurrency=4` | one for each event; the four partitions run concurrently | 204 | 0.98 (0.62 to 1.35) |
        | plain consumer: aio-pika and SQLAlchemy | the same | 210 | 1 |
  Live verification:
    - command: .venv/bin/pytest -s tests/tools/verify/test_under_load.py -k million
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "8a89d64"
      results: |
        `verify --live` on a window of 2,000 orders, on a busy host. The lowest of three runs:

        | earlier orders | memory | CPU time of `verify` | CPU time of the servers | duration |
        |---:|---:|---:|---:|---:|
        | 10,000 | 77 MB | 1.5 s | 1.6 s | 3.3 s |
        | 1,000,000, in the first runs, which also sum the units sold | 78 MB | 1.4 s | 1.8 s | 4.2 s |
        | 1,000,000, from the tenth run on | 78 MB | 1.6 s | 1.6 s | 4.5 s |
  Sidecar:
    - command: infra/offline/compose .venv/bin/pytest -s tests/projects/sidecar/test_benchmark.py
      hardware: two cores of an AMD EPYC
      commit: "5185be4"
      results: |
        Under Compose, with other tests running on the host:

        | | result |
        |---|---:|
        | a transaction with one INSERT; with `emit_event`, too | 0.29 ms; 0.37 ms |
        | from the commit to the subscriber, median and p95 | 64 ms, 115 ms |
        | publishing a backlog of 10,000 events; of 100,000 | 1.7 s; 19.9 s |

Recovery:
  Failover:
    - command: quicksand drill primary-switched primary-killed primary-lost primary-frozen --rate 10
      hardware: two cores of a 2.45 GHz AMD EPYC
      commit: "a6e9d0e"
      results: |
        The longest gap between accepted orders, as the median of three runs with the range. No accepted order was lost.
        A restart needs CPU, so it takes longer on a busy host, as in the [drills](#drills).

        | the Postgres primary | seconds |
        |---|---:|
        | switches over | 1.0 (0.7–1.0) |
        | is killed, and Patroni restarts it | 2.4 (2.0–2.6) |
        | is lost with its node | 20.7 (20.7–23.3) |
        | hangs | 24.2 (24.1–24.3) |
  Backup and restore:
    - command: RESTORE_GB=10 .venv/bin/pytest -s tests/failures/restore/test_size.py
      hardware: two cores of a 2.45 GHz AMD EPYC
      commit: "a6e9d0e"
      results: |
        With 10 GB of data, a full backup takes 43 s and 2.5 GB. A restore in place stops the services
        for 91 s. Both nodes and the backups are on one disk, and there is little WAL to replay.

Resources:
  Memory:
    - command: docker stats --no-stream
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "bb6dd1c"
      results: |
        Under Compose, after the demo and load at 5 orders/s, with the offline images and without Grafana. Active page cache counts.

        | server | MiB | container | MiB |
        |---|---:|---|---:|
        | Postgres, primary | 534 | order | 108 |
        | Postgres, standby | 157 | payment | 98 |
        | RabbitMQ | 129 | notification | 99 |
        | Prometheus | 76 | provider, mail | 91 |
        | etcd | 19 | control room | 102 |
        | Redis | 6 | edge, exporters, the rest | 84 |
        | | | **sum** | **1,503** |
  Startup time:
    - command: quicksand up --runtime native
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        With all packages installed, the first start takes 30 s, and a later one 29 s.
    - command: docker compose up --wait
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "bb6dd1c"
      results: |
        With all images built and existing data, the start takes 68 s.

Alternatives:
  Dual write:
    - command: quicksand contrast
      hardware: two cores of a shared AMD EPYC
      commit: "36bdce2"
      results: |
        1,600 orders, while order, payment and the broker are killed.

        | | Quicksand | [minimal saga](../minimal/README.md) | dual write |
        |---|---:|---:|---:|
        | orders accepted | 1,590 | 1,531 | 1,533 |
        | neither confirmed nor cancelled | 0 | 0 | 633 |
        | paid, but not confirmed | 0 | 0 | 44 |
        | charged twice | 0 | 0 | 4 |
        | units oversold | 0 | 0 | 0 |
        | finished without an email | 0 | 0 | 4 |
        | duplicate emails | 0 | 0 | 1 |

Tools:
  Deploying one edited handler:
    - command: quicksand up
      hardware: two cores of an AMD EPYC
      commit: "a768fb6"
      results: |
        The starter with four generated services. The host was overloaded, with a load average of 7 to 12. CPU time is that
        of the command and its children, without the servers, the instances and Docker's engine.

        | | seconds, per round | CPU seconds |
        |---|---:|---:|
        | native | 17, 22, 13 | 4 |
        | Compose | 27, 22 | 9 |
  Commands in a project:
    - command: time quicksand COMMAND
      hardware: two cores of an AMD EPYC
      commit: "525c71d"
      results: |
        CPU seconds in a project with five services, on the native runtime and Python 3.15, each release with its own libraries.
        Medians of two to four runs. Other programs kept both cores busy, and runs differ by up to a fifth. `init` ran once, and for
        1.5.0 earlier and on Python 3.14.

        | | 1.5.0 | now |
        |---|---:|---:|
        | `init`, with its libraries | 18.9 | 17.5 |
        | `new-service --dry-run` | 9.5 | 8.5 |
        | `generate` | 3.1 | 1.9 |
        | `new-migration` | 3.2 | 2.1 |
        | `test`, of one service | 4.6 | 3.0 |
        | `explore --further 100 --seed 0`: 186 histories, with two workers | 35 | 36 |
        | `up` after an edit, without the service's two starts | 4.4 | 2.8 |
        | `status` | 0.3 | 0.25 |
        | `doctor` | 0.8 | 0.5 |

        Without options, `explore` searches for 60 s. Most of that time goes into the services' own transactions.
  Explore:
    - command: pytest -s tests/projects/explore
      hardware: two cores of a shared AMD EPYC
      commit: "5679409"
      results: |
        | | starter | delivery (four services) | shop |
        |---|---:|---:|---:|
        | paths; single faults | 3; 67 | 14; 953 | 18; 2,003 |
        | CPU time of all single faults, with the start and Postgres | 13 s | 160 s | 847 s |
        | CPU time of 300 further histories | 49 s | 96 s | 217 s |
        | memory at the end | 182 MB | 208 MB | 276 MB |

        Other tests ran on the host. A model wrote 28 bugs without seeing the search. With `--further 150`, it finds the starter's
        five and the shop's seven. It finds the delivery's 16, too; in a blind run, it found 15 of them.

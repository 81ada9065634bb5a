# The results that docs/reference/measurements.md shows: chapters, their sections, and each section's runs.
# After a measurement, replace the run's entry, and run `make generate`. `results` is Markdown, with links relative to
# that page. Drills store their own results, and the page includes them.

Performance:
  Maximum throughput:
    - command: quicksand bench
      hardware: two cores of an AMD EPYC
      commit: "f640d2e"
      results: |
        A closed loop of 64 concurrent orders, from the first POST to the last email. The median of five rounds, with the range:

        | | result |
        |---|---:|
        | throughput at saturation | 239 orders/s (234 to 254) |
        | relative to the [baseline](../concepts/alternatives.md#dual-write), which saturates at 77 orders/s | 3.1 times (3.0 to 3.5) |
        | relative to the same SQL alone | 61 % (58 to 63) |
    - command: quicksand load ramp --rate 20 --duration 150
      hardware: two cores, model not recorded
      commit: "55b90b4"
      results: |
        In an open loop, the highest rate within the SLO is 99 orders/s. Half of the virtual users only browse, so that is
        520 requests/s, and 22 ms of CPU time per order.
    - command: quicksand history
      hardware: two cores, model not recorded
      commit: "8278619"
      results: |
        A million past orders do not lower the throughput.
  Latency:
    - command: quicksand bench --chart docs/latency.svg
      hardware: two cores of an AMD EPYC
      commit: "f640d2e"
      results: |
        ![Latency against throughput, for the POST and for the whole saga](../latency.svg)

        Milliseconds under open-loop load with Poisson arrivals, as the median of five rounds with the range. At 2 orders/s a
        round has 40 orders, so its p99 is its slowest order. It directly follows the run at saturation.

        | orders/s | | orders | POST p50 | POST p99 | POST to email p50 | POST to email p99 |
        |---:|---|---:|---:|---:|---:|---:|
        | 2 | Quicksand | 200 | 9 (9–10) | 17 (14–74) | 56 (54–60) | 317 (135–416) |
        | | baseline | 200 | 10 (9–11) | 14 (13–15) | 31 (29–33) | 41 (33–54) |
        | 20 | Quicksand | 1,500 | 13 (11–15) | 72 (69–87) | 65 (62–70) | 138 (117–192) |
        | | baseline | 1,500 | 10 (10–11) | 25 (24–32) | 33 (32–35) | 68 (62–79) |
        | 50 | Quicksand | 1,500 | 49 (39–55) | 106 (99–163) | 130 (110–132) | 221 (188–394) |
        | | baseline | 1,500 | 16 (15–19) | 80 (53–121) | 50 (47–60) | 174 (141–311) |
        | 100 | Quicksand | 2,000 | 77 (66–82) | 157 (143–255) | 210 (197–255) | 424 (324–463) |
        | 200 | Quicksand | 4,000 | 118 (111–137) | 266 (254–367) | 580 (465–728) | 866 (769–1,144) |
    - command: quicksand bench --rounds 1 --orders 1200
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "3d0560c"
      results: |
        Under Compose, with the containers' CPU limits. This host saturates at 139 orders/s under Compose, and at 133 natively.

        | orders/s | orders | POST p50 | POST p99 | POST to email p50 | POST to email p99 |
        |---:|---:|---:|---:|---:|---:|
        | 2 | 40 | 15 | 75 | 74 | 140 |
        | 20 | 300 | 74 | 200 | 192 | 395 |
        | 50 | 300 | 117 | 283 | 309 | 530 |
        | 100 | 400 | 344 | 643 | 1,368 | 1,988 |
  CPU time per order:
    - command: quicksand bench
      hardware: two cores of an AMD EPYC
      commit: "f640d2e"
      results: |
        Milliseconds at saturation, with full batches and no browsing:

        | | Quicksand | baseline | SQL alone |
        |---|---:|---:|---:|
        | order service | 2.0 | 7.5 | |
        | payment service | 1.0 | 3.5 | |
        | notification service | 1.1 | 3.1 | |
        | Postgres, both nodes | 1.5 | 4.2 | 3.8 |
        | RabbitMQ | 0.4 | 2.4 | |
        | provider, mail server, edge, generator, the rest | 1.8 | 3.8 | |
        | all | 7.7 | 24.5 | 3.8 |
  One handler:
    - command: quicksand bench handlers
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "319b316"
      results: |
        One process drains a backlog of 3,000 messages. For each event it locks one of 1,000 wallets, debits it, sets its `updated_at`, and writes a
        child row, an inbox row and an outbox row. All three consumers keep each partition in order, and acknowledge after a
        replicated commit. Only the chassis also publishes its outbox and records metrics. The median of three rounds:

        | consumer | its transactions | events/s | relative to plain, with the range |
        |---|---|---:|---:|
        | chassis, `Changes` only | up to 100 events each, with set-wise statements | 1,393 | 4.84 (4.67 to 5.25) |
        | chassis, SQLAlchemy session | one for each event | 150 | 0.51 (0.51 to 0.54) |
        | plain consumer: aio-pika and SQLAlchemy | one for each event; the four partitions run concurrently | 289 | 1 |
  Sidecar:
    - command: infra/offline/compose .venv/bin/pytest -s tests/sidecar/test_benchmark.py
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "80e3837"
      results: |
        Under Compose, with other tests running on the host:

        | | result |
        |---|---:|
        | a transaction with one INSERT; with `emit_event`, too | 0.74 ms; 1.02 ms |
        | from the commit to the subscriber, median and p95 | 68 ms, 115 ms |
        | publishing a backlog of 10,000 events; of 100,000 | 3.4 s; 35.1 s |
  Reporting queries:
    - command: EXPLAIN (ANALYZE, BUFFERS)
      hardware: one core, model not recorded
      commit: "61c146f"
      results: |
        Ten queries on a million rows in PostgreSQL 15, as the median of three runs. With `enable_seqscan = off`, four with
        `GROUP BY` took 1.8 to 3.1 times the CPU time, and two of them had 61 times the buffer accesses.
  Spike test:
    - command: make test-surge
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "4c1a8d6"
      results: |
        At ten times the capacity, goodput is 92 to 103 % of normal in three rounds, for each core that the load generator
        leaves. The excess is rejected with a median latency of 4 ms, and the edge uses 7 % of both cores. On the idle stack,
        a POST takes 14 ms before the spikes and 16 ms afterwards.
    - command: null
      hardware: two cores, model not recorded
      commit: "72572be"
      results: |
        A spike on a single product keeps 71 to 89 %.
  Autoscaling:
    - command: make test-compose-all
      hardware: two cores, model not recorded
      commit: "93f9279"
      results: |
        Under Compose, 2,307 orders arrive at 20 orders/s. A payment instance is limited to ten charges a second. The second
        instance was ready after 44 s.

        | | without autoscaling | with `--max 3 --pause 10 --calm 20` |
        |---|---:|---:|
        | payment instances | 1 | 1, 2, 3, 2, 1 |
        | orders accepted | 1,945 | 2,144 |
        | confirmed | 885 | 1,527 |
        | accepted, then cancelled | 1,060 | 617 |
        | median latency to confirmation | 5.4 s | 6.2 s |
  Tracing:
    - command: quicksand bench
      hardware: not recorded
      commit: "bf70e6b"
      results: |
        With `OTLP_ENDPOINT`, an order has eleven spans. The services need 20 to 25 % more CPU, and each process 8 MiB more
        memory. Disabled, tracing costs 8 µs per order.

Resources:
  Memory:
    - command: make test-compose-all
      hardware: two cores, model not recorded
      commit: "1e5c5e7"
      results: |
        MiB under Compose, with the offline images and without Grafana: idle after the demo, and after faults at 16 orders/s.

        | | idle | load | | idle | load |
        |---|---:|---:|---|---:|---:|
        | Postgres, primary | 262 | 372 | order | 98 | 125 |
        | Postgres, standby | 125 | 166 | payment | 93 | 109 |
        | rabbitmq | 124 | 137 | notification | 99 | 103 |
        | prometheus | 61 | 87 | provider, mail | 70 | 82 |
        | etcd | 18 | 25 | edge | 20 | 22 |
        | redis | 12 | 9 | alertmanager, pushgateway, exporters | 64 | 76 |
        | | | | **sum** | **1,046** | **1,313** |
    - command: null
      hardware: two cores, model not recorded
      commit: "55b90b4"
      results: |
        Natively, order, payment and notification use 150, 113 and 115 MB. Both Postgres nodes with Patroni use 618 MB, and
        RabbitMQ 149 MB.
    - command: quicksand swarm up
      hardware: two cores, model not recorded
      commit: "4dbae7c"
      results: |
        MiB in the Swarm lab. Host 3 had the primary, the simulators and the monitoring. In the second row, host 1 had no service.

        | | host 1 | host 2 | host 3 |
        |---|---:|---:|---:|
        | after the start | 519 | 551 | 937 |
        | after 18,000 orders | 368 | 785 | 1,429 |
  Startup time:
    - command: make up
      hardware: two cores, model not recorded
      commit: "8278619"
      results: |
        The first native start on a bare Debian 12 takes 33 to 38 s, including the installation of all packages. Slower downloads
        add to that. A later start takes about 20 s.
    - command: docker compose up --wait
      hardware: two cores, model not recorded
      commit: "f640d2e"
      results: |
        With all images present, the start takes 34 to 70 s. The first start builds images for 3 minutes, and the first use of
        `tools` for 2 more.
  Idle CPU and disk writes:
    - command: quicksand bench idle
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "4c1e9fd"
      results: |
        As root, without Grafana. Failure detection and monitoring take most of the CPU time, and Prometheus does most writes.

        | | CPU, share of a core | writes |
        |---|---:|---:|
        | Compose, with the engine and its health checks | 18 % | about 25 MB an hour |
        | the native runtime | 13 % | about 25 MB an hour |

Failures:
  Postgres failover:
    - command: pytest -s tests/faults/test_switchover.py tests/faults/test_lost_node.py
      hardware: two cores, model not recorded
      commit: "a4fd5fe"
      results: |
        | event | write downtime | synchronous standby is back after |
        |---|---|---|
        | planned switchover (`quicksand failover`) | 1.5 to 2.0 s | 7 to 9 s |
        | the primary's server crashes, and its Patroni survives | 1.4 s | 8 s |
        | Patroni alone is killed, which ends its server | 2.4 s | 9 s |
        | the primary's node is killed and restarted (`quicksand kill`) | 2 s | 9 s |
        | the primary's node is lost | 20.6 s, for the leader key's TTL | its return, and a rewind of some seconds |
        | the primary's node hangs (`quicksand freeze`) | 22 s | 15 s after `quicksand resume` |
        | the standby is killed | 1 s | 6 s |
        | etcd is down, for any time | none (`failsafe_mode`) | it stays |
    - command: quicksand drill primary-killed
      hardware: two cores, model not recorded
      commit: "ec2d8db"
      results: |
        At 19 orders/s, the longest gap between accepted orders is 2.0 to 2.5 s. In the drill `primary-lost` it is 21.4 to
        23.3 s (five runs each).
  Backup and restore:
    - command: make test-restore RESTORE_GB=10
      hardware: two cores, model not recorded
      commit: "77e8ec1"
      results: |
        The large databases have rows that compress to a quarter. These runs replayed seconds of WAL; a day's can take far longer.
        The last row is from the Swarm lab.

        | databases | runtime | full backup | downtime of a restore in place |
        |---:|---|---:|---:|
        | 55 MB | native | | 28 s |
        | 1.1 GB | native | 13 s | 38 s |
        | 10 GB | native | 174 s | 157 s |
        | 59 MB | Swarm, three nodes | | 145 s |
  Kubernetes:
    - command: RATE=20 make test-lab
      hardware: two cores of an AMD EPYC
      commit: "4366e82"
      results: |
        All three nodes share the host, at 20 orders/s. A node returns 23 to 29 s after its fault began. Clients retry every
        rejection and timeout. No request got 500, and `verify` passed.

        | fault | gap in accepted orders | longest later gap | timeouts | rejections | recovered after |
        |---|---:|---:|---:|---:|---:|
        | `node-1` killed, with a standby | 6 s | | 7 | 0 | 82 s |
        | `node-2` killed, with a standby | 6 s | 10 s | 13 | 1,538 | 94 s |
        | `node-3` killed, with the primary | 23 s | 24 s | 23 | 5,736 | 86 s |
        | `node-1` drained, with the primary | 10 s | | 30 | 3,899 | 78 s |
        | `node-2` drained, with the primary | 9 s | 9 s | 1 | 3,234 | 64 s |
        | `node-3` drained, with the primary | 9 s | 31 s | 22 | 5,667 | 83 s |
        | `node-1` partitioned, with the primary | 25 s | 10 s | 14 | 6,325 | 70 s |
        | `node-2` partitioned, with the primary | 24 s | 5 s | 19 | 5,072 | 68 s |
        | `node-3` partitioned, with the primary | 26 s | 13 s | 24 | 9,591 | 88 s |
        | the primary's pod deleted | 6 s | | 0 | 696 | 42 s |
        | the API server frozen for 35 s | 7 s | | 0 | 67 | 47 s |
        | a version that never gets ready, then `helm rollback` | 1.4 s | | 0 | 0 | 125 s |
        | `quicksand rotate all` | 0.8 s | | 0 | 0 | 159 s |
        | `order` scaled to 1, 3, 1 and 2 | 0.8 s | | 0 | 0 | 61 s |

        "Recovered" means that all pods are ready and orders are accepted. Later gaps, listed from 5 s on, are load shedding:
        retries and starting pods saturate the two cores, so they say little about a real cluster. `node-3` also has the only
        provider simulator. The frozen API server's gap comes afterwards, when Patroni restarts the primary.
        A restore in place of 89 MB stops the services for 95 s.
  Docker Swarm:
    - command: make test-swarm-all
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "46c6f10"
      results: |
        All three hosts share the cores, at 3.5 to 5.4 orders/s. Downtime is the longest time without an accepted order.

        | fault | downtime |
        |---|---|
        | a host without the Postgres primary is lost | 1.2 s |
        | the primary's host is lost | 22 to 27 s; for host 3, another 33 s without the simulators |
        | the primary's host is partitioned | 26 s, and four more gaps of 5 to 16 s |
        | the primary's host is drained | 7.2 s |
        | a host is replaced by an empty one | 2.7 s |
        | `order` is updated | 2.2 s |
        | `order` gets an image that does not start, and is rolled back | 1.9 s |
    - command: RUNTIME=swarm quicksand drill machine-lost
      hardware: two cores, model not recorded
      commit: "16d1289"
      results: |
        The recovery takes 17.4 s. It takes 3.7 s in `machine-cut`, and 58.2 s in `machine-drained`.
  Without the pattern:
    - command: quicksand drill without payment-gone
      hardware: two cores, model not recorded
      commit: "3500bd8"
      results: |
        Each fault lasts 30 to 45 s, at 4 orders/s. At this light load, `provider-slow` does better without its circuit breaker.

        | drill | disabled by | metric | with the pattern | without |
        | --- | --- | --- | --- | --- |
        | `payment-gone` | `order.QS_MAX_PENDING_SECONDS=86400` | orders that wait when the payment service comes back | 70 | 186 |
        | `provider-slow` | `payment.QS_EFFECT_TIMEOUT_SECONDS=9` | orders confirmed while the provider is slow | 37 | 135 |
        | `redis-frozen` | `order.QS_REDIS_TIMEOUT_SECONDS=86400` | orders accepted while Redis hangs | 112 | 0 |

Alternatives:
  Dual write:
    - command: quicksand contrast
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "5b4c28b"
      results: |
        1,600 orders, while order, payment and the broker are killed. Other tests shared the host.

        | | Quicksand | [minimal saga](../minimal/README.md) | dual write |
        |---|---:|---:|---:|
        | orders accepted | 1,592 | 1,482 | 1,523 |
        | neither confirmed nor cancelled | 0 | 0 | 605 |
        | paid, but not confirmed | 0 | 0 | 46 |
        | charged twice | 0 | 0 | 6 |
        | units oversold | 0 | 0 | 0 |
        | finished without an email | 0 | 0 | 5 |
        | duplicate emails | 0 | 0 | 1 |
  Asynchronous replication:
    - command: quicksand replication
      hardware: two cores, model not recorded
      commit: "f0b5505"
      results: |
        800 orders at 40 orders/s. The standby receives nothing for 2 s, and then the primary is lost.

        | | synchronous | asynchronous |
        |---|---:|---:|
        | orders accepted | 768 | 800 |
        | accepted and lost | 0 | 82 |
        | lost, with a known email address | 0 | 37 |
        | charges without a confirmed order, refunded | 0 | 103 |
  Two-phase commit:
    - command: quicksand two-phase
      hardware: two cores, model not recorded
      commit: "3500bd8"
      results: |
        Both variants are plain SQL from one process, on a busy host.

        | 16 clients, 4 products | two-phase commit | saga |
        |---|---:|---:|
        | throughput, orders/s | 42 | 91 |
        | median latency | 201 ms | 104 ms |
        | p99 latency | 2,735 ms | 809 ms |
        | **after the kill, with one order per product half done** | | |
        | products that stay locked | 4 | 0 |
        | later orders that waited for 5 s | 16 of 16 | 0 of 16 |
        | maximum latency | 5,578 ms | 88 ms |

Tools:
  Verify:
    - command: make test-scale
      hardware: two cores of an AMD EPYC
      commit: "bf70e6b"
      results: |
        | orders, with their client history | memory | CPU time of `verify` |
        |---:|---:|---:|
        | 100,000 | 112 MB | 65 s |
        | 1,000,000 | 109 MB | 709 s |

        Parsing an email adds about 0.5 ms.
  Explore:
    - command: pytest -s tests/explore
      hardware: two cores of a 2.0 GHz Intel Xeon
      commit: "04740c3"
      results: |
        | | starter | delivery (four services) | shop |
        |---|---:|---:|---:|
        | paths; single faults | 3; 67 | 11; 776 | 13; 1,242 |
        | CPU time of all single faults, with the start and Postgres | 9 s | 133 s | 515 s |
        | CPU time of 300 further histories | 59 s | 109 s | 272 s |
        | memory at the end | 158 MB | 200 MB | 244 MB |

        The host was overloaded. A model wrote 28 bugs without seeing the search. With `--further 150`, it finds the starter's
        five and the shop's seven. In a blind run, it found 15 of the delivery's 16.
  Backfill:
    - command: pytest -s -m long services/chassis/tests/test_chassis_backfill.py
      hardware: two cores, model not recorded
      commit: "be82d96"
      results: |
        With a trivial handler, 10,000 events take 4.3 s of CPU time, and 100,000 take 49 s. Both need 139 MiB.
  Simulators:
    - command: python services/provider/tests/charge_rate.py
      hardware: two cores, model not recorded
      commit: "1a34db6"
      results: |
        With 1, 8 and 64 connections, the provider stores 2,400, 7,600 and 12,000 charges/s durably.
    - command: python services/mailsink/tests/mail_rate.py
      hardware: two cores, model not recorded
      commit: "1a34db6"
      results: |
        With 1, 8 and 32 connections, the mail server stores 1,050, 2,400 and 2,800 emails/s durably.

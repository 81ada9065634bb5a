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

        | databases | runtime | full backup | downtime of a restore in place |
        |---:|---|---:|---:|
        | 55 MB | native | | 28 s |
        | 1.1 GB | native | 13 s | 38 s |
        | 10 GB | native | 174 s | 157 s |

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

Tools:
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

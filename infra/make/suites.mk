# Generated from tests/suites.toml by `make generate`: do not edit.

.PHONY: test-grafana
test-grafana:  # the dashboards are valid for Grafana's own packages
	@infra/native/bootstrap node && grafana/install checks && node --test --test-reporter spec grafana/checks/dashboards.test.js

.PHONY: test-conda
test-conda: dev  # the real Mailpit, and actionlint on the workflows
	@$(PY) -m pytest tests/shop/smtp tests/repository/test_workflows.py

.PHONY: test-conda-all
test-conda-all: dev  # test-conda, and k6 on a stack, with verify on its client history
	@$(PY) -m pytest tests/shop/smtp tests/repository/test_workflows.py tests/tools/load/test_k6.py

.PHONY: test
test:  ## test the core, on real servers: the chassis, the services, their API and the saga
	@$(call fallback,dev,test) infra/native/bootstrap dev && tests/run core

.PHONY: test-tools
test-tools: dev  # the tools, the simulators, the dashboards, the manual and the repository's conventions
	@tests/run tools

.PHONY: test-slow
test-slow: dev  # crashes, outages, migrations, released data, alert rules
	@tests/run slow

.PHONY: test-init
test-init: dev  # quicksand init from the wheel, the new project's checks, and its upgrade
	@$(PY) -m pytest -m "not long" tests/projects/starter/test_init.py

.PHONY: test-first-use
test-first-use:  # test-project and test-bare side by side, as ordinary users
	@infra/native/bootstrap browser && tests/run first-use

.PHONY: test-compose
test-compose: axe  # one Compose stack, with today's servers and Compose: the README, a drill, the control room
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest -m "not long" tests/runtimes/compose

.PHONY: test-chart
test-chart: dev  # the rendered Helm chart, without a cluster
	@$(PY) -m pytest -m "not long" tests/runtimes/chart

.PHONY: test-kubernetes
test-kubernetes: dev  # test-chart, and one installation in the lab, with helm test
	@infra/offline/engine start && $(PY) -m pytest -m "not long" tests/runtimes/chart tests/runtimes/kubernetes

.PHONY: test-long
test-long: dev  # the tests that are too slow for CI, and in no other suite
	@tests/run long

.PHONY: test-newest
test-newest: dev  # the chassis on the newest releases of its libraries, regardless of locks and caps
	@tests/newest --only-servers -m "not slow and not long" -k "not has_bounds" services/chassis

.PHONY: test-scale
test-scale: dev  # the cost of verify and reconcile over a million orders; 30 live runs beside faults
	@$(PY) -m pytest -s tests/tools/verify/test_scale.py tests/tools/verify/test_under_load.py -k "test_a_million_orders or test_thirty_live_runs"

.PHONY: test-any-restore
test-any-restore: dev  # reconcile after a restore, for every pair of an order's states
	@$(PY) -m pytest -m long tests/shop/saga/test_any_restore.py

.PHONY: test-scaffold
test-scaffold: dev  # new-service, export-service and the tutorial, in copies of the checkout
	@$(PY) -m pytest tests/projects/scaffold

.PHONY: test-explore
test-explore: dev  # explore finds 28 planted bugs, and raises no false alarm in three projects; its tutorial and benchmark
	@tests/run explore

.PHONY: test-faults
test-faults: dev  # the long part of the fault suite: crash points, kills, freezes, random faults (FAULTS_SEED=)
	@tests/run faults

.PHONY: test-faults-all
test-faults-all: dev  # test-faults at full length
	@FAULTS_LENGTH=full tests/run faults

.PHONY: test-upgrade-last
test-upgrade-last: dev  # test-upgrade for the last release, without running two versions side by side; programs of earlier releases
	@$(PY) -m pytest -m upgrade -k "0273350 or programs" tests/upgrades/released/test_released_programs.py tests/upgrades/released/test_released_services.py tests/upgrades/released/test_upgraded_project.py

.PHONY: test-upgrade
test-upgrade: dev  # each release: its services beside today's while orders flow; a user's project on it, upgraded with its data and backups
	@$(PY) -m pytest -m upgrade tests/upgrades/released/test_released_programs.py tests/upgrades/released/test_released_services.py tests/upgrades/released/test_upgraded_project.py tests/failures/faults/test_upgrades.py

.PHONY: test-first-year
test-first-year: dev  # a project of init changes its events, tables, services and jobs under load; each unsafe change is stopped
	@$(PY) -m pytest tests/projects/evolution

.PHONY: test-templates-short
test-templates-short: dev  # the copies of payment and email on a native stack
	@$(PY) -m pytest tests/projects/templates/test_stack.py -k native

.PHONY: test-templates
test-templates: dev  # the starter gets payment and email by new-service --from: tests, types, explore, a double charge; natively and under Compose
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/projects/templates

.PHONY: test-large
test-large: dev  # a project of 30 services: generate is linear, and HAProxy, Prometheus, Compose and Helm accept it; twelve run natively
	@infra/native/bootstrap browser && infra/offline/engine start && $(PY) -m pytest tests/projects/large -s

.PHONY: test-surge
test-surge: dev  # ten times what the stack can do, for half a minute, on a stack of its own
	@$(PY) -m pytest tests/failures/surge -s

.PHONY: test-front
test-front: axe  # the pages in headless Chromium and Firefox, and 10,000 requests made from openapi.json (SEED=)
	@infra/native/install-packages firefox-esr && $(PY) -m pytest -m "not long" tests/shop/browser -s

.PHONY: test-room
test-room:  # the control room in a browser: payment, the broker and the Postgres primary are broken (PICTURES=docs/control-room)
	@infra/native/bootstrap browser && $(PY) -m pytest tests/shop/browser/test_dashboards.py tests/shop/browser/test_control_room.py

.PHONY: test-room-drills
test-room-drills:  # the control room's buttons: one drill for each kind of fault
	@infra/native/bootstrap browser && $(PY) -m pytest tests/shop/browser/test_control_room_drills.py -k test_a_drill

.PHONY: test-room-parts
test-room-parts:  # every action of the control room on a single component
	@infra/native/bootstrap browser && $(PY) -m pytest tests/shop/browser/test_control_room_drills.py -k test_a_part

.PHONY: test-campaign
test-campaign:  # each drill once, recorded: symptom, alerts, recovery, doctor, dashboards, control room, invariants (DRILLS=, RECORDING=)
	@infra/native/bootstrap browser && $(PY) -m pytest -s tests/failures/campaign

.PHONY: test-campaign-1
test-campaign-1:  # the first third of test-campaign
	@infra/native/bootstrap browser && PART=1/3 $(PY) -m pytest -s tests/failures/campaign

.PHONY: test-campaign-2
test-campaign-2:  # the second third of test-campaign
	@infra/native/bootstrap browser && PART=2/3 $(PY) -m pytest -s tests/failures/campaign

.PHONY: test-campaign-3
test-campaign-3:  # the last third of test-campaign
	@infra/native/bootstrap browser && PART=3/3 $(PY) -m pytest -s tests/failures/campaign

.PHONY: test-dashboards
test-dashboards:  # test-campaign, with only its tests of the dashboards
	@infra/native/bootstrap browser && $(PY) -m pytest -s tests/failures/campaign/test_dashboards.py

.PHONY: test-oncall
test-oncall: dev  # incidents on a stack of its own: an alert and doctor name each, and its runbook repairs it
	@$(PY) -m pytest tests/failures/oncall -s

.PHONY: test-oncall-short
test-oncall-short: dev  # two incidents of test-oncall
	@$(PY) -m pytest tests/failures/oncall/test_incidents.py -s -k "right-revoked or index-dropped"

.PHONY: test-ageing
test-ageing: dev  # major upgrades of Postgres and RabbitMQ, with kills; each loss of data among etcd and the nodes; 200 event types
	@infra/offline/engine start && $(PY) -m pytest tests/upgrades/servers -s

.PHONY: test-restore-short
test-restore-short: dev  # of test-restore: the first backup, and a restore after DELETE FROM orders under load
	@$(PY) -m pytest tests/failures/restore/test_restore.py -s -k "taken_by_itself or deleted_orders"

.PHONY: test-restore
test-restore: dev  # backups, and DELETE FROM orders under load, on a stack of its own; also with gigabytes (RESTORE_GB=1)
	@$(PY) -m pytest tests/failures/restore -s

.PHONY: test-managed
test-managed: dev  # the shop on servers that behave as managed ones: TLS, a pooler, other names; their Compose file; a Postgres server per service
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/runtimes/managed

.PHONY: test-sidecar-short
test-sidecar-short: dev  # test-sidecar on the native runtime, without the restore and the benchmark
	@$(PY) -m pytest tests/projects/sidecar/test_joined.py -k "native and not after_a_restore"

.PHONY: test-sidecar
test-sidecar: dev  # a Django application joins by the tutorial, natively, under Compose and in the lab; its year on Postgres 17; a benchmark
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/projects/sidecar -s

.PHONY: test-login
test-login: axe  # a browser logs in at a certified OpenID Connect provider, which this installs; key rotation and an outage under load
	@grafana/install ../tests/shop/login/provider && $(PY) -m pytest tests/shop/login -s

.PHONY: test-gateways
test-gateways: export GATEWAYS ?= seahaven
test-gateways: dev  # the payment gateways' contract with the stand-in that test-tools lacks, or with GATEWAYS=stripe and your STRIPE_TEST_KEY
	@$(PY) -m pytest -m "gateway and not long" tests/shop/gateways

.PHONY: test-project
test-project: dev  # quicksand init from the wheel, and the tools on a project without the shop
	@$(PY) -m pytest -m "not long" tests/projects/starter

.PHONY: test-project-all
test-project-all: dev  # test-project, also with drills, under Compose, with Docker alone, and with an added library
	@infra/native/bootstrap browser && infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/projects/starter -k "not without_faults"

.PHONY: test-compose-all
test-compose-all: axe  # test-compose, and an incident, faults, scaling, changes of code, new secrets and a restore under load; the guides' options; arm64
	@infra/offline/engine start && grafana/install ../tests/shop/login/provider && infra/offline/compose $(PY) -m pytest tests/runtimes/compose

.PHONY: test-production
test-production: dev  # the production checklist as printed, under Compose, each command in a new shell
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/runtimes/production -s

.PHONY: test-compose-oldest
test-compose-oldest: dev  # the Compose tests that depend on a server's version, on the oldest supported servers, those of Debian 13
	@infra/offline/engine start && IMAGE_SET=debian13 $(PY) -m pytest -m server_version tests/runtimes/compose

.PHONY: test-installed
test-installed: dev  # the command as pip and uvx install it, from an empty directory: in containers, and natively
	@infra/offline/engine start && $(PY) -m pytest -m "not long" tests/runtimes/installed

.PHONY: test-installed-all
test-installed-all: dev  # test-installed, a drill on both runtimes, and pipx
	@infra/offline/engine start && $(PY) -m pytest tests/runtimes/installed -k "not without_faults"

.PHONY: test-swarm
test-swarm: dev  # a three-node Swarm cluster under load: the primary's node and a standby's are killed, drained and partitioned
	@infra/offline/engine start && $(PY) -m pytest -m "not long" tests/runtimes/swarm

.PHONY: test-swarm-all
test-swarm-all: dev  # test-swarm, and every node is killed; an update, a replaced node, scaling, new secrets and a restore
	@infra/offline/engine start && $(PY) -m pytest tests/runtimes/swarm

.PHONY: test-kubernetes-faults
test-kubernetes-faults: dev  # test-kubernetes, and under load an upgrade; the primary's node and a standby's are killed, drained and partitioned
	@infra/offline/engine start && $(PY) -m pytest tests/runtimes/chart tests/runtimes/kubernetes/test_release.py tests/runtimes/kubernetes/test_faults.py

.PHONY: test-lab
test-lab: dev  # the Kubernetes lab, and every node fault, rollback, rotation and restore under load (RATE=); the packaged chart
	@infra/offline/engine start && infra/offline/build today && $(PY) -m pytest -m long tests/runtimes/kubernetes --ignore=tests/runtimes/kubernetes/test_faults.py

.PHONY: test-bare
test-bare:  # as a new user on a bare Debian: the README's commands, the control room, one drill, backup, restore, doctor
	@infra/native/bootstrap browser && $(PY) -m pytest -m "not long" tests/runtimes/fresh_debian

.PHONY: test-bare-all
test-bare-all:  # test-bare, and both of the README's commands on Debian 12 and 13
	@infra/native/bootstrap browser && $(PY) -m pytest tests/runtimes/fresh_debian

.PHONY: test-room-soak
test-room-soak:  # the control room stays open while orders flow: it does not grow, and no alert fires (SOAK_MINUTES=60, SOAK_RATE=20)
	@infra/native/bootstrap browser && ROOM_REPLICAS=1 $(PY) -m pytest tests/shop/browser/test_control_room_soak.py -s

.PHONY: test-docs
test-docs:  # the site's search, in a headless browser
	@infra/native/bootstrap browser && $(PY) -m pytest tests/repository/manual

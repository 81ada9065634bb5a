# Generated from tests/suites.toml by `make generate`: do not edit.

# Only what somebody types shortens a suite, and no variable that the shell exports for another program.
given = $(if $(filter command line,$(origin $2)),$(call option,$1,$2))

.PHONY: test-grafana
test-grafana: dev  # the dashboards are valid for Grafana's own packages
	@tests/run grafana $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test
test:  ## test the core, on real servers: the chassis, the services, their API and the saga
	@$(call fallback,dev,test) infra/native/bootstrap dev && tests/run core

.PHONY: test-tools
test-tools: dev  # the other quick tests: the tools, the simulators, the gateways, the manual and the repository's conventions
	@tests/run tools $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-slow
test-slow: dev  # the tests marked `slow`: crashes, outages, migrations, released data, alert rules, Mailpit, actionlint
	@tests/run slow $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-long
test-long: dev  # the tests marked `long`: load, drills, k6, reconcile after any restore, the cost of verify (SCALE_ORDERS=), requests made from openapi.json (SEED=, EXAMPLES=)
	@tests/run long $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-newest
test-newest: dev  # repeats the chassis' tests on the newest releases of its libraries, regardless of locks and caps
	@tests/run newest $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-web-pages
test-web-pages: dev  # the pages in Chromium and Firefox (PICTURES=docs/control-room), a soak test (SOAK_MINUTES=, SOAK_RATE=), a login, the manual's search
	@tests/run web-pages $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-faults
test-faults: dev  # crash points, kills, freezes, mutants, random faults (FAULTS_SEED=; FAULTS_LENGTH=full takes twice as long)
	@tests/run faults $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-campaign
test-campaign: dev  # each drill once, recorded: symptom, alerts, recovery, doctor, dashboards, invariants (DRILLS=, PART=1/3, RECORDING=)
	@tests/run campaign $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-oncall
test-oncall: dev  # incidents that an alert and doctor name, and a runbook repairs; a spike of ten times the capacity
	@tests/run oncall $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-restore
test-restore: dev  # backups, and a restore after DELETE FROM orders under load; also with gigabytes (RESTORE_GB=1)
	@tests/run restore $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-compose
test-compose: dev  # one Compose stack (IMAGE_SET=): the README, a drill, the control room. Then the release's bundle; faults, changes, a restore, the guides, arm64
	@tests/run compose $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-compose-oldest
test-compose-oldest: dev  # repeats the Compose tests that depend on a server's version on the oldest supported servers, those of Debian 13
	@tests/run compose-oldest $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-slow-registry
test-slow-registry: dev  # the README's commands on an empty engine, through a slow stand-in for Docker Hub; each cause of a failed pull
	@tests/run slow-registry $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-production
test-production: dev  # the production checklist as printed, under Compose; servers that behave as managed ones, with TLS and a pooler
	@tests/run production $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-kubernetes
test-kubernetes: dev  # the rendered chart. Then one installation in the lab; node faults, rollback, rotation and restore under load (RATE=)
	@tests/run kubernetes $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-swarm
test-swarm: dev  # three nodes under load are killed, drained and partitioned. Then an update, a replaced node, scaling, new secrets, a restore
	@tests/run swarm $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-installed
test-installed: dev  # the command as pip and uvx install it, in containers and natively. Then with a drill, and pipx
	@tests/run installed $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-fresh-debian
test-fresh-debian: dev  # as a new user on a bare Debian: the demo, the control room, a drill, a restore. Then the README on Debian 12 and 13
	@tests/run fresh-debian $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-new-project
test-new-project: dev  # quicksand init from the wheel. Then the tools on that project; drills, Compose, Docker alone, added libraries
	@tests/run new-project $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-growing-project
test-growing-project: dev  # a project grows to 30 services. Then one changes its events, tables, services and jobs under load
	@tests/run growing-project $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-scaffold
test-scaffold: dev  # new-service, export-service and the tutorial, in copies of the checkout
	@tests/run scaffold $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-templates
test-templates: dev  # a project's payments and email on a native stack. Then explore, Compose, a rental, subscriptions, upgrades and a copy's move
	@tests/run templates $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-sidecar
test-sidecar: dev  # a Django application joins by the tutorial. Then under Compose and in the lab; its year on Postgres 17; a benchmark
	@tests/run sidecar $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-explore
test-explore: dev  # explore finds 28 planted bugs, and raises no false alarm in three projects; its tutorial and benchmark
	@tests/run explore $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-released
test-released: dev  # a user's project on the last release is upgraded with its data. Then on each release; their services beside today's
	@tests/run released $(call given,--length,LENGTH) $(call given,--tests,TESTS)

.PHONY: test-major-versions
test-major-versions: dev  # major upgrades of Postgres and RabbitMQ, with kills; each loss of data among etcd and the nodes; 200 event types
	@tests/run major-versions $(call given,--length,LENGTH) $(call given,--tests,TESTS)

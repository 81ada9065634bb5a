# The command `quicksand` (docs/reference/commands.md) as make targets, and the checks.
# `make help` lists the targets whose comment has two hash signs; CONTRIBUTING.md lists the test suites.
#   make up STACK=mine BASE_PORT=9080 REPLICAS=2    a second stack beside the first
#   make kill C=payment                             acts on the last one that this clone has started, or on STACK=

MINUTES ?= 15
C ?=
PY := .venv/bin/python
test-gateways: export GATEWAYS ?= simulator,localstripe,seahaven
Q = QUICKSAND_MAKE=1 $(PY) -m quicksand
export STACK BASE_PORT
unexport PYTHONHOME PYTHONPATH PYTHONINSPECT  # a shell has them for another Python

# What is typed in a variable gets to the program as one word, whatever is in it: blanks, quotes, dollars.
typed = '$(subst ','\'',$(or $(value $1),$2))'
option = $(if $(value $2),$1=$(call typed,$2))
needed = $(if $(value $1),$(call typed,$1),$(error $2))
# But for names, of which there may be several.
names = $(foreach name,$(value $1),'$(subst ','\'',$(name))')

# Data goes only where somebody types VOLUMES=1: not with VOLUMES=0, nor because the shell exports a variable of that name.
ifeq ($(origin VOLUMES)=$(VOLUMES),command line=1)
DELETE := --volumes
endif

.DEFAULT_GOAL := help
.PHONY: help up down status logs demo verify partitions bench contrast replication two-phase load compare capacity doctor token secrets kill lose freeze resume restart stop start failover swarm swarm-down swarm-update swarm-replace swarm-deploy test-swarm test-swarm-all test test-faults test-faults-all test-compose test-compose-all test-compose-oldest test-installed test-installed-all
.PHONY: screenshots drill drills drills-all drill-list fault chaos new-service debug remove-service retire-service export-service test-front test-surge test-upgrade dashboards test-dashboards test-oncall test-grafana lint types compatibility generate lock tools dev axe grafana-components
.PHONY: test-room test-room-drills test-room-parts test-room-soak test-oncall-short test-restore test-managed test-login test-gateways test-kubernetes test-lab
.PHONY: test-slow test-long test-scale test-all test-scaffold test-first-use test-project test-project-all test-bare test-bare-all test-conda test-conda-all coverage docs test-docs

help:  ## list the targets for contributors; everything else is in `.venv/bin/quicksand help`
	@awk -F ':.*## ' '/^[a-z].*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

up: tools  # start everything, wait until it is ready (RUNTIME=compose|native, REPLICAS=2, STACK=, BASE_PORT=)
	@$(Q) up $(call option,--replicas,REPLICAS)
down:  ## stop the stack; VOLUMES=1 also deletes its data
	@$(Q) down $(DELETE)
status:  # what runs, since when, on which ports
	@$(Q) status
logs:  # follow the logs, of one component with C=order
	@$(Q) logs --follow $(call names,C)
demo: tools  ## start the stack, place sample orders, verify the invariants
	@$(Q) demo
verify:  # check every invariant; names what breaks them
	@$(Q) verify
bench:  # throughput, latency and CPU per order, compared with the baseline and with the SQL alone
	@$(Q) bench
contrast:  # the same orders and kills for Quicksand and the baseline, and what each lost (SEED=)
	@$(Q) contrast $(call option,--seed,SEED)
replication: dev  # lose the primary with synchronous and with asynchronous replication, and count the lost orders (SEED=)
	@$(Q) replication $(call option,--seed,SEED)
two-phase:  # an order as a two-phase commit and as a saga: how fast, and who waits when its process dies
	@$(Q) two-phase
load: tools  # an open-loop load test, then verify and a report: make load PROFILE=surge (RATE=, DURATION=, SEED=, ID=)
	@$(Q) load $(call typed,PROFILE,smoke) $(call option,--rate,RATE) $(call option,--duration,DURATION) $(call option,--seed,SEED) $(call option,--id,ID)
compare: tools  # two runs, or sets of repeats, beside each other: make compare A=run1,run2,run3 B=run4,run5,run6
	@$(Q) compare $(call needed,A,which runs? make compare A=.. B=..) $(call needed,B,and which others? make compare A=.. B=..)
capacity: tools  # cores, disk, connections for a day's orders, from a measured run: make capacity ORDERS_PER_DAY=1e6 (PEAK_FACTOR=4, RUN=)
	@$(Q) capacity --orders-per-day $(call needed,ORDERS_PER_DAY,how many? make capacity ORDERS_PER_DAY=1000000) $(call option,--peak-factor,PEAK_FACTOR) $(call option,--run,RUN)
drill: tools  # break something under load, and see what was said before: make drill NAME=provider-down (RATE=, WITHOUT=1)
	@$(Q) drill $(if $(WITHOUT),without) $(or $(call names,NAME),$(error which one? make drill NAME=provider-down; make drill-list has them all)) $(call option,--rate,RATE)
drills drills-all: tools  # the short set of drills in one go, or all of them
	@$(Q) drill $(if $(filter drills,$@),short,all) $(call option,--rate,RATE)
fault: tools  # only break what a drill breaks, for so long: make fault NAME=broker-cut SECONDS=60
	@$(Q) fault $(call needed,NAME,which one? make fault NAME=broker-cut; make drill-list has them all) $(call option,--seconds,SECONDS)
drill-list: tools  # which drills there are
	@$(Q) drill list
chaos: tools  # random faults while orders flow, then verify: make chaos SEED=7 ORDERS=10000 (RATE=, FAULTS=gray|crash)
	@$(Q) chaos $(call option,--seed,SEED) $(call option,--orders,ORDERS) $(call option,--rate,RATE) $(call option,--faults,FAULTS)
kill lose freeze resume restart stop start:  # break one component, shown on the dashboards: make kill C=payment
	@$(Q) $@ $(call needed,C,which component? make $@ C=payment; make status lists them)
swarm: dev  # a three-node Swarm cluster on this host, with the stack (docs/how-to/docker-swarm.md)
	@$(Q) swarm up
swarm-down:  # stop it and leave nothing that runs; VOLUMES=1 deletes the data and images too
	@$(Q) swarm down $(DELETE)
swarm-update: tools  # another image for one service, instance by instance: make swarm-update C=order IMAGE=order:next
	@$(Q) swarm update $(call needed,C,which service? make swarm-update C=order IMAGE=order:next) $(call needed,IMAGE,which image? make swarm-update C=order IMAGE=order:next)
swarm-replace: tools  # replace a lost node with an empty one: make swarm-replace NUMBER=2 (MANAGER=ssh://root@10.0.0.1)
	@$(Q) swarm replace $(call needed,NUMBER,which node? make swarm-replace NUMBER=2) $(call option,--manager,MANAGER)
swarm-deploy: tools  # deploy to your own Swarm cluster: make swarm-deploy REGISTRY=registry.example/quicksand (MANAGER=ssh://root@10.0.0.1, ENCRYPTED=1)
	@$(Q) swarm deploy $(call needed,REGISTRY,from which registry? make swarm-deploy REGISTRY=registry.example/quicksand) $(call option,--manager,MANAGER) $(if $(filter 1,$(ENCRYPTED)),--encrypted)
test-swarm: dev  # a three-node Swarm cluster, which loses a node under load
	@infra/offline/engine start && $(PY) -m pytest -m "not long" tests/swarm
test-swarm-all: dev  # every node is killed, partitioned, drained, updated and replaced
	@infra/offline/engine start && $(PY) -m pytest tests/swarm
test-kubernetes: dev  # the rendered chart, and a release in the lab: helm test, an upgrade, a killed node (as root)
	@infra/offline/engine start && $(PY) -m pytest -m "not long" infra/kubernetes/tests tests/kubernetes
test-lab: dev  # the lab itself, and every node fault, rollback, rotation and restore under load (as root; RATE= sets the orders/s)
	@infra/offline/engine start && infra/offline/build today && $(PY) -m pytest -m long tests/kubernetes
failover:  # switch over to the Postgres standby, while orders flow
	@$(Q) failover
test: dev  ## run the core tests, on real servers
	@tests/run
test-slow: dev  # the tests that stop servers or wait for timeouts; CI runs them, too
	@tests/run slow
test-long: dev  # the tests that are too slow for CI, and in no other suite
	@tests/run long
test-scale: dev  # the memory and CPU time of verify and reconcile over a million orders
	@$(PY) -m pytest -s -m long loadtest/tests/test_verify_scale.py
test-all:  ## run every suite (hours); resumes after an interruption
	@.ci/run --all
test-scaffold: dev  # new-service, export-service and the tutorial, in copies of the checkout
	@$(PY) -m pytest tests/scaffold
test-project: dev  # quicksand init from the wheel, and the tools on a project without the shop
	@$(PY) -m pytest -m "not long" tests/project
test-first-use:  # test-project and test-bare side by side: each keeps only one CPU busy
	@infra/native/bootstrap browser && tests/run first-use
test-project-all: dev  # and under Compose, with Docker alone, and with a library of its own
	@infra/native/bootstrap browser && infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/project
test-bare:  # as a new user in a bare Debian root file system: the README's commands, the control room, one drill (as root)
	@infra/native/bootstrap browser && $(PY) -m pytest -m "not long" tests/bare
test-bare-all:  # and both of the README's commands on Debian 12 and 13, with their minutes
	@infra/native/bootstrap browser && $(PY) -m pytest tests/bare
test-conda: dev  # the real Mailpit, and actionlint on the workflows; micromamba installs both from conda-forge
	@$(PY) -m pytest -m "not long" tests/conda
test-conda-all: dev  # and k6 on a stack, with verify on its client history
	@$(PY) -m pytest tests/conda
test-faults: dev  # the long part of the fault suite: crash points, kills, freezes, random faults (FAULTS_SEED=)
	@tests/run faults
test-faults-all: dev  # the same tests at full length: about an hour and a half
	@FAULTS_LENGTH=full tests/run faults
test-compose: axe  # one Compose stack, with today's servers and Compose: the README, a drill, the control room, an incident
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest -m "not long" tests/containers
test-compose-all: axe  # and faults, scaling, changes of code, new secrets and a restore, while orders flow
	@infra/offline/engine start && infra/offline/compose $(PY) -m pytest tests/containers
test-compose-oldest: axe  # the same on the oldest servers that it promises to run on, those of Debian 13
	@infra/offline/engine start && IMAGE_SET=debian13 $(PY) -m pytest tests/containers
test-installed: dev  # the command as pip and uvx install it, from an empty directory: in containers, and natively
	@infra/offline/engine start && $(PY) -m pytest -m "not long" tests/installed
test-installed-all: dev  # and a drill on both, and pipx
	@infra/offline/engine start && $(PY) -m pytest tests/installed
token:  # a bearer token for curl: make token SUBJECT=me, or SCOPE=admin for the shop itself
	@$(Q) token $(call typed,SUBJECT,$(or $(value SCOPE),me)) $(call option,--scope,SCOPE)
new-service: tools  # a service of your own: make new-service NAME=shipping (LISTENS_TO=, EMITS=, EFFECT=, NAMES=, DRY_RUN=1)
	@$(Q) new-service $(call needed,NAME,what is it called? make new-service NAME=shipping) $(call option,--listens-to,LISTENS_TO) $(call option,--emits,EMITS) $(call option,--effect,EFFECT) $(call option,--names,NAMES) $(if $(filter 1,$(DRY_RUN)),--dry-run)
debug: tools  # one service in this terminal instead of in the stack, started again when you save: make debug NAME=shipping
	@$(Q) debug $(call needed,NAME,which service? make debug NAME=payment)
remove-service: tools  # take a service away again: make remove-service NAME=shipping (DRY_RUN=1)
	@$(Q) remove-service $(call needed,NAME,which one? make remove-service NAME=shipping) $(if $(filter 1,$(DRY_RUN)),--dry-run)
retire-service:  # what a service that was taken away has left in the running stack: see it, and remove it (VOLUMES=1: its database, too)
	@$(Q) retire-service $(call needed,NAME,which one? make retire-service NAME=shipping) $(DELETE)
export-service: tools  # a service as a repository of its own: make export-service NAME=payment DEST=../payment (CHASSIS=)
	@$(Q) export-service $(call needed,NAME,which one? make export-service NAME=payment DEST=../payment) $(call needed,DEST,where to? make export-service NAME=payment DEST=../payment) $(call option,--chassis,CHASSIS)
secrets: tools  # passwords and a key of your own, for ENVIRONMENT=production under Compose: make secrets DIR=~/quicksand-secrets
	@$(Q) secrets $(call needed,DIR,where? make secrets DIR=~/quicksand-secrets)
test-front: axe  # the pages for people in a headless browser, which this installs, and 10,000 requests made from openapi.json (SEED=)
	@$(PY) -m pytest -m "not long" tests/front -s
test-room:  # the control room in a browser: payment, the broker and the Postgres primary are broken (PICTURES=docs/control-room)
	@infra/native/bootstrap browser && $(PY) -m pytest tests/front/test_control_room.py
test-room-drills:  # every drill that the control room offers, once
	@infra/native/bootstrap browser && $(PY) -m pytest tests/front/test_control_room_drills.py -k test_a_drill
test-room-parts:  # and everything that it can do to a single part
	@infra/native/bootstrap browser && $(PY) -m pytest tests/front/test_control_room_drills.py -k test_a_part
test-room-soak:  # the control room stays open while orders flow: it does not grow, and no alert fires (SOAK_MINUTES=60, SOAK_RATE=20)
	@infra/native/bootstrap browser && ROOM_REPLICAS=1 $(PY) -m pytest tests/front/test_control_room_soak.py -s
test-surge: dev  # ten times what the stack can do, for half a minute, on a stack of its own
	@$(PY) -m pytest tests/surge -s
test-upgrade: dev  # each release: its services beside today's while orders flow; a user's project on it, upgraded with its data and backups
	@$(PY) -m pytest tests/released/test_released_services.py tests/released/test_upgraded_project.py tests/faults/test_upgrades.py
dashboards: dev $(if $(filter 1,$(GRAFANA)),grafana-components)  # the dashboards without Grafana, as a page and PNGs of the last MINUTES=15; GRAFANA=1 has them drawn by its own components
	@$(Q) dashboards $(if $(filter 1,$(GRAFANA)),grafana) $(call option,--minutes,MINUTES)
screenshots: dev grafana-components  # docs/dashboards anew: a stack of its own at 25 orders/s, with one fault
	@$(PY) -m panels.screenshots
test-dashboards: dev  # on a stack of its own: no panel is empty after the short drills, and in each drill the overview shows what clients saw
	@$(PY) -m pytest tests/panels
test-oncall: dev  # incidents on a stack of its own: an alert and doctor name each, and its runbook repairs it
	@$(PY) -m pytest tests/oncall -s
test-oncall-short: dev  # two of them
	@$(PY) -m pytest tests/oncall/test_incidents.py -s -k "right-revoked or index-dropped"
test-restore: dev  # backups, and DELETE FROM orders under load, on a stack of its own; also with gigabytes (RESTORE_GB=1)
	@$(PY) -m pytest tests/restore -s
test-managed: dev  # the shop on servers that behave as managed ones: TLS, a pooler, other names
	@$(PY) -m pytest tests/managed
test-login: axe  # a browser logs in at a certified OpenID Connect provider, which this installs; key rotation and an outage under load
	@grafana/install ../tests/login/provider && $(PY) -m pytest tests/login -s
test-gateways: dev  # the payment gateways' contract with every stand-in, or with GATEWAYS=stripe and your STRIPE_TEST_KEY
	@$(PY) -m pytest -m "not long" tests/gateways
test-docs:  # the site's search, in a headless browser
	@infra/native/bootstrap browser && $(PY) -m pytest tests/manual
test-grafana:  # Grafana's own packages, which this installs, know everything that the dashboards say
	@infra/native/bootstrap node && grafana/install checks && node --test --test-reporter spec grafana/checks/dashboards.test.js
partitions:  # who consumes which partition, and what waits there; COUNT=5 changes their number while orders flow
	@$(Q) partitions $(call option,--count,COUNT)
doctor:  # what is wrong, worst first, each with its runbook; and overdue orders
	@$(Q) doctor
coverage: dev  ## measure branch coverage of the chassis and the services, into .reports/coverage.txt
	@tests/coverage
lint: dev  ## check style and formatting with ruff
	@$(PY) -m ruff check .
	@$(PY) -m ruff format --check . || { echo "to format them: $(PY) -m ruff format ." >&2; exit 1; }
starter := infra/templates/starter
types: dev  ## type-check the source with strict mypy
	@$(PY) -m mypy --exclude /tests/ services infra loadtest
	@MYPYPATH=$(starter)/services/booking:$(starter)/services/slot:$(starter)/loadtest $(PY) -m mypy \
		$$(find $(starter) -name "*.py" -not -path "*/tests/*")
compatibility: dev  ## report breaking changes against every release, or against RELEASE=
	@$(PY) -m quicksand.dev.compatibility $(if $(value RELEASE),$(call typed,RELEASE))
generate: dev  ## update the generated files after a change of events, metrics, settings or dashboards
	@$(Q) generate
lock: dev  ## update the hashed locks from the pyproject.toml files; UPGRADE=1 takes the newest versions
	@infra/native/lock $(if $(filter 1,$(UPGRADE)),--upgrade)
docs: dev  ## build the manual as a site with search, and check its links
	@infra/manual/build && echo "to read it at http://localhost:8000: python3 -m http.server --bind 127.0.0.1 --directory .site"

# These look at a stack, so whoever has started it has made the environment.
down status logs verify partitions bench contrast two-phase doctor token kill lose freeze resume restart stop start failover swarm-down retire-service: | $(PY)
$(PY):
	@echo "there is no Python environment yet: make up" >&2; exit 1

tools:
	@infra/native/bootstrap tools
dev:  ## install the servers, and the Python environment .venv
	@infra/native/bootstrap dev
axe:  # what `dev` installs, a browser, and axe-core for the audits of accessibility
	@infra/native/bootstrap browser && infra/native/bootstrap node && grafana/install ../tests/front/axe
grafana-components:
	@infra/native/bootstrap node && infra/native/bootstrap browser && grafana/install pictures

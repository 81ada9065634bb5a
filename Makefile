# The targets for contributors. `make help` lists those whose comment has two hash signs.

PY := .venv/bin/python
Q = QUICKSAND_MAKE=1 $(PY) -m quicksand
export STACK BASE_PORT
unexport PYTHONHOME PYTHONPATH PYTHONINSPECT  # a shell has them for another Python

# `make up`, `make demo` and the other commands of `quicksand`; `make test` and the other suites of tests/suites.toml.
include infra/make/aliases.mk infra/make/suites.mk

.DEFAULT_GOAL := help
.PHONY: help dev lint types compatibility generate lock docs test-all coverage screenshots tools axe grafana-components
.PHONY: test-release

help:  ## list the targets for contributors; everything else is in `.venv/bin/quicksand help`
	@awk -F ':.*## ' '/^[a-z].*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
dev:  ## install the servers, and the Python environment .venv
	@infra/native/bootstrap dev
lint: dev  ## check style and formatting with ruff
	@$(PY) -m ruff check .
	@$(PY) -m ruff format --check . || { echo "to format them: $(PY) -m ruff format ." >&2; exit 1; }
starter := infra/templates/starter
types: dev  ## type-check the source with strict mypy
	@$(PY) -m mypy --exclude /tests/ services infra loadtest docs/minimal
	@MYPYPATH=$(starter)/services/booking:$(starter)/services/slot:$(starter)/loadtest $(PY) -m mypy \
		$$(find $(starter) -name "*.py" -not -path "*/tests/*")
compatibility: dev  ## report breaking changes against the last release's manual
	@$(PY) -m repo_tools.compatibility
generate: dev  ## update the generated files after a change of events, metrics, settings, dashboards, suites or docstrings
	@$(Q) generate
	@$(PY) -m repo_tools.repository
lock: dev  ## update the hashed locks from the pyproject.toml files; UPGRADE=1 takes the newest versions
	@infra/native/lock $(if $(filter 1,$(UPGRADE)),--upgrade)
docs: dev  ## build the manual as a site with search, and check its links
	@infra/manual/build && echo "to read it at http://localhost:8000: python3 -m http.server --bind 127.0.0.1 --directory .site"
test-release:  ## run the suites that a release needs, except those that have passed on these files, or since the commit SINCE=
	@.ci/run --release $(call option,--since,SINCE)
test-all:  ## the same for every suite (many hours)
	@.ci/run --all $(call option,--since,SINCE)
coverage: dev  ## measure branch coverage of the chassis and the services, into .reports/coverage.txt
	@tests/coverage

screenshots: dev grafana-components  # docs/dashboards anew: a stack of its own at 25 orders/s, with one fault
	@$(PY) -m panels.screenshots
tools:
	@infra/native/bootstrap tools
axe:  # what `dev` installs, a browser, and axe-core for the audits of accessibility
	@infra/native/bootstrap browser && grafana/install ../tests/shop/web_pages/axe
grafana-components:
	@infra/native/bootstrap browser && grafana/install pictures

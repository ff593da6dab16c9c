# All commands for a checkout. `make help` lists them; each one first sets up what is missing.
#
#   ONEHALL_PORT=9000 make run     another port for the gateway; all other ports follow from it
#   ONEHALL_STATE=/data make up    another folder for databases, mails, logs and settings than var/
#   ONEHALL_DEMO=off make run      an empty platform for your own city, and a link that creates its first operator
#   ONEHALL_REPLICAS=2 make up     two processes of each service
#   make run OBSERVE=1             Prometheus and Alertmanager beside it, where apt can install them
#   make test ARGS="-k inbox -x"   every test that these arguments choose, slow ones included
#   make test-long RESUME=1        leave out the files that this command has passed on this commit

PYTHON ?= python$(file < .python-version)
ARGS ?=

BIN := .venv/bin
LOCAL := $(BIN)/python -m cli.local
REQUIRE_SETUP := { test -e .venv/set-up-from || $(PYTHON) -m deploy.setup.require; }
# an option and not PYTEST_ADDOPTS, which the tests that start pytest themselves would inherit
PYTEST := $(BIN)/python -m pytest $(if $(RESUME),--resume)
WORKERS := --numprocesses=2 --dist=loadscope
# all tests that run in parallel; the chaos and deployment tests need the machine for themselves
PARALLEL := tests/unit tests/contract tests/integration tests/e2e tests/released
SERIAL := tests/chaos tests/installed tests/kubernetes
LOCK := $(BIN)/pip-compile --quiet --generate-hashes --allow-unsafe --strip-extras --no-header --no-annotate \
	--no-emit-index-url --no-emit-find-links --no-emit-trusted-host

export PYTHON
ifdef OBSERVE
export ONEHALL_OBSERVE = $(OBSERVE)
endif
# keep compiled modules for the next start, because the tests start processes hundreds of times
unexport PYTHONDONTWRITEBYTECODE
MAKEFLAGS += --no-print-directory
.DEFAULT_GOAL := help
.PHONY: help run up down status demo test test-long chaos test-docker fuzz test-release durations check docs bench lock pin
.PHONY: setup setup-run setup-check setup-tests setup-long setup-chaos setup-docs

help: ## this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: setup-run ## start the platform in the foreground; Ctrl-C stops it (OBSERVE=1: with alerts)
	@$(LOCAL) run

up: setup ## start the platform in the background; returns when it is healthy
	@$(LOCAL) up

down: ## stop the platform; no process is left behind
	@test ! -d .venv || { $(REQUIRE_SETUP) && $(LOCAL) down; }

status: ## show each process and its health; in a terminal also URLs and settings
	@$(REQUIRE_SETUP) && $(LOCAL) status

demo: setup ## play the demo's stories over all four channels, and print what happened
	@$(LOCAL) demo

test: $(if $(ARGS),setup-tests,setup-check) ## run the quick tests, or what ARGS passes to pytest (ARGS=tests: those of CI)
	@$(PYTEST) $(WORKERS) $(or $(ARGS),--quick)

test-long: setup-long ## run the variants that CI leaves out (ARGS: folders or files)
	@$(PYTEST) $(WORKERS) --durations=30 -rfEs --replicas=2 -m long $(or $(ARGS),$(PARALLEL))

chaos: setup-chaos ## run the chaos and deployment tests (ARGS goes to pytest, in one process)
	@$(PYTEST) $(SERIAL) --durations=30 -rfEs -m "long or not long" -v $(or $(ARGS),$(WORKERS))

test-docker: setup-tests ## test install, upgrade and demo on Docker (ARGS: test files)
	@ONEHALL_TEST_IMAGE=$(IMAGE) ONEHALL_TEST_PREVIOUS_IMAGE=$(PREVIOUS_IMAGE) ONEHALL_TEST_DEMO_IMAGE=$(DEMO_IMAGE) $(PYTEST) -rfEs -m long -v $(or $(ARGS),tests/compose)

fuzz: setup-tests ## search at random for examples that break a property (ARGS: folders or files)
	@$(PYTEST) $(WORKERS) -m "hypothesis and not long" --hypothesis-profile=search $(or $(ARGS),tests)

test-release: ## run the Docker, CI, long and chaos tests; a second call resumes
	@test -z "$(ARGS)" || { echo "error: a release runs all tests, so it takes no ARGS" >&2; exit 1; }
	@set -e; commit=$$(git rev-parse HEAD); export RESUME=1; \
	test -z "$$(git status --porcelain)" || { echo "error: commit your changes first" >&2; exit 1; }; \
	make test-docker; .ci/run; make test-long; make chaos; \
	test "$$(git rev-parse HEAD)" = "$$commit" || { echo "error: the commit has changed during the run" >&2; exit 1; }; \
	echo "== no test has failed on $$commit. Those listed above as SKIPPED have not run"

durations: setup ## update the durations that balance the test shards, from the last .ci/run
	@$(BIN)/python -m tests.harness.durations $(or $(ARGS),$(or $(ONEHALL_STATE),var)/ci/other.xml)

check: setup-check ## check format, lint, types, imports, stale names, templates and deployment files
	@$(BIN)/ruff format --check .
	@$(BIN)/ruff check .
	@$(BIN)/python -m tests.node.lint
	@$(BIN)/mypy
	@$(BIN)/lint-imports deploy/check/import_contracts.toml
	@$(BIN)/python -m deploy.check.imports
	@$(BIN)/python -m deploy.check.references
	@$(BIN)/python -m deploy.check.release_numbers
	@$(BIN)/python -m deploy.check.templates
	@$(BIN)/python -m deploy.check

docs: setup-docs ## build the manual as a site into build/docs/site; fails on a broken link
	@$(BIN)/python -m deploy.docs_site

bench: setup ## measure speed and cost (ARGS=--help lists the benchmarks)
	@$(BIN)/python -m bench $(ARGS)

lock: setup ## resolve the locked requirements again (ARGS=--upgrade takes newer versions)
	@$(LOCK) $(ARGS) --output-file=requirements/production.lock requirements/production.in
	@$(LOCK) $(ARGS) --output-file=requirements/development.lock requirements/development.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/local.lock deploy/setup/local.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/requirements.lock deploy/setup/requirements.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/database.lock deploy/setup/database.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/node.lock deploy/setup/node.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/docs.lock deploy/setup/docs.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/sms-sdks.lock deploy/setup/sms-sdks.in
	@$(LOCK) $(ARGS) --output-file=deploy/setup/wechatpy.lock deploy/setup/wechatpy.in

pin: setup ## pin third-party images by digest; needs docker and access to the registries
	@$(BIN)/python -m deploy.pin_images

setup:
	@sh deploy/setup/setup.sh

setup-run:
	@sh deploy/setup/setup.sh for-run

setup-check:
	@sh deploy/setup/setup.sh for-check

setup-tests:
	@sh deploy/setup/setup.sh for-tests

setup-long:
	@sh deploy/setup/setup.sh for-long

setup-chaos:
	@sh deploy/setup/setup.sh for-chaos

setup-docs:
	@sh deploy/setup/setup.sh for-docs

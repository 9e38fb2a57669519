# `make demo` needs git, make and a python3 with venv. It brings everything else, and Python 3.14 if that one is older.
.PHONY: demo province cluster package test test-all check soak docs pictures lock audit fix clean
SHELL = /bin/sh

demo: ## serve a demonstration council on this machine; ARGS="--host 0.0.0.0 --port 8000" changes the address
	@scripts/install
	@env -u DATABASE_URL -u REDIS_URL .venv/bin/nghitruong demo $(ARGS)

province: ## serve a demonstration province with three communes on this machine; it needs nginx; ARGS="--port 8000" sets the port
	@scripts/install
	@.venv/bin/nghitruong province demo $(ARGS)

cluster: ## run three hubs, PostgreSQL, Redis and nginx on this machine; ARGS="--port 8000" sets the port
	@scripts/install
	@.venv/bin/python scripts/cluster.py $(ARGS)

package: ## build the Debian package in dist/
	@scripts/install dev
	@.venv/bin/python -m scripts.package $(ARGS)

test: ## run the quick tests, with real servers and a real browser; ARGS=office/sessions/guests runs one part, with its slow and long tests
	@scripts/debian-packages $(if $(ARGS),slow,quick)
	@scripts/install dev
	@scripts/test $(ARGS)

test-all: ## run the quick, slow and exhaustive tests, and check their coverage
	@scripts/debian-packages
	@scripts/install dev
	@scripts/test --all $(ARGS)

check: ## check formatting, lint, types, imports, browser support, translations, nesting, lock files and docs
	@scripts/install dev
	@scripts/check

soak: ## run the long tests, including those that take hours
	@scripts/debian-packages soak
	@scripts/install dev
	@EXPLORE=1 .venv/bin/python -m pytest -m "soak or long" --timeout 14400 $(ARGS)

docs: ## build the manual as a static site in build/site
	@scripts/install dev
	@.venv/bin/python -m scripts.site $(ARGS)

pictures: ## the manual's pictures, taken anew of the real screens; ARGS="desk-break watch" for some
	@scripts/debian-packages
	@scripts/install dev
	@.venv/bin/python -m tests.pictures $(ARGS)

lock: ## resolve all dependencies again and rewrite the lock files
	@scripts/install dev
	@scripts/lock

audit: ## check the lock files against the databases of known vulnerabilities
	@scripts/install dev
	@.venv/bin/python -m scripts.audit $(ARGS)

fix: ## format the code, apply the linters' fixes and rewrite the generated files
	@scripts/install dev
	@.venv/bin/ruff check --fix --quiet . ; .venv/bin/ruff format --quiet .
	@.venv/bin/python -m scripts.templates
	@.venv/bin/python -m scripts.conventions --write
	@scripts/lint --fix

clean: ## delete everything that was built or installed in this folder
	@rm -rf .venv node_modules dist build artefacts */static/bundle .*_cache .hypothesis .coverage*

# `make demo` and `make test` do all their own set-up on a fresh machine: a virtual environment in .venv.
PYTHON ?= python3
BIN := .venv/bin
# Python compiles the modules that are used, when they are.
PIP_INSTALL := $(BIN)/python -m pip install --quiet --no-compile --editable
# Where it is set, every program that a test starts would compile all modules again.
unexport PYTHONDONTWRITEBYTECODE

# Tests run side by side, in one process more than there are cores: many wait for other programs. All tests of a file run
# in one process: they share what the file sets up, and two processes seldom compile the same code. Plain `pytest` runs
# them one after the other.
PROCESSES := $(shell $(PYTHON) -c "import os; print(min(8, os.cpu_count() + 1))")
PYTEST := $(BIN)/python -m pytest -n $(PROCESSES) --dist loadfile --no-loadscope-reorder

.PHONY: demo test test-all quick-tests lint compile samples coverage fuzz formats docs check install bench clean

demo: .venv/base
	$(BIN)/python sample_videos/demo.py demo

test: .venv/installed
	$(MAKE) --jobs=2 lint quick-tests

# With the tests that are marked as slow: that networks learn, the notebook, the longest guides, storage behind URLs, more
# ways in which workers fail, and the rarer cases of shadows, tracking and detection.
test-all: lint compile
	$(PYTEST)

quick-tests: compile
	$(PYTEST) -m "not slow"

lint: .venv/installed
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports

# Kernels that have changed since the installation; otherwise several processes of the tests compile the same ones.
# The same for the modules that the tests import.
compile: .venv/installed
	$(BIN)/vidinpaint warm-up --quiet
	$(BIN)/python -m pytest --collect-only --quiet --quiet > /dev/null || true  # the tests themselves say what fails

# After a change to the scripts in sample_videos: they still render the clips that are committed.
samples: .venv/installed
	$(BIN)/python -m pytest tests/sample_script_cases.py

# Which lines the tests run: a table of the files that are not wholly covered, and htmlcov/index.html with every line.
coverage: .venv/installed
	$(PYTEST) --cov --cov-report=term --cov-report=html

# Ten thousand damaged, odd and hostile inputs, new ones every time; `make test` tries 300, the same every time.
fuzz: .venv/installed
	FUZZ_INPUTS=10000 $(PYTEST) tests/fuzzing

# What is kept of clips of many kinds: docs/formats.md. Needs the programs ffmpeg and ffprobe.
formats: .venv/installed
	$(BIN)/python -m tools.generate_formats_page

check: test

install: .venv/installed

.venv/base: pyproject.toml
	$(PYTHON) -m venv .venv
	$(BIN)/python -m pip install --quiet --upgrade pip
	$(PIP_INSTALL) .
	touch $@

# Unpacking torch takes minutes of one core, in which another one compiles the kernels; they need only the base. Should
# that fail, they are compiled when they are first used.
.venv/installed: .venv/base
	$(BIN)/python -m vidinpaint warm-up --quiet & $(PIP_INSTALL) '.[dev]' && wait
	touch $@

bench: .venv/installed
	$(BIN)/python benchmarks/quality.py
	$(BIN)/python benchmarks/speed.py
	$(BIN)/python benchmarks/inpainters.py

docs: .venv/docs
	$(BIN)/mkdocs build --strict

.venv/docs: .venv/installed
	$(BIN)/python -m pip install --quiet --editable '.[docs]'
	touch $@

clean:
	rm -rf .venv demo build dist site htmlcov .coverage

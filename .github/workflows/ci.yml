name: CI

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: Python ${{ matrix.python }} on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        python: ["3.11", "3.12", "3.13", "3.14"]
    defaults:
      run:
        shell: bash # also on Windows: PowerShell would only look at the last command of a step
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: ${{ matrix.python }}
          cache: pip
          cache-dependency-path: pyproject.toml
      - name: Install
        run: python -m pip install --editable ".[dev]"
      - name: Lint, types and imports
        if: matrix.system == 'ubuntu-latest'
        run: |
          ruff check .
          ruff format --check .
          mypy
          lint-imports
      - name: Tests
        run: python -m pytest -n logical --dist loadfile --no-loadscope-reorder --cov --cov-report=term --cov-report=xml
      - name: Coverage report
        if: matrix.system == 'ubuntu-latest' && matrix.python == '3.12'
        uses: actions/upload-artifact@v4
        with:
          name: coverage
          path: coverage.xml

  commands:
    name: The two commands of the README
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.12"
      - run: make demo
      - run: make test-all

  docs:
    name: Documentation, warnings are errors
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.12"
      - run: make docs
      - uses: actions/upload-artifact@v4
        with:
          name: site
          path: site

  wheel:
    name: The wheel works outside the repository
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.12"
      - run: python -m pip install build && python -m build
      - run: python -m venv "$RUNNER_TEMP/venv" && "$RUNNER_TEMP/venv/bin/pip" install dist/*.whl
      - working-directory: ${{ runner.temp }}
        run: |
          venv/bin/vidinpaint list
          venv/bin/vidinpaint models
          venv/bin/vidinpaint inpaint "$GITHUB_WORKSPACE/sample_videos/flight.mp4" --mask "$GITHUB_WORKSPACE/sample_videos/flight_mask.png" --config preview -o flight.mp4

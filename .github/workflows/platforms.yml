# The README's main study and the quick tests on each system, with the oldest and the newest Python.
# `.ci/run` has the full checks, for Linux.
name: platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        python: ["3.12", "3.15"]
        include:
          - os: ubuntu-latest
            python: "3.15.0"  # its dataclasses differ from those of 3.15.1
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      UV_PYTHON: ${{ matrix.python }}  # overrides .python-version
      RUN: ${{ matrix.os == 'windows-latest' && 'python -m uv run' || './run' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - name: Install uv
        id: uv
        if: runner.os == 'Windows'
        run: python -m pip install uv
      - name: Run the main study
        run: ${{ env.RUN }} ceasefire sweep reliability
      - name: Verify its results
        run: ${{ env.RUN }} ceasefire verify results/reliability-seed1
      - name: Run the quick tests
        if: ${{ !cancelled() && steps.uv.outcome != 'failure' }}
        run: ${{ env.RUN }} pytest

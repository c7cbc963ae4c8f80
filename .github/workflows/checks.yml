# Every check, once a week: `.ci/run`, and the full-size tests that it leaves out.
name: checks

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: false

jobs:
  run:
    name: .ci/run ${{ matrix.checks }}
    strategy:
      fail-fast: false
      matrix:
        checks: ["", long 1/3, long 2/3, long 3/3, verification]
    runs-on: ubuntu-latest
    timeout-minutes: 240 # GitHub ends any job after 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - run: bash .ci/run ${{ matrix.checks }}

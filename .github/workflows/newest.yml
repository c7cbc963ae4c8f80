# Once a week: install with plain pip, which takes the newest allowed libraries, and treat every warning as an error.
# The other workflows use uv, which installs the tested versions.
name: newest libraries

on:
  schedule:
    - cron: "47 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  pip:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - name: Install with pip
        run: python -m pip install ".[app,report,design,game,cluster,calibration]" && python -m pip list
      - name: Run the main commands and a Mesa model
        working-directory: ${{ runner.temp }}  # so that the installed package runs, not the checkout
        env:
          PYTHONWARNINGS: error
        run: |
          ceasefire compile
          ceasefire run --days 60
          ceasefire talks
          ceasefire sweep reliability --runs 4 --out reliability
          ceasefire compare multi-tier --runs 4 --days 60 --out comparison
          ceasefire report comparison --memo
          python -c "import ceasefire; ceasefire.CeasefireModel(days=30).run_model()"
          python -c "import ceasefire; ceasefire.game.SeatEnv('russia', days=30).reset(seed=1)"
          python -c "import ceasefire.page.mesa"
          ceasefire report comparison

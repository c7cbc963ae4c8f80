# Publishes the documentation site, with the exported web app under app/. See CONTRIBUTING.md.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - uses: actions/configure-pages@v6
        id: pages
      - name: Install
        run: python -m pip install uv && python -m uv sync --all-extras --group docs
      - name: Build the site
        run: python -m uv run --no-sync python -m docs.build --stored --with-app
      - name: Export the web app
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
        run: python -m uv run --no-sync ceasefire app --export build/site/app --url "$SITE_URL/app/"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment

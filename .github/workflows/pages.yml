# Builds the release page, and publishes it on GitHub Pages if it starts. See docs/hosting.md.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A deployment in progress finishes before the next one starts.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    # The system on which set-up can install Chromium.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 45
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the pinned Rust toolchain
        run: rustup toolchain install --no-self-update
      - name: Cache the tools of set-up
        uses: actions/cache@v6
        with:
          path: ~/.cache/lockstep
          key: tools-bookworm-${{ hashFiles('xtask/src/versions.rs', 'tests/e2e/package-lock.json') }}
      - id: pages
        uses: actions/configure-pages@v6
      - run: cargo xtask build
        env:
          LOCKSTEP_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - run: cargo xtask e2e smoke.spec
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

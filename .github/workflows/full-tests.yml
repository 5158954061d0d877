# Runs the tests without sampling. See docs/testing.md.
name: Full tests

on:
  schedule:
    - cron: '17 3 * * 1,4'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # The system on which set-up can install all browsers.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the pinned Rust toolchain
        run: rustup toolchain install --no-self-update
      - run: cargo xtask test --full
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results

# Runs the two commands of the README on Windows and macOS.
name: Other systems

on:
  schedule:
    - cron: '43 3 * * 2'
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        # Separate machines, because each command has to do its own set-up.
        command: [serve, test]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install the pinned Rust toolchain
        run: rustup toolchain install --no-self-update
      - name: Serve the page
        if: matrix.command == 'serve'
        run: |
          cargo xtask serve > serve.log 2>&1 &
          server=$!
          trap 'cat serve.log; kill "$server" || true' EXIT
          until curl --silent --output page.html http://127.0.0.1:8080/; do
            kill -0 "$server"
            sleep 5
          done
          grep --quiet '\.wasm' page.html
      - run: cargo xtask test
        if: matrix.command == 'test'
